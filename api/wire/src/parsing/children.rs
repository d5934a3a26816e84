//! List items and map entries, each charged to the budget by the size of its type.

use serde::de::{DeserializeSeed, Error, MapAccess, SeqAccess};

use super::budget;
use super::guard::{Guard, ValueRole};
use super::mismatch::{self, RewordedError};

/// A `BTreeMap` allocates room for this many entries at once.
const MAP_SLOTS_MIN: usize = 11;
/// A `Vec` allocates room for this many items at once.
const LIST_SLOTS_MIN: usize = 4;
/// Slots charged for each further item or entry: collections grow by doubling.
const SLOTS_EACH: usize = 2;

/// The items of a list or the entries of a map. It gives no size hint: CBOR announces lengths that
/// the input need not have.
pub(super) struct GuardedChildren<A, const JSON: bool> {
    access: A,
    role: ValueRole,
    /// The position of the parent in the path.
    parent: usize,
    count: usize,
}

impl<A, const JSON: bool> GuardedChildren<A, JSON> {
    pub(super) fn new(access: A, role: ValueRole) -> Self {
        GuardedChildren { access, role, parent: mismatch::position(), count: 0 }
    }

    /// Charges the slots that the current child adds.
    fn charge<E: Error>(&self, slot_bytes: usize, slots_min: usize) -> Result<(), E> {
        match (self.role, self.count) {
            (ValueRole::Struct, _) => Ok(()),
            (_, 1) => charge(slots_min * slot_bytes),
            _ => charge(SLOTS_EACH * slot_bytes),
        }
    }
}

impl<'de, A: SeqAccess<'de>, const JSON: bool> SeqAccess<'de> for GuardedChildren<A, JSON> {
    type Error = RewordedError<A::Error>;

    fn next_element_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, Self::Error> {
        mismatch::enter_item(self.count);
        self.count += 1;
        let item = self.access.next_element_seed(Guard::<S, JSON>(seed, ValueRole::Value));
        let item = item.map_err(RewordedError)?;
        mismatch::truncate_path(self.parent);
        if item.is_some() {
            self.charge::<Self::Error>(size_of::<S::Value>(), LIST_SLOTS_MIN)?;
        }
        Ok(item)
    }
}

impl<'de, A: MapAccess<'de>, const JSON: bool> MapAccess<'de> for GuardedChildren<A, JSON> {
    type Error = RewordedError<A::Error>;

    fn next_key_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, Self::Error> {
        self.count += 1;
        let key = self.access.next_key_seed(Guard::<S, JSON>(seed, ValueRole::Key));
        let key = key.map_err(RewordedError)?;
        if key.is_some() {
            self.charge::<Self::Error>(size_of::<S::Value>(), MAP_SLOTS_MIN)?;
        }
        Ok(key)
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<S::Value, Self::Error> {
        self.charge::<Self::Error>(size_of::<S::Value>(), MAP_SLOTS_MIN)?;
        let value = self.access.next_value_seed(Guard::<S, JSON>(seed, ValueRole::Value));
        let value = value.map_err(RewordedError)?;
        mismatch::truncate_path(self.parent);
        Ok(value)
    }
}

fn charge<E: Error>(bytes: usize) -> Result<(), E> {
    if budget::charge(bytes) { Ok(()) } else { Err(E::custom("the document has too many values")) }
}
