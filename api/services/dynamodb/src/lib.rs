//! Amazon DynamoDB, as far as the Kinesis Client Library and the DynamoDB lock client call it:
//! tables for leases, locks and the state of workers. They are small, and what stands here is pure.

use api_wire::protocol::{Codec, Service, operations};
use serde::Serialize;

pub mod batch_get_item;
pub mod batch_write_item;
pub mod create_table;
pub mod delete_item;
pub mod delete_table;
pub mod describe_continuous_backups;
pub mod describe_table;
pub mod describe_time_to_live;
pub mod errors;
mod expression;
pub mod get_item;
pub mod item;
pub mod list_tables;
pub mod list_tags_of_resource;
pub mod put_item;
pub mod query;
pub mod scan;
pub mod table;
pub mod tag_resource;
pub mod tags;
pub mod transact_get_items;
pub mod transact_write_items;
pub mod transaction;
pub mod untag_resource;
pub mod update_continuous_backups;
pub mod update_item;
pub mod update_table;
pub mod update_time_to_live;
pub mod value;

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

/// How the protocols serve this service.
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
