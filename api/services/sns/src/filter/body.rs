//! Extracts filter fields from a message's body.

use std::borrow::Cow;
use std::fmt::{self, Formatter};

use serde::de::{
    DeserializeSeed, Deserializer, Error as _, IgnoredAny, MapAccess, SeqAccess, Visitor,
};

use super::fields::{ArrayElement, ElementId, FilterField, FilterFields, FilterKeys, ROOT};
use super::value::{FilterNumber, FilterValue};

/// Values and array elements under the keys that policies name. Each takes about 50 bytes.
const FIELDS_MAX: usize = 1 << 16;

/// The fields of a body, unless it is not a JSON object or has too many. Parts that no policy names
/// are skipped.
///
/// Keys of nested objects are joined by dots, as in policies: `{"a": {"b": 1}}` and `{"a.b": 1}`
/// are the same. Empty arrays and objects make no field.
pub(super) fn read<'a>(body: &'a [u8], keys: &FilterKeys) -> Option<FilterFields<'a>> {
    if !body.trim_ascii_start().starts_with(b"{") {
        return None;
    }
    let mut reader =
        Reader { keys, path: String::new(), fields: FilterFields::default(), arrays: 0 };
    let mut json = serde_json::Deserializer::from_slice(body);
    let root = ValueReader { reader: &mut reader, element: ROOT, array: None };
    root.deserialize(&mut json).ok()?;
    json.end().ok()?;
    Some(reader.fields)
}

struct Reader<'k, 'a> {
    keys: &'k FilterKeys,
    /// The keys that lead to the current value.
    path: String,
    fields: FilterFields<'a>,
    /// The number of arrays so far.
    arrays: usize,
}

/// Reads one value.
struct ValueReader<'r, 'k, 'a> {
    reader: &'r mut Reader<'k, 'a>,
    /// The element that the value is in.
    element: ElementId,
    /// The array that contains the value, if any.
    array: Option<usize>,
}

impl<'a> ValueReader<'_, '_, 'a> {
    /// The element that the members of an object or an array are in: itself, if it is an element.
    fn enter(&mut self) -> ElementId {
        let Some(array) = self.array else {
            return self.element;
        };
        let parent = self.element;
        let elements = &mut self.reader.fields.elements;
        elements.push(ArrayElement { array, parent });
        elements.len() - 1
    }

    fn field(self, value: FilterValue<'a>) {
        let Some(key) = self.reader.keys.find(&self.reader.path) else {
            return;
        };
        let element = self.element;
        self.reader.fields.values.push(FilterField { key, value, element });
    }
}

impl<'de> DeserializeSeed<'de> for ValueReader<'_, '_, 'de> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for ValueReader<'_, '_, 'de> {
    type Value = ();

    fn expecting(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str("JSON")
    }

    fn visit_unit<E>(self) -> Result<(), E> {
        self.field(FilterValue::Null);
        Ok(())
    }

    fn visit_bool<E>(self, flag: bool) -> Result<(), E> {
        self.field(FilterValue::Bool(flag));
        Ok(())
    }

    fn visit_i64<E>(self, number: i64) -> Result<(), E> {
        self.field(FilterValue::Number(FilterNumber::from(i128::from(number))));
        Ok(())
    }

    fn visit_u64<E>(self, number: u64) -> Result<(), E> {
        self.field(FilterValue::Number(FilterNumber::from(i128::from(number))));
        Ok(())
    }

    fn visit_f64<E>(self, number: f64) -> Result<(), E> {
        self.field(FilterValue::Number(number.into()));
        Ok(())
    }

    fn visit_borrowed_str<E>(self, text: &'de str) -> Result<(), E> {
        self.field(FilterValue::String(Cow::Borrowed(text)));
        Ok(())
    }

    fn visit_str<E>(self, text: &str) -> Result<(), E> {
        self.field(FilterValue::String(Cow::Owned(text.to_owned())));
        Ok(())
    }

    fn visit_seq<A: SeqAccess<'de>>(mut self, mut items: A) -> Result<(), A::Error> {
        let element = self.enter();
        let array = Some(self.reader.arrays);
        self.reader.arrays += 1;
        loop {
            let reader = &mut *self.reader;
            let item = items.next_element_seed(ValueReader { reader, element, array })?;
            if item.is_none() {
                return Ok(());
            }
            let fields = &self.reader.fields;
            if fields.values.len() + fields.elements.len() > FIELDS_MAX {
                return Err(A::Error::custom("too many values"));
            }
        }
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut members: A) -> Result<(), A::Error> {
        let element = self.enter();
        let length = self.reader.path.len();
        while members.next_key_seed(Step(&mut self.reader.path))?.is_some() {
            if self.reader.keys.have_prefix(&self.reader.path) {
                let reader = &mut *self.reader;
                members.next_value_seed(ValueReader { reader, element, array: None })?;
            } else {
                members.next_value::<IgnoredAny>()?;
            }
            self.reader.path.truncate(length);
        }
        Ok(())
    }
}

/// Adds a key to a path.
struct Step<'p>(&'p mut String);

impl<'de> DeserializeSeed<'de> for Step<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_str(self)
    }
}

impl Visitor<'_> for Step<'_> {
    type Value = ();

    fn expecting(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str("a key")
    }

    fn visit_str<E>(self, key: &str) -> Result<(), E> {
        if !self.0.is_empty() {
            self.0.push('.');
        }
        self.0.push_str(key);
        Ok(())
    }
}
