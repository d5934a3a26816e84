//! Reads the body of `PutMedia`, and applies its timeouts. The body is read only when the session
//! asks for more, so a slow log slows the producer down.

use std::time::Duration;

use api_wire::protocol::ByteStream;
use bytes::Bytes;
use futures::StreamExt;
use futures::future::BoxFuture;
use node_media::matroska::{MatroskaEvent, MatroskaSplitter, SplitError};
use tokio::time::{Instant, timeout};

use super::acks::CaptureFailure;

/// How long a complete cluster waits for tags. ffmpeg is silent until its next cluster is complete.
const TAGS_TIMEOUT: Duration = Duration::from_millis(20);
const IDLE_INTERVAL: Duration = Duration::from_secs(3);
// These two limits are AWS's.
const SILENCE_MAX: Duration = Duration::from_secs(30);
const CONNECTION_DURATION_MAX: Duration = Duration::from_secs(45 * 60);

/// What the producer did next.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum CaptureStep {
    Media(MatroskaEvent),
    /// It has sent nothing for a while.
    Idle,
    /// It ended the body after a complete fragment.
    Finished,
    /// It gave up the connection, and may send its last fragments again on another.
    Abandoned,
}

pub(super) struct CaptureInput {
    /// `None` after its end.
    body: Option<ByteStream>,
    piece: Bytes,
    splitter: MatroskaSplitter,
    /// Completes when the node begins to stop.
    stopping: BoxFuture<'static, ()>,
    opened: Instant,
    silence: Duration,
}

impl CaptureInput {
    pub(super) fn new(body: ByteStream, stopping: BoxFuture<'static, ()>) -> CaptureInput {
        CaptureInput {
            body: Some(body),
            piece: Bytes::new(),
            splitter: MatroskaSplitter::default(),
            stopping,
            opened: Instant::now(),
            silence: Duration::ZERO,
        }
    }

    /// The next step. It must not be called after an error.
    pub(super) async fn next(&mut self) -> Result<CaptureStep, CaptureFailure> {
        loop {
            match self.splitter.next(&mut self.piece) {
                Ok(Some(event)) => return Ok(CaptureStep::Media(event)),
                Ok(None) => {}
                // AWS's producers do this when they change connections. After an error they would
                // discard the fragment.
                Err(SplitError::Interrupted) => return Ok(CaptureStep::Abandoned),
                Err(error) => {
                    tracing::debug!(%error, "rejected a producer's Matroska");
                    return Err(error.into());
                }
            }
            let Some(body) = &mut self.body else {
                return Ok(CaptureStep::Finished);
            };
            if self.opened.elapsed() >= CONNECTION_DURATION_MAX {
                return Err(CaptureFailure::OPEN_TOO_LONG);
            }
            let may_cut = self.splitter.may_cut();
            let wait_max = if may_cut { TAGS_TIMEOUT } else { IDLE_INTERVAL };
            let read = tokio::select! {
                // A busy producer must not delay the node's end.
                biased;
                () = &mut self.stopping => return Err(CaptureFailure::INTERNAL),
                read = timeout(wait_max, body.next()) => read,
            };
            match read {
                Ok(Some(Ok(piece))) => (self.piece, self.silence) = (piece, Duration::ZERO),
                Ok(Some(Err(_))) => return Err(CaptureFailure::UNREADABLE),
                Ok(None) => {
                    self.body = None;
                    self.splitter.finish();
                }
                Err(_) if may_cut => self.splitter.cut(),
                Err(_) => {
                    self.silence += IDLE_INTERVAL;
                    return Ok(if self.silence < SILENCE_MAX {
                        CaptureStep::Idle
                    } else {
                        CaptureStep::Abandoned
                    });
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::future::pending;

    use futures::stream;
    use node_media::write;

    use super::*;

    /// The step that ends a body without fragments, and its time in seconds.
    async fn end(body: ByteStream) -> (Result<CaptureStep, CaptureFailure>, u64) {
        let mut input = CaptureInput::new(body, Box::pin(pending()));
        loop {
            match input.next().await {
                Ok(CaptureStep::Idle) => {}
                last => return (last, input.opened.elapsed().as_secs()),
            }
        }
    }

    #[tokio::test(start_paused = true)]
    async fn silence_and_age_end_a_request() {
        assert_eq!(end(stream::pending().boxed()).await, (Ok(CaptureStep::Abandoned), 30));
        let pieces = stream::iter([write::header(&[])]).chain(stream::repeat(write::tags(&[])));
        let slow = pieces.then(|piece| async {
            tokio::time::sleep(Duration::from_secs(20)).await;
            Ok(piece.into())
        });
        assert_eq!(end(slow.boxed()).await, (Err(CaptureFailure::OPEN_TOO_LONG), 45 * 60));
    }
}
