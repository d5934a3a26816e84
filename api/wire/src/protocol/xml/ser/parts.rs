//! The contents of XML elements: structure members, list items and map entries.

use std::fmt::Write;

use serde::ser::{self, Serialize};

use super::{Element, XmlError, close, element};
use crate::protocol::members::{CollectionMember, CollectionMembers};

/// The members of a structure, inside its element.
pub(super) struct XmlFields<'a> {
    pub(super) out: &'a mut String,
    /// The offset of the first member in `out`.
    pub(super) begin: usize,
    pub(super) members: CollectionMembers,
    pub(super) name: &'a str,
}

impl ser::SerializeStruct for XmlFields<'_> {
    type Ok = ();
    type Error = XmlError;

    fn serialize_field<T: Serialize + ?Sized>(
        &mut self,
        name: &'static str,
        value: &T,
    ) -> Result<(), XmlError> {
        let member = self.members.in_response(name);
        value.serialize(Element {
            out: self.out,
            members: self.members,
            name,
            member,
            is_time: false,
        })
    }

    fn end(self) -> Result<(), XmlError> {
        close_from(self.out, self.begin, self.name);
        Ok(())
    }
}

/// Ends an element whose content begins at `begin`, as `<Name/>` if it is empty.
fn close_from(out: &mut String, begin: usize, name: &str) {
    if out.len() == begin {
        out.pop();
        out.push_str("/>");
    } else {
        close(out, name);
    }
}

/// The element around the items of a list or a map, if they have one.
pub(super) struct XmlWrapper<'a> {
    name: &'a str,
    begin: usize,
}

impl<'a> XmlWrapper<'a> {
    /// Opens the element `name` if the member has one.
    pub(super) fn open(
        out: &mut String,
        member: &CollectionMember,
        name: &'a str,
    ) -> Option<XmlWrapper<'a>> {
        member.wrapped.then(|| {
            let _ = write!(out, "<{name}>");
            let begin = out.len();
            XmlWrapper { name, begin }
        })
    }
}

fn close_wrapper(out: &mut String, wrapper: Option<XmlWrapper<'_>>) {
    if let Some(XmlWrapper { name, begin }) = wrapper {
        close_from(out, begin, name);
    }
}

/// The items of a list, an element each.
pub(super) struct XmlItems<'a> {
    pub(super) out: &'a mut String,
    pub(super) members: CollectionMembers,
    pub(super) item: &'static str,
    pub(super) wrapper: Option<XmlWrapper<'a>>,
}

impl ser::SerializeSeq for XmlItems<'_> {
    type Ok = ();
    type Error = XmlError;

    fn serialize_element<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), XmlError> {
        element(self.out, self.members, self.item, value)
    }

    fn end(self) -> Result<(), XmlError> {
        close_wrapper(self.out, self.wrapper);
        Ok(())
    }
}

/// The pairs of a map, an element each with a key and a value inside.
pub(super) struct XmlPairs<'a> {
    pub(super) out: &'a mut String,
    pub(super) members: CollectionMembers,
    pub(super) item: &'static str,
    pub(super) key: &'static str,
    pub(super) value: &'static str,
    pub(super) wrapper: Option<XmlWrapper<'a>>,
}

impl ser::SerializeMap for XmlPairs<'_> {
    type Ok = ();
    type Error = XmlError;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> Result<(), XmlError> {
        let _ = write!(self.out, "<{}>", self.item);
        element(self.out, self.members, self.key, key)
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), XmlError> {
        element(self.out, self.members, self.value, value)?;
        close(self.out, self.item);
        Ok(())
    }

    fn end(self) -> Result<(), XmlError> {
        close_wrapper(self.out, self.wrapper);
        Ok(())
    }
}
