//! Paths and arithmetic. The caller has paid for one pass over the operands of arithmetic.

use std::ops::Range;

use super::value::JqValue::{Array, Null, Number, Object};
use super::value::{JqBudget, JqError, JqObject, JqResult, JqValue, VALUE_COST, truncate};

/// `target[key]`. A slice has the key `{start, end}`.
pub(super) fn index(target: &JqValue, key: &JqValue, budget: &mut JqBudget) -> JqResult {
    let key_cost = budget.read(key)?;
    Ok(match (target, key) {
        (Null, JqValue::String(_) | Number(_) | Object(_)) => Null,
        (Object(members), JqValue::String(key)) => members.get(key).cloned().unwrap_or(Null),
        (Array(elements), Number(key)) => {
            let position = if *key < 0.0 { key + elements.len() as f64 } else { *key };
            let is_valid = key.fract() == 0.0 && position >= 0.0;
            elements.get(position as usize).filter(|_| is_valid).cloned().unwrap_or(Null)
        }
        (Array(elements), Object(ends)) => Array(elements.slice(range(ends, elements.len())?)),
        (JqValue::String(text), Object(ends)) => {
            budget.read(target)?;
            let range = range(ends, text.chars().count())?;
            JqValue::string(text.chars().take(range.end).skip(range.start).collect::<String>())
        }
        (Array(elements), Array(part)) => {
            budget.spend(elements.len(), key_cost)?;
            let starts = (0..elements.len()).filter(|start| elements[*start..].starts_with(part));
            JqValue::array(starts.filter(|_| !part.is_empty()).map(|start| Number(start as f64)))
        }
        _ => return Err(JqError::Invalid),
    })
}

fn range(ends: &JqObject, length: usize) -> JqResult<Range<usize>> {
    let length = length as f64;
    let position = |name: &str, default| match ends.get(name) {
        Some(Null) => Ok(default),
        Some(Number(own)) => Ok((if *own < 0.0 { own + length } else { *own }).clamp(0.0, length)),
        _ => Err(JqError::Invalid),
    };
    let start = position("start", 0.0)? as usize;
    Ok(start..start.max(position("end", length)?.ceil() as usize))
}

pub(super) fn add(left: &JqValue, right: &JqValue, _: &mut JqBudget) -> JqResult {
    Ok(match (left, right) {
        (Null, other) | (other, Null) => other.clone(),
        (Number(a), Number(b)) => Number(a + b),
        (JqValue::String(a), JqValue::String(b)) => JqValue::string([&**a, b].concat()),
        (Array(_), Array(b)) if b.is_empty() => left.clone(),
        (Array(a), Array(b)) => JqValue::array(a.iter().chain(b.iter()).cloned()),
        (Object(_), Object(b)) if b.is_empty() => left.clone(),
        (Object(a), Object(b)) => merge(a, b, false),
        _ => return Err(JqError::Invalid),
    })
}

pub(super) fn subtract(left: &JqValue, right: &JqValue, budget: &mut JqBudget) -> JqResult {
    match (left, right) {
        (Number(a), Number(b)) => Ok(Number(a - b)),
        (Array(a), Array(b)) => {
            let cost = budget.read(right)?;
            budget.spend(a.len(), cost)?;
            Ok(JqValue::array(a.iter().filter(|element| !b.contains(element)).cloned()))
        }
        _ => Err(JqError::Invalid),
    }
}

pub(super) fn multiply(left: &JqValue, right: &JqValue, budget: &mut JqBudget) -> JqResult {
    match (left, right) {
        (Number(a), Number(b)) => Ok(Number(a * b)),
        (JqValue::String(text), Number(times)) | (Number(times), JqValue::String(text)) => {
            let Ok(copies) = usize::try_from(truncate(times - 1.0, 32)) else {
                return Ok(Null);
            };
            budget.spend(copies, text.len())?;
            Ok(JqValue::string(text.repeat(copies + 1)))
        }
        (Object(a), Object(b)) => Ok(merge(a, b, true)),
        _ => Err(JqError::Invalid),
    }
}

fn merge(left: &JqObject, right: &JqObject, is_deep: bool) -> JqValue {
    let mut members = left.clone();
    members.extend(right.iter().map(|(key, value)| match (left.get(key), value) {
        (Some(Object(a)), Object(b)) if is_deep => (key.clone(), merge(a, b, true)),
        _ => (key.clone(), value.clone()),
    }));
    Object(members.into())
}

pub(super) fn divide(left: &JqValue, right: &JqValue, budget: &mut JqBudget) -> JqResult {
    match (left, right) {
        (Number(a), Number(b)) if *b != 0.0 => Ok(Number(a / b)),
        _ => split(left, right, budget),
    }
}

pub(super) fn split(text: &JqValue, separator: &JqValue, budget: &mut JqBudget) -> JqResult {
    let (text, separator) = (text.as_str()?, separator.as_str()?);
    let is_part = |part: &&str| !part.is_empty() || !(text.is_empty() || separator.is_empty());
    let parts = text.split(separator).filter(is_part);
    budget.spend(parts.clone().count(), VALUE_COST)?;
    Ok(JqValue::array(parts.map(JqValue::string)))
}

pub(super) fn remainder(left: &JqValue, right: &JqValue, _: &mut JqBudget) -> JqResult {
    match (truncate(left.as_number()?, 64), truncate(right.as_number()?, 64)) {
        (_, 0) => Err(JqError::Invalid),
        (a, b) => Ok(Number(a.checked_rem(b).ok_or(JqError::Limit)? as f64)),
    }
}
