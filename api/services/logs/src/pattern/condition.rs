//! Conditions on the members of a JSON value, joined by `&&` and `||`.

use std::cmp::Ordering::{self, Equal, Greater, Less};

use regex::Regex;
use serde_json::Value;

use super::tokens::{PatternToken, PatternTokens};

/// Turns a selector into the names and indexes that lead to a member. `*` stands for all.
type PathOf<'a> = &'a dyn Fn(&str) -> Option<Vec<String>>;

#[derive(Debug)]
pub(super) enum LogCondition {
    Any(Vec<LogCondition>),
    All(Vec<LogCondition>),
    /// Some member at this path passes the test.
    Has(Vec<String>, FieldTest),
    Lacks(Vec<String>),
}

#[derive(Debug)]
pub(super) enum FieldTest {
    Is(Value),
    /// The orderings that match, and the value as a string and as a number.
    Compare(&'static [Ordering], String, Option<f64>),
    /// The expression, and whether it must match or must not.
    Regex(Regex, bool),
}

impl LogCondition {
    pub(super) fn parse(tokens: &mut PatternTokens, path_of: PathOf<'_>) -> Option<LogCondition> {
        let mut any = Vec::new();
        while any.is_empty() || tokens.take("||") {
            let mut all = Vec::new();
            while all.is_empty() || tokens.take("&&") {
                all.push(if tokens.take("(") {
                    LogCondition::parse(tokens, path_of).filter(|_| tokens.take(")"))?
                } else {
                    LogCondition::on_member(tokens, path_of)?
                });
            }
            any.push(LogCondition::All(all));
        }
        Some(LogCondition::Any(any))
    }

    fn on_member(tokens: &mut PatternTokens, path_of: PathOf<'_>) -> Option<LogCondition> {
        let path = path_of(tokens.peek_text()?)?;
        tokens.pop();
        if tokens.take_word("NOT") {
            return tokens.take_word("EXISTS").then_some(LogCondition::Lacks(path));
        }
        if tokens.take_word("IS") {
            let constants = [Value::Null, Value::Bool(true), Value::Bool(false)];
            let constant = constants.into_iter().find(|one| tokens.take_word(&one.to_string()))?;
            return Some(LogCondition::Has(path, FieldTest::Is(constant)));
        }
        let test = match (tokens.pop()?, tokens.pop()?) {
            (PatternToken::Operator(operator @ ("=" | "!=")), PatternToken::Regex(regex)) => {
                FieldTest::Regex(regex, operator == "=")
            }
            (PatternToken::Operator(operator), PatternToken::Text(value)) => {
                let number = value.parse::<f64>().ok();
                let orderings: &'static [Ordering] = match (operator, number) {
                    ("=", _) => &[Equal],
                    ("!=", _) => &[Less, Greater],
                    ("<", Some(_)) => &[Less],
                    ("<=", Some(_)) => &[Less, Equal],
                    (">", Some(_)) => &[Greater],
                    (">=", Some(_)) => &[Greater, Equal],
                    _ => return None,
                };
                FieldTest::Compare(orderings, value, number)
            }
            _ => return None,
        };
        Some(LogCondition::Has(path, test))
    }

    pub(super) fn matches_event(&self, event: &Value) -> bool {
        match self {
            LogCondition::Any(any) => any.iter().any(|one| one.matches_event(event)),
            LogCondition::All(all) => all.iter().all(|one| one.matches_event(event)),
            LogCondition::Has(path, test) => has(event, path, &|found| test.passes(found)),
            LogCondition::Lacks(path) => !has(event, path, &|_| true),
        }
    }
}

impl FieldTest {
    fn passes(&self, found: &Value) -> bool {
        let text = || match found {
            Value::String(text) => Some(text.clone()),
            Value::Number(_) | Value::Bool(_) => Some(found.to_string()),
            _ => None,
        };
        match self {
            FieldTest::Is(constant) => found == constant,
            FieldTest::Regex(regex, wanted) => {
                text().is_some_and(|text| regex.is_match(&text) == *wanted)
            }
            FieldTest::Compare(orderings, value, number) => {
                match (found.as_f64(), number, *orderings) {
                    (Some(left), Some(right), _) => {
                        left.partial_cmp(right).is_some_and(|order| orderings.contains(&order))
                    }
                    (_, _, [Equal]) => text().is_some_and(|text| is_like(&text, value)),
                    (_, _, [Less, Greater]) => text().is_some_and(|text| !is_like(&text, value)),
                    _ => false,
                }
            }
        }
    }
}

/// The path of a selector such as `$.items[0].*` or `$.['a.b']`.
pub(super) fn json_path(selector: &str) -> Option<Vec<String>> {
    let rest = selector.strip_prefix('$').filter(|rest| rest.starts_with(['.', '[']))?;
    let mut path = Vec::new();
    for (number, part) in rest.split('\'').enumerate() {
        if number % 2 == 1 {
            path.push(part.to_owned());
        } else {
            let steps = part.split(['.', '[', ']']).filter(|step| !step.is_empty());
            path.extend(steps.map(str::to_owned));
        }
    }
    Some(path).filter(|path| !path.is_empty())
}

fn has(value: &Value, path: &[String], test: &dyn Fn(&Value) -> bool) -> bool {
    let Some((step, rest)) = path.split_first() else {
        return test(value);
    };
    let below = |child: &Value| has(child, rest, test);
    match (value, step.as_str()) {
        (Value::Array(items), "*") => items.iter().any(below),
        (Value::Object(members), "*") => members.values().any(below),
        (Value::Array(items), index) => {
            index.parse::<usize>().ok().and_then(|index| items.get(index)).is_some_and(below)
        }
        (other, name) => other.get(name).is_some_and(below),
    }
}

/// Compares with a value in which `*` stands for any text.
fn is_like(text: &str, value: &str) -> bool {
    let mut parts = value.split('*');
    let rest = text.strip_prefix(parts.next().unwrap_or_default());
    let Some(last) = parts.next_back() else {
        return rest == Some("");
    };
    let rest =
        rest.and_then(|rest| parts.try_fold(rest, |rest, part| Some(rest.split_once(part)?.1)));
    rest.is_some_and(|rest| rest.ends_with(last))
}
