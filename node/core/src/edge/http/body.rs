//! Reads request bodies, either whole or as a stream, within limits on size and time.
//!
//! A slow or dishonest client must not tie up memory. So a body is charged to the port's memory
//! budget by the bytes received, never by the length that the client declares.

use std::future::poll_fn;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use api_wire::error;
use api_wire::protocol::ByteStream;
use bytes::{Bytes, BytesMut};
use http_body_util::BodyExt;
use hyper::body::{Body, Incoming};
use parking_lot::Mutex;
use raft::env::MemoryShare;
use tokio::time::Instant;

/// How long a client may take to send a body, and how long it may pause.
const BODY_TIMEOUT: Duration = Duration::from_secs(60);
const PAUSE_TIMEOUT: Duration = Duration::from_secs(20);
/// A buffer reserves at most this multiple of the bytes received, in addition to those bytes.
const RESERVED_FACTOR: usize = 7;

/// Why a body could not be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum BodyError {
    /// The body exceeds the size limit.
    TooLong,
    /// The body timed out, or the client aborted.
    TooSlow,
    /// Other bodies have used up the memory budget.
    NoRoom,
}

/// Reads a body of at most `bytes_max` bytes, and charges its memory to `share`.
pub(super) async fn read(
    body: &mut Incoming,
    bytes_max: usize,
    share: &mut MemoryShare,
) -> Result<Bytes, BodyError> {
    if body.size_hint().lower() > bytes_max as u64 {
        return Err(BodyError::TooLong);
    }
    let mut deadline = None;
    let mut first = Bytes::new();
    let mut whole = BytesMut::new();
    loop {
        // Most bodies arrive with their head, and need no timer.
        let frame = match poll_fn(|cx| Poll::Ready(Pin::new(&mut *body).poll_frame(cx))).await {
            Poll::Ready(frame) => Ok(frame),
            Poll::Pending => {
                let now = Instant::now();
                let end: Instant = *deadline.get_or_insert(now + BODY_TIMEOUT);
                tokio::time::timeout_at(end.min(now + PAUSE_TIMEOUT), body.frame()).await
            }
        };
        let data = match frame {
            // Trailers are ignored.
            Ok(Some(Ok(frame))) => frame.into_data().unwrap_or_default(),
            Ok(None) if whole.is_empty() => return Ok(first),
            Ok(None) => return Ok(whole.freeze()),
            Ok(Some(Err(_))) | Err(_) => return Err(BodyError::TooSlow),
        };
        if first.len() + whole.len() + data.len() > bytes_max {
            return Err(BodyError::TooLong);
        }
        if !share.grow_or_wait(data.len()).await {
            return Err(BodyError::NoRoom);
        }
        // Most bodies come in one piece, which is not copied.
        if first.is_empty() && whole.is_empty() {
            first = data;
        } else {
            // Reserving ahead avoids repeated copies. The reservation is capped, because the
            // declared length may be false.
            let (new, rest) = (first.len() + data.len(), body.size_hint().lower() as usize);
            if whole.capacity() - whole.len() < new {
                whole.reserve(new + rest.min(RESERVED_FACTOR * (whole.len() + new)));
            }
            whole.extend_from_slice(&std::mem::take(&mut first));
            whole.extend_from_slice(&data);
        }
    }
}

/// A body that a service reads as a stream. The edge takes back what the service leaves unread.
#[derive(Clone)]
pub(super) struct LentBody(Arc<Mutex<Option<Incoming>>>);

impl LentBody {
    pub(super) fn new(body: Incoming) -> LentBody {
        LentBody(Arc::new(Mutex::new(Some(body))))
    }

    /// The body as a stream. The stream fails if the client aborts or is too slow, and after
    /// [`LentBody::take_back`].
    pub(super) fn stream(&self) -> ByteStream {
        let next = |(lent, credit): (LentBody, Duration)| async move {
            let requested_at = Instant::now();
            let data = poll_fn(|context| lent.poll_data(context));
            let data = match tokio::time::timeout(credit.min(PAUSE_TIMEOUT), data).await {
                Ok(Some(Ok(data))) => data,
                Ok(None) => return Ok(None),
                Ok(Some(Err(()))) | Err(_) => return Err(error::request_timeout()),
            };
            // Each byte earns a millisecond, so a client must keep up 1,000 bytes a second.
            let earned = Duration::from_millis(data.len() as u64);
            let credit = credit.saturating_sub(requested_at.elapsed()) + earned;
            Ok(Some((data, (lent, credit.min(BODY_TIMEOUT)))))
        };
        Box::pin(futures::stream::try_unfold((self.clone(), BODY_TIMEOUT), next))
    }

    /// The next piece, without a timeout.
    pub(super) fn poll_data(&self, context: &mut Context<'_>) -> Poll<Option<Result<Bytes, ()>>> {
        let mut body = self.0.lock();
        let frame = ready!(Pin::new(body.as_mut().ok_or(())?).poll_frame(context));
        if frame.is_none() {
            *body = None;
        }
        Poll::Ready(frame.map(|frame| Ok(frame.map_err(drop)?.into_data().unwrap_or_default())))
    }

    /// Takes the unread rest of the body. `None` if it has been read to its end.
    pub(super) fn take_back(&self) -> Option<Incoming> {
        self.0.lock().take().filter(|body| !body.is_end_stream())
    }
}
