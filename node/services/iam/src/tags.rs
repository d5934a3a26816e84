//! Tags of users, roles, policies, instance profiles and providers.

use std::collections::BTreeSet;

use api_iam::Tag;
use api_iam::errors::{invalid_input, limit_exceeded};
use node_identity::change::IdentityChange;
use node_identity::entity::{EntityKind, IamEntity};

use crate::Result;

const TAGS_MAX: usize = 50;

pub(crate) fn tag(
    change: &IdentityChange<'_>,
    kind: EntityKind,
    reference: &str,
    tags: &[Tag],
) -> Result {
    change.update(kind, reference, |entity| add(entity, Some(tags)))
}

pub(crate) fn untag(
    change: &IdentityChange<'_>,
    kind: EntityKind,
    reference: &str,
    keys: &[String],
) -> Result {
    change.update(kind, reference, |entity| {
        keys.iter().for_each(|key| remove(entity, key));
        Ok(())
    })
}

pub(crate) fn add(entity: &mut IamEntity<'_>, tags: Option<&[Tag]>) -> Result {
    let (mut seen, ignores_case) = (BTreeSet::new(), ignores_case(entity));
    for Tag { key, value } in tags.unwrap_or_default() {
        if key.to_lowercase().starts_with("aws:") {
            return Err(invalid_input("Tag keys beginning with aws: are reserved for system use."));
        }
        if !ignores_case && !seen.insert(key.clone()) {
            return Err(invalid_input("Duplicate tag keys found."));
        }
        if ignores_case && !seen.insert(key.to_lowercase()) {
            return Err(invalid_input(
                "Duplicate tag keys found. Please note that Tag keys are case insensitive.",
            ));
        }
        remove(entity, key);
        entity.0.to_mut().tags.insert(key.clone(), value.clone());
    }
    if entity.tags().len() <= TAGS_MAX {
        Ok(())
    } else {
        Err(limit_exceeded("The number of tags has reached the maximum limit."))
    }
}

/// The entity's spelling of a tag key, if it has the tag.
pub(crate) fn stored_key(entity: &IamEntity<'_>, key: &str) -> Option<String> {
    let (ignores_case, lower) = (ignores_case(entity), key.to_lowercase());
    let is_same =
        |stored: &&String| *stored == key || ignores_case && stored.to_lowercase() == lower;
    entity.tags().keys().find(is_same).cloned()
}

fn ignores_case(entity: &IamEntity<'_>) -> bool {
    entity.is(EntityKind::User) || entity.is(EntityKind::Role)
}

fn remove(entity: &mut IamEntity<'_>, key: &str) {
    if let Some(stored) = stored_key(entity, key) {
        entity.0.to_mut().tags.remove(&stored);
    }
}
