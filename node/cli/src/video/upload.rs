//! Sends fragments with PutMedia, and again after each failure, until they are persisted.

use std::collections::VecDeque;
use std::time::Duration;

use anyhow::{Context, bail, ensure};
use bytes::Bytes;
use futures::channel::mpsc::unbounded;
use http::Request;
use http_body_util::BodyExt;
use hyper::body::Incoming;
use node_client::api::VIDEO;
use node_client::exit::ExitKind;
use node_client::progress::ProgressDisplay;
use node_client::{ApiTarget, ServiceError, with_timeout};
use raft::env::{Backoff, Env};
use serde::Deserialize;
use tokio::sync::mpsc::UnboundedReceiver;
use tokio::time::{Instant, sleep, timeout};

use super::buffer::{BufferedFragment, MediaSegment};

/// The fragments that are sent ahead. The stream must recognize all of them if they come again.
const WINDOW: usize = 4;
const RETRIES: Backoff = Backoff::new(Duration::from_millis(100), Duration::from_secs(2));
/// A node that sends no acknowledgement for this long counts as lost.
const SILENCE_MAX: Duration = Duration::from_secs(20);
/// A large fragment gets more time, as if it were sent at this rate.
const BYTES_PER_SECOND_MIN: usize = 50_000;
const LINE_BYTES_MAX: usize = 1 << 20;

pub(super) struct MediaUpload<'a> {
    pub(super) env: &'a Env,
    pub(super) stream: &'a str,
    /// The first one is in use.
    pub(super) targets: Vec<ApiTarget>,
    /// The acknowledgement after which a fragment is not sent again.
    pub(super) final_event: &'static str,
    /// How long failures are retried.
    pub(super) wait_max: Duration,
    pub(super) input: UnboundedReceiver<BufferedFragment>,
    pub(super) window: VecDeque<BufferedFragment>,
    /// What was persisted.
    pub(super) fragments: u64,
    pub(super) bytes: u64,
}

#[derive(Debug, Default, Deserialize, thiserror::Error)]
#[serde(default, rename_all = "PascalCase")]
#[error("the stream answered {error_code} ({error_id})")]
struct Acknowledgement {
    event_type: String,
    fragment_timecode: u64,
    error_id: u32,
    error_code: String,
}

impl MediaUpload<'_> {
    /// Returns when the input has ended and all of it is persisted.
    pub(super) async fn run(&mut self) -> anyhow::Result<()> {
        let (mut failures, mut since, mut progress) =
            (0, Instant::now(), ProgressDisplay::default());
        loop {
            if self.window.is_empty() {
                self.window.extend(self.input.recv().await);
            }
            let Some((first, _)) = self.window.front() else {
                return Ok(());
            };
            let (segment, before) = (first.segment.clone(), self.fragments);
            let outcome = self.request(&segment).await;
            if failures == 0 || self.fragments > before {
                (failures, since) = (0, Instant::now());
            }
            let Err(error) = outcome else { continue };
            ensure!(is_transient(&error), error);
            if self.window.is_empty() {
                continue;
            }
            if since.elapsed() >= self.wait_max {
                return Err(error.context(ExitKind::Unreachable.with_message("gave up retrying")));
            }
            self.targets.rotate_left(1);
            progress.print_line(format!("retrying: {error:#}"));
            sleep(RETRIES.pause(failures)).await;
            failures += 1;
        }
    }

    /// Sends the fragments of one segment in one request.
    async fn request(&mut self, segment: &MediaSegment) -> anyhow::Result<()> {
        let start = format!("{}.{:03}", segment.start_ms / 1000, segment.start_ms % 1000);
        let request = Request::post("/putMedia")
            .header("x-amzn-stream-name", self.stream)
            .header("x-amzn-fragment-timecode-type", "RELATIVE")
            .header("x-amzn-producer-start-timestamp", start);
        let (body, chunks) = unbounded::<Bytes>();
        let response = self.targets[0].duplex(self.env, VIDEO.service(), request, chunks);
        let (mut response, _connection) = with_timeout(response).await?;
        // The response tells why a send fails.
        let _ = body.unbounded_send(segment.header.clone());
        let (mut sent, mut has_ended, mut lines) = (0, false, Vec::new());
        loop {
            let unsent = self.window.iter().skip(sent);
            for (fragment, _) in unsent.take_while(|(it, _)| it.segment == *segment) {
                let _ = body.unbounded_send(fragment.bytes.clone());
                sent += 1;
            }
            if sent == 0 && (has_ended || !self.window.is_empty()) {
                break;
            }
            let bytes = self.window.front().map_or(0, |(first, _)| first.bytes.len());
            let wait = SILENCE_MAX + Duration::from_secs((bytes / BYTES_PER_SECOND_MIN) as u64);
            tokio::select! {
                biased;
                answer = timeout(wait, next(&mut response, &mut lines)) => {
                    let answer = answer.context("no acknowledgement in time")??;
                    ensure!(answer.event_type != "ERROR", answer);
                    if answer.event_type == self.final_event {
                        let due = (sent > 0).then(|| self.window[0].0.timecode);
                        ensure!(due == Some(answer.fragment_timecode), "wrong acknowledgement");
                        self.window.pop_front();
                        self.fragments += 1;
                        self.bytes += bytes as u64;
                        sent -= 1;
                    }
                }
                fragment = self.input.recv(), if !has_ended && self.window.len() < WINDOW => {
                    has_ended = fragment.is_none();
                    self.window.extend(fragment);
                }
            }
        }
        // A clean end lets the stream store the same fragments again, at another time.
        let _ = body.unbounded_send(Bytes::new());
        let end = async { while next(&mut response, &mut lines).await.is_ok() {} };
        let _ = timeout(SILENCE_MAX, end).await;
        Ok(())
    }
}

/// Reads a line. `lines` keeps the rest, so this can be cancelled.
async fn next(response: &mut Incoming, lines: &mut Vec<u8>) -> anyhow::Result<Acknowledgement> {
    while lines.len() < LINE_BYTES_MAX {
        if let Some(end) = lines.iter().position(|byte| *byte == b'\n') {
            let line = lines.drain(..=end);
            return serde_json::from_slice(line.as_slice()).context("invalid acknowledgement");
        }
        let frame = response.frame().await.context("the node ended the request")??;
        lines.extend_from_slice(&frame.into_data().unwrap_or_default());
    }
    bail!("an acknowledgement is too long")
}

fn is_transient(error: &anyhow::Error) -> bool {
    if let Some(Acknowledgement { error_id, .. }) = error.downcast_ref() {
        // A read error, the connection's time limit, and the cluster's own failures.
        return matches!(error_id, 4000 | 4003 | 5000..);
    }
    error.downcast_ref().is_none_or(ServiceError::is_transient)
}
