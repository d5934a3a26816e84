//! List items and map entries, each charged to the budget by the size of its type.

use serde::de::{Error, MapAccess, SeqAccess};

use super::budget;
use super::decoder::{ChildParser, Decoded, ReadValue};
use super::guard::{Seed, ValueRole};
use super::mismatch::{self, DecodeError, ParserError};

/// A `BTreeMap` allocates room for this many entries at once.
const MAP_SLOTS_MIN: usize = 11;
/// A `Vec` allocates room for this many items at once.
const LIST_SLOTS_MIN: usize = 4;
/// Slots charged for each further item or entry: collections grow by doubling.
const SLOTS_EACH: usize = 2;

/// The items of a list.
pub(super) struct Items<'de, A: SeqAccess<'de>, const JSON: bool> {
    access: A,
    /// The position of the list in the path.
    parent: usize,
    count: usize,
    pub(super) error: ParserError<A::Error>,
}

impl<'de, A: SeqAccess<'de>, const JSON: bool> Items<'de, A, JSON> {
    pub(super) fn new(access: A) -> Self {
        Items { access, parent: mismatch::position(), count: 0, error: ParserError(None) }
    }
}

impl<'de, A: SeqAccess<'de>, const JSON: bool> ChildParser<'de> for Items<'de, A, JSON> {
    fn next(&mut self, slot_bytes: usize, read: ReadValue<'_, 'de>) -> Decoded {
        mismatch::enter_item(self.count);
        self.count += 1;
        let item = self.access.next_element_seed(Seed::<JSON>(read, ValueRole::Value));
        let item = self.error.keep(item)?;
        mismatch::truncate_path(self.parent);
        item.map_or(Ok(()), |()| charge(self.count, slot_bytes, LIST_SLOTS_MIN))
    }

    fn value(&mut self, _: usize, _: ReadValue<'_, 'de>) -> Decoded {
        unreachable!("a list is read as a `SeqAccess`, which has no keys")
    }
}

/// The entries of a map, or the members of a structure.
pub(super) struct Entries<'de, A: MapAccess<'de>, const JSON: bool> {
    access: A,
    role: ValueRole,
    /// The position of the map in the path.
    parent: usize,
    count: usize,
    pub(super) error: ParserError<A::Error>,
}

impl<'de, A: MapAccess<'de>, const JSON: bool> Entries<'de, A, JSON> {
    pub(super) fn new(access: A, role: ValueRole) -> Self {
        Entries { access, role, parent: mismatch::position(), count: 0, error: ParserError(None) }
    }

    fn charge(&self, slot_bytes: usize) -> Decoded {
        if self.role == ValueRole::Struct {
            return Ok(());
        }
        charge(self.count, slot_bytes, MAP_SLOTS_MIN)
    }
}

impl<'de, A: MapAccess<'de>, const JSON: bool> ChildParser<'de> for Entries<'de, A, JSON> {
    fn next(&mut self, slot_bytes: usize, read: ReadValue<'_, 'de>) -> Decoded {
        self.count += 1;
        let key = self.access.next_key_seed(Seed::<JSON>(read, ValueRole::Key));
        self.error.keep(key)?.map_or(Ok(()), |()| self.charge(slot_bytes))
    }

    fn value(&mut self, slot_bytes: usize, read: ReadValue<'_, 'de>) -> Decoded {
        self.charge(slot_bytes)?;
        let value = self.access.next_value_seed(Seed::<JSON>(read, ValueRole::Value));
        self.error.keep(value)?;
        mismatch::truncate_path(self.parent);
        Ok(())
    }
}

/// Charges the slots that the child with the number `count` adds, counting from 1.
fn charge(count: usize, slot_bytes: usize, slots_min: usize) -> Decoded {
    let slots = if count == 1 { slots_min } else { SLOTS_EACH };
    if !budget::charge(slots * slot_bytes) {
        return Err(DecodeError::custom("the document has too many values"));
    }
    Ok(())
}
