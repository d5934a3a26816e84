//! Tracks the shard and sequence number of each record in a call.

use api_kinesis::{SequenceNumber, ShardId};
use raft::command::catalog::ShardRecord;
use raft::command::producer::Produced;
use raft::command::shard::Placed;

use super::Result;

/// A record's shard and sequence number.
pub(super) type Place = (ShardId, SequenceNumber);

/// Stores the results of records by their index in the call.
pub(super) fn fill(
    places: &mut [Option<Result<Place>>],
    found: impl IntoIterator<Item = (usize, Result<Place>)>,
) {
    for (number, place) in found {
        if let Some(slot) = places.get_mut(number) {
            *slot = Some(place);
        }
    }
}

/// Stores the places of the records that a shard has of a producer's call.
pub(super) fn fill_produced(
    places: &mut [Option<Result<Place>>],
    shard: &ShardRecord,
    stored: &Produced,
) {
    for attempt in &stored.attempts {
        fill(places, places_of(shard, &attempt.into()));
    }
}

/// The places of stored records, by their index in the call.
pub(super) fn places_of(
    shard: &ShardRecord,
    placed: &Placed,
) -> impl Iterator<Item = (usize, Result<Place>)> {
    let Placed { first, arrived_ms, .. } = *placed;
    let (number, born_seconds) = (shard.number, shard.born_seconds);
    placed.numbers.iter().zip(first..).map(move |(of_call, index)| {
        let sequence_number = SequenceNumber {
            born_seconds,
            index,
            arrived_seconds: arrived_ms / 1000,
            shard: number,
        };
        (*of_call as usize, Ok((ShardId(number), sequence_number)))
    })
}
