//! The values of jq 1.6, their order, and the budget that bounds all work on them.

use std::cmp::Ordering;
use std::ops::{Deref, Range};
use std::sync::Arc;

use indexmap::IndexMap;

/// A value costs this much, plus the bytes of its strings.
pub(super) const VALUE_COST: usize = 32;
/// jq neither parses nor prints deeper values.
pub(super) const DEPTH_MAX: usize = 256;
const BUDGET_BASE: usize = 256 << 10;
const BUDGET_PER_BYTE: usize = 64;
const BUDGET_MAX: usize = 16 << 20;

pub(super) type JqObject = IndexMap<Arc<str>, JqValue>;
pub(super) type JqResult<T = JqValue> = Result<T, JqError>;

#[derive(Clone)]
pub(super) enum JqValue {
    Null,
    Bool(bool),
    Number(f64),
    String(Arc<str>),
    Array(JqArray),
    Object(Arc<JqObject>),
}

/// An array. Its slices share its storage.
#[derive(Clone)]
pub(super) struct JqArray {
    storage: Arc<Vec<JqValue>>,
    range: Range<usize>,
}

/// Why a term has no value.
pub(super) enum JqError {
    Empty,
    /// An operation cannot take its operands. The evaluator turns this into an `Error`.
    Invalid,
    Error(String),
    /// The budget is spent, or jq would crash. `?` does not catch this.
    Limit,
}

/// The work that is left for one record. A unit is about one byte that is read or allocated.
pub(super) struct JqBudget(usize);

impl JqBudget {
    pub(super) fn for_record(record: &[u8]) -> JqBudget {
        JqBudget((BUDGET_BASE + BUDGET_PER_BYTE * record.len()).min(BUDGET_MAX))
    }

    pub(super) fn unlimited() -> JqBudget {
        JqBudget(usize::MAX)
    }

    pub(super) fn spend(&mut self, count: usize, cost: usize) -> JqResult<()> {
        self.0 = self.0.checked_sub(count.saturating_mul(cost)).ok_or(JqError::Limit)?;
        Ok(())
    }

    /// Pays for one pass over a value, and returns the cost. A shared part counts each time.
    pub(super) fn read(&mut self, value: &JqValue) -> JqResult<usize> {
        let before = self.0;
        self.visit(value, 0)?;
        Ok(before - self.0)
    }

    fn visit(&mut self, value: &JqValue, depth: usize) -> JqResult<()> {
        self.spend(1, VALUE_COST)?;
        match value {
            _ if depth > DEPTH_MAX => Err(JqError::Limit),
            JqValue::String(text) => self.spend(text.len(), 1),
            JqValue::Array(all) => all.iter().try_for_each(|own| self.visit(own, depth + 1)),
            JqValue::Object(members) => members.iter().try_for_each(|(key, own)| {
                self.spend(key.len(), 1)?;
                self.visit(own, depth + 1)
            }),
            _ => Ok(()),
        }
    }
}

impl JqValue {
    pub(super) fn string(text: impl Into<Arc<str>>) -> JqValue {
        JqValue::String(text.into())
    }

    pub(super) fn array(elements: impl IntoIterator<Item = JqValue>) -> JqValue {
        let storage: Arc<Vec<_>> = Arc::new(elements.into_iter().collect());
        JqValue::Array(JqArray { range: 0..storage.len(), storage })
    }

    pub(super) fn is_true(&self) -> bool {
        !matches!(self, JqValue::Null | JqValue::Bool(false))
    }

    pub(super) fn as_str(&self) -> JqResult<&str> {
        if let JqValue::String(text) = self { Ok(text) } else { Err(JqError::Invalid) }
    }

    pub(super) fn as_number(&self) -> JqResult<f64> {
        if let JqValue::Number(number) = self { Ok(*number) } else { Err(JqError::Invalid) }
    }

    pub(super) fn as_slice(&self) -> JqResult<&[JqValue]> {
        if let JqValue::Array(elements) = self { Ok(elements) } else { Err(JqError::Invalid) }
    }

    /// The rank in the order of values, and the name of the type.
    pub(super) fn kind(&self) -> (u8, &'static str) {
        match self {
            JqValue::Null => (0, "null"),
            JqValue::Bool(value) => (1 + u8::from(*value), "boolean"),
            JqValue::Number(_) => (3, "number"),
            JqValue::String(_) => (4, "string"),
            JqValue::Array(_) => (5, "array"),
            JqValue::Object(_) => (6, "object"),
        }
    }

    /// NaN is below all numbers. `nans` is the order of two NaNs, which for `<` is `Less`.
    pub(super) fn compare(&self, other: &JqValue, nans: Ordering) -> Ordering {
        match (self, other) {
            (JqValue::Number(a), JqValue::Number(b)) => {
                let by_nan =
                    || if a.is_nan() == b.is_nan() { nans } else { b.is_nan().cmp(&a.is_nan()) };
                a.partial_cmp(b).unwrap_or_else(by_nan)
            }
            (JqValue::String(a), JqValue::String(b)) => a.cmp(b),
            (JqValue::Array(a), JqValue::Array(b)) => {
                let mut orders = a.iter().zip(b.iter()).map(|(a, b)| a.compare(b, nans));
                orders.find(|order| order.is_ne()).unwrap_or(a.len().cmp(&b.len()))
            }
            (JqValue::Object(a), JqValue::Object(b)) => {
                let keys = sorted_keys(a);
                keys.cmp(&sorted_keys(b)).then_with(|| {
                    let mut orders = keys.iter().map(|key| a[*key].compare(&b[*key], nans));
                    orders.find(|order| order.is_ne()).unwrap_or(Ordering::Equal)
                })
            }
            _ => self.kind().cmp(&other.kind()),
        }
    }
}

impl PartialEq for JqValue {
    fn eq(&self, other: &JqValue) -> bool {
        match (self, other) {
            // In jq 1.6, two slices of one array are equal if their lengths are.
            (JqValue::Array(a), JqValue::Array(b)) => {
                a.len() == b.len() && (Arc::ptr_eq(&a.storage, &b.storage) || **a == **b)
            }
            (JqValue::Object(a), JqValue::Object(b)) => Arc::ptr_eq(a, b) || a == b,
            _ => self.compare(other, Ordering::Less).is_eq(),
        }
    }
}

impl JqArray {
    pub(super) fn slice(&self, range: Range<usize>) -> JqArray {
        let start = self.range.start;
        JqArray { storage: self.storage.clone(), range: start + range.start..start + range.end }
    }
}

impl Deref for JqArray {
    type Target = [JqValue];

    fn deref(&self) -> &[JqValue] {
        &self.storage[self.range.clone()]
    }
}

pub(super) fn sorted_keys(members: &JqObject) -> Vec<&Arc<str>> {
    let mut keys: Vec<_> = members.keys().collect();
    keys.sort();
    keys
}

/// C's cast to an integer of `bits` bits. On x86-64, a number out of range becomes the lowest one.
pub(super) fn truncate(number: f64, bits: u32) -> i64 {
    let lowest = -1_i64 << (bits - 1);
    if number.abs() < -(lowest as f64) { number as i64 } else { lowest }
}

/// The text before the first NUL, which is all that jq passes to the functions of C.
pub(super) fn c_string(text: &str) -> &str {
    text.split('\0').next().unwrap_or_default()
}
