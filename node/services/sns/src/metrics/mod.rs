//! The metrics of topics and their deliveries. The node that answers a publish counts it, and the
//! topic's leader counts the rest.

mod deliveries;
pub(crate) mod subscriptions;
pub(crate) mod topics;

pub(crate) use deliveries::EndpointMetrics;
pub(crate) use topics::TopicMetrics;

node_core::declare_metrics! {
    /// The metrics of SNS.
    METRICS;

    TOPIC_PUBLISHED: Counter One ["account", "region", "topic"] "millrace_topic_messages_published_total"
        "Messages published (CloudWatch: NumberOfMessagesPublished).";
    TOPIC_DELIVERED: Counter One ["account", "region", "topic"] "millrace_topic_notifications_delivered_total"
        "Messages delivered to subscribers (CloudWatch: NumberOfNotificationsDelivered).";
    TOPIC_FAILED: Counter One ["account", "region", "topic"] "millrace_topic_notifications_failed_total"
        "Deliveries that failed or were denied, for example because the queue was deleted (CloudWatch: NumberOfNotificationsFailed).";
    TOPIC_REDRIVEN: Counter One ["account", "region", "topic"] "millrace_topic_notifications_redriven_total"
        "Failed messages that went to the subscription's dead-letter queue (CloudWatch: NumberOfNotificationsRedrivenToDlq).";
    TOPIC_REDRIVES_FAILED: Counter One ["account", "region", "topic"] "millrace_topic_notifications_redrives_failed_total"
        "Failed messages that were lost because the dead-letter queue does not exist (CloudWatch: NumberOfNotificationsFailedToRedriveToDlq).";
    TOPIC_KEY_WAITS: Counter One ["account", "region", "topic"] "millrace_topic_key_waits_total"
        "Times that deliveries were postponed because a KMS key is disabled or missing. The log names the key.";
    TOPIC_FILTERED: Counter One ["account", "region", "topic", "reason"] "millrace_topic_notifications_filtered_total"
        "Messages excluded by a filter policy, by reason (CloudWatch: NumberOfNotificationsFilteredOut).";
    TOPICS_OMITTED: Gauge One [] "millrace_topics_omitted"
        "Topics without their own series because the limit was reached.";
    ENDPOINT_REQUESTS: Counter One ["outcome"] "millrace_endpoint_requests_total"
        "Notifications to endpoints other than queues, by outcome: delivered, failed, or rejected (a permanent failure). `not_sent` counts those that were postponed or abandoned without a request because the endpoint was down.";
    ENDPOINT_DURATION: Histogram Seconds [] "millrace_endpoint_request_duration_seconds"
        "Time until an endpoint other than a queue responded or failed.";
    ENDPOINT_MESSAGES_UNDELIVERABLE: Counter One ["to"] "millrace_endpoint_messages_undeliverable_total"
        "Notifications that could not be delivered to an endpoint, by destination: dead_letters or nowhere.";
    APPLICATION_EVENTS: Counter One ["outcome"] "millrace_application_events_total"
        "Events of platform applications: `ok`, or `failed` if their topic is missing or denies them.";
    STATUS_LINES_DROPPED: Counter One [] "millrace_delivery_status_lines_dropped_total"
        "Lines of SNS's delivery status logs that were lost, because their role was denied or their log group was unavailable.";
    SIGNATURES: Counter One ["by"] "millrace_notification_signatures_total"
        "Signatures that this node needed for notifications, by the node that computed them: `self` or `helper`.";
    SIGNING_HELPER_FAILURES: Counter One [] "millrace_signing_helper_failures_total"
        "Times that another node was late or wrong when asked for signatures. This node then computed them itself.";
    CATALOG_TOPICS: Gauge One [] "millrace_catalog_topics"
        "Topics in the cluster. Take the maximum over nodes.";
}
