//! The small types that all crates under `raft` share: ids, times and feature levels.
//!
//! They have a crate of their own so that the state machines depend on no runtime and no I/O. Each
//! id is its own type, so that a node id cannot be passed as a group id or a log index.

use std::fmt;

mod disk_file;
pub mod feature_level;
pub mod planted;

pub use disk_file::DiskFile;

macro_rules! number {
    ($(#[$doc:meta])* $name:ident, $prefix:literal) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub struct $name(pub u64);

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, concat!($prefix, "{}"), self.0)
            }
        }
    };
}

number!(
    /// A node of the cluster. Chosen by the operator, never reused for another machine.
    NodeId, ""
);
number!(
    /// One Raft group. 0 is the catalog; others are numbered by the catalog and never reused.
    GroupId, "g"
);
number!(
    /// A position in one group's log. The first entry has index 0.
    LogIndex, ""
);
number!(
    /// Milliseconds: a point in time since the Unix epoch, or a span.
    Millis, ""
);

impl From<u64> for NodeId {
    /// openraft's test suite builds node ids from numbers.
    fn from(number: u64) -> NodeId {
        NodeId(number)
    }
}

impl GroupId {
    /// The catalog's group. Every node has a replica.
    pub const CATALOG: GroupId = GroupId(0);
}

impl Millis {
    /// The point in time `span` after this one.
    #[inline]
    pub fn after(self, span: Millis) -> Millis {
        Millis(self.0.saturating_add(span.0))
    }
}
