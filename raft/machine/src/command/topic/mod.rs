//! Commands and replies of a topic: what is published, who has subscribed, and what has reached
//! whom.

use bytes::Bytes;
use prost::Message as _;

use super::set_level::SetLevel;

mod advance;
mod delivery;
mod publish;
mod reply;
mod subscriptions;

pub use advance::{Advance, Behind, Grown};
pub use delivery::{DeliveryFields, DeliveryKind};
pub use publish::{MessageFields, Publish, PublishEntry};
pub use reply::{Done, TopicAnswer, TopicRefusal, TopicReply};
pub use subscriptions::{
    Confirm, List, Listed, Replay, SUBSCRIPTION_BYTES_MAX, SetSubscription, Spread, Subscribe,
    Subscription, Unsubscribe,
};

/// One command to a topic.
#[derive(Clone, PartialEq, prost::Message)]
pub struct TopicCommand {
    /// The idempotency key of the API call, 16 bytes, or empty; as for queues.
    #[prost(bytes = "bytes", tag = "1")]
    pub invocation: Bytes,
    /// What to do.
    #[prost(oneof = "TopicOp", tags = "2, 3, 4, 5, 6, 7, 8, 9, 10, 40")]
    pub op: Option<TopicOp>,
}

impl TopicCommand {
    /// The tag of [`TopicOp::Configure`].
    pub(crate) const CONFIGURE: u32 = 9;

    /// A node's own command, as it is proposed.
    pub fn own(op: TopicOp) -> Bytes {
        let command = TopicCommand {
            invocation: Bytes::new(),
            op: Some(op),
        };
        command.encode_to_vec().into()
    }
}

/// The operations of a topic.
#[derive(Clone, PartialEq, prost::Oneof)]
#[allow(
    clippy::large_enum_variant,
    reason = "a box would cost more than the rare move"
)]
pub enum TopicOp {
    /// Adds messages for all subscribers.
    #[prost(message, tag = "2")]
    Publish(Publish),
    /// Says what has reached all subscribers but a few.
    #[prost(message, tag = "3")]
    Advance(Advance),
    /// Makes a subscription, or finds the same one.
    #[prost(message, tag = "4")]
    Subscribe(Subscribe),
    /// Confirms a subscription.
    #[prost(message, tag = "5")]
    Confirm(Confirm),
    /// Changes attributes of a subscription.
    #[prost(message, tag = "6")]
    SetSubscription(SetSubscription),
    /// Ends a subscription.
    #[prost(message, tag = "7")]
    Unsubscribe(Unsubscribe),
    /// Reads subscriptions.
    #[prost(message, tag = "8")]
    List(List),
    /// Adopts the topic's settings. Proposed by the group's leader whenever the catalog's are
    /// newer.
    #[prost(message, tag = "9")]
    Configure(Configure),
    /// Says what has reached one subscriber that was behind.
    #[prost(message, tag = "10")]
    CatchUp(Behind),
    /// Raises the topic's level. Proposed by the group's leader whenever the cluster's is higher.
    #[prost(message, tag = "40")]
    SetLevel(SetLevel),
}

/// The settings that a topic's machine has to know. Replies [`Done`].
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Configure {
    /// The version of the catalog's record.
    #[prost(uint64, tag = "1")]
    pub version: u64,
    /// Whether deduplication ids count within their message group, and not within the topic.
    #[prost(bool, tag = "2")]
    pub deduplicate_by_group: bool,
    /// How long messages are kept for replays; 0 if they are not.
    #[prost(uint64, tag = "3")]
    pub archive_ms: u64,
}
