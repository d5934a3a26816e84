//! The interface for requests whose bodies are too large to hold in memory, such as object uploads.
//!
//! The edge hands such a request to its service unread. The service finds the operation, and gets a
//! [`ServiceRequest`] only by authenticating the caller. The service must bound the number of its
//! own transfers.

use std::sync::OnceLock;

use api_wire::error::{self, ApiError};
use api_wire::protocol::ByteStream;
use futures::future::BoxFuture;
use http::request::Parts;
use parking_lot::Mutex;
use raft::env::{ConnectionMeter, MemoryShare};
use tokio_util::sync::CancellationToken;

use super::{
    Backend, ManagementCall, PendingResponse, RunningServices, ServiceApiCall, ServiceRequest,
    SignatureProof, VerifySignature, WaitTime, fresh_invocation, invocation,
};
use crate::access::AccessMode;
use crate::admission::AccountPermit;

/// See [`Service::streaming`](super::Service::streaming).
pub trait StreamingService: Sync {
    /// Answers a request. `100 Continue` is sent when `body` is first polled. The body can be read
    /// until the response's head is returned. To read it longer, use
    /// [`StreamingRequest::keep_reading`].
    fn answer<'a>(
        &'a self,
        arrival: &'a StreamingRequest<'a>,
        body: ByteStream,
    ) -> PendingResponse<'a>;
}

/// Reads a body that has no timeouts. The token is cancelled when the node begins to stop.
pub type BodyReader =
    Box<dyn FnOnce(ByteStream, CancellationToken) -> BoxFuture<'static, ()> + Send>;

/// A request of which only the head has been read.
pub struct StreamingRequest<'a> {
    pub head: &'a Parts,
    pub request_id: &'a str,
    pub(crate) services: &'a RunningServices,
    pub(crate) connection: &'a ConnectionMeter,
    /// Counts the call towards its account. Set once the caller is authenticated.
    pub(crate) turn: OnceLock<Option<AccountPermit>>,
    /// The operation's name in metrics.
    pub(crate) operation: OnceLock<&'static str>,
    pub(crate) reader: Mutex<Option<BodyReader>>,
}

impl StreamingRequest<'_> {
    /// Access to the cluster.
    pub fn backend(&self) -> &Backend {
        self.services.backend()
    }

    /// Names the operation in metrics, for a request that has no signature to authenticate.
    pub fn name(&self, operation: &'static str) {
        self.operation.get_or_init(|| operation);
    }

    /// Gives the body to `reader`, which runs while the response is sent.
    pub fn keep_reading(&self, reader: BodyReader) {
        *self.reader.lock() = Some(reader);
    }

    /// An empty share of the port's memory budget, for the parts of the body that the service
    /// holds.
    pub fn share(&self) -> MemoryShare {
        match self.turn.get() {
            None if self.backend().access.mode() == AccessMode::Enforce => {
                self.connection.share_for(None)
            }
            _ => self.connection.share(),
        }
    }

    /// Identifies the caller. `head` must have the session token where Signature Version 4 puts it.
    /// The service then calls [`ServiceRequest::check_permissions`], and at the end
    /// [`ServiceRequest::finish`].
    ///
    /// # Errors
    /// If the mode is enforce and the caller is not authenticated, or if it is throttled.
    pub async fn authenticate<'a>(
        &'a self,
        mut call: ServiceApiCall,
        head: &'a Parts,
        verify: VerifySignature<'_>,
    ) -> Result<ServiceRequest<'a>, ApiError> {
        let (services, request_id) = (self.services, self.request_id);
        let operation = self.operation.get_or_init(|| call.operation.0.name);
        let target_service =
            services.of(call.framing.service).ok_or_else(error::internal_failure)?;
        let (requester, checks) = services
            .authenticate(
                target_service,
                &mut call,
                head,
                SignatureProof::Custom(verify),
                request_id,
            )
            .await?;
        let mut body = MemoryShare::default();
        let turn =
            services.admit(target_service, &call, &requester, self.connection, &mut body).await?;
        self.turn.get_or_init(|| turn);
        let mut request = ServiceRequest {
            backend: services.backend(),
            invocation: match call.invocation {
                Some(id) => invocation(id, operation, head.uri.path().as_bytes()),
                None => fresh_invocation(&services.backend().env),
            },
            call,
            requester,
            head,
            request_id,
            waited: WaitTime::default(),
            body,
            target_service,
            services,
            checks,
            management: None,
        };
        request.bind_invocation();
        request.management = ManagementCall::begin(&request);
        Ok(request)
    }
}
