//! Conditions that an item must satisfy to be written or returned.

use std::borrow::Cow;
use std::cmp::Ordering;

use super::path::Path;
use crate::value::number::Number;
use crate::value::{AttributeValue, Item};

mod read;

/// A condition on an item.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    /// All of these.
    All(Vec<Condition>),
    /// One of these.
    Any(Vec<Condition>),
    /// Not this.
    Not(Box<Condition>),
    /// A comparison of two values.
    Compare(Operand, Comparison, Operand),
    /// A value that is not less than the second, and not greater than the third.
    Between(Operand, Operand, Operand),
    /// A value that is one of these.
    In(Operand, Vec<Operand>),
    /// There is a value.
    Exists(Path),
    /// There is a value of the type of this name.
    HasType(Path, String),
    /// A string or binary value with this prefix.
    BeginsWith(Operand, Operand),
    /// A string with this substring, or a set or list with this member.
    Contains(Operand, Operand),
}

/// An operand of a comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Operand {
    /// A value in the item.
    Path(Path),
    /// A value from the request.
    Value(AttributeValue),
    /// The size of a value in the item.
    Size(Path),
}

/// Comparisons.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Comparison {
    /// `=`
    Equal,
    /// `<>`
    NotEqual,
    /// `<`
    Less,
    /// `<=`
    AtMost,
    /// `>`
    Greater,
    /// `>=`
    AtLeast,
}

impl Condition {
    /// Whether an item satisfies the condition. A missing item has no attributes.
    pub fn holds(&self, item: &Item) -> bool {
        match self {
            Condition::All(all) => all.iter().all(|condition| condition.holds(item)),
            Condition::Any(any) => any.iter().any(|condition| condition.holds(item)),
            Condition::Not(condition) => !condition.holds(item),
            Condition::Compare(left, comparison, right) => {
                comparison.holds(left.of(item).as_deref(), right.of(item).as_deref())
            }
            Condition::Between(value, least, greatest) => {
                let (value, least) = (value.of(item), least.of(item));
                Comparison::AtLeast.holds(value.as_deref(), least.as_deref())
                    && Comparison::AtMost.holds(value.as_deref(), greatest.of(item).as_deref())
            }
            Condition::In(value, list) => {
                let value = value.of(item);
                value.is_some() && list.iter().any(|member| member.of(item) == value)
            }
            Condition::Exists(path) => path.get(item).is_some(),
            Condition::HasType(path, name) => {
                path.get(item).is_some_and(|value| value.type_name() == name)
            }
            Condition::BeginsWith(value, start) => {
                match (value.of(item).as_deref(), start.of(item).as_deref()) {
                    (Some(AttributeValue::S(text)), Some(AttributeValue::S(start))) => {
                        text.starts_with(start.as_str())
                    }
                    (Some(AttributeValue::B(bytes)), Some(AttributeValue::B(start))) => {
                        bytes.starts_with(start)
                    }
                    _ => false,
                }
            }
            Condition::Contains(value, member) => {
                match (value.of(item).as_deref(), member.of(item).as_deref()) {
                    (Some(value), Some(member)) => has_member(value, member),
                    _ => false,
                }
            }
        }
    }
}

impl Condition {
    /// Whether it depends on an attribute.
    pub(crate) fn depends_on(&self, attribute: &str) -> bool {
        let is_of = |path: &Path| path.root == attribute;
        let asks = |operand: &Operand| match operand {
            Operand::Path(path) | Operand::Size(path) => is_of(path),
            Operand::Value(_) => false,
        };
        match self {
            Condition::All(conditions) | Condition::Any(conditions) => {
                conditions.iter().any(|condition| condition.depends_on(attribute))
            }
            Condition::Not(condition) => condition.depends_on(attribute),
            Condition::Compare(left, _, right)
            | Condition::BeginsWith(left, right)
            | Condition::Contains(left, right) => asks(left) || asks(right),
            Condition::Between(value, least, greatest) => {
                [value, least, greatest].into_iter().any(asks)
            }
            Condition::In(value, list) => asks(value) || list.iter().any(asks),
            Condition::Exists(path) | Condition::HasType(path, _) => is_of(path),
        }
    }
}

impl Operand {
    fn of<'a>(&'a self, item: &'a Item) -> Option<Cow<'a, AttributeValue>> {
        match self {
            Operand::Path(path) => path.get(item).map(Cow::Borrowed),
            Operand::Value(value) => Some(Cow::Borrowed(value)),
            Operand::Size(path) => {
                let size = match path.get(item)? {
                    AttributeValue::S(text) => text.chars().count(),
                    AttributeValue::B(bytes) => bytes.len(),
                    AttributeValue::SS(members) => members.len(),
                    AttributeValue::NS(members) => members.len(),
                    AttributeValue::BS(members) => members.len(),
                    AttributeValue::M(map) => map.len(),
                    AttributeValue::L(list) => list.len(),
                    AttributeValue::N(_) | AttributeValue::Bool(_) | AttributeValue::Null => {
                        return None;
                    }
                };
                let size = Number::parse(&size.to_string()).ok()?;
                Some(Cow::Owned(AttributeValue::N(size)))
            }
        }
    }
}

impl Comparison {
    /// A missing value equals nothing. Values of different types have no order.
    fn holds(self, left: Option<&AttributeValue>, right: Option<&AttributeValue>) -> bool {
        let (Some(left), Some(right)) = (left, right) else {
            return self == Comparison::NotEqual;
        };
        let order = left.order(right);
        match self {
            Comparison::Equal => left == right,
            Comparison::NotEqual => left != right,
            Comparison::Less => order == Some(Ordering::Less),
            Comparison::AtMost => order.is_some_and(Ordering::is_le),
            Comparison::Greater => order == Some(Ordering::Greater),
            Comparison::AtLeast => order.is_some_and(Ordering::is_ge),
        }
    }
}

fn has_member(value: &AttributeValue, member: &AttributeValue) -> bool {
    match (value, member) {
        (AttributeValue::S(text), AttributeValue::S(part)) => text.contains(part.as_str()),
        (AttributeValue::B(bytes), AttributeValue::B(part)) => {
            part.is_empty() || bytes.windows(part.len()).any(|window| window == part)
        }
        (AttributeValue::SS(set), AttributeValue::S(text)) => set.contains(text),
        (AttributeValue::NS(set), AttributeValue::N(number)) => set.contains(number),
        (AttributeValue::BS(set), AttributeValue::B(bytes)) => set.contains(bytes),
        (AttributeValue::L(list), member) => list.contains(member),
        _ => false,
    }
}
