//! `PutRecord` and `PutRecords`. Record data is moved, never copied.

use api_wire::arn::Arn;
use api_wire::error::{self, ApiError};
use api_wire::sigv4::Caller;
use api_wire::validation::FromRequest;
use bytes::Bytes;
use serde::Serialize;

use super::errors;
use super::generated::{
    EncryptionType, PutRecordInput, PutRecordsInput, PutRecordsOutput, PutRecordsRequestEntry,
};
use super::hash_key::HashKey;
use super::sequence_number::SequenceNumber;
use super::shard_id::ShardId;
use super::stream_ref::StreamRef;

/// The records of a call have at most this many bytes, with their partition keys.
const BYTES_MAX: usize = 10 << 20;

/// A record to put.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordToPut {
    /// Its content.
    pub data: Bytes,
    /// Its partition key. Only streams that distribute records themselves accept records without
    /// one.
    pub partition_key: Option<String>,
    /// The hash key that selects the shard: the explicit one, or else that of the partition key.
    /// `None` without a partition key.
    pub hash_key: Option<HashKey>,
}

impl RecordToPut {
    fn parse(given: PutRecordsRequestEntry) -> Result<RecordToPut, ApiError> {
        let explicit = given
            .explicit_hash_key
            .map(|key| HashKey::read(&key).ok_or_else(|| errors::invalid_explicit_hash_key(&key)));
        let explicit = explicit.transpose()?;
        let own = |key: &String| explicit.unwrap_or_else(|| HashKey::of(key));
        Ok(RecordToPut {
            data: given.data.0,
            hash_key: given.partition_key.as_ref().map(own),
            partition_key: given.partition_key,
        })
    }

    /// The size that counts towards limits: data plus partition key.
    pub fn bytes(&self) -> usize {
        self.data.len() + self.partition_key.as_ref().map_or(0, String::len)
    }
}

/// One record for a stream.
#[derive(Debug)]
pub struct PutRecord {
    /// The stream.
    pub stream: StreamRef,
    /// The record.
    pub record: RecordToPut,
    /// An earlier record of the same client and partition key. Shards keep arrival order, so this
    /// needs no further handling.
    pub after: Option<SequenceNumber>,
    /// Whether this is a dry run.
    pub dry_run: bool,
}

impl FromRequest for PutRecord {
    type Request = PutRecordInput;

    fn parse(request: PutRecordInput, caller: &Caller) -> Result<Self, ApiError> {
        let stream = StreamRef::from_members(&request.stream_name, &request.stream_arn, caller)?;
        // Producers send "0" if they have no earlier record.
        let after = request.sequence_number_for_ordering.as_deref();
        let after = after.filter(|number| !SequenceNumber::is_below_all(number));
        let after = after.map(|number| {
            let invalid = || errors::invalid_number_for_ordering(number, &stream);
            SequenceNumber::read(number).ok_or_else(invalid)
        });
        let record = PutRecordsRequestEntry {
            data: request.data,
            explicit_hash_key: request.explicit_hash_key,
            partition_key: request.partition_key,
        };
        Ok(PutRecord {
            record: RecordToPut::parse(record)?,
            after: after.transpose()?,
            dry_run: request.dry_run.unwrap_or(false),
            stream,
        })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

impl PutRecord {
    /// Rejects a record whose predecessor's sequence number is in the future.
    ///
    /// # Errors
    /// `InvalidArgumentException`.
    pub fn check_order(&self, now_ms: u64) -> Result<(), ApiError> {
        match self.after {
            Some(after) if after.arrived_seconds > now_ms / 1000 => {
                Err(errors::invalid_number_for_ordering(&after.to_string(), &self.stream))
            }
            _ => Ok(()),
        }
    }
}

/// Records to put.
#[derive(Debug)]
pub struct PutRecords {
    /// The stream.
    pub stream: StreamRef,
    /// The records.
    pub records: Vec<RecordToPut>,
    /// Whether this is a dry run.
    pub dry_run: bool,
}

impl FromRequest for PutRecords {
    type Request = PutRecordsInput;

    fn parse(request: PutRecordsInput, caller: &Caller) -> Result<Self, ApiError> {
        let stream = StreamRef::from_members(&request.stream_name, &request.stream_arn, caller)?;
        let records = request.records.into_iter().map(RecordToPut::parse);
        let records: Vec<RecordToPut> = records.collect::<Result<_, _>>()?;
        if records.iter().map(RecordToPut::bytes).sum::<usize>() > BYTES_MAX {
            return Err(errors::records_too_large(BYTES_MAX));
        }
        Ok(PutRecords { stream, records, dry_run: request.dry_run.unwrap_or(false) })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

/// The result of putting a record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum PutRecordOutcome {
    /// It was put.
    #[serde(rename_all = "PascalCase")]
    Put {
        /// Its sequence number.
        sequence_number: SequenceNumber,
        /// Its shard.
        shard_id: ShardId,
    },
    /// It was not put, and can be sent again.
    #[serde(rename_all = "PascalCase")]
    Failed {
        /// The name of the error.
        error_code: &'static str,
        /// The error message.
        error_message: String,
    },
}

impl From<ApiError> for PutRecordOutcome {
    /// Clients know two errors here: throughput exceeded and internal failure.
    fn from(error: ApiError) -> PutRecordOutcome {
        if error.is(&errors::PROVISIONED_THROUGHPUT_EXCEEDED) {
            PutRecordOutcome::Failed {
                error_code: error.spec().shape,
                error_message: error.message().to_owned(),
            }
        } else {
            PutRecordOutcome::Failed {
                error_code: error::INTERNAL_FAILURE.shape,
                error_message: "Internal service failure.".to_owned(),
            }
        }
    }
}

impl PutRecordsOutput {
    /// One outcome for each record. Without encryption its type is absent.
    pub fn new(
        records: Vec<PutRecordOutcome>,
        encryption_type: Option<EncryptionType>,
    ) -> PutRecordsOutput {
        let has_failed =
            |outcome: &&PutRecordOutcome| matches!(outcome, PutRecordOutcome::Failed { .. });
        PutRecordsOutput {
            failed_record_count: Some(records.iter().filter(has_failed).count() as u32),
            records,
            encryption_type,
        }
    }
}

#[cfg(test)]
mod tests {
    use api_wire::protocol;
    use api_wire::types::Blob;
    use serde_json::{Value, json};

    use super::*;
    use crate::example::{caller, input, rejection, stream};
    use crate::generated::unchecked;

    fn put(members: Value) -> Value {
        let mut wire = json!({ "StreamName": "s", "Data": "//4=" });
        let members = members.as_object().unwrap().clone();
        wire.as_object_mut().unwrap().extend(members);
        wire
    }

    #[test]
    fn the_explicit_hash_key_goes_before_that_of_the_partition_key() {
        let of = |members| input::<PutRecord>(put(members)).unwrap().record;
        let record = of(json!({ "PartitionKey": "a" }));
        assert_eq!(record.data, Bytes::from_static(b"\xff\xfe"));
        assert_eq!((record.hash_key, record.bytes()), (Some(HashKey::of("a")), 3));
        let record = of(json!({ "PartitionKey": "a", "ExplicitHashKey": "7" }));
        assert_eq!(record.hash_key, Some(HashKey(7)));
        let record = of(json!({ "ExplicitHashKey": "7" }));
        assert_eq!((record.partition_key, record.hash_key), (None, None));
    }

    #[test]
    fn put_record_keeps_the_bounds_of_the_model() {
        let long = "é".repeat(257);
        for (wire, part) in [
            (json!({ "StreamName": "s" }), "Value null at 'data'"),
            (
                put(json!({ "PartitionKey": "" })),
                "'partitionKey' failed to satisfy constraint: Member must have length greater",
            ),
            (
                put(json!({ "PartitionKey": long })),
                "'partitionKey' failed to satisfy constraint: Member must have length less",
            ),
            (
                put(json!({ "PartitionKey": "a", "ExplicitHashKey": "01" })),
                r"Member must satisfy regular expression pattern: 0|([1-9]\d{0,38})",
            ),
            (
                put(json!({ "PartitionKey": "a", "ExplicitHashKey": "9".repeat(39) })),
                "InvalidArgumentException: Invalid ExplicitHashKey. ExplicitHashKey must be in the \
                 range: [0, 2^128-1]. Specified value was 999",
            ),
        ] {
            let message = rejection::<PutRecord>(wire);
            assert!(message.contains(part), "{message}");
        }
        assert!(input::<PutRecord>(put(json!({ "PartitionKey": "é".repeat(256) }))).is_ok());
    }

    #[test]
    fn data_has_at_most_ten_mebibytes() {
        let put = |bytes| {
            let wire = unchecked::PutRecordInput {
                stream_name: Some("s".to_owned()),
                stream_arn: None,
                data: Some(Blob(vec![0; bytes].into())),
                partition_key: Some("k".to_owned()),
                explicit_hash_key: None,
                sequence_number_for_ordering: None,
                dry_run: None,
            };
            <PutRecord as protocol::OperationInput>::check(wire, &caller())
        };
        assert!(put(10 << 20).is_ok());
        assert_eq!(
            put((10 << 20) + 1).unwrap_err().message(),
            "1 validation error detected: Value 'java.nio.HeapByteBuffer[pos=0 lim=10485761 \
             cap=10485761]' at 'data' failed to satisfy constraint: Member must have length less \
             than or equal to 10485760"
        );
    }

    #[test]
    fn records_come_after_earlier_ones_only() {
        let earlier = SequenceNumber {
            arrived_seconds: 1_700_000_000,
            ..SequenceNumber::first(ShardId(1), 1_700_000_000)
        };
        let order = |number: String| put(json!({ "SequenceNumberForOrdering": number }));
        let input: PutRecord = input(order(earlier.to_string())).unwrap();
        assert_eq!(input.after, Some(earlier));
        assert_eq!(input.check_order(1_700_000_000_000), Ok(()));
        let text = |number: &str| {
            format!(
                "InvalidArgumentException: ExclusiveMinimumSequenceNumber {number} used in \
                 PutRecord on stream s under account 000000000000 is invalid."
            )
        };
        let future = input.check_order(1_699_999_999_999).unwrap_err();
        assert_eq!(future.to_string(), text(&earlier.to_string()));
        let foreign = "9".repeat(56);
        assert_eq!(rejection::<PutRecord>(order(foreign.clone())), text(&foreign));
    }

    #[test]
    fn a_number_below_all_records_asks_for_no_order() {
        for number in ["0".to_owned(), "5".to_owned(), "9".repeat(55), "1".repeat(56)] {
            let wire = put(json!({ "SequenceNumberForOrdering": number }));
            assert_eq!(input::<PutRecord>(wire).unwrap().after, None);
        }
    }

    #[test]
    fn records_are_checked_one_by_one() {
        let records = json!([{ "Data": "", "PartitionKey": "a" }, { "Data": "//4=" }]);
        let put: PutRecords = input(json!({ "StreamName": "s", "Records": records })).unwrap();
        let hash_keys: Vec<_> = put.records.iter().map(|record| record.hash_key).collect();
        assert_eq!(hash_keys, [Some(HashKey::of("a")), None]);
        let records = json!([{ "Data": "" }, { "PartitionKey": "" }]);
        assert_eq!(
            rejection::<PutRecords>(json!({ "StreamName": "s", "Records": records })),
            "ValidationException: 2 validation errors detected: Value null at \
             'records.2.member.data' failed to satisfy constraint: Member must not be null; Value \
             '' at 'records.2.member.partitionKey' failed to satisfy constraint: Member must have \
             length greater than or equal to 1"
        );
    }

    fn put_many(count: usize, bytes: usize) -> Result<PutRecords, ApiError> {
        let record = || unchecked::PutRecordsRequestEntry {
            data: Some(Blob(vec![0; bytes].into())),
            partition_key: Some("k".to_owned()),
            explicit_hash_key: None,
        };
        let wire = unchecked::PutRecordsInput {
            stream_name: Some("s".to_owned()),
            stream_arn: None,
            records: Some((0..count).map(|_| record()).collect()),
            dry_run: None,
        };
        <PutRecords as protocol::OperationInput>::check(wire, &caller())
    }

    #[test]
    fn a_call_has_up_to_500_records_and_ten_mebibytes() {
        assert_eq!(put_many(500, 1).unwrap().records.len(), 500);
        for (count, bound) in
            [(0, "greater than or equal to 1"), (501, "less than or equal to 500")]
        {
            let message = put_many(count, 0).unwrap_err().message().to_owned();
            assert!(message.contains(bound), "{message}");
        }
        let half = 5 << 20;
        assert!(put_many(2, half - 1).is_ok());
        assert_eq!(
            put_many(2, half).unwrap_err().to_string(),
            "InvalidArgumentException: Records size exceeds 10 MB limit"
        );
    }

    /// As AWS documents it.
    #[test]
    fn each_record_has_an_outcome() {
        let sequence_number = SequenceNumber::first(ShardId(0), 1_700_000_000);
        let (shard_id, full) = (ShardId(0), errors::throughput_exceeded(ShardId(1), &stream("s")));
        let put = PutRecordOutcome::Put { sequence_number, shard_id };
        let outcomes = vec![put, full.into(), error::service_unavailable().into()];
        let expected = json!({
            "FailedRecordCount": 2,
            "Records": [
                { "SequenceNumber": sequence_number, "ShardId": "shardId-000000000000" },
                {
                    "ErrorCode": "ProvisionedThroughputExceededException",
                    "ErrorMessage": "Rate exceeded for shard shardId-000000000001 in stream s \
                                     under account 000000000000.",
                },
                { "ErrorCode": "InternalFailure", "ErrorMessage": "Internal service failure." },
            ],
            "EncryptionType": "KMS",
        });
        let output = PutRecordsOutput::new(outcomes, Some(EncryptionType::Kms));
        assert_eq!(serde_json::to_value(output).unwrap(), expected);
    }
}
