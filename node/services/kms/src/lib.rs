//! AWS KMS with symmetric keys. The README has the map and the invariants.

use std::sync::Arc;

use api_wire::arn::Arn;
use api_wire::error::{self, ApiError};
use node_core::access::PolicyTarget;
use node_core::service::{Backend, Service};
use node_core::workers::Workers;
use raft::command::catalog::{QuotaExceeded, QuotaKind, ResourceKey};

mod cipher;
mod data_keys;
mod grant;
mod key;
mod ops;
mod permission;
mod schedule;
mod store;

use store::KeyStore;

/// The service.
pub struct KmsService {
    store: KeyStore,
}

impl KmsService {
    /// Creates the service, and offers its data keys to the node's other services.
    pub fn new(backend: &Backend) -> KmsService {
        let store = KeyStore::new(backend);
        backend.key_service.provide(Arc::new(data_keys::DataKeys(store.clone())));
        KmsService { store }
    }
}

impl Service for KmsService {
    fn data_operations(&self) -> &'static [&'static str] {
        &[
            "Decrypt",
            "GenerateDataKey",
            "Encrypt",
            "ReEncrypt",
            "GenerateDataKeyWithoutPlaintext",
            "GenerateRandom",
        ]
    }

    fn over_quota(&self, _: &ResourceKey, exceeded: QuotaExceeded) -> ApiError {
        let quota_name = match exceeded.quota() {
            QuotaKind::KeyAliases => "aliases",
            _ => "keys",
        };
        api_kms::errors::limit_exceeded(error::quota_reached(exceeded.limit, quota_name))
    }

    fn target(&self, _: &Backend, arn: Arn<'_>) -> Option<Arc<PolicyTarget>> {
        let key = self.store.by_arn(&arn.to_string()).ok()?;
        Some(key.target.clone())
    }

    fn add_workers(&self, backend: &Backend, workers: &mut Workers) {
        workers.add_sweep(schedule::KeySchedule {
            store: self.store.clone(),
            groups: backend.groups.clone(),
        });
    }
}
