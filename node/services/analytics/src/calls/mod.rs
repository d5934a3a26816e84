//! The operations that start and end applications. The lifecycle decides what they do.

use api_analytics::errors::{ensure, in_use};
use api_analytics::*;
use api_wire::error::ApiError;

use crate::describe::detail;
use crate::runners::{self, credentials};
use crate::{Context, PRINCIPAL, Result, store};

pub(crate) mod operations;
pub(crate) mod snapshots;

pub(crate) async fn start_application(
    context: &Context<'_>,
    input: StartApplicationInput,
) -> Result<StartApplicationOutput> {
    let (backend, name) = (context.backend, &input.application_name);
    let before = store::current(context, name).await?;
    let version = before.current();
    let obstacle =
        if before.lifecycle.status() != ApplicationStatus::Ready || version.code.is_none() {
            None
        } else if credentials::assume(backend, &before, &version.role).is_none() {
            Some(format!("{} is missing or does not trust {PRINCIPAL}.", version.role))
        } else {
            node_identity::prepare_sessions(context).await?;
            runners::unavailable_reason(backend, &before).await?
        };
    // An error passes through `change`, which knows whether an earlier attempt succeeded.
    let started = store::change(context, name, |application| {
        application.start(input.run_configuration.as_ref(), store::now_ms(backend)?)?;
        obstacle
            .clone()
            .map_or(Ok(()), |reason| Err(ApiError::new(&specs::INVALID_REQUEST, reason)))
    });
    Ok(StartApplicationOutput { operation_id: started.await?.lifecycle.last_operation_id() })
}

pub(crate) async fn stop_application(
    context: &Context<'_>,
    input: StopApplicationInput,
) -> Result<StopApplicationOutput> {
    let now_ms = store::now_ms(context.backend)?;
    let stopped =
        store::change(context, &input.application_name, |application| match input.force {
            Some(true) => application.force_stop(now_ms),
            _ => application.stop(now_ms),
        });
    Ok(StopApplicationOutput { operation_id: stopped.await?.lifecycle.last_operation_id() })
}

pub(crate) async fn rollback_application(
    context: &Context<'_>,
    input: RollbackApplicationInput,
) -> Result<RollbackApplicationOutput> {
    let now_ms = store::now_ms(context.backend)?;
    let reverted = store::change(context, &input.application_name, |application| {
        application.revert(input.current_application_version_id, now_ms)
    });
    let application = reverted.await?;
    Ok(RollbackApplicationOutput {
        application_detail: detail(context.backend, &application, application.current()).await?,
        operation_id: application.lifecycle.last_operation_id(),
    })
}

pub(crate) async fn delete_application(
    context: &Context<'_>,
    input: DeleteApplicationInput,
) -> Result<DeleteApplicationOutput> {
    let (backend, name) = (context.backend, &input.application_name);
    let now_ms = store::now_ms(backend)?;
    let created_ms = input.create_timestamp.as_millis();
    match store::change(context, name, |application| application.delete(created_ms, now_ms)).await {
        // An earlier attempt may have deleted it.
        Err(error)
            if context.may_be_retry() && error.message() == store::missing(name).message() => {}
        Err(error) => return Err(error),
        // One that never ran goes at once. The catalog's leader finishes all other deletions.
        Ok(deleting) => {
            if let Ok(found) = store::current(context, name).await
                && found.id == deleting.id
                && found.lifecycle.is_overdue(now_ms)
            {
                store::remove(backend, &found).await;
            }
        }
    }
    Ok(DeleteApplicationOutput {})
}

pub(crate) async fn create_application_presigned_url(
    context: &Context<'_>,
    input: CreateApplicationPresignedUrlInput,
) -> Result<CreateApplicationPresignedUrlOutput> {
    let application = store::current(context, &input.application_name).await?;
    ensure(
        input.url_type == UrlType::FlinkDashboardUrl,
        "Only the UrlType FLINK_DASHBOARD_URL is supported.",
    )?;
    ensure(
        input.session_expiration_duration_in_seconds.is_none(),
        "SessionExpirationDurationInSeconds is not supported: the URL is not signed.",
    )?;
    let url = runners::dashboard(context.backend, &application).await?;
    let url = url
        .ok_or_else(|| in_use("The application has no dashboard, because Flink is not running."))?;
    Ok(CreateApplicationPresignedUrlOutput { authorized_url: Some(url) })
}
