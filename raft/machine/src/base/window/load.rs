//! Gathers a window's rows while a machine is loaded.

use bytes::Bytes;

use super::{Entry, EntryRecord, Limits, Remember, Window};
use crate::machine::base::index::Key;
use crate::machine::base::ring::Ring;
use crate::machine::row::{LoadError, number_in_key};
use crate::types::Millis;

/// Gathers a window's rows while a machine is loaded.
pub(in crate::machine) struct WindowLoader<T> {
    limits: Limits,
    entries: Vec<(u64, Entry<T>)>,
}

impl<T: Remember> WindowLoader<T> {
    pub(in crate::machine) fn new(limits: Limits) -> WindowLoader<T> {
        WindowLoader {
            limits,
            entries: Vec::new(),
        }
    }

    /// Takes one row of the window's table.
    pub(in crate::machine) fn add(&mut self, key: &[u8], value: Bytes) -> Result<(), LoadError> {
        let record = <EntryRecord as prost::Message>::decode(value)
            .map_err(|error| LoadError::undecodable(self.limits.table, error))?;
        let entry = Entry {
            key: Key::try_from(record.key.as_ref())
                .map_err(|_| LoadError::Damaged(format!("a key of {} bytes", record.key.len())))?,
            at: Millis(record.at_ms),
            what: T::from_bytes(&record.what)?,
        };
        self.entries.push((number_in_key(key)?, entry));
        Ok(())
    }

    /// The window; `end` is what [`Window::end`] was.
    pub(in crate::machine) fn finish(self, end: u64) -> Result<Window<T>, LoadError> {
        let ring = Ring::load(self.entries, end)?;
        let mut window = Window {
            ring,
            ..Window::new(self.limits)
        };
        for number in window.ring.numbers() {
            if let Some(entry) = window.ring.get(number) {
                window.bytes += entry.bytes();
                window.numbers.insert(entry.key, number);
            }
        }
        Ok(window)
    }
}
