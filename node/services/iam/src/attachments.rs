//! The policies of a user, a group or a role: inline ones, attached ones and the boundary.

use api_iam::AttachedPolicy;
use api_iam::documents::{compact, url_encoded};
use api_iam::errors::{IamQuota, limit_exceeded, no_such_entity, not_attachable, not_found};
use api_iam::managed::standard_arn;
use api_policy_engine::PolicyKind;
use node_identity::change::IdentityChange;
use node_identity::directory::AccountDirectory;
use node_identity::entity::{ATTACHED, BOUNDARY, EntityKind, INLINE, IamEntity};

use crate::{Result, policies};

/// The quota of attached policies, and the size of all inline policies together.
fn limits(kind: EntityKind) -> (IamQuota, usize) {
    match kind {
        EntityKind::User => (IamQuota("PoliciesPerUser", 10), 2_048),
        EntityKind::Group => (IamQuota("PoliciesPerGroup", 10), 5_120),
        _ => (IamQuota("PoliciesPerRole", 10), 10_240),
    }
}

pub(crate) fn put_inline(
    change: &IdentityChange<'_>,
    kind: EntityKind,
    name: &str,
    policy: &str,
    document: &str,
) -> Result {
    change.update(kind, name, |entity| {
        let policy = stored_name(entity, kind, policy).unwrap_or_else(|_| policy.to_owned());
        entity.insert(INLINE, &policy, document);
        let (noun, (_, size_max)) = (kind.noun(), limits(kind));
        if entity.entries(INLINE).flat_map(|(_, json)| compact(json)).count() > size_max {
            return Err(limit_exceeded(format!(
                "Maximum policy size of {size_max} bytes exceeded for {noun} {name}"
            )));
        }
        policies::check_grammar(document, PolicyKind::Identity)
    })
}

/// The entity's name, the policy's name, and the document as replies have it.
pub(crate) fn get_inline(
    directory: &AccountDirectory<'_>,
    kind: EntityKind,
    name: &str,
    policy: &str,
) -> Result<[String; 3]> {
    let entity = directory.get(kind, name)?;
    let policy = stored_name(&entity, kind, policy)?;
    let document = url_encoded(entity.entry(INLINE, &policy).unwrap_or_default());
    Ok([entity.name().to_owned(), policy, document])
}

pub(crate) fn delete_inline(
    change: &IdentityChange<'_>,
    kind: EntityKind,
    name: &str,
    policy: &str,
) -> Result {
    change.update(kind, name, |entity| {
        let policy = stored_name(entity, kind, policy)?;
        entity.remove(INLINE, &policy);
        Ok(())
    })
}

/// The name of an inline policy, in the case in which it was created.
fn stored_name(entity: &IamEntity<'_>, kind: EntityKind, policy: &str) -> Result<String> {
    let found = entity.keys(INLINE).find(|name| name.eq_ignore_ascii_case(policy));
    found.map(str::to_owned).ok_or_else(|| not_found(&format!("{} policy", kind.noun()), policy))
}

pub(crate) fn attach(
    change: &IdentityChange<'_>,
    kind: EntityKind,
    name: &str,
    arn: &str,
) -> Result {
    change.update(kind, name, |entity| {
        entity.add(ATTACHED, change.attachable(arn)?.arn(), limits(kind).0)
    })
}

pub(crate) fn detach(
    change: &IdentityChange<'_>,
    kind: EntityKind,
    name: &str,
    arn: &str,
) -> Result {
    change.update(kind, name, |entity| {
        let same = entity.keys(ATTACHED).filter(|own| standard_arn(own) == standard_arn(arn));
        let spellings = Vec::from_iter(same.map(str::to_owned));
        if spellings.is_empty() {
            return Err(no_such_entity(format!("Policy {arn} was not found.")));
        }
        for spelling in &spellings {
            entity.remove(ATTACHED, spelling);
        }
        Ok(())
    })
}

pub(crate) fn attached<'a>(
    directory: &AccountDirectory<'a>,
    kind: EntityKind,
    name: &str,
    path_prefix: &Option<String>,
) -> Result<Vec<IamEntity<'a>>> {
    let entity = directory.get(kind, name)?;
    let policies =
        entity.keys(ATTACHED).filter_map(|arn| directory.by_arn(EntityKind::Policy, arn));
    Ok(policies.filter(|policy| policy.is_under(path_prefix)).collect())
}

pub(crate) fn listed(policy: &IamEntity<'_>) -> AttachedPolicy {
    AttachedPolicy {
        policy_name: Some(policy.name().into()),
        policy_arn: Some(policy.arn().into()),
    }
}

/// Sets the boundary of a stored entity, or removes it.
pub(crate) fn put_boundary(
    change: &IdentityChange<'_>,
    kind: EntityKind,
    name: &str,
    arn: Option<&str>,
) -> Result {
    change.update(kind, name, |entity| set_boundary(change, entity, arn))
}

pub(crate) fn set_boundary(
    change: &IdentityChange<'_>,
    entity: &mut IamEntity<'_>,
    arn: Option<&str>,
) -> Result {
    let find = |arn: &str| {
        let found = change.get(EntityKind::Policy, arn);
        found.map_err(|error| not_attachable(error, &format!("Scope ARN: {arn}")))
    };
    let policy = arn.map(find).transpose()?;
    entity.set(BOUNDARY, policy.as_ref().map_or("", IamEntity::arn));
    Ok(())
}
