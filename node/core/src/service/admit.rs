//! Counts an authenticated call towards its account, or throttles it.

use std::time::Duration;

use api_wire::error::ApiError;
use raft::command::catalog::CLUSTER_ACCOUNT;
use raft::env::{Connection, Share};

use super::{Call, Service, Services};
use crate::access::{Principal, Requester};
use crate::admission::{Throttled, Turn};

/// An account that calls too often gets its error after this time. An immediate one would cost the
/// node nearly as much as the call, and a flood would only come faster.
const THROTTLE_PAUSE: Duration = Duration::from_millis(250);

impl Services {
    /// Moves the connection and the body to the caller's account, and takes a turn of that account.
    /// Unsigned calls share an account without an id, and their memory stays in the lobby.
    ///
    /// # Errors
    /// The service's throttling error.
    pub(crate) async fn admit(
        &self,
        service: &dyn Service,
        call: &Call,
        requester: &Requester,
        connection: &Connection,
        body: &mut Share,
    ) -> Result<Option<Turn>, ApiError> {
        let is_anonymous = matches!(requester.identity.principal, Principal::Anonymous);
        let account = if is_anonymous { "" } else { call.caller.account.as_str() };
        if !is_anonymous && !connection.verify(account, body) {
            return Err(call.framing.throttled());
        }
        if is_exempt_from_limits(service, requester) {
            return Ok(None);
        }
        let may_wait = service.may_wait(call.operation.0.name);
        let entered = self.backend.router.accounts().enter(account, may_wait, body.bytes());
        if matches!(entered, Err(Throttled::Rate)) {
            Box::pin(tokio::time::sleep(THROTTLE_PAUSE)).await;
        }
        entered.map(Some).map_err(|_| call.framing.throttled())
    }
}

/// Whether the cluster's root user calls IAM. No limit applies, because that is how one is lifted.
pub(super) fn is_exempt_from_limits(service: &dyn Service, requester: &Requester) -> bool {
    service.manages_accounts()
        && matches!(requester.identity.principal, Principal::Root { .. })
        && requester.account() == Some(CLUSTER_ACCOUNT)
}
