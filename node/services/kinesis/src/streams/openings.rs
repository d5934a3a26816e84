//! The periods in which a stream's shards were open, for the filters of `ListShards`.

use std::collections::BTreeMap;

use api_kinesis::OpenPeriod;
use raft::command::catalog::{ShardLineage, StreamRecord};

/// The times of all shards, by number. A shard opens when the last of its parents has closed, and
/// its parents count as open until then. So each hash key had exactly one shard at any time.
pub(crate) fn openings(stream: &StreamRecord) -> BTreeMap<u32, OpenPeriod> {
    let mut openings: BTreeMap<u32, OpenPeriod> = BTreeMap::new();
    let lineage = ShardLineage::of(stream);
    // Parents come before their children.
    for shard in &stream.shards {
        let closed = shard.parents.iter().filter_map(|parent| openings.get(parent)?.closed_ms);
        // A shard without parents was open before any record of the stream.
        let opened_ms = closed.max().unwrap_or(0);
        for parent in &shard.parents {
            if let Some(parent) = openings.get_mut(parent) {
                parent.closed_ms = parent.closed_ms.map(|_| opened_ms);
            }
        }
        let closed_ms = (!lineage.is_open(shard)).then_some(shard.closed_ms.max(opened_ms));
        openings.insert(shard.number, OpenPeriod { opened_ms, closed_ms });
    }
    openings
}
