//! The metrics of queues.

use node_core::metrics::Page;
use node_core::service::Backend;
use raft::command::catalog::ResourceType;

mod queues;

use queues::Queues;

/// Groups that a scrape looks at before it yields to other tasks.
const GROUPS_AT_ONCE: usize = 64;

node_core::declare_metrics! {
    /// The metrics of SQS.
    METRICS;

    QUEUE_VISIBLE: Gauge One ["account", "region", "queue"] "millrace_queue_messages_visible"
        "Messages that may be received (CloudWatch: ApproximateNumberOfMessagesVisible), in the partitions that this node leads.";
    QUEUE_IN_FLIGHT: Gauge One ["account", "region", "queue"] "millrace_queue_messages_in_flight"
        "Messages that were received and neither deleted nor visible again (CloudWatch: ApproximateNumberOfMessagesNotVisible).";
    QUEUE_DELAYED: Gauge One ["account", "region", "queue"] "millrace_queue_messages_delayed"
        "Messages that are not visible for the first time yet (CloudWatch: ApproximateNumberOfMessagesDelayed).";
    QUEUE_OLDEST_AGE: Gauge Seconds ["account", "region", "queue"] "millrace_queue_oldest_message_age_seconds"
        "Time since the oldest message was sent, 0 without one (CloudWatch: ApproximateAgeOfOldestMessage). Dead letters keep the time at which they were sent first. Take the maximum over nodes.";
    QUEUE_SENT: Counter One ["account", "region", "queue", "partition"] "millrace_queue_messages_sent_total"
        "Messages sent, by partition, as its leader has counted since its replica was opened. Neither repetitions nor dead letters count.";
    QUEUE_RECEIVED: Counter One ["account", "region", "queue", "partition"] "millrace_queue_messages_received_total"
        "Messages handed out, each time that they were.";
    QUEUE_DELETED: Counter One ["account", "region", "queue", "partition"] "millrace_queue_messages_deleted_total"
        "Messages deleted by those who received them.";
    QUEUE_EXPIRED: Counter One ["account", "region", "queue", "partition"] "millrace_queue_messages_expired_total"
        "Messages dropped because they were past the queue's retention period.";
    QUEUES_SHOWN: Gauge One [] "millrace_queues_shown"
        "Queues with lines of their own on this page.";
    QUEUES_LEFT_OUT: Gauge One [] "millrace_queues_left_out"
        "Queues without lines of their own, because there are more than are shown. The busiest and the deepest are shown.";
    MESSAGES: Gauge One ["state"] "millrace_messages"
        "Messages of all queues, those that are left out above included, by state: visible, in_flight or delayed.";
    MESSAGES_EXPIRED: Gauge One [] "millrace_expired_messages"
        "Messages of all queues that are past their retention period and still held. Nobody receives them, and other metrics do not count them; a few thousand at a time are dropped.";
    OLDEST_AGE: Gauge Seconds [] "millrace_oldest_message_age_seconds"
        "Time since the oldest message of all queues was sent. Take the maximum over nodes.";
    CATALOG_QUEUES: Gauge One [] "millrace_catalog_queues"
        "Queues of the cluster. Take the maximum over nodes.";
    CATALOG_MOVE_TASKS: Gauge One [] "millrace_catalog_move_tasks"
        "Message move tasks that have not ended. Take the maximum over nodes.";
    QUEUES_GROWN: Counter One [] "millrace_queues_grown_total"
        "Times that this node had a queue's partitions doubled because they had too much to do.";
}

/// Adds the queues that this node reports to a page. `grown` counts those that it has enlarged.
pub(crate) async fn collect(backend: &Backend, grown: u64, page: &mut Page) {
    let (catalog, now) = (&backend.catalog, backend.env.clock.now());
    let mut queues = Queues::default();
    for some in backend.groups.list().chunks(GROUPS_AT_ONCE) {
        some.iter().for_each(|group| queues.look(group, catalog, now));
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
