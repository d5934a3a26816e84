//! The bulk request that OpenSearch receives, its untrusted answer, and the lines of failed
//! documents.

use api_wire::timestamp::utc;
use bytes::Bytes;
use http::StatusCode;
use serde::Deserialize;
use serde_json::json;
use serde_json::value::RawValue;

use super::{DeliveryAttempts, DeliveryRecord, RecordFailure, line};
use crate::keys::format_time;
use crate::settings::SearchIndex;

/// What follows the cluster's URL. The filter keeps the answer small.
pub const PATH: &str = "/_bulk?filter_path=items.*.status,items.*.error";
/// The `error-output-type` of failed documents.
pub const ERROR_TYPE: &str = "AmazonOpenSearchService-failed";

/// Makes documents of a stream's records. A record has the same index and id in each attempt, so a
/// repetition replaces its document.
#[derive(Clone, Debug, Default)]
pub struct DocumentBuilder {
    /// The names of the indexes.
    pub index: SearchIndex,
    /// When the delivery stream was created, in milliseconds since the epoch.
    pub created_ms: u64,
}

/// Why a record was not indexed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IndexRejection {
    /// What the error log shows.
    pub failure: RecordFailure,
    cause: Cause,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Cause {
    /// The record cannot be a line of a request, so it was not sent.
    Record,
    /// The record's item in the answer has this status.
    Item(u16),
    /// The whole request failed.
    Request,
}

impl IndexRejection {
    /// The rejection of each record in a request that failed.
    pub fn of_request(failure: RecordFailure) -> IndexRejection {
        IndexRejection { failure, cause: Cause::Request }
    }

    /// Whether the record itself is at fault. As on AWS, all other rejections are retried.
    pub fn is_final(&self) -> bool {
        matches!(self.cause, Cause::Record | Cause::Item(400))
    }
}

impl DocumentBuilder {
    /// The body of a request, and for each record the rejection that keeps it out of the body.
    pub fn request(&self, records: &[DeliveryRecord]) -> (Vec<u8>, Vec<Option<IndexRejection>>) {
        let mut body = Vec::new();
        let rejections = Vec::from_iter(records.iter().map(|record| {
            let source = match source(&record.data) {
                Ok(source) => source,
                Err(failure) => return Some(IndexRejection { failure, cause: Cause::Record }),
            };
            // The conflict of a repeated `create` would not prove that the document is durable.
            let mut action = json!({"index": {"_index": self.index_of(record)}});
            if let Some(id) = self.id_of(record) {
                action["index"]["_id"] = id.into();
            }
            body.extend_from_slice(format!("{action}\n").as_bytes());
            body.extend(source.iter().map(|byte| if *byte == b'\n' { b' ' } else { *byte }));
            body.push(b'\n');
            None
        }));
        (body, rejections)
    }

    /// A line of [`ERROR_TYPE`].
    pub fn error_line(
        &self,
        record: &DeliveryRecord,
        rejection: &IndexRejection,
        attempts: DeliveryAttempts,
    ) -> Bytes {
        let mut members = json!({
            "errorCode": rejection.failure.code,
            "errorMessage": rejection.failure.message,
            "subsequenceNumber": record.subsequence,
        });
        match rejection.cause {
            Cause::Record => {
                return line(record, DeliveryAttempts { made: 0, ..attempts }, members);
            }
            Cause::Item(400) | Cause::Request => {}
            Cause::Item(status) => members["errorCode"] = status.to_string().into(),
        }
        members["osDocumentId"] = json!(self.id_of(record));
        members["osIndexName"] = self.index_of(record).into();
        members["osTypeName"] = json!(null);
        line(record, attempts, members)
    }

    fn index_of(&self, record: &DeliveryRecord) -> String {
        let suffix = format_time(&self.index.rotation, utc(record.arrival_ms).naive_utc());
        format!("{}{}", self.index.name, suffix.unwrap_or_default())
    }

    /// Another cluster, or this one after a restore, gives a record's id to another record. The
    /// times keep that one from replacing the document.
    fn id_of(&self, record: &DeliveryRecord) -> Option<String> {
        let id = || format!("{:x}.{}.{:x}", self.created_ms, record.id, record.arrival_ms);
        self.index.has_ids.then(id)
    }
}

/// Reads the answer to a request with `count` documents. Returns the rejection of each, if any.
///
/// # Errors
/// Unless it is 200, with a status for each document.
pub fn rejections(
    count: usize,
    status: StatusCode,
    body: &[u8],
) -> Result<Vec<Option<IndexRejection>>, RecordFailure> {
    let answer: Answer = serde_json::from_slice(body).unwrap_or_default();
    if status != StatusCode::OK {
        let (code, error) = match status.as_u16() {
            // A server may quote the credentials that it rejects.
            401 => ("OS.AccessDenied", None),
            403 => ("OS.AccessDenied", answer.error),
            _ => ("OS.ServiceException", answer.error),
        };
        let message = format!("OpenSearch responded with {status}. {}", quote(error));
        return Err(RecordFailure::new(code, message.trim_end()));
    }
    if answer.items.len() != count {
        let message = format!("The response must be JSON with the status of {count} documents.");
        return Err(RecordFailure::new("OS.ResponseEntryCountMismatch", &message));
    }
    let rejection = |Item { index: Outcome { status, error } }| {
        (!matches!(status, 200 | 201) || error.is_some()).then(|| IndexRejection {
            failure: RecordFailure::new("OS.ServiceException", quote(error)),
            cause: Cause::Item(status),
        })
    };
    Ok(answer.items.into_iter().map(rejection).collect())
}

#[derive(Default, Deserialize)]
struct Answer<'a> {
    #[serde(borrow, default)]
    items: Vec<Item<'a>>,
    #[serde(borrow)]
    error: Option<&'a RawValue>,
}

#[derive(Deserialize)]
struct Item<'a> {
    #[serde(borrow)]
    index: Outcome<'a>,
}

#[derive(Deserialize)]
struct Outcome<'a> {
    status: u16,
    #[serde(borrow)]
    error: Option<&'a RawValue>,
}

fn quote(error: Option<&RawValue>) -> &str {
    error.map_or("", RawValue::get)
}

/// A record without the space around it. If it has a newline, that can become a space.
fn source(data: &[u8]) -> Result<&[u8], RecordFailure> {
    let data = data.trim_ascii();
    if data.is_empty() {
        Err(RecordFailure::new(
            "EmptyRecordException",
            "The record did not contain any JSON documents",
        ))
    } else if str::from_utf8(data).is_err() {
        Err(RecordFailure::new(
            "InvalidEncodingException",
            "The data could not be decoded as UTF-8",
        ))
    } else if data.contains(&b'\n') && serde_json::from_slice::<&RawValue>(data).is_err() {
        // OpenSearch would read a second line as an action, such as `delete`.
        Err(RecordFailure::new("OS.MalformedData", "The record must be a single JSON object."))
    } else {
        Ok(data)
    }
}
