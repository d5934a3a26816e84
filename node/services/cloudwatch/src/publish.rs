//! Stores the events and gauges of this node's services every 10 seconds.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use api_cloudwatch::errors::LIMIT_EXCEEDED_FAULT;
use api_wire::error::ApiError;
use node_core::meters::{GaugeReading, Gauges, ResourceMetric, ResourcePart};
use node_core::service::{Backend, fresh_invocation};
use node_core::workers::frame::{PanicGuard, Sweep};
use raft::command::catalog::ResourceKey;
use tokio::sync::Mutex;
use tokio::task::consume_budget;
use tokio::time::{sleep, timeout};

use crate::store::{
    self, GaugeChange, MetricLimits, MetricSample, MetricUnit, SampleSummary, SeriesKey,
};

const TICK_S: u64 = 10;
/// How long a batch of events is retried. The store recognises a retry for longer than this.
const RETRY_TIMEOUT: Duration = Duration::from_secs(120);
const RETRY_PAUSE: Duration = Duration::from_secs(2);
/// Gauges that the limit on series rejected are offered again after this time.
const REPUBLISH_INTERVAL_S: u64 = 3_600;

/// The worker that stores the services' metrics.
pub(crate) struct MetricPublisher {
    pub(crate) backend: Backend,
    pub(crate) limits: MetricLimits,
    /// Counts the writes that lost points.
    pub(crate) failures: Arc<AtomicU64>,
    /// Kept across a restart of the worker, because services report only changes.
    pub(crate) gauges: Mutex<Gauges>,
}

/// A run of ticks in which the store holds this node's gauges.
#[derive(Clone, Copy)]
struct Session {
    id: u64,
    until_s: u64,
}

impl Sweep for MetricPublisher {
    const NAME: &'static str = "service_metrics";

    async fn sweep(&self, _: &PanicGuard) {
        futures::future::join(self.publish_gauges(), self.publish_events()).await;
    }
}

impl MetricPublisher {
    /// Waits for the next multiple of 10 seconds on the cluster's clock, and returns it.
    async fn next_tick(&self) -> u64 {
        let (clock, tick_ms) = (&self.backend.env.clock, TICK_S * 1_000);
        let before = clock.now().0 / tick_ms;
        loop {
            sleep(Duration::from_millis(tick_ms - clock.now().0 % tick_ms)).await;
            match clock.stamp().map(|now| now.0 / tick_ms) {
                Some(tick) if tick != before => return tick * TICK_S,
                _ => {}
            }
        }
    }

    async fn publish_gauges(&self) {
        let (gauges, mut session) = (&mut *self.gauges.lock().await, None::<Session>);
        loop {
            let tick_s = self.next_tick().await;
            let open = session.filter(|open| tick_s < open.until_s);
            let mut outcome = self.tick(gauges, open, tick_s).await;
            // A session also ends when another node takes over one of its resources.
            if outcome.is_err()
                && open.is_some()
                && self.backend.env.clock.now().0 / 1_000 < tick_s + TICK_S
            {
                outcome = self.tick(gauges, None, tick_s).await;
            }
            session = outcome.inspect_err(|error| self.fail(error)).ok().flatten();
        }
    }

    /// Samples the gauges and stores their changes. Returns the session, if there are gauges.
    async fn tick(
        &self,
        gauges: &mut Gauges,
        open: Option<Session>,
        tick_s: u64,
    ) -> Result<Option<Session>, ApiError> {
        self.backend.sample(gauges).await;
        if open.is_none() {
            gauges.repeat_all().await;
        }
        let (is_empty, mut changes) = (gauges.is_empty(), Vec::new());
        for (resource, metric, reading) in gauges.end_tick().await {
            let value = reading.map(|reading| match reading {
                GaugeReading::Number(number) => number as f64,
                GaugeReading::Age(since) => tick_s.saturating_sub(since.0 / 1_000) as f64,
            });
            let (key, unit) = series(&resource, &ResourcePart::Whole, metric);
            let is_rising = matches!(reading, Some(GaugeReading::Age(_)));
            changes.push(GaugeChange { key, unit, value, is_rising });
            consume_budget().await;
        }
        if is_empty && changes.is_empty() {
            return Ok(None);
        }
        let mut session = open.unwrap_or_else(|| Session {
            id: self.backend.env.random.next_u64().max(1),
            until_s: u64::MAX,
        });
        let (backend, is_first) = (&self.backend, open.is_none());
        if store::set_gauges(backend, self.limits, session.id, is_first, tick_s, &changes).await?
            > 0
        {
            self.fail(&"the limit on series is reached");
            session.until_s = session.until_s.min(tick_s + REPUBLISH_INTERVAL_S);
        }
        Ok(Some(session))
    }

    async fn publish_events(&self) {
        loop {
            // The events belong to the period that has just ended.
            let (time_s, mut samples) = (self.next_tick().await.saturating_sub(TICK_S), Vec::new());
            for (resource, events) in self.backend.meters.take().await.iter() {
                for ((part, metric), tally) in &events.0 {
                    let (key, unit) = series(resource, part, *metric);
                    let [count, sum, min, max] =
                        [tally.count, tally.sum, tally.min, tally.max].map(|n| n as f64);
                    let summary = SampleSummary::of_statistics(count, sum, min, max);
                    samples.push(MetricSample { key, time_s, unit, summary });
                    consume_budget().await;
                }
            }
            if !samples.is_empty() && timeout(RETRY_TIMEOUT, self.add(&samples)).await.is_err() {
                self.fail(&"the store is unavailable or full");
            }
        }
    }

    /// Retries until the store has answered. New events are summed in memory meanwhile.
    async fn add(&self, samples: &[MetricSample]) {
        let invocation = fresh_invocation(&self.backend.env);
        while let Err(error) =
            store::add(&self.backend, self.limits, invocation.clone(), samples).await
        {
            if error.is(&LIMIT_EXCEEDED_FAULT) {
                return self.fail(&error);
            }
            sleep(RETRY_PAUSE).await;
        }
    }

    fn fail(&self, reason: &dyn std::fmt::Display) {
        let failures = self.failures.fetch_add(1, Ordering::Relaxed) + 1;
        if failures.is_power_of_two() {
            tracing::warn!(%reason, failures, "cannot store some of the services' metrics");
        }
    }
}

fn series(
    resource: &ResourceKey,
    part: &ResourcePart,
    metric: ResourceMetric,
) -> (SeriesKey, MetricUnit) {
    let namespace = metric.namespace;
    let mut dimensions = BTreeMap::from([(namespace.dimension.to_owned(), resource.name.clone())]);
    dimensions.extend(match part {
        ResourcePart::Whole => None,
        ResourcePart::Shard(number) => {
            Some(("ShardId".to_owned(), format!("shardId-{number:012}")))
        }
        ResourcePart::Named(name, value) => Some(((*name).to_owned(), value.to_string())),
    });
    let key = SeriesKey {
        account: resource.account.clone(),
        region: resource.region.clone(),
        namespace: namespace.name.to_owned(),
        name: metric.name.to_owned(),
        dimensions,
    };
    (key, MetricUnit::from_name(metric.unit).unwrap_or_default())
}
