//! The on-disk format of the log. All numbers are little-endian.
//!
//! ```text
//! directory wal.id            identity: magic, format version, CRC, the log's random id
//!           wal.manifest      the newest segment and a durable batch: see `manifest.rs`
//!           00000001.wal …    segments, each a header block and then batches
//!           00000001.outline  a second copy of all but the entries' bodies: see `outline.rs`
//! batch     crc u32, tag u32, number u64, body length u32, records u32, then its records;
//!           starts at a multiple of 8
//! record    crc u32, length u32, group u64, index u64, kind u8, then the body
//! ```
//!
//! A *batch* is the contents of one write. It is durable before the next one is written. Batches
//! are numbered consecutively across segments. So recovery can tell a torn tail (nothing follows
//! the bad batch) from corruption (a later batch exists).
//!
//! Every CRC is seeded with the segment's *salt*, derived from the log's id and the segment's
//! sequence number. CRC-32Cs of equal bytes with different seeds always differ. So the old contents
//! of a recycled file never pass for valid records.
//!
//! In an encrypted log, each record's body is encrypted and the top bit of its kind is set. The
//! length and the CRC are those of the encrypted body.

use raft_env::encryption::{Cipher, CipherContext, CipherPurpose};

use super::WalOptions;

/// The format version in the identity file, the manifest and every segment.
pub(super) const FORMAT_VERSION: u32 = 1;
/// The header has a disk block of its own, so that rewriting it can tear nothing else.
pub(super) const SEGMENT_HEADER_BYTES: u64 = 4096;
pub(super) const IDENTITY_BYTES: usize = 24;
pub(super) const MANIFEST_USED: usize = 57;
pub(super) const BATCH_HEADER_BYTES: usize = 24;
pub(super) const RECORD_HEADER_BYTES: usize = 25;
/// Batches start at multiples of this, which makes the search for one cheaper.
pub(super) const BATCH_ALIGNMENT: usize = 8;

/// Any larger number is corruption. So arithmetic on decoded numbers cannot overflow.
const NUMBER_MAX: u64 = u64::MAX >> 1;

const IDENTITY_MAGIC: &[u8; 8] = b"MILLRLOG";
pub(super) const SEGMENT_MAGIC: &[u8; 8] = b"MILLRSEG";
const MANIFEST_MAGIC: &[u8; 8] = b"MILLRMAN";
pub(super) const SEGMENT_HEADER_USED: usize = 40;
const BATCH_TAG: u32 = u32::from_le_bytes(*b"MRba");

/// The kind of a record. The numbers are on disk and never reused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[repr(u8)]
pub(super) enum RecordKind {
    /// An entry of a group's log.
    Entry = 1,
    /// The group's vote.
    Vote = 2,
    /// Entries from this index on are gone.
    Truncate = 3,
    /// Entries up to this index are gone; the body is the caller's description of the last one.
    Purge = 4,
    /// The group is deleted from the log.
    Forget = 5,
    /// How far the group knows its log to be committed. A hint.
    Committed = 6,
    /// Batches of a segment, in its outline.
    Outline = 7,
    /// The group is no longer in doubt. The record's index is the id of that doubt.
    DoubtEnded = 8,
}

impl RecordKind {
    pub(super) fn from_byte(byte: u8) -> Option<RecordKind> {
        Some(match byte {
            1 => RecordKind::Entry,
            2 => RecordKind::Vote,
            3 => RecordKind::Truncate,
            4 => RecordKind::Purge,
            5 => RecordKind::Forget,
            6 => RecordKind::Committed,
            7 => RecordKind::Outline,
            8 => RecordKind::DoubtEnded,
            _ => return None,
        })
    }
}

/// Why a header cannot be used.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum HeaderError {
    /// Not a header, or a damaged one.
    Invalid,
    /// The header has a format version that this build does not know.
    Version(u32),
}

pub(super) fn encode_identity(log: u64) -> [u8; IDENTITY_BYTES] {
    let mut bytes = [0; IDENTITY_BYTES];
    bytes[..8].copy_from_slice(IDENTITY_MAGIC);
    bytes[8..12].copy_from_slice(&FORMAT_VERSION.to_le_bytes());
    bytes[16..24].copy_from_slice(&log.to_le_bytes());
    let crc = crc32c::crc32c(&bytes);
    bytes[12..16].copy_from_slice(&crc.to_le_bytes());
    bytes
}

pub(super) fn decode_identity(bytes: &[u8; IDENTITY_BYTES]) -> Result<u64, HeaderError> {
    check_header(bytes, IDENTITY_MAGIC)?;
    Ok(u64_at(bytes, 16))
}

/// The start of a segment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct SegmentHeader {
    /// The log's id, from the identity file.
    pub(super) log: u64,
    /// The segment's number, one higher than its predecessor's.
    pub(super) sequence: u64,
    /// Bytes of the file, header included.
    pub(super) capacity: u64,
}

impl SegmentHeader {
    pub(super) fn encode(&self) -> Vec<u8> {
        let mut bytes = vec![0; SEGMENT_HEADER_BYTES as usize];
        bytes[..8].copy_from_slice(SEGMENT_MAGIC);
        bytes[8..12].copy_from_slice(&FORMAT_VERSION.to_le_bytes());
        bytes[16..24].copy_from_slice(&self.log.to_le_bytes());
        bytes[24..32].copy_from_slice(&self.sequence.to_le_bytes());
        bytes[32..40].copy_from_slice(&self.capacity.to_le_bytes());
        let crc = crc32c::crc32c(&bytes[..SEGMENT_HEADER_USED]);
        bytes[12..16].copy_from_slice(&crc.to_le_bytes());
        bytes
    }

    pub(super) fn decode(bytes: &[u8]) -> Result<SegmentHeader, HeaderError> {
        let used = bytes.get(..SEGMENT_HEADER_USED).ok_or(HeaderError::Invalid)?;
        check_header(used, SEGMENT_MAGIC)?;
        let header = SegmentHeader {
            log: u64_at(used, 16),
            sequence: u64_at(used, 24),
            capacity: u64_at(used, 32),
        };
        if header.sequence > NUMBER_MAX || header.capacity > WalOptions::SEGMENT_BYTES_MAX {
            return Err(HeaderError::Invalid);
        }
        Ok(header)
    }
}

/// The contents of a manifest slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ManifestSlot {
    /// The log's id, from the identity file.
    pub(super) log: u64,
    /// Grows by one with each write.
    pub(super) count: u64,
    /// The newest segment that was made.
    pub(super) prepared: u64,
    /// A batch that is known to be durable.
    pub(super) sealed: u64,
    /// The id of the current doubt, or 0. See [`Wal::is_in_doubt`](super::Wal::is_in_doubt).
    pub(super) doubt: u64,
    /// Whether the newest segment may have batches.
    pub(super) is_begun: bool,
}

impl ManifestSlot {
    pub(super) fn encode(&self) -> [u8; MANIFEST_USED] {
        let mut bytes = [0; MANIFEST_USED];
        bytes[..8].copy_from_slice(MANIFEST_MAGIC);
        bytes[8..12].copy_from_slice(&FORMAT_VERSION.to_le_bytes());
        bytes[16..24].copy_from_slice(&self.log.to_le_bytes());
        bytes[24..32].copy_from_slice(&self.count.to_le_bytes());
        bytes[32..40].copy_from_slice(&self.prepared.to_le_bytes());
        bytes[40..48].copy_from_slice(&self.sealed.to_le_bytes());
        bytes[48..56].copy_from_slice(&self.doubt.to_le_bytes());
        bytes[56] = self.is_begun.into();
        let crc = crc32c::crc32c(&bytes);
        bytes[12..16].copy_from_slice(&crc.to_le_bytes());
        bytes
    }

    pub(super) fn decode(bytes: &[u8; MANIFEST_USED]) -> Result<ManifestSlot, HeaderError> {
        check_header(bytes, MANIFEST_MAGIC)?;
        let slot = ManifestSlot {
            log: u64_at(bytes, 16),
            count: u64_at(bytes, 24),
            prepared: u64_at(bytes, 32),
            sealed: u64_at(bytes, 40),
            doubt: u64_at(bytes, 48),
            is_begun: bytes[56] != 0,
        };
        if slot.count.max(slot.prepared).max(slot.sealed).max(slot.doubt) > NUMBER_MAX {
            return Err(HeaderError::Invalid);
        }
        Ok(slot)
    }
}

/// Checks the 16 bytes that identity, manifest and segment headers share: magic, version and CRC.
///
/// The CRC covers the whole header, with its own field as zero. It is computed here with this
/// build's version number, so a damaged version field is not mistaken for a newer format.
fn check_header(bytes: &[u8], magic: &[u8; 8]) -> Result<(), HeaderError> {
    let start = [&magic[..], &FORMAT_VERSION.to_le_bytes(), &[0; 4]].concat();
    let is_own = crc32c::crc32c_append(crc32c::crc32c(&start), &bytes[16..]) == u32_at(bytes, 12);
    let version = u32_at(bytes, 8);
    if bytes[..8] != *magic || !is_own && version == FORMAT_VERSION {
        return Err(HeaderError::Invalid);
    }
    if is_own { Ok(()) } else { Err(HeaderError::Version(version)) }
}

/// Returns the seed of a segment's CRCs. It differs for 2^32 consecutive sequence numbers.
pub(super) fn salt(log: u64, sequence: u64) -> u32 {
    ((log ^ (log >> 32)) as u32).wrapping_add(sequence as u32)
}

fn u32_at(bytes: &[u8], at: usize) -> u32 {
    let mut le = [0; 4];
    le.copy_from_slice(&bytes[at..at + 4]);
    u32::from_le_bytes(le)
}

fn u64_at(bytes: &[u8], at: usize) -> u64 {
    let mut le = [0; 8];
    le.copy_from_slice(&bytes[at..at + 8]);
    u64::from_le_bytes(le)
}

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

/// The header of a record. [`encode_record`] and [`decode_record`] handle whole records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct RecordHeader {
    pub(crate) kind: RecordKind,
    pub(crate) group: u64,
    pub(crate) index: u64,
    /// The length of the plaintext body.
    pub(crate) body_bytes: u32,
}

/// The bytes of a record beside its body.
pub(crate) fn record_overhead(cipher: &Cipher) -> usize {
    RECORD_HEADER_BYTES + cipher.overhead_bytes()
}

fn context(salt: u32, kind: RecordKind, group: u64, index: u64) -> CipherContext {
    CipherContext(CipherPurpose::Log, [salt.into(), kind as u64, group, index])
}

/// Appends a record to `buffer`.
pub(crate) fn encode_record(
    buffer: &mut Vec<u8>,
    cipher: &Cipher,
    salt: u32,
    kind: RecordKind,
    group: u64,
    index: u64,
    body: &[u8],
) {
    let mut header = [0; RECORD_HEADER_BYTES];
    let stored_bytes = body.len() + cipher.overhead_bytes();
    header[4..8].copy_from_slice(&(stored_bytes as u32).to_le_bytes());
    header[8..16].copy_from_slice(&group.to_le_bytes());
    header[16..24].copy_from_slice(&index.to_le_bytes());
    header[24] = kind as u8 ^ cipher.kind_bit();
    let start = buffer.len();
    buffer.extend_from_slice(&header);
    buffer.extend_from_slice(body);
    cipher.encrypt(context(salt, kind, group, index), buffer, start + RECORD_HEADER_BYTES);
    let crc = crc32c::crc32c_append(salt, &buffer[start + 4..]);
    buffer[start..start + 4].copy_from_slice(&crc.to_le_bytes());
}

/// Why a record cannot be used.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum RecordError {
    /// An invalid or incomplete record.
    Invalid(&'static str),
    /// A valid record of an unknown kind, written by a newer version.
    Kind(u8),
    /// A record with a valid checksum that fails authentication. No crash causes that.
    Decrypt,
}

/// Reads the record that `bytes` start with; its body follows the header, decrypted in place.
pub(crate) fn decode_record(
    bytes: &mut [u8],
    cipher: &Cipher,
    salt: u32,
) -> Result<RecordHeader, RecordError> {
    let header = bytes
        .get(..RECORD_HEADER_BYTES)
        .ok_or(RecordError::Invalid("a record ends before its header does"))?;
    let body_bytes = u32_at(header, 4);
    let record = bytes
        .get_mut(..RECORD_HEADER_BYTES + body_bytes as usize)
        .ok_or(RecordError::Invalid("a record is longer than its batch"))?;
    if u32_at(record, 0) != crc32c::crc32c_append(salt, &record[4..]) {
        return Err(RecordError::Invalid("the checksum of a record does not match"));
    }
    let kind = RecordKind::from_byte(record[24] ^ cipher.kind_bit());
    let kind = kind.ok_or(RecordError::Kind(record[24]))?;
    let index = u64_at(record, 16);
    if index > NUMBER_MAX {
        return Err(RecordError::Invalid("a record has an index that no log reaches"));
    }
    let group = u64_at(record, 8);
    let body =
        cipher.decrypt(context(salt, kind, group, index), &mut record[RECORD_HEADER_BYTES..]);
    Ok(RecordHeader {
        kind,
        group,
        index,
        body_bytes: body.map_err(|_| RecordError::Decrypt)?.len() as u32,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headers_come_back_and_reject_what_they_do_not_know() {
        let header = SegmentHeader { log: 7, sequence: 9, capacity: 1 << 20 };
        let mut bytes = header.encode();
        assert_eq!(SegmentHeader::decode(&bytes), Ok(header));
        bytes[30] ^= 1;
        assert_eq!(SegmentHeader::decode(&bytes), Err(HeaderError::Invalid));
        bytes[8] = 9;
        assert_eq!(SegmentHeader::decode(&bytes), Err(HeaderError::Version(9)));

        let mut identity = encode_identity(5);
        assert_eq!(decode_identity(&identity), Ok(5));
        identity[20] ^= 1;
        assert_eq!(decode_identity(&identity), Err(HeaderError::Invalid));
    }

    #[test]
    fn numbers_that_no_log_reaches_are_damage() {
        let segment = |sequence, capacity| {
            let header = SegmentHeader { log: 7, sequence, capacity };
            SegmentHeader::decode(&header.encode()).is_ok()
        };
        assert!(segment(NUMBER_MAX, WalOptions::SEGMENT_BYTES_MAX));
        assert!(!segment(NUMBER_MAX + 1, 1) && !segment(1, WalOptions::SEGMENT_BYTES_MAX + 1));

        let batch = |number, body_bytes, records| {
            let header = BatchHeader { number, body_bytes, records };
            BatchHeader::decode(&header.encode(5), 5).is_some()
        };
        assert!(batch(NUMBER_MAX, 25, 1));
        assert!(!batch(u64::MAX, 25, 1) && !batch(1, 24, 1) && !batch(1, 0, u32::MAX));

        let (mut record, plain) = (Vec::new(), Cipher::default());
        encode_record(&mut record, &plain, 5, RecordKind::Purge, 3, u64::MAX, b"");
        assert!(decode_record(&mut record, &plain, 5).is_err());
    }

    #[test]
    fn a_record_of_a_recycled_segment_is_never_valid() {
        let (mut bytes, plain) = (Vec::new(), Cipher::default());
        encode_record(&mut bytes, &plain, salt(42, 1), RecordKind::Entry, 3, 4, b"body");
        let record = decode_record(&mut bytes, &plain, salt(42, 1)).unwrap();
        assert_eq!((record.group, record.index), (3, 4));
        for sequence in 2..1_000 {
            assert!(decode_record(&mut bytes, &plain, salt(42, sequence)).is_err());
        }
    }
}
