//! Ranges of numbers: `{"numeric": [">", 0, "<=", 5]}`.

use crate::filter::error::PolicyError;
use crate::filter::json::Node;
use crate::filter::value::{Number, Value};

/// The numbers between two bounds, both included.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::filter) struct Range {
    /// The rank of the least number: see [`Number::rank`].
    least: i64,
    /// The rank of the greatest.
    greatest: i64,
}

impl Range {
    /// Whether a number lies within the bounds.
    pub(in crate::filter) fn contains(&self, number: Number) -> bool {
        let within = |rank| self.least <= rank && rank <= self.greatest;
        number.rank().is_some_and(within)
    }

    /// Reads the operand of `numeric`.
    pub(super) fn read(operand: &Node<'_>) -> Result<Range, PolicyError> {
        let Node::Array(terms) = operand else {
            return Err(PolicyError::new("Value of numeric must be an array."));
        };
        let Some(operator) = terms.first().and_then(text) else {
            let reason = format!("Invalid member in numeric match: {}", token(terms.first()));
            return Err(PolicyError::new(reason));
        };
        let name = if operator == "=" { "equals" } else { operator };
        let bound = || rank(terms.get(1), name);
        let range = match operator {
            "=" => bound().map(|rank| (rank, rank))?,
            "<" => (i64::MIN, bound()? - 1),
            "<=" => (i64::MIN, bound()?),
            // These two may be followed by an upper bound.
            ">" | ">=" => {
                let bottom = bound()?;
                let least = if operator == ">" { bottom + 1 } else { bottom };
                let greatest = match terms.get(2..) {
                    None | Some([]) => i64::MAX,
                    Some(rest) => upper_bound(bottom, rest)?,
                };
                return Ok(Range { least, greatest });
            }
            _ => {
                let reason = format!("Unrecognized numeric range operator: {operator}");
                return Err(PolicyError::new(reason));
            }
        };
        if terms.len() > 2 {
            return Err(PolicyError::new(super::TOO_MANY));
        }
        let (least, greatest) = range;
        Ok(Range { least, greatest })
    }
}

/// Reads what follows a lower bound.
fn upper_bound(bottom: i64, terms: &[Node<'_>]) -> Result<i64, PolicyError> {
    let Some(operator) = terms.first().and_then(text) else {
        let reason = format!("Bad value in numeric range: {}", token(terms.first()));
        return Err(PolicyError::new(reason));
    };
    if !matches!(operator, "<" | "<=") {
        let reason = format!("Bad numeric range operator: {operator}");
        return Err(PolicyError::new(reason));
    }
    let top = rank(terms.get(1), operator)?;
    if terms.len() > 2 {
        let reason = "Too many terms in numeric range expression";
        return Err(PolicyError::new(reason));
    }
    if bottom >= top {
        return Err(PolicyError::new("Bottom must be less than top"));
    }
    Ok(if operator == "<" { top - 1 } else { top })
}

fn text<'a>(term: &'a Node<'_>) -> Option<&'a str> {
    match term {
        Node::Value(value) => value.as_str(),
        Node::Array(_) | Node::Object(_) => None,
    }
}

/// The rank of the number that follows an operator.
fn rank(term: Option<&Node<'_>>, operator: &str) -> Result<i64, PolicyError> {
    let Some(Node::Value(Value::Number(number))) = term else {
        let reason = format!("Value of {operator} must be numeric");
        return Err(PolicyError::new(reason));
    };
    let rank = number.rank();
    rank.ok_or_else(|| PolicyError::new(format!("Cannot compare number : {number}")))
}

/// The part of a term that AWS quotes: its first token, or the array's closing bracket.
fn token(term: Option<&Node<'_>>) -> String {
    match term {
        None => "]".to_owned(),
        Some(Node::Array(_)) => "[".to_owned(),
        Some(Node::Object(_)) => "{".to_owned(),
        Some(Node::Value(value)) => match value {
            Value::Null | Value::Opaque => "null".to_owned(),
            Value::Bool(flag) => flag.to_string(),
            Value::Number(number) => number.to_string(),
            Value::String(text) => text.to_string(),
        },
    }
}
