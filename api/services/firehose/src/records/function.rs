//! The event that a transforming function receives, and its untrusted answer.

use std::collections::BTreeMap;

use api_wire::foreign;
use bytes::Bytes;
use http::{HeaderMap, StatusCode};
use serde::Deserialize;
use serde_json::json;
use serde_json::value::RawValue;

use super::{BASE64, DeliveryRecord, RecordFailure};

/// Lambda's limit for an event and for an answer.
pub const PAYLOAD_BYTES_MAX: usize = 6 << 20;
/// The longest `metadata` of one record. An object key has at most 1,024 bytes.
const METADATA_BYTES_MAX: usize = 16 << 10;

/// What a function has decided for one record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TransformResult {
    /// The new data and its partition keys.
    Ok(Bytes, BTreeMap<String, String>),
    /// The record is not delivered.
    Dropped,
    /// The record goes to the error prefix.
    Failed(RecordFailure),
}

/// How many of the first records go into one event: at least one, and up to `data_bytes_max`.
pub fn event_length(records: &[DeliveryRecord], data_bytes_max: u64) -> usize {
    let (mut data_bytes, mut event_bytes) = (0, 1_024);
    let fitting = records.iter().take_while(|record| {
        // JSON may need six bytes for one byte of a key.
        let origin =
            record.kinesis.as_ref().map_or(0, |origin| 256 + 6 * origin.partition_key.len());
        event_bytes += record.data.len() * 4 / 3 + record.id.len() + origin + 100;
        data_bytes += record.data.len() as u64;
        data_bytes <= data_bytes_max && event_bytes <= PAYLOAD_BYTES_MAX
    });
    fitting.count().max(1)
}

/// The event for `records`.
pub fn event(
    stream_arn: &str,
    source_arn: Option<&str>,
    invocation_id: &str,
    records: &[DeliveryRecord],
) -> Bytes {
    let entries = records.iter().map(|record| {
        let mut entry = json!({
            "recordId": record_id(record),
            "approximateArrivalTimestamp": record.arrival_ms,
            "data": BASE64.encode_to_string(&record.data),
        });
        if let Some(origin) = &record.kinesis {
            entry["kinesisRecordMetadata"] = json!({
                "shardId": origin.shard_id,
                "partitionKey": origin.partition_key,
                "approximateArrivalTimestamp": record.arrival_ms,
                "sequenceNumber": origin.sequence_number,
                "subsequenceNumber": record.subsequence,
            });
        }
        entry
    });
    let mut event = json!({
        "invocationId": invocation_id,
        "deliveryStreamArn": stream_arn,
        "region": stream_arn.split(':').nth(3),
    });
    event["records"] = entries.collect();
    if let Some(arn) = source_arn {
        event["sourceKinesisStreamArn"] = arn.into();
    }
    event.to_string().into()
}

/// Reads an answer: one verdict for each of `records`, in their order.
///
/// # Errors
/// If the call failed and may be retried. A malformed result is final, so it is in the verdicts.
pub fn verdicts(
    records: &[DeliveryRecord],
    status: StatusCode,
    headers: &HeaderMap,
    body: &[u8],
) -> Result<Vec<TransformResult>, RecordFailure> {
    if !status.is_success() {
        let code = match status {
            StatusCode::NOT_FOUND => "Lambda.ResourceNotFound",
            StatusCode::TOO_MANY_REQUESTS => "Lambda.InvokeLimitExceeded",
            _ => "Lambda.FunctionError",
        };
        return Err(RecordFailure::new(code, &format!("Lambda responded with {status}.")));
    }
    if let Some(error) = foreign::function_error(headers, body) {
        return Err(RecordFailure::new(
            "Lambda.FunctionError",
            &format!("The function failed: {error}"),
        ));
    }
    let Ok(answer) = serde_json::from_slice::<Answer>(body) else {
        let verdict = malformed("The function's result is malformed or larger than 6 MiB.");
        return Ok(vec![verdict; records.len()]);
    };
    let positions: BTreeMap<_, _> = records.iter().map(record_id).zip(0_usize..).collect();
    let mut verdicts = vec![None; records.len()];
    for entry in answer.records {
        let Some(&position) = positions.get(&entry.record_id) else {
            continue;
        };
        verdicts[position] = Some(match verdicts[position] {
            Some(_) => {
                failed("Lambda.DuplicatedRecordId", "The record was returned more than once.")
            }
            None => entry.verdict().unwrap_or_else(|| {
                malformed("The record's result, data or metadata is malformed.")
            }),
        });
    }
    let missing = || failed("Lambda.MissingRecordId", "The record was not returned.");
    Ok(verdicts.into_iter().map(|verdict| verdict.unwrap_or_else(missing)).collect())
}

#[derive(Deserialize)]
struct Answer<'a> {
    #[serde(borrow)]
    records: Vec<Entry<'a>>,
}

/// The members stay raw, so that a wrong type fails only its own record.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Entry<'a> {
    record_id: String,
    #[serde(borrow)]
    result: Option<&'a RawValue>,
    data: Option<&'a RawValue>,
    metadata: Option<&'a RawValue>,
}

impl Entry<'_> {
    fn verdict(&self) -> Option<TransformResult> {
        match string(self.result?)?.as_str() {
            "Ok" => {
                let data = BASE64.decode_to_vec(string(self.data?)?).ok()?;
                let keys = self.metadata.map_or(Some(BTreeMap::new()), partition_keys)?;
                Some(TransformResult::Ok(data.into(), keys))
            }
            "Dropped" => Some(TransformResult::Dropped),
            "ProcessingFailed" => Some(failed(
                "Lambda.ProcessingFailedStatus",
                "The function returned the result ProcessingFailed.",
            )),
            _ => None,
        }
    }
}

/// Keys that are null, arrays or objects count as missing.
fn partition_keys(metadata: &RawValue) -> Option<BTreeMap<String, String>> {
    #[derive(Deserialize)]
    struct Metadata<'a> {
        #[serde(borrow, rename = "partitionKeys")]
        keys: Option<BTreeMap<String, &'a RawValue>>,
    }
    let json = Some(metadata.get()).filter(|json| json.len() <= METADATA_BYTES_MAX)?;
    let keys = serde_json::from_str::<Metadata>(json).ok()?.keys.into_iter().flatten();
    let scalars = keys.filter(|(_, value)| !value.get().starts_with(['n', '[', '{']));
    Some(
        scalars
            .map(|(name, value)| (name, string(value).unwrap_or_else(|| value.to_string())))
            .collect(),
    )
}

fn string(value: &RawValue) -> Option<String> {
    serde_json::from_str(value.get()).ok()
}

fn record_id(record: &DeliveryRecord) -> String {
    format!("{}{:07}", record.id, record.subsequence)
}

fn failed(code: &'static str, message: &str) -> TransformResult {
    TransformResult::Failed(RecordFailure::new(code, message))
}

fn malformed(message: &str) -> TransformResult {
    failed("Lambda.JsonProcessingException", message)
}
