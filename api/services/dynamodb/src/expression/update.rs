//! Update expressions, which change an item's attributes.

use api_wire::error::ApiError;

use super::parser::Parser;
use super::path::{MissingParent, Path};
use super::placeholders::Placeholders;
use crate::errors::invalid;
use crate::value::{AttributeValue, Item, check_memory, check_size};

const MEMBER: &str = "UpdateExpression";

/// The changes to an item. No two paths overlap.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Update {
    /// Attributes that get a value.
    pub(crate) set: Vec<(Path, Source)>,
    /// Attributes to remove.
    pub(crate) remove: Vec<Path>,
    /// Numbers to increment, and sets to extend.
    pub(crate) add: Vec<(Path, AttributeValue)>,
    /// Sets that lose members.
    pub(crate) delete: Vec<(Path, AttributeValue)>,
}

/// The source of a new value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    Value(AttributeValue),
    Path(Path),
    IfNotExists(Path, Box<Source>),
    ListAppend(Box<Source>, Box<Source>),
    Plus(Box<Source>, Box<Source>),
    Minus(Box<Source>, Box<Source>),
}

impl Update {
    /// Reads an update.
    pub(crate) fn read(text: &str, placeholders: &mut Placeholders) -> Result<Update, ApiError> {
        Parser::read(MEMBER, text, placeholders, sections)
    }

    /// All paths that the update changes.
    pub(crate) fn paths(&self) -> impl Iterator<Item = &Path> {
        let set = self.set.iter().map(|(path, _)| path);
        let changed = self.add.iter().chain(&self.delete).map(|(path, _)| path);
        set.chain(&self.remove).chain(changed)
    }

    /// The item after the update. Expressions read the values from before it.
    pub(crate) fn apply(&self, before: &Item) -> Result<Item, ApiError> {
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
        let mut removed: Vec<&Path> = self.remove.iter().collect();
        removed.sort_by(|left, right| right.steps.cmp(&left.steps));
        for path in removed {
            path.remove(&mut after).map_err(no_place)?;
        }
        Ok(after)
    }
}

impl Source {
    /// Its value. `memory` sums up the copies, which all end up in the item.
    fn of(&self, item: &Item, memory: &mut usize) -> Result<AttributeValue, ApiError> {
        let mut copy = |value: &AttributeValue| {
            check_size(value.bytes())?;
            *memory += value.memory_bytes();
            check_memory(*memory).map(|()| value.clone())
        };
        match self {
            Source::Value(value) => copy(value),
            Source::Path(path) => copy(path.get(item).ok_or_else(|| {
                invalid(
                    "The provided expression refers to an attribute that does not exist in the item",
                )
            })?),
            Source::IfNotExists(path, other) => match path.get(item) {
                Some(value) => copy(value),
                None => other.of(item, memory),
            },
            Source::ListAppend(first, second) => match (first.of(item, memory)?, second.of(item, memory)?) {
                (AttributeValue::L(mut list), AttributeValue::L(more)) => {
                    list.extend(more);
                    let list = AttributeValue::L(list);
                    check_size(list.bytes()).map(|()| list)
                }
                _ => Err(wrong_type()),
            },
            Source::Plus(left, right) => match (left.of(item, memory)?, right.of(item, memory)?) {
                (AttributeValue::N(left), AttributeValue::N(right)) => {
                    Ok(AttributeValue::N(left.plus(&right)?))
                }
                _ => Err(wrong_type()),
            },
            Source::Minus(left, right) => match (left.of(item, memory)?, right.of(item, memory)?) {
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
fn sections(parser: &mut Parser<'_>) -> Result<Update, ApiError> {
    let (mut update, mut seen) = (Update::default(), Vec::new());
    let keywords = ["SET", "REMOVE", "ADD", "DELETE"];
    while let Some(keyword) = keywords.into_iter().find(|word| parser.takes_keyword(word)) {
        if seen.contains(&keyword) {
            return Err(parser.wrong(format!(
                "The \"{keyword}\" section can only be used once in an update expression;"
            )));
        }
        seen.push(keyword);
        match keyword {
            "SET" => update.set = parser.list(assignment)?,
            "REMOVE" => update.remove = parser.list(Parser::path)?,
            "ADD" => update.add = parser.list(|parser| change(parser, keyword))?,
            _ => update.delete = parser.list(|parser| change(parser, keyword))?,
        }
    }
    let paths: Vec<&Path> = update.paths().collect();
    for (at, path) in paths.iter().enumerate() {
        if let Some(other) = paths[..at].iter().find(|other| other.overlaps(path)) {
            return Err(parser.wrong(format!(
                "Two document paths overlap with each other; must remove or rewrite one of these paths; path one: {other}, path two: {path}"
            )));
        }
    }
    match seen.is_empty() {
        true => Err(parser.syntax_error()),
        false => Ok(update),
    }
}

fn assignment(parser: &mut Parser<'_>) -> Result<(Path, Source), ApiError> {
    let path = parser.path()?;
    parser.symbol("=")?;
    let left = source(parser)?;
    let join = if parser.takes_symbol("+") {
        Source::Plus
    } else if parser.takes_symbol("-") {
        Source::Minus
    } else {
        return Ok((path, left));
    };
    Ok((path, join(Box::new(left), Box::new(source(parser)?))))
}

fn source(parser: &mut Parser<'_>) -> Result<Source, ApiError> {
    if let Some(value) = parser.value()? {
        return Ok(Source::Value(value));
    }
    match parser.function() {
        Some("if_not_exists") => {
            let [first, second] = parser.arguments("if_not_exists", source)?;
            match first {
                Source::Path(path) => Ok(Source::IfNotExists(path, Box::new(second))),
                _ => Err(parser.wrong(
                    "Operator or function requires a document path; operator or function: if_not_exists",
                )),
            }
        }
        Some("list_append") => {
            let [first, second] = parser.arguments("list_append", source)?;
            Ok(Source::ListAppend(Box::new(first), Box::new(second)))
        }
        Some(name) => Err(parser.wrong(format!("Invalid function name; function: {name}"))),
        None => Ok(Source::Path(parser.path()?)),
    }
}

/// A path and the value to add or delete there.
fn change(parser: &mut Parser<'_>, keyword: &str) -> Result<(Path, AttributeValue), ApiError> {
    let path = parser.path()?;
    let value = parser.value()?.ok_or_else(|| parser.syntax_error())?;
    match (&value, keyword) {
        (AttributeValue::N(_), "ADD")
        | (AttributeValue::SS(_) | AttributeValue::NS(_) | AttributeValue::BS(_), _) => {
            Ok((path, value))
        }
        _ => Err(parser.wrong(format!(
            "Incorrect operand type for operator or function; operator: {keyword}, operand type: {}",
            value.type_name()
        ))),
    }
}
