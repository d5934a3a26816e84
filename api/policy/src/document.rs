//! A policy as JSON, before its grammar is checked.

use api_arn::Arn;
use serde_json::{Map, Value};

/// The version of a policy that names none.
pub(crate) const DEFAULT_VERSION: &str = "2008-10-17";

/// A JSON object with at least one statement.
#[derive(Debug)]
pub struct PolicyJson(pub(crate) Map<String, Value>);

impl PolicyJson {
    /// Returns `None` for any other JSON. The caller parses it, within the request's memory budget.
    pub fn new(json: Value) -> Option<PolicyJson> {
        let Value::Object(members) = json else {
            return None;
        };
        Some(PolicyJson(members)).filter(|document| !document.statements().is_empty())
    }

    /// The statements, unchecked: they need not even be objects.
    pub fn statements(&self) -> &[Value] {
        one_or_more(self.0.get("Statement"))
    }

    /// Adds the default version, and replaces account ids among the principals by the ARNs of
    /// their roots in the region's partition.
    pub fn normalize(&mut self, region: &str) {
        self.0.entry("Version").or_insert_with(|| DEFAULT_VERSION.into());
        for statement in one_or_more_mut(self.0.get_mut("Statement")) {
            let principals = statement.get_mut("Principal").and_then(|by| by.get_mut("AWS"));
            for principal in one_or_more_mut(principals) {
                let is_account =
                    |id: &&str| id.len() == 12 && id.bytes().all(|b| b.is_ascii_digit());
                if let Some(account) = principal.as_str().filter(is_account) {
                    *principal = Arn::iam(region, account, "root").to_string().into();
                }
            }
        }
    }

    /// The document with sorted members and without spaces.
    pub fn into_json(self) -> String {
        Value::Object(self.0).to_string()
    }
}

/// The items of a member that is a list, or a single item without brackets.
pub fn one_or_more(member: Option<&Value>) -> &[Value] {
    match member {
        None => &[],
        Some(Value::Array(list)) => list,
        Some(one) => std::slice::from_ref(one),
    }
}

fn one_or_more_mut(member: Option<&mut Value>) -> &mut [Value] {
    match member {
        None => &mut [],
        Some(Value::Array(list)) => list,
        Some(one) => std::slice::from_mut(one),
    }
}
