//! The limits of an account over all regions, and the bounds on the catalog's size.

use super::{ResourceRecord, ResourceType};

/// The account whose root user administers the cluster.
pub const CLUSTER_ACCOUNT: &str = "000000000000";

/// The kinds of limits.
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

    /// Its name for operators. An account's record has its own limit under this attribute.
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
    /// The account whose limit it counts towards. Buckets and access keys have one namespace for
    /// all accounts. The cluster's own records have an empty account.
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
