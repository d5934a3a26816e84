//! Feature levels, which let nodes of two releases run side by side during an upgrade.
//!
//! [`raft_types::feature_level`] defines the levels and explains their rules. This module
//! re-exports them, and adds [`NodeVersion`], with which a node announces its own level to the
//! catalog.

mod version;

pub use raft_types::feature_level::{FeatureLevel, LevelError};
pub use version::NodeVersion;
