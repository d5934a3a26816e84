//! Keeps a node from downloading a snapshot that does not fit on its disk.
//!
//! Such a download would fill the disk, fail, and start again. The sender's chunks report how many
//! bytes remain, and the download stops if they exceed the node's free space. The refusal is
//! remembered, so that retries fail early and the node can report the space that it lacks.

use std::collections::BTreeMap;
use std::time::Duration;

use parking_lot::Mutex;
use tokio::time::Instant;
use tonic::Status;

use crate::group::open::GroupDeps;
use crate::types::GroupId;

/// The sender is asked again after this long, because its state may have shrunk.
const RETRY_INTERVAL: Duration = Duration::from_secs(10);
/// A snapshot that was not attempted for this long is assumed to be no longer needed.
const FORGET_AFTER: Duration = Duration::from_secs(90);

/// The snapshots that wait for disk space, each with its missing bytes and the time of its last
/// check.
#[derive(Default)]
pub(crate) struct SnapshotSpaceCheck(Mutex<BTreeMap<GroupId, (u64, Instant)>>);

impl SnapshotSpaceCheck {
    /// Fails if the rest of a snapshot does not fit. A small rest always passes, because installing
    /// the snapshot may free space.
    pub(super) fn check(
        &self,
        deps: &GroupDeps,
        group: GroupId,
        lacking_bytes: u64,
    ) -> Result<(), Status> {
        let room_bytes = deps.shortages.snapshot_room();
        if lacking_bytes <= room_bytes.max(deps.snapshots.part_bytes as u64) {
            if lacking_bytes > 0 {
                self.forget(group);
            }
            return Ok(());
        }
        if self.0.lock().insert(group, (lacking_bytes, Instant::now())).is_none() {
            tracing::warn!(%group, lacking_bytes, room_bytes,
                "a replica cannot catch up: this node's disk has no room for what it lacks");
        }
        Err(no_room(lacking_bytes))
    }

    /// Fails without asking the sender, if the last check would fail again.
    pub(crate) fn check_cached(&self, deps: &GroupDeps, group: GroupId) -> Result<(), Status> {
        let room_bytes = deps.shortages.snapshot_room();
        match self.0.lock().get(&group) {
            Some(&(bytes, at)) if bytes > room_bytes && at.elapsed() < RETRY_INTERVAL => {
                Err(no_room(bytes))
            }
            _ => Ok(()),
        }
    }

    pub(super) fn forget(&self, group: GroupId) {
        self.0.lock().remove(&group);
    }

    /// The bytes that all waiting snapshots lack.
    pub(crate) fn waiting_bytes(&self) -> u64 {
        let mut waiting = self.0.lock();
        waiting.retain(|_, (_, at)| at.elapsed() < FORGET_AFTER);
        waiting.values().fold(0, |sum, (bytes, _)| sum.saturating_add(*bytes))
    }
}

fn no_room(bytes: u64) -> Status {
    Status::resource_exhausted(format!("the disk has no room for {bytes} bytes of a snapshot"))
}
