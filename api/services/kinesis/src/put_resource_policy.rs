//! `PutResourcePolicy`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::parsing;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;
use serde_json::{Map, Value};

use super::errors;
use super::resource::Resource;
use super::violations::Violations;

/// A policy is at most this long.
const BYTES_MAX: usize = 20 << 10;

/// Who may use a stream or a consumer. It is kept, and shown as it came.
#[derive(Debug)]
pub struct Input {
    /// The resource.
    pub resource: Resource,
    /// The policy: a JSON object with statements.
    pub policy: String,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    #[serde(rename = "ResourceARN")]
    resource_arn: Option<String>,
    policy: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let policy = model.needed("policy", wire.policy);
        let resource = Resource::check(model, wire.resource_arn.as_deref(), caller)?;
        match is_policy(&policy) {
            true => Ok(Input { resource, policy }),
            false => Err(errors::invalid_policy()),
        }
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.resource.arn())
    }
}

fn is_policy(text: &str) -> bool {
    let document: Option<Map<String, Value>> = parsing::json(text).ok();
    let has_statements = |document: Map<String, Value>| match document.get("Statement") {
        Some(Value::Array(list)) => !list.is_empty() && list.iter().all(Value::is_object),
        statement => statement.is_some_and(Value::is_object),
    };
    text.len() <= BYTES_MAX && document.is_some_and(has_statements)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::example::{input, refusal, stream};

    #[test]
    fn a_policy_is_an_object_with_statements() {
        let put = |policy: &str| json!({ "ResourceARN": stream("s"), "Policy": policy });
        let policy = r#"{ "Version": "2012-10-17", "Statement": [{ "Effect": "Allow" }] }"#;
        assert_eq!(input::<Input>(put(policy)).unwrap().policy, policy);
        let long = format!("{policy}{}", " ".repeat(BYTES_MAX));
        for text in [
            "",
            "x",
            "[]",
            "{}",
            r#"{"Statement":[]}"#,
            r#"{"Statement":[1]}"#,
            &long,
        ] {
            let refused = errors::invalid_policy().to_string();
            assert_eq!(refusal::<Input>(put(text)), refused, "{text}");
        }
        let message = refusal::<Input>(json!({}));
        for text in ["null at 'policy'", "null at 'resourceARN'"] {
            assert!(message.contains(text), "{message}");
        }
    }
}
