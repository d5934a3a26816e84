//! The wire types of `iam-2010-05-08`, generated from its model.
//! Do not edit: change `operations.toml`, and run `cargo run -p api-codegen`.

#![allow(unreachable_pub, unused, clippy::all, reason = "generated")]

use api_wire::protocol;
use api_wire::validation::{self, enumeration};
use serde::Serialize;

pub use api_wire::protocol::EmptyOutput;

protocol::operations! {
    AddClientIDToOpenIDConnectProvider { on_resource: false, has_result: false, members: &[] }
    AddRoleToInstanceProfile { on_resource: false, has_result: false, members: &[] }
    AddUserToGroup { on_resource: false, has_result: false, members: &[] }
    AttachGroupPolicy { on_resource: false, has_result: false, members: &[] }
    AttachRolePolicy { on_resource: false, has_result: false, members: &[] }
    AttachUserPolicy { on_resource: false, has_result: false, members: &[] }
    CreateAccessKey { on_resource: false, has_result: true, members: &[] }
    CreateAccount { on_resource: false, has_result: true, members: &[] }
    CreateAccountAlias { on_resource: false, has_result: false, members: &[] }
    CreateGroup { on_resource: false, has_result: true, members: &[] }
    CreateInstanceProfile { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags"), protocol::CollectionMember::wrapped_list("Roles")] }
    CreateOpenIDConnectProvider { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("ClientIDList"), protocol::CollectionMember::wrapped_list("KeyDefinitionList"), protocol::CollectionMember::wrapped_list("Tags"), protocol::CollectionMember::wrapped_list("ThumbprintList")] }
    CreatePolicy { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    CreatePolicyVersion { on_resource: false, has_result: true, members: &[] }
    CreateRole { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    CreateUser { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    DeleteAccessKey { on_resource: false, has_result: false, members: &[] }
    DeleteAccountAlias { on_resource: false, has_result: false, members: &[] }
    DeleteGroup { on_resource: false, has_result: false, members: &[] }
    DeleteGroupPolicy { on_resource: false, has_result: false, members: &[] }
    DeleteInstanceProfile { on_resource: false, has_result: false, members: &[] }
    DeleteLoginProfile { on_resource: false, has_result: false, members: &[] }
    DeleteOpenIDConnectProvider { on_resource: false, has_result: false, members: &[] }
    DeletePolicy { on_resource: false, has_result: false, members: &[] }
    DeletePolicyVersion { on_resource: false, has_result: false, members: &[] }
    DeleteRole { on_resource: false, has_result: false, members: &[] }
    DeleteRolePermissionsBoundary { on_resource: false, has_result: false, members: &[] }
    DeleteRolePolicy { on_resource: false, has_result: false, members: &[] }
    DeleteUser { on_resource: false, has_result: false, members: &[] }
    DeleteUserPermissionsBoundary { on_resource: false, has_result: false, members: &[] }
    DeleteUserPolicy { on_resource: false, has_result: false, members: &[] }
    DetachGroupPolicy { on_resource: false, has_result: false, members: &[] }
    DetachRolePolicy { on_resource: false, has_result: false, members: &[] }
    DetachUserPolicy { on_resource: false, has_result: false, members: &[] }
    GetAccountLimits { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Limits")] }
    GetGroup { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags"), protocol::CollectionMember::wrapped_list("Users")] }
    GetGroupPolicy { on_resource: false, has_result: true, members: &[] }
    GetInstanceProfile { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Roles"), protocol::CollectionMember::wrapped_list("Tags")] }
    GetOpenIDConnectProvider { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("ClientIDList"), protocol::CollectionMember::wrapped_list("KeyDefinitionList"), protocol::CollectionMember::wrapped_list("Tags"), protocol::CollectionMember::wrapped_list("ThumbprintList")] }
    GetPolicy { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    GetPolicyVersion { on_resource: false, has_result: true, members: &[] }
    GetRole { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    GetRolePolicy { on_resource: false, has_result: true, members: &[] }
    GetUser { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    GetUserPolicy { on_resource: false, has_result: true, members: &[] }
    ListAccessKeys { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("AccessKeyMetadata")] }
    ListAccountAliases { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("AccountAliases")] }
    ListAccounts { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Accounts")] }
    ListAttachedGroupPolicies { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("AttachedPolicies")] }
    ListAttachedRolePolicies { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("AttachedPolicies")] }
    ListAttachedUserPolicies { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("AttachedPolicies")] }
    ListEntitiesForPolicy { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("PolicyGroups"), protocol::CollectionMember::wrapped_list("PolicyRoles"), protocol::CollectionMember::wrapped_list("PolicyUsers")] }
    ListGroupPolicies { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("PolicyNames")] }
    ListGroups { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Groups")] }
    ListGroupsForUser { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Groups")] }
    ListInstanceProfileTags { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    ListInstanceProfiles { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("InstanceProfiles"), protocol::CollectionMember::wrapped_list("Roles"), protocol::CollectionMember::wrapped_list("Tags")] }
    ListInstanceProfilesForRole { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("InstanceProfiles"), protocol::CollectionMember::wrapped_list("Roles"), protocol::CollectionMember::wrapped_list("Tags")] }
    ListMFADevices { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("MFADevices")] }
    ListOpenIDConnectProviderTags { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    ListOpenIDConnectProviders { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("OpenIDConnectProviderList")] }
    ListPolicies { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Policies"), protocol::CollectionMember::wrapped_list("Tags")] }
    ListPolicyTags { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    ListPolicyVersions { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Versions")] }
    ListRolePolicies { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("PolicyNames")] }
    ListRoleTags { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    ListRoles { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Roles"), protocol::CollectionMember::wrapped_list("Tags")] }
    ListSSHPublicKeys { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("SSHPublicKeys")] }
    ListServiceSpecificCredentials { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("ServiceSpecificCredentials")] }
    ListSigningCertificates { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Certificates")] }
    ListUserPolicies { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("PolicyNames")] }
    ListUserTags { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    ListUsers { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags"), protocol::CollectionMember::wrapped_list("Users")] }
    ListVirtualMFADevices { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags"), protocol::CollectionMember::wrapped_list("VirtualMFADevices")] }
    PutGroupPolicy { on_resource: false, has_result: false, members: &[] }
    PutRolePermissionsBoundary { on_resource: false, has_result: false, members: &[] }
    PutRolePolicy { on_resource: false, has_result: false, members: &[] }
    PutUserPermissionsBoundary { on_resource: false, has_result: false, members: &[] }
    PutUserPolicy { on_resource: false, has_result: false, members: &[] }
    RemoveClientIDFromOpenIDConnectProvider { on_resource: false, has_result: false, members: &[] }
    RemoveRoleFromInstanceProfile { on_resource: false, has_result: false, members: &[] }
    RemoveUserFromGroup { on_resource: false, has_result: false, members: &[] }
    ResetAccountRootKeys { on_resource: false, has_result: true, members: &[] }
    SetAccountLimit { on_resource: false, has_result: false, members: &[] }
    SetDefaultPolicyVersion { on_resource: false, has_result: false, members: &[] }
    SimulateCustomPolicy { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("ActionNames"), protocol::CollectionMember::wrapped_list("ContextEntries"), protocol::CollectionMember::wrapped_list("ContextKeyValues"), protocol::CollectionMember::wrapped_list("OrderedOrganizationPolicyInputList"), protocol::CollectionMember::wrapped_list("PermissionsBoundaryPolicyInputList"), protocol::CollectionMember::wrapped_list("PolicyInputList"), protocol::CollectionMember::wrapped_list("ResourceArns"), protocol::CollectionMember::wrapped_list("ServiceControlPolicyInputList"), protocol::CollectionMember::wrapped_map("EvalDecisionDetails", "key", "value"), protocol::CollectionMember::wrapped_list("EvaluationResults"), protocol::CollectionMember::wrapped_list("MatchedStatements"), protocol::CollectionMember::wrapped_list("MissingContextValues"), protocol::CollectionMember::wrapped_list("ResourceSpecificResults")] }
    SimulatePrincipalPolicy { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("ActionNames"), protocol::CollectionMember::wrapped_list("ContextEntries"), protocol::CollectionMember::wrapped_list("ContextKeyValues"), protocol::CollectionMember::wrapped_list("PermissionsBoundaryPolicyInputList"), protocol::CollectionMember::wrapped_list("PolicyExclusionList"), protocol::CollectionMember::wrapped_list("PolicyInputList"), protocol::CollectionMember::wrapped_list("ResourceArns"), protocol::CollectionMember::wrapped_map("EvalDecisionDetails", "key", "value"), protocol::CollectionMember::wrapped_list("EvaluationResults"), protocol::CollectionMember::wrapped_list("MatchedStatements"), protocol::CollectionMember::wrapped_list("MissingContextValues"), protocol::CollectionMember::wrapped_list("ResourceSpecificResults")] }
    TagInstanceProfile { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    TagOpenIDConnectProvider { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    TagPolicy { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    TagRole { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    TagUser { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    UntagInstanceProfile { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("TagKeys")] }
    UntagOpenIDConnectProvider { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("TagKeys")] }
    UntagPolicy { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("TagKeys")] }
    UntagRole { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("TagKeys")] }
    UntagUser { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("TagKeys")] }
    UpdateAccessKey { on_resource: false, has_result: false, members: &[] }
    UpdateAssumeRolePolicy { on_resource: false, has_result: false, members: &[] }
    UpdateGroup { on_resource: false, has_result: false, members: &[] }
    UpdateOpenIDConnectProviderThumbprint { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("ThumbprintList")] }
    UpdateRole { on_resource: false, has_result: true, members: &[] }
    UpdateRoleDescription { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    UpdateUser { on_resource: false, has_result: false, members: &[] }
}

/// Calls a macro with its own arguments, and then a row `Operation => handler,` for each operation.
#[macro_export]
macro_rules! with_handlers {
    ($($callback:ident)::+! { $($arguments:tt)* }) => {
        $($callback)::+! {
            $($arguments)*
            AddClientIDToOpenIDConnectProvider => add_client_id_to_open_id_connect_provider,
            AddRoleToInstanceProfile => add_role_to_instance_profile,
            AddUserToGroup => add_user_to_group,
            AttachGroupPolicy => attach_group_policy,
            AttachRolePolicy => attach_role_policy,
            AttachUserPolicy => attach_user_policy,
            CreateAccessKey => create_access_key,
            CreateAccount => create_account,
            CreateAccountAlias => create_account_alias,
            CreateGroup => create_group,
            CreateInstanceProfile => create_instance_profile,
            CreateOpenIDConnectProvider => create_open_id_connect_provider,
            CreatePolicy => create_policy,
            CreatePolicyVersion => create_policy_version,
            CreateRole => create_role,
            CreateUser => create_user,
            DeleteAccessKey => delete_access_key,
            DeleteAccountAlias => delete_account_alias,
            DeleteGroup => delete_group,
            DeleteGroupPolicy => delete_group_policy,
            DeleteInstanceProfile => delete_instance_profile,
            DeleteLoginProfile => delete_login_profile,
            DeleteOpenIDConnectProvider => delete_open_id_connect_provider,
            DeletePolicy => delete_policy,
            DeletePolicyVersion => delete_policy_version,
            DeleteRole => delete_role,
            DeleteRolePermissionsBoundary => delete_role_permissions_boundary,
            DeleteRolePolicy => delete_role_policy,
            DeleteUser => delete_user,
            DeleteUserPermissionsBoundary => delete_user_permissions_boundary,
            DeleteUserPolicy => delete_user_policy,
            DetachGroupPolicy => detach_group_policy,
            DetachRolePolicy => detach_role_policy,
            DetachUserPolicy => detach_user_policy,
            GetAccountLimits => get_account_limits,
            GetGroup => get_group,
            GetGroupPolicy => get_group_policy,
            GetInstanceProfile => get_instance_profile,
            GetOpenIDConnectProvider => get_open_id_connect_provider,
            GetPolicy => get_policy,
            GetPolicyVersion => get_policy_version,
            GetRole => get_role,
            GetRolePolicy => get_role_policy,
            GetUser => get_user,
            GetUserPolicy => get_user_policy,
            ListAccessKeys => list_access_keys,
            ListAccountAliases => list_account_aliases,
            ListAccounts => list_accounts,
            ListAttachedGroupPolicies => list_attached_group_policies,
            ListAttachedRolePolicies => list_attached_role_policies,
            ListAttachedUserPolicies => list_attached_user_policies,
            ListEntitiesForPolicy => list_entities_for_policy,
            ListGroupPolicies => list_group_policies,
            ListGroups => list_groups,
            ListGroupsForUser => list_groups_for_user,
            ListInstanceProfileTags => list_instance_profile_tags,
            ListInstanceProfiles => list_instance_profiles,
            ListInstanceProfilesForRole => list_instance_profiles_for_role,
            ListMFADevices => list_mfa_devices,
            ListOpenIDConnectProviderTags => list_open_id_connect_provider_tags,
            ListOpenIDConnectProviders => list_open_id_connect_providers,
            ListPolicies => list_policies,
            ListPolicyTags => list_policy_tags,
            ListPolicyVersions => list_policy_versions,
            ListRolePolicies => list_role_policies,
            ListRoleTags => list_role_tags,
            ListRoles => list_roles,
            ListSSHPublicKeys => list_ssh_public_keys,
            ListServiceSpecificCredentials => list_service_specific_credentials,
            ListSigningCertificates => list_signing_certificates,
            ListUserPolicies => list_user_policies,
            ListUserTags => list_user_tags,
            ListUsers => list_users,
            ListVirtualMFADevices => list_virtual_mfa_devices,
            PutGroupPolicy => put_group_policy,
            PutRolePermissionsBoundary => put_role_permissions_boundary,
            PutRolePolicy => put_role_policy,
            PutUserPermissionsBoundary => put_user_permissions_boundary,
            PutUserPolicy => put_user_policy,
            RemoveClientIDFromOpenIDConnectProvider => remove_client_id_from_open_id_connect_provider,
            RemoveRoleFromInstanceProfile => remove_role_from_instance_profile,
            RemoveUserFromGroup => remove_user_from_group,
            ResetAccountRootKeys => reset_account_root_keys,
            SetAccountLimit => set_account_limit,
            SetDefaultPolicyVersion => set_default_policy_version,
            SimulateCustomPolicy => simulate_custom_policy,
            SimulatePrincipalPolicy => simulate_principal_policy,
            TagInstanceProfile => tag_instance_profile,
            TagOpenIDConnectProvider => tag_open_id_connect_provider,
            TagPolicy => tag_policy,
            TagRole => tag_role,
            TagUser => tag_user,
            UntagInstanceProfile => untag_instance_profile,
            UntagOpenIDConnectProvider => untag_open_id_connect_provider,
            UntagPolicy => untag_policy,
            UntagRole => untag_role,
            UntagUser => untag_user,
            UpdateAccessKey => update_access_key,
            UpdateAssumeRolePolicy => update_assume_role_policy,
            UpdateGroup => update_group,
            UpdateOpenIDConnectProviderThumbprint => update_open_id_connect_provider_thumbprint,
            UpdateRole => update_role,
            UpdateRoleDescription => update_role_description,
            UpdateUser => update_user,
        }
    };
}

/// The errors of the served operations.
pub mod specs {
    use api_wire::error::ErrorSpec;

    pub static CONCURRENT_MODIFICATION: ErrorSpec = ErrorSpec::sender("ConcurrentModificationException").query_code("ConcurrentModification").status(409);
    pub static DELETE_CONFLICT: ErrorSpec = ErrorSpec::sender("DeleteConflictException").query_code("DeleteConflict").status(409);
    pub static ENTITY_ALREADY_EXISTS: ErrorSpec = ErrorSpec::sender("EntityAlreadyExistsException").query_code("EntityAlreadyExists").status(409);
    pub static ENTITY_TEMPORARILY_UNMODIFIABLE: ErrorSpec = ErrorSpec::sender("EntityTemporarilyUnmodifiableException").query_code("EntityTemporarilyUnmodifiable").status(409);
    pub static INVALID_INPUT: ErrorSpec = ErrorSpec::sender("InvalidInputException").query_code("InvalidInput");
    pub static LIMIT_EXCEEDED: ErrorSpec = ErrorSpec::sender("LimitExceededException").query_code("LimitExceeded").status(409);
    pub static MALFORMED_POLICY_DOCUMENT: ErrorSpec = ErrorSpec::sender("MalformedPolicyDocumentException").query_code("MalformedPolicyDocument");
    pub static NO_SUCH_ENTITY: ErrorSpec = ErrorSpec::sender("NoSuchEntityException").query_code("NoSuchEntity").status(404);
    pub static OPEN_ID_IDP_COMMUNICATION_ERROR: ErrorSpec = ErrorSpec::sender("OpenIdIdpCommunicationErrorException").query_code("OpenIdIdpCommunicationError");
    pub static POLICY_EVALUATION: ErrorSpec = ErrorSpec::sender("PolicyEvaluationException").query_code("PolicyEvaluation").receiver(500);
    pub static POLICY_NOT_ATTACHABLE: ErrorSpec = ErrorSpec::sender("PolicyNotAttachableException").query_code("PolicyNotAttachable");
    pub static SERVICE_FAILURE: ErrorSpec = ErrorSpec::sender("ServiceFailureException").query_code("ServiceFailure").receiver(500);
    pub static SERVICE_NOT_SUPPORTED: ErrorSpec = ErrorSpec::sender("ServiceNotSupportedException").query_code("NotSupportedService").status(404);
    pub static UNMODIFIABLE_ENTITY: ErrorSpec = ErrorSpec::sender("UnmodifiableEntityException").query_code("UnmodifiableEntity");
    pub static VALIDATION: ErrorSpec = ErrorSpec::sender("ValidationError");
}

#[derive(Clone, PartialEq, Serialize)]
pub struct AccessKey {
    #[serde(rename = "UserName")]
    pub user_name: String,
    #[serde(rename = "AccessKeyId")]
    pub access_key_id: String,
    #[serde(rename = "Status")]
    pub status: StatusType,
    #[serde(rename = "SecretAccessKey")]
    pub secret_access_key: String,
    #[serde(rename = "CreateDate", skip_serializing_if = "Option::is_none")]
    pub create_date: Option<api_wire::timestamp::Timestamp>,
}

impl std::fmt::Debug for AccessKey {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("AccessKey").finish_non_exhaustive()
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AccessKeyMetadata {
    #[serde(rename = "UserName", skip_serializing_if = "Option::is_none")]
    pub user_name: Option<String>,
    #[serde(rename = "AccessKeyId", skip_serializing_if = "Option::is_none")]
    pub access_key_id: Option<String>,
    #[serde(rename = "Status", skip_serializing_if = "Option::is_none")]
    pub status: Option<StatusType>,
    #[serde(rename = "CreateDate", skip_serializing_if = "Option::is_none")]
    pub create_date: Option<api_wire::timestamp::Timestamp>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct AddClientIdToOpenIdConnectProviderRequest {
    pub open_id_connect_provider_arn: String,
    pub client_id: String,
}

impl validation::Validate for AddClientIdToOpenIdConnectProviderRequest {
    type Unchecked = unchecked::AddClientIdToOpenIdConnectProviderRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let client_id = violations.required(at.member("clientID"), unchecked.client_id, &rules::CLIENT_ID_TYPE);
        let open_id_connect_provider_arn = violations.required(at.member("openIDConnectProviderArn"), unchecked.open_id_connect_provider_arn, &rules::ARN_TYPE);
        Some(Self { open_id_connect_provider_arn: open_id_connect_provider_arn?, client_id: client_id? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct AddRoleToInstanceProfileRequest {
    pub instance_profile_name: String,
    pub role_name: String,
}

impl validation::Validate for AddRoleToInstanceProfileRequest {
    type Unchecked = unchecked::AddRoleToInstanceProfileRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let instance_profile_name = violations.required(at.member("instanceProfileName"), unchecked.instance_profile_name, &rules::INSTANCE_PROFILE_NAME_TYPE);
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        Some(Self { instance_profile_name: instance_profile_name?, role_name: role_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct AddUserToGroupRequest {
    pub group_name: String,
    pub user_name: String,
}

impl validation::Validate for AddUserToGroupRequest {
    type Unchecked = unchecked::AddUserToGroupRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let group_name = violations.required(at.member("groupName"), unchecked.group_name, &rules::GROUP_NAME_TYPE);
        let user_name = violations.required(at.member("userName"), unchecked.user_name, &rules::EXISTING_USER_NAME_TYPE);
        Some(Self { group_name: group_name?, user_name: user_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct AttachGroupPolicyRequest {
    pub group_name: String,
    pub policy_arn: String,
}

impl validation::Validate for AttachGroupPolicyRequest {
    type Unchecked = unchecked::AttachGroupPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let group_name = violations.required(at.member("groupName"), unchecked.group_name, &rules::GROUP_NAME_TYPE);
        let policy_arn = violations.required(at.member("policyArn"), unchecked.policy_arn, &rules::ARN_TYPE);
        Some(Self { group_name: group_name?, policy_arn: policy_arn? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct AttachRolePolicyRequest {
    pub role_name: String,
    pub policy_arn: String,
}

impl validation::Validate for AttachRolePolicyRequest {
    type Unchecked = unchecked::AttachRolePolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy_arn = violations.required(at.member("policyArn"), unchecked.policy_arn, &rules::ARN_TYPE);
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        Some(Self { role_name: role_name?, policy_arn: policy_arn? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct AttachUserPolicyRequest {
    pub user_name: String,
    pub policy_arn: String,
}

impl validation::Validate for AttachUserPolicyRequest {
    type Unchecked = unchecked::AttachUserPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy_arn = violations.required(at.member("policyArn"), unchecked.policy_arn, &rules::ARN_TYPE);
        let user_name = violations.required(at.member("userName"), unchecked.user_name, &rules::USER_NAME_TYPE);
        Some(Self { user_name: user_name?, policy_arn: policy_arn? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AttachedPermissionsBoundary {
    #[serde(rename = "PermissionsBoundaryType", skip_serializing_if = "Option::is_none")]
    pub permissions_boundary_type: Option<PermissionsBoundaryAttachmentType>,
    #[serde(rename = "PermissionsBoundaryArn", skip_serializing_if = "Option::is_none")]
    pub permissions_boundary_arn: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AttachedPolicy {
    #[serde(rename = "PolicyName", skip_serializing_if = "Option::is_none")]
    pub policy_name: Option<String>,
    #[serde(rename = "PolicyArn", skip_serializing_if = "Option::is_none")]
    pub policy_arn: Option<String>,
}

enumeration!(AttachmentType {
    User = "user",
    Group = "group",
    Role = "role",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClusterAccount {
    #[serde(rename = "AccountId")]
    pub account_id: String,
    #[serde(rename = "AccountAlias", skip_serializing_if = "Option::is_none")]
    pub account_alias: Option<String>,
    #[serde(rename = "CreateDate", skip_serializing_if = "Option::is_none")]
    pub create_date: Option<api_wire::timestamp::Timestamp>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClusterAccountLimit {
    #[serde(rename = "Name")]
    pub name: String,
    #[serde(rename = "Used")]
    pub used: u64,
    #[serde(rename = "Limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<u64>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ContextEntry {
    pub context_key_name: Option<String>,
    pub context_key_values: Option<Vec<String>>,
    pub context_key_type: Option<ContextKeyTypeEnum>,
}

impl validation::Validate for ContextEntry {
    type Unchecked = unchecked::ContextEntry;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let context_key_name = violations.optional(at.member("contextKeyName"), unchecked.context_key_name, &rules::CONTEXT_KEY_NAME_TYPE);
        let context_key_type = violations.optional(at.member("contextKeyType"), unchecked.context_key_type, &rules::CONTEXT_KEY_TYPE_ENUM);
        let context_key_values = violations.optional(at.member("contextKeyValues"), unchecked.context_key_values, &rules::CONTEXT_KEY_VALUE_LIST_TYPE);
        Some(Self { context_key_name, context_key_values, context_key_type })
    }
}

enumeration!(ContextKeyTypeEnum {
    String = "string",
    StringList = "stringList",
    Numeric = "numeric",
    NumericList = "numericList",
    Boolean = "boolean",
    BooleanList = "booleanList",
    Ip = "ip",
    IpList = "ipList",
    Binary = "binary",
    BinaryList = "binaryList",
    Date = "date",
    DateList = "dateList",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ContextProvider {
    #[serde(rename = "KeyDefinitionList", skip_serializing_if = "Option::is_none")]
    pub key_definition_list: Option<Vec<ContextProviderKeyDefinition>>,
    #[serde(rename = "SubjectSourceKey")]
    pub subject_source_key: String,
    #[serde(rename = "SubjectTypeValue", skip_serializing_if = "Option::is_none")]
    pub subject_type_value: Option<String>,
    #[serde(rename = "SubjectTypeSourceKey", skip_serializing_if = "Option::is_none")]
    pub subject_type_source_key: Option<String>,
}

impl validation::Validate for ContextProvider {
    type Unchecked = unchecked::ContextProvider;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key_definition_list = violations.optional(at.member("keyDefinitionList"), unchecked.key_definition_list, &rules::KEY_DEFINITION_LIST_TYPE);
        let subject_source_key = violations.required(at.member("subjectSourceKey"), unchecked.subject_source_key, &rules::CONTEXT_PROVIDER_SOURCE_KEY_TYPE);
        let subject_type_source_key = violations.optional(at.member("subjectTypeSourceKey"), unchecked.subject_type_source_key, &rules::CONTEXT_PROVIDER_SOURCE_KEY_TYPE);
        let subject_type_value = violations.optional(at.member("subjectTypeValue"), unchecked.subject_type_value, &rules::SUBJECT_TYPE_VALUE_TYPE);
        Some(Self { key_definition_list, subject_source_key: subject_source_key?, subject_type_value, subject_type_source_key })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ContextProviderKeyDefinition {
    #[serde(rename = "SourceKey")]
    pub source_key: String,
    #[serde(rename = "TargetKey", skip_serializing_if = "Option::is_none")]
    pub target_key: Option<String>,
}

impl validation::Validate for ContextProviderKeyDefinition {
    type Unchecked = unchecked::ContextProviderKeyDefinition;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let source_key = violations.required(at.member("sourceKey"), unchecked.source_key, &rules::CONTEXT_PROVIDER_SOURCE_KEY_TYPE);
        let target_key = violations.optional(at.member("targetKey"), unchecked.target_key, &rules::CONTEXT_PROVIDER_TARGET_KEY_TYPE);
        Some(Self { source_key: source_key?, target_key })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateAccessKeyRequest {
    pub user_name: Option<String>,
}

impl validation::Validate for CreateAccessKeyRequest {
    type Unchecked = unchecked::CreateAccessKeyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let user_name = violations.optional(at.member("userName"), unchecked.user_name, &rules::EXISTING_USER_NAME_TYPE);
        Some(Self { user_name })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct CreateAccessKeyResponse {
    #[serde(rename = "AccessKey")]
    pub access_key: AccessKey,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateAccountAliasRequest {
    pub account_alias: String,
}

impl validation::Validate for CreateAccountAliasRequest {
    type Unchecked = unchecked::CreateAccountAliasRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let account_alias = violations.required(at.member("accountAlias"), unchecked.account_alias, &rules::ACCOUNT_ALIAS_TYPE);
        Some(Self { account_alias: account_alias? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateAccountRequest {
    pub account_id: Option<String>,
    pub account_alias: Option<String>,
}

impl validation::Validate for CreateAccountRequest {
    type Unchecked = unchecked::CreateAccountRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let account_alias = violations.optional(at.member("accountAlias"), unchecked.account_alias, &rules::ACCOUNT_ALIAS_TYPE);
        let account_id = violations.optional(at.member("accountId"), unchecked.account_id, &rules::CLUSTER_ACCOUNT_ID_TYPE);
        Some(Self { account_id, account_alias })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateGroupRequest {
    pub path: Option<String>,
    pub group_name: String,
}

impl validation::Validate for CreateGroupRequest {
    type Unchecked = unchecked::CreateGroupRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let group_name = violations.required(at.member("groupName"), unchecked.group_name, &rules::GROUP_NAME_TYPE);
        let path = violations.optional(at.member("path"), unchecked.path, &rules::PATH_TYPE);
        Some(Self { path, group_name: group_name? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CreateGroupResponse {
    #[serde(rename = "Group")]
    pub group: Group,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateInstanceProfileRequest {
    pub instance_profile_name: String,
    pub path: Option<String>,
    pub tags: Option<Vec<Tag>>,
}

impl validation::Validate for CreateInstanceProfileRequest {
    type Unchecked = unchecked::CreateInstanceProfileRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let instance_profile_name = violations.required(at.member("instanceProfileName"), unchecked.instance_profile_name, &rules::INSTANCE_PROFILE_NAME_TYPE);
        let path = violations.optional(at.member("path"), unchecked.path, &rules::PATH_TYPE);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::TAG_LIST_TYPE);
        Some(Self { instance_profile_name: instance_profile_name?, path, tags })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CreateInstanceProfileResponse {
    #[serde(rename = "InstanceProfile")]
    pub instance_profile: InstanceProfile,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateOpenIdConnectProviderRequest {
    pub url: String,
    pub client_id_list: Option<Vec<String>>,
    pub thumbprint_list: Option<Vec<String>>,
    pub tags: Option<Vec<Tag>>,
    pub context_provider: Option<ContextProvider>,
    pub identity_center_instance_arn: Option<String>,
}

impl validation::Validate for CreateOpenIdConnectProviderRequest {
    type Unchecked = unchecked::CreateOpenIdConnectProviderRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let client_id_list = violations.optional(at.member("clientIDList"), unchecked.client_id_list, &rules::CLIENT_ID_LIST_TYPE);
        let context_provider = violations.optional(at.member("contextProvider"), unchecked.context_provider, &rules::CONTEXT_PROVIDER);
        let identity_center_instance_arn = violations.optional(at.member("identityCenterInstanceArn"), unchecked.identity_center_instance_arn, &rules::IDENTITY_CENTER_INSTANCE_ARN_TYPE);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::TAG_LIST_TYPE);
        let thumbprint_list = violations.optional(at.member("thumbprintList"), unchecked.thumbprint_list, &rules::THUMBPRINT_LIST_TYPE);
        let url = violations.required(at.member("url"), unchecked.url, &rules::OPEN_ID_CONNECT_PROVIDER_URL_TYPE);
        Some(Self { url: url?, client_id_list, thumbprint_list, tags, context_provider, identity_center_instance_arn })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CreateOpenIdConnectProviderResponse {
    #[serde(rename = "OpenIDConnectProviderArn", skip_serializing_if = "Option::is_none")]
    pub open_id_connect_provider_arn: Option<String>,
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<Vec<Tag>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreatePolicyRequest {
    pub policy_name: String,
    pub path: Option<String>,
    pub policy_document: String,
    pub description: Option<String>,
    pub tags: Option<Vec<Tag>>,
}

impl validation::Validate for CreatePolicyRequest {
    type Unchecked = unchecked::CreatePolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let description = violations.optional(at.member("description"), unchecked.description, &rules::POLICY_DESCRIPTION_TYPE);
        let path = violations.optional(at.member("path"), unchecked.path, &rules::POLICY_PATH_TYPE);
        let policy_document = violations.required(at.member("policyDocument"), unchecked.policy_document, &rules::POLICY_DOCUMENT_TYPE);
        let policy_name = violations.required(at.member("policyName"), unchecked.policy_name, &rules::POLICY_NAME_TYPE);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::TAG_LIST_TYPE);
        Some(Self { policy_name: policy_name?, path, policy_document: policy_document?, description, tags })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CreatePolicyResponse {
    #[serde(rename = "Policy", skip_serializing_if = "Option::is_none")]
    pub policy: Option<Policy>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreatePolicyVersionRequest {
    pub policy_arn: String,
    pub policy_document: String,
    pub set_as_default: Option<bool>,
}

impl validation::Validate for CreatePolicyVersionRequest {
    type Unchecked = unchecked::CreatePolicyVersionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy_arn = violations.required(at.member("policyArn"), unchecked.policy_arn, &rules::ARN_TYPE);
        let policy_document = violations.required(at.member("policyDocument"), unchecked.policy_document, &rules::POLICY_DOCUMENT_TYPE);
        let set_as_default = violations.optional(at.member("setAsDefault"), unchecked.set_as_default, &rules::BOOLEAN_TYPE);
        Some(Self { policy_arn: policy_arn?, policy_document: policy_document?, set_as_default })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CreatePolicyVersionResponse {
    #[serde(rename = "PolicyVersion", skip_serializing_if = "Option::is_none")]
    pub policy_version: Option<PolicyVersion>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateRoleRequest {
    pub path: Option<String>,
    pub role_name: String,
    pub assume_role_policy_document: String,
    pub description: Option<String>,
    pub max_session_duration: Option<u32>,
    pub max_signin_session_duration: Option<u32>,
    pub permissions_boundary: Option<String>,
    pub tags: Option<Vec<Tag>>,
}

impl validation::Validate for CreateRoleRequest {
    type Unchecked = unchecked::CreateRoleRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let assume_role_policy_document = violations.required(at.member("assumeRolePolicyDocument"), unchecked.assume_role_policy_document, &rules::POLICY_DOCUMENT_TYPE);
        let description = violations.optional(at.member("description"), unchecked.description, &rules::ROLE_DESCRIPTION_TYPE);
        let max_session_duration = violations.optional(at.member("maxSessionDuration"), unchecked.max_session_duration, &rules::ROLE_MAX_SESSION_DURATION_TYPE);
        let max_signin_session_duration = violations.optional(at.member("maxSigninSessionDuration"), unchecked.max_signin_session_duration, &rules::MAX_SIGNIN_SESSION_DURATION_TYPE);
        let path = violations.optional(at.member("path"), unchecked.path, &rules::PATH_TYPE);
        let permissions_boundary = violations.optional(at.member("permissionsBoundary"), unchecked.permissions_boundary, &rules::ARN_TYPE);
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::TAG_LIST_TYPE);
        Some(Self { path, role_name: role_name?, assume_role_policy_document: assume_role_policy_document?, description, max_session_duration, max_signin_session_duration, permissions_boundary, tags })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CreateRoleResponse {
    #[serde(rename = "Role")]
    pub role: Role,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateUserRequest {
    pub path: Option<String>,
    pub user_name: String,
    pub permissions_boundary: Option<String>,
    pub tags: Option<Vec<Tag>>,
}

impl validation::Validate for CreateUserRequest {
    type Unchecked = unchecked::CreateUserRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let path = violations.optional(at.member("path"), unchecked.path, &rules::PATH_TYPE);
        let permissions_boundary = violations.optional(at.member("permissionsBoundary"), unchecked.permissions_boundary, &rules::ARN_TYPE);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::TAG_LIST_TYPE);
        let user_name = violations.required(at.member("userName"), unchecked.user_name, &rules::USER_NAME_TYPE);
        Some(Self { path, user_name: user_name?, permissions_boundary, tags })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CreateUserResponse {
    #[serde(rename = "User", skip_serializing_if = "Option::is_none")]
    pub user: Option<User>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteAccessKeyRequest {
    pub user_name: Option<String>,
    pub access_key_id: String,
}

impl validation::Validate for DeleteAccessKeyRequest {
    type Unchecked = unchecked::DeleteAccessKeyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let access_key_id = violations.required(at.member("accessKeyId"), unchecked.access_key_id, &rules::ACCESS_KEY_ID_TYPE);
        let user_name = violations.optional(at.member("userName"), unchecked.user_name, &rules::EXISTING_USER_NAME_TYPE);
        Some(Self { user_name, access_key_id: access_key_id? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteAccountAliasRequest {
    pub account_alias: String,
}

impl validation::Validate for DeleteAccountAliasRequest {
    type Unchecked = unchecked::DeleteAccountAliasRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let account_alias = violations.required(at.member("accountAlias"), unchecked.account_alias, &rules::ACCOUNT_ALIAS_TYPE);
        Some(Self { account_alias: account_alias? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteGroupPolicyRequest {
    pub group_name: String,
    pub policy_name: String,
}

impl validation::Validate for DeleteGroupPolicyRequest {
    type Unchecked = unchecked::DeleteGroupPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let group_name = violations.required(at.member("groupName"), unchecked.group_name, &rules::GROUP_NAME_TYPE);
        let policy_name = violations.required(at.member("policyName"), unchecked.policy_name, &rules::POLICY_NAME_TYPE);
        Some(Self { group_name: group_name?, policy_name: policy_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteGroupRequest {
    pub group_name: String,
}

impl validation::Validate for DeleteGroupRequest {
    type Unchecked = unchecked::DeleteGroupRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let group_name = violations.required(at.member("groupName"), unchecked.group_name, &rules::GROUP_NAME_TYPE);
        Some(Self { group_name: group_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteInstanceProfileRequest {
    pub instance_profile_name: String,
}

impl validation::Validate for DeleteInstanceProfileRequest {
    type Unchecked = unchecked::DeleteInstanceProfileRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let instance_profile_name = violations.required(at.member("instanceProfileName"), unchecked.instance_profile_name, &rules::INSTANCE_PROFILE_NAME_TYPE);
        Some(Self { instance_profile_name: instance_profile_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteLoginProfileRequest {
    pub user_name: Option<String>,
}

impl validation::Validate for DeleteLoginProfileRequest {
    type Unchecked = unchecked::DeleteLoginProfileRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let user_name = violations.optional(at.member("userName"), unchecked.user_name, &rules::USER_NAME_TYPE);
        Some(Self { user_name })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteOpenIdConnectProviderRequest {
    pub open_id_connect_provider_arn: String,
}

impl validation::Validate for DeleteOpenIdConnectProviderRequest {
    type Unchecked = unchecked::DeleteOpenIdConnectProviderRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let open_id_connect_provider_arn = violations.required(at.member("openIDConnectProviderArn"), unchecked.open_id_connect_provider_arn, &rules::ARN_TYPE);
        Some(Self { open_id_connect_provider_arn: open_id_connect_provider_arn? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeletePolicyRequest {
    pub policy_arn: String,
}

impl validation::Validate for DeletePolicyRequest {
    type Unchecked = unchecked::DeletePolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy_arn = violations.required(at.member("policyArn"), unchecked.policy_arn, &rules::ARN_TYPE);
        Some(Self { policy_arn: policy_arn? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeletePolicyVersionRequest {
    pub policy_arn: String,
    pub version_id: String,
}

impl validation::Validate for DeletePolicyVersionRequest {
    type Unchecked = unchecked::DeletePolicyVersionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy_arn = violations.required(at.member("policyArn"), unchecked.policy_arn, &rules::ARN_TYPE);
        let version_id = violations.required(at.member("versionId"), unchecked.version_id, &rules::POLICY_VERSION_ID_TYPE);
        Some(Self { policy_arn: policy_arn?, version_id: version_id? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteRolePermissionsBoundaryRequest {
    pub role_name: String,
}

impl validation::Validate for DeleteRolePermissionsBoundaryRequest {
    type Unchecked = unchecked::DeleteRolePermissionsBoundaryRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        Some(Self { role_name: role_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteRolePolicyRequest {
    pub role_name: String,
    pub policy_name: String,
}

impl validation::Validate for DeleteRolePolicyRequest {
    type Unchecked = unchecked::DeleteRolePolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy_name = violations.required(at.member("policyName"), unchecked.policy_name, &rules::POLICY_NAME_TYPE);
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        Some(Self { role_name: role_name?, policy_name: policy_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteRoleRequest {
    pub role_name: String,
}

impl validation::Validate for DeleteRoleRequest {
    type Unchecked = unchecked::DeleteRoleRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        Some(Self { role_name: role_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteUserPermissionsBoundaryRequest {
    pub user_name: String,
}

impl validation::Validate for DeleteUserPermissionsBoundaryRequest {
    type Unchecked = unchecked::DeleteUserPermissionsBoundaryRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let user_name = violations.required(at.member("userName"), unchecked.user_name, &rules::USER_NAME_TYPE);
        Some(Self { user_name: user_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteUserPolicyRequest {
    pub user_name: String,
    pub policy_name: String,
}

impl validation::Validate for DeleteUserPolicyRequest {
    type Unchecked = unchecked::DeleteUserPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy_name = violations.required(at.member("policyName"), unchecked.policy_name, &rules::POLICY_NAME_TYPE);
        let user_name = violations.required(at.member("userName"), unchecked.user_name, &rules::EXISTING_USER_NAME_TYPE);
        Some(Self { user_name: user_name?, policy_name: policy_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteUserRequest {
    pub user_name: String,
}

impl validation::Validate for DeleteUserRequest {
    type Unchecked = unchecked::DeleteUserRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let user_name = violations.required(at.member("userName"), unchecked.user_name, &rules::EXISTING_USER_NAME_TYPE);
        Some(Self { user_name: user_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DetachGroupPolicyRequest {
    pub group_name: String,
    pub policy_arn: String,
}

impl validation::Validate for DetachGroupPolicyRequest {
    type Unchecked = unchecked::DetachGroupPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let group_name = violations.required(at.member("groupName"), unchecked.group_name, &rules::GROUP_NAME_TYPE);
        let policy_arn = violations.required(at.member("policyArn"), unchecked.policy_arn, &rules::ARN_TYPE);
        Some(Self { group_name: group_name?, policy_arn: policy_arn? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DetachRolePolicyRequest {
    pub role_name: String,
    pub policy_arn: String,
}

impl validation::Validate for DetachRolePolicyRequest {
    type Unchecked = unchecked::DetachRolePolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy_arn = violations.required(at.member("policyArn"), unchecked.policy_arn, &rules::ARN_TYPE);
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        Some(Self { role_name: role_name?, policy_arn: policy_arn? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DetachUserPolicyRequest {
    pub user_name: String,
    pub policy_arn: String,
}

impl validation::Validate for DetachUserPolicyRequest {
    type Unchecked = unchecked::DetachUserPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy_arn = violations.required(at.member("policyArn"), unchecked.policy_arn, &rules::ARN_TYPE);
        let user_name = violations.required(at.member("userName"), unchecked.user_name, &rules::USER_NAME_TYPE);
        Some(Self { user_name: user_name?, policy_arn: policy_arn? })
    }
}

enumeration!(EntityType {
    User = "User",
    Role = "Role",
    Group = "Group",
    LocalManagedPolicy = "LocalManagedPolicy",
    AwsManagedPolicy = "AWSManagedPolicy",
});

#[derive(Clone, Debug, PartialEq)]
pub struct GetAccountLimitsRequest {
    pub account_id: String,
}

impl validation::Validate for GetAccountLimitsRequest {
    type Unchecked = unchecked::GetAccountLimitsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let account_id = violations.required(at.member("accountId"), unchecked.account_id, &rules::CLUSTER_ACCOUNT_ID_TYPE);
        Some(Self { account_id: account_id? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetAccountLimitsResponse {
    #[serde(rename = "Limits")]
    pub limits: Vec<ClusterAccountLimit>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetGroupPolicyRequest {
    pub group_name: String,
    pub policy_name: String,
}

impl validation::Validate for GetGroupPolicyRequest {
    type Unchecked = unchecked::GetGroupPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let group_name = violations.required(at.member("groupName"), unchecked.group_name, &rules::GROUP_NAME_TYPE);
        let policy_name = violations.required(at.member("policyName"), unchecked.policy_name, &rules::POLICY_NAME_TYPE);
        Some(Self { group_name: group_name?, policy_name: policy_name? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetGroupPolicyResponse {
    #[serde(rename = "GroupName")]
    pub group_name: String,
    #[serde(rename = "PolicyName")]
    pub policy_name: String,
    #[serde(rename = "PolicyDocument")]
    pub policy_document: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetGroupRequest {
    pub group_name: String,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for GetGroupRequest {
    type Unchecked = unchecked::GetGroupRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let group_name = violations.required(at.member("groupName"), unchecked.group_name, &rules::GROUP_NAME_TYPE);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        Some(Self { group_name: group_name?, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetGroupResponse {
    #[serde(rename = "Group")]
    pub group: Group,
    #[serde(rename = "Users")]
    pub users: Vec<User>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetInstanceProfileRequest {
    pub instance_profile_name: String,
}

impl validation::Validate for GetInstanceProfileRequest {
    type Unchecked = unchecked::GetInstanceProfileRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let instance_profile_name = violations.required(at.member("instanceProfileName"), unchecked.instance_profile_name, &rules::INSTANCE_PROFILE_NAME_TYPE);
        Some(Self { instance_profile_name: instance_profile_name? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetInstanceProfileResponse {
    #[serde(rename = "InstanceProfile")]
    pub instance_profile: InstanceProfile,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetOpenIdConnectProviderRequest {
    pub open_id_connect_provider_arn: String,
}

impl validation::Validate for GetOpenIdConnectProviderRequest {
    type Unchecked = unchecked::GetOpenIdConnectProviderRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let open_id_connect_provider_arn = violations.required(at.member("openIDConnectProviderArn"), unchecked.open_id_connect_provider_arn, &rules::ARN_TYPE);
        Some(Self { open_id_connect_provider_arn: open_id_connect_provider_arn? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetOpenIdConnectProviderResponse {
    #[serde(rename = "Url", skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
    #[serde(rename = "ClientIDList", skip_serializing_if = "Option::is_none")]
    pub client_id_list: Option<Vec<String>>,
    #[serde(rename = "ThumbprintList", skip_serializing_if = "Option::is_none")]
    pub thumbprint_list: Option<Vec<String>>,
    #[serde(rename = "CreateDate", skip_serializing_if = "Option::is_none")]
    pub create_date: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<Vec<Tag>>,
    #[serde(rename = "ContextProvider", skip_serializing_if = "Option::is_none")]
    pub context_provider: Option<ContextProvider>,
    #[serde(rename = "IdentityCenterInstanceArn", skip_serializing_if = "Option::is_none")]
    pub identity_center_instance_arn: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetPolicyRequest {
    pub policy_arn: String,
}

impl validation::Validate for GetPolicyRequest {
    type Unchecked = unchecked::GetPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy_arn = violations.required(at.member("policyArn"), unchecked.policy_arn, &rules::ARN_TYPE);
        Some(Self { policy_arn: policy_arn? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetPolicyResponse {
    #[serde(rename = "Policy", skip_serializing_if = "Option::is_none")]
    pub policy: Option<Policy>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetPolicyVersionRequest {
    pub policy_arn: String,
    pub version_id: String,
}

impl validation::Validate for GetPolicyVersionRequest {
    type Unchecked = unchecked::GetPolicyVersionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy_arn = violations.required(at.member("policyArn"), unchecked.policy_arn, &rules::ARN_TYPE);
        let version_id = violations.required(at.member("versionId"), unchecked.version_id, &rules::POLICY_VERSION_ID_TYPE);
        Some(Self { policy_arn: policy_arn?, version_id: version_id? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetPolicyVersionResponse {
    #[serde(rename = "PolicyVersion", skip_serializing_if = "Option::is_none")]
    pub policy_version: Option<PolicyVersion>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetRolePolicyRequest {
    pub role_name: String,
    pub policy_name: String,
}

impl validation::Validate for GetRolePolicyRequest {
    type Unchecked = unchecked::GetRolePolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy_name = violations.required(at.member("policyName"), unchecked.policy_name, &rules::POLICY_NAME_TYPE);
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        Some(Self { role_name: role_name?, policy_name: policy_name? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetRolePolicyResponse {
    #[serde(rename = "RoleName")]
    pub role_name: String,
    #[serde(rename = "PolicyName")]
    pub policy_name: String,
    #[serde(rename = "PolicyDocument")]
    pub policy_document: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetRoleRequest {
    pub role_name: String,
}

impl validation::Validate for GetRoleRequest {
    type Unchecked = unchecked::GetRoleRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        Some(Self { role_name: role_name? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetRoleResponse {
    #[serde(rename = "Role")]
    pub role: Role,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetUserPolicyRequest {
    pub user_name: String,
    pub policy_name: String,
}

impl validation::Validate for GetUserPolicyRequest {
    type Unchecked = unchecked::GetUserPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy_name = violations.required(at.member("policyName"), unchecked.policy_name, &rules::POLICY_NAME_TYPE);
        let user_name = violations.required(at.member("userName"), unchecked.user_name, &rules::EXISTING_USER_NAME_TYPE);
        Some(Self { user_name: user_name?, policy_name: policy_name? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetUserPolicyResponse {
    #[serde(rename = "UserName")]
    pub user_name: String,
    #[serde(rename = "PolicyName")]
    pub policy_name: String,
    #[serde(rename = "PolicyDocument")]
    pub policy_document: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetUserRequest {
    pub user_name: Option<String>,
}

impl validation::Validate for GetUserRequest {
    type Unchecked = unchecked::GetUserRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let user_name = violations.optional(at.member("userName"), unchecked.user_name, &rules::EXISTING_USER_NAME_TYPE);
        Some(Self { user_name })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetUserResponse {
    #[serde(rename = "User")]
    pub user: User,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Group {
    #[serde(rename = "Path")]
    pub path: String,
    #[serde(rename = "GroupName")]
    pub group_name: String,
    #[serde(rename = "GroupId")]
    pub group_id: String,
    #[serde(rename = "Arn")]
    pub arn: String,
    #[serde(rename = "CreateDate")]
    pub create_date: api_wire::timestamp::Timestamp,
}

#[derive(Clone, Debug, PartialEq)]
pub struct InlinePolicyIdentifierType {
    pub policy_name: String,
    pub attachment_type: AttachmentType,
    pub attachment_name: String,
}

impl validation::Validate for InlinePolicyIdentifierType {
    type Unchecked = unchecked::InlinePolicyIdentifierType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let attachment_name = violations.required(at.member("attachmentName"), unchecked.attachment_name, &rules::ATTACHMENT_NAME);
        let attachment_type = violations.required(at.member("attachmentType"), unchecked.attachment_type, &rules::ATTACHMENT_TYPE);
        let policy_name = violations.required(at.member("policyName"), unchecked.policy_name, &rules::POLICY_NAME_TYPE);
        Some(Self { policy_name: policy_name?, attachment_type: attachment_type?, attachment_name: attachment_name? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct InstanceProfile {
    #[serde(rename = "Path")]
    pub path: String,
    #[serde(rename = "InstanceProfileName")]
    pub instance_profile_name: String,
    #[serde(rename = "InstanceProfileId")]
    pub instance_profile_id: String,
    #[serde(rename = "Arn")]
    pub arn: String,
    #[serde(rename = "CreateDate")]
    pub create_date: api_wire::timestamp::Timestamp,
    #[serde(rename = "Roles")]
    pub roles: Vec<Role>,
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<Vec<Tag>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListAccessKeysRequest {
    pub user_name: Option<String>,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListAccessKeysRequest {
    type Unchecked = unchecked::ListAccessKeysRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let user_name = violations.optional(at.member("userName"), unchecked.user_name, &rules::EXISTING_USER_NAME_TYPE);
        Some(Self { user_name, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListAccessKeysResponse {
    #[serde(rename = "AccessKeyMetadata")]
    pub access_key_metadata: Vec<AccessKeyMetadata>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListAccountAliasesRequest {
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListAccountAliasesRequest {
    type Unchecked = unchecked::ListAccountAliasesRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        Some(Self { marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListAccountAliasesResponse {
    #[serde(rename = "AccountAliases")]
    pub account_aliases: Vec<String>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListAccountsRequest {
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListAccountsRequest {
    type Unchecked = unchecked::ListAccountsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        Some(Self { marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListAccountsResponse {
    #[serde(rename = "Accounts")]
    pub accounts: Vec<ClusterAccount>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListAttachedGroupPoliciesRequest {
    pub group_name: String,
    pub path_prefix: Option<String>,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListAttachedGroupPoliciesRequest {
    type Unchecked = unchecked::ListAttachedGroupPoliciesRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let group_name = violations.required(at.member("groupName"), unchecked.group_name, &rules::GROUP_NAME_TYPE);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let path_prefix = violations.optional(at.member("pathPrefix"), unchecked.path_prefix, &rules::POLICY_PATH_TYPE);
        Some(Self { group_name: group_name?, path_prefix, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListAttachedGroupPoliciesResponse {
    #[serde(rename = "AttachedPolicies", skip_serializing_if = "Option::is_none")]
    pub attached_policies: Option<Vec<AttachedPolicy>>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListAttachedRolePoliciesRequest {
    pub role_name: String,
    pub path_prefix: Option<String>,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListAttachedRolePoliciesRequest {
    type Unchecked = unchecked::ListAttachedRolePoliciesRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let path_prefix = violations.optional(at.member("pathPrefix"), unchecked.path_prefix, &rules::POLICY_PATH_TYPE);
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        Some(Self { role_name: role_name?, path_prefix, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListAttachedRolePoliciesResponse {
    #[serde(rename = "AttachedPolicies", skip_serializing_if = "Option::is_none")]
    pub attached_policies: Option<Vec<AttachedPolicy>>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListAttachedUserPoliciesRequest {
    pub user_name: String,
    pub path_prefix: Option<String>,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListAttachedUserPoliciesRequest {
    type Unchecked = unchecked::ListAttachedUserPoliciesRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let path_prefix = violations.optional(at.member("pathPrefix"), unchecked.path_prefix, &rules::POLICY_PATH_TYPE);
        let user_name = violations.required(at.member("userName"), unchecked.user_name, &rules::USER_NAME_TYPE);
        Some(Self { user_name: user_name?, path_prefix, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListAttachedUserPoliciesResponse {
    #[serde(rename = "AttachedPolicies", skip_serializing_if = "Option::is_none")]
    pub attached_policies: Option<Vec<AttachedPolicy>>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListEntitiesForPolicyRequest {
    pub policy_arn: String,
    pub entity_filter: Option<EntityType>,
    pub path_prefix: Option<String>,
    pub policy_usage_filter: Option<PolicyUsageType>,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListEntitiesForPolicyRequest {
    type Unchecked = unchecked::ListEntitiesForPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let entity_filter = violations.optional(at.member("entityFilter"), unchecked.entity_filter, &rules::ENTITY_TYPE);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let path_prefix = violations.optional(at.member("pathPrefix"), unchecked.path_prefix, &rules::PATH_TYPE);
        let policy_arn = violations.required(at.member("policyArn"), unchecked.policy_arn, &rules::ARN_TYPE);
        let policy_usage_filter = violations.optional(at.member("policyUsageFilter"), unchecked.policy_usage_filter, &rules::POLICY_USAGE_TYPE);
        Some(Self { policy_arn: policy_arn?, entity_filter, path_prefix, policy_usage_filter, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListEntitiesForPolicyResponse {
    #[serde(rename = "PolicyGroups", skip_serializing_if = "Option::is_none")]
    pub policy_groups: Option<Vec<PolicyGroup>>,
    #[serde(rename = "PolicyUsers", skip_serializing_if = "Option::is_none")]
    pub policy_users: Option<Vec<PolicyUser>>,
    #[serde(rename = "PolicyRoles", skip_serializing_if = "Option::is_none")]
    pub policy_roles: Option<Vec<PolicyRole>>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListGroupPoliciesRequest {
    pub group_name: String,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListGroupPoliciesRequest {
    type Unchecked = unchecked::ListGroupPoliciesRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let group_name = violations.required(at.member("groupName"), unchecked.group_name, &rules::GROUP_NAME_TYPE);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        Some(Self { group_name: group_name?, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListGroupPoliciesResponse {
    #[serde(rename = "PolicyNames")]
    pub policy_names: Vec<String>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListGroupsForUserRequest {
    pub user_name: String,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListGroupsForUserRequest {
    type Unchecked = unchecked::ListGroupsForUserRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let user_name = violations.required(at.member("userName"), unchecked.user_name, &rules::EXISTING_USER_NAME_TYPE);
        Some(Self { user_name: user_name?, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListGroupsForUserResponse {
    #[serde(rename = "Groups")]
    pub groups: Vec<Group>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListGroupsRequest {
    pub path_prefix: Option<String>,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListGroupsRequest {
    type Unchecked = unchecked::ListGroupsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let path_prefix = violations.optional(at.member("pathPrefix"), unchecked.path_prefix, &rules::PATH_PREFIX_TYPE);
        Some(Self { path_prefix, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListGroupsResponse {
    #[serde(rename = "Groups")]
    pub groups: Vec<Group>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListInstanceProfileTagsRequest {
    pub instance_profile_name: String,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListInstanceProfileTagsRequest {
    type Unchecked = unchecked::ListInstanceProfileTagsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let instance_profile_name = violations.required(at.member("instanceProfileName"), unchecked.instance_profile_name, &rules::INSTANCE_PROFILE_NAME_TYPE);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        Some(Self { instance_profile_name: instance_profile_name?, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListInstanceProfileTagsResponse {
    #[serde(rename = "Tags")]
    pub tags: Vec<Tag>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListInstanceProfilesForRoleRequest {
    pub role_name: String,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListInstanceProfilesForRoleRequest {
    type Unchecked = unchecked::ListInstanceProfilesForRoleRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        Some(Self { role_name: role_name?, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListInstanceProfilesForRoleResponse {
    #[serde(rename = "InstanceProfiles")]
    pub instance_profiles: Vec<InstanceProfile>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListInstanceProfilesRequest {
    pub path_prefix: Option<String>,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListInstanceProfilesRequest {
    type Unchecked = unchecked::ListInstanceProfilesRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let path_prefix = violations.optional(at.member("pathPrefix"), unchecked.path_prefix, &rules::PATH_PREFIX_TYPE);
        Some(Self { path_prefix, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListInstanceProfilesResponse {
    #[serde(rename = "InstanceProfiles")]
    pub instance_profiles: Vec<InstanceProfile>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListMfaDevicesRequest {
    pub user_name: Option<String>,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListMfaDevicesRequest {
    type Unchecked = unchecked::ListMfaDevicesRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let user_name = violations.optional(at.member("userName"), unchecked.user_name, &rules::EXISTING_USER_NAME_TYPE);
        Some(Self { user_name, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListMfaDevicesResponse {
    #[serde(rename = "MFADevices")]
    pub mfa_devices: Vec<EmptyOutput>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListOpenIdConnectProviderTagsRequest {
    pub open_id_connect_provider_arn: String,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListOpenIdConnectProviderTagsRequest {
    type Unchecked = unchecked::ListOpenIdConnectProviderTagsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let open_id_connect_provider_arn = violations.required(at.member("openIDConnectProviderArn"), unchecked.open_id_connect_provider_arn, &rules::ARN_TYPE);
        Some(Self { open_id_connect_provider_arn: open_id_connect_provider_arn?, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListOpenIdConnectProviderTagsResponse {
    #[serde(rename = "Tags")]
    pub tags: Vec<Tag>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListOpenIdConnectProvidersRequest {
}

impl validation::Validate for ListOpenIdConnectProvidersRequest {
    type Unchecked = unchecked::ListOpenIdConnectProvidersRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListOpenIdConnectProvidersResponse {
    #[serde(rename = "OpenIDConnectProviderList", skip_serializing_if = "Option::is_none")]
    pub open_id_connect_provider_list: Option<Vec<OpenIdConnectProviderListEntry>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListPoliciesRequest {
    pub scope: Option<PolicyScopeType>,
    pub only_attached: Option<bool>,
    pub path_prefix: Option<String>,
    pub policy_usage_filter: Option<PolicyUsageType>,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListPoliciesRequest {
    type Unchecked = unchecked::ListPoliciesRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let only_attached = violations.optional(at.member("onlyAttached"), unchecked.only_attached, &rules::BOOLEAN_TYPE);
        let path_prefix = violations.optional(at.member("pathPrefix"), unchecked.path_prefix, &rules::POLICY_PATH_TYPE);
        let policy_usage_filter = violations.optional(at.member("policyUsageFilter"), unchecked.policy_usage_filter, &rules::POLICY_USAGE_TYPE);
        let scope = violations.optional(at.member("scope"), unchecked.scope, &rules::POLICY_SCOPE_TYPE);
        Some(Self { scope, only_attached, path_prefix, policy_usage_filter, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListPoliciesResponse {
    #[serde(rename = "Policies", skip_serializing_if = "Option::is_none")]
    pub policies: Option<Vec<Policy>>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListPolicyTagsRequest {
    pub policy_arn: String,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListPolicyTagsRequest {
    type Unchecked = unchecked::ListPolicyTagsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let policy_arn = violations.required(at.member("policyArn"), unchecked.policy_arn, &rules::ARN_TYPE);
        Some(Self { policy_arn: policy_arn?, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListPolicyTagsResponse {
    #[serde(rename = "Tags")]
    pub tags: Vec<Tag>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListPolicyVersionsRequest {
    pub policy_arn: String,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListPolicyVersionsRequest {
    type Unchecked = unchecked::ListPolicyVersionsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let policy_arn = violations.required(at.member("policyArn"), unchecked.policy_arn, &rules::ARN_TYPE);
        Some(Self { policy_arn: policy_arn?, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListPolicyVersionsResponse {
    #[serde(rename = "Versions", skip_serializing_if = "Option::is_none")]
    pub versions: Option<Vec<PolicyVersion>>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListRolePoliciesRequest {
    pub role_name: String,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListRolePoliciesRequest {
    type Unchecked = unchecked::ListRolePoliciesRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        Some(Self { role_name: role_name?, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListRolePoliciesResponse {
    #[serde(rename = "PolicyNames")]
    pub policy_names: Vec<String>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListRoleTagsRequest {
    pub role_name: String,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListRoleTagsRequest {
    type Unchecked = unchecked::ListRoleTagsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        Some(Self { role_name: role_name?, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListRoleTagsResponse {
    #[serde(rename = "Tags")]
    pub tags: Vec<Tag>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListRolesRequest {
    pub path_prefix: Option<String>,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListRolesRequest {
    type Unchecked = unchecked::ListRolesRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let path_prefix = violations.optional(at.member("pathPrefix"), unchecked.path_prefix, &rules::PATH_PREFIX_TYPE);
        Some(Self { path_prefix, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListRolesResponse {
    #[serde(rename = "Roles")]
    pub roles: Vec<Role>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListSshPublicKeysRequest {
    pub user_name: Option<String>,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListSshPublicKeysRequest {
    type Unchecked = unchecked::ListSshPublicKeysRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let user_name = violations.optional(at.member("userName"), unchecked.user_name, &rules::USER_NAME_TYPE);
        Some(Self { user_name, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListSshPublicKeysResponse {
    #[serde(rename = "SSHPublicKeys", skip_serializing_if = "Option::is_none")]
    pub ssh_public_keys: Option<Vec<EmptyOutput>>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListServiceSpecificCredentialsRequest {
    pub user_name: Option<String>,
    pub service_name: Option<String>,
    pub all_users: Option<bool>,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListServiceSpecificCredentialsRequest {
    type Unchecked = unchecked::ListServiceSpecificCredentialsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let all_users = violations.optional(at.member("allUsers"), unchecked.all_users, &rules::ALL_USERS);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let service_name = violations.optional(at.member("serviceName"), unchecked.service_name, &rules::SERVICE_NAME);
        let user_name = violations.optional(at.member("userName"), unchecked.user_name, &rules::USER_NAME_TYPE);
        Some(Self { user_name, service_name, all_users, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListServiceSpecificCredentialsResponse {
    #[serde(rename = "ServiceSpecificCredentials", skip_serializing_if = "Option::is_none")]
    pub service_specific_credentials: Option<Vec<EmptyOutput>>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListSigningCertificatesRequest {
    pub user_name: Option<String>,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListSigningCertificatesRequest {
    type Unchecked = unchecked::ListSigningCertificatesRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let user_name = violations.optional(at.member("userName"), unchecked.user_name, &rules::EXISTING_USER_NAME_TYPE);
        Some(Self { user_name, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListSigningCertificatesResponse {
    #[serde(rename = "Certificates")]
    pub certificates: Vec<EmptyOutput>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListUserPoliciesRequest {
    pub user_name: String,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListUserPoliciesRequest {
    type Unchecked = unchecked::ListUserPoliciesRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let user_name = violations.required(at.member("userName"), unchecked.user_name, &rules::EXISTING_USER_NAME_TYPE);
        Some(Self { user_name: user_name?, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListUserPoliciesResponse {
    #[serde(rename = "PolicyNames")]
    pub policy_names: Vec<String>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListUserTagsRequest {
    pub user_name: String,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListUserTagsRequest {
    type Unchecked = unchecked::ListUserTagsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let user_name = violations.required(at.member("userName"), unchecked.user_name, &rules::EXISTING_USER_NAME_TYPE);
        Some(Self { user_name: user_name?, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListUserTagsResponse {
    #[serde(rename = "Tags")]
    pub tags: Vec<Tag>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListUsersRequest {
    pub path_prefix: Option<String>,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListUsersRequest {
    type Unchecked = unchecked::ListUsersRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let path_prefix = violations.optional(at.member("pathPrefix"), unchecked.path_prefix, &rules::PATH_PREFIX_TYPE);
        Some(Self { path_prefix, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListUsersResponse {
    #[serde(rename = "Users")]
    pub users: Vec<User>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListVirtualMfaDevicesRequest {
    pub assignment_status: Option<AssignmentStatusType>,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListVirtualMfaDevicesRequest {
    type Unchecked = unchecked::ListVirtualMfaDevicesRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let assignment_status = violations.optional(at.member("assignmentStatus"), unchecked.assignment_status, &rules::ASSIGNMENT_STATUS_TYPE);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        Some(Self { assignment_status, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListVirtualMfaDevicesResponse {
    #[serde(rename = "VirtualMFADevices")]
    pub virtual_mfa_devices: Vec<EmptyOutput>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct OpenIdConnectProviderListEntry {
    #[serde(rename = "Arn", skip_serializing_if = "Option::is_none")]
    pub arn: Option<String>,
    #[serde(rename = "IsTrustedIdentityPropagationEnabled", skip_serializing_if = "Option::is_none")]
    pub is_trusted_identity_propagation_enabled: Option<bool>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct OrderedOrganizationPolicyType {
    pub service_control_policy_input_list: Option<Vec<String>>,
}

impl validation::Validate for OrderedOrganizationPolicyType {
    type Unchecked = unchecked::OrderedOrganizationPolicyType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let service_control_policy_input_list = violations.optional(at.member("serviceControlPolicyInputList"), unchecked.service_control_policy_input_list, &rules::SIMULATION_POLICY_LIST_TYPE);
        Some(Self { service_control_policy_input_list })
    }
}

enumeration!(PermissionsBoundaryAttachmentType {
    Policy = "Policy",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Policy {
    #[serde(rename = "PolicyName", skip_serializing_if = "Option::is_none")]
    pub policy_name: Option<String>,
    #[serde(rename = "PolicyId", skip_serializing_if = "Option::is_none")]
    pub policy_id: Option<String>,
    #[serde(rename = "Arn", skip_serializing_if = "Option::is_none")]
    pub arn: Option<String>,
    #[serde(rename = "Path", skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
    #[serde(rename = "DefaultVersionId", skip_serializing_if = "Option::is_none")]
    pub default_version_id: Option<String>,
    #[serde(rename = "AttachmentCount", skip_serializing_if = "Option::is_none")]
    pub attachment_count: Option<i32>,
    #[serde(rename = "PermissionsBoundaryUsageCount", skip_serializing_if = "Option::is_none")]
    pub permissions_boundary_usage_count: Option<i32>,
    #[serde(rename = "IsAttachable", skip_serializing_if = "Option::is_none")]
    pub is_attachable: Option<bool>,
    #[serde(rename = "Description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    #[serde(rename = "CreateDate", skip_serializing_if = "Option::is_none")]
    pub create_date: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "UpdateDate", skip_serializing_if = "Option::is_none")]
    pub update_date: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<Vec<Tag>>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PolicyGroup {
    #[serde(rename = "GroupName", skip_serializing_if = "Option::is_none")]
    pub group_name: Option<String>,
    #[serde(rename = "GroupId", skip_serializing_if = "Option::is_none")]
    pub group_id: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct PolicyIdentifier {
    pub policy_type: Option<PolicyIdentifierPolicyType>,
    pub policy_arn: Option<String>,
    pub inline_policy_identifier: Option<InlinePolicyIdentifierType>,
}

impl validation::Validate for PolicyIdentifier {
    type Unchecked = unchecked::PolicyIdentifier;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let inline_policy_identifier = violations.optional(at.member("inlinePolicyIdentifier"), unchecked.inline_policy_identifier, &rules::INLINE_POLICY_IDENTIFIER_TYPE);
        let policy_arn = violations.optional(at.member("policyArn"), unchecked.policy_arn, &rules::ARN_TYPE);
        let policy_type = violations.optional(at.member("policyType"), unchecked.policy_type, &rules::POLICY_IDENTIFIER_POLICY_TYPE);
        Some(Self { policy_type, policy_arn, inline_policy_identifier })
    }
}

enumeration!(PolicyIdentifierPolicyType {
    Inline = "inline",
    AwsManaged = "aws-managed",
    UserManaged = "user-managed",
    PermissionBoundary = "permission-boundary",
    Scp = "scp",
    Rcp = "rcp",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PolicyRole {
    #[serde(rename = "RoleName", skip_serializing_if = "Option::is_none")]
    pub role_name: Option<String>,
    #[serde(rename = "RoleId", skip_serializing_if = "Option::is_none")]
    pub role_id: Option<String>,
}

enumeration!(PolicyUsageType {
    PermissionsPolicy = "PermissionsPolicy",
    PermissionsBoundary = "PermissionsBoundary",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PolicyUser {
    #[serde(rename = "UserName", skip_serializing_if = "Option::is_none")]
    pub user_name: Option<String>,
    #[serde(rename = "UserId", skip_serializing_if = "Option::is_none")]
    pub user_id: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PolicyVersion {
    #[serde(rename = "Document", skip_serializing_if = "Option::is_none")]
    pub document: Option<String>,
    #[serde(rename = "VersionId", skip_serializing_if = "Option::is_none")]
    pub version_id: Option<String>,
    #[serde(rename = "IsDefaultVersion", skip_serializing_if = "Option::is_none")]
    pub is_default_version: Option<bool>,
    #[serde(rename = "CreateDate", skip_serializing_if = "Option::is_none")]
    pub create_date: Option<api_wire::timestamp::Timestamp>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct PutGroupPolicyRequest {
    pub group_name: String,
    pub policy_name: String,
    pub policy_document: String,
}

impl validation::Validate for PutGroupPolicyRequest {
    type Unchecked = unchecked::PutGroupPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let group_name = violations.required(at.member("groupName"), unchecked.group_name, &rules::GROUP_NAME_TYPE);
        let policy_document = violations.required(at.member("policyDocument"), unchecked.policy_document, &rules::POLICY_DOCUMENT_TYPE);
        let policy_name = violations.required(at.member("policyName"), unchecked.policy_name, &rules::POLICY_NAME_TYPE);
        Some(Self { group_name: group_name?, policy_name: policy_name?, policy_document: policy_document? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct PutRolePermissionsBoundaryRequest {
    pub role_name: String,
    pub permissions_boundary: String,
}

impl validation::Validate for PutRolePermissionsBoundaryRequest {
    type Unchecked = unchecked::PutRolePermissionsBoundaryRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let permissions_boundary = violations.required(at.member("permissionsBoundary"), unchecked.permissions_boundary, &rules::ARN_TYPE);
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        Some(Self { role_name: role_name?, permissions_boundary: permissions_boundary? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct PutRolePolicyRequest {
    pub role_name: String,
    pub policy_name: String,
    pub policy_document: String,
}

impl validation::Validate for PutRolePolicyRequest {
    type Unchecked = unchecked::PutRolePolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy_document = violations.required(at.member("policyDocument"), unchecked.policy_document, &rules::POLICY_DOCUMENT_TYPE);
        let policy_name = violations.required(at.member("policyName"), unchecked.policy_name, &rules::POLICY_NAME_TYPE);
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        Some(Self { role_name: role_name?, policy_name: policy_name?, policy_document: policy_document? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct PutUserPermissionsBoundaryRequest {
    pub user_name: String,
    pub permissions_boundary: String,
}

impl validation::Validate for PutUserPermissionsBoundaryRequest {
    type Unchecked = unchecked::PutUserPermissionsBoundaryRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let permissions_boundary = violations.required(at.member("permissionsBoundary"), unchecked.permissions_boundary, &rules::ARN_TYPE);
        let user_name = violations.required(at.member("userName"), unchecked.user_name, &rules::USER_NAME_TYPE);
        Some(Self { user_name: user_name?, permissions_boundary: permissions_boundary? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct PutUserPolicyRequest {
    pub user_name: String,
    pub policy_name: String,
    pub policy_document: String,
}

impl validation::Validate for PutUserPolicyRequest {
    type Unchecked = unchecked::PutUserPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy_document = violations.required(at.member("policyDocument"), unchecked.policy_document, &rules::POLICY_DOCUMENT_TYPE);
        let policy_name = violations.required(at.member("policyName"), unchecked.policy_name, &rules::POLICY_NAME_TYPE);
        let user_name = violations.required(at.member("userName"), unchecked.user_name, &rules::EXISTING_USER_NAME_TYPE);
        Some(Self { user_name: user_name?, policy_name: policy_name?, policy_document: policy_document? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct RemoveClientIdFromOpenIdConnectProviderRequest {
    pub open_id_connect_provider_arn: String,
    pub client_id: String,
}

impl validation::Validate for RemoveClientIdFromOpenIdConnectProviderRequest {
    type Unchecked = unchecked::RemoveClientIdFromOpenIdConnectProviderRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let client_id = violations.required(at.member("clientID"), unchecked.client_id, &rules::CLIENT_ID_TYPE);
        let open_id_connect_provider_arn = violations.required(at.member("openIDConnectProviderArn"), unchecked.open_id_connect_provider_arn, &rules::ARN_TYPE);
        Some(Self { open_id_connect_provider_arn: open_id_connect_provider_arn?, client_id: client_id? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct RemoveRoleFromInstanceProfileRequest {
    pub instance_profile_name: String,
    pub role_name: String,
}

impl validation::Validate for RemoveRoleFromInstanceProfileRequest {
    type Unchecked = unchecked::RemoveRoleFromInstanceProfileRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let instance_profile_name = violations.required(at.member("instanceProfileName"), unchecked.instance_profile_name, &rules::INSTANCE_PROFILE_NAME_TYPE);
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        Some(Self { instance_profile_name: instance_profile_name?, role_name: role_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct RemoveUserFromGroupRequest {
    pub group_name: String,
    pub user_name: String,
}

impl validation::Validate for RemoveUserFromGroupRequest {
    type Unchecked = unchecked::RemoveUserFromGroupRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let group_name = violations.required(at.member("groupName"), unchecked.group_name, &rules::GROUP_NAME_TYPE);
        let user_name = violations.required(at.member("userName"), unchecked.user_name, &rules::EXISTING_USER_NAME_TYPE);
        Some(Self { group_name: group_name?, user_name: user_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct ResetAccountRootKeysRequest {
    pub account_id: String,
}

impl validation::Validate for ResetAccountRootKeysRequest {
    type Unchecked = unchecked::ResetAccountRootKeysRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let account_id = violations.required(at.member("accountId"), unchecked.account_id, &rules::CLUSTER_ACCOUNT_ID_TYPE);
        Some(Self { account_id: account_id? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Role {
    #[serde(rename = "Path")]
    pub path: String,
    #[serde(rename = "RoleName")]
    pub role_name: String,
    #[serde(rename = "RoleId")]
    pub role_id: String,
    #[serde(rename = "Arn")]
    pub arn: String,
    #[serde(rename = "CreateDate")]
    pub create_date: api_wire::timestamp::Timestamp,
    #[serde(rename = "AssumeRolePolicyDocument", skip_serializing_if = "Option::is_none")]
    pub assume_role_policy_document: Option<String>,
    #[serde(rename = "Description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    #[serde(rename = "MaxSessionDuration", skip_serializing_if = "Option::is_none")]
    pub max_session_duration: Option<u32>,
    #[serde(rename = "MaxSigninSessionDuration", skip_serializing_if = "Option::is_none")]
    pub max_signin_session_duration: Option<u32>,
    #[serde(rename = "PermissionsBoundary", skip_serializing_if = "Option::is_none")]
    pub permissions_boundary: Option<AttachedPermissionsBoundary>,
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<Vec<Tag>>,
    #[serde(rename = "RoleLastUsed", skip_serializing_if = "Option::is_none")]
    pub role_last_used: Option<EmptyOutput>,
}

#[derive(Clone, Default, PartialEq, Serialize)]
pub struct RootCredentials {
    #[serde(rename = "AccountId")]
    pub account_id: String,
    #[serde(rename = "AccessKeyId")]
    pub access_key_id: String,
    #[serde(rename = "SecretAccessKey")]
    pub secret_access_key: String,
}

impl std::fmt::Debug for RootCredentials {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("RootCredentials").finish_non_exhaustive()
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct SetAccountLimitRequest {
    pub account_id: String,
    pub name: String,
    pub limit: Option<u64>,
}

impl validation::Validate for SetAccountLimitRequest {
    type Unchecked = unchecked::SetAccountLimitRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let account_id = violations.required(at.member("accountId"), unchecked.account_id, &rules::CLUSTER_ACCOUNT_ID_TYPE);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::LIMIT_VALUE_TYPE);
        let name = violations.required(at.member("name"), unchecked.name, &rules::LIMIT_NAME_TYPE);
        Some(Self { account_id: account_id?, name: name?, limit })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct SetDefaultPolicyVersionRequest {
    pub policy_arn: String,
    pub version_id: String,
}

impl validation::Validate for SetDefaultPolicyVersionRequest {
    type Unchecked = unchecked::SetDefaultPolicyVersionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy_arn = violations.required(at.member("policyArn"), unchecked.policy_arn, &rules::ARN_TYPE);
        let version_id = violations.required(at.member("versionId"), unchecked.version_id, &rules::POLICY_VERSION_ID_TYPE);
        Some(Self { policy_arn: policy_arn?, version_id: version_id? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct SimulateCustomPolicyRequest {
    pub policy_input_list: Vec<String>,
    pub permissions_boundary_policy_input_list: Option<Vec<String>>,
    pub ordered_organization_policy_input_list: Option<Vec<OrderedOrganizationPolicyType>>,
    pub action_names: Vec<String>,
    pub resource_arns: Option<Vec<String>>,
    pub resource_policy: Option<String>,
    pub resource_owner: Option<String>,
    pub caller_arn: Option<String>,
    pub context_entries: Option<Vec<ContextEntry>>,
    pub resource_handling_option: Option<String>,
    pub max_items: Option<u32>,
    pub marker: Option<String>,
}

impl validation::Validate for SimulateCustomPolicyRequest {
    type Unchecked = unchecked::SimulateCustomPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let action_names = violations.required(at.member("actionNames"), unchecked.action_names, &rules::ACTION_NAME_LIST_TYPE);
        let caller_arn = violations.optional(at.member("callerArn"), unchecked.caller_arn, &rules::RESOURCE_NAME_TYPE);
        let context_entries = violations.optional(at.member("contextEntries"), unchecked.context_entries, &rules::CONTEXT_ENTRY_LIST_TYPE);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let ordered_organization_policy_input_list = violations.optional(at.member("orderedOrganizationPolicyInputList"), unchecked.ordered_organization_policy_input_list, &rules::ORGANIZATION_POLICY_LIST_TYPE);
        let permissions_boundary_policy_input_list = violations.optional(at.member("permissionsBoundaryPolicyInputList"), unchecked.permissions_boundary_policy_input_list, &rules::SIMULATION_POLICY_LIST_TYPE);
        let policy_input_list = violations.required(at.member("policyInputList"), unchecked.policy_input_list, &rules::SIMULATION_POLICY_LIST_TYPE);
        let resource_arns = violations.optional(at.member("resourceArns"), unchecked.resource_arns, &rules::RESOURCE_NAME_LIST_TYPE);
        let resource_handling_option = violations.optional(at.member("resourceHandlingOption"), unchecked.resource_handling_option, &rules::RESOURCE_HANDLING_OPTION_TYPE);
        let resource_owner = violations.optional(at.member("resourceOwner"), unchecked.resource_owner, &rules::RESOURCE_NAME_TYPE);
        let resource_policy = violations.optional(at.member("resourcePolicy"), unchecked.resource_policy, &rules::POLICY_DOCUMENT_TYPE);
        Some(Self { policy_input_list: policy_input_list?, permissions_boundary_policy_input_list, ordered_organization_policy_input_list, action_names: action_names?, resource_arns, resource_policy, resource_owner, caller_arn, context_entries, resource_handling_option, max_items, marker })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SimulatePolicyResponse {
    #[serde(rename = "EvaluationResults", skip_serializing_if = "Option::is_none")]
    pub evaluation_results: Option<Vec<crate::simulation::SimulatedDecision>>,
    #[serde(rename = "IsTruncated", skip_serializing_if = "Option::is_none")]
    pub is_truncated: Option<bool>,
    #[serde(rename = "Marker", skip_serializing_if = "Option::is_none")]
    pub marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct SimulatePrincipalPolicyRequest {
    pub policy_source_arn: String,
    pub policy_input_list: Option<Vec<String>>,
    pub permissions_boundary_policy_input_list: Option<Vec<String>>,
    pub policy_exclusion_list: Option<Vec<PolicyIdentifier>>,
    pub action_names: Vec<String>,
    pub resource_arns: Option<Vec<String>>,
    pub resource_policy: Option<String>,
    pub resource_owner: Option<String>,
    pub caller_arn: Option<String>,
    pub context_entries: Option<Vec<ContextEntry>>,
    pub resource_handling_option: Option<String>,
    pub max_items: Option<u32>,
    pub marker: Option<String>,
}

impl validation::Validate for SimulatePrincipalPolicyRequest {
    type Unchecked = unchecked::SimulatePrincipalPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let action_names = violations.required(at.member("actionNames"), unchecked.action_names, &rules::ACTION_NAME_LIST_TYPE);
        let caller_arn = violations.optional(at.member("callerArn"), unchecked.caller_arn, &rules::RESOURCE_NAME_TYPE);
        let context_entries = violations.optional(at.member("contextEntries"), unchecked.context_entries, &rules::CONTEXT_ENTRY_LIST_TYPE);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_ITEMS_TYPE);
        let permissions_boundary_policy_input_list = violations.optional(at.member("permissionsBoundaryPolicyInputList"), unchecked.permissions_boundary_policy_input_list, &rules::SIMULATION_POLICY_LIST_TYPE);
        let policy_exclusion_list = violations.optional(at.member("policyExclusionList"), unchecked.policy_exclusion_list, &rules::POLICY_EXCLUSIONS_LIST_TYPE);
        let policy_input_list = violations.optional(at.member("policyInputList"), unchecked.policy_input_list, &rules::SIMULATION_POLICY_LIST_TYPE);
        let policy_source_arn = violations.required(at.member("policySourceArn"), unchecked.policy_source_arn, &rules::ARN_TYPE);
        let resource_arns = violations.optional(at.member("resourceArns"), unchecked.resource_arns, &rules::RESOURCE_NAME_LIST_TYPE);
        let resource_handling_option = violations.optional(at.member("resourceHandlingOption"), unchecked.resource_handling_option, &rules::RESOURCE_HANDLING_OPTION_TYPE);
        let resource_owner = violations.optional(at.member("resourceOwner"), unchecked.resource_owner, &rules::RESOURCE_NAME_TYPE);
        let resource_policy = violations.optional(at.member("resourcePolicy"), unchecked.resource_policy, &rules::POLICY_DOCUMENT_TYPE);
        Some(Self { policy_source_arn: policy_source_arn?, policy_input_list, permissions_boundary_policy_input_list, policy_exclusion_list, action_names: action_names?, resource_arns, resource_policy, resource_owner, caller_arn, context_entries, resource_handling_option, max_items, marker })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Tag {
    #[serde(rename = "Key")]
    pub key: String,
    #[serde(rename = "Value")]
    pub value: String,
}

impl validation::Validate for Tag {
    type Unchecked = unchecked::Tag;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key = violations.required(at.member("key"), unchecked.key, &rules::TAG_KEY_TYPE);
        let value = violations.required(at.member("value"), unchecked.value, &rules::TAG_VALUE_TYPE);
        Some(Self { key: key?, value: value? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct TagInstanceProfileRequest {
    pub instance_profile_name: String,
    pub tags: Vec<Tag>,
}

impl validation::Validate for TagInstanceProfileRequest {
    type Unchecked = unchecked::TagInstanceProfileRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let instance_profile_name = violations.required(at.member("instanceProfileName"), unchecked.instance_profile_name, &rules::INSTANCE_PROFILE_NAME_TYPE);
        let tags = violations.required(at.member("tags"), unchecked.tags, &rules::TAG_LIST_TYPE);
        Some(Self { instance_profile_name: instance_profile_name?, tags: tags? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct TagOpenIdConnectProviderRequest {
    pub open_id_connect_provider_arn: String,
    pub tags: Vec<Tag>,
}

impl validation::Validate for TagOpenIdConnectProviderRequest {
    type Unchecked = unchecked::TagOpenIdConnectProviderRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let open_id_connect_provider_arn = violations.required(at.member("openIDConnectProviderArn"), unchecked.open_id_connect_provider_arn, &rules::ARN_TYPE);
        let tags = violations.required(at.member("tags"), unchecked.tags, &rules::TAG_LIST_TYPE);
        Some(Self { open_id_connect_provider_arn: open_id_connect_provider_arn?, tags: tags? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct TagPolicyRequest {
    pub policy_arn: String,
    pub tags: Vec<Tag>,
}

impl validation::Validate for TagPolicyRequest {
    type Unchecked = unchecked::TagPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy_arn = violations.required(at.member("policyArn"), unchecked.policy_arn, &rules::ARN_TYPE);
        let tags = violations.required(at.member("tags"), unchecked.tags, &rules::TAG_LIST_TYPE);
        Some(Self { policy_arn: policy_arn?, tags: tags? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct TagRoleRequest {
    pub role_name: String,
    pub tags: Vec<Tag>,
}

impl validation::Validate for TagRoleRequest {
    type Unchecked = unchecked::TagRoleRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        let tags = violations.required(at.member("tags"), unchecked.tags, &rules::TAG_LIST_TYPE);
        Some(Self { role_name: role_name?, tags: tags? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct TagUserRequest {
    pub user_name: String,
    pub tags: Vec<Tag>,
}

impl validation::Validate for TagUserRequest {
    type Unchecked = unchecked::TagUserRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let tags = violations.required(at.member("tags"), unchecked.tags, &rules::TAG_LIST_TYPE);
        let user_name = violations.required(at.member("userName"), unchecked.user_name, &rules::EXISTING_USER_NAME_TYPE);
        Some(Self { user_name: user_name?, tags: tags? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UntagInstanceProfileRequest {
    pub instance_profile_name: String,
    pub tag_keys: Vec<String>,
}

impl validation::Validate for UntagInstanceProfileRequest {
    type Unchecked = unchecked::UntagInstanceProfileRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let instance_profile_name = violations.required(at.member("instanceProfileName"), unchecked.instance_profile_name, &rules::INSTANCE_PROFILE_NAME_TYPE);
        let tag_keys = violations.required(at.member("tagKeys"), unchecked.tag_keys, &rules::TAG_KEY_LIST_TYPE);
        Some(Self { instance_profile_name: instance_profile_name?, tag_keys: tag_keys? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UntagOpenIdConnectProviderRequest {
    pub open_id_connect_provider_arn: String,
    pub tag_keys: Vec<String>,
}

impl validation::Validate for UntagOpenIdConnectProviderRequest {
    type Unchecked = unchecked::UntagOpenIdConnectProviderRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let open_id_connect_provider_arn = violations.required(at.member("openIDConnectProviderArn"), unchecked.open_id_connect_provider_arn, &rules::ARN_TYPE);
        let tag_keys = violations.required(at.member("tagKeys"), unchecked.tag_keys, &rules::TAG_KEY_LIST_TYPE);
        Some(Self { open_id_connect_provider_arn: open_id_connect_provider_arn?, tag_keys: tag_keys? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UntagPolicyRequest {
    pub policy_arn: String,
    pub tag_keys: Vec<String>,
}

impl validation::Validate for UntagPolicyRequest {
    type Unchecked = unchecked::UntagPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy_arn = violations.required(at.member("policyArn"), unchecked.policy_arn, &rules::ARN_TYPE);
        let tag_keys = violations.required(at.member("tagKeys"), unchecked.tag_keys, &rules::TAG_KEY_LIST_TYPE);
        Some(Self { policy_arn: policy_arn?, tag_keys: tag_keys? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UntagRoleRequest {
    pub role_name: String,
    pub tag_keys: Vec<String>,
}

impl validation::Validate for UntagRoleRequest {
    type Unchecked = unchecked::UntagRoleRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        let tag_keys = violations.required(at.member("tagKeys"), unchecked.tag_keys, &rules::TAG_KEY_LIST_TYPE);
        Some(Self { role_name: role_name?, tag_keys: tag_keys? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UntagUserRequest {
    pub user_name: String,
    pub tag_keys: Vec<String>,
}

impl validation::Validate for UntagUserRequest {
    type Unchecked = unchecked::UntagUserRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let tag_keys = violations.required(at.member("tagKeys"), unchecked.tag_keys, &rules::TAG_KEY_LIST_TYPE);
        let user_name = violations.required(at.member("userName"), unchecked.user_name, &rules::EXISTING_USER_NAME_TYPE);
        Some(Self { user_name: user_name?, tag_keys: tag_keys? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateAccessKeyRequest {
    pub user_name: Option<String>,
    pub access_key_id: String,
    pub status: StatusType,
}

impl validation::Validate for UpdateAccessKeyRequest {
    type Unchecked = unchecked::UpdateAccessKeyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let access_key_id = violations.required(at.member("accessKeyId"), unchecked.access_key_id, &rules::ACCESS_KEY_ID_TYPE);
        let status = violations.required(at.member("status"), unchecked.status, &rules::STATUS_TYPE);
        let user_name = violations.optional(at.member("userName"), unchecked.user_name, &rules::EXISTING_USER_NAME_TYPE);
        Some(Self { user_name, access_key_id: access_key_id?, status: status? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateAssumeRolePolicyRequest {
    pub role_name: String,
    pub policy_document: String,
}

impl validation::Validate for UpdateAssumeRolePolicyRequest {
    type Unchecked = unchecked::UpdateAssumeRolePolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy_document = violations.required(at.member("policyDocument"), unchecked.policy_document, &rules::POLICY_DOCUMENT_TYPE);
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        Some(Self { role_name: role_name?, policy_document: policy_document? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateGroupRequest {
    pub group_name: String,
    pub new_path: Option<String>,
    pub new_group_name: Option<String>,
}

impl validation::Validate for UpdateGroupRequest {
    type Unchecked = unchecked::UpdateGroupRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let group_name = violations.required(at.member("groupName"), unchecked.group_name, &rules::GROUP_NAME_TYPE);
        let new_group_name = violations.optional(at.member("newGroupName"), unchecked.new_group_name, &rules::GROUP_NAME_TYPE);
        let new_path = violations.optional(at.member("newPath"), unchecked.new_path, &rules::PATH_TYPE);
        Some(Self { group_name: group_name?, new_path, new_group_name })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateOpenIdConnectProviderThumbprintRequest {
    pub open_id_connect_provider_arn: String,
    pub thumbprint_list: Vec<String>,
}

impl validation::Validate for UpdateOpenIdConnectProviderThumbprintRequest {
    type Unchecked = unchecked::UpdateOpenIdConnectProviderThumbprintRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let open_id_connect_provider_arn = violations.required(at.member("openIDConnectProviderArn"), unchecked.open_id_connect_provider_arn, &rules::ARN_TYPE);
        let thumbprint_list = violations.required(at.member("thumbprintList"), unchecked.thumbprint_list, &rules::THUMBPRINT_LIST_TYPE);
        Some(Self { open_id_connect_provider_arn: open_id_connect_provider_arn?, thumbprint_list: thumbprint_list? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateRoleDescriptionRequest {
    pub role_name: String,
    pub description: String,
}

impl validation::Validate for UpdateRoleDescriptionRequest {
    type Unchecked = unchecked::UpdateRoleDescriptionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let description = violations.required(at.member("description"), unchecked.description, &rules::ROLE_DESCRIPTION_TYPE);
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        Some(Self { role_name: role_name?, description: description? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct UpdateRoleDescriptionResponse {
    #[serde(rename = "Role", skip_serializing_if = "Option::is_none")]
    pub role: Option<Role>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateRoleRequest {
    pub role_name: String,
    pub description: Option<String>,
    pub max_session_duration: Option<u32>,
    pub max_signin_session_duration: Option<u32>,
    pub reset_max_signin_session_duration: Option<bool>,
}

impl validation::Validate for UpdateRoleRequest {
    type Unchecked = unchecked::UpdateRoleRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let description = violations.optional(at.member("description"), unchecked.description, &rules::ROLE_DESCRIPTION_TYPE);
        let max_session_duration = violations.optional(at.member("maxSessionDuration"), unchecked.max_session_duration, &rules::ROLE_MAX_SESSION_DURATION_TYPE);
        let max_signin_session_duration = violations.optional(at.member("maxSigninSessionDuration"), unchecked.max_signin_session_duration, &rules::MAX_SIGNIN_SESSION_DURATION_TYPE);
        let reset_max_signin_session_duration = violations.optional(at.member("resetMaxSigninSessionDuration"), unchecked.reset_max_signin_session_duration, &rules::BOOLEAN_OBJECT_TYPE);
        let role_name = violations.required(at.member("roleName"), unchecked.role_name, &rules::ROLE_NAME_TYPE);
        Some(Self { role_name: role_name?, description, max_session_duration, max_signin_session_duration, reset_max_signin_session_duration })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct UpdateRoleResponse {
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateUserRequest {
    pub user_name: String,
    pub new_path: Option<String>,
    pub new_user_name: Option<String>,
}

impl validation::Validate for UpdateUserRequest {
    type Unchecked = unchecked::UpdateUserRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let new_path = violations.optional(at.member("newPath"), unchecked.new_path, &rules::PATH_TYPE);
        let new_user_name = violations.optional(at.member("newUserName"), unchecked.new_user_name, &rules::USER_NAME_TYPE);
        let user_name = violations.required(at.member("userName"), unchecked.user_name, &rules::EXISTING_USER_NAME_TYPE);
        Some(Self { user_name: user_name?, new_path, new_user_name })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct User {
    #[serde(rename = "Path")]
    pub path: String,
    #[serde(rename = "UserName")]
    pub user_name: String,
    #[serde(rename = "UserId")]
    pub user_id: String,
    #[serde(rename = "Arn")]
    pub arn: String,
    #[serde(rename = "CreateDate")]
    pub create_date: api_wire::timestamp::Timestamp,
    #[serde(rename = "PermissionsBoundary", skip_serializing_if = "Option::is_none")]
    pub permissions_boundary: Option<AttachedPermissionsBoundary>,
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<Vec<Tag>>,
}

enumeration!(AssignmentStatusType {
    Assigned = "Assigned",
    Unassigned = "Unassigned",
    Any = "Any",
});

enumeration!(PolicyScopeType {
    All = "All",
    Aws = "AWS",
    Local = "Local",
});

enumeration!(StatusType {
    Active = "Active",
    Inactive = "Inactive",
});

pub type AddClientIdToOpenIdConnectProviderInput = AddClientIdToOpenIdConnectProviderRequest;

impl validation::ValidatedRequest for AddClientIdToOpenIdConnectProviderRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for AddClientIdToOpenIdConnectProviderRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type AddRoleToInstanceProfileInput = AddRoleToInstanceProfileRequest;

impl validation::ValidatedRequest for AddRoleToInstanceProfileRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for AddRoleToInstanceProfileRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type AddUserToGroupInput = AddUserToGroupRequest;

impl validation::ValidatedRequest for AddUserToGroupRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for AddUserToGroupRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type AttachGroupPolicyInput = AttachGroupPolicyRequest;

impl validation::ValidatedRequest for AttachGroupPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for AttachGroupPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type AttachRolePolicyInput = AttachRolePolicyRequest;

impl validation::ValidatedRequest for AttachRolePolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for AttachRolePolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type AttachUserPolicyInput = AttachUserPolicyRequest;

impl validation::ValidatedRequest for AttachUserPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for AttachUserPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateAccessKeyInput = CreateAccessKeyRequest;

pub type CreateAccessKeyOutput = CreateAccessKeyResponse;

impl validation::ValidatedRequest for CreateAccessKeyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateAccessKeyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateAccountInput = CreateAccountRequest;

pub type CreateAccountOutput = RootCredentials;

impl validation::ValidatedRequest for CreateAccountRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateAccountRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateAccountAliasInput = CreateAccountAliasRequest;

impl validation::ValidatedRequest for CreateAccountAliasRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateAccountAliasRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateGroupInput = CreateGroupRequest;

pub type CreateGroupOutput = CreateGroupResponse;

impl validation::ValidatedRequest for CreateGroupRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateGroupRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateInstanceProfileInput = CreateInstanceProfileRequest;

pub type CreateInstanceProfileOutput = CreateInstanceProfileResponse;

impl validation::ValidatedRequest for CreateInstanceProfileRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateInstanceProfileRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateOpenIdConnectProviderInput = CreateOpenIdConnectProviderRequest;

pub type CreateOpenIdConnectProviderOutput = CreateOpenIdConnectProviderResponse;

impl validation::ValidatedRequest for CreateOpenIdConnectProviderRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateOpenIdConnectProviderRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreatePolicyInput = CreatePolicyRequest;

pub type CreatePolicyOutput = CreatePolicyResponse;

impl validation::ValidatedRequest for CreatePolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreatePolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreatePolicyVersionInput = CreatePolicyVersionRequest;

pub type CreatePolicyVersionOutput = CreatePolicyVersionResponse;

impl validation::ValidatedRequest for CreatePolicyVersionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreatePolicyVersionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateRoleInput = CreateRoleRequest;

pub type CreateRoleOutput = CreateRoleResponse;

impl validation::ValidatedRequest for CreateRoleRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateRoleRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateUserInput = CreateUserRequest;

pub type CreateUserOutput = CreateUserResponse;

impl validation::ValidatedRequest for CreateUserRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateUserRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteAccessKeyInput = DeleteAccessKeyRequest;

impl validation::ValidatedRequest for DeleteAccessKeyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteAccessKeyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteAccountAliasInput = DeleteAccountAliasRequest;

impl validation::ValidatedRequest for DeleteAccountAliasRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteAccountAliasRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteGroupInput = DeleteGroupRequest;

impl validation::ValidatedRequest for DeleteGroupRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteGroupRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteGroupPolicyInput = DeleteGroupPolicyRequest;

impl validation::ValidatedRequest for DeleteGroupPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteGroupPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteInstanceProfileInput = DeleteInstanceProfileRequest;

impl validation::ValidatedRequest for DeleteInstanceProfileRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteInstanceProfileRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteLoginProfileInput = DeleteLoginProfileRequest;

impl validation::ValidatedRequest for DeleteLoginProfileRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteLoginProfileRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteOpenIdConnectProviderInput = DeleteOpenIdConnectProviderRequest;

impl validation::ValidatedRequest for DeleteOpenIdConnectProviderRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteOpenIdConnectProviderRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeletePolicyInput = DeletePolicyRequest;

impl validation::ValidatedRequest for DeletePolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeletePolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeletePolicyVersionInput = DeletePolicyVersionRequest;

impl validation::ValidatedRequest for DeletePolicyVersionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeletePolicyVersionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteRoleInput = DeleteRoleRequest;

impl validation::ValidatedRequest for DeleteRoleRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteRoleRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteRolePermissionsBoundaryInput = DeleteRolePermissionsBoundaryRequest;

impl validation::ValidatedRequest for DeleteRolePermissionsBoundaryRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteRolePermissionsBoundaryRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteRolePolicyInput = DeleteRolePolicyRequest;

impl validation::ValidatedRequest for DeleteRolePolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteRolePolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteUserInput = DeleteUserRequest;

impl validation::ValidatedRequest for DeleteUserRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteUserRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteUserPermissionsBoundaryInput = DeleteUserPermissionsBoundaryRequest;

impl validation::ValidatedRequest for DeleteUserPermissionsBoundaryRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteUserPermissionsBoundaryRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteUserPolicyInput = DeleteUserPolicyRequest;

impl validation::ValidatedRequest for DeleteUserPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteUserPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DetachGroupPolicyInput = DetachGroupPolicyRequest;

impl validation::ValidatedRequest for DetachGroupPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DetachGroupPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DetachRolePolicyInput = DetachRolePolicyRequest;

impl validation::ValidatedRequest for DetachRolePolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DetachRolePolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DetachUserPolicyInput = DetachUserPolicyRequest;

impl validation::ValidatedRequest for DetachUserPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DetachUserPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetAccountLimitsInput = GetAccountLimitsRequest;

pub type GetAccountLimitsOutput = GetAccountLimitsResponse;

impl validation::ValidatedRequest for GetAccountLimitsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetAccountLimitsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetGroupInput = GetGroupRequest;

pub type GetGroupOutput = GetGroupResponse;

impl validation::ValidatedRequest for GetGroupRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetGroupRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetGroupPolicyInput = GetGroupPolicyRequest;

pub type GetGroupPolicyOutput = GetGroupPolicyResponse;

impl validation::ValidatedRequest for GetGroupPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetGroupPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetInstanceProfileInput = GetInstanceProfileRequest;

pub type GetInstanceProfileOutput = GetInstanceProfileResponse;

impl validation::ValidatedRequest for GetInstanceProfileRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetInstanceProfileRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetOpenIdConnectProviderInput = GetOpenIdConnectProviderRequest;

pub type GetOpenIdConnectProviderOutput = GetOpenIdConnectProviderResponse;

impl validation::ValidatedRequest for GetOpenIdConnectProviderRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetOpenIdConnectProviderRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetPolicyInput = GetPolicyRequest;

pub type GetPolicyOutput = GetPolicyResponse;

impl validation::ValidatedRequest for GetPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetPolicyVersionInput = GetPolicyVersionRequest;

pub type GetPolicyVersionOutput = GetPolicyVersionResponse;

impl validation::ValidatedRequest for GetPolicyVersionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetPolicyVersionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetRoleInput = GetRoleRequest;

pub type GetRoleOutput = GetRoleResponse;

impl validation::ValidatedRequest for GetRoleRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetRoleRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetRolePolicyInput = GetRolePolicyRequest;

pub type GetRolePolicyOutput = GetRolePolicyResponse;

impl validation::ValidatedRequest for GetRolePolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetRolePolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetUserInput = GetUserRequest;

pub type GetUserOutput = GetUserResponse;

impl validation::ValidatedRequest for GetUserRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetUserRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetUserPolicyInput = GetUserPolicyRequest;

pub type GetUserPolicyOutput = GetUserPolicyResponse;

impl validation::ValidatedRequest for GetUserPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetUserPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListAccessKeysInput = ListAccessKeysRequest;

pub type ListAccessKeysOutput = ListAccessKeysResponse;

impl validation::ValidatedRequest for ListAccessKeysRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListAccessKeysRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListAccountAliasesInput = ListAccountAliasesRequest;

pub type ListAccountAliasesOutput = ListAccountAliasesResponse;

impl validation::ValidatedRequest for ListAccountAliasesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListAccountAliasesRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListAccountsInput = ListAccountsRequest;

pub type ListAccountsOutput = ListAccountsResponse;

impl validation::ValidatedRequest for ListAccountsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListAccountsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListAttachedGroupPoliciesInput = ListAttachedGroupPoliciesRequest;

pub type ListAttachedGroupPoliciesOutput = ListAttachedGroupPoliciesResponse;

impl validation::ValidatedRequest for ListAttachedGroupPoliciesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListAttachedGroupPoliciesRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListAttachedRolePoliciesInput = ListAttachedRolePoliciesRequest;

pub type ListAttachedRolePoliciesOutput = ListAttachedRolePoliciesResponse;

impl validation::ValidatedRequest for ListAttachedRolePoliciesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListAttachedRolePoliciesRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListAttachedUserPoliciesInput = ListAttachedUserPoliciesRequest;

pub type ListAttachedUserPoliciesOutput = ListAttachedUserPoliciesResponse;

impl validation::ValidatedRequest for ListAttachedUserPoliciesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListAttachedUserPoliciesRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListEntitiesForPolicyInput = ListEntitiesForPolicyRequest;

pub type ListEntitiesForPolicyOutput = ListEntitiesForPolicyResponse;

impl validation::ValidatedRequest for ListEntitiesForPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListEntitiesForPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListGroupPoliciesInput = ListGroupPoliciesRequest;

pub type ListGroupPoliciesOutput = ListGroupPoliciesResponse;

impl validation::ValidatedRequest for ListGroupPoliciesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListGroupPoliciesRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListGroupsInput = ListGroupsRequest;

pub type ListGroupsOutput = ListGroupsResponse;

impl validation::ValidatedRequest for ListGroupsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListGroupsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListGroupsForUserInput = ListGroupsForUserRequest;

pub type ListGroupsForUserOutput = ListGroupsForUserResponse;

impl validation::ValidatedRequest for ListGroupsForUserRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListGroupsForUserRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListInstanceProfileTagsInput = ListInstanceProfileTagsRequest;

pub type ListInstanceProfileTagsOutput = ListInstanceProfileTagsResponse;

impl validation::ValidatedRequest for ListInstanceProfileTagsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListInstanceProfileTagsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListInstanceProfilesInput = ListInstanceProfilesRequest;

pub type ListInstanceProfilesOutput = ListInstanceProfilesResponse;

impl validation::ValidatedRequest for ListInstanceProfilesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListInstanceProfilesRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListInstanceProfilesForRoleInput = ListInstanceProfilesForRoleRequest;

pub type ListInstanceProfilesForRoleOutput = ListInstanceProfilesForRoleResponse;

impl validation::ValidatedRequest for ListInstanceProfilesForRoleRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListInstanceProfilesForRoleRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListMfaDevicesInput = ListMfaDevicesRequest;

pub type ListMfaDevicesOutput = ListMfaDevicesResponse;

impl validation::ValidatedRequest for ListMfaDevicesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListMfaDevicesRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListOpenIdConnectProviderTagsInput = ListOpenIdConnectProviderTagsRequest;

pub type ListOpenIdConnectProviderTagsOutput = ListOpenIdConnectProviderTagsResponse;

impl validation::ValidatedRequest for ListOpenIdConnectProviderTagsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListOpenIdConnectProviderTagsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListOpenIdConnectProvidersInput = ListOpenIdConnectProvidersRequest;

pub type ListOpenIdConnectProvidersOutput = ListOpenIdConnectProvidersResponse;

impl validation::ValidatedRequest for ListOpenIdConnectProvidersRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListOpenIdConnectProvidersRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListPoliciesInput = ListPoliciesRequest;

pub type ListPoliciesOutput = ListPoliciesResponse;

impl validation::ValidatedRequest for ListPoliciesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListPoliciesRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListPolicyTagsInput = ListPolicyTagsRequest;

pub type ListPolicyTagsOutput = ListPolicyTagsResponse;

impl validation::ValidatedRequest for ListPolicyTagsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListPolicyTagsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListPolicyVersionsInput = ListPolicyVersionsRequest;

pub type ListPolicyVersionsOutput = ListPolicyVersionsResponse;

impl validation::ValidatedRequest for ListPolicyVersionsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListPolicyVersionsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListRolePoliciesInput = ListRolePoliciesRequest;

pub type ListRolePoliciesOutput = ListRolePoliciesResponse;

impl validation::ValidatedRequest for ListRolePoliciesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListRolePoliciesRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListRoleTagsInput = ListRoleTagsRequest;

pub type ListRoleTagsOutput = ListRoleTagsResponse;

impl validation::ValidatedRequest for ListRoleTagsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListRoleTagsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListRolesInput = ListRolesRequest;

pub type ListRolesOutput = ListRolesResponse;

impl validation::ValidatedRequest for ListRolesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListRolesRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListSshPublicKeysInput = ListSshPublicKeysRequest;

pub type ListSshPublicKeysOutput = ListSshPublicKeysResponse;

impl validation::ValidatedRequest for ListSshPublicKeysRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListSshPublicKeysRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListServiceSpecificCredentialsInput = ListServiceSpecificCredentialsRequest;

pub type ListServiceSpecificCredentialsOutput = ListServiceSpecificCredentialsResponse;

impl validation::ValidatedRequest for ListServiceSpecificCredentialsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListServiceSpecificCredentialsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListSigningCertificatesInput = ListSigningCertificatesRequest;

pub type ListSigningCertificatesOutput = ListSigningCertificatesResponse;

impl validation::ValidatedRequest for ListSigningCertificatesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListSigningCertificatesRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListUserPoliciesInput = ListUserPoliciesRequest;

pub type ListUserPoliciesOutput = ListUserPoliciesResponse;

impl validation::ValidatedRequest for ListUserPoliciesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListUserPoliciesRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListUserTagsInput = ListUserTagsRequest;

pub type ListUserTagsOutput = ListUserTagsResponse;

impl validation::ValidatedRequest for ListUserTagsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListUserTagsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListUsersInput = ListUsersRequest;

pub type ListUsersOutput = ListUsersResponse;

impl validation::ValidatedRequest for ListUsersRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListUsersRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListVirtualMfaDevicesInput = ListVirtualMfaDevicesRequest;

pub type ListVirtualMfaDevicesOutput = ListVirtualMfaDevicesResponse;

impl validation::ValidatedRequest for ListVirtualMfaDevicesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListVirtualMfaDevicesRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type PutGroupPolicyInput = PutGroupPolicyRequest;

impl validation::ValidatedRequest for PutGroupPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for PutGroupPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type PutRolePermissionsBoundaryInput = PutRolePermissionsBoundaryRequest;

impl validation::ValidatedRequest for PutRolePermissionsBoundaryRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for PutRolePermissionsBoundaryRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type PutRolePolicyInput = PutRolePolicyRequest;

impl validation::ValidatedRequest for PutRolePolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for PutRolePolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type PutUserPermissionsBoundaryInput = PutUserPermissionsBoundaryRequest;

impl validation::ValidatedRequest for PutUserPermissionsBoundaryRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for PutUserPermissionsBoundaryRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type PutUserPolicyInput = PutUserPolicyRequest;

impl validation::ValidatedRequest for PutUserPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for PutUserPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type RemoveClientIdFromOpenIdConnectProviderInput = RemoveClientIdFromOpenIdConnectProviderRequest;

impl validation::ValidatedRequest for RemoveClientIdFromOpenIdConnectProviderRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for RemoveClientIdFromOpenIdConnectProviderRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type RemoveRoleFromInstanceProfileInput = RemoveRoleFromInstanceProfileRequest;

impl validation::ValidatedRequest for RemoveRoleFromInstanceProfileRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for RemoveRoleFromInstanceProfileRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type RemoveUserFromGroupInput = RemoveUserFromGroupRequest;

impl validation::ValidatedRequest for RemoveUserFromGroupRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for RemoveUserFromGroupRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ResetAccountRootKeysInput = ResetAccountRootKeysRequest;

pub type ResetAccountRootKeysOutput = RootCredentials;

impl validation::ValidatedRequest for ResetAccountRootKeysRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ResetAccountRootKeysRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type SetAccountLimitInput = SetAccountLimitRequest;

impl validation::ValidatedRequest for SetAccountLimitRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for SetAccountLimitRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type SetDefaultPolicyVersionInput = SetDefaultPolicyVersionRequest;

impl validation::ValidatedRequest for SetDefaultPolicyVersionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for SetDefaultPolicyVersionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type SimulateCustomPolicyInput = SimulateCustomPolicyRequest;

pub type SimulateCustomPolicyOutput = SimulatePolicyResponse;

impl validation::ValidatedRequest for SimulateCustomPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for SimulateCustomPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type SimulatePrincipalPolicyInput = SimulatePrincipalPolicyRequest;

pub type SimulatePrincipalPolicyOutput = SimulatePolicyResponse;

impl validation::ValidatedRequest for SimulatePrincipalPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for SimulatePrincipalPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type TagInstanceProfileInput = TagInstanceProfileRequest;

impl validation::ValidatedRequest for TagInstanceProfileRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for TagInstanceProfileRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type TagOpenIdConnectProviderInput = TagOpenIdConnectProviderRequest;

impl validation::ValidatedRequest for TagOpenIdConnectProviderRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for TagOpenIdConnectProviderRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type TagPolicyInput = TagPolicyRequest;

impl validation::ValidatedRequest for TagPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for TagPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type TagRoleInput = TagRoleRequest;

impl validation::ValidatedRequest for TagRoleRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for TagRoleRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type TagUserInput = TagUserRequest;

impl validation::ValidatedRequest for TagUserRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for TagUserRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UntagInstanceProfileInput = UntagInstanceProfileRequest;

impl validation::ValidatedRequest for UntagInstanceProfileRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UntagInstanceProfileRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UntagOpenIdConnectProviderInput = UntagOpenIdConnectProviderRequest;

impl validation::ValidatedRequest for UntagOpenIdConnectProviderRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UntagOpenIdConnectProviderRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UntagPolicyInput = UntagPolicyRequest;

impl validation::ValidatedRequest for UntagPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UntagPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UntagRoleInput = UntagRoleRequest;

impl validation::ValidatedRequest for UntagRoleRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UntagRoleRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UntagUserInput = UntagUserRequest;

impl validation::ValidatedRequest for UntagUserRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UntagUserRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UpdateAccessKeyInput = UpdateAccessKeyRequest;

impl validation::ValidatedRequest for UpdateAccessKeyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateAccessKeyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UpdateAssumeRolePolicyInput = UpdateAssumeRolePolicyRequest;

impl validation::ValidatedRequest for UpdateAssumeRolePolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateAssumeRolePolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UpdateGroupInput = UpdateGroupRequest;

impl validation::ValidatedRequest for UpdateGroupRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateGroupRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UpdateOpenIdConnectProviderThumbprintInput = UpdateOpenIdConnectProviderThumbprintRequest;

impl validation::ValidatedRequest for UpdateOpenIdConnectProviderThumbprintRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateOpenIdConnectProviderThumbprintRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UpdateRoleInput = UpdateRoleRequest;

pub type UpdateRoleOutput = UpdateRoleResponse;

impl validation::ValidatedRequest for UpdateRoleRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateRoleRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UpdateRoleDescriptionInput = UpdateRoleDescriptionRequest;

pub type UpdateRoleDescriptionOutput = UpdateRoleDescriptionResponse;

impl validation::ValidatedRequest for UpdateRoleDescriptionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateRoleDescriptionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UpdateUserInput = UpdateUserRequest;

impl validation::ValidatedRequest for UpdateUserRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateUserRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

/// Requests as they are decoded, before validation.
pub mod unchecked {
    use serde::Deserialize;

    #[derive(Default, Deserialize)]
    pub struct AddClientIdToOpenIdConnectProviderRequest {
        #[serde(rename = "OpenIDConnectProviderArn")]
        pub open_id_connect_provider_arn: Option<String>,
        #[serde(rename = "ClientID")]
        pub client_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct AddRoleToInstanceProfileRequest {
        #[serde(rename = "InstanceProfileName")]
        pub instance_profile_name: Option<String>,
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct AddUserToGroupRequest {
        #[serde(rename = "GroupName")]
        pub group_name: Option<String>,
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct AttachGroupPolicyRequest {
        #[serde(rename = "GroupName")]
        pub group_name: Option<String>,
        #[serde(rename = "PolicyArn")]
        pub policy_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct AttachRolePolicyRequest {
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
        #[serde(rename = "PolicyArn")]
        pub policy_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct AttachUserPolicyRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "PolicyArn")]
        pub policy_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ContextEntry {
        #[serde(rename = "ContextKeyName")]
        pub context_key_name: Option<String>,
        #[serde(rename = "ContextKeyValues")]
        pub context_key_values: Option<Vec<String>>,
        #[serde(rename = "ContextKeyType")]
        pub context_key_type: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ContextProvider {
        #[serde(rename = "KeyDefinitionList")]
        pub key_definition_list: Option<Vec<ContextProviderKeyDefinition>>,
        #[serde(rename = "SubjectSourceKey")]
        pub subject_source_key: Option<String>,
        #[serde(rename = "SubjectTypeValue")]
        pub subject_type_value: Option<String>,
        #[serde(rename = "SubjectTypeSourceKey")]
        pub subject_type_source_key: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ContextProviderKeyDefinition {
        #[serde(rename = "SourceKey")]
        pub source_key: Option<String>,
        #[serde(rename = "TargetKey")]
        pub target_key: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateAccessKeyRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateAccountAliasRequest {
        #[serde(rename = "AccountAlias")]
        pub account_alias: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateAccountRequest {
        #[serde(rename = "AccountId")]
        pub account_id: Option<String>,
        #[serde(rename = "AccountAlias")]
        pub account_alias: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateGroupRequest {
        #[serde(rename = "Path")]
        pub path: Option<String>,
        #[serde(rename = "GroupName")]
        pub group_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateInstanceProfileRequest {
        #[serde(rename = "InstanceProfileName")]
        pub instance_profile_name: Option<String>,
        #[serde(rename = "Path")]
        pub path: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateOpenIdConnectProviderRequest {
        #[serde(rename = "Url")]
        pub url: Option<String>,
        #[serde(rename = "ClientIDList")]
        pub client_id_list: Option<Vec<String>>,
        #[serde(rename = "ThumbprintList")]
        pub thumbprint_list: Option<Vec<String>>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
        #[serde(rename = "ContextProvider")]
        pub context_provider: Option<ContextProvider>,
        #[serde(rename = "IdentityCenterInstanceArn")]
        pub identity_center_instance_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreatePolicyRequest {
        #[serde(rename = "PolicyName")]
        pub policy_name: Option<String>,
        #[serde(rename = "Path")]
        pub path: Option<String>,
        #[serde(rename = "PolicyDocument")]
        pub policy_document: Option<String>,
        #[serde(rename = "Description")]
        pub description: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreatePolicyVersionRequest {
        #[serde(rename = "PolicyArn")]
        pub policy_arn: Option<String>,
        #[serde(rename = "PolicyDocument")]
        pub policy_document: Option<String>,
        #[serde(rename = "SetAsDefault")]
        pub set_as_default: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateRoleRequest {
        #[serde(rename = "Path")]
        pub path: Option<String>,
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
        #[serde(rename = "AssumeRolePolicyDocument")]
        pub assume_role_policy_document: Option<String>,
        #[serde(rename = "Description")]
        pub description: Option<String>,
        #[serde(rename = "MaxSessionDuration")]
        pub max_session_duration: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MaxSigninSessionDuration")]
        pub max_signin_session_duration: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "PermissionsBoundary")]
        pub permissions_boundary: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateUserRequest {
        #[serde(rename = "Path")]
        pub path: Option<String>,
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "PermissionsBoundary")]
        pub permissions_boundary: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteAccessKeyRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "AccessKeyId")]
        pub access_key_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteAccountAliasRequest {
        #[serde(rename = "AccountAlias")]
        pub account_alias: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteGroupPolicyRequest {
        #[serde(rename = "GroupName")]
        pub group_name: Option<String>,
        #[serde(rename = "PolicyName")]
        pub policy_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteGroupRequest {
        #[serde(rename = "GroupName")]
        pub group_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteInstanceProfileRequest {
        #[serde(rename = "InstanceProfileName")]
        pub instance_profile_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteLoginProfileRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteOpenIdConnectProviderRequest {
        #[serde(rename = "OpenIDConnectProviderArn")]
        pub open_id_connect_provider_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeletePolicyRequest {
        #[serde(rename = "PolicyArn")]
        pub policy_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeletePolicyVersionRequest {
        #[serde(rename = "PolicyArn")]
        pub policy_arn: Option<String>,
        #[serde(rename = "VersionId")]
        pub version_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteRolePermissionsBoundaryRequest {
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteRolePolicyRequest {
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
        #[serde(rename = "PolicyName")]
        pub policy_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteRoleRequest {
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteUserPermissionsBoundaryRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteUserPolicyRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "PolicyName")]
        pub policy_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteUserRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DetachGroupPolicyRequest {
        #[serde(rename = "GroupName")]
        pub group_name: Option<String>,
        #[serde(rename = "PolicyArn")]
        pub policy_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DetachRolePolicyRequest {
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
        #[serde(rename = "PolicyArn")]
        pub policy_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DetachUserPolicyRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "PolicyArn")]
        pub policy_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetAccountLimitsRequest {
        #[serde(rename = "AccountId")]
        pub account_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetGroupPolicyRequest {
        #[serde(rename = "GroupName")]
        pub group_name: Option<String>,
        #[serde(rename = "PolicyName")]
        pub policy_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetGroupRequest {
        #[serde(rename = "GroupName")]
        pub group_name: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetInstanceProfileRequest {
        #[serde(rename = "InstanceProfileName")]
        pub instance_profile_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetOpenIdConnectProviderRequest {
        #[serde(rename = "OpenIDConnectProviderArn")]
        pub open_id_connect_provider_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetPolicyRequest {
        #[serde(rename = "PolicyArn")]
        pub policy_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetPolicyVersionRequest {
        #[serde(rename = "PolicyArn")]
        pub policy_arn: Option<String>,
        #[serde(rename = "VersionId")]
        pub version_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetRolePolicyRequest {
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
        #[serde(rename = "PolicyName")]
        pub policy_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetRoleRequest {
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetUserPolicyRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "PolicyName")]
        pub policy_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetUserRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct InlinePolicyIdentifierType {
        #[serde(rename = "PolicyName")]
        pub policy_name: Option<String>,
        #[serde(rename = "AttachmentType")]
        pub attachment_type: Option<String>,
        #[serde(rename = "AttachmentName")]
        pub attachment_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListAccessKeysRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListAccountAliasesRequest {
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListAccountsRequest {
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListAttachedGroupPoliciesRequest {
        #[serde(rename = "GroupName")]
        pub group_name: Option<String>,
        #[serde(rename = "PathPrefix")]
        pub path_prefix: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListAttachedRolePoliciesRequest {
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
        #[serde(rename = "PathPrefix")]
        pub path_prefix: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListAttachedUserPoliciesRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "PathPrefix")]
        pub path_prefix: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListEntitiesForPolicyRequest {
        #[serde(rename = "PolicyArn")]
        pub policy_arn: Option<String>,
        #[serde(rename = "EntityFilter")]
        pub entity_filter: Option<String>,
        #[serde(rename = "PathPrefix")]
        pub path_prefix: Option<String>,
        #[serde(rename = "PolicyUsageFilter")]
        pub policy_usage_filter: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListGroupPoliciesRequest {
        #[serde(rename = "GroupName")]
        pub group_name: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListGroupsForUserRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListGroupsRequest {
        #[serde(rename = "PathPrefix")]
        pub path_prefix: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListInstanceProfileTagsRequest {
        #[serde(rename = "InstanceProfileName")]
        pub instance_profile_name: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListInstanceProfilesForRoleRequest {
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListInstanceProfilesRequest {
        #[serde(rename = "PathPrefix")]
        pub path_prefix: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListMfaDevicesRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListOpenIdConnectProviderTagsRequest {
        #[serde(rename = "OpenIDConnectProviderArn")]
        pub open_id_connect_provider_arn: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListOpenIdConnectProvidersRequest {
    }

    #[derive(Default, Deserialize)]
    pub struct ListPoliciesRequest {
        #[serde(rename = "Scope")]
        pub scope: Option<String>,
        #[serde(rename = "OnlyAttached")]
        pub only_attached: Option<bool>,
        #[serde(rename = "PathPrefix")]
        pub path_prefix: Option<String>,
        #[serde(rename = "PolicyUsageFilter")]
        pub policy_usage_filter: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListPolicyTagsRequest {
        #[serde(rename = "PolicyArn")]
        pub policy_arn: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListPolicyVersionsRequest {
        #[serde(rename = "PolicyArn")]
        pub policy_arn: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListRolePoliciesRequest {
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListRoleTagsRequest {
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListRolesRequest {
        #[serde(rename = "PathPrefix")]
        pub path_prefix: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListSshPublicKeysRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListServiceSpecificCredentialsRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "ServiceName")]
        pub service_name: Option<String>,
        #[serde(rename = "AllUsers")]
        pub all_users: Option<bool>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListSigningCertificatesRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListUserPoliciesRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListUserTagsRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListUsersRequest {
        #[serde(rename = "PathPrefix")]
        pub path_prefix: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListVirtualMfaDevicesRequest {
        #[serde(rename = "AssignmentStatus")]
        pub assignment_status: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct OrderedOrganizationPolicyType {
        #[serde(rename = "ServiceControlPolicyInputList")]
        pub service_control_policy_input_list: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct PolicyIdentifier {
        #[serde(rename = "PolicyType")]
        pub policy_type: Option<String>,
        #[serde(rename = "PolicyArn")]
        pub policy_arn: Option<String>,
        #[serde(rename = "InlinePolicyIdentifier")]
        pub inline_policy_identifier: Option<InlinePolicyIdentifierType>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutGroupPolicyRequest {
        #[serde(rename = "GroupName")]
        pub group_name: Option<String>,
        #[serde(rename = "PolicyName")]
        pub policy_name: Option<String>,
        #[serde(rename = "PolicyDocument")]
        pub policy_document: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutRolePermissionsBoundaryRequest {
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
        #[serde(rename = "PermissionsBoundary")]
        pub permissions_boundary: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutRolePolicyRequest {
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
        #[serde(rename = "PolicyName")]
        pub policy_name: Option<String>,
        #[serde(rename = "PolicyDocument")]
        pub policy_document: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutUserPermissionsBoundaryRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "PermissionsBoundary")]
        pub permissions_boundary: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutUserPolicyRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "PolicyName")]
        pub policy_name: Option<String>,
        #[serde(rename = "PolicyDocument")]
        pub policy_document: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct RemoveClientIdFromOpenIdConnectProviderRequest {
        #[serde(rename = "OpenIDConnectProviderArn")]
        pub open_id_connect_provider_arn: Option<String>,
        #[serde(rename = "ClientID")]
        pub client_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct RemoveRoleFromInstanceProfileRequest {
        #[serde(rename = "InstanceProfileName")]
        pub instance_profile_name: Option<String>,
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct RemoveUserFromGroupRequest {
        #[serde(rename = "GroupName")]
        pub group_name: Option<String>,
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ResetAccountRootKeysRequest {
        #[serde(rename = "AccountId")]
        pub account_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct SetAccountLimitRequest {
        #[serde(rename = "AccountId")]
        pub account_id: Option<String>,
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct SetDefaultPolicyVersionRequest {
        #[serde(rename = "PolicyArn")]
        pub policy_arn: Option<String>,
        #[serde(rename = "VersionId")]
        pub version_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct SimulateCustomPolicyRequest {
        #[serde(rename = "PolicyInputList")]
        pub policy_input_list: Option<Vec<String>>,
        #[serde(rename = "PermissionsBoundaryPolicyInputList")]
        pub permissions_boundary_policy_input_list: Option<Vec<String>>,
        #[serde(rename = "OrderedOrganizationPolicyInputList")]
        pub ordered_organization_policy_input_list: Option<Vec<OrderedOrganizationPolicyType>>,
        #[serde(rename = "ActionNames")]
        pub action_names: Option<Vec<String>>,
        #[serde(rename = "ResourceArns")]
        pub resource_arns: Option<Vec<String>>,
        #[serde(rename = "ResourcePolicy")]
        pub resource_policy: Option<String>,
        #[serde(rename = "ResourceOwner")]
        pub resource_owner: Option<String>,
        #[serde(rename = "CallerArn")]
        pub caller_arn: Option<String>,
        #[serde(rename = "ContextEntries")]
        pub context_entries: Option<Vec<ContextEntry>>,
        #[serde(rename = "ResourceHandlingOption")]
        pub resource_handling_option: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct SimulatePrincipalPolicyRequest {
        #[serde(rename = "PolicySourceArn")]
        pub policy_source_arn: Option<String>,
        #[serde(rename = "PolicyInputList")]
        pub policy_input_list: Option<Vec<String>>,
        #[serde(rename = "PermissionsBoundaryPolicyInputList")]
        pub permissions_boundary_policy_input_list: Option<Vec<String>>,
        #[serde(rename = "PolicyExclusionList")]
        pub policy_exclusion_list: Option<Vec<PolicyIdentifier>>,
        #[serde(rename = "ActionNames")]
        pub action_names: Option<Vec<String>>,
        #[serde(rename = "ResourceArns")]
        pub resource_arns: Option<Vec<String>>,
        #[serde(rename = "ResourcePolicy")]
        pub resource_policy: Option<String>,
        #[serde(rename = "ResourceOwner")]
        pub resource_owner: Option<String>,
        #[serde(rename = "CallerArn")]
        pub caller_arn: Option<String>,
        #[serde(rename = "ContextEntries")]
        pub context_entries: Option<Vec<ContextEntry>>,
        #[serde(rename = "ResourceHandlingOption")]
        pub resource_handling_option: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct Tag {
        #[serde(rename = "Key")]
        pub key: Option<String>,
        #[serde(rename = "Value")]
        pub value: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct TagInstanceProfileRequest {
        #[serde(rename = "InstanceProfileName")]
        pub instance_profile_name: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
    }

    #[derive(Default, Deserialize)]
    pub struct TagOpenIdConnectProviderRequest {
        #[serde(rename = "OpenIDConnectProviderArn")]
        pub open_id_connect_provider_arn: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
    }

    #[derive(Default, Deserialize)]
    pub struct TagPolicyRequest {
        #[serde(rename = "PolicyArn")]
        pub policy_arn: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
    }

    #[derive(Default, Deserialize)]
    pub struct TagRoleRequest {
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
    }

    #[derive(Default, Deserialize)]
    pub struct TagUserRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UntagInstanceProfileRequest {
        #[serde(rename = "InstanceProfileName")]
        pub instance_profile_name: Option<String>,
        #[serde(rename = "TagKeys")]
        pub tag_keys: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UntagOpenIdConnectProviderRequest {
        #[serde(rename = "OpenIDConnectProviderArn")]
        pub open_id_connect_provider_arn: Option<String>,
        #[serde(rename = "TagKeys")]
        pub tag_keys: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UntagPolicyRequest {
        #[serde(rename = "PolicyArn")]
        pub policy_arn: Option<String>,
        #[serde(rename = "TagKeys")]
        pub tag_keys: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UntagRoleRequest {
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
        #[serde(rename = "TagKeys")]
        pub tag_keys: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UntagUserRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "TagKeys")]
        pub tag_keys: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateAccessKeyRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "AccessKeyId")]
        pub access_key_id: Option<String>,
        #[serde(rename = "Status")]
        pub status: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateAssumeRolePolicyRequest {
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
        #[serde(rename = "PolicyDocument")]
        pub policy_document: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateGroupRequest {
        #[serde(rename = "GroupName")]
        pub group_name: Option<String>,
        #[serde(rename = "NewPath")]
        pub new_path: Option<String>,
        #[serde(rename = "NewGroupName")]
        pub new_group_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateOpenIdConnectProviderThumbprintRequest {
        #[serde(rename = "OpenIDConnectProviderArn")]
        pub open_id_connect_provider_arn: Option<String>,
        #[serde(rename = "ThumbprintList")]
        pub thumbprint_list: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateRoleDescriptionRequest {
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
        #[serde(rename = "Description")]
        pub description: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateRoleRequest {
        #[serde(rename = "RoleName")]
        pub role_name: Option<String>,
        #[serde(rename = "Description")]
        pub description: Option<String>,
        #[serde(rename = "MaxSessionDuration")]
        pub max_session_duration: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MaxSigninSessionDuration")]
        pub max_signin_session_duration: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "ResetMaxSigninSessionDuration")]
        pub reset_max_signin_session_duration: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateUserRequest {
        #[serde(rename = "UserName")]
        pub user_name: Option<String>,
        #[serde(rename = "NewPath")]
        pub new_path: Option<String>,
        #[serde(rename = "NewUserName")]
        pub new_user_name: Option<String>,
    }
}

/// The constraints of the shapes inside requests.
mod rules {
    use api_wire::validation::*;

    pub(super) const ACTION_NAME_LIST_TYPE: ListRule<TextRule> = ListRule(ACTION_NAME_TYPE, 0, usize::MAX);
    pub(super) const ACTION_NAME_TYPE: TextRule = TextRule::new(3, 128);
    pub(super) const ATTACHMENT_NAME: TextRule = TextRule::new(1, 128).pattern("[\\w+=,.@-]+", regex!("^(?:[[[:word:]]+=,.@-]+)$"));
    pub(super) const ATTACHMENT_TYPE: EnumRule<super::AttachmentType> = EnumRule::RULE;
    pub(super) const CONTEXT_ENTRY: StructureRule<super::ContextEntry> = StructureRule::RULE;
    pub(super) const CONTEXT_ENTRY_LIST_TYPE: ListRule<StructureRule<super::ContextEntry>> = ListRule(CONTEXT_ENTRY, 0, usize::MAX);
    pub(super) const CONTEXT_KEY_NAME_TYPE: TextRule = TextRule::new(5, 256);
    pub(super) const CONTEXT_KEY_TYPE_ENUM: EnumRule<super::ContextKeyTypeEnum> = EnumRule::RULE;
    pub(super) const CONTEXT_KEY_VALUE_LIST_TYPE: ListRule<TextRule> = ListRule(CONTEXT_KEY_VALUE_TYPE, 0, usize::MAX);
    pub(super) const CONTEXT_KEY_VALUE_TYPE: TextRule = TextRule::new(0, 2048);
    pub(super) const CONTEXT_PROVIDER: StructureRule<super::ContextProvider> = StructureRule::RULE;
    pub(super) const CONTEXT_PROVIDER_KEY_DEFINITION: StructureRule<super::ContextProviderKeyDefinition> = StructureRule::RULE;
    pub(super) const ENTITY_TYPE: EnumRule<super::EntityType> = EnumRule::RULE;
    pub(super) const INLINE_POLICY_IDENTIFIER_TYPE: StructureRule<super::InlinePolicyIdentifierType> = StructureRule::RULE;
    pub(super) const OPEN_ID_CONNECT_PROVIDER_URL_TYPE: TextRule = TextRule::new(1, 255);
    pub(super) const ORDERED_ORGANIZATION_POLICY_TYPE: StructureRule<super::OrderedOrganizationPolicyType> = StructureRule::RULE;
    pub(super) const ORGANIZATION_POLICY_LIST_TYPE: ListRule<StructureRule<super::OrderedOrganizationPolicyType>> = ListRule(ORDERED_ORGANIZATION_POLICY_TYPE, 0, 7);
    pub(super) const POLICY_EXCLUSIONS_LIST_TYPE: ListRule<StructureRule<super::PolicyIdentifier>> = ListRule(POLICY_IDENTIFIER, 0, 256);
    pub(super) const POLICY_IDENTIFIER: StructureRule<super::PolicyIdentifier> = StructureRule::RULE;
    pub(super) const POLICY_IDENTIFIER_POLICY_TYPE: EnumRule<super::PolicyIdentifierPolicyType> = EnumRule::RULE;
    pub(super) const POLICY_USAGE_TYPE: EnumRule<super::PolicyUsageType> = EnumRule::RULE;
    pub(super) const RESOURCE_HANDLING_OPTION_TYPE: TextRule = TextRule::new(1, 64);
    pub(super) const RESOURCE_NAME_LIST_TYPE: ListRule<TextRule> = ListRule(RESOURCE_NAME_TYPE, 0, usize::MAX);
    pub(super) const RESOURCE_NAME_TYPE: TextRule = TextRule::new(1, 2048);
    pub(super) const SIMULATION_POLICY_LIST_TYPE: ListRule<TextRule> = ListRule(POLICY_DOCUMENT_TYPE, 0, usize::MAX);
    pub(super) const TAG: StructureRule<super::Tag> = StructureRule::RULE;
    pub(super) const ACCESS_KEY_ID_TYPE: TextRule = TextRule::new(16, 128).pattern("[\\w]+", regex!("^(?:[[[:word:]]]+)$"));
    pub(super) const ACCOUNT_ALIAS_TYPE: TextRule = TextRule::new(3, 63).pattern("^[a-z0-9]([a-z0-9]|-(?!-)){1,61}[a-z0-9]$", crate::patterns::is_alias);
    pub(super) const ALL_USERS: AnyRule<bool> = AnyRule::RULE;
    pub(super) const ARN_TYPE: TextRule = TextRule::new(20, 2048);
    pub(super) const ASSIGNMENT_STATUS_TYPE: EnumRule<super::AssignmentStatusType> = EnumRule::RULE;
    pub(super) const BOOLEAN_OBJECT_TYPE: AnyRule<bool> = AnyRule::RULE;
    pub(super) const BOOLEAN_TYPE: AnyRule<bool> = AnyRule::RULE;
    pub(super) const CLIENT_ID_LIST_TYPE: ListRule<TextRule> = ListRule(CLIENT_ID_TYPE, 0, usize::MAX);
    pub(super) const CLIENT_ID_TYPE: TextRule = TextRule::new(1, 255);
    pub(super) const CLUSTER_ACCOUNT_ID_TYPE: TextRule = TextRule::new(0, usize::MAX).pattern("\\d{12}", regex!("^(?:[0-9]{12})$"));
    pub(super) const CONTEXT_PROVIDER_SOURCE_KEY_TYPE: TextRule = TextRule::new(1, 128);
    pub(super) const CONTEXT_PROVIDER_TARGET_KEY_TYPE: TextRule = TextRule::new(1, 128);
    pub(super) const EXISTING_USER_NAME_TYPE: TextRule = TextRule::new(1, 128).pattern("[\\w+=,.@-]+", regex!("^(?:[[[:word:]]+=,.@-]+)$"));
    pub(super) const GROUP_NAME_TYPE: TextRule = TextRule::new(1, 128).pattern("[\\w+=,.@-]+", regex!("^(?:[[[:word:]]+=,.@-]+)$"));
    pub(super) const IDENTITY_CENTER_INSTANCE_ARN_TYPE: TextRule = TextRule::new(1, 1224);
    pub(super) const INSTANCE_PROFILE_NAME_TYPE: TextRule = TextRule::new(1, 128).pattern("[\\w+=,.@-]+", regex!("^(?:[[[:word:]]+=,.@-]+)$"));
    pub(super) const KEY_DEFINITION_LIST_TYPE: ListRule<StructureRule<super::ContextProviderKeyDefinition>> = ListRule(CONTEXT_PROVIDER_KEY_DEFINITION, 0, 10);
    pub(super) const LIMIT_NAME_TYPE: TextRule = TextRule::new(0, 64);
    pub(super) const LIMIT_VALUE_TYPE: IntegerRule<u64> = IntegerRule(0, 9223372036854775807);
    pub(super) const MARKER_TYPE: TextRule = TextRule::new(1, 1024).pattern("[\\u0020-\\u00FF]+", regex!("^(?:[\\u0020-\\u00FF]+)$"));
    pub(super) const MAX_ITEMS_TYPE: IntegerRule<u32> = IntegerRule(1, 1000);
    pub(super) const MAX_SIGNIN_SESSION_DURATION_TYPE: IntegerRule<u32> = IntegerRule(3600, 7776000);
    pub(super) const PATH_PREFIX_TYPE: TextRule = TextRule::new(1, 512).pattern("\\u002F[\\u0021-\\u007F]*", regex!("^(?:\\u002F[\\u0021-\\u007F]*)$"));
    pub(super) const PATH_TYPE: TextRule = TextRule::new(1, 512).pattern("(\\u002F)|(\\u002F[\\u0021-\\u007E]+\\u002F)", regex!("^(?:(\\u002F)|(\\u002F[\\u0021-\\u007E]+\\u002F))$"));
    pub(super) const POLICY_DESCRIPTION_TYPE: TextRule = TextRule::new(0, 1000);
    pub(super) const POLICY_DOCUMENT_TYPE: TextRule = TextRule::new(1, 131072).pattern("[\\u0009\\u000A\\u000D\\u0020-\\u00FF]+", regex!("^(?:[\\u0009\\u000A\\u000D\\u0020-\\u00FF]+)$"));
    pub(super) const POLICY_NAME_TYPE: TextRule = TextRule::new(1, 128).pattern("[\\w+=,.@-]+", regex!("^(?:[[[:word:]]+=,.@-]+)$"));
    pub(super) const POLICY_PATH_TYPE: TextRule = TextRule::new(1, 512).pattern("((/[A-Za-z0-9\\.,\\+@=_-]+)*)/", regex!("^(?:((/[A-Za-z0-9\\.,\\+@=_-]+)*)/)$"));
    pub(super) const POLICY_SCOPE_TYPE: EnumRule<super::PolicyScopeType> = EnumRule::RULE;
    pub(super) const POLICY_VERSION_ID_TYPE: TextRule = TextRule::new(0, usize::MAX).pattern("v[1-9][0-9]*(\\.[A-Za-z0-9-]*)?", regex!("^(?:v[1-9][0-9]*(\\.[A-Za-z0-9-]*)?)$"));
    pub(super) const ROLE_DESCRIPTION_TYPE: TextRule = TextRule::new(0, 1000).pattern("[\\u0009\\u000A\\u000D\\u0020-\\u007E\\u00A1-\\u00FF]*", regex!("^(?:[\\u0009\\u000A\\u000D\\u0020-\\u007E\\u00A1-\\u00FF]*)$"));
    pub(super) const ROLE_MAX_SESSION_DURATION_TYPE: IntegerRule<u32> = IntegerRule(3600, 43200);
    pub(super) const ROLE_NAME_TYPE: TextRule = TextRule::new(1, 64).pattern("[\\w+=,.@-]+", regex!("^(?:[[[:word:]]+=,.@-]+)$"));
    pub(super) const SERVICE_NAME: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const STATUS_TYPE: EnumRule<super::StatusType> = EnumRule::RULE;
    pub(super) const SUBJECT_TYPE_VALUE_TYPE: TextRule = TextRule::new(0, 128);
    pub(super) const TAG_KEY_LIST_TYPE: ListRule<TextRule> = ListRule(TAG_KEY_TYPE, 0, 50);
    pub(super) const TAG_KEY_TYPE: TextRule = TextRule::new(1, 128).pattern("[\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]+", crate::patterns::is_tag);
    pub(super) const TAG_LIST_TYPE: ListRule<StructureRule<super::Tag>> = ListRule(TAG, 0, 50);
    pub(super) const TAG_VALUE_TYPE: TextRule = TextRule::new(0, 256).pattern("[\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*", crate::patterns::is_tag);
    pub(super) const THUMBPRINT_LIST_TYPE: ListRule<TextRule> = ListRule(THUMBPRINT_TYPE, 0, usize::MAX);
    pub(super) const THUMBPRINT_TYPE: TextRule = TextRule::new(40, 40);
    pub(super) const USER_NAME_TYPE: TextRule = TextRule::new(1, 64).pattern("[\\w+=,.@-]+", regex!("^(?:[[[:word:]]+=,.@-]+)$"));
}
