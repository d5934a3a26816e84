//! Starting positions for shard iterators and subscriptions.

use api_wire::error::ApiError;
use api_wire::timestamp::Timestamp;

use super::errors;
use super::generated::ShardIteratorType;
use super::sequence_number::SequenceNumber;
use super::shard_id::ShardId;
use super::stream_ref::StreamRef;

/// The position at which reading starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StartingPosition {
    /// With the oldest record that is kept.
    TrimHorizon,
    /// With the next record that is put.
    Latest,
    /// With the first record that arrived then or later.
    AtTimestamp(Timestamp),
    /// With the record of that number.
    AtSequenceNumber(SequenceNumber),
    /// With the record after that one.
    AfterSequenceNumber(SequenceNumber),
}

impl StartingPosition {
    /// Parses a position whose parts satisfy the model's constraints. Only sequence numbers in
    /// Millrace's layout are accepted.
    ///
    /// # Errors
    /// `InvalidArgumentException` if a part is missing or superfluous, or if the sequence number is
    /// malformed or belongs to another shard.
    pub(super) fn check(
        kind: ShardIteratorType,
        number: Option<&str>,
        timestamp: Option<Timestamp>,
        (stream, shard): (&StreamRef, ShardId),
    ) -> Result<StartingPosition, ApiError> {
        let read = || {
            let number = number.ok_or_else(|| errors::sequence_number_missing(kind))?;
            let read = SequenceNumber::read(number)
                .ok_or_else(|| errors::invalid_starting_number(number, shard, stream))?;
            if read.shard == shard.0 {
                Ok(read)
            } else {
                Err(errors::number_of_other_shard(ShardId(read.shard), shard))
            }
        };
        let position = match kind {
            ShardIteratorType::AtSequenceNumber => StartingPosition::AtSequenceNumber(read()?),
            ShardIteratorType::AfterSequenceNumber => {
                StartingPosition::AfterSequenceNumber(read()?)
            }
            _ if number.is_some() => return Err(errors::sequence_number_unwanted(kind)),
            ShardIteratorType::TrimHorizon => StartingPosition::TrimHorizon,
            ShardIteratorType::Latest => StartingPosition::Latest,
            ShardIteratorType::AtTimestamp => {
                StartingPosition::AtTimestamp(timestamp.ok_or_else(errors::timestamp_missing)?)
            }
        };
        Ok(position)
    }

    /// Rejects a time in the future.
    ///
    /// # Errors
    /// `InvalidArgumentException`.
    pub fn check_time(&self, now_ms: u64) -> Result<(), ApiError> {
        match self {
            StartingPosition::AtTimestamp(time) if time.as_millis() > now_ms => {
                Err(errors::timestamp_in_future(time.as_millis(), now_ms))
            }
            _ => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::example::stream;

    fn check(
        kind: ShardIteratorType,
        number: Option<&str>,
        millis: Option<u64>,
    ) -> Result<StartingPosition, String> {
        let time = millis.and_then(Timestamp::from_millis);
        let position = StartingPosition::check(kind, number, time, (&stream("s"), ShardId(2)));
        position.map_err(|error| {
            assert!(error.is(&errors::INVALID_ARGUMENT));
            error.message().to_owned()
        })
    }

    #[test]
    fn positions_have_what_their_kind_needs() {
        let number = SequenceNumber::first(ShardId(2), 1_700_000_000);
        let text = number.to_string();
        let text = Some(text.as_str());
        assert_eq!(check(ShardIteratorType::Latest, None, None), Ok(StartingPosition::Latest));
        assert_eq!(
            check(ShardIteratorType::TrimHorizon, None, Some(1)),
            Ok(StartingPosition::TrimHorizon)
        );
        assert_eq!(
            check(ShardIteratorType::AtSequenceNumber, text, None),
            Ok(StartingPosition::AtSequenceNumber(number))
        );
        assert_eq!(
            check(ShardIteratorType::AfterSequenceNumber, text, None),
            Ok(StartingPosition::AfterSequenceNumber(number))
        );
        let time = Timestamp::from_millis(5).unwrap();
        assert_eq!(
            check(ShardIteratorType::AtTimestamp, None, Some(5)),
            Ok(StartingPosition::AtTimestamp(time))
        );
    }

    #[test]
    fn positions_are_rejected_in_the_words_of_aws() {
        let either = "Must either specify (1) AT_SEQUENCE_NUMBER or AFTER_SEQUENCE_NUMBER and \
             StartingSequenceNumber or (2) TRIM_HORIZON or LATEST and no StartingSequenceNumber. \
             Request specified";
        let other = SequenceNumber::first(ShardId(5), 1_700_000_000).to_string();
        for (kind, number, rejection) in [
            (
                ShardIteratorType::AtSequenceNumber,
                None,
                format!("{either} AT_SEQUENCE_NUMBER and no StartingSequenceNumber."),
            ),
            (
                ShardIteratorType::Latest,
                Some("5"),
                format!("{either} LATEST and also a StartingSequenceNumber."),
            ),
            (
                ShardIteratorType::AfterSequenceNumber,
                Some("5"),
                "StartingSequenceNumber 5 used in GetShardIterator on shard shardId-000000000002 \
                 in stream s under account 000000000000 is invalid."
                    .to_owned(),
            ),
            (
                ShardIteratorType::AfterSequenceNumber,
                Some(other.as_str()),
                "Invalid StartingSequenceNumber. It encodes shardId-000000000005, while it was \
                 used in a call to a shard with shardId-000000000002"
                    .to_owned(),
            ),
            (
                ShardIteratorType::AtTimestamp,
                None,
                "Must specify timestampInMillis parameter for iterator of type AT_TIMESTAMP. \
                 Current request has no timestamp parameter."
                    .to_owned(),
            ),
        ] {
            assert_eq!(check(kind, number, None), Err(rejection));
        }
    }

    #[test]
    fn no_position_is_in_the_future() {
        let position = check(ShardIteratorType::AtTimestamp, None, Some(5)).unwrap();
        assert_eq!(position.check_time(5), Ok(()));
        assert_eq!(
            position.check_time(4).unwrap_err().message(),
            "The timestampInMillis parameter cannot be greater than the \
             currentTimestampInMillis. timestampInMillis: 5, currentTimestampInMillis: 4"
        );
        assert_eq!(StartingPosition::Latest.check_time(0), Ok(()));
    }
}
