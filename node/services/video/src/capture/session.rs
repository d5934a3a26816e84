//! One `PutMedia` request: stores its fragments in order, and acknowledges each.

use std::sync::Arc;
use std::time::Duration;

use api_video::specs;
use api_wire::timestamp::Timestamp;
use node_core::meters::MeteredEvents;
use node_core::service::Backend;
use node_media::matroska::{FragmentFacts, MatroskaEvent};
use raft::planted::{PlantedBug, planted};
use tokio::time::Instant;

use super::acks::{AckSender, CaptureFailure, FragmentAck};
use super::connections::CaptureConnection;
use super::input::{CaptureInput, CaptureStep};
use crate::metrics::VIDEO;
use crate::store::{FragmentEnd, FragmentWriter, VideoStore};
use crate::{VideoStream, notifications, streams};

/// Each fragment takes the header into the log. So a tiny one with a huge header is followed by a
/// pause, or a few KB a second could fill the disk. Headers up to this size need none.
const TYPICAL_HEADER_BYTES: u64 = 4 << 10;
const HEADER_BYTES_PER_MS: u64 = 1 << 10;

pub(super) struct CaptureSession {
    pub(super) backend: Backend,
    pub(super) stream: Arc<VideoStream>,
    pub(super) store: VideoStore,
    /// The producer time of the timecode 0.
    pub(super) origin_ms: u64,
    /// It is dropped before `acks`, so a producer that sees the response end can connect again.
    pub(super) connection: CaptureConnection,
    pub(super) acks: AckSender,
}

impl CaptureSession {
    pub(super) async fn run(mut self, mut input: CaptureInput) {
        self.meter(|events| events.add(VIDEO.count("PutMedia.Requests"), 1));
        if let Err(failure) = self.receive(&mut input).await {
            self.connection.count_error(failure.code);
            self.meter(|events| {
                events.add(VIDEO.count("PutMedia.ErrorAckCount"), 1);
                events.add(VIDEO.count("PutMedia.Success"), 0);
            });
            self.acks.send(FragmentAck::Error(failure)).await;
            self.acks.flush().await;
        }
    }

    async fn receive(&mut self, input: &mut CaptureInput) -> Result<(), CaptureFailure> {
        let header = loop {
            match input.next().await? {
                CaptureStep::Media(MatroskaEvent::Header(header)) => break header,
                CaptureStep::Idle => self.acks.send(FragmentAck::Idle).await,
                _ => return Ok(()),
            }
        };
        let excess_bytes = (header.len() as u64).saturating_sub(TYPICAL_HEADER_BYTES);
        let mut writer = self.store.writer(header);
        let (mut producer_ms, mut bytes) = (0, 0);
        loop {
            match input.next().await? {
                CaptureStep::Media(MatroskaEvent::Header(_)) => {
                    return Err(CaptureFailure::INTERNAL);
                }
                CaptureStep::Media(MatroskaEvent::Begin { timecode, time_ms }) => {
                    self.acks.timecode = Some(timecode);
                    (producer_ms, bytes) = (self.origin_ms.saturating_add(time_ms), 0);
                    Timestamp::from_millis(producer_ms).ok_or(CaptureFailure::INVALID_TIME)?;
                    self.acks.number = Some(writer.begin().await?);
                    self.acks.send(FragmentAck::Buffering).await;
                }
                CaptureStep::Media(MatroskaEvent::Cluster(piece)) => {
                    bytes += piece.len() as u64;
                    writer.append(&piece).await?;
                }
                CaptureStep::Media(MatroskaEvent::Trailer(piece)) => {
                    bytes += piece.len() as u64;
                    writer.append_tags(&piece).await?;
                }
                CaptureStep::Media(MatroskaEvent::End(summary)) => {
                    self.close(&mut writer, producer_ms, bytes, summary).await?;
                    let pause_ms = excess_bytes.saturating_sub(bytes) / HEADER_BYTES_PER_MS;
                    if pause_ms > 0 {
                        tokio::time::sleep(Duration::from_millis(pause_ms)).await;
                    }
                }
                CaptureStep::Idle => self.acks.send(FragmentAck::Idle).await,
                CaptureStep::Finished if self.acks.flush().await => {
                    return Ok(writer.end().await?);
                }
                // The stream keeps what it needs to recognize fragments that are sent again.
                CaptureStep::Finished | CaptureStep::Abandoned => return Ok(()),
            }
        }
    }

    async fn close(
        &mut self,
        writer: &mut FragmentWriter,
        producer_ms: u64,
        bytes: u64,
        summary: FragmentFacts,
    ) -> Result<(), CaptureFailure> {
        let received = Instant::now();
        self.acks.send(FragmentAck::Received).await;
        // Retention and notifications can change during a request.
        match streams::by_arn(&self.backend, &self.stream.arn).await {
            Ok(stream) => self.stream = stream,
            Err(error) if error.is(&specs::RESOURCE_NOT_FOUND) => {
                return Err(CaptureFailure::DELETED);
            }
            Err(_) => return Err(CaptureFailure::INTERNAL),
        }
        let is_early = planted(PlantedBug::PersistedEarly);
        if is_early {
            self.acks.send(FragmentAck::Persisted).await;
        }
        let closing = FragmentEnd {
            producer_ms,
            duration_ms: summary.duration_ms,
            starts_with_key: summary.starts_with_key,
            has_leading_frames: summary.has_leading_frames,
            notification: notifications::payload(&self.stream, &summary.tags),
        };
        let persisted = writer.close(closing).await?;
        self.connection.count_fragment(bytes, persisted.is_resend);
        self.meter(|events| {
            let latency = VIDEO.metric("PutMedia.FragmentPersistLatency", "Milliseconds");
            events.add(latency, received.elapsed().as_millis() as u64);
            events.add(VIDEO.bytes("PutMedia.IncomingBytes"), bytes);
            events.add(VIDEO.count("PutMedia.IncomingFragments"), 1);
            events.add(VIDEO.count("PutMedia.Success"), 1);
        });
        self.acks.number = Some(persisted.number);
        if self.stream.retention_hours > 0 && !is_early {
            self.acks.send(FragmentAck::Persisted).await;
        }
        (self.acks.timecode, self.acks.number) = (None, None);
        Ok(())
    }

    fn meter(&self, record: impl FnOnce(&mut MeteredEvents)) {
        self.backend.meters.record(self.stream.record.key.as_ref(), record);
    }
}
