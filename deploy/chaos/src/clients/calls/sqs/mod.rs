//! The operations of SQS that workloads use.

use aws_sdk_sqs::{Client, config};
use serde_json::Value;
use sim_tests::history::CallOutcome;

use super::not_sent;

mod batches;
mod entries;
mod messages;
mod move_tasks;
mod queues;

type How<'a> = super::How<'a, Client, config::Builder>;

pub(super) async fn perform(options: How<'_>, operation: &str, input: &Value) -> CallOutcome {
    match operation {
        "CreateQueue" | "SetQueueAttributes" | "GetQueueAttributes" | "DeleteQueue"
        | "PurgeQueue" => queues::perform(options, operation, input).await,
        "SendMessage" | "ReceiveMessage" | "DeleteMessage" | "ChangeMessageVisibility" => {
            messages::perform(options, operation, input).await
        }
        "SendMessageBatch" | "DeleteMessageBatch" | "ChangeMessageVisibilityBatch" => {
            batches::perform(options, operation, input).await
        }
        "StartMessageMoveTask" | "ListMessageMoveTasks" | "CancelMessageMoveTask" => {
            move_tasks::perform(options, operation, input).await
        }
        other => not_sent(other),
    }
}
