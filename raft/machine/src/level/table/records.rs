//! What entries, states and their rows are made of.

use super::{Level, Tags, tags};

pub(super) const RECORDS: &[Tags] = &[
    tags(
        "machine::kind::MachineKind",
        &[1..=2, 100..=100],
        &[(3, Level::FIVE), (4, Level::SIX), (5, Level::SEVEN)],
    ),
    tags(
        "machine::tables",
        &[1..=2, 16..=21, 23..=23, 32..=37, 127..=127],
        &[
            (22, Level::ONE),
            (48, Level::FIVE),
            (49, Level::FIVE),
            (56, Level::SIX),
            (64, Level::SEVEN),
            (65, Level::SEVEN),
        ],
    ),
    tags("group::entry::EntryRecord", &[1..=3], &[(7, Level::ONE)]),
    tags("group::entry::PayloadRecord", &[4..=6], &[]),
    tags("group::entry::MembershipRecord", &[1..=2], &[]),
    tags("group::entry::VotersRecord", &[1..=1], &[]),
    tags("group::entry::LogIdRecord", &[1..=3], &[(4, Level::FOUR)]),
    // Only part of a field of level 4.
    tags(
        "machine::parked::ParkedMessages",
        &[1..=5],
        &[(6, Level::EIGHT), (7, Level::EIGHT), (8, Level::EIGHT)],
    ),
    tags("group::entry::VoteRecord", &[1..=3], &[]),
    tags("group::wire::StateHeader", &[1..=5], &[(6, Level::ONE)]),
    tags("group::wire::Config", &[1..=1], &[]),
    tags("machine::catalog::remembered::RememberedRecord", &[1..=2], &[]),
    tags(
        "machine::catalog::rows::MetaRecord",
        &[1..=5],
        &[(40, Level::ONE), (50, Level::ONE)],
    ),
    tags(
        "machine::catalog::cluster::closings::Closing",
        &[],
        &[(1, Level::ONE), (2, Level::ONE), (3, Level::ONE), (4, Level::ONE)],
    ),
    tags("machine::catalog::rows::DeletedRecord", &[1..=2], &[]),
    tags("machine::queue::attempts::AttemptRecord", &[1..=1], &[]),
    tags("machine::queue::outbox::OutboxRecord", &[1..=4], &[]),
    tags("machine::base::inbox::InboxRecord", &[1..=1], &[(2, Level::SIX)]),
    tags("machine::queue::moves::MovesRecord", &[1..=5], &[]),
    tags(
        "machine::queue::record::MessageRecord",
        &[1..=13],
        &[(14, Level::TWO), (15, Level::SEVEN)],
    ),
    tags("machine::queue::remembered::RememberedRecord", &[1..=5], &[]),
    tags(
        "machine::queue::rows::MetaRecord",
        &[1..=14],
        &[
            (40, Level::ONE),
            (41, Level::ONE),
            (42, Level::ONE),
            (43, Level::TWO),
        ],
    ),
    tags(
        "machine::queue::redelay::Redelay",
        &[],
        &[
            (1, Level::ONE),
            (2, Level::ONE),
            (3, Level::ONE),
            (4, Level::ONE),
            (5, Level::ONE),
            (6, Level::ONE),
        ],
    ),
    tags("machine::base::window::EntryRecord", &[1..=3], &[]),
    tags("machine::counter::StateRecord", &[1..=4], &[]),
];
