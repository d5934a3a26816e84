//! Admission control: throttles writes before a node runs out of disk or memory.
//!
//! Every node watches its disk and memory (`watch.rs`) and reports to its peers. Above the high
//! watermark, its largest accounts may not grow (`usage.rs`). In the cluster's own account, that
//! holds only for the largest resources (`largest.rs`). Above the hard watermark, nothing may grow.
//! Bulk data such as video has a share of its own (`bulk.rs`), and so has each account
//! (`accounts.rs`). The replies that are cached for retries have a budget (`replies.rs`).
//!
//! A leader throttles the commands that add bytes unless a majority of the group has room
//! (`raft/src/group/backpressure.rs`). The client gets the service's throttling error, which SDKs
//! retry. Each kind of state machine says which of its commands add bytes.
//!
//! All other commands are admitted, because they free space: receives, deletes and purges. Dead
//! letters and moved messages stay in their source, hidden from receives, until their target has
//! room. The catalog bounds its own growth.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use bytes::Bytes;
use parking_lot::Mutex;
use raft::group::{Group, GrowthDecision, ProposeError};
use raft::machine::Machine;

mod accounts;
mod bulk;
mod calls;
mod largest;
mod limits;
mod marks;
mod replies;
mod usage;
mod watch;

pub use accounts::{AccountLimiter, LimitUse};
pub use bulk::BulkUsage;
pub(crate) use calls::{AccountPermit, CallThrottled};
pub use limits::DefaultLimits;
pub use marks::WatermarkConfig;
use replies::{GroupsOverShare, ReplyThrottle};
pub use watch::{LatestMeasurements, watch};

/// The parts of a node that are above their high watermark.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FullParts {
    pub disk: bool,
    pub memory: bool,
}

impl FullParts {
    fn any(self) -> bool {
        self.disk || self.memory
    }

    /// Names the full parts, for messages.
    pub fn text(self) -> &'static str {
        match (self.disk, self.memory) {
            (true, true) => "disk and memory",
            (true, false) => "disk",
            (false, true) => "memory",
            (false, false) => "nothing",
        }
    }
}

/// Decides whether this node, as a leader, admits a command.
#[derive(Default)]
pub struct Admission {
    full_parts: Mutex<FullParts>,
    over_share: GroupsOverShare,
    rejected: AtomicU64,
}

impl Admission {
    pub fn new() -> Arc<Admission> {
        Arc::default()
    }

    /// The parts of this node that are full.
    pub fn full_parts(&self) -> FullParts {
        *self.full_parts.lock()
    }

    /// Records which parts of this node are full.
    pub fn set_full_parts(&self, full: FullParts) {
        *self.full_parts.lock() = full;
    }

    /// Commands that were throttled for lack of room, since this node started.
    pub fn rejected(&self) -> u64 {
        self.rejected.load(Ordering::Relaxed)
    }

    /// Checks that there is room for a command to a group that this node leads.
    ///
    /// # Errors
    /// [`ProposeError::Busy`] if it is throttled. [`ProposeError::NotLeader`] if the router should
    /// retry it in a moment.
    pub fn admit(
        &self,
        accounts: &AccountLimiter,
        group: &Group,
        command: &Bytes,
    ) -> Result<(), ProposeError> {
        self.admit_reply(group, command)?;
        let id = group.id();
        let is_full = accounts.is_full(id) || self.over_share.throttle_of(id).is_some();
        let growth = if is_full { GrowthDecision::Throttled } else { group.growth() };
        if growth == GrowthDecision::Allowed {
            return Ok(());
        }
        // A retry is recognised only once its first attempt is applied. If throttling is final, a
        // retry that is throttled too early makes the client write the same data in a new call.
        let is_settled = group.is_ready_leader()
            && !(group.has_unanswered() && group.replica().read(Machine::is_throttling_final));
        if !group.replica().read(|machine| machine.adds_bytes(command)) {
            return Ok(());
        }
        if growth == GrowthDecision::UnderAnotherLeader || !is_settled {
            return Err(ProposeError::NotLeader(None));
        }
        self.rejected.fetch_add(1, Ordering::Relaxed);
        Err(ProposeError::Busy)
    }

    /// Checks that there is room for a command's cached reply. A receive needs no other check.
    pub(crate) fn admit_reply(&self, group: &Group, command: &Bytes) -> Result<(), ProposeError> {
        let adds_reply = |machine: &Machine| machine.adds_reply(command);
        let is_stopped = self.over_share.throttle_of(group.id()) == Some(ReplyThrottle::NewReplies);
        if is_stopped && group.replica().read(adds_reply) {
            self.rejected.fetch_add(1, Ordering::Relaxed);
            return Err(ProposeError::Busy);
        }
        Ok(())
    }
}
