//! The one `Deserializer` from which all request types are decoded.
//!
//! serde compiles a type's decoder again for each parser, and the parser again for each member.
//! With 450 operations and four parsers, that was the largest part of the binary. So types see only
//! a [`Decoder`], and reach the parser through the trait objects of this file. `guard.rs`
//! implements them once for each parser. Nothing is buffered: a value still goes straight into its
//! type.

use std::fmt;

use serde::de::value::{MapAccessDeserializer, StrDeserializer};
use serde::de::{DeserializeSeed, Deserializer, Error, MapAccess, SeqAccess, Unexpected, Visitor};

use super::mismatch::DecodeError;
use crate::timestamp::CBOR_TIME;

pub(crate) type Decoded<T = ()> = Result<T, DecodeError>;

/// Decodes one value from a parser, and stores it for its caller.
pub(crate) type ReadValue<'a, 'de> = &'a mut dyn FnMut(&mut dyn ValueParser<'de>) -> Decoded;

/// A parser that stands before one value. Only one method that takes `&mut self` may be called.
pub(crate) trait ValueParser<'de> {
    /// Parses the value, and gives it to `sink`.
    fn parse(&mut self, hint: TypeHint, sink: &mut dyn ValueSink<'de>) -> Decoded;

    /// Calls `read`, unless the value is null.
    fn parse_optional(&mut self, read: ReadValue<'_, 'de>) -> Decoded;

    /// Skips the value, which takes no memory.
    fn skip(&mut self) -> Decoded;

    fn is_human_readable(&self) -> bool;
}

/// The items of a list, or the keys and values of a map in turn. Each is charged to the budget with
/// `slot_bytes`, the size of its type.
pub(crate) trait ChildParser<'de> {
    /// Calls `read` for the next item or key, if there is one.
    fn next(&mut self, slot_bytes: usize, read: ReadValue<'_, 'de>) -> Decoded;

    /// Calls `read` for the value of the last key.
    fn value(&mut self, slot_bytes: usize, read: ReadValue<'_, 'de>) -> Decoded;
}

/// A `Visitor` with one method instead of serde's 28, so that little code is compiled for it.
pub(crate) trait ValueSink<'de> {
    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result;

    fn visit(&mut self, value: ParsedValue<'_, 'de>) -> Decoded;
}

/// What a parser has found.
pub(crate) enum ParsedValue<'a, 'de> {
    Unit,
    None,
    Bool(bool),
    Signed(i64),
    Unsigned(u64),
    Float(f64),
    Str(&'a str),
    BorrowedStr(&'de str),
    String(String),
    Bytes(&'a [u8]),
    ByteBuf(Vec<u8>),
    List(&'a mut dyn ChildParser<'de>),
    Map(&'a mut dyn ChildParser<'de>),
}

/// What a type asks for. Forms need that, because they do not describe themselves.
#[derive(Clone, Copy)]
pub(crate) enum TypeHint {
    Any,
    Bool,
    Signed,
    Unsigned,
    Float,
    Str,
    String,
    Bytes,
    ByteBuf,
    Unit,
    List,
    Map,
    Identifier,
    /// A structure with these members.
    Struct(&'static [&'static str]),
    /// A time in CBOR, which may have a tag. The sink gets its milliseconds.
    CborTime,
}

pub(super) struct Decoder<'a, 'de>(pub(super) &'a mut dyn ValueParser<'de>);

/// Runs `parse`, and returns the value that `seed` has decoded in it, if any.
pub(super) fn decode<'de, S: DeserializeSeed<'de>, E>(
    seed: S,
    parse: impl FnOnce(ReadValue<'_, 'de>) -> Result<(), E>,
) -> Result<Option<S::Value>, E> {
    let (mut seed, mut value) = (Some(seed), None);
    parse(&mut |parser| {
        value = Some(once(seed.take()).deserialize(Decoder(parser))?);
        Ok(())
    })?;
    Ok(value)
}

/// Unwraps what a parser takes or fills exactly once.
pub(super) fn once<T>(slot: Option<T>) -> T {
    slot.expect("a parser reads each value once")
}

/// A visitor, and then its result. A structure has a sink of its own, without code for lists.
struct VisitorSink<V, T, const IS_STRUCT: bool> {
    visitor: Option<V>,
    value: Option<T>,
}

impl<'de, V: Visitor<'de>, const IS_STRUCT: bool> ValueSink<'de>
    for VisitorSink<V, V::Value, IS_STRUCT>
{
    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        once(self.visitor.as_ref()).expecting(f)
    }

    fn visit(&mut self, value: ParsedValue<'_, 'de>) -> Decoded {
        let visitor = once(self.visitor.take());
        self.value = Some(match value {
            ParsedValue::Map(entries) => visitor.visit_map(Children(entries)),
            // serde would take a list as the members of a structure, in their order.
            other if IS_STRUCT => Err(DecodeError::invalid_type(other.unexpected(), &visitor)),
            ParsedValue::List(items) => visitor.visit_seq(Children(items)),
            ParsedValue::Unit => visitor.visit_unit(),
            ParsedValue::None => visitor.visit_none(),
            ParsedValue::Bool(value) => visitor.visit_bool(value),
            ParsedValue::Signed(value) => visitor.visit_i64(value),
            ParsedValue::Unsigned(value) => visitor.visit_u64(value),
            ParsedValue::Float(value) => visitor.visit_f64(value),
            ParsedValue::Str(text) => visitor.visit_str(text),
            ParsedValue::BorrowedStr(text) => visitor.visit_borrowed_str(text),
            ParsedValue::String(text) => visitor.visit_string(text),
            ParsedValue::Bytes(bytes) => visitor.visit_bytes(bytes),
            ParsedValue::ByteBuf(bytes) => visitor.visit_byte_buf(bytes),
        }?);
        Ok(())
    }
}

impl ParsedValue<'_, '_> {
    /// The value's type for an error. Errors never quote a value.
    fn unexpected(self) -> Unexpected<'static> {
        match self {
            Self::Unit | Self::None => Unexpected::Unit,
            Self::Bool(value) => Unexpected::Bool(value),
            Self::Signed(_) | Self::Unsigned(_) => Unexpected::Unsigned(0),
            Self::Float(value) => Unexpected::Float(value),
            Self::Str(_) | Self::BorrowedStr(_) | Self::String(_) => Unexpected::Str(""),
            Self::Bytes(_) | Self::ByteBuf(_) => Unexpected::Bytes(&[]),
            Self::List(_) => Unexpected::Seq,
            Self::Map(_) => Unexpected::Map,
        }
    }
}

impl<'de> Decoder<'_, 'de> {
    fn visit<V: Visitor<'de>, const IS_STRUCT: bool>(
        self,
        hint: TypeHint,
        visitor: V,
    ) -> Decoded<V::Value> {
        let mut sink = VisitorSink::<V, _, IS_STRUCT> { visitor: Some(visitor), value: None };
        self.0.parse(hint, &mut sink)?;
        Ok(once(sink.value))
    }
}

macro_rules! hinted {
    ($($hint:ident: $($method:ident($($argument:ty),*))*;)*) => {$($(
        fn $method<V: Visitor<'de>>(self, $(_: $argument,)* visitor: V) -> Decoded<V::Value> {
            self.visit::<V, false>(TypeHint::$hint, visitor)
        }
    )*)*};
}

impl<'de> Deserializer<'de> for Decoder<'_, 'de> {
    type Error = DecodeError;

    hinted! {
        Any: deserialize_any();
        Bool: deserialize_bool();
        Signed: deserialize_i8() deserialize_i16() deserialize_i32() deserialize_i64();
        Unsigned: deserialize_u8() deserialize_u16() deserialize_u32() deserialize_u64();
        Float: deserialize_f32() deserialize_f64();
        Str: deserialize_char() deserialize_str();
        String: deserialize_string();
        Bytes: deserialize_bytes();
        ByteBuf: deserialize_byte_buf();
        Unit: deserialize_unit() deserialize_unit_struct(&'static str);
        List: deserialize_seq() deserialize_tuple(usize)
            deserialize_tuple_struct(&'static str, usize);
        Map: deserialize_map();
        Identifier: deserialize_identifier();
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Decoded<V::Value> {
        self.visit::<V, true>(TypeHint::Struct(fields), visitor)
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Decoded<V::Value> {
        let (mut visitor, mut value) = (Some(visitor), None);
        self.0.parse_optional(&mut |parser| {
            value = Some(once(visitor.take()).visit_some(Decoder(parser))?);
            Ok(())
        })?;
        value.map_or_else(|| once(visitor).visit_none(), Ok)
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        visitor: V,
    ) -> Decoded<V::Value> {
        if name == CBOR_TIME {
            return self.visit::<V, false>(TypeHint::CborTime, visitor);
        }
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Decoded<V::Value> {
        self.deserialize_any(Variant(visitor))
    }

    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Decoded<V::Value> {
        self.0.skip()?;
        visitor.visit_unit()
    }

    fn is_human_readable(&self) -> bool {
        self.0.is_human_readable()
    }
}

/// A list or a map. It gives no size hint: CBOR announces lengths that the input need not have.
struct Children<'a, 'de>(&'a mut dyn ChildParser<'de>);

impl<'de> SeqAccess<'de> for Children<'_, 'de> {
    type Error = DecodeError;

    fn next_element_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Decoded<Option<S::Value>> {
        decode(seed, |read| self.0.next(size_of::<S::Value>(), read))
    }
}

impl<'de> MapAccess<'de> for Children<'_, 'de> {
    type Error = DecodeError;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Decoded<Option<S::Value>> {
        self.next_element_seed(seed)
    }

    // Hundreds of members have the same few types, and share this code.
    #[inline(never)]
    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Decoded<S::Value> {
        decode(seed, |read| self.0.value(size_of::<S::Value>(), read)).map(once)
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
