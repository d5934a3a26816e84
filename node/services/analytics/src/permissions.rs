//! The action and the resource of each operation.

use api_analytics::*;
use api_wire::arn::Arn;
use node_core::access::{ConditionKeys, PolicyTarget, request_tags, tag_keys};
use node_core::service::ServiceRequest;

use crate::control::tags::{name_in, pairs};
use crate::{AnalyticsService, PRINCIPAL, Result};

node_core::permissions! { AnalyticsService, |context, input|
    // A runner sees the settings and credentials of all accounts.
    runner::FlinkHeartbeat => context.authorize_cluster(&PolicyTarget::any());
    runner::ReadCode, runner::ApplicationLogs => crate::runners::jobs::authorize(context, &input.application);
    CreateApplicationInput => create(context, input);
    ListApplicationsInput => context.authorize(&context.action(), &PolicyTarget::any(), &ConditionKeys::default());
    DiscoverInputSchemaInput => {
        context.authorize(&context.action(), &PolicyTarget::any(), &ConditionKeys::default())?;
        node_identity::pass_role(context, &input.service_execution_role, PRINCIPAL)
    };
    UpdateApplicationInput => {
        check(context, &context.action(), &input.application_name, &ConditionKeys::default())?;
        let role = input.service_execution_role_update.as_ref();
        role.map_or(Ok(()), |role| node_identity::pass_role(context, role, PRINCIPAL))
    };
    ListTagsForResourceInput => check_arn(context, &input.resource_arn, &ConditionKeys::default());
    TagResourceInput => check_arn(context, &input.resource_arn, &request_tags(pairs(&input.tags)));
    UntagResourceInput => check_arn(context, &input.resource_arn, &tag_keys(&input.tag_keys));
    DescribeApplicationInput, DescribeApplicationVersionInput, ListApplicationVersionsInput,
    AddApplicationCloudWatchLoggingOptionInput, DeleteApplicationCloudWatchLoggingOptionInput,
    AddApplicationVpcConfigurationInput, DeleteApplicationVpcConfigurationInput,
    StartApplicationInput, StopApplicationInput, RollbackApplicationInput, DeleteApplicationInput,
    CreateApplicationSnapshotInput, DescribeApplicationSnapshotInput, ListApplicationSnapshotsInput,
    DeleteApplicationSnapshotInput, DescribeApplicationOperationInput,
    ListApplicationOperationsInput, CreateApplicationPresignedUrlInput
        => check(context, &context.action(), &input.application_name, &ConditionKeys::default());
}

/// Creating an application with tags also needs the permission to tag.
fn create(request: &ServiceRequest<'_>, input: &CreateApplicationInput) -> Result<()> {
    let keys = request_tags(pairs(input.tags.as_deref().unwrap_or_default()));
    check(request, &request.action(), &input.application_name, &keys)?;
    if input.tags.is_some() {
        check(request, "kinesisanalytics:TagResource", &input.application_name, &keys)?;
    }
    node_identity::pass_role(request, &input.service_execution_role, PRINCIPAL)
}

fn check_arn(request: &ServiceRequest<'_>, arn: &str, keys: &ConditionKeys) -> Result<()> {
    check(request, &request.action(), name_in(request, arn)?, keys)
}

fn check(
    request: &ServiceRequest<'_>,
    action: &str,
    name: &str,
    keys: &ConditionKeys,
) -> Result<()> {
    let (caller, resource) = (&request.call.caller, format!("application/{name}"));
    let (region, account) = (caller.region.as_str(), caller.account.as_str());
    let arn = Arn::new("kinesisanalytics", region, account, &resource);
    request.authorize_arn(action, arn, keys)
}
