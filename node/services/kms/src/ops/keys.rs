//! Creates, describes and lists keys, and changes their state.

use api_kms::*;
use api_wire::error::{ApiError, internal_failure};
use api_wire::validation::Enumeration;
use node_core::routing::catalog::ParsedResource;
use node_core::service::create::create_once_free;
use node_core::service::random_id;
use raft::command::catalog::{CreateResource, ResourceRecord, ResourceType};
use raft::types::Millis;

use super::permissions::{KeyAction, plain};
use super::{Context, Page, Result, date, grants, key_error, key_id, policies, update};
use crate::key::{self, DELETE_AT, DESCRIPTION, KeyStatus, KmsKey, STATE, attributes};

pub(super) async fn create_key(
    context: &Context<'_>,
    input: CreateKeyInput,
) -> Result<CreateKeyOutput> {
    checks::key_type(&input)?;
    let id = random_id(&context.backend.env).to_string();
    let default = policy::default(context.call.caller.account.as_str());
    let description = input.description.unwrap_or_default();
    let record = ResourceRecord {
        key: Some(context.own_key(ResourceType::Key, &id)),
        attributes: key::new(input.policy.as_ref().unwrap_or(&default), &description),
        tags: checks::tags(input.tags.unwrap_or_default())?,
        ..ResourceRecord::default()
    };
    if let Some(policy) = &input.policy {
        let bypass = input.bypass_policy_lockout_safety_check;
        policies::check(context, &KmsKey::parse(&record), policy, bypass)?;
    }
    let create = CreateResource {
        key: record.key,
        complete: record.attributes,
        tags: record.tags,
        ..CreateResource::default()
    };
    // A retry has drawn another id, but the catalog answers with the first attempt's record.
    let invocation = context.invocation.clone();
    let record =
        create_once_free(context, invocation, create, internal_failure, internal_failure).await?;
    Ok(CreateKeyOutput { key_metadata: Some(metadata(&KmsKey::parse(&record), &record)) })
}

pub(super) async fn describe_key(
    context: &Context<'_>,
    input: DescribeKeyInput,
) -> Result<DescribeKeyOutput> {
    grants::check_tokens(&input.grant_tokens)?;
    let key = KeyAction::new(&input.key_id, plain(context)).key(context).await?;
    Ok(DescribeKeyOutput { key_metadata: Some(metadata(&key, &key.record)) })
}

pub(super) async fn list_keys(
    context: &Context<'_>,
    input: ListKeysInput,
) -> Result<ListKeysOutput> {
    // No account shares keys through AWS RAM.
    let wants_own = input
        .resource_owners
        .is_none_or(|owners| owners != [ResourceOwnerType::OtherAccountsViaRam]);
    let page = Page::of(context, input.marker, input.limit)?;
    context.catch_up().await?;
    let first = context.own_key(ResourceType::Key, "");
    let (keys, next_marker) = context.backend.catalog.read(|c| {
        page.take(c.resources(&first, Some(&page.after)).filter_map(|record| {
            let place =
                KeyStatus::of(record).state.and(record.key.as_ref()).filter(|_| wants_own)?;
            let (key_id, key_arn) = (Some(place.name.clone()), Some(key::arn(place)));
            Some((&place.name, KeyListEntry { key_id, key_arn }))
        }))
    });
    Ok(ListKeysOutput { keys: Some(keys), truncated: Some(next_marker.is_some()), next_marker })
}

pub(super) async fn update_key_description(
    context: &Context<'_>,
    input: UpdateKeyDescriptionInput,
) -> Result<EmptyOutput> {
    set(context, &input.key_id, DESCRIPTION, &input.description).await
}

pub(super) async fn enable_key(
    context: &Context<'_>,
    input: EnableKeyInput,
) -> Result<EmptyOutput> {
    set(context, &input.key_id, STATE, KeyState::Enabled.name()).await
}

pub(super) async fn disable_key(
    context: &Context<'_>,
    input: DisableKeyInput,
) -> Result<EmptyOutput> {
    set(context, &input.key_id, STATE, KeyState::Disabled.name()).await
}

pub(super) async fn schedule_key_deletion(
    context: &Context<'_>,
    input: ScheduleKeyDeletionInput,
) -> Result<ScheduleKeyDeletionOutput> {
    let days = waiting_days(&input);
    let schedule = |key: &KmsKey| {
        key.check_not_pending().map_err(key_error)?;
        let at = super::now(context)?.after(key::days(days));
        Ok(attributes([(STATE, KeyState::PendingDeletion.name()), (DELETE_AT, &at.0.to_string())]))
    };
    let status = KeyStatus::of(&update(context, &input.key_id, &schedule).await?);
    Ok(ScheduleKeyDeletionOutput {
        key_id: Some(key_id(context, &input.key_id)?.arn()),
        deletion_date: status.delete_at.and_then(date),
        key_state: status.state,
        pending_window_in_days: Some(days),
    })
}

pub(super) async fn cancel_key_deletion(
    context: &Context<'_>,
    input: CancelKeyDeletionInput,
) -> Result<CancelKeyDeletionOutput> {
    let cancel = |key: &KmsKey| {
        if key.status.state != Some(KeyState::PendingDeletion) {
            let message = format!("{} is not pending deletion.", key.arn());
            return Err(ApiError::new(&specs::KMS_INVALID_STATE, message));
        }
        Ok(attributes([(STATE, KeyState::Disabled.name()), (DELETE_AT, "")]))
    };
    update(context, &input.key_id, &cancel).await?;
    Ok(CancelKeyDeletionOutput { key_id: Some(key_id(context, &input.key_id)?.arn()) })
}

/// The time until a deletion. The default is the longest.
pub(super) fn waiting_days(input: &ScheduleKeyDeletionInput) -> u32 {
    input.pending_window_in_days.unwrap_or(30)
}

async fn set(context: &Context<'_>, id: &str, name: &str, value: &str) -> Result<EmptyOutput> {
    let set = |key: &KmsKey| {
        key.check_not_pending().map_err(key_error)?;
        Ok(attributes([(name, value)]))
    };
    update(context, id, &set).await.map(|_| EmptyOutput {})
}

fn metadata(key: &KmsKey, record: &ResourceRecord) -> KeyMetadata {
    KeyMetadata {
        aws_account_id: Some(key.location.account.clone()),
        key_id: key.location.name.clone(),
        arn: Some(key.arn()),
        creation_date: date(Millis(record.created_ms)),
        enabled: Some(key.check_enabled().is_ok()),
        description: Some(record.attributes.get(DESCRIPTION).cloned().unwrap_or_default()),
        key_usage: Some(KeyUsageType::EncryptDecrypt),
        key_state: key.status.state,
        deletion_date: key.status.delete_at.and_then(date),
        origin: Some(OriginType::AwsKms),
        key_manager: Some(if key.is_managed {
            KeyManagerType::Aws
        } else {
            KeyManagerType::Customer
        }),
        customer_master_key_spec: Some(CustomerMasterKeySpec::SymmetricDefault),
        key_spec: Some(KeySpec::SymmetricDefault),
        encryption_algorithms: Some(vec![EncryptionAlgorithmSpec::SymmetricDefault]),
        multi_region: Some(false),
        current_key_material_id: key.materials.last().map(|material| material.id.clone()),
        ..KeyMetadata::default()
    }
}
