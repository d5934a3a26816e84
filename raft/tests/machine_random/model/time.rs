//! What time brings: messages expire, and become visible again.

use std::collections::BTreeSet;

use raft::command::queue::{QueueCommand, QueueOp};
use raft::machine::queue::{DUE_MAX, EXPIRED_MAX};

use super::{Item, Model, Redelay};

impl Model {
    /// What a batch does before its commands. Settings that it begins with hold before older ones
    /// end anything.
    pub(super) fn begin(&mut self, now: u64, commands: &[QueueCommand]) {
        let mut ops = commands.iter().map(|command| command.op.as_ref());
        let first = ops.find(|op| !matches!(op, Some(QueueOp::SetLevel(_)))).flatten();
        let is_newer = matches!(first, Some(QueueOp::Configure(settings)) if settings.version > self.settings.version);
        self.judged = self.now;
        self.now = self.now.max(now);
        self.work_off(DUE_MAX);
        self.redelay();
        let kept = is_newer.then(|| self.items.clone());
        self.advance(now);
        if kept.is_none() {
            self.judged = self.now;
        }
        self.items = kept.unwrap_or_else(|| std::mem::take(&mut self.items));
    }

    /// Ends delays and timeouts, the earliest first.
    pub(super) fn work_off(&mut self, max: usize) {
        let now = self.now;
        let due = self.items.iter_mut();
        let mut due: Vec<&mut Item> = due.filter(|item| item.is_out && item.from <= now).collect();
        due.sort_unstable_by_key(|item| (item.from, item.sequence));
        let mut back = Vec::new();
        for item in due.into_iter().take(max) {
            let redelay = self
                .redelay
                .filter(|r| !item.received && item.sequence < r.end && item.from > r.at);
            if let Some(redelay) = redelay {
                item.from = item.sent + redelay.delay;
            }
            item.is_out = item.from > now;
            back.extend(item.received.then_some(item.sequence));
        }
        back.into_iter().for_each(|sequence| self.came_back(sequence));
    }

    pub(super) fn redelay(&mut self) {
        let (now, Some(redelay)) = (self.now, self.redelay) else {
            return;
        };
        let is_in = |item: &&mut Item| {
            item.is_out && (item.from, item.sequence) >= redelay.next && item.from <= redelay.last
        };
        let mut timers: Vec<&mut Item> = self.items.iter_mut().filter(is_in).collect();
        timers.sort_unstable_by_key(|item| (item.from, item.sequence));
        timers.truncate(4_096);
        let next = timers.last().filter(|_| timers.len() == 4_096);
        self.redelay = next.map(|item| Redelay { next: (item.from, item.sequence + 1), ..redelay });
        let delayed = timers.into_iter().filter(|item| !item.received && item.from > redelay.at);
        for item in delayed.filter(|item| item.sequence < redelay.end) {
            item.from = item.sent + redelay.delay;
            item.is_out = item.from > now;
        }
        if !self.items.iter().any(|item| item.is_out && !item.received) {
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
        // A batch drops so many, the oldest first.
        expired.sort_unstable();
        expired.truncate(EXPIRED_MAX);
        let expired: BTreeSet<u64> = expired.into_iter().map(|(_, sequence)| sequence).collect();
        self.items.retain(|item| !expired.contains(&item.sequence));
        self.seen.retain(|_, (at, _)| *at + 300_000 > now);
        self.calls.retain(|_, (at, _)| *at + 300_000 > now);
        self.attempts.retain(|_, (at, _)| *at + 300_000 > now);
    }

    /// Whether a message is too old and not dropped yet. Nobody gets at it, but it is in the way.
    pub(super) fn is_stale(&self, item: &Item) -> bool {
        item.sent + self.settings.retention_ms <= self.now
            || self.gone.is_some_and(|gone| item.sent <= gone)
    }

    /// The same without what is too old.
    pub(super) fn without_stale(mut self) -> Model {
        let items = std::mem::take(&mut self.items);
        self.items = items.into_iter().filter(|item| !self.is_stale(item)).collect();
        self
    }
}
