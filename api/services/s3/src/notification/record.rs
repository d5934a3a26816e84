//! The JSON that queues and topics get, with the members that were recorded on AWS.

use api_wire::arn::partition_of;
use api_wire::timestamp::Timestamp;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::EventType;
use crate::versions;

/// The subject of messages to topics.
pub const SUBJECT: &str = "Amazon S3 Notification";

/// An event without its bucket, key and sequencer. Logs store it as JSON.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct S3EventRecord {
    /// `None` is the test event.
    pub kind: Option<EventType>,
    /// The name of the rule that matched.
    pub rule: String,
    /// Milliseconds since the Unix epoch.
    pub time_ms: u64,
    /// The account that owns the bucket.
    pub owner: String,
    /// The bucket's region.
    pub region: String,
    /// The writer's id.
    pub principal: String,
    /// The writer's IP address.
    pub address: String,
    /// The id of the request that wrote.
    pub request_id: String,
    /// Its X-Ray header, or empty.
    pub trace: String,
    /// The object's size in bytes.
    pub size: u64,
    /// The object's ETag, without quotes.
    pub etag: String,
    /// The id of the version or the delete marker, or empty.
    pub version: String,
}

impl S3EventRecord {
    /// The ARN of the record's bucket.
    pub fn bucket_arn(&self, bucket: &str) -> String {
        format!("arn:{}:s3:::{bucket}", partition_of(&self.region))
    }

    /// The message's body. Sequencers have one length, so they can be compared as strings.
    pub fn message(&self, bucket: &str, key: &str, sequencer: u64) -> String {
        let time = Timestamp::from_millis(self.time_ms).unwrap_or_default().to_string();
        let id = &self.request_id;
        let Some(kind) = self.kind else {
            let test = json!({
                "Service": "Amazon S3", "Event": "s3:TestEvent", "Time": time,
                "Bucket": bucket, "RequestId": id, "HostId": id,
            });
            return test.to_string();
        };
        let (key, sequencer) = (encode_key(key), format!("{sequencer:018X}"));
        let (version, mut object) = match kind {
            EventType::PutTagging | EventType::DeleteTagging => {
                ("2.3", json!({"key": key, "eTag": self.etag}))
            }
            _ if kind.is_removal() => ("2.1", json!({"key": key, "sequencer": sequencer})),
            _ => (
                "2.1",
                json!({"key": key, "size": self.size, "eTag": self.etag, "sequencer": sequencer}),
            ),
        };
        if !matches!(self.version.as_str(), "" | versions::NULL) {
            object["versionId"] = json!(self.version);
        }
        let record = json!({
            "eventVersion": version,
            "eventSource": "aws:s3",
            "awsRegion": self.region,
            "eventTime": time,
            "eventName": kind.name(),
            "userIdentity": {"principalId": self.principal},
            "requestParameters": {"sourceIPAddress": self.address},
            "responseElements": {"x-amz-request-id": id, "x-amz-id-2": id},
            "s3": {
                "s3SchemaVersion": "1.0",
                "configurationId": self.rule,
                "bucket": {
                    "name": bucket,
                    "ownerIdentity": {"principalId": self.owner},
                    "arn": self.bucket_arn(bucket),
                },
                "object": object,
            },
        });
        json!({"Records": [record]}).to_string()
    }
}

/// A key as records show it: encoded as in an HTML form, except that `/` stays.
pub fn encode_key(key: &str) -> String {
    const ENCODED: &AsciiSet = &NON_ALPHANUMERIC
        .remove(b'/')
        .remove(b'-')
        .remove(b'_')
        .remove(b'.')
        .remove(b'*')
        .remove(b' ');
    utf8_percent_encode(key, ENCODED).to_string().replace(' ', "+")
}
