//! A transactional outbox for entries that one group sends to others.
//!
//! Two groups cannot change atomically. So an entry stays here, under an increasing number, while
//! the leader retries its delivery. It is removed once the target has acknowledged it. The target
//! stores the highest number from each origin ([`super::inbox`]) and ignores duplicates. Each
//! target gets its entries in order. An unreachable target delays only its own entries.

use std::collections::BTreeMap;
use std::ops::Range;

use bytes::Bytes;
use raft_types::GroupId;

use super::row::{Delta, LoadError, StateRow, number_in_key, numbered_key};
use crate::tables;

/// An outbox entry that names its target.
pub(crate) trait TargetedEntry: prost::Message + Default + Clone {
    /// The group that must receive the entry.
    fn target(&self) -> GroupId;
}

/// The entries in transit. With another `TABLE`, it is a plain table of numbered rows.
#[derive(Default)]
pub(crate) struct Outbox<E, const TABLE: u8 = { tables::OUTBOX }> {
    /// The last number that was issued or skipped.
    count: u64,
    entries: BTreeMap<u64, E>,
    /// Entries up to this number existed at the last delta.
    saved: u64,
    /// The numbers of saved entries that were removed since the last delta.
    removed: Vec<u64>,
    /// The numbers of saved entries that changed since the last delta.
    touched: Vec<u64>,
}

impl<E: prost::Message + Default, const TABLE: u8> Outbox<E, TABLE> {
    /// An empty outbox whose last entry had the number `count`.
    pub(crate) fn after(count: u64) -> Self {
        Outbox { count, saved: count, ..Outbox::default() }
    }

    /// Copies the entries that `keep` returns, with their numbers. All count as new for the next
    /// delta.
    pub(crate) fn filtered(&self, keep: impl Fn(&E) -> Option<E>) -> Self {
        let entries = self.iter().filter_map(|(number, entry)| Some((number, keep(entry)?)));
        Outbox { count: self.count, entries: entries.collect(), ..Outbox::default() }
    }

    /// The last number that was issued or skipped.
    pub(crate) fn count(&self) -> u64 {
        self.count
    }

    /// The entries in transit, by ascending number.
    pub(crate) fn iter(&self) -> impl ExactSizeIterator<Item = (u64, &E)> + DoubleEndedIterator {
        self.entries.iter().map(|(number, entry)| (*number, entry))
    }

    /// The oldest entry.
    pub(crate) fn first(&self) -> Option<(u64, &E)> {
        self.iter().next()
    }

    /// Removes the oldest entry.
    pub(crate) fn pop(&mut self) -> Option<E> {
        let (number, entry) = self.entries.pop_first()?;
        self.removed.extend((number <= self.saved).then_some(number));
        Some(entry)
    }

    /// Adds an entry and returns its number.
    pub(crate) fn push(&mut self, entry: E) -> u64 {
        self.count += 1;
        self.entries.insert(self.count, entry);
        self.count
    }

    /// Leaves the next `numbers` numbers unused.
    pub(crate) fn skip(&mut self, numbers: u64) {
        self.count += numbers;
    }

    pub(crate) fn get(&self, number: u64) -> Option<&E> {
        self.entries.get(&number)
    }

    /// Changes an entry, unless it has been removed.
    pub(crate) fn change(&mut self, number: u64, change: impl FnOnce(&mut E)) {
        if let Some(entry) = self.entries.get_mut(&number) {
            change(entry);
            if number <= self.saved {
                self.touched.push(number);
            }
        }
    }

    /// Removes an entry that has arrived or was cancelled.
    pub(crate) fn remove(&mut self, number: u64) {
        if self.entries.remove(&number).is_some() && number <= self.saved {
            self.removed.push(number);
        }
    }

    /// The entries for a target, up to the number that it acknowledged.
    pub(crate) fn sent_to(&self, target: GroupId, up_to: u64) -> impl Iterator<Item = (u64, &E)>
    where
        E: TargetedEntry,
    {
        let until = self.entries.range(..=up_to);
        until
            .map(|(number, entry)| (*number, entry))
            .filter(move |(_, entry)| entry.target() == target)
    }

    pub(crate) fn rows(&self, rows: &mut Vec<StateRow>) {
        rows.extend(self.iter().map(Self::row));
    }

    /// The first number that was issued after the last delta.
    pub(crate) fn saved_end(&self) -> u64 {
        self.saved + 1
    }

    /// Rows of the entries with numbers in a range.
    pub(crate) fn rows_in(&self, numbers: Range<u64>) -> impl Iterator<Item = (u64, StateRow)> {
        let entries = self.entries.range(numbers);
        entries.map(|(number, entry)| (*number, Self::row((*number, entry))))
    }

    /// Adds the rows that changed since the last call.
    pub(crate) fn take_delta(&mut self, delta: &mut Delta) {
        let removed = std::mem::take(&mut self.removed).into_iter();
        let removed = removed.map(|number| numbered_key(TABLE, number));
        delta.deletes.extend(removed);
        let mut touched = std::mem::take(&mut self.touched);
        touched.sort_unstable();
        touched.dedup();
        let touched = touched.into_iter();
        let touched = touched.filter_map(|number| Some((number, self.entries.get(&number)?)));
        let new = self.entries.range(self.saved + 1..);
        let new = new.map(|(number, entry)| (*number, entry));
        delta.puts.extend(touched.chain(new).map(Self::row));
        self.saved = self.count;
    }

    /// Restores a row, and returns its number.
    pub(crate) fn load(&mut self, key: &[u8], value: Bytes) -> Result<u64, LoadError> {
        let entry = E::decode(value).map_err(|error| LoadError::undecodable(TABLE, error))?;
        let number = number_in_key(key)?;
        if number > self.count {
            return Err(LoadError::Damaged("an entry's number exceeds the counter".into()));
        }
        self.entries.insert(number, entry);
        Ok(number)
    }

    fn row((number, entry): (u64, &E)) -> StateRow {
        StateRow::encoded(numbered_key(TABLE, number), entry)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::inbox::Inbox;

    #[derive(Clone, Copy, PartialEq, prost::Message)]
    struct Note {
        #[prost(uint64, tag = "1")]
        to: u64,
    }

    impl TargetedEntry for Note {
        fn target(&self) -> GroupId {
            GroupId(self.to)
        }
    }

    /// The numbers of the entries for a target.
    fn numbers(outbox: &Outbox<Note>, to: u64) -> Vec<u64> {
        let sent = outbox.sent_to(GroupId(to), u64::MAX);
        sent.map(|(number, _)| number).collect()
    }

    #[test]
    fn each_target_gets_its_entries_once_and_delays_no_other() {
        let mut outbox = Outbox::<Note>::default();
        let mut inboxes: Vec<Inbox> = (0..5).map(|_| Inbox::default()).collect();
        let mut arrived = [0; 5];
        for _ in 0..3 {
            for to in 0..5 {
                outbox.push(Note { to });
            }
        }
        // Target 4 does not answer. The others get each entry twice, as if their first answer was
        // lost.
        for to in 0..4 {
            for number in [numbers(&outbox, to), numbers(&outbox, to)].concat() {
                arrived[to as usize] += u32::from(inboxes[to as usize].record_arrival(1, number));
            }
            numbers(&outbox, to).into_iter().for_each(|number| outbox.remove(number));
        }
        assert_eq!(arrived, [3, 3, 3, 3, 0]);
        assert_eq!(numbers(&outbox, 4), [5, 10, 15]);
        assert_eq!(outbox.iter().len(), 3);
    }

    #[test]
    fn deltas_add_up_to_the_rows() {
        let mut outbox = Outbox::<Note>::default();
        for to in 0..6 {
            outbox.push(Note { to });
        }
        let mut saved = BTreeMap::new();
        let mut follow = |outbox: &mut Outbox<Note>| {
            let mut delta = Delta::default();
            outbox.take_delta(&mut delta);
            delta.deletes.iter().for_each(|key| drop(saved.remove(key)));
            let puts = delta.puts.iter().map(|row| (row.key.clone(), row.value.encode()));
            saved.extend(puts);
            let mut rows = Vec::new();
            outbox.rows(&mut rows);
            let rows = rows.iter().map(|row| (row.key.clone(), row.value.encode()));
            assert_eq!(saved, rows.collect());
        };
        follow(&mut outbox);
        outbox.remove(2);
        outbox.change(3, |note| note.to = 30);
        outbox.push(Note { to: 7 });
        outbox.remove(7);
        outbox.push(Note { to: 8 });
        follow(&mut outbox);
        let mut rows = Vec::new();
        outbox.rows(&mut rows);
        let mut loaded = Outbox::<Note>::after(outbox.count());
        for row in rows {
            loaded.load(&row.key, row.value.encode()).unwrap();
        }
        assert!(loaded.iter().eq(outbox.iter()));
    }
}
