//! Reads a checkpoint file up to its last commit, and verifies checksums, row count and digest.
//!
//! Records take effect only at their commit, so a torn last write is ignored. An invalid record is
//! damage instead if a later write's commit follows it, because that proves it was once durable.

use std::collections::BTreeMap;
use std::io;
use std::path::Path;
use std::sync::Arc;

use bytes::Bytes;

use super::format::{Commit, FormatError, Record};
use super::index::{Fingerprints, Index, Slot};
use super::records::{Next, Records};
use super::tail::Tail;
use crate::env::DiskFile;
use crate::env::encryption::Cipher;
use crate::store::StoreError;
use crate::types::GroupId;

/// Rows by their keys.
pub(super) type Rows = BTreeMap<Bytes, Bytes>;

/// A file that was read.
pub(super) struct Found {
    pub(super) tail: Tail,
    pub(super) index: Index,
    /// The file's last commit.
    pub(super) commit: Committed,
    /// Whether an incomplete write follows the last commit.
    pub(super) is_torn: bool,
}

/// The contents of the last commit.
#[derive(Clone, Default)]
pub(super) struct Committed {
    pub(super) generation: u64,
    pub(super) number: u64,
    pub(super) header: Bytes,
}

/// The file to read.
pub(super) struct Source<'a> {
    pub(super) path: &'a Path,
    pub(super) file: Arc<dyn DiskFile>,
    pub(super) cipher: &'a Cipher,
    pub(super) group: GroupId,
    pub(super) fingerprints: &'a Fingerprints,
}

/// Changes that no commit has closed yet.
#[derive(Default)]
struct Pending {
    slots: Vec<(u64, Option<Slot>)>,
    rows: Vec<(Bytes, Option<Bytes>)>,
}

impl Source<'_> {
    /// Reads the committed index and, if `rows` is given, the rows.
    pub(super) fn read(self, mut rows: Option<&mut Rows>) -> Result<Found, ReadError> {
        let mut records = Records::open(self.path, self.file.clone(), self.cipher, self.group)?;
        let mut index = Index::default();
        let mut pending = Pending::default();
        let mut committed: Option<(Committed, u64)> = None;
        let torn_at = loop {
            let (position, record) = match records.next()? {
                Next::Record(position, record) => (position, record),
                Next::Nothing { position } => break position,
            };
            match record {
                Record::Commit(commit) => {
                    pending.apply(&mut index, rows.as_deref_mut());
                    self.check(
                        &commit,
                        &index,
                        committed.as_ref().map_or(0, |(last, _)| last.number),
                    )?;
                    let commit = Committed {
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
        if let Some(behind) = records.last_commit_behind(torn_at)?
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
        Ok(Found {
            is_torn: end < records.length(),
            tail: Tail::at(self.file, self.cipher.clone(), records.id(), end),
            index,
            commit,
        })
    }

    /// Reads all rows of a draft, which has no commit yet.
    pub(super) fn read_draft(self, end: u64) -> Result<Rows, ReadError> {
        let mut records = Records::open(self.path, self.file.clone(), self.cipher, self.group)?;
        let mut rows = Rows::new();
        while records.position() < end {
            match records.next()? {
                Next::Record(_, Record::Put { key, value }) => {
                    rows.insert(Bytes::copy_from_slice(key), Bytes::copy_from_slice(value));
                }
                Next::Record(_, Record::Delete { key }) => drop(rows.remove(key)),
                Next::Record(position, Record::Commit(_)) | Next::Nothing { position } => {
                    return Err(self.damaged(position, "the staged snapshot"));
                }
            }
        }
        Ok(rows)
    }

    fn check(&self, commit: &Commit<'_>, index: &Index, last: u64) -> Result<(), ReadError> {
        let found = (index.rows(), index.digest(), last + 1);
        let said = (commit.rows, commit.digest, commit.number);
        match found == said {
            true => Ok(()),
            false => Err(ReadError::Damaged(format!(
                "{}: commit {} says {} rows with digest {:016x}, and there are {} with {:016x} after commit {last}",
                self.path.display(),
                commit.number,
                commit.rows,
                commit.digest,
                found.0,
                found.1,
            ))),
        }
    }

    fn damaged(&self, position: u64, what: &str) -> ReadError {
        ReadError::Damaged(format!("{} at byte {position}: {what}", self.path.display()))
    }
}

impl Pending {
    fn note(
        &mut self,
        record: &Record<'_>,
        position: u64,
        fingerprints: &Fingerprints,
        rows: bool,
    ) {
        match *record {
            Record::Put { key, value } => {
                let slot = Slot::of(key, value, position);
                self.slots.push((fingerprints.of(key), Some(slot)));
                if rows {
                    let value = Bytes::copy_from_slice(value);
                    self.rows.push((Bytes::copy_from_slice(key), Some(value)));
                }
            }
            Record::Delete { key } => {
                self.slots.push((fingerprints.of(key), None));
                if rows {
                    self.rows.push((Bytes::copy_from_slice(key), None));
                }
            }
            Record::Commit(_) => {}
        }
    }

    fn apply(&mut self, index: &mut Index, rows: Option<&mut Rows>) {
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
pub(super) enum ReadError {
    /// The file is corrupt, and is set aside.
    Damaged(String),
    /// The file is left untouched, and the caller gets this error.
    Rejected(StoreError),
}

impl ReadError {
    /// Classifies a format error.
    pub(super) fn of(error: FormatError, path: &Path, position: u64) -> ReadError {
        let at = format!("{} at byte {position}", path.display());
        match error {
            FormatError::Damaged => ReadError::Damaged(format!("{at}: the checksum is wrong")),
            FormatError::Decrypt(error) => {
                ReadError::Rejected(StoreError::Reading(format!("{at}: {error}")))
            }
            FormatError::TooNew(what) => {
                ReadError::Rejected(StoreError::TooNew(format!("{at} has {what}")))
            }
            FormatError::TooOld(what) => {
                ReadError::Rejected(StoreError::TooOld(format!("{at} has {what}")))
            }
        }
    }

    /// Classifies an I/O error. A disk fault may be temporary, and does not mean corruption.
    pub(super) fn reading(error: &io::Error, path: &Path) -> ReadError {
        let reason = format!("{}: {error}", path.display());
        match error.kind() {
            io::ErrorKind::NotFound | io::ErrorKind::InvalidData | io::ErrorKind::UnexpectedEof => {
                ReadError::Damaged(reason)
            }
            _ => ReadError::Rejected(StoreError::Reading(reason)),
        }
    }
}

impl From<StoreError> for ReadError {
    fn from(error: StoreError) -> ReadError {
        ReadError::Rejected(error)
    }
}
