//! The limits of policies, on both sides of each.

use std::iter;

use crate::filter::{FilterPolicy, FilterScope};

const ATTRIBUTES: FilterScope = FilterScope::MessageAttributes;
const BODY: FilterScope = FilterScope::MessageBody;

const TOO_MANY_KEYS: &str = "FilterPolicy: Filter policy can not have more than 5 keys";
const TOO_COMPLEX: &str = "FilterPolicy: Filter policy is too complex";
const NESTED: &str = "Filter policy scope MessageAttributes does not support nested filter policy";
const WILDCARDS: &str = "Wildcard complexity too high";

/// Why a policy is rejected; empty if it is not.
fn rejection(scope: FilterScope, policy: &str) -> String {
    FilterPolicy::parse(policy, scope).err().map(|error| error.to_string()).unwrap_or_default()
}

/// A list of different strings.
fn values(count: usize) -> String {
    let values = (0..count).map(|number| format!("\"v{number}\""));
    format!("[{}]", values.collect::<Vec<_>>().join(","))
}

#[test]
fn a_policy_has_at_most_five_keys() {
    let five = r#"{"a":["1"],"b":["1"],"c":["1"],"d":["1"],"e":["1"]}"#;
    assert_eq!(rejection(ATTRIBUTES, five), "");
    let six = five.replace('}', r#","f":["1"]}"#);
    assert_eq!(rejection(ATTRIBUTES, &six), TOO_MANY_KEYS);
    // Only keys with values count.
    assert_eq!(rejection(BODY, &format!(r#"{{"all":{five}}}"#)), "");
    assert_eq!(rejection(BODY, &format!(r#"{{"all":{six}}}"#)), TOO_MANY_KEYS);
    // Those of all branches count together.
    let or = r#"{"$or":[{"a":["1"],"b":["1"],"c":["1"]},{"d":["1"],"e":["1"],"f":["1"]}]}"#;
    assert_eq!(rejection(BODY, or), TOO_MANY_KEYS);
    assert_eq!(rejection(BODY, &or.replace('f', "a")), "");
}

#[test]
fn a_policy_has_at_most_150_combinations() {
    let one = |count| format!(r#"{{"a":{}}}"#, values(count));
    assert_eq!(rejection(ATTRIBUTES, &one(150)), "");
    assert_eq!(rejection(ATTRIBUTES, &one(151)), TOO_COMPLEX);
    let two = |a, b| format!(r#"{{"a":{},"b":{}}}"#, values(a), values(b));
    assert_eq!(rejection(ATTRIBUTES, &two(50, 3)), "");
    assert_eq!(rejection(ATTRIBUTES, &two(100, 51)), TOO_COMPLEX);
    // Each key counts times its depth.
    let nested = |count| format!(r#"{{"a":{{"b":{{"c":{}}}}}}}"#, values(count));
    assert_eq!(rejection(BODY, &nested(50)), "");
    assert_eq!(rejection(BODY, &nested(51)), TOO_COMPLEX);
    // Branches add up: s * m + s * t * i + s * t * p.
    let or = |s, m, t, i, p| {
        let [s, m, t, i, p] = [s, m, t, i, p].map(values);
        format!(r#"{{"s":{s},"$or":[{{"m":{m}}},{{"t":{t},"$or":[{{"i":{i}}},{{"p":{p}}}]}}]}}"#)
    };
    assert_eq!(rejection(ATTRIBUTES, &or(3, 6, 4, 4, 7)), "");
    assert_eq!(rejection(ATTRIBUTES, &or(4, 6, 4, 4, 4)), TOO_COMPLEX);
}

#[test]
fn many_branches_cost_no_time() {
    let or = r#"{"$or":[{"a":["1"]},{"b":["1"]},{"c":["1"]}]}"#;
    let parts = (0..3_500).map(|number| format!(r#""p{number}":{or}"#));
    let policy = format!("{{{}}}", parts.collect::<Vec<_>>().join(","));
    assert_eq!(rejection(BODY, &policy), TOO_MANY_KEYS);
    let many = iter::repeat_n(r#"{"a":["1"]}"#, 20_000).collect::<Vec<_>>().join(",");
    assert_eq!(rejection(BODY, &format!(r#"{{"$or":[{many}]}}"#)), TOO_COMPLEX);
}

#[test]
fn a_policy_is_at_most_256_kib_long() {
    let policy = |bytes: usize| format!(r#"{{"a":["{}"]}}"#, "x".repeat(bytes - 10));
    assert_eq!(rejection(ATTRIBUTES, &policy(262_144)), "");
    assert_eq!(
        rejection(ATTRIBUTES, &policy(262_145)),
        "FilterPolicy: must be at most 262144 bytes long in UTF-8 encoding"
    );
}

#[test]
fn wildcards_cost_points() {
    let policy = |patterns: &[String]| {
        let patterns = patterns.iter().map(|text| format!(r#"{{"wildcard":"{text}"}}"#));
        format!(r#"{{"a":[{}]}}"#, patterns.collect::<Vec<_>>().join(","))
    };
    let single = |count| (0..count).map(|number| format!("a{number}*")).collect::<Vec<_>>();
    assert_eq!(rejection(ATTRIBUTES, &policy(&single(10))), "");
    assert_eq!(rejection(ATTRIBUTES, &policy(&single(11))), WILDCARDS);
    let double = ["*a*", "*b*", "*c*", "*d*", "*e*"].map(str::to_owned);
    assert_eq!(rejection(ATTRIBUTES, &policy(&double)), WILDCARDS);
    assert_eq!(rejection(ATTRIBUTES, &policy(&["a*b*c*d".to_owned()])), "");
    assert_eq!(
        rejection(ATTRIBUTES, &policy(&["a*b*c*d*e".to_owned()])),
        format!("{WILDCARDS}: pattern exceeds maximum allowed wildcards")
    );
}

#[test]
fn only_policies_for_bodies_are_nested() {
    let policy = r#"{"a":{"b":["1"]}}"#;
    assert_eq!(rejection(BODY, policy), "");
    assert_eq!(rejection(ATTRIBUTES, policy), NESTED);
}

#[test]
fn policies_that_ask_for_the_same_are_equal() {
    let parse = |text| FilterPolicy::parse(text, BODY);
    let one = parse(r#"{"a": ["1", "2"], "b": [1.0]}"#);
    assert_eq!(one, parse(r#"{"b":[1],"a":["2","1","2"]}"#));
    assert_ne!(one, parse(r#"{"b":[1],"a":["2"]}"#));
}
