//! Calls about message move tasks.

use serde_json::{Value, json};
use sim_tests::history::CallOutcome;

use super::super::{empty_output, number, text};
use super::How;

pub(super) async fn perform(options: How<'_>, operation: &str, input: &Value) -> CallOutcome {
    let client = options.client;
    match operation {
        "StartMessageMoveTask" => {
            let call = client
                .start_message_move_task()
                .set_source_arn(text(&input["SourceArn"]))
                .set_destination_arn(text(&input["DestinationArn"]))
                .set_max_number_of_messages_per_second(number(
                    &input["MaxNumberOfMessagesPerSecond"],
                ));
            send!(
                options,
                call,
                |reply: aws_sdk_sqs::operation::start_message_move_task::StartMessageMoveTaskOutput| {
                    json!({"TaskHandle": reply.task_handle})
                }
            )
        }
        "ListMessageMoveTasks" => {
            let call = client
                .list_message_move_tasks()
                .set_source_arn(text(&input["SourceArn"]))
                .set_max_results(number(&input["MaxResults"]));
            send!(
                options,
                call,
                |reply: aws_sdk_sqs::operation::list_message_move_tasks::ListMessageMoveTasksOutput| {
                    let tasks = reply.results.unwrap_or_default().into_iter().map(|task| {
                        json!({
                            "TaskHandle": task.task_handle,
                            "Status": task.status,
                            "ApproximateNumberOfMessagesMoved": task.approximate_number_of_messages_moved,
                        })
                    });
                    json!({"Results": tasks.collect::<Vec<_>>()})
                }
            )
        }
        _ => {
            let call =
                client.cancel_message_move_task().set_task_handle(text(&input["TaskHandle"]));
            send!(options, call, empty_output)
        }
    }
}
