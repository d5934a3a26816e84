//! Filter patterns: terms for any text, and comparisons for JSON.

use std::cmp::Ordering;

use api_wire::error::ApiError;
use serde_json::Value;

use crate::invalid;

/// Bounds the work for each event, and the depth of parentheses.
const TOKENS_MAX: usize = 100;
const OPERATORS: [&str; 10] = ["&&", "||", "!=", "<=", ">=", "=", "<", ">", "(", ")"];

/// A parsed pattern. The default matches every event.
#[derive(Debug, Default)]
pub struct Pattern {
    required: Vec<String>,
    excluded: Vec<String>,
    optional: Vec<String>,
    condition: Option<Condition>,
}

#[derive(Debug)]
enum Condition {
    Any(Vec<Condition>),
    All(Vec<Condition>),
    /// A JSON pointer, the orderings that match, and the value as a string and as a number.
    Compare(String, &'static [Ordering], String, Option<f64>),
}

#[derive(PartialEq)]
enum Token {
    Operator(&'static str),
    Text(String),
}

impl Pattern {
    /// Parses a pattern.
    ///
    /// # Errors
    /// If it is malformed, or uses syntax that is not supported.
    pub fn parse(text: &str) -> Result<Pattern, ApiError> {
        let parsed = match text.trim().strip_prefix('{') {
            Some(rest) => Pattern::for_json(rest),
            None => Pattern::for_text(text),
        };
        parsed.ok_or_else(|| {
            invalid(format!(
                "Invalid filter pattern. Millrace supports term, \"a phrase\", ?term, -term and \
                 {{ $.key = value }} with = != < <= > >= && ||, in up to {TOKENS_MAX} tokens."
            ))
        })
    }

    /// Whether a message matches.
    pub fn matches(&self, message: &str) -> bool {
        if let Some(condition) = &self.condition {
            return serde_json::from_str(message).is_ok_and(|event| condition.holds(&event));
        }
        let has = |term: &String| message.contains(term.as_str());
        // AWS ignores optional terms beside others.
        if self.required.is_empty() && self.excluded.is_empty() {
            return self.optional.is_empty() || self.optional.iter().any(has);
        }
        self.required.iter().all(has) && !self.excluded.iter().any(has)
    }

    fn for_text(text: &str) -> Option<Pattern> {
        let mut pattern = Pattern::default();
        let mut tokens = tokens(text, &["?", "-"], "_-.")?;
        while !tokens.is_empty() {
            let terms = if take(&mut tokens, "?") {
                &mut pattern.optional
            } else if take(&mut tokens, "-") {
                &mut pattern.excluded
            } else {
                &mut pattern.required
            };
            // AWS documents `" "` as matching everything.
            terms.extend(Some(take_text(&mut tokens)?).filter(|term| term != " "));
        }
        Some(pattern)
    }

    fn for_json(text: &str) -> Option<Pattern> {
        let mut tokens = tokens(text.strip_suffix('}')?, &OPERATORS, "_-.$[]*+")?;
        let condition = Some(Condition::parse(&mut tokens)?);
        tokens.is_empty().then(|| Pattern { condition, ..Pattern::default() })
    }
}

impl Condition {
    fn parse(tokens: &mut Vec<Token>) -> Option<Condition> {
        let mut any = Vec::new();
        while any.is_empty() || take(tokens, "||") {
            let mut all = Vec::new();
            while all.is_empty() || take(tokens, "&&") {
                all.push(match take(tokens, "(") {
                    true => Condition::parse(tokens).filter(|_| take(tokens, ")"))?,
                    false => Condition::comparison(tokens)?,
                });
            }
            any.push(Condition::All(all));
        }
        Some(Condition::Any(any))
    }

    fn comparison(tokens: &mut Vec<Token>) -> Option<Condition> {
        use Ordering::{Equal, Greater, Less};
        let selector = take_text(tokens).filter(|selector| !selector.contains('*'))?;
        let pointer = selector.strip_prefix("$.")?.replace(['.', '['], "/").replace(']', "");
        let (Token::Operator(operator), value) = (tokens.pop()?, take_text(tokens)?) else {
            return None;
        };
        let number = value.parse().ok();
        let orderings: &[Ordering] = match (operator, number) {
            ("=", _) => &[Equal],
            ("!=", _) => &[Less, Greater],
            ("<", Some(_)) => &[Less],
            ("<=", Some(_)) => &[Less, Equal],
            (">", Some(_)) => &[Greater],
            (">=", Some(_)) => &[Greater, Equal],
            _ => return None,
        };
        let is_supported = !value.trim_matches('*').contains('*');
        is_supported.then(|| Condition::Compare(format!("/{pointer}"), orderings, value, number))
    }

    fn holds(&self, event: &Value) -> bool {
        match self {
            Condition::Any(any) => any.iter().any(|one| one.holds(event)),
            Condition::All(all) => all.iter().all(|one| one.holds(event)),
            Condition::Compare(pointer, orderings, value, number) => {
                let found = match (event.pointer(pointer), orderings) {
                    (Some(Value::String(text)), [Ordering::Equal]) => return is_like(text, value),
                    (Some(Value::String(text)), [Ordering::Less, Ordering::Greater]) => {
                        return !is_like(text, value);
                    }
                    (Some(Value::Number(_)), [Ordering::Equal]) if value == "*" => return true,
                    (found, _) => found.and_then(Value::as_f64),
                };
                let order = found.zip(*number).and_then(|(left, right)| left.partial_cmp(&right));
                order.is_some_and(|order| orderings.contains(&order))
            }
        }
    }
}

/// Compares with a value that may have a wildcard at each end.
fn is_like(text: &str, value: &str) -> bool {
    let middle = value.trim_matches('*');
    match (value.starts_with('*'), value.ends_with('*')) {
        (true, true) => text.contains(middle),
        (true, false) => text.ends_with(middle),
        (false, true) => text.starts_with(middle),
        (false, false) => text == middle,
    }
}

/// The tokens, last first. An unquoted word has letters, digits and `symbols`.
fn tokens(text: &str, operators: &[&'static str], symbols: &str) -> Option<Vec<Token>> {
    let (mut tokens, mut rest) = (Vec::new(), text.trim());
    while !rest.is_empty() {
        let (token, length) = if let Some(one) = operators.iter().find(|o| rest.starts_with(**o)) {
            (Token::Operator(one), one.len())
        } else if rest.starts_with('"') {
            let mut strings = serde_json::Deserializer::from_str(rest).into_iter();
            (Token::Text(strings.next()?.ok()?), strings.byte_offset())
        } else {
            let mut words = rest.split(|c: char| !c.is_alphanumeric() && !symbols.contains(c));
            let word = words.next().filter(|word| !word.is_empty())?;
            (Token::Text(word.to_owned()), word.len())
        };
        tokens.push(token);
        rest = rest[length..].trim_start();
    }
    tokens.reverse();
    (tokens.len() <= TOKENS_MAX).then_some(tokens)
}

fn take(tokens: &mut Vec<Token>, operator: &'static str) -> bool {
    tokens.pop_if(|next| *next == Token::Operator(operator)).is_some()
}

fn take_text(tokens: &mut Vec<Token>) -> Option<String> {
    match tokens.pop()? {
        Token::Text(text) => Some(text),
        Token::Operator(_) => None,
    }
}
