//! Splits records that hold several others.

use std::sync::Arc;

use bytes::Bytes;
use md5::{Digest, Md5};
use prost::Message;
use serde_json::value::RawValue;

use super::{DeliveryRecord, KinesisOrigin, RecordFailure};
use crate::settings::Deaggregation;

/// AWS's limit for `RecordDeAggregation`.
const PARTS_MAX: usize = 500;
/// The Kinesis Producer Library (KPL) writes these bytes, an [`Aggregate`], and its MD5 digest.
const KPL_MAGIC: &[u8] = b"\xF3\x89\x9A\xC2";
/// The KPL makes no larger aggregate.
const KPL_BYTES_MAX: usize = 1 << 20;
/// A partition key has up to 256 characters.
const KEY_BYTES_MAX: usize = 1_024;

#[derive(Message)]
struct Aggregate {
    #[prost(string, repeated, tag = "1")]
    partition_keys: Vec<String>,
    #[prost(message, repeated, tag = "3")]
    records: Vec<UserRecord>,
}

#[derive(Message)]
struct UserRecord {
    #[prost(uint32, optional, tag = "1")]
    partition_key_index: Option<u32>,
    #[prost(bytes = "bytes", optional, tag = "3")]
    data: Option<Bytes>,
}

/// Whether a record comes from Kinesis and starts like a KPL aggregate.
pub fn looks_like_kpl(record: &DeliveryRecord) -> bool {
    record.kinesis.is_some() && record.data.starts_with(KPL_MAGIC)
}

/// The records in a KPL aggregate. Returns `None` for other data, including damaged aggregates.
pub fn split_kpl(record: &DeliveryRecord) -> Option<Vec<DeliveryRecord>> {
    let origin = record.kinesis.as_deref()?;
    let (body, digest) = record.data.strip_prefix(KPL_MAGIC)?.split_last_chunk::<16>()?;
    if body.len() > KPL_BYTES_MAX || Md5::digest(body)[..] != digest[..] {
        return None;
    }
    let aggregate = Aggregate::decode(record.data.slice_ref(body)).ok()?;
    let mut origins = vec![None; aggregate.partition_keys.len()];
    let mut parts = Vec::new();
    for (subsequence, part) in (0..).zip(aggregate.records) {
        let index = part.partition_key_index? as usize;
        let key = aggregate.partition_keys.get(index).filter(|key| key.len() <= KEY_BYTES_MAX)?;
        let origin = origins[index].get_or_insert_with(|| {
            Arc::new(KinesisOrigin { partition_key: key.clone(), ..origin.clone() })
        });
        parts.push(DeliveryRecord {
            data: part.data?,
            kinesis: Some(origin.clone()),
            subsequence,
            ..record.clone()
        });
    }
    (!parts.is_empty()).then_some(parts)
}

/// The parts of a record by `RecordDeAggregation`. Empty parts are left out.
///
/// # Errors
/// If there are more than 500 parts, or JSON parts are not objects.
pub fn split(data: &Bytes, rule: &Deaggregation) -> Result<Vec<Bytes>, RecordFailure> {
    let failure =
        |message: &str| RecordFailure::new("DynamicPartitioning.DeaggregationFailed", message);
    let parts: Vec<&[u8]> = match rule {
        Deaggregation::Json => {
            let values = serde_json::Deserializer::from_slice(data).into_iter::<&RawValue>();
            let objects = values.take(PARTS_MAX + 1).map(|value| match value {
                Ok(value) if value.get().starts_with('{') => Ok(value.get().as_bytes()),
                _ => Err(failure("The record is not a sequence of JSON objects.")),
            });
            objects.collect::<Result<_, _>>()?
        }
        Deaggregation::Delimited(delimiter) => {
            let ends = memchr::memmem::find_iter(data, delimiter).chain([data.len()]);
            let mut start = 0;
            let parts =
                ends.map(|end| &data[std::mem::replace(&mut start, end + delimiter.len())..end]);
            parts.filter(|part| !part.is_empty()).take(PARTS_MAX + 1).collect()
        }
    };
    if parts.len() > PARTS_MAX {
        return Err(failure(&format!("The record has more than {PARTS_MAX} parts.")));
    }
    Ok(parts.into_iter().map(|part| data.slice_ref(part)).collect())
}
