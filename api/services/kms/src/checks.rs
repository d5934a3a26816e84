//! The rules for requests that the model does not express.

use api_wire::error::ApiError;
use api_wire::tags::{self, TagRule, TagRulePass, Tags};

use crate::errors::{self, invalid};
use crate::generated::*;
use crate::{EncryptionContext, policy};

/// The most tags of a key.
pub const TAGS_MAX: usize = 50;
/// The bound on the names and values of an encryption context together.
const CONTEXT_BYTES_MAX: usize = 8 << 10;
/// The most pairs in a grant's constraint.
const CONSTRAINT_PAIRS_MAX: usize = 8;
/// The longest name or value in a grant's constraint.
const CONSTRAINT_LENGTH_MAX: usize = 384;

/// Rejects the first option that is given.
pub fn not_given(options: &[(&str, bool)]) -> Result<(), ApiError> {
    let Some((option, _)) = options.iter().find(|(_, is_given)| *is_given) else {
        return Ok(());
    };
    let message = format!("Millrace does not support {option}.");
    Err(ApiError::new(&specs::UNSUPPORTED_OPERATION, message))
}

/// Rejects all keys but symmetric encryption keys that KMS generates for one region.
pub fn key_type(input: &CreateKeyInput) -> Result<(), ApiError> {
    fn differs<T: PartialEq>(given: Option<T>, served: T) -> bool {
        given.is_some_and(|given| given != served)
    }
    let spec = differs(input.key_spec, KeySpec::SymmetricDefault);
    let older_spec =
        differs(input.customer_master_key_spec, CustomerMasterKeySpec::SymmetricDefault);
    let usage = differs(input.key_usage, KeyUsageType::EncryptDecrypt);
    let origin = differs(input.origin, OriginType::AwsKms);
    not_given(&[
        ("a KeySpec other than SYMMETRIC_DEFAULT", spec),
        ("a CustomerMasterKeySpec other than SYMMETRIC_DEFAULT", older_spec),
        ("a KeyUsage other than ENCRYPT_DECRYPT", usage),
        ("an Origin other than AWS_KMS", origin),
        ("MultiRegion", input.multi_region == Some(true)),
        ("CustomKeyStoreId", input.custom_key_store_id.is_some()),
        ("XksKeyId", input.xks_key_id.is_some()),
    ])
}

/// Rejects the algorithms of asymmetric keys.
pub fn algorithm(given: Option<EncryptionAlgorithmSpec>) -> Result<(), ApiError> {
    match given {
        None | Some(EncryptionAlgorithmSpec::SymmetricDefault) => Ok(()),
        Some(other) => Err(ApiError::new(
            &specs::INVALID_KEY_USAGE,
            format!("Algorithm {other} is incompatible with key spec SYMMETRIC_DEFAULT."),
        )),
    }
}

/// Ends a dry run. Call it after all other checks.
pub fn dry_run(given: Option<bool>) -> Result<(), ApiError> {
    let message = "The request would have succeeded, but the DryRun option is set.";
    match given {
        Some(true) => Err(ApiError::new(&specs::DRY_RUN_OPERATION, message)),
        _ => Ok(()),
    }
}

/// A request's encryption context. An absent one is the same as an empty one.
pub fn context(given: &Option<EncryptionContext>) -> Result<&EncryptionContext, ApiError> {
    static EMPTY: EncryptionContext = EncryptionContext::new();
    let context = given.as_ref().unwrap_or(&EMPTY);
    let bytes: usize = context.iter().map(|(name, value)| name.len() + value.len() + 4).sum();
    if bytes <= CONTEXT_BYTES_MAX {
        Ok(context)
    } else {
        Err(invalid(format!("The encryption context exceeds {CONTEXT_BYTES_MAX} bytes.")))
    }
}

/// The length of a requested data key.
pub fn data_key_bytes(spec: Option<DataKeySpec>, bytes: Option<u32>) -> Result<usize, ApiError> {
    match (spec, bytes) {
        (Some(DataKeySpec::Aes256), None) => Ok(32),
        (Some(DataKeySpec::Aes128), None) => Ok(16),
        (None, Some(bytes)) => Ok(bytes as usize),
        _ => Err(invalid("Please specify either number of bytes or key spec.")),
    }
}

/// Checks the name of an alias that a caller creates, changes or deletes.
pub fn alias_name(alias: &str) -> Result<(), ApiError> {
    let message = match alias.strip_prefix("alias/") {
        None => {
            return Err(invalid(
                "Alias must start with the prefix \"alias/\". Please see \
                 https://docs.aws.amazon.com/kms/latest/developerguide/kms-alias.html",
            ));
        }
        Some(name) if name.starts_with("aws/") => "The prefix alias/aws/ is for AWS managed keys.",
        Some(name) if name.is_empty() || name.contains(':') => {
            "An alias needs a name of letters, digits, slashes, underscores and hyphens."
        }
        Some(_) => return Ok(()),
    };
    Err(ApiError::new(&specs::INVALID_ALIAS_NAME, message))
}

/// Checks that a request means the key's only policy.
pub fn policy_name(given: Option<&str>) -> Result<(), ApiError> {
    match given {
        None | Some(policy::NAME) => Ok(()),
        Some(other) => Err(errors::not_found("Policy", other)),
    }
}

/// The tags of a request.
pub fn tags(given: Vec<Tag>) -> Result<Tags, ApiError> {
    fn error(message: &'static str) -> ApiError {
        ApiError::new(&specs::TAG, message)
    }
    const RULES: TagRulePass = &[
        (TagRule::CountMax(TAGS_MAX), |_| errors::too_many_tags()),
        (TagRule::DistinctKeys, |_| error("Duplicate tag keys")),
        (TagRule::NoReservedPrefixInAnyCase, |_| error("Tags beginning with aws: are reserved")),
    ];
    tags::check(&[RULES], given.into_iter().map(|tag| (tag.tag_key, tag.tag_value)), "")
}

/// Checks the operations and the constraints of a new grant.
pub fn grant(input: &CreateGrantInput) -> Result<(), ApiError> {
    const SYMMETRIC: [GrantOperation; 9] = [
        GrantOperation::CreateGrant,
        GrantOperation::Decrypt,
        GrantOperation::DescribeKey,
        GrantOperation::Encrypt,
        GrantOperation::GenerateDataKey,
        GrantOperation::GenerateDataKeyWithoutPlaintext,
        GrantOperation::ReEncryptFrom,
        GrantOperation::ReEncryptTo,
        GrantOperation::RetireGrant,
    ];
    let constraints = input.constraints.as_ref();
    not_given(&[
        ("GranteeServicePrincipal", input.grantee_service_principal.is_some()),
        ("RetiringServicePrincipal", input.retiring_service_principal.is_some()),
        ("the constraint SourceArn", constraints.is_some_and(|c| c.source_arn.is_some())),
    ])?;
    if input.operations.is_empty() {
        return Err(invalid("A grant needs at least one operation."));
    }
    if let Some(other) = input.operations.iter().find(|name| !SYMMETRIC.contains(name)) {
        return Err(invalid(format!("A grant for this key cannot have the operation {other}.")));
    }
    let is_long = |text: &String| text.chars().count() > CONSTRAINT_LENGTH_MAX;
    let is_large = |pairs: &EncryptionContext| {
        pairs.len() > CONSTRAINT_PAIRS_MAX || pairs.keys().chain(pairs.values()).any(is_long)
    };
    match constraints.map(|c| (&c.encryption_context_equals, &c.encryption_context_subset)) {
        Some((Some(_), Some(_))) => Err(invalid("A grant can have only one type of constraint.")),
        Some((Some(pairs), _) | (_, Some(pairs))) if is_large(pairs) => Err(invalid(format!(
            "A constraint can have {CONSTRAINT_PAIRS_MAX} pairs, with names and values of up to \
             {CONSTRAINT_LENGTH_MAX} characters."
        ))),
        _ => Ok(()),
    }
}
