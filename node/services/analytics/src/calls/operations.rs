//! Shows the history of an application's operations.

use api_analytics::errors::not_found;
use api_analytics::*;
use api_wire::error::internal_failure;
use api_wire::timestamp::Timestamp;

use crate::record::lifecycle::ApplicationOperation;
use crate::{Context, Result, store};

pub(crate) async fn describe_application_operation(
    context: &Context<'_>,
    input: DescribeApplicationOperationInput,
) -> Result<DescribeApplicationOperationOutput> {
    let application = store::current(context, &input.application_name).await?;
    let (lifecycle, id) = (&application.lifecycle, input.operation_id);
    let found = lifecycle.operations.iter().find(|operation| operation.id() == id);
    let found = found.ok_or_else(|| not_found(format!("Operation {id} is not found.")))?;
    let change = found.version.map(|version| ApplicationVersionChangeDetails {
        application_version_updated_from: version - 1,
        application_version_updated_to: version,
    });
    let failure = found.error.clone().map(|error| OperationFailureDetails {
        rollback_operation_id: lifecycle.rollback_of(found).map(ApplicationOperation::id),
        error_info: Some(ErrorInfo { error_string: Some(error) }),
    });
    Ok(DescribeApplicationOperationOutput {
        application_operation_info_details: Some(ApplicationOperationInfoDetails {
            operation: found.name.clone(),
            start_time: Timestamp::from_millis(found.started_ms).ok_or_else(internal_failure)?,
            // AWS's model requires an end, even while the operation is in progress.
            end_time: Timestamp::from_millis(found.ended_ms.unwrap_or(found.started_ms)),
            operation_status: found.status(),
            application_version_change_details: change,
            operation_failure_details: failure,
        }),
    })
}

pub(crate) async fn list_application_operations(
    context: &Context<'_>,
    input: ListApplicationOperationsInput,
) -> Result<ListApplicationOperationsOutput> {
    let name = &input.application_name;
    let application = store::current(context, name).await?;
    let wanted = application.lifecycle.operations.iter().rev().filter(|one| {
        input.operation.as_ref().is_none_or(|name| *name == one.name)
            && input.operation_status.is_none_or(|status| status == one.status())
    });
    let all = wanted.map(|operation| (operation.number, summary(operation)));
    let (page, next_token) = store::page(context, name, input.next_token, input.limit, all)?;
    Ok(ListApplicationOperationsOutput { application_operation_info_list: Some(page), next_token })
}

fn summary(operation: &ApplicationOperation) -> ApplicationOperationInfo {
    ApplicationOperationInfo {
        operation: Some(operation.name.clone()),
        operation_id: Some(operation.id()),
        start_time: Timestamp::from_millis(operation.started_ms),
        end_time: operation.ended_ms.and_then(Timestamp::from_millis),
        operation_status: Some(operation.status()),
    }
}
