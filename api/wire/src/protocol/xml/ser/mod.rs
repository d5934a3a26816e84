//! A serde serializer for the query protocol's XML, without attributes, namespaces or `null`s.
//! Lists and maps have an element for each item, named by the service's table. If the table says
//! that they are wrapped, one more element surrounds the items.

use std::fmt::{self, Display, Write};

use serde::ser::{self, Impossible, Serialize};

use crate::protocol::members::{CollectionKind, CollectionMember, CollectionMembers};
use crate::timestamp::{self, Timestamp};

mod parts;

use parts::{XmlFields, XmlItems, XmlPairs, XmlWrapper};

/// A value has a shape that XML output does not support. This is a bug in Millrace.
#[derive(Debug)]
pub(crate) struct XmlError(String);

impl Display for XmlError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for XmlError {}

impl ser::Error for XmlError {
    fn custom<T: Display>(message: T) -> XmlError {
        XmlError(message.to_string())
    }
}

/// Writes `value` as the element `name`.
pub(super) fn element<T: Serialize + ?Sized>(
    out: &mut String,
    members: CollectionMembers,
    name: &str,
    value: &T,
) -> Result<(), XmlError> {
    value.serialize(Element { out, members, name, member: None, is_time: false })
}

/// Escapes XML's reserved characters, and carriage returns, which parsers would turn into line
/// feeds. An error may quote characters that XML cannot represent. They become the replacement
/// character, because parsers would reject the whole document.
pub(super) fn escape(out: &mut String, text: &str) {
    let mut rest = text;
    while let Some(at) = rest.find(|c| escape_sequence(c).is_some()) {
        let (plain, special) = rest.split_at(at);
        out.push_str(plain);
        let mut special = special.chars();
        out.push_str(special.next().and_then(escape_sequence).unwrap_or_default());
        rest = special.as_str();
    }
    out.push_str(rest);
}

/// The escape sequence of a character, if it needs one.
fn escape_sequence(c: char) -> Option<&'static str> {
    Some(match c {
        '&' => "&amp;",
        '<' => "&lt;",
        '>' => "&gt;",
        '"' => "&quot;",
        '\r' => "&#xD;",
        '\t' | '\n' => return None,
        '\0'..' ' | '\u{fffe}' | '\u{ffff}' => "\u{fffd}",
        _ => return None,
    })
}

/// One element to write.
struct Element<'a> {
    out: &'a mut String,
    members: CollectionMembers,
    name: &'a str,
    /// The table's row for it, if it is a list or a map.
    member: Option<&'static CollectionMember>,
    /// Whether its number is a time in seconds, which XML has as a date.
    is_time: bool,
}

impl<'a> Element<'a> {
    fn open(&mut self) {
        let _ = write!(self.out, "<{}>", self.name);
    }

    fn text(mut self, text: &str) -> Result<(), XmlError> {
        self.open();
        escape(self.out, text);
        close(self.out, self.name);
        Ok(())
    }

    fn plain(self, value: impl Display) -> Result<(), XmlError> {
        let _ = write!(self.out, "<{0}>{value}</{0}>", self.name);
        Ok(())
    }
}

fn close(out: &mut String, name: &str) {
    let _ = write!(out, "</{name}>");
}

fn unsupported<T>(type_name: &str) -> Result<T, XmlError> {
    Err(XmlError(format!("{type_name} has no form in XML")))
}

macro_rules! plain {
    ($($method:ident: $type:ty),*) => {
        $(fn $method(self, value: $type) -> Result<(), XmlError> {
            self.plain(value)
        })*
    };
}

impl<'a> ser::Serializer for Element<'a> {
    type Ok = ();
    type Error = XmlError;
    type SerializeSeq = XmlItems<'a>;
    type SerializeTuple = Impossible<(), XmlError>;
    type SerializeTupleStruct = Impossible<(), XmlError>;
    type SerializeTupleVariant = Impossible<(), XmlError>;
    type SerializeMap = XmlPairs<'a>;
    type SerializeStruct = XmlFields<'a>;
    type SerializeStructVariant = Impossible<(), XmlError>;

    plain!(serialize_bool: bool, serialize_i8: i8, serialize_i16: i16, serialize_i32: i32, serialize_i64: i64,
        serialize_u8: u8, serialize_u16: u16, serialize_u32: u32, serialize_u64: u64, serialize_f32: f32);

    fn serialize_f64(self, value: f64) -> Result<(), XmlError> {
        match Timestamp::from_seconds(value) {
            Some(time) if self.is_time => self.plain(time),
            _ => self.plain(value),
        }
    }

    fn serialize_char(self, value: char) -> Result<(), XmlError> {
        self.text(value.encode_utf8(&mut [0; 4]))
    }

    fn serialize_str(self, text: &str) -> Result<(), XmlError> {
        self.text(text)
    }

    fn serialize_bytes(self, _: &[u8]) -> Result<(), XmlError> {
        unsupported("a byte string")
    }

    fn serialize_none(self) -> Result<(), XmlError> {
        Ok(())
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Result<(), XmlError> {
        value.serialize(self)
    }

    fn serialize_unit(self) -> Result<(), XmlError> {
        Ok(())
    }

    fn serialize_unit_struct(self, _: &'static str) -> Result<(), XmlError> {
        Ok(())
    }

    fn serialize_unit_variant(
        self,
        _: &'static str,
        _: u32,
        variant: &'static str,
    ) -> Result<(), XmlError> {
        self.text(variant)
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(
        self,
        name: &'static str,
        value: &T,
    ) -> Result<(), XmlError> {
        let is_time = name == timestamp::NAME;
        value.serialize(Element { is_time, ..self })
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        _: u32,
        _: &'static str,
        _: &T,
    ) -> Result<(), XmlError> {
        unsupported("an enum with data")
    }

    fn serialize_seq(self, _: Option<usize>) -> Result<XmlItems<'a>, XmlError> {
        match self.member {
            Some(member @ CollectionMember { item, kind: CollectionKind::List, .. }) => {
                Ok(XmlItems {
                    wrapper: XmlWrapper::open(self.out, member, self.name),
                    out: self.out,
                    members: self.members,
                    item,
                })
            }
            _ => unsupported(&format!("the list {}, which is in no table,", self.name)),
        }
    }

    fn serialize_map(self, _: Option<usize>) -> Result<XmlPairs<'a>, XmlError> {
        match self.member {
            Some(
                member @ CollectionMember { item, kind: CollectionKind::Map { key, value }, .. },
            ) => Ok(XmlPairs {
                wrapper: XmlWrapper::open(self.out, member, self.name),
                out: self.out,
                members: self.members,
                item,
                key,
                value,
            }),
            _ => unsupported(&format!("the map {}, which is in no table,", self.name)),
        }
    }

    fn serialize_struct(mut self, _: &'static str, _: usize) -> Result<XmlFields<'a>, XmlError> {
        self.open();
        Ok(XmlFields {
            begin: self.out.len(),
            out: self.out,
            members: self.members,
            name: self.name,
        })
    }

    fn serialize_tuple(self, _: usize) -> Result<Self::SerializeTuple, XmlError> {
        unsupported("a tuple")
    }

    fn serialize_tuple_struct(
        self,
        _: &'static str,
        _: usize,
    ) -> Result<Self::SerializeTupleStruct, XmlError> {
        unsupported("a tuple")
    }

    fn serialize_tuple_variant(
        self,
        _: &'static str,
        _: u32,
        _: &'static str,
        _: usize,
    ) -> Result<Self::SerializeTupleVariant, XmlError> {
        unsupported("an enum with data")
    }

    fn serialize_struct_variant(
        self,
        _: &'static str,
        _: u32,
        _: &'static str,
        _: usize,
    ) -> Result<Self::SerializeStructVariant, XmlError> {
        unsupported("an enum with data")
    }
}
