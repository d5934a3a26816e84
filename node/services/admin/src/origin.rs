//! Reads a dead letter's origin, which `node_sqs::origin` has recorded.

use api_admin::DeadLetter;
use raft::command::queue::StoredAttributes;

/// The cause of every dead letter that left a queue.
const TOO_MANY_RECEIVES: &str = "too many receives";

/// The origin, if the message is a dead letter.
pub(crate) fn dead_letter(attributes: &StoredAttributes) -> Option<DeadLetter> {
    let source = Some(attributes.source()).filter(|source| !source.is_empty())?;
    let origin = attributes.origin.as_deref();
    let cause = origin.map(|origin| origin.cause.as_str()).filter(|cause| !cause.is_empty());
    let attempts = origin.map_or(attributes.received_before, |origin| origin.attempts);
    Some(DeadLetter {
        source_arn: source.to_owned(),
        time: origin.map(|origin| origin.time_ms).filter(|time| *time > 0),
        receive_count: Some(attempts.into()),
        cause: cause.unwrap_or(TOO_MANY_RECEIVES).to_owned(),
        function_error: None,
    })
}
