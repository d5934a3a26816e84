//! An API call as data, so that all changes can be planned before the first is made.

use http::Request;
use node_client::ApiConnection;
use node_client::api::{ServiceApi, VIDEO};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Value, json};

pub(super) const FUNCTIONS: &str = "/2015-03-31/functions";
pub(super) const MAPPINGS: &str = "/2015-03-31/event-source-mappings";

pub(super) enum ResourceCall {
    /// An operation and its input.
    Invoke(ServiceApi, &'static str, Value),
    /// A method, a path and an input.
    Lambda(&'static str, String, Value),
    /// A method, a path and XML. The output is XML in a string.
    S3(&'static str, String, String),
    /// An operation and its input, without the stream's version. Each change makes a new one.
    UpdateVideo(&'static str, Value),
    /// The input, whose actions may still be references to policies.
    PutAlarm(Value),
}

impl ResourceCall {
    pub(super) async fn send(self, client: &mut ApiConnection) -> anyhow::Result<Value> {
        match self {
            ResourceCall::Invoke(service, operation, input) => {
                client.invoke(service, operation, &input).await
            }
            ResourceCall::Lambda(method, path, input) => {
                let body = if input.is_null() { String::new() } else { input.to_string() };
                let request = Request::builder().method(method).uri(path);
                let output = client.send("lambda", request, body.into()).await?;
                Ok(if output.is_empty() { Value::Null } else { serde_json::from_slice(&output)? })
            }
            ResourceCall::S3(method, path, body) => {
                let request = Request::builder().method(method).uri(path);
                let output = client.send("s3", request, body.into()).await?;
                Ok(String::from_utf8_lossy(&output).into())
            }
            ResourceCall::UpdateVideo(operation, mut input) => {
                let name = json!({"StreamName": input["StreamName"]});
                let mut found = client.invoke(VIDEO, "DescribeStream", &name).await?;
                input["CurrentVersion"] = found["StreamInfo"]["Version"].take();
                client.invoke(VIDEO, operation, &input).await
            }
            ResourceCall::PutAlarm(input) => super::alarms::send(client, input).await,
        }
    }
}

/// Encodes a segment of a path, or a value of a query.
pub(super) fn encode(text: &str) -> String {
    const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.');
    utf8_percent_encode(text, RESERVED).to_string()
}
