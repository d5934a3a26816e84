//! Decides whether a queue partition may be parked, and summarises its messages for that time.
//!
//! An unused Raft group is *parked*: all nodes close it, which frees its memory. The summary lets a
//! node report message counts without opening the group. It also says when a timer or the retention
//! requires the group to reopen.

use raft_types::Millis;

use super::Queue;
use crate::ParkedMessages;

/// A partition with more messages stays open, because reloading them would delay the next call.
const PARKED_MAX: usize = 10_000;

impl Queue {
    /// Summarises the messages if they only wait for consumers and timers. Returns `None` if the
    /// leader has work to do, or if the messages are too many.
    pub(super) fn messages_to_park(&self, now: Millis) -> Option<ParkedMessages> {
        if self.has_outgoing() || self.redelay.is_some() || self.backlog.len() > PARKED_MAX {
            return None;
        }
        if self.backlog.len() == 0 {
            return Some(ParkedMessages::default());
        }
        if self.has_expired(now) || self.timers_need_tick(now) {
            return None;
        }
        let counts = self.counts(now);
        let due = match counts.in_flight + counts.delayed {
            0 => Millis(0),
            _ => self.backlog.timers.next_after(self.clock.clamp(now))?,
        };
        let all = self.backlog.sent_until(Millis(u64::MAX));
        let sent = all.map(|(_, message)| message.payload().sent());
        let (oldest, newest) = sent
            .fold((u64::MAX, 0), |(oldest, newest), sent| (oldest.min(sent.0), newest.max(sent.0)));
        Some(ParkedMessages {
            count: counts.visible + counts.in_flight + counts.delayed,
            bytes: self.backlog.bytes(),
            oldest_sent_ms: oldest,
            newest_sent_ms: newest,
            retention_ms: self.settings.retention.0,
            in_flight: counts.in_flight,
            delayed: counts.delayed,
            due_ms: due.0,
            untiered_ms: 0,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::super::testing::{queue, receive, send};
    use super::*;

    const RETENTION_MS: u64 = 100_000;

    #[test]
    fn visible_messages_are_parked_until_they_are_too_old() {
        let mut queue = queue(RETENTION_MS);
        let none = Some(ParkedMessages::default());
        assert_eq!(queue.messages_to_park(Millis(1_000)), none);
        send(&mut queue, 2_000, 2);
        send(&mut queue, 2_500, 1);
        let parked = queue.messages_to_park(Millis(4_000)).unwrap();
        assert_eq!((parked.count, parked.oldest_sent()), (3, Some(Millis(2_000))));
        assert!(queue.messages_to_park(Millis(2_000 + RETENTION_MS)).is_none());

        // The summary counts all messages until the last expires, which is soon after the first.
        assert_eq!(parked.at(Millis(2_499 + RETENTION_MS)).count, 3);
        assert_eq!(parked.at(Millis(2_500 + RETENTION_MS)).count, 0);
        assert_eq!(parked.opens_at(), Some(Millis(2_500 + RETENTION_MS)));
        // With a much newer message, the group still reopens soon after the first one expires.
        send(&mut queue, 50_000, 1);
        let parked = queue.messages_to_park(Millis(50_000)).unwrap();
        assert_eq!(parked.opens_at(), Some(Millis(3_000 + RETENTION_MS)));
    }

    #[test]
    fn a_partition_with_messages_in_flight_is_parked_until_the_first_is_due() {
        let mut queue = queue(RETENTION_MS);
        send(&mut queue, 2_000, 3);
        receive(&mut queue, 3_000, 1, 9_000);
        receive(&mut queue, 3_000, 1, 5_000);
        let at = |now| {
            let parked = queue.messages_to_park(Millis(now)).unwrap();
            (parked.visible(), parked.in_flight, parked.opens_at().unwrap().0)
        };
        assert_eq!(at(7_999), (1, 2, 8_000));
        assert_eq!(at(8_000), (2, 1, 12_000));
        assert_eq!(at(12_000), (3, 0, 2_000 + RETENTION_MS));
    }

    #[test]
    fn a_long_backlog_stays_in_memory() {
        let mut queue = queue(RETENTION_MS);
        send(&mut queue, 2_000, PARKED_MAX);
        assert!(queue.messages_to_park(Millis(3_000)).is_some());
        send(&mut queue, 2_000, 1);
        assert!(queue.messages_to_park(Millis(3_000)).is_none());
    }
}
