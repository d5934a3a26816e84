//! The action and the resource of each operation.

use api_lambda::*;
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use node_core::access::{ConditionKeys, PolicyTarget, request_tags, tag_keys};
use node_core::service::ServiceRequest;

use crate::function::FunctionName;
use crate::function::layer::{LayerName, version_number};
use crate::{LambdaService, PRINCIPAL};

const GET_LAYER: &str = "lambda:GetLayerVersion";

node_core::permissions! { LambdaService, |context, input|
    InvokeInput => {
        let qualifier = input.qualifier.as_deref();
        check(context, "lambda:InvokeFunction", &input.function_name, qualifier)
    };
    // A runner sees the code, events and credentials of all accounts.
    RunnerRequest => context.authorize_cluster(&PolicyTarget::any());
    CreateFunctionInput => create(context, input);
    ListFunctionsInput, ListLayersInput
        => context.authorize(&context.action(), &PolicyTarget::any(), &ConditionKeys::default());
    GetRunnerStatusInput
        => context.authorize("lambda:ListFunctions", &PolicyTarget::any(), &ConditionKeys::default());
    UpdateFunctionConfigurationInput => {
        check_function(context, &context.action(), &input.function_name, &ConditionKeys::default())?;
        use_layers(context, &input.function_name, &input.layers)?;
        input.role.iter().try_for_each(|role| node_identity::pass_role(context, role, PRINCIPAL))
    };
    PublishLayerVersionInput, ListLayerVersionsInput => {
        let arn = LayerName::parse(&context.call.caller, &input.layer_name).arn();
        check_arn(context, &context.action(), &arn, &ConditionKeys::default())
    };
    GetLayerVersionInput, DeleteLayerVersionInput => {
        let layer = LayerName::parse(&context.call.caller, &input.layer_name);
        let arn = layer.version_arn(version_number(&input.version_number)?);
        check_arn(context, &context.action(), &arn, &ConditionKeys::default())
    };
    GetLayerVersionByArnInput => {
        let (layer, number) = LayerName::with_number(&input.arn)?;
        check_arn(context, GET_LAYER, &layer.version_arn(number), &ConditionKeys::default())
    };
    AddPermissionInput => {
        let qualifier = input.qualifier.as_deref();
        let name = FunctionName::parse(&context.call.caller, &input.function_name, qualifier)?;
        let keys = ConditionKeys::default().with("lambda:Principal", input.principal.as_str());
        check_arn(context, &context.action(), &name.arn(), &keys)
    };
    RemovePermissionInput => remove_permission(context, input);
    ListTagsInput => check_arn(context, &context.action(), &input.resource, &ConditionKeys::default());
    TagResourceInput
        => check_arn(context, &context.action(), &input.resource, &request_tags(&input.tags));
    UntagResourceInput
        => check_arn(context, &context.action(), &input.resource, &tag_keys(&input.tag_keys));
    GetFunctionInput, GetFunctionConfigurationInput, DeleteFunctionInput, GetPolicyInput,
    PutFunctionEventInvokeConfigInput, GetFunctionEventInvokeConfigInput,
    UpdateFunctionEventInvokeConfigInput, DeleteFunctionEventInvokeConfigInput
        => check(context, &context.action(), &input.function_name, input.qualifier.as_deref());
    UpdateFunctionCodeInput, PublishVersionInput, ListVersionsByFunctionInput, CreateAliasInput,
    GetAliasInput, UpdateAliasInput, DeleteAliasInput, ListAliasesInput,
    PutFunctionConcurrencyInput, GetFunctionConcurrencyInput, DeleteFunctionConcurrencyInput,
    ListFunctionEventInvokeConfigsInput, GetFunctionCodeSigningConfigInput
        => check_function(context, &context.action(), &input.function_name, &ConditionKeys::default());
}

/// Checks an action on a function, a version or an alias.
pub(crate) fn check(
    request: &ServiceRequest<'_>,
    action: &str,
    name: &str,
    qualifier: Option<&str>,
) -> Result<(), ApiError> {
    let name = FunctionName::parse(&request.call.caller, name, qualifier)?;
    check_arn(request, action, &name.arn(), &ConditionKeys::default())
}

/// Checks an action on a whole function. A qualifier in its name must not avoid a `Deny`.
fn check_function(
    request: &ServiceRequest<'_>,
    action: &str,
    name: &str,
    keys: &ConditionKeys,
) -> Result<(), ApiError> {
    let name = FunctionName::parse(&request.call.caller, name, None)?;
    check_arn(request, action, &name.unqualified_arn(), keys)
}

fn check_arn(
    request: &ServiceRequest<'_>,
    action: &str,
    arn: &str,
    keys: &ConditionKeys,
) -> Result<(), ApiError> {
    let parsed = Arn::parse(arn).ok_or_else(|| errors::invalid(format!("{arn} is not an ARN.")))?;
    request.authorize_arn(action, parsed, keys)
}

/// Creating a function with tags also needs the permission to tag.
fn create(request: &ServiceRequest<'_>, input: &CreateFunctionInput) -> Result<(), ApiError> {
    let keys = request_tags(input.tags.iter().flatten());
    check_function(request, &request.action(), &input.function_name, &keys)?;
    if input.tags.as_ref().is_some_and(|tags| !tags.is_empty()) {
        check_function(request, "lambda:TagResource", &input.function_name, &keys)?;
    }
    use_layers(request, &input.function_name, &input.layers)?;
    node_identity::pass_role(request, &input.role, PRINCIPAL)
}

/// Using a layer needs the permission to read it. The handler rejects layers of other accounts than
/// the function's, with advice that a denial would hide. It also rejects too many layers.
fn use_layers(
    request: &ServiceRequest<'_>,
    function: &str,
    arns: &Option<Vec<String>>,
) -> Result<(), ApiError> {
    let function = FunctionName::parse(&request.call.caller, function, None)?;
    for arn in arns.iter().flatten().take(archive::LAYERS_MAX) {
        let (layer, number) = LayerName::with_number(arn)?;
        if layer.key.account == function.key.account {
            check_arn(request, GET_LAYER, &layer.version_arn(number), &ConditionKeys::default())?;
        }
    }
    Ok(())
}

/// The key `lambda:Principal` is that of the statement to remove.
fn remove_permission(
    request: &ServiceRequest<'_>,
    input: &RemovePermissionInput,
) -> Result<(), ApiError> {
    let qualifier = input.qualifier.as_deref();
    let name = FunctionName::parse(&request.call.caller, &input.function_name, qualifier)?;
    let keys = crate::function::resolve(request.backend, &name).and_then(|found| {
        let mut all = found.function.policies.get(name.qualifier_or_latest())?.statements.iter();
        let principal = &all.find(|statement| statement["Sid"] == input.statement_id)?["Principal"];
        let principal = principal.get("Service").or(principal.get("AWS")).unwrap_or(principal);
        Some(ConditionKeys::default().with("lambda:Principal", principal.as_str()?))
    });
    check_arn(request, &request.action(), &name.arn(), &keys.unwrap_or_default())
}
