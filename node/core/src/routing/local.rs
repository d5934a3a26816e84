//! Executes commands at their group's leader, where every route ends.
//!
//! A command comes from this node's router, or from a peer that forwarded it. If its group is
//! parked, which means closed while idle, the group is woken first. This node must lead the group,
//! and admission must find room for the command. Then the command is proposed to the log.
//!
//! These steps are the same for every kind of state machine. A kind's handler (`kinds.rs`) takes
//! the commands that only read, and the receives, which may wait for data. Nothing here retries.

use std::sync::{Arc, OnceLock, Weak};
use std::time::Duration;

use bytes::Bytes;
use futures::future::{BoxFuture, Either, FutureExt, TryFutureExt};
use raft::group::{Group, ProposeError, propose_error_to};
use raft::groups::Groups;
use raft::machine::{MachineKind, MachineReply};
use raft::peers::Peers;
use raft::peers::pb::{self, command_reply};
use raft::types::GroupId;

use super::catalog::CatalogView;
use super::kinds::{Execution, KindHandlers, failed};
use super::long_polls::LongPolls;
use crate::admission::{AccountLimiter, Admission};

/// How long a parked group may take to elect a leader after it receives a command.
pub(super) const WAKE_TIMEOUT: Duration = Duration::from_secs(2);

/// The reply to a command, and the time that it spent waiting for data.
pub struct CommandOutcome {
    pub reply: MachineReply,
    /// How long a receive waited for data. It is zero for other commands.
    pub waited: Duration,
}

impl CommandOutcome {
    /// The outcome of a command that did not wait.
    pub fn immediate(reply: MachineReply) -> CommandOutcome {
        let waited = Duration::ZERO;
        CommandOutcome { reply, waited }
    }

    /// Adds the time that the receive had already waited.
    pub(super) fn plus_waited(self, before: Duration) -> CommandOutcome {
        let waited = self.waited + before;
        CommandOutcome { waited, ..self }
    }
}

/// The name under which a node itself takes service calls.
pub const NODE: &str = "node";

/// Receives the calls that other nodes make to this node's services, or to the node itself.
pub trait CallReceiver: Send + Sync {
    /// Returns the answer, or `None` if no service took the call.
    fn answer(
        &self,
        group: GroupId,
        call: pb::ServiceCall,
    ) -> BoxFuture<'_, Option<pb::ServiceMessage>>;
}

/// Executes commands on the groups that this node leads. Clones share all state.
#[derive(Clone)]
pub struct LocalExecutor {
    pub(super) groups: Arc<Groups>,
    pub(super) peers: Arc<Peers>,
    pub(super) polls: Arc<LongPolls>,
    pub(super) admission: Arc<Admission>,
    pub(super) accounts: Arc<AccountLimiter>,
    pub(super) kinds: Arc<KindHandlers>,
    /// Set once this node belongs to a cluster.
    pub(super) catalog: Arc<OnceLock<Arc<CatalogView>>>,
    /// Set once the services have started.
    pub(super) services: Arc<OnceLock<Weak<dyn CallReceiver>>>,
    /// Takes the calls to [`NODE`], even while this node has no catalog and no services.
    node: Arc<OnceLock<Weak<dyn CallReceiver>>>,
}

impl LocalExecutor {
    /// Creates an executor. It takes commands at once, even before the node has joined a cluster.
    pub fn new(
        groups: Arc<Groups>,
        peers: Arc<Peers>,
        polls: Arc<LongPolls>,
        admission: Arc<Admission>,
        accounts: Arc<AccountLimiter>,
        kinds: KindHandlers,
    ) -> Arc<LocalExecutor> {
        Arc::new(LocalExecutor {
            groups,
            peers,
            polls,
            admission,
            accounts,
            kinds: Arc::new(kinds),
            catalog: Arc::default(),
            services: Arc::default(),
            node: Arc::default(),
        })
    }

    /// Sets the receiver of calls to [`NODE`]. Only the first call counts.
    pub fn set_node(&self, node: Weak<dyn CallReceiver>) {
        let _ = self.node.set(node);
    }

    /// Starts a command and returns a future of its reply. A plain proposal to an open group is
    /// queued before this returns, so such commands keep the order of the calls. `receive` is set
    /// for a command that may wait for data, and holds the longest wait.
    pub fn execute(
        &self,
        id: GroupId,
        command: Bytes,
        receive: Option<Duration>,
    ) -> impl Future<Output = Result<CommandOutcome, ProposeError>> + Send + use<> {
        // Every other future is boxed, so the plain proposal needs no box and its future stays
        // small.
        if let Some(wait) = receive {
            let handler = self.kinds.of_receive(self.kind(id));
            return Either::Left(handler.receive(self, id, command, wait));
        }
        let Some(group) = self.groups.get(id) else {
            if self.groups.is_parked(id) {
                return Either::Left(self.wake_and_execute(id, command, None));
            }
            return Either::Left(failed(self.closed_error(id)));
        };
        group.note_use();
        let admit = |()| self.admission.admit(&self.accounts, &group, &command);
        if let Err(error) = self.check_leads(&group).and_then(admit) {
            return Either::Left(failed(error));
        }
        match self.kinds.of(group.kind()).intercept(&group, &command) {
            Some(execution) => Either::Left(execution),
            None => Either::Right(group.propose(command).map_ok(CommandOutcome::immediate)),
        }
    }

    /// Fails unless this node leads the group. The error names the leader, if that is known.
    pub(super) fn check_leads(&self, group: &Group) -> Result<(), ProposeError> {
        let leadership = group.leadership();
        if leadership.leads {
            return Ok(());
        }
        Err(ProposeError::NotLeader(
            leadership.leader.filter(|node| *node != self.groups.node_id()),
        ))
    }

    /// The error for a command to a group that is neither open nor parked here.
    pub(super) fn closed_error(&self, id: GroupId) -> ProposeError {
        match self.groups.quarantine_of(id) {
            Some(_) => ProposeError::Quarantined,
            None => ProposeError::Stopped,
        }
    }

    /// Returns a group's kind, from its open replica or else from the catalog.
    pub(super) fn kind(&self, id: GroupId) -> Option<MachineKind> {
        match self.groups.get(id) {
            Some(group) => Some(group.kind()),
            None => self.catalog.get()?.read(|c| c.group(id).map(MachineKind::of_group)),
        }
    }

    /// Returns a group's replica. A parked one is woken, if the node and the account have room.
    pub async fn open(&self, id: GroupId) -> Result<Arc<Group>, ProposeError> {
        if let Some(group) = self.groups.get(id) {
            return Ok(group);
        }
        self.wake_replica(id).await
    }

    async fn wake_replica(&self, id: GroupId) -> Result<Arc<Group>, ProposeError> {
        if self.groups.is_parked(id) && !self.accounts.may_open(id) {
            return Err(ProposeError::Busy);
        }
        let group = self.groups.wake(id).await.ok_or(ProposeError::Stopped)?;
        group.lead_or_follow(WAKE_TIMEOUT).await?;
        Ok(group)
    }

    /// Returns the command that gives a group the catalog's settings, if they are newer than its
    /// own.
    pub fn newer_settings(&self, group: &Group) -> Option<Bytes> {
        let catalog = self.catalog.get()?;
        let key = catalog.read(|c| c.group(group.id())?.resource.clone())?;
        group.replica().read(|machine| catalog.newer_settings(&key, machine))
    }

    /// Wakes a parked group, waits until it has a leader, and then executes the command.
    pub(super) fn wake_and_execute(
        &self,
        id: GroupId,
        command: Bytes,
        receive: Option<Duration>,
    ) -> Execution {
        let local = self.clone();
        async move {
            local.wake_replica(id).await?;
            local.execute(id, command, receive).await
        }
        .boxed()
    }

    /// Hands a call to a service, if this node leads the group. A call that names the catalog's
    /// group is meant for this node, whichever node leads the catalog.
    pub fn service_call(
        &self,
        group: GroupId,
        call: pb::ServiceCall,
    ) -> BoxFuture<'static, pb::ServiceReply> {
        let leadership = self.groups.get(group).map(|group| group.leadership());
        let callee = if call.service == NODE { &self.node } else { &self.services };
        let services = callee.get().and_then(Weak::upgrade);
        let is_for_this_node =
            group == GroupId::CATALOG || leadership.is_some_and(|known| known.leads);
        Box::pin(async move {
            let message = match services.filter(|_| is_for_this_node) {
                Some(services) => services.answer(group, call).await,
                None => None,
            };
            let leader = leadership.and_then(|known| known.leader).map_or(0, |node| node.0);
            pb::ServiceReply { message, leader }
        })
    }

    /// Executes a command that another node forwarded. It is never forwarded again: if this node
    /// does not lead, the reply says which node does.
    pub fn execute_forwarded(
        &self,
        group: GroupId,
        command: pb::Command,
    ) -> BoxFuture<'static, pb::CommandReply> {
        let is_here = self.groups.get(group).is_some() || self.groups.is_parked(group);
        if !is_here && self.groups.quarantine_of(group).is_none() {
            let gone = pb::ProposeError {
                reason: pb::propose_error::Reason::NoSuchGroup.into(),
                leader: 0,
            };
            return std::future::ready(reply_of(command_reply::Reply::Error(gone))).boxed();
        }
        let wait = command.receive.then(|| Duration::from_millis(command.wait_ms));
        let done = self.execute(group, command.command, wait);
        async move {
            let done = done.await;
            let waited_us = done.as_ref().map_or(0, |done| done.waited.as_micros());
            let reply = reply_of(match done.map(|done| done.reply) {
                Ok(MachineReply::Answer(answer)) => {
                    command_reply::Reply::Answer(answer.into_bytes())
                }
                // The proposer has already completed any pending reply.
                Ok(MachineReply::Unintelligible | MachineReply::Pending(_)) => {
                    command_reply::Reply::Error(pb::ProposeError {
                        reason: pb::propose_error::Reason::Unintelligible.into(),
                        leader: 0,
                    })
                }
                Err(error) => command_reply::Reply::Error(propose_error_to(&error)),
            });
            pb::CommandReply { waited_us: u64::try_from(waited_us).unwrap_or(u64::MAX), ..reply }
        }
        .boxed()
    }
}

fn reply_of(reply: command_reply::Reply) -> pb::CommandReply {
    pb::CommandReply { reply: Some(reply), waited_us: 0 }
}
