//! A summary of a parked group's messages, available without opening the group.

use raft_types::Millis;

/// The messages of a queue partition that waits only for consumers and timers: none is on its way
/// to another queue. Of a topic it is the archive, and of a shard all records. Its group may be
/// parked. Logs keep this for parked groups, whose states are not in memory.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct ParkedMessages {
    /// How many there are, visible or not.
    #[prost(uint64, tag = "1")]
    pub count: u64,
    /// About how many bytes they have.
    #[prost(uint64, tag = "2")]
    pub bytes: u64,
    /// When the oldest was sent, in milliseconds since the Unix epoch. 0 if there are none.
    #[prost(uint64, tag = "3")]
    pub oldest_sent_ms: u64,
    /// When the newest was sent, likewise.
    #[prost(uint64, tag = "4")]
    pub newest_sent_ms: u64,
    /// For how many milliseconds the queue keeps messages.
    #[prost(uint64, tag = "5")]
    pub retention_ms: u64,
    /// How many of them are in flight.
    #[prost(uint64, tag = "6")]
    pub in_flight: u64,
    /// How many of them are delayed.
    #[prost(uint64, tag = "7")]
    pub delayed: u64,
    /// When the first delay or visibility timeout ends, in milliseconds since the Unix epoch. 0 if
    /// all are visible.
    #[prost(uint64, tag = "8")]
    pub due_ms: u64,
}

impl ParkedMessages {
    /// What is left of them at `now`. They are counted together, until the newest is too old.
    pub fn at(self, now: Millis) -> ParkedMessages {
        match self.end().is_some_and(|end| end <= now) {
            true => ParkedMessages::default(),
            false => self,
        }
    }

    /// How many are neither in flight nor delayed.
    pub fn visible(&self) -> u64 {
        self.count
            .saturating_sub(self.in_flight)
            .saturating_sub(self.delayed)
    }

    /// When the first invisible message becomes visible. After that, only the open group knows how
    /// many are.
    pub fn due(&self) -> Option<Millis> {
        (self.due_ms > 0).then_some(Millis(self.due_ms))
    }

    /// When the oldest message was sent, if there is one.
    pub fn oldest_sent(&self) -> Option<Millis> {
        (self.count > 0).then_some(Millis(self.oldest_sent_ms))
    }

    /// When the newest message is too old.
    fn end(&self) -> Option<Millis> {
        let end = self.newest_sent_ms.saturating_add(self.retention_ms);
        (self.count > 0).then_some(Millis(end))
    }

    /// When the group is to be opened again, because a message is due or too old. None if it has no
    /// messages. Unless all are too old, it waits a hundredth of the retention after the first one
    /// is. A group whose messages become too old one after the other would never rest otherwise.
    pub fn opens_at(&self) -> Option<Millis> {
        let late = self.retention_ms.saturating_add(self.retention_ms / 100);
        let first = Millis(self.oldest_sent_ms.saturating_add(late));
        let expiry = self.end()?.min(first);
        Some(self.due().map_or(expiry, |due| due.min(expiry)))
    }
}
