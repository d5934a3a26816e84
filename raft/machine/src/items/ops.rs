//! The item store's larger operations: atomic writes of several items, events, and reads.
//!
//! A write checks all versions and limits before it changes anything, so it applies fully or not at
//! all. An event enters the outbox in the same step as the change that it reports. Reads change
//! nothing, so a leader may answer them without a log entry.

use bytes::Bytes;
use prost::Message as _;
use raft_types::planted::{PlantedBug, planted};

use super::{EVENTS_MAX, ItemsMachine, conflict, key, optional_key, reply};
use crate::MachineReply;
use crate::base::idempotency;
use crate::base::row::LoadError;
use crate::base::window::WindowValue;
use crate::command::items::{
    AnnounceEvent, EventCause, FoundItems, ItemEvent, ItemWrite, ItemsAnswer, ItemsCommand,
    ItemsDone, ItemsFull, ItemsOp, ListItems, ReadItems, StoredItem, WriteItems,
};

/// The most items that one read returns.
const READ_MAX: u32 = 1_000;
/// The approximate limit on the values of one listing. It always has at least one item.
const LIST_BYTES: usize = 1 << 20;

impl ItemsMachine {
    /// Applies a write, unless it is a retry. A node repeats a write whose reply was lost in a
    /// failover. Without the cache, that retry would conflict, and the node would redo the change.
    pub(super) fn write_once(&mut self, write: WriteItems) -> Option<ItemsAnswer> {
        let invocation = idempotency::key(&write.invocation);
        let parameters = ParameterDigest(write.parameters);
        if let Some(first) = invocation.and_then(|key| self.invocations.get(&key)) {
            return Some(if first.0 == 0 || first == parameters {
                ItemsAnswer::Done(ItemsDone {})
            } else {
                ItemsAnswer::Mismatch(ItemsDone {})
            });
        }
        let answer = self.write(write)?;
        if let (Some(key), ItemsAnswer::Done(_)) = (invocation, &answer) {
            self.invocations.record(key, self.clock.now(), &parameters);
        }
        Some(answer)
    }

    /// Returns `None` if a key is malformed or duplicated.
    fn write(&mut self, write: WriteItems) -> Option<ItemsAnswer> {
        let keys: Option<Vec<_>> = write.writes.iter().map(|write| key(&write.key)).collect();
        let mut keys = keys?;
        keys.sort_unstable();
        if keys.windows(2).any(|pair| pair[0] == pair[1]) {
            return None;
        }
        for write in &write.writes {
            let item = self.get(&key(&write.key)?);
            let has_other_version = item.map_or(0, |item| item.version) != write.version;
            if has_other_version && !planted(PlantedBug::VersionUnchecked) {
                return Some(conflict(item));
            }
        }
        if !self.has_room(&write) {
            return Some(ItemsAnswer::Full(ItemsFull {}));
        }
        for write in write.writes.into_iter().filter(|write| !write.stays) {
            self.write_one(write)?;
        }
        Some(ItemsAnswer::Done(ItemsDone {}))
    }

    /// Whether a write stays within its limits. A write that adds no items or bytes always does.
    fn has_room(&self, write: &WriteItems) -> bool {
        let (mut items, mut bytes) = (self.by_number.len() as u64, self.value_bytes);
        let (items_before, bytes_before) = (items, bytes);
        for write in write.writes.iter().filter(|write| !write.stays) {
            let before = key(&write.key).and_then(|key| self.get(&key));
            items = items + u64::from(write.value.is_some()) - u64::from(before.is_some());
            bytes += write.value.as_ref().map_or(0, |value| value.len() as u64);
            bytes -= before.map_or(0, |item| item.value.len() as u64);
        }
        (items <= items_before || items <= u64::from(write.items_max))
            && (bytes <= bytes_before || bytes <= write.bytes_max)
    }

    fn write_one(&mut self, write: ItemWrite) -> Option<()> {
        let existing = self.keys.get(&key(&write.key)?);
        match write.value {
            Some(value) => {
                self.replace(existing, write.key, Default::default(), value)?;
            }
            None => {
                if let Some(number) = existing {
                    self.remove(number);
                }
            }
        }
        Some(())
    }

    /// Returns `None` if the cause is missing or malformed.
    pub(super) fn announce(&mut self, announce: AnnounceEvent) -> Option<ItemsAnswer> {
        if self.events().len() >= EVENTS_MAX {
            return Some(ItemsAnswer::Full(ItemsFull {}));
        }
        let (is_new, answer) = match announce.cause? {
            EventCause::Put(put) => {
                let answer = self.put(put)?;
                (matches!(answer, ItemsAnswer::Written(_)), answer)
            }
            EventCause::Remove(remove) => {
                let exists = self.get(&key(&remove.key)?).is_some();
                (exists, self.apply_op(ItemsOp::Remove(remove))?)
            }
            EventCause::Outside(invocation) => {
                let invocation = idempotency::key(&invocation)?;
                let is_new = self.invocations.get(&invocation).is_none();
                if is_new {
                    self.invocations.record(invocation, self.clock.now(), &ParameterDigest(0));
                }
                (is_new, ItemsAnswer::Done(ItemsDone {}))
            }
        };
        if is_new {
            // A slice would keep the whole batch in memory.
            let body = Bytes::copy_from_slice(&announce.event.body);
            self.events.push(ItemEvent { kind: announce.event.kind, body });
            self.has_new_events = true;
        }
        Some(answer)
    }

    /// Answers a read-only command; `None` for any other.
    pub fn query(&self, command: &Bytes) -> Option<MachineReply> {
        let command = ItemsCommand::decode(command.clone()).ok()?;
        self.read_op(&command.op?).map(reply)
    }

    /// Returns `None` for a write or a malformed key.
    pub(super) fn read_op(&self, op: &ItemsOp) -> Option<ItemsAnswer> {
        let found = match op {
            ItemsOp::Read(read) => FoundItems { items: self.read(read)?, ..FoundItems::default() },
            ItemsOp::List(list) => self.list(list)?,
            _ => return None,
        };
        Some(ItemsAnswer::Found(found))
    }

    fn read(&self, read: &ReadItems) -> Option<Vec<StoredItem>> {
        if let Some(key) = optional_key(&read.key)? {
            return Some(self.get(&key).cloned().into_iter().collect());
        }
        let later = self.by_number.range(read.after.saturating_add(1)..);
        let later = later.take(read.max.min(READ_MAX) as usize);
        Some(later.map(|(_, item)| item.clone()).collect())
    }

    /// Scans all items, so callers use this only for groups of bounded size.
    fn list(&self, list: &ListItems) -> Option<FoundItems> {
        let (first, last) = (key(&list.first)?, key(&list.last)?);
        let in_range = self.by_number.values();
        let in_range =
            in_range.filter(|item| item.key[..] >= first[..] && item.key[..] <= last[..]);
        let mut in_range: Vec<&StoredItem> = in_range.collect();
        in_range.sort_unstable_by(|left, right| left.key.cmp(&right.key));
        let mut bytes = 0;
        let fitting = in_range.iter().take(list.max.min(READ_MAX) as usize);
        let fitting = fitting.take_while(|item| {
            let fits = bytes < LIST_BYTES;
            bytes += item.value.len();
            fits
        });
        let items: Vec<StoredItem> = fitting.map(|item| (*item).clone()).collect();
        Some(FoundItems {
            more: items.len() < in_range.len(),
            items,
            count: self.by_number.len() as u64,
            bytes: self.value_bytes,
        })
    }
}

/// The cached reply to a write: the digest of its parameters, or 0 if that is unknown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct ParameterDigest(u64);

impl WindowValue for ParameterDigest {
    fn write(&self, bytes: &mut Vec<u8>) {
        if self.0 != 0 {
            bytes.extend_from_slice(&self.0.to_le_bytes());
        }
    }

    fn read(bytes: &[u8]) -> Result<ParameterDigest, LoadError> {
        if bytes.is_empty() {
            return Ok(ParameterDigest(0));
        }
        let digest = bytes.try_into().map(u64::from_le_bytes).ok();
        let damaged = || LoadError::Damaged("a cached write has no valid digest".into());
        digest.filter(|digest| *digest != 0).map(ParameterDigest).ok_or_else(damaged)
    }
}
