//! Sends a command to its group's leader on any node, and returns the reply.
//!
//! This is the only layer that retries a client's command. It handles leader changes and broken
//! connections until the request's deadline. Retries are safe because the command carries an
//! invocation: an idempotency key, by which the state machine answers a retry with the first reply.
//!
//! `target.rs` chooses the node for each attempt, and `outages.rs` shortens the deadline during a
//! long outage. `service_call.rs` and `questions.rs` carry calls that do not go through a log.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures::future::BoxFuture;
use parking_lot::Mutex;
use raft::env::Backoff;
use raft::group::{COMMAND_BYTES_MAX, ProposeError};
use raft::groups::Groups;
use raft::machine::MachineReply;
use raft::peers::pb::frame::Body;
use raft::peers::pb::propose_error::Reason;
use raft::peers::pb::{self, command_reply};
use raft::peers::{PeerCallError, Peers};
use raft::types::{GroupId, NodeId};
use tokio::sync::{Semaphore, SemaphorePermit};
use tokio::time::Instant;

use super::catalog::CatalogView;
use super::local::{CommandOutcome, LocalExecutor};
use crate::admission::AccountLimiter;
use crate::config::ClientLimits;
use outages::Outages;
use target::QuarantinedReplicas;

mod outages;
mod questions;
mod service_call;
mod target;

pub use questions::{Answerer, NodeQuestion, answer_as};
pub use service_call::ServiceCallError;

/// The timeout for one attempt, on top of the time that a receive may wait. The command is then
/// resent to the current leader.
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(2);
/// Pauses between retries while a group has no leader. They grow, so that retries leave the node
/// time for elections.
const RETRY: Backoff = Backoff::new(Duration::from_millis(20), Duration::from_millis(160));

/// Why a command has no reply.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RouteError {
    /// No leader could be reached in time. The command may or may not have taken effect.
    #[error("no leader of {0} responded in time")]
    Unavailable(GroupId),
    /// The group is overloaded. The command was not accepted.
    #[error("{0} is overloaded")]
    Busy(GroupId),
    /// Too many of the group's replicas are quarantined for a majority. An operator has to act.
    #[error("{0} is quarantined on a majority of its replicas")]
    Quarantined(GroupId),
    /// The group was deleted. The command may have taken effect before.
    #[error("{0} no longer exists")]
    NoSuchGroup(GroupId),
    /// The command exceeds [`raft::group::COMMAND_BYTES_MAX`]. It was not accepted.
    #[error("the command is too large for the log of {0}")]
    TooLarge(GroupId),
    /// The leader cannot read the bucket of tiered storage now.
    #[error("the tiered data of {0} cannot be read")]
    Bucket(GroupId),
    /// The data that a read needs has no good copy. An operator has to act.
    #[error("data of {0} is missing or damaged")]
    Damaged(GroupId),
}

/// An encoded command, with what the router needs to deliver it.
#[derive(Clone, Debug)]
pub struct RoutedCommand {
    pub group: GroupId,
    /// The nodes that have a replica. They are tried if this node does not know the leader.
    pub replicas: Arc<[NodeId]>,
    pub bytes: Bytes,
    /// Set for a receive, which is a command that may wait for data. It holds the longest wait.
    pub receive: Option<Duration>,
}

/// Delivers commands to their leaders. A node has one router, for all services and workers.
pub struct Router {
    groups: Arc<Groups>,
    peers: Arc<Peers>,
    local: Arc<LocalExecutor>,
    timeout: Duration,
    /// Bounds the commands that wait for their partition to get a leader.
    leaderless: Semaphore,
    /// The groups whose last command found no leader.
    outages: Outages,
    /// Last known leaders of groups that have no replica here.
    hints: Mutex<BTreeMap<GroupId, NodeId>>,
}

impl Router {
    /// Creates a router over this node's replicas and its peers.
    pub fn new(
        groups: Arc<Groups>,
        peers: Arc<Peers>,
        local: Arc<LocalExecutor>,
        limits: &ClientLimits,
    ) -> Arc<Router> {
        Arc::new(Router {
            groups,
            peers,
            local,
            timeout: limits.timeout,
            leaderless: Semaphore::new(limits.requests / 2),
            outages: Outages::default(),
            hints: Mutex::default(),
        })
    }

    /// The accounts' use and limits.
    pub fn accounts(&self) -> &Arc<AccountLimiter> {
        &self.local.accounts
    }

    /// Gives the router its view of the catalog.
    pub fn set_catalog(&self, catalog: Arc<CatalogView>) {
        // There is only one catalog: a second call changes nothing.
        let _ = self.local.catalog.set(catalog);
    }

    /// Executes `command` at its group's leader.
    ///
    /// # Errors
    /// See [`RouteError`].
    pub fn command(
        &self,
        command: RoutedCommand,
    ) -> BoxFuture<'_, Result<MachineReply, RouteError>> {
        Box::pin(async move {
            let mut waited = Duration::ZERO;
            self.command_waiting(command, &mut waited).await
        })
    }

    /// Like `command`, but adds the time that a receive waited for a message to `waited`. If the
    /// leader is lost, the whole attempt counts as waiting, because the true share is unknown.
    ///
    /// # Errors
    /// See [`RouteError`].
    pub(crate) async fn command_waiting(
        &self,
        command: RoutedCommand,
        waited: &mut Duration,
    ) -> Result<MachineReply, RouteError> {
        let begun = Instant::now();
        let wait = command.receive.unwrap_or_default();
        let deadline = begun + wait + self.outages.timeout(command.group, self.timeout);
        let mut hint = None;
        let mut quarantined = QuarantinedReplicas {
            node_id: self.peers.node_id(),
            replicas: &command.replicas,
            nodes: BTreeSet::new(),
            next: 0,
        };
        if self.groups.quarantine_of(command.group).is_some()
            && quarantined.add_and_check_majority(self.peers.node_id())
        {
            return Err(RouteError::Quarantined(command.group));
        }
        let mut permit = None;
        for attempt in 0_u32.. {
            let turn = attempt as usize;
            let target = quarantined.choose(self.target(&command, hint, turn), turn);
            let attempted = Instant::now();
            let outcome = match target {
                Some(node) => {
                    let left = wait.saturating_sub(begun.elapsed());
                    self.attempt(node, &command, left, deadline).await
                }
                None => AttemptOutcome::Retry(None),
            };
            match outcome {
                AttemptOutcome::Done(done) => {
                    self.outages.end(command.group);
                    if !done.waited.is_zero() {
                        *waited += done.waited.min(attempted.elapsed());
                    }
                    return Ok(done.reply);
                }
                AttemptOutcome::Failed(error) => {
                    if matches!(error, RouteError::Unavailable(_)) {
                        self.outages.record(command.group, begun + wait);
                    }
                    return Err(error);
                }
                AttemptOutcome::Quarantined
                    if target.is_some_and(|node| quarantined.add_and_check_majority(node)) =>
                {
                    return Err(RouteError::Quarantined(command.group));
                }
                again @ (AttemptOutcome::Retry(_) | AttemptOutcome::Quarantined) => {
                    let leader = if let AttemptOutcome::Retry(node) = again { node } else { None };
                    if !wait.is_zero() {
                        *waited += attempted.elapsed();
                    }
                    hint = leader.filter(|l| Some(*l) != target);
                    if hint.is_none() {
                        self.wait_for_leader(&command, attempt, attempted, &mut permit).await?;
                    }
                    if Instant::now() >= deadline {
                        return Err(RouteError::Unavailable(command.group));
                    }
                }
            }
        }
        Err(RouteError::Unavailable(command.group))
    }

    /// Waits briefly because the command's group has no known leader. `permit` is the command's
    /// slot among those that wait for a leader.
    async fn wait_for_leader<'a>(
        &'a self,
        command: &RoutedCommand,
        attempt: u32,
        attempted: Instant,
        permit: &mut Option<SemaphorePermit<'a>>,
    ) -> Result<(), RouteError> {
        self.hints.lock().remove(&command.group);
        if self.was_deleted(command.group) {
            return Err(RouteError::NoSuchGroup(command.group));
        }
        self.outages.record(command.group, attempted);
        // A leaderless queue must not use up the node's request limit. Receives have their own
        // limit, and the node's own commands go to the catalog.
        let counts = command.receive.is_none() && command.group != GroupId::CATALOG;
        if counts && permit.is_none() {
            let free = self.leaderless.try_acquire();
            *permit = Some(free.map_err(|_| RouteError::Unavailable(command.group))?);
        }
        self.pause(command, RETRY.pause(attempt)).await;
        Ok(())
    }

    /// Whether a group may have a leader. It has none only if the local replica votes and knows
    /// none.
    pub fn may_have_leader(&self, group: GroupId) -> bool {
        let here = self.groups.get(group);
        here.is_none_or(|group| group.leadership().leader.is_some() || !group.is_voter())
    }

    /// Whether this node knows that the group was deleted. It may not have learned of a deletion
    /// yet.
    fn was_deleted(&self, group: GroupId) -> bool {
        self.local.catalog.get().is_some_and(|c| c.read(|c| c.was_deleted(group)))
    }

    /// Waits before a retry, until the leader changes or `pause` has passed.
    async fn pause(&self, command: &RoutedCommand, pause: Duration) {
        let pause = tokio::time::sleep(pause);
        let Some(group) = self.groups.get(command.group) else {
            return pause.await;
        };
        tokio::select! {
            // The order does not matter: both only end the pause.
            biased;
            () = group.leadership_changed(group.leadership()) => {}
            () = pause => {}
        }
    }

    async fn attempt(
        &self,
        node: NodeId,
        command: &RoutedCommand,
        wait: Duration,
        deadline: Instant,
    ) -> AttemptOutcome {
        if node == self.peers.node_id() {
            let done = self.local.execute(
                command.group,
                command.bytes.clone(),
                command.receive.map(|_| wait),
            );
            return tokio::select! {
                // Prefer a reply that has arrived, even if the leader changed meanwhile.
                biased;
                done = done => match done {
                    Ok(done) => AttemptOutcome::Done(done),
                    Err(ProposeError::NotLeader(leader)) => AttemptOutcome::Retry(leader),
                    Err(ProposeError::Busy) => AttemptOutcome::Failed(RouteError::Busy(command.group)),
                    Err(ProposeError::Bucket) => AttemptOutcome::Failed(RouteError::Bucket(command.group)),
                    Err(ProposeError::Damaged) => {
                        AttemptOutcome::Failed(RouteError::Damaged(command.group))
                    }
                    Err(ProposeError::Stopped) => AttemptOutcome::Retry(None),
                    Err(ProposeError::Quarantined) => AttemptOutcome::Quarantined,
                    Err(ProposeError::TooLarge) => {
                        AttemptOutcome::Failed(RouteError::TooLarge(command.group))
                    }
                },
                () = self.leader_changed_from(command.group, node) => AttemptOutcome::Retry(None),
                () = tokio::time::sleep_until(deadline) => {
                    AttemptOutcome::Failed(RouteError::Unavailable(command.group))
                }
            };
        }
        // The leader would reject the command, but it may be too large even for the link.
        if command.bytes.len() > COMMAND_BYTES_MAX {
            return AttemptOutcome::Failed(RouteError::TooLarge(command.group));
        }
        let Some(link) = self.peers.link(node) else {
            return AttemptOutcome::Retry(None);
        };
        let body = Body::Command(pb::Command {
            command: command.bytes.clone(),
            receive: command.receive.is_some(),
            wait_ms: u64::try_from(wait.as_millis()).unwrap_or(u64::MAX),
        });
        let call = link.call(command.group, body, wait + ATTEMPT_TIMEOUT);
        tokio::select! {
            // Prefer a reply that has arrived, even if the leader changed meanwhile.
            biased;
            reply = call => match reply {
                Ok(body) => self.remote_reply(node, command.group, body),
                Err(PeerCallError::Overloaded(_)) => AttemptOutcome::Failed(RouteError::Busy(command.group)),
                Err(
                    PeerCallError::Unreachable(_)
                    | PeerCallError::Timeout(_)
                    | PeerCallError::Failed(..)
                    | PeerCallError::Superseded(..),
                ) => AttemptOutcome::Retry(None),
            },
            () = self.leader_changed_from(command.group, node) => AttemptOutcome::Retry(None),
        }
    }

    fn remote_reply(&self, node: NodeId, group: GroupId, body: Body) -> AttemptOutcome {
        let Body::CommandReply(pb::CommandReply { reply: Some(reply), waited_us }) = body else {
            return AttemptOutcome::Retry(None);
        };
        let waited = Duration::from_micros(waited_us);
        let done = |reply| AttemptOutcome::Done(CommandOutcome { reply, waited });
        let reply = match reply {
            command_reply::Reply::Answer(bytes) => MachineReply::encoded(bytes),
            command_reply::Reply::Error(error) => {
                return match error.reason() {
                    Reason::NotLeader => {
                        AttemptOutcome::Retry((error.leader != 0).then_some(NodeId(error.leader)))
                    }
                    Reason::Busy => AttemptOutcome::Failed(RouteError::Busy(group)),
                    Reason::Bucket => AttemptOutcome::Failed(RouteError::Bucket(group)),
                    Reason::Damaged => AttemptOutcome::Failed(RouteError::Damaged(group)),
                    Reason::Unintelligible => done(MachineReply::Unintelligible),
                    Reason::Quarantined => AttemptOutcome::Quarantined,
                    // That replica may be opening, or the group may be deleted. The retry checks
                    // the catalog.
                    Reason::NoSuchGroup | Reason::Stopped | Reason::Unspecified => {
                        AttemptOutcome::Retry(None)
                    }
                };
            }
        };
        if self.groups.get(group).is_none() {
            self.cache_leader(group, node);
        }
        done(reply)
    }

    /// Returns when the local replica follows a leader other than `node`. A parked replica knows no
    /// leader, so then this returns when `node` stops sending heartbeats.
    async fn leader_changed_from(&self, group: GroupId, node: NodeId) {
        let is_parked = || self.groups.get(group).is_none() && self.groups.is_parked(group);
        while node != self.peers.node_id() && is_parked() {
            Box::pin(tokio::time::sleep_until(self.groups.cadence().next_beat())).await;
            if self.groups.is_silent(node) {
                return;
            }
        }
        let Some(group) = self.groups.get(group) else {
            return std::future::pending().await;
        };
        loop {
            let seen = group.leadership();
            if seen.leader.is_some_and(|leader| leader != node) {
                return;
            }
            group.leadership_changed(seen).await;
        }
    }

    /// Fetches a partition's message counts from its leader, or from a majority of parked replicas.
    /// `None` if neither answers in time.
    pub fn counts<'a>(
        &'a self,
        group: GroupId,
        replicas: &'a [NodeId],
    ) -> BoxFuture<'a, Option<pb::CountsReply>> {
        Box::pin(async move {
            let begun = Instant::now();
            let mut parked = BTreeMap::new();
            for attempt in 0.. {
                let known = self.groups.get(group).and_then(|g| g.leadership().leader);
                let known = known.filter(|leader| !parked.contains_key(leader));
                let target =
                    known.or_else(|| replicas.get(attempt % replicas.len().max(1)).copied())?;
                let counts = if target == self.peers.node_id() {
                    Some(self.local.counts(group))
                } else {
                    self.counts_from(target, group).await
                };
                if let Some(counts) = counts.filter(|c| c.leads) {
                    return Some(counts);
                }
                if let Some(counts) = counts.filter(|c| c.parked) {
                    let is_new = parked.insert(target, counts).is_none();
                    // While a majority is parked, nothing can commit. The newest state wins,
                    // because a replica may have been down when the group was last parked.
                    if parked.len() > replicas.len() / 2 {
                        return parked.into_values().max_by_key(|c| c.last);
                    }
                    if is_new {
                        continue;
                    }
                }
                if begun.elapsed() > self.timeout || self.was_deleted(group) {
                    break;
                }
                tokio::time::sleep(RETRY.pause(0)).await;
            }
            None
        })
    }

    async fn counts_from(&self, node: NodeId, group: GroupId) -> Option<pb::CountsReply> {
        let link = self.peers.control(node)?;
        match link.call(group, Body::Counts(pb::Counts {}), ATTEMPT_TIMEOUT).await {
            Ok(Body::CountsReply(counts)) => Some(counts),
            _ => None,
        }
    }
}

/// The result of sending a command to one node.
enum AttemptOutcome {
    Done(CommandOutcome),
    Failed(RouteError),
    /// The command must be retried, at the named leader if there is one.
    Retry(Option<NodeId>),
    /// The node's replica is quarantined: it was taken out of service after a fault.
    Quarantined,
}
