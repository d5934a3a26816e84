//! A layer between a parser and the types that it fills. It charges list items and map entries to
//! the budget by their real sizes, and tracks the path of the current member.

use std::fmt;

use serde::de::value::{MapAccessDeserializer, StrDeserializer};
use serde::de::{
    Deserialize, DeserializeSeed, Deserializer, Error, MapAccess, SeqAccess, Unexpected, Visitor,
};

use super::children::GuardedChildren;
use super::mismatch::{self, RewordedError};

/// The name under which ciborium passes a tagged value as an enum.
const CBOR_TAG: &str = "@@TAG@@";
/// `serde_json::Value` parses the string under such a key as JSON, which would bypass the guard.
const RESERVED_KEYS: &str = "$serde_json::private::";

/// A `T` that is parsed within the budget. `JSON` says whether the parser is serde_json.
pub(crate) struct Guarded<T, const JSON: bool>(pub(crate) T);

impl<'de, T: Deserialize<'de>, const JSON: bool> Deserialize<'de> for Guarded<T, JSON> {
    fn deserialize<D: Deserializer<'de>>(parser: D) -> Result<Self, D::Error> {
        mismatch::truncate_path(0);
        let value = T::deserialize(Guard::<D, JSON>(parser, ValueRole::Value));
        value.map(Guarded).map_err(inner_error)
    }
}

/// Wraps a deserializer, a seed or a visitor.
pub(super) struct Guard<X, const JSON: bool>(pub(super) X, pub(super) ValueRole);

/// The kind of value being parsed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ValueRole {
    Value,
    /// The key of a map entry or the name of a member. It becomes part of the path.
    Key,
    /// A structure. Its members take no memory beyond its own size.
    Struct,
}

fn inner_error<E>(error: RewordedError<E>) -> E {
    error.0
}

/// Asked for a type, serde_json makes its own error and quotes the whole value in it. Asked for any
/// value, it leaves the error to the visitor.
macro_rules! typed {
    ($($method:ident($($argument:ident: $type:ty),*))*) => {$(
        fn $method<V: Visitor<'de>>(
            self,
            $($argument: $type,)*
            visitor: V,
        ) -> Result<V::Value, Self::Error> {
            let visitor = Guard::<V, JSON>(visitor, self.1);
            if JSON {
                self.0.deserialize_any(visitor).map_err(RewordedError)
            } else {
                self.0.$method($($argument,)* visitor).map_err(RewordedError)
            }
        }
    )*};
}

impl<'de, D: Deserializer<'de>, const JSON: bool> Deserializer<'de> for Guard<D, JSON> {
    type Error = RewordedError<D::Error>;

    typed! {
        deserialize_any() deserialize_bool() deserialize_char() deserialize_f32() deserialize_f64()
        deserialize_i8() deserialize_i16() deserialize_i32() deserialize_i64()
        deserialize_u8() deserialize_u16() deserialize_u32() deserialize_u64()
        deserialize_str() deserialize_string() deserialize_bytes() deserialize_byte_buf()
        deserialize_unit() deserialize_seq() deserialize_map() deserialize_identifier()
        deserialize_unit_struct(name: &'static str) deserialize_tuple(length: usize)
        deserialize_tuple_struct(name: &'static str, length: usize)
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Self::Error> {
        let visitor = Guard::<V, JSON>(visitor, ValueRole::Struct);
        if JSON {
            self.0.deserialize_any(visitor).map_err(RewordedError)
        } else {
            self.0.deserialize_struct(name, fields, visitor).map_err(RewordedError)
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Self::Error> {
        let visitor = Guard::<V, JSON>(visitor, self.1);
        self.0.deserialize_option(visitor).map_err(RewordedError)
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        visitor: V,
    ) -> Result<V::Value, Self::Error> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        name: &'static str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Self::Error> {
        // Only timestamps are tagged, and they allocate nothing.
        if !JSON && name == CBOR_TAG {
            return self.0.deserialize_enum(name, variants, visitor).map_err(RewordedError);
        }
        self.deserialize_any(Variant(visitor))
    }

    /// Skipped values take no memory.
    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Self::Error> {
        self.0.deserialize_ignored_any(visitor).map_err(RewordedError)
    }

    fn is_human_readable(&self) -> bool {
        self.0.is_human_readable()
    }
}

impl<'de, S: DeserializeSeed<'de>, const JSON: bool> DeserializeSeed<'de> for Guard<S, JSON> {
    type Value = S::Value;

    fn deserialize<D: Deserializer<'de>>(self, parser: D) -> Result<S::Value, D::Error> {
        self.0.deserialize(Guard::<D, JSON>(parser, self.1)).map_err(inner_error)
    }
}

macro_rules! scalars {
    ($($method:ident($($value:ident: $type:ty)?))*) => {$(
        fn $method<E: Error>(self $(, $value: $type)?) -> Result<V::Value, E> {
            self.0.$method($($value)?).map_err(inner_error)
        }
    )*};
}

macro_rules! strings {
    ($($method:ident($type:ty))*) => {$(
        fn $method<E: Error>(self, text: $type) -> Result<V::Value, E> {
            if self.1 == ValueRole::Key {
                enter_member::<E>(&text)?;
            }
            self.0.$method(text).map_err(inner_error)
        }
    )*};
}

fn enter_member<E: Error>(key: &str) -> Result<(), E> {
    mismatch::enter_member(key);
    if key.starts_with(RESERVED_KEYS) {
        Err(inner_error(Error::unknown_field(key, &[])))
    } else {
        Ok(())
    }
}

impl<'de, V: Visitor<'de>, const JSON: bool> Visitor<'de> for Guard<V, JSON> {
    type Value = V::Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.expecting(f)
    }

    scalars! {
        visit_bool(value: bool) visit_i64(value: i64) visit_u64(value: u64) visit_f64(value: f64)
        visit_i128(value: i128) visit_u128(value: u128) visit_unit() visit_none()
        visit_bytes(value: &[u8]) visit_byte_buf(value: Vec<u8>)
    }

    strings! { visit_str(&str) visit_borrowed_str(&'de str) visit_string(String) }

    fn visit_some<D: Deserializer<'de>>(self, parser: D) -> Result<V::Value, D::Error> {
        self.0.visit_some(Guard::<D, JSON>(parser, self.1)).map_err(inner_error)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, items: A) -> Result<V::Value, A::Error> {
        // serde would take a list as the members of a structure, in their order.
        if self.1 == ValueRole::Struct {
            return Err(inner_error(Error::invalid_type(Unexpected::Seq, &self)));
        }
        self.0.visit_seq(GuardedChildren::<A, JSON>::new(items, self.1)).map_err(inner_error)
    }

    fn visit_map<A: MapAccess<'de>>(self, entries: A) -> Result<V::Value, A::Error> {
        self.0.visit_map(GuardedChildren::<A, JSON>::new(entries, self.1)).map_err(inner_error)
    }
}

/// Reads an enum from a string, or from an object with one member.
struct Variant<V>(V);

impl<'de, V: Visitor<'de>> Visitor<'de> for Variant<V> {
    type Value = V::Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.expecting(f)
    }

    fn visit_str<E: Error>(self, name: &str) -> Result<V::Value, E> {
        self.0.visit_enum(StrDeserializer::new(name))
    }

    fn visit_map<A: MapAccess<'de>>(self, member: A) -> Result<V::Value, A::Error> {
        self.0.visit_enum(MapAccessDeserializer::new(member))
    }
}
