//! The stored positions of a stream's mappings, for the admin calls.

use api_wire::arn::Arn;
use node_core::service::Backend;
use node_streams::{ReaderProgress, StreamReader};
use raft::command::catalog::ShardRecord;

use super::round::MappingPosition;
use crate::mappings::record::{self, MappingSource, MappingStart, SourceMapping};
use crate::mappings::store::read_here;

/// The mappings of a stream in its own account, with the positions that this node has.
pub fn stream_readers(backend: &Backend, arn: &str, shards: &[ShardRecord]) -> Vec<StreamReader> {
    let first =
        Arn::parse(arn).map(|arn| record::key(arn.account, arn.region, "")).unwrap_or_default();
    let mappings: Vec<SourceMapping> = backend.catalog.read(|c| {
        let all = c.resources(&first, None).filter_map(SourceMapping::of);
        all.filter(|mapping| mapping.source_arn.split("/consumer/").next() == Some(arn)).collect()
    });
    mappings.iter().filter_map(|mapping| reader(backend, mapping, shards)).collect()
}

fn reader(
    backend: &Backend,
    mapping: &SourceMapping,
    shards: &[ShardRecord],
) -> Option<StreamReader> {
    let MappingSource::Stream(settings) = &mapping.source else {
        return None;
    };
    let positions = shards.iter().filter_map(|shard| {
        let stored: Option<MappingPosition> = read_here(backend, &mapping.uuid, shard.group)?;
        let start = settings.start_indexes.get(&shard.group).copied().unwrap_or(0);
        let progress = ReaderProgress {
            version: 0,
            next: stored.map_or(start, |position| position.next),
            since_ms: match settings.start {
                MappingStart::AtTimestamp(since_ms) => since_ms,
                MappingStart::TrimHorizon | MappingStart::Latest => 0,
            },
        };
        Some((shard.number, progress))
    });
    Some(StreamReader {
        name: mapping.function_arn.split_once(":function:")?.1.to_owned(),
        detail: (!mapping.enabled).then(|| "disabled".to_owned()),
        shards: positions.collect(),
    })
}
