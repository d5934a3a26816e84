//! Rotation on demand, and the settings of automatic rotation, which `schedule.rs` carries out.

use api_kms::*;

use super::{Context, Page, Result, current, date, key_error, key_id, now, update};
use crate::key::{DEFAULT_ROTATION_DAYS, KmsKey, ROTATION_DAYS, ROTATION_FROM, attributes};

/// AWS's limit for each key.
const ON_DEMAND_ROTATIONS_MAX: usize = 25;

pub(super) async fn enable_key_rotation(
    context: &Context<'_>,
    input: EnableKeyRotationInput,
) -> Result<EmptyOutput> {
    let days = input.rotation_period_in_days.unwrap_or(DEFAULT_ROTATION_DAYS);
    let enable = |key: &KmsKey| {
        key.check_enabled().map_err(key_error)?;
        let mut changes = attributes([(ROTATION_DAYS, &days.to_string())]);
        // A tool that repeats this call must not postpone the rotation.
        if key.status.rotation.is_none() {
            changes.insert(ROTATION_FROM.to_owned(), now(context)?.0.to_string());
        }
        Ok(changes)
    };
    update(context, &input.key_id, &enable).await.map(|_| EmptyOutput {})
}

pub(super) async fn disable_key_rotation(
    context: &Context<'_>,
    input: DisableKeyRotationInput,
) -> Result<EmptyOutput> {
    let disable = |key: &KmsKey| {
        key.check_enabled().map_err(key_error)?;
        Ok(attributes([(ROTATION_DAYS, ""), (ROTATION_FROM, "")]))
    };
    update(context, &input.key_id, &disable).await.map(|_| EmptyOutput {})
}

pub(super) async fn get_key_rotation_status(
    context: &Context<'_>,
    input: GetKeyRotationStatusInput,
) -> Result<GetKeyRotationStatusOutput> {
    let key = current(context, &input.key_id).await?;
    let (days, next) = key.status.rotation.filter(|_| key.check_not_pending().is_ok()).unzip();
    Ok(GetKeyRotationStatusOutput {
        key_rotation_enabled: Some(days.is_some()),
        key_id: Some(key.arn()),
        rotation_period_in_days: days,
        next_rotation_date: next.and_then(date),
        on_demand_rotation_start_date: None,
    })
}

pub(super) async fn rotate_key_on_demand(
    context: &Context<'_>,
    input: RotateKeyOnDemandInput,
) -> Result<RotateKeyOnDemandOutput> {
    let rotate = |key: &KmsKey| {
        key.check_enabled().map_err(key_error)?;
        let rotations = key.materials.iter().filter_map(|material| material.rotation);
        let count = rotations.filter(|(_, cause)| *cause == RotationType::OnDemand).count();
        if count >= ON_DEMAND_ROTATIONS_MAX {
            return Err(errors::limit_exceeded(format!(
                "The on-demand rotations limit has been reached for the given keyId. No more \
                 on-demand rotations can be performed for this key: {}",
                key.arn()
            )));
        }
        Ok(key.rotation(now(context)?, RotationType::OnDemand))
    };
    update(context, &input.key_id, &rotate).await?;
    Ok(RotateKeyOnDemandOutput { key_id: Some(key_id(context, &input.key_id)?.arn()) })
}

pub(super) async fn list_key_rotations(
    context: &Context<'_>,
    input: ListKeyRotationsInput,
) -> Result<ListKeyRotationsOutput> {
    let key = current(context, &input.key_id).await?;
    let skipped =
        usize::from(input.include_key_material != Some(IncludeKeyMaterial::AllKeyMaterial));
    let entries = key.materials.iter().enumerate().skip(skipped).map(|(number, material)| {
        let (time, rotation_type) = material.rotation.unzip();
        let entry = RotationsListEntry {
            key_id: Some(key.arn()),
            key_material_id: Some(material.id.clone()),
            key_material_state: Some(if number + 1 == key.materials.len() {
                KeyMaterialState::Current
            } else {
                KeyMaterialState::NonCurrent
            }),
            rotation_date: time.and_then(date),
            rotation_type,
            ..RotationsListEntry::default()
        };
        (format!("{number:05}"), entry)
    });
    let (rotations, next_marker) = Page::of(context, input.marker, input.limit)?.take(entries);
    Ok(ListKeyRotationsOutput {
        rotations: Some(rotations),
        truncated: Some(next_marker.is_some()),
        next_marker,
    })
}
