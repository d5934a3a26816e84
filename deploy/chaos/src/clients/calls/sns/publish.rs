//! Calls that publish, one message or several.

use aws_sdk_sns::error::BuildError;
use aws_sdk_sns::operation::publish::PublishOutput;
use aws_sdk_sns::operation::publish_batch::PublishBatchOutput;
use aws_sdk_sns::types::{MessageAttributeValue, PublishBatchRequestEntry};
use serde_json::{Value, json};
use sim_tests::history::CallOutcome;

use super::super::{list, text};
use super::How;

pub(super) async fn one(options: How<'_>, input: &Value) -> CallOutcome {
    let call = options
        .client
        .publish()
        .set_topic_arn(text(&input["TopicArn"]))
        .set_message(text(&input["Message"]))
        .set_message_group_id(text(&input["MessageGroupId"]))
        .set_message_deduplication_id(text(&input["MessageDeduplicationId"]))
        .set_message_attributes(message_attributes(&input["MessageAttributes"]));
    send!(options, call, |reply: PublishOutput| {
        json!({"MessageId": reply.message_id, "SequenceNumber": reply.sequence_number})
    })
}

pub(super) async fn batch(options: How<'_>, input: &Value) -> CallOutcome {
    let entries = list(&input["PublishBatchRequestEntries"]).iter().map(entry);
    let call = options
        .client
        .publish_batch()
        .set_topic_arn(text(&input["TopicArn"]))
        .set_publish_batch_request_entries(entries.collect::<Result<_, _>>().ok());
    send!(options, call, |reply: PublishBatchOutput| {
        let done = reply.successful.into_iter().flatten().map(|one| {
            json!({
                "Id": one.id,
                "MessageId": one.message_id,
                "SequenceNumber": one.sequence_number,
            })
        });
        let failed = reply.failed.into_iter().flatten().map(|one| {
            json!({
                "Id": one.id,
                "SenderFault": one.sender_fault,
                "Code": one.code,
                "Message": one.message,
            })
        });
        json!({"Successful": done.collect::<Vec<_>>(), "Failed": failed.collect::<Vec<_>>()})
    })
}

fn entry(entry: &Value) -> Result<PublishBatchRequestEntry, BuildError> {
    PublishBatchRequestEntry::builder()
        .set_id(text(&entry["Id"]))
        .set_message(text(&entry["Message"]))
        .set_message_group_id(text(&entry["MessageGroupId"]))
        .set_message_deduplication_id(text(&entry["MessageDeduplicationId"]))
        .set_message_attributes(message_attributes(&entry["MessageAttributes"]))
        .build()
}

/// Those of workloads are texts.
fn message_attributes<M: FromIterator<(String, MessageAttributeValue)>>(
    value: &Value,
) -> Option<M> {
    let all = value.as_object()?.iter().map(|(name, value)| {
        let value = MessageAttributeValue::builder()
            .set_data_type(text(&value["DataType"]))
            .set_string_value(text(&value["StringValue"]))
            .build();
        Some((name.clone(), value.ok()?))
    });
    all.collect()
}
