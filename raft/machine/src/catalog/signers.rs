//! Keys with which nodes sign: a record in the catalog, which every node has, and nothing more.

use super::resources::Rules;

/// The rules for signers.
#[derive(Default)]
pub(super) struct Signers;

impl Rules for Signers {
    fn has_groups(&self) -> bool {
        false
    }
}
