//! An invocation and its outcome. Both travel between nodes as JSON, with their payloads apart.

use std::fmt;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use api_lambda::{errors, specs};
use api_sqs::trace_header::is_trace;
use api_wire::error::ApiError;
use api_wire::foreign::excerpt;
use bytes::Bytes;
use node_core::service::{Backend, random_id};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use crate::function::FunctionName;

/// The reason of a throttle by a function's reserved concurrency.
pub(super) const RESERVED_EXCEEDED: &str = "ReservedFunctionConcurrentInvocationLimitExceeded";
/// The reason of all other throttles.
pub(super) const LIMIT_EXCEEDED: &str = "ConcurrentInvocationLimitExceeded";

/// A request to run a function once.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Call {
    #[serde(serialize_with = "to_arn", deserialize_with = "from_arn")]
    pub(crate) function: FunctionName,
    #[serde(skip)]
    pub(crate) payload: Bytes,
    pub(crate) request_id: String,
    /// JSON, in ASCII and on one line.
    pub(crate) client_context: Option<String>,
    /// The X-Ray header: see [`Call::trace`].
    pub(crate) trace: String,
    pub(crate) wants_tail: bool,
    /// Whether a caller of `Invoke` waits for the result. Runners keep room for such calls.
    pub(crate) is_awaited: bool,
    pub(crate) ticket: Ticket,
    /// The [fingerprints](super::fingerprint) of its messages or records, if it has retries.
    pub(crate) items: Vec<u64>,
    #[serde(skip)]
    pub(crate) claim: Claim,
    /// The runner and the attempt's id, if an earlier coordinator started it.
    #[serde(skip)]
    pub(crate) adopted: Option<(String, String)>,
}

/// What a later coordinator needs to settle an invocation.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct Ticket {
    /// Names the poller, or the synchronous call with all its retries.
    pub(super) owner: String,
    /// JSON that only the owner understands.
    pub(super) details: String,
    /// Whether its source forbids that a retry overlaps with it.
    pub(super) is_ordered: bool,
}

impl Ticket {
    pub(crate) fn new(owner: String, details: &impl Serialize) -> Ticket {
        let details = serde_json::to_string(details).expect("a ticket has only plain values");
        Ticket { owner, details, is_ordered: false }
    }

    pub(crate) fn ordered(self, is_ordered: bool) -> Ticket {
        Ticket { is_ordered, ..self }
    }
}

/// A runner keeps a call's result for as long as a clone of this exists. So a poller keeps one
/// until it has settled the outcome.
#[derive(Clone, Default)]
pub(crate) struct Claim(pub(super) Arc<[AtomicBool; 2]>);

impl Claim {
    /// Whether a runner may have the call.
    pub(crate) fn is_handed_out(&self) -> &AtomicBool {
        &self.0[0]
    }

    /// Whether the call runs as its runner's only suspect.
    pub(super) fn is_isolated(&self) -> &AtomicBool {
        &self.0[1]
    }
}

impl Call {
    /// A call with a new request id and a new trace.
    pub(crate) fn new(backend: &Backend, function: FunctionName, payload: Bytes) -> Call {
        Call {
            function,
            payload,
            request_id: random_id(&backend.env).to_string(),
            client_context: None,
            trace: Call::trace(backend, None),
            wants_tail: false,
            is_awaited: false,
            ticket: Ticket::default(),
            items: Vec::new(),
            claim: Claim::default(),
            adopted: None,
        }
    }

    /// The sender's X-Ray header if it is valid, or a new one. As on AWS, every invocation has one.
    /// A new trace is not sampled, because no X-Ray service would take its segments.
    pub(crate) fn trace(backend: &Backend, given: Option<&str>) -> String {
        if let Some(given) = given.filter(|given| is_trace(given)) {
            return given.to_owned();
        }
        let (seconds, random) = (backend.env.clock.now().0 / 1000, &backend.env.random);
        let (high, low, parent) = (random.next_u64() >> 32, random.next_u64(), random.next_u64());
        format!("Root=1-{seconds:08x}-{high:08x}{low:016x};Parent={parent:016x};Sampled=0")
    }
}

/// How a call ended. Only `Failed` uses up a retry.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) enum Outcome {
    Succeeded(Ran),
    /// The function threw, exited or timed out.
    Failed(Ran),
    /// With AWS's `Reason`.
    Throttled(String),
    /// The function does not exist.
    Missing,
    /// The function cannot start, for example without a runner.
    NotRun(String),
    /// A node, a URL or a connection failed. The function may have run.
    Lost(String),
    /// A runner died or reported a fault of its own. The event is not known to be the cause.
    RunnerFault(String),
    /// The term ended while a runner had the call. The next coordinator adopts it.
    Moved,
}

/// The result or the error of a function.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Ran {
    /// The event, if the invocation was adopted.
    #[serde(skip)]
    pub(crate) event: Bytes,
    #[serde(skip)]
    pub(crate) payload: Bytes,
    pub(crate) version: String,
    pub(crate) log_tail: String,
    pub(crate) duration_us: u64,
}

impl Outcome {
    /// What the function returned, and whether that is an error. Otherwise the error of `Invoke`.
    pub(crate) fn into_result(self, function: &FunctionName) -> Result<(Ran, bool), ApiError> {
        match self {
            Outcome::Succeeded(ran) => Ok((ran, false)),
            Outcome::Failed(ran) => Ok((ran, true)),
            Outcome::Throttled(reason) => Err(errors::too_many_requests(&reason)),
            Outcome::Missing => Err(function.not_found()),
            Outcome::NotRun(_) => Err(errors::conflict(self.to_string())),
            Outcome::Lost(_) | Outcome::RunnerFault(_) | Outcome::Moved => {
                Err(ApiError::new(&specs::SERVICE, self.to_string()))
            }
        }
    }

    pub(super) fn ran(&mut self) -> Option<&mut Ran> {
        match self {
            Outcome::Succeeded(ran) | Outcome::Failed(ran) => Some(ran),
            _ => None,
        }
    }

    pub(super) fn label(&self) -> &'static str {
        match self {
            Outcome::Succeeded(_) => "succeeded",
            Outcome::Failed(_) => "failed",
            Outcome::Throttled(_) => "throttled",
            Outcome::Missing => "missing",
            Outcome::NotRun(_) => "not_run",
            Outcome::Lost(_) | Outcome::RunnerFault(_) | Outcome::Moved => "lost",
        }
    }
}

impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Outcome::Succeeded(_) => write!(f, "The function succeeded"),
            Outcome::Failed(ran) => {
                let error = excerpt(&String::from_utf8_lossy(&ran.payload));
                write!(f, "The function failed: {error}")
            }
            Outcome::Throttled(reason) => write!(f, "The function is throttled: {reason}"),
            Outcome::Moved => write!(f, "The function's coordinator moved to another node"),
            Outcome::Missing => write!(f, "The function does not exist"),
            Outcome::NotRun(reason) => write!(f, "The function cannot start: {reason}"),
            Outcome::Lost(reason) | Outcome::RunnerFault(reason) => {
                write!(f, "The invocation was lost: {reason}")
            }
        }
    }
}

fn to_arn<S: Serializer>(function: &FunctionName, to: S) -> Result<S::Ok, S::Error> {
    to.serialize_str(&function.arn())
}

fn from_arn<'a, D: Deserializer<'a>>(from: D) -> Result<FunctionName, D::Error> {
    let function = FunctionName::from_arn(&String::deserialize(from)?);
    function.ok_or_else(|| de::Error::custom("not a function's ARN"))
}
