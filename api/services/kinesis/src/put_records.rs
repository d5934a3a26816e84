//! `PutRecords`.

use api_wire::arn::Arn;
use api_wire::error::{self, ApiError};
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::entry::{Entry, EntryWire};
use super::errors;
use super::sequence_number::SequenceNumber;
use super::shard_id::ShardId;
use super::stream_ref::StreamRef;
use super::stream_settings::EncryptionType;
use super::violations::Violations;
use super::wire;

/// A call has at most this many records.
const RECORDS: (usize, usize) = (1, 500);
/// The records of a call have at most this many bytes, with their partition keys.
const BYTES_MAX: usize = 10 << 20;

/// Records to put.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    /// The records.
    pub records: Vec<Entry>,
    /// Whether nothing is to be done.
    pub dry_run: bool,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    stream_name: Option<String>,
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    records: Option<Vec<EntryWire>>,
    dry_run: Option<bool>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        if wire.records.is_none() {
            model.missing("records");
        }
        let records = wire.records.as_deref().unwrap_or_default();
        // AWS shows each record by the name of its class.
        let shown = match records.len() {
            0 => "'[]'".to_owned(),
            count => format!("'[{count} records]'"),
        };
        if wire.records.is_some() {
            model.length("records", shown, records.len(), RECORDS);
        }
        for (place, record) in (1..).zip(records) {
            record.check_model(&mut model, format_args!("records.{place}.member."));
        }
        let (name, arn) = (wire.stream_name.as_deref(), wire.stream_arn.as_deref());
        let stream = wire::stream(model, name, arn, caller)?;
        let records = wire.records.unwrap_or_default().into_iter().map(EntryWire::check);
        let records: Vec<Entry> = records.collect::<Result<_, _>>()?;
        if records.iter().map(Entry::bytes).sum::<usize>() > BYTES_MAX {
            return Err(errors::records_too_large(BYTES_MAX));
        }
        Ok(Input {
            stream,
            records,
            dry_run: wire.dry_run.unwrap_or(false),
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

/// What became of each record, in the order of the request.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    failed_record_count: usize,
    records: Vec<Outcome>,
    #[serde(skip_serializing_if = "Option::is_none")]
    encryption_type: Option<EncryptionType>,
}

/// What became of a record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum Outcome {
    /// It was put.
    #[serde(rename_all = "PascalCase")]
    Put {
        /// Its place.
        sequence_number: SequenceNumber,
        /// Its shard.
        shard_id: ShardId,
    },
    /// It was not put, and can be sent again.
    #[serde(rename_all = "PascalCase")]
    Failed {
        /// The name of the error.
        error_code: &'static str,
        /// What it says.
        error_message: String,
    },
}

impl From<ApiError> for Outcome {
    /// Clients know two errors here: that a shard has no room, and that the server failed.
    fn from(error: ApiError) -> Outcome {
        match error.is(&errors::PROVISIONED_THROUGHPUT_EXCEEDED) {
            true => Outcome::Failed {
                error_code: error.spec().shape,
                error_message: error.message().to_owned(),
            },
            false => Outcome::Failed {
                error_code: error::INTERNAL_FAILURE.shape,
                error_message: "Internal service failure.".to_owned(),
            },
        }
    }
}

impl Output {
    /// One outcome for each record. Without encryption its type is absent.
    pub fn new(records: Vec<Outcome>, encryption_type: Option<EncryptionType>) -> Output {
        let has_failed = |outcome: &&Outcome| matches!(outcome, Outcome::Failed { .. });
        Output {
            failed_record_count: records.iter().filter(has_failed).count(),
            records,
            encryption_type,
        }
    }
}

#[cfg(test)]
mod tests {
    use api_wire::types::Blob;
    use serde_json::json;

    use super::*;
    use crate::example::{caller, input, refusal, stream};
    use crate::hash_key::HashKey;

    #[test]
    fn records_are_checked_one_by_one() {
        let records = json!([{ "Data": "", "PartitionKey": "a" }, { "Data": "//4=" }]);
        let put: Input = input(json!({ "StreamName": "s", "Records": records })).unwrap();
        let hash_keys: Vec<_> = put.records.iter().map(|record| record.hash_key).collect();
        assert_eq!(hash_keys, [Some(HashKey::of("a")), None]);
        let records = json!([{ "Data": "" }, { "PartitionKey": "" }]);
        assert_eq!(
            refusal::<Input>(json!({ "StreamName": "s", "Records": records })),
            "ValidationException: 2 validation errors detected: Value null at \
             'records.2.member.data' failed to satisfy constraint: Member must not be null; Value \
             '' at 'records.2.member.partitionKey' failed to satisfy constraint: Member must have \
             length greater than or equal to 1"
        );
    }

    fn put(count: usize, bytes: usize) -> Result<Input, ApiError> {
        let record = || EntryWire {
            data: Some(Blob(vec![0; bytes].into())),
            partition_key: Some("k".to_owned()),
            explicit_hash_key: None,
        };
        let wire = Wire {
            stream_name: Some("s".to_owned()),
            stream_arn: None,
            records: Some((0..count).map(|_| record()).collect()),
            dry_run: None,
        };
        <Input as protocol::Input>::check(wire, &caller())
    }

    #[test]
    fn a_call_has_up_to_500_records_and_ten_mebibytes() {
        assert_eq!(put(500, 1).unwrap().records.len(), 500);
        for (count, bound) in [
            (0, "greater than or equal to 1"),
            (501, "less than or equal to 500"),
        ] {
            let message = put(count, 0).unwrap_err().message().to_owned();
            assert!(message.contains(bound), "{message}");
        }
        let half = 5 << 20;
        assert!(put(2, half - 1).is_ok());
        assert_eq!(
            put(2, half).unwrap_err().to_string(),
            "InvalidArgumentException: Records size exceeds 10 MB limit"
        );
    }

    /// As AWS documents it.
    #[test]
    fn each_record_has_an_outcome() {
        let sequence_number = SequenceNumber::first(ShardId(0), 1_700_000_000);
        let (shard_id, full) = (ShardId(0), errors::throughput_exceeded(ShardId(1), &stream("s")));
        let put = Outcome::Put {
            sequence_number,
            shard_id,
        };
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
        let output = Output::new(outcomes, Some(EncryptionType::Kms));
        assert_eq!(serde_json::to_value(output).unwrap(), expected);
    }
}
