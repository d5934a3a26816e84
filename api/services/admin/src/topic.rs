//! A topic's subscriptions and their filters.

use std::collections::BTreeMap;

use crate::PeekedAttributes;

structures! {
    /// The output of `InspectTopic`.
    struct Topic {
        has_archive: bool,
        attributes: BTreeMap<String, String>,
        subscriptions: Vec<Subscription>,
        next_token?: String,
    }

    /// A subscription. Its counts are kept in memory, so they restart with the nodes.
    struct Subscription {
        arn: String,
        protocol: String,
        endpoint: String,
        filter?: String,
        /// `MessageAttributes` or `MessageBody`.
        filter_scope?: String,
        /// Its dead-letter queue.
        dead_letter_arn?: String,
        /// Recent deliveries per second.
        rate?: f64,
        delivered: u64,
        filtered: u64,
        failed: u64,
        pending?: u64,
        last_error?: String,
        trouble?: String,
    }

    /// The input of `TestFilters`.
    #[serde(deny_unknown_fields)]
    struct FilterTest {
        arn: String,
        body: String,
        attributes?: PeekedAttributes,
        next_token?: String,
    }

    /// The output of `TestFilters`.
    struct FilterResults {
        results: Vec<FilterResult>,
        next_token?: String,
    }

    /// Whether a subscription would get the message.
    struct FilterResult {
        subscription_arn: String,
        endpoint: String,
        matches: bool,
        reason: String,
    }
}
