//! The HTTP frontend of the AWS API. Every request passes through it, so no service can forget a
//! limit or a check.
//!
//! The frontend checks the request's head (`gate.rs`), reads the body within the memory budget, and
//! has the `api` crates recognise the operation. It then authenticates the caller, applies the
//! account's limits, and dispatches to the service. Last, it records metrics and adds CORS headers.
//! A service can also claim a request before the body is read, to stream it.

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use api_wire::error::{self, ApiError, ErrorSpec};
use api_wire::protocol::{Body, RejectedRequest};
use bytes::Bytes;
use futures::future::BoxFuture;
use http::request::Parts;
use http::{Request, Response};
use hyper::body::{Body as _, Incoming};
use parking_lot::Mutex;
use raft::env::{ConnectionMeter, MemoryShare, RateLimiter};
use raft::planted::{PlantedBug, planted};
use tokio::time::Instant;

use crate::config::NodeConfig;
use crate::metrics::RequestMetrics;
use crate::service::{
    self, ManagementCall, RunningServices, ServiceApiCall, ServiceRegistry, SignatureProof,
    StreamingRequest, StreamingService, WaitTime,
};

mod body;
mod callers;
pub(crate) mod cors;
pub(crate) mod early;
mod gate;
mod port;
pub mod relay;
mod reply;
mod serve;
mod two_way;

use body::BodyError;
pub use gate::RequestGate;
pub use port::HttpPort;
pub use reply::charge_bytes;
pub use serve::{ShutdownSignals, converse, serve};

/// The operation label in metrics for a request that names no operation.
const UNKNOWN: &str = "Unknown";

/// The state shared by all requests.
pub struct ApiFrontend {
    registry: Arc<dyn ServiceRegistry>,
    services: Arc<RunningServices>,
    gate: RequestGate,
    may_serve: Box<dyn Fn() -> bool + Send + Sync>,
    metrics: Arc<RequestMetrics>,
    /// Limits the rate of responses to unverified connections.
    unverified_limiter: Mutex<RateLimiter>,
    stop: ShutdownSignals,
}

#[warn(clippy::large_futures, reason = "each request copies these futures")]
impl ApiFrontend {
    /// Creates a frontend with no connections. It rejects operations while `may_serve` is false.
    pub fn new(
        registry: Arc<dyn ServiceRegistry>,
        services: Arc<RunningServices>,
        may_serve: Box<dyn Fn() -> bool + Send + Sync>,
        metrics: Arc<RequestMetrics>,
        config: &NodeConfig,
        stop: ShutdownSignals,
    ) -> ApiFrontend {
        ApiFrontend {
            registry,
            services,
            gate: RequestGate::of_api(config),
            may_serve,
            metrics,
            unverified_limiter: Mutex::default(),
            stop,
        }
    }

    /// Serves clients until [`ShutdownSignals::drain`], then finishes requests in progress until
    /// [`ShutdownSignals::end`].
    ///
    /// The future is boxed so that the path of a request is compiled in this crate.
    pub fn run(self: Arc<Self>, port: HttpPort) -> BoxFuture<'static, ()> {
        Box::pin(self.serve(port))
    }

    async fn serve(self: Arc<Self>, port: HttpPort) {
        let service = || {
            let client = OpenConnection::new(self.clone());
            move |request| {
                let frontend = client.0.clone();
                async move { frontend.answer(request).await }
            }
        };
        serve(&port, self.stop.clone(), service).await;
        // New connections are now rejected, so clients go to another node.
        drop(port);
        self.stop.end.cancelled().await;
    }

    async fn answer(&self, request: Request<Incoming>) -> Response<Body> {
        let begun = Instant::now();
        let _started = self.metrics.started();
        let request_id = service::random_id(&self.services.backend().env).to_string();
        let (head, body) = request.into_parts();
        let connection = self.connection(&head);
        let mut simple = match self.gate.check(&head) {
            Ok(()) => cors::preflight(&head, &request_id),
            Err(error) => Some(self.registry.framing_of(&head).fail(&error, &request_id)),
        };
        if simple.is_none()
            && let Some(responding) = self.services.route(&head)
        {
            simple = Some(responding.await);
        }
        let answered = match simple {
            Some(response) => FrontendResponse {
                unread: Some(body).filter(|it| !it.is_end_stream()),
                ..FrontendResponse::unknown(response)
            },
            None => self.answer_call(&head, body, connection, &request_id).await,
        };
        let mut response = answered.response;
        let failure = response.extensions().get::<&'static ErrorSpec>();
        self.metrics.answered(
            answered.operation,
            response.status().as_u16(),
            failure.map(|failure| failure.shape),
            begun.elapsed(),
            answered.waited,
        );
        if failure.is_some() {
            response.extensions_mut().insert(relay::FailedOperation(answered.operation));
        }
        cors::add_cors_headers(&mut response, &head, &self.gate);
        if !connection.is_verified() {
            let has_succeeded = answered.operation != UNKNOWN && response.status().is_success();
            Box::pin(self.pace(has_succeeded, connection)).await;
        }
        // This comes last, because reading the body before the response sends `100 Continue`.
        if let Some(body) = answered.unread {
            early::close(&mut response, head.version);
            early::drain(body);
        }
        response
    }

    async fn answer_call(
        &self,
        head: &Parts,
        mut body: Incoming,
        connection: &ConnectionMeter,
        request_id: &str,
    ) -> FrontendResponse {
        if let Some(service) = self.services.streaming(head) {
            return Box::pin(self.answer_streamed(service, head, body, connection, request_id))
                .await;
        }
        let mut share = self.share(head, &body, connection);
        let bytes_max = self.body_bytes_max(head).min(share.bytes_max());
        let unread = match body::read(&mut body, bytes_max, &mut share).await {
            Ok(whole) => {
                return self.answer_whole(head, whole, share, connection, request_id).await;
            }
            Err(unread) => unread,
        };
        let error = match unread {
            BodyError::TooLong => error::request_too_large(bytes_max),
            BodyError::TooSlow => error::request_timeout(),
            BodyError::NoRoom => {
                self.metrics.rejected();
                self.registry.framing_of(head).throttled()
            }
        };
        self.reject(head, body, &error, request_id)
    }

    async fn answer_streamed(
        &self,
        service: &dyn StreamingService,
        head: &Parts,
        body: Incoming,
        connection: &ConnectionMeter,
        request_id: &str,
    ) -> FrontendResponse {
        if !(self.may_serve)() {
            return self.reject(head, body, &error::service_unavailable(), request_id);
        }
        // hyper sends no `100 Continue` for an empty body. Some versions of botocore then misread
        // the next response on the connection.
        let skips_continue =
            body.is_end_stream() && head.headers.contains_key(http::header::EXPECT);
        let lent = body::LentBody::new(body);
        let arrival = StreamingRequest {
            head,
            request_id,
            services: &self.services,
            connection,
            turn: OnceLock::new(),
            operation: OnceLock::new(),
            reader: Default::default(),
        };
        let mut response = service.answer(&arrival, lent.stream()).await;
        let rest = match arrival.reader.into_inner() {
            Some(reader) => {
                two_way::spawn(reader, lent, self.stop.clone(), self.metrics.clone()).await;
                // The reader may stop before the body ends.
                early::close(&mut response, head.version);
                None
            }
            None => lent.take_back(),
        };
        if skips_continue {
            early::close(&mut response, head.version);
        }
        FrontendResponse {
            unread: rest,
            operation: arrival.operation.get().unwrap_or(&UNKNOWN),
            ..FrontendResponse::unknown(response)
        }
    }

    fn body_bytes_max(&self, head: &Parts) -> usize {
        let limits = &self.services.backend().limits;
        if self.registry.puts_records(head) {
            limits.records_body_bytes
        } else {
            self.registry.body_bytes_max(head).unwrap_or(limits.body_bytes)
        }
    }

    async fn answer_whole(
        &self,
        head: &Parts,
        body: Bytes,
        mut share: MemoryShare,
        connection: &ConnectionMeter,
        request_id: &str,
    ) -> FrontendResponse {
        let bytes_max = self.inflated_bytes_max(head, &body).await;
        let (mut call, invocation) = match self.recognise(head, body.clone(), bytes_max, &mut share)
        {
            Ok(recognised) => recognised,
            Err(rejected) => return FrontendResponse::unknown(rejected.respond(request_id)),
        };
        let operation = call.operation.0.name;
        let respond_now = |response| FrontendResponse {
            operation,
            response,
            waited: Duration::ZERO,
            unread: None,
        };
        if !(self.may_serve)() {
            return respond_now(call.fail(&error::service_unavailable(), request_id));
        }
        let Some(service) = self.services.of(call.framing.service) else {
            return respond_now(call.fail(&error::internal_failure(), request_id));
        };
        let authenticated = self.services.authenticate(
            service,
            &mut call,
            head,
            SignatureProof::Body(&body),
            request_id,
        );
        let (requester, checks) = match authenticated.await {
            Ok(authenticated) => authenticated,
            Err(error) => return respond_now(call.fail(&error, request_id)),
        };
        drop(body);
        let admitted = self.services.admit(service, &call, &requester, connection, &mut share);
        let _turn = match admitted.await {
            Ok(turn) => turn,
            Err(error) => {
                self.metrics.rejected();
                return respond_now(call.fail(&error, request_id));
            }
        };
        let mut request = service::ServiceRequest {
            backend: self.services.backend(),
            services: &self.services,
            requester,
            checks,
            management: None,
            target_service: service,
            call,
            head,
            request_id,
            invocation,
            waited: WaitTime::default(),
            body: share,
        };
        let response = self.dispatch(&mut request, connection).await;
        FrontendResponse { operation, response, waited: request.waited.total(), unread: None }
    }

    /// Decompresses the body, and finds the call and its idempotency key.
    fn recognise(
        &self,
        head: &Parts,
        body: Bytes,
        bytes_max: usize,
        share: &mut MemoryShare,
    ) -> Result<(ServiceApiCall, Bytes), RejectedRequest> {
        let sent = body.len();
        let body = self.registry.decompress(head, body, bytes_max)?;
        if !share.grow(body.len().saturating_sub(sent)) {
            self.metrics.rejected();
            let framing = self.registry.framing_of(head);
            let error = framing.throttled();
            return Err(RejectedRequest { framing, error });
        }
        let call = self.registry.recognise(head, &body)?;
        let invocation = match call.invocation {
            Some(id) if !planted(PlantedBug::KeyForgotten) => {
                service::invocation(id, call.operation.0.name, &body)
            }
            // A call without an invocation id still needs a key for the router's retries.
            _ => service::fresh_invocation(&self.services.backend().env),
        };
        Ok((call, invocation))
    }

    /// Runs the operation, and reserves memory for its response.
    async fn dispatch(
        &self,
        request: &mut service::ServiceRequest<'_>,
        connection: &ConnectionMeter,
    ) -> Response<Body> {
        request.bind_invocation();
        request.management = ManagementCall::begin(request);
        let response = request.target_service.dispatch(request).await;
        request.body.release();
        request.finish(&response);
        reply::charge_response(response, connection).unwrap_or_else(|| {
            self.metrics.rejected();
            request.call.fail(&request.call.framing.throttled(), request.request_id)
        })
    }

    /// Answers a request whose body was not read to its end.
    fn reject(
        &self,
        head: &Parts,
        body: Incoming,
        error: &ApiError,
        request_id: &str,
    ) -> FrontendResponse {
        let response = self.registry.framing_of(head).fail(error, request_id);
        FrontendResponse { unread: Some(body), ..FrontendResponse::unknown(response) }
    }
}

/// A client connection, counted while it is open.
struct OpenConnection(Arc<ApiFrontend>);

impl OpenConnection {
    fn new(frontend: Arc<ApiFrontend>) -> OpenConnection {
        frontend.metrics.connections_changed(1);
        OpenConnection(frontend)
    }
}

impl Drop for OpenConnection {
    fn drop(&mut self) {
        self.0.metrics.connections_changed(-1);
    }
}

/// A response and the data for its metrics.
struct FrontendResponse {
    operation: &'static str,
    response: Response<Body>,
    waited: Duration,
    /// The unread rest of the body. If it is set, the connection closes after the response.
    unread: Option<Incoming>,
}

impl FrontendResponse {
    /// The response to a request that names no operation.
    fn unknown(response: Response<Body>) -> FrontendResponse {
        FrontendResponse { operation: UNKNOWN, response, waited: Duration::ZERO, unread: None }
    }
}
