//! Ranges of numbers: `{"numeric": [">", 0, "<=", 5]}`.

use crate::filter::error::FilterPolicyError;
use crate::filter::json::FilterJsonNode;
use crate::filter::value::{FilterNumber, FilterValue};

/// The numbers between two bounds, both included.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::filter) struct NumericRange {
    /// The rank of the least number: see [`FilterNumber::rank`].
    least: i64,
    /// The rank of the greatest.
    greatest: i64,
}

impl NumericRange {
    /// Whether a number lies within the bounds.
    pub(in crate::filter) fn contains(&self, number: FilterNumber) -> bool {
        let within = |rank| self.least <= rank && rank <= self.greatest;
        number.rank().is_some_and(within)
    }

    /// Reads the operand of `numeric`.
    pub(super) fn read(operand: &FilterJsonNode<'_>) -> Result<NumericRange, FilterPolicyError> {
        let FilterJsonNode::Array(terms) = operand else {
            return Err(FilterPolicyError::new("Value of numeric must be an array."));
        };
        let Some(operator) = terms.first().and_then(text) else {
            let reason = format!("Invalid member in numeric match: {}", token(terms.first()));
            return Err(FilterPolicyError::new(reason));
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
                return Ok(NumericRange { least, greatest });
            }
            _ => {
                let reason = format!("Unrecognized numeric range operator: {operator}");
                return Err(FilterPolicyError::new(reason));
            }
        };
        if terms.len() > 2 {
            return Err(FilterPolicyError::new(super::TOO_MANY));
        }
        let (least, greatest) = range;
        Ok(NumericRange { least, greatest })
    }
}

/// Reads what follows a lower bound.
fn upper_bound(bottom: i64, terms: &[FilterJsonNode<'_>]) -> Result<i64, FilterPolicyError> {
    let Some(operator) = terms.first().and_then(text) else {
        let reason = format!("Bad value in numeric range: {}", token(terms.first()));
        return Err(FilterPolicyError::new(reason));
    };
    if !matches!(operator, "<" | "<=") {
        let reason = format!("Bad numeric range operator: {operator}");
        return Err(FilterPolicyError::new(reason));
    }
    let top = rank(terms.get(1), operator)?;
    if terms.len() > 2 {
        let reason = "Too many terms in numeric range expression";
        return Err(FilterPolicyError::new(reason));
    }
    if bottom >= top {
        return Err(FilterPolicyError::new("Bottom must be less than top"));
    }
    Ok(if operator == "<" { top - 1 } else { top })
}

fn text<'a>(term: &'a FilterJsonNode<'_>) -> Option<&'a str> {
    match term {
        FilterJsonNode::Value(value) => value.as_str(),
        FilterJsonNode::Array(_) | FilterJsonNode::Object(_) => None,
    }
}

/// The rank of the number that follows an operator.
fn rank(term: Option<&FilterJsonNode<'_>>, operator: &str) -> Result<i64, FilterPolicyError> {
    let Some(FilterJsonNode::Value(FilterValue::Number(number))) = term else {
        let reason = format!("Value of {operator} must be numeric");
        return Err(FilterPolicyError::new(reason));
    };
    let rank = number.rank();
    rank.ok_or_else(|| FilterPolicyError::new(format!("Cannot compare number : {number}")))
}

/// The part of a term that AWS quotes: its first token, or the array's closing bracket.
fn token(term: Option<&FilterJsonNode<'_>>) -> String {
    match term {
        None => "]".to_owned(),
        Some(FilterJsonNode::Array(_)) => "[".to_owned(),
        Some(FilterJsonNode::Object(_)) => "{".to_owned(),
        Some(FilterJsonNode::Value(value)) => match value {
            FilterValue::Null | FilterValue::Opaque => "null".to_owned(),
            FilterValue::Bool(flag) => flag.to_string(),
            FilterValue::Number(number) => number.to_string(),
            FilterValue::String(text) => text.to_string(),
        },
    }
}
