//! How a replica ends: because it is closed, or because its machine or its files failed.

use std::sync::atomic::Ordering;

use super::Replica;
use crate::env::Io;
use crate::group::ProposeError;
use crate::machine::{Machine, MachineKind};
use crate::quarantine::{Broken, Cause};

impl Replica {
    /// Whether nothing will be applied any more.
    pub(in crate::group) fn has_ended(&self) -> bool {
        self.has_ended.load(Ordering::Acquire)
    }

    /// Nothing will be applied any more. Wakes who waits for it.
    pub(in crate::group) fn end(&self) {
        self.has_ended.store(true, Ordering::Release);
        self.applied.send_modify(|_| {});
        self.note_update();
    }

    /// Reads what this replica keeps in files. If it cannot be read, the replica's checkpoint is
    /// worth nothing: it stops, and comes back with the state of another one.
    pub(in crate::group) async fn read_files<T: Send + 'static>(
        &self,
        io: &Io,
        read: impl FnOnce() -> std::io::Result<T> + Send + 'static,
    ) -> Result<T, ProposeError> {
        match io.run(read).await {
            Ok(Ok(read)) => Ok(read),
            Ok(Err(error)) => {
                self.fail(&error);
                Err(ProposeError::Stopped)
            }
            // It says nothing about the files.
            Err(error) => {
                tracing::error!(%error, "nothing was read from a replica's files");
                Err(ProposeError::Busy)
            }
        }
    }

    /// What is in files cannot be read.
    pub fn fail(&self, error: &std::io::Error) {
        let broken = Broken {
            cause: Cause::Files,
            index: None,
            reason: format!("a payload of a message cannot be read: {error}"),
        };
        if self.broken.set(broken).is_ok() {
            tracing::error!(%error, "a payload of a message cannot be read");
            self.note_update();
        }
    }

    /// The machine cannot go on: nothing is applied or saved any more. What it was doing may be
    /// half done. So a queue's state is dropped, and who still reads finds an empty machine. A
    /// catalog's stays, because an empty one would say that no queue exists; its node's life ends
    /// now.
    pub(in crate::group) fn break_off(&self, cause: Cause, index: Option<u64>, reason: &str) {
        let broken = Broken {
            cause,
            index,
            reason: reason.to_owned(),
        };
        if self.broken.set(broken).is_ok() {
            tracing::error!(index, reason, "a replica's state machine cannot go on");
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
        // Under the lock: nothing is applied to the empty one.
        self.has_ended.store(true, Ordering::Release);
        let kind = state.machine.kind();
        let machine = std::mem::replace(&mut state.machine, Machine::new(kind));
        drop(state);
        self.end();
        machine
    }

    /// Why this replica cannot go on, if it cannot.
    pub(crate) fn broken(&self) -> Option<&Broken> {
        self.broken.get()
    }
}
