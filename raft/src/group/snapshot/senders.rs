//! Tracks all snapshot transfers that one replica is sending, to peers or to backups.
//!
//! Each transfer (`sender`) needs every delta that a checkpoint takes, and this registry passes
//! them on. A receiver also needs the log entries that follow its snapshot, so log compaction asks
//! here what it must keep. Idle and finished transfers are dropped.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use tokio::time::Instant;

use super::sender::SnapshotSender;
use crate::group::replica::LocalState;
use crate::group::types::SnapshotMeta;
use crate::machine::{Delta, StoredPayload};
use crate::peers::snapshot::BACKUP;
use crate::types::NodeId;

/// A receiver's report that it is downloading from a follower is valid for this long.
const FOLLOWER_REPORT_LIFETIME: Duration = Duration::from_secs(20);
/// A receiver's refusal for lack of space counts for this long, so that the state stays small while
/// it is sent.
const NO_ROOM_MAX: Duration = Duration::from_secs(120);
/// The limit on concurrent transfers to backups. Each keeps the changes that it has not sent yet.
const BACKUPS_MAX: usize = 4;

/// The running and recently finished transfers.
#[derive(Default)]
pub(crate) struct SnapshotSenders {
    open: Mutex<Vec<Arc<SnapshotSender>>>,
    /// When each receiver last reported that it is downloading from a follower.
    elsewhere: Mutex<BTreeMap<NodeId, Instant>>,
    no_room: Mutex<Option<Instant>>,
    /// The end of the pause of the outbox that a backup has requested.
    pub(super) outbox_pause: Mutex<Option<Instant>>,
}

impl SnapshotSenders {
    /// Starts a transfer, under the state's lock. It replaces any other transfer to the same node.
    /// All backups share one node id, so several may run, and only the least recently used is
    /// replaced.
    pub(crate) fn begin(
        &self,
        id: u64,
        to: NodeId,
        bytes_max: usize,
        state: &LocalState,
    ) -> Arc<SnapshotSender> {
        let sender = Arc::new(SnapshotSender::begin(id, to, bytes_max, state));
        let mut open = self.open.lock();
        let others = open.iter().filter(|other| other.to == to);
        let mut others = Vec::from_iter(others.map(|other| (other.used(), other.id)));
        others.sort_unstable();
        let staying = if to == BACKUP { BACKUPS_MAX - 1 } else { 0 };
        others.truncate(others.len().saturating_sub(staying));
        retain(&mut open, |other| others.iter().all(|(_, replaced)| *replaced != other.id));
        open.push(sender.clone());
        sender
    }

    /// The transfer with this id, if it still exists.
    pub(crate) fn find(&self, id: u64) -> Option<Arc<SnapshotSender>> {
        let open = self.open.lock();
        open.iter().find(|sender| sender.id == id).cloned()
    }

    /// The transfer to a node, if any.
    pub(crate) fn to(&self, node: NodeId) -> Option<Arc<SnapshotSender>> {
        let open = self.open.lock();
        open.iter().find(|sender| sender.to == node).cloned()
    }

    /// Returns the time of the latest request from any receiver, and the id of its transfer.
    pub(crate) fn used(&self) -> Option<(Instant, u64)> {
        let open = self.open.lock();
        let elsewhere = self.elsewhere.lock().values().max().copied();
        let elsewhere = elsewhere.filter(|at| at.elapsed() < FOLLOWER_REPORT_LIFETIME);
        let used = open.iter().map(|sender| (sender.used(), sender.id));
        used.chain(elsewhere.map(|at| (at, 0))).max()
    }

    /// Notes that a node is getting payloads from a follower.
    pub(crate) fn note_follower_download(&self, node: NodeId) {
        let mut elsewhere = self.elsewhere.lock();
        elsewhere.retain(|_, at| at.elapsed() < FOLLOWER_REPORT_LIFETIME);
        elsewhere.insert(node, Instant::now());
    }

    /// Whether a node has recently reported that it is getting payloads from a follower.
    pub(crate) fn is_downloading_from_follower(&self, node: NodeId) -> bool {
        self.elsewhere.lock().get(&node).is_some_and(|at| at.elapsed() < FOLLOWER_REPORT_LIFETIME)
    }

    /// Notes that a follower had no room for an offered snapshot.
    pub(crate) fn note_no_room(&self) {
        *self.no_room.lock() = Some(Instant::now());
    }

    /// Whether a follower has recently had no space for an offered snapshot.
    pub(crate) fn found_no_room(&self) -> bool {
        self.no_room.lock().is_some_and(|at| at.elapsed() < NO_ROOM_MAX)
    }

    /// Drops a transfer that its receiver has ended.
    pub(crate) fn cancel(&self, id: u64) {
        retain(&mut self.open.lock(), |sender| sender.id != id);
    }

    /// Passes a checkpoint's delta to all transfers. Call it under the state's lock.
    pub(crate) fn add_delta(&self, meta: &SnapshotMeta, delta: &Delta) {
        self.open.lock().iter().for_each(|sender| sender.add_delta(meta, delta));
    }

    /// Tells all transfers that these payloads are now in files.
    pub(crate) fn stored(&self, stored: &[(u64, StoredPayload)]) {
        self.open.lock().iter().for_each(|sender| sender.stored(stored));
    }

    /// Fails all transfers, because the state was replaced. Call it under the state's lock.
    pub(crate) fn fail_all(&self) {
        retain(&mut self.open.lock(), |_| false);
    }

    /// The oldest sent snapshot that its receiver has not advanced past. Every receiver has at
    /// least this one, and the log keeps what follows it.
    pub(crate) fn oldest(&self) -> Option<SnapshotMeta> {
        let open = self.open.lock();
        let sealed = open.iter().filter(|sender| sender.to != BACKUP && !sender.has_advanced());
        let sealed = sealed.filter_map(|sender| sender.sealed());
        sealed.min_by_key(|meta| meta.last_log_id)
    }

    /// The first log entry that any receiver still needs.
    pub(crate) fn first_needed(&self) -> Option<u64> {
        let open = self.open.lock();
        open.iter().filter_map(|sender| sender.first_needed()).min()
    }

    /// Drops idle transfers, and those whose followers have advanced past `covered`. `followers`
    /// gives the end of each follower's log.
    pub(crate) fn tick(&self, followers: &BTreeMap<NodeId, u64>, covered: u64) {
        retain(&mut self.open.lock(), |sender| {
            let next = followers.get(&sender.to).copied().filter(|_| sender.has_sent_all());
            if let Some(next) = next {
                sender.reached(next);
            }
            next.is_none_or(|next| next < covered)
        });
    }

    /// Drops snapshots that a log starting at `first` cannot continue. Returns whether there were
    /// any.
    pub(crate) fn drop_before(&self, first: u64) -> bool {
        let mut open = self.open.lock();
        let before = open.len();
        retain(&mut open, |sender| {
            sender.first_needed().is_none_or(|first_needed| first_needed >= first)
        });
        open.len() < before
    }

    /// Whether every receiver has read its whole snapshot.
    pub(crate) fn have_sent_all(&self) -> bool {
        self.open.lock().iter().all(|sender| sender.has_sent_all())
    }

    /// Whether there are no transfers.
    pub(crate) fn is_empty(&self) -> bool {
        self.open.lock().is_empty()
    }
}

/// Drops the transfers that are idle or that `keep` rejects. Their receivers must start over.
fn retain(open: &mut Vec<Arc<SnapshotSender>>, keep: impl Fn(&SnapshotSender) -> bool) {
    open.retain(|sender| {
        let keep = keep(sender) && !sender.is_idle();
        if !keep {
            sender.fail();
        }
        keep
    });
}
