//! Commands to a shard, made from a recipe.

use bytes::Bytes;
use prost::Message as _;
use raft::command::shard::{
    CloseShard, ConfigureShard, ExpireRecords, PutRecords, ReadRecords, RecallRecords, RecordEntry,
    ShardCommand, ShardOp,
};

use crate::queue::span;
use crate::recipe::Recipe;

/// More records than a block has.
const MANY: usize = 5_000;

/// One command, encoded; now and then one that no version knows.
pub fn command(recipe: &mut Recipe) -> Bytes {
    if recipe.chance(3) {
        return Bytes::copy_from_slice(recipe.bytes());
    }
    let invocation = match recipe.below(4) {
        0 => Bytes::copy_from_slice(&[recipe.byte() % 4; 16]),
        _ => Bytes::new(),
    };
    let op = Some(op(recipe));
    ShardCommand { invocation, op }.encode_to_vec().into()
}

fn op(recipe: &mut Recipe) -> ShardOp {
    match recipe.below(16) {
        0 => ShardOp::Close(CloseShard {}),
        1 => ShardOp::Recall(RecallRecords {}),
        2 => ShardOp::Expire(ExpireRecords {}),
        3 => ShardOp::Configure(ConfigureShard {
            version: recipe.number(),
            retention_ms: span(recipe),
            records_per_second: recipe.small_number(),
            bytes_per_second: recipe.number(),
            kept_since_ms: recipe.number(),
            bytes_max: recipe.number(),
        }),
        4 => ShardOp::Read(read_request(recipe)),
        5 => ShardOp::Put(PutRecords { entries: vec![entry(recipe); MANY] }),
        _ => ShardOp::Put(PutRecords {
            entries: (0..recipe.below(4)).map(|_| entry(recipe)).collect(),
        }),
    }
}

fn entry(recipe: &mut Recipe) -> RecordEntry {
    RecordEntry {
        number: recipe.small_number(),
        partition_key: recipe.below(4).to_string(),
        data: Bytes::copy_from_slice(recipe.bytes()),
    }
}

/// What somebody reads.
pub fn read_request(recipe: &mut Recipe) -> ReadRecords {
    ReadRecords {
        from: recipe.number(),
        since_ms: recipe.number(),
        records_max: recipe.small_number(),
        bytes_max: recipe.number(),
        ..ReadRecords::default()
    }
}
