//! The wire types of `kms-2014-11-01`, generated from its model.
//! Do not edit: change `operations.toml`, and run `cargo run -p api-codegen`.

#![allow(unreachable_pub, unused, clippy::all, reason = "generated")]

use api_wire::protocol;
use api_wire::validation::{self, enumeration};
use serde::Serialize;

pub use api_wire::protocol::EmptyOutput;

protocol::operations! {
    CancelKeyDeletion { on_resource: false, has_result: true, members: &[] }
    CreateAlias { on_resource: false, has_result: false, members: &[] }
    CreateGrant { on_resource: false, has_result: true, members: &[] }
    CreateKey { on_resource: false, has_result: true, members: &[] }
    Decrypt { on_resource: false, has_result: true, members: &[] }
    DeleteAlias { on_resource: false, has_result: false, members: &[] }
    DescribeKey { on_resource: false, has_result: true, members: &[] }
    DisableKey { on_resource: false, has_result: false, members: &[] }
    DisableKeyRotation { on_resource: false, has_result: false, members: &[] }
    EnableKey { on_resource: false, has_result: false, members: &[] }
    EnableKeyRotation { on_resource: false, has_result: false, members: &[] }
    Encrypt { on_resource: false, has_result: true, members: &[] }
    GenerateDataKey { on_resource: false, has_result: true, members: &[] }
    GenerateDataKeyWithoutPlaintext { on_resource: false, has_result: true, members: &[] }
    GenerateRandom { on_resource: false, has_result: true, members: &[] }
    GetKeyPolicy { on_resource: false, has_result: true, members: &[] }
    GetKeyRotationStatus { on_resource: false, has_result: true, members: &[] }
    ListAliases { on_resource: false, has_result: true, members: &[] }
    ListGrants { on_resource: false, has_result: true, members: &[] }
    ListKeyPolicies { on_resource: false, has_result: true, members: &[] }
    ListKeyRotations { on_resource: false, has_result: true, members: &[] }
    ListKeys { on_resource: false, has_result: true, members: &[] }
    ListResourceTags { on_resource: false, has_result: true, members: &[] }
    ListRetirableGrants { on_resource: false, has_result: true, members: &[] }
    PutKeyPolicy { on_resource: false, has_result: false, members: &[] }
    ReEncrypt { on_resource: false, has_result: true, members: &[] }
    RetireGrant { on_resource: false, has_result: false, members: &[] }
    RevokeGrant { on_resource: false, has_result: false, members: &[] }
    RotateKeyOnDemand { on_resource: false, has_result: true, members: &[] }
    ScheduleKeyDeletion { on_resource: false, has_result: true, members: &[] }
    TagResource { on_resource: false, has_result: false, members: &[] }
    UntagResource { on_resource: false, has_result: false, members: &[] }
    UpdateAlias { on_resource: false, has_result: false, members: &[] }
    UpdateKeyDescription { on_resource: false, has_result: false, members: &[] }
}

/// Calls a macro with its own arguments, and then a row `Operation => handler,` for each operation.
#[macro_export]
macro_rules! with_handlers {
    ($($callback:ident)::+! { $($arguments:tt)* }) => {
        $($callback)::+! {
            $($arguments)*
            CancelKeyDeletion => cancel_key_deletion,
            CreateAlias => create_alias,
            CreateGrant => create_grant,
            CreateKey => create_key,
            Decrypt => decrypt,
            DeleteAlias => delete_alias,
            DescribeKey => describe_key,
            DisableKey => disable_key,
            DisableKeyRotation => disable_key_rotation,
            EnableKey => enable_key,
            EnableKeyRotation => enable_key_rotation,
            Encrypt => encrypt,
            GenerateDataKey => generate_data_key,
            GenerateDataKeyWithoutPlaintext => generate_data_key_without_plaintext,
            GenerateRandom => generate_random,
            GetKeyPolicy => get_key_policy,
            GetKeyRotationStatus => get_key_rotation_status,
            ListAliases => list_aliases,
            ListGrants => list_grants,
            ListKeyPolicies => list_key_policies,
            ListKeyRotations => list_key_rotations,
            ListKeys => list_keys,
            ListResourceTags => list_resource_tags,
            ListRetirableGrants => list_retirable_grants,
            PutKeyPolicy => put_key_policy,
            ReEncrypt => re_encrypt,
            RetireGrant => retire_grant,
            RevokeGrant => revoke_grant,
            RotateKeyOnDemand => rotate_key_on_demand,
            ScheduleKeyDeletion => schedule_key_deletion,
            TagResource => tag_resource,
            UntagResource => untag_resource,
            UpdateAlias => update_alias,
            UpdateKeyDescription => update_key_description,
        }
    };
}

/// The errors of the served operations.
pub mod specs {
    use api_wire::error::ErrorSpec;

    pub static ALREADY_EXISTS: ErrorSpec = ErrorSpec::sender("AlreadyExistsException");
    pub static CLOUD_HSM_CLUSTER_INVALID_CONFIGURATION: ErrorSpec = ErrorSpec::sender("CloudHsmClusterInvalidConfigurationException");
    pub static CONFLICT: ErrorSpec = ErrorSpec::sender("ConflictException");
    pub static CUSTOM_KEY_STORE_INVALID_STATE: ErrorSpec = ErrorSpec::sender("CustomKeyStoreInvalidStateException");
    pub static CUSTOM_KEY_STORE_NOT_FOUND: ErrorSpec = ErrorSpec::sender("CustomKeyStoreNotFoundException");
    pub static DEPENDENCY_TIMEOUT: ErrorSpec = ErrorSpec::sender("DependencyTimeoutException").receiver(500);
    pub static DISABLED: ErrorSpec = ErrorSpec::sender("DisabledException");
    pub static DRY_RUN_OPERATION: ErrorSpec = ErrorSpec::sender("DryRunOperationException");
    pub static INCORRECT_KEY: ErrorSpec = ErrorSpec::sender("IncorrectKeyException");
    pub static INVALID_ALIAS_NAME: ErrorSpec = ErrorSpec::sender("InvalidAliasNameException");
    pub static INVALID_ARN: ErrorSpec = ErrorSpec::sender("InvalidArnException");
    pub static INVALID_CIPHERTEXT: ErrorSpec = ErrorSpec::sender("InvalidCiphertextException");
    pub static INVALID_GRANT_ID: ErrorSpec = ErrorSpec::sender("InvalidGrantIdException");
    pub static INVALID_GRANT_TOKEN: ErrorSpec = ErrorSpec::sender("InvalidGrantTokenException");
    pub static INVALID_KEY_USAGE: ErrorSpec = ErrorSpec::sender("InvalidKeyUsageException");
    pub static INVALID_MARKER: ErrorSpec = ErrorSpec::sender("InvalidMarkerException");
    pub static KMS_INTERNAL: ErrorSpec = ErrorSpec::sender("KMSInternalException").receiver(500);
    pub static KMS_INVALID_STATE: ErrorSpec = ErrorSpec::sender("KMSInvalidStateException");
    pub static KEY_UNAVAILABLE: ErrorSpec = ErrorSpec::sender("KeyUnavailableException").receiver(500);
    pub static LIMIT_EXCEEDED: ErrorSpec = ErrorSpec::sender("LimitExceededException");
    pub static MALFORMED_POLICY_DOCUMENT: ErrorSpec = ErrorSpec::sender("MalformedPolicyDocumentException");
    pub static NOT_FOUND: ErrorSpec = ErrorSpec::sender("NotFoundException");
    pub static TAG: ErrorSpec = ErrorSpec::sender("TagException");
    pub static UNSUPPORTED_OPERATION: ErrorSpec = ErrorSpec::sender("UnsupportedOperationException");
    pub static VALIDATION: ErrorSpec = ErrorSpec::sender("ValidationException");
    pub static XKS_KEY_ALREADY_IN_USE: ErrorSpec = ErrorSpec::sender("XksKeyAlreadyInUseException");
    pub static XKS_KEY_INVALID_CONFIGURATION: ErrorSpec = ErrorSpec::sender("XksKeyInvalidConfigurationException");
    pub static XKS_KEY_NOT_FOUND: ErrorSpec = ErrorSpec::sender("XksKeyNotFoundException");
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AliasListEntry {
    #[serde(rename = "AliasName", skip_serializing_if = "Option::is_none")]
    pub alias_name: Option<String>,
    #[serde(rename = "AliasArn", skip_serializing_if = "Option::is_none")]
    pub alias_arn: Option<String>,
    #[serde(rename = "TargetKeyId", skip_serializing_if = "Option::is_none")]
    pub target_key_id: Option<String>,
    #[serde(rename = "CreationDate", skip_serializing_if = "Option::is_none")]
    pub creation_date: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "LastUpdatedDate", skip_serializing_if = "Option::is_none")]
    pub last_updated_date: Option<api_wire::timestamp::Timestamp>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CancelKeyDeletionRequest {
    pub key_id: String,
}

impl validation::Validate for CancelKeyDeletionRequest {
    type Unchecked = unchecked::CancelKeyDeletionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        Some(Self { key_id: key_id? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CancelKeyDeletionResponse {
    #[serde(rename = "KeyId", skip_serializing_if = "Option::is_none")]
    pub key_id: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateAliasRequest {
    pub alias_name: String,
    pub target_key_id: String,
}

impl validation::Validate for CreateAliasRequest {
    type Unchecked = unchecked::CreateAliasRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let alias_name = violations.required(at.member("aliasName"), unchecked.alias_name, &rules::ALIAS_NAME_TYPE);
        let target_key_id = violations.required(at.member("targetKeyId"), unchecked.target_key_id, &rules::KEY_ID_TYPE);
        Some(Self { alias_name: alias_name?, target_key_id: target_key_id? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateGrantRequest {
    pub key_id: String,
    pub grantee_principal: String,
    pub retiring_principal: Option<String>,
    pub operations: Vec<GrantOperation>,
    pub constraints: Option<GrantConstraints>,
    pub grant_tokens: Option<Vec<String>>,
    pub name: Option<String>,
    pub dry_run: Option<bool>,
    pub grantee_service_principal: Option<String>,
    pub retiring_service_principal: Option<String>,
}

impl validation::Validate for CreateGrantRequest {
    type Unchecked = unchecked::CreateGrantRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let constraints = violations.optional(at.member("constraints"), unchecked.constraints, &rules::GRANT_CONSTRAINTS);
        let dry_run = violations.optional(at.member("dryRun"), unchecked.dry_run, &rules::NULLABLE_BOOLEAN_TYPE);
        let grant_tokens = violations.optional(at.member("grantTokens"), unchecked.grant_tokens, &rules::GRANT_TOKEN_LIST);
        let grantee_principal = violations.required(at.member("granteePrincipal"), unchecked.grantee_principal, &rules::PRINCIPAL_ID_TYPE);
        let grantee_service_principal = violations.optional(at.member("granteeServicePrincipal"), unchecked.grantee_service_principal, &rules::SERVICE_PRINCIPAL_TYPE);
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        let name = violations.optional(at.member("name"), unchecked.name, &rules::GRANT_NAME_TYPE);
        let operations = violations.required(at.member("operations"), unchecked.operations, &rules::GRANT_OPERATION_LIST);
        let retiring_principal = violations.optional(at.member("retiringPrincipal"), unchecked.retiring_principal, &rules::PRINCIPAL_ID_TYPE);
        let retiring_service_principal = violations.optional(at.member("retiringServicePrincipal"), unchecked.retiring_service_principal, &rules::SERVICE_PRINCIPAL_TYPE);
        Some(Self { key_id: key_id?, grantee_principal: grantee_principal?, retiring_principal, operations: operations?, constraints, grant_tokens, name, dry_run, grantee_service_principal, retiring_service_principal })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CreateGrantResponse {
    #[serde(rename = "GrantToken", skip_serializing_if = "Option::is_none")]
    pub grant_token: Option<String>,
    #[serde(rename = "GrantId", skip_serializing_if = "Option::is_none")]
    pub grant_id: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateKeyRequest {
    pub policy: Option<String>,
    pub description: Option<String>,
    pub key_usage: Option<KeyUsageType>,
    pub customer_master_key_spec: Option<CustomerMasterKeySpec>,
    pub key_spec: Option<KeySpec>,
    pub origin: Option<OriginType>,
    pub custom_key_store_id: Option<String>,
    pub bypass_policy_lockout_safety_check: Option<bool>,
    pub tags: Option<Vec<Tag>>,
    pub multi_region: Option<bool>,
    pub xks_key_id: Option<String>,
}

impl validation::Validate for CreateKeyRequest {
    type Unchecked = unchecked::CreateKeyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let bypass_policy_lockout_safety_check = violations.optional(at.member("bypassPolicyLockoutSafetyCheck"), unchecked.bypass_policy_lockout_safety_check, &rules::BOOLEAN_TYPE);
        let custom_key_store_id = violations.optional(at.member("customKeyStoreId"), unchecked.custom_key_store_id, &rules::CUSTOM_KEY_STORE_ID_TYPE);
        let customer_master_key_spec = violations.optional(at.member("customerMasterKeySpec"), unchecked.customer_master_key_spec, &rules::CUSTOMER_MASTER_KEY_SPEC);
        let description = violations.optional(at.member("description"), unchecked.description, &rules::DESCRIPTION_TYPE);
        let key_spec = violations.optional(at.member("keySpec"), unchecked.key_spec, &rules::KEY_SPEC);
        let key_usage = violations.optional(at.member("keyUsage"), unchecked.key_usage, &rules::KEY_USAGE_TYPE);
        let multi_region = violations.optional(at.member("multiRegion"), unchecked.multi_region, &rules::NULLABLE_BOOLEAN_TYPE);
        let origin = violations.optional(at.member("origin"), unchecked.origin, &rules::ORIGIN_TYPE);
        let policy = violations.optional(at.member("policy"), unchecked.policy, &rules::POLICY_TYPE);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::TAG_LIST);
        let xks_key_id = violations.optional(at.member("xksKeyId"), unchecked.xks_key_id, &rules::XKS_KEY_ID_TYPE);
        Some(Self { policy, description, key_usage, customer_master_key_spec, key_spec, origin, custom_key_store_id, bypass_policy_lockout_safety_check, tags, multi_region, xks_key_id })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CreateKeyResponse {
    #[serde(rename = "KeyMetadata", skip_serializing_if = "Option::is_none")]
    pub key_metadata: Option<KeyMetadata>,
}

enumeration!(CustomerMasterKeySpec {
    Rsa2048 = "RSA_2048",
    Rsa3072 = "RSA_3072",
    Rsa4096 = "RSA_4096",
    EccNistP256 = "ECC_NIST_P256",
    EccNistP384 = "ECC_NIST_P384",
    EccNistP521 = "ECC_NIST_P521",
    EccSecgP256K1 = "ECC_SECG_P256K1",
    SymmetricDefault = "SYMMETRIC_DEFAULT",
    Hmac224 = "HMAC_224",
    Hmac256 = "HMAC_256",
    Hmac384 = "HMAC_384",
    Hmac512 = "HMAC_512",
    Sm2 = "SM2",
});

enumeration!(DataKeySpec {
    Aes256 = "AES_256",
    Aes128 = "AES_128",
});

#[derive(Clone, Debug, PartialEq)]
pub struct DecryptRequest {
    pub ciphertext_blob: api_wire::types::Blob,
    pub encryption_context: Option<std::collections::BTreeMap<String, String>>,
    pub grant_tokens: Option<Vec<String>>,
    pub key_id: Option<String>,
    pub encryption_algorithm: Option<EncryptionAlgorithmSpec>,
    pub recipient: Option<RecipientInfo>,
    pub dry_run: Option<bool>,
    pub dry_run_modifiers: Option<Vec<DryRunModifierType>>,
}

impl validation::Validate for DecryptRequest {
    type Unchecked = unchecked::DecryptRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let ciphertext_blob = violations.required(at.member("ciphertextBlob"), unchecked.ciphertext_blob, &rules::CIPHERTEXT_TYPE);
        let dry_run = violations.optional(at.member("dryRun"), unchecked.dry_run, &rules::NULLABLE_BOOLEAN_TYPE);
        let dry_run_modifiers = violations.optional(at.member("dryRunModifiers"), unchecked.dry_run_modifiers, &rules::DRY_RUN_MODIFIER_LIST);
        let encryption_algorithm = violations.optional(at.member("encryptionAlgorithm"), unchecked.encryption_algorithm, &rules::ENCRYPTION_ALGORITHM_SPEC);
        let encryption_context = violations.optional(at.member("encryptionContext"), unchecked.encryption_context, &rules::ENCRYPTION_CONTEXT_TYPE);
        let grant_tokens = violations.optional(at.member("grantTokens"), unchecked.grant_tokens, &rules::GRANT_TOKEN_LIST);
        let key_id = violations.optional(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        let recipient = violations.optional(at.member("recipient"), unchecked.recipient, &rules::RECIPIENT_INFO);
        Some(Self { ciphertext_blob: ciphertext_blob?, encryption_context, grant_tokens, key_id, encryption_algorithm, recipient, dry_run, dry_run_modifiers })
    }
}

#[derive(Clone, Default, PartialEq, Serialize)]
pub struct DecryptResponse {
    #[serde(rename = "KeyId", skip_serializing_if = "Option::is_none")]
    pub key_id: Option<String>,
    #[serde(rename = "Plaintext", skip_serializing_if = "Option::is_none")]
    pub plaintext: Option<api_wire::types::Blob>,
    #[serde(rename = "EncryptionAlgorithm", skip_serializing_if = "Option::is_none")]
    pub encryption_algorithm: Option<EncryptionAlgorithmSpec>,
    #[serde(rename = "CiphertextForRecipient", skip_serializing_if = "Option::is_none")]
    pub ciphertext_for_recipient: Option<api_wire::types::Blob>,
    #[serde(rename = "KeyMaterialId", skip_serializing_if = "Option::is_none")]
    pub key_material_id: Option<String>,
}

impl std::fmt::Debug for DecryptResponse {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("DecryptResponse").finish_non_exhaustive()
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteAliasRequest {
    pub alias_name: String,
}

impl validation::Validate for DeleteAliasRequest {
    type Unchecked = unchecked::DeleteAliasRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let alias_name = violations.required(at.member("aliasName"), unchecked.alias_name, &rules::ALIAS_NAME_TYPE);
        Some(Self { alias_name: alias_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeKeyRequest {
    pub key_id: String,
    pub grant_tokens: Option<Vec<String>>,
}

impl validation::Validate for DescribeKeyRequest {
    type Unchecked = unchecked::DescribeKeyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let grant_tokens = violations.optional(at.member("grantTokens"), unchecked.grant_tokens, &rules::GRANT_TOKEN_LIST);
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        Some(Self { key_id: key_id?, grant_tokens })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DescribeKeyResponse {
    #[serde(rename = "KeyMetadata", skip_serializing_if = "Option::is_none")]
    pub key_metadata: Option<KeyMetadata>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DisableKeyRequest {
    pub key_id: String,
}

impl validation::Validate for DisableKeyRequest {
    type Unchecked = unchecked::DisableKeyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        Some(Self { key_id: key_id? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DisableKeyRotationRequest {
    pub key_id: String,
}

impl validation::Validate for DisableKeyRotationRequest {
    type Unchecked = unchecked::DisableKeyRotationRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        Some(Self { key_id: key_id? })
    }
}

enumeration!(DryRunModifierType {
    IgnoreCiphertext = "IGNORE_CIPHERTEXT",
});

#[derive(Clone, Debug, PartialEq)]
pub struct EnableKeyRequest {
    pub key_id: String,
}

impl validation::Validate for EnableKeyRequest {
    type Unchecked = unchecked::EnableKeyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        Some(Self { key_id: key_id? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct EnableKeyRotationRequest {
    pub key_id: String,
    pub rotation_period_in_days: Option<u32>,
}

impl validation::Validate for EnableKeyRotationRequest {
    type Unchecked = unchecked::EnableKeyRotationRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        let rotation_period_in_days = violations.optional(at.member("rotationPeriodInDays"), unchecked.rotation_period_in_days, &rules::ROTATION_PERIOD_IN_DAYS_TYPE);
        Some(Self { key_id: key_id?, rotation_period_in_days })
    }
}

#[derive(Clone, PartialEq)]
pub struct EncryptRequest {
    pub key_id: String,
    pub plaintext: api_wire::types::Blob,
    pub encryption_context: Option<std::collections::BTreeMap<String, String>>,
    pub grant_tokens: Option<Vec<String>>,
    pub encryption_algorithm: Option<EncryptionAlgorithmSpec>,
    pub dry_run: Option<bool>,
}

impl std::fmt::Debug for EncryptRequest {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("EncryptRequest").finish_non_exhaustive()
    }
}

impl validation::Validate for EncryptRequest {
    type Unchecked = unchecked::EncryptRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let dry_run = violations.optional(at.member("dryRun"), unchecked.dry_run, &rules::NULLABLE_BOOLEAN_TYPE);
        let encryption_algorithm = violations.optional(at.member("encryptionAlgorithm"), unchecked.encryption_algorithm, &rules::ENCRYPTION_ALGORITHM_SPEC);
        let encryption_context = violations.optional(at.member("encryptionContext"), unchecked.encryption_context, &rules::ENCRYPTION_CONTEXT_TYPE);
        let grant_tokens = violations.optional(at.member("grantTokens"), unchecked.grant_tokens, &rules::GRANT_TOKEN_LIST);
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        let plaintext = violations.required(at.member("plaintext").sensitive(), unchecked.plaintext, &rules::PLAINTEXT_TYPE);
        Some(Self { key_id: key_id?, plaintext: plaintext?, encryption_context, grant_tokens, encryption_algorithm, dry_run })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct EncryptResponse {
    #[serde(rename = "CiphertextBlob", skip_serializing_if = "Option::is_none")]
    pub ciphertext_blob: Option<api_wire::types::Blob>,
    #[serde(rename = "KeyId", skip_serializing_if = "Option::is_none")]
    pub key_id: Option<String>,
    #[serde(rename = "EncryptionAlgorithm", skip_serializing_if = "Option::is_none")]
    pub encryption_algorithm: Option<EncryptionAlgorithmSpec>,
}

enumeration!(EncryptionAlgorithmSpec {
    SymmetricDefault = "SYMMETRIC_DEFAULT",
    RsaesOaepSha1 = "RSAES_OAEP_SHA_1",
    RsaesOaepSha256 = "RSAES_OAEP_SHA_256",
    Sm2Pke = "SM2PKE",
});

#[derive(Clone, Debug, PartialEq)]
pub struct GenerateDataKeyRequest {
    pub key_id: String,
    pub encryption_context: Option<std::collections::BTreeMap<String, String>>,
    pub number_of_bytes: Option<u32>,
    pub key_spec: Option<DataKeySpec>,
    pub grant_tokens: Option<Vec<String>>,
    pub recipient: Option<RecipientInfo>,
    pub dry_run: Option<bool>,
}

impl validation::Validate for GenerateDataKeyRequest {
    type Unchecked = unchecked::GenerateDataKeyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let dry_run = violations.optional(at.member("dryRun"), unchecked.dry_run, &rules::NULLABLE_BOOLEAN_TYPE);
        let encryption_context = violations.optional(at.member("encryptionContext"), unchecked.encryption_context, &rules::ENCRYPTION_CONTEXT_TYPE);
        let grant_tokens = violations.optional(at.member("grantTokens"), unchecked.grant_tokens, &rules::GRANT_TOKEN_LIST);
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        let key_spec = violations.optional(at.member("keySpec"), unchecked.key_spec, &rules::DATA_KEY_SPEC);
        let number_of_bytes = violations.optional(at.member("numberOfBytes"), unchecked.number_of_bytes, &rules::NUMBER_OF_BYTES_TYPE);
        let recipient = violations.optional(at.member("recipient"), unchecked.recipient, &rules::RECIPIENT_INFO);
        Some(Self { key_id: key_id?, encryption_context, number_of_bytes, key_spec, grant_tokens, recipient, dry_run })
    }
}

#[derive(Clone, Default, PartialEq, Serialize)]
pub struct GenerateDataKeyResponse {
    #[serde(rename = "CiphertextBlob", skip_serializing_if = "Option::is_none")]
    pub ciphertext_blob: Option<api_wire::types::Blob>,
    #[serde(rename = "Plaintext", skip_serializing_if = "Option::is_none")]
    pub plaintext: Option<api_wire::types::Blob>,
    #[serde(rename = "KeyId", skip_serializing_if = "Option::is_none")]
    pub key_id: Option<String>,
    #[serde(rename = "CiphertextForRecipient", skip_serializing_if = "Option::is_none")]
    pub ciphertext_for_recipient: Option<api_wire::types::Blob>,
    #[serde(rename = "KeyMaterialId", skip_serializing_if = "Option::is_none")]
    pub key_material_id: Option<String>,
}

impl std::fmt::Debug for GenerateDataKeyResponse {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("GenerateDataKeyResponse").finish_non_exhaustive()
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct GenerateDataKeyWithoutPlaintextRequest {
    pub key_id: String,
    pub encryption_context: Option<std::collections::BTreeMap<String, String>>,
    pub key_spec: Option<DataKeySpec>,
    pub number_of_bytes: Option<u32>,
    pub grant_tokens: Option<Vec<String>>,
    pub dry_run: Option<bool>,
}

impl validation::Validate for GenerateDataKeyWithoutPlaintextRequest {
    type Unchecked = unchecked::GenerateDataKeyWithoutPlaintextRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let dry_run = violations.optional(at.member("dryRun"), unchecked.dry_run, &rules::NULLABLE_BOOLEAN_TYPE);
        let encryption_context = violations.optional(at.member("encryptionContext"), unchecked.encryption_context, &rules::ENCRYPTION_CONTEXT_TYPE);
        let grant_tokens = violations.optional(at.member("grantTokens"), unchecked.grant_tokens, &rules::GRANT_TOKEN_LIST);
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        let key_spec = violations.optional(at.member("keySpec"), unchecked.key_spec, &rules::DATA_KEY_SPEC);
        let number_of_bytes = violations.optional(at.member("numberOfBytes"), unchecked.number_of_bytes, &rules::NUMBER_OF_BYTES_TYPE);
        Some(Self { key_id: key_id?, encryption_context, key_spec, number_of_bytes, grant_tokens, dry_run })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GenerateDataKeyWithoutPlaintextResponse {
    #[serde(rename = "CiphertextBlob", skip_serializing_if = "Option::is_none")]
    pub ciphertext_blob: Option<api_wire::types::Blob>,
    #[serde(rename = "KeyId", skip_serializing_if = "Option::is_none")]
    pub key_id: Option<String>,
    #[serde(rename = "KeyMaterialId", skip_serializing_if = "Option::is_none")]
    pub key_material_id: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GenerateRandomRequest {
    pub number_of_bytes: Option<u32>,
    pub custom_key_store_id: Option<String>,
    pub recipient: Option<RecipientInfo>,
}

impl validation::Validate for GenerateRandomRequest {
    type Unchecked = unchecked::GenerateRandomRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let custom_key_store_id = violations.optional(at.member("customKeyStoreId"), unchecked.custom_key_store_id, &rules::CUSTOM_KEY_STORE_ID_TYPE);
        let number_of_bytes = violations.optional(at.member("numberOfBytes"), unchecked.number_of_bytes, &rules::NUMBER_OF_BYTES_TYPE);
        let recipient = violations.optional(at.member("recipient"), unchecked.recipient, &rules::RECIPIENT_INFO);
        Some(Self { number_of_bytes, custom_key_store_id, recipient })
    }
}

#[derive(Clone, Default, PartialEq, Serialize)]
pub struct GenerateRandomResponse {
    #[serde(rename = "Plaintext", skip_serializing_if = "Option::is_none")]
    pub plaintext: Option<api_wire::types::Blob>,
    #[serde(rename = "CiphertextForRecipient", skip_serializing_if = "Option::is_none")]
    pub ciphertext_for_recipient: Option<api_wire::types::Blob>,
}

impl std::fmt::Debug for GenerateRandomResponse {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("GenerateRandomResponse").finish_non_exhaustive()
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetKeyPolicyRequest {
    pub key_id: String,
    pub policy_name: Option<String>,
}

impl validation::Validate for GetKeyPolicyRequest {
    type Unchecked = unchecked::GetKeyPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        let policy_name = violations.optional(at.member("policyName"), unchecked.policy_name, &rules::POLICY_NAME_TYPE);
        Some(Self { key_id: key_id?, policy_name })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetKeyPolicyResponse {
    #[serde(rename = "Policy", skip_serializing_if = "Option::is_none")]
    pub policy: Option<String>,
    #[serde(rename = "PolicyName", skip_serializing_if = "Option::is_none")]
    pub policy_name: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetKeyRotationStatusRequest {
    pub key_id: String,
}

impl validation::Validate for GetKeyRotationStatusRequest {
    type Unchecked = unchecked::GetKeyRotationStatusRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        Some(Self { key_id: key_id? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetKeyRotationStatusResponse {
    #[serde(rename = "KeyRotationEnabled", skip_serializing_if = "Option::is_none")]
    pub key_rotation_enabled: Option<bool>,
    #[serde(rename = "KeyId", skip_serializing_if = "Option::is_none")]
    pub key_id: Option<String>,
    #[serde(rename = "RotationPeriodInDays", skip_serializing_if = "Option::is_none")]
    pub rotation_period_in_days: Option<u32>,
    #[serde(rename = "NextRotationDate", skip_serializing_if = "Option::is_none")]
    pub next_rotation_date: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "OnDemandRotationStartDate", skip_serializing_if = "Option::is_none")]
    pub on_demand_rotation_start_date: Option<api_wire::timestamp::Timestamp>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GrantConstraints {
    #[serde(rename = "EncryptionContextSubset", skip_serializing_if = "Option::is_none")]
    pub encryption_context_subset: Option<std::collections::BTreeMap<String, String>>,
    #[serde(rename = "EncryptionContextEquals", skip_serializing_if = "Option::is_none")]
    pub encryption_context_equals: Option<std::collections::BTreeMap<String, String>>,
    #[serde(rename = "SourceArn", skip_serializing_if = "Option::is_none")]
    pub source_arn: Option<String>,
}

impl validation::Validate for GrantConstraints {
    type Unchecked = unchecked::GrantConstraints;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let encryption_context_equals = violations.optional(at.member("encryptionContextEquals"), unchecked.encryption_context_equals, &rules::ENCRYPTION_CONTEXT_TYPE);
        let encryption_context_subset = violations.optional(at.member("encryptionContextSubset"), unchecked.encryption_context_subset, &rules::ENCRYPTION_CONTEXT_TYPE);
        let source_arn = violations.optional(at.member("sourceArn"), unchecked.source_arn, &rules::GRANT_CONSTRAINT_SOURCE_ARN_TYPE);
        Some(Self { encryption_context_subset, encryption_context_equals, source_arn })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GrantListEntry {
    #[serde(rename = "KeyId", skip_serializing_if = "Option::is_none")]
    pub key_id: Option<String>,
    #[serde(rename = "GrantId", skip_serializing_if = "Option::is_none")]
    pub grant_id: Option<String>,
    #[serde(rename = "Name", skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[serde(rename = "CreationDate", skip_serializing_if = "Option::is_none")]
    pub creation_date: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "GranteePrincipal", skip_serializing_if = "Option::is_none")]
    pub grantee_principal: Option<String>,
    #[serde(rename = "RetiringPrincipal", skip_serializing_if = "Option::is_none")]
    pub retiring_principal: Option<String>,
    #[serde(rename = "IssuingAccount", skip_serializing_if = "Option::is_none")]
    pub issuing_account: Option<String>,
    #[serde(rename = "Operations", skip_serializing_if = "Option::is_none")]
    pub operations: Option<Vec<GrantOperation>>,
    #[serde(rename = "Constraints", skip_serializing_if = "Option::is_none")]
    pub constraints: Option<GrantConstraints>,
    #[serde(rename = "GranteeServicePrincipal", skip_serializing_if = "Option::is_none")]
    pub grantee_service_principal: Option<String>,
    #[serde(rename = "RetiringServicePrincipal", skip_serializing_if = "Option::is_none")]
    pub retiring_service_principal: Option<String>,
}

enumeration!(GrantOperation {
    Decrypt = "Decrypt",
    Encrypt = "Encrypt",
    GenerateDataKey = "GenerateDataKey",
    GenerateDataKeyWithoutPlaintext = "GenerateDataKeyWithoutPlaintext",
    ReEncryptFrom = "ReEncryptFrom",
    ReEncryptTo = "ReEncryptTo",
    Sign = "Sign",
    Verify = "Verify",
    GetPublicKey = "GetPublicKey",
    CreateGrant = "CreateGrant",
    RetireGrant = "RetireGrant",
    DescribeKey = "DescribeKey",
    GenerateDataKeyPair = "GenerateDataKeyPair",
    GenerateDataKeyPairWithoutPlaintext = "GenerateDataKeyPairWithoutPlaintext",
    GenerateMac = "GenerateMac",
    VerifyMac = "VerifyMac",
    DeriveSharedSecret = "DeriveSharedSecret",
    Encapsulate = "Encapsulate",
    Decapsulate = "Decapsulate",
});

enumeration!(IncludeKeyMaterial {
    AllKeyMaterial = "ALL_KEY_MATERIAL",
    RotationsOnly = "ROTATIONS_ONLY",
});

enumeration!(KeyEncryptionMechanism {
    RsaesOaepSha256 = "RSAES_OAEP_SHA_256",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct KeyListEntry {
    #[serde(rename = "KeyId", skip_serializing_if = "Option::is_none")]
    pub key_id: Option<String>,
    #[serde(rename = "KeyArn", skip_serializing_if = "Option::is_none")]
    pub key_arn: Option<String>,
}

enumeration!(KeyManagerType {
    Aws = "AWS",
    Customer = "CUSTOMER",
});

enumeration!(KeyMaterialState {
    NonCurrent = "NON_CURRENT",
    Current = "CURRENT",
    PendingRotation = "PENDING_ROTATION",
    PendingMultiRegionImportAndRotation = "PENDING_MULTI_REGION_IMPORT_AND_ROTATION",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct KeyMetadata {
    #[serde(rename = "AWSAccountId", skip_serializing_if = "Option::is_none")]
    pub aws_account_id: Option<String>,
    #[serde(rename = "KeyId")]
    pub key_id: String,
    #[serde(rename = "Arn", skip_serializing_if = "Option::is_none")]
    pub arn: Option<String>,
    #[serde(rename = "CreationDate", skip_serializing_if = "Option::is_none")]
    pub creation_date: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "Enabled", skip_serializing_if = "Option::is_none")]
    pub enabled: Option<bool>,
    #[serde(rename = "Description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    #[serde(rename = "KeyUsage", skip_serializing_if = "Option::is_none")]
    pub key_usage: Option<KeyUsageType>,
    #[serde(rename = "KeyState", skip_serializing_if = "Option::is_none")]
    pub key_state: Option<KeyState>,
    #[serde(rename = "DeletionDate", skip_serializing_if = "Option::is_none")]
    pub deletion_date: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "ValidTo", skip_serializing_if = "Option::is_none")]
    pub valid_to: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "Origin", skip_serializing_if = "Option::is_none")]
    pub origin: Option<OriginType>,
    #[serde(rename = "CustomKeyStoreId", skip_serializing_if = "Option::is_none")]
    pub custom_key_store_id: Option<String>,
    #[serde(rename = "CloudHsmClusterId", skip_serializing_if = "Option::is_none")]
    pub cloud_hsm_cluster_id: Option<String>,
    #[serde(rename = "KeyManager", skip_serializing_if = "Option::is_none")]
    pub key_manager: Option<KeyManagerType>,
    #[serde(rename = "CustomerMasterKeySpec", skip_serializing_if = "Option::is_none")]
    pub customer_master_key_spec: Option<CustomerMasterKeySpec>,
    #[serde(rename = "KeySpec", skip_serializing_if = "Option::is_none")]
    pub key_spec: Option<KeySpec>,
    #[serde(rename = "EncryptionAlgorithms", skip_serializing_if = "Option::is_none")]
    pub encryption_algorithms: Option<Vec<EncryptionAlgorithmSpec>>,
    #[serde(rename = "MultiRegion", skip_serializing_if = "Option::is_none")]
    pub multi_region: Option<bool>,
    #[serde(rename = "PendingDeletionWindowInDays", skip_serializing_if = "Option::is_none")]
    pub pending_deletion_window_in_days: Option<u32>,
    #[serde(rename = "CurrentKeyMaterialId", skip_serializing_if = "Option::is_none")]
    pub current_key_material_id: Option<String>,
}

enumeration!(KeySpec {
    Rsa2048 = "RSA_2048",
    Rsa3072 = "RSA_3072",
    Rsa4096 = "RSA_4096",
    EccNistP256 = "ECC_NIST_P256",
    EccNistP384 = "ECC_NIST_P384",
    EccNistP521 = "ECC_NIST_P521",
    EccSecgP256K1 = "ECC_SECG_P256K1",
    SymmetricDefault = "SYMMETRIC_DEFAULT",
    Hmac224 = "HMAC_224",
    Hmac256 = "HMAC_256",
    Hmac384 = "HMAC_384",
    Hmac512 = "HMAC_512",
    Sm2 = "SM2",
    MlDsa44 = "ML_DSA_44",
    MlDsa65 = "ML_DSA_65",
    MlDsa87 = "ML_DSA_87",
    EccNistEdwards25519 = "ECC_NIST_EDWARDS25519",
    MlKem512 = "ML_KEM_512",
    MlKem768 = "ML_KEM_768",
    MlKem1024 = "ML_KEM_1024",
});

enumeration!(KeyState {
    Creating = "Creating",
    Enabled = "Enabled",
    Disabled = "Disabled",
    PendingDeletion = "PendingDeletion",
    PendingImport = "PendingImport",
    PendingReplicaDeletion = "PendingReplicaDeletion",
    Unavailable = "Unavailable",
    Updating = "Updating",
});

enumeration!(KeyUsageType {
    SignVerify = "SIGN_VERIFY",
    EncryptDecrypt = "ENCRYPT_DECRYPT",
    GenerateVerifyMac = "GENERATE_VERIFY_MAC",
    KeyAgreement = "KEY_AGREEMENT",
    EncapsulateDecapsulate = "ENCAPSULATE_DECAPSULATE",
});

#[derive(Clone, Debug, PartialEq)]
pub struct ListAliasesRequest {
    pub key_id: Option<String>,
    pub limit: Option<u32>,
    pub marker: Option<String>,
}

impl validation::Validate for ListAliasesRequest {
    type Unchecked = unchecked::ListAliasesRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key_id = violations.optional(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::LIMIT_TYPE);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        Some(Self { key_id, limit, marker })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListAliasesResponse {
    #[serde(rename = "Aliases", skip_serializing_if = "Option::is_none")]
    pub aliases: Option<Vec<AliasListEntry>>,
    #[serde(rename = "NextMarker", skip_serializing_if = "Option::is_none")]
    pub next_marker: Option<String>,
    #[serde(rename = "Truncated", skip_serializing_if = "Option::is_none")]
    pub truncated: Option<bool>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListGrantsRequest {
    pub limit: Option<u32>,
    pub marker: Option<String>,
    pub key_id: String,
    pub grant_id: Option<String>,
    pub grantee_principal: Option<String>,
    pub grantee_service_principal: Option<String>,
}

impl validation::Validate for ListGrantsRequest {
    type Unchecked = unchecked::ListGrantsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let grant_id = violations.optional(at.member("grantId"), unchecked.grant_id, &rules::GRANT_ID_TYPE);
        let grantee_principal = violations.optional(at.member("granteePrincipal"), unchecked.grantee_principal, &rules::PRINCIPAL_ID_TYPE);
        let grantee_service_principal = violations.optional(at.member("granteeServicePrincipal"), unchecked.grantee_service_principal, &rules::SERVICE_PRINCIPAL_TYPE);
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::LIMIT_TYPE);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        Some(Self { limit, marker, key_id: key_id?, grant_id, grantee_principal, grantee_service_principal })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListGrantsResponse {
    #[serde(rename = "Grants", skip_serializing_if = "Option::is_none")]
    pub grants: Option<Vec<GrantListEntry>>,
    #[serde(rename = "NextMarker", skip_serializing_if = "Option::is_none")]
    pub next_marker: Option<String>,
    #[serde(rename = "Truncated", skip_serializing_if = "Option::is_none")]
    pub truncated: Option<bool>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListKeyPoliciesRequest {
    pub key_id: String,
    pub limit: Option<u32>,
    pub marker: Option<String>,
}

impl validation::Validate for ListKeyPoliciesRequest {
    type Unchecked = unchecked::ListKeyPoliciesRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::LIMIT_TYPE);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        Some(Self { key_id: key_id?, limit, marker })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListKeyPoliciesResponse {
    #[serde(rename = "PolicyNames", skip_serializing_if = "Option::is_none")]
    pub policy_names: Option<Vec<String>>,
    #[serde(rename = "NextMarker", skip_serializing_if = "Option::is_none")]
    pub next_marker: Option<String>,
    #[serde(rename = "Truncated", skip_serializing_if = "Option::is_none")]
    pub truncated: Option<bool>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListKeyRotationsRequest {
    pub key_id: String,
    pub include_key_material: Option<IncludeKeyMaterial>,
    pub limit: Option<u32>,
    pub marker: Option<String>,
}

impl validation::Validate for ListKeyRotationsRequest {
    type Unchecked = unchecked::ListKeyRotationsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let include_key_material = violations.optional(at.member("includeKeyMaterial"), unchecked.include_key_material, &rules::INCLUDE_KEY_MATERIAL);
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::LIMIT_TYPE);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        Some(Self { key_id: key_id?, include_key_material, limit, marker })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListKeyRotationsResponse {
    #[serde(rename = "Rotations", skip_serializing_if = "Option::is_none")]
    pub rotations: Option<Vec<RotationsListEntry>>,
    #[serde(rename = "NextMarker", skip_serializing_if = "Option::is_none")]
    pub next_marker: Option<String>,
    #[serde(rename = "Truncated", skip_serializing_if = "Option::is_none")]
    pub truncated: Option<bool>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListKeysRequest {
    pub limit: Option<u32>,
    pub marker: Option<String>,
    pub resource_owners: Option<Vec<ResourceOwnerType>>,
}

impl validation::Validate for ListKeysRequest {
    type Unchecked = unchecked::ListKeysRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::LIMIT_TYPE);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let resource_owners = violations.optional(at.member("resourceOwners"), unchecked.resource_owners, &rules::RESOURCE_OWNERS_LIST);
        Some(Self { limit, marker, resource_owners })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListKeysResponse {
    #[serde(rename = "Keys", skip_serializing_if = "Option::is_none")]
    pub keys: Option<Vec<KeyListEntry>>,
    #[serde(rename = "NextMarker", skip_serializing_if = "Option::is_none")]
    pub next_marker: Option<String>,
    #[serde(rename = "Truncated", skip_serializing_if = "Option::is_none")]
    pub truncated: Option<bool>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListResourceTagsRequest {
    pub key_id: String,
    pub limit: Option<u32>,
    pub marker: Option<String>,
}

impl validation::Validate for ListResourceTagsRequest {
    type Unchecked = unchecked::ListResourceTagsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::LIMIT_TYPE);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        Some(Self { key_id: key_id?, limit, marker })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListResourceTagsResponse {
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<Vec<Tag>>,
    #[serde(rename = "NextMarker", skip_serializing_if = "Option::is_none")]
    pub next_marker: Option<String>,
    #[serde(rename = "Truncated", skip_serializing_if = "Option::is_none")]
    pub truncated: Option<bool>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListRetirableGrantsRequest {
    pub limit: Option<u32>,
    pub marker: Option<String>,
    pub retiring_principal: String,
    pub retiring_service_principal: Option<String>,
}

impl validation::Validate for ListRetirableGrantsRequest {
    type Unchecked = unchecked::ListRetirableGrantsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::LIMIT_TYPE);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::MARKER_TYPE);
        let retiring_principal = violations.required(at.member("retiringPrincipal"), unchecked.retiring_principal, &rules::PRINCIPAL_ID_TYPE);
        let retiring_service_principal = violations.optional(at.member("retiringServicePrincipal"), unchecked.retiring_service_principal, &rules::SERVICE_PRINCIPAL_TYPE);
        Some(Self { limit, marker, retiring_principal: retiring_principal?, retiring_service_principal })
    }
}

enumeration!(OriginType {
    AwsKms = "AWS_KMS",
    External = "EXTERNAL",
    AwsCloudhsm = "AWS_CLOUDHSM",
    ExternalKeyStore = "EXTERNAL_KEY_STORE",
});

#[derive(Clone, Debug, PartialEq)]
pub struct PutKeyPolicyRequest {
    pub key_id: String,
    pub policy_name: Option<String>,
    pub policy: String,
    pub bypass_policy_lockout_safety_check: Option<bool>,
}

impl validation::Validate for PutKeyPolicyRequest {
    type Unchecked = unchecked::PutKeyPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let bypass_policy_lockout_safety_check = violations.optional(at.member("bypassPolicyLockoutSafetyCheck"), unchecked.bypass_policy_lockout_safety_check, &rules::BOOLEAN_TYPE);
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        let policy = violations.required(at.member("policy"), unchecked.policy, &rules::POLICY_TYPE);
        let policy_name = violations.optional(at.member("policyName"), unchecked.policy_name, &rules::POLICY_NAME_TYPE);
        Some(Self { key_id: key_id?, policy_name, policy: policy?, bypass_policy_lockout_safety_check })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct ReEncryptRequest {
    pub ciphertext_blob: api_wire::types::Blob,
    pub source_encryption_context: Option<std::collections::BTreeMap<String, String>>,
    pub source_key_id: Option<String>,
    pub destination_key_id: String,
    pub destination_encryption_context: Option<std::collections::BTreeMap<String, String>>,
    pub source_encryption_algorithm: Option<EncryptionAlgorithmSpec>,
    pub destination_encryption_algorithm: Option<EncryptionAlgorithmSpec>,
    pub grant_tokens: Option<Vec<String>>,
    pub dry_run: Option<bool>,
    pub dry_run_modifiers: Option<Vec<DryRunModifierType>>,
}

impl validation::Validate for ReEncryptRequest {
    type Unchecked = unchecked::ReEncryptRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let ciphertext_blob = violations.required(at.member("ciphertextBlob"), unchecked.ciphertext_blob, &rules::CIPHERTEXT_TYPE);
        let destination_encryption_algorithm = violations.optional(at.member("destinationEncryptionAlgorithm"), unchecked.destination_encryption_algorithm, &rules::ENCRYPTION_ALGORITHM_SPEC);
        let destination_encryption_context = violations.optional(at.member("destinationEncryptionContext"), unchecked.destination_encryption_context, &rules::ENCRYPTION_CONTEXT_TYPE);
        let destination_key_id = violations.required(at.member("destinationKeyId"), unchecked.destination_key_id, &rules::KEY_ID_TYPE);
        let dry_run = violations.optional(at.member("dryRun"), unchecked.dry_run, &rules::NULLABLE_BOOLEAN_TYPE);
        let dry_run_modifiers = violations.optional(at.member("dryRunModifiers"), unchecked.dry_run_modifiers, &rules::DRY_RUN_MODIFIER_LIST);
        let grant_tokens = violations.optional(at.member("grantTokens"), unchecked.grant_tokens, &rules::GRANT_TOKEN_LIST);
        let source_encryption_algorithm = violations.optional(at.member("sourceEncryptionAlgorithm"), unchecked.source_encryption_algorithm, &rules::ENCRYPTION_ALGORITHM_SPEC);
        let source_encryption_context = violations.optional(at.member("sourceEncryptionContext"), unchecked.source_encryption_context, &rules::ENCRYPTION_CONTEXT_TYPE);
        let source_key_id = violations.optional(at.member("sourceKeyId"), unchecked.source_key_id, &rules::KEY_ID_TYPE);
        Some(Self { ciphertext_blob: ciphertext_blob?, source_encryption_context, source_key_id, destination_key_id: destination_key_id?, destination_encryption_context, source_encryption_algorithm, destination_encryption_algorithm, grant_tokens, dry_run, dry_run_modifiers })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ReEncryptResponse {
    #[serde(rename = "CiphertextBlob", skip_serializing_if = "Option::is_none")]
    pub ciphertext_blob: Option<api_wire::types::Blob>,
    #[serde(rename = "SourceKeyId", skip_serializing_if = "Option::is_none")]
    pub source_key_id: Option<String>,
    #[serde(rename = "KeyId", skip_serializing_if = "Option::is_none")]
    pub key_id: Option<String>,
    #[serde(rename = "SourceEncryptionAlgorithm", skip_serializing_if = "Option::is_none")]
    pub source_encryption_algorithm: Option<EncryptionAlgorithmSpec>,
    #[serde(rename = "DestinationEncryptionAlgorithm", skip_serializing_if = "Option::is_none")]
    pub destination_encryption_algorithm: Option<EncryptionAlgorithmSpec>,
    #[serde(rename = "SourceKeyMaterialId", skip_serializing_if = "Option::is_none")]
    pub source_key_material_id: Option<String>,
    #[serde(rename = "DestinationKeyMaterialId", skip_serializing_if = "Option::is_none")]
    pub destination_key_material_id: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct RecipientInfo {
    pub key_encryption_algorithm: Option<KeyEncryptionMechanism>,
    pub attestation_document: Option<api_wire::types::Blob>,
}

impl validation::Validate for RecipientInfo {
    type Unchecked = unchecked::RecipientInfo;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let attestation_document = violations.optional(at.member("attestationDocument"), unchecked.attestation_document, &rules::ATTESTATION_DOCUMENT_TYPE);
        let key_encryption_algorithm = violations.optional(at.member("keyEncryptionAlgorithm"), unchecked.key_encryption_algorithm, &rules::KEY_ENCRYPTION_MECHANISM);
        Some(Self { key_encryption_algorithm, attestation_document })
    }
}

enumeration!(ResourceOwnerType {
    ValueSelf = "SELF",
    OtherAccountsViaRam = "OTHER_ACCOUNTS_VIA_RAM",
});

#[derive(Clone, Debug, PartialEq)]
pub struct RetireGrantRequest {
    pub grant_token: Option<String>,
    pub key_id: Option<String>,
    pub grant_id: Option<String>,
    pub dry_run: Option<bool>,
}

impl validation::Validate for RetireGrantRequest {
    type Unchecked = unchecked::RetireGrantRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let dry_run = violations.optional(at.member("dryRun"), unchecked.dry_run, &rules::NULLABLE_BOOLEAN_TYPE);
        let grant_id = violations.optional(at.member("grantId"), unchecked.grant_id, &rules::GRANT_ID_TYPE);
        let grant_token = violations.optional(at.member("grantToken"), unchecked.grant_token, &rules::GRANT_TOKEN_TYPE);
        let key_id = violations.optional(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        Some(Self { grant_token, key_id, grant_id, dry_run })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct RevokeGrantRequest {
    pub key_id: String,
    pub grant_id: String,
    pub dry_run: Option<bool>,
}

impl validation::Validate for RevokeGrantRequest {
    type Unchecked = unchecked::RevokeGrantRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let dry_run = violations.optional(at.member("dryRun"), unchecked.dry_run, &rules::NULLABLE_BOOLEAN_TYPE);
        let grant_id = violations.required(at.member("grantId"), unchecked.grant_id, &rules::GRANT_ID_TYPE);
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        Some(Self { key_id: key_id?, grant_id: grant_id?, dry_run })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct RotateKeyOnDemandRequest {
    pub key_id: String,
}

impl validation::Validate for RotateKeyOnDemandRequest {
    type Unchecked = unchecked::RotateKeyOnDemandRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        Some(Self { key_id: key_id? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RotateKeyOnDemandResponse {
    #[serde(rename = "KeyId", skip_serializing_if = "Option::is_none")]
    pub key_id: Option<String>,
}

enumeration!(RotationType {
    Automatic = "AUTOMATIC",
    OnDemand = "ON_DEMAND",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RotationsListEntry {
    #[serde(rename = "KeyId", skip_serializing_if = "Option::is_none")]
    pub key_id: Option<String>,
    #[serde(rename = "KeyMaterialId", skip_serializing_if = "Option::is_none")]
    pub key_material_id: Option<String>,
    #[serde(rename = "KeyMaterialDescription", skip_serializing_if = "Option::is_none")]
    pub key_material_description: Option<String>,
    #[serde(rename = "KeyMaterialState", skip_serializing_if = "Option::is_none")]
    pub key_material_state: Option<KeyMaterialState>,
    #[serde(rename = "ValidTo", skip_serializing_if = "Option::is_none")]
    pub valid_to: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "RotationDate", skip_serializing_if = "Option::is_none")]
    pub rotation_date: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "RotationType", skip_serializing_if = "Option::is_none")]
    pub rotation_type: Option<RotationType>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ScheduleKeyDeletionRequest {
    pub key_id: String,
    pub pending_window_in_days: Option<u32>,
}

impl validation::Validate for ScheduleKeyDeletionRequest {
    type Unchecked = unchecked::ScheduleKeyDeletionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        let pending_window_in_days = violations.optional(at.member("pendingWindowInDays"), unchecked.pending_window_in_days, &rules::PENDING_WINDOW_IN_DAYS_TYPE);
        Some(Self { key_id: key_id?, pending_window_in_days })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ScheduleKeyDeletionResponse {
    #[serde(rename = "KeyId", skip_serializing_if = "Option::is_none")]
    pub key_id: Option<String>,
    #[serde(rename = "DeletionDate", skip_serializing_if = "Option::is_none")]
    pub deletion_date: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "KeyState", skip_serializing_if = "Option::is_none")]
    pub key_state: Option<KeyState>,
    #[serde(rename = "PendingWindowInDays", skip_serializing_if = "Option::is_none")]
    pub pending_window_in_days: Option<u32>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Tag {
    #[serde(rename = "TagKey")]
    pub tag_key: String,
    #[serde(rename = "TagValue")]
    pub tag_value: String,
}

impl validation::Validate for Tag {
    type Unchecked = unchecked::Tag;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let tag_key = violations.required(at.member("tagKey"), unchecked.tag_key, &rules::TAG_KEY_TYPE);
        let tag_value = violations.required(at.member("tagValue"), unchecked.tag_value, &rules::TAG_VALUE_TYPE);
        Some(Self { tag_key: tag_key?, tag_value: tag_value? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct TagResourceRequest {
    pub key_id: String,
    pub tags: Vec<Tag>,
}

impl validation::Validate for TagResourceRequest {
    type Unchecked = unchecked::TagResourceRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        let tags = violations.required(at.member("tags"), unchecked.tags, &rules::TAG_LIST);
        Some(Self { key_id: key_id?, tags: tags? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UntagResourceRequest {
    pub key_id: String,
    pub tag_keys: Vec<String>,
}

impl validation::Validate for UntagResourceRequest {
    type Unchecked = unchecked::UntagResourceRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        let tag_keys = violations.required(at.member("tagKeys"), unchecked.tag_keys, &rules::TAG_KEY_LIST);
        Some(Self { key_id: key_id?, tag_keys: tag_keys? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateAliasRequest {
    pub alias_name: String,
    pub target_key_id: String,
}

impl validation::Validate for UpdateAliasRequest {
    type Unchecked = unchecked::UpdateAliasRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let alias_name = violations.required(at.member("aliasName"), unchecked.alias_name, &rules::ALIAS_NAME_TYPE);
        let target_key_id = violations.required(at.member("targetKeyId"), unchecked.target_key_id, &rules::KEY_ID_TYPE);
        Some(Self { alias_name: alias_name?, target_key_id: target_key_id? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateKeyDescriptionRequest {
    pub key_id: String,
    pub description: String,
}

impl validation::Validate for UpdateKeyDescriptionRequest {
    type Unchecked = unchecked::UpdateKeyDescriptionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let description = violations.required(at.member("description"), unchecked.description, &rules::DESCRIPTION_TYPE);
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID_TYPE);
        Some(Self { key_id: key_id?, description: description? })
    }
}

pub type CancelKeyDeletionInput = CancelKeyDeletionRequest;

pub type CancelKeyDeletionOutput = CancelKeyDeletionResponse;

impl validation::ValidatedRequest for CancelKeyDeletionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CancelKeyDeletionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateAliasInput = CreateAliasRequest;

impl validation::ValidatedRequest for CreateAliasRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateAliasRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateGrantInput = CreateGrantRequest;

pub type CreateGrantOutput = CreateGrantResponse;

impl validation::ValidatedRequest for CreateGrantRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateGrantRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateKeyInput = CreateKeyRequest;

pub type CreateKeyOutput = CreateKeyResponse;

impl validation::ValidatedRequest for CreateKeyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateKeyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DecryptInput = DecryptRequest;

pub type DecryptOutput = DecryptResponse;

impl validation::ValidatedRequest for DecryptRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DecryptRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteAliasInput = DeleteAliasRequest;

impl validation::ValidatedRequest for DeleteAliasRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteAliasRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DescribeKeyInput = DescribeKeyRequest;

pub type DescribeKeyOutput = DescribeKeyResponse;

impl validation::ValidatedRequest for DescribeKeyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DescribeKeyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DisableKeyInput = DisableKeyRequest;

impl validation::ValidatedRequest for DisableKeyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DisableKeyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DisableKeyRotationInput = DisableKeyRotationRequest;

impl validation::ValidatedRequest for DisableKeyRotationRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DisableKeyRotationRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type EnableKeyInput = EnableKeyRequest;

impl validation::ValidatedRequest for EnableKeyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for EnableKeyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type EnableKeyRotationInput = EnableKeyRotationRequest;

impl validation::ValidatedRequest for EnableKeyRotationRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for EnableKeyRotationRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type EncryptInput = EncryptRequest;

pub type EncryptOutput = EncryptResponse;

impl validation::ValidatedRequest for EncryptRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for EncryptRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GenerateDataKeyInput = GenerateDataKeyRequest;

pub type GenerateDataKeyOutput = GenerateDataKeyResponse;

impl validation::ValidatedRequest for GenerateDataKeyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GenerateDataKeyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GenerateDataKeyWithoutPlaintextInput = GenerateDataKeyWithoutPlaintextRequest;

pub type GenerateDataKeyWithoutPlaintextOutput = GenerateDataKeyWithoutPlaintextResponse;

impl validation::ValidatedRequest for GenerateDataKeyWithoutPlaintextRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GenerateDataKeyWithoutPlaintextRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GenerateRandomInput = GenerateRandomRequest;

pub type GenerateRandomOutput = GenerateRandomResponse;

impl validation::ValidatedRequest for GenerateRandomRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GenerateRandomRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetKeyPolicyInput = GetKeyPolicyRequest;

pub type GetKeyPolicyOutput = GetKeyPolicyResponse;

impl validation::ValidatedRequest for GetKeyPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetKeyPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetKeyRotationStatusInput = GetKeyRotationStatusRequest;

pub type GetKeyRotationStatusOutput = GetKeyRotationStatusResponse;

impl validation::ValidatedRequest for GetKeyRotationStatusRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetKeyRotationStatusRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListAliasesInput = ListAliasesRequest;

pub type ListAliasesOutput = ListAliasesResponse;

impl validation::ValidatedRequest for ListAliasesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListAliasesRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListGrantsInput = ListGrantsRequest;

pub type ListGrantsOutput = ListGrantsResponse;

impl validation::ValidatedRequest for ListGrantsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListGrantsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListKeyPoliciesInput = ListKeyPoliciesRequest;

pub type ListKeyPoliciesOutput = ListKeyPoliciesResponse;

impl validation::ValidatedRequest for ListKeyPoliciesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListKeyPoliciesRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListKeyRotationsInput = ListKeyRotationsRequest;

pub type ListKeyRotationsOutput = ListKeyRotationsResponse;

impl validation::ValidatedRequest for ListKeyRotationsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListKeyRotationsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListKeysInput = ListKeysRequest;

pub type ListKeysOutput = ListKeysResponse;

impl validation::ValidatedRequest for ListKeysRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListKeysRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListResourceTagsInput = ListResourceTagsRequest;

pub type ListResourceTagsOutput = ListResourceTagsResponse;

impl validation::ValidatedRequest for ListResourceTagsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListResourceTagsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListRetirableGrantsInput = ListRetirableGrantsRequest;

pub type ListRetirableGrantsOutput = ListGrantsResponse;

impl validation::ValidatedRequest for ListRetirableGrantsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListRetirableGrantsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type PutKeyPolicyInput = PutKeyPolicyRequest;

impl validation::ValidatedRequest for PutKeyPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for PutKeyPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ReEncryptInput = ReEncryptRequest;

pub type ReEncryptOutput = ReEncryptResponse;

impl validation::ValidatedRequest for ReEncryptRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ReEncryptRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type RetireGrantInput = RetireGrantRequest;

impl validation::ValidatedRequest for RetireGrantRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for RetireGrantRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type RevokeGrantInput = RevokeGrantRequest;

impl validation::ValidatedRequest for RevokeGrantRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for RevokeGrantRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type RotateKeyOnDemandInput = RotateKeyOnDemandRequest;

pub type RotateKeyOnDemandOutput = RotateKeyOnDemandResponse;

impl validation::ValidatedRequest for RotateKeyOnDemandRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for RotateKeyOnDemandRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ScheduleKeyDeletionInput = ScheduleKeyDeletionRequest;

pub type ScheduleKeyDeletionOutput = ScheduleKeyDeletionResponse;

impl validation::ValidatedRequest for ScheduleKeyDeletionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ScheduleKeyDeletionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type TagResourceInput = TagResourceRequest;

impl validation::ValidatedRequest for TagResourceRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for TagResourceRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UntagResourceInput = UntagResourceRequest;

impl validation::ValidatedRequest for UntagResourceRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UntagResourceRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UpdateAliasInput = UpdateAliasRequest;

impl validation::ValidatedRequest for UpdateAliasRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateAliasRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UpdateKeyDescriptionInput = UpdateKeyDescriptionRequest;

impl validation::ValidatedRequest for UpdateKeyDescriptionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateKeyDescriptionRequest {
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
    pub struct CancelKeyDeletionRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateAliasRequest {
        #[serde(rename = "AliasName")]
        pub alias_name: Option<String>,
        #[serde(rename = "TargetKeyId")]
        pub target_key_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateGrantRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "GranteePrincipal")]
        pub grantee_principal: Option<String>,
        #[serde(rename = "RetiringPrincipal")]
        pub retiring_principal: Option<String>,
        #[serde(rename = "Operations")]
        pub operations: Option<Vec<String>>,
        #[serde(rename = "Constraints")]
        pub constraints: Option<GrantConstraints>,
        #[serde(rename = "GrantTokens")]
        pub grant_tokens: Option<Vec<String>>,
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "DryRun")]
        pub dry_run: Option<bool>,
        #[serde(rename = "GranteeServicePrincipal")]
        pub grantee_service_principal: Option<String>,
        #[serde(rename = "RetiringServicePrincipal")]
        pub retiring_service_principal: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateKeyRequest {
        #[serde(rename = "Policy")]
        pub policy: Option<String>,
        #[serde(rename = "Description")]
        pub description: Option<String>,
        #[serde(rename = "KeyUsage")]
        pub key_usage: Option<String>,
        #[serde(rename = "CustomerMasterKeySpec")]
        pub customer_master_key_spec: Option<String>,
        #[serde(rename = "KeySpec")]
        pub key_spec: Option<String>,
        #[serde(rename = "Origin")]
        pub origin: Option<String>,
        #[serde(rename = "CustomKeyStoreId")]
        pub custom_key_store_id: Option<String>,
        #[serde(rename = "BypassPolicyLockoutSafetyCheck")]
        pub bypass_policy_lockout_safety_check: Option<bool>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
        #[serde(rename = "MultiRegion")]
        pub multi_region: Option<bool>,
        #[serde(rename = "XksKeyId")]
        pub xks_key_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DecryptRequest {
        #[serde(rename = "CiphertextBlob")]
        pub ciphertext_blob: Option<api_wire::types::Blob>,
        #[serde(rename = "EncryptionContext")]
        pub encryption_context: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "GrantTokens")]
        pub grant_tokens: Option<Vec<String>>,
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "EncryptionAlgorithm")]
        pub encryption_algorithm: Option<String>,
        #[serde(rename = "Recipient")]
        pub recipient: Option<RecipientInfo>,
        #[serde(rename = "DryRun")]
        pub dry_run: Option<bool>,
        #[serde(rename = "DryRunModifiers")]
        pub dry_run_modifiers: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteAliasRequest {
        #[serde(rename = "AliasName")]
        pub alias_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeKeyRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "GrantTokens")]
        pub grant_tokens: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct DisableKeyRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DisableKeyRotationRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct EnableKeyRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct EnableKeyRotationRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "RotationPeriodInDays")]
        pub rotation_period_in_days: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct EncryptRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "Plaintext")]
        pub plaintext: Option<api_wire::types::Blob>,
        #[serde(rename = "EncryptionContext")]
        pub encryption_context: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "GrantTokens")]
        pub grant_tokens: Option<Vec<String>>,
        #[serde(rename = "EncryptionAlgorithm")]
        pub encryption_algorithm: Option<String>,
        #[serde(rename = "DryRun")]
        pub dry_run: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct GenerateDataKeyRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "EncryptionContext")]
        pub encryption_context: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "NumberOfBytes")]
        pub number_of_bytes: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "KeySpec")]
        pub key_spec: Option<String>,
        #[serde(rename = "GrantTokens")]
        pub grant_tokens: Option<Vec<String>>,
        #[serde(rename = "Recipient")]
        pub recipient: Option<RecipientInfo>,
        #[serde(rename = "DryRun")]
        pub dry_run: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct GenerateDataKeyWithoutPlaintextRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "EncryptionContext")]
        pub encryption_context: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "KeySpec")]
        pub key_spec: Option<String>,
        #[serde(rename = "NumberOfBytes")]
        pub number_of_bytes: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "GrantTokens")]
        pub grant_tokens: Option<Vec<String>>,
        #[serde(rename = "DryRun")]
        pub dry_run: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct GenerateRandomRequest {
        #[serde(rename = "NumberOfBytes")]
        pub number_of_bytes: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "CustomKeyStoreId")]
        pub custom_key_store_id: Option<String>,
        #[serde(rename = "Recipient")]
        pub recipient: Option<RecipientInfo>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetKeyPolicyRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "PolicyName")]
        pub policy_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetKeyRotationStatusRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GrantConstraints {
        #[serde(rename = "EncryptionContextSubset")]
        pub encryption_context_subset: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "EncryptionContextEquals")]
        pub encryption_context_equals: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "SourceArn")]
        pub source_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListAliasesRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListGrantsRequest {
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "GrantId")]
        pub grant_id: Option<String>,
        #[serde(rename = "GranteePrincipal")]
        pub grantee_principal: Option<String>,
        #[serde(rename = "GranteeServicePrincipal")]
        pub grantee_service_principal: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListKeyPoliciesRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListKeyRotationsRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "IncludeKeyMaterial")]
        pub include_key_material: Option<String>,
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListKeysRequest {
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "ResourceOwners")]
        pub resource_owners: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListResourceTagsRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListRetirableGrantsRequest {
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "RetiringPrincipal")]
        pub retiring_principal: Option<String>,
        #[serde(rename = "RetiringServicePrincipal")]
        pub retiring_service_principal: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutKeyPolicyRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "PolicyName")]
        pub policy_name: Option<String>,
        #[serde(rename = "Policy")]
        pub policy: Option<String>,
        #[serde(rename = "BypassPolicyLockoutSafetyCheck")]
        pub bypass_policy_lockout_safety_check: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct ReEncryptRequest {
        #[serde(rename = "CiphertextBlob")]
        pub ciphertext_blob: Option<api_wire::types::Blob>,
        #[serde(rename = "SourceEncryptionContext")]
        pub source_encryption_context: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "SourceKeyId")]
        pub source_key_id: Option<String>,
        #[serde(rename = "DestinationKeyId")]
        pub destination_key_id: Option<String>,
        #[serde(rename = "DestinationEncryptionContext")]
        pub destination_encryption_context: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "SourceEncryptionAlgorithm")]
        pub source_encryption_algorithm: Option<String>,
        #[serde(rename = "DestinationEncryptionAlgorithm")]
        pub destination_encryption_algorithm: Option<String>,
        #[serde(rename = "GrantTokens")]
        pub grant_tokens: Option<Vec<String>>,
        #[serde(rename = "DryRun")]
        pub dry_run: Option<bool>,
        #[serde(rename = "DryRunModifiers")]
        pub dry_run_modifiers: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct RecipientInfo {
        #[serde(rename = "KeyEncryptionAlgorithm")]
        pub key_encryption_algorithm: Option<String>,
        #[serde(rename = "AttestationDocument")]
        pub attestation_document: Option<api_wire::types::Blob>,
    }

    #[derive(Default, Deserialize)]
    pub struct RetireGrantRequest {
        #[serde(rename = "GrantToken")]
        pub grant_token: Option<String>,
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "GrantId")]
        pub grant_id: Option<String>,
        #[serde(rename = "DryRun")]
        pub dry_run: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct RevokeGrantRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "GrantId")]
        pub grant_id: Option<String>,
        #[serde(rename = "DryRun")]
        pub dry_run: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct RotateKeyOnDemandRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ScheduleKeyDeletionRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "PendingWindowInDays")]
        pub pending_window_in_days: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct Tag {
        #[serde(rename = "TagKey")]
        pub tag_key: Option<String>,
        #[serde(rename = "TagValue")]
        pub tag_value: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct TagResourceRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UntagResourceRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "TagKeys")]
        pub tag_keys: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateAliasRequest {
        #[serde(rename = "AliasName")]
        pub alias_name: Option<String>,
        #[serde(rename = "TargetKeyId")]
        pub target_key_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateKeyDescriptionRequest {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "Description")]
        pub description: Option<String>,
    }
}

/// The constraints of the shapes inside requests.
mod rules {
    use api_wire::validation::*;

    pub(super) const ALIAS_NAME_TYPE: TextRule = TextRule::new(1, 256).pattern("^[a-zA-Z0-9:/_-]+$", regex!("^(?:^[a-zA-Z0-9:/_-]+$)$"));
    pub(super) const ATTESTATION_DOCUMENT_TYPE: BlobRule = BlobRule(1, 262144);
    pub(super) const BOOLEAN_TYPE: AnyRule<bool> = AnyRule::RULE;
    pub(super) const CIPHERTEXT_TYPE: BlobRule = BlobRule(1, 6144);
    pub(super) const CUSTOM_KEY_STORE_ID_TYPE: TextRule = TextRule::new(1, 64);
    pub(super) const CUSTOMER_MASTER_KEY_SPEC: EnumRule<super::CustomerMasterKeySpec> = EnumRule::RULE;
    pub(super) const DATA_KEY_SPEC: EnumRule<super::DataKeySpec> = EnumRule::RULE;
    pub(super) const DESCRIPTION_TYPE: TextRule = TextRule::new(0, 8192);
    pub(super) const DRY_RUN_MODIFIER_LIST: ListRule<EnumRule<super::DryRunModifierType>> = ListRule(DRY_RUN_MODIFIER_TYPE, 0, usize::MAX);
    pub(super) const DRY_RUN_MODIFIER_TYPE: EnumRule<super::DryRunModifierType> = EnumRule::RULE;
    pub(super) const ENCRYPTION_ALGORITHM_SPEC: EnumRule<super::EncryptionAlgorithmSpec> = EnumRule::RULE;
    pub(super) const ENCRYPTION_CONTEXT_KEY: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const ENCRYPTION_CONTEXT_TYPE: MapRule<TextRule, TextRule> = MapRule(ENCRYPTION_CONTEXT_KEY, ENCRYPTION_CONTEXT_VALUE, 0, usize::MAX);
    pub(super) const ENCRYPTION_CONTEXT_VALUE: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const GRANT_CONSTRAINT_SOURCE_ARN_TYPE: TextRule = TextRule::new(20, 512).pattern("^arn:aws[a-z0-9-]*:[a-z0-9-]+:[a-z0-9-]*:[0-9]{12}:.+$", regex!("^(?:^arn:aws[a-z0-9-]*:[a-z0-9-]+:[a-z0-9-]*:[0-9]{12}:.+$)$"));
    pub(super) const GRANT_CONSTRAINTS: StructureRule<super::GrantConstraints> = StructureRule::RULE;
    pub(super) const GRANT_ID_TYPE: TextRule = TextRule::new(1, 128);
    pub(super) const GRANT_NAME_TYPE: TextRule = TextRule::new(1, 256).pattern("^[a-zA-Z0-9:/_-]+$", regex!("^(?:^[a-zA-Z0-9:/_-]+$)$"));
    pub(super) const GRANT_OPERATION: EnumRule<super::GrantOperation> = EnumRule::RULE;
    pub(super) const GRANT_OPERATION_LIST: ListRule<EnumRule<super::GrantOperation>> = ListRule(GRANT_OPERATION, 0, usize::MAX);
    pub(super) const GRANT_TOKEN_LIST: ListRule<TextRule> = ListRule(GRANT_TOKEN_TYPE, 0, 10);
    pub(super) const GRANT_TOKEN_TYPE: TextRule = TextRule::new(1, 8192);
    pub(super) const INCLUDE_KEY_MATERIAL: EnumRule<super::IncludeKeyMaterial> = EnumRule::RULE;
    pub(super) const KEY_ENCRYPTION_MECHANISM: EnumRule<super::KeyEncryptionMechanism> = EnumRule::RULE;
    pub(super) const KEY_ID_TYPE: TextRule = TextRule::new(1, 2048);
    pub(super) const KEY_SPEC: EnumRule<super::KeySpec> = EnumRule::RULE;
    pub(super) const KEY_USAGE_TYPE: EnumRule<super::KeyUsageType> = EnumRule::RULE;
    pub(super) const LIMIT_TYPE: IntegerRule<u32> = IntegerRule(1, 1000);
    pub(super) const MARKER_TYPE: TextRule = TextRule::new(1, 1024).pattern("[\\u0020-\\u00FF]*", regex!("^(?:[\\u0020-\\u00FF]*)$"));
    pub(super) const NULLABLE_BOOLEAN_TYPE: AnyRule<bool> = AnyRule::RULE;
    pub(super) const NUMBER_OF_BYTES_TYPE: IntegerRule<u32> = IntegerRule(1, 1024);
    pub(super) const ORIGIN_TYPE: EnumRule<super::OriginType> = EnumRule::RULE;
    pub(super) const PENDING_WINDOW_IN_DAYS_TYPE: IntegerRule<u32> = IntegerRule(7, 30);
    pub(super) const PLAINTEXT_TYPE: BlobRule = BlobRule(1, 4096);
    pub(super) const POLICY_NAME_TYPE: TextRule = TextRule::new(1, 128).pattern("[\\w]+", regex!("^(?:[[[:word:]]]+)$"));
    pub(super) const POLICY_TYPE: TextRule = TextRule::new(1, 131072).pattern("[\\u0009\\u000A\\u000D\\u0020-\\u00FF]+", regex!("^(?:[\\u0009\\u000A\\u000D\\u0020-\\u00FF]+)$"));
    pub(super) const PRINCIPAL_ID_TYPE: TextRule = TextRule::new(1, 256).pattern("^[\\w+=,.@:/-]+$", regex!("^(?:^[[[:word:]]+=,.@:/-]+$)$"));
    pub(super) const RECIPIENT_INFO: StructureRule<super::RecipientInfo> = StructureRule::RULE;
    pub(super) const RESOURCE_OWNER_TYPE: EnumRule<super::ResourceOwnerType> = EnumRule::RULE;
    pub(super) const RESOURCE_OWNERS_LIST: ListRule<EnumRule<super::ResourceOwnerType>> = ListRule(RESOURCE_OWNER_TYPE, 1, 2);
    pub(super) const ROTATION_PERIOD_IN_DAYS_TYPE: IntegerRule<u32> = IntegerRule(90, 2560);
    pub(super) const SERVICE_PRINCIPAL_TYPE: TextRule = TextRule::new(1, 128).pattern("^([A-Za-z0-9\\-]+)\\.([A-Za-z0-9\\-]+)(\\.[A-Za-z0-9\\-]+)+$", regex!("^(?:^([A-Za-z0-9\\-]+)\\.([A-Za-z0-9\\-]+)(\\.[A-Za-z0-9\\-]+)+$)$"));
    pub(super) const TAG: StructureRule<super::Tag> = StructureRule::RULE;
    pub(super) const TAG_KEY_LIST: ListRule<TextRule> = ListRule(TAG_KEY_TYPE, 0, usize::MAX);
    pub(super) const TAG_KEY_TYPE: TextRule = TextRule::new(1, 128);
    pub(super) const TAG_LIST: ListRule<StructureRule<super::Tag>> = ListRule(TAG, 0, usize::MAX);
    pub(super) const TAG_VALUE_TYPE: TextRule = TextRule::new(0, 256);
    pub(super) const XKS_KEY_ID_TYPE: TextRule = TextRule::new(1, 128).pattern("^[a-zA-Z0-9-_.]+$", regex!("^(?:^[a-zA-Z0-9-_.]+$)$"));
}
