//! Commands to a group of items, made from a recipe.

use bytes::Bytes;
use raft::command::items::{
    AnnounceEvent, EventCause, ItemEvent, ItemWrite, ItemsCommand, ItemsOp, ListItems, PutItem,
    ReadItems, RemoveItem, WriteItems,
};

use crate::recipe::Recipe;

/// One command, encoded; now and then one that no version knows.
pub fn command(recipe: &mut Recipe) -> Bytes {
    if recipe.chance(3) {
        return Bytes::copy_from_slice(recipe.bytes());
    }
    ItemsCommand::encoded(match recipe.below(10) {
        8 => ItemsOp::Announced(recipe.number()),
        9 => ItemsOp::Announce(AnnounceEvent {
            event: ItemEvent::default(),
            cause: Some(EventCause::Outside(name(recipe))),
        }),
        0 => ItemsOp::Remove(RemoveItem { key: name(recipe) }),
        1 => ItemsOp::Read(ReadItems {
            key: name(recipe),
            after: recipe.number(),
            max: recipe.small_number(),
        }),
        2 => ItemsOp::List(ListItems {
            first: name(recipe),
            last: name(recipe),
            max: recipe.small_number(),
        }),
        3 => ItemsOp::Write(WriteItems {
            writes: (0..recipe.below(4)).map(|_| write(recipe)).collect(),
            items_max: recipe.small_number(),
            bytes_max: recipe.number(),
            invocation: name(recipe),
            parameters: recipe.number(),
        }),
        _ => ItemsOp::Put(PutItem {
            key: name(recipe),
            alias: name(recipe),
            value: Bytes::copy_from_slice(recipe.bytes()),
            version: recipe.number(),
        }),
    })
}

fn write(recipe: &mut Recipe) -> ItemWrite {
    ItemWrite {
        key: name(recipe),
        version: recipe.number(),
        stays: recipe.chance(50),
        value: recipe.chance(75).then(|| Bytes::copy_from_slice(recipe.bytes())),
    }
}

/// A key of the right length, as a rule.
fn name(recipe: &mut Recipe) -> Bytes {
    match recipe.byte() {
        250.. => Bytes::copy_from_slice(recipe.bytes()),
        byte => vec![byte % 8; 16].into(),
    }
}
