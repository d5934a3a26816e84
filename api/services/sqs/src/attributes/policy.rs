//! The `Policy` attribute: a queue's access policy. This module validates and normalises it, but
//! does not evaluate it.
//!
//! The limits and error messages are those recorded by AWS's emulator evaluation suite.

use std::collections::BTreeSet;

use api_policy::{PolicyJson, one_or_more};
use api_policy_engine::{CompiledPolicy, PolicyKind};
use api_wire::error::ApiError;
use api_wire::parsing;
use api_wire::types::Region;
use serde_json::{Map, Value};

use crate::Operation;
use crate::errors::{self, OVER_LIMIT, invalid_attribute_value};

/// A policy has at most this many statements.
pub const STATEMENTS_MAX: u32 = 20;
/// A policy is at most this long.
pub const POLICY_BYTES_MAX: u32 = 8192;
const ACTIONS_MAX: usize = 7;
const CONDITIONS_MAX: usize = 10;
const PRINCIPALS_MAX: usize = 50;
const NAME: &str = "Policy";

/// The canonical form of a policy.
///
/// # Errors
/// `OverLimit` if it exceeds a limit, `InvalidParameterValue` if an action is not an SQS action,
/// `InvalidAttributeValue` if it is not a policy.
pub(super) fn canonical(text: &str) -> Result<String, ApiError> {
    canonical_in(text, &Region::default_region())
}

/// Replaces account ids in the policy among `attributes` by ARNs of the region's partition. An
/// invalid policy stays as it is: it is rejected in its turn, with the other attributes.
pub(crate) fn expand_principals(attributes: &mut super::QueueAttributeMap, region: &Region) {
    if let Some(policy) = attributes.get_mut(NAME)
        && let Ok(expanded) = canonical_in(policy, region)
    {
        *policy = expanded;
    }
}

fn canonical_in(text: &str, region: &Region) -> Result<String, ApiError> {
    let invalid = || invalid_attribute_value(NAME);
    let mut document = parsing::json(text).ok().and_then(PolicyJson::new).ok_or_else(invalid)?;
    document.normalize(region.as_str());
    let what = "statements were found in the submitted policy";
    bound(document.statements().len(), what, STATEMENTS_MAX as usize)?;
    for statement in document.statements() {
        check(statement.as_object().ok_or_else(invalid)?)?;
    }
    let canonical = document.into_json();
    if canonical.len() > POLICY_BYTES_MAX as usize {
        return Err(ApiError::new(&OVER_LIMIT, "Submitted policy is over max allowed size."));
    }
    CompiledPolicy::parse(NAME, text, PolicyKind::Resource).map_err(|_| invalid())?;
    Ok(canonical)
}

fn bound(found: usize, what: &str, max: usize) -> Result<(), ApiError> {
    if found <= max {
        return Ok(());
    }
    Err(ApiError::new(&OVER_LIMIT, format!("{found} {what}, max allowed is {max}")))
}

fn check(statement: &Map<String, Value>) -> Result<(), ApiError> {
    let actions = one_or_more(statement.get("Action"));
    for action in actions {
        let action = action.as_str().ok_or_else(|| invalid_attribute_value(NAME))?;
        if !is_action(action) {
            return Err(errors::unknown_action(action));
        }
    }
    let what = "actions were found in a statement from the submitted policy";
    bound(actions.len(), what, ACTIONS_MAX)?;
    let conditions = statement.get("Condition").and_then(Value::as_object);
    let conditions = conditions.into_iter().flat_map(Map::values);
    let conditions = conditions.map(|keys| keys.as_object().map_or(0, Map::len)).sum();
    let what = "conditions were found in a statement from the submitted policy";
    bound(conditions, what, CONDITIONS_MAX)?;
    let principals = statement.get("Principal").and_then(|by| by.get("AWS"));
    let found = one_or_more(principals).iter().filter_map(Value::as_str);
    let found = found.collect::<BTreeSet<_>>().len();
    if found > PRINCIPALS_MAX {
        return Err(invalid_attribute_value(&format!(
            "{found} principals were found in a statement from the submitted policy, max allowed is {PRINCIPALS_MAX}"
        )));
    }
    Ok(())
}

/// The actions of Millrace's admin calls.
const ADMIN_ACTIONS: [&str; 7] = [
    "DeleteMessages",
    "DiagnoseQueue",
    "ListEvents",
    "PeekMessages",
    "RedriveMessages",
    "ReleaseMessages",
    "SummarizeDeadLetters",
];

/// Whether a string is an SQS action or `sqs:*`, ignoring case. AWS accepts no other wildcard. A
/// batch operation is granted through its single-message action.
fn is_action(text: &str) -> bool {
    let Some((service, name)) = text.split_once(':') else {
        return false;
    };
    let is_known = |operation: &Operation| {
        let known = operation.spec().name;
        known.eq_ignore_ascii_case(name) && !known.ends_with("Batch")
    };
    let is_admin = ADMIN_ACTIONS.iter().any(|known| known.eq_ignore_ascii_case(name));
    service.eq_ignore_ascii_case("sqs")
        && (name == "*" || is_admin || Operation::ALL.iter().any(is_known))
}

#[cfg(test)]
mod tests {
    use super::canonical;

    fn of_statement(members: &str) -> Result<String, String> {
        let policy = format!(r#"{{"Statement":{{"Effect":"Allow",{members}}}}}"#);
        canonical(&policy).map_err(|error| error.to_string())
    }

    #[test]
    fn a_policy_without_a_version_gets_the_old_one_and_accounts_their_full_name() {
        assert_eq!(
            of_statement(r#""Action":"SQS:*","Principal":{"AWS":["111122223333","*"]}"#).as_deref(),
            Ok(
                r#"{"Statement":{"Action":"SQS:*","Effect":"Allow","Principal":{"AWS":["arn:aws:iam::111122223333:root","*"]}},"Version":"2008-10-17"}"#
            )
        );
    }

    #[test]
    fn a_statement_that_cannot_be_evaluated_is_rejected() {
        for members in [
            r#""Principal":{"AWS":"ann"}"#,
            r#""Principal":"*","Conditions":{}"#,
            r#""Principal":"*","Condition":{"Like":{"k":"v"}}"#,
        ] {
            let rejected = of_statement(&format!(r#""Action":"sqs:*",{members}"#)).unwrap_err();
            assert!(rejected.contains("InvalidAttributeValue"), "{rejected}");
        }
    }

    #[test]
    fn actions_are_those_of_sqs() {
        for good in ["sqs:*", "SQS:SendMessage", "sqs:sendmessage"] {
            let of = of_statement(&format!(r#""Action":"{good}""#));
            assert!(of.is_ok(), "{good}: {of:?}");
        }
        for bad in ["*", "sqs:Send*", "sqs:SendMessageBatch", "s3:GetObject", "SendMessage", ""] {
            let rejected = of_statement(&format!(r#""Action":["sqs:*","{bad}"]"#)).unwrap_err();
            let value = format!("Value {bad} for parameter ActionName is invalid.");
            assert!(rejected.contains(&value), "{rejected}");
        }
    }
}
