//! Users, groups, roles and instance profiles: their life cycle and their memberships.

use api_iam::documents::{compact, is_json};
use api_iam::errors::{IamQuota, delete_conflict, malformed_policy, not_found, validation};
use api_iam::{
    CreateInstanceProfileInput, CreateRoleInput, CreateUserInput, UpdateRoleInput, User,
};
use api_policy_engine::PolicyKind;
use node_identity::change::IdentityChange;
use node_identity::directory::AccountDirectory;
use node_identity::entity::{
    ATTACHED, DESCRIPTION, EntityKind, GROUPS, INLINE, IamEntity, KEYS, POLICY, ROLE,
    SESSION_SECONDS, SIGN_IN_SECONDS, USER,
};

use crate::{Context, Result, access_keys, attachments, policies, replies, tags};

const GROUPS_PER_USER: IamQuota = IamQuota("GroupsPerUser", 10);
const ROLES_PER_PROFILE: IamQuota = IamQuota("InstanceSessionsPerInstanceProfile", 1);
const TRUST_POLICY_SIZE: IamQuota = IamQuota("ACLSizePerRole", 2_048);

pub(crate) fn create_user(change: &IdentityChange<'_>, input: &CreateUserInput) -> Result {
    let mut user = change.create(EntityKind::User, input.path.as_deref(), &input.user_name)?;
    attachments::set_boundary(change, &mut user, input.permissions_boundary.as_deref())?;
    tags::add(&mut user, input.tags.as_deref())?;
    change.put_and_report(user);
    Ok(())
}

/// The named user, or the caller.
pub(crate) fn get_user(
    context: &Context<'_>,
    directory: &AccountDirectory<'_>,
    name: &Option<String>,
) -> Result<User> {
    let owner = access_keys::owner(context, directory, name)?;
    if owner.is(EntityKind::User) {
        return Ok(replies::user(&owner));
    }
    Ok(User {
        user_name: "root".into(),
        user_id: directory.account.into(),
        arn: context.requester.identity.principal.arn().into(),
        ..replies::listed_user(&owner)
    })
}

pub(crate) fn create_role(change: &IdentityChange<'_>, input: &CreateRoleInput) -> Result {
    let mut role = change.create(EntityKind::Role, input.path.as_deref(), &input.role_name)?;
    set_trust_policy(&mut role, &input.assume_role_policy_document)?;
    let seconds = [input.max_session_duration, input.max_signin_session_duration];
    configure_role(&mut role, &input.description, seconds);
    attachments::set_boundary(change, &mut role, input.permissions_boundary.as_deref())?;
    tags::add(&mut role, input.tags.as_deref())?;
    change.put_and_report(role);
    Ok(())
}

pub(crate) fn update_role(change: &IdentityChange<'_>, input: &UpdateRoleInput) -> Result {
    let resets = input.reset_max_signin_session_duration == Some(true);
    if resets && input.max_signin_session_duration.is_some() {
        return Err(validation(
            "MaxSigninSessionDuration and ResetMaxSigninSessionDuration exclude each other.",
        ));
    }
    change.update(EntityKind::Role, &input.role_name, |role| {
        if resets {
            role.set(SIGN_IN_SECONDS, "");
        }
        let seconds = [input.max_session_duration, input.max_signin_session_duration];
        configure_role(role, &input.description, seconds);
        Ok(())
    })
}

pub(crate) fn describe_role(change: &IdentityChange<'_>, name: &str, description: &str) -> Result {
    let mut role = change.get(EntityKind::Role, name)?;
    role.set(DESCRIPTION, description);
    change.put_and_report(role);
    Ok(())
}

fn configure_role(
    role: &mut IamEntity<'_>,
    description: &Option<String>,
    seconds: [Option<u32>; 2],
) {
    if let Some(description) = description {
        role.set(DESCRIPTION, description);
    }
    for (field, seconds) in [SESSION_SECONDS, SIGN_IN_SECONDS].into_iter().zip(seconds) {
        if let Some(seconds) = seconds {
            role.set(field, &seconds.to_string());
        }
    }
}

/// Stores it without white space, which bounds the size of `ListRoles`.
pub(crate) fn set_trust_policy(role: &mut IamEntity<'_>, document: &str) -> Result {
    TRUST_POLICY_SIZE.check(compact(document).count())?;
    if !is_json(document) {
        return Err(malformed_policy("This policy contains invalid Json"));
    }
    policies::check_grammar(document, PolicyKind::Trust)?;
    role.set(POLICY, &String::from_iter(compact(document)));
    Ok(())
}

pub(crate) fn create_profile(
    change: &IdentityChange<'_>,
    input: &CreateInstanceProfileInput,
) -> Result {
    let name = &input.instance_profile_name;
    let mut profile = change.create(EntityKind::Profile, input.path.as_deref(), name)?;
    tags::add(&mut profile, input.tags.as_deref())?;
    change.put_and_report(profile);
    Ok(())
}

/// Changes the path or the name of a user or a group. Reports the entity as it was.
pub(crate) fn rename(
    change: &IdentityChange<'_>,
    kind: EntityKind,
    name: &str,
    new_path: &Option<String>,
    new_name: &Option<String>,
) -> Result {
    let old = change.get(kind, name)?;
    let (mut new, new_name) = (old.clone(), new_name.as_deref().unwrap_or(old.name()));
    new.set_path_and_name(kind, change.account, new_path.as_deref().or(Some(old.path())), new_name);
    if new.arn() == old.arn() {
        return Ok(());
    }
    if !new_name.eq_ignore_ascii_case(name) {
        change.check_free(kind, new_name)?;
    }
    for mut key in access_keys::of(change, &old) {
        key.set(USER, new_name);
        change.put(key);
    }
    change.delete(&old);
    change.report(&old);
    change.put(new);
    Ok(())
}

/// Deletes an entity that nothing depends on, and reports it.
pub(crate) fn delete(change: &IdentityChange<'_>, kind: EntityKind, name: &str) -> Result {
    let entity = change.get(kind, name)?;
    let has = |map| entity.keys(map).next().is_some();
    let has_members = kind == EntityKind::Group && !members(change, &entity).is_empty();
    let has_profiles = kind == EntityKind::Role && !profiles_of(change, &entity).is_empty();
    let obstacles = [
        (has(GROUPS) || has_members, "remove users from group"),
        (entity.get(ROLE).is_some() || has_profiles, "remove roles from instance profile"),
        (has(KEYS), "delete access keys"),
        (has(ATTACHED), "detach all policies"),
        (has(INLINE), "delete policies"),
    ];
    if let Some((_, step)) = obstacles.iter().find(|(exists, _)| *exists) {
        return Err(delete_conflict(format!("Cannot delete entity, must {step} first.")));
    }
    change.delete(&entity);
    change.report(&entity);
    Ok(())
}

pub(crate) fn join_group(change: &IdentityChange<'_>, group: &str, user: &str) -> Result {
    let group = change.get(EntityKind::Group, group)?;
    change.update(EntityKind::User, user, |user| user.add(GROUPS, group.id(), GROUPS_PER_USER))
}

pub(crate) fn leave_group(change: &IdentityChange<'_>, group: &str, user: &str) -> Result {
    let group = change.get(EntityKind::Group, group)?;
    change.update(EntityKind::User, user, |user| {
        user.remove(GROUPS, group.id());
        Ok(())
    })
}

pub(crate) fn members<'a>(
    directory: &AccountDirectory<'a>,
    group: &IamEntity<'_>,
) -> Vec<IamEntity<'a>> {
    let users = directory.all(EntityKind::User);
    users.filter(|user| user.entry(GROUPS, group.id()).is_some()).collect()
}

pub(crate) fn add_role(change: &IdentityChange<'_>, profile: &str, role: &str) -> Result {
    change.update(EntityKind::Profile, profile, |profile| {
        let role = change.get(EntityKind::Role, role)?;
        ROLES_PER_PROFILE.check(usize::from(profile.get(ROLE).is_some()) + 1)?;
        profile.set(ROLE, role.name());
        Ok(())
    })
}

pub(crate) fn remove_role(change: &IdentityChange<'_>, profile: &str, role: &str) -> Result {
    change.update(EntityKind::Profile, profile, |profile| {
        if !profile.text(ROLE).eq_ignore_ascii_case(role) {
            return Err(not_found("role", role));
        }
        profile.set(ROLE, "");
        Ok(())
    })
}

pub(crate) fn role_of<'a>(
    directory: &AccountDirectory<'a>,
    profile: &IamEntity<'_>,
) -> Option<IamEntity<'a>> {
    directory.find(EntityKind::Role, profile.get(ROLE)?)
}

pub(crate) fn profiles_of<'a>(
    directory: &AccountDirectory<'a>,
    role: &IamEntity<'_>,
) -> Vec<IamEntity<'a>> {
    let profiles = directory.all(EntityKind::Profile);
    profiles.filter(|profile| profile.text(ROLE) == role.name()).collect()
}
