//! Executes receives on parked queue partitions, whose replicas are closed and have no leader.
//!
//! Consumers poll idle queues all the time, so a poll must not keep a partition open. A partition
//! with messages is opened, but an empty one stays parked until a message is sent to it.
//!
//! This node may have missed a send. So it reports "no message" only if a majority of the replicas
//! is parked and empty, both at the start and near the end of the wait. In a long wait, these two
//! queries travel with the heartbeats between the nodes.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures::FutureExt;
use futures::stream::{FuturesUnordered, StreamExt};
use raft::group::{Group, ProposeError};
use raft::peers::pb::frame::Body;
use raft::peers::pb::{Counts, CountsReply};
use raft::types::{GroupId, NodeId};
use tokio::time::{Instant, timeout_at};

use super::kinds::Execution;
use super::local::{CommandOutcome, LocalExecutor, WAKE_TIMEOUT};
use super::long_polls::empty_reply;

/// How long another node may take to say whether its replica is parked.
const QUERY_TIMEOUT: Duration = Duration::from_secs(2);
/// How long other nodes may take to learn of a new queue.
const PROPAGATION_TIMEOUT: Duration = Duration::from_millis(500);
/// The pause between queries during that time.
const PROPAGATION_PAUSE: Duration = Duration::from_millis(50);
/// A wait is long if it spans at least this many heartbeats.
const LONG_WAIT_HEARTBEATS: u32 = 20;
/// The most polls whose queries wait for heartbeats. Together they must not fill a link's queue.
const HEARTBEAT_QUERIES_MAX: usize = 2_048;

/// The combined state of a group's replicas.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ReplicaSetState {
    /// A majority is parked and empty, so no acknowledged message remains.
    Empty,
    /// A replica has a leader or messages, or the local replica is no longer parked.
    InUse,
    /// Too few replicas answered.
    Unknown,
}

impl LocalExecutor {
    /// Receives from a partition that this node leads, and keeps waiting if it is parked meanwhile.
    pub(super) async fn receive(
        self,
        group: Arc<Group>,
        command: Bytes,
        wait: Duration,
    ) -> Result<CommandOutcome, ProposeError> {
        let (id, begun) = (group.id(), Instant::now());
        let done = self.polls.clone().receive(group, command.clone(), wait).await;
        if done.is_ok() || !self.groups.is_parked(id) {
            return done;
        }
        let before = begun.elapsed();
        let done = self.receive_parked(id, command, wait.saturating_sub(before)).await?;
        Ok(done.plus_waited(before))
    }

    /// Receives from a partition whose local replica is parked. It is opened only if it is in use.
    pub(super) fn receive_parked(self, id: GroupId, command: Bytes, wait: Duration) -> Execution {
        let received = async move {
            let begun = Instant::now();
            if self.stays_parked(id, wait).await? {
                return Ok(CommandOutcome { reply: empty_reply(), waited: begun.elapsed() });
            }
            let before = begun.elapsed();
            let left = Some(wait.saturating_sub(before));
            let done = match self.groups.get(id) {
                None => self.wake_and_execute(id, command, left).await?,
                // Another call has opened the group meanwhile, and it may still be electing a
                // leader.
                Some(group) => {
                    group.wait_for_leader(WAKE_TIMEOUT).await?;
                    self.execute(id, command, left).await?
                }
            };
            Ok(done.plus_waited(before))
        };
        received.boxed()
    }

    /// Waits for up to `wait`, and returns whether the partition stayed parked and empty
    /// throughout.
    async fn stays_parked(&self, id: GroupId, wait: Duration) -> Result<bool, ProposeError> {
        self.groups.note_parked_read(id);
        let (end, cadence) = (Instant::now() + wait, self.groups.cadence());
        let sleeps_until = async |at| timeout_at(at, self.groups.until_woken(id)).await.is_err();
        let slot = (!wait.is_zero()).then(|| self.polls.reserve_slot()).transpose();
        let is_long = wait >= cadence.spacing() * LONG_WAIT_HEARTBEATS;
        let queries_with_heartbeats =
            is_long && slot.is_ok() && self.polls.waiting() <= HEARTBEAT_QUERIES_MAX;
        // The query can wait for a heartbeat. Other replicas have a message only if this node
        // missed a wake, which is rare.
        if self.has_messages(id)
            || (queries_with_heartbeats && !sleeps_until(cadence.next_beat()).await)
        {
            return Ok(false);
        }
        if !self.is_empty(id, wait.min(PROPAGATION_TIMEOUT)).await {
            return Ok(false);
        }
        if Instant::now() >= end {
            return Ok(true);
        }
        let _slot = slot?;
        // Other replicas may have been woken by a node that cannot reach this one.
        let last_check = if queries_with_heartbeats { cadence.last_beat_by(end) } else { end };
        Ok(sleeps_until(last_check).await
            && self.replica_set_state(id).await == ReplicaSetState::Empty
            && sleeps_until(end).await)
    }

    /// Whether a majority is parked and empty. It retries until a majority answers or `timeout`
    /// passes, because the nodes learn of a new queue one by one.
    async fn is_empty(&self, id: GroupId, timeout: Duration) -> bool {
        let begun = Instant::now();
        loop {
            match self.replica_set_state(id).await {
                ReplicaSetState::Unknown if begun.elapsed() < timeout => {
                    tokio::time::sleep(PROPAGATION_PAUSE).await
                }
                all => return all == ReplicaSetState::Empty,
            }
        }
    }

    fn has_messages(&self, id: GroupId) -> bool {
        self.groups.parked_messages(id).unwrap_or_default().count > 0
    }

    /// Queries the group's other replicas until the state of a majority, with this one, is known.
    async fn replica_set_state(&self, id: GroupId) -> ReplicaSetState {
        if self.has_messages(id) {
            return ReplicaSetState::InUse;
        }
        let replicas = self.catalog.get().and_then(|catalog| {
            catalog.read(|catalog| catalog.group(id).map(|record| record.replicas.clone()))
        });
        let Some(replicas) = replicas else {
            return ReplicaSetState::Unknown;
        };
        let others = replicas.iter().map(|node| NodeId(*node));
        let others = others.filter(|node| *node != self.groups.node_id());
        let mut answers: FuturesUnordered<_> =
            others.map(|node| self.counts_of(node, id)).collect();
        let mut parked = 1;
        while parked <= replicas.len() / 2 {
            match answers.next().await {
                Some(Some(counts)) if is_in_use(&counts) => return ReplicaSetState::InUse,
                Some(Some(counts)) if counts.parked => parked += 1,
                Some(_) => {}
                None => return ReplicaSetState::Unknown,
            }
        }
        if self.groups.is_parked(id) { ReplicaSetState::Empty } else { ReplicaSetState::InUse }
    }

    async fn counts_of(&self, node: NodeId, id: GroupId) -> Option<CountsReply> {
        let link = self.peers.control(node)?;
        match link.call(id, Body::Counts(Counts {}), QUERY_TIMEOUT).await {
            Ok(Body::CountsReply(counts)) => Some(counts),
            _ => None,
        }
    }
}

fn is_in_use(counts: &CountsReply) -> bool {
    counts.leader != 0 || counts.visible > 0 || counts.in_flight > 0 || counts.delayed > 0
}
