//! AWS STS: a caller learns who it is.

use api_sts::get_caller_identity;
use api_wire::error::ApiError;
use node_core::service::{Context, Service};

/// The service.
pub struct Sts;

impl Service for Sts {}

node_core::handlers! {
    Sts serves api_sts;
    GetCallerIdentity => get_caller_identity,
}

async fn get_caller_identity(
    context: &Context<'_, Sts>,
    _: get_caller_identity::Input,
) -> Result<get_caller_identity::Output, ApiError> {
    Ok((&context.call.caller).into())
}
