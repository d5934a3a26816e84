//! The item store: a replicated map from 16-byte keys to small, opaque values.
//!
//! DynamoDB tables, push endpoints and alarms need only reads and conditional writes. So they share
//! this one state machine, and their logic stays on the nodes. An item may have an *alias*, a
//! second unique key. A write may also add an event to an outbox, which the leader then delivers.
//!
//! Invariants:
//! - Keys are unique, and so are aliases.
//! - A write replaces the version that it names, or changes nothing.
//! - A retried multi-item write gets its first reply (`ops.rs`).
//! - An event enters the outbox if and only if its cause takes effect (`ops.rs`).

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;

use super::base::clock::MachineClock;
use super::base::idempotency;
use super::base::index::{KeyIndex, LookupKey};
use super::base::outbox::Outbox;
use super::base::window::{ExpiringWindow, WindowLimits};
use super::{MachineKind, MachineReply};
use crate::command::CommandBatch;
use crate::command::items::{
    AnnounceEvent, EventCause, ItemConflict, ItemEvent, ItemsAnswer, ItemsCommand, ItemsDone,
    ItemsOp, ItemsReply, PutItem, StoredItem, WORK_PREFIX,
};
use crate::feature_level::FeatureLevel;
use crate::{
    DeferredRows, Delta, ParkedMessages, RecoverySkip, ScanCursor, StateMachine, StateRow,
    WindowStats, WorkerWake,
};

mod ops;
mod rows;
#[cfg(test)]
mod tests;

use ops::ParameterDigest;
use rows::ItemsMetaRecord;

/// The approximate overhead of an item.
const ITEM_BYTES: u64 = 256;
/// The approximate size of an event.
const EVENT_BYTES: u64 = 1_024;
/// A full outbox rejects further events with their causes.
const EVENTS_MAX: usize = 10_000;

/// The reply cache's limits. DynamoDB honours a `ClientRequestToken` for 10 minutes.
const LIMITS: WindowLimits = WindowLimits { span: Millis(10 * 60 * 1000), ..idempotency::LIMITS };

/// Items by number, by key and by alias.
pub struct ItemsMachine {
    clock: MachineClock,
    level: FeatureLevel,
    by_number: BTreeMap<u64, StoredItem>,
    keys: KeyIndex,
    aliases: KeyIndex,
    /// The highest item number that was issued.
    last: u64,
    /// The version of the last write.
    version: u64,
    value_bytes: u64,
    /// The number of items with [`WORK_PREFIX`].
    work_items: u64,
    has_new_work: bool,
    /// Completed multi-item writes.
    invocations: ExpiringWindow<ParameterDigest>,
    events: Outbox<ItemEvent>,
    has_new_events: bool,
    /// The numbers of the items that were written or removed since the last delta.
    touched: BTreeSet<u64>,
    /// The highest item number that any delta, or part of one, has covered.
    saved_last: u64,
    /// The meta row at the last delta.
    saved_meta: Option<ItemsMetaRecord>,
}

impl ItemsMachine {
    pub(crate) fn new() -> ItemsMachine {
        ItemsMachine {
            clock: MachineClock::default(),
            level: FeatureLevel::FIRST,
            by_number: BTreeMap::new(),
            keys: KeyIndex::new(),
            aliases: KeyIndex::new(),
            last: 0,
            version: 0,
            value_bytes: 0,
            work_items: 0,
            has_new_work: false,
            invocations: ExpiringWindow::new(LIMITS),
            events: Outbox::default(),
            has_new_events: false,
            touched: BTreeSet::new(),
            saved_last: 0,
            saved_meta: None,
        }
    }

    pub fn get(&self, key: &[u8; 16]) -> Option<&StoredItem> {
        self.by_number.get(&self.keys.get(key)?)
    }

    /// The items whose keys start with `prefix`, oldest first. This scans all items.
    pub fn with_prefix(&self, prefix: &[u8]) -> Vec<StoredItem> {
        let all = self.by_number.values();
        all.filter(|item| item.key.starts_with(prefix)).cloned().collect()
    }

    /// The events in the outbox, by ascending number.
    pub fn events(&self) -> impl ExactSizeIterator<Item = (u64, &ItemEvent)> {
        self.events.iter()
    }

    fn apply_batch(&mut self, batch: &CommandBatch) -> Vec<MachineReply> {
        let now = self.clock.advance(batch.now_ms);
        self.invocations.expire(now);
        let commands = batch.commands.iter();
        commands.map(|command| self.reply(command)).collect()
    }

    fn reply(&mut self, command: &Bytes) -> MachineReply {
        let command = ItemsCommand::decode(command.clone()).ok();
        let answer = command.and_then(|command| self.apply_op(command.op?));
        answer.map_or(MachineReply::Unintelligible, reply)
    }

    /// Returns `None` if a key is malformed.
    fn apply_op(&mut self, op: ItemsOp) -> Option<ItemsAnswer> {
        Some(match op {
            ItemsOp::Put(put) => self.put(put)?,
            ItemsOp::Remove(remove) => {
                if let Some(number) = self.keys.get(&key(&remove.key)?) {
                    self.remove(number);
                }
                ItemsAnswer::Done(ItemsDone {})
            }
            ItemsOp::Write(write) => self.write_once(write)?,
            ItemsOp::Announce(announce) => self.announce(announce)?,
            ItemsOp::Announced(up_to) => {
                while self.events.first().is_some_and(|(number, _)| number <= up_to) {
                    self.events.pop();
                }
                ItemsAnswer::Done(ItemsDone {})
            }
            ItemsOp::Read(_) | ItemsOp::List(_) => self.read_op(&op)?,
            ItemsOp::SetLevel(set) => {
                self.level = self.level.max(FeatureLevel(set.to));
                ItemsAnswer::Done(ItemsDone {})
            }
        })
    }

    fn put(&mut self, put: PutItem) -> Option<ItemsAnswer> {
        let alias = optional_key(&put.alias)?;
        let existing = self.keys.get(&key(&put.key)?);
        let before = existing.and_then(|number| self.by_number.get(&number));
        if before.map_or(0, |item| item.version) != put.version {
            return Some(conflict(before));
        }
        let other = alias.and_then(|alias| self.aliases.get(&alias));
        if let Some(other) = other.filter(|other| Some(*other) != existing) {
            return Some(conflict(self.by_number.get(&other)));
        }
        let written = self.replace(existing, put.key, put.alias, put.value)?;
        Some(ItemsAnswer::Written(written))
    }

    /// Writes an item, replacing the one with the given number, if any. The alias must be free.
    fn replace(
        &mut self,
        existing: Option<u64>,
        key: Bytes,
        alias: Bytes,
        value: Bytes,
    ) -> Option<StoredItem> {
        let number = existing.unwrap_or(self.last + 1);
        self.remove(number);
        self.version += 1;
        let item = StoredItem { key, alias, value, version: self.version, number };
        self.add(item.clone())?;
        Some(item)
    }

    /// Adds an item whose number, key and alias are free. `None` if a key is malformed.
    fn add(&mut self, item: StoredItem) -> Option<()> {
        let (key, alias) = (key(&item.key)?, optional_key(&item.alias)?);
        self.last = self.last.max(item.number);
        self.touched.insert(item.number);
        self.value_bytes += item.value.len() as u64;
        if key.starts_with(WORK_PREFIX) {
            self.work_items += 1;
            self.has_new_work = true;
        }
        self.keys.insert(key, item.number);
        if let Some(alias) = alias {
            self.aliases.insert(alias, item.number);
        }
        self.by_number.insert(item.number, item);
        Some(())
    }

    fn remove(&mut self, number: u64) {
        let Some(item) = self.by_number.remove(&number) else {
            return;
        };
        self.touched.insert(number);
        self.value_bytes -= item.value.len() as u64;
        self.work_items -= u64::from(item.key.starts_with(WORK_PREFIX));
        for (index, key) in [(&mut self.keys, &item.key), (&mut self.aliases, &item.alias)] {
            if let Ok(key) = LookupKey::try_from(&key[..]) {
                index.remove(&key, number);
            }
        }
    }
}

fn reply(answer: ItemsAnswer) -> MachineReply {
    MachineReply::of(ItemsReply { answer: Some(answer) })
}

fn conflict(item: Option<&StoredItem>) -> ItemsAnswer {
    ItemsAnswer::Conflict(ItemConflict { item: item.cloned() })
}

fn key(bytes: &Bytes) -> Option<LookupKey> {
    LookupKey::try_from(&bytes[..]).ok()
}

/// Parses a key that may be empty. The outer `None` means that it is malformed.
fn optional_key(bytes: &Bytes) -> Option<Option<LookupKey>> {
    if bytes.is_empty() { Some(None) } else { key(bytes).map(Some) }
}

impl StateMachine for ItemsMachine {
    fn kind(&self) -> MachineKind {
        MachineKind::Items
    }

    fn now(&self) -> Millis {
        self.clock.now()
    }

    fn level(&self) -> FeatureLevel {
        self.level
    }

    fn apply(&mut self, batch: &CommandBatch) -> Vec<MachineReply> {
        self.apply_batch(batch)
    }

    fn adds_bytes(&self, command: &Bytes) -> bool {
        let op = ItemsCommand::decode(command.clone()).ok().and_then(|command| command.op);
        op.is_some_and(|op| match op {
            // A put with another version is a conflict or a retry, and stores nothing.
            ItemsOp::Put(put)
            | ItemsOp::Announce(AnnounceEvent { cause: Some(EventCause::Put(put)), .. }) => {
                let item = key(&put.key).and_then(|key| self.get(&key));
                item.map_or(0, |item| item.version) == put.version
            }
            // A write without a limit settles a transaction, which even a delete may have to do.
            ItemsOp::Write(write) => {
                let key = idempotency::key(&write.invocation);
                write.bytes_max != u64::MAX
                    && write.writes.iter().any(|write| write.value.is_some())
                    && key.is_none_or(|key| self.invocations.get(&key).is_none())
            }
            // The outbox is small. Removals and deliveries must go on when nodes are full.
            ItemsOp::Announce(_) | ItemsOp::Announced(_) => false,
            ItemsOp::Remove(_) | ItemsOp::Read(_) | ItemsOp::List(_) | ItemsOp::SetLevel(_) => {
                false
            }
        })
    }

    fn adds_reply(&self, command: &Bytes) -> bool {
        let op = ItemsCommand::decode(command.clone()).ok().and_then(|command| command.op);
        let Some(ItemsOp::Write(write)) = op else { return false };
        let key = idempotency::key(&write.invocation);
        write.bytes_max != u64::MAX && key.is_some_and(|key| self.invocations.get(&key).is_none())
    }

    fn stored_bytes(&self) -> u64 {
        let (items, events) = (self.by_number.len() as u64, self.events().len() as u64);
        self.value_bytes + ITEM_BYTES * items + EVENT_BYTES * events
    }

    /// Clients remember versions and item numbers, and topics remember the numbers of events.
    fn skip_numbers(&mut self, skip: RecoverySkip) {
        self.version += skip.numbers();
        self.last += skip.numbers();
        self.events.skip(skip.numbers());
    }

    fn take_delta_deferred(&mut self) -> (Delta, DeferredRows) {
        (self.take_changes(), DeferredRows::default())
    }

    fn take_partial_delta(&mut self, rows_max: usize) -> Option<Delta> {
        if self.invocations.changed_rows() > rows_max {
            let mut delta = Delta::default();
            self.invocations.take_some(rows_max, &mut delta);
            return Some(delta);
        }
        (self.touched.len() > rows_max).then(|| self.take_some(rows_max))
    }

    fn rows(&self) -> Vec<StateRow> {
        self.all_rows()
    }

    fn scan(&self) -> ScanCursor {
        self.cursor()
    }

    fn next_rows(&self, cursor: &mut ScanCursor, bytes_max: usize) -> Vec<StateRow> {
        self.read_rows(cursor, bytes_max)
    }

    fn reply_cache_stats(&self) -> WindowStats {
        self.invocations.stats()
    }

    fn take_wakes(&mut self) -> BTreeSet<WorkerWake> {
        let has_new_work = std::mem::take(&mut self.has_new_work);
        let outbox = std::mem::take(&mut self.has_new_events).then_some(WorkerWake::Outbox);
        has_new_work.then_some(WorkerWake::WorkItem).into_iter().chain(outbox).collect()
    }

    fn parked_messages(&self, _now: Millis) -> Option<ParkedMessages> {
        (self.work_items == 0 && self.events.first().is_none()).then(ParkedMessages::default)
    }

    fn memory_bytes(&self) -> u64 {
        self.stored_bytes() + self.reply_cache_stats().bytes
    }
}
