//! Limits the catalog's memory, in total and for each account.
//!
//! Every node holds the whole catalog, so a catalog that is too large would keep all nodes from
//! starting. The limits arrive in each command, and memory is estimated from the records. So all
//! replicas reject the same commands.

use std::collections::BTreeMap;

use prost::Message;

use super::{CatalogResources, predict_record};
use crate::catalog::rejection;
use crate::command::catalog::{
    AccountLimit, CLUSTER_ACCOUNT, CatalogOp, CatalogRejection, CatalogRoom, RejectionReason,
    ResourceKey, ResourceRecord, ResourceType,
};

/// Estimated memory of a record beside its contents: the struct, its keys and its maps' nodes.
const RECORD_OVERHEAD_BYTES: u64 = 2_048;
/// Estimated overhead of each attribute, tag, shard and consumer.
const PART_OVERHEAD_BYTES: u64 = 100;
/// A node holds a record in the catalog, and again in the view that requests use.
const COPIES: u64 = 2;
/// Estimated memory of a group: its record, and its entries in placement and among parked groups.
const GROUP_BYTES: u64 = 2_048;
/// Estimated memory of a recently deleted name.
const DELETED_NAME_BYTES: u64 = 768;

impl CatalogResources {
    /// The memory of all records.
    pub(in crate::catalog) fn memory_bytes(&self) -> u64 {
        self.totals.memory_bytes + self.deleted_names.len() * DELETED_NAME_BYTES
    }

    /// The memory of an account's records.
    pub(in crate::catalog) fn account_bytes(&self, account: &str) -> u64 {
        let records = self.totals.by_account.get(account).copied().unwrap_or(0);
        records + self.deleted_names.len_of(account) * DELETED_NAME_BYTES
    }

    /// The limit that an operator has set for an account.
    pub(in crate::catalog) fn account_limit(&self, id: &str, limit: AccountLimit) -> Option<u64> {
        let record = self.records.get(&ResourceKey::new(ResourceType::Account, "", "", id))?;
        record.attributes.get(limit.name())?.parse().ok()
    }

    /// Rejects an operation that would grow the catalog beyond `room`.
    pub(in crate::catalog) fn check_room(
        &self,
        op: &CatalogOp,
        room: CatalogRoom,
    ) -> Result<(), CatalogRejection> {
        for (account, more) in self.growth(op) {
            // The cluster's own records are few, and others depend on them.
            let Some(more) = u64::try_from(more).ok().filter(|n| *n > 0 && !account.is_empty())
            else {
                continue;
            };
            let default = room.account_bytes.filter(|_| account != CLUSTER_ACCOUNT);
            let limit = self.account_limit(&account, AccountLimit::CatalogBytes).or(default);
            if limit.is_some_and(|limit| self.account_bytes(&account) + more > limit) {
                return Err(rejection(RejectionReason::AccountFull, account));
            }
            if room.total_bytes.is_some_and(|limit| self.memory_bytes() + more > limit) {
                return Err(rejection(RejectionReason::CatalogFull, account));
            }
        }
        Ok(())
    }

    /// The bytes that an operation would add to each account.
    fn growth(&self, op: &CatalogOp) -> BTreeMap<String, i64> {
        let mut growth = BTreeMap::new();
        let mut count = |record: &ResourceRecord, sign: i64| {
            let bytes = sign * memory_bytes(record).cast_signed();
            *growth.entry(record.owner().to_owned()).or_default() += bytes;
        };
        if let CatalogOp::Transaction(transaction) = op {
            let replaced = transaction.written().flatten().filter_map(|key| self.records.get(key));
            replaced.for_each(|record| count(record, -1));
            transaction.puts.iter().for_each(|record| count(record, 1));
        } else {
            let before = op.resource().and_then(|key| self.records.get(key));
            if let Some(after) = predict_record(before, op) {
                before.inspect(|record| count(record, -1));
                count(&after, 1);
            }
        }
        growth
    }
}

/// A record's memory on a node, with that of its groups while they are parked.
pub(super) fn memory_bytes(record: &ResourceRecord) -> u64 {
    let (shards, consumers) =
        record.stream.as_ref().map_or((0, 0), |it| (it.shards.len(), it.consumers.len()));
    let parts = (record.attributes.len() + record.tags.len() + shards + consumers) as u64;
    let contents = record.encoded_len() as u64 + parts * PART_OVERHEAD_BYTES;
    let groups = record.partitions.len().max(shards) as u64;
    RECORD_OVERHEAD_BYTES + COPIES * contents + groups * GROUP_BYTES
}
