//! Reads the payloads that a closed replica still has, so that its peers can repair themselves.
//!
//! The checkpoint's rows say where the payloads are. If the rows are lost, the payload files are
//! searched for the chunks' lists. For that search, a frame precedes each list: a mark (8 bytes),
//! the list's length (4), and a CRC-32C of its offset and its bytes (4). Numbers are little-endian.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use bytes::{Buf, Bytes};

use super::chunks::{self, ChunkEntry};
use super::delta::message_sequence;
use super::inspect::PayloadFileContents;
use super::{BlobStore, files};
use crate::env::DiskFile;
use crate::machine::{BitSet, MessageRow};
use crate::types::GroupId;

const MARK: [u8; 8] = *b"MRlist\0\0";
pub(super) const FRAME_BYTES: usize = 16;
/// The size of a read while searching. A part that cannot be read is skipped.
const WINDOW_BYTES: u64 = 64 << 10;
/// No list is longer.
const LIST_BYTES_MAX: u32 = 64 << 20;
/// A response ends with the payload that reaches this size.
pub(crate) const RESPONSE_BYTES: usize = 4 << 20;

/// The result of a search, once it has ended.
pub(super) type SearchResult = Arc<OnceLock<Vec<(u64, ChunkEntry)>>>;

/// Encodes the frame of a list that starts at offset `at`.
pub(super) fn frame(at: u64, list: &[u8]) -> Vec<u8> {
    let checksum = crc32c::crc32c_append(crc32c::crc32c(&at.to_le_bytes()), list);
    [&MARK[..], &(list.len() as u32).to_le_bytes(), &checksum.to_le_bytes()].concat()
}

impl BlobStore {
    /// Returns a closed replica's checkpoint header, and the records of as many leading `numbers`
    /// as fit into a response. A record is empty if there is no good copy. The header is `None` if
    /// the checkpoint is lost.
    pub(crate) fn read_surviving_payloads(
        &self,
        group: GroupId,
        numbers: &[u64],
    ) -> (Option<Bytes>, Vec<Bytes>) {
        let checkpoint = self.rows.peek(group);
        let rows = checkpoint.as_ref().map_or(&[][..], |checkpoint| &checkpoint.rows);
        let span = self.options.chunk_span;
        let is_wanted = |(first, _): &(u64, ChunkEntry)| {
            let next = numbers.get(numbers.partition_point(|number| number < first));
            next.is_some_and(|number| number - first < span)
        };
        let mut chunks: Vec<_> = chunks::in_rows(rows).filter(is_wanted).collect();
        if self.keeps_files(group) {
            chunks.extend(
                self.search(group).get().into_iter().flatten().filter(|it| is_wanted(it)).cloned(),
            );
        }
        let mut in_files = BTreeMap::<u64, Vec<_>>::new();
        for chunk in chunks {
            let file = self.open_unreported(group, chunk.1.file);
            let placed =
                file.and_then(|file| PayloadFileContents { file, chunks: vec![chunk] }.payloads(0));
            for (number, stored) in placed.into_iter().flatten() {
                in_files.entry(number).or_default().push(stored);
            }
        }
        let in_rows: BTreeMap<u64, &Bytes> =
            rows.iter().filter_map(|(key, value)| Some((message_sequence(key)?, value))).collect();
        let mut bytes = 0;
        let records = numbers.iter().map_while(|number| {
            let in_row = || MessageRow::from_encoded((*in_rows.get(number)?).clone()).ok();
            let mut locations = in_files.get(number).into_iter().flatten();
            (bytes < RESPONSE_BYTES).then(|| {
                let record = locations.find_map(|stored| stored.record().ok());
                let record = record.or_else(|| in_row()?.record().ok()).unwrap_or_default();
                bytes += record.len();
                Bytes::from(record)
            })
        });
        let records = records.collect();
        (checkpoint.map(|checkpoint| checkpoint.header), records)
    }

    /// Searches a group's files, once. While that runs, other callers find nothing.
    fn search(&self, group: GroupId) -> SearchResult {
        let mut searches = self.searches.lock();
        if let Some(found) = searches.get(&group) {
            return found.clone();
        }
        let found = searches.entry(group).or_default().clone();
        drop(searches);
        let directory = files::directory(&self.directory, group);
        let mut all = BitSet::default();
        (0..self.options.chunk_span).for_each(|offset| all.set(offset, true));
        let mut chunks = Vec::new();
        for number in files::numbers(&*self.files.disk, &directory).unwrap_or_default() {
            let lists = self.open_unreported(group, number).map(|file| lists(&*file, number));
            let entries = lists.into_iter().flatten();
            chunks.extend(
                entries.map(|(first, entry)| (first, ChunkEntry { live: all.clone(), ..entry })),
            );
        }
        found.get_or_init(|| chunks);
        found
    }
}

/// The lists in a file, each with the number of its first payload.
fn lists(file: &dyn DiskFile, number: u64) -> Vec<(u64, ChunkEntry)> {
    let (length, mut found) = (file.len().unwrap_or(0), Vec::new());
    let read = |at: u64, bytes: u64| {
        let mut buffer = vec![0; bytes.min(length.saturating_sub(at)) as usize];
        file.read_exact_at(&mut buffer, at).ok().map(|()| buffer)
    };
    for start in (0..length).step_by(WINDOW_BYTES as usize) {
        let window = read(start, WINDOW_BYTES + FRAME_BYTES as u64 - 1).unwrap_or_default();
        let frames = (start..).zip(window.windows(FRAME_BYTES));
        found.extend(frames.filter(|(_, it)| it.starts_with(&MARK)).filter_map(|(at, written)| {
            let (at, bytes) = (at + FRAME_BYTES as u64, (&written[MARK.len()..]).get_u32_le());
            let list = read(at, bytes.min(LIST_BYTES_MAX).into())?;
            let first = u64::from_le_bytes(*list.first_chunk()?);
            (frame(at, &list) == written)
                .then(|| (first, ChunkEntry::new(number, [at; 2], &list, 0)))
        }));
    }
    found
}
