//! This node's copy of a group's state, shared between openraft, which writes it, and everybody
//! who reads it.

use std::sync::atomic::{AtomicBool, AtomicU32, AtomicU64, AtomicUsize};
use std::sync::{Arc, OnceLock};

use parking_lot::{Mutex, RwLock};
use tokio::sync::{Semaphore, watch};
use tokio::time::Instant;

use super::pace::Pace;
use super::snapshot::SnapshotSenders;
use super::types::{LogId, SnapshotMeta, StoredMembership};
use super::unwritten::Unwritten;
use super::updated::Flag;
use super::verify::SLICES_MAX;
use super::verify::ledger::Ledger;
use crate::machine::{Machine, MachineKind};
use crate::quarantine::{Broken, Cause, guarded};

mod checkpoints;
mod end;

pub(super) use checkpoints::Checkpointing;

/// The state of one replica.
pub struct Replica {
    state: RwLock<State>,
    applied: watch::Sender<u64>,
    /// How many entries its state had when it was opened.
    opened_with: u64,
    checkpointed: AtomicU64,
    checkpoints_under_way: AtomicUsize,
    /// Until when no checkpoint is tried, because there was no space for one.
    no_space_until: Mutex<Option<Instant>>,
    no_space_times: AtomicU32,
    /// Whether this node followed when it last asked for a checkpoint.
    follows: AtomicBool,
    unwritten: Mutex<Unwritten>,
    has_ended: AtomicBool,
    broken: OnceLock<Broken>,
    updated: OnceLock<Arc<Flag>>,
    pace: Pace,
    senders: SnapshotSenders,
    ledger: Ledger,
    slices: Arc<Semaphore>,
}

pub(super) struct State {
    pub(super) machine: Machine,
    pub(super) applied: Option<LogId>,
    pub(super) membership: StoredMembership,
}

impl State {
    pub(super) fn meta(&self) -> SnapshotMeta {
        SnapshotMeta {
            last_log_id: self.applied,
            last_membership: self.membership.clone(),
        }
    }
}

impl Replica {
    /// A replica that has applied nothing.
    pub(super) fn empty(kind: MachineKind) -> Replica {
        Replica::with(Machine::new(kind), SnapshotMeta::default())
    }

    /// A replica with the state of a checkpoint.
    pub(super) fn with(machine: Machine, meta: SnapshotMeta) -> Replica {
        let applied = next_index(&meta.last_log_id);
        Replica {
            state: RwLock::new(State {
                machine,
                applied: meta.last_log_id,
                membership: meta.last_membership,
            }),
            applied: watch::Sender::new(applied),
            opened_with: applied,
            checkpointed: AtomicU64::new(applied),
            checkpoints_under_way: AtomicUsize::new(0),
            no_space_until: Mutex::new(None),
            no_space_times: AtomicU32::new(0),
            follows: AtomicBool::new(false),
            unwritten: Mutex::default(),
            has_ended: AtomicBool::new(false),
            broken: OnceLock::new(),
            updated: OnceLock::new(),
            pace: Pace::default(),
            senders: SnapshotSenders::default(),
            ledger: Ledger::default(),
            slices: Arc::new(Semaphore::new(SLICES_MAX)),
        }
    }

    /// Reads the machine. Keep it short: the next entry waits.
    ///
    /// A panic of `read` breaks the replica; then `read` is called again, with what a broken
    /// replica has instead of its machine (`Replica::break_off`).
    pub fn read<T>(&self, mut read: impl FnMut(&Machine) -> T) -> T {
        match guarded(|| read(&self.state.read().machine)) {
            Ok(value) => value,
            Err(panic) => {
                let index = self.view(|s| s.applied.map(|id| id.index));
                self.break_off(
                    Cause::Entry,
                    index,
                    &format!("reading the state panicked: {panic}"),
                );
                read(&self.state.read().machine)
            }
        }
    }

    /// How many entries have been applied, as it changes: the index after the last applied one.
    pub fn applied(&self) -> watch::Receiver<u64> {
        self.applied.subscribe()
    }

    /// How many entries were applied or installed since it was opened.
    pub(super) fn applied_since_open(&self) -> u64 {
        self.applied.borrow().saturating_sub(self.opened_with)
    }

    /// Whole states that are on their way to other nodes.
    pub(super) fn senders(&self) -> &SnapshotSenders {
        &self.senders
    }

    /// The comparison of this state with the leader's.
    pub(super) fn ledger(&self) -> &Ledger {
        &self.ledger
    }

    /// Slices of this state that may wait for their digest.
    pub(super) fn slices(&self) -> &Arc<Semaphore> {
        &self.slices
    }

    pub(super) fn pace(&self) -> &Pace {
        &self.pace
    }

    pub(super) fn view<T>(&self, read: impl FnOnce(&State) -> T) -> T {
        read(&self.state.read())
    }

    /// Changes the state. `index` is that of the entry that does it, if one does.
    ///
    /// # Errors
    /// If `change` panics, which breaks the replica, or if it has ended before.
    pub(super) fn update<T>(
        &self,
        index: Option<u64>,
        change: impl FnOnce(&mut State) -> T,
    ) -> std::io::Result<T> {
        let changed = guarded(|| {
            let mut state = self.state.write();
            // Under the lock, as the machine is dropped when the replica breaks.
            (!self.has_ended()).then(|| change(&mut state))
        });
        self.note_update();
        match changed {
            Ok(Some(changed)) => Ok(changed),
            Ok(None) => Err(std::io::Error::other("the replica has ended")),
            Err(panic) => {
                let reason = format!("the state machine panicked: {panic}");
                self.break_off(Cause::Entry, index, &reason);
                Err(std::io::Error::other(reason))
            }
        }
    }

    /// Raises `flag` with each update from now on.
    pub(super) fn report_updates(&self, flag: Arc<Flag>) {
        self.updated.get_or_init(|| flag);
    }

    /// Has the node's workers look at this replica.
    pub(crate) fn note_update(&self) {
        if let Some(flag) = self.updated.get() {
            flag.raise();
        }
    }

    /// Tells the watchers how far this replica is. Called after [`Replica::update`], outside its
    /// lock.
    pub(super) fn announce(&self) {
        let now = self.view(|s| next_index(&s.applied));
        self.applied
            .send_if_modified(|known| std::mem::replace(known, now) != now);
    }
}

fn next_index(last: &Option<LogId>) -> u64 {
    last.as_ref().map_or(0, |id| id.index + 1)
}
