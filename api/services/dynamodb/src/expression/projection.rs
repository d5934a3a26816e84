//! Projections: the part of an item to return.

use std::collections::BTreeMap;

use api_wire::error::ApiError;

use super::parser::ExpressionParser;
use super::path::{DocumentPath, PathStep};
use super::placeholders::ExpressionPlaceholders;
use crate::value::{AttributeValue, ItemAttributes};

const MEMBER: &str = "ProjectionExpression";

/// Reads a projection. No two of its paths overlap.
pub(crate) fn read(
    text: &str,
    placeholders: &mut ExpressionPlaceholders,
) -> Result<Vec<DocumentPath>, ApiError> {
    ExpressionParser::read(MEMBER, text, placeholders, |parser| {
        let paths = parser.list(ExpressionParser::path)?;
        for (at, path) in paths.iter().enumerate() {
            if let Some(other) = paths[..at].iter().find(|other| other.overlaps(path)) {
                return Err(parser.error(format!(
                    "Two document paths overlap with each other; must remove or rewrite one of these paths; path one: {other}, path two: {path}"
                )));
            }
        }
        Ok(paths)
    })
}

/// The values at these paths. List elements are shifted to close gaps.
pub(crate) fn project<'a>(
    item: &ItemAttributes,
    paths: impl IntoIterator<Item = &'a DocumentPath>,
) -> ItemAttributes {
    let mut requested: BTreeMap<&str, Vec<&[PathStep]>> = BTreeMap::new();
    for path in paths {
        requested.entry(&path.root).or_default().push(&path.steps);
    }
    let found = requested.into_iter().filter_map(|(name, suffixes)| {
        let value = part(item.get(name)?, &suffixes)?;
        Some((name.to_owned(), value))
    });
    found.collect()
}

/// The part of a value that the paths select, or `None` if they select nothing.
fn part(value: &AttributeValue, suffixes: &[&[PathStep]]) -> Option<AttributeValue> {
    if suffixes.iter().any(|suffix| suffix.is_empty()) {
        return Some(value.clone());
    }
    let mut requested: BTreeMap<&PathStep, Vec<&[PathStep]>> = BTreeMap::new();
    for (step, rest) in suffixes.iter().filter_map(|suffix| suffix.split_first()) {
        requested.entry(step).or_default().push(rest);
    }
    match value {
        AttributeValue::M(map) => {
            let members = requested.into_iter().filter_map(|(step, suffixes)| match step {
                PathStep::Member(name) => Some((name.clone(), part(map.get(name)?, &suffixes)?)),
                PathStep::Index(_) => None,
            });
            let members: ItemAttributes = members.collect();
            (!members.is_empty()).then_some(AttributeValue::M(members))
        }
        AttributeValue::L(list) => {
            let members = requested.into_iter().filter_map(|(step, suffixes)| match step {
                PathStep::Index(index) => part(list.get(*index)?, &suffixes),
                PathStep::Member(_) => None,
            });
            let members: Vec<AttributeValue> = members.collect();
            (!members.is_empty()).then_some(AttributeValue::L(members))
        }
        _ => None,
    }
}
