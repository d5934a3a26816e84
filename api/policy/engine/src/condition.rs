//! The condition operators.

use std::cmp::Ordering;
use std::net::IpAddr;

use api_policy::{Effect, Quantifier};
use chrono::DateTime;
use ipnet::IpNet;

use crate::context::{ConditionKeys, EvaluationContext, KeyName, VALUE_STEPS};
use crate::pattern::{PatternComparison, PolicyPattern, PolicyVariables};

/// One operator applied to one key.
#[derive(Debug)]
pub(crate) struct CompiledCondition {
    key: KeyName,
    quantifier: Quantifier,
    negated: bool,
    matches_if_absent: bool,
    /// A value of the key matches if it passes one of these.
    tests: Vec<Test>,
}

/// An operator without its `Not`, with one of the policy's values.
#[derive(Debug)]
enum Test {
    Text(PolicyPattern),
    Number(Relation, f64),
    /// In milliseconds since the epoch.
    Date(Relation, i64),
    Network(IpNet),
    Absent,
    Present,
}

type Relation = fn(Ordering) -> bool;

impl CompiledCondition {
    /// Returns `None` if a value does not suit the operator.
    pub(crate) fn compile(
        parsed: &api_policy::ParsedCondition,
        variables: PolicyVariables,
    ) -> Option<CompiledCondition> {
        let operator = parsed.operator.replace("Not", "");
        let negated = operator != parsed.operator;
        let tests = parsed.values.iter().map(|value| Test::new(&operator, value, variables));
        let tests: Vec<Test> = tests.collect::<Option<_>>()?;
        // A plain negated operator demands that no value matches.
        let quantifier = parsed.quantifier.unwrap_or(if negated {
            Quantifier::ForAllValues
        } else {
            Quantifier::ForAnyValue
        });
        let matches_if_absent = match operator.as_str() {
            "Null" if parsed.if_exists => return None,
            "Null" if parsed.quantifier.is_none() => {
                tests.iter().any(|test| matches!(test, Test::Absent))
            }
            _ => parsed.if_exists || quantifier == Quantifier::ForAllValues,
        };
        Some(CompiledCondition {
            key: KeyName::new(&parsed.key),
            quantifier,
            negated,
            matches_if_absent,
            tests,
        })
    }

    pub(crate) fn is_satisfied(&self, effect: Effect, context: &EvaluationContext<'_>) -> bool {
        let values = context.values(&self.key);
        let passes = |value: &String| {
            let mut tests =
                self.tests.iter().take_while(|_| context.charge_steps(VALUE_STEPS + value.len()));
            self.negated != tests.any(|test| test.passes(value, context))
        };
        match self.quantifier {
            _ if values == [ConditionKeys::UNKNOWN] => effect == Effect::Deny,
            _ if values.is_empty() => self.matches_if_absent,
            Quantifier::ForAllValues => values.iter().all(passes),
            Quantifier::ForAnyValue => values.iter().any(passes),
        }
    }
}

impl Test {
    fn new(operator: &str, value: &str, variables: PolicyVariables) -> Option<Test> {
        let text = |comparison| Test::Text(PolicyPattern::new(value, comparison, variables));
        let boolean = value.to_ascii_lowercase().parse::<bool>().ok();
        Some(match operator {
            // Both sides of `BinaryEquals` are in base64.
            "StringEquals" | "BinaryEquals" => text(PatternComparison::Exact),
            "StringEqualsIgnoreCase" => text(PatternComparison::IgnoreCase),
            "StringLike" => text(PatternComparison::Like),
            "ArnEquals" | "ArnLike" => text(PatternComparison::Arn),
            "Bool" if boolean.is_some() || value.starts_with("${") => {
                text(PatternComparison::IgnoreCase)
            }
            "Null" if boolean? => Test::Absent,
            "Null" => Test::Present,
            "IpAddress" => Test::Network(network(value)?),
            _ => match operator.strip_prefix("Numeric") {
                Some(name) => Test::Number(relation(name)?, number(value)?),
                None => Test::Date(relation(operator.strip_prefix("Date")?)?, date(value)?),
            },
        })
    }

    fn passes(&self, value: &str, context: &EvaluationContext<'_>) -> bool {
        match self {
            Test::Text(pattern) => pattern.matches(value, context),
            Test::Number(is_satisfied, limit) => {
                number(value).and_then(|given| given.partial_cmp(limit)).is_some_and(is_satisfied)
            }
            Test::Date(is_satisfied, limit) => {
                date(value).is_some_and(|given| is_satisfied(given.cmp(limit)))
            }
            Test::Network(block) => network(value).is_some_and(|given| block.contains(&given)),
            Test::Absent => false,
            Test::Present => true,
        }
    }
}

fn relation(name: &str) -> Option<Relation> {
    Some(match name {
        "Equals" => Ordering::is_eq,
        "LessThan" => Ordering::is_lt,
        "LessThanEquals" => Ordering::is_le,
        "GreaterThan" => Ordering::is_gt,
        "GreaterThanEquals" => Ordering::is_ge,
        _ => return None,
    })
}

fn number(text: &str) -> Option<f64> {
    text.parse().ok().filter(|number: &f64| number.is_finite())
}

/// Parses a CIDR block or an address. An IPv4 address that is mapped to IPv6 counts as IPv4.
fn network(text: &str) -> Option<IpNet> {
    let address = text.parse().map(|address: IpAddr| address.to_canonical().into());
    address.or_else(|_| text.parse()).ok()
}

/// Parses seconds since the epoch, or ISO 8601 with at least a month. The default zone is UTC.
fn date(text: &str) -> Option<i64> {
    if let Ok(seconds) = text.parse::<i64>() {
        return seconds.checked_mul(1000);
    }
    let (day, time) = text.split_once('T').unwrap_or((text, "00:00"));
    let (time, zone) = time.find(['Z', '+', '-']).map_or((time, "Z"), |at| time.split_at(at));
    let first = if day.len() == "2000-01".len() { "-01" } else { "" };
    let seconds = if time.len() == "00:00".len() { ":00" } else { "" };
    let parsed = DateTime::parse_from_rfc3339(&format!("{day}{first}T{time}{seconds}{zone}"));
    Some(parsed.ok()?.timestamp_millis())
}
