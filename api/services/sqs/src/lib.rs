//! The Simple Queue Service: its requests, responses and errors.
//!
//! The wire types are generated from `operations.toml`. The checks are hand-written, because SQS
//! has error messages of its own. A request is checked in two steps: in `ops` without the queue,
//! then against [`attributes::QueueSettings`].

use api_wire::protocol::{Codec, Member, Service};

pub mod attributes;
pub mod batch;
pub mod body;
pub mod dead_letters;
pub mod errors;
#[rustfmt::skip]
mod generated;
pub mod md5;
pub mod message;
pub mod message_attributes;
pub mod move_task;
pub mod number;
mod ops;
pub mod page;
pub mod queue_arn;
pub mod queue_name;
pub mod queue_url;
pub mod receipt;
pub mod sequence_number;
pub mod tags;
pub mod trace_header;
pub(crate) mod wire;

pub use generated::*;
pub use ops::*;

/// The service description for the protocol layer.
pub const SERVICE: Service = Service {
    title: "Amazon SQS",
    signing_name: "sqs",
    target_prefix: "AmazonSQS",
    version: "2012-11-05",
    protocols: &[Codec::AwsJson10, Codec::AwsJson11, Codec::Query],
    json_namespace: "com.amazonaws.sqs",
    query_compatible: true,
    xml_namespace: "http://queue.amazonaws.com/doc/2012-11-05/",
    xml_errors_have_detail: true,
    members: MEMBERS,
    query_json_names: QUERY_JSON_NAMES,
    resource_member: Some("QueueUrl"),
    routes: &[],
    takes_gzip: false,
    omits_empty_output: false,
    throttled: errors::request_throttled,
    invalid: &api_wire::error::INVALID_PARAMETER_VALUE,
    denied: None,
    auth_error: None,
    clock_skew_minutes: 15,
};

/// Names of lists and maps in forms and XML, from the service model of 2012-11-05.
const MEMBERS: &[Member] = &[
    Member::list("AWSAccountIds", "AWSAccountId"),
    Member::list("Actions", "ActionName"),
    Member::list("AttributeNames", "AttributeName"),
    Member::map("Attributes", "Attribute", "Name", "Value"),
    Member::list("BinaryListValues", "BinaryListValue"),
    Member::list("Failed", "BatchResultErrorEntry"),
    Member::list("MessageAttributeNames", "MessageAttributeName"),
    Member::map("MessageAttributes", "MessageAttribute", "Name", "Value"),
    Member::list("MessageSystemAttributeNames", "MessageSystemAttributeName"),
    Member::map("MessageSystemAttributes", "MessageSystemAttribute", "Name", "Value"),
    Member::list("Messages", "Message"),
    Member::list("QueueUrls", "QueueUrl"),
    Member::list("StringListValues", "StringListValue"),
    Member::list("TagKeys", "TagKey"),
    Member::map("Tags", "Tag", "Key", "Value"),
    // Two members of the model begin with a lower-case letter.
    Member::list("queueUrls", "QueueUrl"),
    Member::map("tags", "Tag", "Key", "Value"),
];

/// Lists that begin with a lower-case letter where the query protocol answers in JSON.
const QUERY_JSON_NAMES: &[(&str, &str)] = &[("Messages", "messages"), ("QueueUrls", "queueUrls")];
