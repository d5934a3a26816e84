//! Managed policies and their versions.

use std::collections::BTreeMap;

use api_iam::documents::{compact, url_encoded};
use api_iam::errors::{
    IamQuota, delete_conflict, limit_exceeded, malformed_policy, no_such_entity, not_attachable,
};
use api_iam::managed::standard_arn;
use api_iam::{
    CreatePolicyInput, CreatePolicyVersionInput, EntityType, ListEntitiesForPolicyInput,
    ListEntitiesForPolicyOutput, ListPoliciesInput, Policy, PolicyGroup, PolicyRole,
    PolicyScopeType, PolicyUsageType, PolicyUser, PolicyVersion,
};
use api_policy_engine::PolicyKind;
use api_wire::timestamp::Timestamp;
use node_identity::change::IdentityChange;
use node_identity::directory::{AWS_POLICIES, AccountDirectory};
use node_identity::entity::{
    ATTACHED, BOUNDARY, DEFAULT_VERSION, DESCRIPTION, EntityKind, IamEntity, LAST_VERSION,
    VERSION_TIMES, VERSIONS,
};

use crate::replies::{self, ListedEntity};
use crate::{Context, Result, tags};

const POLICY_SIZE: IamQuota = IamQuota("PolicySize", 6_144);
const VERSIONS_MAX: usize = 5;
/// The kinds that can have policies.
const HOLDERS: [(EntityKind, EntityType); 3] = [
    (EntityKind::User, EntityType::User),
    (EntityKind::Group, EntityType::Group),
    (EntityKind::Role, EntityType::Role),
];

/// Callers check the document's size first, which bounds the work of parsing.
pub(crate) fn check_grammar(document: &str, kind: PolicyKind) -> Result {
    let parsed = api_policy_engine::CompiledPolicy::parse("", document, kind).map(drop);
    parsed.map_err(|error| malformed_policy(error.to_string()))
}

pub(crate) fn create(change: &IdentityChange<'_>, input: &CreatePolicyInput) -> Result {
    let mut policy =
        change.create(EntityKind::Policy, input.path.as_deref(), &input.policy_name)?;
    let version = add_version(change, &mut policy, &input.policy_document)?;
    policy.set(DEFAULT_VERSION, &version);
    policy.set(DESCRIPTION, input.description.as_deref().unwrap_or_default());
    tags::add(&mut policy, input.tags.as_deref())?;
    change.put_and_report(policy);
    Ok(())
}

pub(crate) fn delete(change: &IdentityChange<'_>, arn: &str) -> Result {
    let policy = change.get_own(EntityKind::Policy, arn)?;
    if PolicyUsage::of(change).includes(arn, None) {
        return Err(delete_conflict("Cannot delete a policy attached to entities."));
    }
    if policy.keys(VERSIONS).count() > 1 {
        return Err(delete_conflict(
            "This policy has more than one version. Before you delete a policy, you must delete \
             the policy's versions. The default version is deleted with the policy.",
        ));
    }
    change.delete(&policy);
    Ok(())
}

pub(crate) fn create_version(
    change: &IdentityChange<'_>,
    input: &CreatePolicyVersionInput,
) -> Result {
    let mut policy = change.get_own(EntityKind::Policy, &input.policy_arn)?;
    let version = add_version(change, &mut policy, &input.policy_document)?;
    if input.set_as_default == Some(true) {
        policy.set(DEFAULT_VERSION, &version);
    }
    change.put_and_report(policy);
    Ok(())
}

/// Returns the new version's id.
fn add_version(
    change: &IdentityChange<'_>,
    policy: &mut IamEntity<'_>,
    document: &str,
) -> Result<String> {
    POLICY_SIZE.check(compact(document).count())?;
    check_grammar(document, PolicyKind::Identity)?;
    if policy.keys(VERSIONS).count() >= VERSIONS_MAX {
        return Err(limit_exceeded(format!(
            "A managed policy can have up to {VERSIONS_MAX} versions. Before you create a new \
             version, you must delete an existing version."
        )));
    }
    let number = policy.text(LAST_VERSION).parse().unwrap_or(0_u64) + 1;
    let id = format!("v{number}");
    policy.set(LAST_VERSION, &number.to_string());
    policy.insert(VERSIONS, &id, document);
    policy.insert(VERSION_TIMES, &id, &change.now_ms.to_string());
    Ok(id)
}

pub(crate) fn set_default_version(change: &IdentityChange<'_>, arn: &str, id: &str) -> Result {
    with_version(change, arn, id)?;
    change.update(EntityKind::Policy, arn, |policy| {
        policy.set(DEFAULT_VERSION, id);
        Ok(())
    })
}

pub(crate) fn delete_version(change: &IdentityChange<'_>, arn: &str, id: &str) -> Result {
    with_version(change, arn, id)?;
    change.update(EntityKind::Policy, arn, |policy| {
        if policy.text(DEFAULT_VERSION) == id {
            return Err(delete_conflict("Cannot delete the default version of a policy."));
        }
        policy.remove(VERSIONS, id);
        policy.remove(VERSION_TIMES, id);
        Ok(())
    })
}

/// The policy, if it has this version. AWS's message does not say which of the two is missing.
fn with_version<'a>(
    directory: &AccountDirectory<'a>,
    arn: &str,
    id: &str,
) -> Result<IamEntity<'a>> {
    let found = directory.get(EntityKind::Policy, arn).and_then(|policy| {
        policy.entry(VERSIONS, id).ok_or_else(|| no_such_entity(id))?;
        Ok(policy)
    });
    found.map_err(|error| not_attachable(error, &format!("Policy {arn} version {id}")))
}

pub(crate) fn get_version(
    directory: &AccountDirectory<'_>,
    arn: &str,
    id: &str,
) -> Result<PolicyVersion> {
    let policy = with_version(directory, arn, id)?;
    let document = policy.entry(VERSIONS, id).map(url_encoded);
    Ok(PolicyVersion { document, ..version(&policy, id) })
}

pub(crate) fn versions(policy: &IamEntity<'_>) -> Vec<PolicyVersion> {
    policy.keys(VERSIONS).map(|id| version(policy, id)).collect()
}

pub(crate) fn newest_version(policy: &IamEntity<'_>) -> Option<PolicyVersion> {
    versions(policy).into_iter().min_by_key(ListedEntity::position)
}

fn version(policy: &IamEntity<'_>, id: &str) -> PolicyVersion {
    let created_ms = policy.entry(VERSION_TIMES, id).and_then(|time| time.parse().ok());
    PolicyVersion {
        document: None,
        version_id: Some(id.into()),
        is_default_version: Some(policy.text(DEFAULT_VERSION) == id),
        create_date: created_ms.map_or(Some(policy.created()), Timestamp::from_millis),
    }
}

impl ListedEntity for PolicyVersion {
    /// The newest version comes first.
    fn position(&self) -> String {
        let number = self.version_id.as_ref().and_then(|id| id.get(1..)?.parse().ok());
        format!("{:020}", u64::MAX - number.unwrap_or(0))
    }
}

/// How many of an account's entities use each policy, by its ARN and the kind of use.
#[derive(Default)]
pub(crate) struct PolicyUsage(BTreeMap<String, BTreeMap<PolicyUsageType, i32>>);

impl PolicyUsage {
    pub(crate) fn of(directory: &AccountDirectory<'_>) -> PolicyUsage {
        let mut usage = PolicyUsage::default();
        for holder in HOLDERS.iter().flat_map(|(kind, _)| directory.all(*kind)) {
            for (arn, how) in uses(&holder) {
                *usage
                    .0
                    .entry(standard_arn(arn).into_owned())
                    .or_default()
                    .entry(how)
                    .or_default() += 1;
            }
        }
        usage
    }

    /// Whether a policy is used in this way, or in any way.
    fn includes(&self, arn: &str, usage: Option<PolicyUsageType>) -> bool {
        self.0.get(arn).is_some_and(|counts| usage.is_none_or(|usage| counts.contains_key(&usage)))
    }

    /// The policies that pass the filters of `ListPolicies`.
    pub(crate) fn select<'a>(
        &self,
        directory: &AccountDirectory<'a>,
        input: &ListPoliciesInput,
    ) -> Vec<IamEntity<'a>> {
        let mut all = Vec::new();
        if input.scope != Some(PolicyScopeType::Aws) {
            all.extend(directory.all(EntityKind::Policy));
        }
        if input.scope != Some(PolicyScopeType::Local) {
            all.extend_from_slice(&AWS_POLICIES);
        }
        if input.only_attached == Some(true) || input.policy_usage_filter.is_some() {
            all.retain(|policy| self.includes(policy.arn(), input.policy_usage_filter));
        }
        all.retain(|policy| policy.is_under(&input.path_prefix));
        all
    }

    /// A policy as lists show it: without its description and its tags.
    pub(crate) fn listed(&self, policy: &IamEntity<'_>) -> Policy {
        let counts = self.0.get(&*standard_arn(policy.arn()));
        let count = |usage| counts.and_then(|counts| counts.get(&usage).copied()).or(Some(0));
        Policy {
            policy_name: Some(policy.name().into()),
            policy_id: Some(policy.id().into()),
            arn: Some(policy.arn().into()),
            path: Some(policy.path().into()),
            default_version_id: policy.get(DEFAULT_VERSION).map(Into::into),
            attachment_count: count(PolicyUsageType::PermissionsPolicy),
            permissions_boundary_usage_count: count(PolicyUsageType::PermissionsBoundary),
            is_attachable: Some(true),
            create_date: Some(policy.created()),
            update_date: newest_version(policy).and_then(|version| version.create_date),
            ..Policy::default()
        }
    }

    pub(crate) fn described(&self, policy: &IamEntity<'_>) -> Policy {
        Policy {
            description: policy.get(DESCRIPTION).map(Into::into),
            tags: Some(replies::tags(policy).unwrap_or_default()),
            ..self.listed(policy)
        }
    }
}

/// A policy as `CreatePolicy` shows it: without its description.
pub(crate) fn created(policy: &IamEntity<'_>) -> Policy {
    Policy { tags: replies::tags(policy), ..PolicyUsage::default().listed(policy) }
}

/// The managed policies that an entity uses.
fn uses<'a>(holder: &'a IamEntity<'_>) -> impl Iterator<Item = (&'a str, PolicyUsageType)> {
    let attached = holder.keys(ATTACHED).map(|arn| (arn, PolicyUsageType::PermissionsPolicy));
    attached.chain(holder.get(BOUNDARY).map(|arn| (arn, PolicyUsageType::PermissionsBoundary)))
}

pub(crate) fn list_entities(
    context: &Context<'_>,
    directory: &AccountDirectory<'_>,
    input: &ListEntitiesForPolicyInput,
) -> Result<ListEntitiesForPolicyOutput> {
    let policy = directory.attachable(&input.policy_arn)?;
    let wanted = standard_arn(policy.arn());
    let is_wanted = |(arn, usage): (&str, _)| {
        standard_arn(arn) == wanted && input.policy_usage_filter.is_none_or(|only| only == usage)
    };
    let holders = HOLDERS
        .iter()
        .filter(|(_, kind)| input.entity_filter.is_none_or(|only| only == *kind))
        .flat_map(|(kind, _)| directory.all(*kind))
        .filter(|holder| holder.is_under(&input.path_prefix) && uses(holder).any(is_wanted));
    let (page, marker) = replies::page(context, &input.marker, input.max_items, holders.collect())?;
    let of = |kind| {
        let holders = page.iter().filter(move |holder| holder.is(kind));
        holders.map(|holder| (Some(holder.name().to_owned()), Some(holder.id().to_owned())))
    };
    let groups =
        of(EntityKind::Group).map(|(group_name, group_id)| PolicyGroup { group_name, group_id });
    let users = of(EntityKind::User).map(|(user_name, user_id)| PolicyUser { user_name, user_id });
    let roles = of(EntityKind::Role).map(|(role_name, role_id)| PolicyRole { role_name, role_id });
    Ok(ListEntitiesForPolicyOutput {
        policy_groups: Some(groups.collect()),
        policy_users: Some(users.collect()),
        policy_roles: Some(roles.collect()),
        is_truncated: Some(marker.is_some()),
        marker,
    })
}
