//! The actions that a statement can take on matched data.

use serde_json::Value;

use super::Rejected;
use super::deidentify::Method;

/// The action that a statement takes on matched data.
#[derive(Debug)]
pub(super) enum Operation {
    /// Records it.
    Audit(AuditRule),
    /// Removes it from the message.
    Deidentify(Method),
    /// Stops the message.
    Deny,
}

/// The sampling rate and the recorded results of an audit.
#[derive(Clone, Copy, Debug)]
pub(super) struct AuditRule {
    /// The percentage of messages to audit.
    pub(super) percent: u8,
    /// Messages with such data are recorded.
    pub(super) findings: bool,
    /// Messages without such data are recorded.
    pub(super) no_findings: bool,
}

impl Operation {
    pub(super) fn read(value: Option<&Value>) -> Rejected<Operation> {
        let reason = "Statement Operation must be one of Audit, Deidentify, or Deny";
        let (name, value) = only_member(value).ok_or(reason)?;
        match name {
            "Audit" => Ok(Operation::Audit(AuditRule::read(value)?)),
            "Deidentify" => Ok(Operation::Deidentify(method(value)?)),
            "Deny" if value.as_object().is_some_and(serde_json::Map::is_empty) => {
                Ok(Operation::Deny)
            }
            "Deny" => Err("Deny must be an empty object".to_owned()),
            _ => Err(reason.to_owned()),
        }
    }
}

impl AuditRule {
    /// Destinations are ignored: findings go to the node's log.
    fn read(value: &Value) -> Rejected<AuditRule> {
        let rate = value.get("SampleRate");
        let number = rate.and_then(|rate| match rate {
            Value::String(text) => text.parse().ok(),
            other => other.as_u64(),
        });
        let number = number.filter(|rate| *rate <= 99).and_then(|rate| u8::try_from(rate).ok());
        let goes = |name: &str| value.get(name).is_some_and(Value::is_object);
        let rule = AuditRule {
            percent: number.ok_or("Audit SampleRate must be an integer between 0 and 99")?,
            findings: goes("FindingsDestination"),
            no_findings: goes("NoFindingsDestination"),
        };
        if !rule.findings && !rule.no_findings {
            let reason = "Audit must have a FindingsDestination or a NoFindingsDestination";
            return Err(reason.to_owned());
        }
        Ok(rule)
    }
}

fn method(value: &Value) -> Rejected<Method> {
    let reason = "Deidentify must have either a MaskConfig or a RedactConfig";
    match only_member(Some(value)).ok_or(reason)? {
        ("RedactConfig", Value::Object(_)) => Ok(Method::Redact),
        ("MaskConfig", config) => {
            let text = config.get("MaskWithCharacter").and_then(Value::as_str);
            match text.unwrap_or_default().as_bytes() {
                [character @ b' '..=b'~'] => Ok(Method::Mask(*character)),
                _ => Err("MaskWithCharacter must be one printable ASCII character".to_owned()),
            }
        }
        _ => Err(reason.to_owned()),
    }
}

/// The member of an object that has one.
fn only_member(value: Option<&Value>) -> Option<(&str, &Value)> {
    let members = value?.as_object().filter(|members| members.len() == 1)?;
    members.iter().next().map(|(name, value)| (name.as_str(), value))
}
