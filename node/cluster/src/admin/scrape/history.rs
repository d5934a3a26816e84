//! The last hour of this node's load, in memory, for the console's graphs.
//!
//! The worker that measures the disk also takes the samples, from counters that exist anyway. So
//! the history has no timer of its own, and no request pays for it. Samples carry the node's
//! uptime, because the cluster's clock needs a majority.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use node_core::metrics::{METRICS, MetricsPage, RequestMetrics};
use parking_lot::Mutex;
use raft::env::Env;
use serde::{Deserialize, Serialize};

/// An hour, at one sample every 10 seconds.
const SAMPLES_MAX: usize = 360;
/// The operations whose latency is kept. Each waits until a majority has stored its messages.
const SENDS: [&str; 7] = [
    "SendMessage",
    "SendMessageBatch",
    "Publish",
    "PublishBatch",
    "PutRecord",
    "PutRecords",
    "PutRecordBatch",
];

/// A node's load since its previous sample. What is unknown is `None`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LoadSample {
    /// Successful calls per second.
    pub calls: Option<f64>,
    /// Failed calls per second.
    pub failures: Option<f64>,
    /// The 99th percentile of the sends' durations.
    pub send_seconds: Option<f64>,
    /// The processor time that the process used per second.
    pub cores: Option<f64>,
    /// The resident memory of the process.
    pub memory_bytes: Option<u64>,
    /// The size of the node's log, checkpoints and payloads.
    pub disk_bytes: u64,
}

/// The samples of one node.
#[derive(Default)]
pub struct LoadHistory(Mutex<Ring>);

#[derive(Default)]
struct Ring {
    last: Option<Totals>,
    /// Each has the uptime at which it was taken. The oldest is first.
    samples: VecDeque<(Duration, LoadSample)>,
}

/// The counters at one moment.
#[derive(Default)]
struct Totals {
    uptime: Duration,
    cpu: Option<Duration>,
    calls: u64,
    failures: u64,
    /// For each bound, the sends that took at most that long.
    sends: BTreeMap<Duration, u64>,
}

impl LoadHistory {
    /// Takes a sample. It can block.
    pub(super) fn sample(&self, env: &Env, requests: &RequestMetrics, disk_bytes: u64) {
        let process = env.host.process();
        let (uptime, cpu) = (env.uptime.uptime(), process.map(|it| it.cpu));
        let memory_bytes = process.map(|it| it.resident_bytes);
        let gauges = LoadSample { memory_bytes, disk_bytes, ..LoadSample::default() };
        self.add(Totals { uptime, cpu, ..Totals::of(requests) }, gauges);
    }

    fn add(&self, now: Totals, mut sample: LoadSample) {
        let mut ring = self.0.lock();
        if let Some(last) = ring.last.as_ref().filter(|last| last.uptime < now.uptime) {
            let seconds = (now.uptime - last.uptime).as_secs_f64();
            let cpu = now.cpu.zip(last.cpu).map(|(now, last)| now.saturating_sub(last));
            sample.calls = Some(now.calls.saturating_sub(last.calls) as f64 / seconds);
            sample.failures = Some(now.failures.saturating_sub(last.failures) as f64 / seconds);
            sample.send_seconds = now.send_seconds_since(last);
            sample.cores = cpu.map(|cpu| cpu.as_secs_f64() / seconds);
        }
        if ring.samples.len() == SAMPLES_MAX {
            ring.samples.pop_front();
        }
        ring.samples.push_back((now.uptime, sample));
        ring.last = Some(now);
    }

    /// The samples up to an age, each with its age. The oldest is first.
    pub(crate) fn recent(&self, uptime: Duration, age: Duration) -> Vec<(Duration, LoadSample)> {
        let ring = self.0.lock();
        let aged = ring.samples.iter().map(|(at, sample)| (uptime.saturating_sub(*at), *sample));
        aged.filter(|(own, _)| *own <= age).collect()
    }
}

impl Totals {
    /// Reads the requests' metrics as Prometheus does, so that the graphs of both agree.
    fn of(requests: &RequestMetrics) -> Totals {
        let mut page = MetricsPage::new(METRICS);
        requests.collect(0, 0, &mut page);
        let mut totals = Totals::default();
        for line in page.render().lines() {
            totals.count(line);
        }
        totals
    }

    fn count(&mut self, line: &str) -> Option<()> {
        let (name, rest) = line.split_once('{')?;
        let (labels, value) = rest.split_once("} ")?;
        let value: u64 = value.parse().ok()?;
        let label = |name: &str| {
            let value = labels.split(',').find_map(|label| label.strip_prefix(name));
            value.map(|value| value.trim_matches('"'))
        };
        match (name, label("operation=")?) {
            // The console's files and health checks are not calls.
            (_, "Unknown") => {}
            ("millrace_requests_total", _) if label("code=")?.is_empty() => self.calls += value,
            ("millrace_requests_total", _) => self.failures += value,
            ("millrace_request_duration_seconds_bucket", it) if SENDS.contains(&it) => {
                let bound = Duration::try_from_secs_f64(label("le=")?.parse().ok()?);
                *self.sends.entry(bound.unwrap_or(Duration::MAX)).or_default() += value;
            }
            _ => {}
        }
        Some(())
    }

    /// Interpolates within a bucket, as Prometheus' `histogram_quantile` does.
    fn send_seconds_since(&self, last: &Totals) -> Option<f64> {
        let buckets = self.sends.iter().map(|(bound, count)| {
            (*bound, count.saturating_sub(last.sends.get(bound).copied().unwrap_or(0)) as f64)
        });
        let (_, all) = buckets.clone().next_back().filter(|(_, all)| *all > 0.0)?;
        let (rank, mut lower, mut below) = (0.99 * all, Duration::ZERO, 0.0);
        for (bound, count) in buckets.filter(|(bound, _)| *bound < Duration::MAX) {
            if count >= rank {
                let part = (rank - below) / (count - below);
                return Some(lower.as_secs_f64() + (bound - lower).as_secs_f64() * part);
            }
            (lower, below) = (bound, count);
        }
        Some(lower.as_secs_f64())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sample_covers_only_the_time_since_the_last() {
        let (history, requests) = (LoadHistory::default(), RequestMetrics::default());
        let answer = |count, operation, code, ms| {
            let (took, status) = (Duration::from_millis(ms), Option::map_or(code, 200, |_| 400));
            (0..count)
                .for_each(|_| requests.answered(operation, status, code, took, Duration::ZERO));
        };
        let sample = |second| {
            let uptime = Duration::from_secs(second);
            let totals = Totals { uptime, cpu: Some(uptime / 4), ..Totals::of(&requests) };
            history.add(totals, LoadSample::default());
            history.recent(uptime, Duration::ZERO)[0].1
        };
        answer(500, "SendMessage", None, 900);
        assert_eq!(sample(0), LoadSample::default(), "the first sample has no rates");

        answer(97, "SendMessage", None, 1);
        answer(3, "Publish", None, 20);
        answer(50, "ReceiveMessage", None, 5_000);
        answer(20, "GetQueueUrl", Some("QueueDoesNotExist"), 1);
        answer(70, "Unknown", None, 1);
        let busy = sample(10);
        assert_eq!([busy.calls, busy.failures, busy.cores], [15.0, 2.0, 0.25].map(Some));
        assert!((0.0128..0.0256).contains(&busy.send_seconds.unwrap()), "{busy:?}");

        let idle = sample(20);
        assert_eq!((idle.calls, idle.send_seconds), (Some(0.0), None));
        answer(1, "PutRecord", None, 60_000);
        assert_eq!(sample(30).send_seconds.map(f64::floor), Some(26.0), "the last bound");
    }

    #[test]
    fn the_oldest_samples_are_dropped() {
        let history = LoadHistory::default();
        for second in 1..=1_000 {
            let totals = Totals { uptime: Duration::from_secs(second), ..Totals::default() };
            history.add(totals, LoadSample::default());
        }
        let kept = history.recent(Duration::from_secs(1_000), Duration::MAX);
        assert_eq!((kept.len(), kept[0].0.as_secs()), (SAMPLES_MAX, 359));
    }
}
