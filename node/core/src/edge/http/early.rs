//! Answers that come before their request was read to its end.

use std::time::Duration;

use api_wire::protocol::Body;
use bytes::Bytes;
use http::header::CONNECTION;
use http::{HeaderValue, Response, Version};
use http_body_util::BodyExt;
use hyper::body::Incoming;

/// What is still read of such a request, and thrown away. A client that is cut off while it writes
/// sees a broken connection in place of the answer.
const DRAIN_BYTES_MAX: usize = 32 << 20;
const DRAIN_TIMEOUT: Duration = Duration::from_secs(10);

/// Says that the connection ends with this answer, so that no client sends another request on it.
/// HTTP/2 ends the stream alone, by itself.
pub(crate) fn close(response: &mut Response<Body>, version: Version) {
    if version < Version::HTTP_2 {
        let close = HeaderValue::from_static("close");
        response.headers_mut().insert(CONNECTION, close);
    }
}

/// Reads on for a while, beside the answer.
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
