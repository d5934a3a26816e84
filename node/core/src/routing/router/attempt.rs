//! One attempt to have a command done by one node.

use std::time::Duration;

use raft::group::{COMMAND_BYTES_MAX, ProposeError};
use raft::machine::Reply;
use raft::peers::CallError;
use raft::peers::pb::frame::Body;
use raft::peers::pb::propose_error::Reason;
use raft::peers::pb::{self, command_reply};
use raft::types::{GroupId, NodeId};
use tokio::time::Instant;

use super::{ATTEMPT_TIMEOUT, Command, RouteError, Router};
use crate::routing::local::Done;

pub(super) enum Attempt {
    Done(Done),
    Failed(RouteError),
    /// Try again; perhaps that node leads.
    Again(Option<NodeId>),
    /// That node's replica is out of service.
    Quarantined,
}

impl Router {
    pub(super) async fn attempt(
        &self,
        node: NodeId,
        command: &Command,
        wait: Duration,
        deadline: Instant,
    ) -> Attempt {
        if node == self.peers.me() {
            let done = self.local.execute(
                command.group,
                command.bytes.clone(),
                command.receive.map(|_| wait),
            );
            return tokio::select! {
                // A reply that has come is taken even if the leader changed meanwhile.
                biased;
                done = done => match done {
                    Ok(done) => Attempt::Done(done),
                    Err(ProposeError::NotLeader(leader)) => Attempt::Again(leader),
                    Err(ProposeError::Busy) => Attempt::Failed(RouteError::Busy(command.group)),
                    Err(ProposeError::Stopped) => Attempt::Again(None),
                    Err(ProposeError::Quarantined) => Attempt::Quarantined,
                    Err(ProposeError::TooLarge) => {
                        Attempt::Failed(RouteError::TooLarge(command.group))
                    }
                },
                () = self.leader_changed_from(command.group, node) => Attempt::Again(None),
                () = tokio::time::sleep_until(deadline) => {
                    Attempt::Failed(RouteError::Unavailable(command.group))
                }
            };
        }
        // The leader would reject it, but a link might not even carry it there.
        if command.bytes.len() > COMMAND_BYTES_MAX {
            return Attempt::Failed(RouteError::TooLarge(command.group));
        }
        let Some(link) = self.peers.link(node) else {
            return Attempt::Again(None);
        };
        let body = Body::Command(pb::Command {
            command: command.bytes.clone(),
            receive: command.receive.is_some(),
            wait_ms: u64::try_from(wait.as_millis()).unwrap_or(u64::MAX),
        });
        let call = link.call(command.group, body, wait + ATTEMPT_TIMEOUT);
        tokio::select! {
            // A reply that has come is taken even if the leader changed meanwhile.
            biased;
            reply = call => match reply {
                Ok(body) => self.remote_reply(node, command.group, body),
                Err(CallError::Overloaded(_)) => Attempt::Failed(RouteError::Busy(command.group)),
                Err(
                    CallError::Unreachable(_)
                    | CallError::Timeout(_)
                    | CallError::Failed(..)
                    | CallError::Superseded(..),
                ) => Attempt::Again(None),
            },
            () = self.leader_changed_from(command.group, node) => Attempt::Again(None),
        }
    }

    fn remote_reply(&self, node: NodeId, group: GroupId, body: Body) -> Attempt {
        let Body::CommandReply(pb::CommandReply {
            reply: Some(reply),
            waited_us,
        }) = body
        else {
            return Attempt::Again(None);
        };
        let waited = Duration::from_micros(waited_us);
        let done = |reply| Attempt::Done(Done { reply, waited });
        let reply = match reply {
            command_reply::Reply::Queue(bytes)
            | command_reply::Reply::Catalog(bytes)
            | command_reply::Reply::Other(bytes) => Reply::encoded(bytes),
            command_reply::Reply::Error(error) => {
                return match error.reason() {
                    Reason::NotLeader => {
                        Attempt::Again((error.leader != 0).then_some(NodeId(error.leader)))
                    }
                    Reason::Busy => Attempt::Failed(RouteError::Busy(group)),
                    Reason::Unintelligible => done(Reply::Unintelligible),
                    Reason::Quarantined => Attempt::Quarantined,
                    // A replica that is not open there may be opening, or be gone for good: the
                    // catalog knows.
                    Reason::NoSuchGroup | Reason::Stopped | Reason::Unspecified => {
                        Attempt::Again(None)
                    }
                };
            }
        };
        if self.groups.get(group).is_none() {
            self.remember(group, node);
        }
        done(reply)
    }

    /// Returns when this node's replica of the group follows another leader than `node`. A parked
    /// replica follows none: then it returns when `node` falls silent.
    async fn leader_changed_from(&self, group: GroupId, node: NodeId) {
        let is_parked = || self.groups.get(group).is_none() && self.groups.is_parked(group);
        while node != self.peers.me() && is_parked() {
            Box::pin(tokio::time::sleep_until(self.groups.cadence().next())).await;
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
}
