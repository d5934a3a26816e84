//! The operations on snapshots.

use api_analytics::*;
use api_wire::timestamp::Timestamp;

use crate::record::lifecycle::ApplicationSnapshot;
use crate::{Context, Result, store};

pub(crate) async fn create_application_snapshot(
    context: &Context<'_>,
    input: CreateApplicationSnapshotInput,
) -> Result<CreateApplicationSnapshotOutput> {
    let created = store::change(context, &input.application_name, |application| {
        application.create_snapshot(&input.snapshot_name, store::now_ms(context.backend)?)
    });
    created.await.map(|_| CreateApplicationSnapshotOutput {})
}

pub(crate) async fn delete_application_snapshot(
    context: &Context<'_>,
    input: DeleteApplicationSnapshotInput,
) -> Result<DeleteApplicationSnapshotOutput> {
    let created_ms = input.snapshot_creation_timestamp.as_millis();
    let deleted = store::change(context, &input.application_name, |application| {
        application.lifecycle.delete_snapshot(&input.snapshot_name, created_ms)
    });
    deleted.await.map(|_| DeleteApplicationSnapshotOutput {})
}

pub(crate) async fn describe_application_snapshot(
    context: &Context<'_>,
    input: DescribeApplicationSnapshotInput,
) -> Result<DescribeApplicationSnapshotOutput> {
    let application = store::current(context, &input.application_name).await?;
    let snapshot_details = details(application.lifecycle.snapshot(&input.snapshot_name)?);
    Ok(DescribeApplicationSnapshotOutput { snapshot_details })
}

pub(crate) async fn list_application_snapshots(
    context: &Context<'_>,
    input: ListApplicationSnapshotsInput,
) -> Result<ListApplicationSnapshotsOutput> {
    let name = &input.application_name;
    let application = store::current(context, name).await?;
    let all = application.lifecycle.snapshots.iter().rev();
    let all = all.map(|snapshot| (snapshot.number, details(snapshot)));
    let (page, next_token) = store::page(context, name, input.next_token, input.limit, all)?;
    Ok(ListApplicationSnapshotsOutput { snapshot_summaries: Some(page), next_token })
}

fn details(snapshot: &ApplicationSnapshot) -> SnapshotDetails {
    SnapshotDetails {
        application_encryption_configuration_description: Some(crate::describe::ENCRYPTION),
        snapshot_name: snapshot.name.clone(),
        snapshot_status: snapshot.status(),
        application_version_id: snapshot.version,
        snapshot_creation_timestamp: Timestamp::from_millis(snapshot.created_ms),
        runtime_environment: Some(snapshot.runtime.clone()),
    }
}
