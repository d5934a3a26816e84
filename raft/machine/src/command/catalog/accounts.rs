//! The limits that keep one account from exhausting a shared cluster.
//!
//! Unlike AWS's quotas (`quotas.rs`), they apply over all regions and measure the nodes' resources.
//! An operator can set each limit for an account. The catalog enforces the one on its own memory,
//! and the nodes enforce the others.

use super::{ResourceRecord, ResourceType};

/// The account whose root user administers the cluster.
pub const CLUSTER_ACCOUNT: &str = "000000000000";

/// A limit that an operator can set for an account.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AccountLimit {
    /// The memory of the account's records in the catalog, which every node holds.
    CatalogBytes,
    /// Replicas that are not parked, on each node.
    OpenReplicas,
    /// Bytes of messages, records and items, on each node.
    StoredBytes,
    /// Calls to all nodes together.
    CallsPerSecond,
}

impl AccountLimit {
    /// All kinds, in the order of their declaration.
    pub const ALL: [AccountLimit; 4] =
        [Self::CatalogBytes, Self::OpenReplicas, Self::StoredBytes, Self::CallsPerSecond];

    /// The name that operators use. An account's record stores the limit under this attribute.
    pub fn name(self) -> &'static str {
        match self {
            Self::CatalogBytes => "catalog-bytes",
            Self::OpenReplicas => "open-replicas",
            Self::StoredBytes => "stored-bytes",
            Self::CallsPerSecond => "calls-per-second",
        }
    }
}

/// The sizes up to which a command may grow the catalog, in bytes of memory.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct CatalogRoom {
    /// For all accounts together.
    #[prost(uint64, optional, tag = "1")]
    pub total_bytes: Option<u64>,
    /// For an account that has no limit of its own, and is not the cluster's.
    #[prost(uint64, optional, tag = "2")]
    pub account_bytes: Option<u64>,
}

impl ResourceRecord {
    /// The account that this record counts towards. Buckets and access keys share one namespace, so
    /// an attribute names their account. The cluster's own records have an empty account.
    pub(crate) fn owner(&self) -> &str {
        let Some(key) = &self.key else {
            return "";
        };
        let named = match key.resource_type() {
            ResourceType::Bucket => self.attributes.get("Owner"),
            ResourceType::AccessKey => self.attributes.get("Account"),
            ResourceType::Signer | ResourceType::TokenKey => return "",
            _ => None,
        };
        named.unwrap_or(&key.account)
    }
}
