//! Quarantine takes one failed replica out of service, while its node keeps running.
//!
//! A panic in a machine, an undecodable entry, or an unreadable checkpoint or payload affects one
//! group. Stopping the node for that would take down all other groups, and a bad entry would stop
//! every node that applies it. So only the replica closes, and its data is kept. Its log may be
//! evicted to a file, or discarded on a full disk if a majority has it (`groups/discard_log.rs`). A
//! failure of the WAL or the whole store still stops the node.
//!
//! Each quarantine is a file in the data directory (`ledger.rs`), so a restart does not reopen the
//! replica.
//!
//! The [`QuarantineCause`] decides how it ends:
//! - [`QuarantineCause::Entry`]: an operator retries, for example after an upgrade.
//! - [`QuarantineCause::Files`]: the node fetches a snapshot from another replica by itself.
//! - [`QuarantineCause::Damage`]: the node fetches what the replica lacks by itself, and keeps the
//!   rest.
//! - [`QuarantineCause::Level`]: the next start retries, because it may run a newer version.

use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind};

use crate::types::{GroupId, Millis};

mod ledger;

pub(crate) use ledger::QuarantineFiles;

/// The text that replaces a panic message that was formatted at run time.
const WITHHELD: &str = "the node's log has the message";

/// The cause of a quarantine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuarantineCause {
    /// A machine panicked, or a log entry or a state could not be decoded.
    Entry,
    /// The files of the replica's checkpoint cannot be read.
    Files,
    /// A log entry or a state needs a feature level that this version lacks. Nothing was changed.
    Level,
    /// The replica lacks log entries, payloads or its checkpoint: see
    /// [`crate::group::ReplicaDamage`].
    Damage,
}

impl QuarantineCause {
    /// All causes, so that metrics can list each.
    pub const ALL: [QuarantineCause; 4] = [
        QuarantineCause::Entry,
        QuarantineCause::Files,
        QuarantineCause::Level,
        QuarantineCause::Damage,
    ];

    /// Whether the node tries to reopen the replica without an operator.
    pub fn ends_by_itself(self) -> bool {
        matches!(self, QuarantineCause::Files | QuarantineCause::Damage)
    }

    /// The cause's name in metrics and in the status.
    pub fn name(self) -> &'static str {
        match self {
            QuarantineCause::Entry => "entry",
            QuarantineCause::Files => "files",
            QuarantineCause::Level => "level",
            QuarantineCause::Damage => "damage",
        }
    }
}

/// The reason why a replica failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaFailure {
    /// The kind of failure.
    pub cause: QuarantineCause,
    /// The index of the log entry that was being applied, if one was.
    pub index: Option<u64>,
    /// The panic message or the error.
    pub reason: String,
}

/// A replica that was taken out of service.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the replica of {group} is quarantined: {}", broken.reason)]
pub struct Quarantine {
    pub group: GroupId,
    pub broken: ReplicaFailure,
    /// When the quarantine began, by this node's clock.
    pub since: Millis,
    /// The version of the program that failed.
    pub version: String,
}

/// Returns the result of `body`, or its panic message. The panic hook has logged both that and the
/// location.
///
/// After a panic, the caller must not use anything that `body` changes.
pub(crate) fn catch_panic<T>(body: impl FnOnce() -> T) -> Result<T, String> {
    catch_unwind(AssertUnwindSafe(body)).map_err(|panic| text(&*panic))
}

/// Returns a panic's message only if it is a literal. A formatted message can quote stored data, as
/// that of a failed string slice does, and every viewer of the cluster's status reads this text.
fn text(panic: &(dyn Any + Send)) -> String {
    panic.downcast_ref::<&str>().copied().unwrap_or(WITHHELD).to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_panic_becomes_its_text_unless_that_can_quote_data() {
        assert_eq!(catch_panic(|| 7), Ok(7));
        assert_eq!(catch_panic(|| panic!("plain")), Err::<(), _>("plain".to_owned()));
        let body = "ü is a secret".to_owned();
        assert_eq!(catch_panic(|| body.split_at(1).0), Err(WITHHELD.to_owned()));
        assert_eq!(catch_panic(|| panic!("entry {body}")), Err::<(), _>(WITHHELD.to_owned()));
    }
}
