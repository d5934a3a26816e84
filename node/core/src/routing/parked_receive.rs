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
use super::local::{Done, Local, WAKE_MAX};
use super::long_polls::nothing;

/// How long another node may take to say whether its replica is parked.
const ANSWER_MAX: Duration = Duration::from_secs(2);
/// How long other nodes may take to learn of a new queue.
const NEWS_MAX: Duration = Duration::from_millis(500);
/// The pause between queries during that time.
const NEWS_PAUSE: Duration = Duration::from_millis(50);
/// A wait is long if it spans at least this many heartbeats.
const LONG_WAIT_BEATS: u32 = 20;
/// The most polls whose queries wait for heartbeats. Together they must not fill a link's queue.
const ON_BEATS_MAX: usize = 2_048;

/// The combined state of a group's replicas.
#[derive(Clone, Copy, PartialEq, Eq)]
enum All {
    /// A majority is parked and empty, so no acknowledged message remains.
    Empty,
    /// A replica has a leader or messages, or the local replica is no longer parked.
    InUse,
    /// Too few replicas answered.
    Unknown,
}

impl Local {
    /// Receives from a partition that this node leads, and keeps waiting if it is parked meanwhile.
    pub(super) async fn receive(
        self,
        group: Arc<Group>,
        command: Bytes,
        wait: Duration,
    ) -> Result<Done, ProposeError> {
        let (id, begun) = (group.id(), Instant::now());
        let done = self.polls.clone().receive(group, command.clone(), wait).await;
        if done.is_ok() || !self.groups.is_parked(id) {
            return done;
        }
        let before = begun.elapsed();
        let done = self.receive_asleep(id, command, wait.saturating_sub(before)).await?;
        Ok(done.after(before))
    }

    /// Receives from a partition whose local replica is parked. It is opened only if it is in use.
    pub(super) fn receive_asleep(self, id: GroupId, command: Bytes, wait: Duration) -> Execution {
        let received = async move {
            let begun = Instant::now();
            if self.stays_asleep(id, wait).await? {
                return Ok(Done { reply: nothing(), waited: begun.elapsed() });
            }
            let before = begun.elapsed();
            let left = Some(wait.saturating_sub(before));
            let done = match self.groups.get(id) {
                None => self.wake(id, command, left).await?,
                // Another call has opened the group meanwhile, and it may still be electing a
                // leader.
                Some(group) => {
                    group.wait_for_leader(WAKE_MAX).await?;
                    self.execute(id, command, left).await?
                }
            };
            Ok(done.after(before))
        };
        received.boxed()
    }

    /// Waits for up to `wait`, and returns whether the partition stayed parked and empty
    /// throughout.
    async fn stays_asleep(&self, id: GroupId, wait: Duration) -> Result<bool, ProposeError> {
        self.groups.note_parked_read(id);
        let (end, cadence) = (Instant::now() + wait, self.groups.cadence());
        let sleeps_until = async |at| timeout_at(at, self.groups.until_woken(id)).await.is_err();
        let place = (!wait.is_zero()).then(|| self.polls.place()).transpose();
        let is_long = wait >= cadence.spacing() * LONG_WAIT_BEATS;
        let asks_on_beats = is_long && place.is_ok() && self.polls.waiting() <= ON_BEATS_MAX;
        // The query can wait for a heartbeat. Other replicas have a message only if this node
        // missed a wake, which is rare.
        if self.has_messages(id) || (asks_on_beats && !sleeps_until(cadence.next()).await) {
            return Ok(false);
        }
        if !self.is_empty(id, wait.min(NEWS_MAX)).await {
            return Ok(false);
        }
        if Instant::now() >= end {
            return Ok(true);
        }
        let _place = place?;
        // Other replicas may have been woken by a node that cannot reach this one.
        let last_look = if asks_on_beats { cadence.last_by(end) } else { end };
        Ok(sleeps_until(last_look).await
            && self.all(id).await == All::Empty
            && sleeps_until(end).await)
    }

    /// Whether a majority is parked and empty. It retries until a majority answers or `timeout`
    /// passes, because the nodes learn of a new queue one by one.
    async fn is_empty(&self, id: GroupId, timeout: Duration) -> bool {
        let begun = Instant::now();
        loop {
            match self.all(id).await {
                All::Unknown if begun.elapsed() < timeout => tokio::time::sleep(NEWS_PAUSE).await,
                all => return all == All::Empty,
            }
        }
    }

    fn has_messages(&self, id: GroupId) -> bool {
        self.groups.parked_messages(id).unwrap_or_default().count > 0
    }

    /// Queries the group's other replicas until the state of a majority, with this one, is known.
    async fn all(&self, id: GroupId) -> All {
        if self.has_messages(id) {
            return All::InUse;
        }
        let replicas = self.catalog.get().and_then(|catalog| {
            catalog.read(|catalog| catalog.group(id).map(|record| record.replicas.clone()))
        });
        let Some(replicas) = replicas else {
            return All::Unknown;
        };
        let others = replicas.iter().map(|node| NodeId(*node));
        let others = others.filter(|node| *node != self.groups.me());
        let mut answers: FuturesUnordered<_> =
            others.map(|node| self.counts_of(node, id)).collect();
        let mut parked = 1;
        while parked <= replicas.len() / 2 {
            match answers.next().await {
                Some(Some(counts)) if is_in_use(&counts) => return All::InUse,
                Some(Some(counts)) if counts.parked => parked += 1,
                Some(_) => {}
                None => return All::Unknown,
            }
        }
        match self.groups.is_parked(id) {
            true => All::Empty,
            false => All::InUse,
        }
    }

    async fn counts_of(&self, node: NodeId, id: GroupId) -> Option<CountsReply> {
        let link = self.peers.control(node)?;
        match link.call(id, Body::Counts(Counts {}), ANSWER_MAX).await {
            Ok(Body::CountsReply(counts)) => Some(counts),
            _ => None,
        }
    }
}

fn is_in_use(counts: &CountsReply) -> bool {
    counts.leader != 0 || counts.visible > 0 || counts.in_flight > 0 || counts.delayed > 0
}
