//! The action and the resource of each operation. Each action is named like its operation.

use api_kinesis::tags::Tags;
use api_kinesis::*;
use api_wire::error::ApiError;
use api_wire::protocol::OperationInput;
use node_core::access::{ConditionKeys, request_tags, tag_keys};
use node_core::service::ServiceRequest;

use crate::KinesisService;

node_core::permissions! { KinesisService, |context, input|
    CreateStream => create(context, input, Some(&input.tags), "kinesis:AddTagsToStream");
    OnStream<RegisterStreamConsumerInput>
        => create(context, input, input.request.tags.as_ref(), "kinesis:TagResource");
    OnResource<DeleteResourcePolicyInput> => if context.is_root_of(input) {
        Ok(())
    } else {
        context.authorize_input(&context.action(), input, &ConditionKeys::default())
    };
    OnStream<AddTagsToStreamInput>, OnResource<TagResourceInput>
        => context.authorize_input(&context.action(), input, &request_tags(&input.request.tags));
    OnStream<RemoveTagsFromStreamInput>, OnResource<UntagResourceInput>
        => context.authorize_input(&context.action(), input, &tag_keys(&input.request.tag_keys));

    PutRecord, PutRecords, GetShardIterator, GetRecords, SubscribeToShard,
    ListStreams, DescribeStream, ListShards, SplitShard, MergeShards, ListStreamConsumers,
    DescribeLimitsInput, DescribeAccountSettingsInput, UpdateAccountSettingsInput,
    OnConsumer<DeregisterStreamConsumerInput>, OnConsumer<DescribeStreamConsumerInput>,
    OnStream<DeleteStreamInput>, OnStream<DescribeStreamSummaryInput>,
    OnStream<IncreaseStreamRetentionPeriodInput>, OnStream<DecreaseStreamRetentionPeriodInput>,
    OnStream<UpdateShardCountInput>, OnStream<UpdateMaxRecordSizeInput>,
    OnStream<UpdateStreamModeInput>, OnStream<UpdateStreamWarmThroughputInput>,
    OnStream<UpdateStreamRecordDistributionStrategyInput>,
    OnStream<StartStreamEncryptionInput>, OnStream<StopStreamEncryptionInput>,
    OnStream<EnableEnhancedMonitoringInput>, OnStream<DisableEnhancedMonitoringInput>,
    OnStream<ListTagsForStreamInput>, OnResource<ListTagsForResourceInput>,
    OnResource<GetResourcePolicyInput>, OnResource<PutResourcePolicyInput>
        => context.authorize_input(&context.action(), input, &ConditionKeys::default());
}

/// Creating something with tags also needs the permission to tag.
fn create(
    request: &ServiceRequest<'_>,
    input: &impl OperationInput,
    tags: Option<&Tags>,
    tag_action: &str,
) -> Result<(), ApiError> {
    let keys = request_tags(tags.into_iter().flatten());
    request.authorize_input(&request.action(), input, &keys)?;
    if tags.is_none_or(Tags::is_empty) {
        Ok(())
    } else {
        request.authorize_input(tag_action, input, &keys)
    }
}
