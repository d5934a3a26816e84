//! The damage that reads have found in a node's payload files, until it is repaired.
//!
//! Every failed read reports its location here. One task repairs the locations in turn
//! (`groups/repair.rs`). The read's error carries a channel, so that its caller can wait for the
//! repair and read again.

use std::io;
use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::{Notify, watch};

use super::files;
use crate::env::IoPool;
use crate::store::CheckpointError;
use crate::types::GroupId;

/// The most locations to remember. A dropped one is reported again by its next read.
const REPORTS_MAX: usize = 256;
/// How long a read waits for one repair. `WAITS_MAX` bounds the number of repairs.
const WAIT_MAX: Duration = Duration::from_secs(3);
const WAITS_MAX: usize = 64;

/// Where a record, a list or a file's header begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PayloadLocation {
    pub(crate) group: GroupId,
    pub(crate) file: u64,
    pub(crate) at: u64,
}

/// The state of a repair.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RepairState {
    /// No repair was attempted yet.
    New,
    /// The repair has failed, and will be retried.
    Failed,
    /// The location can be read again.
    Readable,
    /// The replica no longer needs the location.
    Obsolete,
}

/// The damage that waits for repair.
#[derive(Default)]
pub(crate) struct DamageReports {
    /// The reported locations and their repair states, oldest first.
    states: Mutex<Vec<(PayloadLocation, watch::Sender<RepairState>)>>,
    pub(crate) reported: Notify,
}

/// The error of a read whose damage was reported.
#[derive(Debug, thiserror::Error)]
#[error("byte {} of payload file {}: {cause}", location.at, location.file)]
pub(super) struct ReportedDamage {
    location: PayloadLocation,
    cause: io::Error,
    state: watch::Receiver<RepairState>,
}

impl ReportedDamage {
    pub(super) fn of(error: &io::Error) -> Option<&ReportedDamage> {
        error.get_ref()?.downcast_ref()
    }
}

impl DamageReports {
    /// Records a failed read, and returns an error through which the caller can await the repair.
    pub(crate) fn report(&self, location: PayloadLocation, cause: io::Error) -> io::Error {
        let mut states = self.states.lock();
        let known = states.iter().position(|(known, _)| *known == location);
        let index = known.unwrap_or_else(|| {
            if states.len() >= REPORTS_MAX {
                // Damage without a good copy must not keep other damage from being repaired.
                let failed = states.iter().position(|(_, s)| *s.borrow() == RepairState::Failed);
                states.remove(failed.unwrap_or(REPORTS_MAX - 1));
            }
            states.push((location, watch::Sender::new(RepairState::New)));
            self.reported.notify_one();
            states.len() - 1
        });
        let (kind, state) = (cause.kind(), states[index].1.subscribe());
        io::Error::new(kind, ReportedDamage { location, cause, state })
    }

    /// Lists the locations whose repair is in the state `wanted`.
    pub(crate) fn list(&self, wanted: RepairState) -> Vec<PayloadLocation> {
        let states = self.states.lock();
        let found = states.iter().filter(|(_, state)| *state.borrow() == wanted);
        found.map(|(location, _)| *location).collect()
    }

    /// Notifies the waiting readers of a repair attempt's outcome.
    pub(crate) fn finish(&self, location: PayloadLocation, outcome: RepairState) {
        let mut states = self.states.lock();
        if let Some(index) = states.iter().position(|(known, _)| *known == location) {
            states[index].1.send_replace(outcome);
            if outcome != RepairState::Failed {
                states.remove(index);
            }
        }
    }
}

/// Runs a read of payload files. If it meets damage, it runs again after the repair.
///
/// # Errors
/// - [`CheckpointError::Unrepaired`] if a retry may succeed.
/// - [`CheckpointError::Reading`] if the caller must first look the payloads up again.
/// - [`CheckpointError::Unreadable`] for an error that is no reported damage, such as invalid
///   contents.
/// - [`CheckpointError::Failed`] if no I/O thread can run the read.
pub(crate) async fn read_repaired<T: Send + 'static>(
    io: &IoPool,
    mut read: impl Fn() -> io::Result<T> + Send + 'static,
) -> Result<T, CheckpointError> {
    let mut waits = 0;
    loop {
        let outcome;
        (outcome, read) = io.run(move || (read(), read)).await.map_err(files::failed)?;
        let error = match outcome {
            Ok(value) => return Ok(value),
            Err(error) => error,
        };
        let Some(mut state) = ReportedDamage::of(&error).map(|damage| damage.state.clone()) else {
            return Err(CheckpointError::Unreadable(error.to_string()));
        };
        let tried = state.wait_for(|state| *state != RepairState::New);
        drop(tokio::time::timeout(WAIT_MAX, tried).await);
        let state = *state.borrow();
        match state {
            RepairState::Readable if waits < WAITS_MAX => waits += 1,
            RepairState::Obsolete => return Err(CheckpointError::Reading(error.to_string())),
            _ => return Err(CheckpointError::Unrepaired(error.to_string())),
        }
    }
}
