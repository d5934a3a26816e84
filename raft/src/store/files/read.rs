//! Reads a checkpoint file up to its last commit, and verifies checksums, row count and digest.
//!
//! Records take effect only at their commit, so a torn last write is ignored. An invalid record is
//! damage instead if a later write's commit follows it, because that proves it was once durable.

use std::collections::BTreeMap;
use std::io;
use std::path::Path;
use std::sync::Arc;

use bytes::Bytes;

use super::format::{CheckpointRecord, Commit, FormatError};
use super::index::{Fingerprints, RowIndex, RowSlot};
use super::records::{CheckpointScanner, NextRecord};
use super::tail::RecordAppender;
use crate::env::DiskFile;
use crate::env::encryption::Cipher;
use crate::store::CheckpointError;
use crate::types::GroupId;

/// Rows by their keys.
pub(super) type RowMap = BTreeMap<Bytes, Bytes>;

/// A file that was read.
pub(super) struct VerifiedFile {
    pub(super) tail: RecordAppender,
    pub(super) index: RowIndex,
    /// The file's last commit.
    pub(super) commit: LastCommit,
    /// Whether an incomplete write follows the last commit.
    pub(super) is_torn: bool,
}

/// The contents of the last commit.
#[derive(Clone, Default)]
pub(super) struct LastCommit {
    pub(super) generation: u64,
    pub(super) number: u64,
    pub(super) header: Bytes,
}

/// The file to read.
pub(super) struct CheckpointReader<'a> {
    pub(super) path: &'a Path,
    pub(super) file: Arc<dyn DiskFile>,
    pub(super) cipher: &'a Cipher,
    pub(super) group: GroupId,
    pub(super) fingerprints: &'a Fingerprints,
}

/// Changes that no commit has closed yet.
#[derive(Default)]
struct UncommittedChanges {
    slots: Vec<(u64, Option<RowSlot>)>,
    rows: Vec<(Bytes, Option<Bytes>)>,
}

impl CheckpointReader<'_> {
    /// Reads the committed index and, if `rows` is given, the rows.
    pub(super) fn read(
        self,
        mut rows: Option<&mut RowMap>,
    ) -> Result<VerifiedFile, CheckpointReadError> {
        let mut records =
            CheckpointScanner::open(self.path, self.file.clone(), self.cipher, self.group)?;
        let mut index = RowIndex::default();
        let mut pending = UncommittedChanges::default();
        let mut committed: Option<(LastCommit, u64)> = None;
        let torn_at = loop {
            let (position, record) = match records.next()? {
                NextRecord::Record(position, record) => (position, record),
                NextRecord::Nothing { position } => break position,
            };
            match record {
                CheckpointRecord::Commit(commit) => {
                    pending.apply(&mut index, rows.as_deref_mut());
                    self.check(
                        &commit,
                        &index,
                        committed.as_ref().map_or(0, |(last, _)| last.number),
                    )?;
                    let commit = LastCommit {
                        generation: commit.generation,
                        number: commit.number,
                        header: Bytes::copy_from_slice(commit.header),
                    };
                    committed = Some((commit, records.position()));
                }
                record => pending.note(&record, position, self.fingerprints, rows.is_some()),
            }
        };
        let Some((commit, end)) = committed else {
            return Err(self.damaged(torn_at, "there is no commit"));
        };
        if let Some(behind) = records.last_commit_after(torn_at)?
            && behind > commit.number + 1
        {
            return Err(self.damaged(torn_at, "committed data is damaged"));
        }
        // The commits' digests have confirmed these corrections.
        for (at, byte) in records.corrected.iter().filter(|(at, _)| *at < end) {
            let written =
                self.file.write_all_at(&[*byte], *at).and_then(|()| self.file.sync_data());
            tracing::warn!(path = %self.path.display(), at, is_written = written.is_ok(),
                "corrected a flipped bit in a checkpoint; check the disk");
        }
        Ok(VerifiedFile {
            is_torn: end < records.length(),
            tail: RecordAppender::at(self.file, self.cipher.clone(), records.id(), end),
            index,
            commit,
        })
    }

    /// Reads all rows of a draft, which has no commit yet.
    pub(super) fn read_draft(self, end: u64) -> Result<RowMap, CheckpointReadError> {
        let mut records =
            CheckpointScanner::open(self.path, self.file.clone(), self.cipher, self.group)?;
        let mut rows = RowMap::new();
        while records.position() < end {
            match records.next()? {
                NextRecord::Record(_, CheckpointRecord::Put { key, value }) => {
                    rows.insert(Bytes::copy_from_slice(key), Bytes::copy_from_slice(value));
                }
                NextRecord::Record(_, CheckpointRecord::Delete { key }) => drop(rows.remove(key)),
                NextRecord::Record(position, CheckpointRecord::Commit(_))
                | NextRecord::Nothing { position } => {
                    return Err(self.damaged(position, "the staged snapshot"));
                }
            }
        }
        Ok(rows)
    }

    fn check(
        &self,
        commit: &Commit<'_>,
        index: &RowIndex,
        last: u64,
    ) -> Result<(), CheckpointReadError> {
        let found = (index.rows(), index.digest(), last + 1);
        let said = (commit.rows, commit.digest, commit.number);
        if found == said {
            Ok(())
        } else {
            Err(CheckpointReadError::Damaged(format!(
                "{}: commit {} says {} rows with digest {:016x}, and there are {} with {:016x} after commit {last}",
                self.path.display(),
                commit.number,
                commit.rows,
                commit.digest,
                found.0,
                found.1,
            )))
        }
    }

    fn damaged(&self, position: u64, what: &str) -> CheckpointReadError {
        CheckpointReadError::Damaged(format!("{} at byte {position}: {what}", self.path.display()))
    }
}

impl UncommittedChanges {
    fn note(
        &mut self,
        record: &CheckpointRecord<'_>,
        position: u64,
        fingerprints: &Fingerprints,
        rows: bool,
    ) {
        match *record {
            CheckpointRecord::Put { key, value } => {
                let slot = RowSlot::of(key, value, position);
                self.slots.push((fingerprints.of(key), Some(slot)));
                if rows {
                    let value = Bytes::copy_from_slice(value);
                    self.rows.push((Bytes::copy_from_slice(key), Some(value)));
                }
            }
            CheckpointRecord::Delete { key } => {
                self.slots.push((fingerprints.of(key), None));
                if rows {
                    self.rows.push((Bytes::copy_from_slice(key), None));
                }
            }
            CheckpointRecord::Commit(_) => {}
        }
    }

    fn apply(&mut self, index: &mut RowIndex, rows: Option<&mut RowMap>) {
        for (fingerprint, slot) in self.slots.drain(..) {
            index.change(fingerprint, slot);
        }
        let Some(rows) = rows else { return };
        for (key, value) in self.rows.drain(..) {
            match value {
                Some(value) => drop(rows.insert(key, value)),
                None => drop(rows.remove(&key)),
            }
        }
    }
}

/// The reason why a file cannot be read.
#[derive(Debug)]
pub(super) enum CheckpointReadError {
    /// The file is corrupt, and is set aside.
    Damaged(String),
    /// The file is left untouched, and the caller gets this error.
    Rejected(CheckpointError),
}

impl CheckpointReadError {
    /// Classifies a format error.
    pub(super) fn of(error: FormatError, path: &Path, position: u64) -> CheckpointReadError {
        let at = format!("{} at byte {position}", path.display());
        match error {
            FormatError::Damaged => {
                CheckpointReadError::Damaged(format!("{at}: the checksum is wrong"))
            }
            FormatError::Decrypt(error) => {
                CheckpointReadError::Rejected(CheckpointError::Reading(format!("{at}: {error}")))
            }
            FormatError::TooNew(what) => {
                CheckpointReadError::Rejected(CheckpointError::TooNew(format!("{at} has {what}")))
            }
            FormatError::TooOld(what) => {
                CheckpointReadError::Rejected(CheckpointError::TooOld(format!("{at} has {what}")))
            }
        }
    }

    /// Classifies an I/O error. A disk fault may be temporary, and does not mean corruption.
    pub(super) fn reading(error: &io::Error, path: &Path) -> CheckpointReadError {
        let reason = format!("{}: {error}", path.display());
        match error.kind() {
            io::ErrorKind::NotFound | io::ErrorKind::InvalidData | io::ErrorKind::UnexpectedEof => {
                CheckpointReadError::Damaged(reason)
            }
            _ => CheckpointReadError::Rejected(CheckpointError::Reading(reason)),
        }
    }
}

impl From<CheckpointError> for CheckpointReadError {
    fn from(error: CheckpointError) -> CheckpointReadError {
        CheckpointReadError::Rejected(error)
    }
}
