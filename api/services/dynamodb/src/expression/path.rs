//! Document paths, such as `owner`, `shards[2].name` and `#a.#b`.

use std::fmt;

use crate::value::{AttributeValue, ItemAttributes};

/// The location of a value in an item.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DocumentPath {
    /// The attribute of the item.
    pub(crate) root: String,
    /// The steps from that attribute.
    pub(crate) steps: Vec<PathStep>,
}

/// A step of a path.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PathStep {
    /// To a member of a map.
    Member(String),
    /// To a member of a list.
    Index(usize),
}

/// A value cannot be set because its parent does not exist.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct MissingParent;

impl DocumentPath {
    /// The attribute of this name.
    pub(crate) fn attribute(name: &str) -> DocumentPath {
        DocumentPath { root: name.to_owned(), steps: Vec::new() }
    }

    /// The value there, if there is one.
    pub(crate) fn get<'a>(&self, item: &'a ItemAttributes) -> Option<&'a AttributeValue> {
        let mut steps = self.steps.iter();
        steps.try_fold(item.get(&self.root)?, |value, step| match (value, step) {
            (AttributeValue::M(map), PathStep::Member(name)) => map.get(name),
            (AttributeValue::L(list), PathStep::Index(index)) => list.get(*index),
            _ => None,
        })
    }

    /// Sets the value at this path. An index past the end of a list appends.
    pub(crate) fn set(
        &self,
        item: &mut ItemAttributes,
        value: AttributeValue,
    ) -> Result<(), MissingParent> {
        let Some((last, before)) = self.steps.split_last() else {
            item.insert(self.root.clone(), value);
            return Ok(());
        };
        match (self.parent(item, before).ok_or(MissingParent)?, last) {
            (AttributeValue::M(map), PathStep::Member(name)) => {
                map.insert(name.clone(), value);
            }
            (AttributeValue::L(list), PathStep::Index(index)) => match list.get_mut(*index) {
                Some(place) => *place = value,
                None => list.push(value),
            },
            _ => return Err(MissingParent),
        }
        Ok(())
    }

    /// Removes the value, if there is one.
    pub(crate) fn remove(&self, item: &mut ItemAttributes) -> Result<(), MissingParent> {
        let Some((last, before)) = self.steps.split_last() else {
            item.remove(&self.root);
            return Ok(());
        };
        match (self.parent(item, before).ok_or(MissingParent)?, last) {
            (AttributeValue::M(map), PathStep::Member(name)) => {
                map.remove(name);
            }
            (AttributeValue::L(list), PathStep::Index(index)) => {
                if *index < list.len() {
                    list.remove(*index);
                }
            }
            _ => return Err(MissingParent),
        }
        Ok(())
    }

    fn parent<'a>(
        &self,
        item: &'a mut ItemAttributes,
        steps: &[PathStep],
    ) -> Option<&'a mut AttributeValue> {
        let mut steps = steps.iter();
        steps.try_fold(item.get_mut(&self.root)?, |value, step| match (value, step) {
            (AttributeValue::M(map), PathStep::Member(name)) => map.get_mut(name),
            (AttributeValue::L(list), PathStep::Index(index)) => list.get_mut(*index),
            _ => None,
        })
    }

    /// Whether one path is a prefix of the other, or they are equal.
    pub(crate) fn overlaps(&self, other: &DocumentPath) -> bool {
        let both = self.steps.iter().zip(&other.steps);
        self.root == other.root && both.into_iter().all(|(own, other)| own == other)
    }
}

impl fmt::Display for DocumentPath {
    /// As AWS shows paths in errors: `[shards, [2], name]`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "[{}", self.root)?;
        for step in &self.steps {
            match step {
                PathStep::Member(name) => write!(f, ", {name}")?,
                PathStep::Index(index) => write!(f, ", [{index}]")?,
            }
        }
        f.write_str("]")
    }
}
