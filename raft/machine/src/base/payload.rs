//! The immutable part of a message: id, send time, body and attributes.
//!
//! In memory a payload is one allocation, shared with checkpoints and replies. A slice of the
//! incoming batch would keep the whole batch alive.
//!
//! A long backlog would not fit into memory, so a payload may be evicted once a checkpoint has
//! written it to a file. Only its location, send time and message group stay in memory, which is
//! enough to choose messages. So applying entries never reads a file. A payload's location is local
//! to the replica and not part of the state.

use std::io;
use std::ops::Range;
use std::sync::Arc;

use bytes::Bytes;
use raft_types::{DiskFile, Millis};

use super::message_id::MessageId;
use super::run::BlockRun;

/// The estimated memory of a message, excluding its payload.
pub(crate) const OVERHEAD_BYTES: u64 = 150;

/// The parts of a payload before they are packed.
pub(crate) struct PayloadFields<'a> {
    pub(crate) id: MessageId,
    pub(crate) sent: Millis,
    pub(crate) group: &'a str,
    pub(crate) deduplication_id: &'a str,
    pub(crate) body: &'a [u8],
    pub(crate) attributes: &'a [u8],
}

/// A message's immutable part. Clones share it.
#[derive(Clone)]
pub(crate) enum MessagePayload {
    InMemory(PackedPayload),
    OnDisk(StoredPayload),
}

/// A payload in memory, packed into one allocation.
#[derive(Clone)]
pub(crate) struct PackedPayload {
    /// The header has the id (16 bytes), the time (8), and the lengths of the group, deduplication
    /// id and body (4 each). Those three and the attributes follow. Numbers are little-endian.
    /// Payload files use this layout too, but rows do not.
    bytes: Bytes,
}

/// A payload in a file, and the fields that stay in memory.
#[derive(Clone)]
pub struct StoredPayload {
    pub(crate) file: Arc<dyn DiskFile>,
    /// The record's offset in the file. For a block in a run (`run.rs`), its index in the list.
    pub(crate) at: u32,
    /// The length of the record: a checksum and the packed payload. In a run, an upper bound.
    pub(crate) length: u32,
    pub(crate) sent: Millis,
    pub(crate) label: PayloadLabel,
}

/// A payload has a message group or a run, never both. A third variant for neither would cost
/// every message 8 bytes.
#[derive(Clone)]
pub(crate) enum PayloadLabel {
    Group(Arc<str>),
    Run(Option<Arc<BlockRun>>),
}

const _: () = assert!(size_of::<MessagePayload>() <= 48);

impl PayloadLabel {
    /// The label of a message group; the empty name means none.
    pub(crate) fn of_group(name: &str) -> PayloadLabel {
        if name.is_empty() { PayloadLabel::Run(None) } else { PayloadLabel::Group(name.into()) }
    }
}

const ID: Range<usize> = 0..16;
const SENT: Range<usize> = 16..24;
const LENGTHS: [Range<usize>; 3] = [24..28, 28..32, 32..36];
const HEADER: usize = 36;
/// The size of the CRC-32C that precedes each packed payload in a file.
const CHECKSUM: usize = 4;
/// Where the body of [`MessagePayload::of_parts`] begins in its file record.
pub(super) const BLOCK_BODY_AT: usize = CHECKSUM + HEADER;

impl MessagePayload {
    pub(crate) fn new(fields: &PayloadFields) -> MessagePayload {
        let texts = [fields.group.as_bytes(), fields.deduplication_id.as_bytes(), fields.body];
        let parts = texts.into_iter().chain([fields.attributes]);
        MessagePayload::pack(fields.id, fields.sent, texts.map(<[u8]>::len), parts)
    }

    /// A payload that consists only of a body, given in parts.
    pub(crate) fn of_parts(sent: Millis, body: &[&[u8]]) -> MessagePayload {
        let parts = body.iter().copied();
        let length = parts.clone().map(<[u8]>::len).sum();
        MessagePayload::pack(MessageId::default(), sent, [0, 0, length], parts)
    }

    /// Copies parts into one allocation. `lengths` are those of the group, deduplication id and
    /// body.
    fn pack<'a>(
        id: MessageId,
        sent: Millis,
        lengths: [usize; 3],
        parts: impl Iterator<Item = &'a [u8]> + Clone,
    ) -> MessagePayload {
        let length = HEADER + parts.clone().map(<[u8]>::len).sum::<usize>();
        let mut bytes = Vec::with_capacity(length);
        bytes.extend_from_slice(&id);
        bytes.extend_from_slice(&sent.0.to_le_bytes());
        for length in lengths {
            let length = u32::try_from(length).expect("a message is far smaller than 4 GiB");
            bytes.extend_from_slice(&length.to_le_bytes());
        }
        parts.for_each(|part| bytes.extend_from_slice(part));
        let bytes = Bytes::from(bytes);
        MessagePayload::InMemory(PackedPayload { bytes })
    }

    pub(crate) fn sent(&self) -> Millis {
        match self {
            MessagePayload::InMemory(packed) => packed.sent(),
            MessagePayload::OnDisk(stored) => stored.sent,
        }
    }

    /// The message group, or an empty string.
    pub(crate) fn group(&self) -> &str {
        match self {
            MessagePayload::InMemory(packed) => packed.group(),
            MessagePayload::OnDisk(stored) => match &stored.label {
                PayloadLabel::Group(name) => name,
                PayloadLabel::Run(_) => "",
            },
        }
    }

    /// The approximate memory of the payload and its message.
    pub(crate) fn memory_bytes(&self) -> u64 {
        let held = match self {
            MessagePayload::InMemory(packed) => packed.bytes.len() as u64,
            MessagePayload::OnDisk(_) => 0,
        };
        held + OVERHEAD_BYTES
    }

    /// The approximate size of the message, in memory or in a file.
    pub(crate) fn approximate_bytes(&self) -> u64 {
        let payload = match self {
            MessagePayload::InMemory(packed) => packed.bytes.len(),
            MessagePayload::OnDisk(stored) => stored.length as usize - CHECKSUM,
        };
        payload as u64 + OVERHEAD_BYTES
    }

    /// Returns the whole payload. Blocks on the disk if it is in a file.
    ///
    /// # Errors
    /// If the file is unreadable or corrupt.
    pub(crate) fn fetch(&self) -> io::Result<PackedPayload> {
        match self {
            MessagePayload::InMemory(packed) => Ok(packed.clone()),
            MessagePayload::OnDisk(stored) => stored.read(),
        }
    }
}

impl StoredPayload {
    /// A flag in the offset of a record that is stored as a *recipe*: references to bytes in the
    /// log. The file's handle assembles such a record, which must be read alone and from its start.
    pub const RECIPE: u32 = 1 << 31;

    /// Whether `length` is a valid record length.
    pub(crate) fn is_valid_length(length: u32) -> bool {
        length as usize >= CHECKSUM + HEADER
    }

    /// The run that contains this block, if any.
    pub(crate) fn run(&self) -> Option<&Arc<BlockRun>> {
        match &self.label {
            PayloadLabel::Run(run) => run.as_ref(),
            PayloadLabel::Group(_) => None,
        }
    }

    /// Reads several payloads that have no [`BlockRun`], in order. Neighbours in a file share one
    /// read.
    pub(crate) fn read_all(payloads: &[StoredPayload]) -> io::Result<Vec<PackedPayload>> {
        StoredPayload::read_in_place(payloads).or_else(|_| {
            // Every payload is read, so that all damage is reported at once.
            let each: Vec<_> = payloads.iter().map(StoredPayload::read).collect();
            each.into_iter().collect()
        })
    }

    fn read_in_place(payloads: &[StoredPayload]) -> io::Result<Vec<PackedPayload>> {
        let mut packed = Vec::with_capacity(payloads.len());
        for run in payloads.chunk_by(StoredPayload::is_followed_by) {
            let bytes = run.iter().map(|payload| payload.length as usize).sum();
            let mut records = vec![0; bytes];
            run[0].file.read_exact_at(&mut records, u64::from(run[0].at))?;
            let mut rest = &records[..];
            for payload in run {
                let (record, after) = rest.split_at(payload.length as usize);
                packed.push(payload.unpack(record)?);
                rest = after;
            }
        }
        Ok(packed)
    }

    /// For each stretch of payloads in one file, returns the file and the range that covers them.
    pub fn spans<'a>(
        payloads: impl Iterator<Item = &'a StoredPayload>,
    ) -> Vec<(Arc<dyn DiskFile>, Range<u64>)> {
        let mut spans: Vec<(Arc<dyn DiskFile>, Range<u64>)> = Vec::new();
        for payload in payloads.filter(|payload| payload.at < StoredPayload::RECIPE) {
            let at = u64::from(payload.at);
            let (start, end) = match payload.run() {
                // The next checkpoint reads the list again.
                Some(run) => (0, run.list_at),
                None => (at, at + u64::from(payload.length)),
            };
            match spans.last_mut().filter(|(file, _)| Arc::ptr_eq(file, &payload.file)) {
                Some((_, span)) => *span = span.start.min(start)..span.end.max(end),
                None => spans.push((payload.file.clone(), start..end)),
            }
        }
        spans
    }

    /// Reads the body of a block, without copying it.
    pub(crate) fn read_body(&self) -> io::Result<Bytes> {
        let mut record = vec![0; self.length as usize];
        let at = u64::from(self.at);
        if self.run().is_none() && self.file.read_exact_at(&mut record, at).is_ok() {
            let (checksum, packed) = record.split_at(CHECKSUM);
            let body_bytes = (packed.len() - HEADER) as u32;
            if checksum == crc32c::crc32c(packed).to_le_bytes()
                && packed[LENGTHS[2].clone()] == body_bytes.to_le_bytes()
            {
                return Ok(Bytes::from(record).slice(CHECKSUM + HEADER..));
            }
        }
        let [_, body, _] = self.read()?.shared();
        Ok(body)
    }

    fn is_followed_by(&self, next: &StoredPayload) -> bool {
        Arc::ptr_eq(&self.file, &next.file)
            && next.at < StoredPayload::RECIPE
            && self.at.checked_add(self.length) == Some(next.at)
    }

    fn read(&self) -> io::Result<PackedPayload> {
        if let Some(run) = self.run() {
            return run.locate(self.at)?.read();
        }
        let mut record = vec![0; self.length as usize];
        let read = self.file.read_exact_at(&mut record, u64::from(self.at));
        read.and_then(|()| self.unpack(&record)).or_else(|error| self.recover(error))
    }

    /// Verifies and decodes a record.
    pub(super) fn unpack(&self, record: &[u8]) -> io::Result<PackedPayload> {
        PackedPayload::from_record(record).ok_or_else(|| {
            let reason = format!("the payload at byte {} has a wrong checksum", self.at);
            io::Error::new(io::ErrorKind::InvalidData, reason)
        })
    }
}

impl PackedPayload {
    /// Decodes a file record, unless it is damaged.
    pub(crate) fn from_record(record: &[u8]) -> Option<PackedPayload> {
        let (checksum, bytes) = record.split_first_chunk::<CHECKSUM>()?;
        let is_intact = u32::from_le_bytes(*checksum) == crc32c::crc32c(bytes);
        is_intact
            .then(|| PackedPayload { bytes: Bytes::copy_from_slice(bytes) })
            .filter(PackedPayload::is_well_formed)
    }

    /// Appends the file record, a checksum and the payload, to `to`.
    pub(crate) fn write_record(&self, to: &mut Vec<u8>) {
        to.extend_from_slice(&crc32c::crc32c(&self.bytes).to_le_bytes());
        to.extend_from_slice(&self.bytes);
    }

    /// The two parts of the file record: the checksum and the payload.
    pub(super) fn record(&self) -> ([u8; CHECKSUM], &[u8]) {
        (crc32c::crc32c(&self.bytes).to_le_bytes(), &self.bytes)
    }

    pub(crate) fn fields(&self) -> PayloadFields<'_> {
        let [group, deduplication_id, body] = self.ranges();
        PayloadFields {
            id: self.array(ID),
            sent: self.sent(),
            group: self.text(group),
            deduplication_id: self.text(deduplication_id),
            attributes: &self.bytes[body.end..],
            body: &self.bytes[body],
        }
    }

    /// Returns the id, the body and the attributes, without copying them.
    pub(crate) fn shared(&self) -> [Bytes; 3] {
        let [_, _, body] = self.ranges();
        let all = &self.bytes;
        [all.slice(ID), all.slice(body.clone()), all.slice(body.end..)]
    }

    fn sent(&self) -> Millis {
        Millis(u64::from_le_bytes(self.array(SENT)))
    }

    fn group(&self) -> &str {
        let [group, _, _] = self.ranges();
        self.text(group)
    }

    /// Whether the lengths fit the buffer, and the strings are UTF-8.
    fn is_well_formed(&self) -> bool {
        self.bytes.len() >= HEADER
            && self.ranges()[2].end <= self.bytes.len()
            && self.ranges()[..2]
                .iter()
                .all(|text| std::str::from_utf8(&self.bytes[text.clone()]).is_ok())
    }

    /// The byte ranges of the group, the deduplication id and the body.
    fn ranges(&self) -> [Range<usize>; 3] {
        let mut end = HEADER;
        LENGTHS.map(|length| {
            let start = end;
            end += u32::from_le_bytes(self.array(length)) as usize;
            start..end
        })
    }

    fn text(&self, range: Range<usize>) -> &str {
        std::str::from_utf8(&self.bytes[range]).expect("it was packed as a string")
    }

    fn array<const N: usize>(&self, range: Range<usize>) -> [u8; N] {
        self.bytes[range].try_into().expect("the ranges of the header fit its fields")
    }
}
