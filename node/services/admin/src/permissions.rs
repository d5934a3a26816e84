//! The action and the resource of each operation.

use api_admin::*;
use api_wire::error::ApiError;
use api_wire::types::AccountId;
use node_core::access::{Keys, Target};
use node_core::service::Request;

use crate::Admin;

type Checked = Result<(), ApiError>;

node_core::permissions! { Admin, |context, input|
    Empty => match context.call.operation.0.name {
        "GetSession" => Ok(()),
        _ => on_cluster(context),
    };
    EventsInput => match &input.arn {
        Some(arn) => owner_only(context, arn),
        None => on_cluster(context),
    };

    OverviewInput => context.authorize(&context.action(), &Target::any(), &Keys::default());

    Peek, OnResource, PageOfResource, FilterTest => on_resource(context, &input.arn);

    Selection => on_resource(context, &input.arn);
}

/// The action belongs to the resource's service, so that its policy and `Deny sqs:*` apply.
fn action(request: &Request<'_>, service: &str) -> String {
    [service, request.call.operation.0.name].join(":")
}

fn on_resource(request: &Request<'_>, arn: &str) -> Checked {
    let arn = parse_arn(arn)?;
    request.authorize_arn(&action(request, arn.service), arn, &Keys::default())
}

/// An action that no policy can grant to another account.
fn owner_only(request: &Request<'_>, resource: &str) -> Checked {
    on_resource(request, resource)?;
    let arn = parse_arn(resource)?;
    let reason = "because only the resource's account may do so";
    match request.requester.account() == Some(arn.account) {
        true => Ok(()),
        false => request.deny(&action(request, arn.service), resource, reason),
    }
}

/// Facts about the cluster name the resources of all accounts.
fn on_cluster(request: &Request<'_>) -> Checked {
    let action = request.action();
    request.authorize(&action, &Target::any(), &Keys::default())?;
    match request.requester.account() == Some(AccountId::default_account().as_str()) {
        true => Ok(()),
        false => request.deny(&action, "*", "because only the operator's account may do so"),
    }
}
