//! Checks whether a queue may use the dead-letter queue that its redrive policy names.
//!
//! The check is here, not at the API, because the target could be deleted or change its allow
//! policy in between. A policy is checked only when it is set. An unreadable redrive policy names
//! no queue, and an unreadable allow policy denies none.

use serde_json::Value;

use super::arn;
use crate::base::arn_partition;
use crate::catalog::rejection;
use crate::catalog::resources::{ResourceAttributes, ResourceRecords};
use crate::command::catalog::{CatalogRejection, RejectionReason, ResourceKey};

/// The attribute that names the queue for dead letters.
pub(super) const POLICY: &str = "RedrivePolicy";
/// The dead-letter queue's attribute that says which queues may use it.
const ALLOW_POLICY: &str = "RedriveAllowPolicy";
const FIFO_SUFFIX: &str = ".fifo";

/// Checks the redrive policy among `attributes`, unless it is absent or empty. The source queue
/// need not exist yet.
pub(super) fn check(
    records: &ResourceRecords,
    source: &ResourceKey,
    attributes: &ResourceAttributes,
) -> Result<(), CatalogRejection> {
    let Some(policy) = attributes.get(POLICY).filter(|policy| !policy.is_empty()) else {
        return Ok(());
    };
    match rejection_reason(records, source, policy) {
        Some(reason) => Err(rejection(reason, policy)),
        None => Ok(()),
    }
}

fn rejection_reason(
    records: &ResourceRecords,
    source: &ResourceKey,
    policy: &str,
) -> Option<RejectionReason> {
    let Some(target) = target(policy) else {
        return Some(RejectionReason::NoDeadLetterTarget);
    };
    if target.account != source.account {
        return Some(RejectionReason::DeadLetterTargetOfOtherAccount);
    }
    if target.region != source.region {
        return Some(RejectionReason::DeadLetterTargetOfOtherRegion);
    }
    if !are_same_type(&target, source) {
        return Some(RejectionReason::DeadLetterTargetOfOtherType);
    }
    let Some(queue) = records.get(&target) else {
        return Some(RejectionReason::NoDeadLetterTarget);
    };
    let allowed = queue.attributes.get(ALLOW_POLICY);
    let denied = allowed.is_some_and(|allow| !allows_source(allow, source));
    denied.then_some(RejectionReason::DeadLetterTargetDenies)
}

/// Whether two queues are both FIFO, or both not.
pub(super) fn are_same_type(left: &ResourceKey, right: &ResourceKey) -> bool {
    is_fifo(left) == is_fifo(right)
}

pub(super) fn is_fifo(queue: &ResourceKey) -> bool {
    queue.name.ends_with(FIFO_SUFFIX)
}

/// The queue that a policy names.
pub(super) fn target(policy: &str) -> Option<ResourceKey> {
    arn::queue(&read(policy)?.0)
}

/// Whether two policies are equivalent. The count may be a number or a string, because it is stored
/// as the client sent it. The target may have two ARNs.
pub(super) fn are_same(left: &str, right: &str) -> bool {
    let (Some((left, left_count)), Some((right, right_count))) = (read(left), read(right)) else {
        return false;
    };
    left_count == right_count && (left == right || arn_partition::alias(&left) == Some(right))
}

/// Parses a redrive policy into the target's ARN and the maximum receive count.
fn read(policy: &str) -> Option<(String, u64)> {
    let policy: Value = serde_json::from_str(policy).ok()?;
    let (target, count) = (&policy["deadLetterTargetArn"], &policy["maxReceiveCount"]);
    let count = count.as_u64().or_else(|| count.as_str()?.parse().ok())?;
    Some((target.as_str()?.to_owned(), count))
}

/// Whether a redrive allow policy lets a queue send its dead letters.
fn allows_source(allow: &str, source: &ResourceKey) -> bool {
    let allow: Value = serde_json::from_str(allow).unwrap_or_default();
    match allow["redrivePermission"].as_str() {
        Some("denyAll") => false,
        Some("byQueue") => {
            let names = [arn::of_queue_in(api_arn::STANDARD, source), arn::of_queue(source)]
                .map(Value::from);
            let allowed = allow["sourceQueueArns"].as_array();
            allowed.is_some_and(|arns| arns.iter().any(|arn| names.contains(arn)))
        }
        _ => true,
    }
}
