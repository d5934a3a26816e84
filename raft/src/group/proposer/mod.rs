//! The queue in front of a group's log, which batches commands into log entries.
//!
//! Each entry costs a round trip and a sync on a majority, so batching determines the throughput.
//! An idle group proposes a command at once. Commands that arrive while a batch is in flight wait
//! for the next one. Only a group with many callers waits longer (`linger.rs`). This file has the
//! bounded queue and its counters, and `gather.rs` has the task that drains it.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};

use bytes::Bytes;
use tokio::sync::{mpsc, oneshot};

use super::backpressure::Backpressure;
use super::network::ThriftyReplication;
use super::replica::LocalReplica;
use super::{BatchPrelude, GroupDeps, ProposeError, RaftHandle};
use crate::env::Env;
use crate::machine::{MachineReply, PendingReply};

mod gather;
mod linger;

pub(super) use gather::{append, with_lease};
use linger::Linger;

/// The limit on waiting commands. Further ones are rejected as busy.
const QUEUE_COMMANDS_MAX: usize = 4096;

/// The size limit on a command. It leaves a quarter of a peer message for the commands and entries
/// that travel with it. A leader could never replicate an entry that exceeds a message, nor any
/// later entry.
pub const COMMAND_BYTES_MAX: usize = crate::peers::MESSAGE_BYTES_MAX / 4 * 3;

/// Counts a group's batches. Many full ones mean that its log is the bottleneck.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ProposerLoad {
    /// The number of batches since the replica opened.
    pub batches: u64,
    /// Batches that had no room for all waiting commands.
    pub full: u64,
}

impl ProposerLoad {
    /// Returns the load since an earlier sample. If the counters have restarted since, returns all
    /// of it.
    pub fn since(&self, earlier: &ProposerLoad) -> ProposerLoad {
        let batches = self.batches.checked_sub(earlier.batches);
        let full = self.full.checked_sub(earlier.full);
        let since = batches.zip(full).map(|(batches, full)| ProposerLoad { batches, full });
        since.unwrap_or(*self)
    }
}

/// The queue in front of a group's log.
#[derive(Clone)]
pub(super) struct Proposer {
    queue: mpsc::Sender<Proposal>,
    meter: Arc<ProposerCounters>,
    node_counters: NodeBatchCounters,
}

#[derive(Default)]
struct ProposerCounters {
    batches: AtomicU64,
    full: AtomicU64,
    unanswered: AtomicUsize,
    linger: Linger,
}

struct Proposal {
    command: Bytes,
    reply_to: ReplyTo,
}

impl Proposer {
    pub(super) fn start(
        raft: RaftHandle,
        backpressure: &Arc<Backpressure>,
        deps: &GroupDeps,
        prelude: Option<Arc<BatchPrelude>>,
        thrifty: ThriftyReplication,
    ) -> Proposer {
        let (queue, proposals) = mpsc::channel(QUEUE_COMMANDS_MAX);
        let meter = Arc::<ProposerCounters>::default();
        let batcher = Batcher {
            raft,
            replica: backpressure.replica.clone(),
            backpressure: backpressure.clone(),
            env: deps.env.clone(),
            prelude,
            meter: meter.clone(),
            node_counters: deps.in_flight.clone(),
            thrifty,
        };
        tokio::spawn(batcher.run(proposals));
        Proposer { queue, meter, node_counters: deps.in_flight.clone() }
    }

    /// Returns the counts since the replica opened.
    pub(super) fn load(&self) -> ProposerLoad {
        ProposerLoad {
            batches: self.meter.batches.load(Ordering::Relaxed),
            full: self.meter.full.load(Ordering::Relaxed),
        }
    }

    /// The number of commands that wait for a batch.
    pub(super) fn waiting(&self) -> usize {
        self.queue.max_capacity() - self.queue.capacity()
    }

    /// Whether any queued command still waits for its reply, even if its caller has given up.
    pub(super) fn has_unanswered(&self) -> bool {
        self.meter.unanswered.load(Ordering::Acquire) > 0
    }

    /// Queues a command at once, and returns a future of its reply.
    pub(super) fn propose(
        &self,
        command: Bytes,
    ) -> impl Future<Output = Result<MachineReply, ProposeError>> + Send + use<> {
        let (sender, reply) = oneshot::channel();
        let reply_to = ReplyTo::new(sender, self.meter.clone());
        let queued = self.enqueue(Proposal { command, reply_to });
        self.meter.linger.note_queued(self.waiting());
        async move {
            queued?;
            reply.await.unwrap_or(Err(ProposeError::Stopped))
        }
    }

    fn enqueue(&self, proposal: Proposal) -> Result<(), ProposeError> {
        if proposal.command.len() > COMMAND_BYTES_MAX {
            return Err(ProposeError::TooLarge);
        }
        self.queue.try_send(proposal).map_err(|error| match error {
            mpsc::error::TrySendError::Full(_) => {
                self.node_counters.reject();
                ProposeError::Busy
            }
            mpsc::error::TrySendError::Closed(_) => ProposeError::Stopped,
        })
    }
}

struct Batcher {
    raft: RaftHandle,
    replica: Arc<LocalReplica>,
    backpressure: Arc<Backpressure>,
    env: Env,
    prelude: Option<Arc<BatchPrelude>>,
    meter: Arc<ProposerCounters>,
    node_counters: NodeBatchCounters,
    thrifty: ThriftyReplication,
}

/// The channel to a command's caller. The command counts as unanswered until this is dropped.
struct ReplyTo {
    sender: Option<oneshot::Sender<Result<MachineReply, ProposeError>>>,
    meter: Arc<ProposerCounters>,
}

impl ReplyTo {
    fn new(
        sender: oneshot::Sender<Result<MachineReply, ProposeError>>,
        meter: Arc<ProposerCounters>,
    ) -> ReplyTo {
        meter.unanswered.fetch_add(1, Ordering::AcqRel);
        ReplyTo { sender: Some(sender), meter }
    }

    /// Whether the caller has left.
    fn is_closed(&self) -> bool {
        self.sender.as_ref().is_none_or(oneshot::Sender::is_closed)
    }

    /// Sends the reply, if the caller is still waiting.
    fn send(mut self, reply: Result<MachineReply, ProposeError>) {
        if let Some(sender) = self.sender.take() {
            let _ = sender.send(reply);
        }
    }
}

impl Drop for ReplyTo {
    fn drop(&mut self) {
        self.meter.unanswered.fetch_sub(1, Ordering::AcqRel);
    }
}

type BatchCallers = Vec<ReplyTo>;

/// Replies that still need data from files, and their callers.
type PendingReplies = Vec<(ReplyTo, Box<dyn PendingReply>)>;

/// Counts the batches of all groups of a node.
#[derive(Clone, Default)]
pub(crate) struct NodeBatchCounters(Arc<NodeTotals>);

#[derive(Default)]
struct NodeTotals {
    in_flight: AtomicUsize,
    batches: AtomicU64,
    commands: AtomicU64,
    rejected: AtomicU64,
}

/// The totals of all groups' proposals since the node started, for metrics.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ProposalStats {
    /// The batches that are proposed but not applied yet.
    pub in_flight: usize,
    /// All batches that were proposed.
    pub batches: u64,
    /// The commands in those batches.
    pub commands: u64,
    /// Commands that were rejected because too many waited.
    pub rejected: u64,
}

impl NodeBatchCounters {
    fn count(&self) -> usize {
        self.0.in_flight.load(Ordering::Relaxed)
    }

    /// Counts a batch as in flight until the guard is dropped.
    fn begin(&self, commands: usize) -> InFlightGuard {
        self.0.in_flight.fetch_add(1, Ordering::Relaxed);
        self.0.batches.fetch_add(1, Ordering::Relaxed);
        self.0.commands.fetch_add(commands as u64, Ordering::Relaxed);
        InFlightGuard(self.0.clone())
    }

    fn reject(&self) {
        self.0.rejected.fetch_add(1, Ordering::Relaxed);
    }

    /// The totals, for metrics.
    pub(crate) fn proposals(&self) -> ProposalStats {
        ProposalStats {
            in_flight: self.count(),
            batches: self.0.batches.load(Ordering::Relaxed),
            commands: self.0.commands.load(Ordering::Relaxed),
            rejected: self.0.rejected.load(Ordering::Relaxed),
        }
    }
}

struct InFlightGuard(Arc<NodeTotals>);

impl Drop for InFlightGuard {
    fn drop(&mut self) {
        self.0.in_flight.fetch_sub(1, Ordering::Relaxed);
    }
}
