//! The operations of the file store: loading, writing and staging a group's checkpoint.
//!
//! The writes of several groups become durable together. All files are flushed at once and then
//! synced, so the first sync commits the file system's journal for all. New files are then renamed,
//! with one sync of the directory.
//!
//! `syncfs` would be a single call. But it also waits for other programs' writes, and before Linux
//! 5.8 it reports no errors.

use std::collections::BTreeMap;

use bytes::Bytes;

use super::draft::{CheckpointDraft, ClosedDraft, OpenCheckpoint};
use super::format::{CheckpointRecord, Commit};
use super::index::RowSlot;
use super::read::{CheckpointReadError, CheckpointReader, RowMap};
use super::tail::RecordAppender;
use super::{CheckpointDirectory, FileStore, FilesByGroup};
use crate::machine::{Delta, StateRow};
use crate::store::blobs::files::unreadable;
use crate::store::{Checkpoint, CheckpointError, files};
use crate::types::GroupId;

impl FileStore {
    /// Loads a group's newest intact file. Damaged ones are set aside.
    pub(super) fn load_newest(
        &self,
        group: GroupId,
    ) -> Result<Option<Checkpoint>, CheckpointError> {
        let mut state = self.state.lock();
        if let Some(reason) = &state.failed {
            return Err(CheckpointError::Failed(reason.clone()));
        }
        while let Some(generation) = state.groups.of(group).newest() {
            let mut rows = RowMap::new();
            match self.dir.read(group, generation, Some(&mut rows)) {
                Ok(open) => {
                    let header = open.commit.header.clone();
                    state.groups.keep(group, open, self.dir.options);
                    let rows = rows.into_iter().collect();
                    return Ok(Some(Checkpoint { header, rows }));
                }
                Err(CheckpointReadError::Rejected(error)) => return Err(error),
                Err(CheckpointReadError::Damaged(reason)) => {
                    self.set_aside_locked(&mut state.groups, group, &reason)?
                }
            }
        }
        Ok(None)
    }

    pub(super) fn peek_newest(&self, group: GroupId) -> Option<Checkpoint> {
        let (state, mut rows) = (self.state.lock(), RowMap::new());
        let generation = state.groups.all.get(&group)?.newest()?;
        let open = self.dir.read(group, generation, Some(&mut rows)).ok()?;
        let (header, rows) = (open.commit.header.clone(), rows.into_iter().collect());
        Some(Checkpoint { header, rows })
    }

    pub(super) fn verify_newest(&self, group: GroupId) -> Result<u64, String> {
        let (mut state, dir) = (self.state.lock(), &self.dir);
        let entry = state.groups.of(group);
        let Some(generation) = entry.newest() else {
            return Ok(0);
        };
        if let Ok(file) = dir.disk.open(&files::rows(&dir.directory, group, generation), false) {
            file.uncache(0..file.len().unwrap_or(0));
        }
        match dir.read_again(group, generation, entry.seen) {
            Ok(open) => Ok(open.tail.end()),
            Err(
                CheckpointReadError::Damaged(reason)
                | CheckpointReadError::Rejected(CheckpointError::Reading(reason)),
            ) => Err(reason),
            // A version mismatch is not damage, and the load reports it.
            Err(CheckpointReadError::Rejected(_)) => Ok(0),
        }
    }

    /// Writes a delta without a sync. `finish` makes it durable.
    pub(super) fn begin(
        &self,
        group: GroupId,
        header: Bytes,
        delta: Delta,
    ) -> Result<UnsyncedWrite, CheckpointError> {
        if delta.clear {
            self.write_whole(group, &header, delta.puts)
        } else {
            self.write_delta(group, header, delta)
        }
    }

    /// Appends a delta to the newest file.
    fn write_delta(
        &self,
        group: GroupId,
        header: Bytes,
        delta: Delta,
    ) -> Result<UnsyncedWrite, CheckpointError> {
        self.change(|groups| {
            let Some(mut open) = self.take_open(groups, group)? else {
                return Err(CheckpointError::NoBase(group));
            };
            let dir = &self.dir;
            if std::mem::take(&mut open.is_torn) {
                let truncated = open.tail.truncate();
                truncated.map_err(|error| {
                    CheckpointError::from_write_error("a checkpoint cannot be truncated", &error)
                })?;
            }
            for key in &delta.deletes {
                open.tail.append(&CheckpointRecord::Delete { key })?;
                open.index.change(dir.fingerprints.of(key), None);
            }
            for StateRow { key, value } in delta.puts {
                let value = value.try_encode().map_err(unreadable)?;
                let (key, value) = (&*key, &*value);
                let position = open.tail.append(&CheckpointRecord::Put { key, value })?;
                let slot = RowSlot::of(key, value, position);
                open.index.change(dir.fingerprints.of(key), Some(slot));
            }
            open.close(header)?;
            Ok(UnsyncedWrite::Delta(open))
        })
    }

    /// Writes a whole state to a new file.
    fn write_whole(
        &self,
        group: GroupId,
        header: &Bytes,
        rows: Vec<StateRow>,
    ) -> Result<UnsyncedWrite, CheckpointError> {
        self.change(|groups| {
            let dir = &self.dir;
            let mut draft = CheckpointDraft::begin(dir, group)?;
            if let Err(error) = draft.put_all(dir, rows) {
                return Err(draft.abandon_after(dir, error));
            }
            let generation = groups.of(group).next_generation();
            draft.close(dir, generation, header).map(UnsyncedWrite::Whole)
        })
    }

    /// Returns the newest file with its index, and reads it if it is not cached. A damaged file is
    /// set aside and gives `None`, because the delta would not fit an older generation.
    fn take_open(
        &self,
        groups: &mut FilesByGroup,
        group: GroupId,
    ) -> Result<Option<OpenCheckpoint>, CheckpointError> {
        if let Some(open) = groups.cache.take(group) {
            return Ok(Some(open));
        }
        let Some(generation) = groups.of(group).newest() else {
            return Ok(None);
        };
        match self.dir.read_again(group, generation, groups.of(group).seen) {
            Ok(open) => Ok(Some(open)),
            Err(CheckpointReadError::Rejected(error)) => Err(error),
            Err(CheckpointReadError::Damaged(reason)) => {
                self.set_aside_locked(groups, group, &reason)?;
                Ok(None)
            }
        }
    }

    /// Makes a durable, verified generation current, and removes what it replaces.
    pub(super) fn make_current(
        &self,
        groups: &mut FilesByGroup,
        group: GroupId,
        open: OpenCheckpoint,
    ) -> Result<(), CheckpointError> {
        groups.add(group, open.commit.generation);
        groups.keep(group, open, self.dir.options);
        self.remove_replaced_locked(groups, group)
    }

    pub(super) fn add_to_draft(&self, group: GroupId, part: Delta) -> Result<(), CheckpointError> {
        let dir = &self.dir;
        self.change(|groups| {
            let entry = groups.of(group);
            let mut draft = match entry.draft.take() {
                Some(draft) if !part.clear => draft,
                None if !part.clear => return Err(CheckpointError::NotStaged(group)),
                old => {
                    if let Some(old) = old {
                        old.abandon(dir)?;
                    }
                    Box::new(CheckpointDraft::begin(dir, group)?)
                }
            };
            let added = (|| {
                for key in &part.deletes {
                    draft.delete(dir, key)?;
                }
                draft.put_all(dir, part.puts)?;
                // Report a full disk now, while the part can still be requested again.
                draft.flush()
            })();
            match added {
                Ok(()) => {
                    entry.draft = Some(draft);
                    Ok(())
                }
                Err(error) => Err(draft.abandon_after(dir, error)),
            }
        })
    }

    pub(super) fn read_draft(
        &self,
        group: GroupId,
    ) -> Result<Vec<(Bytes, Bytes)>, CheckpointError> {
        let dir = &self.dir;
        self.change(|groups| {
            let draft = &mut groups.of(group).draft;
            let rows = draft.as_mut().ok_or(CheckpointError::NotStaged(group))?.rows(dir);
            match rows {
                Ok(rows) => Ok(rows.into_iter().collect()),
                Err(CheckpointReadError::Rejected(error)) => Err(error),
                Err(CheckpointReadError::Damaged(reason)) => {
                    tracing::warn!(%group, reason, "a snapshot that is being received is damaged");
                    draft.take().map_or(Ok(()), |draft| draft.abandon(dir))?;
                    Err(CheckpointError::NotStaged(group))
                }
            }
        })
    }

    pub(super) fn finish_draft(
        &self,
        group: GroupId,
        header: &Bytes,
    ) -> Result<(), CheckpointError> {
        self.change(|groups| {
            let entry = groups.of(group);
            let draft = entry.draft.take().ok_or(CheckpointError::NotStaged(group))?;
            let open = draft.finish(&self.dir, entry.next_generation(), header)?;
            self.make_current(groups, group, open)
        })
    }

    /// Makes begun writes durable and current. Returns the errors of those that failed.
    pub(super) fn finish(
        &self,
        mut begun: Vec<(GroupId, UnsyncedWrite)>,
    ) -> BTreeMap<GroupId, CheckpointError> {
        if begun.len() > 1 {
            begun.iter_mut().for_each(|(_, write)| write.tail().begin_sync());
        }
        let synced = self.change(|_| begun.iter_mut().try_for_each(|(_, one)| one.tail().sync()));
        if let Err(error) = synced {
            return begun.iter().map(|(group, _)| (*group, error.clone())).collect();
        }
        let (mut failed, mut renamed) = (BTreeMap::new(), Vec::new());
        for (group, write) in begun {
            let count = |groups: &mut FilesByGroup| match write {
                UnsyncedWrite::Delta(open) => self.keep_or_rewrite(groups, group, open),
                UnsyncedWrite::Whole(closed) => {
                    renamed.push((group, closed.rename(&self.dir)?));
                    Ok(())
                }
            };
            let done = CheckpointError::catch_panic(|| self.change(count));
            failed.extend(done.err().map(|error| (group, error)));
        }
        if renamed.is_empty() {
            return failed;
        }
        let named = self.change(|_| self.dir.sync());
        for (group, open) in renamed {
            let replace = |()| self.change(|groups| self.make_current(groups, group, open));
            failed.extend(named.clone().and_then(replace).err().map(|error| (group, error)));
        }
        failed
    }

    /// Caches the file after a durable delta, or compacts it if it is mostly dead.
    fn keep_or_rewrite(
        &self,
        groups: &mut FilesByGroup,
        group: GroupId,
        open: OpenCheckpoint,
    ) -> Result<(), CheckpointError> {
        let dir = &self.dir;
        if open.is_mostly_dead(dir) {
            match dir.rewrite(group, &open, groups.of(group).next_generation()) {
                Ok(next) => {
                    let generation = open.commit.generation;
                    tracing::debug!(%group, generation, "compacted a checkpoint file");
                    return self.make_current(groups, group, next);
                }
                // The next delta tries again.
                Err(CheckpointError::Full(reason)) => {
                    tracing::debug!(%group, reason, "cannot compact a checkpoint file yet");
                }
                Err(error) => return Err(error),
            }
        }
        groups.keep(group, open, dir.options);
        Ok(())
    }
}

impl OpenCheckpoint {
    /// Appends the commit record, which makes the records before it count.
    fn close(&mut self, header: Bytes) -> Result<(), CheckpointError> {
        self.commit.number += 1;
        self.commit.header = header;
        self.tail.append(&CheckpointRecord::Commit(Commit {
            generation: self.commit.generation,
            number: self.commit.number,
            rows: self.index.rows(),
            digest: self.index.digest(),
            header: &self.commit.header,
        }))?;
        self.tail.flush()
    }
}

impl CheckpointDirectory {
    /// Reads a file, and verifies that it still has the commit that this process saw last.
    fn read_again(
        &self,
        group: GroupId,
        generation: u64,
        seen: (u64, u64),
    ) -> Result<OpenCheckpoint, CheckpointReadError> {
        let open = self.read(group, generation, None)?;
        if seen.0 == generation && open.commit.number < seen.1 {
            return Err(CheckpointReadError::Damaged(format!("commit {} is lost", seen.1)));
        }
        Ok(open)
    }

    /// Reads a file of a group, and its rows if they are wanted.
    fn read(
        &self,
        group: GroupId,
        generation: u64,
        rows: Option<&mut RowMap>,
    ) -> Result<OpenCheckpoint, CheckpointReadError> {
        let path = files::rows(&self.directory, group, generation);
        let file = self.disk.open(&path, false);
        let source = CheckpointReader {
            file: file.map_err(|error| CheckpointReadError::reading(&error, &path))?,
            path: &path,
            cipher: &self.cipher,
            group,
            fingerprints: &self.fingerprints,
        };
        let found = source.read(rows)?;
        if found.commit.generation != generation {
            let said = found.commit.generation;
            return Err(CheckpointReadError::Damaged(format!(
                "{} is generation {said}",
                path.display()
            )));
        }
        if found.is_torn {
            tracing::info!(%group, generation, "ignoring an incomplete write to a checkpoint");
        }
        Ok(OpenCheckpoint {
            tail: found.tail,
            index: found.index,
            commit: found.commit,
            is_torn: found.is_torn,
        })
    }
}

/// A write that has its commit record, but is not synced yet.
pub(super) enum UnsyncedWrite {
    /// A delta that was appended to the current file.
    Delta(OpenCheckpoint),
    /// A whole state in a new file.
    Whole(ClosedDraft),
}

impl UnsyncedWrite {
    fn tail(&mut self) -> &mut RecordAppender {
        match self {
            UnsyncedWrite::Delta(open) => &mut open.tail,
            UnsyncedWrite::Whole(closed) => closed.tail(),
        }
    }
}
