//! The resources of each operation. Each action is named like its operation.

use api_glue::*;
use api_wire::error::ApiError;
use node_core::access::{Keys, request_tags};
use node_core::service::Request;

use crate::Glue;
use crate::store::Database;

node_core::permissions! { Glue, |context, input|
    CreateDatabaseInput => create_database(context, input);
    GetDatabaseInput => check(context, &input.name, None);
    DeleteDatabaseInput => check(context, &input.name, None)
        .and_then(|()| check(context, &input.name, Some("*")));
    CreateTableInput, UpdateTableInput
        => check(context, &input.database_name, Some(&input.table_input.name));
    GetTableInput, DeleteTableInput => check(context, &input.database_name, Some(&input.name));
    GetTableVersionInput, GetTableVersionsInput
        => check(context, &input.database_name, Some(&input.table_name));
}

fn check(request: &Request<'_>, database: &str, table: Option<&str>) -> Result<(), ApiError> {
    let (action, targets) =
        (request.action(), Database::of_caller(request, database).targets(table));
    targets.iter().try_for_each(|target| request.authorize(&action, target, &Keys::default()))
}

fn create_database(request: &Request<'_>, input: &CreateDatabaseInput) -> Result<(), ApiError> {
    let keys = request_tags(input.tags.iter().flatten());
    let targets = Database::of_caller(request, &input.database_input.name).targets(None);
    targets.iter().try_for_each(|target| request.authorize(&request.action(), target, &keys))?;
    match input.tags.iter().flatten().next() {
        Some(_) => request.authorize("glue:TagResource", &targets[0], &keys),
        None => Ok(()),
    }
}
