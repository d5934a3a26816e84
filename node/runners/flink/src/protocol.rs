//! The requests of the protocol in [`api_analytics::runner`].

use bytes::Bytes;
use http::Request;
use serde::Serialize;

/// The service's name in signatures.
pub(crate) const SERVICE: &str = "kinesisanalytics";

pub(crate) fn request(operation: &str, input: &impl Serialize) -> anyhow::Result<Request<Bytes>> {
    let head = Request::post("/")
        .header("content-type", "application/x-amz-json-1.1")
        .header("x-amz-target", format!("KinesisAnalytics_20180523.{operation}"));
    Ok(head.body(serde_json::to_vec(input)?.into())?)
}
