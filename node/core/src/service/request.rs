//! A request on its way through a service: its input, its caller and its idempotency key.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use api_wire::endpoint::Endpoint;
use api_wire::error::{self, ApiError};
use api_wire::protocol::{self, Input, OperationSpec};
use api_wire::types::MessageId;
use bytes::Bytes;
use http::request::Parts;
use raft::env::Env;

use super::{Backend, ManagementCall, Service};
use crate::access::{AccessRequest, is_allowed};
use crate::admission::bodies::Share;

/// A receive that came in more bytes than this keeps its room while it waits.
const POLL_BYTES: usize = 4 << 10;

/// An operation of any service.
#[derive(Clone, Copy, Debug)]
pub struct Operation(pub &'static OperationSpec);

impl protocol::Operation for Operation {
    #[inline]
    fn spec(self) -> &'static OperationSpec {
        self.0
    }
}

/// A request whose operation and caller are known.
pub type Call = protocol::Call<Operation>;

/// A request that a service works on, and its way to the cluster.
pub struct Request<'a> {
    /// The way to the cluster.
    pub backend: &'a Backend,
    /// What is asked for, and by whom.
    pub call: Call,
    /// The request's head.
    pub head: &'a Parts,
    /// The request's id.
    pub request_id: &'a str,
    /// The idempotency key.
    pub invocation: Bytes,
    /// How long it has waited for something to happen.
    pub waited: Waited,
    /// What the request's body takes of the room for bodies.
    pub(crate) body: Share<'a>,
    /// The service that it is for.
    pub(crate) addressee: &'a dyn Service,
    /// Set if the journal records this request.
    pub(crate) management: Option<Box<ManagementCall>>,
}

impl Request<'_> {
    /// Where the caller reaches the service: what addresses in the answer begin with. Few
    /// operations ask, so it is read only then. One that changes something asks before it does.
    pub fn endpoint(&self) -> Result<Endpoint, ApiError> {
        self.backend.addresses.endpoint(self.head)
    }

    /// Reads the call's input, and drops its body. Only the protocols of the operations `O` are
    /// compiled.
    ///
    /// # Errors
    /// If the input is wrong, or the caller may not do this.
    pub fn input<O: protocol::Operation, I: Input>(&mut self) -> Result<I, ApiError> {
        let input = self.call.decode_as::<O, I>();
        let input = input.and_then(|input| self.allowed(input));
        self.call.forget_body();
        // Other inputs hold as much as the body did, until the answer, which comes soon. One that
        // waits with so little is bounded by the number of polls.
        if self.addressee.may_wait(self.call.operation.0.name) && self.body.bytes() <= POLL_BYTES {
            self.body.release();
        }
        input
    }

    fn allowed<I: Input>(&mut self, input: I) -> Result<I, ApiError> {
        let caller = &self.call.caller;
        let resource = input.resource(caller);
        if let (Some(call), Some(resource)) = (&mut self.management, &resource) {
            call.resource = resource.to_string();
        }
        let question = AccessRequest {
            principal: caller.account.as_str(),
            action: self.call.operation.0.name,
            resource,
            source: None,
        };
        if !is_allowed(&question) {
            let resource = question.resource.map(|arn| arn.to_string());
            return Err(error::access_denied(&resource.unwrap_or_default()));
        }
        Ok(input)
    }
}

/// The part of a request's time in which there was nothing to do, in nanoseconds.
#[derive(Default)]
pub struct Waited(AtomicU64);

impl Waited {
    /// Adds to it.
    pub fn add(&self, time: Duration) {
        let nanos = u64::try_from(time.as_nanos()).unwrap_or(u64::MAX);
        self.0.fetch_add(nanos, Ordering::Relaxed);
    }

    /// All of it.
    pub fn total(&self) -> Duration {
        Duration::from_nanos(self.0.load(Ordering::Relaxed))
    }
}

/// The idempotency key of an SDK's call: the same for its repetitions, another for any other call,
/// even if a client should send one invocation id forever. SDKs send random UUIDs, whose 128 bits
/// are the key; the operation and the body are mixed in.
pub(crate) fn invocation(id: [u8; 16], operation: &str, body: &[u8]) -> Bytes {
    let content = crc32c::crc32c_append(crc32c::crc32c(operation.as_bytes()), body);
    let key = u128::from_le_bytes(id) ^ (u128::from(content) << 64 | body.len() as u128);
    Bytes::copy_from_slice(&key.to_le_bytes())
}

/// A key for a call that has none.
pub fn fresh_invocation(env: &Env) -> Bytes {
    let mut key = [0; 16];
    key[..8].copy_from_slice(&env.random.next_u64().to_le_bytes());
    key[8..].copy_from_slice(&env.random.next_u64().to_le_bytes());
    Bytes::copy_from_slice(&key)
}

/// A random UUID (RFC 9562, version 4), such as a request's id.
pub fn random_id(env: &Env) -> MessageId {
    let random = u128::from(env.random.next_u64()) << 64 | u128::from(env.random.next_u64());
    let id = uuid::Builder::from_random_bytes(random.to_be_bytes());
    MessageId(id.into_uuid().into_bytes())
}
