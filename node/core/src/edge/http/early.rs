//! Handles responses that are sent before their request has been fully read, such as rejections.
//!
//! A client that is cut off while it writes sees a broken connection instead of the response. So
//! the node reads and discards the rest of the body, within limits, and then closes the connection.

use std::time::Duration;

use api_wire::protocol::Body;
use bytes::Bytes;
use http::header::CONNECTION;
use http::{HeaderValue, Response, Version};
use http_body_util::BodyExt;
use hyper::body::Incoming;

/// The most bytes of an unread body that are read and discarded.
const DRAIN_BYTES_MAX: usize = 32 << 20;
const DRAIN_TIMEOUT: Duration = Duration::from_secs(10);

/// Marks the connection as closing, so that the client sends no further request on it. HTTP/2 ends
/// only the stream, and does so automatically.
pub(crate) fn close(response: &mut Response<Body>, version: Version) {
    if version < Version::HTTP_2 {
        let close = HeaderValue::from_static("close");
        response.headers_mut().insert(CONNECTION, close);
    }
}

/// Keeps reading the body for a while, concurrently with the response.
pub(crate) fn drain(mut body: Incoming) {
    let draining = async move {
        let mut left = DRAIN_BYTES_MAX;
        while let Some(Ok(frame)) = body.frame().await {
            let bytes = frame.data_ref().map_or(0, Bytes::len);
            let Some(rest) = left.checked_sub(bytes) else {
                return;
            };
            left = rest;
        }
    };
    tokio::spawn(tokio::time::timeout(DRAIN_TIMEOUT, draining));
}
