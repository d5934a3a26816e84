//! The protocol between runners and a cluster. It is an extension of Lambda's API.
//!
//! Each call is a POST with a JSON body to any node, signed for the service `lambda`. A runner
//! keeps one [`RunnerPoll`] open for each coordinator, and sends the next as soon as it has the
//! answer. Polls also are its heartbeats.
//!
//! An invocation outlives its coordinator. The next one answers the first poll only with its own
//! term. The runner then shows its tickets, and after that answer repeats its reports.

use std::collections::BTreeMap;
use std::time::Duration;

use bytes::Bytes;
use serde::{Deserialize, Serialize};

use crate::room::{CapacityClaims, InvocationDemand, RunnerCapacity};

/// `PollInvocations` takes a [`RunnerPoll`] and returns [`RunnerWork`].
pub const POLL_PATH: &str = "/2026-12-01/runner/poll";
/// `ReportInvocation` takes a [`InvocationReport`] and returns a [`RunnerWork::term`]. It is safe
/// to retry.
pub const REPORT_PATH: &str = "/2026-12-01/runner/report";
/// `PutFunctionLogs` takes [`ProcessLogs`].
pub const LOGS_PATH: &str = "/2026-12-01/runner/logs";
/// `ReadFunctionCode` takes [`ReadCode`] and returns raw bytes of the zip file.
pub const CODE_PATH: &str = "/2026-12-01/runner/code";

/// The number of coordinators.
pub const COORDINATORS: u32 = 4;
/// The longest time that a coordinator keeps a poll waiting.
pub const POLL_WAIT: Duration = Duration::from_secs(2);
/// A runner's lease ends this long after it sent the last poll that was answered. The coordinator
/// then gives up its invocations. See [`FunctionInvocation::needs_lease`].
pub const LEASE: Duration = Duration::from_secs(12);
/// While an invocation waits for room, its coordinator answers polls that are this old.
pub const REFRESH: Duration = Duration::from_millis(100);
/// The largest event or result.
pub const PAYLOAD_BYTES_MAX: usize = 6 << 20;
/// AWS's limit on the event of an asynchronous invocation.
pub const EVENT_BYTES_MAX: usize = 1 << 20;
/// The most bytes of [`RunnerPoll::tickets`]. Further invocations are not adopted.
pub const TICKETS_BYTES_MAX: usize = 2 << 20;
/// The largest [`InvocationReport::log_tail`].
pub const TAIL_BYTES_MAX: usize = 4096;

/// Asks one coordinator for invocations.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct RunnerPoll {
    /// The runner's id, which is new at each start. Up to 128 bytes.
    pub runner: String,
    /// The coordinator, below [`COORDINATORS`].
    pub coordinator: u32,
    /// Rises with each poll, also with a retry. Answers to earlier polls must be ignored.
    pub sequence: u64,
    /// The runtimes that the runner has, such as `python3.12`. Each also serves its [`family`].
    pub runtimes: Vec<String>,
    /// What to install for each other family.
    pub missing: BTreeMap<String, String>,
    /// The accounts whose functions the runner takes. If this is empty, it takes all.
    #[serde(default)]
    pub accounts: Vec<String>,
    /// Why the runner has no sandbox, if it has none.
    pub unsandboxed: Option<String>,
    /// The runner's processes and memory, without this coordinator's invocations.
    pub room: RunnerCapacity,
    /// This coordinator's invocations, from their arrival until their report is acknowledged or
    /// they are cancelled. The coordinator gives up all others.
    pub running: Vec<String>,
    /// The invocations whose report this term has acknowledged, until they are cancelled.
    #[serde(default)]
    pub reported: Vec<String>,
    /// The [`RunnerWork::term`] of the last answer, or 0.
    #[serde(default)]
    pub term: u64,
    /// The [`FunctionInvocation::ticket`] of each of `running`, until this term has answered such a
    /// poll.
    #[serde(default)]
    pub tickets: BTreeMap<String, String>,
}

impl RunnerPoll {
    /// Whether the runner takes this account's functions.
    pub fn serves(&self, account: &str) -> bool {
        self.accounts.is_empty() || self.accounts.iter().any(|own| own == account)
    }
}

/// The answer to a [`RunnerPoll`].
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct RunnerWork {
    /// A random number that names the coordinator's term. If the poll named another one, this
    /// answer is otherwise empty and does not renew the lease.
    pub term: u64,
    /// Invocations to end and forget, before any new one starts.
    pub cancel: Vec<String>,
    /// Invocations to start.
    pub invocations: Vec<FunctionInvocation>,
    /// What to keep free.
    pub claims: CapacityClaims,
}

/// One attempt to run a function.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct FunctionInvocation {
    /// The attempt's id in this protocol.
    pub id: String,
    /// What the next coordinator needs to adopt the invocation. It is opaque to runners.
    pub ticket: String,
    /// Whether a retry must not overlap with it. At the end of the [`LEASE`], the runner ends such
    /// an invocation and reports it as lost.
    pub needs_lease: bool,
    /// Whether its event may have ended other runners. See [`InvocationEnd::Isolated`].
    pub is_suspect: bool,
    /// The id that the function sees. Retries of an event share it.
    pub request_id: String,
    /// The function's ARN, with the qualifier that the caller used.
    pub invoked_arn: String,
    /// The caller's `ClientContext`, as JSON.
    pub client_context: Option<String>,
    /// The X-Ray header.
    pub trace: String,
    /// Whether the caller wants [`InvocationReport::log_tail`].
    pub wants_tail: bool,
    /// What it takes of the runner's [`RunnerCapacity`].
    pub demand: InvocationDemand,
    /// The event.
    #[serde(with = "base64_bytes")]
    pub payload: Bytes,
    /// How to start a process.
    pub environment: ProcessEnvironment,
}

/// The settings of a function's processes.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ProcessEnvironment {
    /// A process can be reused for the same id, while its credentials outlast the timeout.
    pub id: String,
    /// The function's account.
    pub account: String,
    /// The function's region.
    pub region: String,
    /// The function's name.
    pub name: String,
    /// `$LATEST` or a number.
    pub version: String,
    /// The runtime, such as `python3.13`.
    pub runtime: String,
    /// The handler.
    pub handler: String,
    /// The timeout of an invocation.
    pub timeout_seconds: u32,
    /// The configured memory.
    pub memory_mb: u32,
    /// The function's own environment variables.
    pub variables: BTreeMap<String, String>,
    /// The name of the log group.
    pub log_group: String,
    /// `None` if the `LogFormat` is `Text`.
    pub json_logs: Option<LogLevels>,
    /// The zip file.
    pub code: CodeArchive,
    /// The zip files of its layers. A later one replaces the files of an earlier one.
    pub layers: Vec<CodeArchive>,
    /// The ARN of the function's role.
    pub role: String,
    /// A session of the function's role.
    pub credentials: FunctionCredentials,
}

/// The lowest levels that JSON logs include, such as `INFO`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct LogLevels {
    /// For the function's own lines. Its runtime client and the runner apply it.
    pub application: String,
    /// For the runner's lines about invocations.
    pub system: String,
}

/// A zip file.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct CodeArchive {
    /// Its name in [`ReadCode`].
    pub id: String,
    /// Its SHA-256, in Base64.
    pub sha256: String,
    /// Its size.
    pub bytes: u64,
}

/// Temporary credentials.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct FunctionCredentials {
    /// The access key id.
    pub access_key_id: String,
    /// The secret access key.
    pub secret: String,
    /// The session token.
    pub token: String,
    /// They are valid for at least this long after the invocation arrived.
    pub valid_seconds: u64,
}

impl std::fmt::Debug for FunctionCredentials {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.access_key_id)
    }
}

/// The end of an invocation.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct InvocationReport {
    /// The coordinator that handed it out.
    pub coordinator: u32,
    /// See [`FunctionInvocation::id`].
    pub id: String,
    /// How it ended.
    pub ending: InvocationEnd,
    /// See [`InvocationEnd`].
    #[serde(with = "base64_bytes")]
    pub payload: Bytes,
    /// The event of an adopted invocation, if it has at most [`EVENT_BYTES_MAX`].
    #[serde(default, with = "base64_bytes")]
    pub event: Bytes,
    /// The time that the function ran.
    pub duration_us: u64,
    /// The end of its output, if the caller wants it.
    pub log_tail: String,
}

/// How an invocation ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum InvocationEnd {
    /// The payload is the function's result.
    Succeeded,
    /// The function threw, exited, timed out or could not be loaded. The payload is JSON with
    /// `errorType` and `errorMessage`.
    Failed,
    /// The runner is full or stopping. The coordinator hands the invocation out again.
    Busy,
    /// The runner failed, for example to download the code. The payload is the reason, as text.
    #[default]
    Lost,
    /// A suspect is about to start, and the runner runs no other until its final report.
    Isolated,
}

/// Output of one process: up to 1 MiB and 10,000 lines.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ProcessLogs {
    /// The function's account.
    pub account: String,
    /// The function's region.
    pub region: String,
    /// The function's name.
    pub name: String,
    /// See [`ProcessEnvironment::role`]. It needs the permission to write logs.
    pub role: String,
    /// See [`ProcessEnvironment::log_group`].
    pub group: String,
    /// The name of the log stream.
    pub stream: String,
    /// The number of earlier batches of the stream. A retry repeats it, and is stored once.
    #[serde(default)]
    pub sequence: u64,
    /// Each line with its time, in milliseconds since the Unix epoch.
    pub lines: Vec<(u64, String)>,
}

/// Asks for the next part of a zip file, of a few MiB at most.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ReadCode {
    /// See [`CodeArchive::id`].
    pub id: String,
    /// The number of bytes that earlier calls returned.
    pub offset: u64,
}

/// The leading letters of a runtime: `python`, `nodejs` or `provided`.
pub fn family(runtime: &str) -> &str {
    let mut parts = runtime.split(|c: char| !c.is_ascii_alphabetic());
    parts.next().unwrap_or_default()
}

/// Serializes bytes as a Base64 string.
mod base64_bytes {
    use base64::Engine;
    use base64::engine::general_purpose::STANDARD;
    use bytes::Bytes;
    use serde::{Deserialize, Deserializer, Serializer, de};

    /// Encodes.
    pub(super) fn serialize<S: Serializer>(bytes: &Bytes, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_str(&STANDARD.encode(bytes))
    }

    /// Decodes.
    pub(super) fn deserialize<'a, D: Deserializer<'a>>(from: D) -> Result<Bytes, D::Error> {
        let bytes = STANDARD.decode(String::deserialize(from)?);
        bytes.map(Bytes::from).map_err(de::Error::custom)
    }
}
