//! This node's copy of a group's state: the state machine behind a lock.
//!
//! openraft applies entries to it, while any task may read it without going through openraft. Every
//! read and update catches panics, so a bug in one machine stops only this replica (`quarantine`).
//! The type also tracks the replica's checkpoints and outgoing snapshots, and the reason why it
//! stopped.

use std::sync::atomic::{AtomicBool, AtomicU32, AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use parking_lot::{Mutex, MutexGuard, RwLock};
use tokio::sync::{Semaphore, watch};
use tokio::time::Instant;

use super::changes::UnwrittenChanges;
use super::clock_skew::SkewedClock;
use super::snapshot::SnapshotSenders;
use super::types::{LogId, SnapshotMeta, StoredMembership};
use super::updated::UpdateFlag;
use super::verify::SLICES_MAX;
use super::verify::ledger::VerificationLedger;
use crate::env::{Backoff, IoPool};
use crate::group::ProposeError;
use crate::machine::{Machine, MachineKind};
use crate::quarantine::{QuarantineCause, ReplicaFailure, catch_panic};
use crate::store::{CheckpointError, read_repaired};

/// The backoff after checkpoints that failed for lack of space.
const NO_SPACE: Backoff = Backoff::new(Duration::from_secs(10), Duration::from_secs(160));

/// The state of one replica, shared between openraft and the tasks that read it.
pub struct LocalReplica {
    state: RwLock<LocalState>,
    applied: watch::Sender<u64>,
    /// The number of applied entries when the replica opened.
    opened_with: u64,
    checkpointed: AtomicU64,
    running_checkpoints: AtomicUsize,
    /// The end of the pause after a checkpoint found no space, and the machine's size at that time.
    no_space_until: Mutex<Option<(Instant, u64)>>,
    no_space_failures: AtomicU32,
    lacks_good_copy: AtomicBool,
    /// Whether this node was a follower when it last started a checkpoint.
    follows: AtomicBool,
    unwritten: Mutex<UnwrittenChanges>,
    has_ended: AtomicBool,
    broken: OnceLock<ReplicaFailure>,
    updated: OnceLock<Arc<UpdateFlag>>,
    skewed_clock: SkewedClock,
    senders: SnapshotSenders,
    ledger: VerificationLedger,
    slices: Arc<Semaphore>,
}

pub(super) struct LocalState {
    pub(super) machine: Machine,
    pub(super) applied: Option<LogId>,
    pub(super) membership: StoredMembership,
}

impl LocalState {
    pub(super) fn meta(&self) -> SnapshotMeta {
        SnapshotMeta { last_log_id: self.applied, last_membership: self.membership.clone() }
    }
}

impl LocalReplica {
    /// A replica that has applied nothing.
    pub(super) fn empty(kind: MachineKind) -> LocalReplica {
        LocalReplica::with(Machine::new(kind), SnapshotMeta::default())
    }

    /// A replica with the state of a checkpoint.
    pub(super) fn with(machine: Machine, meta: SnapshotMeta) -> LocalReplica {
        let applied = next_index(&meta.last_log_id);
        LocalReplica {
            state: RwLock::new(LocalState {
                machine,
                applied: meta.last_log_id,
                membership: meta.last_membership,
            }),
            applied: watch::Sender::new(applied),
            opened_with: applied,
            checkpointed: AtomicU64::new(applied),
            running_checkpoints: AtomicUsize::new(0),
            no_space_until: Mutex::new(None),
            no_space_failures: AtomicU32::new(0),
            lacks_good_copy: AtomicBool::new(false),
            follows: AtomicBool::new(false),
            unwritten: Mutex::default(),
            has_ended: AtomicBool::new(false),
            broken: OnceLock::new(),
            updated: OnceLock::new(),
            skewed_clock: SkewedClock::default(),
            senders: SnapshotSenders::default(),
            ledger: VerificationLedger::default(),
            slices: Arc::new(Semaphore::new(SLICES_MAX)),
        }
    }

    /// Reads the machine. `read` must be quick, because it blocks the next entry.
    ///
    /// If `read` panics, the replica stops. `read` is then called again on an empty machine, or on
    /// the unchanged machine in the case of the catalog.
    pub fn read<T>(&self, mut read: impl FnMut(&Machine) -> T) -> T {
        match catch_panic(|| read(&self.state.read().machine)) {
            Ok(value) => value,
            Err(panic) => {
                let index = self.view(|s| s.applied.map(|id| id.index));
                self.stop_with_fault(
                    QuarantineCause::Entry,
                    index,
                    &format!("reading the state panicked: {panic}"),
                );
                read(&self.state.read().machine)
            }
        }
    }

    /// Watches the number of applied entries.
    pub fn applied(&self) -> watch::Receiver<u64> {
        self.applied.subscribe()
    }

    /// How many entries were applied or installed since it was opened.
    pub(super) fn applied_since_open(&self) -> u64 {
        self.applied.borrow().saturating_sub(self.opened_with)
    }

    /// The snapshot transfers that this replica is sending.
    pub(super) fn senders(&self) -> &SnapshotSenders {
        &self.senders
    }

    /// The comparison of this state with the leader's.
    pub(super) fn ledger(&self) -> &VerificationLedger {
        &self.ledger
    }

    /// Limits the slices of this state that wait for their digest (`verify`).
    pub(super) fn slices(&self) -> &Arc<Semaphore> {
        &self.slices
    }

    pub(super) fn skewed_clock(&self) -> &SkewedClock {
        &self.skewed_clock
    }

    pub(super) fn view<T>(&self, read: impl FnOnce(&LocalState) -> T) -> T {
        read(&self.state.read())
    }

    /// Changes the state. `index` names the entry that is being applied, if any, for the report of
    /// a panic.
    ///
    /// # Errors
    /// If `change` panics, which stops the replica, or if the replica has stopped before.
    pub(super) fn update<T>(
        &self,
        index: Option<u64>,
        change: impl FnOnce(&mut LocalState) -> T,
    ) -> std::io::Result<T> {
        let changed = catch_panic(|| {
            let mut state = self.state.write();
            // This is checked under the lock, because a replica that stops replaces its machine.
            (!self.has_ended()).then(|| change(&mut state))
        });
        self.note_update();
        match changed {
            Ok(Some(changed)) => Ok(changed),
            Ok(None) => Err(std::io::Error::other("the replica has stopped")),
            Err(panic) => {
                let reason = format!("the state machine panicked: {panic}");
                self.stop_with_fault(QuarantineCause::Entry, index, &reason);
                Err(std::io::Error::other(reason))
            }
        }
    }

    /// Raises `flag` with each update from now on.
    pub(super) fn report_updates(&self, flag: Arc<UpdateFlag>) {
        self.updated.get_or_init(|| flag);
    }

    /// Tells the node's workers to check this replica.
    pub(crate) fn note_update(&self) {
        if let Some(flag) = self.updated.get() {
            flag.raise();
        }
    }

    /// Publishes the applied index. Call it after [`LocalReplica::update`], outside the lock.
    pub(super) fn publish_applied(&self) {
        let now = self.view(|s| next_index(&s.applied));
        self.applied.send_if_modified(|known| std::mem::replace(known, now) != now);
    }

    /// Whether the replica has stopped applying entries for good.
    pub(in crate::group) fn has_ended(&self) -> bool {
        self.has_ended.load(Ordering::Acquire)
    }

    /// Stops applying entries, and wakes all waiters.
    pub(in crate::group) fn end(&self) {
        self.has_ended.store(true, Ordering::Release);
        self.applied.send_modify(|_| {});
        self.note_update();
    }

    /// Reads this replica's files, and waits for the repair of any damage. If bytes with a valid
    /// checksum cannot be decoded, the replica stops and is later rebuilt from a snapshot.
    pub(in crate::group) async fn read_files<T: Send + 'static>(
        &self,
        io: &IoPool,
        read: impl Fn() -> std::io::Result<T> + Send + 'static,
    ) -> Result<T, ProposeError> {
        match read_repaired(io, read).await {
            Ok(read) => Ok(read),
            Err(CheckpointError::Unrepaired(_) | CheckpointError::Reading(_)) => {
                Err(ProposeError::Busy)
            }
            Err(CheckpointError::Unreadable(reason)) => {
                self.fail(&std::io::Error::other(reason));
                Err(ProposeError::Stopped)
            }
            // The read never started, so the files may be intact.
            Err(error) => {
                tracing::error!(%error, "cannot start a read of a replica's files");
                Err(ProposeError::Busy)
            }
        }
    }

    /// Records whether a failed repair has heard from all replicas, and none had a good copy.
    pub(crate) fn note_failed_repair(&self, lacks_good_copy: bool) {
        self.lacks_good_copy.store(lacks_good_copy, Ordering::Relaxed);
    }

    pub(in crate::group) fn lacks_good_copy(&self) -> bool {
        self.lacks_good_copy.load(Ordering::Relaxed)
    }

    /// Stops the replica because its files are unreadable.
    pub fn fail(&self, error: &std::io::Error) {
        let broken = ReplicaFailure {
            cause: QuarantineCause::Files,
            index: None,
            reason: format!("cannot read a message's payload: {error}"),
        };
        if self.broken.set(broken).is_ok() {
            tracing::error!(%error, "cannot read a message's payload");
            self.note_update();
        }
    }

    /// Stops the replica, so that it fetches its lost payloads when it opens again.
    pub(crate) fn close_for_repair(&self, reason: &str) {
        let broken = ReplicaFailure {
            cause: QuarantineCause::Damage,
            index: None,
            reason: reason.to_owned(),
        };
        if self.broken.set(broken).is_ok() {
            self.note_update();
        }
    }

    /// Stops the replica after its machine failed, possibly halfway through a change. A queue's
    /// state is dropped, and readers see an empty machine. The catalog's state stays, because an
    /// empty one would deny every queue; its node restarts instead.
    pub(in crate::group) fn stop_with_fault(
        &self,
        cause: QuarantineCause,
        index: Option<u64>,
        reason: &str,
    ) {
        let broken = ReplicaFailure { cause, index, reason: reason.to_owned() };
        if self.broken.set(broken).is_ok() {
            tracing::error!(index, reason, "a replica's state machine has failed");
        }
        let mut state = self.state.write();
        let kind = state.machine.kind();
        let dropped = (kind != MachineKind::Catalog)
            .then(|| std::mem::replace(&mut state.machine, Machine::new(kind)));
        self.has_ended.store(true, Ordering::Release);
        drop(state);
        drop(dropped);
        self.end();
    }

    /// Ends the replica and leaves an empty machine.
    pub(in crate::group) fn take_machine(&self) -> Machine {
        let mut state = self.state.write();
        // The flag is set under the lock, so that no entry is applied to the empty machine.
        self.has_ended.store(true, Ordering::Release);
        let kind = state.machine.kind();
        let machine = std::mem::replace(&mut state.machine, Machine::new(kind));
        drop(state);
        self.end();
        machine
    }

    /// The reason why this replica failed, if it did.
    pub(crate) fn broken(&self) -> Option<&ReplicaFailure> {
        self.broken.get()
    }

    /// The number of entries that a durable checkpoint covers.
    pub fn checkpointed(&self) -> u64 {
        self.checkpointed.load(Ordering::Relaxed)
    }

    /// Pauses checkpoints after the disk was full, because each attempt writes a lot.
    pub(in crate::group) fn pause_for_space(&self) {
        let times = self.no_space_failures.fetch_add(1, Ordering::Relaxed);
        let pause = NO_SPACE.pause(times);
        let bytes = self.read(Machine::stored_bytes);
        *self.no_space_until.lock() = Some((Instant::now() + pause, bytes));
    }

    /// The changes that were taken for a checkpoint but not written. Only the checkpoint's writer
    /// uses them.
    pub(in crate::group) fn unwritten(&self) -> MutexGuard<'_, UnwrittenChanges> {
        self.unwritten.lock()
    }

    /// Whether a checkpoint may be tried. The pause ends early once half of the data has gone.
    pub(in crate::group) fn may_have_space(&self) -> bool {
        let pause = *self.no_space_until.lock();
        pause.is_none_or(|(until, bytes)| {
            Instant::now() >= until || self.read(Machine::stored_bytes) < bytes / 2
        })
    }

    /// Records this node's role before a checkpoint, for `reads_payloads`.
    pub(in crate::group) fn note_role(&self, follows: bool) {
        self.follows.store(follows, Ordering::Relaxed);
    }

    /// Whether payloads are worth keeping in memory after a checkpoint. Clients read only from the
    /// leader.
    pub(in crate::group) fn reads_payloads(&self) -> bool {
        !self.follows.load(Ordering::Relaxed)
    }

    /// Whether a checkpoint is being written.
    pub(in crate::group) fn is_checkpointing(&self) -> bool {
        self.running_checkpoints.load(Ordering::Relaxed) > 0
    }

    /// Whether a durable checkpoint has everything in `state`. Call it under the state's lock.
    pub(in crate::group) fn is_checkpointed(&self, state: &LocalState) -> bool {
        !self.is_checkpointing() && next_index(&state.applied) == self.checkpointed()
    }

    pub(in crate::group) fn set_checkpointed(&self, meta: &SnapshotMeta) {
        *self.unwritten.lock() = UnwrittenChanges::Nothing;
        self.no_space_failures.store(0, Ordering::Relaxed);
        self.checkpointed.fetch_max(next_index(&meta.last_log_id), Ordering::Relaxed);
    }
}

fn next_index(last: &Option<LogId>) -> u64 {
    last.as_ref().map_or(0, |id| id.index + 1)
}

/// Marks a checkpoint as in progress until this value is dropped.
pub(in crate::group) struct CheckpointGuard(Arc<LocalReplica>);

impl CheckpointGuard {
    pub(in crate::group) fn begin(replica: &Arc<LocalReplica>) -> CheckpointGuard {
        replica.running_checkpoints.fetch_add(1, Ordering::Relaxed);
        CheckpointGuard(replica.clone())
    }
}

impl Drop for CheckpointGuard {
    fn drop(&mut self) {
        self.0.running_checkpoints.fetch_sub(1, Ordering::Relaxed);
    }
}
