//! The naive queue model's version of time: timers end, delays change, and messages expire.
//!
//! The real machine does only a bounded amount of this work in each batch, and the remainder
//! affects its replies. So the model applies the same bounds, in the same order. `compare.rs` can
//! then demand equal replies even while work is left over.

use std::collections::BTreeSet;

use raft::command::queue::{QueueCommand, QueueOp};
use raft::machine::queue::{DUE_MAX, EXPIRED_MAX};

use super::{ModelMessage, ModelRedelay, QueueModel};

impl QueueModel {
    /// Does a batch's work before its commands. If the batch starts with newer settings, the old
    /// retention drops nothing.
    pub(super) fn begin(&mut self, now: u64, commands: &[QueueCommand]) {
        let mut ops = commands.iter().map(|command| command.op.as_ref());
        let first = ops.find(|op| !matches!(op, Some(QueueOp::SetLevel(_)))).flatten();
        let is_newer = matches!(first, Some(QueueOp::Configure(settings)) if settings.version > self.settings.version);
        self.expiry_checked_at = self.now;
        self.now = self.now.max(now);
        self.end_timers(DUE_MAX);
        self.redelay();
        let kept = is_newer.then(|| self.items.clone());
        self.advance(now);
        if kept.is_none() {
            self.expiry_checked_at = self.now;
        }
        self.items = kept.unwrap_or_else(|| std::mem::take(&mut self.items));
    }

    /// Ends up to `max` delays and timeouts, earliest first.
    pub(super) fn end_timers(&mut self, max: usize) {
        let now = self.now;
        let due = self.items.iter_mut();
        let mut due: Vec<&mut ModelMessage> =
            due.filter(|item| item.is_hidden && item.visible_at <= now).collect();
        due.sort_unstable_by_key(|item| (item.visible_at, item.sequence));
        let mut back = Vec::new();
        for item in due.into_iter().take(max) {
            let redelay = self
                .redelay
                .filter(|r| !item.received && item.sequence < r.end && item.visible_at > r.at);
            if let Some(redelay) = redelay {
                item.visible_at = item.sent + redelay.delay;
            }
            item.is_hidden = item.visible_at > now;
            back.extend(item.received.then_some(item.sequence));
        }
        back.into_iter().for_each(|sequence| self.move_to_back(sequence));
    }

    pub(super) fn redelay(&mut self) {
        let (now, Some(redelay)) = (self.now, self.redelay) else {
            return;
        };
        let is_in = |item: &&mut ModelMessage| {
            item.is_hidden
                && (item.visible_at, item.sequence) >= redelay.next
                && item.visible_at <= redelay.last
        };
        let mut timers: Vec<&mut ModelMessage> = self.items.iter_mut().filter(is_in).collect();
        timers.sort_unstable_by_key(|item| (item.visible_at, item.sequence));
        timers.truncate(4_096);
        let next = timers.last().filter(|_| timers.len() == 4_096);
        self.redelay =
            next.map(|item| ModelRedelay { next: (item.visible_at, item.sequence + 1), ..redelay });
        let delayed =
            timers.into_iter().filter(|item| !item.received && item.visible_at > redelay.at);
        for item in delayed.filter(|item| item.sequence < redelay.end) {
            item.visible_at = item.sent + redelay.delay;
            item.is_hidden = item.visible_at > now;
        }
        if !self.items.iter().any(|item| item.is_hidden && !item.received) {
            self.redelay = None;
        }
    }

    pub(super) fn advance(&mut self, now: u64) {
        self.now = self.now.max(now);
        let now = self.now;
        let mut expired: Vec<(u64, u64)> = self
            .items
            .iter()
            .filter(|item| self.is_stale(item))
            .map(|item| (item.sent, item.sequence))
            .collect();
        // A batch drops a bounded number, oldest first.
        expired.sort_unstable();
        expired.truncate(EXPIRED_MAX);
        let expired: BTreeSet<u64> = expired.into_iter().map(|(_, sequence)| sequence).collect();
        self.items.retain(|item| !expired.contains(&item.sequence));
        self.deduplication.retain(|_, (at, _)| *at + 300_000 > now);
        self.calls.retain(|_, (at, _)| *at + 300_000 > now);
        self.attempts.retain(|_, (at, _)| *at + 300_000 > now);
    }

    /// Returns whether a message has expired. Until it is dropped, it still blocks its FIFO group.
    pub(super) fn is_stale(&self, item: &ModelMessage) -> bool {
        item.sent + self.settings.retention_ms <= self.now
            || self.saved_cutoff.is_some_and(|gone| item.sent <= gone)
    }

    /// Returns the model without its expired messages.
    pub(super) fn without_stale(mut self) -> QueueModel {
        let items = std::mem::take(&mut self.items);
        self.items = items.into_iter().filter(|item| !self.is_stale(item)).collect();
        self
    }
}
