//! The metrics of queues.

use node_core::metrics::MetricsPage;
use node_core::service::Backend;
use raft::command::catalog::ResourceType;

mod queues;

use queues::QueueMetrics;

/// Groups that a scrape looks at before it yields to other tasks.
const GROUPS_AT_ONCE: usize = 64;

node_core::declare_metrics! {
    /// The metrics of SQS.
    METRICS;

    QUEUE_VISIBLE: Gauge One ["account", "region", "queue"] "millrace_queue_messages_visible"
        "Messages available to receive in the partitions that this node leads (CloudWatch: ApproximateNumberOfMessagesVisible).";
    QUEUE_IN_FLIGHT: Gauge One ["account", "region", "queue"] "millrace_queue_messages_in_flight"
        "Messages that were received and are not yet deleted or visible again (CloudWatch: ApproximateNumberOfMessagesNotVisible).";
    QUEUE_DELAYED: Gauge One ["account", "region", "queue"] "millrace_queue_messages_delayed"
        "Messages whose delivery delay has not ended (CloudWatch: ApproximateNumberOfMessagesDelayed).";
    QUEUE_OLDEST_AGE: Gauge Seconds ["account", "region", "queue"] "millrace_queue_oldest_message_age_seconds"
        "Age of the oldest message, or 0 if there is none (CloudWatch: ApproximateAgeOfOldestMessage). Dead letters keep their original send time. Take the maximum over nodes.";
    QUEUE_SENT: Counter One ["account", "region", "queue", "partition"] "millrace_queue_messages_sent_total"
        "Messages sent to a partition since its leader's replica was opened. Retries and dead letters are not counted.";
    QUEUE_RECEIVED: Counter One ["account", "region", "queue", "partition"] "millrace_queue_messages_received_total"
        "Messages received, including redeliveries.";
    QUEUE_DELETED: Counter One ["account", "region", "queue", "partition"] "millrace_queue_messages_deleted_total"
        "Messages deleted by consumers.";
    QUEUE_EXPIRED: Counter One ["account", "region", "queue", "partition"] "millrace_queue_messages_expired_total"
        "Messages dropped at the end of the queue's retention period.";
    QUEUES_SHOWN: Gauge One [] "millrace_queues_shown"
        "Queues that have their own series on this node.";
    QUEUES_OMITTED: Gauge One [] "millrace_queues_omitted"
        "Queues without their own series because of --queues-in-metrics. The busiest and deepest queues are shown.";
    MESSAGES: Gauge One ["state"] "millrace_messages"
        "Messages in all queues by state: visible, in_flight or delayed. Includes queues without their own series.";
    MESSAGES_EXPIRED: Gauge One [] "millrace_expired_messages"
        "Expired messages in all queues that have not been dropped yet. They cannot be received, and other metrics exclude them. They are dropped a few thousand at a time.";
    OLDEST_AGE: Gauge Seconds [] "millrace_oldest_message_age_seconds"
        "Age of the oldest message in any queue. Take the maximum over nodes.";
    CATALOG_QUEUES: Gauge One [] "millrace_catalog_queues"
        "Queues in the cluster. Take the maximum over nodes.";
    CATALOG_MOVE_TASKS: Gauge One [] "millrace_catalog_move_tasks"
        "Unfinished message move tasks. Take the maximum over nodes.";
    QUEUES_GROWN: Counter One [] "millrace_queues_grown_total"
        "Times that this node doubled the partitions of a saturated queue.";
}

/// Adds this node's queue metrics to `page`. `grown` counts the times it has added partitions.
pub(crate) async fn collect(backend: &Backend, grown: u64, page: &mut MetricsPage) {
    let (catalog, now) = (&backend.catalog, backend.env.clock.now());
    let mut queues = QueueMetrics::default();
    for some in backend.groups.list().chunks(GROUPS_AT_ONCE) {
        some.iter().for_each(|group| queues.scan(group, catalog, now));
        tokio::task::yield_now().await;
    }
    let is_connected = |node| catalog.peers().is_connected(node);
    queues.add_parked(&backend.groups, catalog, is_connected).await;
    queues.collect(now, backend.limits.queues_in_metrics, page);
    catalog.read(|c| {
        page.gauge(&CATALOG_QUEUES, [], c.all(ResourceType::Queue).count());
        page.gauge(&CATALOG_MOVE_TASKS, [], c.active_move_tasks().count());
    });
    page.counter(&QUEUES_GROWN, [], grown);
}
