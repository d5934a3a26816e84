#![allow(unreachable_pub, reason = "`enumeration!` declares public types")]

use serde_json::json;

use super::*;
use crate::error::INVALID_PARAMETER_VALUE;
use crate::integer::WireInteger;
use crate::number::WireFloat;

enumeration!(PositionType {
    AfterSequenceNumber = "AFTER_SEQUENCE_NUMBER",
    Latest = "LATEST",
    AtTimestamp = "AT_TIMESTAMP",
    AtSequenceNumber = "AT_SEQUENCE_NUMBER",
    TrimHorizon = "TRIM_HORIZON",
});

const NAME: TextRule =
    TextRule::new(1, 128).pattern("[a-zA-Z0-9_.-]+", regex!("^[a-zA-Z0-9_.-]+$"));
const SEQUENCE_NUMBER: TextRule =
    TextRule::new(0, usize::MAX).pattern(r"0|([1-9]\d{0,128})", regex!("^(0|[1-9][0-9]{0,128})$"));
const POSITION: EnumRule<PositionType> = EnumRule::RULE;
const LIMIT: IntegerRule<u32> = IntegerRule(1, 10_000);

fn at(name: &'static str) -> MemberPath<'static> {
    MemberPath::ROOT.member(name)
}

fn string(value: &str) -> Option<String> {
    Some(value.to_owned())
}

fn integer(number: i64) -> Option<WireInteger> {
    serde_json::from_value(json!(number)).unwrap()
}

fn message(violations: Violations) -> String {
    let error = violations.into_result(&INVALID_PARAMETER_VALUE).unwrap_err();
    assert!(error.is(&INVALID_PARAMETER_VALUE));
    error.message().to_owned()
}

#[test]
fn a_request_within_its_bounds_passes() {
    let mut found = Violations::default();
    assert_eq!(found.optional(at("streamName"), string("a"), &NAME), string("a"));
    assert_eq!(found.optional(at("streamName"), None, &NAME), None);
    assert_eq!(found.optional(at("limit"), integer(7), &LIMIT), Some(7));
    assert_eq!(found.optional(at("limit"), None, &LIMIT), None);
    let position = found.optional(at("type"), string("LATEST"), &POSITION);
    assert_eq!(position, Some(PositionType::Latest));
    assert_eq!(found.required(at("shardId"), string("x"), &NAME), string("x"));
    assert_eq!(found.into_result(&INVALID_PARAMETER_VALUE), Ok(()));
}

/// What kinesalite recorded of AWS.
#[test]
fn all_violations_are_one_error() {
    let mut found = Violations::default();
    found.required(at("shardId"), string(""), &NAME);
    found.required(at("shardIteratorType"), string(""), &POSITION);
    found.optional(at("startingSequenceNumber"), string(""), &SEQUENCE_NUMBER);
    assert_eq!(
        message(found),
        "4 validation errors detected: \
         Value '' at 'shardId' failed to satisfy constraint: \
         Member must satisfy regular expression pattern: [a-zA-Z0-9_.-]+; \
         Value '' at 'shardId' failed to satisfy constraint: \
         Member must have length greater than or equal to 1; \
         Value '' at 'shardIteratorType' failed to satisfy constraint: \
         Member must satisfy enum value set: [AFTER_SEQUENCE_NUMBER, LATEST, AT_TIMESTAMP, \
         AT_SEQUENCE_NUMBER, TRIM_HORIZON]; \
         Value '' at 'startingSequenceNumber' failed to satisfy constraint: \
         Member must satisfy regular expression pattern: 0|([1-9]\\d{0,128})"
    );
}

#[test]
fn missing_members_and_wrong_numbers_are_violations() {
    let mut found = Violations::default();
    found.required(at("limit"), integer(0), &LIMIT);
    assert_eq!(
        message(found),
        "1 validation error detected: Value '0' at 'limit' failed to satisfy constraint: \
         Member must have value greater than or equal to 1"
    );
    let mut found = Violations::default();
    found.optional(at("limit"), integer(100_000), &LIMIT);
    found.required(at("target"), None, &LIMIT);
    found.required(at("records"), None, &ListRule(NAME, 1, 500));
    found.required(at("type"), None, &POSITION);
    assert_eq!(
        message(found),
        "4 validation errors detected: Value '100000' at 'limit' failed to satisfy \
         constraint: Member must have value less than or equal to 10000; \
         Value null at 'target' failed to satisfy constraint: Member must not be null; \
         Value null at 'records' failed to satisfy constraint: Member must not be null; \
         Value null at 'type' failed to satisfy constraint: Member must not be null"
    );
}

#[test]
fn nan_is_in_no_range() {
    let mut found = Violations::default();
    found.required(at("ratio"), Some(WireFloat(f64::NAN)), &DoubleRule(0.0, 1.0));
    assert!(message(found).contains("Value 'NaN' at 'ratio'"));
}

#[test]
fn sensitive_values_are_not_shown() {
    let mut found = Violations::default();
    found.required(at("password").sensitive(), string("secret"), &TextRule::new(8, 64));
    assert_eq!(
        message(found),
        "1 validation error detected: Value at 'password' failed to satisfy constraint: \
         Member must have length greater than or equal to 8"
    );
}

#[test]
fn at_most_ten_violations_are_named() {
    let mut found = Violations::default();
    for number in 1..=500 {
        found.missing(format_args!("records.{number}.member.data"));
    }
    let message = message(found);
    assert!(message.starts_with("10 validation errors detected: "), "{message}");
    assert_eq!(message.matches("null at").count(), 10);
}
