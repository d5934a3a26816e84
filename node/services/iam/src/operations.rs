//! The handlers, as tables. Users, groups and roles share their code, so most rows only pass on a
//! kind and the members of the input.

use api_iam::errors::{no_such_entity, reject_option};
use api_iam::*;
use node_identity::change::{IdentityChange, commit};
use node_identity::directory::{AccountDirectory, catch_up, read};
use node_identity::entity::EntityKind::{Group, Policy, Profile, Provider, Role, User};
use node_identity::entity::{ALIAS, EntityKind, INLINE};
use serde::Serialize;

use crate::accounts::get_account_limits;
use crate::attachments::{
    attach, attached, delete_inline, detach, get_inline, put_boundary, put_inline,
};
use crate::policies::PolicyUsage;
use crate::retire::retire;
use crate::simulate::{simulate_custom_policy, simulate_principal_policy};
use crate::tags::{tag, untag};
use crate::{
    Context, IamService, Result, access_keys, accounts, attachments, identities, policies,
    providers, replies,
};

api_iam::with_handlers!(node_core::handlers! {
    IamService serves api_iam;
});

/// Declares handlers that write: `name: Input => edit;`. `$commit` commits the edit. An operation
/// with an output adds `, |reported| output`.
macro_rules! writes {
    ($commit:ident, |$change:ident, $input:ident|
     $($name:ident: $type:ty => $edit:expr $(, |$reported:pat_param| $output:expr)?;)*) => {$(
        async fn $name(context: &Context<'_>, $input: $type) -> Result<impl Serialize + use<>> {
            let committed = $commit(context, &|$change: &IdentityChange<'_>| $edit).await;
            committed.map(writes!(@output $(|$reported| $output)?))
        }
    )*};
    (@output) => { |_| EmptyOutput {} };
    (@output $function:expr) => { $function };
}

/// Declares handlers that read: `name: Input => output;`.
macro_rules! reads {
    (|$context:ident, $directory:ident, $input:ident|
     $($name:ident: $type:ty => $output:expr;)*) => {$(
        #[allow(unused_variables, clippy::needless_question_mark, reason = "rows differ")]
        async fn $name($context: &Context<'_>, $input: $type) -> Result<impl Serialize + use<>> {
            catch_up($context).await?;
            read($context, |$directory| Ok($output))
        }
    )*};
}

/// The output with one page of `$items`. `$show` gives an item's wire form.
macro_rules! paged {
    ($context:ident, $input:ident, $output:ident.$field:ident, $items:expr, $show:expr
     $(, $other:ident: $value:expr)?) => {{
        let items = Vec::from_iter($items);
        let (page, marker) = replies::page($context, &$input.marker, $input.max_items, items)?;
        let $field = Vec::from_iter(page.iter().map($show)).into();
        $output { $field, is_truncated: Some(marker.is_some()), marker $(, $other: $value)? }
    }};
}

writes! { retire, |change, input|
    delete_user: DeleteUserInput => identities::delete(change, User, &input.user_name);
    delete_role: DeleteRoleInput => identities::delete(change, Role, &input.role_name);
    update_user: UpdateUserInput =>
        identities::rename(change, User, &input.user_name, &input.new_path, &input.new_user_name);
}

writes! { commit, |change, input|
    // Users, groups, roles and instance profiles.
    create_user: CreateUserInput => identities::create_user(change, &input),
        |user| CreateUserOutput { user: Some(replies::user(&user)) };
    create_group: CreateGroupInput => {
        let group = change.create(Group, input.path.as_deref(), &input.group_name);
        group.map(|group| change.put_and_report(group))
    }, |group| CreateGroupOutput { group: replies::group(&group) };
    update_group: UpdateGroupInput => {
        let (path, name) = (&input.new_path, &input.new_group_name);
        identities::rename(change, Group, &input.group_name, path, name)
    };
    delete_group: DeleteGroupInput => identities::delete(change, Group, &input.group_name);
    add_user_to_group: AddUserToGroupInput =>
        identities::join_group(change, &input.group_name, &input.user_name);
    remove_user_from_group: RemoveUserFromGroupInput =>
        identities::leave_group(change, &input.group_name, &input.user_name);
    create_role: CreateRoleInput => identities::create_role(change, &input),
        |role| CreateRoleOutput { role: replies::created_role(&role) };
    update_role: UpdateRoleInput => identities::update_role(change, &input),
        |_| UpdateRoleOutput {};
    update_role_description: UpdateRoleDescriptionInput =>
        identities::describe_role(change, &input.role_name, &input.description),
        |role| UpdateRoleDescriptionOutput { role: Some(replies::described_role(&role)) };
    update_assume_role_policy: UpdateAssumeRolePolicyInput =>
        change.update(Role, &input.role_name, |role| {
            identities::set_trust_policy(role, &input.policy_document)
        });
    create_instance_profile: CreateInstanceProfileInput =>
        identities::create_profile(change, &input),
        |new| CreateInstanceProfileOutput { instance_profile: replies::profile(&new, None) };
    delete_instance_profile: DeleteInstanceProfileInput =>
        identities::delete(change, Profile, &input.instance_profile_name);
    add_role_to_instance_profile: AddRoleToInstanceProfileInput =>
        identities::add_role(change, &input.instance_profile_name, &input.role_name);
    remove_role_from_instance_profile: RemoveRoleFromInstanceProfileInput =>
        identities::remove_role(change, &input.instance_profile_name, &input.role_name);

    // Their policies.
    put_user_policy: PutUserPolicyInput =>
        put_inline(change, User, &input.user_name, &input.policy_name, &input.policy_document);
    delete_user_policy: DeleteUserPolicyInput =>
        delete_inline(change, User, &input.user_name, &input.policy_name);
    attach_user_policy: AttachUserPolicyInput =>
        attach(change, User, &input.user_name, &input.policy_arn);
    detach_user_policy: DetachUserPolicyInput =>
        detach(change, User, &input.user_name, &input.policy_arn);
    put_user_permissions_boundary: PutUserPermissionsBoundaryInput =>
        put_boundary(change, User, &input.user_name, Some(&input.permissions_boundary));
    delete_user_permissions_boundary: DeleteUserPermissionsBoundaryInput =>
        put_boundary(change, User, &input.user_name, None);
    put_group_policy: PutGroupPolicyInput =>
        put_inline(change, Group, &input.group_name, &input.policy_name, &input.policy_document);
    delete_group_policy: DeleteGroupPolicyInput =>
        delete_inline(change, Group, &input.group_name, &input.policy_name);
    attach_group_policy: AttachGroupPolicyInput =>
        attach(change, Group, &input.group_name, &input.policy_arn);
    detach_group_policy: DetachGroupPolicyInput =>
        detach(change, Group, &input.group_name, &input.policy_arn);
    put_role_policy: PutRolePolicyInput =>
        put_inline(change, Role, &input.role_name, &input.policy_name, &input.policy_document);
    delete_role_policy: DeleteRolePolicyInput =>
        delete_inline(change, Role, &input.role_name, &input.policy_name);
    attach_role_policy: AttachRolePolicyInput =>
        attach(change, Role, &input.role_name, &input.policy_arn);
    detach_role_policy: DetachRolePolicyInput =>
        detach(change, Role, &input.role_name, &input.policy_arn);
    put_role_permissions_boundary: PutRolePermissionsBoundaryInput =>
        put_boundary(change, Role, &input.role_name, Some(&input.permissions_boundary));
    delete_role_permissions_boundary: DeleteRolePermissionsBoundaryInput =>
        put_boundary(change, Role, &input.role_name, None);

    // Managed policies.
    create_policy: CreatePolicyInput => policies::create(change, &input),
        |policy| CreatePolicyOutput { policy: Some(policies::created(&policy)) };
    delete_policy: DeletePolicyInput => policies::delete(change, &input.policy_arn);
    create_policy_version: CreatePolicyVersionInput => policies::create_version(change, &input),
        |policy| CreatePolicyVersionOutput { policy_version: policies::newest_version(&policy) };
    set_default_policy_version: SetDefaultPolicyVersionInput =>
        policies::set_default_version(change, &input.policy_arn, &input.version_id);
    delete_policy_version: DeletePolicyVersionInput =>
        policies::delete_version(change, &input.policy_arn, &input.version_id);

    // Credentials and accounts.
    create_access_key: CreateAccessKeyInput =>
        access_keys::create(change, access_keys::owner(change.request, change, &input.user_name)?),
        |key| CreateAccessKeyOutput { access_key: access_keys::created(&key) };
    update_access_key: UpdateAccessKeyInput => access_keys::update(change, &input);
    delete_access_key: DeleteAccessKeyInput =>
        access_keys::delete(change, &input.user_name, &input.access_key_id);
    delete_login_profile: DeleteLoginProfileInput => {
        let user = access_keys::owner(change.request, change, &input.user_name)?;
        Err(no_such_entity(format!("Login Profile for User {} cannot be found.", user.name())))
    };
    create_account: CreateAccountInput => accounts::create(change, &input),
        |key| accounts::root_credentials(&key);
    reset_account_root_keys: ResetAccountRootKeysInput =>
        accounts::reset_root_keys(change, &input.account_id),
        |key| accounts::root_credentials(&key);
    set_account_limit: SetAccountLimitInput => accounts::set_limit(change, &input);
    create_account_alias: CreateAccountAliasInput =>
        accounts::create_alias(change, &input.account_alias);
    delete_account_alias: DeleteAccountAliasInput =>
        accounts::delete_alias(change, &input.account_alias);

    // OpenID Connect providers.
    create_open_id_connect_provider: CreateOpenIdConnectProviderInput =>
        providers::create(change, &input),
        |provider| CreateOpenIdConnectProviderOutput {
            open_id_connect_provider_arn: Some(provider.arn().into()),
            tags: replies::tags(&provider),
        };
    delete_open_id_connect_provider: DeleteOpenIdConnectProviderInput =>
        change.get(Provider, &input.open_id_connect_provider_arn).map(|old| change.delete(&old));
    add_client_id_to_open_id_connect_provider: AddClientIdToOpenIdConnectProviderInput =>
        providers::add_client_id(change, &input.open_id_connect_provider_arn, &input.client_id);
    remove_client_id_from_open_id_connect_provider: RemoveClientIdFromOpenIdConnectProviderInput =>
        providers::remove_client_id(change, &input.open_id_connect_provider_arn, &input.client_id);
    update_open_id_connect_provider_thumbprint: UpdateOpenIdConnectProviderThumbprintInput =>
        change.update(Provider, &input.open_id_connect_provider_arn, |provider| {
            providers::set_thumbprints(provider, &input.thumbprint_list)
        });

    // Tags.
    tag_user: TagUserInput => tag(change, User, &input.user_name, &input.tags);
    untag_user: UntagUserInput => untag(change, User, &input.user_name, &input.tag_keys);
    tag_role: TagRoleInput => tag(change, Role, &input.role_name, &input.tags);
    untag_role: UntagRoleInput => untag(change, Role, &input.role_name, &input.tag_keys);
    tag_policy: TagPolicyInput => tag(change, Policy, &input.policy_arn, &input.tags);
    untag_policy: UntagPolicyInput => untag(change, Policy, &input.policy_arn, &input.tag_keys);
    tag_instance_profile: TagInstanceProfileInput =>
        tag(change, Profile, &input.instance_profile_name, &input.tags);
    untag_instance_profile: UntagInstanceProfileInput =>
        untag(change, Profile, &input.instance_profile_name, &input.tag_keys);
    tag_open_id_connect_provider: TagOpenIdConnectProviderInput =>
        tag(change, Provider, &input.open_id_connect_provider_arn, &input.tags);
    untag_open_id_connect_provider: UntagOpenIdConnectProviderInput =>
        untag(change, Provider, &input.open_id_connect_provider_arn, &input.tag_keys);
}

reads! { |context, directory, input|
    // Users, groups, roles and instance profiles.
    get_user: GetUserInput =>
        GetUserOutput { user: identities::get_user(context, directory, &input.user_name)? };
    list_users: ListUsersInput => paged!(context, input, ListUsersOutput.users,
        directory.all(User).filter(|user| user.is_under(&input.path_prefix)), replies::listed_user);
    get_group: GetGroupInput => {
        let group = directory.get(Group, &input.group_name)?;
        paged!(context, input, GetGroupOutput.users, identities::members(directory, &group),
            replies::listed_user, group: replies::group(&group))
    };
    list_groups: ListGroupsInput => paged!(context, input, ListGroupsOutput.groups,
        directory.all(Group).filter(|group| group.is_under(&input.path_prefix)), replies::group);
    list_groups_for_user: ListGroupsForUserInput =>
        paged!(context, input, ListGroupsForUserOutput.groups,
            directory.groups_of(&directory.get(User, &input.user_name)?), replies::group);
    get_role: GetRoleInput =>
        GetRoleOutput { role: replies::role(&directory.get(Role, &input.role_name)?) };
    list_roles: ListRolesInput => paged!(context, input, ListRolesOutput.roles,
        directory.all(Role).filter(|role| role.is_under(&input.path_prefix)), replies::listed_role);
    get_instance_profile: GetInstanceProfileInput => {
        let profile = directory.get(Profile, &input.instance_profile_name)?;
        let role = identities::role_of(directory, &profile);
        GetInstanceProfileOutput { instance_profile: replies::profile(&profile, role) }
    };
    list_instance_profiles: ListInstanceProfilesInput =>
        paged!(context, input, ListInstanceProfilesOutput.instance_profiles,
            directory.all(Profile).filter(|profile| profile.is_under(&input.path_prefix)),
            |profile| replies::listed_profile(profile, identities::role_of(directory, profile)));
    list_instance_profiles_for_role: ListInstanceProfilesForRoleInput =>
        paged!(context, input, ListInstanceProfilesForRoleOutput.instance_profiles,
            identities::profiles_of(directory, &directory.get(Role, &input.role_name)?),
            |profile| replies::listed_profile(profile, identities::role_of(directory, profile)));

    // Their policies.
    get_user_policy: GetUserPolicyInput => {
        let [user_name, policy_name, policy_document] =
            get_inline(directory, User, &input.user_name, &input.policy_name)?;
        GetUserPolicyOutput { user_name, policy_name, policy_document }
    };
    list_user_policies: ListUserPoliciesInput => {
        let user = directory.get(User, &input.user_name)?;
        paged!(context, input, ListUserPoliciesOutput.policy_names, user.keys(INLINE),
            ToString::to_string)
    };
    list_attached_user_policies: ListAttachedUserPoliciesInput =>
        paged!(context, input, ListAttachedUserPoliciesOutput.attached_policies,
            attached(directory, User, &input.user_name, &input.path_prefix)?,
            attachments::listed);
    get_group_policy: GetGroupPolicyInput => {
        let [group_name, policy_name, policy_document] =
            get_inline(directory, Group, &input.group_name, &input.policy_name)?;
        GetGroupPolicyOutput { group_name, policy_name, policy_document }
    };
    list_group_policies: ListGroupPoliciesInput => {
        let group = directory.get(Group, &input.group_name)?;
        paged!(context, input, ListGroupPoliciesOutput.policy_names, group.keys(INLINE),
            ToString::to_string)
    };
    list_attached_group_policies: ListAttachedGroupPoliciesInput =>
        paged!(context, input, ListAttachedGroupPoliciesOutput.attached_policies,
            attached(directory, Group, &input.group_name, &input.path_prefix)?,
            attachments::listed);
    get_role_policy: GetRolePolicyInput => {
        let [role_name, policy_name, policy_document] =
            get_inline(directory, Role, &input.role_name, &input.policy_name)?;
        GetRolePolicyOutput { role_name, policy_name, policy_document }
    };
    list_role_policies: ListRolePoliciesInput => {
        let role = directory.get(Role, &input.role_name)?;
        paged!(context, input, ListRolePoliciesOutput.policy_names, role.keys(INLINE),
            ToString::to_string)
    };
    list_attached_role_policies: ListAttachedRolePoliciesInput =>
        paged!(context, input, ListAttachedRolePoliciesOutput.attached_policies,
            attached(directory, Role, &input.role_name, &input.path_prefix)?,
            attachments::listed);

    // Managed policies.
    get_policy: GetPolicyInput => {
        let policy = directory.get(Policy, &input.policy_arn)?;
        GetPolicyOutput { policy: Some(PolicyUsage::of(directory).described(&policy)) }
    };
    list_policies: ListPoliciesInput => {
        let usage = PolicyUsage::of(directory);
        paged!(context, input, ListPoliciesOutput.policies, usage.select(directory, &input),
            |policy| usage.listed(policy))
    };
    get_policy_version: GetPolicyVersionInput => {
        let version = policies::get_version(directory, &input.policy_arn, &input.version_id)?;
        GetPolicyVersionOutput { policy_version: Some(version) }
    };
    list_policy_versions: ListPolicyVersionsInput =>
        paged!(context, input, ListPolicyVersionsOutput.versions,
            policies::versions(&directory.attachable(&input.policy_arn)?), Clone::clone);
    list_entities_for_policy: ListEntitiesForPolicyInput =>
        policies::list_entities(context, directory, &input)?;

    // Credentials and accounts.
    list_access_keys: ListAccessKeysInput => {
        let owner = access_keys::owner(context, directory, &input.user_name)?;
        paged!(context, input, ListAccessKeysOutput.access_key_metadata,
            access_keys::of(directory, &owner), access_keys::listed)
    };
    list_accounts: ListAccountsInput => paged!(context, input, ListAccountsOutput.accounts,
        accounts::all(directory), accounts::listed);
    list_account_aliases: ListAccountAliasesInput => {
        let account = directory.account_record(directory.account);
        paged!(context, input, ListAccountAliasesOutput.account_aliases, account.get(ALIAS),
            ToString::to_string)
    };

    // Credentials that nobody can have here. Terraform lists them before it deletes a user.
    list_mfa_devices: ListMfaDevicesInput =>
        paged!(context, input, ListMfaDevicesOutput.mfa_devices,
            empty_list_for(directory, &input.user_name)?, |_| EmptyOutput {});
    list_virtual_mfa_devices: ListVirtualMfaDevicesInput =>
        paged!(context, input, ListVirtualMfaDevicesOutput.virtual_mfa_devices,
            empty_list_for(directory, &None)?, |_| EmptyOutput {});
    list_ssh_public_keys: ListSshPublicKeysInput =>
        paged!(context, input, ListSshPublicKeysOutput.ssh_public_keys,
            empty_list_for(directory, &input.user_name)?, |_| EmptyOutput {});
    list_signing_certificates: ListSigningCertificatesInput =>
        paged!(context, input, ListSigningCertificatesOutput.certificates,
            empty_list_for(directory, &input.user_name)?, |_| EmptyOutput {});
    list_service_specific_credentials: ListServiceSpecificCredentialsInput => {
        reject_option("ServiceName", &input.service_name)?;
        paged!(context, input, ListServiceSpecificCredentialsOutput.service_specific_credentials,
            empty_list_for(directory, &input.user_name)?, |_| EmptyOutput {})
    };

    // OpenID Connect providers.
    get_open_id_connect_provider: GetOpenIdConnectProviderInput =>
        providers::described(&directory.get(Provider, &input.open_id_connect_provider_arn)?);
    list_open_id_connect_providers: ListOpenIdConnectProvidersInput => {
        let all = directory.all(Provider).map(providers::listed).collect();
        ListOpenIdConnectProvidersOutput { open_id_connect_provider_list: Some(all) }
    };

    // Tags.
    list_user_tags: ListUserTagsInput => paged!(context, input, ListUserTagsOutput.tags,
        tags_of(directory, User, &input.user_name)?, Clone::clone);
    list_role_tags: ListRoleTagsInput => paged!(context, input, ListRoleTagsOutput.tags,
        tags_of(directory, Role, &input.role_name)?, Clone::clone);
    list_policy_tags: ListPolicyTagsInput => paged!(context, input, ListPolicyTagsOutput.tags,
        tags_of(directory, Policy, &input.policy_arn)?, Clone::clone);
    list_instance_profile_tags: ListInstanceProfileTagsInput =>
        paged!(context, input, ListInstanceProfileTagsOutput.tags,
            tags_of(directory, Profile, &input.instance_profile_name)?, Clone::clone);
    list_open_id_connect_provider_tags: ListOpenIdConnectProviderTagsInput =>
        paged!(context, input, ListOpenIdConnectProviderTagsOutput.tags,
            tags_of(directory, Provider, &input.open_id_connect_provider_arn)?, Clone::clone);
}

/// An empty list, unless the request names a user that does not exist.
fn empty_list_for(
    directory: &AccountDirectory<'_>,
    user: &Option<String>,
) -> Result<Vec<&'static str>> {
    user.as_ref().map(|name| directory.get(User, name)).transpose()?;
    Ok(Vec::new())
}

fn tags_of(
    directory: &AccountDirectory<'_>,
    kind: EntityKind,
    reference: &str,
) -> Result<Vec<Tag>> {
    Ok(replies::tags(&directory.get(kind, reference)?).unwrap_or_default())
}
