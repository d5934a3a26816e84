//! Builds a new checkpoint file, for a whole state, a compaction or an incoming snapshot.
//!
//! The *draft* is written under a temporary `.part` name. It gets its final name only once it is
//! complete, synced and read back. So a crash or a full disk never harms the current checkpoint.

use std::path::PathBuf;

use bytes::Bytes;

use super::Place;
use super::format::{Commit, FileId, Record};
use super::index::{Index, Slot};
use super::read::{Committed, ReadError, Rows, Source};
use super::tail::Tail;
use crate::machine::Row;
use crate::store::blobs::files::unreadable;
use crate::store::{StoreError, files};
use crate::types::GroupId;

/// An unfinished checkpoint file.
pub(super) struct Draft {
    group: GroupId,
    path: PathBuf,
    tail: Tail,
    index: Index,
}

/// A draft with its commit record, and the generation that it will become.
pub(super) struct Closed(Draft, u64);

/// A file that is open for appending.
pub(super) struct Open {
    pub(super) tail: Tail,
    pub(super) index: Index,
    pub(super) commit: Committed,
    /// Whether an incomplete write follows the last commit. It is truncated before the next append.
    pub(super) is_torn: bool,
}

impl Draft {
    pub(super) fn begin(place: &Place, group: GroupId) -> Result<Draft, StoreError> {
        let id = place.random.next_u64();
        let path = files::part(&place.directory, group, id);
        let file = place.disk.open(&path, true);
        let file = file.map_err(|error| {
            StoreError::of_write(&format!("{} cannot be created", path.display()), &error)
        })?;
        Ok(Draft {
            group,
            path,
            tail: Tail::begin(file, place.cipher.clone(), FileId { group, id }),
            index: Index::default(),
        })
    }

    pub(super) fn put(
        &mut self,
        place: &Place,
        key: &[u8],
        value: &[u8],
    ) -> Result<(), StoreError> {
        let position = self.tail.append(&Record::Put { key, value })?;
        let slot = Slot::of(key, value, position);
        self.index.change(place.fingerprints.of(key), Some(slot));
        Ok(())
    }

    /// Adds rows, encoding them.
    pub(super) fn put_all(&mut self, place: &Place, rows: Vec<Row>) -> Result<(), StoreError> {
        for Row { key, value } in rows {
            self.put(place, &key, &value.try_encode().map_err(unreadable)?)?;
        }
        Ok(())
    }

    pub(super) fn delete(&mut self, place: &Place, key: &[u8]) -> Result<(), StoreError> {
        self.tail.append(&Record::Delete { key })?;
        self.index.change(place.fingerprints.of(key), None);
        Ok(())
    }

    /// Reads the draft's rows back from its file.
    pub(super) fn rows(&mut self, place: &Place) -> Result<Rows, ReadError> {
        self.tail.flush()?;
        let end = self.tail.end();
        self.source(place).read_draft(end)
    }

    /// Writes the buffer without a sync, so that a full disk is noticed now.
    pub(super) fn flush(&mut self) -> Result<(), StoreError> {
        self.tail.flush()
    }

    /// Commits, syncs and verifies the file, and durably renames it to `generation`.
    pub(super) fn finish(
        self,
        place: &Place,
        generation: u64,
        header: &Bytes,
    ) -> Result<Open, StoreError> {
        let mut closed = self.close(place, generation, header)?;
        closed.tail().sync()?;
        let open = closed.rename(place)?;
        place.sync()?;
        Ok(open)
    }

    /// Appends the commit record, and writes the buffer without a sync.
    pub(super) fn close(
        mut self,
        place: &Place,
        generation: u64,
        header: &Bytes,
    ) -> Result<Closed, StoreError> {
        let appended = self.tail.append(&Record::Commit(Commit {
            generation,
            number: 1,
            rows: self.index.rows(),
            digest: self.index.digest(),
            header,
        }));
        match appended.and_then(|_| self.tail.flush()) {
            Ok(()) => Ok(Closed(self, generation)),
            Err(error) => Err(self.given_up(place, error)),
        }
    }

    /// Removes the draft after an error, and returns the error to report.
    pub(super) fn given_up(self, place: &Place, error: StoreError) -> StoreError {
        match self.abandon(place) {
            Ok(()) => error,
            Err(worse) => worse,
        }
    }

    /// Removes the draft.
    pub(super) fn abandon(self, place: &Place) -> Result<(), StoreError> {
        place.remove(&self.path)
    }

    fn source<'a>(&'a self, place: &'a Place) -> Source<'a> {
        Source {
            path: &self.path,
            file: self.tail.file().clone(),
            cipher: &place.cipher,
            group: self.group,
            fingerprints: &place.fingerprints,
        }
    }
}

impl Closed {
    pub(super) fn tail(&mut self) -> &mut Tail {
        &mut self.0.tail
    }

    /// Reads the file back and gives it its name. The file must be durable. The name is durable
    /// after the directory's next sync.
    pub(super) fn rename(self, place: &Place) -> Result<Open, StoreError> {
        let Closed(draft, generation) = self;
        let read = draft.source(place).read(None);
        let found = read.map_err(|error| match error {
            ReadError::Rejected(error) => error,
            ReadError::Damaged(reason) => {
                StoreError::Failed(format!("verification after writing: {reason}"))
            }
        })?;
        let path = files::rows(&place.directory, draft.group, generation);
        let renamed = place.disk.rename(&draft.path, &path);
        renamed.map_err(|error| place.failed("cannot be renamed", &path, &error))?;
        Ok(Open { tail: found.tail, index: found.index, commit: found.commit, is_torn: false })
    }
}
