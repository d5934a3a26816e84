//! The call of `millrace workers`. AWS does not have it.

use api_autoscaling::{RecordWorkerHeartbeatInput, RecordWorkerHeartbeatOutput, ensure};
use node_core::access::ConditionKeys;
use node_shared::records::RecordStore;

use crate::stored::{self, StoredReports};
use crate::{Context, Result, permissions};

/// A missing group is no error: its supervisors must stop their workers, and after an error they
/// keep them. A heartbeat is idempotent, so a retry simply runs again.
pub(super) async fn record_worker_heartbeat(
    context: &Context<'_>,
    input: RecordWorkerHeartbeatInput,
) -> Result<RecordWorkerHeartbeatOutput> {
    let (input, name) = (&input, &input.auto_scaling_group_name);
    let attempt = |transaction| async move {
        let group = stored::load(&transaction, name).await?;
        permissions::authorize(
            context,
            &context.action(),
            name,
            group.as_ref(),
            ConditionKeys::default(),
        )?;
        let Some(group) = group else { return Ok(None) };
        ensure!(group.runs_processes, "The launch template of {name} is not for processes");
        let mut reports: StoredReports = transaction.get(&group.id).await?.unwrap_or_default();
        let ids = reports.0.record(&group, input, transaction.now.0)?;
        transaction.put(&group.id, &reports).await?;
        Ok(Some(ids))
    };
    let ids = RecordStore::of_caller(context).await?.update(attempt).await?;
    Ok(RecordWorkerHeartbeatOutput {
        group_exists: ids.is_some(),
        instance_ids: ids.unwrap_or_default(),
    })
}
