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
pub(crate) struct InvokeCall {
    #[serde(serialize_with = "to_arn", deserialize_with = "from_arn")]
    pub(crate) function: FunctionName,
    #[serde(skip)]
    pub(crate) payload: Bytes,
    pub(crate) request_id: String,
    /// JSON, in ASCII and on one line.
    pub(crate) client_context: Option<String>,
    /// The X-Ray header: see [`InvokeCall::trace`].
    pub(crate) trace: String,
    pub(crate) wants_tail: bool,
    /// Whether a caller of `Invoke` waits for the result. Runners keep room for such calls.
    pub(crate) is_awaited: bool,
    pub(crate) ticket: InvocationTicket,
    /// The [fingerprints](super::fingerprint) of its messages or records, if it has retries.
    pub(crate) items: Vec<u64>,
    #[serde(skip)]
    pub(crate) claim: ResultClaim,
    /// The runner and the attempt's id, if an earlier coordinator started it.
    #[serde(skip)]
    pub(crate) adopted: Option<(String, String)>,
}

/// What a later coordinator needs to settle an invocation.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct InvocationTicket {
    /// Names the poller, or the synchronous call with all its retries.
    pub(super) owner: String,
    /// JSON that only the owner understands.
    pub(super) details: String,
    /// Whether its source forbids that a retry overlaps with it.
    pub(super) is_ordered: bool,
}

impl InvocationTicket {
    pub(crate) fn new(owner: String, details: &impl Serialize) -> InvocationTicket {
        let details = serde_json::to_string(details).expect("a ticket has only plain values");
        InvocationTicket { owner, details, is_ordered: false }
    }

    pub(crate) fn ordered(self, is_ordered: bool) -> InvocationTicket {
        InvocationTicket { is_ordered, ..self }
    }
}

/// A runner keeps a call's result for as long as a clone of this exists. So a poller keeps one
/// until it has settled the outcome.
#[derive(Clone, Default)]
pub(crate) struct ResultClaim(pub(super) Arc<[AtomicBool; 2]>);

impl ResultClaim {
    /// Whether a runner may have the call.
    pub(crate) fn is_dispatched(&self) -> &AtomicBool {
        &self.0[0]
    }

    /// Whether the call runs as its runner's only suspect.
    pub(super) fn is_isolated(&self) -> &AtomicBool {
        &self.0[1]
    }
}

impl InvokeCall {
    /// A call with a new request id and a new trace.
    pub(crate) fn new(backend: &Backend, function: FunctionName, payload: Bytes) -> InvokeCall {
        InvokeCall {
            function,
            payload,
            request_id: random_id(&backend.env).to_string(),
            client_context: None,
            trace: InvokeCall::trace(backend, None),
            wants_tail: false,
            is_awaited: false,
            ticket: InvocationTicket::default(),
            items: Vec::new(),
            claim: ResultClaim::default(),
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
pub(crate) enum InvokeOutcome {
    Succeeded(FunctionResult),
    /// The function threw, exited or timed out.
    Failed(FunctionResult),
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
pub(crate) struct FunctionResult {
    /// The event, if the invocation was adopted.
    #[serde(skip)]
    pub(crate) event: Bytes,
    #[serde(skip)]
    pub(crate) payload: Bytes,
    pub(crate) version: String,
    pub(crate) log_tail: String,
    pub(crate) duration_us: u64,
}

impl InvokeOutcome {
    /// What the function returned, and whether that is an error. Otherwise the error of `Invoke`.
    pub(crate) fn into_result(
        self,
        function: &FunctionName,
    ) -> Result<(FunctionResult, bool), ApiError> {
        match self {
            InvokeOutcome::Succeeded(ran) => Ok((ran, false)),
            InvokeOutcome::Failed(ran) => Ok((ran, true)),
            InvokeOutcome::Throttled(reason) => Err(errors::too_many_requests(&reason)),
            InvokeOutcome::Missing => Err(function.not_found()),
            InvokeOutcome::NotRun(_) => Err(errors::conflict(self.to_string())),
            InvokeOutcome::Lost(_) | InvokeOutcome::RunnerFault(_) | InvokeOutcome::Moved => {
                Err(ApiError::new(&specs::SERVICE, self.to_string()))
            }
        }
    }

    pub(super) fn ran(&mut self) -> Option<&mut FunctionResult> {
        match self {
            InvokeOutcome::Succeeded(ran) | InvokeOutcome::Failed(ran) => Some(ran),
            _ => None,
        }
    }

    pub(super) fn label(&self) -> &'static str {
        match self {
            InvokeOutcome::Succeeded(_) => "succeeded",
            InvokeOutcome::Failed(_) => "failed",
            InvokeOutcome::Throttled(_) => "throttled",
            InvokeOutcome::Missing => "missing",
            InvokeOutcome::NotRun(_) => "not_run",
            InvokeOutcome::Lost(_) | InvokeOutcome::RunnerFault(_) | InvokeOutcome::Moved => "lost",
        }
    }
}

impl fmt::Display for InvokeOutcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            InvokeOutcome::Succeeded(_) => write!(f, "The function succeeded"),
            InvokeOutcome::Failed(ran) => {
                let error = excerpt(&String::from_utf8_lossy(&ran.payload));
                write!(f, "The function failed: {error}")
            }
            InvokeOutcome::Throttled(reason) => write!(f, "The function is throttled: {reason}"),
            InvokeOutcome::Moved => write!(f, "The function's coordinator moved to another node"),
            InvokeOutcome::Missing => write!(f, "The function does not exist"),
            InvokeOutcome::NotRun(reason) => write!(f, "The function cannot start: {reason}"),
            InvokeOutcome::Lost(reason) | InvokeOutcome::RunnerFault(reason) => {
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
