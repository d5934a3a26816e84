//! Conditions that an item must satisfy to be written or returned.

use std::borrow::Cow;
use std::cmp::Ordering;

use super::path::DocumentPath;
use crate::value::number::DecimalNumber;
use crate::value::{AttributeValue, ItemAttributes};

mod read;

/// A condition on an item.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ItemCondition {
    /// All of these.
    All(Vec<ItemCondition>),
    /// One of these.
    Any(Vec<ItemCondition>),
    /// Not this.
    Not(Box<ItemCondition>),
    /// A comparison of two values.
    Compare(ConditionOperand, ComparisonKind, ConditionOperand),
    /// A value that is not less than the second, and not greater than the third.
    Between(ConditionOperand, ConditionOperand, ConditionOperand),
    /// A value that is one of these.
    In(ConditionOperand, Vec<ConditionOperand>),
    /// There is a value.
    Exists(DocumentPath),
    /// There is a value of the type of this name.
    HasType(DocumentPath, String),
    /// A string or binary value with this prefix.
    BeginsWith(ConditionOperand, ConditionOperand),
    /// A string with this substring, or a set or list with this member.
    Contains(ConditionOperand, ConditionOperand),
}

/// An operand of a comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConditionOperand {
    /// A value in the item.
    Path(DocumentPath),
    /// A value from the request.
    Value(AttributeValue),
    /// The size of a value in the item.
    Size(DocumentPath),
}

/// Comparisons.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ComparisonKind {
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

impl ItemCondition {
    /// Whether an item satisfies the condition. A missing item has no attributes.
    pub fn holds(&self, item: &ItemAttributes) -> bool {
        match self {
            ItemCondition::All(all) => all.iter().all(|condition| condition.holds(item)),
            ItemCondition::Any(any) => any.iter().any(|condition| condition.holds(item)),
            ItemCondition::Not(condition) => !condition.holds(item),
            ItemCondition::Compare(left, comparison, right) => {
                comparison.holds(left.of(item).as_deref(), right.of(item).as_deref())
            }
            ItemCondition::Between(value, least, greatest) => {
                let (value, least) = (value.of(item), least.of(item));
                ComparisonKind::AtLeast.holds(value.as_deref(), least.as_deref())
                    && ComparisonKind::AtMost.holds(value.as_deref(), greatest.of(item).as_deref())
            }
            ItemCondition::In(value, list) => {
                let value = value.of(item);
                value.is_some() && list.iter().any(|member| member.of(item) == value)
            }
            ItemCondition::Exists(path) => path.get(item).is_some(),
            ItemCondition::HasType(path, name) => {
                path.get(item).is_some_and(|value| value.type_name() == name)
            }
            ItemCondition::BeginsWith(value, start) => {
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
            ItemCondition::Contains(value, member) => {
                match (value.of(item).as_deref(), member.of(item).as_deref()) {
                    (Some(value), Some(member)) => has_member(value, member),
                    _ => false,
                }
            }
        }
    }
}

impl ItemCondition {
    /// Whether it depends on an attribute.
    pub(crate) fn depends_on(&self, attribute: &str) -> bool {
        let is_of = |path: &DocumentPath| path.root == attribute;
        let asks = |operand: &ConditionOperand| match operand {
            ConditionOperand::Path(path) | ConditionOperand::Size(path) => is_of(path),
            ConditionOperand::Value(_) => false,
        };
        match self {
            ItemCondition::All(conditions) | ItemCondition::Any(conditions) => {
                conditions.iter().any(|condition| condition.depends_on(attribute))
            }
            ItemCondition::Not(condition) => condition.depends_on(attribute),
            ItemCondition::Compare(left, _, right)
            | ItemCondition::BeginsWith(left, right)
            | ItemCondition::Contains(left, right) => asks(left) || asks(right),
            ItemCondition::Between(value, least, greatest) => {
                [value, least, greatest].into_iter().any(asks)
            }
            ItemCondition::In(value, list) => asks(value) || list.iter().any(asks),
            ItemCondition::Exists(path) | ItemCondition::HasType(path, _) => is_of(path),
        }
    }
}

impl ConditionOperand {
    fn of<'a>(&'a self, item: &'a ItemAttributes) -> Option<Cow<'a, AttributeValue>> {
        match self {
            ConditionOperand::Path(path) => path.get(item).map(Cow::Borrowed),
            ConditionOperand::Value(value) => Some(Cow::Borrowed(value)),
            ConditionOperand::Size(path) => {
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
                let size = DecimalNumber::parse(&size.to_string()).ok()?;
                Some(Cow::Owned(AttributeValue::N(size)))
            }
        }
    }
}

impl ComparisonKind {
    /// A missing value equals nothing. Values of different types have no order.
    fn holds(self, left: Option<&AttributeValue>, right: Option<&AttributeValue>) -> bool {
        let (Some(left), Some(right)) = (left, right) else {
            return self == ComparisonKind::NotEqual;
        };
        let order = left.order(right);
        match self {
            ComparisonKind::Equal => left == right,
            ComparisonKind::NotEqual => left != right,
            ComparisonKind::Less => order == Some(Ordering::Less),
            ComparisonKind::AtMost => order.is_some_and(Ordering::is_le),
            ComparisonKind::Greater => order == Some(Ordering::Greater),
            ComparisonKind::AtLeast => order.is_some_and(Ordering::is_ge),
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
