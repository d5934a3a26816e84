//! The action and the resource of each operation. As on AWS, most actions on a group name a stream
//! with an empty name, so that `log-group:NAME:*` covers them.

use api_logs::*;
use api_wire::arn::Arn;
use node_core::access::{Keys, request_tags};
use node_core::service::Request;
use node_shared::logs::target;

use crate::group::{either, key_of};
use crate::{Logs, Result};

node_core::permissions! { Logs, |context, input|
    CreateLogGroupInput => create(context, input);
    DescribeLogGroupsInput => check(context, "", Some(""));
    DeleteLogGroupInput, PutRetentionPolicyInput => check(context, &input.log_group_name, Some(""));
    DescribeLogStreamsInput, FilterLogEventsInput
        => check(context, either([&input.log_group_name, &input.log_group_identifier])?, Some(""));
    GetLogEventsInput => {
        let group = either([&input.log_group_name, &input.log_group_identifier])?;
        check(context, group, Some(&input.log_stream_name))
    };
    ListTagsForResourceInput => check(context, &input.resource_arn, None);
}

fn check(request: &Request<'_>, group: &str, stream: Option<&str>) -> Result<()> {
    let (key, action, keys) = (key_of(request, group)?, request.action(), Keys::default());
    let exists = request.backend.catalog.read(|c| c.resource(&key).is_some());
    let target = target(request.backend, &key, stream);
    match Arn::parse(&target.arn).filter(|_| !exists) {
        // This waits for a group that was just created, because a policy may deny by its tags.
        Some(arn) => request.authorize_arn(&action, arn, &keys),
        None => request.authorize(&action, &target, &keys),
    }
}

fn create(request: &Request<'_>, input: &CreateLogGroupInput) -> Result<()> {
    let target = target(request.backend, &key_of(request, &input.log_group_name)?, Some(""));
    let keys = request_tags(input.tags.iter().flatten());
    request.authorize(&request.action(), &target, &keys)?;
    match input.tags {
        Some(_) => request.authorize("logs:TagResource", &target, &keys),
        None => Ok(()),
    }
}
