//! Reports a node's steps to the [`Observations`].

use std::sync::Arc;

use raft::probe::{EntryMark, RecoveredState, ReplicaProbe};
use raft::types::{GroupId, LogIndex, NodeId};

use super::Observations;
use crate::rules::ReplicaStep;
use crate::world::without_bit_rot;

/// After which entries the state is compared, at the least. It is done more seldom the longer the
/// log is: a digest takes as long as the state is large, and states that differ go on to differ.
const DIGEST_EVERY: u64 = 8;

fn is_compared(index: LogIndex) -> bool {
    let every = (index.0 / 64).next_power_of_two().max(DIGEST_EVERY);
    index.0.is_multiple_of(every)
}

pub(super) struct NodeWatch {
    pub(super) node: NodeId,
    pub(super) watch: Arc<Observations>,
}

impl ReplicaProbe for NodeWatch {
    fn voted(&self, group: GroupId, term: u64, candidate: NodeId, leads: bool) {
        let step = ReplicaStep::Voted { term, candidate, leads };
        self.watch.observe(self.node, group, &step);
    }

    fn appended(&self, group: GroupId, entries: &[EntryMark]) {
        self.watch.observe(self.node, group, &ReplicaStep::Appended(entries.to_vec()));
    }

    fn truncated(&self, group: GroupId, last: Option<LogIndex>) {
        self.watch.observe(self.node, group, &ReplicaStep::Truncated(last));
    }

    fn durable(&self, group: GroupId, last: LogIndex) {
        self.watch.observe(self.node, group, &ReplicaStep::Durable(last));
    }

    fn forgotten(&self, group: GroupId) {
        self.watch.observe(self.node, group, &ReplicaStep::Forgotten);
    }

    fn left(&self, group: GroupId) {
        self.watch.observe(self.node, group, &ReplicaStep::Left);
    }

    fn log_damaged(&self) {
        self.watch.observe_damaged_log(self.node);
    }

    fn opened(&self, group: GroupId, kept: RecoveredState) {
        self.watch.observe(self.node, group, &ReplicaStep::Opened(kept));
    }

    fn applied(&self, group: GroupId, entry: EntryMark, digest: &dyn Fn() -> u64) {
        let digest = is_compared(entry.index).then(|| without_bit_rot(digest));
        self.watch.observe(self.node, group, &ReplicaStep::Applied { entry, digest });
    }

    fn installed(&self, group: GroupId, applied: u64, digest: &dyn Fn() -> u64) {
        let step = ReplicaStep::Installed { applied, digest: without_bit_rot(digest) };
        self.watch.observe(self.node, group, &step);
    }
}
