//! The metrics of the catalog, Raft, the disk and the process. `admin/scrape` reads their values.
//!
//! Metrics with a line for each group are on a page of their own, `/metrics/groups`. A node may
//! have thousands of groups, and operators need those lines only when a sum looks wrong.

mod of_groups;

pub use of_groups::*;

node_core::declare_metrics! {
    /// This crate's part of `/metrics`.
    METRICS;

    // The catalog. Each node reports on the whole cluster, so take the maximum over nodes.
    CATALOG_PARTITIONS: Gauge One [] "millrace_catalog_partitions"
        "Queue partitions in the cluster. Take the maximum over nodes.";
    CATALOG_NODES: Gauge One [] "millrace_catalog_nodes"
        "Nodes in the cluster. Take the maximum over nodes.";

    // Raft.
    GROUPS: Gauge One [] "millrace_raft_groups"
        "Replicas that are open on this node.";
    GROUPS_LED: Gauge One [] "millrace_raft_groups_led"
        "Groups that this node leads.";
    REPLICAS_BYTES: Gauge Bytes [] "millrace_raft_replicas_bytes"
        "Approximate size of the messages in this node's open replicas, in memory and on disk.";
    GROUPS_LEADERLESS: Gauge One [] "millrace_raft_groups_leaderless"
        "Replicas on this node with no known leader. Take the maximum over nodes.";
    GROUPS_NOT_OPEN: Gauge One [] "millrace_raft_groups_not_open"
        "Replicas assigned to this node that are neither open nor parked.";
    GROUPS_QUIET: Gauge One [] "millrace_raft_groups_quiet"
        "Open replicas on this node that are idle and need no heartbeats or timers.";
    GROUPS_PARKED: Gauge One [] "millrace_raft_groups_parked"
        "Parked replicas on this node. Their queues are idle, and the next call opens them.";
    GROUPS_QUARANTINED: Gauge One ["cause"] "millrace_raft_groups_quarantined"
        "Quarantined replicas on this node, by cause: entry (a log entry failed), files (the checkpoint is unreadable) or level (a newer version is required).";
    GROUPS_DEGRADED: Gauge One [] "millrace_raft_groups_degraded"
        "Groups led by this node that are available but have an unreachable or lagging voter.";
    GROUPS_CRITICAL: Gauge One [] "millrace_raft_groups_critical"
        "Groups led by this node in which only a bare majority is reachable and up to date. They cannot survive another failure.";
    GROUPS_STUCK: Gauge One [] "millrace_placement_groups_stuck"
        "Groups whose replica moves are making no progress. Reported by the catalog's leader; 0 on other nodes.";
    FOLLOWERS_SILENT: Gauge One [] "millrace_raft_followers_silent"
        "Followers that have missed several heartbeats from this node.";
    FOLLOWER_LAG: Gauge One [] "millrace_raft_follower_lag_entries"
        "Largest follower lag in any group led by this node, in entries. Take the maximum over nodes.";
    FOLLOWERS_REVERTED: Counter One [] "millrace_raft_followers_reverted_total"
        "Times that a follower of this node was missing log entries that it had acknowledged. Its disk loses synced writes or was restored from a backup.";
    APPLY_LAG: Gauge One [] "millrace_raft_apply_lag_entries"
        "Largest number of unapplied log entries in any replica on this node. Take the maximum over nodes.";
    UNCHECKPOINTED: Gauge One [] "millrace_raft_uncheckpointed_entries"
        "Applied entries on this node that no checkpoint covers. A restart replays them.";
    TERMS: Counter One [] "millrace_raft_terms_total"
        "Elections, successful or not, in groups with a replica on this node. Every replica counts them, so take the maximum over nodes.";
    LEADERSHIPS: Counter One [] "millrace_raft_leaderships_total"
        "Times that this node became the leader of a group.";
    BATCHES: Counter One [] "millrace_raft_batches_total"
        "Batches of commands that this node proposed as leader. Each is one log entry.";
    COMMANDS: Counter One [] "millrace_raft_commands_total"
        "Commands that this node proposed as leader.";
    COMMANDS_REJECTED: Counter One [] "millrace_raft_commands_rejected_total"
        "Commands rejected because their group's queue of commands was full.";
    COMMANDS_WAITING: Gauge One [] "millrace_raft_commands_waiting"
        "Commands waiting for a batch.";
    REPLY_CACHE: Gauge Bytes [] "millrace_reply_cache_bytes"
        "Approximate size of the results that this node's replicas keep, so that a call retried within 5 minutes takes effect once.";
    REPLY_CACHE_LIMIT: Gauge Bytes [] "millrace_reply_cache_limit_bytes"
        "The budget for those results. Beyond it, this node throttles new writes to its busiest resources.";
    REPLY_CACHE_EVICTIONS: Counter One [] "millrace_reply_cache_early_evictions_total"
        "Results of calls to the catalog, such as creating a queue, that were evicted in less than 5 minutes. A late retry of such a call takes effect again. Every node counts them, so take the maximum.";
    BATCHES_IN_FLIGHT: Gauge One [] "millrace_raft_batches_in_flight"
        "Batches that were proposed and have not completed.";

    // The log and the checkpoints.
    WAL_SYNC: Histogram Seconds [] "millrace_wal_sync_duration_seconds"
        "Duration of one log write, including fdatasync.";
    WAL_BATCH_RECORDS: Histogram One [] "millrace_wal_batch_records"
        "Records per log write.";
    WAL_BATCH_BYTES: Histogram Bytes [] "millrace_wal_batch_bytes"
        "Bytes per log write, including headers.";
    WAL_QUEUED: Gauge Bytes [] "millrace_wal_queued_bytes"
        "Bytes queued for the log or being written.";
    WAL_SEGMENTS: Gauge One [] "millrace_wal_segments"
        "Log segments in use, including the active one.";
    WAL_NEEDED: Gauge Bytes [] "millrace_wal_needed_bytes"
        "Size of the log segments in use.";
    WAL_BUDGET: Gauge Bytes [] "millrace_wal_budget_bytes"
        "Size of the log above which groups must release their oldest entries.";
    WAL_SPACE: Gauge One [] "millrace_wal_out_of_space"
        "1 while the disk is full and the log uses its reserve, 2 when the reserve is exhausted and entries wait, and 0 otherwise.";
    CHECKPOINT: Histogram Seconds [] "millrace_checkpoint_duration_seconds"
        "Duration of successful checkpoint writes.";
    CHECKPOINTS_FAILED: Counter One [] "millrace_checkpoints_failed_total"
        "Checkpoints that could not be written.";
    CHECKPOINTS_WAITING: Gauge One [] "millrace_checkpoints_waiting"
        "Checkpoint reads and writes that are queued or in progress.";
    CHECKPOINTS_SET_ASIDE: Gauge One [] "millrace_checkpoints_set_aside"
        "Damaged checkpoints that are kept until their group has a new one on disk.";
    PAYLOADS_REPAIRED: Counter One [] "millrace_payloads_repaired_total"
        "Damaged blocks, messages, lists and headers in payload files that were repaired.";
    PAYLOADS_UNREPAIRED: Gauge One [] "millrace_payloads_unrepaired"
        "Damaged parts of payload files whose repair has failed so far, up to 256.";
    SCRUBBED: Counter Bytes [] "millrace_scrubbed_bytes_total"
        "Bytes of payloads that the scrubber has read. --scrub-bytes-per-second limits the rate.";
    SCRUB_PASSES: Counter One [] "millrace_scrub_passes_total"
        "Finished passes of the scrubber over all payload files.";
    REPLICAS_DIVERGED: Gauge One [] "millrace_replicas_diverged"
        "Replicas on this node whose state differs from their leader's.";
    SNAPSHOT_SENT: Counter Bytes [] "millrace_snapshot_sent_bytes_total"
        "Bytes of snapshots sent to other nodes. --snapshot-bytes-per-second limits the rate.";
    SNAPSHOT_BLOCKED: Gauge Bytes [] "millrace_snapshot_blocked_bytes"
        "Bytes that replicas on this node lack and that its disk has no room for. They stay behind until it has.";
    SNAPSHOTS_INSTALLED: Counter One [] "millrace_snapshots_installed_total"
        "Snapshots installed on this node because a replica was too far behind or had lost its state.";

    // The disk.
    DISK_USED: Gauge Bytes ["part"] "millrace_disk_used_bytes"
        "Disk space used by this node, by part: wal, checkpoints, payloads (message bodies) or segments (records of streams). Refreshed every few seconds.";
    DISK_FREE: Gauge Bytes [] "millrace_disk_free_bytes"
        "Space available on the data directory's file system.";
    DISK_SIZE: Gauge Bytes [] "millrace_disk_size_bytes"
        "Size of the data directory's file system.";

    DISK_READ: Histogram Seconds [] "millrace_disk_read_duration_seconds"
        "Duration of one disk read of messages or old log entries, excluding time in the queue.";
    DISK_READS_WAITING: Gauge One [] "millrace_disk_reads_waiting"
        "Disk reads of messages or old log entries that are queued or in progress.";

    // The other nodes.
    PEERS_CONNECTED: Gauge One [] "millrace_peers_connected"
        "Peers that this node is connected to.";
    PEER_CONNECTED: Gauge One ["peer"] "millrace_peer_connected"
        "Whether this node is connected to a peer. Covers only peers that it has tried to call.";
    PEER_UNANSWERED: Counter One ["peer", "reason"] "millrace_peer_calls_unanswered_total"
        "Calls to a peer that got no reply, by reason: unreachable, timeout or overloaded.";
    FOREIGN_SEEDS: Gauge One [] "millrace_seeds_of_other_clusters"
        "Seeds of this node that belong to another cluster.";
    CERTIFICATE_EXPIRY: Gauge Seconds [] "millrace_certificate_expiry_seconds"
        "Expiry of this node's peer certificate, as Unix time. Absent without a certificate.";
    API_CERTIFICATE_EXPIRY: Gauge Seconds [] "millrace_api_certificate_expiry_seconds"
        "Expiry of the certificate in --api-tls-dir, as Unix time. Absent without that flag.";

    // Admission control.
    ACCOUNT_USED: Gauge One ["account", "limit"] "millrace_account_used"
        "An account's use of a limit: catalog-bytes, open-replicas, stored-bytes or calls-per-second. Every node reports the whole cluster, so take the maximum.";
    ACCOUNT_LIMIT: Gauge One ["account", "limit"] "millrace_account_limit"
        "An account's limit, if it has one. Beyond it, the account's calls are throttled.";
    ADMISSION_FULL: Gauge One ["resource"] "millrace_admission_full"
        "Whether this node's disk or memory is above its high watermark. If so, its largest accounts or resources cannot grow. Above the hard watermark, none can.";
    ADMISSION_REJECTED: Counter One [] "millrace_admission_rejected_total"
        "Commands that this node throttled as leader because no majority of their group has space for their data, or because the group keeps too many results.";
    VIDEO_DISK: Gauge Bytes [] "millrace_video_disk_bytes"
        "Video that this node stores, including parked streams.";
    VIDEO_DISK_LIMIT: Gauge Bytes [] "millrace_video_disk_limit_bytes"
        "Video's share of this node's disk (`--video-disk-bytes`).";
    VIDEO_DISK_FULL: Gauge One [] "millrace_video_disk_full"
        "Whether this node throttles its video streams, because they have used their share or the disk is nearly full.";
    MEMORY_STORED: Gauge Bytes [] "millrace_memory_stored_bytes"
        "Estimated memory used by the catalog and by open replicas, including their messages.";
    MEMORY_LIMIT: Gauge Bytes [] "millrace_memory_limit_bytes"
        "Memory limit of the process. Throttling starts when stored data reaches 60% of it.";

    // The journal.
    JOURNAL_WRITTEN: Counter One [] "millrace_journal_events_written_total"
        "Events written to this node's journal.";
    JOURNAL_DROPPED: Counter One [] "millrace_journal_events_dropped_total"
        "Events dropped because too many of one kind arrived at once, or because the journal could not write.";
    JOURNAL_RESETS: Counter One [] "millrace_journal_resets_total"
        "Times that a damaged or stuck journal was set aside and replaced with an empty one.";
    JOURNAL_BYTES: Gauge Bytes [] "millrace_journal_size_bytes"
        "Size of the journal's current database on disk.";

    // The clock.
    CLOCK_OFFSET: Gauge Seconds [] "millrace_clock_offset_seconds"
        "Offset of this node's clock from the cluster's agreed time; positive means ahead. Beyond one second, the node uses the agreed time. Absent while the time is unknown.";
    CLOCK_AGREED: Gauge One [] "millrace_clock_agreed"
        "Whether this node sees a majority of clocks that agree. If not, it continues from the last agreed time with its monotonic clock. A newly started node cannot write until they agree.";

    // The node.
    READY: Gauge One [] "millrace_ready"
        "Whether the node is ready for clients.";
    BUILD: Gauge One ["version", "node"] "millrace_build_info"
        "Always 1. The labels give the version and the node id.";
    CPU: Counter Seconds [] "process_cpu_seconds_total"
        "User and system CPU time.";
    RESIDENT: Gauge Bytes [] "process_resident_memory_bytes"
        "Resident memory size.";
    VIRTUAL: Gauge Bytes [] "process_virtual_memory_bytes"
        "Virtual memory size.";
    DESCRIPTORS: Gauge One [] "process_open_fds"
        "Open file descriptors.";
    DESCRIPTORS_MAX: Gauge One [] "process_max_fds"
        "Limit on open file descriptors.";
    THREADS: Gauge One [] "process_threads"
        "Threads in the process.";
    STALL: Histogram Seconds [] "millrace_runtime_stall_duration_seconds"
        "Duration of completed task polls that blocked a runtime thread for 50 ms or more.";
    STALL_LONGEST: Gauge Seconds [] "millrace_runtime_stall_longest_seconds"
        "Longest time that a task has blocked a runtime thread since the process started, including one that is still blocked. Take the maximum over nodes.";
    STALL_NOW: Gauge One [] "millrace_runtime_threads_stalled"
        "Runtime threads that are blocked right now.";
    STARTED: Gauge Seconds [] "process_start_time_seconds"
        "Start time of the process, as Unix time.";
}
