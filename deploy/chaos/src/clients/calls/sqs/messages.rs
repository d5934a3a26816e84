//! Calls with one message, and receives.

use aws_sdk_sqs::types::Message;
use serde_json::{Value, json};
use sim_tests::history::CallOutcome;

use super::super::{empty_output, list, number, text};
use super::How;

pub(super) async fn perform(options: How<'_>, operation: &str, input: &Value) -> CallOutcome {
    let client = options.client;
    let url = text(&input["QueueUrl"]);
    match operation {
        "SendMessage" => {
            let call = client
                .send_message()
                .set_queue_url(url)
                .set_message_body(text(&input["MessageBody"]))
                .set_message_group_id(text(&input["MessageGroupId"]))
                .set_message_deduplication_id(text(&input["MessageDeduplicationId"]))
                .set_delay_seconds(number(&input["DelaySeconds"]));
            send!(
                options,
                call,
                |reply: aws_sdk_sqs::operation::send_message::SendMessageOutput| {
                    json!({"MessageId": reply.message_id, "SequenceNumber": reply.sequence_number})
                }
            )
        }
        "ReceiveMessage" => receive(options, input).await,
        "DeleteMessage" => {
            let call = client.delete_message().set_queue_url(url);
            send!(options, call.set_receipt_handle(text(&input["ReceiptHandle"])), empty_output)
        }
        _ => {
            let call = client
                .change_message_visibility()
                .set_queue_url(url)
                .set_receipt_handle(text(&input["ReceiptHandle"]))
                .set_visibility_timeout(number(&input["VisibilityTimeout"]));
            send!(options, call, empty_output)
        }
    }
}

async fn receive(options: How<'_>, input: &Value) -> CallOutcome {
    let names = list(&input["MessageSystemAttributeNames"]).iter().filter_map(Value::as_str);
    let call = options
        .client
        .receive_message()
        .set_queue_url(text(&input["QueueUrl"]))
        .set_max_number_of_messages(number(&input["MaxNumberOfMessages"]))
        .set_wait_time_seconds(number(&input["WaitTimeSeconds"]))
        .set_visibility_timeout(number(&input["VisibilityTimeout"]))
        .set_receive_request_attempt_id(text(&input["ReceiveRequestAttemptId"]))
        .set_message_system_attribute_names(Some(names.map(Into::into).collect()));
    send!(options, call, |reply: aws_sdk_sqs::operation::receive_message::ReceiveMessageOutput| {
        let messages = reply.messages.unwrap_or_default();
        json!({"Messages": messages.into_iter().map(message).collect::<Vec<_>>()})
    })
}

fn message(message: Message) -> Value {
    let attributes = message.attributes.into_iter().flatten();
    let attributes = attributes.map(|(name, value)| (name.as_str().to_owned(), value.into()));
    json!({
        "MessageId": message.message_id,
        "ReceiptHandle": message.receipt_handle,
        "Body": message.body,
        "Attributes": attributes.collect::<serde_json::Map<String, Value>>(),
    })
}
