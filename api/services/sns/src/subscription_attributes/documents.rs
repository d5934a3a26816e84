//! The subscription attributes that are JSON documents.

use api_sqs::queue_arn::QueueArn;
use api_wire::arn::Arn;
use api_wire::timestamp::Timestamp;
use serde_json::Value;

use super::super::attribute_error::AttributeError;
use super::super::delivery_policy::{DeliveryFraming, SubscriptionPolicy};
use super::super::filter::{FilterPolicy, FilterScope};
use super::super::json_text::{compact, object};
use super::ReplayRange;

/// Checks a filter policy for that scope. Returns its canonical form.
pub(super) fn check_filter_policy(
    text: &str,
    scope: FilterScope,
) -> Result<String, AttributeError> {
    let checked = FilterPolicy::parse(text, scope);
    checked.map_err(|error| AttributeError::Value(error.to_string()))?;
    Ok(compact(text))
}

/// Checks a delivery policy and returns its canonical form. The allowed content types depend on
/// whether delivery is raw.
pub(super) fn check_delivery_policy(text: &str, raw: bool) -> Result<String, AttributeError> {
    let framing = if raw { DeliveryFraming::Raw } else { DeliveryFraming::Envelope };
    let policy = SubscriptionPolicy::parse(text, framing);
    let policy = policy.map_err(|error| AttributeError::Value(error.to_string()))?;
    Ok(policy.to_json())
}

/// Checks a redrive policy. AWS stores this string verbatim.
pub(super) fn check_redrive_policy(text: String) -> Result<String, AttributeError> {
    if text.is_empty() {
        return reject("RedrivePolicy: missing required value");
    }
    let Some(document) = object(&text) else {
        return reject("RedrivePolicy: failed to parse JSON.");
    };
    check_members("RedrivePolicy", &document, &["deadLetterTargetArn"])?;
    let target = document.get("deadLetterTargetArn").and_then(Value::as_str);
    let Some(arn) = target.and_then(Arn::parse) else {
        return reject("RedrivePolicy: deadLetterTargetArn is an invalid arn");
    };
    if arn.service != "sqs" {
        return reject("RedrivePolicy: deadLetterTargetArn must be a SQS queue");
    }
    if dead_letter_queue(&text).is_none() {
        return reject("RedrivePolicy: deadLetterTargetArn is an invalid arn");
    }
    Ok(text)
}

/// The queue that a redrive policy names.
pub(super) fn dead_letter_queue(policy: &str) -> Option<QueueArn> {
    let document = object(policy)?;
    QueueArn::read(document.get("deadLetterTargetArn")?.as_str()?)
}

/// Checks a replay policy. AWS stores this string verbatim, too.
pub(super) fn check_replay_policy(text: String) -> Result<String, AttributeError> {
    let Some(document) = object(&text) else {
        return reject("ReplayPolicy: Unable to parse JSON");
    };
    let known = ["PointType", "StartingPoint", "EndingPoint"];
    check_members("ReplayPolicy", &document, &known)?;
    let point_type = document.get("PointType").and_then(Value::as_str);
    match replay(&text) {
        Some(_) if point_type == Some("Timestamp") => Ok(text),
        _ => reject("ReplayPolicy: PointType must be Timestamp, with a StartingPoint"),
    }
}

/// Parses a replay policy.
pub(super) fn replay(policy: &str) -> Option<ReplayRange> {
    let document = object(policy)?;
    let time = |name| Some(document.get(name)?.as_str().and_then(Timestamp::parse));
    Some(ReplayRange {
        from: time("StartingPoint")??,
        until: match time("EndingPoint") {
            Some(time) => Some(time?),
            None => None,
        },
    })
}

/// Rejects a document with a member that is not `known`. The wording was recorded on AWS for
/// `RedrivePolicy`.
fn check_members(
    attribute: &str,
    document: &serde_json::Map<String, Value>,
    known: &[&str],
) -> Result<(), AttributeError> {
    match document.keys().find(|name| !known.contains(&name.as_str())) {
        Some(name) => reject(&format!("{attribute}: invalid JSON. Attribute {name} is unknown.")),
        None => Ok(()),
    }
}

fn reject<T>(reason: &str) -> Result<T, AttributeError> {
    Err(AttributeError::Value(reason.to_owned()))
}
