//! The wire types of `sts-2011-06-15`, generated from its model.
//! Do not edit: change `operations.toml`, and run `cargo run -p api-codegen`.

#![allow(unreachable_pub, unused, clippy::all, reason = "generated")]

use api_wire::protocol;
use api_wire::validation::{self, enumeration};
use serde::Serialize;

pub use api_wire::protocol::EmptyOutput;

protocol::operations! {
    AssumeRole { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("PolicyArns"), protocol::CollectionMember::wrapped_list("ProvidedContexts"), protocol::CollectionMember::wrapped_list("Tags"), protocol::CollectionMember::wrapped_list("TransitiveTagKeys")] }
    AssumeRoleWithWebIdentity { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("PolicyArns")] }
    GetAccessKeyInfo { on_resource: false, has_result: true, members: &[] }
    GetCallerIdentity { on_resource: false, has_result: true, members: &[] }
    GetFederationToken { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("PolicyArns"), protocol::CollectionMember::wrapped_list("Tags")] }
    GetSessionToken { on_resource: false, has_result: true, members: &[] }
}

/// Calls a macro with its own arguments, and then a row `Operation => handler,` for each operation.
#[macro_export]
macro_rules! with_handlers {
    ($($callback:ident)::+! { $($arguments:tt)* }) => {
        $($callback)::+! {
            $($arguments)*
            AssumeRole => assume_role,
            AssumeRoleWithWebIdentity => assume_role_with_web_identity,
            GetAccessKeyInfo => get_access_key_info,
            GetCallerIdentity => get_caller_identity,
            GetFederationToken => get_federation_token,
            GetSessionToken => get_session_token,
        }
    };
}

/// The errors of the served operations.
pub mod specs {
    use api_wire::error::ErrorSpec;

    pub static EXPIRED_TOKEN: ErrorSpec = ErrorSpec::sender("ExpiredTokenException").query_code("ExpiredTokenException");
    pub static IDP_COMMUNICATION_ERROR: ErrorSpec = ErrorSpec::sender("IDPCommunicationErrorException").query_code("IDPCommunicationError");
    pub static IDP_REJECTED_CLAIM: ErrorSpec = ErrorSpec::sender("IDPRejectedClaimException").query_code("IDPRejectedClaim").status(403);
    pub static INVALID_CONTEXT_ASSERTION: ErrorSpec = ErrorSpec::sender("InvalidContextAssertionException").query_code("InvalidContextAssertion");
    pub static INVALID_IDENTITY_TOKEN: ErrorSpec = ErrorSpec::sender("InvalidIdentityTokenException").query_code("InvalidIdentityToken");
    pub static MALFORMED_POLICY_DOCUMENT: ErrorSpec = ErrorSpec::sender("MalformedPolicyDocumentException").query_code("MalformedPolicyDocument");
    pub static PACKED_POLICY_TOO_LARGE: ErrorSpec = ErrorSpec::sender("PackedPolicyTooLargeException").query_code("PackedPolicyTooLarge");
    pub static REGION_DISABLED: ErrorSpec = ErrorSpec::sender("RegionDisabledException").query_code("RegionDisabledException").status(403);
    pub static VALIDATION: ErrorSpec = ErrorSpec::sender("ValidationError");
}

#[derive(Clone, Debug, PartialEq)]
pub struct AssumeRoleRequest {
    pub role_arn: String,
    pub role_session_name: String,
    pub policy_arns: Option<Vec<PolicyDescriptorType>>,
    pub policy: Option<String>,
    pub duration_seconds: Option<u32>,
    pub tags: Option<Vec<Tag>>,
    pub transitive_tag_keys: Option<Vec<String>>,
    pub external_id: Option<String>,
    pub serial_number: Option<String>,
    pub token_code: Option<String>,
    pub source_identity: Option<String>,
    pub provided_contexts: Option<Vec<ProvidedContext>>,
    pub minimum_session_token_size: Option<u32>,
}

impl validation::Validate for AssumeRoleRequest {
    type Unchecked = unchecked::AssumeRoleRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let duration_seconds = violations.optional(at.member("durationSeconds"), unchecked.duration_seconds, &rules::ROLE_DURATION_SECONDS_TYPE);
        let external_id = violations.optional(at.member("externalId"), unchecked.external_id, &rules::EXTERNAL_ID_TYPE);
        let minimum_session_token_size = violations.optional(at.member("minimumSessionTokenSize"), unchecked.minimum_session_token_size, &rules::MINIMUM_SESSION_TOKEN_SIZE_TYPE);
        let policy = violations.optional(at.member("policy"), unchecked.policy, &rules::UNRESTRICTED_SESSION_POLICY_DOCUMENT_TYPE);
        let policy_arns = violations.optional(at.member("policyArns"), unchecked.policy_arns, &rules::POLICY_DESCRIPTOR_LIST_TYPE);
        let provided_contexts = violations.optional(at.member("providedContexts"), unchecked.provided_contexts, &rules::PROVIDED_CONTEXTS_LIST_TYPE);
        let role_arn = violations.required(at.member("roleArn"), unchecked.role_arn, &rules::ARN_TYPE);
        let role_session_name = violations.required(at.member("roleSessionName"), unchecked.role_session_name, &rules::ROLE_SESSION_NAME_TYPE);
        let serial_number = violations.optional(at.member("serialNumber"), unchecked.serial_number, &rules::SERIAL_NUMBER_TYPE);
        let source_identity = violations.optional(at.member("sourceIdentity"), unchecked.source_identity, &rules::SOURCE_IDENTITY_TYPE);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::TAG_LIST_TYPE);
        let token_code = violations.optional(at.member("tokenCode"), unchecked.token_code, &rules::TOKEN_CODE_TYPE);
        let transitive_tag_keys = violations.optional(at.member("transitiveTagKeys"), unchecked.transitive_tag_keys, &rules::TAG_KEY_LIST_TYPE);
        Some(Self { role_arn: role_arn?, role_session_name: role_session_name?, policy_arns, policy, duration_seconds, tags, transitive_tag_keys, external_id, serial_number, token_code, source_identity, provided_contexts, minimum_session_token_size })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AssumeRoleResponse {
    #[serde(rename = "Credentials", skip_serializing_if = "Option::is_none")]
    pub credentials: Option<Credentials>,
    #[serde(rename = "AssumedRoleUser", skip_serializing_if = "Option::is_none")]
    pub assumed_role_user: Option<AssumedRoleUser>,
    #[serde(rename = "PackedPolicySize", skip_serializing_if = "Option::is_none")]
    pub packed_policy_size: Option<u32>,
    #[serde(rename = "SourceIdentity", skip_serializing_if = "Option::is_none")]
    pub source_identity: Option<String>,
    #[serde(rename = "SessionTokenUtilization", skip_serializing_if = "Option::is_none")]
    pub session_token_utilization: Option<u32>,
    #[serde(rename = "SessionTokenSize", skip_serializing_if = "Option::is_none")]
    pub session_token_size: Option<u32>,
}

#[derive(Clone, PartialEq)]
pub struct AssumeRoleWithWebIdentityRequest {
    pub role_arn: String,
    pub role_session_name: String,
    pub web_identity_token: String,
    pub provider_id: Option<String>,
    pub policy_arns: Option<Vec<PolicyDescriptorType>>,
    pub policy: Option<String>,
    pub duration_seconds: Option<u32>,
    pub minimum_session_token_size: Option<u32>,
}

impl std::fmt::Debug for AssumeRoleWithWebIdentityRequest {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("AssumeRoleWithWebIdentityRequest").finish_non_exhaustive()
    }
}

impl validation::Validate for AssumeRoleWithWebIdentityRequest {
    type Unchecked = unchecked::AssumeRoleWithWebIdentityRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let duration_seconds = violations.optional(at.member("durationSeconds"), unchecked.duration_seconds, &rules::ROLE_DURATION_SECONDS_TYPE);
        let minimum_session_token_size = violations.optional(at.member("minimumSessionTokenSize"), unchecked.minimum_session_token_size, &rules::MINIMUM_SESSION_TOKEN_SIZE_TYPE);
        let policy = violations.optional(at.member("policy"), unchecked.policy, &rules::SESSION_POLICY_DOCUMENT_TYPE);
        let policy_arns = violations.optional(at.member("policyArns"), unchecked.policy_arns, &rules::POLICY_DESCRIPTOR_LIST_TYPE);
        let provider_id = violations.optional(at.member("providerId"), unchecked.provider_id, &rules::URL_TYPE);
        let role_arn = violations.required(at.member("roleArn"), unchecked.role_arn, &rules::ARN_TYPE);
        let role_session_name = violations.required(at.member("roleSessionName"), unchecked.role_session_name, &rules::ROLE_SESSION_NAME_TYPE);
        let web_identity_token = violations.required(at.member("webIdentityToken").sensitive(), unchecked.web_identity_token, &rules::CLIENT_TOKEN_TYPE);
        Some(Self { role_arn: role_arn?, role_session_name: role_session_name?, web_identity_token: web_identity_token?, provider_id, policy_arns, policy, duration_seconds, minimum_session_token_size })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AssumeRoleWithWebIdentityResponse {
    #[serde(rename = "Credentials", skip_serializing_if = "Option::is_none")]
    pub credentials: Option<Credentials>,
    #[serde(rename = "SubjectFromWebIdentityToken", skip_serializing_if = "Option::is_none")]
    pub subject_from_web_identity_token: Option<String>,
    #[serde(rename = "AssumedRoleUser", skip_serializing_if = "Option::is_none")]
    pub assumed_role_user: Option<AssumedRoleUser>,
    #[serde(rename = "PackedPolicySize", skip_serializing_if = "Option::is_none")]
    pub packed_policy_size: Option<u32>,
    #[serde(rename = "Provider", skip_serializing_if = "Option::is_none")]
    pub provider: Option<String>,
    #[serde(rename = "Audience", skip_serializing_if = "Option::is_none")]
    pub audience: Option<String>,
    #[serde(rename = "SourceIdentity", skip_serializing_if = "Option::is_none")]
    pub source_identity: Option<String>,
    #[serde(rename = "SessionTokenUtilization", skip_serializing_if = "Option::is_none")]
    pub session_token_utilization: Option<u32>,
    #[serde(rename = "SessionTokenSize", skip_serializing_if = "Option::is_none")]
    pub session_token_size: Option<u32>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AssumedRoleUser {
    #[serde(rename = "AssumedRoleId")]
    pub assumed_role_id: String,
    #[serde(rename = "Arn")]
    pub arn: String,
}

#[derive(Clone, Default, PartialEq, Serialize)]
pub struct Credentials {
    #[serde(rename = "AccessKeyId")]
    pub access_key_id: String,
    #[serde(rename = "SecretAccessKey")]
    pub secret_access_key: String,
    #[serde(rename = "SessionToken")]
    pub session_token: String,
    #[serde(rename = "Expiration")]
    pub expiration: api_wire::timestamp::Timestamp,
}

impl std::fmt::Debug for Credentials {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Credentials").finish_non_exhaustive()
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct FederatedUser {
    #[serde(rename = "FederatedUserId")]
    pub federated_user_id: String,
    #[serde(rename = "Arn")]
    pub arn: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetAccessKeyInfoRequest {
    pub access_key_id: String,
}

impl validation::Validate for GetAccessKeyInfoRequest {
    type Unchecked = unchecked::GetAccessKeyInfoRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let access_key_id = violations.required(at.member("accessKeyId"), unchecked.access_key_id, &rules::ACCESS_KEY_ID_TYPE);
        Some(Self { access_key_id: access_key_id? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetAccessKeyInfoResponse {
    #[serde(rename = "Account", skip_serializing_if = "Option::is_none")]
    pub account: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetCallerIdentityRequest {
}

impl validation::Validate for GetCallerIdentityRequest {
    type Unchecked = unchecked::GetCallerIdentityRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetCallerIdentityResponse {
    #[serde(rename = "Arn", skip_serializing_if = "Option::is_none")]
    pub arn: Option<String>,
    #[serde(rename = "UserId", skip_serializing_if = "Option::is_none")]
    pub user_id: Option<String>,
    #[serde(rename = "Account", skip_serializing_if = "Option::is_none")]
    pub account: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetFederationTokenRequest {
    pub name: String,
    pub policy: Option<String>,
    pub policy_arns: Option<Vec<PolicyDescriptorType>>,
    pub duration_seconds: Option<u32>,
    pub tags: Option<Vec<Tag>>,
    pub minimum_session_token_size: Option<u32>,
}

impl validation::Validate for GetFederationTokenRequest {
    type Unchecked = unchecked::GetFederationTokenRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let duration_seconds = violations.optional(at.member("durationSeconds"), unchecked.duration_seconds, &rules::DURATION_SECONDS_TYPE);
        let minimum_session_token_size = violations.optional(at.member("minimumSessionTokenSize"), unchecked.minimum_session_token_size, &rules::MINIMUM_SESSION_TOKEN_SIZE_TYPE);
        let name = violations.required(at.member("name"), unchecked.name, &rules::USER_NAME_TYPE);
        let policy = violations.optional(at.member("policy"), unchecked.policy, &rules::SESSION_POLICY_DOCUMENT_TYPE);
        let policy_arns = violations.optional(at.member("policyArns"), unchecked.policy_arns, &rules::POLICY_DESCRIPTOR_LIST_TYPE);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::TAG_LIST_TYPE);
        Some(Self { name: name?, policy, policy_arns, duration_seconds, tags, minimum_session_token_size })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetFederationTokenResponse {
    #[serde(rename = "Credentials", skip_serializing_if = "Option::is_none")]
    pub credentials: Option<Credentials>,
    #[serde(rename = "FederatedUser", skip_serializing_if = "Option::is_none")]
    pub federated_user: Option<FederatedUser>,
    #[serde(rename = "PackedPolicySize", skip_serializing_if = "Option::is_none")]
    pub packed_policy_size: Option<u32>,
    #[serde(rename = "SessionTokenUtilization", skip_serializing_if = "Option::is_none")]
    pub session_token_utilization: Option<u32>,
    #[serde(rename = "SessionTokenSize", skip_serializing_if = "Option::is_none")]
    pub session_token_size: Option<u32>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetSessionTokenRequest {
    pub duration_seconds: Option<u32>,
    pub serial_number: Option<String>,
    pub token_code: Option<String>,
    pub minimum_session_token_size: Option<u32>,
}

impl validation::Validate for GetSessionTokenRequest {
    type Unchecked = unchecked::GetSessionTokenRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let duration_seconds = violations.optional(at.member("durationSeconds"), unchecked.duration_seconds, &rules::DURATION_SECONDS_TYPE);
        let minimum_session_token_size = violations.optional(at.member("minimumSessionTokenSize"), unchecked.minimum_session_token_size, &rules::MINIMUM_SESSION_TOKEN_SIZE_TYPE);
        let serial_number = violations.optional(at.member("serialNumber"), unchecked.serial_number, &rules::SERIAL_NUMBER_TYPE);
        let token_code = violations.optional(at.member("tokenCode"), unchecked.token_code, &rules::TOKEN_CODE_TYPE);
        Some(Self { duration_seconds, serial_number, token_code, minimum_session_token_size })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetSessionTokenResponse {
    #[serde(rename = "Credentials", skip_serializing_if = "Option::is_none")]
    pub credentials: Option<Credentials>,
    #[serde(rename = "SessionTokenUtilization", skip_serializing_if = "Option::is_none")]
    pub session_token_utilization: Option<u32>,
    #[serde(rename = "SessionTokenSize", skip_serializing_if = "Option::is_none")]
    pub session_token_size: Option<u32>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct PolicyDescriptorType {
    pub arn: String,
}

impl validation::Validate for PolicyDescriptorType {
    type Unchecked = unchecked::PolicyDescriptorType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let arn = violations.required(at.member("arn"), unchecked.arn, &rules::ARN_TYPE);
        Some(Self { arn: arn? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct ProvidedContext {
    pub provider_arn: Option<String>,
    pub context_assertion: Option<String>,
}

impl validation::Validate for ProvidedContext {
    type Unchecked = unchecked::ProvidedContext;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let context_assertion = violations.optional(at.member("contextAssertion"), unchecked.context_assertion, &rules::CONTEXT_ASSERTION_TYPE);
        let provider_arn = violations.optional(at.member("providerArn"), unchecked.provider_arn, &rules::ARN_TYPE);
        Some(Self { provider_arn, context_assertion })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Tag {
    pub key: String,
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

pub type AssumeRoleInput = AssumeRoleRequest;

pub type AssumeRoleOutput = AssumeRoleResponse;

impl validation::ValidatedRequest for AssumeRoleRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for AssumeRoleRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type AssumeRoleWithWebIdentityInput = AssumeRoleWithWebIdentityRequest;

pub type AssumeRoleWithWebIdentityOutput = AssumeRoleWithWebIdentityResponse;

impl validation::ValidatedRequest for AssumeRoleWithWebIdentityRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for AssumeRoleWithWebIdentityRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetAccessKeyInfoInput = GetAccessKeyInfoRequest;

pub type GetAccessKeyInfoOutput = GetAccessKeyInfoResponse;

impl validation::ValidatedRequest for GetAccessKeyInfoRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetAccessKeyInfoRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetCallerIdentityInput = GetCallerIdentityRequest;

pub type GetCallerIdentityOutput = GetCallerIdentityResponse;

impl validation::ValidatedRequest for GetCallerIdentityRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetCallerIdentityRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetFederationTokenInput = GetFederationTokenRequest;

pub type GetFederationTokenOutput = GetFederationTokenResponse;

impl validation::ValidatedRequest for GetFederationTokenRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetFederationTokenRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetSessionTokenInput = GetSessionTokenRequest;

pub type GetSessionTokenOutput = GetSessionTokenResponse;

impl validation::ValidatedRequest for GetSessionTokenRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetSessionTokenRequest {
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
    pub struct AssumeRoleRequest {
        #[serde(rename = "RoleArn")]
        pub role_arn: Option<String>,
        #[serde(rename = "RoleSessionName")]
        pub role_session_name: Option<String>,
        #[serde(rename = "PolicyArns")]
        pub policy_arns: Option<Vec<PolicyDescriptorType>>,
        #[serde(rename = "Policy")]
        pub policy: Option<String>,
        #[serde(rename = "DurationSeconds")]
        pub duration_seconds: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
        #[serde(rename = "TransitiveTagKeys")]
        pub transitive_tag_keys: Option<Vec<String>>,
        #[serde(rename = "ExternalId")]
        pub external_id: Option<String>,
        #[serde(rename = "SerialNumber")]
        pub serial_number: Option<String>,
        #[serde(rename = "TokenCode")]
        pub token_code: Option<String>,
        #[serde(rename = "SourceIdentity")]
        pub source_identity: Option<String>,
        #[serde(rename = "ProvidedContexts")]
        pub provided_contexts: Option<Vec<ProvidedContext>>,
        #[serde(rename = "MinimumSessionTokenSize")]
        pub minimum_session_token_size: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct AssumeRoleWithWebIdentityRequest {
        #[serde(rename = "RoleArn")]
        pub role_arn: Option<String>,
        #[serde(rename = "RoleSessionName")]
        pub role_session_name: Option<String>,
        #[serde(rename = "WebIdentityToken")]
        pub web_identity_token: Option<String>,
        #[serde(rename = "ProviderId")]
        pub provider_id: Option<String>,
        #[serde(rename = "PolicyArns")]
        pub policy_arns: Option<Vec<PolicyDescriptorType>>,
        #[serde(rename = "Policy")]
        pub policy: Option<String>,
        #[serde(rename = "DurationSeconds")]
        pub duration_seconds: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MinimumSessionTokenSize")]
        pub minimum_session_token_size: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetAccessKeyInfoRequest {
        #[serde(rename = "AccessKeyId")]
        pub access_key_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetCallerIdentityRequest {
    }

    #[derive(Default, Deserialize)]
    pub struct GetFederationTokenRequest {
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "Policy")]
        pub policy: Option<String>,
        #[serde(rename = "PolicyArns")]
        pub policy_arns: Option<Vec<PolicyDescriptorType>>,
        #[serde(rename = "DurationSeconds")]
        pub duration_seconds: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
        #[serde(rename = "MinimumSessionTokenSize")]
        pub minimum_session_token_size: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetSessionTokenRequest {
        #[serde(rename = "DurationSeconds")]
        pub duration_seconds: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "SerialNumber")]
        pub serial_number: Option<String>,
        #[serde(rename = "TokenCode")]
        pub token_code: Option<String>,
        #[serde(rename = "MinimumSessionTokenSize")]
        pub minimum_session_token_size: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct PolicyDescriptorType {
        #[serde(rename = "arn")]
        pub arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ProvidedContext {
        #[serde(rename = "ProviderArn")]
        pub provider_arn: Option<String>,
        #[serde(rename = "ContextAssertion")]
        pub context_assertion: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct Tag {
        #[serde(rename = "Key")]
        pub key: Option<String>,
        #[serde(rename = "Value")]
        pub value: Option<String>,
    }
}

/// The constraints of the shapes inside requests.
mod rules {
    use api_wire::validation::*;

    pub(super) const POLICY_DESCRIPTOR_TYPE: StructureRule<super::PolicyDescriptorType> = StructureRule::RULE;
    pub(super) const PROVIDED_CONTEXT: StructureRule<super::ProvidedContext> = StructureRule::RULE;
    pub(super) const PROVIDED_CONTEXTS_LIST_TYPE: ListRule<StructureRule<super::ProvidedContext>> = ListRule(PROVIDED_CONTEXT, 1, 5);
    pub(super) const TAG: StructureRule<super::Tag> = StructureRule::RULE;
    pub(super) const ACCESS_KEY_ID_TYPE: TextRule = TextRule::new(16, 128).pattern("[\\w]*", regex!("^(?:[[[:word:]]]*)$"));
    pub(super) const ARN_TYPE: TextRule = TextRule::new(20, 2048).pattern("[\\u0009\\u000A\\u000D\\u0020-\\u007E\\u0085\\u00A0-\\uD7FF\\uE000-\\uFFFD\\u10000-\\u10FFFF]+", crate::patterns::is_printable);
    pub(super) const CLIENT_TOKEN_TYPE: TextRule = TextRule::new(4, 20000);
    pub(super) const CONTEXT_ASSERTION_TYPE: TextRule = TextRule::new(4, 3072);
    pub(super) const DURATION_SECONDS_TYPE: IntegerRule<u32> = IntegerRule(900, 129600);
    pub(super) const EXTERNAL_ID_TYPE: TextRule = TextRule::new(2, 1224).pattern("[\\w+=,.@:\\/-]*", regex!("^(?:[[[:word:]]+=,.@:\\/-]*)$"));
    pub(super) const MINIMUM_SESSION_TOKEN_SIZE_TYPE: IntegerRule<u32> = IntegerRule(0, 4096);
    pub(super) const POLICY_DESCRIPTOR_LIST_TYPE: ListRule<StructureRule<super::PolicyDescriptorType>> = ListRule(POLICY_DESCRIPTOR_TYPE, 0, 10);
    pub(super) const ROLE_DURATION_SECONDS_TYPE: IntegerRule<u32> = IntegerRule(900, 43200);
    pub(super) const ROLE_SESSION_NAME_TYPE: TextRule = TextRule::new(2, 64).pattern("[\\w+=,.@-]*", regex!("^(?:[[[:word:]]+=,.@-]*)$"));
    pub(super) const SERIAL_NUMBER_TYPE: TextRule = TextRule::new(9, 256).pattern("[\\w+=/:,.@-]*", regex!("^(?:[[[:word:]]+=/:,.@-]*)$"));
    pub(super) const SESSION_POLICY_DOCUMENT_TYPE: TextRule = TextRule::new(1, 2048).pattern("[\\u0009\\u000A\\u000D\\u0020-\\u00FF]+", regex!("^(?:[\\u0009\\u000A\\u000D\\u0020-\\u00FF]+)$"));
    pub(super) const SOURCE_IDENTITY_TYPE: TextRule = TextRule::new(2, 256).pattern("[\\w+=,.@-]*", regex!("^(?:[[[:word:]]+=,.@-]*)$"));
    pub(super) const TAG_KEY_LIST_TYPE: ListRule<TextRule> = ListRule(TAG_KEY_TYPE, 0, 50);
    pub(super) const TAG_KEY_TYPE: TextRule = TextRule::new(1, 128).pattern("[\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]+", crate::patterns::is_tag_text);
    pub(super) const TAG_LIST_TYPE: ListRule<StructureRule<super::Tag>> = ListRule(TAG, 0, 50);
    pub(super) const TAG_VALUE_TYPE: TextRule = TextRule::new(0, 256).pattern("[\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*", crate::patterns::is_tag_text);
    pub(super) const TOKEN_CODE_TYPE: TextRule = TextRule::new(6, 6).pattern("[\\d]*", regex!("^(?:[[0-9]]*)$"));
    pub(super) const UNRESTRICTED_SESSION_POLICY_DOCUMENT_TYPE: TextRule = TextRule::new(1, usize::MAX).pattern("[\\u0009\\u000A\\u000D\\u0020-\\u00FF]+", regex!("^(?:[\\u0009\\u000A\\u000D\\u0020-\\u00FF]+)$"));
    pub(super) const URL_TYPE: TextRule = TextRule::new(4, 2048);
    pub(super) const USER_NAME_TYPE: TextRule = TextRule::new(2, 32).pattern("[\\w+=,.@-]*", regex!("^(?:[[[:word:]]+=,.@-]*)$"));
}
