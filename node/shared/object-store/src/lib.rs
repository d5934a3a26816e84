//! The object store behind S3, and the cluster's own objects in it: tiered blocks and backups.
//!
//! This crate checks no permissions and raises no events. Services reach users' buckets through S3.

mod config;
mod metrics;
mod prefix;
mod store;
mod tier;

pub use config::{PrefixConfig, StoreConfig, TierConfig};
pub use metrics::METRICS;
pub use prefix::PrefixClient;
pub use store::{DirectoryStore, ObjectInfo, ObjectStore, RemoteConfig, StoreRequest};
pub use store::{
    etag, found, has_bucket, no_store, nonsense, request_document, stat, version, versioning,
};
pub use tier::{TieredStorage, is_whole_object};
