//! Gathers a window's rows while a machine is loaded.

use bytes::Bytes;
use raft_types::Millis;

use super::{Entry, EntryRecord, Limits, Remember, Window};
use crate::base::index::Key;
use crate::base::ring::Ring;
use crate::base::row::{LoadError, number_in_key};

/// Gathers a window's rows while a machine is loaded.
pub(crate) struct WindowLoader<T> {
    limits: Limits,
    entries: Vec<(u64, Entry<T>)>,
}

impl<T: Remember> WindowLoader<T> {
    pub(crate) fn new(limits: Limits) -> WindowLoader<T> {
        WindowLoader {
            limits,
            entries: Vec::new(),
        }
    }

    /// Takes one row of the window's table.
    pub(crate) fn add(&mut self, key: &[u8], value: Bytes) -> Result<(), LoadError> {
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
    pub(crate) fn finish(self, end: u64) -> Result<Window<T>, LoadError> {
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
