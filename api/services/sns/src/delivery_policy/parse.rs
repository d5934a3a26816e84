//! Reads JSON objects member by member, with AWS's error messages.

use std::fmt::{self, Display};

use api_wire::parsing;
use serde_json::{Map, Value};

/// The reason why a policy is rejected. AWS puts `Invalid parameter: ` before the text, and
/// `Invalid parameter: Attributes Reason: ` in `CreateTopic` and `Subscribe`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvalidDeliveryPolicy(String);

impl Display for InvalidDeliveryPolicy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "DeliveryPolicy: {}", self.0)
    }
}

impl std::error::Error for InvalidDeliveryPolicy {}

/// The unread members of an object.
pub(super) struct UnreadMembers {
    /// The object's path, such as `http.defaultHealthyRetryPolicy`. Empty for the whole policy.
    path: String,
    map: Map<String, Value>,
}

/// A whole number and its path.
pub(super) struct PolicyInteger {
    path: String,
    pub(super) value: i64,
}

impl UnreadMembers {
    /// The members of a whole policy.
    pub(super) fn parse(text: &str) -> Result<UnreadMembers, InvalidDeliveryPolicy> {
        let map = parsing::json(text);
        let map = map.map_err(|error| InvalidDeliveryPolicy(format!("Invalid JSON: {error}")))?;
        Ok(UnreadMembers { path: String::new(), map })
    }

    /// Whether a member is unread and not `null`.
    pub(super) fn has(&self, name: &str) -> bool {
        self.map.get(name).is_some_and(|value| !value.is_null())
    }

    /// Takes a member out. `null` counts as absent.
    fn take(&mut self, name: &str) -> Option<Value> {
        self.map.remove(name).filter(|value| !value.is_null())
    }

    pub(super) fn object(
        &mut self,
        name: &str,
    ) -> Result<Option<UnreadMembers>, InvalidDeliveryPolicy> {
        let path = self.path_of(name);
        match self.take(name) {
            None => Ok(None),
            Some(Value::Object(map)) => Ok(Some(UnreadMembers { path, map })),
            Some(other) => Err(mismatch(&path, "object", &other)),
        }
    }

    pub(super) fn integer(
        &mut self,
        name: &str,
    ) -> Result<Option<PolicyInteger>, InvalidDeliveryPolicy> {
        let path = self.path_of(name);
        let Some(value) = self.take(name) else {
            return Ok(None);
        };
        let Some(value) = value.as_i64() else {
            return Err(mismatch(&path, "integer", &value));
        };
        Ok(Some(PolicyInteger { path, value }))
    }

    pub(super) fn text(&mut self, name: &str) -> Result<Option<String>, InvalidDeliveryPolicy> {
        let path = self.path_of(name);
        match self.take(name) {
            None => Ok(None),
            Some(Value::String(text)) => Ok(Some(text)),
            Some(other) => Err(mismatch(&path, "string", &other)),
        }
    }

    pub(super) fn boolean(&mut self, name: &str) -> Result<bool, InvalidDeliveryPolicy> {
        let path = self.path_of(name);
        match self.take(name) {
            None => Ok(false),
            Some(Value::Bool(flag)) => Ok(flag),
            Some(other) => Err(mismatch(&path, "boolean", &other)),
        }
    }

    /// Rejects members that are still unread.
    pub(super) fn finish(self) -> Result<(), InvalidDeliveryPolicy> {
        match self.map.keys().next() {
            None => Ok(()),
            Some(name) => {
                let path = self.path_of(name);
                Err(InvalidDeliveryPolicy(format!("Unexpected JSON member: {path}")))
            }
        }
    }

    /// Rejects the object as a whole.
    pub(super) fn reject(&self, reason: &str) -> InvalidDeliveryPolicy {
        InvalidDeliveryPolicy(format!("{}: {reason}", self.path))
    }

    pub(super) fn missing(&self, name: &str) -> InvalidDeliveryPolicy {
        InvalidDeliveryPolicy(format!("{} must be specified", self.path_of(name)))
    }

    /// Rejects the text of a member.
    pub(super) fn bad_value(&self, name: &str, value: &str, reason: &str) -> InvalidDeliveryPolicy {
        let path = self.path_of(name);
        let reason = format!("Invalid JSON member value [{path}]: the value [{value}] {reason}");
        InvalidDeliveryPolicy(reason)
    }

    fn path_of(&self, name: &str) -> String {
        match self.path.as_str() {
            "" => name.to_owned(),
            path => format!("{path}.{name}"),
        }
    }
}

impl PolicyInteger {
    /// Rejects the number. `reason` follows its path.
    pub(super) fn reject(&self, reason: impl Display) -> InvalidDeliveryPolicy {
        InvalidDeliveryPolicy(format!("{} {reason}", self.path))
    }

    /// The number, if it lies between two bounds.
    pub(super) fn within(self, min: u32, max: u32) -> Result<u32, InvalidDeliveryPolicy> {
        if self.value < i64::from(min) {
            return Err(self.reject(format_args!("must be greater than or equal to {min}")));
        }
        let value = u32::try_from(self.value).ok().filter(|value| *value <= max);
        let too_large = || self.reject(format_args!("must be less than or equal to {max}"));
        value.ok_or_else(too_large)
    }
}

fn mismatch(path: &str, expected: &str, value: &Value) -> InvalidDeliveryPolicy {
    let received = match value {
        Value::Null => "null",
        Value::Bool(_) => "a boolean",
        Value::Number(_) => "a number",
        Value::String(_) => "a string",
        Value::Array(_) => "an array",
        Value::Object(_) => "an object",
    };
    InvalidDeliveryPolicy(format!(
        "{path} type mismatch, expecting {expected}, received {received}"
    ))
}
