//! Reads request bodies. They count by the bytes received, never by the length that a client
//! declares.

use std::time::Duration;

use bytes::{Bytes, BytesMut};
use http_body_util::BodyExt;
use hyper::body::{Body, Incoming};
use tokio::time::Instant;

use crate::admission::bodies::Share;

/// How long a client may take to send a body, and how long it may pause.
const BODY_TIMEOUT: Duration = Duration::from_secs(60);
const PAUSE_TIMEOUT: Duration = Duration::from_secs(20);

/// Why a body could not be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum BodyError {
    /// The body exceeds the size limit.
    TooLong,
    /// The body timed out, or the client aborted.
    TooSlow,
    /// Other bodies have used up the budget.
    NoRoom,
}

/// Reads a body of at most `bytes_max` bytes, within the budget.
pub(super) async fn read(
    body: &mut Incoming,
    bytes_max: usize,
    share: &mut Share<'_>,
) -> Result<Bytes, BodyError> {
    if body.size_hint().lower() > bytes_max as u64 {
        return Err(BodyError::TooLong);
    }
    let deadline = Instant::now() + BODY_TIMEOUT;
    let mut first = Bytes::new();
    let mut whole = BytesMut::new();
    loop {
        let timeout = deadline.min(Instant::now() + PAUSE_TIMEOUT);
        let data = match tokio::time::timeout_at(timeout, body.frame()).await {
            // Trailers are ignored.
            Ok(Some(Ok(frame))) => frame.into_data().unwrap_or_default(),
            Ok(None) if whole.is_empty() => return Ok(first),
            Ok(None) => return Ok(whole.freeze()),
            Ok(Some(Err(_))) | Err(_) => return Err(BodyError::TooSlow),
        };
        if first.len() + whole.len() + data.len() > bytes_max {
            return Err(BodyError::TooLong);
        }
        if !share.grow(data.len()) {
            return Err(BodyError::NoRoom);
        }
        // Most bodies come in one piece, which is not copied.
        if first.is_empty() && whole.is_empty() {
            first = data;
        } else {
            whole.extend_from_slice(&std::mem::take(&mut first));
            whole.extend_from_slice(&data);
        }
    }
}
