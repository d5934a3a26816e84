//! Inspects a group's payload files for the scrubber and the repair task.
//!
//! It needs only the checkpoint's rows and not the machine, so it also works for closed and parked
//! replicas. Given the offset of a failed read, it finds out whether a header, a chunk's list or a
//! payload is damaged. Each needs a different repair.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::Arc;

use super::chunks::{self, ChunkEntry};
use super::damage::{DamageReports, PayloadLocation};
use super::index::{PayloadLocations, read_list};
use super::{BlobStore, files};
use crate::env::DiskFile;
use crate::machine::{PayloadChunk, StoredPayload};
use crate::store::CheckpointError;
use crate::types::GroupId;

/// A payload file and its chunks. Calls block.
pub(crate) struct PayloadFileContents {
    pub(super) file: Arc<dyn DiskFile>,
    pub(super) chunks: Vec<(u64, ChunkEntry)>,
}

/// A group's payload files.
pub(crate) struct PayloadFileList {
    pub(crate) present: BTreeSet<u64>,
    /// The files that the checkpoint needs, and that are missing.
    pub(crate) lost: BTreeSet<u64>,
}

/// What is wrong at an offset of a file.
pub(crate) enum DamageDiagnosis {
    /// The location is readable now.
    Readable,
    /// The checkpoint does not need it.
    Obsolete,
    /// The header or a list is damaged, and should have these bytes.
    Metadata(Vec<u8>),
    /// The payload with this number is damaged.
    Payload(u64, StoredPayload),
    /// All copies of a list are damaged. It had these payloads.
    ListLost(Vec<u64>),
}

impl BlobStore {
    pub(in crate::store) fn damage(&self) -> &DamageReports {
        &self.files.damage
    }

    /// Compares a group's directory with its checkpoint.
    pub(crate) fn list_files(&self, group: GroupId) -> Result<PayloadFileList, CheckpointError> {
        let directory = files::directory(&self.directory, group);
        let present = BTreeSet::from_iter(files::numbers(&*self.files.disk, &directory)?);
        let lost = self.chunks(group, |file| !present.contains(&file)).into_iter();
        Ok(PayloadFileList { lost: lost.map(|(_, entry)| entry.file).collect(), present })
    }

    /// Returns the chunks of a group's checkpoint that lie in the files selected by
    /// `is_wake_requested`.
    fn chunks(&self, group: GroupId, is_wanted: impl Fn(u64) -> bool) -> Vec<(u64, ChunkEntry)> {
        if let Some(index) = self.indexes.lock().get(&group) {
            let chunks = index.chunks.iter().filter(|(_, entry)| is_wanted(entry.file));
            return chunks.map(|(first, entry)| (first, entry.clone())).collect();
        }
        let rows = self.rows.peek(group).map(|checkpoint| checkpoint.rows).unwrap_or_default();
        chunks::in_rows(&rows).filter(|(_, entry)| is_wanted(entry.file)).collect()
    }

    /// Like [`BlobStore::contents`], but failed reads of the result report no further damage.
    pub(crate) fn contents_to_repair(
        &self,
        location: PayloadLocation,
    ) -> Result<Option<PayloadFileContents>, CheckpointError> {
        let contents = self.contents(location.group, location.file)?;
        Ok(contents.map(|contents| PayloadFileContents {
            file: self.unreported(contents.file, location),
            ..contents
        }))
    }

    /// If the file is missing from the disk, returns the last live payload of each of its chunks.
    /// An open handle may still be able to read the file.
    pub(crate) fn lost_with_file(
        &self,
        PayloadLocation { group, file, .. }: PayloadLocation,
    ) -> Option<Vec<u64>> {
        let path = files::path(&files::directory(&self.directory, group), file);
        let error = self.files.disk.open(&path, false).err();
        error.filter(|error| error.kind() == io::ErrorKind::NotFound)?;
        let chunks = self.chunks(group, |number| number == file).into_iter();
        Some(chunks.filter_map(|(first, entry)| entry.numbers(first).pop()).collect())
    }

    /// Opens a file whose failed reads report no damage.
    pub(super) fn open_unreported(&self, group: GroupId, file: u64) -> Option<Arc<dyn DiskFile>> {
        let directory = files::directory(&self.directory, group);
        let opened = files::open(&self.files, &self.cipher, &directory, file).ok()?;
        Some(self.unreported(opened, PayloadLocation { group, file, at: 0 }))
    }

    /// The contents of a file, if the group's checkpoint uses it. The group need not be loaded.
    pub(crate) fn contents(
        &self,
        group: GroupId,
        number: u64,
    ) -> Result<Option<PayloadFileContents>, CheckpointError> {
        let chunks = self.chunks(group, |file| file == number);
        if let Some(index) = self.indexes.lock().get(&group) {
            let file = index.handles.get(&number).cloned();
            return Ok(file.map(|file| PayloadFileContents { file, chunks }));
        }
        if chunks.is_empty() {
            return Ok(None);
        }
        let directory = files::directory(&self.directory, group);
        let file = files::open(&self.files, &self.cipher, &directory, number)?;
        Ok(Some(PayloadFileContents { file, chunks }))
    }
}

impl PayloadFileContents {
    pub(crate) fn chunk_count(&self) -> usize {
        self.chunks.len()
    }

    /// Drops the file from the page cache, so that reads reach the disk.
    pub(crate) fn uncache(&self) {
        self.file.uncache(0..u64::from(u32::MAX));
    }

    /// Verifies the header and each copy of a chunk's list.
    pub(crate) fn check_metadata(&self, chunk: usize) -> io::Result<()> {
        let (_, entry) = &self.chunks[chunk];
        let head = files::read_head(&*self.file).map(drop);
        let lists = entry.lists().map(|at| entry.read_list_at(&*self.file, at).map(drop));
        lists.fold(head, Result::and)
    }

    /// The live payloads of a chunk; `None` if its list is lost.
    pub(crate) fn payloads(&self, chunk: usize) -> Option<PayloadLocations> {
        let (first, entry) = &self.chunks[chunk];
        let chunk = PayloadChunk {
            summary: None,
            file: self.file.clone(),
            list: read_list(&*self.file, entry).ok()?,
            run: None,
            first: *first,
            live: entry.live.clone(),
            histories: BTreeMap::new(),
        };
        let rows = chunk.rows().map(Result::ok);
        rows.map(|row| row.and_then(|(number, row)| Some((number, row.stored()?.clone()))))
            .collect()
    }

    /// Reads all live payloads that have a list, and returns the damaged ones.
    pub(crate) fn unreadable(&self) -> PayloadLocations {
        let chunks = (0..self.chunk_count()).filter_map(|chunk| self.payloads(chunk));
        chunks.flatten().filter(|(_, stored)| stored.record().is_err()).collect()
    }

    /// Finds out what begins at an offset, and whether it is damaged.
    pub(crate) fn diagnose(mut self, at: u64) -> DamageDiagnosis {
        let file = &*self.file;
        if at == 0 {
            return match files::read_head(file) {
                Ok(_) => DamageDiagnosis::Readable,
                Err(_) => DamageDiagnosis::Metadata(files::head().into()),
            };
        }
        let lost =
            |(first, entry): &(u64, ChunkEntry)| DamageDiagnosis::ListLost(entry.numbers(*first));
        let has_list_there = |(_, entry): &&(u64, ChunkEntry)| entry.lists().any(|list| list == at);
        if let Some(chunk @ (_, entry)) = self.chunks.iter().find(has_list_there) {
            return match (entry.read_list_at(file, at), read_list(file, entry)) {
                (Ok(_), _) => DamageDiagnosis::Readable,
                (_, Ok(list)) => DamageDiagnosis::Metadata(list.into()),
                _ => lost(chunk),
            };
        }
        // A record usually belongs to the first list after it, so try that one first.
        self.chunks.sort_by_key(|(_, entry)| entry.list_at.wrapping_sub(at));
        let mut unlisted = None;
        for (index, chunk) in self.chunks.iter().enumerate() {
            let Some(payloads) = self.payloads(index) else {
                unlisted.get_or_insert(chunk);
                continue;
            };
            if let Some((number, stored)) =
                payloads.into_iter().find(|(_, s)| s.range().start == at)
            {
                return match StoredPayload::check(std::slice::from_ref(&stored)) {
                    Ok(()) => DamageDiagnosis::Readable,
                    Err(_) => DamageDiagnosis::Payload(number, stored),
                };
            }
        }
        unlisted.map_or(DamageDiagnosis::Obsolete, lost)
    }
}
