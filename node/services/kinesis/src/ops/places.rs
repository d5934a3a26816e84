//! Where the records of a call were put.

use api_kinesis::{SequenceNumber, ShardId};
use raft::command::catalog::ShardRecord;
use raft::command::shard::Placed;

use super::Result;

/// The shard that has a record, and the record's place.
pub(super) type Place = (ShardId, SequenceNumber);

/// Notes what became of records, by their numbers in the call.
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

/// Where records were put, by their numbers in the call.
pub(super) fn places_of(
    shard: &ShardRecord,
    placed: &Placed,
) -> impl Iterator<Item = (usize, Result<Place>)> {
    let Placed {
        first, arrived_ms, ..
    } = *placed;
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
