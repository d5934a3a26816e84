//! What a state machine needs from its log. The engine decides by this, and not by the kind.

/// When a machine's log is checkpointed, and how much of it is kept.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LogPolicy {
    /// A checkpoint is written after this many bytes of log at the latest. Machines set it if all
    /// their data goes to files in the end, because waiting would only take memory.
    pub checkpoint_bytes_max: Option<u64>,
    /// The state needs a checkpoint now, however short the log is.
    pub wants_checkpoint: bool,
    /// Most payloads are deleted soon. Those that pile up go to files when the node has too many.
    pub has_backlog: bool,
    /// Payloads may stay in the log's files instead of being written again.
    pub keeps_payloads_in_log: bool,
    /// The data arrives in a steady, large flow. It must not take the log cache or the last disk
    /// space from other groups.
    pub is_bulk: bool,
}
