//! Asks the other nodes how they are: what their clocks show, and whether they are full.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures::future::FutureExt;
use node_core::clock::{AgreedClock, Report};
use raft::group::Shortage;
use raft::groups::Groups;
use raft::peers::pb::frame::Body;
use raft::peers::{CallError, Peers, pb};
use raft::types::{GroupId, Millis, NodeId};
use tokio::task::JoinSet;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

/// How often nodes are asked.
const INTERVAL: Duration = Duration::from_millis(500);
/// The same while the time is unknown.
const INTERVAL_UNKNOWN: Duration = Duration::from_millis(50);
/// How often the clock's standing is looked at, to tell of it.
const REPORT_INTERVAL: Duration = Duration::from_secs(1);
/// How long an answer may take. A clock is known no better than that.
const ANSWER_MAX: Duration = Duration::from_secs(1);

/// What a node answered, and when it was asked. An error says that it is not heard.
type Answer = (NodeId, Instant, Result<Option<pb::NodeStateReply>, CallError>);

/// Asks until `stop`, which keeps the agreed clock right.
///
/// # Errors
/// None; it is a part of a node like others.
pub async fn keep(
    clock: Arc<AgreedClock>,
    groups: Arc<Groups>,
    peers: Arc<Peers>,
    stop: CancellationToken,
) -> anyhow::Result<()> {
    let mut asking: JoinSet<Answer> = JoinSet::new();
    let mut asked: BTreeSet<NodeId> = BTreeSet::new();
    let mut report = Report::default();
    let (mut next, mut next_report) = (Instant::now(), Instant::now());
    loop {
        tokio::select! {
            // Answers are worth less the older they are.
            biased;
            () = stop.cancelled() => return Ok(()),
            Some(Ok((node, at, answer))) = asking.join_next() => {
                asked.remove(&node);
                if let Ok(state) = answer {
                    clock.heard(node, at, state.as_ref().map(|state| Millis(state.clock_ms)));
                    if let Some(time) = state.as_ref().and_then(|state| state.time_ms) {
                        clock.learn(at, Millis(time));
                    }
                    groups.shortages().report(node, state.and_then(shortage));
                    decide(&clock, &groups);
                }
            }
            () = tokio::time::sleep_until(next) => {
                decide(&clock, &groups);
                let now = Instant::now();
                if now >= next_report {
                    report.look(&clock);
                    next_report = now + REPORT_INTERVAL;
                }
                let free = peers.known().into_iter().filter(|node| asked.insert(*node));
                for node in free.collect::<Vec<_>>() {
                    asking.spawn(ask(peers.clone(), node));
                }
                let is_known = clock.standing().offset_ms.is_some();
                next = match is_known {
                    true => groups.cadence().within(INTERVAL),
                    false => now + INTERVAL_UNKNOWN,
                };
            }
        }
    }
}

/// Each node of the cluster has a replica of the catalog. As long as this one has none, no node
/// counts.
fn decide(clock: &AgreedClock, groups: &Groups) {
    let catalog = groups.get(GroupId::CATALOG);
    let (voters, learners) = catalog.map(|catalog| catalog.members()).unwrap_or_default();
    clock.decide(voters, learners);
}

/// Asks a node. Nodes of a version before do not answer that, but they answer the call behind it
/// on the same stream: who answers only that one tells nothing.
async fn ask(peers: Arc<Peers>, node: NodeId) -> Answer {
    let asked = Instant::now();
    let Some(link) = peers.control(node) else {
        return (node, asked, Err(CallError::Unreachable(node)));
    };
    let state = link.call(GroupId::CATALOG, Body::NodeState(pb::NodeState {}), ANSWER_MAX);
    let no_group = GroupId(u64::MAX);
    let behind = link.call(no_group, Body::Counts(pb::Counts {}), ANSWER_MAX);
    tokio::pin!(state);
    tokio::select! {
        biased;
        answer = &mut state => (node, asked, answer.and_then(|body| state_in(node, body))),
        answer = behind => {
            let answer = match state.now_or_never() {
                Some(answer) => answer.and_then(|body| state_in(node, body)),
                None => answer.map(|_| None),
            };
            (node, asked, answer)
        }
    }
}

/// A node of an earlier version has only one watermark, and does not report its free bytes.
fn shortage(state: pb::NodeStateReply) -> Option<Shortage> {
    if state.only_largest {
        return Some(Shortage::Largest(
            state.largest.into_iter().map(GroupId).collect(),
        ));
    }
    let free_bytes = state.free_bytes.unwrap_or(u64::MAX);
    (state.disk_full || state.memory_full).then_some(Shortage::Full {
        free_bytes,
        only_memory: !state.disk_full,
    })
}

fn state_in(node: NodeId, body: Body) -> Result<Option<pb::NodeStateReply>, CallError> {
    match body {
        Body::NodeStateReply(state) => Ok(Some(state)),
        _ => Err(CallError::Failed(node, "unexpected response".to_owned())),
    }
}
