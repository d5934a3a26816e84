//! Calls with several messages.

use aws_sdk_sqs::types::BatchResultErrorEntry;
use serde_json::{Value, json};
use sim_tests::history::CallOutcome;

use super::super::text;
use super::{How, entries};

pub(super) async fn perform(options: How<'_>, operation: &str, input: &Value) -> CallOutcome {
    let (client, url) = (options.client, text(&input["QueueUrl"]));
    let all = &input["Entries"];
    match operation {
        "SendMessageBatch" => {
            let call =
                client.send_message_batch().set_queue_url(url).set_entries(entries::sends(all));
            send!(
                options,
                call,
                |reply: aws_sdk_sqs::operation::send_message_batch::SendMessageBatchOutput| {
                    let done = reply.successful.iter().map(|one| {
                    json!({"Id": one.id, "MessageId": one.message_id, "SequenceNumber": one.sequence_number})
                });
                    results(done, reply.failed)
                }
            )
        }
        "DeleteMessageBatch" => {
            let call =
                client.delete_message_batch().set_queue_url(url).set_entries(entries::deletes(all));
            send!(
                options,
                call,
                |reply: aws_sdk_sqs::operation::delete_message_batch::DeleteMessageBatchOutput| {
                    results(reply.successful.iter().map(|one| json!({"Id": one.id})), reply.failed)
                }
            )
        }
        _ => {
            let call = client.change_message_visibility_batch().set_queue_url(url);
            let call = call.set_entries(entries::changes(all));
            send!(
                options,
                call,
                |reply: aws_sdk_sqs::operation::change_message_visibility_batch::ChangeMessageVisibilityBatchOutput| {
                    results(reply.successful.iter().map(|one| json!({"Id": one.id})), reply.failed)
                }
            )
        }
    }
}

fn results(done: impl Iterator<Item = Value>, failed: Vec<BatchResultErrorEntry>) -> Value {
    let failed = failed.into_iter().map(|one| {
        json!({"Id": one.id, "SenderFault": one.sender_fault, "Code": one.code, "Message": one.message})
    });
    json!({"Successful": done.collect::<Vec<_>>(), "Failed": failed.collect::<Vec<_>>()})
}
