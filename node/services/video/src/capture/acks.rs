//! The acknowledgements of `PutMedia`: one line of JSON in each chunk of the response.

use std::time::Duration;

use api_wire::protocol::ByteStream;
use bytes::Bytes;
use futures::{StreamExt, stream};
use node_core::keys::KeyError;
use node_media::matroska::SplitError;
use serde::Serialize;
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep_until};

use crate::store::{VideoStoreError, format_number};

/// The C producer discards a read of more than 1,024 bytes, so lines go out in smaller bursts.
const BURST_LINES: usize = 3;
const BURST_INTERVAL: Duration = Duration::from_millis(5);

/// The sending end of a response.
pub(super) struct AckSender {
    lines: mpsc::Sender<Bytes>,
    /// The earliest times of the next lines.
    due: [Instant; BURST_LINES],
    /// The timecode of the current fragment.
    pub(super) timecode: Option<u64>,
    /// Its number.
    pub(super) number: Option<u64>,
}

/// The C producer's parser rejects `null`.
#[derive(Default, Serialize)]
#[serde(rename_all = "PascalCase")]
struct Line {
    event_type: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    fragment_timecode: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    fragment_number: Option<String>,
    #[serde(flatten)]
    failure: Option<CaptureFailure>,
}

/// An acknowledgement.
#[derive(Clone, Copy)]
pub(super) enum FragmentAck {
    Buffering,
    Received,
    Persisted,
    Idle,
    Error(CaptureFailure),
}

impl AckSender {
    /// The sending end and the response's body.
    pub(super) fn new() -> (AckSender, ByteStream) {
        let (lines, mut receiver) = mpsc::channel(1);
        let acks =
            AckSender { lines, due: [Instant::now(); BURST_LINES], timecode: None, number: None };
        (acks, stream::poll_fn(move |context| receiver.poll_recv(context)).map(Ok).boxed())
    }

    /// Waits while the producer does not read. The edge disconnects it after a timeout.
    pub(super) async fn send(&mut self, ack: FragmentAck) {
        let of_fragment = |event_type, failure| Line {
            event_type,
            fragment_timecode: self.timecode,
            fragment_number: self.number.map(format_number),
            failure,
        };
        let line = match ack {
            FragmentAck::Buffering => of_fragment("BUFFERING", None),
            FragmentAck::Received => of_fragment("RECEIVED", None),
            FragmentAck::Persisted => of_fragment("PERSISTED", None),
            FragmentAck::Error(failure) => of_fragment("ERROR", Some(failure)),
            FragmentAck::Idle => Line { event_type: "IDLE", ..Line::default() },
        };
        let line = serde_json::to_string(&line).expect("strings and numbers are JSON") + "\n";
        if self.due[0] > Instant::now() {
            sleep_until(self.due[0]).await;
        }
        // A producer may leave without reading. The fragments that it has sent are still stored.
        drop(self.lines.send(line.into()).await);
        self.due[0] = Instant::now() + BURST_INTERVAL;
        self.due.rotate_left(1);
    }

    /// Waits until the connection has taken all lines. Returns whether it is still open.
    pub(super) async fn flush(&self) -> bool {
        self.lines.reserve().await.is_ok()
    }
}

/// An error that ends the request. Producers discard a fragment after most ids from 4000 to 4012,
/// so those are never used for the cluster's own problems.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct CaptureFailure {
    #[serde(rename = "ErrorCode")]
    pub(crate) code: &'static str,
    #[serde(rename = "ErrorId")]
    pub(crate) id: u16,
}

impl CaptureFailure {
    pub(super) const UNREADABLE: CaptureFailure = failure(4000, "STREAM_READ_ERROR");
    pub(super) const OPEN_TOO_LONG: CaptureFailure =
        failure(4003, "MAX_CONNECTION_DURATION_REACHED");
    pub(super) const INVALID_TIME: CaptureFailure = failure(4007, "INVALID_PRODUCER_TIMESTAMP");
    pub(super) const DELETED: CaptureFailure = failure(4008, "STREAM_NOT_ACTIVE");
    pub(crate) const INTERNAL: CaptureFailure = failure(5000, "INTERNAL_ERROR");
}

const fn failure(id: u16, code: &'static str) -> CaptureFailure {
    CaptureFailure { code, id }
}

impl From<SplitError> for CaptureFailure {
    fn from(error: SplitError) -> CaptureFailure {
        match error {
            SplitError::Truncated | SplitError::Interrupted => CaptureFailure::UNREADABLE,
            SplitError::TooLarge => failure(4001, "MAX_FRAGMENT_SIZE_REACHED"),
            SplitError::TooLong => failure(4002, "MAX_FRAGMENT_DURATION_REACHED"),
            SplitError::TimecodeGoesBack => failure(4004, "FRAGMENT_TIMECODE_LESSER_THAN_PREVIOUS"),
            SplitError::Invalid(_) => failure(4006, "INVALID_MKV_DATA"),
            SplitError::TooManyTags => failure(4009, "FRAGMENT_METADATA_LIMIT_REACHED"),
            SplitError::UnknownTrack => failure(4010, "TRACK_NUMBER_MISMATCH"),
            SplitError::FramesMissing => failure(4011, "FRAMES_MISSING_FOR_TRACK"),
            SplitError::TooManyTracks => failure(4012, "MORE_THAN_ALLOWED_TRACKS_FOUND"),
        }
    }
}

impl From<VideoStoreError> for CaptureFailure {
    fn from(error: VideoStoreError) -> CaptureFailure {
        match error {
            VideoStoreError::Deleted => CaptureFailure::DELETED,
            VideoStoreError::Key(KeyError::Denied(_)) => failure(4500, "KMS_KEY_ACCESS_DENIED"),
            VideoStoreError::Key(KeyError::Disabled(_)) => failure(4501, "KMS_KEY_DISABLED"),
            VideoStoreError::Key(KeyError::PendingDeletion(_)) => {
                failure(4505, "KMS_KEY_INVALID_STATE")
            }
            VideoStoreError::Key(KeyError::NotFound(_)) => failure(4506, "KMS_KEY_NOT_FOUND"),
            VideoStoreError::Throttled => failure(5001, "ARCHIVAL_ERROR"),
            VideoStoreError::Key(_)
            | VideoStoreError::Expired
            | VideoStoreError::Unavailable
            | VideoStoreError::Damaged => CaptureFailure::INTERNAL,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_burst_fits_the_c_producers_buffer() {
        let (mut acks, lines) = AckSender::new();
        (acks.timecode, acks.number) = (Some(u64::MAX), Some(1));
        tokio::spawn(async move {
            for _ in 0..30 {
                acks.send(FragmentAck::Persisted).await;
            }
        });
        let lines: Vec<_> = lines.map(|line| (Instant::now(), line.unwrap().len())).collect().await;
        assert_eq!(lines.len(), 30);
        for burst in lines.chunk_by(|a, b| a.0 == b.0) {
            assert!(burst.iter().map(|(_, bytes)| bytes).sum::<usize>() < 512);
        }
    }
}
