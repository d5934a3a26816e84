//! The action and the resource of each operation. As on AWS, most actions on a group name a stream
//! with an empty name, so that `log-group:NAME:*` covers them.

use api_logs::*;
use api_wire::arn::Arn;
use node_core::access::{ConditionKeys, request_tags, tag_keys};
use node_core::service::ServiceRequest;
use node_shared::logs::target;

use crate::group::{either, key_of};
use crate::{LogsService, Result};

node_core::permissions! { LogsService, |context, input|
    CreateLogGroupInput => create(context, input);
    DescribeLogGroupsInput => check(context, "", Some(""));
    DeleteLogGroupInput, PutRetentionPolicyInput, DeleteRetentionPolicyInput, ListTagsLogGroupInput
        => check(context, &input.log_group_name, Some(""));
    CreateLogStreamInput, DeleteLogStreamInput, PutLogEventsInput
        => check(context, &input.log_group_name, Some(&input.log_stream_name));
    DescribeLogStreamsInput, FilterLogEventsInput
        => check(context, either([&input.log_group_name, &input.log_group_identifier])?, Some(""));
    GetLogEventsInput => {
        let group = either([&input.log_group_name, &input.log_group_identifier])?;
        check(context, group, Some(&input.log_stream_name))
    };
    ListTagsForResourceInput => check(context, &input.resource_arn, None);
    TagResourceInput => check_with(context, &input.resource_arn, None, &request_tags(&input.tags));
    UntagResourceInput
        => check_with(context, &input.resource_arn, None, &tag_keys(&input.tag_keys));
    TagLogGroupInput
        => check_with(context, &input.log_group_name, Some(""), &request_tags(&input.tags));
    UntagLogGroupInput
        => check_with(context, &input.log_group_name, Some(""), &tag_keys(&input.tags));
}

fn check(request: &ServiceRequest<'_>, group: &str, stream: Option<&str>) -> Result<()> {
    check_with(request, group, stream, &ConditionKeys::default())
}

fn check_with(
    request: &ServiceRequest<'_>,
    group: &str,
    stream: Option<&str>,
    keys: &ConditionKeys,
) -> Result<()> {
    let (key, action) = (key_of(request, group)?, request.action());
    let exists = request.backend.catalog.read(|c| c.resource(&key).is_some());
    let target = target(request.backend, &key, stream);
    match Arn::parse(&target.arn).filter(|_| !exists) {
        // This waits for a group that was just created, because a policy may deny by its tags.
        Some(arn) => request.authorize_arn(&action, arn, keys),
        None => request.authorize(&action, &target, keys),
    }
}

fn create(request: &ServiceRequest<'_>, input: &CreateLogGroupInput) -> Result<()> {
    let target = target(request.backend, &key_of(request, &input.log_group_name)?, Some(""));
    let keys = request_tags(input.tags.iter().flatten());
    request.authorize(&request.action(), &target, &keys)?;
    match input.tags {
        Some(_) => request.authorize("logs:TagResource", &target, &keys),
        None => Ok(()),
    }
}
