//! Calls to Kinesis without an SDK, for tests that use one stream.

use std::net::SocketAddr;
use std::time::Duration;

use serde_json::{Value, json};

use crate::{RawResponse, poll, root};

/// The name of the stream.
pub const STREAM: &str = "orders";
const ACTIVE_TIMEOUT: Duration = Duration::from_secs(60);

/// Creates [`STREAM`] and waits until it is active.
pub fn create_stream(node: SocketAddr, shards: usize) {
    call(node, "CreateStream", &json!({"StreamName": STREAM, "ShardCount": shards}));
    until_active(node);
}

/// Returns once no shard is being replaced.
pub fn until_active(node: SocketAddr) {
    let is_active = || {
        let summary = call(node, "DescribeStreamSummary", &json!({"StreamName": STREAM}));
        let status = &summary["StreamDescriptionSummary"]["StreamStatus"];
        (status == "ACTIVE").then_some(())
    };
    poll::until(ACTIVE_TIMEOUT, "the stream to be active", is_active).unwrap();
}

/// Calls Kinesis.
pub fn call(node: SocketAddr, operation: &str, input: &Value) -> Value {
    let answer =
        post(node, "application/x-amz-json-1.1", &format!("Kinesis_20131202.{operation}"), input);
    assert_eq!(answer.status, 200, "{answer:?}");
    serde_json::from_str(&answer.body).unwrap_or_default()
}

/// Calls an operation of a JSON protocol as the root user. It may fail.
pub fn post(node: SocketAddr, protocol: &str, target: &str, input: &Value) -> RawResponse {
    let headers = [("content-type", protocol), ("x-amz-target", target)];
    let (service, _) = target.split_once('_').unwrap();
    root::post(node, &service.to_lowercase(), &headers, &input.to_string())
}
