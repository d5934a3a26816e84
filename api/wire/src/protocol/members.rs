//! Names of list items and map entries in formats that have no native lists or maps.
//!
//! JSON needs none of this. The query protocol writes `Attribute.1.Name=…` for the first pair of
//! the map `Attributes`, and XML replies repeat an element for each item. AWS models call this
//! *flattened*; the names are each model's `locationName`s and follow no rule, so they are rows.
//!
//! Other models wrap the items in the member's own name: `Attributes.entry.1.key=…`, and
//! `<Attributes><entry>…</entry></Attributes>` in XML. There the items' names are always the same.

/// A row: one member that holds a list or a map.
#[derive(Debug)]
pub struct CollectionMember {
    /// The member's name in the model, which is its name in JSON.
    pub name: &'static str,
    /// The name of one item in a form and in XML.
    pub item: &'static str,
    /// The kind of collection.
    pub kind: CollectionKind,
    /// Whether the items are nested inside the member's own name.
    pub wrapped: bool,
}

/// The kind of collection that a member holds.
#[derive(Debug)]
pub enum CollectionKind {
    /// Items.
    List,
    /// Pairs.
    Map {
        /// The name of an item's key.
        key: &'static str,
        /// The name of an item's value.
        value: &'static str,
    },
}

impl CollectionMember {
    /// A list.
    pub const fn list(name: &'static str, item: &'static str) -> CollectionMember {
        CollectionMember { name, item, kind: CollectionKind::List, wrapped: false }
    }

    /// A map.
    pub const fn map(
        name: &'static str,
        item: &'static str,
        key: &'static str,
        value: &'static str,
    ) -> CollectionMember {
        CollectionMember { name, item, kind: CollectionKind::Map { key, value }, wrapped: false }
    }

    /// A list that wraps its items.
    pub const fn wrapped_list(name: &'static str) -> CollectionMember {
        CollectionMember { wrapped: true, ..CollectionMember::list(name, "member") }
    }

    /// A map that wraps its pairs.
    pub const fn wrapped_map(
        name: &'static str,
        key: &'static str,
        value: &'static str,
    ) -> CollectionMember {
        CollectionMember { wrapped: true, ..CollectionMember::map(name, "entry", key, value) }
    }

    /// The prefix of the member's keys in a form.
    pub(super) fn form_name(&self) -> &'static str {
        if self.wrapped { self.name } else { self.item }
    }
}

/// The rows that apply to one operation. Its own rows take precedence over its service's.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CollectionMembers {
    /// Rows of the operation.
    pub operation: &'static [CollectionMember],
    /// Rows of the whole service.
    pub service: &'static [CollectionMember],
}

impl CollectionMembers {
    /// The row of the member `name`.
    pub(crate) fn get(&self, name: &str) -> Option<&'static CollectionMember> {
        self.operation.iter().chain(self.service).find(|member| member.name == name)
    }

    /// The row of the member `name` in a response. An operation has two rows of one name if its
    /// request and its response differ: the request's comes first.
    pub(super) fn in_response(&self, name: &str) -> Option<&'static CollectionMember> {
        let mut rows = self.operation.iter().rev().chain(self.service);
        rows.find(|member| member.name == name)
    }
}
