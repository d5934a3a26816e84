//! Brings a command to the leader of its group, wherever that is, and its reply back. The one
//! place that retries: changes of leadership and broken connections are its business until the
//! request's deadline. That is safe because every command carries an invocation, under which the
//! machine answers a repetition with the first reply.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use parking_lot::Mutex;
use raft::groups::Groups;
use raft::machine::Reply;
use raft::peers::Peers;
use raft::types::{GroupId, NodeId};
use tokio::sync::{Semaphore, SemaphorePermit};
use tokio::time::Instant;

use super::catalog::CatalogView;
use super::local::Local;
use crate::config::Limits;

mod attempt;
mod counts;
mod outages;
mod target;

use attempt::Attempt;
use outages::Outages;
use target::Broken;

/// How long a node is trusted to answer a command, beyond the time a receive may wait. Then the
/// command is sent again, to whoever leads by then.
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(2);
/// Pause before the first retry while a group has no leader. It doubles up to `DOUBLED_MAX` times,
/// so that retries leave the node time for elections.
const RETRY_PAUSE: Duration = Duration::from_millis(20);
const DOUBLED_MAX: u32 = 3;

/// Why a command has no reply.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RouteError {
    /// No leader could be reached in time. The command may or may not have taken effect.
    #[error("no leader of {0} responded in time")]
    Unavailable(GroupId),
    /// The group has too much to do. The command was not taken.
    #[error("{0} is overloaded")]
    Busy(GroupId),
    /// So many of the group's replicas are quarantined that it has no majority. An operator has to
    /// act.
    #[error("{0} is quarantined on a majority of its replicas")]
    Quarantined(GroupId),
    /// The group was deleted. The command may have taken effect before.
    #[error("{0} no longer exists")]
    NoSuchGroup(GroupId),
    /// The command exceeds [`raft::group::COMMAND_BYTES_MAX`]. It was not taken.
    #[error("the command is too large for the log of {0}")]
    TooLarge(GroupId),
}

/// A command on its way.
#[derive(Clone, Debug)]
pub struct Command {
    /// The group.
    pub group: GroupId,
    /// Nodes that have a replica, in case this one has none.
    pub replicas: Arc<[NodeId]>,
    /// The encoded command.
    pub bytes: Bytes,
    /// Set for a receive: how long it may wait for a message.
    pub receive: Option<Duration>,
}

/// Routes commands.
pub struct Router {
    groups: Arc<Groups>,
    peers: Arc<Peers>,
    local: Arc<Local>,
    patience: Duration,
    /// Commands that may wait for the leader of a partition that has none.
    leaderless: Semaphore,
    /// Groups that had no leader when they were asked last.
    outages: Outages,
    /// Last known leaders of groups that have no replica here.
    hints: Mutex<BTreeMap<GroupId, NodeId>>,
}

impl Router {
    /// A router over this node's replicas and its peers.
    pub fn new(
        groups: Arc<Groups>,
        peers: Arc<Peers>,
        local: Arc<Local>,
        limits: &Limits,
    ) -> Arc<Router> {
        Arc::new(Router {
            groups,
            peers,
            local,
            patience: limits.patience,
            leaderless: Semaphore::new(limits.requests / 2),
            outages: Outages::default(),
            hints: Mutex::default(),
        })
    }

    /// Lets the router know what exists.
    pub fn set_catalog(&self, catalog: Arc<CatalogView>) {
        // There is only one catalog: a second call changes nothing.
        let _ = self.local.catalog.set(catalog);
    }

    /// Gets `command` done.
    ///
    /// # Errors
    /// See [`RouteError`].
    pub async fn command(&self, command: Command) -> Result<Reply, RouteError> {
        let mut waited = Duration::ZERO;
        self.command_waiting(command, &mut waited).await
    }

    /// The same; adds to `waited` the time in which a receive waited for a message. If its leader
    /// is lost meanwhile, nobody knows how much that was, and all counts as such: what the loss
    /// costs is the time until the next attempt.
    ///
    /// # Errors
    /// See [`RouteError`].
    pub(crate) async fn command_waiting(
        &self,
        command: Command,
        waited: &mut Duration,
    ) -> Result<Reply, RouteError> {
        let begun = Instant::now();
        let wait = command.receive.unwrap_or_default();
        let deadline = begun + wait + self.outages.patience(command.group, self.patience);
        let mut hint = None;
        let mut broken = Broken {
            me: self.peers.me(),
            replicas: &command.replicas,
            nodes: BTreeSet::new(),
            next: 0,
        };
        if self.groups.quarantine_of(command.group).is_some()
            && broken.has_majority(self.peers.me())
        {
            return Err(RouteError::Quarantined(command.group));
        }
        let mut place = None;
        for attempt in 0_u32.. {
            let turn = attempt as usize;
            let target = broken.choose(self.target(&command, hint, turn), turn);
            let attempted = Instant::now();
            let outcome = match target {
                Some(node) => {
                    let left = wait.saturating_sub(begun.elapsed());
                    self.attempt(node, &command, left, deadline).await
                }
                None => Attempt::Again(None),
            };
            match outcome {
                Attempt::Done(done) => {
                    self.outages.end(command.group);
                    *waited += done.waited.min(attempted.elapsed());
                    return Ok(done.reply);
                }
                Attempt::Failed(error) => {
                    if matches!(error, RouteError::Unavailable(_)) {
                        self.outages.go_on(command.group, begun + wait);
                    }
                    return Err(error);
                }
                Attempt::Quarantined if target.is_some_and(|node| broken.has_majority(node)) => {
                    return Err(RouteError::Quarantined(command.group));
                }
                again @ (Attempt::Again(_) | Attempt::Quarantined) => {
                    let leader = match again {
                        Attempt::Again(leader) => leader,
                        _ => None,
                    };
                    if !wait.is_zero() {
                        *waited += attempted.elapsed();
                    }
                    hint = leader.filter(|l| Some(*l) != target);
                    if hint.is_none() {
                        self.wait_for_any(&command, attempt, attempted, &mut place)
                            .await?;
                    }
                    if Instant::now() >= deadline {
                        return Err(RouteError::Unavailable(command.group));
                    }
                }
            }
        }
        Err(RouteError::Unavailable(command.group))
    }

    /// Waits a moment, because nobody is known to lead the command's group. `place` is the place
    /// that it has among the commands that wait for a leader.
    async fn wait_for_any<'a>(
        &'a self,
        command: &Command,
        attempt: u32,
        attempted: Instant,
        place: &mut Option<SemaphorePermit<'a>>,
    ) -> Result<(), RouteError> {
        self.hints.lock().remove(&command.group);
        if self.was_deleted(command.group) {
            return Err(RouteError::NoSuchGroup(command.group));
        }
        self.outages.go_on(command.group, attempted);
        // A queue without a leader must not take all the requests that a node works on. Receives
        // have a bound of their own, and what the node does by itself is about the catalog.
        let counts = command.receive.is_none() && command.group != GroupId::CATALOG;
        if counts && place.is_none() {
            let free = self.leaderless.try_acquire();
            *place = Some(free.map_err(|_| RouteError::Unavailable(command.group))?);
        }
        self.pause(command, RETRY_PAUSE * 2_u32.pow(attempt.min(DOUBLED_MAX)))
            .await;
        Ok(())
    }

    /// Whether a group may have a leader: this node knows of one, or has no replica that would.
    pub fn may_be_led(&self, group: GroupId) -> bool {
        let here = self.groups.get(group);
        here.is_none_or(|group| group.leadership().leader.is_some() || !group.votes())
    }

    /// Whether this node knows that the group was deleted. It may be, and not known here yet.
    fn was_deleted(&self, group: GroupId) -> bool {
        self.local
            .catalog
            .get()
            .is_some_and(|c| c.read(|c| c.was_deleted(group)))
    }

    /// Waits for a reason to try again: another leader, or some time.
    async fn pause(&self, command: &Command, pause: Duration) {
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
}
