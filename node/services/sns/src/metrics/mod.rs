//! The metrics of topics and their deliveries. The node that answers a publish counts it, and the
//! topic's leader counts the rest.

mod deliveries;
pub(crate) mod topics;

pub(crate) use deliveries::Deliveries;
pub(crate) use topics::Topics;

node_core::declare_metrics! {
    /// The metrics of SNS.
    METRICS;

    TOPIC_PUBLISHED: Counter One ["account", "region", "topic"] "millrace_topic_messages_published_total"
        "Messages published (CloudWatch: NumberOfMessagesPublished).";
    TOPIC_DELIVERED: Counter One ["account", "region", "topic"] "millrace_topic_notifications_delivered_total"
        "Messages that subscribers have got (CloudWatch: NumberOfNotificationsDelivered).";
    TOPIC_FAILED: Counter One ["account", "region", "topic"] "millrace_topic_notifications_failed_total"
        "Messages that subscribers could not take, such as those for a deleted queue, or may not have (CloudWatch: NumberOfNotificationsFailed).";
    TOPIC_REDRIVEN: Counter One ["account", "region", "topic"] "millrace_topic_notifications_redriven_total"
        "Failed messages that went to the subscription's dead-letter queue (CloudWatch: NumberOfNotificationsRedrivenToDlq).";
    TOPIC_REDRIVES_FAILED: Counter One ["account", "region", "topic"] "millrace_topic_notifications_redrives_failed_total"
        "Failed messages that are lost because the dead-letter queue does not exist (CloudWatch: NumberOfNotificationsFailedToRedriveToDlq).";
    TOPIC_FILTERED: Counter One ["account", "region", "topic", "reason"] "millrace_topic_notifications_filtered_total"
        "Messages that a filter policy kept from a subscriber (CloudWatch: NumberOfNotificationsFilteredOut), by what the policy did not like.";
    TOPICS_LEFT_OUT: Gauge One [] "millrace_topics_left_out"
        "Topics without lines of their own, because there are more than are shown.";
    ENDPOINT_REQUESTS: Counter One ["outcome"] "millrace_endpoint_requests_total"
        "Notifications that this node sent to endpoints that are no queues, by outcome: delivered, failed, or refused for good. `not_sent` counts those that were put back or given up without a request, because their endpoint was down.";
    ENDPOINT_DURATION: Histogram Seconds [] "millrace_endpoint_request_duration_seconds"
        "Time that endpoints which are no queues took to answer, or to fail.";
    ENDPOINT_MESSAGES_GIVEN_UP: Counter One ["to"] "millrace_endpoint_messages_given_up_total"
        "Notifications that an endpoint did not take, by where they went: dead_letters, or nowhere.";
    CATALOG_TOPICS: Gauge One [] "millrace_catalog_topics"
        "Topics of the cluster. Take the maximum over nodes.";
}
