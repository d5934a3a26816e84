//! Queue depth and age, as reported by partition leaders.
//!
//! A node reports the partitions that it leads. Sum message counts over nodes, and take the maximum
//! of ages. A scrape reads each partition once and yields in between. Its cost does not grow with
//! the backlog. Only a bounded number of queues, the busiest and the deepest, get their own series.
//! The totals include all queues.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use node_core::metrics::MetricsPage;
use node_core::routing::catalog::pages::PAGE_GROUPS;
use node_core::routing::catalog::{CatalogView, rank};
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::ParkedMessages;
use raft::machine::queue::{MessageCounts, QueueReplicaTotals, QueueStats};
use raft::types::{GroupId, Millis, NodeId};

use crate::metrics::{
    MESSAGES, MESSAGES_EXPIRED, OLDEST_AGE, QUEUE_DELAYED, QUEUE_DELETED, QUEUE_EXPIRED,
    QUEUE_IN_FLIGHT, QUEUE_OLDEST_AGE, QUEUE_RECEIVED, QUEUE_SENT, QUEUE_VISIBLE, QUEUES_OMITTED,
    QUEUES_SHOWN,
};

/// Maximum number of messages per partition that a scrape examines, among those that became due
/// since the last batch. See `raft::machine::queue::Queue::stats`.
const CHANGES_MAX: usize = 10_000;

/// Statistics of the queues whose partitions this node leads.
#[derive(Default)]
pub(super) struct QueueMetrics(BTreeMap<ResourceKey, QueueMetricValues>);

#[derive(Default)]
struct QueueMetricValues {
    counts: MessageCounts,
    expired: u64,
    oldest_sent: Option<Millis>,
    partitions: Vec<(GroupId, QueueReplicaTotals)>,
}

impl QueueMetricValues {
    fn add_parked(&mut self, parked: &ParkedMessages) {
        self.counts.visible += parked.visible();
        self.counts.in_flight += parked.in_flight;
        self.counts.delayed += parked.delayed;
        self.oldest_sent = self.oldest_sent.into_iter().chain(parked.oldest_sent()).min();
    }

    fn messages(&self) -> u64 {
        self.counts.visible + self.counts.in_flight + self.counts.delayed
    }

    /// Messages sent and received since its partitions were opened.
    fn traffic(&self) -> u64 {
        let totals = self.partitions.iter();
        totals.map(|(_, totals)| totals.sent + totals.received).sum()
    }

    fn age_seconds(&self, now: Millis) -> f64 {
        let age = self.oldest_sent.map_or(0, |sent| now.0.saturating_sub(sent.0));
        age as f64 / 1e3
    }
}

impl QueueMetrics {
    /// Adds a group's statistics if it is a queue partition that this node leads with a lease.
    pub(super) fn scan(&mut self, group: &Group, catalog: &CatalogView, now: Millis) {
        if !group.leads_with_lease() {
            return;
        }
        let key = catalog.read(|c| c.group(group.id())?.resource.clone());
        let key = key.filter(is_queue);
        let stats = group.replica().read(|machine| {
            let time = group.time(machine);
            let mut stats = machine.as_queue()?.stats(time, CHANGES_MAX);
            // Ages are measured on the group's clock, which may be ahead.
            let ahead = time.0.saturating_sub(now.0);
            let sent = stats.oldest_sent;
            stats.oldest_sent = sent.map(|sent| Millis(sent.0.saturating_sub(ahead)));
            Some(stats)
        });
        if let (Some(key), Some(stats)) = (key, stats) {
            self.add(key, group.id(), &stats);
        }
    }

    /// Adds parked partitions. The first connected node of each partition reports it.
    pub(super) async fn add_parked(
        &mut self,
        groups: &Groups,
        catalog: &CatalogView,
        is_there: impl Fn(NodeId) -> bool,
    ) {
        let (node_id, mut after) = (catalog.group().node_id(), GroupId::CATALOG);
        loop {
            let page = groups.parked_after(after, PAGE_GROUPS);
            let Some((last, _)) = page.last() else { return };
            after = *last;
            catalog.read(|c| {
                for (id, parked) in &page {
                    let mine =
                        c.group(*id).filter(|record| rank(record, node_id, &is_there) == Some(0));
                    let key = mine.and_then(|record| record.resource.as_ref());
                    if let Some(key) = key.filter(|key| is_queue(key)) {
                        self.0.entry(key.clone()).or_default().add_parked(parked);
                    }
                }
            });
            tokio::task::yield_now().await;
        }
    }

    fn add(&mut self, key: ResourceKey, partition: GroupId, stats: &QueueStats) {
        let queue = self.0.entry(key).or_default();
        queue.counts.visible += stats.counts.visible;
        queue.counts.in_flight += stats.counts.in_flight;
        queue.counts.delayed += stats.counts.delayed;
        queue.expired += stats.expired;
        queue.oldest_sent = queue.oldest_sent.into_iter().chain(stats.oldest_sent).min();
        queue.partitions.push((partition, stats.totals));
    }

    /// Writes the metrics to `page`. Up to `queues_max` queues get their own series.
    pub(super) fn collect(self, now: Millis, queues_max: usize, page: &mut MetricsPage) {
        let sum = |count: fn(&MessageCounts) -> u64| {
            self.0.values().map(|queue| count(&queue.counts)).sum::<u64>()
        };
        page.gauge(&MESSAGES, ["visible".into()], sum(|counts| counts.visible));
        page.gauge(&MESSAGES, ["in_flight".into()], sum(|counts| counts.in_flight));
        page.gauge(&MESSAGES, ["delayed".into()], sum(|counts| counts.delayed));
        page.gauge(&MESSAGES_EXPIRED, [], self.0.values().map(|queue| queue.expired).sum::<u64>());
        let ages = self.0.values().map(|queue| queue.age_seconds(now));
        page.gauge(&OLDEST_AGE, [], ages.fold(0.0, f64::max));

        let left_out = self.0.len().saturating_sub(queues_max);
        page.gauge(&QUEUES_SHOWN, [], self.0.len() - left_out);
        page.gauge(&QUEUES_OMITTED, [], left_out);
        let mut shown: Vec<_> = self.0.into_iter().collect();
        if left_out > 0 {
            // The sorts are stable, so names break ties and each scrape shows the same queues.
            shown.sort_by_key(|(_, queue)| Reverse(queue.traffic()));
            let busy = shown.partition_point(|(_, queue)| queue.traffic() > 0);
            let others = &mut shown[busy.min(queues_max / 2)..];
            others.sort_by_key(|(_, queue)| Reverse(queue.messages()));
            shown.truncate(queues_max);
        }
        for (key, queue) in shown {
            show(&key, &queue, now, page);
        }
    }
}

/// Topics and their delivery queues are not queues from a client's point of view.
fn is_queue(key: &ResourceKey) -> bool {
    key.resource_type() == ResourceType::Queue
}

fn show(key: &ResourceKey, queue: &QueueMetricValues, now: Millis, page: &mut MetricsPage) {
    let labels =
        || [key.account.clone().into(), key.region.clone().into(), key.name.clone().into()];
    page.gauge(&QUEUE_VISIBLE, labels(), queue.counts.visible);
    page.gauge(&QUEUE_IN_FLIGHT, labels(), queue.counts.in_flight);
    page.gauge(&QUEUE_DELAYED, labels(), queue.counts.delayed);
    page.gauge(&QUEUE_OLDEST_AGE, labels(), queue.age_seconds(now));
    for (partition, totals) in &queue.partitions {
        let labels = || {
            let [account, region, name] = labels();
            [account, region, name, partition.0.to_string().into()]
        };
        page.counter(&QUEUE_SENT, labels(), totals.sent);
        page.counter(&QUEUE_RECEIVED, labels(), totals.received);
        page.counter(&QUEUE_DELETED, labels(), totals.deleted);
        page.counter(&QUEUE_EXPIRED, labels(), totals.expired);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::metrics::METRICS;

    const NOW: Millis = Millis(100_000);
    const QUEUES_MAX: usize = 1_000;

    fn key(name: &str) -> ResourceKey {
        ResourceKey {
            account: "0".to_owned(),
            region: "r".to_owned(),
            name: name.to_owned(),
            ..ResourceKey::default()
        }
    }

    fn stats(visible: u64, oldest_sent: Option<u64>) -> QueueStats {
        QueueStats {
            counts: MessageCounts { visible, in_flight: 1, delayed: 2 },
            oldest_sent: oldest_sent.map(Millis),
            expired: 3,
            totals: QueueReplicaTotals { sent: 9, received: 8, deleted: 7, expired: 2 },
        }
    }

    fn page(queues: QueueMetrics) -> MetricsPage {
        let mut page = MetricsPage::new(METRICS);
        queues.collect(NOW, QUEUES_MAX, &mut page);
        page
    }

    /// Two partitions of one queue, and another queue.
    fn some() -> MetricsPage {
        let mut queues = QueueMetrics::default();
        queues.add(key("a"), GroupId(1), &stats(5, Some(97_500)));
        queues.add(key("a"), GroupId(2), &stats(6, Some(90_000)));
        queues.add(key("b"), GroupId(3), &stats(0, None));
        page(queues)
    }

    #[test]
    fn partitions_of_a_queue_are_put_together() {
        let a = "{account=\"0\",region=\"r\",queue=\"a\"}";
        let b = "{account=\"0\",region=\"r\",queue=\"b\"}";
        assert_eq!(some().lines(&QUEUE_VISIBLE), [format!("{a} 11"), format!("{b} 0")]);
        assert_eq!(some().lines(&QUEUE_IN_FLIGHT), [format!("{a} 2"), format!("{b} 1")]);
        assert_eq!(some().lines(&MESSAGES_EXPIRED), ["9"]);
        assert_eq!(some().lines(&QUEUE_DELAYED), [format!("{a} 4"), format!("{b} 2")]);
        assert_eq!(some().lines(&QUEUE_OLDEST_AGE), [format!("{a} 10.0"), format!("{b} 0.0")]);
        assert_eq!(some().lines(&OLDEST_AGE), ["10.0"]);
        assert_eq!(some().lines(&MESSAGES)[0], "{state=\"visible\"} 11");
        let sent = some().lines(&QUEUE_SENT);
        assert_eq!(sent.len(), 3, "a line for each partition");
        assert_eq!(sent[1], "{account=\"0\",region=\"r\",queue=\"a\",partition=\"2\"} 9");
        assert!(some().lines(&QUEUE_RECEIVED)[0].ends_with(" 8"));
        assert!(some().lines(&QUEUE_DELETED)[0].ends_with(" 7"));
    }

    #[test]
    fn of_too_many_queues_the_busiest_and_the_deepest_are_shown() {
        let mut queues = QueueMetrics::default();
        for n in 0..QUEUES_MAX as u64 + 10 {
            queues.add(key(&format!("queue-{n:05}")), GroupId(n + 1), &stats(n % 7, None));
        }
        queues.add(key("z"), GroupId(9_999), &stats(1_000, None));
        let mut busy = stats(0, None);
        busy.totals.received = 1_000;
        queues.add(key("y"), GroupId(9_998), &busy);
        let text = page(queues).render();
        assert!(text.contains("queue=\"y\"} 0\n"), "the busiest");
        let count = |start: &str| text.lines().filter(|line| line.starts_with(start)).count();
        assert_eq!(count("millrace_queue_messages_visible{"), QUEUES_MAX);
        assert_eq!(count("millrace_queue_messages_sent_total{"), QUEUES_MAX);
        assert!(text.contains("queue=\"z\"} 1000\n"), "the fullest");
        assert!(!text.contains("queue=\"queue-01001\"} 0\n"), "an empty one");
        assert!(text.contains("millrace_queues_omitted 12\n"));
        assert!(text.contains("millrace_queues_shown 1000\n"));
        assert!(text.contains("millrace_messages{state=\"in_flight\"} 1012\n"));
    }
}
