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

use crate::store::{StoreError, format_number};

/// The C producer discards a read of more than 1,024 bytes, so lines go out in smaller bursts.
const BURST_LINES: usize = 3;
const BURST_INTERVAL: Duration = Duration::from_millis(5);

/// The sending end of a response.
pub(super) struct Acks {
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
    failure: Option<Failure>,
}

/// An acknowledgement.
#[derive(Clone, Copy)]
pub(super) enum Ack {
    Buffering,
    Received,
    Persisted,
    Idle,
    Error(Failure),
}

impl Acks {
    /// The sending end and the response's body.
    pub(super) fn new() -> (Acks, ByteStream) {
        let (lines, mut receiver) = mpsc::channel(1);
        let acks = Acks { lines, due: [Instant::now(); BURST_LINES], timecode: None, number: None };
        (acks, stream::poll_fn(move |context| receiver.poll_recv(context)).map(Ok).boxed())
    }

    /// Waits while the producer does not read. The edge disconnects it after a timeout.
    pub(super) async fn send(&mut self, ack: Ack) {
        let of_fragment = |event_type, failure| Line {
            event_type,
            fragment_timecode: self.timecode,
            fragment_number: self.number.map(format_number),
            failure,
        };
        let line = match ack {
            Ack::Buffering => of_fragment("BUFFERING", None),
            Ack::Received => of_fragment("RECEIVED", None),
            Ack::Persisted => of_fragment("PERSISTED", None),
            Ack::Error(failure) => of_fragment("ERROR", Some(failure)),
            Ack::Idle => Line { event_type: "IDLE", ..Line::default() },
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
pub(crate) struct Failure {
    #[serde(rename = "ErrorCode")]
    pub(crate) code: &'static str,
    #[serde(rename = "ErrorId")]
    pub(crate) id: u16,
}

impl Failure {
    pub(super) const UNREADABLE: Failure = failure(4000, "STREAM_READ_ERROR");
    pub(super) const OPEN_TOO_LONG: Failure = failure(4003, "MAX_CONNECTION_DURATION_REACHED");
    pub(super) const INVALID_TIME: Failure = failure(4007, "INVALID_PRODUCER_TIMESTAMP");
    pub(super) const DELETED: Failure = failure(4008, "STREAM_NOT_ACTIVE");
    pub(crate) const INTERNAL: Failure = failure(5000, "INTERNAL_ERROR");
}

const fn failure(id: u16, code: &'static str) -> Failure {
    Failure { code, id }
}

impl From<SplitError> for Failure {
    fn from(error: SplitError) -> Failure {
        match error {
            SplitError::Truncated | SplitError::Interrupted => Failure::UNREADABLE,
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

impl From<StoreError> for Failure {
    fn from(error: StoreError) -> Failure {
        match error {
            StoreError::Deleted => Failure::DELETED,
            StoreError::Key(KeyError::Denied(_)) => failure(4500, "KMS_KEY_ACCESS_DENIED"),
            StoreError::Key(KeyError::Disabled(_)) => failure(4501, "KMS_KEY_DISABLED"),
            StoreError::Key(KeyError::PendingDeletion(_)) => failure(4505, "KMS_KEY_INVALID_STATE"),
            StoreError::Key(KeyError::NotFound(_)) => failure(4506, "KMS_KEY_NOT_FOUND"),
            StoreError::Throttled => failure(5001, "ARCHIVAL_ERROR"),
            StoreError::Key(_)
            | StoreError::Expired
            | StoreError::Unavailable
            | StoreError::Damaged => Failure::INTERNAL,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_burst_fits_the_c_producers_buffer() {
        let (mut acks, lines) = Acks::new();
        (acks.timecode, acks.number) = (Some(u64::MAX), Some(1));
        tokio::spawn(async move {
            for _ in 0..30 {
                acks.send(Ack::Persisted).await;
            }
        });
        let lines: Vec<_> = lines.map(|line| (Instant::now(), line.unwrap().len())).collect().await;
        assert_eq!(lines.len(), 30);
        for burst in lines.chunk_by(|a, b| a.0 == b.0) {
            assert!(burst.iter().map(|(_, bytes)| bytes).sum::<usize>() < 512);
        }
    }
}
