//! Sets damaged checkpoint files aside, and removes files that are no longer needed.
//!
//! A damaged file may be the last copy of a group's state. So it is renamed to `.damaged` and kept,
//! until the group has a newer durable checkpoint or leaves this node.

use super::{FileStore, Groups};
use crate::store::{DamagedCheckpoint, StoreError, files};
use crate::types::GroupId;

impl FileStore {
    /// Sets a group's newest file aside. The previous generation becomes current, if it exists.
    pub(super) fn put_newest_aside(&self, group: GroupId, reason: &str) -> Result<(), StoreError> {
        self.change(|groups| self.aside_locked(groups, group, reason))
    }

    pub(super) fn aside_locked(
        &self,
        groups: &mut Groups,
        group: GroupId,
        reason: &str,
    ) -> Result<(), StoreError> {
        drop(groups.warm.take(group));
        let entry = groups.of(group);
        let Some(generation) = entry.newest() else {
            return Ok(());
        };
        let place = &self.place;
        let from = files::rows(&place.directory, group, generation);
        let to = files::damaged(&place.directory, group, generation);
        match place.disk.rename(&from, &to) {
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => {}
            Err(error) => return Err(place.failed("cannot be set aside", &from, &error)),
            Ok(()) => place.sync()?,
        }
        entry.generations.pop();
        groups.set_aside(group, generation);
        let file = to.display();
        tracing::error!(%group, %file, reason, "set a damaged checkpoint aside");
        let put_aside = DamagedCheckpoint {
            reason: reason.to_owned(),
            ..DamagedCheckpoint::found(group, generation, to)
        };
        self.aside.lock().entry(group).or_default().push(put_aside);
        Ok(())
    }

    /// Removes the files that a group's newest one replaces, including damaged ones.
    pub(super) fn remove_replaced(&self, group: GroupId) -> Result<(), StoreError> {
        self.change(|groups| self.remove_replaced_locked(groups, group))
    }

    pub(super) fn remove_replaced_locked(
        &self,
        groups: &mut Groups,
        group: GroupId,
    ) -> Result<(), StoreError> {
        let (place, entry) = (&self.place, groups.of(group));
        let Some(newest) = entry.newest() else {
            return Ok(());
        };
        for old in entry.generations.drain(..entry.generations.len() - 1) {
            place.remove(&files::rows(&place.directory, group, old))?;
        }
        if entry.aside == 0 || entry.aside > newest {
            return Ok(());
        }
        entry.aside = 0;
        let replaced = self.aside.lock().remove(&group);
        for put_aside in replaced.unwrap_or_default() {
            tracing::info!(%group, file = %put_aside.path.display(), "replaced and removed a damaged checkpoint");
            place.remove(&put_aside.path)?;
        }
        Ok(())
    }

    /// Durably removes all files of a group. The newest goes last, so an interruption leaves the
    /// latest state.
    pub(super) fn remove_all(&self, group: GroupId) -> Result<(), StoreError> {
        self.change(|groups| {
            let (place, entry) = (&self.place, groups.of(group));
            let is_unknown = entry.generations.is_empty() && entry.aside == 0;
            if let Some(draft) = entry.draft.take() {
                draft.abandon(place)?;
            }
            let put_aside = self.aside.lock().remove(&group);
            for put_aside in put_aside.unwrap_or_default() {
                place.remove(&put_aside.path)?;
            }
            for generation in &entry.generations {
                place.remove(&files::rows(&place.directory, group, *generation))?;
            }
            groups.remove(group);
            if is_unknown { Ok(()) } else { place.sync() }
        })
    }
}
