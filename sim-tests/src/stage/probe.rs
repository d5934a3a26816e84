//! Reports a node's steps to the [`Watch`].

use std::sync::Arc;

use raft::probe::{EntryMark, Probe, RecoveredState};
use raft::types::{GroupId, LogIndex, NodeId};

use super::Watch;
use crate::rules::Step;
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
    pub(super) watch: Arc<Watch>,
}

impl Probe for NodeWatch {
    fn voted(&self, group: GroupId, term: u64, candidate: NodeId, leads: bool) {
        let step = Step::Voted { term, candidate, leads };
        self.watch.see(self.node, group, &step);
    }

    fn appended(&self, group: GroupId, entries: &[EntryMark]) {
        self.watch.see(self.node, group, &Step::Appended(entries.to_vec()));
    }

    fn truncated(&self, group: GroupId, last: Option<LogIndex>) {
        self.watch.see(self.node, group, &Step::Truncated(last));
    }

    fn durable(&self, group: GroupId, last: LogIndex) {
        self.watch.see(self.node, group, &Step::Durable(last));
    }

    fn forgotten(&self, group: GroupId) {
        self.watch.see(self.node, group, &Step::Forgotten);
    }

    fn left(&self, group: GroupId) {
        self.watch.see(self.node, group, &Step::Left);
    }

    fn log_damaged(&self) {
        self.watch.see_damaged_log(self.node);
    }

    fn opened(&self, group: GroupId, kept: RecoveredState) {
        self.watch.see(self.node, group, &Step::Opened(kept));
    }

    fn applied(&self, group: GroupId, entry: EntryMark, digest: &dyn Fn() -> u64) {
        let digest = is_compared(entry.index).then(|| without_bit_rot(digest));
        self.watch.see(self.node, group, &Step::Applied { entry, digest });
    }

    fn installed(&self, group: GroupId, applied: u64, digest: &dyn Fn() -> u64) {
        let step = Step::Installed { applied, digest: without_bit_rot(digest) };
        self.watch.see(self.node, group, &step);
    }
}
