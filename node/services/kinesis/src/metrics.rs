//! Per-shard read and write counters, matching CloudWatch's shard metrics. The node that answers a
//! call counts it.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use api_admin::ShardTraffic;
use api_kinesis::ShardId;
use node_core::metrics::MetricsPage;
use node_streams::ReaderProgress;
use parking_lot::Mutex;
use raft::command::catalog::{ConsumerRecord, ResourceKey};
use tokio::time::Instant;

node_core::declare_metrics! {
    /// The metrics of Kinesis.
    METRICS;

    SHARD_RECORDS_IN: Counter One ["account", "region", "stream", "shard"] "millrace_stream_records_in_total"
        "Records put (CloudWatch: IncomingRecords).";
    SHARD_BYTES_IN: Counter Bytes ["account", "region", "stream", "shard"] "millrace_stream_in_bytes_total"
        "Bytes of data and partition keys put (CloudWatch: IncomingBytes).";
    SHARD_RECORDS_OUT: Counter One ["account", "region", "stream", "shard"] "millrace_stream_records_out_total"
        "Records read, including repeated reads (CloudWatch: OutgoingRecords).";
    SHARD_BYTES_OUT: Counter Bytes ["account", "region", "stream", "shard"] "millrace_stream_out_bytes_total"
        "Bytes of data and partition keys read (CloudWatch: OutgoingBytes).";
    SHARD_WRITES_THROTTLED: Counter One ["account", "region", "stream", "shard"] "millrace_stream_writes_throttled_total"
        "Records rejected by the shard's write limit (CloudWatch: WriteProvisionedThroughputExceeded).";
    SHARD_READS_THROTTLED: Counter One ["account", "region", "stream", "shard"] "millrace_stream_reads_throttled_total"
        "Reads rejected by the shard's read limit (CloudWatch: ReadProvisionedThroughputExceeded).";
    SHARD_ITERATOR_AGE: Gauge Seconds ["account", "region", "stream", "shard"] "millrace_stream_iterator_age_seconds"
        "Age of a reader's next unread record, as the maximum of the last one to two minutes (CloudWatch: IteratorAgeMilliseconds). Take the maximum over nodes.";
    SHARDS_OMITTED: Gauge One [] "millrace_shards_omitted"
        "Shards without their own series because the limit was reached.";
}

/// Maximum number of shards with their own series.
const SHARDS_MAX: usize = 1_000;
/// A shard remembers the positions of this many fan-out consumers.
const CONSUMERS_MAX: usize = 50;
/// The window over which the maximum iterator age is tracked.
const AGE_SPAN: Duration = Duration::from_secs(60);

/// This node's counters for one shard.
#[derive(Clone, Debug, Default)]
pub(crate) struct ShardTotals {
    /// Records that were put.
    pub(crate) records_in: u64,
    /// The bytes of their data and partition keys.
    pub(crate) bytes_in: u64,
    /// Records returned to readers.
    pub(crate) records_out: u64,
    /// The bytes of their data and partition keys.
    pub(crate) bytes_out: u64,
    /// Records rejected by the throughput limit.
    pub(crate) writes_throttled: u64,
    /// Reads rejected by the throughput limit.
    pub(crate) reads_throttled: u64,
    age: Age,
    /// The consumers that were last pushed to, newest first. A version is the time of the push.
    consumers: Vec<(Arc<str>, ReaderProgress)>,
}

impl ShardTotals {
    /// Records a fan-out consumer's position.
    pub(crate) fn record_push(&mut self, consumer: &Arc<str>, progress: ReaderProgress) {
        self.consumers.retain(|(name, _)| name != consumer);
        self.consumers.insert(0, (consumer.clone(), progress));
        self.consumers.truncate(CONSUMERS_MAX);
    }

    /// Records how far a reader is behind.
    pub(crate) fn read(&mut self, behind: Duration) {
        self.age.note(behind, Instant::now());
    }
}

/// The maximum age over the last one to two minutes.
#[derive(Clone, Copy, Debug, Default)]
struct Age {
    began: Option<Instant>,
    greatest: Duration,
    before: Duration,
}

impl Age {
    fn note(&mut self, age: Duration, now: Instant) {
        let since = self.began.map(|began| now.duration_since(began));
        if since.is_none_or(|since| since >= AGE_SPAN) {
            let was_just_before = since.is_some_and(|since| since < 2 * AGE_SPAN);
            self.before = if was_just_before { self.greatest } else { Duration::ZERO };
            (self.began, self.greatest) = (Some(now), Duration::ZERO);
        }
        self.greatest = self.greatest.max(age);
    }

    /// `None` without a read in the last two minutes.
    fn at(&self, now: Instant) -> Option<Duration> {
        let is_new = now.duration_since(self.began?) < 2 * AGE_SPAN;
        is_new.then(|| self.greatest.max(self.before))
    }
}

type Shards = BTreeMap<u32, ShardTotals>;

/// The counters of all streams that this node has served.
#[derive(Default)]
pub(crate) struct KinesisTotals(Mutex<BTreeMap<ResourceKey, Shards>>);

impl KinesisTotals {
    /// Updates a shard's counters.
    pub(crate) fn count(
        &self,
        stream: Option<&ResourceKey>,
        shard: u32,
        count: impl FnOnce(&mut ShardTotals),
    ) {
        let Some(stream) = stream else { return };
        let mut streams = self.0.lock();
        match streams.get_mut(stream) {
            Some(shards) => count(shards.entry(shard).or_default()),
            None => {
                let shards = streams.entry(stream.clone()).or_default();
                count(shards.entry(shard).or_default());
            }
        }
    }

    /// A fan-out consumer's positions since it was registered.
    pub(crate) fn progress(
        &self,
        stream: &ResourceKey,
        of: &ConsumerRecord,
    ) -> BTreeMap<u32, ReaderProgress> {
        let streams = self.0.lock();
        let shards = streams.get(stream).into_iter().flatten().filter_map(|(shard, totals)| {
            let (_, progress) = totals.consumers.iter().find(|(name, _)| **name == of.name)?;
            (progress.version >= of.created_ms).then_some((*shard, *progress))
        });
        shards.collect()
    }

    /// A stream's counters, by shard.
    pub(crate) fn traffic(&self, stream: &ResourceKey) -> BTreeMap<u32, ShardTraffic> {
        let traffic = |totals: &ShardTotals| ShardTraffic {
            records_in: totals.records_in,
            bytes_in: totals.bytes_in,
            records_out: totals.records_out,
            bytes_out: totals.bytes_out,
            throttled: totals.writes_throttled + totals.reads_throttled,
            behind_millis: totals.age.at(Instant::now()).map(|age| age.as_millis() as u64),
        };
        let streams = self.0.lock();
        let shards = streams.get(stream).into_iter().flatten();
        shards.map(|(shard, totals)| (*shard, traffic(totals))).collect()
    }

    /// Writes the counters of existing shards to `page`, and drops the others. `first` returns the
    /// number of a stream's oldest shard, if the stream exists.
    pub(crate) fn collect(
        &self,
        first: impl Fn(&ResourceKey) -> Option<u32>,
        page: &mut MetricsPage,
    ) {
        let mut streams = self.0.lock();
        streams.retain(|stream, shards| match first(stream) {
            Some(first) => {
                *shards = shards.split_off(&first);
                true
            }
            None => false,
        });
        let all: usize = streams.values().map(BTreeMap::len).sum();
        page.gauge(&SHARDS_OMITTED, [], all.saturating_sub(SHARDS_MAX));
        let shards = streams
            .iter()
            .flat_map(|(stream, shards)| shards.iter().map(move |shard| (stream, shard)));
        for (stream, (number, totals)) in shards.take(SHARDS_MAX) {
            totals.collect(stream, *number, page);
        }
    }
}

impl ShardTotals {
    fn collect(&self, stream: &ResourceKey, number: u32, page: &mut MetricsPage) {
        let labels = || {
            let shard = ShardId(number).to_string();
            let [account, region, name] = [&stream.account, &stream.region, &stream.name];
            let own = [account.clone().into(), region.clone().into(), name.clone().into()];
            let [account, region, name] = own;
            [account, region, name, shard.into()]
        };
        for (metric, count) in [
            (&SHARD_RECORDS_IN, self.records_in),
            (&SHARD_BYTES_IN, self.bytes_in),
            (&SHARD_RECORDS_OUT, self.records_out),
            (&SHARD_BYTES_OUT, self.bytes_out),
            (&SHARD_WRITES_THROTTLED, self.writes_throttled),
            (&SHARD_READS_THROTTLED, self.reads_throttled),
        ] {
            page.counter(metric, labels(), count);
        }
        if let Some(age) = self.age.at(Instant::now()) {
            page.gauge(&SHARD_ITERATOR_AGE, labels(), age);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key(name: &str) -> ResourceKey {
        ResourceKey { name: name.to_owned(), ..ResourceKey::default() }
    }

    #[tokio::test(start_paused = true)]
    async fn shards_have_lines_while_they_exist() {
        let streams = KinesisTotals::default();
        for shard in [0, 1, 2] {
            streams.count(Some(&key("clicks")), shard, |totals| totals.records_in += 3);
        }
        streams.count(Some(&key("gone")), 0, |totals| totals.records_in += 1);
        let first = |stream: &ResourceKey| (stream.name == "clicks").then_some(1);
        let mut page = MetricsPage::new(METRICS);
        streams.collect(first, &mut page);
        let lines = page.lines(&SHARD_RECORDS_IN);
        assert_eq!(lines.len(), 2, "{lines:?}");
        assert!(lines[0].ends_with("shard=\"shardId-000000000001\"} 3"), "{lines:?}");
    }

    #[tokio::test(start_paused = true)]
    async fn an_age_is_told_for_a_minute_or_two() {
        let mut age = Age::default();
        let second = Duration::from_secs(1);
        assert_eq!(age.at(Instant::now()), None);
        age.note(9 * second, Instant::now());
        tokio::time::advance(30 * second).await;
        age.note(second, Instant::now());
        assert_eq!(age.at(Instant::now()), Some(9 * second));
        tokio::time::advance(40 * second).await;
        age.note(2 * second, Instant::now());
        assert_eq!(age.at(Instant::now()), Some(9 * second));
        tokio::time::advance(60 * second).await;
        age.note(second, Instant::now());
        assert_eq!(age.at(Instant::now()), Some(2 * second));
        tokio::time::advance(120 * second).await;
        assert_eq!(age.at(Instant::now()), None);
    }
}
