//! The subset of Amazon DynamoDB that the Kinesis Client Library and the DynamoDB lock client use.
//! It serves small tables of leases, locks and worker state. The code here is pure.

use api_wire::protocol::{Codec, Service, operations};
use serde::Serialize;

pub mod errors;
mod expression;
pub mod item;
mod ops;
pub mod table;
pub mod tags;
pub mod transaction;
pub mod value;

pub use ops::*;

operations! {
    BatchGetItem { on_resource: false, has_result: true, members: &[] }
    BatchWriteItem { on_resource: false, has_result: true, members: &[] }
    CreateTable { on_resource: false, has_result: true, members: &[] }
    DeleteItem { on_resource: false, has_result: true, members: &[] }
    DeleteTable { on_resource: false, has_result: true, members: &[] }
    DescribeContinuousBackups { on_resource: false, has_result: true, members: &[] }
    DescribeTable { on_resource: false, has_result: true, members: &[] }
    DescribeTimeToLive { on_resource: false, has_result: true, members: &[] }
    GetItem { on_resource: false, has_result: true, members: &[] }
    ListTables { on_resource: false, has_result: true, members: &[] }
    ListTagsOfResource { on_resource: false, has_result: true, members: &[] }
    PutItem { on_resource: false, has_result: true, members: &[] }
    Query { on_resource: false, has_result: true, members: &[] }
    Scan { on_resource: false, has_result: true, members: &[] }
    TagResource { on_resource: false, has_result: false, members: &[] }
    TransactGetItems { on_resource: false, has_result: true, members: &[] }
    TransactWriteItems { on_resource: false, has_result: true, members: &[] }
    UntagResource { on_resource: false, has_result: false, members: &[] }
    UpdateContinuousBackups { on_resource: false, has_result: true, members: &[] }
    UpdateItem { on_resource: false, has_result: true, members: &[] }
    UpdateTable { on_resource: false, has_result: true, members: &[] }
    UpdateTimeToLive { on_resource: false, has_result: true, members: &[] }
}

/// The service description for the protocol layer.
pub const SERVICE: Service = Service {
    title: "Amazon DynamoDB",
    signing_name: "dynamodb",
    target_prefix: "DynamoDB_20120810",
    protocols: &[Codec::AwsJson10],
    json_namespace: "com.amazonaws.dynamodb.v20120810",
    throttled: errors::throughput_exceeded,
    invalid: &errors::VALIDATION,
    ..Service::UNKNOWN
};

/// The output of operations that return nothing.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Done {}
