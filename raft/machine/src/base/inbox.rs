//! The receiving side of messages between groups: it accepts each outbox entry once.
//!
//! A sender retries its entries ([`super::outbox`]) until they are acknowledged, so duplicates
//! arrive. Each *origin* sends its entries in the order of their numbers. The inbox stores the
//! highest number from each origin, and treats any number up to it as a duplicate.
//!
//! An origin is a group, or one subscription of a topic. A topic may have had any number of
//! subscriptions, so a command says how many directly preceding ones have ended. The inbox forgets
//! those and rejects their late messages, which may be duplicates. It keeps about one row for each
//! live subscription.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use bytes::Bytes;
use prost::Message as _;
use raft_types::planted::{PlantedBug, planted};

use super::row::{Delta, LoadError, StateRow, number_in_key, numbered_key};
use crate::tables;

/// The progress of each origin. Groups are kept forever, so that a late duplicate is always
/// recognised.
#[derive(Default)]
pub(crate) struct Inbox {
    origins: BTreeMap<u64, InboxRecord>,
    touched: BTreeSet<u64>,
}

/// The progress of one origin.
#[derive(Clone, Copy, PartialEq, prost::Message)]
struct InboxRecord {
    /// The number of the last entry that arrived.
    #[prost(uint64, tag = "1")]
    last: u64,
    /// The number of directly preceding origins that have ended.
    #[prost(uint64, tag = "2")]
    ended_before: u64,
}

impl Inbox {
    /// Records an entry's arrival, and returns whether it is new.
    pub(crate) fn record_arrival(&mut self, origin: u64, number: u64) -> bool {
        let is_new = match self.origins.get(&origin) {
            Some(known) => number > known.last,
            None => !self.has_ended(origin),
        };
        if is_new {
            self.origins.entry(origin).or_default().last = number;
            self.touched.insert(origin);
        }
        is_new || planted(PlantedBug::ArrivalForgotten)
    }

    /// The number of the last entry that arrived from an origin, or 0.
    pub(crate) fn last(&self, origin: u64) -> u64 {
        self.origins.get(&origin).map_or(0, |known| known.last)
    }

    /// The number of the last entry from each origin.
    pub(crate) fn all(&self) -> BTreeMap<u64, u64> {
        let origins = self.origins.iter();
        origins.map(|(origin, known)| (*origin, known.last)).collect()
    }

    /// Forgets the `count` origins directly before `origin`, which have ended. Does nothing if
    /// `origin` itself has ended.
    pub(crate) fn end_before(&mut self, origin: u64, count: u64) {
        let known = self.origins.get(&origin).copied().unwrap_or_default();
        if count <= known.ended_before || self.has_ended(origin) {
            return;
        }
        let mut first = origin.saturating_sub(count);
        let forgotten = self.origins.range(first..origin);
        let forgotten: Vec<(u64, u64)> =
            forgotten.map(|(ended, record)| (*ended, record.ended(*ended).start)).collect();
        if forgotten.is_empty() {
            return;
        }
        for (ended, start) in forgotten {
            // The origins that this one had reported as ended must stay ended.
            first = first.min(start);
            self.origins.remove(&ended);
            self.touched.insert(ended);
        }
        self.origins.entry(origin).or_default().ended_before = origin - first;
        self.touched.insert(origin);
    }

    /// Whether a later origin has reported this one as ended.
    fn has_ended(&self, origin: u64) -> bool {
        let mut later = self.origins.range(origin.saturating_add(1)..);
        let next = later.next();
        next.is_some_and(|(next, record)| record.ended(*next).contains(&origin))
    }

    fn row(&self, origin: u64) -> Option<StateRow> {
        let record = self.origins.get(&origin)?;
        Some(StateRow::encoded(numbered_key(tables::INBOX, origin), record))
    }

    pub(crate) fn rows(&self, rows: &mut Vec<StateRow>) {
        rows.extend(self.origins.keys().filter_map(|origin| self.row(*origin)));
    }

    pub(crate) fn take_delta(&mut self, delta: &mut Delta) {
        for origin in std::mem::take(&mut self.touched) {
            match self.row(origin) {
                Some(row) => delta.puts.push(row),
                None => delta.deletes.push(numbered_key(tables::INBOX, origin)),
            }
        }
    }

    /// Restores a row.
    pub(crate) fn load(&mut self, key: &[u8], value: Bytes) -> Result<(), LoadError> {
        let record = InboxRecord::decode(value)
            .map_err(|error| LoadError::undecodable(tables::INBOX, error))?;
        self.origins.insert(number_in_key(key)?, record);
        Ok(())
    }
}

impl InboxRecord {
    /// The origins before `origin` that have ended.
    fn ended(&self, origin: u64) -> Range<u64> {
        origin.saturating_sub(self.ended_before)..origin
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn origins(inbox: &Inbox) -> Vec<u64> {
        inbox.origins.keys().copied().collect()
    }

    #[test]
    fn origins_that_have_ended_are_forgotten_and_send_nothing_more() {
        let mut inbox = Inbox::default();
        for origin in [10, 11, 12, 14] {
            assert!(inbox.record_arrival(origin, 1));
        }
        // 12 and 13 have ended; 13 has never sent anything.
        inbox.end_before(14, 2);
        assert_eq!(origins(&inbox), [10, 11, 14]);
        assert!([12, 13].iter().all(|ended| !inbox.record_arrival(*ended, 9)));
        assert!(inbox.record_arrival(11, 2) && !inbox.record_arrival(11, 2));
        // Now 14 has ended too. The inbox still knows that 12 and 13 have.
        inbox.end_before(15, 1);
        assert_eq!(origins(&inbox), [10, 11, 15]);
        assert!((12..15).all(|ended| !inbox.record_arrival(ended, 9)));
        // Reports from an ended origin, and outdated reports, have no effect.
        inbox.end_before(14, 14);
        inbox.end_before(15, 2);
        assert_eq!(origins(&inbox), [10, 11, 15]);
        assert!(
            inbox.record_arrival(11, 3)
                && inbox.record_arrival(15, 1)
                && inbox.record_arrival(16, 1)
        );
    }

    #[test]
    fn ended_origins_survive_a_reload() {
        let (mut inbox, mut delta) = (Inbox::default(), Delta::default());
        inbox.record_arrival(1, 1);
        inbox.take_delta(&mut delta);
        inbox.end_before(2, 1);
        let mut delta = Delta::default();
        inbox.take_delta(&mut delta);
        assert_eq!(delta.deletes, [numbered_key(tables::INBOX, 1)]);
        let mut loaded = Inbox::default();
        for row in delta.puts {
            loaded.load(&row.key, row.value.encode()).unwrap();
        }
        assert!(!loaded.record_arrival(1, 2) && loaded.record_arrival(2, 1));
    }
}
