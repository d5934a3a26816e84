//! Per-group metrics.

node_core::declare_metrics! {
    /// The metrics of `/metrics/groups`, each with a line for each replica on the node.
    OF_GROUPS;

    GROUP_LEADS: Gauge One ["group", "queue"] "millrace_raft_group_leads"
        "Whether this node leads the group.";
    GROUP_LEADER: Gauge One ["group", "queue"] "millrace_raft_group_leader"
        "The leader's node id as known to this replica, or 0 if unknown.";
    GROUP_TERM: Gauge One ["group", "queue"] "millrace_raft_group_term"
        "The current Raft term.";
    GROUP_LAST: Gauge One ["group", "queue"] "millrace_raft_group_last_index"
        "Index after the last entry of the log.";
    GROUP_APPLIED: Gauge One ["group", "queue"] "millrace_raft_group_applied_index"
        "Index after the last applied entry.";
    GROUP_CHECKPOINTED: Gauge One ["group", "queue"] "millrace_raft_group_checkpointed_index"
        "Index after the last entry that a checkpoint covers.";
    GROUP_FIRST: Gauge One ["group", "queue"] "millrace_raft_group_first_index"
        "Index of the first entry that is still in the log.";
    GROUP_LOG: Gauge Bytes ["group", "queue"] "millrace_raft_group_log_bytes"
        "Bytes of the group's entries that are still in the log.";
    GROUP_LOG_PINNED: Gauge Bytes ["group", "queue"] "millrace_raft_group_log_pinned_bytes"
        "Size of the log segments that cannot be reused until the group releases its oldest entry. Also reported for quarantined replicas.";
    GROUP_BYTES: Gauge Bytes ["group", "queue"] "millrace_raft_group_bytes"
        "Approximate size of the messages in this replica, in memory and on disk.";
    GROUP_WAITING: Gauge One ["group", "queue"] "millrace_raft_group_commands_waiting"
        "Commands waiting for a batch.";
    GROUP_FOLLOWER_LAG: Gauge One ["group", "queue", "follower"] "millrace_raft_group_follower_lag_entries"
        "A follower's lag, in entries. Reported only by the leader.";
    GROUP_FOLLOWER_CONTACT: Gauge Seconds ["group", "queue", "follower"] "millrace_raft_group_follower_last_contact_seconds"
        "Time since the leader sent the last request that the follower acknowledged. Reported only by the leader.";
}
