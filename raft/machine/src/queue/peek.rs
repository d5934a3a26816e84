//! Lets an operator inspect a queue without changing it.
//!
//! These queries list and read messages without delivering them, and find the messages that lock
//! FIFO groups. The caller bounds the work of each query. It also reads any evicted payloads
//! ([`PendingDeliveries`]), because a state machine does no I/O.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::ops::Bound;

use bytes::Bytes;
use raft_types::Millis;

use super::delivery_order::DeliveryOrder;
use super::{PendingDeliveries, Queue};
use crate::base::message::{MessageState, QueuedMessage};

/// The metadata of a message, which is available without reading its payload.
#[derive(Clone, Debug)]
pub struct ListedMessage {
    /// The message's sequence in the partition.
    pub sequence: u64,
    /// When the message was sent.
    pub sent: Millis,
    /// The message group, or an empty string for none.
    pub group: String,
    /// The approximate size of the payload.
    pub bytes: u64,
    /// Whether the message has expired, or is in transit to another queue.
    pub is_gone: bool,
    /// Whether a consumer holds the message.
    pub is_in_flight: bool,
    /// The end of the delay or visibility timeout, or `None` if no timer is running.
    pub hidden_until: Option<Millis>,
}

/// A FIFO group whose first message is in flight, while others wait behind it.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct GroupLock {
    /// The name of the locked message group.
    #[prost(string, tag = "1")]
    pub group: String,
    /// The first message's sequence.
    #[prost(uint64, tag = "2")]
    pub sequence: u64,
    /// The first message's id. It is empty if the payload is in a file and was not read.
    #[prost(bytes = "bytes", tag = "3")]
    pub message_id: Bytes,
    /// How often the first message was received from this queue.
    #[prost(uint32, tag = "4")]
    pub receive_count: u32,
    /// When the first message was last received.
    #[prost(uint64, tag = "5")]
    pub received_ms: u64,
    /// When the first message's visibility timeout ends.
    #[prost(uint64, tag = "6")]
    pub until_ms: u64,
    /// The number of the group's messages that are not in flight.
    #[prost(uint64, tag = "7")]
    pub waiting: u64,
}

impl Queue {
    /// Lists the messages from the sequence `from` on, as a batch at `now` would find them.
    pub fn list(&self, from: u64, now: Millis) -> impl Iterator<Item = ListedMessage> {
        let now = self.clock.clamp(now);
        self.backlog.iter_from(from).map(move |(sequence, message)| {
            let (payload, state) = (message.payload(), message.state());
            ListedMessage {
                sequence,
                sent: payload.sent(),
                group: payload.group().to_owned(),
                bytes: payload.approximate_bytes(),
                is_gone: state == MessageState::Leaving || self.is_expired(&message, now),
                is_in_flight: state.is_in_flight_at(now),
                hidden_until: state.until().filter(|until| *until > now),
            }
        })
    }

    /// Returns the messages with these sequences, in the form of their last delivery.
    pub fn peek(&self, sequences: impl Iterator<Item = u64>) -> PendingDeliveries {
        let found = sequences.filter_map(|s| Some(self.backlog.get(s)?.delivered(s)));
        self.pending_deliveries(found.collect())
    }

    /// Returns up to `max` locks, oldest first. Only the first and last `timers_max` running timers
    /// are examined, because a stuck message is old or has a long timeout.
    pub fn group_locks(&self, now: Millis, timers_max: usize, max: usize) -> Vec<GroupLock> {
        let DeliveryOrder::Fifo(groups) = &self.backlog.order else {
            return Vec::new();
        };
        let now = self.clock.clamp(now);
        let running = Bound::Excluded((now, u64::MAX));
        let timers = || self.backlog.timers.within(running, Bound::Unbounded);
        let ends = timers().take(timers_max).chain(timers().rev().take(timers_max));
        let ends: BTreeSet<(Millis, u64)> = ends.collect();
        let holds = |m: &QueuedMessage| m.state().is_in_flight_at(now) && !self.is_expired(m, now);
        let lock = |(until, sequence): (Millis, u64)| {
            let message = self.backlog.get(sequence).filter(|message| holds(message))?;
            let name = message.payload().group();
            let (group, history) = (groups.get(name)?, message.history());
            let waiting = (group.members().len() - group.in_flight()) as u64;
            (waiting > 0 && group.members().next() == Some(sequence)).then(|| {
                let lock = GroupLock {
                    group: name.to_owned(),
                    sequence,
                    message_id: message.delivered(sequence).message_id,
                    receive_count: history.receive_count,
                    received_ms: history.last_received.0,
                    until_ms: until.0,
                    waiting,
                };
                (history.first_received, lock)
            })
        };
        let mut locks: Vec<(Millis, GroupLock)> = ends.into_iter().filter_map(lock).collect();
        locks.sort_by_key(|(since, lock)| (*since, Reverse(lock.waiting)));
        locks.into_iter().take(max).map(|(_, lock)| lock).collect()
    }
}
