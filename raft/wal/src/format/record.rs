//! How batches and their records look on disk.

use super::{BATCH_HEADER_BYTES, NUMBER_MAX, RECORD_HEADER_BYTES, RecordKind, u32_at, u64_at};

const BATCH_TAG: u32 = u32::from_le_bytes(*b"MRba");

/// The start of a batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct BatchHeader {
    pub(crate) number: u64,
    pub(crate) body_bytes: u32,
    pub(crate) records: u32,
}

impl BatchHeader {
    pub(crate) fn encode(&self, salt: u32) -> [u8; BATCH_HEADER_BYTES] {
        let mut bytes = [0; BATCH_HEADER_BYTES];
        bytes[4..8].copy_from_slice(&BATCH_TAG.to_le_bytes());
        bytes[8..16].copy_from_slice(&self.number.to_le_bytes());
        bytes[16..20].copy_from_slice(&self.body_bytes.to_le_bytes());
        bytes[20..24].copy_from_slice(&self.records.to_le_bytes());
        let crc = crc32c::crc32c_append(salt, &bytes[4..]);
        bytes[..4].copy_from_slice(&crc.to_le_bytes());
        bytes
    }

    pub(crate) fn decode(bytes: &[u8], salt: u32) -> Option<BatchHeader> {
        let bytes = bytes.get(..BATCH_HEADER_BYTES)?;
        if u32_at(bytes, 4) != BATCH_TAG
            || u32_at(bytes, 0) != crc32c::crc32c_append(salt, &bytes[4..])
        {
            return None;
        }
        let header = BatchHeader {
            number: u64_at(bytes, 8),
            body_bytes: u32_at(bytes, 16),
            records: u32_at(bytes, 20),
        };
        let records_bytes = u64::from(header.records) * RECORD_HEADER_BYTES as u64;
        (header.number <= NUMBER_MAX && records_bytes <= u64::from(header.body_bytes))
            .then_some(header)
    }
}

/// The start of a record, and with [`encode_record`] and [`decode_record`] the whole of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct RecordHeader {
    pub(crate) kind: RecordKind,
    pub(crate) group: u64,
    pub(crate) index: u64,
    pub(crate) body_bytes: u32,
}

/// Appends a record to `buffer`.
pub(crate) fn encode_record(
    buffer: &mut Vec<u8>,
    salt: u32,
    kind: RecordKind,
    group: u64,
    index: u64,
    body: &[u8],
) {
    let mut header = [0; RECORD_HEADER_BYTES];
    header[4..8].copy_from_slice(&(body.len() as u32).to_le_bytes());
    header[8..16].copy_from_slice(&group.to_le_bytes());
    header[16..24].copy_from_slice(&index.to_le_bytes());
    header[24] = kind as u8;
    let crc = crc32c::crc32c_append(salt, &header[4..]);
    let crc = crc32c::crc32c_append(crc, body);
    header[..4].copy_from_slice(&crc.to_le_bytes());
    buffer.extend_from_slice(&header);
    buffer.extend_from_slice(body);
}

/// Why a record cannot be used.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum RecordError {
    /// Not a record, or not all of one.
    Invalid(&'static str),
    /// A whole record of a kind that this build does not know: a newer one has written it.
    Kind(u8),
}

/// Reads the record that `bytes` start with; its body follows the header.
pub(crate) fn decode_record(bytes: &[u8], salt: u32) -> Result<RecordHeader, RecordError> {
    let header = bytes
        .get(..RECORD_HEADER_BYTES)
        .ok_or(RecordError::Invalid("a record ends before its header does"))?;
    let body_bytes = u32_at(header, 4);
    let record = bytes
        .get(..RECORD_HEADER_BYTES + body_bytes as usize)
        .ok_or(RecordError::Invalid("a record is longer than its batch"))?;
    if u32_at(record, 0) != crc32c::crc32c_append(salt, &record[4..]) {
        return Err(RecordError::Invalid("the checksum of a record does not match"));
    }
    let kind = RecordKind::from_byte(record[24]).ok_or(RecordError::Kind(record[24]))?;
    let index = u64_at(record, 16);
    if index > NUMBER_MAX {
        return Err(RecordError::Invalid("a record has an index that no log reaches"));
    }
    Ok(RecordHeader {
        kind,
        group: u64_at(record, 8),
        index,
        body_bytes,
    })
}
