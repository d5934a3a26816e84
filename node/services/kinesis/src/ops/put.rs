//! `PutRecord` and `PutRecords`: each record goes to the shard that covers its hash key.
//!
//! A shard that is being replaced accepts records until its group closes. Records that it rejects
//! wait for its children to open. Another attempt of the call may have used different shards. A
//! call that is a retry, or has waited, therefore first asks closed shards which of its records
//! they have. So does a call that was signed before a shard closed. Idempotent producers have
//! their own way to ask (`producer.rs`).

use std::sync::Arc;

use api_kinesis::{
    EncryptionType, HashKey, PutRecord, PutRecordOutcome, PutRecordOutput, PutRecords,
    PutRecordsOutput, RecordDistributionStrategy, RecordToPut, ShardId, StreamRef, errors,
};
use api_wire::error;
use api_wire::sigv4::signed_at;
use futures::future::join_all;
use node_core::routing::catalog::Partition;
use node_core::sealing::SealingKey;
use node_core::service::client::unexpected_reply;
use node_streams::meters::{MeteredPut, StreamMeter};
use node_streams::{StreamView, StreamViewExt, range_of};
use raft::command::catalog::ShardRecord;
use raft::command::shard::{
    self as pb, PlacedRecords, RecallRecords, RecordEntry, ShardAnswer, ShardOp,
};
use raft::planted::{PlantedBug, planted};
use raft::types::Millis;
use tokio::time::Instant;

use super::encryption::data_key;
use super::positions::{RecordPosition, fill, fill_produced, positions_of};
use super::producer::{AlreadyStored, ProducerCall, rejection_error};
use super::{Result, find_stream, is_replaced, shard_answer};
use crate::ops::Context;

/// A retry arrives within this time of the first attempt. Shards remember calls for five minutes.
const RETRY_WINDOW: Millis = Millis(10 * 60 * 1000);

/// How far a client's clock may be ahead of the cluster's.
const CLOCK_SKEW_MAX: Millis = Millis(5_000);

pub(super) async fn put_record(context: &Context<'_>, input: PutRecord) -> Result<PutRecordOutput> {
    input.check_order(context.backend.catalog.time().0)?;
    let view = find_stream(context, &input.stream).await?;
    let mut call = Call::new(context, &input.stream, &view, vec![input.record])?;
    if input.dry_run {
        return Err(errors::dry_run());
    }
    let places = call.put(view.clone()).await;
    StreamMeter(&context.backend.meters, &view)
        .put_record(&call.outcome(&places), call.started.elapsed());
    let place = places?.pop().ok_or_else(error::internal_failure)?;
    let (shard_id, sequence_number) = place?;
    Ok(PutRecordOutput { shard_id, sequence_number, encryption_type: call.encryption_type() })
}

pub(super) async fn put_records(
    context: &Context<'_>,
    input: PutRecords,
) -> Result<PutRecordsOutput> {
    let view = find_stream(context, &input.stream).await?;
    let mut call = Call::new(context, &input.stream, &view, input.records)?;
    if input.dry_run {
        return Err(errors::dry_run());
    }
    let places = call.put(view.clone()).await;
    StreamMeter(&context.backend.meters, &view)
        .put_records(&call.outcome(&places), call.started.elapsed());
    let places = places?;
    // If no shard answered, fail the whole call so that it can be retried.
    let unavailable = |place: &Result<RecordPosition>| match place {
        Err(error) => !error.is(&errors::PROVISIONED_THROUGHPUT_EXCEEDED),
        Ok(_) => false,
    };
    if places.iter().all(unavailable) {
        return Err(error::service_unavailable());
    }
    let outcomes = places.into_iter().map(|place| match place {
        Ok((shard_id, sequence_number)) => PutRecordOutcome::Put { sequence_number, shard_id },
        Err(error) => error.into(),
    });
    Ok(PutRecordsOutput::new(outcomes.collect(), call.encryption_type()))
}

/// The records of a call.
struct Call<'a> {
    context: &'a Context<'a>,
    stream: &'a StreamRef,
    records: Vec<(HashKey, RecordToPut)>,
    /// Seals the records, if the stream is encrypted.
    key: Option<Arc<SealingKey>>,
    producer: Option<ProducerCall>,
    started: Instant,
}

/// A shard's answer; `None` if the shard is gone.
type Answer = Result<Option<ShardAnswer>>;

/// A record's index in its call, and its target shard.
struct Routed<'a> {
    number: usize,
    shard: &'a ShardRecord,
    partition: &'a Partition,
}

impl<'a> Call<'a> {
    /// Checks the records against the stream's settings.
    fn new(
        context: &'a Context<'a>,
        stream: &'a StreamRef,
        view: &StreamView,
        records: Vec<RecordToPut>,
    ) -> Result<Call<'a>> {
        let settings = &view.settings;
        let is_auto = settings.record_distribution_strategy == RecordDistributionStrategy::Auto;
        let bytes_max = settings.max_record_size_kib as usize * 1024;
        let producer = ProducerCall::from_headers(context, &records)?;
        let check = |(place, record): (usize, RecordToPut)| {
            if record.bytes() > bytes_max {
                return Err(errors::record_too_large(record.bytes(), bytes_max, stream));
            }
            let key = match (record.hash_key, &producer) {
                (Some(key), _) if !is_auto => key,
                (None, _) if !is_auto => return Err(errors::partition_key_missing(stream)),
                // A producer's retry must reach the same shard, even if the strategy has changed.
                (key, Some(producer)) => key.unwrap_or_else(|| producer.hash_key(place)),
                // Retries of the call derive the same key.
                _ => HashKey::of(&format!("{:x?} {place}", context.invocation)),
            };
            Ok((key, record))
        };
        let records = records.into_iter().enumerate().map(check);
        Ok(Call {
            context,
            stream,
            records: records.collect::<Result<_>>()?,
            key: None,
            producer,
            started: Instant::now(),
        })
    }

    fn outcome(&self, places: &Result<Vec<Result<RecordPosition>>>) -> MeteredPut {
        let mut put = MeteredPut { total: self.records.len() as u64, ..MeteredPut::default() };
        for (place, (_, record)) in places.iter().flatten().zip(&self.records) {
            match place {
                Ok(_) => {
                    put.records += 1;
                    put.bytes += record.bytes() as u64;
                }
                Err(error) if error.is(&errors::PROVISIONED_THROUGHPUT_EXCEEDED) => {
                    put.throttled += 1
                }
                Err(_) => {}
            }
        }
        put
    }

    fn encryption_type(&self) -> Option<EncryptionType> {
        self.key.as_ref().map(|_| EncryptionType::Kms)
    }

    /// Puts the records and returns the result of each.
    async fn put(&mut self, mut view: Arc<StreamView>) -> Result<Vec<Result<RecordPosition>>> {
        self.key = data_key(self.context, view.encryption.as_ref()).await?;
        let mut places = vec![None; self.records.len()];
        let mut may_be_stored = self.context.may_be_retry() || self.may_be_late(&view);
        let until = self.started + self.context.backend.limits.timeout;
        loop {
            if may_be_stored && self.producer.is_none() && !planted(PlantedBug::ParentUnasked) {
                fill(&mut places, Box::pin(self.find_stored(&view)).await?);
            }
            self.put_missing(&view, &mut places).await?;
            if places.iter().flatten().any(Result::is_err) && is_replaced(self.context, &view) {
                places.fill(None);
            }
            // Records without a place belong to shards that are about to open.
            if places.iter().all(Option::is_some) || !until_other(self.context, &view, until).await
            {
                let missing = || Err(error::service_unavailable());
                return Ok(places.into_iter().map(|place| place.unwrap_or_else(missing)).collect());
            }
            let created_ms = view.record.created_ms;
            view = find_stream(self.context, self.stream).await?;
            if view.record.created_ms != created_ms {
                self.key = data_key(self.context, view.encryption.as_ref()).await?;
            }
            // Meanwhile another attempt may have put them to a shard that has closed since.
            may_be_stored = true;
        }
    }

    /// Puts the records that have no place yet, to all their shards in parallel.
    async fn put_missing(
        &self,
        view: &StreamView,
        places: &mut [Option<Result<RecordPosition>>],
    ) -> Result<()> {
        let missing = (0..self.records.len()).filter(|number| places[*number].is_none());
        let routed = missing.filter_map(|number| {
            let (shard, partition) = view.shard_of(self.records[number].0)?;
            Some(Routed { number, shard, partition })
        });
        let mut routed: Vec<Routed> = routed.collect();
        // The sort is stable: the records of a shard keep their order.
        routed.sort_by_key(|record| record.shard.number);
        let by_shard = || routed.chunk_by(|a, b| a.shard.number == b.shard.number);
        if let Some(producer) = &self.producer {
            return Box::pin(self.produce(producer, view, by_shard().collect(), places)).await;
        }
        if by_shard().count() == 1 {
            let answer = self.put_to(view, &routed).await;
            self.note(&routed, answer, places);
            return Ok(());
        }
        // Boxed, because passing a future into `join_all` copies it four times.
        let puts: Vec<_> = by_shard().map(|records| Box::pin(self.put_to(view, records))).collect();
        let answers = join_all(puts).await;
        for (records, answer) in by_shard().zip(answers) {
            self.note(records, answer, places);
        }
        Ok(())
    }

    /// Puts the records of an idempotent producer, to all their shards in parallel.
    async fn produce(
        &self,
        producer: &ProducerCall,
        view: &StreamView,
        by_shard: Vec<&[Routed<'_>]>,
        places: &mut [Option<Result<RecordPosition>>],
    ) -> Result<()> {
        let mut earlier = vec![AlreadyStored::new(); by_shard.len()];
        let mut puts = Vec::new();
        for (records, earlier) in by_shard.iter().zip(&mut earlier) {
            let command = producer.command(self.entries(records), self.key.is_some());
            let target = (records[0].shard, records[0].partition);
            puts.push(producer.put(self.context, view, target, command, earlier));
        }
        let answers = join_all(puts).await;
        for (shard, stored) in earlier.iter().flatten() {
            fill_produced(places, shard, stored);
        }
        for (records, answer) in by_shard.into_iter().zip(answers) {
            match &answer {
                Ok(Some(ShardAnswer::Rejected(reason))) => {
                    rejection_error(*reason).map_or(Ok(()), Err)?
                }
                Ok(Some(ShardAnswer::Produced(stored))) => {
                    let last = stored.attempts.last().filter(|_| stored.has_grown);
                    let last = last.map(PlacedRecords::from).unwrap_or_default();
                    let missing = records.iter().filter(|record| places[record.number].is_none());
                    let throttled = missing.filter(|record| !stored.contains(record.number as u32));
                    self.count(
                        view,
                        records[0].shard,
                        last.numbers.len() + throttled.count(),
                        &last,
                    );
                }
                _ => {}
            }
            self.note(records, answer, places);
        }
        Ok(())
    }

    fn entries(&self, records: &[Routed<'_>]) -> Vec<RecordEntry> {
        let entry = |routed: &Routed| {
            let record = &self.records[routed.number].1;
            RecordEntry {
                number: routed.number as u32,
                partition_key: record.partition_key.clone().unwrap_or_default(),
                data: match &self.key {
                    Some(key) => key.seal(&record.data),
                    None => record.data.clone(),
                },
            }
        };
        records.iter().map(entry).collect()
    }

    /// Puts records that all go to one shard.
    async fn put_to(&self, view: &StreamView, records: &[Routed<'_>]) -> Answer {
        let entries = self.entries(records);
        let put = match self.key {
            Some(_) => ShardOp::PutEnvelopes(pb::PutRecords { entries }),
            None => ShardOp::Put(pb::PutRecords { entries }),
        };
        let answer = shard_answer(self.context, records[0].partition, put).await;
        if let Ok(Some(ShardAnswer::Placed(placed))) = &answer {
            self.count(view, records[0].shard, records.len(), placed);
        }
        answer
    }

    /// Records a shard's answer. Records that belong to its children remain unplaced.
    fn note(
        &self,
        records: &[Routed],
        answer: Answer,
        places: &mut [Option<Result<RecordPosition>>],
    ) {
        let shard = records[0].shard;
        let failure = match answer {
            Ok(Some(ShardAnswer::Placed(placed))) => {
                fill(places, positions_of(shard, &placed));
                None
            }
            Ok(Some(ShardAnswer::Produced(stored))) => {
                fill_produced(places, shard, &stored);
                None
            }
            Ok(Some(ShardAnswer::Rejected(_))) => return,
            Ok(Some(other)) => Some(unexpected_reply(&other)),
            Ok(None) => Some(errors::stream_not_found(self.stream)),
            // Producers back off for the shard's own throttling error, also within a batch.
            Err(error) if error.is(self.context.call.framing.throttled().spec()) => None,
            Err(error) => Some(error),
        };
        let throttled = || errors::throughput_exceeded(ShardId(shard.number), self.stream);
        for record in records {
            let error = || Err(failure.clone().unwrap_or_else(throttled));
            places[record.number].get_or_insert_with(error);
        }
    }

    fn count(
        &self,
        view: &StreamView,
        shard: &ShardRecord,
        requested: usize,
        placed: &PlacedRecords,
    ) {
        let placed = placed.numbers.iter().map(|number| *number as usize);
        let bytes = placed.clone().filter_map(|number| self.records.get(number));
        let bytes: usize = bytes.map(|(_, record)| record.bytes()).sum();
        let (records, requested) = (placed.len() as u64, requested as u64);
        let meter = StreamMeter(&self.context.backend.meters, view);
        meter.put_to_shard(shard.number, records, bytes as u64, requested.saturating_sub(records));
        let streams = &self.context.service.streams;
        streams.count(view.record.key.as_ref(), shard.number, |totals| {
            totals.records_in += records;
            totals.bytes_in += bytes as u64;
            totals.writes_throttled += requested.saturating_sub(records);
        });
    }

    /// Whether this first attempt may have been delayed long enough for a retry to overtake it.
    /// That retry may have written to a shard that has closed since.
    fn may_be_late(&self, view: &StreamView) -> bool {
        let closed = Millis(view.closed().next().map_or(0, |shard| shard.closed_ms));
        if closed.after(RETRY_WINDOW) <= self.context.backend.catalog.time() {
            return false;
        }
        let signed = signed_at(&self.context.head.headers);
        signed.is_none_or(|signed| Millis(signed.as_millis()) <= closed.after(CLOCK_SKEW_MAX))
    }

    /// Finds the records that another attempt put to shards that have closed since.
    async fn find_stored(&self, view: &StreamView) -> Result<Vec<(usize, Result<RecordPosition>)>> {
        let now = self.context.backend.catalog.time();
        let recent =
            view.closed().take_while(|shard| Millis(shard.closed_ms).after(RETRY_WINDOW) > now);
        let closed = recent
            .filter(|shard| self.records.iter().any(|(key, _)| range_of(shard).contains(*key)));
        let requested = closed.filter_map(|shard| {
            let partition = view.shard(shard.number)?.1?;
            let find_stored = ShardOp::Recall(RecallRecords {});
            Some(async move { (shard, shard_answer(self.context, partition, find_stored).await) })
        });
        let requested: Vec<_> = requested.collect();
        let mut places = Vec::new();
        for (shard, answer) in join_all(requested).await {
            if let Some(ShardAnswer::Placed(placed)) = answer? {
                places.extend(positions_of(shard, &placed));
            }
        }
        Ok(places)
    }
}

/// Waits until the stream changes or disappears in this node's catalog. Returns whether that
/// happened before `until`.
async fn until_other(context: &Context<'_>, view: &StreamView, until: Instant) -> bool {
    let key = view.record.key.clone().unwrap_or_default();
    let version = view.record.version;
    let is_other = |c: &raft::machine::catalog::Catalog| {
        c.resource(&key).is_none_or(|record| record.version != version)
    };
    context.backend.catalog.wait_until(until, is_other).await
}
