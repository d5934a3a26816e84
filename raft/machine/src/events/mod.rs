//! The state machine that holds an account's S3 event notifications until they are delivered.
//!
//! A write to the object store and a log entry cannot be atomic, yet every write must raise its
//! event. So a writer records an *intent*, writes the object, and commits the event. An intent has
//! a lease. If the lease ends first, the leader *settles* the intent by checking the store. It
//! checks several times, because the store may finish a write after its writer has died.
//!
//! Invariants:
//! - Intents and events share one counter. Each destination gets its events by rising number.
//! - A writer can commit its events even if its intent was settled meanwhile.
//! - S3's *sequencer* orders an object's events, and the highest belongs to the last write. Only
//!   the store knows the order of writes that overlap. Their writers reserve a sequencer first, and
//!   then read the object. A write that was replaced takes its intent's number instead.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;

use crate::MachineReply;
use crate::base::clock::MachineClock;
use crate::base::idempotency;
use crate::base::outbox::Outbox;
use crate::base::window::ExpiringWindow;
use crate::command::events::{BucketEvent, CommitEvents, EventsCommand, EventsOp, EventsReply};
use crate::feature_level::FeatureLevel;

mod machine;

/// How long an intent belongs to its writer, unless it is renewed.
pub const LEASE: Millis = Millis(15_000);

/// The pause between checks of an abandoned intent doubles this often, to about an hour.
const DOUBLINGS_MAX: u32 = 8;
/// The most intents, and the most events for one destination, before writes are throttled.
const BACKLOG_MAX: usize = 100_000;
/// The estimated memory of an entry, beyond its strings.
const ENTRY_BYTES: usize = 300;

/// The intents and undelivered events of an account in a region.
pub struct EventsMachine {
    clock: MachineClock,
    level: FeatureLevel,
    entries: Outbox<EventEntry>,
    invocations: ExpiringWindow<EventsReply>,
    /// The numbers of events, by destination.
    waiting: BTreeMap<String, BTreeSet<u64>>,
    /// The numbers of intents, by object.
    intents: BTreeMap<String, BTreeSet<u64>>,
    /// The end of each intent's lease, with its number.
    leases: BTreeSet<(u64, u64)>,
    bytes: usize,
}

/// An intent or an event, as its row holds it.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct EventEntry {
    #[prost(message, required, tag = "1")]
    pub event: BucketEvent,
    /// Orders the events of one object. 0 for an intent.
    #[prost(uint64, tag = "2")]
    pub sequencer: u64,
    /// When an intent's lease ends, in milliseconds since the Unix epoch. 0 for an event.
    #[prost(uint64, tag = "3")]
    lease_end_ms: u64,
    /// Whether another intent for the object was open at the same time as this one.
    #[prost(bool, tag = "4")]
    overlaps: bool,
    /// How often the leader has checked the store since the intent was created or last renewed.
    #[prost(uint32, tag = "5")]
    pub checks: u32,
}

impl EventsMachine {
    pub(crate) fn new() -> EventsMachine {
        EventsMachine {
            clock: MachineClock::default(),
            level: FeatureLevel::FIRST,
            entries: Outbox::default(),
            invocations: ExpiringWindow::new(idempotency::LIMITS),
            waiting: BTreeMap::new(),
            intents: BTreeMap::new(),
            leases: BTreeSet::new(),
            bytes: 0,
        }
    }

    /// The number of intents and events.
    pub fn backlog(&self) -> usize {
        self.entries.iter().len()
    }

    /// The destinations that have events waiting.
    pub fn destinations(&self) -> impl Iterator<Item = &String> {
        self.waiting.keys()
    }

    /// A destination's events, by rising number.
    pub fn waiting_for(&self, destination: &str) -> impl Iterator<Item = (u64, &EventEntry)> {
        let numbers = self.waiting.get(destination).into_iter().flatten();
        numbers.filter_map(|number| Some((*number, self.entries.get(*number)?)))
    }

    /// When the first lease ends.
    pub fn next_lease_end(&self) -> Option<Millis> {
        self.leases.first().map(|(end_ms, _)| Millis(*end_ms))
    }

    /// The intents whose lease has ended at `now`, with their numbers.
    pub fn abandoned(&self, now: Millis) -> impl Iterator<Item = (u64, &EventEntry)> {
        let ended = self.leases.range(..=(now.0, u64::MAX));
        ended.filter_map(|(_, number)| Some((*number, self.entries.get(*number)?)))
    }

    fn reply(&mut self, now: Millis, command: &Bytes) -> MachineReply {
        let Ok(EventsCommand { invocation, op: Some(op) }) = EventsCommand::decode(command.clone())
        else {
            return MachineReply::Unintelligible;
        };
        let key = idempotency::key(&invocation);
        if let Some(first) = key.and_then(|key| self.invocations.get(&key)) {
            return MachineReply::of(first);
        }
        let mut reply = EventsReply::default();
        match op {
            EventsOp::Begin(begin) => reply.first = self.begin(now, begin.intents),
            EventsOp::Renew(renew) => renew.numbers.iter().for_each(|n| self.renew(now, *n)),
            EventsOp::Reserve(reserve) => {
                reply.first = self.entries.count() + 1;
                self.entries.skip(reserve.numbers.len() as u64);
            }
            EventsOp::Commit(commit) if self.is_in_doubt(&commit) => reply.is_in_doubt = true,
            EventsOp::Commit(commit) => self.commit(now, commit),
            EventsOp::Remove(remove) => remove.numbers.iter().for_each(|n| self.remove(*n)),
            EventsOp::SetLevel(set) => self.level = self.level.max(FeatureLevel(set.to)),
        }
        if let Some(key) = key {
            self.invocations.record(key, now, &reply);
        }
        MachineReply::of(reply)
    }

    fn begin(&mut self, now: Millis, intents: Vec<BucketEvent>) -> u64 {
        let mut backlogs = intents.iter().filter_map(|i| self.waiting.get(&i.destination));
        if self.leases.len() >= BACKLOG_MAX || backlogs.any(|all| all.len() >= BACKLOG_MAX) {
            return 0;
        }
        let first = self.entries.count() + 1;
        for event in intents {
            // If there are several others, they are all marked already.
            let other = self.intents.get(&event.object).and_then(BTreeSet::first).copied();
            if let Some(other) = other {
                self.change(other, |intent| intent.overlaps = true);
            }
            let lease_end_ms = now.after(LEASE).0;
            let number = self.entries.push(EventEntry {
                event,
                sequencer: 0,
                overlaps: other.is_some(),
                lease_end_ms,
                checks: 0,
            });
            self.index(number);
        }
        first
    }

    fn renew(&mut self, now: Millis, number: u64) {
        if self.intent(number).is_some() {
            self.change(number, |intent| {
                (intent.lease_end_ms, intent.checks) = (now.after(LEASE).0, 0);
            });
        }
    }

    fn is_in_doubt(&self, commit: &CommitEvents) -> bool {
        let may_overlap = |number: &u64| self.intent(*number).is_none_or(|intent| intent.overlaps);
        commit.sequencers.len() < commit.events.len() && commit.intents.iter().any(may_overlap)
    }

    fn commit(&mut self, now: Millis, mut commit: CommitEvents) {
        let settled = commit.intents.first().copied().filter(|_| commit.settles);
        if let Some(number) = settled {
            let Some(intent) = self.intent(number).filter(|i| i.lease_end_ms <= now.0) else {
                return;
            };
            commit.events.retain(|event| event.state != intent.event.state);
        }
        match settled.filter(|_| commit.checks_again) {
            Some(number) => self.change(number, |intent| {
                let pause = Millis(LEASE.0 << intent.checks.min(DOUBLINGS_MAX));
                intent.lease_end_ms = now.after(pause).0;
                intent.checks = intent.checks.saturating_add(1);
            }),
            None => commit.intents.iter().for_each(|number| self.remove(*number)),
        }
        let mut sequencers = commit.sequencers.into_iter().filter(|sequencer| *sequencer > 0);
        for event in commit.events {
            // A lost writer's intent must not report this write a second time.
            for number in self.intents.get(&event.object).cloned().unwrap_or_default() {
                self.change(number, |intent| {
                    if intent.event.destination == event.destination {
                        intent.event.state.clone_from(&event.state);
                    }
                });
            }
            let sequencer = sequencers.next().unwrap_or(self.entries.count() + 1);
            let number =
                self.entries.push(EventEntry { event, sequencer, ..EventEntry::default() });
            self.index(number);
        }
    }

    fn intent(&self, number: u64) -> Option<&EventEntry> {
        self.entries.get(number).filter(|entry| entry.sequencer == 0)
    }

    fn change(&mut self, number: u64, change: impl FnOnce(&mut EventEntry)) {
        self.unindex(number);
        self.entries.change(number, change);
        self.index(number);
    }

    fn remove(&mut self, number: u64) {
        self.unindex(number);
        self.entries.remove(number);
    }

    fn index(&mut self, number: u64) {
        let Some(entry) = self.entries.get(number) else {
            return;
        };
        self.bytes += ENTRY_BYTES + entry.encoded_len();
        let (index, key) = if entry.sequencer == 0 {
            self.leases.insert((entry.lease_end_ms, number));
            (&mut self.intents, &entry.event.object)
        } else {
            (&mut self.waiting, &entry.event.destination)
        };
        index.entry(key.clone()).or_default().insert(number);
    }

    fn unindex(&mut self, number: u64) {
        let Some(entry) = self.entries.get(number) else {
            return;
        };
        self.bytes -= ENTRY_BYTES + entry.encoded_len();
        let (index, key) = if self.leases.remove(&(entry.lease_end_ms, number)) {
            (&mut self.intents, &entry.event.object)
        } else {
            (&mut self.waiting, &entry.event.destination)
        };
        if index.get_mut(key).is_some_and(|all| all.remove(&number) && all.is_empty()) {
            index.remove(key);
        }
    }
}

#[cfg(test)]
mod tests;
