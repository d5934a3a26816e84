//! Connects a parser to the decoder of `decoder.rs`. This layer tracks the path of the current
//! member, and is compiled once for each parser.

use std::fmt;

use serde::de::{
    Deserialize, DeserializeSeed, Deserializer, Error, IgnoredAny, MapAccess, SeqAccess,
    Unexpected, Visitor,
};

use super::children::{Entries, Items};
use super::decoder::{Decoded, ParsedValue, ReadValue, TypeHint, ValueParser, ValueSink, once};
use super::mismatch::{self, DecodeError, ParserError};
use crate::timestamp::Timestamp;

/// `serde_json::Value` parses the string under such a key as JSON, which would bypass the guard.
const RESERVED_KEYS: &str = "$serde_json::private::";

/// The kind of value being parsed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ValueRole {
    Value,
    /// The key of a map entry or the name of a member. It becomes part of the path.
    Key,
    /// A structure. Its members take no memory beyond its own size.
    Struct,
}

/// Gives a parser's next value to a [`ReadValue`]. `JSON` says whether the parser is serde_json.
pub(super) struct Seed<'a, 'de, const JSON: bool>(
    pub(super) ReadValue<'a, 'de>,
    pub(super) ValueRole,
);

impl<'de, const JSON: bool> DeserializeSeed<'de> for Seed<'_, 'de, JSON> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, parser: D) -> Result<(), D::Error> {
        let mut guard = Guard::<D, JSON> {
            is_human_readable: parser.is_human_readable(),
            parser: Some(parser),
            role: self.1,
            error: ParserError(None),
        };
        (self.0)(&mut guard).map_err(|error| guard.error.restore(error))
    }
}

/// As a visitor, a seed reads an optional value.
impl<'de, const JSON: bool> Visitor<'de> for Seed<'_, 'de, JSON> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("option")
    }

    fn visit_none<E: Error>(self) -> Result<(), E> {
        Ok(())
    }

    fn visit_some<D: Deserializer<'de>>(self, parser: D) -> Result<(), D::Error> {
        self.deserialize(parser)
    }
}

struct Guard<'de, D: Deserializer<'de>, const JSON: bool> {
    parser: Option<D>,
    is_human_readable: bool,
    role: ValueRole,
    error: ParserError<D::Error>,
}

impl<'de, D: Deserializer<'de>, const JSON: bool> ValueParser<'de> for Guard<'de, D, JSON> {
    fn parse(&mut self, hint: TypeHint, sink: &mut dyn ValueSink<'de>) -> Decoded {
        let parser = once(self.parser.take());
        let role = if matches!(hint, TypeHint::Struct(_)) { ValueRole::Struct } else { self.role };
        let visitor = SinkVisitor::<JSON>(sink, role);
        // Asked for a type, serde_json makes its own error and quotes the whole value in it. Asked
        // for any value, it leaves the error to the visitor.
        let parsed = if JSON {
            parser.deserialize_any(visitor)
        } else {
            match hint {
                TypeHint::Any => parser.deserialize_any(visitor),
                TypeHint::Bool => parser.deserialize_bool(visitor),
                TypeHint::Signed => parser.deserialize_i64(visitor),
                TypeHint::Unsigned => parser.deserialize_u64(visitor),
                TypeHint::Float => parser.deserialize_f64(visitor),
                TypeHint::Str => parser.deserialize_str(visitor),
                TypeHint::String => parser.deserialize_string(visitor),
                TypeHint::Bytes => parser.deserialize_bytes(visitor),
                TypeHint::ByteBuf => parser.deserialize_byte_buf(visitor),
                TypeHint::Unit => parser.deserialize_unit(visitor),
                TypeHint::List => parser.deserialize_seq(visitor),
                TypeHint::Map => parser.deserialize_map(visitor),
                TypeHint::Identifier => parser.deserialize_identifier(visitor),
                TypeHint::Struct(fields) => parser.deserialize_struct("", fields, visitor),
                TypeHint::CborTime => Timestamp::from_cbor(parser)
                    .and_then(|time| visitor.visit_u64(time.as_millis())),
            }
        };
        self.error.keep(parsed)
    }

    fn parse_optional(&mut self, read: ReadValue<'_, 'de>) -> Decoded {
        let parser = once(self.parser.take());
        self.error.keep(parser.deserialize_option(Seed::<JSON>(read, self.role)))
    }

    fn skip(&mut self) -> Decoded {
        let parser = once(self.parser.take());
        self.error.keep(IgnoredAny::deserialize(parser).map(drop))
    }

    fn is_human_readable(&self) -> bool {
        self.is_human_readable
    }
}

/// Passes what a parser finds on to a sink.
struct SinkVisitor<'a, 'de, const JSON: bool>(&'a mut dyn ValueSink<'de>, ValueRole);

impl<'de, const JSON: bool> SinkVisitor<'_, 'de, JSON> {
    fn pass<E: Error>(self, value: ParsedValue<'_, 'de>) -> Result<(), E> {
        self.0.visit(value).map_err(E::custom)
    }

    fn note_string<E: Error>(&self, text: &str) -> Result<(), E> {
        if self.1 == ValueRole::Key {
            mismatch::enter_member(text);
            if text.starts_with(RESERVED_KEYS) {
                return Err(E::custom(DecodeError::unknown_field(text, &[])));
            }
        }
        Ok(())
    }
}

macro_rules! scalars {
    ($($method:ident($type:ty) => $variant:ident,)*) => {$(
        fn $method<E: Error>(self, value: $type) -> Result<(), E> {
            self.pass(ParsedValue::$variant(value))
        }
    )*};
}

macro_rules! strings {
    ($($method:ident($type:ty) => $variant:ident,)*) => {$(
        fn $method<E: Error>(self, text: $type) -> Result<(), E> {
            self.note_string::<E>(&text)?;
            self.pass(ParsedValue::$variant(text))
        }
    )*};
}

impl<'de, const JSON: bool> Visitor<'de> for SinkVisitor<'_, 'de, JSON> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.expecting(f)
    }

    scalars! {
        visit_bool(bool) => Bool,
        visit_i64(i64) => Signed,
        visit_u64(u64) => Unsigned,
        visit_f64(f64) => Float,
        visit_bytes(&[u8]) => Bytes,
        visit_byte_buf(Vec<u8>) => ByteBuf,
    }

    strings! {
        visit_str(&str) => Str,
        visit_borrowed_str(&'de str) => BorrowedStr,
        visit_string(String) => String,
    }

    fn visit_unit<E: Error>(self) -> Result<(), E> {
        self.pass(ParsedValue::Unit)
    }

    fn visit_none<E: Error>(self) -> Result<(), E> {
        self.pass(ParsedValue::None)
    }

    /// No member takes CBOR's big integers.
    fn visit_i128<E: Error>(self, _: i128) -> Result<(), E> {
        Err(E::custom(DecodeError::invalid_type(Unexpected::Other("a big integer"), &self)))
    }

    fn visit_u128<E: Error>(self, _: u128) -> Result<(), E> {
        self.visit_i128(0)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, items: A) -> Result<(), A::Error> {
        let mut items = Items::<A, JSON>::new(items);
        self.0.visit(ParsedValue::List(&mut items)).map_err(|error| items.error.restore(error))
    }

    fn visit_map<A: MapAccess<'de>>(self, entries: A) -> Result<(), A::Error> {
        let mut entries = Entries::<A, JSON>::new(entries, self.1);
        self.0.visit(ParsedValue::Map(&mut entries)).map_err(|error| entries.error.restore(error))
    }
}
