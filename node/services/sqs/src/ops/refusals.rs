//! What clients are told when the catalog refuses a command.

use api_sqs::attributes::{POLICY_BYTES_MAX, STATEMENTS_MAX};
use api_sqs::{dead_letters, errors};
use api_wire::error::{self, ApiError};
use raft::command::catalog::{CatalogRefusal, RefusalReason};

use super::unexpected_reply;

/// The error that the refusal of a queue's attributes is. Those about a redrive policy quote it as
/// the caller wrote it.
pub(super) fn of_attributes(refusal: &CatalogRefusal, redrive_policy: Option<&str>) -> ApiError {
    let quote = match refusal.reason() {
        RefusalReason::NoDeadLetterTarget => dead_letters::target_does_not_exist,
        RefusalReason::DeadLetterTargetOfOtherAccount => dead_letters::target_of_other_account,
        RefusalReason::DeadLetterTargetOfOtherRegion => dead_letters::target_of_other_region,
        RefusalReason::DeadLetterTargetOfOtherType => dead_letters::target_of_other_type,
        RefusalReason::DeadLetterTargetDenies => dead_letters::target_denies,
        _ => return error(refusal),
    };
    quote(redrive_policy.unwrap_or(&refusal.subject))
}

/// The error that a refusal is.
pub(super) fn error(refusal: &CatalogRefusal) -> ApiError {
    let subject = &refusal.subject;
    match refusal.reason() {
        RefusalReason::ResourceDiffers => errors::queue_name_exists(subject),
        RefusalReason::DeletedRecently => errors::queue_deleted_recently(),
        RefusalReason::NoSuchResource => errors::queue_does_not_exist(),
        RefusalReason::NoNodes => error::service_unavailable(),
        RefusalReason::TooManyTags => errors::too_many_tags(subject),
        RefusalReason::LabelExists => errors::label_exists(subject),
        RefusalReason::NoPolicy => errors::no_policy(subject),
        RefusalReason::NoSuchLabel => errors::no_such_label(subject),
        RefusalReason::TooManyStatements => {
            errors::too_much_in_policy("Statements", subject, STATEMENTS_MAX)
        }
        RefusalReason::PolicyTooLong => {
            errors::too_much_in_policy("Bytes", subject, POLICY_BYTES_MAX)
        }
        RefusalReason::NotForDeadLetters => errors::not_a_dead_letter_queue(),
        RefusalReason::NoMoveDestination => errors::resource_not_found("DestinationArn"),
        RefusalReason::MoveToItself => errors::move_to_itself(),
        RefusalReason::MoveDestinationOfOtherType => errors::move_to_other_type(),
        RefusalReason::MoveTaskRuns => errors::move_task_already_running(),
        RefusalReason::TooManyMoveTasks => errors::request_throttled(),
        RefusalReason::NoSuchMoveTask => errors::no_such_move_task(),
        RefusalReason::MoveTaskRunsNot => errors::move_task_not_running(),
        RefusalReason::NoDeadLetterTarget
        | RefusalReason::DeadLetterTargetOfOtherAccount
        | RefusalReason::DeadLetterTargetOfOtherRegion
        | RefusalReason::DeadLetterTargetOfOtherType
        | RefusalReason::DeadLetterTargetDenies => of_attributes(refusal, None),
        RefusalReason::Unspecified
        | RefusalReason::NodeIsAnother
        | RefusalReason::ResourceChanged
        | RefusalReason::NodeRemoved
        | RefusalReason::NoSuchNode
        | RefusalReason::NodeHasReplicas
        | RefusalReason::NoSuchGroup
        | RefusalReason::GroupChanged
        | RefusalReason::BadPlacement
        | RefusalReason::RecordTooLarge
        | RefusalReason::OverQuota
        | RefusalReason::NodeBelowLevel
        | RefusalReason::LevelHeld => unexpected_reply(refusal),
    }
}
