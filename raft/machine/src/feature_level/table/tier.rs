//! The tags of tiering. Only an operation and a table of level 17 contain them.

use super::{Tags, tags};

pub(super) const TIER: &[Tags] = &[
    tags("command::tier::TierCommand", &[41..=41], &[]),
    tags("command::tier::Tier", &[1..=2], &[]),
    tags("command::tier::Object", &[1..=7], &[]),
    tags("command::tier::Extent", &[1..=4], &[]),
    tags("machine::base::tier::Index", &[1..=1], &[]),
    tags("machine::base::tier::Entry", &[1..=3], &[]),
    tags("machine::base::tier::objects::Head", &[1..=4], &[]),
    tags("machine::base::tier::objects::Page", &[1..=1], &[]),
];
