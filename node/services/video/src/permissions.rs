//! The action and the resource of each operation. Each action is named like its operation.

use std::sync::Arc;

use api_video::*;
use api_wire::arn::Arn;
use node_core::access::{ConditionKeys, PolicyTarget, request_tags, tag_keys};
use node_core::service::{Backend, ServiceRequest};

use crate::streams::{StreamRef, VideoStreamSettings};
use crate::{Result, VideoService};

node_core::permissions! { VideoService, |context, input|
    CreateStreamInput => create(context, input);
    ListStreamsInput => context.authorize(&context.action(), &PolicyTarget::any(), &ConditionKeys::default());
    TagStreamInput => authorize(context, &context.action(), input, &request_tags(&input.tags));
    UntagStreamInput
        => authorize(context, &context.action(), input, &tag_keys(&input.tag_key_list));
    UpdateNotificationConfigurationInput => notify(context, input);

    DescribeStreamInput, UpdateStreamInput, UpdateDataRetentionInput, DeleteStreamInput,
    GetDataEndpointInput, ListTagsForStreamInput, DescribeNotificationConfigurationInput,
    GetMediaInput, ListFragmentsInput, GetMediaForFragmentListInput, GetImagesInput, GetClipInput,
    GetHlsStreamingSessionUrlInput, GetDashStreamingSessionUrlInput => on_stream(context, input);
}

/// Checks the operation's own action on the stream that the request names.
pub(crate) fn on_stream(request: &ServiceRequest<'_>, input: &impl NamesStream) -> Result<()> {
    authorize(request, &request.action(), input, &ConditionKeys::default())
}

/// A stream's full ARN and its tags. `arn` may have `*` for the creation time.
pub(crate) fn target(backend: &Backend, arn: Arn<'_>) -> Option<Arc<PolicyTarget>> {
    let named = StreamRef::at(arn)?;
    let stream = backend.catalog.local_resource::<VideoStreamSettings>(&named.key)?;
    let own = Arn::parse(&stream.arn)?;
    named.matches(&stream).then(|| stream.target(own))
}

/// Creating a stream with tags also needs the permission to tag.
fn create(request: &ServiceRequest<'_>, input: &CreateStreamInput) -> Result<()> {
    let keys = request_tags(input.tags.iter().flatten());
    authorize(request, &request.action(), input, &keys)?;
    match input.tags {
        Some(_) => authorize(request, "kinesisvideo:TagStream", input, &keys),
        None => Ok(()),
    }
}

/// A topic's default policy admits the service. So the caller must be allowed to publish, or it
/// could reach every topic of its account through a stream.
fn notify(
    request: &ServiceRequest<'_>,
    input: &UpdateNotificationConfigurationInput,
) -> Result<()> {
    on_stream(request, input)?;
    let wanted = input.notification_configuration.as_ref();
    let enabled = wanted.filter(|wanted| wanted.status == ConfigurationStatus::Enabled);
    match enabled.and_then(|wanted| Arn::parse(&wanted.destination_config.uri)) {
        Some(topic) => request.authorize_arn("sns:Publish", topic, &ConditionKeys::default()),
        None => Ok(()),
    }
}

fn authorize(
    request: &ServiceRequest<'_>,
    action: &str,
    input: &impl NamesStream,
    keys: &ConditionKeys,
) -> Result<()> {
    let arn = StreamRef::of(request, input)?.arn();
    request.authorize_arn(action, Arn::parse(&arn).ok_or_else(errors::stream_not_found)?, keys)
}
