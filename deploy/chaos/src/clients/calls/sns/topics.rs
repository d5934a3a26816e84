//! Calls that make topics.

use aws_sdk_sns::operation::create_topic::CreateTopicOutput;
use serde_json::{Value, json};
use sim_tests::history::CallOutcome;

use super::super::{attributes, text};
use super::How;

pub(super) async fn create(options: How<'_>, input: &Value) -> CallOutcome {
    let call = options
        .client
        .create_topic()
        .set_name(text(&input["Name"]))
        .set_attributes(attributes(&input["Attributes"]));
    send!(options, call, |reply: CreateTopicOutput| json!({"TopicArn": reply.topic_arn}))
}
