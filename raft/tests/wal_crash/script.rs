//! The crash tests' workload: seeded random appends, votes, commits, truncations and purges.
//!
//! It records the expected state after each operation, and which operations were acknowledged. A
//! recovered log is correct if it equals one of the states since the last acknowledgement.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use bytes::Bytes;
use futures::FutureExt;
use openraft::EntryPayload;
use raft::feature_level::FeatureLevel;
use raft::group::entry::{LogId, RaftLogEntry, encode_entry, encode_log_id};
use raft::group::types::{BatchPayload, log_id};
use raft::types::{GroupId, LogIndex};
use raft::wal::{DurableCallback, Wal};

use crate::common::random::SplitMix64;

pub(crate) const GROUPS: u64 = 4;

/// The contents of one group's log, without its commit hint.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct GroupContents {
    pub(crate) entries: BTreeMap<u64, Bytes>,
    pub(crate) purged: Option<(u64, Bytes)>,
    pub(crate) vote: Option<Bytes>,
}

pub(crate) type LogContents = BTreeMap<u64, GroupContents>;

/// Reads the contents of all groups from the log.
pub(crate) fn state(wal: &Wal) -> LogContents {
    let contents = |group| {
        let log = wal.group(GroupId(group));
        let run = log.read(0..u64::MAX, usize::MAX).unwrap();
        GroupContents {
            entries: (run.first.0..).zip(run.bodies).collect(),
            purged: log.purged().map(|(last, description)| (last.0, description)),
            vote: log.vote(),
        }
    };
    (0..GROUPS).map(|group| (group, contents(group))).collect()
}

/// A running workload, with the history of its expected states.
pub(crate) struct CrashWorkload {
    wal: Wal,
    random: SplitMix64,
    term: u64,
    /// The expected state after each operation. The first element is the empty log.
    states: Vec<LogContents>,
    /// The last committed index of each group.
    committed: BTreeMap<u64, u64>,
    /// Entries that were committed at any time.
    pub(crate) ever_committed: BTreeSet<(u64, LogId)>,
    /// How many operations are known to be durable.
    acknowledged: Arc<AtomicUsize>,
}

impl CrashWorkload {
    pub(crate) fn new(wal: &Wal, seed: u64) -> CrashWorkload {
        CrashWorkload {
            wal: wal.clone(),
            random: SplitMix64(seed),
            term: 1,
            states: vec![(0..GROUPS).map(|group| (group, GroupContents::default())).collect()],
            committed: BTreeMap::new(),
            ever_committed: BTreeSet::new(),
            acknowledged: Arc::default(),
        }
    }

    /// Queues up to `bound` operations. An operation that the log rejects is not recorded.
    pub(crate) fn some_operations(&mut self, bound: u64) {
        for _ in 0..self.random.below(bound + 1) {
            let mut state = self.states.last().unwrap().clone();
            if self.operation(&mut state).is_some() {
                self.states.push(state);
            }
        }
    }

    /// Whether a log with this state after a crash has lost nothing and invented nothing.
    pub(crate) fn allows(&self, found: &LogContents) -> bool {
        let acknowledged = self.acknowledged.load(Ordering::Relaxed);
        let possible = &self.states[acknowledged..];
        possible.contains(found)
            || possible.windows(2).any(|pair| is_between(found, &pair[0], &pair[1]))
    }

    fn operation(&mut self, state: &mut LogContents) -> Option<()> {
        let group = self.random.below(GROUPS);
        let contents = state.get_mut(&group).unwrap();
        match self.random.below(40) {
            0..20 => self.append(group, contents),
            20..24 => self.vote(group, contents),
            24..31 => self.commit(group, contents),
            31..34 => self.truncate(group, contents),
            34..39 => self.purge(group, contents),
            _ => {
                self.committed.remove(&group);
                *contents = GroupContents::default();
                match self.wal.forget(GroupId(group)).now_or_never() {
                    Some(Err(_)) => None,
                    _ => Some(()),
                }
            }
        }
    }

    fn append(&mut self, group: u64, contents: &mut GroupContents) -> Option<()> {
        let first = last(contents).map_or(0, |last| last + 1);
        let mut bodies = Vec::new();
        for index in first..=first + self.random.below(3) {
            // Only a few exceed a segment: they add syncs, and each sync queues more operations.
            let least = if index == 5 * group { 16_000 } else { 0 };
            let payload =
                vec![self.random.below(256) as u8; least + self.random.below(3_000) as usize];
            bodies.push(encode_entry(&RaftLogEntry {
                log_id: log_id(self.term, index),
                payload: EntryPayload::Normal(BatchPayload::new(
                    Bytes::from(payload),
                    FeatureLevel::FIRST,
                )),
            }));
        }
        contents.entries.extend((first..).zip(bodies.iter().cloned()));
        let done = self.done();
        let log = self.wal.group(GroupId(group));
        log.append(LogIndex(first), bodies, done).ok()?;
        // The other replicas may commit the entry before this one has begun to write it.
        if self.random.below(3) == 0 {
            self.commit(group, contents);
        }
        Some(())
    }

    fn vote(&mut self, group: u64, contents: &mut GroupContents) -> Option<()> {
        self.term += 1;
        let vote = raft::group::entry::encode_vote(&raft::group::entry::Vote::new(
            self.term,
            raft::types::NodeId(1),
        ));
        contents.vote = Some(vote.clone());
        let done = self.done();
        self.wal.group(GroupId(group)).save_vote(vote, done).ok()
    }

    fn commit(&mut self, group: u64, contents: &mut GroupContents) -> Option<()> {
        let from = self.committed.get(&group).map_or(0, |last| last + 1);
        let open: Vec<u64> = contents.entries.range(from..).map(|(index, _)| *index).collect();
        let skipped = self.random.below(2).min(open.len() as u64) as usize;
        let last = *open.iter().nth_back(skipped)?;
        for index in open.into_iter().filter(|index| *index <= last) {
            self.ever_committed.insert((group, id_of(&contents.entries[&index])));
        }
        self.committed.insert(group, last);
        let hint = encode_log_id(&id_of(&contents.entries[&last]));
        self.wal.group(GroupId(group)).save_committed(hint).ok()
    }

    /// Truncates some uncommitted entries, as a new leader would.
    fn truncate(&mut self, group: u64, contents: &mut GroupContents) -> Option<()> {
        let oldest = contents.entries.keys().next()?;
        let from = self.committed.get(&group).map_or(*oldest, |last| last + 1);
        let until = last(contents)?;
        let keep = from + self.random.below(until.saturating_sub(from) + 2);
        contents.entries.split_off(&keep);
        self.term += 1;
        let last = keep.checked_sub(1).map(LogIndex);
        self.wal.group(GroupId(group)).truncate_after(last).ok()
    }

    /// Purges committed entries. Sometimes it purges beyond the end, as after a snapshot.
    fn purge(&mut self, group: u64, contents: &mut GroupContents) -> Option<()> {
        let committed = *self.committed.get(&group)?;
        let purged = contents.purged.as_ref().map(|(last, _)| *last);
        let upto = if self.random.below(8) == 0 {
            let upto = last(contents)? + 1 + self.random.below(3);
            self.ever_committed.insert((group, log_id(self.term, upto)));
            self.committed.insert(group, upto);
            contents.entries.clear();
            upto
        } else {
            committed.saturating_sub(self.random.below(3))
        };
        if purged.is_some_and(|purged| upto <= purged) {
            return None;
        }
        let id = match contents.entries.get(&upto) {
            Some(body) => id_of(body),
            None => log_id(self.term, upto),
        };
        let description = encode_log_id(&id);
        contents.entries = contents.entries.split_off(&(upto + 1));
        contents.purged = Some((upto, description.clone()));
        self.wal.group(GroupId(group)).purge(LogIndex(upto), description).ok()
    }

    /// Returns a callback that marks the current operation as acknowledged.
    fn done(&self) -> DurableCallback {
        let (acknowledged, number) = (self.acknowledged.clone(), self.states.len());
        Box::new(move |result| {
            if result.is_ok() {
                acknowledged.fetch_max(number, Ordering::Relaxed);
            }
        })
    }
}

pub(crate) fn id_of(body: &Bytes) -> LogId {
    raft::group::entry::decode_entry(body.clone()).unwrap().log_id
}

fn last(contents: &GroupContents) -> Option<u64> {
    let purged = contents.purged.as_ref().map(|(last, _)| *last);
    contents.entries.keys().next_back().copied().or(purged)
}

/// Whether `found` holds only the first entries of an append that was split between two batches.
fn is_between(found: &LogContents, before: &LogContents, after: &LogContents) -> bool {
    let starts = |short: &GroupContents, long: &GroupContents| {
        let mut entries = short.entries.iter();
        entries.all(|(index, body)| long.entries.get(index) == Some(body))
    };
    (0..GROUPS).all(|group| {
        let (found, before, after) = (&found[&group], &before[&group], &after[&group]);
        found == before
            || found == after
            || ((&found.vote, &found.purged) == (&before.vote, &before.purged)
                && starts(before, found)
                && starts(found, after))
    })
}
