//! Builds a new checkpoint file, for a whole state, a compaction or an incoming snapshot.
//!
//! The *draft* is written under a temporary `.part` name. It gets its final name only once it is
//! complete, synced and read back. So a crash or a full disk never harms the current checkpoint.

use std::path::PathBuf;

use bytes::Bytes;

use super::CheckpointDirectory;
use super::format::{CheckpointRecord, Commit, FileId};
use super::index::{RowIndex, RowSlot};
use super::read::{CheckpointReadError, CheckpointReader, LastCommit, RowMap};
use super::tail::RecordAppender;
use crate::machine::StateRow;
use crate::store::blobs::files::unreadable;
use crate::store::{CheckpointError, files};
use crate::types::GroupId;

/// An unfinished checkpoint file.
pub(super) struct CheckpointDraft {
    group: GroupId,
    path: PathBuf,
    tail: RecordAppender,
    index: RowIndex,
}

/// A draft with its commit record, and the generation that it will become.
pub(super) struct ClosedDraft(CheckpointDraft, u64);

/// A file that is open for appending.
pub(super) struct OpenCheckpoint {
    pub(super) tail: RecordAppender,
    pub(super) index: RowIndex,
    pub(super) commit: LastCommit,
    /// Whether an incomplete write follows the last commit. It is truncated before the next append.
    pub(super) is_torn: bool,
}

impl CheckpointDraft {
    pub(super) fn begin(
        dir: &CheckpointDirectory,
        group: GroupId,
    ) -> Result<CheckpointDraft, CheckpointError> {
        let id = dir.random.next_u64();
        let path = files::part(&dir.directory, group, id);
        let file = dir.disk.open(&path, true);
        let file = file.map_err(|error| {
            CheckpointError::from_write_error(
                &format!("{} cannot be created", path.display()),
                &error,
            )
        })?;
        Ok(CheckpointDraft {
            group,
            path,
            tail: RecordAppender::begin(file, dir.cipher.clone(), FileId { group, id }),
            index: RowIndex::default(),
        })
    }

    pub(super) fn put(
        &mut self,
        dir: &CheckpointDirectory,
        key: &[u8],
        value: &[u8],
    ) -> Result<(), CheckpointError> {
        let position = self.tail.append(&CheckpointRecord::Put { key, value })?;
        let slot = RowSlot::of(key, value, position);
        self.index.change(dir.fingerprints.of(key), Some(slot));
        Ok(())
    }

    /// Adds rows, encoding them.
    pub(super) fn put_all(
        &mut self,
        dir: &CheckpointDirectory,
        rows: Vec<StateRow>,
    ) -> Result<(), CheckpointError> {
        for StateRow { key, value } in rows {
            self.put(dir, &key, &value.try_encode().map_err(unreadable)?)?;
        }
        Ok(())
    }

    pub(super) fn delete(
        &mut self,
        dir: &CheckpointDirectory,
        key: &[u8],
    ) -> Result<(), CheckpointError> {
        self.tail.append(&CheckpointRecord::Delete { key })?;
        self.index.change(dir.fingerprints.of(key), None);
        Ok(())
    }

    /// Reads the draft's rows back from its file.
    pub(super) fn rows(
        &mut self,
        dir: &CheckpointDirectory,
    ) -> Result<RowMap, CheckpointReadError> {
        self.tail.flush()?;
        let end = self.tail.end();
        self.source(dir).read_draft(end)
    }

    /// Writes the buffer without a sync, so that a full disk is noticed now.
    pub(super) fn flush(&mut self) -> Result<(), CheckpointError> {
        self.tail.flush()
    }

    /// Commits, syncs and verifies the file, and durably renames it to `generation`.
    pub(super) fn finish(
        self,
        dir: &CheckpointDirectory,
        generation: u64,
        header: &Bytes,
    ) -> Result<OpenCheckpoint, CheckpointError> {
        let mut closed = self.close(dir, generation, header)?;
        closed.tail().sync()?;
        let open = closed.rename(dir)?;
        dir.sync()?;
        Ok(open)
    }

    /// Appends the commit record, and writes the buffer without a sync.
    pub(super) fn close(
        mut self,
        dir: &CheckpointDirectory,
        generation: u64,
        header: &Bytes,
    ) -> Result<ClosedDraft, CheckpointError> {
        let appended = self.tail.append(&CheckpointRecord::Commit(Commit {
            generation,
            number: 1,
            rows: self.index.rows(),
            digest: self.index.digest(),
            header,
        }));
        match appended.and_then(|_| self.tail.flush()) {
            Ok(()) => Ok(ClosedDraft(self, generation)),
            Err(error) => Err(self.abandon_after(dir, error)),
        }
    }

    /// Removes the draft after an error, and returns the error to report.
    pub(super) fn abandon_after(
        self,
        dir: &CheckpointDirectory,
        error: CheckpointError,
    ) -> CheckpointError {
        match self.abandon(dir) {
            Ok(()) => error,
            Err(worse) => worse,
        }
    }

    /// Removes the draft.
    pub(super) fn abandon(self, dir: &CheckpointDirectory) -> Result<(), CheckpointError> {
        dir.remove(&self.path)
    }

    fn source<'a>(&'a self, dir: &'a CheckpointDirectory) -> CheckpointReader<'a> {
        CheckpointReader {
            path: &self.path,
            file: self.tail.file().clone(),
            cipher: &dir.cipher,
            group: self.group,
            fingerprints: &dir.fingerprints,
        }
    }
}

impl ClosedDraft {
    pub(super) fn tail(&mut self) -> &mut RecordAppender {
        &mut self.0.tail
    }

    /// Reads the file back and gives it its name. The file must be durable. The name is durable
    /// after the directory's next sync.
    pub(super) fn rename(
        self,
        dir: &CheckpointDirectory,
    ) -> Result<OpenCheckpoint, CheckpointError> {
        let ClosedDraft(draft, generation) = self;
        let read = draft.source(dir).read(None);
        let found = read.map_err(|error| match error {
            CheckpointReadError::Rejected(error) => error,
            CheckpointReadError::Damaged(reason) => {
                CheckpointError::Failed(format!("verification after writing: {reason}"))
            }
        })?;
        let path = files::rows(&dir.directory, draft.group, generation);
        let renamed = dir.disk.rename(&draft.path, &path);
        renamed.map_err(|error| dir.failed("cannot be renamed", &path, &error))?;
        Ok(OpenCheckpoint {
            tail: found.tail,
            index: found.index,
            commit: found.commit,
            is_torn: false,
        })
    }
}
