//! Limits the size of each catalog record, and enforces each account's quotas.
//!
//! Every operation passes [`CatalogResources::admit`] before it changes anything. That predicts the
//! record after the operation, so no single operation needs its own check. Only growth is rejected:
//! a record above a limit can still shrink or be deleted.

use std::collections::{BTreeMap, BTreeSet};

use prost::Message;

use super::CatalogResources;
use super::lifecycle::MAX_PARTITIONS;
use super::update::change;
use crate::catalog::rejection;
use crate::command::catalog::{
    CatalogOp, CatalogRejection, QuotaExceeded, QuotaKind, RECORD_BYTES_MAX, RejectionReason,
    ResourceKey, ResourceRecord,
};

mod memory;

use memory::memory_bytes;

/// Sums over all records. They are derived from the records, and have no rows.
#[derive(Default)]
pub(in crate::catalog) struct UsageTotals {
    /// By account, region and quota. No entry is zero.
    used: BTreeMap<(String, String, QuotaKind), u64>,
    memory_bytes: u64,
    /// The memory of each account's records. No entry is zero.
    pub(in crate::catalog) by_account: BTreeMap<String, u64>,
}

impl UsageTotals {
    /// The usage of a quota in the account and region of `key`.
    pub(in crate::catalog) fn used(&self, key: &ResourceKey, quota: QuotaKind) -> u64 {
        self.used.get(&usage_key(key, quota)).copied().unwrap_or(0)
    }

    fn update(&mut self, key: &ResourceKey, record: &ResourceRecord, by: fn(u64, u64) -> u64) {
        let (bytes, owner) = (memory_bytes(record), record.owner());
        self.memory_bytes = by(self.memory_bytes, bytes);
        match by(self.by_account.get(owner).copied().unwrap_or(0), bytes) {
            0 => self.by_account.remove(owner),
            bytes => self.by_account.insert(owner.to_owned(), bytes),
        };
        let key = &ResourceKey { account: owner.to_owned(), ..key.clone() };
        for (quota, amount) in record.usage() {
            match by(self.used(key, quota), amount) {
                0 => self.used.remove(&usage_key(key, quota)),
                used => self.used.insert(usage_key(key, quota), used),
            };
        }
    }
}

impl CatalogResources {
    /// Rejects an operation that would grow a record beyond its bound, or exceed a quota.
    pub(in crate::catalog) fn admit(&self, op: &CatalogOp) -> Result<(), CatalogRejection> {
        let Some(key) = op.resource() else {
            return Ok(());
        };
        let before = self.records.get(key);
        let Some(after) = predict_record(before, op) else {
            return Ok(());
        };
        if bounded_bytes(&after) > RECORD_BYTES_MAX.max(before.map_or(0, bounded_bytes)) {
            return Err(rejection(RejectionReason::RecordTooLarge, &key.name));
        }
        let had = before.map(ResourceRecord::usage).unwrap_or_default();
        let key = &ResourceKey { account: after.owner().to_owned(), ..key.clone() };
        for (quota, amount) in after.usage() {
            let more = amount.saturating_sub(had.get(&quota).copied().unwrap_or(0));
            let used = self.totals.used(key, quota);
            if let Some(limit) = op.limit(quota).filter(|limit| more > 0 && used + more > *limit) {
                return Err(CatalogRejection {
                    exceeded: Some(QuotaExceeded { quota: quota.into(), limit, used, more }),
                    ..rejection(RejectionReason::OverQuota, &key.name)
                });
            }
        }
        Ok(())
    }

    /// The keys of the records that an operation can change.
    pub(in crate::catalog) fn touched_by(&mut self, op: &CatalogOp) -> Vec<ResourceKey> {
        if let CatalogOp::Transaction(transaction) = op {
            let distinct = BTreeSet::from_iter(transaction.written().flatten());
            return distinct.into_iter().cloned().collect();
        }
        let companion = op.resource().and_then(|key| self.with_rules(key).1.dependent(key));
        op.resource().cloned().into_iter().chain(companion).collect()
    }

    /// Adds the records of these keys to the totals, or subtracts them.
    pub(in crate::catalog) fn update_totals(
        &mut self,
        keys: &[ResourceKey],
        by: fn(u64, u64) -> u64,
    ) {
        for (key, record) in keys.iter().filter_map(|key| self.records.get_key_value(key)) {
            self.totals.update(key, record, by);
        }
    }
}

/// Predicts the record after an operation. Returns `None` if the operation cannot grow it, or fails
/// for another reason, which takes precedence.
fn predict_record(before: Option<&ResourceRecord>, op: &CatalogOp) -> Option<ResourceRecord> {
    match op {
        CatalogOp::CreateResource(create) => before.is_none().then(|| ResourceRecord {
            key: create.key.clone(),
            attributes: create.complete.clone(),
            tags: create.tags.clone(),
            stream: create.stream.clone(),
            partitions: vec![0; create.partitions.min(MAX_PARTITIONS) as usize],
            ..ResourceRecord::default()
        }),
        CatalogOp::SetAttributes(set) => {
            let mut after = before.filter(|r| [0, r.version].contains(&set.version))?.clone();
            change(&mut after.attributes, set.changes.clone());
            Some(after)
        }
        CatalogOp::TagResource(tag) => {
            let mut after = before?.clone();
            after.tags.extend(tag.tags.clone());
            Some(after)
        }
        CatalogOp::SetStream(set) => {
            let mut after = before.filter(|record| record.version == set.version)?.clone();
            change(&mut after.attributes, set.changes.clone());
            after.stream = set.content(&after).or(after.stream);
            Some(after)
        }
        // A transaction checks the sizes of its records itself.
        CatalogOp::Transaction(_) => None,
        CatalogOp::AddPartitions(add) => {
            let mut after = before?.clone();
            after.partitions.resize(add.wanted.min(MAX_PARTITIONS) as usize, 0);
            Some(after)
        }
        CatalogOp::AddPermission(add) => {
            // The statement has about the size of the command.
            let mut after = before?.clone();
            after.attributes.insert(String::new(), " ".repeat(add.encoded_len()));
            Some(after)
        }
        CatalogOp::DeleteResource(_)
        | CatalogOp::EndShard(_)
        | CatalogOp::UntagResource(_)
        | CatalogOp::RemovePermission(_)
        | CatalogOp::StartMoveTask(_)
        | CatalogOp::CancelMoveTask(_)
        | CatalogOp::ReportMoveTask(_)
        | CatalogOp::RegisterNode(_)
        | CatalogOp::MoveGroup(_)
        | CatalogOp::Restore(_)
        | CatalogOp::SettleGroup(_)
        | CatalogOp::DrainNode(_)
        | CatalogOp::RemoveNode(_)
        | CatalogOp::AdmitNode(_)
        | CatalogOp::RaiseLevel(_)
        | CatalogOp::RecoverGroup(_)
        | CatalogOp::CloseReplicas(_)
        | CatalogOp::EnterEpoch(_) => None,
    }
}

/// The approximate encoded size, without shards and partitions. Those are limited by their number,
/// and a large record must not keep a shard from closing.
pub(super) fn bounded_bytes(record: &ResourceRecord) -> usize {
    let maps = record.attributes.iter().chain(&record.tags);
    let maps = maps.map(|(name, value)| name.len() + value.len() + 4);
    let consumers = record.stream.iter().flat_map(|stream| &stream.consumers);
    let others = consumers.map(Message::encoded_len);
    maps.chain(others).chain(record.key.as_ref().map(Message::encoded_len)).sum()
}

fn usage_key(key: &ResourceKey, quota: QuotaKind) -> (String, String, QuotaKind) {
    (key.account.clone(), key.region.clone(), quota)
}

#[cfg(test)]
mod tests;
