//! The tags of entries, states and rows.

use super::{Tags, tags};
use crate::feature_level::Level;

pub(super) const RECORDS: &[Tags] = &[
    tags(
        "machine::kind::MachineKind",
        &[1..=5, 100..=100],
        &[(6, Level::ELEVEN), (7, Level::TWELVE), (8, Level::SIXTEEN)],
    ),
    tags(
        "machine::tables",
        &[1..=2, 16..=23, 32..=37, 48..=49, 56..=56, 64..=65, 72..=74, 80..=82, 127..=127],
        &[(24, Level::SEVENTEEN), (66, Level::FIFTEEN), (67, Level::SEVENTEEN)],
    ),
    tags("group::entry::EntryRecord", &[1..=3, 7..=7], &[]),
    tags("group::entry::PayloadRecord", &[4..=6], &[]),
    tags("group::entry::MembershipRecord", &[1..=2], &[]),
    tags("group::entry::VotersRecord", &[1..=1], &[]),
    tags("group::entry::LogIdRecord", &[1..=4], &[(5, Level::FOURTEEN)]),
    tags("machine::queue::peek::GroupLock", &[1..=7], &[]),
    tags("machine::parked::ParkedMessages", &[1..=8], &[(9, Level::SEVENTEEN)]),
    tags("group::entry::VoteRecord", &[1..=3], &[]),
    tags("group::wire::StateHeader", &[1..=6], &[]),
    tags("group::wire::Config", &[1..=1], &[]),
    tags("machine::catalog::cached_reply::CachedReplyRecord", &[1..=2], &[]),
    tags(
        "machine::catalog::rows::MetaRecord",
        &[1..=5, 40..=40, 50..=50],
        &[(60, Level::SEVENTEEN)],
    ),
    tags("machine::catalog::restore::RestoreRecord", &[1..=2], &[]),
    tags("machine::catalog::cluster::closings::Closing", &[1..=4], &[]),
    tags("machine::catalog::rows::DeletedRecord", &[1..=2], &[]),
    tags("machine::queue::attempts::AttemptRecord", &[1..=1], &[]),
    tags("machine::queue::outbox::OutboxRecord", &[1..=4], &[(5, Level::FOURTEEN)]),
    tags("machine::queue::outbox::Redriven", &[], &[(1, Level::FOURTEEN), (2, Level::FOURTEEN)]),
    tags("machine::base::inbox::InboxRecord", &[1..=2], &[]),
    tags("machine::queue::moves::MovesRecord", &[1..=5], &[]),
    tags("machine::base::message_row::MessageRecord", &[1..=15], &[(16, Level::SIXTEEN)]),
    tags("machine::queue::cached_reply::CachedReplyRecord", &[1..=5], &[(6, Level::FOURTEEN)]),
    tags("machine::queue::rows::MetaRecord", &[1..=14, 40..=43], &[]),
    tags("machine::queue::redelay::Redelay", &[1..=6], &[]),
    tags("machine::base::window::EntryRecord", &[1..=3], &[]),
    // Local to a node. Versions before level 17 ignore the field that has them.
    tags("machine::base::summary::ChunkSummary", &[1..=8], &[]),
    tags("machine::base::summary::Column", &[1..=4], &[]),
];
