//! Messages by their age: the oldest first.

use std::iter::Peekable;
use std::ops::Range;

use raft_types::Millis;

use super::Backlog;
use crate::base::message::{Message, MessageState};
use crate::queue::ages::StateCounts;

impl Backlog {
    /// Removes messages that were sent no later than `until`, the oldest first and at most `max`.
    /// What is on its way elsewhere stays: it may be there already, and has to be counted once it
    /// is. Returns how many went.
    pub(in crate::queue) fn drop_sent(&mut self, until: Millis, max: usize) -> usize {
        let old = self.sent_until(until).take(max);
        let old: Vec<u64> = old.map(|(sequence, _)| sequence).collect();
        let count = old.len();
        old.into_iter().for_each(|sequence| self.remove(sequence));
        count
    }

    /// Messages that were sent no later than `until`, the oldest first, but not those on their way
    /// elsewhere. They are the same on each replica.
    pub(in crate::queue) fn sent_until(
        &self,
        until: Millis,
    ) -> impl Iterator<Item = (u64, &Message)> {
        let in_order = self.in_order(self.ages.ranges()).peekable();
        let late = self.ages.late();
        let late = late.filter_map(|(_, sequence)| Some((sequence, self.get(sequence)?)));
        let by_age = ByAge {
            in_order,
            late: late.peekable(),
        };
        by_age.take_while(move |(_, message)| message.payload().sent() <= until)
    }

    /// How many of these are where. Costs little even if they are many.
    pub(in crate::queue) fn count_sent(&self, until: Millis) -> StateCounts {
        let messages = |range: Range<u64>| {
            let here = self.iter_from(range.start);
            let here = here.take_while(move |(sequence, _)| *sequence < range.end);
            here.map(|(sequence, message)| (message.at(sequence), message.state()))
                .filter(|(_, state)| *state != MessageState::Leaving)
        };
        let late = |sequence| self.get(sequence).map(Message::state);
        self.ages.count(until, messages, late)
    }

    /// When the oldest message was sent that is not on its way elsewhere.
    pub(in crate::queue) fn oldest(&self) -> Option<Millis> {
        let mut all = self.sent_until(Millis(u64::MAX));
        all.next().map(|(_, message)| message.payload().sent())
    }

    /// When the oldest message was sent of those sent after `until` that are not on their way
    /// elsewhere.
    pub(in crate::queue) fn oldest_after(&self, until: Millis) -> Option<Millis> {
        let in_order = self.in_order(self.ages.ranges_after(until));
        let mut in_order = in_order.map(|(_, message)| message.payload().sent());
        let first = in_order.find(|sent| *sent > until);
        let late = self.ages.late_after(until).next().map(|(sent, _)| sent);
        first.into_iter().chain(late).min()
    }

    /// Messages with sequences in these ranges that are neither late nor on their way elsewhere.
    fn in_order(
        &self,
        ranges: impl Iterator<Item = Range<u64>>,
    ) -> impl Iterator<Item = (u64, &Message)> {
        let messages = ranges.flat_map(|range| {
            let here = self.iter_from(range.start);
            here.take_while(move |(sequence, _)| *sequence < range.end)
        });
        messages.filter(|(_, message)| !message.is_late && message.state() != MessageState::Leaving)
    }
}

/// Two parts of the messages, each the oldest first, as one. What was sent at the same time goes by
/// sequence.
struct ByAge<A: Iterator, B: Iterator> {
    in_order: Peekable<A>,
    late: Peekable<B>,
}

impl<'a, A, B> Iterator for ByAge<A, B>
where
    A: Iterator<Item = (u64, &'a Message)>,
    B: Iterator<Item = (u64, &'a Message)>,
{
    type Item = (u64, &'a Message);

    fn next(&mut self) -> Option<(u64, &'a Message)> {
        let age = |(sequence, message): &(u64, &Message)| (message.payload().sent(), *sequence);
        let late = self.late.peek().map(age);
        match self.in_order.peek().map(age) {
            Some(first) if late.is_none_or(|late| first < late) => self.in_order.next(),
            _ => self.late.next(),
        }
    }
}
