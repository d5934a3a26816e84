//! Update expressions, which change an item's attributes.

use api_wire::error::ApiError;

use super::parser::ExpressionParser;
use super::path::{DocumentPath, MissingParent};
use super::placeholders::ExpressionPlaceholders;
use crate::errors::invalid;
use crate::value::{AttributeValue, ItemAttributes, check_memory, check_size};

const MEMBER: &str = "UpdateExpression";

/// The changes to an item. No two paths overlap.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UpdateExpression {
    /// Attributes that get a value.
    pub(crate) set: Vec<(DocumentPath, UpdateOperand)>,
    /// Attributes to remove.
    pub(crate) remove: Vec<DocumentPath>,
    /// Numbers to increment, and sets to extend.
    pub(crate) add: Vec<(DocumentPath, AttributeValue)>,
    /// Sets that lose members.
    pub(crate) delete: Vec<(DocumentPath, AttributeValue)>,
}

/// The source of a new value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum UpdateOperand {
    Value(AttributeValue),
    Path(DocumentPath),
    IfNotExists(DocumentPath, Box<UpdateOperand>),
    ListAppend(Box<UpdateOperand>, Box<UpdateOperand>),
    Plus(Box<UpdateOperand>, Box<UpdateOperand>),
    Minus(Box<UpdateOperand>, Box<UpdateOperand>),
}

impl UpdateExpression {
    /// Reads an update.
    pub(crate) fn read(
        text: &str,
        placeholders: &mut ExpressionPlaceholders,
    ) -> Result<UpdateExpression, ApiError> {
        ExpressionParser::read(MEMBER, text, placeholders, sections)
    }

    /// All paths that the update changes.
    pub(crate) fn paths(&self) -> impl Iterator<Item = &DocumentPath> {
        let set = self.set.iter().map(|(path, _)| path);
        let changed = self.add.iter().chain(&self.delete).map(|(path, _)| path);
        set.chain(&self.remove).chain(changed)
    }

    /// The item after the update. Expressions read the values from before it.
    pub(crate) fn apply(&self, before: &ItemAttributes) -> Result<ItemAttributes, ApiError> {
        let no_place = |MissingParent| {
            invalid("The document path provided in the update expression is invalid for update")
        };
        let mut after = before.clone();
        // A short expression can copy one large attribute hundreds of times.
        let (mut set_bytes, mut memory) = (0, 0);
        for (path, source) in &self.set {
            let value = source.of(before, &mut memory)?;
            set_bytes += value.bytes();
            check_size(set_bytes)?;
            path.set(&mut after, value).map_err(no_place)?;
        }
        for (path, value) in &self.add {
            let sum = add(path.get(before), value)?;
            path.set(&mut after, sum).map_err(no_place)?;
        }
        for (path, members) in &self.delete {
            match delete(path.get(before), members)? {
                Some(rest) => path.set(&mut after, rest).map_err(no_place)?,
                None if path.get(before).is_some() => path.remove(&mut after).map_err(no_place)?,
                None => {}
            }
        }
        // Remove later list elements first, so the other indexes stay valid.
        let mut removed: Vec<&DocumentPath> = self.remove.iter().collect();
        removed.sort_by(|left, right| right.steps.cmp(&left.steps));
        for path in removed {
            path.remove(&mut after).map_err(no_place)?;
        }
        Ok(after)
    }
}

impl UpdateOperand {
    /// Its value. `memory` sums up the copies, which all end up in the item.
    fn of(&self, item: &ItemAttributes, memory: &mut usize) -> Result<AttributeValue, ApiError> {
        let mut copy = |value: &AttributeValue| {
            check_size(value.bytes())?;
            *memory += value.memory_bytes();
            check_memory(*memory).map(|()| value.clone())
        };
        match self {
            UpdateOperand::Value(value) => copy(value),
            UpdateOperand::Path(path) => copy(path.get(item).ok_or_else(|| {
                invalid(
                    "The provided expression refers to an attribute that does not exist in the item",
                )
            })?),
            UpdateOperand::IfNotExists(path, other) => match path.get(item) {
                Some(value) => copy(value),
                None => other.of(item, memory),
            },
            UpdateOperand::ListAppend(first, second) => match (first.of(item, memory)?, second.of(item, memory)?) {
                (AttributeValue::L(mut list), AttributeValue::L(more)) => {
                    list.extend(more);
                    let list = AttributeValue::L(list);
                    check_size(list.bytes()).map(|()| list)
                }
                _ => Err(wrong_type()),
            },
            UpdateOperand::Plus(left, right) => match (left.of(item, memory)?, right.of(item, memory)?) {
                (AttributeValue::N(left), AttributeValue::N(right)) => {
                    Ok(AttributeValue::N(left.plus(&right)?))
                }
                _ => Err(wrong_type()),
            },
            UpdateOperand::Minus(left, right) => match (left.of(item, memory)?, right.of(item, memory)?) {
                (AttributeValue::N(left), AttributeValue::N(right)) => {
                    Ok(AttributeValue::N(left.minus(&right)?))
                }
                _ => Err(wrong_type()),
            },
        }
    }
}

fn wrong_type() -> ApiError {
    invalid("An operand in the update expression has an incorrect data type")
}

/// Adds numbers or unites sets. A missing value counts as zero or empty.
fn add(before: Option<&AttributeValue>, more: &AttributeValue) -> Result<AttributeValue, ApiError> {
    let Some(before) = before else {
        return Ok(more.clone());
    };
    Ok(match (before, more) {
        (AttributeValue::N(before), AttributeValue::N(more)) => {
            AttributeValue::N(before.plus(more)?)
        }
        (AttributeValue::SS(before), AttributeValue::SS(more)) => {
            AttributeValue::SS(union(before, more))
        }
        (AttributeValue::NS(before), AttributeValue::NS(more)) => {
            AttributeValue::NS(union(before, more))
        }
        (AttributeValue::BS(before), AttributeValue::BS(more)) => {
            AttributeValue::BS(union(before, more))
        }
        // Only the older `AttributeUpdates` can ask for this.
        (AttributeValue::L(before), AttributeValue::L(more)) => {
            AttributeValue::L([&before[..], more].concat())
        }
        _ => return Err(wrong_type()),
    })
}

/// A set without some of its members. None if none are left: there are no empty sets.
fn delete(
    before: Option<&AttributeValue>,
    members: &AttributeValue,
) -> Result<Option<AttributeValue>, ApiError> {
    let Some(before) = before else {
        return Ok(None);
    };
    Ok(match (before, members) {
        (AttributeValue::SS(before), AttributeValue::SS(gone)) => {
            difference(before, gone).map(AttributeValue::SS)
        }
        (AttributeValue::NS(before), AttributeValue::NS(gone)) => {
            difference(before, gone).map(AttributeValue::NS)
        }
        (AttributeValue::BS(before), AttributeValue::BS(gone)) => {
            difference(before, gone).map(AttributeValue::BS)
        }
        _ => return Err(wrong_type()),
    })
}

fn union<T: Ord + Clone>(left: &[T], right: &[T]) -> Vec<T> {
    let mut members = [left, right].concat();
    members.sort_unstable();
    members.dedup();
    members
}

fn difference<T: Ord + Clone>(members: &[T], gone: &[T]) -> Option<Vec<T>> {
    let left = members.iter().filter(|member| !gone.contains(member));
    Some(left.cloned().collect()).filter(|left: &Vec<T>| !left.is_empty())
}

/// `SET …`, `REMOVE …`, `ADD …` and `DELETE …`, each at most once.
fn sections(parser: &mut ExpressionParser<'_>) -> Result<UpdateExpression, ApiError> {
    let (mut update, mut seen) = (UpdateExpression::default(), Vec::new());
    let keywords = ["SET", "REMOVE", "ADD", "DELETE"];
    while let Some(keyword) = keywords.into_iter().find(|word| parser.eat_keyword(word)) {
        if seen.contains(&keyword) {
            return Err(parser.error(format!(
                "The \"{keyword}\" section can only be used once in an update expression;"
            )));
        }
        seen.push(keyword);
        match keyword {
            "SET" => update.set = parser.list(assignment)?,
            "REMOVE" => update.remove = parser.list(ExpressionParser::path)?,
            "ADD" => update.add = parser.list(|parser| change(parser, keyword))?,
            _ => update.delete = parser.list(|parser| change(parser, keyword))?,
        }
    }
    let paths: Vec<&DocumentPath> = update.paths().collect();
    for (at, path) in paths.iter().enumerate() {
        if let Some(other) = paths[..at].iter().find(|other| other.overlaps(path)) {
            return Err(parser.error(format!(
                "Two document paths overlap with each other; must remove or rewrite one of these paths; path one: {other}, path two: {path}"
            )));
        }
    }
    if seen.is_empty() { Err(parser.syntax_error()) } else { Ok(update) }
}

fn assignment(
    parser: &mut ExpressionParser<'_>,
) -> Result<(DocumentPath, UpdateOperand), ApiError> {
    let path = parser.path()?;
    parser.expect_symbol("=")?;
    let left = source(parser)?;
    let join = if parser.eat_symbol("+") {
        UpdateOperand::Plus
    } else if parser.eat_symbol("-") {
        UpdateOperand::Minus
    } else {
        return Ok((path, left));
    };
    Ok((path, join(Box::new(left), Box::new(source(parser)?))))
}

fn source(parser: &mut ExpressionParser<'_>) -> Result<UpdateOperand, ApiError> {
    if let Some(value) = parser.value()? {
        return Ok(UpdateOperand::Value(value));
    }
    match parser.function() {
        Some("if_not_exists") => {
            let [first, second] = parser.arguments("if_not_exists", source)?;
            match first {
                UpdateOperand::Path(path) => Ok(UpdateOperand::IfNotExists(path, Box::new(second))),
                _ => Err(parser.error(
                    "Operator or function requires a document path; operator or function: if_not_exists",
                )),
            }
        }
        Some("list_append") => {
            let [first, second] = parser.arguments("list_append", source)?;
            Ok(UpdateOperand::ListAppend(Box::new(first), Box::new(second)))
        }
        Some(name) => Err(parser.error(format!("Invalid function name; function: {name}"))),
        None => Ok(UpdateOperand::Path(parser.path()?)),
    }
}

/// A path and the value to add or delete there.
fn change(
    parser: &mut ExpressionParser<'_>,
    keyword: &str,
) -> Result<(DocumentPath, AttributeValue), ApiError> {
    let path = parser.path()?;
    let value = parser.value()?.ok_or_else(|| parser.syntax_error())?;
    match (&value, keyword) {
        (AttributeValue::N(_), "ADD")
        | (AttributeValue::SS(_) | AttributeValue::NS(_) | AttributeValue::BS(_), _) => {
            Ok((path, value))
        }
        _ => Err(parser.error(format!(
            "Incorrect operand type for operator or function; operator: {keyword}, operand type: {}",
            value.type_name()
        ))),
    }
}
