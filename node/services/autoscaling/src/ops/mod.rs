//! The handlers. Each change of a group is one transaction, so a retried call takes effect once.

use api_autoscaling::errors::not_found;
use api_autoscaling::group::ScalingGroup;
use api_autoscaling::{EmptyOutput, ensure};
use node_core::access::ConditionKeys;
use node_shared::records::{self, RecordTransaction};

use crate::{AutoScaling, Context, Result, permissions, stored};

mod groups;
mod heartbeat;
mod instances;
mod lists;
mod policies;
mod settings;

use groups::*;
use heartbeat::*;
use instances::*;
use lists::*;
use policies::*;
use settings::*;

api_autoscaling::with_handlers!(node_core::handlers! { AutoScaling serves api_autoscaling; });

/// Reads a group, if the caller may perform the operation on it.
async fn open(
    context: &Context<'_>,
    transaction: &RecordTransaction,
    name: &str,
    keys: ConditionKeys,
) -> Result<ScalingGroup> {
    let group = stored::load(transaction, name).await?;
    permissions::authorize(context, &context.action(), name, group.as_ref(), keys)?;
    group.ok_or_else(|| not_found("AutoScalingGroup", name))
}

/// Changes a group's record. It gets the time in milliseconds, and runs again after a conflict.
type Edit<'a> = &'a (dyn Fn(&mut ScalingGroup, u64) -> Result<()> + Sync);

async fn change(context: &Context<'_>, name: &str, edit: Edit<'_>) -> Result<EmptyOutput> {
    change_with(context, name, &ConditionKeys::default(), edit).await
}

/// Like [`change`], for an operation with condition keys.
async fn change_with(
    context: &Context<'_>,
    name: &str,
    keys: &ConditionKeys,
    edit: Edit<'_>,
) -> Result<EmptyOutput> {
    let attempt = |transaction| async move {
        let mut group = open(context, &transaction, name, keys.clone()).await?;
        edit(&mut group, transaction.now.0)?;
        check(&group)?;
        stored::save(&transaction, &group, Vec::new()).await?;
        Ok(EmptyOutput {})
    };
    records::update(context, attempt).await
}

/// Checks a group that a caller has changed.
fn check(group: &ScalingGroup) -> Result<()> {
    ensure!(!group.is_deleting, "AutoScalingGroup {} is pending delete.", group.name);
    let protects = group.protects_new || group.instances.values().any(|own| own.is_protected);
    ensure!(
        !protects || group.runs_processes,
        "Scale-in protection is not supported: this back end chooses which workers stop"
    );
    group.check_limits()
}
