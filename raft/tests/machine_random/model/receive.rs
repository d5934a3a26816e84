//! The naive queue model's version of a receive: which messages it gets, and in what order.
//!
//! The real machine keeps indexes for fair queues and FIFO groups. This file recomputes the order
//! from the whole list for every receive, so a bug in an index shows as a difference. It also
//! models the repeat of a receive under a `ReceiveRequestAttemptId`.

use bytes::Bytes;
use raft::command::queue::{QueueOutcome, ReceiveMessages};

use super::{ComparableReply, ModelMessage, QueueModel};

impl QueueModel {
    pub(super) fn receive(&mut self, receive: &ReceiveMessages) -> Vec<(u64, u32, Bytes)> {
        let until = self.now + receive.visibility_ms;
        let max = receive.max as usize;
        let chosen: Vec<u64> = if self.settings.fifo {
            self.order(|_| false).into_iter().take(max).collect()
        } else {
            self.fairest(max)
        };
        let mut delivered = Vec::new();
        for sequence in chosen {
            if self.item(sequence).is_none() {
                continue;
            }
            let now = self.now;
            let item = self.items.iter_mut().find(|item| item.sequence == sequence);
            let item = item.expect("it was just chosen");
            item.count += 1;
            item.changed = false;
            (item.received, item.last_received, item.visible_at) = (true, now, until);
            item.is_hidden = until > now;
            delivered.push((sequence, item.count, item.body.clone()));
            if until > now {
                self.deliveries.push(item.group.clone());
            } else {
                self.move_to_back(sequence);
            }
        }
        delivered
    }

    /// Chooses a standard queue's messages one at a time, by the rules in `queue/fair.rs`.
    fn fairest(&self, max: usize) -> Vec<u64> {
        let mut left: Vec<&ModelMessage> =
            self.items.iter().filter(|item| !item.is_hidden).collect();
        let held = self.items.iter().filter(|item| item.received && item.is_hidden);
        let mut held: Vec<&str> = held.map(|item| item.group.as_str()).collect();
        let last = self.deliveries.iter().rev().take(100);
        let mut last: Vec<&str> = last.map(String::as_str).collect();
        let mut chosen = Vec::new();
        while chosen.len() < max && !left.is_empty() {
            let rank = |item: &&ModelMessage| {
                let count =
                    |groups: &[&str]| groups.iter().filter(|group| **group == item.group).count();
                let (own, recent) = (count(&held), count(&last));
                let much = own >= 2 && own * 10 > held.len() || recent > 10;
                if item.group.is_empty() || recent == 0 || !much {
                    (false, 0, 0, item.sequence)
                } else {
                    (true, own, recent, item.sequence)
                }
            };
            let next = left.iter().copied().min_by_key(rank).expect("not empty");
            left.retain(|item| item.sequence != next.sequence);
            held.push(&next.group);
            last.push(&next.group);
            chosen.push(next.sequence);
        }
        chosen
    }

    /// Applies a receive with an attempt id, which may repeat an earlier one.
    pub(super) fn attempt(&mut self, receive: &ReceiveMessages) -> ComparableReply {
        let Some((_, first)) = self.attempts.get(&receive.attempt).cloned() else {
            if receive.again {
                return ComparableReply::Received(Vec::new());
            }
            let delivered = self.receive(receive);
            if !delivered.is_empty() {
                let gave = delivered.iter().map(|(sequence, count, _)| (*sequence, *count));
                let attempt = (self.now, gave.collect());
                self.attempts.insert(receive.attempt.clone(), attempt);
            }
            return ComparableReply::Received(delivered);
        };
        // The attempt's overdue timers end now. No other consumer can have received those messages.
        for (sequence, _) in &first {
            let now = self.now;
            let mut items = self.items.iter_mut();
            let item = items.find(|item| {
                item.sequence == *sequence && item.visible_at <= now && item.is_hidden
            });
            if let Some(item) = item {
                item.is_hidden = false;
                self.move_to_back(*sequence);
            }
        }
        let next = self.order(|item| self.is_stale(item));
        let is_same = |(sequence, count): &(u64, u32)| {
            let item = self.item(*sequence);
            item.is_some_and(|item| item.count == *count && !item.changed)
        };
        // The messages must still be hidden, or be first in their groups. Other groups do not
        // matter.
        let held = first.iter().all(|(sequence, count)| self.holds(*sequence, *count));
        let in_place = |(sequence, _): &(u64, u32)| next.contains(sequence);
        let leads = |(sequence, _): &(u64, u32)| {
            let item = self.items.iter().find(|item| item.sequence == *sequence);
            let group = item.map(|item| item.group.clone()).unwrap_or_default();
            let mut before =
                self.items.iter().filter(|i| i.group == group && i.sequence < *sequence);
            before.all(|other| {
                self.is_stale(other)
                    || first.iter().any(|(sequence, _)| *sequence == other.sequence)
            })
        };
        if !first.iter().all(is_same)
            || !(held || first.iter().all(in_place) && first.iter().all(leads))
        {
            return ComparableReply::Rejected(QueueOutcome::AttemptNotRetryable);
        }
        let until = self.now + receive.visibility_ms;
        let mut delivered = Vec::new();
        for (sequence, count) in first {
            let item = self.items.iter_mut().find(|item| item.sequence == sequence);
            let item = item.expect("it is untouched");
            item.visible_at = until.min(item.last_received + 43_200_000);
            item.is_hidden = item.visible_at > self.now;
            delivered.push((sequence, count, item.body.clone()));
            if !item.is_hidden {
                self.move_to_back(sequence);
            }
        }
        ComparableReply::Received(delivered)
    }

    /// Returns all messages that a FIFO queue could deliver now, in order, except the ignored ones.
    fn order(&self, is_ignored: impl Fn(&ModelMessage) -> bool) -> Vec<u64> {
        let mut groups: Vec<Vec<&ModelMessage>> = Vec::new();
        for item in &self.items {
            match groups.iter_mut().find(|group| group[0].group == item.group) {
                Some(group) => group.push(item),
                None => groups.push(vec![item]),
            }
        }
        groups.sort_by_key(|group| group[0].turn);
        let open = groups.iter().filter(|group| !group[0].is_hidden);
        let front = open.flat_map(|group| {
            let is_ready = |item: &&&ModelMessage| !item.is_hidden || is_ignored(item);
            group.iter().take_while(is_ready).filter(|item| !is_ignored(item))
        });
        front.map(|item| item.sequence).collect()
    }

    pub(super) fn holds(&self, sequence: u64, delivery: u32) -> bool {
        let item = self.item(sequence);
        item.is_some_and(|item| {
            item.received && item.visible_at > self.now && item.count == delivery
        })
    }

    /// Counts the single-message receives that would succeed.
    pub(super) fn receivable(&self) -> u64 {
        if !self.settings.fifo {
            return self.items.iter().filter(|item| item.visible_at <= self.now).count() as u64;
        }
        let mut trial = self.clone();
        let one = ReceiveMessages { max: 1, visibility_ms: 1_000, ..ReceiveMessages::default() };
        (0..).take_while(|_| !trial.receive(&one).is_empty()).count() as u64
    }
}
