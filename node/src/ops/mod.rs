//! What operations do, once `api` has said what they are: one folder for each service, one file for
//! each operation.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use api::endpoint::Endpoint;
use api::error::{self, ApiError};
use api::protocol::{Input, Operation as _};
use api::services::Call;
use bytes::Bytes;
use http::request::Parts;
use raft::env::Env;

use crate::access::{Question, is_allowed};
use crate::admission::bodies::Share;

mod address;
mod backend;
mod bounds;
mod client;
mod cloudwatch;
#[cfg(feature = "counter")]
mod counter;
mod create;
mod dispatch;
mod dynamodb;
mod kinesis;
mod sns;
pub mod sqs;
mod sts;

pub use address::Addresses;
pub use backend::Backend;
pub(crate) use dispatch::{dispatch, may_wait};
pub(crate) use sns::certificate;

/// A receive that came in more bytes than this keeps its room while it waits.
const POLL_BYTES: usize = 4 << 10;

/// A request's surroundings.
pub struct Context<'a> {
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
    pub body: Share<'a>,
}

impl Context<'_> {
    /// Where the caller reaches the service: what addresses in the answer begin with. Few
    /// operations ask, so it is read only then. One that changes something asks before it does.
    fn endpoint(&self) -> Result<Endpoint, ApiError> {
        self.backend.addresses.endpoint(self.head)
    }

    /// Reads the call's input, and lets go of what it was read from.
    ///
    /// # Errors
    /// If the input is wrong, or the caller may not do this.
    fn input<I: Input>(&mut self) -> Result<I, ApiError> {
        let input = self.call.decode();
        let input = input.and_then(|input| self.allowed(input));
        self.call.forget_body();
        // Other inputs hold as much as the body did, until the answer, which comes soon. One that
        // waits with so little is bounded by the number of polls.
        if may_wait(self.call.operation) && self.body.bytes() <= POLL_BYTES {
            self.body.release();
        }
        input
    }

    fn allowed<I: Input>(&self, input: I) -> Result<I, ApiError> {
        let caller = &self.call.caller;
        let resource = input.resource(caller);
        let question = Question {
            principal: caller.account.as_str(),
            action: self.call.operation.spec().name,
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
/// even if a client should send one invocation id for ever. SDKs send random UUIDs, whose 128 bits
/// are the key; the operation and the body are mixed in.
pub fn invocation(id: [u8; 16], operation: &str, body: &[u8]) -> Bytes {
    let content = crc32c::crc32c_append(crc32c::crc32c(operation.as_bytes()), body);
    let key = u128::from_le_bytes(id) ^ (u128::from(content) << 64 | body.len() as u128);
    Bytes::copy_from_slice(&key.to_le_bytes())
}

/// A key for a call that has none.
pub(crate) fn fresh_invocation(env: &Env) -> Bytes {
    let mut key = [0; 16];
    key[..8].copy_from_slice(&env.random.next_u64().to_le_bytes());
    key[8..].copy_from_slice(&env.random.next_u64().to_le_bytes());
    Bytes::copy_from_slice(&key)
}
