//! Per-resource measurements that clients can read, in namespaces such as `AWS/SQS`.
//!
//! A service records events in [`Meters`], and reports [`Gauges`] when it is sampled. Events are
//! summed in memory, in a stripe for each thread, so that recording is cheap on the path of a
//! request. The service that stores metrics takes both every 10 seconds. The operator's Prometheus
//! metrics are separate: see `metrics`.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use parking_lot::Mutex;
use raft::command::catalog::ResourceKey;
use tokio::time::Instant;

mod gauges;

pub use gauges::{GaugeReading, GaugeReadings, GaugeUpdate, Gauges};

/// The number of separately locked maps. Threads share one only if there are more threads.
const STRIPES: usize = 64;
/// The most resources that one thread records between two flushes.
const RESOURCES_MAX: usize = 50_000;
/// The window over which a rate is averaged, in seconds.
const RATE_SPAN_S: f64 = 10.0;

/// A service's namespace.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct MeterNamespace {
    /// The namespace's name, such as `AWS/SQS`.
    pub name: &'static str,
    /// The dimension that holds the resource's name, such as `QueueName`.
    pub dimension: &'static str,
}

impl MeterNamespace {
    /// A metric with one of CloudWatch's units, such as `Seconds`.
    pub const fn metric(&'static self, name: &'static str, unit: &'static str) -> ResourceMetric {
        ResourceMetric { name, unit, namespace: self }
    }

    /// A metric with the unit `Count`.
    pub const fn count(&'static self, name: &'static str) -> ResourceMetric {
        self.metric(name, "Count")
    }

    /// A metric with the unit `Bytes`.
    pub const fn bytes(&'static self, name: &'static str) -> ResourceMetric {
        self.metric(name, "Bytes")
    }
}

/// A metric that every resource of a service may have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ResourceMetric {
    /// The metric's name on AWS.
    pub name: &'static str,
    /// The metric's unit on AWS, such as `Count`.
    pub unit: &'static str,
    pub namespace: &'static MeterNamespace,
}

/// The part of a resource that an event belongs to. It becomes a second dimension.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ResourcePart {
    /// No second dimension.
    Whole,
    /// `ShardId`, by the shard's number.
    Shard(u32),
    /// A dimension's name and value.
    Named(&'static str, Arc<str>),
}

/// The count, sum, minimum and maximum of one or more values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MeterTally {
    pub count: u64,
    pub sum: u64,
    pub min: u64,
    pub max: u64,
}

impl MeterTally {
    /// The statistics of `values`. `None` if there are none.
    pub fn of(values: impl IntoIterator<Item = u64>) -> Option<MeterTally> {
        values.into_iter().map(MeterTally::from).reduce(MeterTally::plus)
    }

    /// Combines two tallies.
    pub fn plus(self, other: MeterTally) -> MeterTally {
        MeterTally {
            count: self.count + other.count,
            sum: self.sum.saturating_add(other.sum),
            min: self.min.min(other.min),
            max: self.max.max(other.max),
        }
    }
}

impl From<u64> for MeterTally {
    fn from(value: u64) -> MeterTally {
        MeterTally { count: 1, sum: value, min: value, max: value }
    }
}

/// The events of one resource since the last flush.
#[derive(Default)]
pub struct MeteredEvents(pub BTreeMap<(ResourcePart, ResourceMetric), MeterTally>);

impl MeteredEvents {
    /// Adds a value of the whole resource.
    pub fn add(&mut self, metric: ResourceMetric, value: u64) {
        self.add_to(ResourcePart::Whole, metric, value.into());
    }

    /// Adds values of a part of the resource.
    pub fn add_to(&mut self, part: ResourcePart, metric: ResourceMetric, values: MeterTally) {
        let entry = self.0.entry((part, metric));
        entry.and_modify(|tally| *tally = tally.plus(values)).or_insert(values);
    }
}

/// Sums this node's events in memory. Clones share the sums. The default records nothing.
#[derive(Clone, Default)]
pub struct Meters {
    stripes: Arc<[Stripe]>,
    last: Arc<Mutex<Option<Flush>>>,
}

/// The events that the last flush took. They are kept to compute rates.
#[derive(Clone)]
struct Flush {
    at: Instant,
    /// The seconds between this flush and the previous one.
    span_s: f64,
    events: Arc<BTreeMap<ResourceKey, MeteredEvents>>,
}

/// How fast a [`MeterTally`] grows, per second.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct MeterRate {
    /// Values per second.
    pub count: f64,
    /// The growth of the values' sum per second.
    pub sum: f64,
}

/// The rates of one resource, by part and metric name.
pub type MeterRates = BTreeMap<(ResourcePart, &'static str), MeterRate>;

/// One thread's events. The alignment keeps threads from sharing a cache line.
#[derive(Default)]
#[repr(align(64))]
struct Stripe(Mutex<BTreeMap<ResourceKey, MeteredEvents>>);

impl Meters {
    /// Meters that record events.
    pub fn enabled() -> Meters {
        Meters { stripes: (0..STRIPES).map(|_| Stripe::default()).collect(), last: Arc::default() }
    }

    /// Records events of a resource. Only a thread's first event of a series after a flush
    /// allocates. `record` runs under a lock, and must not call this function.
    pub fn record(&self, resource: Option<&ResourceKey>, record: impl FnOnce(&mut MeteredEvents)) {
        let (Some(resource), Some(stripe)) = (resource, self.stripes.get(own_stripe())) else {
            return;
        };
        let mut all = stripe.0.lock();
        if let Some(events) = all.get_mut(resource) {
            record(events);
        } else if all.len() < RESOURCES_MAX {
            record(all.entry(resource.clone()).or_default());
        }
    }

    /// Takes the events since the last call.
    pub async fn take(&self) -> Arc<BTreeMap<ResourceKey, MeteredEvents>> {
        let mut all: BTreeMap<ResourceKey, MeteredEvents> = BTreeMap::new();
        for stripe in self.stripes.iter() {
            let taken = std::mem::take(&mut *stripe.0.lock());
            for (resource, events) in taken {
                let sum = all.entry(resource).or_default();
                for ((part, metric), tally) in events.0 {
                    sum.add_to(part, metric, tally);
                }
                tokio::task::consume_budget().await;
            }
        }
        let (all, mut last) = (Arc::new(all), self.last.lock());
        *last = Some(Flush {
            at: Instant::now(),
            span_s: seconds_since(last.as_ref()),
            events: all.clone(),
        });
        all
    }

    /// This node's rates over about the last 10 seconds. The events of the last flush count as if
    /// they had been spread evenly.
    pub fn rates(
        &self,
        is_wanted: impl Fn(&ResourceKey) -> bool,
    ) -> BTreeMap<ResourceKey, MeterRates> {
        let last = self.last.lock().clone();
        let open_s = seconds_since(last.as_ref());
        let mut all: BTreeMap<ResourceKey, MeterRates> = BTreeMap::new();
        let mut add = |resources: &BTreeMap<ResourceKey, MeteredEvents>, share: f64| {
            let weight = share / open_s.max(RATE_SPAN_S);
            for (resource, events) in resources.iter().filter(|(key, _)| is_wanted(key)) {
                let rates = all.entry(resource.clone()).or_default();
                for ((part, metric), tally) in &events.0 {
                    let rate = rates.entry((part.clone(), metric.name)).or_default();
                    rate.count += tally.count as f64 * weight;
                    rate.sum += tally.sum as f64 * weight;
                }
            }
        };
        if let Some(last) = last.filter(|_| open_s < RATE_SPAN_S) {
            add(&last.events, ((RATE_SPAN_S - open_s) / last.span_s).min(1.0));
        }
        for stripe in self.stripes.iter() {
            add(&stripe.0.lock(), 1.0);
        }
        all
    }
}

fn seconds_since(flush: Option<&Flush>) -> f64 {
    flush.map_or(RATE_SPAN_S, |flush| flush.at.elapsed().as_secs_f64())
}

fn own_stripe() -> usize {
    static THREADS: AtomicUsize = AtomicUsize::new(0);
    thread_local!(static OWN: usize = THREADS.fetch_add(1, Ordering::Relaxed) % STRIPES);
    OWN.with(|own| *own)
}

#[cfg(test)]
mod tests;
