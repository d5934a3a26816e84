//! The Simple Notification Service: the checks of its requests, its errors and its notifications.
//!
//! The wire types are generated from `operations.toml`. A request is checked in two steps: during
//! decoding without the topic, in `ops`, then against [`topic_attributes::TopicSettings`]. Mobile
//! push operations are in [`platform`], and SMS operations in [`sms`]. Deliveries to queues use the
//! types of [`api_sqs`].

use api_wire::protocol::{Codec, ServiceSpec};

mod attribute_error;
pub mod delivery_policy;
pub mod delivery_status;
pub mod endpoint;
pub mod errors;
mod feedback;
pub mod filter;
#[rustfmt::skip]
mod generated;
mod json_text;
pub mod message;
pub mod message_attributes;
pub(crate) mod message_structure;
pub mod notification;
mod ops;
pub mod page;
pub mod platform;
pub mod policy;
pub mod push;
pub mod sms;
pub mod subscription_arn;
pub mod subscription_attributes;
pub mod tags;
pub mod topic_arn;
pub mod topic_attributes;
pub mod topic_name;
mod wire;

pub use generated::*;
pub use ops::*;

/// The service description for the protocol layer.
pub const SERVICE: ServiceSpec = ServiceSpec {
    title: "Amazon SNS",
    signing_name: "sns",
    version: "2010-03-31",
    protocols: &[Codec::Query],
    xml_namespace: "http://sns.amazonaws.com/doc/2010-03-31/",
    xml_errors_have_detail: false,
    invalid: &errors::INVALID_PARAMETER,
    denied: Some(&errors::AUTHORIZATION_ERROR),
    ..ServiceSpec::UNKNOWN
};
