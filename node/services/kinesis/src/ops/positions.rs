//! Tracks the shard and sequence number of each record in a call.

use api_kinesis::{SequenceNumber, ShardId};
use raft::command::catalog::ShardRecord;
use raft::command::producer::ProducedCall;
use raft::command::shard::PlacedRecords;

use super::Result;

/// A record's shard and sequence number.
pub(super) type RecordPosition = (ShardId, SequenceNumber);

/// Stores the results of records by their index in the call.
pub(super) fn fill(
    places: &mut [Option<Result<RecordPosition>>],
    found: impl IntoIterator<Item = (usize, Result<RecordPosition>)>,
) {
    for (number, place) in found {
        if let Some(slot) = places.get_mut(number) {
            *slot = Some(place);
        }
    }
}

/// Stores the places of the records that a shard has of a producer's call.
pub(super) fn fill_produced(
    places: &mut [Option<Result<RecordPosition>>],
    shard: &ShardRecord,
    stored: &ProducedCall,
) {
    for attempt in &stored.attempts {
        fill(places, positions_of(shard, &attempt.into()));
    }
}

/// The places of stored records, by their index in the call.
pub(super) fn positions_of(
    shard: &ShardRecord,
    placed: &PlacedRecords,
) -> impl Iterator<Item = (usize, Result<RecordPosition>)> {
    let PlacedRecords { first, arrived_ms, .. } = *placed;
    let (number, created_seconds) = (shard.number, shard.created_seconds);
    placed.numbers.iter().zip(first..).map(move |(of_call, index)| {
        let sequence_number = SequenceNumber {
            shard_created_seconds: created_seconds,
            index,
            arrived_seconds: arrived_ms / 1000,
            shard: number,
        };
        (*of_call as usize, Ok((ShardId(number), sequence_number)))
    })
}
