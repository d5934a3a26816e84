//! A message as conditions see it: values at keys.

use std::collections::BTreeMap;

use super::value::FilterValue;

/// The id of a key that some policy names.
pub(super) type FilterKeyId = usize;

/// The keys that policies name. The rest of a message is ignored.
#[derive(Clone, Debug, Default)]
pub(super) struct FilterKeys(BTreeMap<String, FilterKeyId>);

impl FilterKeys {
    /// Returns a key's id, adding the key if it is new.
    pub(super) fn add(&mut self, path: &str) -> FilterKeyId {
        let next = self.0.len();
        *self.0.entry(path.to_owned()).or_insert(next)
    }

    /// The id of a key, if it has one.
    pub(super) fn find(&self, path: &str) -> Option<FilterKeyId> {
        self.0.get(path).copied()
    }

    /// Whether any key starts with this prefix.
    pub(super) fn have_prefix(&self, text: &str) -> bool {
        let from = (std::ops::Bound::Included(text), std::ops::Bound::Unbounded);
        let next = self.0.range::<str, _>(from).next();
        next.is_some_and(|(path, _)| path.starts_with(text))
    }
}

/// A value at a key.
#[derive(Debug)]
pub(super) struct FilterField<'a> {
    /// The key.
    pub(super) key: FilterKeyId,
    /// The value. An array gives a field for each of its elements.
    pub(super) value: FilterValue<'a>,
    /// The innermost element of an array that has the field.
    pub(super) element: ElementId,
}

/// The number of an object or array that is an element of an array, in the order of the message.
/// An element has a smaller number than those inside it.
pub(super) type ElementId = usize;

/// The message itself, which is not an element of any array.
pub(super) const ROOT: ElementId = 0;

/// An element of an array.
#[derive(Clone, Copy, Debug)]
pub(super) struct ArrayElement {
    /// The number of its array.
    pub(super) array: usize,
    /// The element that has the array.
    pub(super) parent: ElementId,
}

/// The parts of a message that policies can inspect.
#[derive(Debug)]
pub(super) struct FilterFields<'a> {
    /// The values.
    pub(super) values: Vec<FilterField<'a>>,
    /// The elements of arrays, by number. The first stands for [`ROOT`].
    pub(super) elements: Vec<ArrayElement>,
}

impl<'a> FilterFields<'a> {
    /// Whether an array has several elements, so that conditions must agree on one.
    pub(super) fn has_multiple_elements(&self) -> bool {
        let elements = self.elements.iter().skip(1);
        let mut arrays = elements.map(|element| element.array).collect::<Vec<_>>();
        arrays.sort_unstable();
        arrays.windows(2).any(|pair| pair[0] == pair[1])
    }

    /// Sorts the values by key, for [`FilterFields::at`].
    pub(super) fn sort(&mut self) {
        self.values.sort_by_key(|field| field.key);
    }

    /// The values at a key, once they are sorted.
    pub(super) fn at(&self, key: FilterKeyId) -> &[FilterField<'a>] {
        let from = self.values.partition_point(|field| field.key < key);
        let to = self.values.partition_point(|field| field.key <= key);
        &self.values[from..to]
    }
}

impl Default for FilterFields<'_> {
    fn default() -> Self {
        let root = ArrayElement { array: 0, parent: ROOT };
        FilterFields { values: Vec::new(), elements: vec![root] }
    }
}
