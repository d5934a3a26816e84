//! The wire types of `sqs-2012-11-05`, generated from its model.
//! Do not edit: change `operations.toml`, and run `cargo run -p api-codegen`.

#![allow(unreachable_pub, unused, clippy::all, reason = "generated")]

use api_wire::protocol;
use api_wire::validation::{self, enumeration};
use serde::Serialize;

pub use api_wire::protocol::EmptyOutput;

protocol::operations! {
    AddPermission { on_resource: true, has_result: false, members: &[] }
    CancelMessageMoveTask { on_resource: false, has_result: true, members: &[] }
    ChangeMessageVisibility { on_resource: true, has_result: false, members: &[] }
    ChangeMessageVisibilityBatch { on_resource: true, has_result: true, members: &[protocol::CollectionMember::list("Entries", "ChangeMessageVisibilityBatchRequestEntry"), protocol::CollectionMember::list("Successful", "ChangeMessageVisibilityBatchResultEntry")] }
    CreateQueue { on_resource: false, has_result: true, members: &[] }
    DeleteMessage { on_resource: true, has_result: false, members: &[] }
    DeleteMessageBatch { on_resource: true, has_result: true, members: &[protocol::CollectionMember::list("Entries", "DeleteMessageBatchRequestEntry"), protocol::CollectionMember::list("Successful", "DeleteMessageBatchResultEntry")] }
    DeleteQueue { on_resource: true, has_result: false, members: &[] }
    GetQueueAttributes { on_resource: true, has_result: true, members: &[] }
    GetQueueUrl { on_resource: true, has_result: true, members: &[] }
    ListDeadLetterSourceQueues { on_resource: true, has_result: true, members: &[] }
    ListMessageMoveTasks { on_resource: false, has_result: true, members: &[protocol::CollectionMember::list("Results", "ListMessageMoveTasksResultEntry")] }
    ListQueueTags { on_resource: true, has_result: true, members: &[] }
    ListQueues { on_resource: false, has_result: true, members: &[] }
    PurgeQueue { on_resource: true, has_result: false, members: &[] }
    ReceiveMessage { on_resource: true, has_result: true, members: &[] }
    RemovePermission { on_resource: true, has_result: false, members: &[] }
    SendMessage { on_resource: true, has_result: true, members: &[] }
    SendMessageBatch { on_resource: true, has_result: true, members: &[protocol::CollectionMember::list("Entries", "SendMessageBatchRequestEntry"), protocol::CollectionMember::list("Successful", "SendMessageBatchResultEntry")] }
    SetQueueAttributes { on_resource: true, has_result: false, members: &[] }
    StartMessageMoveTask { on_resource: false, has_result: true, members: &[] }
    TagQueue { on_resource: true, has_result: false, members: &[] }
    UntagQueue { on_resource: true, has_result: false, members: &[] }
}

/// Calls a macro with its own arguments, and then a row `Operation => handler,` for each operation.
#[macro_export]
macro_rules! with_handlers {
    ($($callback:ident)::+! { $($arguments:tt)* }) => {
        $($callback)::+! {
            $($arguments)*
            AddPermission => add_permission,
            CancelMessageMoveTask => cancel_message_move_task,
            ChangeMessageVisibility => change_message_visibility,
            ChangeMessageVisibilityBatch => change_message_visibility_batch,
            CreateQueue => create_queue,
            DeleteMessage => delete_message,
            DeleteMessageBatch => delete_message_batch,
            DeleteQueue => delete_queue,
            GetQueueAttributes => get_queue_attributes,
            GetQueueUrl => get_queue_url,
            ListDeadLetterSourceQueues => list_dead_letter_source_queues,
            ListMessageMoveTasks => list_message_move_tasks,
            ListQueueTags => list_queue_tags,
            ListQueues => list_queues,
            PurgeQueue => purge_queue,
            ReceiveMessage => receive_message,
            RemovePermission => remove_permission,
            SendMessage => send_message,
            SendMessageBatch => send_message_batch,
            SetQueueAttributes => set_queue_attributes,
            StartMessageMoveTask => start_message_move_task,
            TagQueue => tag_queue,
            UntagQueue => untag_queue,
        }
    };
}

pub use unchecked::AddPermissionRequest;

pub use unchecked::CancelMessageMoveTaskRequest;

#[derive(Debug, Default, Serialize)]
pub struct CancelMessageMoveTaskResult {
    #[serde(rename = "ApproximateNumberOfMessagesMoved")]
    pub approximate_number_of_messages_moved: u64,
}

pub use unchecked::ChangeMessageVisibilityBatchRequest;

pub use unchecked::ChangeMessageVisibilityBatchRequestEntry;

pub use unchecked::ChangeMessageVisibilityRequest;

pub use unchecked::CreateQueueRequest;

#[derive(Debug, Default, Serialize)]
pub struct CreateQueueResult {
    #[serde(rename = "QueueUrl")]
    pub queue_url: String,
}

pub use unchecked::DeleteMessageBatchRequest;

pub use unchecked::DeleteMessageBatchRequestEntry;

pub use unchecked::DeleteMessageRequest;

pub use unchecked::DeleteQueueRequest;

pub use unchecked::GetQueueAttributesRequest;

#[derive(Debug, Default, Serialize)]
pub struct GetQueueAttributesResult {
    #[serde(rename = "Attributes", skip_serializing_if = "std::collections::BTreeMap::is_empty")]
    pub attributes: std::collections::BTreeMap<String, String>,
}

pub use unchecked::GetQueueUrlRequest;

#[derive(Debug, Default, Serialize)]
pub struct GetQueueUrlResult {
    #[serde(rename = "QueueUrl")]
    pub queue_url: String,
}

pub use unchecked::ListDeadLetterSourceQueuesRequest;

#[derive(Debug, Default, Serialize)]
pub struct ListDeadLetterSourceQueuesResult {
    #[serde(rename = "queueUrls")]
    pub queue_urls: Vec<String>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

pub use unchecked::ListMessageMoveTasksRequest;

#[derive(Debug, Default, Serialize)]
pub struct ListMessageMoveTasksResult {
    #[serde(rename = "Results", skip_serializing_if = "Vec::is_empty")]
    pub results: Vec<MoveTaskEntry>,
}

#[derive(Debug, Serialize)]
pub struct MoveTaskEntry {
    #[serde(rename = "TaskHandle", skip_serializing_if = "Option::is_none")]
    pub task_handle: Option<crate::move_task::TaskHandle>,
    #[serde(rename = "Status")]
    pub status: crate::move_task::MoveTaskStatus,
    #[serde(rename = "SourceArn")]
    pub source_arn: crate::queue_arn::QueueArn,
    #[serde(rename = "DestinationArn", skip_serializing_if = "Option::is_none")]
    pub destination_arn: Option<crate::queue_arn::QueueArn>,
    #[serde(rename = "MaxNumberOfMessagesPerSecond", skip_serializing_if = "Option::is_none")]
    pub max_number_of_messages_per_second: Option<u32>,
    #[serde(rename = "ApproximateNumberOfMessagesMoved")]
    pub approximate_number_of_messages_moved: u64,
    #[serde(rename = "ApproximateNumberOfMessagesToMove", skip_serializing_if = "Option::is_none")]
    pub approximate_number_of_messages_to_move: Option<u64>,
    #[serde(rename = "FailureReason", skip_serializing_if = "Option::is_none")]
    pub failure_reason: Option<String>,
    #[serde(rename = "StartedTimestamp")]
    pub started_timestamp: u64,
}

pub use unchecked::ListQueueTagsRequest;

#[derive(Debug, Default, Serialize)]
pub struct ListQueueTagsResult {
    #[serde(rename = "Tags", skip_serializing_if = "std::collections::BTreeMap::is_empty")]
    pub tags: std::collections::BTreeMap<String, String>,
}

pub use unchecked::ListQueuesRequest;

#[derive(Debug, Default, Serialize)]
pub struct ListQueuesResult {
    #[serde(rename = "QueueUrls", skip_serializing_if = "Vec::is_empty")]
    pub queue_urls: Vec<String>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Debug, Serialize)]
pub struct ReceiveMessageResultEntry {
    #[serde(rename = "MessageId")]
    pub message_id: api_wire::types::MessageId,
    #[serde(rename = "ReceiptHandle")]
    pub receipt_handle: crate::receipt::ReceiptHandle,
    #[serde(rename = "MD5OfBody")]
    pub md5_of_body: crate::md5::Md5Hex,
    #[serde(rename = "Body")]
    pub body: api_wire::text::SharedText,
    #[serde(rename = "Attributes", skip_serializing_if = "std::collections::BTreeMap::is_empty")]
    pub attributes: std::collections::BTreeMap<&'static str, String>,
    #[serde(rename = "MD5OfMessageAttributes", skip_serializing_if = "Option::is_none")]
    pub md5_of_message_attributes: Option<crate::md5::Md5Hex>,
    #[serde(rename = "MessageAttributes", skip_serializing_if = "crate::message_attributes::ReturnedAttributes::is_empty")]
    pub message_attributes: crate::message_attributes::ReturnedAttributes,
}

pub use unchecked::MessageAttributeValue;

pub use unchecked::PurgeQueueRequest;

pub use unchecked::ReceiveMessageRequest;

#[derive(Debug, Default, Serialize)]
pub struct ReceiveMessageResult {
    #[serde(rename = "Messages", skip_serializing_if = "Vec::is_empty")]
    pub messages: Vec<ReceiveMessageResultEntry>,
}

pub use unchecked::RemovePermissionRequest;

pub use unchecked::SendMessageBatchRequest;

pub use unchecked::SendMessageBatchRequestEntry;

#[derive(Debug, Serialize)]
pub struct SendMessageBatchResultEntry {
    #[serde(rename = "Id")]
    pub id: crate::batch::EntryId,
    #[serde(rename = "MessageId")]
    pub message_id: api_wire::types::MessageId,
    #[serde(rename = "MD5OfMessageBody")]
    pub md5_of_message_body: crate::md5::Md5Hex,
    #[serde(rename = "MD5OfMessageAttributes", skip_serializing_if = "Option::is_none")]
    pub md5_of_message_attributes: Option<crate::md5::Md5Hex>,
    #[serde(rename = "MD5OfMessageSystemAttributes", skip_serializing_if = "Option::is_none")]
    pub md5_of_message_system_attributes: Option<crate::md5::Md5Hex>,
    #[serde(rename = "SequenceNumber", skip_serializing_if = "Option::is_none")]
    pub sequence_number: Option<crate::sequence_number::SequenceNumber>,
}

pub use unchecked::SendMessageRequest;

#[derive(Debug, Serialize)]
pub struct SendMessageResult {
    #[serde(rename = "MessageId")]
    pub message_id: api_wire::types::MessageId,
    #[serde(rename = "MD5OfMessageBody")]
    pub md5_of_message_body: crate::md5::Md5Hex,
    #[serde(rename = "MD5OfMessageAttributes", skip_serializing_if = "Option::is_none")]
    pub md5_of_message_attributes: Option<crate::md5::Md5Hex>,
    #[serde(rename = "MD5OfMessageSystemAttributes", skip_serializing_if = "Option::is_none")]
    pub md5_of_message_system_attributes: Option<crate::md5::Md5Hex>,
    #[serde(rename = "SequenceNumber", skip_serializing_if = "Option::is_none")]
    pub sequence_number: Option<crate::sequence_number::SequenceNumber>,
}

pub use unchecked::SetQueueAttributesRequest;

pub use unchecked::StartMessageMoveTaskRequest;

#[derive(Debug, Serialize)]
pub struct StartMessageMoveTaskResult {
    #[serde(rename = "TaskHandle")]
    pub task_handle: crate::move_task::TaskHandle,
}

pub use unchecked::TagQueueRequest;

pub use unchecked::UntagQueueRequest;

pub type AddPermissionInput = AddPermissionRequest;

impl validation::Validate for AddPermissionRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for AddPermissionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type CancelMessageMoveTaskInput = CancelMessageMoveTaskRequest;

pub type CancelMessageMoveTaskOutput = CancelMessageMoveTaskResult;

impl validation::Validate for CancelMessageMoveTaskRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for CancelMessageMoveTaskRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type ChangeMessageVisibilityInput = ChangeMessageVisibilityRequest;

impl validation::Validate for ChangeMessageVisibilityRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for ChangeMessageVisibilityRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type ChangeMessageVisibilityBatchInput = ChangeMessageVisibilityBatchRequest;

impl validation::Validate for ChangeMessageVisibilityBatchRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for ChangeMessageVisibilityBatchRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type CreateQueueInput = CreateQueueRequest;

pub type CreateQueueOutput = CreateQueueResult;

impl validation::Validate for CreateQueueRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for CreateQueueRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type DeleteMessageInput = DeleteMessageRequest;

impl validation::Validate for DeleteMessageRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for DeleteMessageRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type DeleteMessageBatchInput = DeleteMessageBatchRequest;

impl validation::Validate for DeleteMessageBatchRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for DeleteMessageBatchRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type DeleteQueueInput = DeleteQueueRequest;

impl validation::Validate for DeleteQueueRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for DeleteQueueRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type GetQueueAttributesInput = GetQueueAttributesRequest;

pub type GetQueueAttributesOutput = GetQueueAttributesResult;

impl validation::Validate for GetQueueAttributesRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for GetQueueAttributesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type GetQueueUrlInput = GetQueueUrlRequest;

pub type GetQueueUrlOutput = GetQueueUrlResult;

impl validation::Validate for GetQueueUrlRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for GetQueueUrlRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type ListDeadLetterSourceQueuesInput = ListDeadLetterSourceQueuesRequest;

pub type ListDeadLetterSourceQueuesOutput = ListDeadLetterSourceQueuesResult;

impl validation::Validate for ListDeadLetterSourceQueuesRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for ListDeadLetterSourceQueuesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type ListMessageMoveTasksInput = ListMessageMoveTasksRequest;

pub type ListMessageMoveTasksOutput = ListMessageMoveTasksResult;

impl validation::Validate for ListMessageMoveTasksRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for ListMessageMoveTasksRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type ListQueueTagsInput = ListQueueTagsRequest;

pub type ListQueueTagsOutput = ListQueueTagsResult;

impl validation::Validate for ListQueueTagsRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for ListQueueTagsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type ListQueuesInput = ListQueuesRequest;

pub type ListQueuesOutput = ListQueuesResult;

impl validation::Validate for ListQueuesRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for ListQueuesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type PurgeQueueInput = PurgeQueueRequest;

impl validation::Validate for PurgeQueueRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for PurgeQueueRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type ReceiveMessageInput = ReceiveMessageRequest;

pub type ReceiveMessageOutput = ReceiveMessageResult;

impl validation::Validate for ReceiveMessageRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for ReceiveMessageRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type RemovePermissionInput = RemovePermissionRequest;

impl validation::Validate for RemovePermissionRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for RemovePermissionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type SendMessageInput = SendMessageRequest;

pub type SendMessageOutput = SendMessageResult;

impl validation::Validate for SendMessageRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for SendMessageRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type SendMessageBatchInput = SendMessageBatchRequest;

impl validation::Validate for SendMessageBatchRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for SendMessageBatchRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type SetQueueAttributesInput = SetQueueAttributesRequest;

impl validation::Validate for SetQueueAttributesRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for SetQueueAttributesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type StartMessageMoveTaskInput = StartMessageMoveTaskRequest;

pub type StartMessageMoveTaskOutput = StartMessageMoveTaskResult;

impl validation::Validate for StartMessageMoveTaskRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for StartMessageMoveTaskRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type TagQueueInput = TagQueueRequest;

impl validation::Validate for TagQueueRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for TagQueueRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

pub type UntagQueueInput = UntagQueueRequest;

impl validation::Validate for UntagQueueRequest {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for UntagQueueRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

/// Requests as they are decoded, before validation.
pub mod unchecked {
    use serde::Deserialize;

    #[derive(Debug, Default, Deserialize)]
    pub struct AddPermissionRequest {
        #[serde(rename = "QueueUrl")]
        pub queue_url: Option<String>,
        #[serde(rename = "Label")]
        pub label: Option<String>,
        #[serde(rename = "AWSAccountIds")]
        pub aws_account_ids: Option<Vec<String>>,
        #[serde(rename = "Actions")]
        pub actions: Option<Vec<String>>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct CancelMessageMoveTaskRequest {
        #[serde(rename = "TaskHandle")]
        pub task_handle: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct ChangeMessageVisibilityBatchRequest {
        #[serde(rename = "QueueUrl")]
        pub queue_url: Option<String>,
        #[serde(rename = "Entries")]
        pub entries: Option<Vec<ChangeMessageVisibilityBatchRequestEntry>>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct ChangeMessageVisibilityBatchRequestEntry {
        #[serde(rename = "Id")]
        pub id: Option<String>,
        #[serde(rename = "ReceiptHandle")]
        pub receipt_handle: Option<String>,
        #[serde(rename = "VisibilityTimeout")]
        pub visibility_timeout: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct ChangeMessageVisibilityRequest {
        #[serde(rename = "QueueUrl")]
        pub queue_url: Option<String>,
        #[serde(rename = "ReceiptHandle")]
        pub receipt_handle: Option<String>,
        #[serde(rename = "VisibilityTimeout")]
        pub visibility_timeout: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct CreateQueueRequest {
        #[serde(rename = "QueueName")]
        pub queue_name: Option<String>,
        #[serde(rename = "Attributes")]
        pub attributes: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "tags")]
        pub tags: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct DeleteMessageBatchRequest {
        #[serde(rename = "QueueUrl")]
        pub queue_url: Option<String>,
        #[serde(rename = "Entries")]
        pub entries: Option<Vec<DeleteMessageBatchRequestEntry>>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct DeleteMessageBatchRequestEntry {
        #[serde(rename = "Id")]
        pub id: Option<String>,
        #[serde(rename = "ReceiptHandle")]
        pub receipt_handle: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct DeleteMessageRequest {
        #[serde(rename = "QueueUrl")]
        pub queue_url: Option<String>,
        #[serde(rename = "ReceiptHandle")]
        pub receipt_handle: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct DeleteQueueRequest {
        #[serde(rename = "QueueUrl")]
        pub queue_url: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct GetQueueAttributesRequest {
        #[serde(rename = "QueueUrl")]
        pub queue_url: Option<String>,
        #[serde(rename = "AttributeNames")]
        pub attribute_names: Option<Vec<String>>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct GetQueueUrlRequest {
        #[serde(rename = "QueueName")]
        pub queue_name: Option<String>,
        #[serde(rename = "QueueOwnerAWSAccountId")]
        pub queue_owner_aws_account_id: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct ListDeadLetterSourceQueuesRequest {
        #[serde(rename = "QueueUrl")]
        pub queue_url: Option<String>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "MaxResults")]
        pub max_results: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct ListMessageMoveTasksRequest {
        #[serde(rename = "SourceArn")]
        pub source_arn: Option<String>,
        #[serde(rename = "MaxResults")]
        pub max_results: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct ListQueueTagsRequest {
        #[serde(rename = "QueueUrl")]
        pub queue_url: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct ListQueuesRequest {
        #[serde(rename = "QueueNamePrefix")]
        pub queue_name_prefix: Option<String>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "MaxResults")]
        pub max_results: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct MessageAttributeValue {
        #[serde(rename = "DataType")]
        pub data_type: Option<String>,
        #[serde(rename = "StringValue")]
        pub string_value: Option<String>,
        #[serde(rename = "BinaryValue")]
        pub binary_value: Option<api_wire::types::Blob>,
        #[serde(rename = "StringListValues")]
        pub string_list_values: Option<Vec<String>>,
        #[serde(rename = "BinaryListValues")]
        pub binary_list_values: Option<Vec<api_wire::types::Blob>>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct PurgeQueueRequest {
        #[serde(rename = "QueueUrl")]
        pub queue_url: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct ReceiveMessageRequest {
        #[serde(rename = "QueueUrl")]
        pub queue_url: Option<String>,
        #[serde(rename = "AttributeNames")]
        pub attribute_names: Option<Vec<String>>,
        #[serde(rename = "MessageSystemAttributeNames")]
        pub message_system_attribute_names: Option<Vec<String>>,
        #[serde(rename = "MessageAttributeNames")]
        pub message_attribute_names: Option<Vec<String>>,
        #[serde(rename = "MaxNumberOfMessages")]
        pub max_number_of_messages: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "VisibilityTimeout")]
        pub visibility_timeout: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "WaitTimeSeconds")]
        pub wait_time_seconds: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "ReceiveRequestAttemptId")]
        pub receive_request_attempt_id: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct RemovePermissionRequest {
        #[serde(rename = "QueueUrl")]
        pub queue_url: Option<String>,
        #[serde(rename = "Label")]
        pub label: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct SendMessageBatchRequest {
        #[serde(rename = "QueueUrl")]
        pub queue_url: Option<String>,
        #[serde(rename = "Entries")]
        pub entries: Option<Vec<SendMessageBatchRequestEntry>>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct SendMessageBatchRequestEntry {
        #[serde(rename = "Id")]
        pub id: Option<String>,
        #[serde(rename = "MessageBody")]
        pub message_body: Option<api_wire::text::SharedText>,
        #[serde(rename = "DelaySeconds")]
        pub delay_seconds: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MessageAttributes")]
        pub message_attributes: Option<std::collections::BTreeMap<String, MessageAttributeValue>>,
        #[serde(rename = "MessageSystemAttributes")]
        pub message_system_attributes: Option<std::collections::BTreeMap<String, MessageAttributeValue>>,
        #[serde(rename = "MessageDeduplicationId")]
        pub message_deduplication_id: Option<String>,
        #[serde(rename = "MessageGroupId")]
        pub message_group_id: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct SendMessageRequest {
        #[serde(rename = "QueueUrl")]
        pub queue_url: Option<String>,
        #[serde(rename = "MessageBody")]
        pub message_body: Option<api_wire::text::SharedText>,
        #[serde(rename = "DelaySeconds")]
        pub delay_seconds: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MessageAttributes")]
        pub message_attributes: Option<std::collections::BTreeMap<String, MessageAttributeValue>>,
        #[serde(rename = "MessageSystemAttributes")]
        pub message_system_attributes: Option<std::collections::BTreeMap<String, MessageAttributeValue>>,
        #[serde(rename = "MessageDeduplicationId")]
        pub message_deduplication_id: Option<String>,
        #[serde(rename = "MessageGroupId")]
        pub message_group_id: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct SetQueueAttributesRequest {
        #[serde(rename = "QueueUrl")]
        pub queue_url: Option<String>,
        #[serde(rename = "Attributes")]
        pub attributes: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct StartMessageMoveTaskRequest {
        #[serde(rename = "SourceArn")]
        pub source_arn: Option<String>,
        #[serde(rename = "DestinationArn")]
        pub destination_arn: Option<String>,
        #[serde(rename = "MaxNumberOfMessagesPerSecond")]
        pub max_number_of_messages_per_second: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct TagQueueRequest {
        #[serde(rename = "QueueUrl")]
        pub queue_url: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct UntagQueueRequest {
        #[serde(rename = "QueueUrl")]
        pub queue_url: Option<String>,
        #[serde(rename = "TagKeys")]
        pub tag_keys: Option<Vec<String>>,
    }
}
