//! Calls that make, change and end subscriptions.

use serde_json::{Value, json};
use sim_tests::history::CallOutcome;

use super::super::{attributes, empty_output, text};
use super::How;

pub(super) async fn perform(options: How<'_>, operation: &str, input: &Value) -> CallOutcome {
    let client = options.client;
    let subscription = text(&input["SubscriptionArn"]);
    match operation {
        "Subscribe" => {
            let call = client
                .subscribe()
                .set_topic_arn(text(&input["TopicArn"]))
                .set_protocol(text(&input["Protocol"]))
                .set_endpoint(text(&input["Endpoint"]))
                .set_attributes(attributes(&input["Attributes"]));
            send!(options, call, |reply: aws_sdk_sns::operation::subscribe::SubscribeOutput| {
                json!({"SubscriptionArn": reply.subscription_arn})
            })
        }
        "SetSubscriptionAttributes" => {
            let call = client
                .set_subscription_attributes()
                .set_subscription_arn(subscription)
                .set_attribute_name(text(&input["AttributeName"]))
                .set_attribute_value(text(&input["AttributeValue"]));
            send!(options, call, empty_output)
        }
        _ => {
            let call = client.unsubscribe().set_subscription_arn(subscription);
            send!(options, call, empty_output)
        }
    }
}
