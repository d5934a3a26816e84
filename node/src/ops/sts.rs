//! AWS STS: a caller learns who it is.

use api::error::ApiError;
use api::protocol::Body;
use api::sts::{Operation, get_caller_identity};
use http::Response;

use super::Context;
use super::dispatch::answer;

/// Does what a call of STS asks for.
pub(super) async fn dispatch(context: &mut Context<'_>, operation: Operation) -> Response<Body> {
    match operation {
        Operation::GetCallerIdentity => answer!(context, identity),
    }
}

async fn identity(
    context: &Context<'_>,
    _: get_caller_identity::Input,
) -> Result<get_caller_identity::Output, ApiError> {
    Ok((&context.call.caller).into())
}
