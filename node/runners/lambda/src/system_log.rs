//! The runner's own lines in a function's log, in AWS's two formats, and the levels of JSON logs.

use std::time::Duration;

use api_lambda::runner::ProcessEnvironment;
use serde::Deserialize;
use serde_json::{Value, json};

use crate::failure::ProcessFailure;

/// In rising order.
const LEVELS: [&str; 6] = ["TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL"];

/// Makes the lines about one invocation.
pub(crate) struct SystemLog<'a> {
    pub(crate) function: &'a ProcessEnvironment,
    pub(crate) request_id: &'a str,
    pub(crate) now_ms: u64,
}

/// What an invocation took.
pub(crate) struct InvocationUsage {
    /// The start of the process, if this invocation was its first.
    pub(crate) init: Option<Duration>,
    pub(crate) duration: Duration,
    pub(crate) peak_bytes: u64,
}

impl SystemLog<'_> {
    pub(crate) fn start(&self) -> Vec<String> {
        let (id, version) = (self.request_id, &self.function.version);
        if self.function.json_logs.is_none() {
            return vec![format!("START RequestId: {id} Version: {version}")];
        }
        Vec::from_iter(self.event("INFO", "start", json!({"requestId": id, "version": version})))
    }

    pub(crate) fn end(
        &self,
        usage: &InvocationUsage,
        failure: Option<&ProcessFailure>,
    ) -> Vec<String> {
        let (id, memory_mb) = (self.request_id, self.function.memory_mb);
        let millis = |time: Duration| time.as_micros() as f64 / 1e3;
        let (duration_ms, init_ms) = (millis(usage.duration), usage.init.map(millis));
        let (billed_ms, used_mb) = (duration_ms.ceil() as u64, usage.peak_bytes.div_ceil(1 << 20));
        let (status, error_type) = failure.map_or(("success", None), ProcessFailure::status);
        if self.function.json_logs.is_none() {
            let report = [
                Some(format!(
                    "REPORT RequestId: {id}\tDuration: {duration_ms:.2} ms\t\
                     Billed Duration: {billed_ms} ms\tMemory Size: {memory_mb} MB\t\
                     Max Memory Used: {used_mb} MB\t"
                )),
                init_ms.map(|ms| format!("Init Duration: {ms:.2} ms\t")),
                failure.map(|_| format!("Status: {status}")),
                error_type.map(|kind| format!("\tError Type: {kind}")),
            ];
            return vec![format!("END RequestId: {id}"), report.into_iter().flatten().collect()];
        }
        let mut done =
            json!({"requestId": id, "status": status, "metrics": {"durationMs": duration_ms}});
        if let Some(kind) = error_type {
            done["errorType"] = kind.into();
        }
        let mut report = done.clone();
        report["metrics"]["billedDurationMs"] = billed_ms.into();
        report["metrics"]["memorySizeMB"] = memory_mb.into();
        report["metrics"]["maxMemoryUsedMB"] = used_mb.into();
        if let Some(ms) = init_ms {
            report["metrics"]["initDurationMs"] = ms.into();
        }
        let levels = if failure.is_some() { ("WARN", "WARN") } else { ("DEBUG", "INFO") };
        let done = self.event(levels.0, "runtimeDone", done);
        done.into_iter().chain(self.event(levels.1, "report", report)).collect()
    }

    /// A line of JSON, unless the function's `SystemLogLevel` is above `level`.
    fn event(&self, level: &str, kind: &str, record: Value) -> Option<String> {
        let time = api_wire::timestamp::utc(self.now_ms).format("%FT%T%.3fZ");
        (rank(level) >= rank(&self.function.json_logs.as_ref()?.system))
            .then(|| format!(r#"{{"time":"{time}","type":"platform.{kind}","record":{record}}}"#))
    }
}

/// Whether a line is a JSON object whose `level` is known, and is below `lowest`.
pub(crate) fn is_below(line: &str, lowest: &str) -> bool {
    #[derive(Deserialize)]
    struct Leveled {
        level: String,
    }
    let parsed = line.starts_with('{').then(|| serde_json::from_str::<Leveled>(line).ok());
    let own = parsed.flatten().and_then(|it| rank(&it.level));
    own.is_some() && own < rank(lowest)
}

/// Python's libraries write `WARNING`, and others use lower case.
fn rank(level: &str) -> Option<usize> {
    let level = level.to_ascii_uppercase();
    LEVELS.iter().position(|known| level.starts_with(*known))
}
