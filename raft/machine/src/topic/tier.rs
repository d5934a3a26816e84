//! Lets a topic move the oldest messages of its archive to a bucket, to free local disk.
//!
//! The leader uploads consecutive messages as one *object*, and proposes `TierBlocks`
//! (`base/tier`). Each replica then drops them from its log. Each message is one block of the
//! object. A message moves only after its delivery round, so only replays and lagging subscribers
//! read the bucket.

use raft_types::Millis;

use super::Topic;
use super::log::AGE_MAX;
use crate::base::payload::MessagePayload;
use crate::command::tier::{TierBlocks, TierExtent};
use crate::tier::{TierObjects, TieredMachine};

impl TieredMachine for Topic {
    fn objects(&self) -> &TierObjects {
        &self.objects
    }

    fn candidates(&self) -> Box<dyn Iterator<Item = (TierExtent, MessagePayload)> + '_> {
        let messages = self.log.after(0).take_while(|_| self.settings.archive_ms > 0);
        let done = messages.take_while(|(sequence, _)| *sequence <= self.progress.done());
        Box::new(done.map(|message| (extent(message), message.1.clone())))
    }
}

impl Topic {
    pub(super) fn tier(&mut self, tier: TierBlocks) {
        for _ in 0..self.objects.commit(tier, self.log.after(0).map(extent)) {
            self.log.pop();
        }
    }

    /// Drops the objects that neither the archive nor a subscriber needs. It also hides the expired
    /// messages of the oldest remaining object.
    pub(super) fn expire_objects(&mut self, now: Millis) {
        if self.objects.is_empty() {
            return;
        }
        let (archive_ms, least) = (self.settings.archive_ms, self.progress.slowest_position());
        let kept_since_ms = |object: TierExtent| {
            let is_needed = least < object.end - 1;
            let age_ms = archive_ms.max(if is_needed { AGE_MAX.0 } else { 0 });
            now.0.saturating_add(1).saturating_sub(age_ms)
        };
        self.objects.drop_while(|object| object.newest_ms < kept_since_ms(object));
        self.objects.hide_before(self.objects.front().map_or(0, kept_since_ms));
    }

    /// Returns the range of the object or message that expires next.
    pub(super) fn oldest(&self) -> Option<TierExtent> {
        self.objects.front().or(self.log.after(0).next().map(extent))
    }

    /// Returns the first sequence of the object that covers `time`. The exact sequence is only in
    /// the object's index, in the bucket.
    pub(super) fn tiered_since(&self, time: Millis) -> Option<u64> {
        Some(self.objects.find(0, time.0).next()?.extent.first)
    }

    /// Counts the messages after a sequence, including the hidden ones of the oldest object.
    pub(super) fn count_after(&self, sequence: u64) -> u64 {
        let objects = self.objects.find(sequence + 1, 0).map(|object| object.extent);
        let counts = objects.map(|object| object.end - object.first.max(sequence + 1));
        counts.sum::<u64>() + self.log.count_after(sequence)
    }
}

fn extent((sequence, payload): (u64, &MessagePayload)) -> TierExtent {
    TierExtent::of_one(sequence, payload.sent().0)
}
