//! Amazon DynamoDB on a node: tables for leases. The catalog stores the tables. Each has a group
//! that stores its items (`raft::machine::items`).

use api_dynamodb::errors;
use api_wire::error::ApiError;
use node_core::service::Service;
use raft::command::catalog::{QuotaExceeded, ResourceKey};

mod ops;
mod view;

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

    fn over_quota(&self, _: &ResourceKey, exceeded: QuotaExceeded) -> ApiError {
        errors::too_many_tables(exceeded.limit)
    }
}
