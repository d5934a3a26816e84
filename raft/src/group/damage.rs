//! What a closed replica lacks, and which replicas may have lost the end of their logs.

use std::collections::BTreeSet;
use std::fmt;
use std::ops::Range;
use std::sync::Arc;

use parking_lot::Mutex;

use crate::types::{GroupId, NodeId};
use crate::wal::Wal;

/// A reason names this many losses.
const NAMED_MAX: usize = 3;

/// Why a replica stays closed after it has asked the others.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Damage {
    /// The index and the term of its last entry.
    pub last: (u64, u64),
    /// What no replica has provided.
    pub losses: Vec<Loss>,
    /// The replicas that did not answer, and may have a copy.
    pub silent: Vec<NodeId>,
}

/// A part of a replica that is lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Loss {
    /// Log entries that no checkpoint covers.
    Entries(Range<u64>),
    /// Messages or blocks, by their numbers.
    Payloads(Range<u64>),
    /// The checkpoint that covered these entries, which the log has purged.
    Checkpoint(Range<u64>),
    /// Perhaps the last entries or the last vote: the log is in doubt.
    End,
}

impl Loss {
    /// One loss for each run of consecutive numbers.
    pub(super) fn runs(
        numbers: &[u64],
        loss: fn(Range<u64>) -> Loss,
    ) -> impl Iterator<Item = Loss> {
        let runs = numbers.chunk_by(|one, next| one + 1 == *next);
        runs.map(move |run| loss(run[0]..run[0] + run.len() as u64))
    }
}

impl fmt::Display for Loss {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (what, numbers) = match self {
            Loss::Entries(numbers) => ("log entries", numbers),
            Loss::Payloads(numbers) => ("payloads", numbers),
            Loss::Checkpoint(numbers) => ("the checkpoint of log entries", numbers),
            Loss::End => return f.write_str("perhaps the end of its log"),
        };
        write!(f, "{what} {} to {}", numbers.start, numbers.end.saturating_sub(1))
    }
}

impl Damage {
    /// Says what a replica of `group` waits for, and names the way out.
    pub(crate) fn reason(&self, group: GroupId) -> String {
        let mut losses: Vec<_> = self.losses.iter().take(NAMED_MAX).map(Loss::to_string).collect();
        losses.extend((self.losses.len() > NAMED_MAX).then(|| "more".to_owned()));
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

/// The replicas that may have lost votes or entries with the end of the node's log. Each asks the
/// others before it opens (`open/repair.rs`). Clones share it.
#[derive(Clone)]
pub(crate) struct Doubts {
    wal: Wal,
    /// `None` until the groups of this node are known, and then all are in doubt.
    left: Arc<Mutex<Option<BTreeSet<GroupId>>>>,
}

impl Doubts {
    pub(crate) fn new(wal: Wal) -> Doubts {
        Doubts { wal, left: Arc::default() }
    }

    pub(crate) fn has(&self, group: GroupId) -> bool {
        self.wal.is_in_doubt()
            && self.left.lock().as_ref().is_none_or(|left| left.contains(&group))
            && self.wal.find(group).is_none_or(|log| log.is_in_doubt())
    }

    /// Only these groups are still in doubt.
    pub(crate) fn narrow(&self, groups: &[GroupId]) {
        *self.left.lock() = Some(groups.iter().copied().collect());
    }
}
