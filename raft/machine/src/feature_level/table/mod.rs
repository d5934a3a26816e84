//! Which operation, field, kind of row and message of peers needs which level.
//!
//! Every tag of what is kept in logs and states, or sent between nodes, has a place here.
//! `raft/tests/levels.rs` reads the sources and fails for one that has none. To add
//! one:
//!
//! 1. Give it its line: `(tag, level)`, with the level of the release that brings it.
//! 2. An operation needs no more: below its level a machine does not understand it, and a leader
//!    does not propose it.
//! 3. A field of an operation that was there before is ignored by the machine below its level
//!    (`self.level`), and a row's field keeps its default. An older replica drops such fields.
//! 4. A call between peers is not made to a node that does not know it (`peers/link`).
//!
//! Tags are never reused, and neither are the levels 1 to 7.

use std::ops::RangeInclusive;

use super::Level;
use crate::MachineKind;

mod events;
mod items;
mod peers;
mod records;
mod series;
mod shards;
mod tier;
mod topics;
mod video;

use events::{EVENTS, EVENTS_OPS};
use items::{ITEMS, ITEMS_OPS};
pub use peers::FRAMES;
use peers::PEERS;
use records::RECORDS;
use series::{SERIES, SERIES_OPS};
use shards::{SHARD_OPS, SHARDS};
use topics::{TOPIC_OPS, TOPICS};
use video::{VIDEO, VIDEO_OPS};

/// `QueueOp::SetLevel`, whose level is the one that it sets.
pub(crate) const SET_LEVEL: u32 = 40;
/// `CatalogOp::RaiseLevel`, likewise.
pub(crate) const RAISE_LEVEL: u32 = 19;
/// `CatalogOp::OfType`, whose level is that of the resource's type.
pub(crate) const OF_TYPE: u32 = 30;

/// The tags of one message, oneof or enumeration, or the numbers of tables.
#[derive(Debug)]
pub struct Tags {
    /// Its path in this crate's sources; `peer.proto::` and a name for a message of peers.
    pub name: &'static str,
    /// Tags that need no level: the oldest level has them, or an older node can ignore them.
    pub base: &'static [RangeInclusive<u32>],
    /// Later ones, with the level that each needs.
    pub newer: &'static [(u32, Level)],
}

impl Tags {
    /// The level that a tag needs. None if this binary does not know it.
    pub fn level_of(&self, tag: u32) -> Option<Level> {
        if self.base.iter().any(|range| range.contains(&tag)) {
            return Some(Level::ZERO);
        }
        let newer = self.newer.iter().find(|(newer, _)| *newer == tag);
        newer.map(|(_, level)| *level)
    }
}

const fn tags(
    name: &'static str,
    base: &'static [RangeInclusive<u32>],
    newer: &'static [(u32, Level)],
) -> Tags {
    Tags { name, base, newer }
}

/// The operations of a queue's partition.
pub(crate) const QUEUE_OPS: Tags = tags(
    "command::queue::QueueOp",
    &[2..=11, SET_LEVEL..=SET_LEVEL, 50..=50],
    &[(15, Level::NINE), (16, Level::TEN), (17, Level::FOURTEEN), (18, Level::FOURTEEN)],
);

/// The operations of a kind of machine.
pub const fn ops(kind: MachineKind) -> &'static Tags {
    match kind {
        MachineKind::Catalog => &CATALOG_OPS,
        MachineKind::Queue => &QUEUE_OPS,
        MachineKind::Topic => &TOPIC_OPS,
        MachineKind::Items => &ITEMS_OPS,
        MachineKind::Shard => &SHARD_OPS,
        MachineKind::Events => &EVENTS_OPS,
        MachineKind::Series => &SERIES_OPS,
        MachineKind::Video => &VIDEO_OPS,
    }
}

/// The types of resources. Only queues may be created before the level is set. The greatest number
/// exists in tests only.
pub(crate) const RESOURCE_TYPES: Tags = tags(
    "command::catalog::ResourceType",
    &[0..=0],
    &[
        (1, Level::EIGHT),
        (2, Level::EIGHT),
        (3, Level::EIGHT),
        (4, Level::EIGHT),
        (5, Level::EIGHT),
        (6, Level::EIGHT),
        (7, Level::EIGHT),
        (8, Level::EIGHT),
        (9, Level::EIGHT),
        (10, Level::EIGHT),
        (11, Level::TEN),
        (12, Level::TEN),
        (13, Level::TEN),
        (14, Level::TEN),
        (15, Level::TEN),
        (16, Level::TEN),
        (17, Level::TEN),
        (18, Level::TEN),
        (19, Level::TEN),
        (20, Level::TEN),
        (21, Level::TEN),
        (22, Level::ELEVEN),
        (23, Level::ELEVEN),
        (24, Level::ELEVEN),
        (25, Level::ELEVEN),
        (27, Level::ELEVEN),
        (28, Level::TWELVE),
        (29, Level::TWELVE),
        (30, Level::THIRTEEN),
        (31, Level::THIRTEEN),
        (32, Level::THIRTEEN),
        (33, Level::THIRTEEN),
        (34, Level::THIRTEEN),
        (35, Level::THIRTEEN),
        (36, Level::FIFTEEN),
        (37, Level::FIFTEEN),
        (38, Level::SIXTEEN),
    ],
);

/// The operations of the catalog.
pub(crate) const CATALOG_OPS: Tags = tags(
    "command::catalog::CatalogOp",
    &[2..=20, 23..=24, OF_TYPE..=31],
    &[(32, Level::TEN), (33, Level::SEVENTEEN), (40, Level::SEVENTEEN)],
);

/// The tags of commands and replies.
const COMMANDS: &[Tags] = &[
    tags("command::catalog::CatalogCommand", &[1..=1], &[]),
    tags("command::catalog::NodeRecord", &[1..=7], &[]),
    tags("command::catalog::ResourceKey", &[1..=4], &[]),
    tags("command::catalog::OfType", &[1..=2], &[]),
    tags("command::catalog::CreateResource", &[1..=8], &[(9, Level::NINE), (10, Level::FOURTEEN)]),
    tags("command::catalog::SetAttributes", &[1..=3], &[]),
    tags("command::catalog::TagResource", &[1..=3], &[]),
    tags("command::catalog::UntagResource", &[1..=2], &[]),
    tags("command::catalog::AddPermission", &[1..=6], &[]),
    tags("command::catalog::RemovePermission", &[1..=2], &[]),
    tags("command::catalog::AddPartitions", &[1..=5], &[]),
    tags("command::catalog::Growth", &[1..=2], &[]),
    tags("command::catalog::ResourceRecord", &[1..=9], &[(15, Level::NINE)]),
    tags("command::catalog::GroupRecord", &[1..=8, 11..=13], &[]),
    tags("command::catalog::CatalogAnswer", &[1..=5], &[]),
    tags("command::catalog::CatalogRejection", &[1..=2], &[(3, Level::NINE)]),
    // Only parts of fields of level 9.
    tags(
        "command::catalog::Quota",
        &[0..=7],
        &[
            (8, Level::TEN),
            (9, Level::TEN),
            (10, Level::ELEVEN),
            (11, Level::ELEVEN),
            (12, Level::ELEVEN),
            (13, Level::THIRTEEN),
            (14, Level::THIRTEEN),
            (15, Level::THIRTEEN),
            (16, Level::THIRTEEN),
            (17, Level::FIFTEEN),
            (18, Level::SIXTEEN),
        ],
    ),
    tags("command::catalog::QuotaExceeded", &[1..=4], &[]),
    // Only parts of an operation of level 10.
    tags("command::catalog::Transaction", &[1..=5], &[]),
    tags("command::catalog::RecordRead", &[1..=2], &[]),
    tags("command::catalog::RangeRead", &[1..=3], &[]),
    // Only parts of an operation of level 17.
    tags("command::catalog::Restore", &[1..=7], &[]),
    tags("command::catalog::RestoreStage", &[0..=3], &[]),
    tags("command::cluster::DrainNode", &[1..=2], &[]),
    tags("command::cluster::RemoveNode", &[1..=1], &[]),
    tags("command::cluster::AdmitNode", &[1..=2], &[]),
    tags("command::cluster::MoveGroup", &[1..=3], &[]),
    tags("command::cluster::SettleGroup", &[1..=2], &[]),
    tags("command::cluster::NodeStanding", &[1..=3], &[]),
    tags("command::cluster::RaiseLevel", &[1..=1], &[]),
    tags("command::cluster::RecoverGroup", &[1..=5], &[]),
    tags("command::cluster::CloseReplicas", &[1..=2], &[]),
    tags("command::cluster::EnterEpoch", &[1..=1], &[]),
    tags("command::Batch", &[1..=3, 6..=6], &[]),
    tags("command::move_tasks::StartMoveTask", &[1..=5], &[]),
    tags("command::move_tasks::CancelMoveTask", &[1..=2], &[]),
    tags("command::move_tasks::ReportMoveTask", &[1..=3], &[]),
    tags("command::move_tasks::MoveTask", &[1..=9], &[]),
    tags("command::move_tasks::MovePart", &[1..=4], &[]),
    tags("command::queue::QueueCommand", &[1..=1], &[]),
    tags("command::queue::Send", &[1..=1], &[]),
    tags("command::queue::SendEntry", &[1..=5], &[]),
    tags("command::queue::Attributes", &[1..=5], &[(6, Level::FOURTEEN)]),
    tags("command::queue::MessageAttribute", &[1..=3], &[]),
    tags("command::queue::Receive", &[1..=8], &[]),
    tags("command::queue::Receipt", &[1..=2], &[]),
    tags("command::queue::Delete", &[1..=1], &[]),
    tags("command::queue::ChangeVisibility", &[1..=1], &[]),
    tags("command::queue::VisibilityEntry", &[1..=2], &[]),
    tags("command::queue::UndoReceive", &[], &[(1, Level::TEN), (2, Level::TEN)]),
    tags("command::queue::Purge", &[1..=1], &[]),
    tags("command::queue::Configure", &[1..=6], &[]),
    tags("command::queue::Accept", &[1..=3], &[]),
    tags("command::queue::Incoming", &[1..=11], &[]),
    tags("command::queue::Move", &[1..=3], &[]),
    tags("command::queue::Moved", &[1..=2], &[]),
    tags("command::queue::Acknowledge", &[1..=3], &[]),
    tags("command::set_level::SetLevel", &[1..=1], &[]),
    tags("command::set_level::SetLevelCommand", &[SET_LEVEL..=SET_LEVEL], &[]),
    tags("command::queue::Claim", &[], &[(1, Level::NINE)]),
    tags(
        "command::queue::ClaimEntry",
        &[],
        &[(1, Level::NINE), (2, Level::NINE), (3, Level::NINE)],
    ),
    tags("command::queue::Claimed", &[], &[(1, Level::NINE)]),
    tags("command::queue::Holder", &[], &[(1, Level::NINE), (2, Level::NINE), (3, Level::NINE)]),
    tags(
        "command::queue::QueueAnswer",
        &[1..=4],
        &[(5, Level::NINE), (6, Level::FOURTEEN), (7, Level::FOURTEEN)],
    ),
    tags("command::queue::Sent", &[1..=1], &[]),
    tags("command::queue::SentEntry", &[1..=2], &[(3, Level::TWELVE)]),
    tags("command::queue::Received", &[1..=1], &[]),
    tags("command::queue::Delivered", &[1..=9], &[]),
    tags("command::queue::Outcomes", &[1..=1], &[]),
    tags(
        "command::catalog::RejectionReason",
        &[0..=31, 40..=41],
        &[(50, Level::NINE), (51, Level::NINE)],
    ),
    tags("command::queue::Outcome", &[0..=10], &[]),
    tags("command::move_tasks::MoveStatus", &[0..=5], &[]),
    // Only parts of operations and fields of level 14.
    tags("command::queue::Origin", &[1..=4], &[]),
    tags("command::queue::Describe", &[1..=1], &[]),
    tags("command::queue::Described", &[1..=1], &[]),
    tags("command::queue::Description", &[1..=4], &[]),
    tags("command::queue::Select", &[1..=3], &[]),
    tags("command::queue::Action", &[0..=2], &[]),
    tags("command::queue::SelectEntry", &[1..=3], &[]),
    tags("command::queue::Edit", &[1..=2], &[]),
    tags("command::queue::Selected", &[1..=1], &[]),
    tags("command::queue::SelectedEntry", &[1..=3], &[]),
    tags("command::queue::SelectOutcome", &[0..=7], &[]),
];

/// Everything that has a level.
pub fn all() -> impl Iterator<Item = &'static Tags> {
    [&QUEUE_OPS, &TOPIC_OPS, &ITEMS_OPS, &SHARD_OPS, &CATALOG_OPS, &RESOURCE_TYPES, &FRAMES]
        .into_iter()
        .chain(COMMANDS)
        .chain(TOPICS)
        .chain(ITEMS)
        .chain(EVENTS)
        .chain(SERIES)
        .chain(SHARDS)
        .chain(VIDEO)
        .chain(tier::TIER)
        .chain(RECORDS)
        .chain(PEERS)
}
