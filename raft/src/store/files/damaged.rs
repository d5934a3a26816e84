//! Sets damaged checkpoint files aside, and removes files that are no longer needed.
//!
//! A damaged file may be the last copy of a group's state. So it is renamed to `.damaged` and kept,
//! until the group has a newer durable checkpoint or leaves this node.

use super::{FileStore, FilesByGroup};
use crate::store::{CheckpointError, DamagedCheckpoint, files};
use crate::types::GroupId;

impl FileStore {
    /// Sets a group's newest file aside. The previous generation becomes current, if it exists.
    pub(super) fn set_newest_aside(
        &self,
        group: GroupId,
        reason: &str,
    ) -> Result<(), CheckpointError> {
        self.change(|groups| self.set_aside_locked(groups, group, reason))
    }

    pub(super) fn set_aside_locked(
        &self,
        groups: &mut FilesByGroup,
        group: GroupId,
        reason: &str,
    ) -> Result<(), CheckpointError> {
        drop(groups.cache.take(group));
        let entry = groups.of(group);
        let Some(generation) = entry.newest() else {
            return Ok(());
        };
        let dir = &self.dir;
        let from = files::rows(&dir.directory, group, generation);
        let to = files::damaged(&dir.directory, group, generation);
        match dir.disk.rename(&from, &to) {
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => {}
            Err(error) => return Err(dir.failed("cannot be set aside", &from, &error)),
            Ok(()) => dir.sync()?,
        }
        entry.generations.pop();
        groups.set_aside(group, generation);
        let file = to.display();
        tracing::error!(%group, %file, reason, "set a damaged checkpoint aside");
        let checkpoint = DamagedCheckpoint {
            reason: reason.to_owned(),
            ..DamagedCheckpoint::found(group, generation, to)
        };
        self.aside.lock().entry(group).or_default().push(checkpoint);
        Ok(())
    }

    /// Removes the files that a group's newest one replaces, including damaged ones.
    pub(super) fn remove_replaced(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.change(|groups| self.remove_replaced_locked(groups, group))
    }

    pub(super) fn remove_replaced_locked(
        &self,
        groups: &mut FilesByGroup,
        group: GroupId,
    ) -> Result<(), CheckpointError> {
        let (dir, entry) = (&self.dir, groups.of(group));
        let Some(newest) = entry.newest() else {
            return Ok(());
        };
        for old in entry.generations.drain(..entry.generations.len() - 1) {
            dir.remove(&files::rows(&dir.directory, group, old))?;
        }
        if entry.damaged_generation == 0 || entry.damaged_generation > newest {
            return Ok(());
        }
        entry.damaged_generation = 0;
        let replaced = self.aside.lock().remove(&group);
        for checkpoint in replaced.unwrap_or_default() {
            tracing::info!(%group, file = %checkpoint.path.display(), "replaced and removed a damaged checkpoint");
            dir.remove(&checkpoint.path)?;
        }
        Ok(())
    }

    /// Durably removes all files of a group. The newest goes last, so an interruption leaves the
    /// latest state.
    pub(super) fn remove_all(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.change(|groups| {
            let (dir, entry) = (&self.dir, groups.of(group));
            let is_unknown = entry.generations.is_empty() && entry.damaged_generation == 0;
            if let Some(draft) = entry.draft.take() {
                draft.abandon(dir)?;
            }
            let checkpoint = self.aside.lock().remove(&group);
            for checkpoint in checkpoint.unwrap_or_default() {
                dir.remove(&checkpoint.path)?;
            }
            for generation in &entry.generations {
                dir.remove(&files::rows(&dir.directory, group, *generation))?;
            }
            groups.remove(group);
            if is_unknown { Ok(()) } else { dir.sync() }
        })
    }
}
