//! The tags of topics.

use super::{SET_LEVEL, Tags, tags};
use crate::feature_level::Level;

/// The operations of a topic.
pub(super) const TOPIC_OPS: Tags = tags(
    "command::topic::TopicOp",
    &[2..=10, SET_LEVEL..=SET_LEVEL],
    &[(11, Level::ELEVEN), (41, Level::SEVENTEEN)],
);

/// The messages of topics.
pub(super) const TOPICS: &[Tags] = &[
    tags("command::topic::TopicCommand", &[1..=1], &[]),
    // Only part of an operation of level 11.
    tags("command::topic::Accept", &[1..=3], &[]),
    tags("command::topic::Configure", &[1..=3], &[]),
    tags("command::topic::Publish", &[1..=1], &[]),
    tags("command::topic::PublishEntry", &[1..=4], &[]),
    tags("command::topic::MessageFields", &[1..=3], &[]),
    tags("command::topic::Advance", &[1..=3], &[(4, Level::NINE)]),
    // Only parts of fields of level 9.
    tags("command::topic::Grown", &[1..=2], &[]),
    tags("command::topic::Spread", &[1..=2], &[]),
    tags("command::topic::Behind", &[1..=2], &[]),
    tags(
        "command::topic::Subscription",
        &[1..=12, 20..=22],
        &[(13, Level::NINE), (30, Level::NINE), (31, Level::NINE), (32, Level::SEVENTEEN)],
    ),
    tags("command::topic::Replay", &[1..=2], &[]),
    tags("command::topic::Subscribe", &[1..=3], &[(8, Level::NINE)]),
    tags("command::topic::Confirm", &[1..=2], &[]),
    tags("command::topic::SetSubscription", &[1..=3], &[]),
    tags("command::topic::Unsubscribe", &[1..=2], &[]),
    tags("command::topic::List", &[1..=3], &[]),
    tags("command::topic::Listed", &[1..=5], &[]),
    tags("command::topic::DeliveryFields", &[1..=11], &[]),
    tags("command::topic::DeliveryKind", &[0..=2], &[]),
    tags("command::topic::TopicAnswer", &[1..=5], &[]),
    tags("command::topic::TopicRejection", &[0..=4], &[(8, Level::NINE), (10, Level::NINE)]),
    tags("machine::topic::rows::MetaRecord", &[1..=11], &[]),
];
