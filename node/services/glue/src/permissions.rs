//! The resources of each operation. Each action is named like its operation.

use api_glue::*;
use api_wire::error::ApiError;
use node_core::access::{ConditionKeys, request_tags, tag_keys};
use node_core::service::ServiceRequest;

use crate::GlueService;
use crate::store::DatabaseRef;

node_core::permissions! { GlueService, |context, input|
    CreateDatabaseInput => create_database(context, input);
    GetDatabaseInput, UpdateDatabaseInput => check(context, &input.name, None);
    DeleteDatabaseInput => check(context, &input.name, None)
        .and_then(|()| check(context, &input.name, Some("*")));
    CreateTableInput, UpdateTableInput
        => check(context, &input.database_name, Some(&input.table_input.name));
    GetTableInput, DeleteTableInput => check(context, &input.database_name, Some(&input.name));
    GetTableVersionInput, GetTableVersionsInput, GetPartitionIndexesInput
        => check(context, &input.database_name, Some(&input.table_name));
    GetTagsInput => check_arn(context, &input.resource_arn, &ConditionKeys::default());
    TagResourceInput => check_arn(context, &input.resource_arn, &request_tags(&input.tags_to_add));
    UntagResourceInput => check_arn(context, &input.resource_arn, &tag_keys(&input.tags_to_remove));
}

fn check(
    request: &ServiceRequest<'_>,
    database: &str,
    table: Option<&str>,
) -> Result<(), ApiError> {
    let (action, targets) =
        (request.action(), DatabaseRef::of_caller(request, database).targets(table));
    targets
        .iter()
        .try_for_each(|target| request.authorize(&action, target, &ConditionKeys::default()))
}

fn check_arn(
    request: &ServiceRequest<'_>,
    arn: &str,
    keys: &ConditionKeys,
) -> Result<(), ApiError> {
    let targets = DatabaseRef::at(request, arn)?.targets(None);
    targets.iter().try_for_each(|target| request.authorize(&request.action(), target, keys))
}

fn create_database(
    request: &ServiceRequest<'_>,
    input: &CreateDatabaseInput,
) -> Result<(), ApiError> {
    let keys = request_tags(input.tags.iter().flatten());
    let targets = DatabaseRef::of_caller(request, &input.database_input.name).targets(None);
    targets.iter().try_for_each(|target| request.authorize(&request.action(), target, &keys))?;
    match input.tags.iter().flatten().next() {
        Some(_) => request.authorize("glue:TagResource", &targets[0], &keys),
        None => Ok(()),
    }
}
