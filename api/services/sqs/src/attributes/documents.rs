//! The queue attributes that are JSON documents. Their canonical form has no spaces and an order of
//! members that does not depend on the caller.

use api_wire::arn::Arn;
use api_wire::error::{ApiError, invalid_value};
use api_wire::parsing;
use api_wire::types::Region;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::super::errors::invalid_attribute_value_because;
use super::super::queue_arn::QueueArn;

const RECEIVES_MAX: u64 = 1000;
/// The maximum number of source queues that a dead-letter queue can list.
const SOURCES_MAX: usize = 10;

/// Checks a redrive policy, in the same order as AWS. Clients send the count as a number or a
/// string, and get a number back.
pub(super) fn redrive_policy(text: &str) -> Result<String, ApiError> {
    const NAME: &str = "RedrivePolicy";
    const COUNT: &str = "maxReceiveCount";
    const TARGET: &str = "deadLetterTargetArn";
    let reject = |reason: String| Err(invalid_value(text, NAME, reason));
    let Ok(Value::Object(document)) = parsing::json(text) else {
        let reason = "Redrive policy is not a valid JSON map.";
        return Err(invalid_attribute_value_because(NAME, reason));
    };
    for name in [COUNT, TARGET] {
        if !document.contains_key(name) {
            return reject(format!("Redrive policy does not contain mandatory attribute: {name}."));
        }
    }
    if document.len() > 2 {
        return reject(format!("Only following attributes are supported: [{COUNT}, {TARGET}]."));
    }
    let (count, target) = (&document[COUNT], &document[TARGET]);
    if !target.as_str().is_some_and(is_arn) {
        return reject(format!("Invalid value for {TARGET}."));
    }
    let number = count.as_u64().or_else(|| count.as_str()?.trim().parse().ok());
    match number.filter(|number| (1..=RECEIVES_MAX).contains(number)) {
        Some(number) => Ok(format!("{{\"{TARGET}\":{target},\"{COUNT}\":{number}}}")),
        None => {
            let count = count.as_str().map_or_else(|| count.to_string(), str::to_owned);
            reject(format!(
                "Invalid value for {COUNT}: {count}, valid values are from 1 to {RECEIVES_MAX} both inclusive."
            ))
        }
    }
}

/// Whether a string is a complete ARN that ends in a plain name.
fn is_arn(text: &str) -> bool {
    Arn::parse(text).is_some_and(|arn| {
        let parts = [arn.partition, arn.service, arn.region, arn.account, arn.resource];
        parts.iter().all(|part| !part.is_empty()) && !arn.resource.contains(':')
    })
}

#[derive(Deserialize, Serialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct RedriveAllowPolicy {
    redrive_permission: RedrivePermission,
    #[serde(skip_serializing_if = "Option::is_none")]
    source_queue_arns: Option<Vec<String>>,
}

#[derive(Clone, Copy, Deserialize, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
enum RedrivePermission {
    AllowAll,
    DenyAll,
    ByQueue,
}

/// The attribute that controls which queues may use this one as their dead-letter queue.
pub(super) const ALLOW_POLICY: &str = "RedriveAllowPolicy";
const REJECTED: &str = "Amazon SQS can't create the redrive allow policy";

/// Checks that an otherwise valid redrive allow policy names no queue in another region.
pub(super) fn check_sources(text: &str, region: &Region) -> Result<(), ApiError> {
    let policy: Option<RedriveAllowPolicy> = parsing::json(text).ok();
    let sources = policy.and_then(|policy| policy.source_queue_arns).unwrap_or_default();
    let is_elsewhere =
        |arn: &String| QueueArn::read(arn).is_some_and(|arn| arn.0.region != *region);
    if !sources.iter().any(is_elsewhere) {
        return Ok(());
    }
    let error = "All source queue ARNs must be in the same region as the current SQS queue.";
    Err(invalid_value(text, ALLOW_POLICY, format!("{REJECTED}. {error}")))
}

/// Checks a redrive allow policy, which lists the queues that may send dead letters here.
pub(super) fn redrive_allow_policy(text: &str) -> Result<String, ApiError> {
    let policy: Result<RedriveAllowPolicy, _> = parsing::json(text);
    let mut policy = policy.map_err(|_| {
        let reason = format!("{REJECTED}, as it’s in an unsupported format.");
        invalid_attribute_value_because(ALLOW_POLICY, reason)
    })?;
    let by_queue = policy.redrive_permission == RedrivePermission::ByQueue;
    let sources = policy.source_queue_arns.as_ref().map(Vec::len);
    let error = match sources {
        Some(_) if !by_queue => {
            "To specify one or more source queue ARNs, you must set redrivePermission to byQueue."
        }
        None | Some(0) if by_queue => {
            "When you specify the byQueue permission type, you must also specify one or more sourceQueueArns values."
        }
        Some(n) if n > SOURCES_MAX => {
            "The maximum number of source queue ARNs you can specify is 10."
        }
        _ => {
            policy.source_queue_arns.iter_mut().for_each(|arns| arns.sort());
            return Ok(serde_json::to_string(&policy).expect("strings have a form in JSON"));
        }
    };
    Err(invalid_value(text, ALLOW_POLICY, format!("{REJECTED}. {error}")))
}
