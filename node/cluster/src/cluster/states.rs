//! Polls the other nodes for their clocks, their free space and what the accounts take of them.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use node_core::admission::AccountLimiter;
use node_core::clock::{AgreedClock, ClockReporter};
use raft::group::{FreeSpace, NodeShortage};
use raft::groups::Groups;
use raft::peers::pb::frame::Body;
use raft::peers::{PeerCallError, Peers, pb};
use raft::types::{GroupId, Millis, NodeId};
use tokio::task::JoinSet;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

/// The polling interval.
const INTERVAL: Duration = Duration::from_millis(500);
/// The polling interval while the agreed time is unknown.
const INTERVAL_UNKNOWN: Duration = Duration::from_millis(50);
/// Interval between checks of the clock status for reporting.
const REPORT_INTERVAL: Duration = Duration::from_secs(1);
/// Timeout for a response. It also bounds the error of a clock reading.
const ANSWER_MAX: Duration = Duration::from_secs(1);

/// A node, the time of the request, and its response. An error means that it did not respond.
type Answer = (NodeId, Instant, Result<pb::NodeStateReply, PeerCallError>);

/// Polls until `stop`, keeping the agreed clock up to date.
///
/// # Errors
/// Never fails.
pub(crate) async fn poll_states(
    clock: Arc<AgreedClock>,
    groups: Arc<Groups>,
    peers: Arc<Peers>,
    accounts: Arc<AccountLimiter>,
    stop: CancellationToken,
) -> anyhow::Result<()> {
    let mut requests: JoinSet<Answer> = JoinSet::new();
    let mut pending: BTreeSet<NodeId> = BTreeSet::new();
    let mut report = ClockReporter::default();
    let (mut next, mut next_report) = (Instant::now(), Instant::now());
    loop {
        tokio::select! {
            // Responses lose accuracy as they wait.
            biased;
            () = stop.cancelled() => return Ok(()),
            Some(Ok((node, at, answer))) = requests.join_next() => {
                pending.remove(&node);
                if let Ok(mut state) = answer {
                    clock.record_reading(node, at, Millis(state.clock_ms));
                    if let Some(time) = state.time_ms {
                        clock.adopt(at, Millis(time));
                    }
                    if let Some(free) = free_space(&state) {
                        groups.shortages().report_free(node, free);
                    }
                    accounts.record_report(node, state.accounts.take().unwrap_or_default());
                    groups.shortages().report(node, shortage(state));
                }
                // A decision compares all pairs of clocks, so one for each round is enough.
                if pending.is_empty() || !clock.status().agreed {
                    decide(&clock, &groups);
                }
            }
            () = tokio::time::sleep_until(next) => {
                decide(&clock, &groups);
                let now = Instant::now();
                if now >= next_report {
                    report.check(&clock);
                    next_report = now + REPORT_INTERVAL;
                }
                let free = peers.known().into_iter().filter(|node| pending.insert(*node));
                for node in free.collect::<Vec<_>>() {
                    requests.spawn(query_state(peers.clone(), node));
                }
                let is_known = clock.status().offset_ms.is_some();
                next = if is_known {
                    groups.slow_cadence().beat_within(INTERVAL)
                } else {
                    now + INTERVAL_UNKNOWN
                };
            }
        }
    }
}

/// The catalog's members are the cluster's nodes. Until the local replica is open, no node counts.
fn decide(clock: &AgreedClock, groups: &Groups) {
    let catalog = groups.get(GroupId::CATALOG);
    let (voters, learners) = catalog.map(|catalog| catalog.members()).unwrap_or_default();
    clock.decide(voters, learners);
}

async fn query_state(peers: Arc<Peers>, node: NodeId) -> Answer {
    let pending = Instant::now();
    let Some(link) = peers.control(node) else {
        return (node, pending, Err(PeerCallError::Unreachable(node)));
    };
    let state = link.call(GroupId::CATALOG, Body::NodeState(pb::NodeState {}), ANSWER_MAX);
    (node, pending, state.await.and_then(|body| state_in(node, body)))
}

fn free_space(state: &pb::NodeStateReply) -> Option<FreeSpace> {
    Some(FreeSpace { bytes: state.room_bytes?, bulk_bytes: state.bulk_room_bytes? })
}

fn shortage(state: pb::NodeStateReply) -> Option<NodeShortage> {
    if state.only_largest {
        return Some(NodeShortage::Largest(state.largest.into_iter().map(GroupId).collect()));
    }
    let free_bytes = state.free_bytes.unwrap_or(u64::MAX);
    (state.disk_full || state.memory_full)
        .then_some(NodeShortage::Full { free_bytes, only_memory: !state.disk_full })
}

fn state_in(node: NodeId, body: Body) -> Result<pb::NodeStateReply, PeerCallError> {
    match body {
        Body::NodeStateReply(state) => Ok(state),
        _ => Err(PeerCallError::Failed(node, "unexpected response".to_owned())),
    }
}
