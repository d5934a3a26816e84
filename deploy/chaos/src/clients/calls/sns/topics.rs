//! Calls that make topics.

use aws_sdk_sns::operation::create_topic::CreateTopicOutput;
use serde_json::{Value, json};
use sim_tests::history::Outcome;

use super::super::{attributes, text};
use super::How;

pub(super) async fn create(how: How<'_>, input: &Value) -> Outcome {
    let call = how
        .client
        .create_topic()
        .set_name(text(&input["Name"]))
        .set_attributes(attributes(&input["Attributes"]));
    send!(how, call, |reply: CreateTopicOutput| json!({"TopicArn": reply.topic_arn}))
}
