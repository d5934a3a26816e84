//! Metrics of deliveries to endpoints other than queues.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use api_sns::delivery_policy::DeliveryOutcome;
use node_core::metrics::MetricsPage;
use raft::histogram::Histogram;

use super::{
    APPLICATION_EVENTS, ENDPOINT_DURATION, ENDPOINT_MESSAGES_UNDELIVERABLE, ENDPOINT_REQUESTS,
};

/// From 1 ms to 33 s.
type Durations = Histogram<1_000_000, 17>;

/// Counts delivery outcomes.
#[derive(Default)]
pub(crate) struct EndpointMetrics {
    durations: Durations,
    delivered: AtomicU64,
    failed: AtomicU64,
    rejected: AtomicU64,
    skipped: AtomicU64,
    dead_lettered: AtomicU64,
    lost: AtomicU64,
    events_published: AtomicU64,
    events_dropped: AtomicU64,
}

fn count(counter: &AtomicU64) {
    counter.fetch_add(1, Ordering::Relaxed);
}

impl EndpointMetrics {
    /// Counts a request that was sent, whether or not it was answered.
    pub(crate) fn attempted(&self, outcome: DeliveryOutcome, took: Duration) {
        self.durations.count_time(took);
        count(match outcome {
            DeliveryOutcome::Delivered => &self.delivered,
            DeliveryOutcome::Retry => &self.failed,
            DeliveryOutcome::Rejected => &self.rejected,
        });
    }

    /// Counts a request that was skipped because the endpoint is down.
    pub(crate) fn skipped(&self) {
        count(&self.skipped);
    }

    /// Counts a message that went to a dead-letter queue.
    pub(crate) fn dead_lettered(&self) {
        count(&self.dead_lettered);
    }

    /// Counts a message that was dropped without a dead-letter queue.
    pub(crate) fn lost(&self) {
        count(&self.lost);
    }

    /// Counts events that have left the outbox of a platform application.
    pub(crate) fn count_events(&self, published: usize, dropped: usize) {
        self.events_published.fetch_add(published as u64, Ordering::Relaxed);
        self.events_dropped.fetch_add(dropped as u64, Ordering::Relaxed);
    }

    pub(crate) fn collect(&self, page: &mut MetricsPage) {
        let read = |counter: &AtomicU64| counter.load(Ordering::Relaxed);
        for (outcome, counter) in [
            ("delivered", &self.delivered),
            ("failed", &self.failed),
            ("rejected", &self.rejected),
            ("not_sent", &self.skipped),
        ] {
            page.counter(&ENDPOINT_REQUESTS, [outcome.into()], read(counter));
        }
        for (outcome, counter) in [("ok", &self.events_published), ("failed", &self.events_dropped)]
        {
            page.counter(&APPLICATION_EVENTS, [outcome.into()], read(counter));
        }
        page.histogram(&ENDPOINT_DURATION, [], &self.durations.snapshot());
        for (to, counter) in [("dead_letters", &self.dead_lettered), ("nowhere", &self.lost)] {
            page.counter(&ENDPOINT_MESSAGES_UNDELIVERABLE, [to.into()], read(counter));
        }
    }
}
