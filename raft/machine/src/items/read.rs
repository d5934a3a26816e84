//! Reads of items. They change nothing, so that a leader may answer them without its log.

use bytes::Bytes;
use prost::Message as _;

use super::{Items, key, optional_key, reply};
use crate::Reply;
use crate::command::items::{
    Found, Item, ItemsAnswer, ItemsCommand, ItemsOp, ListItems, ReadItems,
};

/// Items that are read at a time.
const READ_MAX: u32 = 1_000;
/// Values that are listed at a time have about so many bytes. One item is listed in any case.
const LIST_BYTES: usize = 1 << 20;

impl Items {
    /// What the machine replies to a command, if that only reads.
    pub fn look(&self, command: &Bytes) -> Option<Reply> {
        let command = ItemsCommand::decode(command.clone()).ok()?;
        self.found(&command.op?).map(reply)
    }

    /// Nothing if the operation does not read, or a key is none.
    pub(super) fn found(&self, op: &ItemsOp) -> Option<ItemsAnswer> {
        let found = match op {
            ItemsOp::Read(read) => Found {
                items: self.read(read)?,
                ..Found::default()
            },
            ItemsOp::List(list) => self.list(list)?,
            _ => return None,
        };
        Some(ItemsAnswer::Found(found))
    }

    fn read(&self, read: &ReadItems) -> Option<Vec<Item>> {
        if let Some(key) = optional_key(&read.key)? {
            return Some(self.get(&key).cloned().into_iter().collect());
        }
        let behind = self.by_number.range(read.after.saturating_add(1)..);
        let behind = behind.take(read.max.min(READ_MAX) as usize);
        Some(behind.map(|(_, item)| item.clone()).collect())
    }

    /// Looks at all items: only bounded groups are listed so.
    fn list(&self, list: &ListItems) -> Option<Found> {
        let (first, last) = (key(&list.first)?, key(&list.last)?);
        let asked = self.by_number.values();
        let asked = asked.filter(|item| item.key[..] >= first[..] && item.key[..] <= last[..]);
        let mut asked: Vec<&Item> = asked.collect();
        asked.sort_unstable_by(|left, right| left.key.cmp(&right.key));
        let mut bytes = 0;
        let fitting = asked.iter().take(list.max.min(READ_MAX) as usize);
        let fitting = fitting.take_while(|item| {
            let fits = bytes < LIST_BYTES;
            bytes += item.value.len();
            fits
        });
        let items: Vec<Item> = fitting.map(|item| (*item).clone()).collect();
        Some(Found {
            more: items.len() < asked.len(),
            items,
            count: self.by_number.len() as u64,
            bytes: self.value_bytes,
        })
    }
}
