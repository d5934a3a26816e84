//! The action and the resource of each operation.

use api_kms::*;
use api_wire::arn::Arn;
use node_core::access::{AccessMode, ConditionKeys, PolicyTarget, request_tags, tag_keys};
use node_core::routing::catalog::ParsedResource;
use raft::command::catalog::ResourceType;

use super::{Context, Result, crypto, grants, key_error, key_id, key_ref, keys};
use crate::KmsService;
use crate::grant::ContextConstraint;
use crate::key::{self, KmsKey};
use crate::permission::{GrantContext, KeyPermission, with_common_keys};
use crate::store::StoredKey;

const BYPASS: &str = "kms:BypassPolicyLockoutSafetyCheck";
/// Besides the cryptographic operations, a key policy can open only these to other accounts.
const CROSS_ACCOUNT: [&str; 6] = [
    "CreateGrant",
    "DescribeKey",
    "GetKeyRotationStatus",
    "ListGrants",
    "RetireGrant",
    "RevokeGrant",
];

node_core::permissions! { KmsService, |context, input|
    GenerateRandomInput, ListAliasesInput, ListKeysInput =>
        on_account(context, &context.action(), ConditionKeys::default());
    CreateKeyInput => create_key(context, input);

    EncryptInput, GenerateDataKeyInput, GenerateDataKeyWithoutPlaintextInput =>
        crypto::encryption(context, &input.key_id, &input.encryption_context)?.authorize(context);
    DecryptInput => crypto::decryption(context, input)?.authorize(context);
    ReEncryptInput =>
        crypto::re_encryption(context, input)?.iter().try_for_each(|one| one.authorize(context));
    DescribeKeyInput => KeyAction::new(&input.key_id, plain(context)).authorize(context);

    CancelKeyDeletionInput, DisableKeyInput, DisableKeyRotationInput, EnableKeyInput,
    GetKeyPolicyInput, GetKeyRotationStatusInput, ListKeyPoliciesInput, ListKeyRotationsInput,
    ListResourceTagsInput, RotateKeyOnDemandInput, UpdateKeyDescriptionInput =>
        on_key(context, &input.key_id, plain(context));
    EnableKeyRotationInput => {
        let days = input.rotation_period_in_days.unwrap_or(key::DEFAULT_ROTATION_DAYS);
        on_key(context, &input.key_id, plain(context).with("kms:RotationPeriodInDays", days))
    };
    ScheduleKeyDeletionInput => {
        let name = "kms:ScheduleKeyDeletionPendingWindowInDays";
        on_key(context, &input.key_id, plain(context).with(name, keys::waiting_days(input)))
    };
    PutKeyPolicyInput => {
        let keys = with_bypass(ConditionKeys::default(), input.bypass_policy_lockout_safety_check);
        on_key(context, &input.key_id, KeyPermission { keys, ..plain(context) })
    };
    TagResourceInput =>
        on_key(context, &input.key_id, KeyPermission { keys: tags(&input.tags)?, ..plain(context) });
    UntagResourceInput => {
        let keys = tag_keys(&input.tag_keys);
        on_key(context, &input.key_id, KeyPermission { keys, ..plain(context) })
    };

    CreateAliasInput => on_alias(context, &input.alias_name)
        .and_then(|()| on_key(context, &input.target_key_id, plain(context)));
    UpdateAliasInput => on_alias_and_its_key(context, &input.alias_name)
        .and_then(|()| on_key(context, &input.target_key_id, plain(context)));
    DeleteAliasInput => on_alias_and_its_key(context, &input.alias_name);

    CreateGrantInput => create_grant(context, input);
    ListGrantsInput, RevokeGrantInput => on_key(context, &input.key_id, about_grants(context));
    ListRetirableGrantsInput => list_retirable_grants(context, &input.retiring_principal);
    RetireGrantInput => retire_grant(context, input);
}

/// An action on a key that the request may name by an alias.
pub(super) struct KeyAction<'a> {
    id: String,
    pub(super) permission: KeyPermission<'a>,
}

impl<'a> KeyAction<'a> {
    pub(super) fn new(id: &str, mut permission: KeyPermission<'a>) -> KeyAction<'a> {
        let name = Arn::parse(id).map_or(id, |arn| arn.resource);
        if name.starts_with("alias/") {
            permission.keys.add("kms:RequestAlias", name);
        }
        KeyAction { id: id.to_owned(), permission }
    }

    /// The current key. It is authorized again, because its alias or its policy may have changed.
    pub(super) async fn key(&self, context: &Context<'_>) -> Result<StoredKey> {
        let (account, name) = (context.call.caller.account.as_str(), key_ref(context, &self.id)?);
        let key = context.service.store.find_or_create(account, name).await.map_err(key_error)?;
        authorize_again(context, &key, &self.permission)?;
        Ok(key)
    }

    fn authorize(&self, context: &Context<'_>) -> Result<()> {
        on_named(context, key_ref(context, &self.id)?, &self.permission)
    }
}

/// The permission that is named like the operation.
pub(super) fn plain(context: &Context<'_>) -> KeyPermission<'static> {
    KeyPermission::new(context.call.operation.0.name, GrantContext::None)
}

/// Repeats a row's check with the key that the handler uses. Audit mode has recorded it already.
pub(super) fn authorize_again(
    context: &Context<'_>,
    key: &KmsKey,
    permission: &KeyPermission<'_>,
) -> Result<()> {
    match context.backend.access.mode() {
        AccessMode::Enforce => authorize(context, key, permission),
        AccessMode::Audit | AccessMode::Off => Ok(()),
    }
}

fn authorize(context: &Context<'_>, key: &KmsKey, permission: &KeyPermission<'_>) -> Result<()> {
    let (target, keys) = permission.on(&context.service.store, &context.requester, key);
    context.authorize(&permission.action(), &target, &keys)?;
    if key.location.account == context.call.caller.account.as_str()
        || matches!(permission.detail, GrantContext::Context(_))
        || CROSS_ACCOUNT.contains(&permission.operation)
    {
        return Ok(());
    }
    context.deny(&permission.action(), &target.arn, "because the key belongs to another account")
}

fn on_key(context: &Context<'_>, id: &str, permission: KeyPermission<'_>) -> Result<()> {
    on_named(context, key_id(context, id)?, &permission)
}

fn on_named(context: &Context<'_>, name: KeyRef<'_>, permission: &KeyPermission<'_>) -> Result<()> {
    let (store, account) = (&context.service.store, context.call.caller.account.as_str());
    let missing = match store.find(name) {
        Ok(key) => return authorize(context, &key, permission),
        Err(missing) => missing,
    };
    if let Some(record) = store.new_managed(account, name) {
        return authorize(context, &KmsKey::parse(&record), permission);
    }
    // Other accounts get the same denial as for a key that exists.
    if name.account != account {
        context.authorize(
            &permission.action(),
            &PolicyTarget::named(name.arn()),
            &permission.keys,
        )?;
    }
    Err(key_error(missing))
}

fn on_account(context: &Context<'_>, action: &str, keys: ConditionKeys) -> Result<()> {
    context.authorize(action, &PolicyTarget::any(), &with_common_keys(keys, &context.requester))
}

fn on_alias(context: &Context<'_>, alias: &str) -> Result<()> {
    checks::alias_name(alias)?;
    let target = PolicyTarget::named(key::arn(&context.own_key(ResourceType::KeyAlias, alias)));
    context.authorize(&context.action(), &target, &ConditionKeys::default())
}

fn on_alias_and_its_key(context: &Context<'_>, alias: &str) -> Result<()> {
    on_alias(context, alias)?;
    // The handler reports a missing alias, unless this call's first attempt has deleted it.
    let key = context.service.store.find(key_ref(context, alias)?);
    key.map_or(Ok(()), |key| authorize(context, &key, &plain(context)))
}

fn create_key(context: &Context<'_>, input: &CreateKeyInput) -> Result<()> {
    let given = input.tags.as_deref().unwrap_or_default();
    let keys = with_bypass(tags(given)?, input.bypass_policy_lockout_safety_check);
    on_account(context, "kms:CreateKey", keys.clone())?;
    match given {
        [] => Ok(()),
        _ => on_account(context, "kms:TagResource", keys),
    }
}

fn create_grant(context: &Context<'_>, input: &CreateGrantInput) -> Result<()> {
    checks::grant(input)?;
    let mut operations = input.operations.clone();
    operations.sort();
    operations.dedup();
    let mut permission =
        about_grants(context).with("kms:GranteePrincipal", &input.grantee_principal);
    permission.detail =
        GrantContext::NewGrant(&operations, ContextConstraint::of(input.constraints.as_ref()));
    for operation in &operations {
        permission.keys.add("kms:GrantOperations", operation.to_string());
    }
    if let Some(retiring) = &input.retiring_principal {
        permission.keys.add("kms:RetiringPrincipal", retiring);
    }
    on_key(context, &input.key_id, permission)
}

fn list_retirable_grants(context: &Context<'_>, principal: &str) -> Result<()> {
    on_account(context, &context.action(), ConditionKeys::default())?;
    match Arn::parse(principal) {
        Some(arn) if arn.account != context.call.caller.account.as_str() => {
            context.deny(&context.action(), "*", "because the principal belongs to another account")
        }
        _ => Ok(()),
    }
}

fn retire_grant(context: &Context<'_>, input: &RetireGrantInput) -> Result<()> {
    let (id, grant) = grants::to_retire(input)?;
    let key = context.service.store.find(key_id(context, &id)?);
    // The first attempt may have removed the grant that allowed it. The handler checks again.
    if context.may_be_retry() && key.is_ok_and(|key| !key.grants.contains_key(&grant)) {
        return Ok(());
    }
    on_key(context, &id, KeyPermission::new("RetireGrant", GrantContext::Retirement(&grant)))
}

/// No service of a node creates grants.
fn about_grants(context: &Context<'_>) -> KeyPermission<'static> {
    plain(context).with("kms:GrantIsForAWSResource", false)
}

fn with_bypass(keys: ConditionKeys, bypass: Option<bool>) -> ConditionKeys {
    match bypass {
        Some(bypass) => keys.with(BYPASS, bypass.to_string()),
        None => keys,
    }
}

fn tags(given: &[Tag]) -> Result<ConditionKeys> {
    Ok(request_tags(checks::tags(given.to_vec())?))
}
