//! Single values of messages and policies, and how they compare.

use std::borrow::Cow;
use std::fmt::{self, Display, Formatter};

/// A double represents every integer up to this one exactly.
const INTEGER_MAX: u128 = 1 << 53;

/// One value. Values of different types are never equal: `"1"` is not `1`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum FilterValue<'a> {
    /// `null`.
    Null,
    /// `true` or `false`.
    Bool(bool),
    /// A number.
    Number(FilterNumber),
    /// A string.
    String(Cow<'a, str>),
    /// A value that only `exists` sees: a binary attribute, or a malformed array.
    Opaque,
}

impl FilterValue<'_> {
    /// The text of a string.
    pub(super) fn as_str(&self) -> Option<&str> {
        match self {
            FilterValue::String(text) => Some(text),
            _ => None,
        }
    }

    /// The value, independent of the text that it was read from.
    pub(super) fn into_owned(self) -> FilterValue<'static> {
        match self {
            FilterValue::Null => FilterValue::Null,
            FilterValue::Bool(flag) => FilterValue::Bool(flag),
            FilterValue::Number(number) => FilterValue::Number(number),
            FilterValue::String(text) => FilterValue::String(Cow::Owned(text.into_owned())),
            FilterValue::Opaque => FilterValue::Opaque,
        }
    }
}

/// A number. AWS compares numbers as doubles, so that `1`, `1.0` and `1e0` are equal.
///
/// AWS also refuses to compare decimals with more digits than a double holds. They are rounded
/// here.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum FilterNumber {
    /// The bits of a double, changed so that they sort like the numbers.
    Double(i64),
    /// An integer that no double holds, such as 2^53 + 1. It equals only itself.
    Integer(i128),
}

impl FilterNumber {
    /// The place of a number among all doubles. Neighbours differ by one.
    pub(super) fn rank(self) -> Option<i64> {
        match self {
            FilterNumber::Double(rank) => Some(rank),
            FilterNumber::Integer(_) => None,
        }
    }
}

impl From<f64> for FilterNumber {
    fn from(double: f64) -> FilterNumber {
        // The sum turns -0 into 0.
        let bits = (double + 0.0).to_bits().cast_signed();
        FilterNumber::Double(flip_if_negative(bits))
    }
}

impl From<i128> for FilterNumber {
    fn from(integer: i128) -> FilterNumber {
        let double = integer as f64;
        // A larger integer is comparable if it is how its double prints.
        if integer.unsigned_abs() <= INTEGER_MAX || double.to_string() == integer.to_string() {
            double.into()
        } else {
            FilterNumber::Integer(integer)
        }
    }
}

impl Display for FilterNumber {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            FilterNumber::Double(rank) => {
                let bits = flip_if_negative(*rank);
                f64::from_bits(bits.cast_unsigned()).fmt(f)
            }
            FilterNumber::Integer(integer) => integer.fmt(f),
        }
    }
}

/// Negative doubles sort backwards by their bits, unless all but the sign are flipped. Doing it
/// twice undoes it.
fn flip_if_negative(bits: i64) -> i64 {
    bits ^ (bits >> 63) & i64::MAX
}
