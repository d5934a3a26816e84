//! Values that are kept as JSON until they are sent.

use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::value::{RawValue, to_raw_value};

/// The members of an error beside its message, by name.
pub type ErrorMembers = BTreeMap<&'static str, JsonFragment>;

/// A serialized part of a reply in a JSON protocol. A tree of small values takes up to a hundred
/// times the memory of its JSON, so replies collect these instead.
#[derive(Clone, Debug, Serialize)]
#[serde(transparent)]
pub struct JsonFragment(Box<RawValue>);

impl JsonFragment {
    /// Serializes a value whose maps have strings as keys.
    pub fn of(value: &impl Serialize) -> JsonFragment {
        JsonFragment(to_raw_value(value).expect("the keys of maps are strings"))
    }

    /// The value, if it is a string.
    pub(crate) fn string(&self) -> Option<String> {
        serde_json::from_str(self.0.get()).ok()
    }

    /// Its length in bytes.
    pub fn bytes(&self) -> usize {
        self.0.get().len()
    }
}

impl PartialEq for JsonFragment {
    fn eq(&self, other: &JsonFragment) -> bool {
        self.0.get() == other.0.get()
    }
}

impl Eq for JsonFragment {}
