//! The agreed clock: the time that a node uses, even if its own clock is wrong.
//!
//! A leader stamps its time into the log, and every replica expires messages by that time. One
//! clock a year ahead would delete the data on all nodes, and one that is behind would stall
//! visibility timeouts. Each node therefore polls the other nodes' clocks every second. It uses its
//! own clock while that is within [`OFFSET_MS_MAX`] of the range that a majority allows
//! (`agree.rs`). Otherwise it uses the nearest allowed time.
//!
//! While too few nodes answer, or their clocks conflict, the last allowed range advances with the
//! monotonic clock. A node that has just started has no such range. It adopts the time of any node
//! that knows it, or waits for a majority (`decided.rs`). Until then it stamps nothing. This module
//! stores nothing on disk and never sets the machine's clock.
//!
//! All nodes count, not only the catalog's voters. Votes move away from nodes that are down, so two
//! wrong clocks of five could become two of three. There is one exception: no node knows the time,
//! as after a power loss, and most nodes stay down. A majority of the catalog's voters then decides
//! after a minute, so that the cluster can resume.
//!
//! A single-node cluster has no other clock to compare with. It trusts its clock at startup, and
//! rejects later jumps for the life of the process.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use parking_lot::Mutex;
use raft::env::Clock;
use raft::planted::{PlantedBug, planted};
use raft::types::{Millis, NodeId};
use tokio::time::Instant;

mod agree;
mod decided;
mod reading;
mod report;

use decided::TimeDecision;
use reading::ClockReading;
pub use report::ClockReporter;

/// The largest offset at which a clock is still used, in milliseconds. Synchronised clocks differ
/// by less than a tenth of this.
pub(crate) const OFFSET_MS_MAX: u64 = 1_000;

/// A node that still does not know the time this long after startup assumes that most nodes are
/// down.
const MAJORITY_DOWN_TIMEOUT: Duration = Duration::from_secs(60);

/// The wall clock and the monotonic clock are read together. If that takes longer than this, the
/// reading is discarded.
const OWN_READ_TIME_MAX: Duration = Duration::from_millis(100);

/// The node's own clock, corrected to the range that a majority allows.
pub struct AgreedClock {
    own: Arc<dyn Clock>,
    node_id: NodeId,
    began: Instant,
    state: Mutex<State>,
    is_held: AtomicBool,
}

#[derive(Default)]
struct State {
    /// The nodes whose majority decides.
    electors: BTreeSet<NodeId>,
    /// The latest reading of each other node's clock.
    peer_readings: BTreeMap<NodeId, ClockReading>,
    /// The reading of this node's own clock.
    own: Option<ClockReading>,
    /// The latest decision.
    decided: Option<TimeDecision>,
}

/// How a node's clock compares with the agreed time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClockStatus {
    /// How far the node's own clock is ahead of the allowed range, in milliseconds; negative if it
    /// is behind. `None` while the time is unknown.
    pub offset_ms: Option<i64>,
    /// Whether a majority currently decides the time. If not, it advances with the monotonic clock.
    pub agreed: bool,
}

impl ClockStatus {
    /// Whether the node's own clock is too far off to be used.
    pub(crate) fn is_off(&self) -> bool {
        self.offset_ms.is_some_and(|offset| offset.unsigned_abs() > OFFSET_MS_MAX)
    }
}

impl AgreedClock {
    /// Wraps a node's own clock. The time is unknown at first.
    pub fn new(own: Arc<dyn Clock>, node_id: NodeId) -> Arc<AgreedClock> {
        Arc::new(AgreedClock {
            own,
            node_id,
            began: Instant::now(),
            state: Mutex::default(),
            is_held: AtomicBool::new(false),
        })
    }

    /// Sets [`Clock::is_held`].
    pub fn hold(&self, is_held: bool) {
        self.is_held.store(is_held, Ordering::Release);
    }

    /// The node's uncorrected time, which it reports to other nodes.
    pub fn own(&self) -> Millis {
        self.own.now()
    }

    /// How the node's own clock compares with the agreed time.
    pub fn status(&self) -> ClockStatus {
        let (now, own) = (Instant::now(), self.own.now());
        let decided = self.state.lock().decided;
        ClockStatus {
            offset_ms: decided.map(|decided| decided.at(now).offset_ms(own)),
            agreed: decided.is_some_and(|decided| decided.is_fresh(now)),
        }
    }

    /// Lists the electors and their clocks, for log messages.
    fn describe_clocks(&self) -> String {
        let now = Instant::now();
        let state = self.state.lock();
        let clock = |node: &NodeId| {
            let shown = state.reading(*node, self.node_id, now);
            let shown = shown.map_or_else(
                || "no response".to_owned(),
                |shown| format!("{} ms", shown.clock(now).0),
            );
            format!("node {node}: {shown}")
        };
        state.electors.iter().map(clock).collect::<Vec<_>>().join(", ")
    }

    /// Records a reading of another node's clock, which was requested at `requested_at`.
    pub fn record_reading(&self, node: NodeId, requested_at: Instant, clock: Millis) {
        let answered = Instant::now();
        let mut state = self.state.lock();
        let earlier = state.peer_readings.get(&node).copied();
        if let Some(reading) = ClockReading::new(requested_at, answered, clock) {
            state.peer_readings.insert(node, reading.merge_with(earlier));
        }
    }

    /// Adopts another node's agreed time, which was requested at `requested_at`. Does nothing if
    /// this node already knows the time.
    pub fn adopt(&self, requested_at: Instant, time: Millis) {
        let reading = ClockReading::new(requested_at, Instant::now(), time);
        let mut state = self.state.lock();
        if state.decided.is_none() {
            state.decided = reading.as_ref().map(TimeDecision::from_reported_time);
        }
    }

    /// Decides again, by a majority of the cluster's nodes: the catalog's voters and learners.
    /// Changes nothing if their readings are insufficient.
    pub fn decide(&self, voters: BTreeSet<NodeId>, learners: BTreeSet<NodeId>) {
        let (now, own) = (Instant::now(), self.own.now());
        // The process may have stalled between reading the two clocks.
        if now.elapsed() > OWN_READ_TIME_MAX {
            return;
        }
        let mut state = self.state.lock();
        let is_majority_down =
            state.decided.is_none() && now.duration_since(self.began) >= MAJORITY_DOWN_TIMEOUT;
        state.electors = voters;
        if !is_majority_down {
            state.electors.extend(learners);
        }
        state.own = ClockReading::new(now, now, own).map(|reading| reading.merge_with(state.own));
        let off =
            |decided: TimeDecision| decided.at(now).offset_ms(own).unsigned_abs() > OFFSET_MS_MAX;
        let alone = state.electors.len() == 1 && state.electors.contains(&self.node_id);
        if alone && state.decided.is_some_and(off) {
            return;
        }
        let readings =
            state.electors.iter().filter_map(|node| state.reading(*node, self.node_id, now));
        let readings: Vec<ClockReading> = readings.collect();
        if let Some(decided) =
            TimeDecision::from_readings(&readings, state.electors.len(), state.decided)
        {
            state.decided = Some(decided);
        }
    }
}

impl State {
    /// A node's clock reading. Readings of other nodes count only while they are fresh.
    fn reading(&self, node: NodeId, node_id: NodeId, now: Instant) -> Option<ClockReading> {
        if node == node_id {
            return self.own;
        }
        self.peer_readings.get(&node).copied().filter(|reading| reading.is_fresh(now))
    }
}

impl Clock for AgreedClock {
    fn now(&self) -> Millis {
        self.stamp().unwrap_or_default()
    }

    fn is_held(&self) -> bool {
        self.is_held.load(Ordering::Acquire)
    }

    fn stamp(&self) -> Option<Millis> {
        let (now, own) = (Instant::now(), self.own.now());
        if planted(PlantedBug::ClockTrusted) {
            return Some(own);
        }
        let decided = self.state.lock().decided?;
        let allowed = decided.at(now);
        Some(if allowed.offset_ms(own).unsigned_abs() > OFFSET_MS_MAX {
            own.clamp(allowed.earliest, allowed.latest)
        } else {
            own
        })
    }
}

#[cfg(test)]
mod tests;
