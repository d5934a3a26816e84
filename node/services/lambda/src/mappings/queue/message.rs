//! A message as `ReceiveMessage` returns it, and as a function gets it.

use std::collections::BTreeMap;

use node_sqs::handover::ReceiveHandover;
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::mappings::filters::MappingFilters;
use crate::mappings::record::SourceMapping;

/// The output of `ReceiveMessage`.
#[derive(Deserialize)]
struct Received {
    #[serde(rename = "Messages", default)]
    messages: Vec<Message>,
}

/// It is read with SQS's names, and written with Lambda's.
#[derive(Default, Serialize, Deserialize)]
#[serde(default, rename_all(deserialize = "PascalCase", serialize = "camelCase"))]
struct Message {
    message_id: String,
    receipt_handle: String,
    body: String,
    attributes: BTreeMap<String, String>,
    message_attributes: BTreeMap<String, Attribute>,
    /// Absent, null or a digest.
    #[serde(alias = "MD5OfMessageAttributes", skip_serializing_if = "Option::is_none")]
    md5_of_message_attributes: Option<Option<String>>,
    #[serde(alias = "MD5OfBody")]
    md5_of_body: String,
    event_source: String,
    #[serde(rename = "eventSourceARN")]
    event_source_arn: String,
    aws_region: String,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default, rename_all(deserialize = "PascalCase", serialize = "camelCase"))]
struct Attribute {
    #[serde(skip_serializing_if = "Option::is_none")]
    string_value: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    binary_value: Option<String>,
    string_list_values: Vec<String>,
    binary_list_values: Vec<String>,
    data_type: String,
}

/// What is kept of a message while its function runs.
#[derive(Serialize, Deserialize)]
pub(super) struct RunningMessage {
    pub(super) id: String,
    pub(super) handle: String,
    pub(super) group: Option<String>,
    pub(super) sent_ms: Option<u64>,
}

/// Each received message with its record in an event, or `None` if it matches no filter.
pub(super) fn encode(
    received: &ReceiveHandover,
    mapping: &SourceMapping,
    filters: &MappingFilters,
) -> serde_json::Result<Vec<(RunningMessage, Option<Vec<u8>>)>> {
    let Some(output) = received.take() else {
        return Ok(Vec::new());
    };
    let Received { messages } = serde_json::from_value(serde_json::to_value(output)?)?;
    let mut records = Vec::new();
    for mut message in messages {
        message.complete(mapping);
        let body = message.body.as_bytes();
        let matches = filters.is_empty() || filters.matches(&json!(message), "body", body);
        let record = matches.then(|| serde_json::to_vec(&message)).transpose()?;
        records.push((message.into_item(), record));
    }
    Ok(records)
}

impl Message {
    /// Adds the members that SQS does not return.
    fn complete(&mut self, mapping: &SourceMapping) {
        "aws:sqs".clone_into(&mut self.event_source);
        self.event_source_arn.clone_from(&mapping.source_arn);
        self.aws_region.clone_from(&mapping.region);
        // Recorded on AWS: only a mapping with a window writes the null.
        if mapping.batching_window_seconds > 0 {
            self.md5_of_message_attributes.get_or_insert(None);
        }
    }

    fn into_item(mut self) -> RunningMessage {
        RunningMessage {
            id: self.message_id,
            handle: self.receipt_handle,
            group: self.attributes.remove("MessageGroupId"),
            sent_ms: self.attributes.get("SentTimestamp").and_then(|ms| ms.parse().ok()),
        }
    }
}
