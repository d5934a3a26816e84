//! How far delivery has got.

/// Ends a round, in which messages up to a sequence went to all subscribers that were not behind.
/// Does nothing if another round has ended since this one began. Replies [`Done`](super::Done).
#[derive(Clone, PartialEq, prost::Message)]
pub struct Advance {
    /// The number of the round: how many had ended when it began.
    #[prost(uint64, tag = "1")]
    pub round: u64,
    /// The sequence of the last message that is done.
    #[prost(uint64, tag = "2")]
    pub to: u64,
    /// Subscribers that have become behind in this round, and those that were and are no more: they
    /// are as far as `to`.
    #[prost(message, repeated, tag = "3")]
    pub subscribers: Vec<Behind>,
    /// Subscriptions whose queues have more partitions than they use. From level 9 on.
    #[prost(message, repeated, tag = "4")]
    pub grown: Vec<Grown>,
}

/// Starts a new [`Spread`](super::Spread) for the messages that are published from now on.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Grown {
    /// The subscription's number.
    #[prost(uint64, tag = "1")]
    pub subscription: u64,
    /// The group of its queue's last partition.
    #[prost(uint64, tag = "2")]
    pub last_partition: u64,
}

/// How far one subscriber is that is behind the others. As an operation, it says that this one has
/// got so far by itself; it does nothing for one that is not behind. Replies
/// [`Done`](super::Done).
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Behind {
    /// The subscription's number.
    #[prost(uint64, tag = "1")]
    pub subscription: u64,
    /// The sequence of the last message that is done for it.
    #[prost(uint64, tag = "2")]
    pub done: u64,
}
