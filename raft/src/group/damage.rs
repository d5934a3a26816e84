//! Describes what a damaged replica has lost, and tracks the replicas whose logs are in doubt.
//!
//! A replica that lacks acknowledged data stays closed until a peer provides it (`open/repair.rs`).
//! [`ReplicaDamage`] lists what is missing, for the operator. A log is *in doubt* if its end may be
//! lost and nothing records what was there. [`LogDoubts`] says which replicas must therefore check
//! with their peers before they open.

use std::collections::BTreeSet;
use std::fmt;
use std::ops::Range;
use std::sync::Arc;

use parking_lot::Mutex;

use crate::types::{GroupId, NodeId};
use crate::wal::Wal;

/// The text of a quarantine lists at most this many losses.
const LISTED_LOSSES_MAX: usize = 3;

/// The reason why a replica stays closed after it has asked its peers for the missing data.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReplicaDamage {
    /// The index and the term of the replica's last entry.
    pub last: (u64, u64),
    /// The parts that no other replica has provided.
    pub losses: Vec<ReplicaLoss>,
    /// The replicas that did not answer, and may have a copy.
    pub silent: Vec<NodeId>,
}

/// A part of a replica that is lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReplicaLoss {
    /// Log entries that no checkpoint covers.
    Entries(Range<u64>),
    /// Messages or blocks, by their numbers.
    Payloads(Range<u64>),
    /// The checkpoint that covered these entries, which the log has purged.
    Checkpoint(Range<u64>),
    /// The log is in doubt, so its last entries or its last vote may be lost.
    End,
}

impl ReplicaLoss {
    /// Groups `numbers` into one loss for each run of consecutive numbers.
    pub(super) fn runs(
        numbers: &[u64],
        loss: fn(Range<u64>) -> ReplicaLoss,
    ) -> impl Iterator<Item = ReplicaLoss> {
        let runs = numbers.chunk_by(|one, next| one + 1 == *next);
        runs.map(move |run| loss(run[0]..run[0] + run.len() as u64))
    }
}

impl fmt::Display for ReplicaLoss {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (what, numbers) = match self {
            ReplicaLoss::Entries(numbers) => ("log entries", numbers),
            ReplicaLoss::Payloads(numbers) => ("payloads", numbers),
            ReplicaLoss::Checkpoint(numbers) => ("the checkpoint of log entries", numbers),
            ReplicaLoss::End => return f.write_str("perhaps the end of its log"),
        };
        write!(f, "{what} {} to {}", numbers.start, numbers.end.saturating_sub(1))
    }
}

impl ReplicaDamage {
    /// Returns a text for the operator: what the replica lacks, and the command that accepts the
    /// loss.
    pub(crate) fn reason(&self, group: GroupId) -> String {
        let mut losses: Vec<_> =
            self.losses.iter().take(LISTED_LOSSES_MAX).map(ReplicaLoss::to_string).collect();
        losses.extend((self.losses.len() > LISTED_LOSSES_MAX).then(|| "more".to_owned()));
        let silent: Vec<u64> = self.silent.iter().map(|node| node.0).collect();
        let others = match silent.as_slice() {
            [] => "no other replica has provided a copy".to_owned(),
            nodes => format!("nodes {nodes:?} may have a copy, but do not answer"),
        };
        let command = match group {
            GroupId::CATALOG => "unsafe-recover catalog --data-dir DIR".to_owned(),
            GroupId(id) => format!("accept-loss {id}"),
        };
        format!(
            "it has lost {}, and {others}; if no copy is left, run `millrace cluster {command}`",
            losses.join(" and ")
        )
    }
}

/// The replicas that may have lost votes or entries together with the end of the node's WAL. Each
/// queries its peers before it opens (`open/repair.rs`). Clones share the set.
#[derive(Clone)]
pub(crate) struct LogDoubts {
    wal: Wal,
    /// `None` until this node's groups are known. Until then, every group counts as in doubt.
    remaining: Arc<Mutex<Option<BTreeSet<GroupId>>>>,
}

impl LogDoubts {
    pub(crate) fn new(wal: Wal) -> LogDoubts {
        LogDoubts { wal, remaining: Arc::default() }
    }

    pub(crate) fn is_in_doubt(&self, group: GroupId) -> bool {
        self.wal.is_in_doubt()
            && self.remaining.lock().as_ref().is_none_or(|remaining| remaining.contains(&group))
            && self.wal.find(group).is_none_or(|log| log.is_in_doubt())
    }

    /// Records that only `groups` are still in doubt.
    pub(crate) fn restrict_to(&self, groups: &[GroupId]) {
        *self.remaining.lock() = Some(groups.iter().copied().collect());
    }
}
