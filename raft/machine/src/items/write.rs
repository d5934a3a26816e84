//! WriteItems: writes several items, all of them or none.

use bytes::Bytes;
use raft_types::planted::{Bug, planted};

use super::{Items, conflict, key};
use crate::base::idempotency;
use crate::base::row::LoadError;
use crate::base::window::Remember;
use crate::command::items::{Done, Full, ItemWrite, ItemsAnswer, WriteItems};
use crate::level::Level;

impl Items {
    /// Writes unless that was done before. A node repeats a write whose reply a failover has lost.
    /// After a conflict it would read the items again, and change them a second time.
    pub(super) fn write_once(&mut self, write: WriteItems) -> Option<ItemsAnswer> {
        let invocation = idempotency::key(&write.invocation);
        let parameters = Parameters(if self.level >= Level::NINE {
            write.parameters
        } else {
            0
        });
        if let Some(first) = invocation.and_then(|key| self.invocations.get(&key)) {
            return Some(match first.0 == 0 || *first == parameters {
                true => ItemsAnswer::Done(Done {}),
                false => ItemsAnswer::Mismatch(Done {}),
            });
        }
        let answer = self.write(write)?;
        if let (Some(key), ItemsAnswer::Done(_)) = (invocation, &answer) {
            self.invocations.record(key, self.clock.now(), parameters);
        }
        Some(answer)
    }

    /// Nothing if a key is none, or is there twice.
    fn write(&mut self, write: WriteItems) -> Option<ItemsAnswer> {
        let keys: Option<Vec<_>> = write.writes.iter().map(|write| key(&write.key)).collect();
        let mut keys = keys?;
        keys.sort_unstable();
        if keys.windows(2).any(|pair| pair[0] == pair[1]) {
            return None;
        }
        for write in &write.writes {
            let item = self.get(&key(&write.key)?);
            let is_another = item.map_or(0, |item| item.version) != write.version;
            if is_another && !planted(Bug::VersionUnchecked) {
                return Some(conflict(item));
            }
        }
        if !self.has_room(&write) {
            return Some(ItemsAnswer::Full(Full {}));
        }
        for write in write.writes.into_iter().filter(|write| !write.stays) {
            self.write_one(write)?;
        }
        Some(ItemsAnswer::Done(Done {}))
    }

    /// Who removes something, or makes it smaller, needs no room.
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
        let own = self.keys.get(&key(&write.key)?);
        match write.value {
            Some(value) => {
                self.replace(own, write.key, Default::default(), value)?;
            }
            None => {
                if let Some(number) = own {
                    self.take(number);
                }
            }
        }
        Some(())
    }
}

/// The digest of a remembered write's parameters; 0 if it is unknown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Parameters(u64);

impl Remember for Parameters {
    fn to_bytes(&self) -> Bytes {
        match self.0 {
            0 => Bytes::new(),
            digest => Bytes::copy_from_slice(&digest.to_le_bytes()),
        }
    }

    fn from_bytes(bytes: &Bytes) -> Result<Parameters, LoadError> {
        if bytes.is_empty() {
            return Ok(Parameters(0));
        }
        let digest = bytes[..].try_into().map(u64::from_le_bytes).ok();
        let damaged = || LoadError::Damaged("a remembered write has no valid digest".into());
        digest
            .filter(|digest| *digest != 0)
            .map(Parameters)
            .ok_or_else(damaged)
    }

    fn heap_bytes(&self) -> u64 {
        0
    }
}
