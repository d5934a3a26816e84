//! A serde deserializer for query protocol requests. A request is a form, in the body or in the
//! URL. Its dotted keys are paths in a tree, such as `MessageAttribute.1.Value.StringValue`.
//!
//! The syntax of older clients is also accepted: a list or map of one item without an index
//! (`AttributeName=All`, `Attribute.Name=…`).

use std::fmt::Display;

use serde::de::value::{BorrowedStrDeserializer, MapDeserializer, StrDeserializer};
use serde::de::{self, DeserializeSeed, Deserializer, MapAccess, SeqAccess, Visitor};

use crate::error::{self, ApiError};
use crate::parsing::{self, ReadInput};
use crate::protocol::members::{CollectionKind, CollectionMember, CollectionMembers};

mod form;

use form::FormNode;
pub(super) use form::{Charset, QueryForm, value_of, values_of};

/// A form cannot be read: it is malformed, or a value is of another type.
#[derive(Debug)]
pub(super) struct QueryError(pub ApiError);

impl QueryError {
    fn malformed(message: impl Display) -> QueryError {
        QueryError(ApiError::new(&error::MALFORMED_QUERY, message.to_string()))
    }
}

impl Display for QueryError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.0.fmt(f)
    }
}

impl std::error::Error for QueryError {}

impl de::Error for QueryError {
    fn custom<T: Display>(message: T) -> QueryError {
        QueryError::malformed(message)
    }
}

/// Reads a whole form as an operation's input.
pub(super) fn from_form(
    form: FormNode<'_>,
    members: CollectionMembers,
    read: ReadInput<'_>,
) -> Result<(), QueryError> {
    let root = Value { form, members, name: "", member: None };
    parsing::parse::<_, false>(root, &mut |parser| read(parser))
}

/// One value of the tree.
#[derive(Clone, Copy)]
struct Value<'de> {
    form: FormNode<'de>,
    members: CollectionMembers,
    /// The member's name, for error messages.
    name: &'de str,
    /// The table's row for it, if it is a list or a map.
    member: Option<&'static CollectionMember>,
}

impl<'de> Value<'de> {
    fn text(&self) -> Result<&'de str, QueryError> {
        self.form.value.ok_or_else(|| {
            QueryError::malformed(format_args!("the member {} has no plain value", self.name))
        })
    }

    /// The items of a list or a map, in the order of their numbers.
    fn items(&self) -> Vec<FormNode<'de>> {
        let items = match self.member {
            Some(member) if member.wrapped => self.form.child(member.item),
            _ => Some(self.form),
        };
        items.as_ref().map(FormNode::numbered).unwrap_or_default()
    }

    fn item(&self, form: FormNode<'de>) -> Value<'de> {
        Value { form, member: None, ..*self }
    }
}

impl<'de> Deserializer<'de> for Value<'de> {
    type Error = QueryError;

    /// An empty or blank value counts as absent.
    fn deserialize_i64<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, QueryError> {
        let text = self.text()?.trim();
        if text.is_empty() {
            return visitor.visit_unit();
        }
        let number = text.parse().map_err(|_| {
            QueryError(error::invalid_value(text, self.name, "Must be an integer."))
        })?;
        visitor.visit_i64(number)
    }

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, QueryError> {
        let text = self.text()?;
        let invalid = |_| QueryError(error::invalid_value(text, self.name, "Must be a boolean."));
        visitor.visit_bool(text.to_ascii_lowercase().parse().map_err(invalid)?)
    }

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, QueryError> {
        visitor.visit_borrowed_str(self.text()?)
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, QueryError> {
        visitor.visit_some(self)
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        visitor: V,
    ) -> Result<V::Value, QueryError> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, QueryError> {
        let items = match self.form.value {
            // Some clients write an empty list this way.
            Some("") => Vec::new(),
            Some(_) => vec![self.form],
            None => self.items(),
        };
        visitor.visit_seq(Items { list: self, items: items.into_iter() })
    }

    /// A member that the table does not list as a map is read as it was given, with dotted keys.
    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, QueryError> {
        let Some(CollectionMember { kind: CollectionKind::Map { key, value }, .. }) = self.member
        else {
            let pairs = self.form.descendants().into_iter();
            return visitor.visit_map(MapDeserializer::<_, QueryError>::new(pairs));
        };
        let items = if self.form.child(key).is_some() { vec![self.form] } else { self.items() };
        visitor.visit_map(Pairs { map: self, items: items.into_iter(), key, value, current: None })
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, QueryError> {
        visitor.visit_map(Fields { of: self, fields: fields.iter(), current: None })
    }

    serde::forward_to_deserialize_any! {
        i8 i16 i32 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf unit unit_struct tuple tuple_struct enum identifier ignored_any
    }
}

/// The members of a structure: those of its fields that the form holds.
struct Fields<'de> {
    of: Value<'de>,
    fields: std::slice::Iter<'static, &'static str>,
    current: Option<Value<'de>>,
}

impl<'de> MapAccess<'de> for Fields<'de> {
    type Error = QueryError;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, QueryError> {
        for name in self.fields.by_ref() {
            let member = self.of.members.get(name);
            let wire_name = member.map_or(*name, CollectionMember::form_name);
            if let Some(form) = self.of.form.child(wire_name) {
                self.current = Some(Value { form, members: self.of.members, name, member });
                return seed.deserialize(BorrowedStrDeserializer::new(name)).map(Some);
            }
        }
        Ok(None)
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<S::Value, QueryError> {
        seed.deserialize(self.current.take().expect("serde asks for a key before its value"))
    }
}

/// The items of a list.
struct Items<'de> {
    list: Value<'de>,
    items: std::vec::IntoIter<FormNode<'de>>,
}

impl<'de> SeqAccess<'de> for Items<'de> {
    type Error = QueryError;

    fn next_element_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, QueryError> {
        self.items.next().map(|form| seed.deserialize(self.list.item(form))).transpose()
    }
}

/// The pairs of a map.
struct Pairs<'de> {
    map: Value<'de>,
    items: std::vec::IntoIter<FormNode<'de>>,
    key: &'static str,
    value: &'static str,
    current: Option<FormNode<'de>>,
}

impl<'de> MapAccess<'de> for Pairs<'de> {
    type Error = QueryError;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, QueryError> {
        let Some(item) = self.items.next() else {
            return Ok(None);
        };
        let part = |name| {
            let missing =
                || QueryError(error::missing_parameter(&format!("{}.{name}", self.map.name)));
            item.child(name).ok_or_else(missing)
        };
        let key = self.map.item(part(self.key)?).text()?;
        self.current = Some(part(self.value)?);
        seed.deserialize(StrDeserializer::new(key)).map(Some)
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<S::Value, QueryError> {
        let form = self.current.take().expect("serde asks for a key before its value");
        seed.deserialize(self.map.item(form))
    }
}
