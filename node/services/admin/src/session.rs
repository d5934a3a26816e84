//! `GetSession`: who the caller is, and what kind of cluster this is.

use api_admin::{Auth, Empty, Session};
use api_wire::error::ApiError;
use node_core::access::AccessMode;

use crate::Context;

pub(crate) async fn get_session(context: &Context<'_>, _: Empty) -> Result<Session, ApiError> {
    Ok(Session {
        arn: context.requester.identity.principal.arn().to_string(),
        account: context.call.caller.account.to_string(),
        auth: match context.backend.access.mode() {
            AccessMode::Off => Auth::Off,
            AccessMode::Audit => Auth::Audit,
            AccessMode::Enforce => Auth::Enforce,
        },
        version: env!("CARGO_PKG_VERSION").to_owned(),
        dev: context.service.config.is_dev,
    })
}
