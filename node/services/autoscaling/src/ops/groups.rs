//! Creating, resizing and deleting groups.

use api_autoscaling::errors::invalid;
use api_autoscaling::group::Group;
use api_autoscaling::*;
use api_wire::error::ApiError;
use api_wire::types::AccountId;
use node_core::access::Keys;
use node_shared::records::{self, Transaction};

use super::policies::delete_alarms;
use super::{change, change_with, check, open};
use crate::permissions::{blank, size_keys};
use crate::templates::Template;
use crate::{Context, Result, stored};

/// AWS's default for `DefaultCooldown`.
const COOLDOWN_SECONDS: u32 = 300;

pub(super) async fn create_auto_scaling_group(
    context: &Context<'_>,
    input: CreateAutoScalingGroupInput,
) -> Result<Done> {
    records::update(context, |transaction| create(context, transaction, &input)).await
}

async fn create(
    context: &Context<'_>,
    transaction: Transaction,
    input: &CreateAutoScalingGroupInput,
) -> Result<Done> {
    let name = &input.auto_scaling_group_name;
    let mut group = Group {
        id: transaction.random_id(),
        created_ms: transaction.now.0,
        cooldown: COOLDOWN_SECONDS,
        ..blank(context, name)
    };
    group.configure(input, transaction.now.0)?;
    input.tags.iter().flatten().try_for_each(|tag| group.tag(tag))?;
    check(context, &group)?;
    if stored::load(&transaction, name).await?.is_some() {
        let message = format!("AutoScalingGroup by this name already exists - {name}");
        return Err(ApiError::new(&specs::ALREADY_EXISTS_FAULT, message));
    }
    let unknown = "The launch template does not exist. An operator adds it with --scaling-template";
    let template = context.service.templates.get(&group.template);
    // Processes join a group by its name, so their groups do not compete for a template.
    if *template.ok_or_else(|| invalid(unknown))? != Template::Processes {
        if context.call.caller.account != AccountId::default_account() {
            let reason = "because only account 000000000000 may scale a workload or webhook";
            context.deny(&context.action(), &blank(context, name).arn(), reason)?;
        }
        stored::claim(context, &transaction, &group.template).await?;
    }
    stored::add(&transaction, &group).await?;
    Ok(Done {})
}

pub(super) async fn update_auto_scaling_group(
    context: &Context<'_>,
    input: UpdateAutoScalingGroupInput,
) -> Result<Done> {
    let (name, keys) = (&input.auto_scaling_group_name, size_keys(input.min_size, input.max_size));
    change_with(context, name, &keys, &|group, now| group.configure(&input, now)).await
}

pub(super) async fn delete_auto_scaling_group(
    context: &Context<'_>,
    input: DeleteAutoScalingGroupInput,
) -> Result<Done> {
    let (name, is_forced) = (&input.auto_scaling_group_name, input.force_delete == Some(true));
    let attempt = |transaction| async move {
        let mut group = open(context, &transaction, name, Keys::default()).await?;
        // Otherwise a back end that is gone for good would keep its group forever.
        if is_forced && group.is_deleting && group.error.is_some() {
            return stored::remove(&transaction, &group).await;
        }
        for policy in group.policies.values() {
            delete_alarms(&transaction, policy).await?;
        }
        group.delete(is_forced, transaction.now.0)?;
        stored::save(&transaction, &group, Vec::new()).await
    };
    records::update(context, attempt).await.map(|()| Done {})
}

pub(super) async fn set_desired_capacity(
    context: &Context<'_>,
    input: SetDesiredCapacityInput,
) -> Result<Done> {
    change(context, &input.auto_scaling_group_name, &|group, now| {
        if input.honor_cooldown == Some(true) {
            group.check_cooldown(now)?;
        }
        group.request_capacity(input.desired_capacity, now)
    })
    .await
}

pub(super) async fn set_instance_protection(
    context: &Context<'_>,
    input: SetInstanceProtectionInput,
) -> Result<Done> {
    let (ids, is_protected) = (&input.instance_ids, input.protected_from_scale_in);
    change(context, &input.auto_scaling_group_name, &|group, _| {
        ids.iter().try_for_each(|id| group.protect(id, is_protected))
    })
    .await
}
