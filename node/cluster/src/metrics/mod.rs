//! The metrics of the catalog, Raft, the disk and the process. `admin/scrape` reads their values.
//!
//! Metrics with a line for each group are on a page of their own, `/metrics/groups`. A node may
//! have thousands of groups, and operators need those lines only when a sum looks wrong.

mod of_groups;

pub use of_groups::*;

node_core::declare_metrics! {
    /// This crate's part of `/metrics`.
    METRICS;

    // The catalog. Each node tells what it knows of the whole cluster: take the maximum over nodes.
    CATALOG_PARTITIONS: Gauge One [] "millrace_catalog_partitions"
        "Partitions of all queues of the cluster. Take the maximum over nodes.";
    CATALOG_NODES: Gauge One [] "millrace_catalog_nodes"
        "Nodes of the cluster. Take the maximum over nodes.";

    // Agreement.
    GROUPS: Gauge One [] "millrace_raft_groups"
        "Replicas that are open on this node.";
    GROUPS_LED: Gauge One [] "millrace_raft_groups_led"
        "Groups that this node leads.";
    REPLICAS_BYTES: Gauge Bytes [] "millrace_raft_replicas_bytes"
        "About how many bytes the messages have in the replicas that are open on this node, in memory or in files.";
    GROUPS_LEADERLESS: Gauge One [] "millrace_raft_groups_leaderless"
        "Replicas on this node that know no leader. Take the maximum over nodes.";
    GROUPS_NOT_OPEN: Gauge One [] "millrace_raft_groups_not_open"
        "Groups that are placed on this node and not open here, those aside that are parked.";
    GROUPS_QUIET: Gauge One [] "millrace_raft_groups_quiet"
        "Open replicas on this node that nothing is new for. They cost no messages and no timers.";
    GROUPS_PARKED: Gauge One [] "millrace_raft_groups_parked"
        "Parked replicas on this node. Their queues are idle, and the next call opens them.";
    GROUPS_QUARANTINED: Gauge One ["cause"] "millrace_raft_groups_quarantined"
        "Replicas on this node that are out of service: a log entry (cause entry), files of the checkpoint (files) or a newer version (level) could not be coped with.";
    GROUPS_DEGRADED: Gauge One [] "millrace_raft_groups_degraded"
        "Groups led here of which a replica with a vote is silent or far behind. They are available, but have no more to lose than a majority.";
    GROUPS_CRITICAL: Gauge One [] "millrace_raft_groups_critical"
        "Groups led here with only just a majority of replicas that answer and are up to date: the loss of one more stops them.";
    GROUPS_STUCK: Gauge One [] "millrace_placement_groups_stuck"
        "Groups that are to live elsewhere and whose moves make no progress, as the node that leads the catalog sees them; 0 on other nodes.";
    FOLLOWERS_SILENT: Gauge One [] "millrace_raft_followers_silent"
        "Replicas that have not answered this node, their leader, for some heartbeats.";
    FOLLOWER_LAG: Gauge One [] "millrace_raft_follower_lag_entries"
        "Entries that the farthest follower of any group led here lacks. Take the maximum over nodes.";
    FOLLOWERS_REVERTED: Counter One [] "millrace_raft_followers_reverted_total"
        "Times that a follower of a group led here was found without log entries that it had acknowledged: its disk lies, or was set back.";
    APPLY_LAG: Gauge One [] "millrace_raft_apply_lag_entries"
        "Entries of its log that the farthest replica on this node has not applied. Take the maximum over nodes.";
    UNCHECKPOINTED: Gauge One [] "millrace_raft_uncheckpointed_entries"
        "Applied entries of all replicas here that no checkpoint covers: what a restart replays.";
    TERMS: Counter One [] "millrace_raft_terms_total"
        "Terms that began in groups with a replica here: elections, successful or not. Every replica counts them: take the maximum over nodes.";
    LEADERSHIPS: Counter One [] "millrace_raft_leaderships_total"
        "Times that this node was found to lead a group in a term in which it did not lead it before.";
    BATCHES: Counter One [] "millrace_raft_batches_total"
        "Log entries with commands that this node proposed as leader.";
    COMMANDS: Counter One [] "millrace_raft_commands_total"
        "Commands in them.";
    COMMANDS_REFUSED: Counter One [] "millrace_raft_commands_refused_total"
        "Commands that were refused because too many waited at their group.";
    COMMANDS_WAITING: Gauge One [] "millrace_raft_commands_waiting"
        "Commands that wait for a batch.";
    CALLS_REMEMBERED: Gauge Bytes [] "millrace_calls_remembered_bytes"
        "About how many bytes the answers to calls have that all replicas here remember, so that a call that an SDK repeats within 5 minutes takes effect once.";
    CALLS_FORGOTTEN: Counter One [] "millrace_calls_forgotten_early_total"
        "Answers to calls that were forgotten in less than 5 minutes for want of room: a late retry of such a call takes effect again. Every replica counts them: take the maximum over nodes.";
    BATCHES_IN_FLIGHT: Gauge One [] "millrace_raft_batches_in_flight"
        "Batches on their way through the log.";

    // The log and the checkpoints.
    WAL_SYNC: Histogram Seconds [] "millrace_wal_sync_duration_seconds"
        "Time of one write of the log and its fdatasync.";
    WAL_BATCH_RECORDS: Histogram One [] "millrace_wal_batch_records"
        "Records in one write of the log.";
    WAL_BATCH_BYTES: Histogram Bytes [] "millrace_wal_batch_bytes"
        "Bytes of one write of the log, headers included.";
    WAL_QUEUED: Gauge Bytes [] "millrace_wal_queued_bytes"
        "Bytes that wait to be written to the log or are being written.";
    WAL_SEGMENTS: Gauge One [] "millrace_wal_segments"
        "Segments of the log that are needed, the one being written included.";
    WAL_NEEDED: Gauge Bytes [] "millrace_wal_needed_bytes"
        "Bytes of these segments.";
    WAL_BUDGET: Gauge Bytes [] "millrace_wal_budget_bytes"
        "Bytes that needed segments may have before the groups that hold the oldest have to give them up.";
    WAL_SPACE: Gauge One [] "millrace_wal_without_space"
        "1 while the disk has no space for the log, which goes on in its reserve; 2 once that is used up and entries wait; otherwise 0.";
    CHECKPOINT: Histogram Seconds [] "millrace_checkpoint_duration_seconds"
        "Time to write a checkpoint of a group, of those that were written.";
    CHECKPOINTS_FAILED: Counter One [] "millrace_checkpoints_failed_total"
        "Checkpoints that could not be written.";
    CHECKPOINTS_WAITING: Gauge One [] "millrace_checkpoints_waiting"
        "Reads and writes of checkpoints that wait for their worker or are under way.";
    CHECKPOINTS_PUT_ASIDE: Gauge One [] "millrace_checkpoints_put_aside"
        "Damaged checkpoints that are kept until another state of their group is on the disk.";
    REPLICAS_DIVERGED: Gauge One [] "millrace_replicas_diverged"
        "Replicas of this node whose state was found to differ from their leader's.";
    SNAPSHOT_SENT: Counter Bytes [] "millrace_snapshot_sent_bytes_total"
        "Bytes of groups' states that this node sent to others, at most --snapshot-bytes-per-second of them.";
    SNAPSHOTS_INSTALLED: Counter One [] "millrace_snapshots_installed_total"
        "States of groups that this node was given by another one, because the entries it lacked were gone or its own state was lost.";

    // The disk.
    DISK_USED: Gauge Bytes ["part"] "millrace_disk_used_bytes"
        "Bytes that this node occupies on its disk, by part: wal, checkpoints or letters. Some seconds old.";
    DISK_FREE: Gauge Bytes [] "millrace_disk_free_bytes"
        "Bytes that this node may still use of the file system of its data folder.";
    DISK_SIZE: Gauge Bytes [] "millrace_disk_size_bytes"
        "Size of that file system.";

    DISK_READ: Histogram Seconds [] "millrace_disk_read_duration_seconds"
        "Time of one read of messages or old log entries from their files, without the time in which it waited for others.";
    DISK_READS_WAITING: Gauge One [] "millrace_disk_reads_waiting"
        "Such reads that are not done yet.";

    // The other nodes.
    PEERS_CONNECTED: Gauge One [] "millrace_peers_connected"
        "Other nodes to which this node has a stream.";
    PEER_CONNECTED: Gauge One ["peer"] "millrace_peer_connected"
        "Whether this node has a stream to that other one, of those that it ever had something to ask.";
    PEER_UNANSWERED: Counter One ["peer", "reason"] "millrace_peer_calls_unanswered_total"
        "Calls to another node that had no reply, by reason: unreachable, timeout or overloaded.";
    STRANGERS: Gauge One [] "millrace_seeds_of_other_clusters"
        "Seeds of this node that belong to another cluster: what clients send there is not here.";
    CERTIFICATE_EXPIRY: Gauge Seconds [] "millrace_certificate_expiry_seconds"
        "When the certificate expires that this node shows to other nodes, from the Unix epoch on. Not told without one.";
    API_CERTIFICATE_EXPIRY: Gauge Seconds [] "millrace_api_certificate_expiry_seconds"
        "When the certificate of --api-tls-dir expires, which clients see, from the Unix epoch on. Not told without one.";

    // Room for more.
    ADMISSION_FULL: Gauge One ["resource"] "millrace_admission_full"
        "Whether this node's disk or memory is above its high watermark, by resource: disk or memory. Then its largest resources may not grow here, and above the hard watermark none may.";
    ADMISSION_REFUSED: Counter One [] "millrace_admission_refused_total"
        "Commands that this node, as leader, throttled because they add data and no majority of their group has room.";
    MEMORY_STORED: Gauge Bytes [] "millrace_memory_stored_bytes"
        "Estimated memory of open replicas, with their messages, and of the catalog.";
    MEMORY_LIMIT: Gauge Bytes [] "millrace_memory_limit_bytes"
        "Bytes of memory that the process may have. At 60 % of it, what is stored counts as too much.";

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
        "How far this node's clock is ahead of the time that a majority's clocks allow, negative if it is behind. Beyond a second the agreed time is used instead. Not told while the time is unknown.";
    CLOCK_AGREED: Gauge One [] "millrace_clock_agreed"
        "Whether a majority's clocks, as far as this node hears them, decide the time. If not, it goes on with the monotonic clock from when they last did; a node that has just started writes nothing until they do.";

    // The node.
    READY: Gauge One [] "millrace_ready"
        "Whether the node is ready for clients.";
    BUILD: Gauge One ["version", "node"] "millrace_build_info"
        "Always 1; the version of the program and the number of the node are its labels.";
    CPU: Counter Seconds [] "process_cpu_seconds_total"
        "Processor time, in user and kernel mode.";
    RESIDENT: Gauge Bytes [] "process_resident_memory_bytes"
        "Memory in RAM.";
    VIRTUAL: Gauge Bytes [] "process_virtual_memory_bytes"
        "Address space.";
    DESCRIPTORS: Gauge One [] "process_open_fds"
        "Open file descriptors.";
    DESCRIPTORS_MAX: Gauge One [] "process_max_fds"
        "File descriptors that may be open.";
    THREADS: Gauge One [] "process_threads"
        "Threads.";
    STANDSTILL: Histogram Seconds [] "millrace_runtime_standstill_duration_seconds"
        "Time that a runtime thread spent in one step of a task, of those steps that took 50 ms and more and are over. Nothing else has its turn on that thread meanwhile.";
    STANDSTILL_LONGEST: Gauge Seconds [] "millrace_runtime_standstill_longest_seconds"
        "The longest of these since the process started, one that is not over included. Take the maximum over nodes.";
    STANDSTILL_NOW: Gauge One [] "millrace_runtime_threads_standing_still"
        "Runtime threads that stand still while the page is made.";
    STARTED: Gauge Seconds [] "process_start_time_seconds"
        "When the process started, from the Unix epoch on.";
}
