//! Calls without an SDK, to one node. Only a 503 is retried.

use std::net::SocketAddr;
use std::time::Duration;

use serde_json::Value;

use crate::{RawResponse, poll, raw};

/// How long a group may take to get a leader.
pub const LIMIT: Duration = Duration::from_secs(90);

fn post(node: SocketAddr, headers: &[(&str, &str)], body: &str) -> RawResponse {
    let answer = || raw(node, "POST", "/", headers, body.as_bytes()).ok();
    poll::until(LIMIT, body, || answer().filter(|answer| answer.status != 503)).unwrap()
}

/// The answer to a call of Kinesis, whatever its status.
pub fn try_kinesis(node: SocketAddr, operation: &str, input: &Value) -> RawResponse {
    let target = format!("Kinesis_20131202.{operation}");
    let headers = [("content-type", "application/x-amz-json-1.1"), ("x-amz-target", &target)];
    post(node, &headers, &input.to_string())
}

/// The answer to a call of SNS, whatever its status. `form` needs no escapes.
pub fn try_sns(node: SocketAddr, operation: &str, form: &str) -> RawResponse {
    let headers =
        [("content-type", "application/x-www-form-urlencoded"), ("accept", "application/json")];
    post(node, &headers, &format!("Action={operation}&Version=2010-03-31&{form}"))
}

/// The output of a call of Kinesis that must succeed.
pub fn kinesis(node: SocketAddr, operation: &str, input: &Value) -> Value {
    output(&try_kinesis(node, operation, input))
}

/// The output of a call of SNS that must succeed.
pub fn sns(node: SocketAddr, operation: &str, form: &str) -> Value {
    let mut reply = output(&try_sns(node, operation, form));
    reply[format!("{operation}Response")][format!("{operation}Result")].take()
}

fn output(answer: &RawResponse) -> Value {
    assert_eq!(answer.status, 200, "{answer:?}");
    serde_json::from_str(&answer.body).unwrap_or_default()
}
