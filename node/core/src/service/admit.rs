//! Applies an account's limits to a call, after authentication and before the handler.
//!
//! The limits keep one account from using up a node. They are defined in `admission`. This file
//! decides which account pays for a call, and turns a rejection into the service's throttling
//! error.

use std::time::Duration;

use api_wire::error::ApiError;
use raft::command::catalog::CLUSTER_ACCOUNT;
use raft::env::{ConnectionMeter, MemoryShare};

use super::{RunningServices, Service, ServiceApiCall};
use crate::access::{Principal, Requester};
use crate::admission::{AccountPermit, CallThrottled};

/// The delay before the error for an account that exceeds its call rate. An immediate error would
/// cost the node nearly as much as the call, and the client would only send faster.
const THROTTLE_PAUSE: Duration = Duration::from_millis(250);

impl RunningServices {
    /// Charges the connection and the body to the caller's account, and counts the call as in
    /// progress there. Unsigned calls share the account with the empty id, and their memory stays
    /// in the pool of unverified connections.
    ///
    /// # Errors
    /// The service's throttling error.
    pub(crate) async fn admit(
        &self,
        service: &dyn Service,
        call: &ServiceApiCall,
        requester: &Requester,
        connection: &ConnectionMeter,
        body: &mut MemoryShare,
    ) -> Result<Option<AccountPermit>, ApiError> {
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
        if matches!(entered, Err(CallThrottled::Rate)) {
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
