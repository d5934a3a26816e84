//! Which resources a backup has, and in which order their groups are copied.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::ensure;
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType as Type};
use raft::machine::catalog::Catalog;

/// The rank of a queue that gets no dead letters from another.
const QUEUE_RANK: usize = 5;
/// Longer chains of dead-letter queues, and cycles, are left to the check in `rounds.rs`.
const CHAIN_MAX: usize = 8;

/// The resources that `only` names and those that they need, or all. Sources have lower ranks than
/// their targets.
pub(super) fn select<'a>(
    catalog: &'a Catalog,
    only: &[String],
) -> anyhow::Result<Vec<(usize, &'a ResourceRecord)>> {
    let first = ResourceKey::default();
    let keys = || catalog.resources_from(&first).filter_map(|record| record.key.as_ref());
    let mut chosen = BTreeSet::from_iter(keys().filter(|key| only.is_empty() || is_shared(key)));
    for name in only {
        let named = Vec::from_iter(keys().filter(|key| has_name(key, name)));
        ensure!(!named.is_empty(), "--only {name}: no resource has this name");
        chosen.extend(named);
    }
    let mut depths = BTreeMap::new();
    for round in 0.. {
        let count = chosen.len();
        for key in keys().take_while(|key| key.resource_type() == Type::Queue) {
            let mut source = key.clone();
            for name in catalog.dead_letter_sources(key, None) {
                name.clone_into(&mut source.name);
                if chosen.contains(&source) {
                    let depth = |key: &ResourceKey| depths.get(key).copied().unwrap_or(0);
                    let depth = CHAIN_MAX.min(depth(&source) + 1).max(depth(key));
                    depths.insert(key.clone(), depth);
                    chosen.insert(key);
                }
            }
        }
        if round >= CHAIN_MAX && chosen.len() == count {
            break;
        }
    }
    let ranked = |key: &ResourceKey| {
        Some((rank(key) + depths.get(key).unwrap_or(&0), catalog.resource(key)?))
    };
    Ok(chosen.into_iter().filter_map(ranked).collect())
}

/// Whether every backup has it: accounts, users, roles, policies and keys.
fn is_shared(key: &ResourceKey) -> bool {
    let own = key.resource_type();
    own == Type::Signer || (Type::StreamAccount..=Type::KeyAlias).contains(&own)
}

fn has_name(key: &ResourceKey, name: &str) -> bool {
    let owner = key.code_owner();
    let key = owner.as_ref().unwrap_or(key);
    key.name == name || format!("{}/{}/{}", key.account, key.region, key.name) == name
}

fn rank(key: &ResourceKey) -> usize {
    match key.resource_type() {
        // They have the positions of consumers. An early position repeats records.
        Type::Table | Type::FunctionCoordinators => 0,
        Type::Topic => 2,
        Type::Deliveries | Type::PushDeliveries | Type::TextDeliveries => 3,
        Type::FunctionEvents | Type::DeliveryStream => 4,
        Type::Queue => QUEUE_RANK,
        _ => 1,
    }
}
