//! The hook through which a kind of state machine handles commands at its leader.
//!
//! By default, the leader proposes a command to its group's log. Some commands need other
//! treatment: a read needs no log entry, and a long poll waits for data. State machines cannot
//! wait or read files, so that code lives in a [`KindHandler`].
//!
//! The binary lists the handlers (`node/src/services.rs`). A node has them before it opens its peer
//! port, and so before its services start.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures::FutureExt;
use futures::future::BoxFuture;
use raft::group::{Group, ProposeError};
use raft::machine::{MachineKind, MachineReply};
use raft::types::GroupId;

use super::local::{CommandOutcome, LocalExecutor};

/// A command in progress at its leader.
pub type Execution = BoxFuture<'static, Result<CommandOutcome, ProposeError>>;

/// Handles the commands of one kind of machine that are not simply proposed.
pub trait KindHandler: Send + Sync {
    /// Takes over a command instead of its proposal, or returns `None`. This node leads the group,
    /// and has admitted the command. Every write passes here, so `None` must be cheap.
    fn intercept(&self, _group: &Arc<Group>, _command: &Bytes) -> Option<Execution> {
        None
    }

    /// Executes a command that may wait up to `wait` for data. Nothing has been checked yet: the
    /// group may be parked, or have another leader.
    fn receive(
        &self,
        _local: &LocalExecutor,
        _id: GroupId,
        _command: Bytes,
        _wait: Duration,
    ) -> Execution {
        answered(MachineReply::Unintelligible)
    }

    /// Whether a receive can wait at an empty, parked replica, which has no leader. The router then
    /// keeps it on this node.
    fn waits_while_parked(&self) -> bool {
        false
    }
}

/// The handlers of a node. A kind without one has all its commands proposed.
pub struct KindHandlers(pub Vec<(MachineKind, Box<dyn KindHandler>)>);

impl KindHandlers {
    pub(super) fn of(&self, kind: MachineKind) -> &dyn KindHandler {
        let found = self.0.iter().find(|(known, _)| *known == kind);
        found.map_or(&DefaultHandler, |(_, handler)| handler.as_ref())
    }

    /// Like `of`, for a receive whose group may be missing from this node's catalog. Such a group
    /// counts as a queue, whose handler copes with a replica that is parked or absent.
    pub(super) fn of_receive(&self, kind: Option<MachineKind>) -> &dyn KindHandler {
        self.of(kind.unwrap_or(MachineKind::Queue))
    }
}

struct DefaultHandler;

impl KindHandler for DefaultHandler {}

/// An execution whose reply is already known.
pub fn answered(reply: MachineReply) -> Execution {
    std::future::ready(Ok(CommandOutcome::immediate(reply))).boxed()
}

/// An execution that has already failed.
pub(super) fn failed(error: ProposeError) -> Execution {
    std::future::ready(Err(error)).boxed()
}
