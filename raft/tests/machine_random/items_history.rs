//! Generates random commands for the items machine, a key-value store with versioned writes.
//!
//! There are only 30 keys, so writes often conflict. The generator learns versions from the
//! replies, so that conditional writes can also succeed. `rows.rs` and `parts.rs` use these
//! commands to check that checkpoints and snapshots lose nothing.

use bytes::Bytes;
use raft::command::CommandBatch;
use raft::command::items::{
    AnnounceEvent, EventCause, ItemEvent, ItemWrite, ItemsAnswer, ItemsCommand, ItemsOp,
    ItemsReply, PutItem, ReadItems, RemoveItem, StoredItem, WriteItems,
};
use raft::machine::MachineReply;

use crate::common::random::SplitMix64;

/// A generator of batches, which adapts to the machine's replies.
pub(crate) struct ItemsCommandGenerator {
    random: SplitMix64,
    now: u64,
    last: Option<StoredItem>,
}

impl ItemsCommandGenerator {
    pub(crate) fn new(seed: u64) -> ItemsCommandGenerator {
        ItemsCommandGenerator { random: SplitMix64(seed), now: 1_000, last: None }
    }

    pub(crate) fn next_batch(&mut self) -> CommandBatch {
        self.now += self.random.below(20_000);
        let commands = (0..1 + self.random.below(5)).map(|_| ItemsCommand::encoded(self.op()));
        let commands: Vec<Bytes> = commands.collect();
        CommandBatch { now_ms: self.now, seed: self.random.bits(), commands }
    }

    pub(crate) fn learn(&mut self, reply: &MachineReply) {
        match reply.message::<ItemsReply>().and_then(|reply| reply.answer.as_ref()) {
            Some(ItemsAnswer::Written(item)) => self.last = Some(item.clone()),
            Some(ItemsAnswer::Conflict(conflict)) => self.last = conflict.item.clone(),
            _ => {}
        }
    }

    fn op(&mut self) -> ItemsOp {
        match self.random.below(15) {
            12 => ItemsOp::Announced(self.random.below(20)),
            13 | 14 => {
                let (key, event) = (self.name(), ItemEvent { kind: 1, body: self.name() });
                let cause = match self.random.below(3) {
                    0 => EventCause::Put(self.put(key, 0)),
                    1 => EventCause::Remove(RemoveItem { key }),
                    _ => EventCause::Outside(key),
                };
                ItemsOp::Announce(AnnounceEvent { event, cause: Some(cause) })
            }
            0..2 => ItemsOp::Remove(RemoveItem { key: self.name() }),
            2 => ItemsOp::Read(ReadItems {
                after: self.random.below(50),
                max: 5,
                ..ReadItems::default()
            }),
            3..6 => {
                let before = self.last.clone().unwrap_or_default();
                ItemsOp::Put(self.put(before.key, before.version))
            }
            6..8 => ItemsOp::Write(WriteItems {
                writes: vec![ItemWrite {
                    key: self.name(),
                    value: self.random.chance(50).then(|| self.name()),
                    ..ItemWrite::default()
                }],
                items_max: u32::MAX,
                bytes_max: u64::MAX,
                invocation: self.name(),
                parameters: u64::from(self.random.chance(50)) + u64::from(self.random.chance(50)),
            }),
            _ => {
                let key = self.name();
                ItemsOp::Put(self.put(key, 0))
            }
        }
    }

    fn put(&mut self, key: Bytes, version: u64) -> PutItem {
        PutItem {
            key,
            alias: if self.random.chance(50) { self.name() } else { Bytes::new() },
            value: vec![b'v'; self.random.below(60) as usize].into(),
            version,
        }
    }

    fn name(&mut self) -> Bytes {
        vec![self.random.below(30) as u8; 16].into()
    }
}
