//! Makes the writes of several groups durable together.
//!
//! All files go to the disk at the same time, and then each is synced. With a journal, the first
//! sync commits it for all of them. New files get their names after that, and one sync of the
//! folder serves them all.
//!
//! `syncfs` would be a single call. But it also waits for what other programs wrote to the file
//! system, and before Linux 5.8 it reports no failed write.

use std::collections::BTreeMap;

use super::FileStore;
use super::draft::{Closed, Open};
use super::groups::Groups;
use super::tail::Tail;
use crate::store::StoreError;
use crate::types::GroupId;

/// A write that the operating system has, with its commit record.
pub(super) enum Begun {
    /// Appended to the file that counts.
    Delta(Open),
    /// In a new file.
    Whole(Closed),
}

impl Begun {
    fn tail(&mut self) -> &mut Tail {
        match self {
            Begun::Delta(open) => &mut open.tail,
            Begun::Whole(closed) => closed.tail(),
        }
    }
}

impl FileStore {
    /// Makes writes durable, and lets them count. Returns the errors of those that failed.
    pub(super) fn finish(&self, mut begun: Vec<(GroupId, Begun)>) -> BTreeMap<GroupId, StoreError> {
        if begun.len() > 1 {
            begun.iter_mut().for_each(|(_, write)| write.tail().begin_sync());
        }
        let synced = self.change(|_| begun.iter_mut().try_for_each(|(_, one)| one.tail().sync()));
        if let Err(error) = synced {
            return begun.iter().map(|(group, _)| (*group, error.clone())).collect();
        }
        let (mut failed, mut renamed) = (BTreeMap::new(), Vec::new());
        for (group, write) in begun {
            let count = |groups: &mut Groups| match write {
                Begun::Delta(open) => self.keep_or_rewrite(groups, group, open),
                Begun::Whole(closed) => {
                    renamed.push((group, closed.rename(&self.place)?));
                    Ok(())
                }
            };
            let done = StoreError::guard(|| self.change(count));
            failed.extend(done.err().map(|error| (group, error)));
        }
        if renamed.is_empty() {
            return failed;
        }
        let named = self.change(|_| self.place.sync());
        for (group, open) in renamed {
            let replace = |()| self.change(|groups| self.replaced(groups, group, open));
            failed.extend(named.clone().and_then(replace).err().map(|error| (group, error)));
        }
        failed
    }

    /// A delta is durable. Its file is written anew if it is mostly dead.
    fn keep_or_rewrite(
        &self,
        groups: &mut Groups,
        group: GroupId,
        open: Open,
    ) -> Result<(), StoreError> {
        let place = &self.place;
        if open.is_mostly_dead(place) {
            match place.rewrite(group, &open, groups.of(group).next_generation()) {
                Ok(next) => {
                    let generation = open.commit.generation;
                    tracing::debug!(%group, generation, "a checkpoint file was written anew");
                    return self.replaced(groups, group, next);
                }
                // The next delta tries again.
                Err(StoreError::Full(reason)) => {
                    tracing::debug!(%group, reason, "a checkpoint file cannot be written anew yet");
                }
                Err(error) => return Err(error),
            }
        }
        groups.warm.keep(group, open, place.options);
        Ok(())
    }
}
