//! The operations of SNS that workloads use.

use aws_sdk_sns::{Client, config};
use serde_json::Value;
use sim_tests::history::CallOutcome;

use super::not_sent;

mod publish;
mod subscriptions;
mod topics;

type How<'a> = super::How<'a, Client, config::Builder>;

pub(super) async fn perform(options: How<'_>, operation: &str, input: &Value) -> CallOutcome {
    match operation {
        "CreateTopic" => topics::create(options, input).await,
        "Subscribe" | "SetSubscriptionAttributes" | "Unsubscribe" => {
            subscriptions::perform(options, operation, input).await
        }
        "Publish" => publish::one(options, input).await,
        "PublishBatch" => publish::batch(options, input).await,
        other => not_sent(other),
    }
}
