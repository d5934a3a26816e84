//! Parses policies by the IAM reference ("Grammar of the IAM JSON policy language").

use serde_json::{Map, Value};

use crate::document::{DEFAULT_VERSION, PolicyJson, one_or_more};

const VERSIONS: [&str; 2] = [DEFAULT_VERSION, "2012-10-17"];
const POLICY_MEMBERS: &str = "Version Id Statement";
const STATEMENT_MEMBERS: &str =
    "Sid Effect Principal NotPrincipal Action NotAction Resource NotResource Condition";
/// Condition operators, without a set prefix and without the suffix `IfExists`.
const OPERATORS: &str = "ArnEquals ArnLike ArnNotEquals ArnNotLike BinaryEquals Bool DateEquals \
    DateGreaterThan DateGreaterThanEquals DateLessThan DateLessThanEquals DateNotEquals IpAddress \
    NotIpAddress Null NumericEquals NumericGreaterThan NumericGreaterThanEquals NumericLessThan \
    NumericLessThanEquals NumericNotEquals StringEquals StringEqualsIgnoreCase StringLike \
    StringNotEquals StringNotEqualsIgnoreCase StringNotLike";

/// A policy that follows the grammar.
#[derive(Debug, PartialEq, Eq)]
pub struct ParsedPolicy {
    /// The version of the language. Only `2012-10-17` has variables.
    pub version: &'static str,
    /// At least one, in the document's order.
    pub statements: Vec<ParsedStatement>,
}

/// One rule of a policy.
#[derive(Debug, PartialEq, Eq)]
pub struct ParsedStatement {
    /// The label, which `RemovePermission` refers to.
    pub sid: Option<String>,
    /// What happens to a request that the statement matches.
    pub effect: Effect,
    /// `Principal` or `NotPrincipal`. Identity-based policies have neither.
    pub principals: Option<PolicyElement<ParsedPrincipal>>,
    /// `Action` or `NotAction`: patterns such as `sqs:Send*`.
    pub actions: PolicyElement<String>,
    /// `Resource` or `NotResource`: patterns of ARNs.
    pub resources: Option<PolicyElement<String>>,
    /// One for each key of each operator. All must hold.
    pub conditions: Vec<ParsedCondition>,
}

/// The element `Effect`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Permits the request, unless another statement denies it.
    Allow,
    /// Forbids the request, whatever other statements say.
    Deny,
}

/// An element that has a `Not…` form.
#[derive(Debug, PartialEq, Eq)]
pub struct PolicyElement<T> {
    /// Whether it matches everything except its values.
    pub negated: bool,
    /// At least one.
    pub values: Vec<T>,
}

/// One principal, as the document writes it.
#[derive(Debug, PartialEq, Eq)]
pub enum ParsedPrincipal {
    /// `"Principal": "*"`.
    Anyone,
    /// An account id, an ARN of IAM or STS, or `*`.
    Aws(String),
    /// An account, by the id that S3 gives it.
    CanonicalUser(String),
    /// An identity provider.
    Federated(String),
    /// A service, such as `sns.amazonaws.com`.
    Service(String),
}

/// A test of one key of the request's context.
#[derive(Debug, PartialEq, Eq)]
pub struct ParsedCondition {
    /// The operator's prefix, for keys with several values.
    pub quantifier: Option<Quantifier>,
    /// The operator without prefix and suffix, such as `StringLike`.
    pub operator: &'static str,
    /// Whether the operator has the suffix `IfExists`.
    pub if_exists: bool,
    /// Such as `aws:SourceArn`.
    pub key: String,
    /// Numbers and booleans are converted to strings. The list may be empty.
    pub values: Vec<String>,
}

/// How many of a key's values must match.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantifier {
    /// All of them.
    ForAllValues,
    /// At least one.
    ForAnyValue,
}

impl ParsedPolicy {
    /// Returns `None` if the document breaks the grammar.
    pub fn parse(document: &PolicyJson) -> Option<ParsedPolicy> {
        let members = only(&document.0, POLICY_MEMBERS)?;
        optional(members.get("Id"), string)?;
        let version = |given: &Value| VERSIONS.into_iter().find(|version| given == version);
        Some(ParsedPolicy {
            version: optional(members.get("Version"), version)?.unwrap_or(DEFAULT_VERSION),
            statements: document
                .statements()
                .iter()
                .map(ParsedStatement::parse)
                .collect::<Option<_>>()?,
        })
    }
}

impl ParsedStatement {
    /// Returns `None` if the statement breaks the grammar.
    pub fn parse(json: &Value) -> Option<ParsedStatement> {
        let members = only(json.as_object()?, STATEMENT_MEMBERS)?;
        Some(ParsedStatement {
            sid: optional(members.get("Sid"), string)?,
            effect: match members.get("Effect")?.as_str()? {
                "Allow" => Effect::Allow,
                "Deny" => Effect::Deny,
                _ => return None,
            },
            principals: element(members, ["Principal", "NotPrincipal"], principals)?,
            actions: element(members, ["Action", "NotAction"], strings)??,
            resources: element(members, ["Resource", "NotResource"], strings)?,
            conditions: optional(members.get("Condition"), conditions)?.unwrap_or_default(),
        })
    }
}

/// Returns `None` if the element is malformed, and `Some(None)` if it is absent.
fn element<T>(
    members: &Map<String, Value>,
    names: [&str; 2],
    parse: fn(&Value) -> Option<Vec<T>>,
) -> Option<Option<PolicyElement<T>>> {
    let (negated, json) = match names.map(|name| members.get(name)) {
        [None, None] => return Some(None),
        [Some(json), None] => (false, json),
        [None, Some(json)] => (true, json),
        [Some(_), Some(_)] => return None,
    };
    parse(json).map(|values| Some(PolicyElement { negated, values }))
}

fn principals(json: &Value) -> Option<Vec<ParsedPrincipal>> {
    if json == "*" {
        return Some(vec![ParsedPrincipal::Anyone]);
    }
    let mut all = Vec::new();
    for (kind, ids) in json.as_object()? {
        let principal = match kind.as_str() {
            "AWS" => ParsedPrincipal::Aws,
            "CanonicalUser" => ParsedPrincipal::CanonicalUser,
            "Federated" => ParsedPrincipal::Federated,
            "Service" => ParsedPrincipal::Service,
            _ => return None,
        };
        all.extend(strings(ids)?.into_iter().map(principal));
    }
    (!all.is_empty()).then_some(all)
}

fn conditions(json: &Value) -> Option<Vec<ParsedCondition>> {
    let mut all = Vec::new();
    for (name, keys) in json.as_object()? {
        let (quantifier, name) = match name.split_once(':') {
            Some(("ForAllValues", name)) => (Some(Quantifier::ForAllValues), name),
            Some(("ForAnyValue", name)) => (Some(Quantifier::ForAnyValue), name),
            _ => (None, name.as_str()),
        };
        let bare = name.strip_suffix("IfExists").unwrap_or(name);
        let operator = OPERATORS.split(' ').find(|known| *known == bare)?;
        for (key, values) in keys.as_object()? {
            all.push(ParsedCondition {
                quantifier,
                operator,
                if_exists: bare != name,
                key: key.clone(),
                values: one_or_more(Some(values)).iter().map(scalar).collect::<Option<_>>()?,
            });
        }
    }
    Some(all)
}

/// The object, if it has no members but those in a list that spaces separate.
fn only<'a>(members: &'a Map<String, Value>, known: &str) -> Option<&'a Map<String, Value>> {
    let is_known = |name: &String| known.split(' ').any(|known| known == name);
    members.keys().all(is_known).then_some(members)
}

/// Returns `None` if the member is malformed, and `Some(None)` if it is absent.
fn optional<T>(member: Option<&Value>, parse: impl Fn(&Value) -> Option<T>) -> Option<Option<T>> {
    member.map_or(Some(None), |json| parse(json).map(Some))
}

/// One string, or a list of at least one.
fn strings(json: &Value) -> Option<Vec<String>> {
    let all: Vec<String> = one_or_more(Some(json)).iter().map(string).collect::<Option<_>>()?;
    (!all.is_empty()).then_some(all)
}

fn string(json: &Value) -> Option<String> {
    json.as_str().map(str::to_owned)
}

fn scalar(json: &Value) -> Option<String> {
    match json {
        Value::Number(_) | Value::Bool(_) => Some(json.to_string()),
        _ => string(json),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn parse(json: Value) -> Option<ParsedPolicy> {
        ParsedPolicy::parse(&PolicyJson::new(json)?)
    }

    /// Judges a valid statement after one member was set, or removed by `null`.
    fn is_valid_with(name: &str, value: Value) -> bool {
        let mut statement = json!({"Effect": "Allow", "Principal": "*", "Action": "sns:Publish"});
        statement[name] = value;
        statement.as_object_mut().unwrap().retain(|_, value| !value.is_null());
        parse(json!({"Statement": [statement]})).is_some()
    }

    #[test]
    fn statements_follow_the_grammar() {
        let condition = |operator: &str| json!({operator: {"aws:SourceArn": ["a", 1, true]}});
        for (name, value, is_valid) in [
            ("Sid", json!("a"), true),
            ("Sid", json!(1), false),
            ("Effect", json!("Deny"), true),
            ("Effect", json!("allow it"), false),
            ("Effect", Value::Null, false),
            ("Principal", json!({"AWS": ["1"], "Service": "s"}), true),
            ("Principal", json!({"User": "a"}), false),
            ("Principal", json!({"AWS": []}), false),
            ("Principal", json!({}), false),
            ("Principal", Value::Null, true),
            ("Principle", json!("*"), false),
            ("Action", Value::Null, false),
            ("Action", json!([1]), false),
            ("NotAction", json!("sns:Publish"), false),
            ("Condition", condition("ForAnyValue:StringLikeIfExists"), true),
            ("Condition", condition("IpAddress"), true),
            ("Condition", condition("Arnlike"), false),
            ("Condition", json!({"ArnLike": "a"}), false),
        ] {
            assert_eq!(is_valid_with(name, value.clone()), is_valid, "{name}: {value}");
        }
    }

    #[test]
    fn a_statement_is_parsed_into_its_elements() {
        let policy = parse(json!({"Version": "2012-10-17", "Statement": {
            "Sid": "s",
            "Effect": "Deny",
            "Principal": {"AWS": ["1", "2"], "Service": "sns.amazonaws.com"},
            "NotAction": "sqs:*",
            "Condition": {"ForAllValues:NumericEqualsIfExists": {"k": [1, "2"]}},
        }}));
        let principals = vec![
            ParsedPrincipal::Aws("1".into()),
            ParsedPrincipal::Aws("2".into()),
            ParsedPrincipal::Service("sns.amazonaws.com".into()),
        ];
        let statement = ParsedStatement {
            sid: Some("s".into()),
            effect: Effect::Deny,
            principals: Some(PolicyElement { negated: false, values: principals }),
            actions: PolicyElement { negated: true, values: vec!["sqs:*".into()] },
            resources: None,
            conditions: vec![ParsedCondition {
                quantifier: Some(Quantifier::ForAllValues),
                operator: "NumericEquals",
                if_exists: true,
                key: "k".into(),
                values: vec!["1".into(), "2".into()],
            }],
        };
        let expected = ParsedPolicy { version: "2012-10-17", statements: vec![statement] };
        assert_eq!(policy, Some(expected));
    }
}
