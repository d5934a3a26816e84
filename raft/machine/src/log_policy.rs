//! A state machine's requirements for checkpoints and log retention.
//!
//! A queue usually deletes its messages within seconds, while a shard keeps every record. They need
//! different checkpoint schedules. Each machine states its needs in a [`LogPolicy`], so the engine
//! (`raft/src/group/log_compaction.rs`) needs no special case for any kind of machine.

/// When a machine's log is checkpointed, and how much of it is kept.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LogPolicy {
    /// A checkpoint is written after this many bytes of log at the latest. Machines set it if all
    /// their data goes to files in the end, because waiting would only take memory.
    pub checkpoint_bytes_max: Option<u64>,
    /// The state needs a checkpoint now, however short the log is.
    pub wants_checkpoint: bool,
    /// Most payloads are deleted soon. The rest go to files when the node holds too many in memory.
    pub has_backlog: bool,
    /// Payloads may stay in the log's files instead of being written again.
    pub keeps_payloads_in_log: bool,
    /// The data arrives in a steady, large flow. It must not take the log cache or the last disk
    /// space from other groups.
    pub is_bulk: bool,
}
