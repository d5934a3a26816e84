//! Feature levels: `table` gives the level that each operation, field, row and message needs.
//!
//! [`raft_types::feature_level`] explains the mechanism.

pub mod table;
mod version;

pub use raft_types::feature_level::{Level, LevelError};
pub use version::NodeVersion;
