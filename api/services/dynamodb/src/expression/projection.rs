//! Projections: the part of an item to return.

use std::collections::BTreeMap;

use api_wire::error::ApiError;

use super::parser::Parser;
use super::path::{Path, Step};
use super::placeholders::Placeholders;
use crate::value::{AttributeValue, Item};

const MEMBER: &str = "ProjectionExpression";

/// Reads a projection. No two of its paths overlap.
pub(crate) fn read(text: &str, placeholders: &mut Placeholders) -> Result<Vec<Path>, ApiError> {
    Parser::read(MEMBER, text, placeholders, |parser| {
        let paths = parser.list(Parser::path)?;
        for (at, path) in paths.iter().enumerate() {
            if let Some(other) = paths[..at].iter().find(|other| other.overlaps(path)) {
                return Err(parser.wrong(format!(
                    "Two document paths overlap with each other; must remove or rewrite one of these paths; path one: {other}, path two: {path}"
                )));
            }
        }
        Ok(paths)
    })
}

/// The values at these paths. List elements are shifted to close gaps.
pub(crate) fn project<'a>(item: &Item, paths: impl IntoIterator<Item = &'a Path>) -> Item {
    let mut asked: BTreeMap<&str, Vec<&[Step]>> = BTreeMap::new();
    for path in paths {
        asked.entry(&path.root).or_default().push(&path.steps);
    }
    let found = asked.into_iter().filter_map(|(name, ways)| {
        let value = part(item.get(name)?, &ways)?;
        Some((name.to_owned(), value))
    });
    found.collect()
}

/// The part of a value that the paths select, or `None` if they select nothing.
fn part(value: &AttributeValue, ways: &[&[Step]]) -> Option<AttributeValue> {
    if ways.iter().any(|way| way.is_empty()) {
        return Some(value.clone());
    }
    let mut asked: BTreeMap<&Step, Vec<&[Step]>> = BTreeMap::new();
    for (step, rest) in ways.iter().filter_map(|way| way.split_first()) {
        asked.entry(step).or_default().push(rest);
    }
    match value {
        AttributeValue::M(map) => {
            let members = asked.into_iter().filter_map(|(step, ways)| match step {
                Step::Member(name) => Some((name.clone(), part(map.get(name)?, &ways)?)),
                Step::Index(_) => None,
            });
            let members: Item = members.collect();
            (!members.is_empty()).then_some(AttributeValue::M(members))
        }
        AttributeValue::L(list) => {
            let members = asked.into_iter().filter_map(|(step, ways)| match step {
                Step::Index(index) => part(list.get(*index)?, &ways),
                Step::Member(_) => None,
            });
            let members: Vec<AttributeValue> = members.collect();
            (!members.is_empty()).then_some(AttributeValue::L(members))
        }
        _ => None,
    }
}
