//! The action and the resource of each operation.

use api_admin::*;
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use node_core::access::{ConditionKeys, PolicyTarget};
use node_core::service::ServiceRequest;

use crate::AdminService;

type Checked = Result<(), ApiError>;

node_core::permissions! { AdminService, |context, input|
    Empty => match context.call.operation.0.name {
        "GetSession" => Ok(()),
        _ => context.authorize_cluster(&PolicyTarget::any()),
    };
    UsageInput => context.authorize_cluster(&PolicyTarget::any());
    EventsInput => match &input.arn {
        Some(arn) => owner_only(context, arn),
        None => context.authorize_cluster(&PolicyTarget::any()),
    };

    BucketAssignment
        => context.authorize_cluster(&PolicyTarget::named(Arn::new("s3", "", "", &input.bucket)));

    OverviewInput => context.authorize(&context.action(), &PolicyTarget::any(), &ConditionKeys::default());

    Peek, OnResource, PageOfResource, FilterTest => on_resource(context, &input.arn);

    Selection => on_resource(context, &input.arn);
}

/// The action belongs to the resource's service, so that its policy and `Deny sqs:*` apply.
fn action(request: &ServiceRequest<'_>, service: &str) -> String {
    [service, request.call.operation.0.name].join(":")
}

fn on_resource(request: &ServiceRequest<'_>, arn: &str) -> Checked {
    let arn = parse_arn(arn)?;
    let (action, keys) = (action(request, arn.service), ConditionKeys::default());
    request.authorize_arn(&action, arn, &keys)?;
    let Some(target) = request.target(arn) else {
        return Ok(());
    };
    for other in equivalents(&action) {
        let decision = request.backend.access.decide(&request.requester, other, &target, &keys);
        if decision.is_explicit_deny() {
            return request.authorize(other, &target, &keys);
        }
    }
    Ok(())
}

/// AWS's actions that reveal or change the same. Policies that were written for AWS deny only
/// these, and an admin call must not be a way around them.
fn equivalents(action: &str) -> &'static [&'static str] {
    match action {
        "sqs:PeekMessages" => &["sqs:ReceiveMessage"],
        "sqs:RedriveMessages" => {
            &["sqs:ReceiveMessage", "sqs:DeleteMessage", "sqs:StartMessageMoveTask"]
        }
        "sqs:DeleteMessages" => &["sqs:DeleteMessage"],
        "sqs:ReleaseMessages" => &["sqs:ChangeMessageVisibility"],
        "sns:PeekMessages" => &["sns:Subscribe"],
        "sqs:DiagnoseQueue" => &["sqs:GetQueueAttributes"],
        "sns:InspectTopic" | "sns:TestFilters" => &["sns:ListSubscriptionsByTopic"],
        "kinesis:PeekMessages" => &["kinesis:GetRecords"],
        _ => &[],
    }
}

/// An action that no policy can grant to another account.
fn owner_only(request: &ServiceRequest<'_>, resource: &str) -> Checked {
    on_resource(request, resource)?;
    let arn = parse_arn(resource)?;
    let reason = "because only the resource's account may do so";
    if request.requester.account() == Some(arn.account) {
        Ok(())
    } else {
        request.deny(&action(request, arn.service), resource, reason)
    }
}
