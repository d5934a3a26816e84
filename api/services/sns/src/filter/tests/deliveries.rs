//! Which messages get through: examples from AWS's documentation and recordings of AWS.

use super::filter;
use crate::filter::{FilterMismatch, FilterOutcome, FilterScope};

#[test]
fn bodies_match_as_on_aws() {
    let mut policy = "";
    let lines = include_str!("bodies.txt").lines();
    for line in lines.filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let Some((sign, body)) =
            line.trim_start().split_once(' ').filter(|_| line.starts_with(' '))
        else {
            policy = line;
            continue;
        };
        let filtered = filter(FilterScope::MessageBody, policy, &[], body);
        let expected = match sign {
            "+" => matched(),
            _ => unmatched(FilterMismatch::ByBody),
        };
        assert_eq!(filtered, expected, "{policy} and {body}");
    }
}

#[test]
fn a_body_that_is_no_json_object_matches_nothing() {
    for body in ["plain", r#"[{"a":"x"}]"#, r#""a""#, "", r#"{"b":1"#, r#"{"a":"x"} {}"#] {
        let filtered = filter(FilterScope::MessageBody, r#"{"a":[{"exists":false}]}"#, &[], body);
        assert_eq!(filtered, unmatched(FilterMismatch::InvalidBody), "{body}");
    }
}

#[test]
fn a_body_with_too_many_filtered_values_matches_nothing() {
    let reason = |key: &str, count| {
        let body = format!(r#"{{"{key}":[{}1]}}"#, "1,".repeat(count));
        filter(FilterScope::MessageBody, r#"{"a":[0]}"#, &[], &body)
    };
    assert_eq!(reason("a", 70_000), unmatched(FilterMismatch::InvalidBody));
    assert_eq!(reason("a", 60_000), reason("a", 1));
    assert_eq!(reason("other", 70_000), reason("other", 1));
}

/// A policy, attributes as triples of name, type and value, and why they do not match, if so.
type Case =
    (&'static str, &'static [(&'static str, &'static str, &'static str)], Option<FilterMismatch>);

const NO: Option<FilterMismatch> = Some(FilterMismatch::ByAttributes);

const ATTRIBUTES: &[Case] = &[
    (r#"{"x":["a"]}"#, &[("x", "String", "a"), ("y", "String", "b")], None),
    (r#"{"x":["a"]}"#, &[("y", "String", "a")], NO),
    (r#"{"x":["a"]}"#, &[("x", "String.custom", "a")], None),
    (r#"{"a.b":["x"]}"#, &[("a.b", "String", "x")], None),
    // Numbers.
    (r#"{"x":[100]}"#, &[("x", "Number", "100")], None),
    (r#"{"x":[100]}"#, &[("x", "Number.int", "+1.0e2")], None),
    (r#"{"x":[100]}"#, &[("x", "String", "100")], NO),
    (r#"{"x":["100"]}"#, &[("x", "Number", "100")], NO),
    (r#"{"x":[{"anything-but":"100"}]}"#, &[("x", "Number", "100")], None),
    (r#"{"x":[{"numeric":["=",100]}]}"#, &[("x", "Number", "100.0")], None),
    (r#"{"x":[{"numeric":["=",100]}]}"#, &[("x", "String", "100")], NO),
    // Arrays.
    (r#"{"x":["a"]}"#, &[("x", "String.Array", r#"["b","a"]"#)], None),
    (r#"{"x":["a"]}"#, &[("x", "String.Array", r#"["b"]"#)], NO),
    (r#"{"x":[null]}"#, &[("x", "String.Array", r#"[1,true,null]"#)], None),
    (r#"{"x":[{"numeric":["<",2]}]}"#, &[("x", "String.Array", r#"["a",1]"#)], None),
    (r#"{"x":[{"anything-but":["a","b"]}]}"#, &[("x", "String.Array", r#"["a","c"]"#)], None),
    (r#"{"x":[{"anything-but":["a","b"]}]}"#, &[("x", "String.Array", r#"["a","b"]"#)], NO),
    (
        r#"{"x":["a"]}"#,
        &[("x", "String.Array", r#"["a""#)],
        Some(FilterMismatch::InvalidAttributes),
    ),
    (
        r#"{"x":["a"]}"#,
        &[("x", "String.Array", r#"[["a"]]"#)],
        Some(FilterMismatch::InvalidAttributes),
    ),
    (r#"{"x":["a"]}"#, &[("x", "String", "a"), ("y", "String.Array", "?")], None),
    // Only `exists` sees binary attributes.
    (r#"{"x":[{"exists":true}]}"#, &[("x", "Binary", "a")], None),
    (r#"{"x":[{"exists":false}]}"#, &[("x", "Binary", "a")], NO),
    (r#"{"x":["a",{"anything-but":"b"},{"prefix":""}]}"#, &[("x", "Binary", "a")], NO),
    // A message without attributes matches no policy.
    (r#"{"x":[{"exists":false}]}"#, &[("y", "String", "a")], None),
    (r#"{"x":[{"exists":false}]}"#, &[], Some(FilterMismatch::NoAttributes)),
    (r#"{"x":[null,{"anything-but":"a"}]}"#, &[("y", "String", "a")], NO),
    (r#"{"$or":[{"x":["a"]},{"y":["b"]}]}"#, &[("y", "String", "b")], None),
];

#[test]
fn attributes_match_as_on_aws() {
    for (policy, attributes, why_not) in ATTRIBUTES {
        let filtered = filter(FilterScope::MessageAttributes, policy, attributes, "no JSON");
        let expected = why_not.map_or_else(matched, unmatched);
        assert_eq!(filtered, expected, "{policy} and {attributes:?}");
    }
}

fn matched() -> FilterOutcome<&'static str> {
    FilterOutcome { matching: vec!["it"], unmatched: [].into() }
}

fn unmatched(reason: FilterMismatch) -> FilterOutcome<&'static str> {
    FilterOutcome { matching: vec![], unmatched: [(reason, 1)].into() }
}
