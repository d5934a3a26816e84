//! The catalog's rule for Lambda's event source mappings, which connect a source to a function.
//!
//! Each pair of source and function may have only one mapping. The catalog checks that while it
//! applies the command, so two concurrent calls cannot both succeed.

use super::rules::{ResourceAttributes, ResourceRecords, ResourceRules};
use crate::catalog::rejection;
use crate::command::catalog::{CatalogRejection, RejectionReason, ResourceKey};

/// The attribute that names the source and the function.
const PAIR: &str = "Pair";

#[derive(Default)]
pub(super) struct MappingRules;

impl ResourceRules for MappingRules {
    /// The rejection names the other mapping. The account's quota bounds the scan.
    fn check(
        &self,
        records: &ResourceRecords,
        key: &ResourceKey,
        attributes: &ResourceAttributes,
    ) -> Result<(), CatalogRejection> {
        let Some(pair) = attributes.get(PAIR) else {
            return Ok(());
        };
        let named = |name| ResourceKey { name, ..key.clone() };
        for (other, record) in records.range(named(String::new())..named(char::MAX.into())) {
            if record.attributes.get(PAIR) == Some(pair) && other != key {
                return Err(rejection(RejectionReason::ResourceDiffers, &other.name));
            }
        }
        Ok(())
    }

    fn has_groups(&self) -> bool {
        false
    }
}
