//! Entities in their wire form, and the pages of lists.

use api_iam::documents::url_encoded;
use api_iam::errors::validation;
use api_iam::{
    AttachedPermissionsBoundary, EmptyOutput, Group, InstanceProfile,
    PermissionsBoundaryAttachmentType, Role, Tag, User,
};
use api_wire::page::{self, ListIdentity};
use node_identity::entity::{BOUNDARY, DESCRIPTION, IamEntity, POLICY, SIGN_IN_SECONDS};

use crate::{Context, Result};

/// The size of a page unless the request has `MaxItems`.
const PAGE_ITEMS: u32 = 100;

/// An item of a list that has pages.
pub(crate) trait ListedEntity {
    /// A string that orders the list and is unique in it.
    fn position(&self) -> String;
}

impl ListedEntity for IamEntity<'_> {
    /// One list can have a user and a role of the same name.
    fn position(&self) -> String {
        format!("{} {}", self.name().to_ascii_lowercase(), self.id())
    }
}

impl ListedEntity for &str {
    fn position(&self) -> String {
        (*self).to_owned()
    }
}

impl ListedEntity for Tag {
    fn position(&self) -> String {
        self.key.clone()
    }
}

/// The page of `items` after `marker`, and the marker for the next page if there is one.
pub(crate) fn page<T: ListedEntity>(
    context: &Context<'_>,
    marker: &Option<String>,
    size: Option<u32>,
    mut items: Vec<T>,
) -> Result<(Vec<T>, Option<String>)> {
    let list =
        ListIdentity::of(&[context.call.caller.account.as_str(), context.call.operation.0.name]);
    if let Some(marker) = marker {
        let after = list.open(marker).map_err(|_| validation("Invalid Marker."))?;
        items.retain(|item| item.position() > after);
    }
    items.sort_by_cached_key(T::position);
    let (items, has_more) = page::take(items.into_iter(), size.unwrap_or(PAGE_ITEMS) as usize);
    let marker = items.last().filter(|_| has_more).map(|last| list.token(&last.position()));
    Ok((items, marker))
}

/// A user as lists show it: without its boundary and its tags.
pub(crate) fn listed_user(user: &IamEntity<'_>) -> User {
    User {
        path: user.path().into(),
        user_name: user.name().into(),
        user_id: user.id().into(),
        arn: user.arn().into(),
        create_date: user.created(),
        ..User::default()
    }
}

pub(crate) fn user(user: &IamEntity<'_>) -> User {
    User { permissions_boundary: boundary(user), tags: tags(user), ..listed_user(user) }
}

pub(crate) fn group(group: &IamEntity<'_>) -> Group {
    Group {
        path: group.path().into(),
        group_name: group.name().into(),
        group_id: group.id().into(),
        arn: group.arn().into(),
        create_date: group.created(),
    }
}

/// The members that every reply with a role has. An instance profile shows no others.
fn bare_role(role: &IamEntity<'_>) -> Role {
    Role {
        path: role.path().into(),
        role_name: role.name().into(),
        role_id: role.id().into(),
        arn: role.arn().into(),
        create_date: role.created(),
        assume_role_policy_document: role.get(POLICY).map(url_encoded),
        ..Role::default()
    }
}

/// A role as `CreateRole` shows it.
pub(crate) fn created_role(role: &IamEntity<'_>) -> Role {
    Role { permissions_boundary: boundary(role), tags: tags(role), ..bare_role(role) }
}

/// A role as `UpdateRoleDescription` shows it.
pub(crate) fn described_role(role: &IamEntity<'_>) -> Role {
    Role { description: role.get(DESCRIPTION).map(Into::into), ..bare_role(role) }
}

/// A role as lists show it: without its boundary and its tags.
pub(crate) fn listed_role(role: &IamEntity<'_>) -> Role {
    Role {
        max_session_duration: Some(role.max_session_seconds()),
        max_signin_session_duration: role.text(SIGN_IN_SECONDS).parse().ok(),
        ..described_role(role)
    }
}

pub(crate) fn role(role: &IamEntity<'_>) -> Role {
    Role {
        permissions_boundary: boundary(role),
        tags: tags(role),
        role_last_used: Some(EmptyOutput {}),
        ..listed_role(role)
    }
}

/// An instance profile as lists show it: without its tags.
pub(crate) fn listed_profile(
    profile: &IamEntity<'_>,
    role: Option<IamEntity<'_>>,
) -> InstanceProfile {
    InstanceProfile {
        path: profile.path().into(),
        instance_profile_name: profile.name().into(),
        instance_profile_id: profile.id().into(),
        arn: profile.arn().into(),
        create_date: profile.created(),
        roles: role.iter().map(bare_role).collect(),
        tags: None,
    }
}

pub(crate) fn profile(profile: &IamEntity<'_>, role: Option<IamEntity<'_>>) -> InstanceProfile {
    InstanceProfile { tags: tags(profile), ..listed_profile(profile, role) }
}

/// An entity's tags, or `None` if it has none.
pub(crate) fn tags(entity: &IamEntity<'_>) -> Option<Vec<Tag>> {
    let tags = entity.tags().clone().into_iter().map(|(key, value)| Tag { key, value });
    (!entity.tags().is_empty()).then(|| tags.collect())
}

fn boundary(entity: &IamEntity<'_>) -> Option<AttachedPermissionsBoundary> {
    let policy = PermissionsBoundaryAttachmentType::Policy;
    Some(AttachedPermissionsBoundary {
        permissions_boundary_type: Some(policy),
        permissions_boundary_arn: Some(entity.get(BOUNDARY)?.into()),
    })
}
