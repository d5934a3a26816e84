//! Levels: what the replicas of a cluster have agreed to write, so that nodes of two versions can
//! run side by side.
//!
//! A level is a number that rises when a release adds an operation, a field, a row or a rule that
//! the release before would not understand. Each binary knows the levels up to [`Level::LATEST`].
//! Each state machine has a level of its own, which rises at one index of its log, on all replicas
//! alike. Below that index every version behaves as the oldest one did.
//!
//! Three rules keep replicas equal:
//! - A machine behaves by its level: what needs a higher one is unintelligible to it, as it is to
//!   older binaries.
//! - A leader proposes nothing that needs a higher level than its machine has.
//! - An entry names the level that reading it takes. A replica that knows less stops before the
//!   entry changes anything; it never skips one.
//!
//! `table` says which operation, field, row and message needs which level.

use std::fmt;

/// A level. Levels are ordered: a binary that knows one knows all below it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Level(pub u32);

impl Level {
    /// Before there were levels: binaries that do not know the word, and what they have written.
    pub const ZERO: Level = Level(0);
    /// The first release that knows levels.
    pub const ONE: Level = Level(1);
    /// Queues follow what was recorded on AWS: the turns of message groups and what is in their
    /// reach, and `ChangeMessageVisibility` with any handle of a standard queue.
    pub const TWO: Level = Level(2);
    /// The catalog knows how few members a group may have while it moves, so that a node that is
    /// lost for good does not keep the names of deleted queues.
    pub const THREE: Level = Level(3);
    /// Parked logs say which messages their groups keep.
    pub const FOUR: Level = Level(4);
    /// There are topics.
    pub const FIVE: Level = Level(5);
    /// There are platform applications and text messages, and queues forget subscriptions that have
    /// ended.
    pub const SIX: Level = Level(6);
    /// There are streams and tables.
    pub const SEVEN: Level = Level(7);
    /// Shards and topics adopt new settings before they drop what is too old. A record that exceeds
    /// a shard's bytes for one second does not wait for an idle second. Queues are parked with
    /// messages that are delayed or in flight. Tables remember their writes, and topics
    /// their changes of subscriptions.
    pub const EIGHT: Level = Level(8);
    /// The catalog bounds its records and enforces quotas. A recovery raises the counters that
    /// other groups remember. Topics, queues and tables follow more recordings of AWS.
    pub const NINE: Level = Level(9);
    /// The highest level that this binary reads, and writes once its cluster has agreed to it.
    pub const LATEST: Level = Level::NINE;
}

impl fmt::Display for Level {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}

/// Something was written at a level that this node does not know. Nothing was changed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "{what} has level {level}, and this node knows levels up to {known}: run a newer version of \
     Millrace here; nothing was changed"
)]
pub struct TooNew {
    /// What was met.
    pub what: String,
    /// Its level.
    pub level: Level,
    /// The highest level that the node knows.
    pub known: Level,
}

impl TooNew {
    /// Refuses what is above `known`.
    ///
    /// # Errors
    /// If `level` is.
    pub fn check(level: Level, known: Level, what: impl FnOnce() -> String) -> Result<(), TooNew> {
        if level <= known {
            return Ok(());
        }
        Err(TooNew {
            what: what(),
            level,
            known,
        })
    }
}

impl From<TooNew> for std::io::Error {
    fn from(error: TooNew) -> std::io::Error {
        std::io::Error::new(std::io::ErrorKind::Unsupported, error)
    }
}
