//! Dispatches a request to its handler, and turns the handler's result into a response.
//!
//! The `handlers!` macro generates the same steps for every operation: decode and validate the
//! input, check permissions, run the handler, and encode the output. So a handler contains only the
//! operation's own logic, and cannot skip a check.

use std::ops::Deref;

use api_wire::error::ApiError;
use api_wire::protocol::{Body, ByteStream, ServiceOperation};
use bytes::Bytes;
use http::header::{CONTENT_LENGTH, CONTENT_TYPE};
use http::{HeaderValue, Response};
use serde::Serialize;

use super::client::unexpected_reply;
use super::{PendingResponse, ServiceRequest};

/// The operations of a service. [`handlers!`](crate::handlers) implements it.
pub trait Dispatch {
    /// The service's name in credential scopes, such as `sqs`.
    fn signing_name(&self) -> &'static str;

    /// Decodes the request's input and calls its handler.
    fn dispatch<'a>(&'a self, request: &'a mut ServiceRequest<'_>) -> PendingResponse<'a>;
}

/// Implements [`Dispatch`] for a service, given its `api` crate and a handler for each operation.
/// An operation without a handler, or without [`permissions!`](crate::permissions), is
/// a compile error.
///
/// ```text
/// node_core::handlers! {
///     Sts serves api_sts;
///     GetCallerIdentity => get_caller_identity,
/// }
/// ```
///
/// A handler is an `async fn(&HandlerContext<'_, Sts>, Input) -> Result<Output, ApiError>`. Its
/// input has been validated, and the caller has been authorized. Each operation's future is boxed
/// separately. A single future for all would be as large as the largest, and futures are copied
/// before they run.
#[macro_export]
macro_rules! handlers {
    ($service:ident serves $api:ident; $($operation:ident => $handler:path,)*) => {
        impl $crate::service::Dispatch for $service {
            fn signing_name(&self) -> &'static str {
                $api::SERVICE.signing_name
            }

            fn dispatch<'a>(
                &'a self,
                request: &'a mut $crate::service::ServiceRequest<'_>,
            ) -> $crate::service::PendingResponse<'a> {
                match $api::Operation::named(request.call.operation.0.name) {
                    $(Some($api::Operation::$operation) => {
                        let input = request.input::<$api::Operation, _>();
                        Box::pin(async move {
                            use $crate::service::{HandlerContext, Permissions, ServiceRequest};
                            let input = match input {
                                Ok(input) => input,
                                Err(error) => return request.call.fail(&error, request.request_id),
                            };
                            let check = |request: &ServiceRequest<'_>| {
                                Permissions::check(&HandlerContext::new(self, request), &input)
                            };
                            if let Err(error) = request.check_permissions(&check).await {
                                return request.call.fail(&error, request.request_id);
                            }
                            let context = HandlerContext::new(self, request);
                            let result = $handler(&context, input).await;
                            context.respond::<$api::Operation, _>(result)
                        })
                    })*
                    None => Box::pin(std::future::ready(request.without_handler())),
                }
            }
        }
    };
}

/// A handler's view of a request: the [`ServiceRequest`], which it dereferences to, and its
/// service.
pub struct HandlerContext<'a, S> {
    /// The service's own state.
    pub service: &'a S,
    request: &'a ServiceRequest<'a>,
}

impl<'a, S> HandlerContext<'a, S> {
    /// The context of a request to `service`.
    pub fn new(service: &'a S, request: &'a ServiceRequest<'a>) -> HandlerContext<'a, S> {
        HandlerContext { service, request }
    }
}

impl<'a, S> Deref for HandlerContext<'a, S> {
    type Target = ServiceRequest<'a>;

    fn deref(&self) -> &ServiceRequest<'a> {
        self.request
    }
}

/// The result of a handler that succeeded.
pub trait HandlerOutput {
    /// Encodes the output in the request's protocol, which is one of the protocols of `O`.
    fn into_response<O: ServiceOperation>(self, request: &ServiceRequest<'_>) -> Response<Body>;
}

impl<T: Serialize> HandlerOutput for T {
    fn into_response<O: ServiceOperation>(self, request: &ServiceRequest<'_>) -> Response<Body> {
        request.call.reply_as::<O, T>(&self, request.request_id)
    }
}

/// The output of a handler that has built its own response, such as an event stream.
pub struct StreamedResponse(pub Response<Body>);

/// Marks a streamed response that holds this many bytes in memory until it is written.
#[derive(Clone, Copy)]
pub(crate) struct ResidentBytes(pub(crate) usize);

impl StreamedResponse {
    /// A successful response of raw bytes. The service bounds the number of such transfers.
    pub fn raw(
        request: &ServiceRequest<'_>,
        content_type: &'static str,
        body: ByteStream,
    ) -> StreamedResponse {
        let mut response = Response::new(Body::Stream(body));
        let headers = response.headers_mut();
        headers.insert(CONTENT_TYPE, HeaderValue::from_static(content_type));
        if let Ok(id) = HeaderValue::from_str(request.request_id) {
            headers.insert("x-amzn-requestid", id);
        }
        StreamedResponse(response)
    }

    /// Gives a response a body of `bytes` bytes, whose pieces are encoded while they are sent.
    pub fn pieces(
        mut response: Response<Body>,
        bytes: usize,
        pieces: impl Iterator<Item = Bytes> + Send + 'static,
    ) -> StreamedResponse {
        *response.body_mut() = Body::Stream(Box::pin(futures::stream::iter(pieces.map(Ok))));
        response.headers_mut().insert(CONTENT_LENGTH, bytes.into());
        response.extensions_mut().insert(ResidentBytes(bytes));
        StreamedResponse(response)
    }
}

impl HandlerOutput for StreamedResponse {
    fn into_response<O: ServiceOperation>(self, _: &ServiceRequest<'_>) -> Response<Body> {
        self.0
    }
}

impl ServiceRequest<'_> {
    /// Encodes a handler's result.
    pub fn respond<O: ServiceOperation, T: HandlerOutput>(
        &self,
        result: Result<T, ApiError>,
    ) -> Response<Body> {
        match result {
            Ok(output) => output.into_response::<O>(self),
            Err(error) => self.call.fail(&error, self.request_id),
        }
    }

    /// The response to an operation that the registry recognises and its service does not.
    pub fn without_handler(&self) -> Response<Body> {
        let error = unexpected_reply(&self.call.operation);
        self.call.fail(&error, self.request_id)
    }
}
