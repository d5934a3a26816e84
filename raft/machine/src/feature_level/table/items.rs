//! The tags of item stores.

use super::{SET_LEVEL, Tags, tags};
use crate::feature_level::Level;

/// The operations on items.
pub(super) const ITEMS_OPS: Tags =
    tags("command::items::ItemsOp", &[2..=6, SET_LEVEL..=SET_LEVEL], &[]);

/// The messages and rows of items and tables.
pub(super) const ITEMS: &[Tags] = &[
    tags("command::items::Item", &[1..=5], &[]),
    tags("command::items::PutItem", &[1..=4], &[]),
    tags("command::items::RemoveItem", &[1..=1], &[]),
    tags("command::items::ReadItems", &[1..=3], &[]),
    tags("command::items::ItemsAnswer", &[1..=5], &[(6, Level::NINE)]),
    tags("command::items::Conflict", &[1..=1], &[]),
    tags("command::items::Found", &[1..=4], &[]),
    tags("command::items::WriteItems", &[1..=4], &[(5, Level::NINE)]),
    tags("command::items::ItemWrite", &[1..=4], &[]),
    tags("command::items::ListItems", &[1..=3], &[]),
    tags("command::items::TableItem", &[1..=5], &[]),
    tags("command::items::PendingWrite", &[1..=5], &[]),
    tags("command::items::Decision", &[1..=2], &[]),
    tags("command::items::Device", &[1..=4], &[]),
    tags("command::items::TextItemKind", &[1..=2], &[]),
    tags("command::items::Phone", &[1..=6], &[]),
    tags("command::items::Spend", &[1..=2], &[]),
    tags("machine::items::rows::MetaRecord", &[1..=6], &[]),
];
