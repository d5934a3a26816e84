//! Per-topic publish and delivery counters, matching CloudWatch's topic metrics.

use std::collections::BTreeMap;
use std::time::Duration;

use api_sns::filter::FilterMismatch;
use node_core::keys::KeyError;
use node_core::meters::{MeterTally, Meters};
use node_core::metrics::MetricsPage;
use parking_lot::Mutex;
use raft::command::catalog::ResourceKey;
use tokio::time::Instant;

use super::subscriptions::SubscriptionMetrics;
use super::{
    TOPIC_DELIVERED, TOPIC_FAILED, TOPIC_FILTERED, TOPIC_KEY_WAITS, TOPIC_PUBLISHED,
    TOPIC_REDRIVEN, TOPIC_REDRIVES_FAILED, TOPICS_OMITTED,
};
use crate::meters;

/// Maximum number of topics with their own series.
const TOPICS_MAX: usize = 1_000;
/// The least time between two warnings about the keys of one topic.
const WARNING_INTERVAL: Duration = Duration::from_secs(60);

/// This node's counters for one topic.
#[derive(Clone, Debug, Default)]
pub(crate) struct TopicTotals {
    /// Messages that were published.
    published: u64,
    /// Messages delivered to subscribers.
    pub(crate) delivered: u64,
    /// Deliveries that failed or were denied.
    pub(crate) failed: u64,
    /// Messages that became dead letters.
    pub(crate) redriven: u64,
    /// Messages that could not be sent to their dead-letter queue.
    pub(crate) redrives_failed: u64,
    /// Messages that filter policies kept from subscribers, by reason.
    filtered: BTreeMap<&'static str, u64>,
    /// Times that deliveries waited for a KMS key, and when that was last logged.
    key_waits: u64,
    warned: Option<Instant>,
}

/// The counters of all topics that this node has served.
pub(crate) struct TopicMetrics {
    totals: Mutex<BTreeMap<ResourceKey, TopicTotals>>,
    pub(crate) meters: Meters,
    pub(crate) subscriptions: SubscriptionMetrics,
}

impl TopicMetrics {
    pub(crate) fn new(meters: Meters) -> TopicMetrics {
        let totals = Mutex::default();
        TopicMetrics { totals, meters, subscriptions: SubscriptionMetrics::default() }
    }

    /// Updates a topic's counters, and passes the outcomes of notifications on to CloudWatch.
    pub(crate) fn count(&self, topic: &ResourceKey, count: impl FnOnce(&mut TopicTotals)) {
        let outcomes = |t: &TopicTotals| [t.delivered, t.failed, t.redriven, t.redrives_failed];
        let mut topics = self.totals.lock();
        let totals = match topics.get_mut(topic) {
            Some(totals) => totals,
            None => topics.entry(topic.clone()).or_default(),
        };
        let before = outcomes(totals);
        count(totals);
        let after = outcomes(totals);
        drop(topics);
        if after != before {
            let added = std::array::from_fn(|at| after[at] - before[at]);
            self.meters.record(Some(topic), |events| meters::ended(events, added));
        }
    }

    /// Counts published messages, by their sizes in bytes.
    pub(crate) fn published(&self, topic: &ResourceKey, sizes: MeterTally) {
        self.count(topic, |totals| totals.published += sizes.count);
        self.meters.record(Some(topic), |events| meters::published(events, sizes));
    }

    /// Counts notifications that a filter policy rejected.
    pub(crate) fn filtered(&self, topic: &ResourceKey, reason: FilterMismatch, count: u64) {
        self.count(topic, |totals| *totals.filtered.entry(name(reason)).or_default() += count);
        self.meters.record(Some(topic), |events| meters::filtered(events, reason, count));
    }

    /// Reports that deliveries wait for a KMS key.
    pub(crate) fn waits_for_key(&self, topic: &ResourceKey, error: &KeyError) {
        self.count(topic, |totals| {
            totals.key_waits += 1;
            if totals.warned.is_none_or(|at| at.elapsed() >= WARNING_INTERVAL) {
                totals.warned = Some(Instant::now());
                tracing::warn!(%topic, %error, "deliveries are waiting for a KMS key");
            }
        });
    }

    /// Writes the counters of existing topics to `page`, and drops those of deleted topics.
    pub(crate) fn collect(&self, exists: impl Fn(&ResourceKey) -> bool, page: &mut MetricsPage) {
        let mut topics = self.totals.lock();
        topics.retain(|topic, _| exists(topic));
        page.gauge(&TOPICS_OMITTED, [], topics.len().saturating_sub(TOPICS_MAX));
        for (topic, totals) in topics.iter().take(TOPICS_MAX) {
            let [account, region, name] = [&topic.account, &topic.region, &topic.name];
            let labels = || [account.clone().into(), region.clone().into(), name.clone().into()];
            page.counter(&TOPIC_PUBLISHED, labels(), totals.published);
            page.counter(&TOPIC_DELIVERED, labels(), totals.delivered);
            page.counter(&TOPIC_FAILED, labels(), totals.failed);
            page.counter(&TOPIC_REDRIVEN, labels(), totals.redriven);
            page.counter(&TOPIC_REDRIVES_FAILED, labels(), totals.redrives_failed);
            page.counter(&TOPIC_KEY_WAITS, labels(), totals.key_waits);
            for (reason, filtered) in &totals.filtered {
                let [account, region, name] = labels();
                let labels = [account, region, name, (*reason).into()];
                page.counter(&TOPIC_FILTERED, labels, *filtered);
            }
        }
    }
}

/// The metric label for a reason.
fn name(reason: FilterMismatch) -> &'static str {
    match reason {
        FilterMismatch::ByAttributes => "attributes",
        FilterMismatch::NoAttributes => "no_attributes",
        FilterMismatch::InvalidAttributes => "invalid_attributes",
        FilterMismatch::ByBody => "body",
        FilterMismatch::InvalidBody => "invalid_body",
    }
}
