//! Keeps unauthenticated callers from using up a node's memory and CPU.
//!
//! A connection is *verified* once a request on it has been admitted for an account. This file
//! chooses the share of the port's memory budget (`raft/env/src/acceptor`) that pays for a body. It
//! also limits decompression and delays responses for callers that prove no identity.
//!
//! Unless access is enforced, anyone may claim any account, so every caller counts as verified.

use std::time::Duration;

use http::header::CONTENT_ENCODING;
use http::request::Parts;
use hyper::body::{Body as _, Incoming};
use raft::command::catalog::CLUSTER_ACCOUNT;
use raft::env::{ConnectionMeter, MemoryShare};
use tokio::time::Instant;

use super::ApiFrontend;
use crate::access::AccessMode;

/// On a verified connection, a body up to this size is charged without a look at its access key.
const PREPAID_BYTES: u64 = 16 << 10;
/// Unverified connections together get one response per interval, unless their call succeeds.
const UNVERIFIED_INTERVAL: Duration = Duration::from_millis(1);
const UNVERIFIED_PAUSE_MAX: Duration = Duration::from_secs(2);
/// Without a valid signature, a body may grow by this factor when it is decompressed.
const INFLATION_FACTOR: usize = 16;

impl ApiFrontend {
    /// The request's connection. It is marked as verified if access is not enforced.
    pub(super) fn connection<'a>(&self, head: &'a Parts) -> &'a ConnectionMeter {
        let connection: &ConnectionMeter = head.extensions.get().expect("`converse` adds it");
        if !self.is_enforcing() && !connection.is_verified() {
            connection.verify(CLUSTER_ACCOUNT, &mut MemoryShare::default());
        }
        connection
    }

    /// An empty memory share for a body, charged to the account whose access key the head names.
    pub(super) fn share(
        &self,
        head: &Parts,
        body: &Incoming,
        connection: &ConnectionMeter,
    ) -> MemoryShare {
        let is_small = body.size_hint().upper().is_some_and(|bytes| bytes <= PREPAID_BYTES);
        if !self.is_enforcing() || (is_small && connection.is_verified()) {
            return connection.share();
        }
        connection.share_for(self.services.claimed_account(head).as_deref())
    }

    /// The size to which a body may be decompressed. The limit is lower without a valid signature,
    /// because decompressing costs the node far more than sending costs the client.
    pub(super) async fn inflated_bytes_max(&self, head: &Parts, body: &[u8]) -> usize {
        if !head.headers.contains_key(CONTENT_ENCODING) {
            return body.len();
        }
        let bytes_max = self.body_bytes_max(head);
        if !self.is_enforcing() || Box::pin(self.services.is_signed(head, body)).await {
            return bytes_max;
        }
        bytes_max.min(INFLATION_FACTOR * body.len())
    }

    /// Delays the response to an unverified connection. A call that succeeded was admitted by a
    /// policy or a token. Its connection is then verified for the shared account with the empty id.
    pub(super) async fn pace(&self, has_succeeded: bool, connection: &ConnectionMeter) {
        if has_succeeded && connection.verify("", &mut MemoryShare::default()) {
            return;
        }
        let pause = {
            let (now, mut limiter) = (Instant::now(), self.unverified_limiter.lock());
            let pause = limiter.backlog(now);
            if pause < UNVERIFIED_PAUSE_MAX {
                limiter.charge(now, UNVERIFIED_INTERVAL);
            }
            pause
        };
        if !pause.is_zero() {
            tokio::time::sleep(pause).await;
        }
    }

    fn is_enforcing(&self) -> bool {
        self.services.backend().access.mode() == AccessMode::Enforce
    }
}
