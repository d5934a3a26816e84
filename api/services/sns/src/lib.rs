//! The Simple Notification Service: its operation table and the code that operations share.
//!
//! Each operation has a module in `ops` with an `Input` and an `Output`. An input is checked in two
//! steps: during decoding without the topic, then against [`topic_attributes::TopicSettings`].
//! Mobile push operations are in [`platform`], and SMS operations in [`sms`]. Deliveries to queues
//! use the types of [`api_sqs`].

use api_wire::protocol::{Codec, Member, Service, operations};

mod attribute_error;
pub mod delivery_policy;
pub mod delivery_status;
pub mod endpoint;
pub mod errors;
mod feedback;
pub mod filter;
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

pub use ops::*;

/// The service description for the protocol layer.
pub const SERVICE: Service = Service {
    title: "Amazon SNS",
    signing_name: "sns",
    version: "2010-03-31",
    protocols: &[Codec::Query],
    xml_namespace: "http://sns.amazonaws.com/doc/2010-03-31/",
    xml_errors_have_detail: false,
    members: MEMBERS,
    invalid: &errors::INVALID_PARAMETER,
    denied: Some(&errors::AUTHORIZATION_ERROR),
    ..Service::UNKNOWN
};

/// Names of lists and maps in forms and XML, from the service model of 2010-03-31.
const MEMBERS: &[Member] = &[
    Member::wrapped_list("AWSAccountId"),
    Member::wrapped_list("ActionName"),
    Member::wrapped_map("Attributes", "key", "value"),
    Member::wrapped_list("Endpoints"),
    Member::wrapped_list("Failed"),
    Member::wrapped_map("MessageAttributes", "Name", "Value"),
    Member::wrapped_list("NumberCapabilities"),
    Member::wrapped_list("PhoneNumbers"),
    Member::wrapped_list("PlatformApplications"),
    Member::wrapped_list("PublishBatchRequestEntries"),
    Member::wrapped_list("Subscriptions"),
    Member::wrapped_list("Successful"),
    Member::wrapped_list("TagKeys"),
    Member::wrapped_list("Tags"),
    Member::wrapped_list("Topics"),
    Member::wrapped_map("attributes", "key", "value"),
    Member::wrapped_list("phoneNumbers"),
];

/// The output of operations that return nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize)]
pub struct Done {}

operations! {
    AddPermission { on_resource: false, has_result: false, members: &[] }
    CheckIfPhoneNumberIsOptedOut { on_resource: false, has_result: true, members: &[] }
    ConfirmSubscription { on_resource: false, has_result: true, members: &[] }
    CreatePlatformApplication { on_resource: false, has_result: true, members: &[] }
    CreatePlatformEndpoint { on_resource: false, has_result: true, members: &[] }
    CreateSMSSandboxPhoneNumber { on_resource: false, has_result: true, members: &[] }
    CreateTopic { on_resource: false, has_result: true, members: &[] }
    DeleteEndpoint { on_resource: false, has_result: false, members: &[] }
    DeletePlatformApplication { on_resource: false, has_result: false, members: &[] }
    DeleteSMSSandboxPhoneNumber { on_resource: false, has_result: true, members: &[] }
    DeleteTopic { on_resource: false, has_result: false, members: &[] }
    GetDataProtectionPolicy { on_resource: false, has_result: true, members: &[] }
    GetEndpointAttributes { on_resource: false, has_result: true, members: &[] }
    GetPlatformApplicationAttributes { on_resource: false, has_result: true, members: &[] }
    GetSMSAttributes { on_resource: false, has_result: true, members: &[] }
    GetSMSSandboxAccountStatus { on_resource: false, has_result: true, members: &[] }
    GetSubscriptionAttributes { on_resource: false, has_result: true, members: &[] }
    GetTopicAttributes { on_resource: false, has_result: true, members: &[] }
    ListEndpointsByPlatformApplication { on_resource: false, has_result: true, members: &[] }
    ListOriginationNumbers { on_resource: false, has_result: true, members: &[] }
    ListPhoneNumbersOptedOut { on_resource: false, has_result: true, members: &[] }
    ListPlatformApplications { on_resource: false, has_result: true, members: &[] }
    ListSMSSandboxPhoneNumbers { on_resource: false, has_result: true, members: &[] }
    ListSubscriptions { on_resource: false, has_result: true, members: &[] }
    ListSubscriptionsByTopic { on_resource: false, has_result: true, members: &[] }
    ListTagsForResource { on_resource: false, has_result: true, members: &[] }
    ListTopics { on_resource: false, has_result: true, members: &[] }
    OptInPhoneNumber { on_resource: false, has_result: true, members: &[] }
    Publish { on_resource: false, has_result: true, members: &[] }
    PublishBatch { on_resource: false, has_result: true, members: &[] }
    PutDataProtectionPolicy { on_resource: false, has_result: false, members: &[] }
    RemovePermission { on_resource: false, has_result: false, members: &[] }
    SetEndpointAttributes { on_resource: false, has_result: false, members: &[] }
    SetPlatformApplicationAttributes { on_resource: false, has_result: false, members: &[] }
    SetSMSAttributes { on_resource: false, has_result: true, members: &[] }
    SetSubscriptionAttributes { on_resource: false, has_result: false, members: &[] }
    SetTopicAttributes { on_resource: false, has_result: false, members: &[] }
    Subscribe { on_resource: false, has_result: true, members: &[] }
    TagResource { on_resource: false, has_result: true, members: &[] }
    Unsubscribe { on_resource: false, has_result: false, members: &[] }
    UntagResource { on_resource: false, has_result: true, members: &[] }
    VerifySMSSandboxPhoneNumber { on_resource: false, has_result: true, members: &[] }
}
