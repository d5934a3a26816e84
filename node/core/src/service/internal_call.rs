//! Runs an operation of another service in this process, as a given principal.
//!
//! This lets one service use another's public API without depending on its crate. The call takes a
//! client's path from the permission check onward. So policies, encryption, the service's
//! throttling and its metrics apply. The edge's limits do not: the caller must bound the number of
//! its calls and the size of their replies.

use api_wire::arn::Arn;
use api_wire::error::{self, ApiError, ErrorSpec, FaultParty};
use api_wire::protocol::{Body, Framing};
use api_wire::types::{AccountId, Region};
use bytes::Bytes;
use futures::future::BoxFuture;
use http::header::{ACCEPT, CONTENT_TYPE};
use http::request::Parts;
use http::{Extensions, Response};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use raft::env::MemoryShare;
use serde_json::Value;

use super::{
    Backend, ManagementCall, PermissionChecks, ServiceRequest, WaitTime, fresh_invocation,
    random_id,
};
use crate::access::{AccessMode, Requester};

/// The arguments of [`Backend::call`].
pub struct InternalCall<'a> {
    /// The principal that needs the permissions.
    pub requester: &'a Requester,
    /// The call is made in this resource's account and region.
    pub resource: Arn<'a>,
    pub input: CallInput<'a>,
    /// The idempotency key. A call with one is treated as a possible retry.
    pub key: Option<[u8; 16]>,
}

/// An operation and its input, in a protocol of its service.
pub enum CallInput<'a> {
    /// AWS JSON.
    Json {
        /// The value of `X-Amz-Target`, such as `AmazonSQS.ReceiveMessage`.
        target: &'a str,
        body: &'a Value,
    },
    /// The parameters of the query protocol, with `Action` and `Version`.
    Query(&'a [(&'a str, &'a str)]),
}

/// The error that a client would have received.
#[derive(Clone, Debug, thiserror::Error)]
#[error("{code}: {message}")]
pub struct InternalCallError {
    /// The error's code in the query protocol.
    pub code: &'static str,
    pub message: String,
    is_transient: bool,
}

impl Backend {
    /// Runs an operation, and returns its output as JSON.
    ///
    /// # Errors
    /// The operation's errors.
    pub async fn call(&self, internal: InternalCall<'_>) -> Result<Bytes, InternalCallError> {
        self.call_with(internal, Extensions::new()).await
    }

    /// Like `call`, with values that no client can send. The handler finds them among the
    /// extensions of the request's head.
    ///
    /// # Errors
    /// The operation's errors.
    pub fn call_with<'a>(
        &'a self,
        internal: InternalCall<'a>,
        extensions: Extensions,
    ) -> BoxFuture<'a, Result<Bytes, InternalCallError>> {
        Box::pin(async move {
            let services = self.destinations.services();
            let services = services.ok_or_else(error::service_unavailable)?;
            let (mut head, body) = internal.input.encode()?;
            head.extensions = extensions;
            let call = services.registry.recognise(&head, &body);
            let mut call = call.map_err(|rejected| rejected.error)?;
            // The operation itself rejects a malformed ARN.
            let Arn { account, region, .. } = internal.resource;
            call.caller.account = AccountId::parse(account).unwrap_or(call.caller.account);
            call.caller.region = Region::parse(region).unwrap_or(call.caller.region);
            call.invocation = internal.key;
            let addressee = services.of(call.framing.service);
            let addressee = addressee.ok_or_else(error::internal_failure)?;
            let request_id = random_id(&self.env).to_string();
            let mut request = ServiceRequest {
                backend: self,
                call,
                requester: Requester {
                    // The call has no access key that a check could look up again.
                    has_known_key: false,
                    ..internal.requester.clone()
                },
                head: &head,
                request_id: &request_id,
                invocation: match internal.key {
                    Some(key) => Bytes::copy_from_slice(&key),
                    None => fresh_invocation(&self.env),
                },
                waited: WaitTime::default(),
                body: MemoryShare::default(),
                target_service: addressee,
                services: &services,
                checks: match self.access.mode() {
                    AccessMode::Off => PermissionChecks::Skipped,
                    AccessMode::Audit | AccessMode::Enforce => PermissionChecks::Final,
                },
                management: None,
            };
            request.bind_invocation();
            request.management = ManagementCall::begin(&request);
            let response = addressee.dispatch(&mut request).await;
            request.finish(&response);
            output(&response, request.call.framing)
        })
    }
}

impl CallInput<'_> {
    fn encode(&self) -> Result<(Parts, Bytes), ApiError> {
        let head = http::Request::post("/");
        let request = match self {
            CallInput::Json { target, body } => head
                .header("x-amz-target", *target)
                .header(CONTENT_TYPE, "application/x-amz-json-1.0")
                .body(Bytes::from(body.to_string())),
            CallInput::Query(parameters) => {
                let pairs = parameters.iter().map(|(name, value)| {
                    format!("{name}={}", utf8_percent_encode(value, NON_ALPHANUMERIC))
                });
                head.header(CONTENT_TYPE, "application/x-www-form-urlencoded")
                    .header(ACCEPT, "application/json")
                    .body(Bytes::from(pairs.collect::<Vec<_>>().join("&")))
            }
        };
        Ok(request.map_err(|_| error::internal_failure())?.into_parts())
    }
}

fn output(response: &Response<Body>, framing: Framing) -> Result<Bytes, InternalCallError> {
    let body = response.body().whole().ok_or_else(error::internal_failure)?;
    let Some(spec) = response.extensions().get::<&'static ErrorSpec>() else {
        return Ok(body.clone());
    };
    let error: Value = serde_json::from_slice(body).unwrap_or_default();
    let pointers = ["/message", "/Message", "/Error/Message"];
    let message = pointers.iter().find_map(|pointer| error.pointer(pointer)?.as_str());
    Err(InternalCallError {
        code: spec.query_code,
        message: message.unwrap_or_default().to_owned(),
        is_transient: spec.fault == FaultParty::Receiver || framing.throttled().is(spec),
    })
}

impl InternalCallError {
    /// Whether an SDK would retry: the service was unavailable, or it throttled the call.
    pub fn is_transient(&self) -> bool {
        self.is_transient
    }
}

impl From<ApiError> for InternalCallError {
    fn from(error: ApiError) -> InternalCallError {
        InternalCallError {
            code: error.spec().query_code,
            message: error.message().to_owned(),
            is_transient: error.spec().fault == FaultParty::Receiver,
        }
    }
}
