//! The action and the resource of each operation on mappings.

use api_lambda::{
    CreateEventSourceMappingInput, DeleteEventSourceMappingInput, GetEventSourceMappingInput,
    ListEventSourceMappingsInput, UpdateEventSourceMappingInput,
};
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use node_core::access::{ConditionKeys, PolicyTarget, Requester, request_tags};
use node_core::service::{Backend, ServiceRequest};

use super::record::{self, SourceMapping};
use crate::LambdaService;
use crate::function::FunctionName;

const GET: &str = "lambda:GetEventSourceMapping";
const FUNCTION_ARN: &str = "lambda:FunctionArn";

node_core::permissions! { LambdaService, |context, input|
    CreateEventSourceMappingInput => create(context, input);
    ListEventSourceMappingsInput
        => context.authorize(&context.action(), &PolicyTarget::any(), &ConditionKeys::default());
    // `GetEventSourceMappingStatus` has the same input and the same action.
    GetEventSourceMappingInput => check(context, GET, &input.uuid, None);
    DeleteEventSourceMappingInput => check(context, &context.action(), &input.uuid, None);
    UpdateEventSourceMappingInput
        => check(context, &context.action(), &input.uuid, input.function_name.as_deref());
}

/// The tags of a mapping, if the ARN names one.
pub(crate) fn target(backend: &Backend, arn: Arn<'_>) -> Option<PolicyTarget> {
    let key =
        record::key(arn.account, arn.region, arn.resource.strip_prefix("event-source-mapping:")?);
    let tags = backend.catalog.read(|catalog| Some(catalog.resource(&key)?.tags.clone()))?;
    Some(PolicyTarget::new(record::arn(&key), "", &tags))
}

/// Whether a caller may read a mapping's status. A denial is not recorded, because no call fails.
pub(super) fn may_get(backend: &Backend, caller: &Requester, mapping: &SourceMapping) -> bool {
    let (arn, keys) =
        (mapping.arn(), ConditionKeys::default().with(FUNCTION_ARN, &*mapping.function_arn));
    let found = Arn::parse(&arn).and_then(|arn| target(backend, arn));
    found.is_some_and(|found| backend.access.denial(caller, GET, &found, &keys).is_none())
}

/// Creating a mapping with tags also needs the permission to tag.
fn create(
    request: &ServiceRequest<'_>,
    input: &CreateEventSourceMappingInput,
) -> Result<(), ApiError> {
    let function = FunctionName::parse(&request.call.caller, &input.function_name, None)?;
    let keys = request_tags(input.tags.iter().flatten()).with(FUNCTION_ARN, function.arn());
    request.authorize(&request.action(), &PolicyTarget::any(), &keys)?;
    if input.tags.iter().any(|tags| !tags.is_empty()) {
        let any = record::arn(&record::key_of(request, "*"));
        request.authorize("lambda:TagResource", &PolicyTarget::named(any), &keys)?;
    }
    Ok(())
}

/// The caller needs the action for the mapping's function, and for the one that it would get.
fn check(
    request: &ServiceRequest<'_>,
    action: &str,
    uuid: &str,
    new_function: Option<&str>,
) -> Result<(), ApiError> {
    let key = record::key_of(request, uuid);
    let stored = request.backend.catalog.read(|catalog| catalog.resource(&key).cloned());
    let stored = stored.unwrap_or_default();
    let target = PolicyTarget::new(record::arn(&key), "", &stored.tags);
    let keys = |arn: String| ConditionKeys::default().with(FUNCTION_ARN, arn);
    let own = SourceMapping::of(&stored).map(|mapping| keys(mapping.function_arn));
    request.authorize(action, &target, &own.unwrap_or_default())?;
    new_function.map_or(Ok(()), |name| {
        let function = FunctionName::parse(&request.call.caller, name, None)?;
        request.authorize(action, &target, &keys(function.arn()))
    })
}
