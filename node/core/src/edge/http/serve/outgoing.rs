//! Detects clients that do not read their replies, so that their connections can be closed.
//!
//! hyper gets a reply in pieces, and drops each piece once it is written. A piece that lives too
//! long shows a client that does not read: a full socket in HTTP/1, or a closed window in HTTP/2.

use std::collections::VecDeque;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use bytes::Bytes;
use hyper::body::{Body, Frame, SizeHint};
use parking_lot::Mutex;
use tokio::time::{Instant, sleep_until};

use super::RequestGuard;

/// How long a piece may wait. hyper queues up to 400 KiB for HTTP/2, so a client must read about
/// 16 KiB a second.
pub(super) const WRITE_TIMEOUT: Duration = Duration::from_secs(30);
const PIECE_BYTES: usize = 64 << 10;

/// The times at which hyper took each of a connection's unwritten pieces, oldest first.
#[derive(Default)]
pub(super) struct UnwrittenPieces(Mutex<VecDeque<Instant>>);

impl UnwrittenPieces {
    pub(super) fn is_empty(&self) -> bool {
        self.0.lock().is_empty()
    }

    /// Completes when a piece has waited for [`WRITE_TIMEOUT`].
    pub(super) async fn stalled(&self) {
        loop {
            let (oldest, now) = (self.0.lock().front().copied(), Instant::now());
            let deadline = oldest.unwrap_or(now) + WRITE_TIMEOUT;
            if deadline <= now {
                return;
            }
            sleep_until(deadline).await;
        }
    }

    /// Wraps `bytes` so that they are tracked until dropped.
    fn track(self: &Arc<Self>, bytes: Bytes) -> Bytes {
        let mut times = self.0.lock();
        let since = Instant::now();
        times.push_back(since);
        drop(times);
        Bytes::from_owner(Piece { bytes, since, unwritten: self.clone() })
    }
}

struct Piece {
    bytes: Bytes,
    since: Instant,
    unwritten: Arc<UnwrittenPieces>,
}

impl AsRef<[u8]> for Piece {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

impl Drop for Piece {
    fn drop(&mut self) {
        let mut times = self.unwritten.0.lock();
        if let Some(index) = times.iter().position(|since| *since == self.since) {
            times.remove(index);
        }
    }
}

/// A reply's body, split into tracked pieces. Its request counts as in progress until hyper has
/// taken the last piece, which can take minutes for a stream.
pub(super) struct OutgoingBody<B> {
    body: B,
    /// The part of the body's last frame that hyper has not taken yet.
    rest: Bytes,
    unwritten: Arc<UnwrittenPieces>,
    _counted: RequestGuard,
}

impl<B> OutgoingBody<B> {
    pub(super) fn new(
        body: B,
        counted: RequestGuard,
        unwritten: Arc<UnwrittenPieces>,
    ) -> OutgoingBody<B> {
        OutgoingBody { body, rest: Bytes::new(), unwritten, _counted: counted }
    }
}

impl<B: Body<Data = Bytes> + Unpin> Body for OutgoingBody<B> {
    type Data = Bytes;
    type Error = B::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, B::Error>>> {
        if self.rest.is_empty() {
            match ready!(Pin::new(&mut self.body).poll_frame(context)) {
                Some(Ok(frame)) if frame.is_data() => {
                    self.rest = frame.into_data().unwrap_or_default()
                }
                other => return Poll::Ready(other),
            }
        }
        let piece = if self.rest.len() > PIECE_BYTES {
            self.rest.split_to(PIECE_BYTES)
        } else {
            std::mem::take(&mut self.rest)
        };
        Poll::Ready(Some(Ok(Frame::data(self.unwritten.track(piece)))))
    }

    fn is_end_stream(&self) -> bool {
        self.rest.is_empty() && self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        let exact = self.body.size_hint().exact();
        exact.map_or_else(SizeHint::default, |bytes| {
            SizeHint::with_exact(bytes + self.rest.len() as u64)
        })
    }
}
