//! The action and the resource of each operation on mappings.

use api_lambda::{
    CreateEventSourceMappingInput, DeleteEventSourceMappingInput, GetEventSourceMappingInput,
    ListEventSourceMappingsInput, UpdateEventSourceMappingInput,
};
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use node_core::access::{Keys, Requester, Target, request_tags};
use node_core::service::{Backend, Request};

use super::record::{self, Mapping};
use crate::Lambda;
use crate::function::FunctionName;

const GET: &str = "lambda:GetEventSourceMapping";
const FUNCTION_ARN: &str = "lambda:FunctionArn";

node_core::permissions! { Lambda, |context, input|
    CreateEventSourceMappingInput => create(context, input);
    ListEventSourceMappingsInput
        => context.authorize(&context.action(), &Target::any(), &Keys::default());
    // `GetEventSourceMappingStatus` has the same input and the same action.
    GetEventSourceMappingInput => check(context, GET, &input.uuid, None);
    DeleteEventSourceMappingInput => check(context, &context.action(), &input.uuid, None);
    UpdateEventSourceMappingInput
        => check(context, &context.action(), &input.uuid, input.function_name.as_deref());
}

/// The tags of a mapping, if the ARN names one.
pub(crate) fn target(backend: &Backend, arn: Arn<'_>) -> Option<Target> {
    let key =
        record::key(arn.account, arn.region, arn.resource.strip_prefix("event-source-mapping:")?);
    let tags = backend.catalog.read(|catalog| Some(catalog.resource(&key)?.tags.clone()))?;
    Some(Target::new(record::arn(&key), "", &tags))
}

/// Whether a caller may read a mapping's status. A denial is not recorded, because no call fails.
pub(super) fn may_get(backend: &Backend, caller: &Requester, mapping: &Mapping) -> bool {
    let (arn, keys) = (mapping.arn(), Keys::default().with(FUNCTION_ARN, &*mapping.function_arn));
    let found = Arn::parse(&arn).and_then(|arn| target(backend, arn));
    found.is_some_and(|found| backend.access.denial(caller, GET, &found, &keys).is_none())
}

/// Creating a mapping with tags also needs the permission to tag.
fn create(request: &Request<'_>, input: &CreateEventSourceMappingInput) -> Result<(), ApiError> {
    let function = FunctionName::parse(&request.call.caller, &input.function_name, None)?;
    let keys = request_tags(input.tags.iter().flatten()).with(FUNCTION_ARN, function.arn());
    request.authorize(&request.action(), &Target::any(), &keys)?;
    if input.tags.iter().any(|tags| !tags.is_empty()) {
        let any = record::arn(&record::key_of(request, "*"));
        request.authorize("lambda:TagResource", &Target::named(any), &keys)?;
    }
    Ok(())
}

/// The caller needs the action for the mapping's function, and for the one that it would get.
fn check(
    request: &Request<'_>,
    action: &str,
    uuid: &str,
    new_function: Option<&str>,
) -> Result<(), ApiError> {
    let key = record::key_of(request, uuid);
    let stored = request.backend.catalog.read(|catalog| catalog.resource(&key).cloned());
    let stored = stored.unwrap_or_default();
    let target = Target::new(record::arn(&key), "", &stored.tags);
    let keys = |arn: String| Keys::default().with(FUNCTION_ARN, arn);
    let own = Mapping::of(&stored).map(|mapping| keys(mapping.function_arn));
    request.authorize(action, &target, &own.unwrap_or_default())?;
    new_function.map_or(Ok(()), |name| {
        let function = FunctionName::parse(&request.call.caller, name, None)?;
        request.authorize(action, &target, &keys(function.arn()))
    })
}
