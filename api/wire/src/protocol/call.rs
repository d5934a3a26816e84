//! The stages of a request: recognised, then authenticated, then decoded.

use futures::Stream;
use http::{HeaderMap, Response};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::body::Body;
use super::event_stream::StreamEvent;
use super::framing::Framing;
use super::input::RawInput;
use super::service::ServiceOperation;
use crate::arn::Arn;
use crate::error::ApiError;
use crate::parsing::budget;
use crate::sigv4::{Caller, Signature};
use crate::types::parse_uuid;

/// A request whose operation is known but whose caller is not. Its input cannot be read yet.
#[derive(Debug)]
pub struct RecognisedRequest<'a, O> {
    /// The requested operation.
    pub operation: O,
    /// The framing of the response.
    pub framing: Framing,
    /// The request's signature.
    pub signature: Signature<'a>,
    pub(super) invocation: Option<[u8; 16]>,
    pub(super) attempt: Option<u32>,
    pub(super) trace: Option<String>,
    pub(super) input: RawInput,
}

/// A request whose operation and caller are known.
#[derive(Debug)]
pub struct ApiCall<O> {
    /// The requested operation.
    pub operation: O,
    /// The caller.
    pub caller: Caller,
    /// The framing of the response.
    pub framing: Framing,
    /// The id that an SDK gives to all attempts of one call (`amz-sdk-invocation-id`).
    pub invocation: Option<[u8; 16]>,
    /// The attempt number, starting at 1, if the SDK sends it (`amz-sdk-request`).
    pub attempt: Option<u32>,
    /// The X-Ray trace that the request belongs to (`X-Amzn-Trace-Id`).
    pub trace: Option<String>,
    input: RawInput,
}

/// A request that is answered without being dispatched.
#[derive(Debug)]
pub struct RejectedRequest {
    /// The framing of the response.
    pub framing: Framing,
    /// The error to return.
    pub error: ApiError,
}

impl RejectedRequest {
    /// The response.
    pub fn respond(&self, request_id: &str) -> Response<Body> {
        self.framing.fail(&self.error, request_id)
    }
}

impl<O: ServiceOperation> RecognisedRequest<'_, O> {
    /// Reads who the caller claims to be. The node verifies that claim, because it has the secrets.
    ///
    /// # Errors
    /// If the request has credentials that cannot be read.
    pub fn authenticate(self) -> Result<ApiCall<O>, RejectedRequest> {
        let framing = self.framing;
        let caller =
            Caller::of(&self.signature).map_err(|error| RejectedRequest { framing, error })?;
        Ok(ApiCall {
            operation: self.operation,
            caller,
            framing,
            invocation: self.invocation,
            attempt: self.attempt,
            trace: self.trace,
            input: self.input,
        })
    }
}

/// The output of operations that return nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct EmptyOutput {}

/// The input of one operation: read from its wire form, valid by construction.
pub trait OperationInput: Sized {
    /// The unchecked wire form.
    type Wire: DeserializeOwned;

    /// Runs all checks that do not need the resource. Omitted parts of a resource name, such as the
    /// account, default to the caller's.
    fn check(wire: Self::Wire, caller: &Caller) -> Result<Self, ApiError>;

    /// The operation's resource, as policies name it. `None` if the operation covers all resources
    /// of an account.
    fn resource<'a>(&'a self, caller: &'a Caller) -> Option<Arn<'a>>;
}

impl<O: ServiceOperation> ApiCall<O> {
    /// A call whose service reads the input itself.
    pub fn streamed(
        operation: O,
        caller: Caller,
        framing: Framing,
        headers: &HeaderMap,
    ) -> ApiCall<O> {
        let header = |name| headers.get(name)?.to_str().ok();
        ApiCall {
            operation,
            caller,
            framing,
            invocation: header("amz-sdk-invocation-id").and_then(parse_uuid),
            attempt: None,
            trace: header("x-amzn-trace-id").map(str::to_owned),
            input: RawInput::default(),
        }
    }

    /// Reads and checks the input. `I` must be the input of [`ApiCall::operation`].
    ///
    /// # Errors
    /// If the input is invalid, or has more values than a request of its size may have.
    pub fn decode<I: OperationInput>(&self) -> Result<I, ApiError> {
        self.decode_as::<O, I>()
    }

    /// [`ApiCall::decode`] with only the protocols of `P`, the operations of the call's service.
    ///
    /// # Errors
    /// As for [`ApiCall::decode`].
    pub fn decode_as<P: ServiceOperation, I: OperationInput>(&self) -> Result<I, ApiError> {
        budget::within(self.input.body.len(), || {
            match self.input.read::<P, _>(self.framing, self.operation.spec()) {
                Ok(wire) => I::check(wire, &self.caller),
                Err(_) if budget::is_exceeded() => Err(budget::too_many_values()),
                Err(error) => Err(error),
            }
        })
    }

    /// Converts the operation to another type, such as that of a single service.
    pub fn with_operation<P>(self, operation: P) -> ApiCall<P> {
        ApiCall {
            operation,
            caller: self.caller,
            framing: self.framing,
            invocation: self.invocation,
            attempt: self.attempt,
            trace: self.trace,
            input: self.input,
        }
    }

    /// Drops the request's body, once the input is read. It must not be read again.
    pub fn forget_body(&mut self) {
        self.input = RawInput::default();
    }

    /// The response to a success.
    pub fn reply<T: Serialize>(&self, output: &T, request_id: &str) -> Response<Body> {
        self.reply_as::<O, T>(output, request_id)
    }

    /// [`ApiCall::reply`] with only the protocols of `P`, the operations of the call's service.
    pub fn reply_as<P: ServiceOperation, T: Serialize>(
        &self,
        output: &T,
        request_id: &str,
    ) -> Response<Body> {
        self.framing.reply::<P, T>(self.operation.spec(), output, request_id)
    }

    /// A successful response that continues with events. `first` is the initial output. The first
    /// error ends the stream.
    pub fn stream<T: Serialize, E: Serialize + 'static>(
        &self,
        first: &T,
        events: impl Stream<Item = Result<StreamEvent<E>, ApiError>> + Send + 'static,
        request_id: &str,
    ) -> Response<Body> {
        self.framing.stream::<O, T, E>(first, events, request_id)
    }

    /// The response to a failure.
    pub fn fail(&self, error: &ApiError, request_id: &str) -> Response<Body> {
        self.framing.fail(error, request_id)
    }
}
