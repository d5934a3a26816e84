//! Processes one shard: it reads records, runs each round, and stores the position.
//!
//! A reader holds payloads only while it works on them. It drops them when it waits for records
//! or for a retry, and reads them again. So a failing function keeps no memory from others.

use std::collections::BTreeSet;
use std::time::Duration;

use api_kinesis::ShardId;
use api_wire::error::data_damaged;
use futures::future::join_all;
use node_core::routing::catalog::Partition;
use node_core::routing::router::RouteError;
use node_core::workers::frame::BudgetReservation;
use node_streams::meters::{MeteredRead, StreamMeter};
use node_streams::missed_records;
use parking_lot::Mutex;
use raft::command::catalog::ShardRecord;
use raft::command::shard::{ReadRecords, RecordsPage};
use raft::env::Backoff;
use raft::types::GroupId;
use tokio::time::{Instant, sleep};

use super::delivery::{RecordPayloads, RunningMapping, ShardDelivery, entry};
use super::inheritance::{self, InheritedBatches, TicketDetails};
use super::round::{MappingPosition, ROUND_BYTES_MAX, RoundExtent, ShardRound};
use super::source;
use crate::LambdaService;
use crate::counters::ItemOutcome;
use crate::invoker::{ResultClaim, START_WAIT};
use crate::mappings::record::MappingStart;
use crate::mappings::store::StoredMappingItem;
use crate::meters::RECORDS_READ;

/// An idle shard costs one read in this time.
const POLL_WAIT: Duration = Duration::from_secs(20);
const RETRY: Backoff = Backoff::new(Duration::from_millis(100), Duration::from_secs(10));
/// This much data fills a round, in Base64.
const READ_BYTES: usize = ROUND_BYTES_MAX / 4 * 3;
const READ_RECORDS_MAX: u64 = 10_000;
/// A payload is in memory as a record and as part of an event.
const COPIES: usize = 2;

/// Returns the shard's group once the shard is finished or gone.
pub(super) async fn run(consumer: &RunningMapping<'_>, shard: ShardRecord) -> u64 {
    let owner = inheritance::owner(&consumer.mapping.uuid, &shard);
    let inherited = inheritance::collect(consumer.task, &owner).await;
    let mut reader = Reader {
        inherited,
        claims: Mutex::default(),
        consumer,
        shard: &shard,
        reached: RoundExtent::Tip,
        time: (0, Instant::now()),
        pause: Duration::ZERO,
    };
    while reader.resume().await.is_none() && reader.back_off().await.is_some() {}
    consumer.status.lag(shard.group, 0);
    shard.group
}

/// Its methods return `None` if the shard is gone, or if the stored position must be read again.
struct Reader<'a> {
    consumer: &'a RunningMapping<'a>,
    shard: &'a ShardRecord,
    reached: RoundExtent,
    /// The shard's time at the last read.
    time: (u64, Instant),
    pause: Duration,
    /// Runners keep the results of both until the next position is stored.
    inherited: Vec<InheritedBatches>,
    claims: Mutex<Vec<ResultClaim>>,
}

/// Payloads, and their shares of the mapping's and the node's budget.
struct Loaded {
    payloads: RecordPayloads,
    held: [BudgetReservation; 2],
}

impl Reader<'_> {
    /// Continues from the stored position to the shard's end.
    async fn resume(&mut self) -> Option<()> {
        let RunningMapping { task, mapping, .. } = self.consumer;
        let mut stored =
            StoredMappingItem::read(&task.backend, &mapping.uuid, self.shard.group).await.ok()?;
        let start = MappingPosition {
            next: self.consumer.settings.start_indexes.get(&self.shard.group).copied().unwrap_or(0),
            ..MappingPosition::default()
        };
        let mut position = stored.value.get_or_insert(start).clone();
        self.inherited.retain(|one| one.details.from >= position.next);
        if !position.is_finished {
            // Windows need the shard's time.
            self.read(0, 0, Duration::ZERO).await.ok()?;
            self.report_lag(None);
        }
        while !position.is_finished {
            let mut round = ShardRound::new(self.consumer.rules(), position);
            round.until = self.inherited.iter().filter_map(|one| one.details.until).max();
            let mut loaded = self.fill(&mut round).await?;
            while !round.is_settled() {
                let began = Instant::now();
                let pauses = self.attempt(&mut round, loaded.take()).await;
                if began.elapsed() >= START_WAIT {
                    // It may have waited for room, and would lose its place in a long pause.
                    self.pause = Duration::ZERO;
                }
                self.store(&mut stored, &round).await?;
                if pauses {
                    self.wait_to_retry(&round).await?
                } else {
                    self.pause = Duration::ZERO;
                }
            }
            self.store(&mut stored, &round).await?;
            if self.reached != RoundExtent::Middle {
                self.report_lag(None);
            }
            position = round.end;
        }
        Some(())
    }

    /// Reads until the round starts. Returns its payloads if the last read had them all.
    async fn fill(&mut self, round: &mut ShardRound) -> Option<Option<Loaded>> {
        loop {
            match self.read_into(round).await {
                Ok(loaded) if round.start(self.reached, self.time.0) => {
                    let oldest = round.oldest().map(|entry| entry.index);
                    let has_all =
                        |loaded: &Loaded| loaded.payloads.keys().next() == oldest.as_ref();
                    return Some(loaded.filter(|loaded| oldest.is_some() && has_all(loaded)));
                }
                Ok(_) => {}
                Err(problem) => {
                    self.consumer.status.failed(problem);
                    // A read at the tip reserves no memory, and measures the lag.
                    self.reached = RoundExtent::Tip;
                    self.back_off().await?;
                }
            }
        }
    }

    async fn read_into(&mut self, round: &mut ShardRound) -> Result<Option<Loaded>, String> {
        let from = round.end.next;
        if self.reached != RoundExtent::Middle {
            let left = round.due_ms().map(|due_ms| due_ms.saturating_sub(self.now_ms()));
            let wait = left.map_or(POLL_WAIT, Duration::from_millis).min(POLL_WAIT);
            let read = self.read(from, 1, wait).await?;
            let Some(first) = read.records.first().map(entry) else {
                self.advance(round, from, &read, read.next);
                self.meter(MeteredRead::of(&read), Duration::ZERO);
                return Ok(None);
            };
            self.report_lag(Some(round.oldest().unwrap_or(&first).arrived_ms));
        }
        let mut loaded = self.reserve().await;
        let started = Instant::now();
        let mut read = self.read(from, round.next_read_size() as u64, Duration::ZERO).await?;
        let took = started.elapsed();
        let encoded = self.consumer.open(self.shard, &mut read.records).await?;
        let mut next = read.next;
        for (record, json) in read.records.iter().zip(encoded) {
            let bytes = json.as_ref().map(|json| json.len() + ",".len());
            if !round.offer(entry(record), record.key(), bytes) {
                next = record.index;
                break;
            }
            self.consumer.count(ItemOutcome::RecordFiltered, json.is_none().into());
            loaded.payloads.extend(json.map(|json| (record.index, json)));
        }
        self.advance(round, from, &read, next);
        // Records that the round had no room for count when they are read again.
        if let Some(at) = read.records.iter().position(|record| record.index == next) {
            read.next_arrived_ms = read.records[at].arrived_ms;
            read.records.truncate(at);
        }
        self.meter(MeteredRead::of(&read), took);
        Ok(Some(loaded))
    }

    /// Notes that the round has seen all records of a read before `next`.
    fn advance(&mut self, round: &mut ShardRound, from: u64, read: &RecordsPage, next: u64) {
        let span = read.span.unwrap_or_default();
        let first = match self.consumer.settings.start {
            // Such a read skips the earlier records on purpose.
            MappingStart::AtTimestamp(_) => span.first,
            _ => read.records.first().map_or(read.next, |record| record.index),
        };
        if from > 0 && missed_records(from, first) > 0 {
            let shard = ShardId(self.shard.number);
            self.consumer
                .status
                .failed(format!("Records of {shard} expired or were lost before they were read."));
        }
        round.end.next = next;
        self.reached = match (next < span.end, span.is_closed) {
            (true, _) => RoundExtent::Middle,
            (false, false) => RoundExtent::Tip,
            (false, true) => RoundExtent::End,
        };
    }

    /// Tries the next batch of each lane. Returns whether to pause before the next attempt.
    async fn attempt(&mut self, round: &mut ShardRound, loaded: Option<Loaded>) -> bool {
        self.report_lag(round.oldest().map(|entry| entry.arrived_ms));
        let loaded = match loaded {
            Some(loaded) => Ok(loaded),
            None => self.reload(round).await,
        };
        let Ok(mut loaded) = loaded.map_err(|problem| self.consumer.status.failed(problem)) else {
            return true;
        };
        let bytes: usize = loaded.payloads.values().map(String::len).sum();
        loaded.held.iter_mut().for_each(|held| held.keep(COPIES * bytes));
        round.expire(self.now_ms(), |entry| loaded.payloads.contains_key(&entry.index));
        let last_entries = round.batches().filter_map(|(_, batch)| batch.entries.last());
        let until = last_entries.map(|last| last.index + 1).max();
        let from = round.oldest().map_or(round.end.next, |entry| entry.index);
        let delivery = ShardDelivery {
            details: TicketDetails { from, until, batch: 0 },
            claims: &self.claims,
            inherited: &self.inherited,
            consumer: self.consumer,
            shard: self.shard,
            payloads: &loaded.payloads,
            window: round.end.window.as_ref(),
            now_ms: self.now_ms(),
        };
        let (lanes, attempts): (Vec<_>, Vec<_>) =
            round.batches().map(|(lane, batch)| (lane, delivery.attempt(batch))).unzip();
        let attempts = lanes.into_iter().zip(join_all(attempts).await);
        attempts.fold(true, |pauses, (lane, attempt)| round.apply(lane, attempt) && pauses)
    }

    /// Reads the payloads of each lane's next batch, as far as the shard still has them.
    async fn reload(&mut self, round: &ShardRound) -> Result<Loaded, String> {
        let entries = round.batches().flat_map(|(_, batch)| &batch.entries);
        let mut missing: BTreeSet<u64> = entries.map(|entry| entry.index).collect();
        let mut loaded = self.reserve().await;
        while let (Some(&first), Some(&last)) = (missing.first(), missing.last()) {
            let mut read = self.read(first, last + 1 - first, Duration::ZERO).await?;
            read.records.retain(|record| missing.contains(&record.index));
            let encoded = self.consumer.open(self.shard, &mut read.records).await?;
            for (record, json) in read.records.iter().zip(encoded) {
                loaded.payloads.extend(json.map(|json| (record.index, json)));
            }
            missing = missing.split_off(&read.next.max(first + 1));
        }
        Ok(loaded)
    }

    async fn reserve(&self) -> Loaded {
        let own = self.consumer.budget.reserve(COPIES * ROUND_BYTES_MAX).await;
        let shared = self.consumer.task.budget.reserve(COPIES * ROUND_BYTES_MAX).await;
        Loaded { payloads: RecordPayloads::new(), held: [own, shared] }
    }

    async fn read(&mut self, from: u64, count: u64, wait: Duration) -> Result<RecordsPage, String> {
        let question = ReadRecords {
            from,
            since_ms: match self.consumer.settings.start {
                MappingStart::AtTimestamp(since_ms) => since_ms,
                _ => 0,
            },
            records_max: count.min(READ_RECORDS_MAX) as u32,
            bytes_max: READ_BYTES as u64,
            ..ReadRecords::default()
        };
        let (backend, arn) = (&self.consumer.task.backend, &self.consumer.mapping.source_arn);
        let unavailable = || match source::find(backend, arn) {
            Some(_) => format!("{} is unavailable.", ShardId(self.shard.number)),
            None => source::not_found(arn),
        };
        let partition = self.partition().ok_or_else(unavailable)?;
        let read = source::read(backend, &partition, question, wait).await;
        let read = read.map_err(|error| match error {
            RouteError::Damaged(_) => format!("{}: {}", ShardId(self.shard.number), data_damaged()),
            _ => unavailable(),
        })?;
        self.time = (read.span.unwrap_or_default().now_ms, Instant::now());
        Ok(read)
    }

    /// Nothing is invoked until the position is stored, so a failover repeats one round at most.
    async fn store(
        &mut self,
        stored: &mut StoredMappingItem<MappingPosition>,
        round: &ShardRound,
    ) -> Option<()> {
        let _unsettled = (std::mem::take(&mut self.inherited), std::mem::take(&mut self.claims));
        let Some(position) = round.position() else {
            return Some(());
        };
        loop {
            match stored.write(&self.consumer.task.backend, &position).await {
                Ok(is_stored) => return is_stored.then_some(()),
                Err(_) => self.consumer.status.failed("The position cannot be stored."),
            }
            self.back_off().await?;
        }
    }

    /// A retry counts as an empty read, so that the stream's iterator age shows a stuck shard.
    async fn wait_to_retry(&mut self, round: &ShardRound) -> Option<()> {
        let age_ms = round.oldest().map(|entry| self.now_ms().saturating_sub(entry.arrived_ms));
        self.meter(
            MeteredRead { records: 0, bytes: 0, behind_ms: age_ms.unwrap_or(0) },
            Duration::ZERO,
        );
        self.back_off().await
    }

    /// Counts a read in the stream's metrics, as the call that Lambda would make on AWS.
    fn meter(&self, read: MeteredRead, took: Duration) {
        let (backend, arn) = (&self.consumer.task.backend, &self.consumer.mapping.source_arn);
        let Some(stream) = source::find(backend, arn) else { return };
        backend.with_service(|lambda: &LambdaService| {
            let mapping = self.consumer.mapping.key();
            lambda.reads.record(Some(&mapping), |events| events.add(RECORDS_READ, read.records));
        });
        let meter = StreamMeter(&backend.meters, &stream);
        match arn.split_once("/consumer/").and_then(|(_, rest)| rest.split(':').next()) {
            Some(name) => meter.pushed(&name.into(), read),
            None => meter.get_records(self.shard.number, Some(read), false, took),
        }
    }

    async fn back_off(&mut self) -> Option<()> {
        self.partition()?;
        self.pause = RETRY.next(self.pause);
        sleep(self.pause).await;
        Some(())
    }

    fn partition(&self) -> Option<Partition> {
        let stream = source::find(&self.consumer.task.backend, &self.consumer.mapping.source_arn)?;
        stream.of_group(GroupId(self.shard.group)).cloned()
    }

    fn report_lag(&self, oldest_ms: Option<u64>) {
        let lag_ms = oldest_ms.map_or(0, |oldest_ms| self.now_ms().saturating_sub(oldest_ms));
        self.consumer.status.lag(self.shard.group, lag_ms);
    }

    fn now_ms(&self) -> u64 {
        self.time.0 + self.time.1.elapsed().as_millis() as u64
    }
}
