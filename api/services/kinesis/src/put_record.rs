//! `PutRecord`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use api_wire::types::Blob;
use serde::{Deserialize, Serialize};

use super::entry::{Entry, EntryWire};
use super::errors;
use super::rules::SEQUENCE_NUMBER;
use super::sequence_number::SequenceNumber;
use super::shard_id::ShardId;
use super::stream_ref::StreamRef;
use super::stream_settings::EncryptionType;
use super::violations::Violations;
use super::wire;

/// A record to put.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    /// The record.
    pub record: Entry,
    /// An earlier record of the same client and partition key. All records of a shard are in the
    /// order in which they arrive, so there is nothing more to do about it.
    pub after: Option<SequenceNumber>,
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
    data: Option<Blob>,
    partition_key: Option<String>,
    explicit_hash_key: Option<String>,
    sequence_number_for_ordering: Option<String>,
    dry_run: Option<bool>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let record = EntryWire {
            data: wire.data,
            partition_key: wire.partition_key,
            explicit_hash_key: wire.explicit_hash_key,
        };
        record.check_model(&mut model, "");
        let after = wire.sequence_number_for_ordering.as_deref();
        model.text("sequenceNumberForOrdering", after, &SEQUENCE_NUMBER);
        let (name, arn) = (wire.stream_name.as_deref(), wire.stream_arn.as_deref());
        let stream = wire::stream(model, name, arn, caller)?;
        // Producers send "0" if they have no earlier record.
        let after = after.filter(|number| !SequenceNumber::is_below_all(number));
        let after = after.map(|number| {
            let refuse = || errors::invalid_number_for_ordering(number, &stream);
            SequenceNumber::read(number).ok_or_else(refuse)
        });
        Ok(Input {
            record: record.check()?,
            after: after.transpose()?,
            dry_run: wire.dry_run.unwrap_or(false),
            stream,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

impl Input {
    /// Refuses a record that is to come after one that is yet to arrive.
    ///
    /// # Errors
    /// `InvalidArgumentException`.
    pub fn check_order(&self, now_ms: u64) -> Result<(), ApiError> {
        match self.after {
            Some(after) if after.arrived_seconds > now_ms / 1000 => Err(
                errors::invalid_number_for_ordering(&after.to_string(), &self.stream),
            ),
            _ => Ok(()),
        }
    }
}

/// Where a record was put.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    /// Its shard.
    pub shard_id: ShardId,
    /// Its place.
    pub sequence_number: SequenceNumber,
    /// How it is encrypted; absent if it is not.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub encryption_type: Option<EncryptionType>,
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use serde_json::{Value, json};

    use super::*;
    use crate::example::{input, refusal};
    use crate::hash_key::HashKey;

    fn put(members: Value) -> Value {
        let mut wire = json!({ "StreamName": "s", "Data": "//4=" });
        let members = members.as_object().unwrap().clone();
        wire.as_object_mut().unwrap().extend(members);
        wire
    }

    #[test]
    fn the_explicit_hash_key_goes_before_that_of_the_partition_key() {
        let of = |members| input::<Input>(put(members)).unwrap().record;
        let record = of(json!({ "PartitionKey": "a" }));
        assert_eq!(record.data, Bytes::from_static(b"\xff\xfe"));
        assert_eq!((record.hash_key, record.bytes()), (Some(HashKey::of("a")), 3));
        let record = of(json!({ "PartitionKey": "a", "ExplicitHashKey": "7" }));
        assert_eq!(record.hash_key, Some(HashKey(7)));
        let record = of(json!({ "ExplicitHashKey": "7" }));
        assert_eq!((record.partition_key, record.hash_key), (None, None));
    }

    #[test]
    fn members_keep_the_bounds_of_the_model() {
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
            let message = refusal::<Input>(wire);
            assert!(message.contains(part), "{message}");
        }
        assert!(input::<Input>(put(json!({ "PartitionKey": "é".repeat(256) }))).is_ok());
    }

    #[test]
    fn data_has_at_most_ten_mebibytes() {
        let put = |bytes| {
            let wire = Wire {
                stream_name: Some("s".to_owned()),
                stream_arn: None,
                data: Some(Blob(vec![0; bytes].into())),
                partition_key: Some("k".to_owned()),
                explicit_hash_key: None,
                sequence_number_for_ordering: None,
                dry_run: None,
            };
            <Input as protocol::Input>::check(wire, &crate::example::caller())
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
        let input: Input = input(order(earlier.to_string())).unwrap();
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
        assert_eq!(refusal::<Input>(order(foreign.clone())), text(&foreign));
    }

    #[test]
    fn a_number_below_all_records_asks_for_no_order() {
        for number in ["0".to_owned(), "5".to_owned(), "9".repeat(55), "1".repeat(56)] {
            let wire = put(json!({ "SequenceNumberForOrdering": number }));
            assert_eq!(input::<Input>(wire).unwrap().after, None);
        }
    }
}
