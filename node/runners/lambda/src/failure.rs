//! Why an invocation has no result, and AWS's form of each reason.

use std::os::unix::process::ExitStatusExt;
use std::process::ExitStatus;
use std::time::Duration;

use api_lambda::runner::{InvocationEnd, PAYLOAD_BYTES_MAX};
use bytes::Bytes;

/// A failure after which the process, if there is one, is not used again.
#[derive(Clone, Debug)]
pub(crate) enum ProcessFailure {
    /// The function is at fault. This has the error's type and message.
    Function(&'static str, String),
    /// The runtime client could not load the handler, and posted this.
    Init(Bytes),
    /// The runner is at fault.
    Runner(String),
}

impl ProcessFailure {
    pub(crate) fn timeout(after: Duration) -> ProcessFailure {
        let message = format!("Task timed out after {:.2} seconds", after.as_secs_f64());
        ProcessFailure::Function("Sandbox.Timedout", message)
    }

    pub(crate) fn exit(status: ExitStatus) -> ProcessFailure {
        let reason = match (status.code(), status.signal().unwrap_or_default()) {
            (Some(0), _) => "without providing a reason".to_owned(),
            (Some(code), _) => format!("with error: exit status {code}"),
            (None, 6) => "with error: signal: aborted".to_owned(),
            (None, 9) => "with error: signal: killed".to_owned(),
            (None, 11) => "with error: signal: segmentation fault".to_owned(),
            (None, signal) => format!("with error: signal: {signal}"),
        };
        ProcessFailure::Function("Runtime.ExitError", format!("Runtime exited {reason}"))
    }

    pub(crate) fn result_too_large() -> ProcessFailure {
        let message = format!(
            "Response payload size exceeded maximum allowed payload size \
             ({PAYLOAD_BYTES_MAX} bytes)."
        );
        ProcessFailure::Function("Function.ResponseSizeTooLarge", message)
    }

    /// The status and the error type in the log's report.
    pub(crate) fn status(&self) -> (&'static str, Option<&'static str>) {
        match self {
            ProcessFailure::Function("Sandbox.Timedout", _) => ("timeout", None),
            ProcessFailure::Function(kind, _) => ("error", Some(*kind)),
            _ => ("error", Some("Runtime.Unknown")),
        }
    }

    pub(crate) fn into_report(self, request_id: &str) -> (InvocationEnd, Bytes) {
        match self {
            ProcessFailure::Function(kind, mut message) => {
                if !kind.starts_with("Function.") {
                    message = format!("RequestId: {request_id} Error: {message}");
                }
                let error = serde_json::json!({ "errorType": kind, "errorMessage": message });
                (InvocationEnd::Failed, error.to_string().into())
            }
            ProcessFailure::Init(error) => (InvocationEnd::Failed, error),
            ProcessFailure::Runner(reason) => (InvocationEnd::Lost, reason.into()),
        }
    }
}

impl<E: Into<anyhow::Error>> From<E> for ProcessFailure {
    fn from(error: E) -> ProcessFailure {
        ProcessFailure::Runner(format!("{:#}", error.into()))
    }
}
