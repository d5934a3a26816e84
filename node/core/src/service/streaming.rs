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
use raft::env::{Connection, Share};
use tokio_util::sync::CancellationToken;

use super::{
    Backend, Call, ManagementCall, Proof, Request, Responding, Services, Verify, Waited,
    fresh_invocation, invocation,
};
use crate::access::Mode;
use crate::admission::Turn;

/// See [`Service::streaming`](super::Service::streaming).
pub trait StreamingService: Sync {
    /// Answers a request. `100 Continue` is sent when `body` is first polled. The body can be read
    /// until the response's head is returned. To read it longer, use
    /// [`StreamingRequest::keep_reading`].
    fn answer<'a>(&'a self, arrival: &'a Arrival<'a>, body: ByteStream) -> Responding<'a>;
}

/// Reads a body that has no timeouts. The token is cancelled when the node begins to stop.
pub type BodyReader =
    Box<dyn FnOnce(ByteStream, CancellationToken) -> BoxFuture<'static, ()> + Send>;

/// A request of which only the head has been read.
pub struct Arrival<'a> {
    pub head: &'a Parts,
    pub request_id: &'a str,
    pub(crate) services: &'a Services,
    pub(crate) connection: &'a Connection,
    /// Counts the call towards its account. Set once the caller is authenticated.
    pub(crate) turn: OnceLock<Option<Turn>>,
    /// The operation's name in metrics.
    pub(crate) operation: OnceLock<&'static str>,
    pub(crate) reader: Mutex<Option<BodyReader>>,
}

impl Arrival<'_> {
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
    pub fn share(&self) -> Share {
        match self.turn.get() {
            None if self.backend().access.mode() == Mode::Enforce => {
                self.connection.share_for(None)
            }
            _ => self.connection.share(),
        }
    }

    /// Identifies the caller. `head` must have the session token where Signature Version 4 puts it.
    /// The service then calls [`Request::check_permissions`], and at the end [`Request::finish`].
    ///
    /// # Errors
    /// If the mode is enforce and the caller is not authenticated, or if it is throttled.
    pub async fn authenticate<'a>(
        &'a self,
        mut call: Call,
        head: &'a Parts,
        verify: Verify<'_>,
    ) -> Result<Request<'a>, ApiError> {
        let (services, request_id) = (self.services, self.request_id);
        let operation = self.operation.get_or_init(|| call.operation.0.name);
        let addressee = services.of(call.framing.service).ok_or_else(error::internal_failure)?;
        let (requester, checks) = services
            .authenticate(addressee, &mut call, head, Proof::Custom(verify), request_id)
            .await?;
        let mut body = Share::default();
        let turn = services.admit(addressee, &call, &requester, self.connection, &mut body).await?;
        self.turn.get_or_init(|| turn);
        let mut request = Request {
            backend: services.backend(),
            invocation: match call.invocation {
                Some(id) => invocation(id, operation, head.uri.path().as_bytes()),
                None => fresh_invocation(&services.backend().env),
            },
            call,
            requester,
            head,
            request_id,
            waited: Waited::default(),
            body,
            addressee,
            services,
            checks,
            management: None,
        };
        request.bind_invocation();
        request.management = ManagementCall::begin(&request);
        Ok(request)
    }
}
