//! The resource and the condition keys of each operation.

use api_iam::managed::standard_arn;
use api_iam::*;
use api_policy_engine::{ConditionKeys, Principal};
use node_core::access::{CredentialsKind, PolicyTarget};
use node_identity::directory::read;
use node_identity::entity::EntityKind::{Group, Policy, Profile, Provider, Role, User};
use node_identity::entity::{BOUNDARY, CLUSTER_ACCOUNT, EntityKind, IamEntity};

use crate::{Context, IamService, Result, providers, simulate, tags};

node_core::permissions! { IamService, |context, input|
    CreateUserInput => new(context, User, &input.path, &input.user_name)
        .boundary(input.permissions_boundary.as_deref()).check_creation(&input.tags);
    CreateRoleInput => new(context, Role, &input.path, &input.role_name)
        .boundary(input.permissions_boundary.as_deref()).check_creation(&input.tags);
    CreateGroupInput => new(context, Group, &input.path, &input.group_name).check();
    CreatePolicyInput =>
        new(context, Policy, &input.path, &input.policy_name).check_creation(&input.tags);
    CreateInstanceProfileInput => new(context, Profile, &input.path, &input.instance_profile_name)
        .check_creation(&input.tags);
    CreateOpenIdConnectProviderInput =>
        new(context, Provider, &None, providers::name_of(&input.url).unwrap_or_default())
            .check_creation(&input.tags);

    GetUserInput, CreateAccessKeyInput, UpdateAccessKeyInput, DeleteAccessKeyInput,
    ListAccessKeysInput, DeleteLoginProfileInput, ListMfaDevicesInput, ListSshPublicKeysInput,
    ListSigningCertificatesInput, ListServiceSpecificCredentialsInput =>
        on_user_or_caller(context, &input.user_name).check();
    DeleteUserInput, GetUserPolicyInput, ListUserPoliciesInput, ListAttachedUserPoliciesInput,
    ListGroupsForUserInput, ListUserTagsInput => for_entity(context, User, &input.user_name).check();
    PutUserPolicyInput, DeleteUserPolicyInput, DeleteUserPermissionsBoundaryInput =>
        for_entity(context, User, &input.user_name).own_boundary().check();
    AttachUserPolicyInput, DetachUserPolicyInput =>
        for_entity(context, User, &input.user_name).own_boundary().policy(&input.policy_arn).check();
    PutUserPermissionsBoundaryInput =>
        for_entity(context, User, &input.user_name).boundary(Some(&input.permissions_boundary)).check();
    UpdateUserInput => for_entity(context, User, &input.user_name)
        .check_renaming(User, &input.new_path, &input.new_user_name);

    GetGroupInput, DeleteGroupInput, AddUserToGroupInput, RemoveUserFromGroupInput,
    PutGroupPolicyInput, GetGroupPolicyInput, DeleteGroupPolicyInput, ListGroupPoliciesInput,
    ListAttachedGroupPoliciesInput => for_entity(context, Group, &input.group_name).check();
    AttachGroupPolicyInput, DetachGroupPolicyInput =>
        for_entity(context, Group, &input.group_name).policy(&input.policy_arn).check();
    UpdateGroupInput => for_entity(context, Group, &input.group_name)
        .check_renaming(Group, &input.new_path, &input.new_group_name);

    GetRolePolicyInput, ListRolePoliciesInput, ListAttachedRolePoliciesInput, ListRoleTagsInput,
    ListInstanceProfilesForRoleInput => for_entity(context, Role, &input.role_name).check();
    GetRoleInput, DeleteRoleInput, UpdateRoleInput, UpdateRoleDescriptionInput,
    UpdateAssumeRolePolicyInput, PutRolePolicyInput, DeleteRolePolicyInput,
    DeleteRolePermissionsBoundaryInput =>
        for_entity(context, Role, &input.role_name).own_boundary().check();
    AttachRolePolicyInput, DetachRolePolicyInput =>
        for_entity(context, Role, &input.role_name).own_boundary().policy(&input.policy_arn).check();
    PutRolePermissionsBoundaryInput =>
        for_entity(context, Role, &input.role_name).boundary(Some(&input.permissions_boundary)).check();

    GetInstanceProfileInput, DeleteInstanceProfileInput, RemoveRoleFromInstanceProfileInput,
    ListInstanceProfileTagsInput => for_entity(context, Profile, &input.instance_profile_name).check();
    AddRoleToInstanceProfileInput => for_entity(context, Profile, &input.instance_profile_name).check()
        .and_then(|()| pass_role(context, &input.role_name));

    GetPolicyInput, DeletePolicyInput, CreatePolicyVersionInput, GetPolicyVersionInput,
    DeletePolicyVersionInput, SetDefaultPolicyVersionInput, ListPolicyVersionsInput,
    ListEntitiesForPolicyInput, ListPolicyTagsInput =>
        for_entity(context, Policy, &input.policy_arn).check();

    GetOpenIdConnectProviderInput, DeleteOpenIdConnectProviderInput,
    AddClientIdToOpenIdConnectProviderInput, RemoveClientIdFromOpenIdConnectProviderInput,
    UpdateOpenIdConnectProviderThumbprintInput, ListOpenIdConnectProviderTagsInput =>
        for_entity(context, Provider, &input.open_id_connect_provider_arn).check();

    TagUserInput => for_entity(context, User, &input.user_name).tags(&input.tags).check();
    UntagUserInput => for_entity(context, User, &input.user_name).tag_keys(&input.tag_keys).check();
    TagRoleInput => for_entity(context, Role, &input.role_name).tags(&input.tags).check();
    UntagRoleInput => for_entity(context, Role, &input.role_name).tag_keys(&input.tag_keys).check();
    TagPolicyInput => for_entity(context, Policy, &input.policy_arn).tags(&input.tags).check();
    UntagPolicyInput => for_entity(context, Policy, &input.policy_arn).tag_keys(&input.tag_keys).check();
    TagInstanceProfileInput =>
        for_entity(context, Profile, &input.instance_profile_name).tags(&input.tags).check();
    UntagInstanceProfileInput =>
        for_entity(context, Profile, &input.instance_profile_name).tag_keys(&input.tag_keys).check();
    TagOpenIdConnectProviderInput => for_entity(context, Provider, &input.open_id_connect_provider_arn)
        .tags(&input.tags).check();
    UntagOpenIdConnectProviderInput => for_entity(context, Provider, &input.open_id_connect_provider_arn)
        .tag_keys(&input.tag_keys).check();

    ListUsersInput => new(context, User, &input.path_prefix, "").check();
    ListGroupsInput => new(context, Group, &input.path_prefix, "").check();
    ListRolesInput => new(context, Role, &input.path_prefix, "").check();
    ListPoliciesInput => new(context, Policy, &input.path_prefix, "").check();
    ListInstanceProfilesInput => new(context, Profile, &input.path_prefix, "").check();
    ListOpenIdConnectProvidersInput, ListVirtualMfaDevicesInput, ListAccountAliasesInput,
    CreateAccountAliasInput, DeleteAccountAliasInput =>
        allow(context, &PolicyTarget::any(), &ConditionKeys::default());

    SimulateCustomPolicyInput => allow(context, &PolicyTarget::any(), &ConditionKeys::default());
    SimulatePrincipalPolicyInput => match simulate::entity_in(&input.policy_source_arn) {
        Some((kind, name)) => for_entity(context, kind, name).check(),
        None => Question::about(context, input.policy_source_arn.clone()).check(),
    };

    CreateAccountInput => manage_accounts(context, input.account_id.as_deref());
    ResetAccountRootKeysInput => reset_root_keys(context, &input.account_id);
    GetAccountLimitsInput, SetAccountLimitInput => manage_accounts(context, Some(&input.account_id));
    ListAccountsInput => manage_accounts(context, None);
}

/// Checks the operation's own action.
fn allow(context: &Context<'_>, target: &PolicyTarget, keys: &ConditionKeys) -> Result {
    check_credentials(context, &target.arn)?;
    context.authorize(&context.action(), target, keys)
}

/// AWS lets credentials from `GetSessionToken` call IAM only with MFA, and those from
/// `GetFederationToken` never.
fn check_credentials(context: &Context<'_>, resource: &str) -> Result {
    use CredentialsKind::{FederationToken, SessionToken};
    if matches!(context.requester.kind, SessionToken | FederationToken) {
        let reason =
            "because credentials from GetSessionToken or GetFederationToken cannot call IAM";
        context.deny(&context.action(), resource, reason)?;
    }
    Ok(())
}

/// Checks an operation on one account, or on all.
fn manage_accounts(context: &Context<'_>, account: Option<&str>) -> Result {
    let arn = EntityKind::Account.arn(CLUSTER_ACCOUNT, None, account.unwrap_or_default());
    check_credentials(context, &arn)?;
    context.authorize_cluster(&PolicyTarget::named(arn))
}

/// The caller gets the keys of any root user, also the cluster's. So no policy can grant this.
fn reset_root_keys(context: &Context<'_>, account: &str) -> Result {
    manage_accounts(context, Some(account))?;
    if matches!(context.requester.identity.principal, Principal::Root { .. }) {
        return Ok(());
    }
    let arn = EntityKind::Account.arn(CLUSTER_ACCOUNT, None, account);
    let reason = format!("because only the root user of account {CLUSTER_ACCOUNT} may do so");
    context.deny("millrace:ResetAccountRootKeys", &arn, &reason)
}

fn pass_role(context: &Context<'_>, name: &str) -> Result {
    let Question { target, keys, .. } = for_entity(context, Role, name);
    let keys = keys.with("iam:PassedToService", "ec2.amazonaws.com");
    context.authorize("iam:PassRole", &target, &keys)
}

/// An access check that is being put together.
struct Question<'a> {
    context: &'a Context<'a>,
    /// It never has a policy: a trust policy has no say in who manages its role.
    target: PolicyTarget,
    keys: ConditionKeys,
    entity: Option<IamEntity<'static>>,
}

/// A question about a path and a name as the request gives them.
fn new<'a>(
    context: &'a Context<'a>,
    kind: EntityKind,
    path: &Option<String>,
    name: &str,
) -> Question<'a> {
    Question::about(context, kind.arn(context.call.caller.account.as_str(), path.as_deref(), name))
}

/// A question about a stored entity. Its own ARN counts, however the request spells its name.
fn for_entity<'a>(context: &'a Context<'a>, kind: EntityKind, reference: &str) -> Question<'a> {
    let found =
        read(context, |directory| directory.get(kind, reference).map(IamEntity::into_owned));
    let Ok(entity) = found else {
        return match kind {
            Policy | Provider => Question::about(context, reference.to_owned()),
            _ => new(context, kind, &None, reference),
        };
    };
    let mut question = Question::about(context, entity.arn().to_owned());
    for (key, value) in entity.tags() {
        question.keys.add(format!("iam:ResourceTag/{key}"), value);
    }
    question.target.tags = entity.tags().clone();
    question.entity = Some(entity);
    question
}

fn on_user_or_caller<'a>(context: &'a Context<'a>, name: &Option<String>) -> Question<'a> {
    match (name, &context.requester.identity.principal) {
        (Some(name), _) | (None, Principal::User { name, .. }) => for_entity(context, User, name),
        (None, caller) => Question::about(context, caller.arn().to_owned()),
    }
}

impl<'a> Question<'a> {
    fn about(context: &'a Context<'a>, arn: String) -> Self {
        Question {
            context,
            target: PolicyTarget::named(arn),
            keys: ConditionKeys::default(),
            entity: None,
        }
    }

    fn policy(mut self, arn: &str) -> Self {
        self.keys.add("iam:PolicyARN", standard_arn(arn));
        self
    }

    fn boundary(mut self, arn: Option<&str>) -> Self {
        if let Some(arn) = arn {
            self.keys.add("iam:PermissionsBoundary", standard_arn(arn));
        }
        self
    }

    fn own_boundary(self) -> Self {
        let arn = self.entity.as_ref().and_then(|entity| entity.get(BOUNDARY)).map(str::to_owned);
        self.boundary(arn.as_deref())
    }

    fn tags(mut self, tags: &[Tag]) -> Self {
        for Tag { key, value } in tags {
            self.keys.add(format!("aws:RequestTag/{key}"), value);
        }
        self.tag_keys(&Vec::from_iter(tags.iter().map(|tag| tag.key.clone())))
    }

    /// A key in another case changes the stored tag, so policies see both spellings.
    fn tag_keys(mut self, keys: &[String]) -> Self {
        for key in keys {
            let stored = self.entity.as_ref().and_then(|entity| tags::stored_key(entity, key));
            for spelling in stored.iter().filter(|stored| *stored != key).chain([key]) {
                self.keys.add("aws:TagKeys", spelling);
            }
        }
        self
    }

    fn check(&self) -> Result {
        allow(self.context, &self.target, &self.keys)
    }

    /// Creating an entity with tags also needs the action that tags it, such as `iam:TagUser`.
    fn check_creation(self, tags: &Option<Vec<Tag>>) -> Result {
        let (context, tags) = (self.context, tags.as_deref().unwrap_or_default());
        let question = self.tags(tags);
        question.check()?;
        if tags.is_empty() {
            return Ok(());
        }
        let action = context.action().replace("Create", "Tag");
        context.authorize(&action, &question.target, &question.keys)
    }

    /// Renaming needs the permission for both the old ARN and the new one.
    fn check_renaming(
        mut self,
        kind: EntityKind,
        path: &Option<String>,
        name: &Option<String>,
    ) -> Result {
        self.check()?;
        let Some(old) = &self.entity else {
            return Ok(());
        };
        let account = self.context.call.caller.account.as_str();
        let path = path.as_deref().or(Some(old.path()));
        self.target.arn = kind.arn(account, path, name.as_deref().unwrap_or(old.name()));
        self.check()
    }
}
