//! Scales the write-ahead log's sizes down for a small machine.
//!
//! With the defaults, the log alone would fill a 1 GB disk before purging anything. So segments,
//! payload files and the checkpoint interval are limited to fractions of the disk. The log's cache
//! is limited to a fraction of the memory.

use raft::env::Env;

use super::NodeConfig;

/// The minimum number of log segments that fit on a disk. The log uses 16, and briefly up to twice
/// as many.
const SEGMENTS_PER_DISK: u64 = 64;
/// The minimum segment size, which fits several full batches.
const SEGMENT_BYTES_MIN: u64 = 4 << 20;
/// A group's log may grow by this fraction of the disk between checkpoints.
const CHECKPOINTS_PER_DISK: u64 = 16;

/// The log's cache takes at most this fraction of the memory. No watermark counts it.
const CACHES_PER_MEMORY: u64 = 16;

/// Reduces the segment size and the checkpoint interval if the disk is small, and the log's cache
/// if the memory is.
pub fn fit_disk(config: &mut NodeConfig, env: &Env) {
    if let Some(memory) = config.marks.memory_limit(env) {
        let cache = usize::try_from(memory / CACHES_PER_MEMORY).unwrap_or(usize::MAX);
        config.wal.node_cache_bytes = config.wal.node_cache_bytes.min(cache);
    }
    let Some(space) = env.host.space(&config.data_dir) else {
        return;
    };
    let total = space.total_bytes;
    let segment = (total / SEGMENTS_PER_DISK).max(SEGMENT_BYTES_MIN);
    if segment < config.wal.segment_bytes {
        tracing::warn!(
            disk_bytes = total,
            segment_bytes = segment,
            "the disk is small; using smaller log segments than configured"
        );
        config.wal.segment_bytes = segment;
    }
    // Payload files must be small too, because a file is freed only as a whole.
    config.blobs.file_bytes = config.blobs.file_bytes.min(segment);
    config.checkpoint_bytes = config.checkpoint_bytes.min(total / CHECKPOINTS_PER_DISK);
}
