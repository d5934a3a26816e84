//! Machines and their rows: histories from a recipe, and what a machine owes to its rows.

use std::collections::BTreeMap;

use bytes::Bytes;
use raft::command::CommandBatch;
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::command::shard::ReadRecords;
use raft::machine::MachineReply;
use raft::machine::{Delta, FromFiles, Machine, MachineKind};

use crate::recipe::Recipe;
use crate::{catalog, events, items, queue, series, shard, topic, video};

/// Rows by key, as a store holds them.
pub type StoredRows = BTreeMap<Bytes, Bytes>;

/// The next commands of a history.
pub struct BatchGenerator {
    kind: MachineKind,
    now: u64,
    first_ms: Option<u64>,
}

impl BatchGenerator {
    /// A history of a machine of this kind.
    pub fn new(kind: MachineKind) -> BatchGenerator {
        BatchGenerator { kind, now: 1_000_000, first_ms: None }
    }

    /// The next batch for this machine.
    pub fn next(&mut self, machine: &Machine, recipe: &mut Recipe) -> CommandBatch {
        self.now = match recipe.byte() {
            250.. => recipe.number(),
            240..250 => self.now.saturating_sub(3_000),
            _ => self.now.saturating_add(queue::span(recipe)),
        };
        let is_first = self.first_ms.is_none();
        let first_ms = *self.first_ms.get_or_insert(self.now);
        let subscriptions = topic::ids(machine);
        let command = |recipe: &mut Recipe| match self.kind {
            MachineKind::Catalog => catalog::command(recipe),
            MachineKind::Queue => queue::command(recipe),
            MachineKind::Events => events::command(recipe),
            MachineKind::Items => items::command(recipe),
            MachineKind::Series => series::command(recipe, self.now / 1_000),
            MachineKind::Shard => shard::command(recipe),
            MachineKind::Topic => topic::command(recipe, &subscriptions),
            MachineKind::Video => video::command(recipe, first_ms.min(1 << 48) * 1_000),
        };
        let mut commands: Vec<Bytes> = (0..=recipe.below(4)).map(|_| command(recipe)).collect();
        if is_first && self.kind == MachineKind::Catalog {
            commands.insert(0, catalog::first_node());
        }
        CommandBatch { now_ms: self.now, seed: 42, commands }
    }
}

/// All rows of a machine, which are in order and each there once.
pub fn of(machine: &Machine) -> StoredRows {
    let rows = machine.rows();
    assert!(rows.is_sorted_by(|left, right| left.key < right.key));
    rows.into_iter().map(|row| (row.key, row.value.encode())).collect()
}

/// Puts a delta on top of what is stored.
pub fn store(stored: &mut StoredRows, delta: Delta) {
    if delta.clear {
        stored.clear();
    }
    for key in &delta.deletes {
        stored.remove(key);
    }
    stored.extend(delta.puts.into_iter().map(|row| (row.key, row.value.encode())));
}

/// Replies as they can be compared.
pub fn debug_texts(replies: Vec<MachineReply>) -> Vec<String> {
    replies.iter().map(|reply| format!("{reply:?}")).collect()
}

/// What a leader asks a machine between two batches: it must have an answer.
pub fn run_queries(machine: &Machine, now: u64) {
    let now = raft::types::Millis(now);
    if let Some(queue) = machine.as_queue() {
        let counts = queue.counts(now);
        assert!(queue.visible_count(now) <= counts.visible);
        assert_eq!(queue.stats(now, usize::MAX).counts, counts);
        let _ = queue.stats(now, 1);
        let _ = (queue.next_change(now), queue.oldest_sent(), queue.approximate_bytes());
        let _ = (queue.move_progress(1), queue.movable(10).read());
    }
    if let Some(topic) = machine.as_topic() {
        let numbers: Vec<u64> = topic.subscriptions().map(|found| found.number).collect();
        for (subscription, done) in topic.behind() {
            assert!(numbers.contains(subscription), "nobody is behind");
            let _ = topic.messages_after(*done, 10, 1_000).read();
        }
        let _ = topic.messages_after(topic.done(), 10, 1_000).read();
        let _ = (topic.has_new(), topic.has_expired(now), topic.round());
        let _ = machine.parked_messages(now);
    }
    if let Some(shard) = machine.as_shard() {
        let everything =
            ReadRecords { records_max: u32::MAX, bytes_max: u64::MAX, ..ReadRecords::default() };
        let span = shard.span(now);
        if let Ok(found) = shard.read(&everything, now).read() {
            let indexes = found.records.iter().map(|record| record.index);
            assert!(indexes.eq(span.end - found.records.len() as u64..span.end));
            assert_eq!((found.next, found.next_arrived_ms), (span.end, 0));
        }
        let _ = (shard.has_expired(now), shard.is_throttled(now));
        let _ = machine.parked_messages(now);
    }
    if let Some(catalog) = machine.as_catalog() {
        for task in catalog.active_move_tasks() {
            let _ = (task.moved(), task.to_move());
        }
        for queue in catalog.all(ResourceType::Queue) {
            let key = queue.key.clone().unwrap_or_default();
            let _ = catalog.dead_letter_sources(&key, Some("a")).count();
            let named = ResourceKey { name: "o".to_owned(), ..key };
            let _ = catalog.resources(&named, Some("orders")).count();
        }
    }
}
