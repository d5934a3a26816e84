//! The wire types of `sns-2010-03-31`, generated from its model.
//! Do not edit: change `operations.toml`, and run `cargo run -p api-codegen`.

#![allow(unreachable_pub, unused, clippy::all, reason = "generated")]

use api_wire::protocol;
use api_wire::validation::{self, enumeration};
use serde::Serialize;

pub use api_wire::protocol::EmptyOutput;

protocol::operations! {
    AddPermission { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("AWSAccountId"), protocol::CollectionMember::wrapped_list("ActionName")] }
    CheckIfPhoneNumberIsOptedOut { on_resource: false, has_result: true, members: &[] }
    ConfirmSubscription { on_resource: false, has_result: true, members: &[] }
    CreatePlatformApplication { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_map("Attributes", "key", "value")] }
    CreatePlatformEndpoint { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_map("Attributes", "key", "value")] }
    CreateSMSSandboxPhoneNumber { on_resource: false, has_result: true, members: &[] }
    CreateTopic { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_map("Attributes", "key", "value"), protocol::CollectionMember::wrapped_list("Tags")] }
    DeleteEndpoint { on_resource: false, has_result: false, members: &[] }
    DeletePlatformApplication { on_resource: false, has_result: false, members: &[] }
    DeleteSMSSandboxPhoneNumber { on_resource: false, has_result: true, members: &[] }
    DeleteTopic { on_resource: false, has_result: false, members: &[] }
    GetDataProtectionPolicy { on_resource: false, has_result: true, members: &[] }
    GetEndpointAttributes { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_map("Attributes", "key", "value")] }
    GetPlatformApplicationAttributes { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_map("Attributes", "key", "value")] }
    GetSMSAttributes { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("attributes"), protocol::CollectionMember::wrapped_map("attributes", "key", "value")] }
    GetSMSSandboxAccountStatus { on_resource: false, has_result: true, members: &[] }
    GetSubscriptionAttributes { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_map("Attributes", "key", "value")] }
    GetTopicAttributes { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_map("Attributes", "key", "value")] }
    ListEndpointsByPlatformApplication { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_map("Attributes", "key", "value"), protocol::CollectionMember::wrapped_list("Endpoints")] }
    ListOriginationNumbers { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("NumberCapabilities"), protocol::CollectionMember::wrapped_list("PhoneNumbers")] }
    ListPhoneNumbersOptedOut { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("phoneNumbers")] }
    ListPlatformApplications { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_map("Attributes", "key", "value"), protocol::CollectionMember::wrapped_list("PlatformApplications")] }
    ListSMSSandboxPhoneNumbers { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("PhoneNumbers")] }
    ListSubscriptions { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Subscriptions")] }
    ListSubscriptionsByTopic { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Subscriptions")] }
    ListTagsForResource { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    ListTopics { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Topics")] }
    OptInPhoneNumber { on_resource: false, has_result: true, members: &[] }
    Publish { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_map("MessageAttributes", "Name", "Value")] }
    PublishBatch { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_map("MessageAttributes", "Name", "Value"), protocol::CollectionMember::wrapped_list("PublishBatchRequestEntries"), protocol::CollectionMember::wrapped_list("Failed"), protocol::CollectionMember::wrapped_list("Successful")] }
    PutDataProtectionPolicy { on_resource: false, has_result: false, members: &[] }
    RemovePermission { on_resource: false, has_result: false, members: &[] }
    SetEndpointAttributes { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_map("Attributes", "key", "value")] }
    SetPlatformApplicationAttributes { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_map("Attributes", "key", "value")] }
    SetSMSAttributes { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_map("attributes", "key", "value")] }
    SetSubscriptionAttributes { on_resource: false, has_result: false, members: &[] }
    SetTopicAttributes { on_resource: false, has_result: false, members: &[] }
    Subscribe { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_map("Attributes", "key", "value")] }
    TagResource { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    Unsubscribe { on_resource: false, has_result: false, members: &[] }
    UntagResource { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("TagKeys")] }
    VerifySMSSandboxPhoneNumber { on_resource: false, has_result: true, members: &[] }
}

/// Calls a macro with its own arguments, and then a row `Operation => handler,` for each operation.
#[macro_export]
macro_rules! with_handlers {
    ($($callback:ident)::+! { $($arguments:tt)* }) => {
        $($callback)::+! {
            $($arguments)*
            AddPermission => add_permission,
            CheckIfPhoneNumberIsOptedOut => check_if_phone_number_is_opted_out,
            ConfirmSubscription => confirm_subscription,
            CreatePlatformApplication => create_platform_application,
            CreatePlatformEndpoint => create_platform_endpoint,
            CreateSMSSandboxPhoneNumber => create_sms_sandbox_phone_number,
            CreateTopic => create_topic,
            DeleteEndpoint => delete_endpoint,
            DeletePlatformApplication => delete_platform_application,
            DeleteSMSSandboxPhoneNumber => delete_sms_sandbox_phone_number,
            DeleteTopic => delete_topic,
            GetDataProtectionPolicy => get_data_protection_policy,
            GetEndpointAttributes => get_endpoint_attributes,
            GetPlatformApplicationAttributes => get_platform_application_attributes,
            GetSMSAttributes => get_sms_attributes,
            GetSMSSandboxAccountStatus => get_sms_sandbox_account_status,
            GetSubscriptionAttributes => get_subscription_attributes,
            GetTopicAttributes => get_topic_attributes,
            ListEndpointsByPlatformApplication => list_endpoints_by_platform_application,
            ListOriginationNumbers => list_origination_numbers,
            ListPhoneNumbersOptedOut => list_phone_numbers_opted_out,
            ListPlatformApplications => list_platform_applications,
            ListSMSSandboxPhoneNumbers => list_sms_sandbox_phone_numbers,
            ListSubscriptions => list_subscriptions,
            ListSubscriptionsByTopic => list_subscriptions_by_topic,
            ListTagsForResource => list_tags_for_resource,
            ListTopics => list_topics,
            OptInPhoneNumber => opt_in_phone_number,
            Publish => publish,
            PublishBatch => publish_batch,
            PutDataProtectionPolicy => put_data_protection_policy,
            RemovePermission => remove_permission,
            SetEndpointAttributes => set_endpoint_attributes,
            SetPlatformApplicationAttributes => set_platform_application_attributes,
            SetSMSAttributes => set_sms_attributes,
            SetSubscriptionAttributes => set_subscription_attributes,
            SetTopicAttributes => set_topic_attributes,
            Subscribe => subscribe,
            TagResource => tag_resource,
            Unsubscribe => unsubscribe,
            UntagResource => untag_resource,
            VerifySMSSandboxPhoneNumber => verify_sms_sandbox_phone_number,
        }
    };
}

pub use unchecked::AddPermissionInput;

pub use unchecked::CheckIfPhoneNumberIsOptedOutInput;

#[derive(Debug, Default, Serialize)]
pub struct CheckIfPhoneNumberIsOptedOutResponse {
    #[serde(rename = "isOptedOut", skip_serializing_if = "Option::is_none")]
    pub is_opted_out: Option<bool>,
}

pub use unchecked::ConfirmSubscriptionInput;

#[derive(Debug, Default, Serialize)]
pub struct ConfirmSubscriptionResponse {
    #[serde(rename = "SubscriptionArn", skip_serializing_if = "Option::is_none")]
    pub subscription_arn: Option<String>,
}

#[derive(Debug, Default, Serialize)]
pub struct CreateEndpointResponse {
    #[serde(rename = "EndpointArn", skip_serializing_if = "Option::is_none")]
    pub endpoint_arn: Option<String>,
}

pub use unchecked::CreatePlatformApplicationInput;

#[derive(Debug, Default, Serialize)]
pub struct CreatePlatformApplicationResponse {
    #[serde(rename = "PlatformApplicationArn", skip_serializing_if = "Option::is_none")]
    pub platform_application_arn: Option<String>,
}

pub use unchecked::CreatePlatformEndpointInput;

pub use unchecked::CreateSmsSandboxPhoneNumberInput;

#[derive(Debug, Default, Serialize)]
pub struct CreateSmsSandboxPhoneNumberResult {
}

pub use unchecked::CreateTopicInput;

#[derive(Debug, Default, Serialize)]
pub struct CreateTopicResponse {
    #[serde(rename = "TopicArn", skip_serializing_if = "Option::is_none")]
    pub topic_arn: Option<String>,
}

pub use unchecked::DeleteEndpointInput;

pub use unchecked::DeletePlatformApplicationInput;

pub use unchecked::DeleteSmsSandboxPhoneNumberInput;

#[derive(Debug, Default, Serialize)]
pub struct DeleteSmsSandboxPhoneNumberResult {
}

pub use unchecked::DeleteTopicInput;

#[derive(Debug, Default, Serialize)]
pub struct PlatformEndpointSummary {
    #[serde(rename = "EndpointArn", skip_serializing_if = "Option::is_none")]
    pub endpoint_arn: Option<String>,
    #[serde(rename = "Attributes", skip_serializing_if = "Option::is_none")]
    pub attributes: Option<std::collections::BTreeMap<String, String>>,
}

pub use unchecked::GetDataProtectionPolicyInput;

#[derive(Debug, Default, Serialize)]
pub struct GetDataProtectionPolicyResponse {
}

pub use unchecked::GetEndpointAttributesInput;

#[derive(Debug, Default, Serialize)]
pub struct GetEndpointAttributesResponse {
    #[serde(rename = "Attributes", skip_serializing_if = "Option::is_none")]
    pub attributes: Option<std::collections::BTreeMap<String, String>>,
}

pub use unchecked::GetPlatformApplicationAttributesInput;

#[derive(Debug, Default, Serialize)]
pub struct GetPlatformApplicationAttributesResponse {
    #[serde(rename = "Attributes", skip_serializing_if = "Option::is_none")]
    pub attributes: Option<std::collections::BTreeMap<String, String>>,
}

pub use unchecked::GetSmsAttributesInput;

#[derive(Debug, Default, Serialize)]
pub struct GetSmsAttributesResponse {
    #[serde(rename = "attributes", skip_serializing_if = "Option::is_none")]
    pub attributes: Option<std::collections::BTreeMap<String, String>>,
}

pub use unchecked::GetSmsSandboxAccountStatusInput;

#[derive(Debug, Default, Serialize)]
pub struct GetSmsSandboxAccountStatusResult {
    #[serde(rename = "IsInSandbox")]
    pub is_in_sandbox: bool,
}

pub use unchecked::GetSubscriptionAttributesInput;

#[derive(Debug, Default, Serialize)]
pub struct GetSubscriptionAttributesResponse {
    #[serde(rename = "Attributes", skip_serializing_if = "Option::is_none")]
    pub attributes: Option<std::collections::BTreeMap<String, String>>,
}

pub use unchecked::GetTopicAttributesInput;

#[derive(Debug, Default, Serialize)]
pub struct GetTopicAttributesResponse {
    #[serde(rename = "Attributes", skip_serializing_if = "Option::is_none")]
    pub attributes: Option<std::collections::BTreeMap<String, String>>,
}

pub use unchecked::ListEndpointsByPlatformApplicationInput;

#[derive(Debug, Default, Serialize)]
pub struct ListEndpointsByPlatformApplicationResponse {
    #[serde(rename = "Endpoints", skip_serializing_if = "Option::is_none")]
    pub endpoints: Option<Vec<PlatformEndpointSummary>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

pub use unchecked::ListOriginationNumbersRequest;

#[derive(Debug, Default, Serialize)]
pub struct ListOriginationNumbersResult {
    #[serde(rename = "PhoneNumbers", skip_serializing_if = "Option::is_none")]
    pub phone_numbers: Option<Vec<PhoneNumberInformation>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

pub use unchecked::ListPhoneNumbersOptedOutInput;

#[derive(Default, Serialize)]
pub struct ListPhoneNumbersOptedOutResponse {
    #[serde(rename = "phoneNumbers", skip_serializing_if = "Option::is_none")]
    pub phone_numbers: Option<Vec<crate::sms::PhoneNumber>>,
    #[serde(rename = "nextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

impl std::fmt::Debug for ListPhoneNumbersOptedOutResponse {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("ListPhoneNumbersOptedOutResponse").finish_non_exhaustive()
    }
}

pub use unchecked::ListPlatformApplicationsInput;

#[derive(Debug, Default, Serialize)]
pub struct ListPlatformApplicationsResponse {
    #[serde(rename = "PlatformApplications", skip_serializing_if = "Option::is_none")]
    pub platform_applications: Option<Vec<PlatformApplicationSummary>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

pub use unchecked::ListSmsSandboxPhoneNumbersInput;

#[derive(Debug, Default, Serialize)]
pub struct ListSmsSandboxPhoneNumbersResult {
    #[serde(rename = "PhoneNumbers")]
    pub phone_numbers: Vec<SmsSandboxPhoneNumber>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

pub use unchecked::ListSubscriptionsByTopicInput;

#[derive(Debug, Default, Serialize)]
pub struct ListSubscriptionsByTopicResponse {
    #[serde(rename = "Subscriptions", skip_serializing_if = "Option::is_none")]
    pub subscriptions: Option<Vec<SubscriptionSummary>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

pub use unchecked::ListSubscriptionsInput;

#[derive(Debug, Default, Serialize)]
pub struct ListSubscriptionsResponse {
    #[serde(rename = "Subscriptions", skip_serializing_if = "Option::is_none")]
    pub subscriptions: Option<Vec<SubscriptionSummary>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

pub use unchecked::ListTagsForResourceRequest;

#[derive(Debug, Default, Serialize)]
pub struct ListTagsForResourceResponse {
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<Vec<api_wire::tags::WireTag>>,
}

pub use unchecked::ListTopicsInput;

#[derive(Debug, Default, Serialize)]
pub struct ListTopicsResponse {
    #[serde(rename = "Topics", skip_serializing_if = "Option::is_none")]
    pub topics: Option<Vec<TopicArnEntry>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

pub use unchecked::PublishAttributeValue;

enumeration!(NumberCapability {
    Sms = "SMS",
    Mms = "MMS",
    Voice = "VOICE",
});

pub use unchecked::OptInPhoneNumberInput;

#[derive(Debug, Default, Serialize)]
pub struct OptInPhoneNumberResponse {
}

#[derive(Serialize)]
pub struct PhoneNumberInformation {
    #[serde(rename = "CreatedAt", skip_serializing_if = "Option::is_none")]
    pub created_at: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "PhoneNumber")]
    pub phone_number: crate::sms::PhoneNumber,
    #[serde(rename = "Status", skip_serializing_if = "Option::is_none")]
    pub status: Option<String>,
    #[serde(rename = "Iso2CountryCode", skip_serializing_if = "Option::is_none")]
    pub iso2_country_code: Option<String>,
    #[serde(rename = "RouteType", skip_serializing_if = "Option::is_none")]
    pub route_type: Option<RouteType>,
    #[serde(rename = "NumberCapabilities", skip_serializing_if = "Option::is_none")]
    pub number_capabilities: Option<Vec<NumberCapability>>,
}

impl std::fmt::Debug for PhoneNumberInformation {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("PhoneNumberInformation").finish_non_exhaustive()
    }
}

#[derive(Debug, Default, Serialize)]
pub struct PlatformApplicationSummary {
    #[serde(rename = "PlatformApplicationArn", skip_serializing_if = "Option::is_none")]
    pub platform_application_arn: Option<String>,
    #[serde(rename = "Attributes", skip_serializing_if = "Option::is_none")]
    pub attributes: Option<std::collections::BTreeMap<String, String>>,
}

pub use unchecked::PublishBatchInput;

pub use unchecked::PublishBatchRequestEntry;

#[derive(Debug, Default, Serialize)]
pub struct PublishBatchResponse {
    #[serde(rename = "Successful")]
    pub successful: Vec<PublishBatchResultEntry>,
    #[serde(rename = "Failed")]
    pub failed: Vec<api_sqs::batch::FailedBatchEntry>,
}

#[derive(Debug, Serialize)]
pub struct PublishBatchResultEntry {
    #[serde(rename = "Id")]
    pub id: api_sqs::batch::EntryId,
    #[serde(rename = "MessageId")]
    pub message_id: api_wire::types::MessageId,
    #[serde(rename = "SequenceNumber", skip_serializing_if = "Option::is_none")]
    pub sequence_number: Option<api_sqs::sequence_number::SequenceNumber>,
}

pub use unchecked::PublishInput;

#[derive(Debug, Serialize)]
pub struct PublishResponse {
    #[serde(rename = "MessageId")]
    pub message_id: api_wire::types::MessageId,
    #[serde(rename = "SequenceNumber", skip_serializing_if = "Option::is_none")]
    pub sequence_number: Option<api_sqs::sequence_number::SequenceNumber>,
}

pub use unchecked::PutDataProtectionPolicyInput;

pub use unchecked::RemovePermissionInput;

enumeration!(RouteType {
    Transactional = "Transactional",
    Promotional = "Promotional",
    Premium = "Premium",
});

#[derive(Default, Serialize)]
pub struct SmsSandboxPhoneNumber {
    #[serde(rename = "PhoneNumber", skip_serializing_if = "Option::is_none")]
    pub phone_number: Option<crate::sms::PhoneNumber>,
    #[serde(rename = "Status", skip_serializing_if = "Option::is_none")]
    pub status: Option<SmsSandboxPhoneNumberVerificationStatus>,
}

impl std::fmt::Debug for SmsSandboxPhoneNumber {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("SmsSandboxPhoneNumber").finish_non_exhaustive()
    }
}

enumeration!(SmsSandboxPhoneNumberVerificationStatus {
    Pending = "Pending",
    Verified = "Verified",
});

pub use unchecked::SetEndpointAttributesInput;

pub use unchecked::SetPlatformApplicationAttributesInput;

pub use unchecked::SetSmsAttributesInput;

#[derive(Debug, Default, Serialize)]
pub struct SetSmsAttributesResponse {
}

pub use unchecked::SetSubscriptionAttributesInput;

pub use unchecked::SetTopicAttributesInput;

pub use unchecked::SubscribeInput;

#[derive(Debug, Default, Serialize)]
pub struct SubscribeResponse {
    #[serde(rename = "SubscriptionArn", skip_serializing_if = "Option::is_none")]
    pub subscription_arn: Option<String>,
}

#[derive(Debug, Default, Serialize)]
pub struct SubscriptionSummary {
    #[serde(rename = "SubscriptionArn", skip_serializing_if = "Option::is_none")]
    pub subscription_arn: Option<String>,
    #[serde(rename = "Owner", skip_serializing_if = "Option::is_none")]
    pub owner: Option<String>,
    #[serde(rename = "Protocol", skip_serializing_if = "Option::is_none")]
    pub protocol: Option<String>,
    #[serde(rename = "Endpoint", skip_serializing_if = "Option::is_none")]
    pub endpoint: Option<String>,
    #[serde(rename = "TopicArn", skip_serializing_if = "Option::is_none")]
    pub topic_arn: Option<String>,
}

pub use unchecked::TopicTag;

pub use unchecked::TagResourceRequest;

#[derive(Debug, Default, Serialize)]
pub struct TagResourceResponse {
}

#[derive(Debug, Default, Serialize)]
pub struct TopicArnEntry {
    #[serde(rename = "TopicArn", skip_serializing_if = "Option::is_none")]
    pub topic_arn: Option<String>,
}

pub use unchecked::UnsubscribeInput;

pub use unchecked::UntagResourceRequest;

#[derive(Debug, Default, Serialize)]
pub struct UntagResourceResponse {
}

pub use unchecked::VerifySmsSandboxPhoneNumberInput;

#[derive(Debug, Default, Serialize)]
pub struct VerifySmsSandboxPhoneNumberResult {
}

impl validation::Validate for AddPermissionInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for AddPermissionInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type CheckIfPhoneNumberIsOptedOutOutput = CheckIfPhoneNumberIsOptedOutResponse;

impl validation::Validate for CheckIfPhoneNumberIsOptedOutInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for CheckIfPhoneNumberIsOptedOutInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type ConfirmSubscriptionOutput = ConfirmSubscriptionResponse;

impl validation::Validate for ConfirmSubscriptionInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for ConfirmSubscriptionInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type CreatePlatformApplicationOutput = CreatePlatformApplicationResponse;

impl validation::Validate for CreatePlatformApplicationInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for CreatePlatformApplicationInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type CreatePlatformEndpointOutput = CreateEndpointResponse;

impl validation::Validate for CreatePlatformEndpointInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for CreatePlatformEndpointInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type CreateSmsSandboxPhoneNumberOutput = CreateSmsSandboxPhoneNumberResult;

impl validation::Validate for CreateSmsSandboxPhoneNumberInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for CreateSmsSandboxPhoneNumberInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type CreateTopicOutput = CreateTopicResponse;

impl validation::Validate for CreateTopicInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for CreateTopicInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for DeleteEndpointInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for DeleteEndpointInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for DeletePlatformApplicationInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for DeletePlatformApplicationInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type DeleteSmsSandboxPhoneNumberOutput = DeleteSmsSandboxPhoneNumberResult;

impl validation::Validate for DeleteSmsSandboxPhoneNumberInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for DeleteSmsSandboxPhoneNumberInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for DeleteTopicInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for DeleteTopicInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type GetDataProtectionPolicyOutput = GetDataProtectionPolicyResponse;

impl validation::Validate for GetDataProtectionPolicyInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for GetDataProtectionPolicyInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type GetEndpointAttributesOutput = GetEndpointAttributesResponse;

impl validation::Validate for GetEndpointAttributesInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for GetEndpointAttributesInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type GetPlatformApplicationAttributesOutput = GetPlatformApplicationAttributesResponse;

impl validation::Validate for GetPlatformApplicationAttributesInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for GetPlatformApplicationAttributesInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type GetSmsAttributesOutput = GetSmsAttributesResponse;

impl validation::Validate for GetSmsAttributesInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for GetSmsAttributesInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::FromRequest for GetSmsAttributesInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetSmsSandboxAccountStatusOutput = GetSmsSandboxAccountStatusResult;

impl validation::Validate for GetSmsSandboxAccountStatusInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for GetSmsSandboxAccountStatusInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::FromRequest for GetSmsSandboxAccountStatusInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetSubscriptionAttributesOutput = GetSubscriptionAttributesResponse;

impl validation::Validate for GetSubscriptionAttributesInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for GetSubscriptionAttributesInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type GetTopicAttributesOutput = GetTopicAttributesResponse;

impl validation::Validate for GetTopicAttributesInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for GetTopicAttributesInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type ListEndpointsByPlatformApplicationOutput = ListEndpointsByPlatformApplicationResponse;

impl validation::Validate for ListEndpointsByPlatformApplicationInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for ListEndpointsByPlatformApplicationInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type ListOriginationNumbersInput = ListOriginationNumbersRequest;

pub type ListOriginationNumbersOutput = ListOriginationNumbersResult;

impl validation::Validate for ListOriginationNumbersRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for ListOriginationNumbersRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type ListPhoneNumbersOptedOutOutput = ListPhoneNumbersOptedOutResponse;

impl validation::Validate for ListPhoneNumbersOptedOutInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for ListPhoneNumbersOptedOutInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type ListPlatformApplicationsOutput = ListPlatformApplicationsResponse;

impl validation::Validate for ListPlatformApplicationsInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for ListPlatformApplicationsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type ListSmsSandboxPhoneNumbersOutput = ListSmsSandboxPhoneNumbersResult;

impl validation::Validate for ListSmsSandboxPhoneNumbersInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for ListSmsSandboxPhoneNumbersInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type ListSubscriptionsOutput = ListSubscriptionsResponse;

impl validation::Validate for ListSubscriptionsInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for ListSubscriptionsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type ListSubscriptionsByTopicOutput = ListSubscriptionsByTopicResponse;

impl validation::Validate for ListSubscriptionsByTopicInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for ListSubscriptionsByTopicInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type ListTagsForResourceInput = ListTagsForResourceRequest;

pub type ListTagsForResourceOutput = ListTagsForResourceResponse;

impl validation::Validate for ListTagsForResourceRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for ListTagsForResourceRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type ListTopicsOutput = ListTopicsResponse;

impl validation::Validate for ListTopicsInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for ListTopicsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type OptInPhoneNumberOutput = OptInPhoneNumberResponse;

impl validation::Validate for OptInPhoneNumberInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for OptInPhoneNumberInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type PublishOutput = PublishResponse;

impl validation::Validate for PublishInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for PublishInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type PublishBatchOutput = PublishBatchResponse;

impl validation::Validate for PublishBatchInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for PublishBatchInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for PutDataProtectionPolicyInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for PutDataProtectionPolicyInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for RemovePermissionInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for RemovePermissionInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for SetEndpointAttributesInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for SetEndpointAttributesInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for SetPlatformApplicationAttributesInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for SetPlatformApplicationAttributesInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type SetSmsAttributesOutput = SetSmsAttributesResponse;

impl validation::Validate for SetSmsAttributesInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for SetSmsAttributesInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for SetSubscriptionAttributesInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for SetSubscriptionAttributesInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for SetTopicAttributesInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for SetTopicAttributesInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type SubscribeOutput = SubscribeResponse;

impl validation::Validate for SubscribeInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for SubscribeInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type TagResourceInput = TagResourceRequest;

pub type TagResourceOutput = TagResourceResponse;

impl validation::Validate for TagResourceRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for TagResourceRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for UnsubscribeInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for UnsubscribeInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type UntagResourceInput = UntagResourceRequest;

pub type UntagResourceOutput = UntagResourceResponse;

impl validation::Validate for UntagResourceRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for UntagResourceRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type VerifySmsSandboxPhoneNumberOutput = VerifySmsSandboxPhoneNumberResult;

impl validation::Validate for VerifySmsSandboxPhoneNumberInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for VerifySmsSandboxPhoneNumberInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

/// Requests as they are decoded, before validation.
pub mod unchecked {
    use serde::Deserialize;

    #[derive(Debug, Default, Deserialize)]
    pub struct AddPermissionInput {
        #[serde(rename = "TopicArn")]
        pub topic_arn: Option<String>,
        #[serde(rename = "Label")]
        pub label: Option<String>,
        #[serde(rename = "AWSAccountId")]
        pub aws_account_id: Option<Vec<String>>,
        #[serde(rename = "ActionName")]
        pub action_name: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct CheckIfPhoneNumberIsOptedOutInput {
        #[serde(rename = "phoneNumber")]
        pub phone_number: Option<String>,
    }

impl std::fmt::Debug for CheckIfPhoneNumberIsOptedOutInput {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("CheckIfPhoneNumberIsOptedOutInput").finish_non_exhaustive()
    }
}

    #[derive(Debug, Default, Deserialize)]
    pub struct ConfirmSubscriptionInput {
        #[serde(rename = "TopicArn")]
        pub topic_arn: Option<String>,
        #[serde(rename = "Token")]
        pub token: Option<String>,
        #[serde(rename = "AuthenticateOnUnsubscribe")]
        pub authenticate_on_unsubscribe: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreatePlatformApplicationInput {
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "Platform")]
        pub platform: Option<String>,
        #[serde(rename = "Attributes")]
        pub attributes: Option<std::collections::BTreeMap<String, String>>,
    }

impl std::fmt::Debug for CreatePlatformApplicationInput {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("CreatePlatformApplicationInput").finish_non_exhaustive()
    }
}

    #[derive(Debug, Default, Deserialize)]
    pub struct CreatePlatformEndpointInput {
        #[serde(rename = "PlatformApplicationArn")]
        pub platform_application_arn: Option<String>,
        #[serde(rename = "Token")]
        pub token: Option<String>,
        #[serde(rename = "CustomUserData")]
        pub custom_user_data: Option<String>,
        #[serde(rename = "Attributes")]
        pub attributes: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateSmsSandboxPhoneNumberInput {
        #[serde(rename = "PhoneNumber")]
        pub phone_number: Option<String>,
        #[serde(rename = "LanguageCode")]
        pub language_code: Option<String>,
    }

impl std::fmt::Debug for CreateSmsSandboxPhoneNumberInput {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("CreateSmsSandboxPhoneNumberInput").finish_non_exhaustive()
    }
}

    #[derive(Debug, Default, Deserialize)]
    pub struct CreateTopicInput {
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "Attributes")]
        pub attributes: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<TopicTag>>,
        #[serde(rename = "DataProtectionPolicy")]
        pub data_protection_policy: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct DeleteEndpointInput {
        #[serde(rename = "EndpointArn")]
        pub endpoint_arn: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct DeletePlatformApplicationInput {
        #[serde(rename = "PlatformApplicationArn")]
        pub platform_application_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteSmsSandboxPhoneNumberInput {
        #[serde(rename = "PhoneNumber")]
        pub phone_number: Option<String>,
    }

impl std::fmt::Debug for DeleteSmsSandboxPhoneNumberInput {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("DeleteSmsSandboxPhoneNumberInput").finish_non_exhaustive()
    }
}

    #[derive(Debug, Default, Deserialize)]
    pub struct DeleteTopicInput {
        #[serde(rename = "TopicArn")]
        pub topic_arn: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct GetDataProtectionPolicyInput {
        #[serde(rename = "ResourceArn")]
        pub resource_arn: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct GetEndpointAttributesInput {
        #[serde(rename = "EndpointArn")]
        pub endpoint_arn: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct GetPlatformApplicationAttributesInput {
        #[serde(rename = "PlatformApplicationArn")]
        pub platform_application_arn: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct GetSmsAttributesInput {
        #[serde(rename = "attributes", default)]
        pub attributes: crate::sms::SmsAttributeNames,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct GetSmsSandboxAccountStatusInput {
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct GetSubscriptionAttributesInput {
        #[serde(rename = "SubscriptionArn")]
        pub subscription_arn: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct GetTopicAttributesInput {
        #[serde(rename = "TopicArn")]
        pub topic_arn: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct ListEndpointsByPlatformApplicationInput {
        #[serde(rename = "PlatformApplicationArn")]
        pub platform_application_arn: Option<String>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct ListOriginationNumbersRequest {
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "MaxResults")]
        pub max_results: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct ListPhoneNumbersOptedOutInput {
        #[serde(rename = "nextToken")]
        pub next_token: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct ListPlatformApplicationsInput {
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct ListSmsSandboxPhoneNumbersInput {
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "MaxResults")]
        pub max_results: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct ListSubscriptionsByTopicInput {
        #[serde(rename = "TopicArn")]
        pub topic_arn: Option<String>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct ListSubscriptionsInput {
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct ListTagsForResourceRequest {
        #[serde(rename = "ResourceArn")]
        pub resource_arn: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct ListTopicsInput {
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct PublishAttributeValue {
        #[serde(rename = "DataType")]
        pub data_type: Option<String>,
        #[serde(rename = "StringValue")]
        pub string_value: Option<String>,
        #[serde(rename = "BinaryValue")]
        pub binary_value: Option<api_wire::types::Blob>,
    }

    #[derive(Default, Deserialize)]
    pub struct OptInPhoneNumberInput {
        #[serde(rename = "phoneNumber")]
        pub phone_number: Option<String>,
    }

impl std::fmt::Debug for OptInPhoneNumberInput {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("OptInPhoneNumberInput").finish_non_exhaustive()
    }
}

    #[derive(Debug, Default, Deserialize)]
    pub struct PublishBatchInput {
        #[serde(rename = "TopicArn")]
        pub topic_arn: Option<String>,
        #[serde(rename = "PublishBatchRequestEntries")]
        pub publish_batch_request_entries: Option<Vec<PublishBatchRequestEntry>>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct PublishBatchRequestEntry {
        #[serde(rename = "Id")]
        pub id: Option<String>,
        #[serde(rename = "Message")]
        pub message: Option<api_wire::text::SharedText>,
        #[serde(rename = "Subject")]
        pub subject: Option<String>,
        #[serde(rename = "MessageStructure")]
        pub message_structure: Option<String>,
        #[serde(rename = "MessageAttributes")]
        pub message_attributes: Option<std::collections::BTreeMap<String, PublishAttributeValue>>,
        #[serde(rename = "MessageDeduplicationId")]
        pub message_deduplication_id: Option<String>,
        #[serde(rename = "MessageGroupId")]
        pub message_group_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct PublishInput {
        #[serde(rename = "TopicArn")]
        pub topic_arn: Option<String>,
        #[serde(rename = "TargetArn")]
        pub target_arn: Option<String>,
        #[serde(rename = "PhoneNumber")]
        pub phone_number: Option<String>,
        #[serde(rename = "Message")]
        pub message: Option<api_wire::text::SharedText>,
        #[serde(rename = "Subject")]
        pub subject: Option<String>,
        #[serde(rename = "MessageStructure")]
        pub message_structure: Option<String>,
        #[serde(rename = "MessageAttributes")]
        pub message_attributes: Option<std::collections::BTreeMap<String, PublishAttributeValue>>,
        #[serde(rename = "MessageDeduplicationId")]
        pub message_deduplication_id: Option<String>,
        #[serde(rename = "MessageGroupId")]
        pub message_group_id: Option<String>,
    }

impl std::fmt::Debug for PublishInput {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("PublishInput").finish_non_exhaustive()
    }
}

    #[derive(Debug, Default, Deserialize)]
    pub struct PutDataProtectionPolicyInput {
        #[serde(rename = "ResourceArn")]
        pub resource_arn: Option<String>,
        #[serde(rename = "DataProtectionPolicy")]
        pub data_protection_policy: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct RemovePermissionInput {
        #[serde(rename = "TopicArn")]
        pub topic_arn: Option<String>,
        #[serde(rename = "Label")]
        pub label: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct SetEndpointAttributesInput {
        #[serde(rename = "EndpointArn")]
        pub endpoint_arn: Option<String>,
        #[serde(rename = "Attributes")]
        pub attributes: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct SetPlatformApplicationAttributesInput {
        #[serde(rename = "PlatformApplicationArn")]
        pub platform_application_arn: Option<String>,
        #[serde(rename = "Attributes")]
        pub attributes: Option<std::collections::BTreeMap<String, String>>,
    }

impl std::fmt::Debug for SetPlatformApplicationAttributesInput {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("SetPlatformApplicationAttributesInput").finish_non_exhaustive()
    }
}

    #[derive(Debug, Default, Deserialize)]
    pub struct SetSmsAttributesInput {
        #[serde(rename = "attributes")]
        pub attributes: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct SetSubscriptionAttributesInput {
        #[serde(rename = "SubscriptionArn")]
        pub subscription_arn: Option<String>,
        #[serde(rename = "AttributeName")]
        pub attribute_name: Option<String>,
        #[serde(rename = "AttributeValue")]
        pub attribute_value: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct SetTopicAttributesInput {
        #[serde(rename = "TopicArn")]
        pub topic_arn: Option<String>,
        #[serde(rename = "AttributeName")]
        pub attribute_name: Option<String>,
        #[serde(rename = "AttributeValue")]
        pub attribute_value: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct SubscribeInput {
        #[serde(rename = "TopicArn")]
        pub topic_arn: Option<String>,
        #[serde(rename = "Protocol")]
        pub protocol: Option<String>,
        #[serde(rename = "Endpoint")]
        pub endpoint: Option<String>,
        #[serde(rename = "Attributes")]
        pub attributes: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "ReturnSubscriptionArn")]
        pub return_subscription_arn: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct TopicTag {
        #[serde(rename = "Key")]
        pub key: Option<String>,
        #[serde(rename = "Value")]
        pub value: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct TagResourceRequest {
        #[serde(rename = "ResourceArn")]
        pub resource_arn: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<TopicTag>>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct UnsubscribeInput {
        #[serde(rename = "SubscriptionArn")]
        pub subscription_arn: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct UntagResourceRequest {
        #[serde(rename = "ResourceArn")]
        pub resource_arn: Option<String>,
        #[serde(rename = "TagKeys")]
        pub tag_keys: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct VerifySmsSandboxPhoneNumberInput {
        #[serde(rename = "PhoneNumber")]
        pub phone_number: Option<String>,
        #[serde(rename = "OneTimePassword")]
        pub one_time_password: Option<String>,
    }

impl std::fmt::Debug for VerifySmsSandboxPhoneNumberInput {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("VerifySmsSandboxPhoneNumberInput").finish_non_exhaustive()
    }
}
}
