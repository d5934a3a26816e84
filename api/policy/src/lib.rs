//! The grammar of resource-based policies, from the IAM reference ("Grammar of the IAM JSON policy
//! language"). Each service adds its own rules and errors. What a policy permits is not decided
//! here.

use serde_json::{Map, Value};

const VERSIONS: [&str; 2] = ["2008-10-17", "2012-10-17"];
const PRINCIPAL_TYPES: [&str; 4] = ["AWS", "CanonicalUser", "Federated", "Service"];
/// Condition operators, without a set prefix and without the suffix `IfExists`.
const OPERATORS: &str = "ArnEquals ArnLike ArnNotEquals ArnNotLike BinaryEquals Bool DateEquals \
    DateGreaterThan DateGreaterThanEquals DateLessThan DateLessThanEquals DateNotEquals IpAddress \
    NotIpAddress Null NumericEquals NumericGreaterThan NumericGreaterThanEquals NumericLessThan \
    NumericLessThanEquals NumericNotEquals StringEquals StringEqualsIgnoreCase StringLike \
    StringNotEquals StringNotEqualsIgnoreCase StringNotLike";

/// Whether a document is a policy with at least one statement, each with an effect, a principal and
/// an action.
pub fn is_well_formed(document: &Map<String, Value>) -> bool {
    let is_valid = |(name, value): (&String, &Value)| match name.as_str() {
        "Version" => value.as_str().is_some_and(|version| VERSIONS.contains(&version)),
        "Id" => value.is_string(),
        "Statement" => each(value, is_statement),
        _ => false,
    };
    document.contains_key("Statement") && document.iter().all(is_valid)
}

/// The elements of a member that is a list, or a single element without brackets.
pub fn one_or_more(value: Option<&Value>) -> &[Value] {
    match value {
        None => &[],
        Some(Value::Array(list)) => list,
        Some(one) => std::slice::from_ref(one),
    }
}

fn is_statement(statement: &Value) -> bool {
    let count = |names: [&str; 2]| names.iter().filter_map(|name| statement.get(name)).count();
    let is_valid = |name: &str, value: &Value| match name {
        "Sid" => value.is_string(),
        "Effect" => value == "Allow" || value == "Deny",
        "Principal" | "NotPrincipal" => is_principal(value),
        "Action" | "NotAction" | "Resource" | "NotResource" => each(value, Value::is_string),
        "Condition" => each_member(value, is_condition),
        _ => false,
    };
    statement.get("Effect").is_some()
        && count(["Principal", "NotPrincipal"]) == 1
        && count(["Action", "NotAction"]) == 1
        && count(["Resource", "NotResource"]) <= 1
        && each_member(statement, is_valid)
}

fn is_principal(principal: &Value) -> bool {
    let is_valid =
        |name: &str, ids: &Value| PRINCIPAL_TYPES.contains(&name) && each(ids, Value::is_string);
    let is_empty = principal.as_object().is_some_and(Map::is_empty);
    principal == "*" || !is_empty && each_member(principal, is_valid)
}

fn is_condition(operator: &str, keys: &Value) -> bool {
    let prefixes = ["ForAllValues:", "ForAnyValue:"];
    let bare = prefixes.iter().find_map(|prefix| operator.strip_prefix(prefix));
    let bare = bare.unwrap_or(operator);
    let bare = bare.strip_suffix("IfExists").unwrap_or(bare);
    let is_scalar = |value: &Value| value.is_string() || value.is_number() || value.is_boolean();
    OPERATORS.split(' ').any(|known| known == bare)
        && each_member(keys, |_, values| one_or_more(Some(values)).iter().all(is_scalar))
}

/// Whether there is at least one element, and all are valid.
fn each(value: &Value, is_valid: impl Fn(&Value) -> bool) -> bool {
    let elements = one_or_more(Some(value));
    !elements.is_empty() && elements.iter().all(is_valid)
}

/// Whether a value is an object whose members are all valid.
fn each_member(value: &Value, is_valid: impl Fn(&str, &Value) -> bool) -> bool {
    let members = value.as_object();
    members.is_some_and(|members| members.iter().all(|(name, value)| is_valid(name, value)))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Judges a valid statement after one member was set, or removed by `null`.
    fn is_valid_with(name: &str, value: Value) -> bool {
        let mut statement = json!({"Effect": "Allow", "Principal": "*", "Action": "sns:Publish"});
        statement[name] = value;
        statement
            .as_object_mut()
            .unwrap()
            .retain(|_, value| !value.is_null());
        is_well_formed(json!({"Statement": [statement]}).as_object().unwrap())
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
            ("Principal", Value::Null, false),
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
}
