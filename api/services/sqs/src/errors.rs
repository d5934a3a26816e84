//! SQS errors: a row for each kind, and a constructor with AWS's wording for each cause.
//!
//! Query codes and statuses come from the `error` traits of the former query model (2012-11-05).
//! The JSON model has no statuses, which means 400. Observed AWS behaviour overrides the models:
//! JSON also uses 403 for `PurgeQueueInProgress` and `OverLimit`, and 404 for an invalid receipt
//! handle.

use std::fmt::Display;

use api_wire::error::{
    ApiError, ErrorSpec, INVALID_PARAMETER_VALUE, MISSING_PARAMETER, invalid_value, specs,
};

use super::body::BadCharacter;

/// The code prefix that most of SQS's errors have in the query protocol.
macro_rules! legacy {
    ($name:literal) => {
        ErrorSpec::sender($name).query_code(concat!("AWS.SimpleQueueService.", $name))
    };
}

specs! {
    /// Two entries of a batch have the same id.
    BATCH_ENTRY_IDS_NOT_DISTINCT = legacy!("BatchEntryIdsNotDistinct");
    /// The messages of a batch are too long together.
    BATCH_REQUEST_TOO_LONG = legacy!("BatchRequestTooLong");
    /// A batch has no entries.
    EMPTY_BATCH_REQUEST = legacy!("EmptyBatchRequest");
    /// The queue URL is invalid.
    INVALID_ADDRESS = ErrorSpec::sender("InvalidAddress").query_status(404);
    /// There is no such queue attribute, or not for queues of this type.
    INVALID_ATTRIBUTE_NAME = ErrorSpec::sender("InvalidAttributeName");
    /// A queue attribute cannot have this value.
    INVALID_ATTRIBUTE_VALUE = ErrorSpec::sender("InvalidAttributeValue");
    /// The id of a batch entry has invalid characters or is too long.
    INVALID_BATCH_ENTRY_ID = legacy!("InvalidBatchEntryId");
    /// A message has characters that XML cannot carry.
    INVALID_MESSAGE_CONTENTS = ErrorSpec::sender("InvalidMessageContents");
    /// The caller may not use the KMS key.
    KMS_ACCESS_DENIED = ErrorSpec::sender("KmsAccessDenied")
        .query_code("KMS.AccessDeniedException");
    /// The KMS key is disabled.
    KMS_DISABLED = ErrorSpec::sender("KmsDisabled").query_code("KMS.DisabledException");
    /// The KMS key is pending deletion.
    KMS_INVALID_STATE = ErrorSpec::sender("KmsInvalidState")
        .query_code("KMS.InvalidStateException");
    /// The KMS key does not exist.
    KMS_NOT_FOUND = ErrorSpec::sender("KmsNotFound").query_code("KMS.NotFoundException");
    /// A message is visible again.
    MESSAGE_NOT_INFLIGHT = legacy!("MessageNotInflight");
    /// Too many messages are in flight, or a policy exceeds a limit.
    OVER_LIMIT = ErrorSpec::sender("OverLimit").status(403);
    /// A queue was purged a moment ago.
    PURGE_QUEUE_IN_PROGRESS = legacy!("PurgeQueueInProgress").status(403);
    /// A queue of this name was deleted a moment ago.
    QUEUE_DELETED_RECENTLY = legacy!("QueueDeletedRecently");
    /// The queue does not exist. Many programs match on the query protocol's longer message.
    QUEUE_DOES_NOT_EXIST = ErrorSpec::sender("QueueDoesNotExist")
        .query_code("AWS.SimpleQueueService.NonExistentQueue")
        .query_message("The specified queue does not exist for this wsdl version.");
    /// The same error to a caller without permission, whose message is the same in all protocols.
    QUEUE_IS_HIDDEN = ErrorSpec::sender("QueueDoesNotExist")
        .query_code("AWS.SimpleQueueService.NonExistentQueue");
    /// A queue of this name exists with other attributes.
    QUEUE_NAME_EXISTS = ErrorSpec::sender("QueueNameExists").query_code("QueueAlreadyExists");
    /// The receipt handle was not issued by Millrace.
    RECEIPT_HANDLE_IS_INVALID = ErrorSpec::sender("ReceiptHandleIsInvalid").status(404);
    /// The server is overloaded; SDKs slow down and retry.
    REQUEST_THROTTLED = ErrorSpec::sender("RequestThrottled").query_status(403);
    /// A batch has more than ten entries.
    TOO_MANY_ENTRIES_IN_BATCH_REQUEST = legacy!("TooManyEntriesInBatchRequest");
    /// A queue or a move task that a member names does not exist.
    RESOURCE_NOT_FOUND = ErrorSpec::sender("ResourceNotFoundException").status(404);
    /// An entry of a batch lacks a required member. Only failed entries have this code.
    EMPTY_VALUE = ErrorSpec::sender("EmptyValue");
    /// The feature exists in the model but not in the service.
    UNSUPPORTED_OPERATION = legacy!("UnsupportedOperation");
}

/// [`BATCH_ENTRY_IDS_NOT_DISTINCT`].
pub(crate) fn batch_entry_ids_not_distinct(id: &str) -> ApiError {
    ApiError::new(&BATCH_ENTRY_IDS_NOT_DISTINCT, format!("Id {id} repeated."))
}

/// [`BATCH_REQUEST_TOO_LONG`].
pub fn batch_request_too_long(bytes: usize, bytes_max: usize) -> ApiError {
    let message = format!(
        "Batch requests cannot be longer than {bytes_max} bytes. You have sent {bytes} bytes."
    );
    ApiError::new(&BATCH_REQUEST_TOO_LONG, message)
}

/// [`EMPTY_BATCH_REQUEST`]; `entry` is the query protocol's name for an entry.
pub(crate) fn empty_batch_request(entry: &str) -> ApiError {
    ApiError::new(
        &EMPTY_BATCH_REQUEST,
        format!("There should be at least one {entry} in the request."),
    )
}

/// [`TOO_MANY_ENTRIES_IN_BATCH_REQUEST`].
pub(crate) fn too_many_entries(entries: usize, entries_max: usize) -> ApiError {
    let message = format!(
        "Maximum number of entries per request are {entries_max}. You have sent {entries}."
    );
    ApiError::new(&TOO_MANY_ENTRIES_IN_BATCH_REQUEST, message)
}

/// [`INVALID_BATCH_ENTRY_ID`].
pub(crate) fn invalid_batch_entry_id() -> ApiError {
    ApiError::new(
        &INVALID_BATCH_ENTRY_ID,
        "A batch entry id can only contain alphanumeric characters, hyphens and underscores. \
         It can be at most 80 letters long.",
    )
}

/// [`INVALID_ADDRESS`].
pub(crate) fn invalid_address(url: &str) -> ApiError {
    ApiError::new(&INVALID_ADDRESS, format!("The address {url} is not valid for this endpoint."))
}

/// [`INVALID_ATTRIBUTE_NAME`].
pub(crate) fn unknown_attribute(name: &str) -> ApiError {
    ApiError::new(&INVALID_ATTRIBUTE_NAME, format!("Unknown Attribute {name}."))
}

/// [`INVALID_ATTRIBUTE_NAME`]: the attribute is for FIFO queues.
pub(crate) fn only_for_fifo_queues(name: &str) -> ApiError {
    let message = format!("You can specify the {name} only when FifoQueue is set to true.");
    ApiError::new(&INVALID_ATTRIBUTE_NAME, message)
}

/// [`INVALID_ATTRIBUTE_NAME`], which AWS answers here although it is the values that exclude each
/// other.
pub(crate) fn two_kinds_of_encryption() -> ApiError {
    ApiError::new(
        &INVALID_ATTRIBUTE_NAME,
        "You can use one type of server-side encryption (SSE) at one time. You can either enable KMS SSE or SQS SSE.",
    )
}

/// [`INVALID_ATTRIBUTE_VALUE`].
pub(crate) fn invalid_attribute_value(name: &str) -> ApiError {
    ApiError::new(&INVALID_ATTRIBUTE_VALUE, format!("Invalid value for the parameter {name}."))
}

/// [`INVALID_ATTRIBUTE_VALUE`] with a reason.
pub(crate) fn invalid_attribute_value_because(name: &str, reason: impl Display) -> ApiError {
    ApiError::new(
        &INVALID_ATTRIBUTE_VALUE,
        format!("Invalid value for the parameter {name}. Reason: {reason}"),
    )
}

/// The characters that messages may have, as AWS lists them.
const CHARACTERS: &str = "#x9 | #xA | #xD | [#x20-#xD7FF] | [#xE000-#xFFFD] | [#x10000-#x10FFFF]";

/// [`INVALID_MESSAGE_CONTENTS`]: a body has a character that no message may have.
pub(crate) fn bad_character_in_body(bad: BadCharacter) -> ApiError {
    let message = format!(
        "Invalid binary character '{bad}' was found in the message body, the set of allowed characters is {CHARACTERS}."
    );
    ApiError::new(&INVALID_MESSAGE_CONTENTS, message)
}

/// An attribute's type or value has a forbidden character. AWS uses a different code than for
/// bodies.
pub(crate) fn bad_character_in_attribute(attribute: &str, bad: BadCharacter) -> ApiError {
    invalid_message_attribute(format!(
        "Invalid binary character '{bad}' was found in the message (user) attribute '{attribute}', the set of \
         allowed characters is {CHARACTERS}."
    ))
}

/// [`EMPTY_VALUE`]: the entry at `position`, from 1, has no such member, or an empty one. `entry` is
/// the query protocol's name for an entry.
pub(crate) fn empty_value(entry: &str, position: usize, member: &str) -> ApiError {
    ApiError::new(&EMPTY_VALUE, format!("No Value Found for {entry}.{position}.{member}."))
}

/// Converts an entry's error into the error for the whole batch.
pub(crate) fn as_batch_error(entry: ApiError) -> ApiError {
    if entry.is(&EMPTY_VALUE) {
        ApiError::new(&INVALID_PARAMETER_VALUE, entry.message().to_owned())
    } else {
        entry
    }
}

/// [`MESSAGE_NOT_INFLIGHT`].
pub fn message_not_inflight() -> ApiError {
    ApiError::new(&MESSAGE_NOT_INFLIGHT, "The message referred to is not in flight.")
}

/// [`OVER_LIMIT`]: the queue has as many messages in flight as it may have.
pub fn too_many_in_flight() -> ApiError {
    ApiError::new(&OVER_LIMIT, "The number of in flight messages has reached its limit.")
}

/// This attempt id was used before, and the messages of that receive have changed since.
pub fn attempt_not_retryable(attempt_id: &str) -> ApiError {
    invalid_value(
        attempt_id,
        "ReceiveRequestAttemptId",
        "The receiveRequestAttemptId is not valid anymore since the receive call is not retryable.",
    )
}

/// [`PURGE_QUEUE_IN_PROGRESS`].
pub fn purge_queue_in_progress(queue: &str) -> ApiError {
    let message = format!("Only one PurgeQueue operation on {queue} is allowed every 60 seconds.");
    ApiError::new(&PURGE_QUEUE_IN_PROGRESS, message)
}

/// [`QUEUE_DELETED_RECENTLY`].
pub fn queue_deleted_recently() -> ApiError {
    ApiError::new(
        &QUEUE_DELETED_RECENTLY,
        "You must wait 60 seconds after deleting a queue before you can create another with the same name.",
    )
}

/// [`QUEUE_DOES_NOT_EXIST`].
pub fn queue_does_not_exist() -> ApiError {
    ApiError::new(&QUEUE_DOES_NOT_EXIST, "The specified queue does not exist.")
}

/// [`QUEUE_IS_HIDDEN`].
pub fn queue_is_hidden() -> ApiError {
    let message = "The specified queue does not exist or you do not have access to it.";
    ApiError::new(&QUEUE_IS_HIDDEN, message)
}

/// [`QUEUE_NAME_EXISTS`]: the queue has another value of `attribute`.
pub fn queue_name_exists(attribute: &str) -> ApiError {
    let message = format!(
        "A queue already exists with the same name and a different value for attribute {attribute}"
    );
    ApiError::new(&QUEUE_NAME_EXISTS, message)
}

/// [`QUEUE_NAME_EXISTS`]: the queue has other tags. AWS ends the text with a space.
pub fn queue_has_other_tags() -> ApiError {
    let message = "A queue already exists with the same name and a different value for tags ";
    ApiError::new(&QUEUE_NAME_EXISTS, message)
}

/// [`RECEIPT_HANDLE_IS_INVALID`]: another queue gave it.
pub fn receipt_handle_of_other_queue(handle: impl Display) -> ApiError {
    let message = format!("The receipt handle \"{handle}\" is not valid for this queue.");
    ApiError::new(&RECEIPT_HANDLE_IS_INVALID, message)
}

/// [`RECEIPT_HANDLE_IS_INVALID`].
pub fn receipt_handle_is_invalid() -> ApiError {
    ApiError::new(&RECEIPT_HANDLE_IS_INVALID, "The input receipt handle is invalid.")
}

/// A batch entry has an invalid receipt handle. AWS quotes the handle here.
pub(crate) fn receipt_handle_is_invalid_in_batch(handle: &str) -> ApiError {
    let message = format!("The input receipt handle \"{handle}\" is not a valid receipt handle.");
    ApiError::new(&RECEIPT_HANDLE_IS_INVALID, message)
}

/// A FIFO queue has handed the message out again, or may.
pub fn receipt_handle_expired(handle: impl Display) -> ApiError {
    invalid_value(handle, "ReceiptHandle", "The receipt handle has expired.")
}

/// A batch entry has an expired receipt handle. AWS uses a different code and a short message here.
pub fn receipt_handle_expired_in_batch() -> ApiError {
    ApiError::new(&RECEIPT_HANDLE_IS_INVALID, "The receipt handle has expired")
}

/// The message whose visibility is to change is gone.
pub fn message_does_not_exist(handle: impl Display) -> ApiError {
    let reason = "Message does not exist or is not available for visibility timeout change.";
    invalid_value(handle, "ReceiptHandle", reason)
}

/// The message of a batch entry no longer exists.
pub fn message_is_gone_in_batch() -> ApiError {
    let message = "Message does not exist or is not available for visibility timeout change";
    ApiError::new(&RECEIPT_HANDLE_IS_INVALID, message)
}

/// A message would be invisible for more than twelve hours since it was received.
pub fn total_visibility_too_long(visibility_timeout: impl Display) -> ApiError {
    let reason = "Total VisibilityTimeout for the message is beyond the limit [43200 seconds].";
    invalid_value(visibility_timeout, "VisibilityTimeout", reason)
}

/// [`REQUEST_THROTTLED`].
pub fn request_throttled() -> ApiError {
    ApiError::new(&REQUEST_THROTTLED, "The request was denied due to request throttling.")
}

/// A message is longer than its queue allows. AWS has another message for it in a batch.
pub fn message_too_long(bytes_max: usize, in_batch: bool) -> ApiError {
    let what = if in_batch { "cannot be validated" } else { "are invalid" };
    let message = format!(
        "One or more parameters {what}. Reason: Message must be shorter than {bytes_max} bytes."
    );
    ApiError::new(&INVALID_PARAMETER_VALUE, message)
}

/// A message to a FIFO queue has no group. AWS has another code for it in a batch.
pub(crate) fn message_group_missing(in_batch: bool) -> ApiError {
    let spec = if in_batch { &INVALID_PARAMETER_VALUE } else { &MISSING_PARAMETER };
    ApiError::new(spec, "The request must contain the parameter MessageGroupId.")
}

/// A message to a FIFO queue has no deduplication id, given or derived.
pub(crate) fn deduplication_id_missing() -> ApiError {
    ApiError::new(
        &INVALID_PARAMETER_VALUE,
        "The queue should either have ContentBasedDeduplication enabled or MessageDeduplicationId provided \
         explicitly",
    )
}

/// A member is for the other type of queue.
pub(crate) fn invalid_for_queue_type(value: impl Display, member: &str) -> ApiError {
    invalid_value(
        value,
        member,
        "The request include parameter that is not valid for this queue type.",
    )
}

/// A policy or a permission names an action that SQS does not have.
pub(crate) fn unknown_action(action: impl Display) -> ApiError {
    let reason = "Please refer to the appropriate WSDL for a list of valid actions.";
    invalid_value(action, "ActionName", reason)
}

/// [`OVER_LIMIT`]: a policy would exceed a limit. AWS ends the message with a space.
pub fn too_much_in_policy(what: &str, found: impl Display, max: impl Display) -> ApiError {
    let message = format!("{found} {what} were found, maximum allowed is {max}. ");
    ApiError::new(&OVER_LIMIT, message)
}

/// A permission with this label already exists.
pub fn label_exists(label: &str) -> ApiError {
    invalid_value(label, "Label", "Already exists.")
}

/// No permission has this label.
pub fn no_such_label(label: &str) -> ApiError {
    invalid_value(label, "Label", "can't find label on existing policy.")
}

/// The queue has no policy to remove a permission from.
pub fn no_policy(label: &str) -> ApiError {
    invalid_value(label, "Label", "can't find label.")
}

/// The tag key has a prefix that AWS reserves.
pub(crate) fn system_tag() -> ApiError {
    let message = "Caller is an end user and not allowed to mutate system tags";
    ApiError::new(&INVALID_PARAMETER_VALUE, message)
}

/// A queue would have too many tags.
pub fn too_many_tags(queue: &str) -> ApiError {
    ApiError::new(&INVALID_PARAMETER_VALUE, format!("Too many tags added for queue {queue}."))
}

/// A message attribute breaks a rule.
pub(crate) fn invalid_message_attribute(message: impl Into<String>) -> ApiError {
    ApiError::new(&INVALID_PARAMETER_VALUE, message.into())
}

/// [`RESOURCE_NOT_FOUND`]: the queue that `member` names.
pub fn resource_not_found(member: &str) -> ApiError {
    let message =
        format!("The resource that you specified for the {member} parameter doesn't exist.");
    ApiError::new(&RESOURCE_NOT_FOUND, message)
}

/// [`RESOURCE_NOT_FOUND`]: a move task.
pub fn no_such_move_task() -> ApiError {
    ApiError::new(&RESOURCE_NOT_FOUND, "Task does not exist.")
}

/// The task handle was not issued by Millrace.
pub(crate) fn task_handle_is_invalid() -> ApiError {
    ApiError::new(&INVALID_PARAMETER_VALUE, "Value for parameter TaskHandle is invalid.")
}

/// The source of a move task must be a dead-letter queue.
pub fn not_a_dead_letter_queue() -> ApiError {
    let message = "Source queue must be configured as a Dead Letter Queue.";
    ApiError::new(&INVALID_PARAMETER_VALUE, message)
}

/// Messages would move to the queue that they are in.
pub fn move_to_itself() -> ApiError {
    let message = "Source queue arn and destination queue arn cannot be the same.";
    ApiError::new(&INVALID_PARAMETER_VALUE, message)
}

/// Messages would move from a FIFO queue to a standard one, or the other way.
pub fn move_to_other_type() -> ApiError {
    let message = "The source queue and destination queue must be of the same queue type.";
    ApiError::new(&INVALID_PARAMETER_VALUE, message)
}

/// Another move task of the queue has not ended.
pub fn move_task_already_running() -> ApiError {
    let message = "There is already a task running. Only one active task is allowed for a source queue arn at a given time.";
    ApiError::new(&INVALID_PARAMETER_VALUE, message)
}

/// A task that does not run cannot be cancelled.
pub fn move_task_not_running() -> ApiError {
    ApiError::new(&INVALID_PARAMETER_VALUE, "Only active tasks can be cancelled.")
}

/// The account has reached its quota of queues. AWS has none; this is its error for similar limits.
pub fn too_many_queues(limit: u64) -> ApiError {
    ApiError::new(&OVER_LIMIT, api_wire::error::quota_reached(limit, "queues"))
}
