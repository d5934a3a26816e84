//! Creating, resizing and deleting groups.

use api_autoscaling::errors::invalid;
use api_autoscaling::group::ScalingGroup;
use api_autoscaling::*;
use api_wire::error::ApiError;
use api_wire::types::AccountId;
use node_core::access::ConditionKeys;
use node_shared::records::{self, RecordTransaction};

use super::policies::delete_alarms;
use super::{change, check, open};
use crate::permissions::{blank, size_keys};
use crate::templates::BackendTemplate;
use crate::{Context, Result, launch_templates, stored};

/// AWS's default for `DefaultCooldown`.
const COOLDOWN_SECONDS: u32 = 300;

pub(super) async fn create_auto_scaling_group(
    context: &Context<'_>,
    input: CreateAutoScalingGroupInput,
) -> Result<EmptyOutput> {
    records::update(context, |transaction| create(context, transaction, &input)).await
}

async fn create(
    context: &Context<'_>,
    transaction: RecordTransaction,
    input: &CreateAutoScalingGroupInput,
) -> Result<EmptyOutput> {
    let name = &input.auto_scaling_group_name;
    let mut group = ScalingGroup {
        id: transaction.random_id(),
        created_ms: transaction.now.0,
        cooldown: COOLDOWN_SECONDS,
        ..blank(context, name)
    };
    group.configure(input, transaction.now.0)?;
    let template = input.launch_template.as_ref();
    let template = template.ok_or_else(|| invalid("LaunchTemplate is required"))?;
    set_template(context, &transaction, &mut group, template).await?;
    input.tags.iter().flatten().try_for_each(|tag| group.tag(tag))?;
    check(&group)?;
    if stored::load(&transaction, name).await?.is_some() {
        let message = format!("AutoScalingGroup by this name already exists - {name}");
        return Err(ApiError::new(&specs::ALREADY_EXISTS_FAULT, message));
    }
    // Processes join a group by its name, so their groups do not compete for a template.
    if !group.runs_processes {
        if context.call.caller.account != AccountId::default_account() {
            let reason = "because only account 000000000000 may scale a workload or webhook";
            context.deny(&context.action(), &blank(context, name).arn(), reason)?;
        }
        stored::claim(context, &transaction, &group.template).await?;
    }
    stored::add(&transaction, &group).await?;
    Ok(EmptyOutput {})
}

pub(super) async fn update_auto_scaling_group(
    context: &Context<'_>,
    input: UpdateAutoScalingGroupInput,
) -> Result<EmptyOutput> {
    let input = &input;
    let attempt = |transaction| async move {
        let keys = size_keys(input.min_size, input.max_size);
        let mut group = open(context, &transaction, &input.auto_scaling_group_name, keys).await?;
        group.configure(input, transaction.now.0)?;
        if let Some(template) = &input.launch_template {
            set_template(context, &transaction, &mut group, template).await?;
        }
        check(&group)?;
        stored::save(&transaction, &group, Vec::new()).await
    };
    records::update(context, attempt).await.map(|()| EmptyOutput {})
}

/// A template's name selects the back end. A created template whose name the operator has not
/// configured is for processes, which gives a caller no power over the nodes.
async fn set_template(
    context: &Context<'_>,
    transaction: &RecordTransaction,
    group: &mut ScalingGroup,
    given: &LaunchTemplateSpecification,
) -> Result<()> {
    let (created, name) = match (&given.launch_template_id, &given.launch_template_name) {
        (Some(id), None) => (launch_templates::by_id(transaction, id).await?, None),
        (None, Some(name)) => (launch_templates::by_name(transaction, name).await?, Some(name)),
        _ => {
            return Err(invalid(
                "Valid requests must contain either launchTemplateId or LaunchTemplateName",
            ));
        }
    };
    let name = created.as_ref().map(|own| &own.name).or(name).cloned().unwrap_or_default();
    let configured = context.service.templates.get(&name).filter(|_| !name.is_empty());
    ensure!(
        created.is_some() || configured.is_some(),
        "The specified launch template does not exist. Create it, or add it with --scaling-template"
    );
    let version = given.version.as_deref().unwrap_or("$Default");
    let is_first = ["$Default", "$Latest", "1"].contains(&version);
    ensure!(
        created.as_ref().map_or(is_first, |own| own.number(version).is_ok()),
        "The specified launch template version {version} does not exist"
    );
    let runs_processes = configured.is_none_or(|own| *own == BackendTemplate::Processes);
    let is_same =
        group.runs_processes == runs_processes && (runs_processes || group.template == name);
    ensure!(
        is_same || group.template.is_empty(),
        "The back end of the launch template cannot be changed: create another group"
    );
    (group.template, group.template_version) = (name, version.to_owned());
    (group.template_id, group.runs_processes) = (created.map(|own| own.id), runs_processes);
    Ok(())
}

pub(super) async fn delete_auto_scaling_group(
    context: &Context<'_>,
    input: DeleteAutoScalingGroupInput,
) -> Result<EmptyOutput> {
    let (name, is_forced) = (&input.auto_scaling_group_name, input.force_delete == Some(true));
    let attempt = |transaction| async move {
        let mut group = open(context, &transaction, name, ConditionKeys::default()).await?;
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
    records::update(context, attempt).await.map(|()| EmptyOutput {})
}

pub(super) async fn set_desired_capacity(
    context: &Context<'_>,
    input: SetDesiredCapacityInput,
) -> Result<EmptyOutput> {
    change(context, &input.auto_scaling_group_name, &|group, now| {
        if input.honor_cooldown == Some(true) {
            group.check_cooldown(now)?;
        }
        group.request_capacity(input.desired_capacity, now)
    })
    .await
}
