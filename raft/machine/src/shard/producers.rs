//! Deduplicates the calls of [idempotent producers](crate::command::producer) in one shard.
//!
//! Cached replies cover an SDK's retries for a few minutes only. A producer numbers its calls
//! instead, and the shard stores the last call of each. So a much later retry still adds no
//! duplicate.
//!
//! After a split or merge, a new shard inherits nothing from its ancestors. It rejects a call that
//! they may have seen, until the node has queried them. Once it has stored a producer's record,
//! later calls cannot be in an ancestor, because they began after all ancestors had closed.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;

use super::Shard;
use super::records::{self, RecordDataKind};
use crate::base::row::{Delta, LoadError, StateRow};
use crate::command::producer::{PRODUCERS_MAX, ProduceAttempt, ProduceRecords, ProducedCall};
use crate::command::shard::{PutRecords, RecordEntry, ShardAnswer, ShardRejection};
use crate::tables;

/// A full table keeps a producer for this long after its last record. This equals the shortest
/// retention, for which a closed shard is kept.
const IDLE_KEPT: Millis = Millis(24 * 60 * 60 * 1000);
/// The most records in a call.
const RECORDS_MAX: u32 = 500;
/// The approximate memory of a producer.
const PRODUCER_BYTES: u64 = 256;

type ProducerKey = [u8; 16];

/// The last call of each producer that has written to this shard.
#[derive(Default)]
pub(super) struct ProducerTable {
    last_calls: BTreeMap<ProducerKey, ProducedCall>,
    touched: BTreeSet<ProducerKey>,
}

impl Shard {
    /// Returns `None` for an invalid command.
    pub(super) fn produce(&mut self, now: Millis, command: ProduceRecords) -> Option<ShardAnswer> {
        let id = ProducerKey::try_from(&command.producer[..]).ok()?;
        let is_valid = |entry: &RecordEntry| {
            entry.number < RECORDS_MAX && entry.partition_key.len() <= records::KEY_BYTES_MAX
        };
        let entries = &command.entries;
        if !entries.iter().all(is_valid) || !entries.is_sorted_by(|a, b| a.number < b.number) {
            return None;
        }
        Some(match self.put_new(now, id, command) {
            Ok(call) => ShardAnswer::Produced(call),
            Err(rejection) => ShardAnswer::Rejected(rejection.into()),
        })
    }

    fn put_new(
        &mut self,
        now: Millis,
        id: ProducerKey,
        command: ProduceRecords,
    ) -> Result<ProducedCall, ShardRejection> {
        let ProduceRecords { sequence, digest, mut entries, .. } = command;
        let last = self.producers.last_calls.get(&id);
        let mut call = match last.filter(|last| last.sequence >= sequence) {
            Some(last) if last.sequence > sequence => return Err(ShardRejection::SequencePassed),
            Some(last) if last.digest != digest => return Err(ShardRejection::SequenceReused),
            Some(last) => last.clone(),
            None => ProducedCall { sequence, digest, ..ProducedCall::default() },
        };
        entries.retain(|entry| !call.contains(entry.number));
        if entries.is_empty() {
            return Ok(call);
        }
        if self.is_closed {
            return Err(ShardRejection::Closed);
        }
        if command.has_unasked_ancestors && last.is_none_or(|last| last.sequence == sequence) {
            return Err(ShardRejection::AncestorsUnasked);
        }
        if last.is_none() {
            self.producers.make_room(now)?;
        }
        let data =
            if command.are_envelopes { RecordDataKind::Envelopes } else { RecordDataKind::Plain };
        // A small record must not overtake a throttled one.
        let mut throughput = self.throughput.at(now, &self.settings);
        let sizes = entries.iter().map(|entry| records::plain_size(entry, data));
        let admitted = sizes.take_while(|size| throughput.admit(*size, &self.settings)).count();
        if admitted > 0 {
            entries.truncate(admitted);
            let placed = self.put(now, &PutRecords { entries }, data);
            call.attempts.push(ProduceAttempt::from(&placed));
            self.producers.last_calls.insert(id, call.clone());
            self.producers.touched.insert(id);
            call.has_grown = true;
        }
        Ok(call)
    }
}

impl ProducerTable {
    /// Forgets the producer that has been idle longest, if the table is full.
    fn make_room(&mut self, now: Millis) -> Result<(), ShardRejection> {
        if self.last_calls.len() < PRODUCERS_MAX {
            return Ok(());
        }
        let written = |call: &ProducedCall| call.attempts.last().map_or(0, |last| last.arrived_ms);
        let oldest = self.last_calls.iter().map(|(id, call)| (written(call), *id)).min();
        let idle = oldest.filter(|(written, _)| Millis(*written).after(IDLE_KEPT) <= now);
        let (_, id) = idle.ok_or(ShardRejection::TooManyProducers)?;
        self.last_calls.remove(&id);
        self.touched.insert(id);
        Ok(())
    }

    pub(super) fn memory_bytes(&self) -> u64 {
        self.last_calls.len() as u64 * PRODUCER_BYTES
    }

    pub(super) fn rows(&self, rows: &mut Vec<StateRow>) {
        rows.extend(self.last_calls.iter().map(|(id, call)| StateRow::encoded(key(id), call)));
    }

    pub(super) fn take_delta(&mut self, delta: &mut Delta) {
        for id in std::mem::take(&mut self.touched) {
            match self.last_calls.get(&id) {
                Some(call) => delta.puts.push(StateRow::encoded(key(&id), call)),
                None => delta.deletes.push(key(&id)),
            }
        }
    }

    pub(super) fn load(&mut self, key: &[u8], value: Bytes) -> Result<(), LoadError> {
        let id = ProducerKey::try_from(&key[1..])
            .map_err(|_| LoadError::Damaged("a producer's id has the wrong length".to_owned()))?;
        let call = ProducedCall::decode(value)
            .map_err(|error| LoadError::undecodable(tables::PRODUCERS, error))?;
        self.last_calls.insert(id, call);
        Ok(())
    }
}

fn key(id: &ProducerKey) -> Bytes {
    [&[tables::PRODUCERS][..], id].concat().into()
}
