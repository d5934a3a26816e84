//! Endpoint state that a leader keeps between turns. A new leader starts without it, which costs a
//! few extra attempts.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use node_core::workers::frame::lanes::Lanes;
use parking_lot::Mutex;
use raft::types::GroupId;
use tokio::time::Instant;

/// How often old entries are removed.
const SWEEP_INTERVAL: Duration = Duration::from_secs(60);
/// How long a message's strikes are kept after the latest one.
const STRIKES_KEPT: Duration = Duration::from_secs(600);

/// The endpoint state of all groups.
#[derive(Default)]
pub(super) struct EndpointStates(Mutex<All>);

#[derive(Default)]
struct All {
    by_group: BTreeMap<GroupId, Arc<EndpointState>>,
    swept: Option<Instant>,
}

/// The endpoint state of one group.
#[derive(Default)]
pub(super) struct EndpointState {
    pub(super) lanes: Lanes,
    /// The strike count and the time of the latest strike, by message sequence.
    strikes: Mutex<BTreeMap<u64, (u32, Instant)>>,
}

impl EndpointStates {
    pub(super) fn of(&self, group: GroupId) -> Arc<EndpointState> {
        let (mut all, now) = (self.0.lock(), Instant::now());
        if all.swept.is_none_or(|swept| now.duration_since(swept) >= SWEEP_INTERVAL) {
            all.swept = Some(now);
            // A turn that holds the state may still add to it.
            all.by_group.retain(|_, state| !state.forget_old(now) || Arc::strong_count(state) > 1);
        }
        all.by_group.entry(group).or_default().clone()
    }
}

impl EndpointState {
    /// Counts a failure that the message itself has caused. Returns how many it has caused.
    pub(super) fn strike(&self, sequence: u64) -> u32 {
        let (mut strikes, now) = (self.strikes.lock(), Instant::now());
        let (count, latest) = strikes.entry(sequence).or_insert((0, now));
        (*count, *latest) = (count.saturating_add(1), now);
        *count
    }

    /// Removes old entries. Returns whether the state is now empty.
    fn forget_old(&self, now: Instant) -> bool {
        let mut strikes = self.strikes.lock();
        strikes.retain(|_, (_, latest)| now.duration_since(*latest) < STRIKES_KEPT);
        self.lanes.forget_idle(now) && strikes.is_empty()
    }
}
