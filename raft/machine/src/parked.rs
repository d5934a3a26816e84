//! A summary of a parked group's messages, available without opening the group.
//!
//! An idle group is *parked*: it is closed on all nodes, and its state leaves memory. The node must
//! still report its message counts, and reopen it when a timer ends or a message expires. The
//! machine produces this summary before it is parked, to answer both needs.

use raft_types::Millis;

/// A summary of a parked group's messages: a queue's backlog, a topic's archive or a shard's
/// records. The log stores it, because the state is not in memory.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct ParkedMessages {
    /// The number of messages, visible or not.
    #[prost(uint64, tag = "1")]
    pub count: u64,
    /// The approximate bytes of the messages.
    #[prost(uint64, tag = "2")]
    pub bytes: u64,
    /// When the oldest message was sent, in milliseconds since the Unix epoch. 0 if there is none.
    #[prost(uint64, tag = "3")]
    pub oldest_sent_ms: u64,
    /// When the newest message was sent, in milliseconds since the Unix epoch.
    #[prost(uint64, tag = "4")]
    pub newest_sent_ms: u64,
    #[prost(uint64, tag = "5")]
    pub retention_ms: u64,
    /// The number of messages in flight.
    #[prost(uint64, tag = "6")]
    pub in_flight: u64,
    /// The number of delayed messages.
    #[prost(uint64, tag = "7")]
    pub delayed: u64,
    /// When the first delay or visibility timeout ends, in milliseconds since the Unix epoch. 0 if
    /// all are visible.
    #[prost(uint64, tag = "8")]
    pub due_ms: u64,
    /// The time of the oldest block that may go to a bucket. 0 if there is none.
    #[prost(uint64, tag = "9")]
    pub untiered_ms: u64,
}

impl ParkedMessages {
    /// The summary at `now`. All messages count until the newest has expired.
    pub fn at(self, now: Millis) -> ParkedMessages {
        if self.last_expiry().is_some_and(|end| end <= now) {
            ParkedMessages::default()
        } else {
            self
        }
    }

    /// The number of messages that are neither in flight nor delayed.
    pub fn visible(&self) -> u64 {
        self.count.saturating_sub(self.in_flight).saturating_sub(self.delayed)
    }

    /// When the first invisible message becomes visible. From then on, the counts are out of date.
    pub fn due(&self) -> Option<Millis> {
        (self.due_ms > 0).then_some(Millis(self.due_ms))
    }

    /// When the oldest message was sent, if there is one.
    pub fn oldest_sent(&self) -> Option<Millis> {
        (self.count > 0).then_some(Millis(self.oldest_sent_ms))
    }

    /// When the newest message expires.
    fn last_expiry(&self) -> Option<Millis> {
        let end = self.newest_sent_ms.saturating_add(self.retention_ms);
        (self.count > 0).then_some(Millis(end))
    }

    /// When the group must reopen because a timer ends or a message expires; `None` if it is empty.
    ///
    /// Expiry of the oldest message may be late by 1 % of the retention, unless all have expired.
    /// Otherwise messages that expire one after another would keep the group open.
    pub fn opens_at(&self) -> Option<Millis> {
        let late = self.retention_ms.saturating_add(self.retention_ms / 100);
        let first = Millis(self.oldest_sent_ms.saturating_add(late));
        let expiry = self.last_expiry()?.min(first);
        Some(self.due().map_or(expiry, |due| due.min(expiry)))
    }
}
