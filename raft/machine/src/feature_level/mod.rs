//! Feature levels, and how a node announces its own. [`raft_types::feature_level`] explains them.

mod version;

pub use raft_types::feature_level::{Level, LevelError};
pub use version::NodeVersion;
