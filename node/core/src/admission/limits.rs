//! Computes the limits that an account has over all regions.
//!
//! An account's own limit in the catalog comes first, then the operator's default from a flag.
//! Otherwise the limit follows from the nodes' memory and disk, so that it suits any size of
//! cluster. `accounts.rs` enforces the limits.

use raft::command::catalog::{AccountLimit, CLUSTER_ACCOUNT};
use raft::group::OPEN_BYTES;
use raft::machine::catalog::Catalog;

/// The default limits that the operator has set, in the order of [`AccountLimit::ALL`].
pub type DefaultLimits = [Option<u64>; 4];

/// By default, an account may take a node's memory or disk, divided by one of these numbers.
const CATALOG_DIVISOR: u64 = 16;
const REPLICA_DIVISOR: u64 = 8;
/// The divisor for the open replicas of the cluster's own account. Replicas that open and close
/// take more memory than is counted for them, so the watermarks alone do not protect a small node.
const OWN_REPLICA_DIVISOR: u64 = 4;
const DISK_DIVISOR: u64 = 2;
const CALLS_PER_SECOND: u64 = 50_000;

/// The sizes from which the defaults follow. An unknown size gives no limit.
#[derive(Clone, Copy, Default)]
pub(super) struct NodeCapacity {
    pub(super) configured: DefaultLimits,
    /// The memory that the smallest node has for data.
    pub(super) memory_bytes: Option<u64>,
    pub(super) disk_bytes: Option<u64>,
}

impl NodeCapacity {
    /// The limit of accounts that have none of their own.
    pub(super) fn default_of(&self, limit: AccountLimit) -> Option<u64> {
        self.configured[limit as usize].or(match limit {
            AccountLimit::CatalogBytes => self.memory_bytes.map(|all| all / CATALOG_DIVISOR),
            AccountLimit::OpenReplicas => {
                self.memory_bytes.map(|all| all / REPLICA_DIVISOR / OPEN_BYTES)
            }
            AccountLimit::StoredBytes => self.disk_bytes.map(|all| all / DISK_DIVISOR),
            AccountLimit::CallsPerSecond => Some(CALLS_PER_SECOND),
        })
    }

    /// An account's limit. By default, the cluster's own account has one only for open replicas.
    pub(super) fn limit_of(
        &self,
        catalog: &Catalog,
        account: &str,
        limit: AccountLimit,
    ) -> Option<u64> {
        catalog.account_limit(account, limit).or_else(|| match (account, limit) {
            (CLUSTER_ACCOUNT, AccountLimit::OpenReplicas) => {
                self.memory_bytes.map(|all| all / OWN_REPLICA_DIVISOR / OPEN_BYTES)
            }
            (CLUSTER_ACCOUNT, _) => None,
            _ => self.default_of(limit),
        })
    }
}
