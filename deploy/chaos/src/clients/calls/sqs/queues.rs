//! Calls that make, change and delete queues.

use serde_json::{Value, json};
use sim_tests::history::CallOutcome;

use super::super::{attributes, empty_output, list, text};
use super::How;

pub(super) async fn perform(options: How<'_>, operation: &str, input: &Value) -> CallOutcome {
    let client = options.client;
    let url = text(&input["QueueUrl"]);
    match operation {
        "CreateQueue" => {
            let call = client.create_queue().set_queue_name(text(&input["QueueName"]));
            let call = call.set_attributes(attributes(&input["Attributes"]));
            send!(
                options,
                call,
                |reply: aws_sdk_sqs::operation::create_queue::CreateQueueOutput| {
                    json!({"QueueUrl": reply.queue_url})
                }
            )
        }
        "SetQueueAttributes" => {
            let call = client.set_queue_attributes().set_queue_url(url);
            let call = call.set_attributes(attributes(&input["Attributes"]));
            send!(options, call, empty_output)
        }
        "GetQueueAttributes" => {
            let names = list(&input["AttributeNames"]).iter().filter_map(Value::as_str);
            let names = names.map(Into::into).collect();
            let call =
                client.get_queue_attributes().set_queue_url(url).set_attribute_names(Some(names));
            send!(
                options,
                call,
                |reply: aws_sdk_sqs::operation::get_queue_attributes::GetQueueAttributesOutput| {
                    let all = reply.attributes.into_iter().flatten();
                    let all = all.map(|(name, value)| (name.as_str().to_owned(), value.into()));
                    json!({"Attributes": all.collect::<serde_json::Map<String, Value>>()})
                }
            )
        }
        "DeleteQueue" => send!(options, client.delete_queue().set_queue_url(url), empty_output),
        _ => send!(options, client.purge_queue().set_queue_url(url), empty_output),
    }
}
