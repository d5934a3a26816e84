//! Commands and replies of the group that holds an account's S3 event notifications.
//!
//! A write to the object store and its event cannot be atomic. So a writer first records an
//! *intent*, then writes the object, and then commits the event. If the writer dies, the leader
//! *settles* its intent by checking the store. `crate::events` applies these commands.

use bytes::Bytes;

use super::set_level::SetLevel;

/// One command to a group of events.
#[derive(Clone, PartialEq, prost::Message)]
pub struct EventsCommand {
    /// The idempotency key (`base/idempotency.rs`): 16 bytes, or empty for none.
    #[prost(bytes = "bytes", tag = "1")]
    pub invocation: Bytes,
    #[prost(oneof = "EventsOp", tags = "2, 3, 4, 5, 6, 40")]
    pub op: Option<EventsOp>,
}

/// The operations of a group of events.
#[derive(Clone, PartialEq, prost::Oneof)]
pub enum EventsOp {
    /// Records intents, before a write to the store.
    #[prost(message, tag = "2")]
    Begin(BeginIntents),
    /// Extends the leases of intents whose write is still running.
    #[prost(message, tag = "3")]
    Renew(EntryNumbers),
    /// Turns intents into events.
    #[prost(message, tag = "4")]
    Commit(CommitEvents),
    /// Removes delivered events.
    #[prost(message, tag = "5")]
    Remove(EntryNumbers),
    /// Reserves consecutive sequencers, one for each of these intents.
    #[prost(message, tag = "6")]
    Reserve(EntryNumbers),
    /// Raises the machine's level.
    #[prost(message, tag = "40")]
    SetLevel(SetLevel),
}

/// An event, or the intent to raise it.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct BucketEvent {
    /// The ARN of the queue or topic, always spelled the same way.
    #[prost(string, tag = "1")]
    pub destination: String,
    /// The object, as `bucket/key`.
    #[prost(string, tag = "2")]
    pub object: String,
    /// Identifies the object's state after the write. In an intent: the state that another write
    /// has reported meanwhile, or empty.
    #[prost(string, tag = "3")]
    pub state: String,
    /// The event's other fields. They are opaque to the machine.
    #[prost(string, tag = "4")]
    pub details: String,
}

/// Records intents under consecutive numbers.
#[derive(Clone, PartialEq, prost::Message)]
pub struct BeginIntents {
    /// One intent for each object.
    #[prost(message, repeated, tag = "1")]
    pub intents: Vec<BucketEvent>,
}

/// Removes intents, and adds events.
#[derive(Clone, PartialEq, prost::Message)]
pub struct CommitEvents {
    /// The numbers of the intents.
    #[prost(uint64, repeated, tag = "1")]
    pub intents: Vec<u64>,
    #[prost(message, repeated, tag = "2")]
    pub events: Vec<BucketEvent>,
    /// Set if the leader settles one intent for a lost writer. The command then does nothing
    /// unless that intent is still there and its lease has ended.
    #[prost(bool, tag = "3")]
    pub settles: bool,
    /// One for each event, to order the events of an object. Without them, the machine numbers the
    /// events, unless their order is [in doubt](EventsReply::is_in_doubt).
    #[prost(uint64, repeated, tag = "4")]
    pub sequencers: Vec<u64>,
    /// With `settles`, keeps the intent for another check, because the store may still finish its
    /// write. The pause doubles with each check.
    #[prost(bool, tag = "5")]
    pub checks_again: bool,
}

/// The numbers of intents or events. Unknown ones are ignored.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct EntryNumbers {
    /// The numbers may be in any order.
    #[prost(uint64, repeated, tag = "1")]
    pub numbers: Vec<u64>,
}

/// The reply to any command.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct EventsReply {
    /// For [`BeginIntents`], the first intent's number, or 0 if the backlog is full. For
    /// [`EventsOp::Reserve`], the first sequencer.
    #[prost(uint64, tag = "1")]
    pub first: u64,
    /// A [`CommitEvents`] did nothing, because another write to one of its objects may have
    /// overlapped.
    #[prost(bool, tag = "2")]
    pub is_in_doubt: bool,
}
