//! The action and the resource of each operation. `control::checks` adds `iam:PassRole`, because an
//! update also passes the roles that it leaves unchanged.

use api_firehose::*;
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use node_core::access::{ConditionKeys, PolicyTarget, request_tags, tag_keys};
use node_core::service::ServiceRequest;

use crate::FirehoseService;

node_core::permissions! { FirehoseService, |context, input|
    CreateDeliveryStreamInput => create(context, input);
    ListDeliveryStreamsInput
        => context.authorize(&context.action(), &PolicyTarget::any(), &ConditionKeys::default());
    GetDeliveryStatusInput => {
        let action = "firehose:DescribeDeliveryStream";
        check(context, action, &input.delivery_stream_name, &ConditionKeys::default())
    };
    TagDeliveryStreamInput
        => check(context, &context.action(), &input.delivery_stream_name, &keys_of(&input.tags));
    UntagDeliveryStreamInput => {
        let keys = tag_keys(&input.tag_keys);
        check(context, &context.action(), &input.delivery_stream_name, &keys)
    };
    PutRecordInput, PutRecordBatchInput, DeleteDeliveryStreamInput, DescribeDeliveryStreamInput,
    ListTagsForDeliveryStreamInput, UpdateDestinationInput,
    StartDeliveryStreamEncryptionInput, StopDeliveryStreamEncryptionInput
        => check(context, &context.action(), &input.delivery_stream_name, &ConditionKeys::default());
}

/// Creating a stream with tags also needs the permission to tag.
fn create(request: &ServiceRequest<'_>, input: &CreateDeliveryStreamInput) -> Result<(), ApiError> {
    let (name, tags) = (&input.delivery_stream_name, input.tags.as_deref());
    let keys = keys_of(tags.unwrap_or_default());
    check(request, &request.action(), name, &keys)?;
    tags.map_or(Ok(()), |_| check(request, "firehose:TagDeliveryStream", name, &keys))
}

fn check(
    request: &ServiceRequest<'_>,
    action: &str,
    name: &str,
    keys: &ConditionKeys,
) -> Result<(), ApiError> {
    let (caller, resource) = (&request.call.caller, format!("deliverystream/{name}"));
    let arn = Arn::new("firehose", caller.region.as_str(), caller.account.as_str(), &resource);
    request.authorize_arn(action, arn, keys)
}

fn keys_of(tags: &[Tag]) -> ConditionKeys {
    request_tags(tags.iter().map(|tag| (&tag.key, tag.value.as_deref().unwrap_or_default())))
}
