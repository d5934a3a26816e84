//! Feature levels let nodes of two versions run side by side, as in Kafka.
//!
//! The level rises when a release adds an operation, field, row or rule that the previous release
//! would not understand. A binary supports the levels from [`Level::OLDEST`] to [`Level::LATEST`].
//! Each state machine has its own level, which rises at the same log index on every replica.
//!
//! Three rules keep replicas identical:
//! - A machine behaves according to its level. It ignores commands of a higher level, as an older
//!   binary would.
//! - A leader proposes nothing above its machine's level.
//! - An entry records the level needed to read it. An older replica stops before that entry and
//!   never skips it.
//!
//! `raft-machine` has the table of what needs which level.

use std::fmt;

/// A level. Levels are ordered: a binary that knows one knows all below it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Level(pub u32);

impl Level {
    /// No level: that of a new machine, and of commands that every machine understands.
    pub const ZERO: Level = Level(0);
    /// Queues, topics, streams and tables. No release had one of the levels 1 to 7.
    pub const EIGHT: Level = Level(8);
    /// The catalog bounds its records and enforces quotas. A recovery raises the counters that
    /// other groups remember. Topics, queues and tables follow more recordings of AWS.
    pub const NINE: Level = Level(9);
    /// The catalog holds identities and keys, and bodies may be sealed under a key.
    pub const TEN: Level = Level(10);
    /// Buckets raise events, and delivery streams buffer records.
    pub const ELEVEN: Level = Level(11);
    /// Metrics are stored, and alarms scale groups of workers.
    pub const TWELVE: Level = Level(12);
    /// Functions consume queues and streams, and their output is kept in log groups.
    pub const THIRTEEN: Level = Level(13);
    /// Dead letters record their origin, and selected messages are redriven, deleted or released.
    pub const FOURTEEN: Level = Level(14);
    /// The catalog holds Flink applications, and shards remember producers.
    pub const FIFTEEN: Level = Level(15);
    /// Video streams store fragments.
    pub const SIXTEEN: Level = Level(16);
    /// Blocks are repaired, tiered and backed up, and the catalog has a row for each shard.
    pub const SEVENTEEN: Level = Level(17);
    /// The highest level that this binary reads, and writes once its cluster has agreed to it.
    pub const LATEST: Level = Level::SEVENTEEN;
    /// The lowest level that this binary reads.
    pub const OLDEST: Level = Level::EIGHT;

    /// Whether a machine has been given a level.
    ///
    /// A new cluster serves queues for a second or two before it agrees on its level, and its logs
    /// keep those entries. They must replay as they were first applied. So the few rules that one
    /// second of calls can tell apart ask for this, and all others hold from the first entry on.
    #[inline]
    pub fn is_set(self) -> bool {
        self != Level::ZERO
    }
}

impl fmt::Display for Level {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}

/// Something was written at a level that this node cannot read. Nothing was changed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LevelError {
    /// Its level is above the node's.
    #[error(
        "{what} has level {level}, and this node knows levels up to {known}: run a newer version \
         of Millrace here; nothing was changed"
    )]
    TooNew {
        /// The file, entry or state that has the level.
        what: String,
        /// The level of the data.
        level: Level,
        /// The highest level that the node knows.
        known: Level,
    },
    /// Its level is below [`Level::OLDEST`].
    #[error(
        "{what} has level {level}, and this version of Millrace reads level {oldest} and later: \
         run the version that wrote it; nothing was changed",
        oldest = Level::OLDEST
    )]
    TooOld {
        /// The file, entry or state that has the level.
        what: String,
        /// The level of the data.
        level: Level,
    },
}

impl LevelError {
    /// Checks the level of an entry or a state, which has none before its group's level is set.
    ///
    /// # Errors
    /// If `level` is set, and is below [`Level::OLDEST`] or above `known`.
    pub fn check(level: Level, known: Level, what: impl Fn() -> String) -> Result<(), LevelError> {
        if level > known {
            let what = what();
            return Err(LevelError::TooNew { what, level, known });
        }
        if level.is_set() && level < Level::OLDEST {
            let what = what();
            return Err(LevelError::TooOld { what, level });
        }
        Ok(())
    }
}

impl From<LevelError> for std::io::Error {
    fn from(error: LevelError) -> std::io::Error {
        std::io::Error::new(std::io::ErrorKind::Unsupported, error)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_known_levels_and_none_are_read() {
        let is_read = |level| LevelError::check(Level(level), Level::NINE, String::new).is_ok();
        assert_eq!(Vec::from_iter((0..12).filter(|level| is_read(*level))), [0, 8, 9]);
    }
}
