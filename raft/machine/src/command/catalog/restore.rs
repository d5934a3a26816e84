//! The catalog command that restores a backup into an empty cluster.
//!
//! A restore goes through stages, so that no group runs before all data is loaded. The records may
//! arrive in several commands. `catalog/restore.rs` applies them.

use super::ResourceRecord;

/// Moves a restore to a stage. It is safe to retry. A rejection's subject is a complete error
/// message.
#[derive(Clone, PartialEq, prost::Message)]
pub struct RestoreBackup {
    /// The stage to enter, or to stay in.
    #[prost(enumeration = "RestoreStage", tag = "1")]
    pub stage: i32,
    /// The backup's name. It is not needed to resume.
    #[prost(string, tag = "2")]
    pub backup: String,
    /// Records to add while loading. Their groups keep their ids.
    #[prost(message, repeated, tag = "3")]
    pub resources: Vec<ResourceRecord>,
    /// The epoch of these groups, which is above every epoch in the backup.
    #[prost(uint64, tag = "4")]
    pub epoch: u64,
    /// The wanted replicas of each of these groups.
    #[prost(uint32, tag = "5")]
    pub replicas: u32,
    /// The old catalog's next group id.
    #[prost(uint64, tag = "6")]
    pub next_group: u64,
    /// The old catalog's version.
    #[prost(uint64, tag = "7")]
    pub version: u64,
}

/// The stages of a restore, in their order. The numbers are on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub enum RestoreStage {
    /// No restore has begun.
    None = 0,
    /// Nodes receive the states of groups, and open none.
    Loading = 1,
    /// Groups can be read. Their time stands still, and no worker runs.
    Held = 2,
    /// The cluster works like any other.
    Resumed = 3,
}
