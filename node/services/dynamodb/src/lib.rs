//! Amazon DynamoDB on a node: tables for leases. The catalog stores the tables. Each has a group
//! that stores its items (`raft::machine::items`).

use std::sync::Arc;

use api_dynamodb::errors;
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use node_core::access::PolicyTarget;
use node_core::service::{Backend, Service};
use raft::command::catalog::{QuotaExceeded, ResourceKey};

mod ops;
mod permissions;
mod view;

pub use permissions::scannable_tables;

/// The DynamoDB service.
pub struct DynamoDb;

impl Service for DynamoDb {
    fn data_operations(&self) -> &'static [&'static str] {
        &[
            "GetItem",
            "PutItem",
            "UpdateItem",
            "DeleteItem",
            "Query",
            "Scan",
            "BatchGetItem",
            "BatchWriteItem",
            "TransactGetItems",
            "TransactWriteItems",
        ]
    }

    fn target(&self, backend: &Backend, arn: Arn<'_>) -> Option<Arc<PolicyTarget>> {
        permissions::target(&backend.catalog, arn)
    }

    fn over_quota(&self, _: &ResourceKey, exceeded: QuotaExceeded) -> ApiError {
        errors::too_many_tables(exceeded.limit)
    }
}
