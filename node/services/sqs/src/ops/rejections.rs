//! Converts catalog rejections to API errors.

use api_sqs::attributes::{POLICY_BYTES_MAX, STATEMENTS_MAX};
use api_sqs::{dead_letters, errors};
use api_wire::error::{self, ApiError};
use raft::command::catalog::{CatalogRejection, RejectionReason};

use super::unexpected_reply;

/// Converts a rejection of queue attributes to an error. Redrive policy errors quote the policy as
/// the caller wrote it.
pub(super) fn of_attributes(
    rejection: &CatalogRejection,
    redrive_policy: Option<&str>,
) -> ApiError {
    let quote = match rejection.reason() {
        RejectionReason::NoDeadLetterTarget => dead_letters::target_does_not_exist,
        RejectionReason::DeadLetterTargetOfOtherAccount => dead_letters::target_of_other_account,
        RejectionReason::DeadLetterTargetOfOtherRegion => dead_letters::target_of_other_region,
        RejectionReason::DeadLetterTargetOfOtherType => dead_letters::target_of_other_type,
        RejectionReason::DeadLetterTargetDenies => dead_letters::target_denies,
        _ => return error(rejection),
    };
    quote(redrive_policy.unwrap_or(&rejection.subject))
}

/// Converts a rejection to an error.
pub(super) fn error(rejection: &CatalogRejection) -> ApiError {
    let subject = &rejection.subject;
    match rejection.reason() {
        RejectionReason::ResourceDiffers => errors::queue_name_exists(subject),
        RejectionReason::DeletedRecently => errors::queue_deleted_recently(),
        RejectionReason::NoSuchResource => errors::queue_does_not_exist(),
        RejectionReason::NoNodes => error::service_unavailable(),
        RejectionReason::TooManyTags => errors::too_many_tags(subject),
        RejectionReason::LabelExists => errors::label_exists(subject),
        RejectionReason::NoPolicy => errors::no_policy(subject),
        RejectionReason::NoSuchLabel => errors::no_such_label(subject),
        RejectionReason::TooManyStatements => {
            errors::too_much_in_policy("Statements", subject, STATEMENTS_MAX)
        }
        RejectionReason::PolicyTooLong => {
            errors::too_much_in_policy("Bytes", subject, POLICY_BYTES_MAX)
        }
        RejectionReason::NotForDeadLetters => errors::not_a_dead_letter_queue(),
        RejectionReason::NoMoveDestination => errors::resource_not_found("DestinationArn"),
        RejectionReason::MoveToItself => errors::move_to_itself(),
        RejectionReason::MoveDestinationOfOtherType => errors::move_to_other_type(),
        RejectionReason::MoveTaskRuns => errors::move_task_already_running(),
        RejectionReason::TooManyMoveTasks => errors::request_throttled(),
        RejectionReason::NoSuchMoveTask => errors::no_such_move_task(),
        RejectionReason::MoveTaskNotRunning => errors::move_task_not_running(),
        RejectionReason::NoDeadLetterTarget
        | RejectionReason::DeadLetterTargetOfOtherAccount
        | RejectionReason::DeadLetterTargetOfOtherRegion
        | RejectionReason::DeadLetterTargetOfOtherType
        | RejectionReason::DeadLetterTargetDenies => of_attributes(rejection, None),
        RejectionReason::Unspecified
        | RejectionReason::NodeIdTaken
        | RejectionReason::ResourceChanged
        | RejectionReason::NodeRemoved
        | RejectionReason::NoSuchNode
        | RejectionReason::NodeHasReplicas
        | RejectionReason::NoSuchGroup
        | RejectionReason::GroupChanged
        | RejectionReason::BadPlacement
        | RejectionReason::AccountFull
        | RejectionReason::CatalogFull
        | RejectionReason::RecordTooLarge
        | RejectionReason::OverQuota
        | RejectionReason::NodeBelowLevel
        | RejectionReason::LevelHeld => unexpected_reply(rejection),
    }
}
