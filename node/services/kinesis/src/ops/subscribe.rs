//! `SubscribeToShard`: streams records as they arrive, for at most five minutes.
//!
//! A consumer has one subscription per shard. The shard's leader tracks the current one
//! (`node_streams::read_limits`), and each read names its subscription.

use std::sync::Arc;
use std::time::Duration;

use api_kinesis::{
    ConsumerId, ConsumerRef, SequenceNumber, ShardId, SubscribeToShard, SubscribeToShardEvent,
    SubscribeToShardOutput, errors,
};
use api_wire::error::{self, ApiError};
use api_wire::protocol::StreamEvent;
use futures::Stream;
use futures::stream::unfold;
use node_core::access::Requester;
use node_core::meters::Meters;
use node_core::routing::catalog::Partition;
use node_core::routing::internal_client::InternalClient;
use node_core::routing::router::RouteError;
use node_core::sealing::Sealer;
use node_core::service::StreamedResponse;
use node_streams::meters::{MeteredRead, StreamMeter};
use node_streams::read_limits;
use node_streams::{ParsedStream, StreamView, StreamViewExt, stream_key};
use raft::command::catalog::ShardRecord;
use raft::command::shard as pb;
use raft::command::shard::{ReadRecords, RecordsPage};
use raft::env::RateLimiter;
use raft::planted::{PlantedBug, planted};
use tokio::time::Instant;

use super::encryption::open_records;
use super::reading::{self, start_position};
use super::{Result, consumers, current_stream};
use crate::metrics::KinesisTotals;
use crate::ops::Context;

/// How long a subscription lasts.
const SUBSCRIPTION_DURATION: Duration = Duration::from_secs(5 * 60);
/// An event is sent after this time even without records, because clients treat silence as the end.
const SILENCE_MAX: Duration = Duration::from_secs(5);
/// How long a subscription stays open after the shard's last event. Flink's connector does not read
/// an event if the stream ends right after it (FLINK-39540).
const LINGER: Duration = Duration::from_secs(3);
/// Byte limit of an event's records. The last record may exceed it.
const BYTES_MAX: u64 = 1 << 20;
/// Maximum records per event.
const RECORDS_MAX: u32 = 10_000;
/// Attempts to reach a leaderless shard before the subscription ends. The router waits for a leader
/// on each.
const ATTEMPTS: u32 = 3;

/// Responds with an event stream, or an error.
pub(super) async fn subscribe_to_shard(
    context: &Context<'_>,
    input: SubscribeToShard,
) -> Result<StreamedResponse> {
    let events = events(begin(context, input).await?);
    Ok(StreamedResponse(context.call.stream(
        &SubscribeToShardOutput {},
        events,
        context.request_id,
    )))
}

/// A consumer's subscription to a shard, and its read position.
struct Subscription {
    client: InternalClient,
    sealer: Arc<Sealer>,
    reader: Requester,
    streams: Arc<KinesisTotals>,
    meters: Meters,
    consumer_name: Arc<str>,
    consumer: ConsumerRef,
    shard: ShardRecord,
    /// `None` if the shard never had records.
    partition: Option<Partition>,
    question: ReadRecords,
    /// Limits the read throughput, if a limit applies.
    throughput_limit: Option<RateLimiter>,
    until: Instant,
    /// How long the next event waits for records. The first one does not: a consumer that begins
    /// at `LATEST` cannot resume without a gap before it has an event.
    silence: Duration,
    progress: Progress,
}

/// How much of its shard a subscription has sent.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Progress {
    /// More records may come.
    Reading,
    /// All records of the closed shard were sent. The end follows in an event of its own, because
    /// some readers drop the records of an event without a continuation.
    Drained,
    /// The end event was sent.
    Ended,
}

async fn begin(context: &Context<'_>, input: SubscribeToShard) -> Result<Subscription> {
    let stream = &input.consumer.stream;
    // Another node may have just registered the consumer or learned of the shard.
    let view = current_stream(context, stream).await?;
    consumers::find(&view, &ConsumerId::Arn(input.consumer.clone()))?;
    input.position.check_time(context.backend.catalog.time().0)?;
    let (from, since_ms) =
        start_position(context, &view, stream, input.shard, input.position).await?;
    let found = view.shard(input.shard.0);
    let (shard, partition) = found.ok_or_else(|| errors::shard_not_found(input.shard, stream))?;
    if input.dry_run {
        return Err(errors::dry_run());
    }
    let backend = context.backend;
    let named = pb::ShardSubscription {
        consumer: number(&input.consumer),
        began_ms: backend.catalog.time().0,
        id: backend.env.random.next_u64(),
        has_ended: false,
    };
    let subscription = Subscription {
        client: backend.internal(),
        sealer: backend.sealer.clone(),
        reader: context.requester.clone(),
        streams: context.service.streams.clone(),
        meters: backend.meters.clone(),
        consumer_name: input.consumer.name.as_str().into(),
        consumer: input.consumer,
        partition: partition.cloned(),
        throughput_limit: context.service.config.limits_shards.then(RateLimiter::default),
        silence: Duration::ZERO,
        shard: shard.clone(),
        question: ReadRecords {
            from,
            since_ms,
            records_max: RECORDS_MAX,
            bytes_max: BYTES_MAX,
            subscription: Some(named),
            is_limited: false,
        },
        until: Instant::now() + SUBSCRIPTION_DURATION,
        progress: Progress::Reading,
    };
    let registered = subscription.register().await;
    StreamMeter(&backend.meters, &view).subscribed(&subscription.consumer_name, registered.is_ok());
    registered.map(|()| subscription)
}

/// Identifies a consumer within its stream, even if it reuses an earlier consumer's name.
fn number(consumer: &ConsumerRef) -> u64 {
    let name = crc32c::crc32c(consumer.name.as_bytes());
    u64::from(name) << 32 | consumer.created_seconds & u64::from(u32::MAX)
}

fn events(
    subscription: Subscription,
) -> impl Stream<Item = std::result::Result<StreamEvent<SubscribeToShardEvent>, ApiError>> + Send {
    unfold(subscription, |mut subscription| async move {
        let next = subscription.next().await.transpose()?;
        Some((next.map(StreamEvent::from), subscription))
    })
}

impl Subscription {
    /// Registers the subscription with the shard. If the shard is unreachable, the first read
    /// registers it.
    async fn register(&self) -> Result<()> {
        let Some(partition) = &self.partition else {
            return Ok(());
        };
        let only_register =
            ReadRecords { subscription: self.question.subscription, ..ReadRecords::default() };
        let registered = self.client.records(partition, only_register, Duration::ZERO);
        match registered.await {
            Ok(Err(_)) => Err(self.is_another()),
            _ => Ok(()),
        }
    }

    /// The next event; `None` once the subscription has ended.
    async fn next(&mut self) -> Result<Option<SubscribeToShardEvent>> {
        match self.progress {
            Progress::Reading => {}
            Progress::Drained => return self.end().await.map(Some),
            Progress::Ended => {
                tokio::time::sleep(LINGER).await;
                return Ok(None);
            }
        }
        if let Some(throughput_limit) = &self.throughput_limit {
            tokio::time::sleep(
                throughput_limit.backlog(Instant::now()).saturating_sub(read_limits::BURST),
            )
            .await;
        }
        let left = self.until.saturating_duration_since(Instant::now());
        if left.is_zero() {
            return Ok(None);
        }
        let view = self.view()?;
        consumers::find(&view, &ConsumerId::Arn(self.consumer.clone()))?;
        let Some(partition) = view.shard(self.shard.number).and_then(|(_, partition)| partition)
        else {
            return self.end().await.map(Some);
        };
        for _ in 0..ATTEMPTS {
            let wait = left.min(self.silence);
            match self.client.records(partition, self.question, wait).await {
                Ok(Ok(read)) => return self.event(&view, read).await.map(Some),
                Ok(Err(_)) => return Err(self.is_another()),
                Err(RouteError::Unavailable(_) | RouteError::Busy(_)) => {}
                Err(RouteError::NoSuchGroup(_)) => {
                    return Err(errors::stream_not_found(&self.consumer.stream));
                }
                Err(RouteError::Quarantined(_)) => return Err(error::quarantined()),
                Err(RouteError::Bucket(_)) => return Err(error::tier_unavailable()),
                Err(RouteError::Damaged(_)) => return Err(error::data_damaged()),
                Err(RouteError::TooLarge(_)) => return Err(error::internal_failure()),
            }
        }
        Err(error::service_unavailable())
    }

    async fn event(
        &mut self,
        view: &StreamView,
        mut read: RecordsPage,
    ) -> Result<SubscribeToShardEvent> {
        open_records(&self.sealer, &self.reader, &mut read).await?;
        let span = read.span.unwrap_or_default();
        let MeteredRead { bytes, behind_ms: behind, .. } = MeteredRead::of(&read);
        if let Some(throughput_limit) = &mut self.throughput_limit {
            throughput_limit.charge(Instant::now(), read_limits::read_duration(bytes));
        }
        let stream = stream_key(&self.consumer.stream);
        let shard = ShardId(self.shard.number);
        let counted = reading::count(&self.streams, Some(&stream), shard, &read);
        StreamMeter(&self.meters, view).pushed(&self.consumer_name, counted);
        let since_ms = span.now_ms.saturating_sub(behind);
        let progress =
            node_streams::ReaderProgress { version: span.now_ms, next: read.next, since_ms };
        self.streams.count(Some(&stream), shard.0, |totals| {
            totals.record_push(&self.consumer_name, progress)
        });
        self.question.from = read.next + u64::from(planted(PlantedBug::RecordUnsent));
        self.silence = SILENCE_MAX;
        let continuation =
            SequenceNumber::continuation(shard, self.shard.created_seconds, read.next);
        if span.is_closed && read.next >= span.end {
            if read.records.is_empty() {
                return self.end().await;
            }
            self.progress = Progress::Drained;
        }
        Ok(SubscribeToShardEvent {
            records: reading::to_output(&self.shard, read),
            continuation_sequence_number: Some(continuation),
            millis_behind_latest: behind,
            child_shards: None,
        })
    }

    /// The error for a consumer that has another active subscription.
    fn is_another(&self) -> ApiError {
        errors::already_subscribed(&self.consumer, ShardId(self.shard.number))
    }

    fn view(&self) -> Result<Arc<StreamView>> {
        let stream = &self.consumer.stream;
        let view = self.client.catalog.local_resource::<ParsedStream>(&stream_key(stream));
        view.ok_or_else(|| errors::stream_not_found(stream))
    }

    /// The last event of a closed shard: its children, and no records.
    async fn end(&mut self) -> Result<SubscribeToShardEvent> {
        // This node may not know the children yet.
        let caught_up = self.client.catalog.catch_up(SILENCE_MAX).await;
        caught_up.map_err(|_| error::service_unavailable())?;
        let view = self.view()?;
        self.progress = Progress::Ended;
        self.release();
        Ok(SubscribeToShardEvent::end(reading::children(&view, &self.shard)))
    }

    /// Notifies the shard's leader that the consumer may subscribe again immediately.
    fn release(&mut self) {
        let (client, partition) = (self.client.clone(), self.partition.take());
        let (Some(partition), Some(subscription)) = (partition, self.question.subscription) else {
            return;
        };
        let only_end = ReadRecords {
            subscription: Some(pb::ShardSubscription { has_ended: true, ..subscription }),
            ..ReadRecords::default()
        };
        tokio::spawn(async move {
            // If this call fails, the shard's leader drops the subscription 15 seconds later.
            let reply = client.records(&partition, only_end, Duration::ZERO);
            let _ = tokio::time::timeout(SILENCE_MAX, reply).await;
        });
    }
}

impl Drop for Subscription {
    fn drop(&mut self) {
        self.release();
    }
}
