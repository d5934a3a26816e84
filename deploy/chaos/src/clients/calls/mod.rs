//! The SDKs' calls, in and out of the JSON that workloads and histories are written in: the members
//! that the service's model names.

use aws_sdk_sqs::config::{BehaviorVersion, Credentials, Region};
use serde_json::{Value, json};
use sim_tests::history::CallOutcome;
use sim_tests::services::ClientRequest;

use super::call_options::CallOptions;
use crate::record::OPERATIONS;

/// Sends what was built, and makes the reply JSON.
macro_rules! send {
    ($how:ident, $call:expr, $reply:expr) => {
        match $call.customize().config_override($how.config).send().await {
            Ok(reply) => sim_tests::history::CallOutcome::Done($reply(reply)),
            Err(error) => $crate::clients::failure::outcome(error),
        }
    };
}

mod kinesis;
mod sns;
mod sqs;

/// A client of each service.
pub(super) struct ServiceClients {
    kinesis: kinesis::KinesisClient,
    sqs: aws_sdk_sqs::Client,
    sns: aws_sdk_sns::Client,
}

impl ServiceClients {
    pub(super) fn new() -> ServiceClients {
        let region = Region::new("us-east-1");
        let credentials = Credentials::new("test", "test", None, None, "chaos");
        let sqs = aws_sdk_sqs::Config::builder()
            .behavior_version(BehaviorVersion::latest())
            .http_client(aws_smithy_http_client::Builder::new().build_http())
            .region(region.clone())
            .credentials_provider(credentials.clone());
        let sns = aws_sdk_sns::Config::builder()
            .behavior_version(BehaviorVersion::latest())
            .http_client(aws_smithy_http_client::Builder::new().build_http())
            .region(region)
            .credentials_provider(credentials);
        ServiceClients {
            kinesis: kinesis::KinesisClient::new(),
            sqs: aws_sdk_sqs::Client::from_conf(sqs.build()),
            sns: aws_sdk_sns::Client::from_conf(sns.build()),
        }
    }
}

/// How a call is made: by a service's client, on the terms of this call.
struct How<'a, Client, Config> {
    client: &'a Client,
    config: Config,
}

/// Makes a call. One that the judge would not know is rejected, too.
pub(super) async fn perform(
    clients: &ServiceClients,
    terms: CallOptions,
    request: &ClientRequest<'_>,
) -> CallOutcome {
    let (operation, input) = (request.operation, &request.input);
    if !OPERATIONS.contains(&operation) {
        return not_sent(operation);
    }
    match request.service.name {
        "sqs" => {
            let (client, config) = (&clients.sqs, terms.into());
            sqs::perform(How { client, config }, operation, input).await
        }
        "sns" => {
            let (client, config) = (&clients.sns, terms.into());
            sns::perform(How { client, config }, operation, input).await
        }
        "kinesis" => clients.kinesis.perform(terms, request).await,
        other => not_sent(other),
    }
}

/// Nothing here can make this call. The rule that nobody is rejected what is right says so.
fn not_sent(description: &str) -> CallOutcome {
    CallOutcome::Rejected(json!({"__type": "not sent", "message": description}))
}

fn empty_output<T>(_: T) -> Value {
    Value::Null
}

fn text(value: &Value) -> Option<String> {
    value.as_str().map(str::to_owned)
}

fn number(value: &Value) -> Option<i32> {
    value.as_i64().and_then(|number| number.try_into().ok())
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// The SDKs want a map of std's; which order it is in does not matter here.
fn attributes<Name, M>(value: &Value) -> Option<M>
where
    Name: for<'a> From<&'a str>,
    M: FromIterator<(Name, String)>,
{
    let all = value.as_object()?.iter();
    Some(all.filter_map(|(name, value)| Some((name.as_str().into(), text(value)?))).collect())
}

#[cfg(test)]
mod tests;
