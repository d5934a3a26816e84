//! One replica of one Raft group: its life from the first entry until it closes.
//!
//! This is the only folder that knows openraft. Outside it, a group is what [`Group`] offers.
//!
//! 1. **It opens** (`open`), from its checkpoint and its log. All first members of a new group
//!    begin their logs with the same entry, which names them (`initial_members.rs`). A replica that
//!    joins later, or lost its checkpoint, first fetches the state from another replica.
//! 2. **The members elect a leader.** openraft does that. The leader holds a lease while a majority
//!    keeps answering it (`acks.rs`). During the lease it may read its own state (`leadership.rs`).
//!    After a restart, a replica keeps what it promised its last leader (`promise.rs`). While the
//!    group is quiet, heartbeats between nodes stand for its own (`follow.rs`).
//! 3. **The leader proposes.** Commands that wait become one log entry (`proposer`). The entry goes
//!    to the write-ahead log (`log`) and to the followers (`network`), which answer in `rpc.rs`.
//! 4. **Every replica applies** an entry once a majority has it on disk (`state_machine`). The
//!    state is in `replica`. The leader then answers the callers. `read_index.rs` says how far a
//!    replica must have applied to read the latest state.
//! 5. **Checkpoints keep the log short.** `space.rs` decides when to write one, and purges the
//!    entries that it covers. `state_machine/checkpoint.rs` writes it.
//! 6. **A follower that needs purged entries gets a snapshot** (`snapshot`): the leader's live
//!    state, in chunks.
//! 7. **The group moves** by changes of its members (`members.rs`). A new replica learns first and
//!    votes later. The old one leaves at the end.
//! 8. **The replica closes** ([`Group::shutdown`]). What it acknowledged is on disk. It may also
//!    stop by itself; `fault.rs` says whether that concerns this group alone or the whole node.
//!
//! Three things can go wrong on the way. The group may lose its majority for good: then it goes on
//! in a new epoch (`epoch.rs`). A follower may lose entries that it acknowledged (`reverted.rs`).
//! The states of two replicas may differ: comparing them shows that (`verify`). A node may
//! also run short of disk or memory (`room.rs`).

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64};
use std::time::Duration;

use bytes::Bytes;
use openraft::RaftMetrics;
use openraft::type_config::alias::WatchReceiverOf;
use parking_lot::Mutex;
use tokio::sync::{Notify, watch};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use crate::machine::FromFiles;
use crate::machine::Reply;
use crate::machine::{Machine, MachineKind};
use crate::support::Pledge;
use crate::types::{GroupId, NodeId};
use crate::wal::GroupLog;

mod acks;
mod catch_up;
mod changes;
pub mod entry;
pub mod epoch;
mod fault;
mod follow;
mod followers;
mod footprint;
mod initial_members;
mod laggards;
mod leadership;
pub mod log;
mod members;
mod memory;
mod network;
mod open;
mod pace;
mod park;
mod progress;
mod promise;
mod propose_error;
mod proposer;
mod read_index;
mod replica;
mod reverted;
mod room;
mod rpc;
pub mod runtime;
mod shortages;
mod snapshot;
mod space;
mod state_machine;
mod stir;
pub mod types;
mod unwritten;
mod updated;
mod verify;
mod wakes;
mod wire;

use acks::Acks;
pub use fault::Fault;
pub(crate) use follow::Role;
pub use followers::Follower;
pub use initial_members::{InitialMembers, Origin};
pub use leadership::Leadership;
pub(crate) use memory::{Accountant, Memory};
pub(crate) use open::{Closed, GroupDeps, open};
pub use open::{OpenError, Timing};
pub use park::LastEntry;
pub(crate) use park::last_parked;
pub use progress::Progress;
pub use propose_error::{ProposeError, propose_error_to};
pub(crate) use proposer::InFlight;
pub use proposer::{COMMAND_BYTES_MAX, Load, Proposals};
pub use replica::Replica;
use reverted::Repair;
pub(crate) use reverted::Reversions;
pub use room::Growth;
use room::Room;
pub use shortages::{Shortage, Shortages};
pub(crate) use snapshot::Fetches;
pub(crate) use space::Pressure;
use state_machine::StateMachine;
use stir::Stir;
pub(crate) use stir::Stirred;
use types::TypeConfig;
pub(crate) use updated::{Unseen, Updated};
pub use verify::{Pass, Verification};
pub(crate) use wakes::{Ear, Wakes, Woken};

type RaftHandle = openraft::Raft<TypeConfig, StateMachine>;
/// What openraft tells of itself.
type Metrics = WatchReceiverOf<TypeConfig, RaftMetrics<TypeConfig>>;

/// What a leader puts before the next batch, in order: see [`crate::groups::Groups::open`].
pub type Prelude = dyn Fn(&Machine) -> Vec<Bytes> + Send + Sync;

/// This node's replica of one group.
pub struct Group {
    id: GroupId,
    kind: MachineKind,
    me: NodeId,
    lease: Duration,
    acks: Arc<Acks>,
    repair: Arc<Repair>,
    room: Arc<Room>,
    /// Until when, by uptime, it keeps what it promised before it was opened.
    promised_until: Option<Duration>,
    pledge: Arc<Pledge>,
    /// When it heard of a leader or elected one, or was opened, in milliseconds of uptime.
    heard_ms: AtomicU64,
    /// Whether a leader was heard since it was opened.
    has_heard: AtomicBool,
    /// Notified when `has_heard` is set.
    first_heard: Notify,
    /// Whether it has campaigned, or was asked for its vote, since it was opened.
    has_had_election: AtomicBool,
    /// Its members are closing their replicas. A heartbeat would open them again.
    is_parking: AtomicBool,
    /// The term that it had voted in when it was opened.
    opened_term: u64,
    /// The last term in which this node set out to give its leadership away.
    given_up: Arc<AtomicU64>,
    /// Since when followers have lacked the commit index of the last entry.
    untold: network::Untold,
    /// When a client used the group here, in milliseconds of uptime.
    used_ms: AtomicU64,
    /// When it last asked somebody to take it.
    handed_over: Mutex<Option<Instant>>,
    stir: Arc<Stir>,
    raft: RaftHandle,
    /// Borrowed from here: to ask for a receiver each time costs more than to read it.
    metrics: Metrics,
    replica: Arc<Replica>,
    log: GroupLog,
    proposer: proposer::Proposer,
    deps: GroupDeps,
    /// This replica is about to end.
    closing: CancellationToken,
    /// The latest epoch that another replica has spoken in, if that is later than this one's.
    superseded: watch::Sender<u64>,
    /// The epoch of what its log had when it was opened, if it had anything.
    opened_in: Option<u64>,
}

impl Group {
    /// Its number.
    pub fn id(&self) -> GroupId {
        self.id
    }

    /// The node of this replica.
    pub fn me(&self) -> NodeId {
        self.me
    }

    /// Its kind.
    pub fn kind(&self) -> MachineKind {
        self.kind
    }

    /// This node's copy of the state.
    pub fn replica(&self) -> &Arc<Replica> {
        &self.replica
    }

    /// Queues a command now; the future gives its reply when it is applied here, after it became
    /// durable on a majority.
    pub fn propose(
        &self,
        command: Bytes,
    ) -> impl Future<Output = Result<Reply, ProposeError>> + Send + use<> {
        self.proposer.propose(command)
    }

    /// How much this replica's log has had to take in as a leader's.
    pub fn load(&self) -> Load {
        self.proposer.load()
    }

    /// Whether a command was proposed here that has no reply yet, though its caller may have left.
    /// What is proposed after it sees its effect; the state may not show it yet.
    pub fn has_unanswered(&self) -> bool {
        self.proposer.has_unanswered()
    }

    /// Commands that wait here for a batch.
    pub fn waiting(&self) -> usize {
        self.proposer.waiting()
    }

    /// Reads what messages of the state lack from this replica's files.
    ///
    /// # Errors
    /// [`ProposeError::Stopped`] if it cannot be read: then the replica stops. [`ProposeError::Busy`] if
    /// nothing can read now.
    pub async fn read_payloads<F: FromFiles>(&self, found: F) -> Result<F::Output, ProposeError> {
        if found.has_all() {
            return found.read().map_err(|_| ProposeError::Stopped);
        }
        let io = &self.deps.env.io;
        self.replica.read_files(io, move || found.read()).await
    }

    /// How the comparison of this replica's state with its leader's stands.
    pub fn verification(&self) -> Verification {
        self.replica.ledger().shown()
    }

    /// The same, once it is like this.
    pub async fn verification_once(&self, is_so: impl Fn(&Verification) -> bool) -> Verification {
        self.replica.ledger().shown_once(is_so).await
    }

    /// Drops the state in memory of a replica that has been shut down. Who still reads finds an
    /// empty machine.
    pub(crate) fn drop_state(&self) {
        state_machine::discard(&self.deps.env.io, self.replica.take_machine());
    }

    /// Ends the replica's tasks.
    pub async fn shutdown(&self) {
        self.closing.cancel();
        self.repair.close();
        if let Err(error) = self.raft.shutdown().await {
            tracing::warn!(group = %self.id, %error, "the replica's task had failed");
        }
    }
}

impl Drop for Group {
    /// openraft ends with its last handle, and its connections have one, too.
    fn drop(&mut self) {
        self.repair.close();
    }
}
