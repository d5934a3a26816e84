//! Flink's REST API for one job. The application's code could forge any answer, so none becomes a
//! path, and all have a bounded size.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use anyhow::{Context, bail};
use http::{Method, Request, StatusCode};
use node_core::http_client::{HttpClient, ResponseLimits};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Value, json};

use crate::jvm::cause;

const LIMITS: ResponseLimits =
    ResponseLimits { timeout: Duration::from_secs(15), bytes_max: 8 << 20 };
const STREAMS_MAX: usize = 16;
const STREAM_BYTES_MAX: usize = 256;

pub(super) struct FlinkRestClient {
    pub(super) http: HttpClient,
    /// The URL of the job.
    pub(super) url: String,
}

/// The description of a job.
pub(super) struct FlinkJob(Value);

/// A failure that restarted or ended the job.
pub(super) struct JobFailure {
    /// By Flink's clock.
    pub(super) time_ms: u64,
    /// The root cause.
    pub(super) cause: String,
}

/// Flink's view of a snapshot. Only the storage proves that it is complete.
pub(super) enum Savepoint {
    Unknown,
    InProgress,
    Done,
    Failed(String),
}

impl FlinkRestClient {
    pub(super) async fn job(&self) -> anyhow::Result<FlinkJob> {
        Ok(FlinkJob(self.get("").await?))
    }

    /// The latest failures, the newest first.
    pub(super) async fn failures(&self, most: u32) -> anyhow::Result<Vec<JobFailure>> {
        let answer = self.get(&format!("/exceptions?maxExceptions={most}")).await?;
        let entries = items(&answer["exceptionHistory"]["entries"]);
        let failure = |entry: &Value| JobFailure {
            time_ms: number(&entry["timestamp"]),
            cause: cause(text(&entry["stacktrace"])),
        };
        Ok(entries.map(failure).collect())
    }

    /// Whether this Flink has completed a checkpoint that began at `since_ms` or later, by its own
    /// clock. If not, this starts one.
    pub(super) async fn ensure_checkpoint(
        &self,
        job: &FlinkJob,
        since_ms: u64,
    ) -> anyhow::Result<bool> {
        let answer = self.get("/checkpoints").await?;
        let latest = &answer["latest"];
        // Flink may list what it restored as completed.
        let is_own = answer["counts"]["completed"] != 0
            && latest["completed"]["is_savepoint"] == false
            && number(&latest["completed"]["trigger_timestamp"]) >= since_ms;
        if !is_own && job.is_running() && answer["counts"]["in_progress"] == 0 {
            self.post("/checkpoints", json!({})).await?;
        }
        Ok(is_own)
    }

    /// Starts a snapshot. Flink ignores a repeated `id`.
    pub(super) async fn take(&self, id: &str, directory: &str) -> anyhow::Result<()> {
        self.post("/savepoints", json!({"triggerId": id, "target-directory": directory})).await
    }

    /// Starts a snapshot that ends the job. Open windows stay in the state.
    pub(super) async fn stop(&self, id: &str, directory: &str) -> anyhow::Result<()> {
        self.post("/stop", json!({"triggerId": id, "targetDirectory": directory})).await
    }

    pub(super) async fn savepoint(&self, id: &str) -> anyhow::Result<Savepoint> {
        Ok(match self.call(Method::GET, &format!("/savepoints/{id}"), String::new()).await? {
            None => Savepoint::Unknown,
            Some(answer) if answer["status"]["id"] == "IN_PROGRESS" => Savepoint::InProgress,
            Some(answer) => {
                let trace = answer["operation"]["failure-cause"]["stack-trace"].as_str();
                trace.map(cause).map_or(Savepoint::Done, Savepoint::Failed)
            }
        })
    }

    /// Current values by their name in CloudWatch.
    pub(super) async fn metrics(&self, job: &FlinkJob) -> anyhow::Result<BTreeMap<String, f64>> {
        let names = [
            "uptime",
            "numRestarts",
            "lastCheckpointDuration",
            "lastCheckpointSize",
            "numberOfCompletedCheckpoints",
            "numberOfFailedCheckpoints",
        ];
        let mut metrics = BTreeMap::new();
        for metric in items(&self.get(&format!("/metrics?get={}", names.join(","))).await?) {
            if let (name, Ok(value)) = (text(&metric["id"]), text(&metric["value"]).parse())
                && names.contains(&name)
            {
                metrics.insert(name.to_owned(), value);
            }
        }
        for vertex in items(&job.0["vertices"]) {
            let path = format!("/vertices/{}/subtasks/metrics", text(&vertex["id"]));
            let all = self.get(&path).await?;
            let ids = items(&all).map(|it| text(&it["id"])).filter(|id| total_of(id).is_some());
            let ids =
                Vec::from_iter(ids.map(|id| utf8_percent_encode(id, NON_ALPHANUMERIC).to_string()));
            // Flink accepts URLs of up to 4 KiB.
            for ids in ids.chunks(10) {
                for metric in items(&self.get(&format!("{path}?get={}", ids.join(","))).await?) {
                    let Some((name, aggregate)) = total_of(text(&metric["id"])) else {
                        continue;
                    };
                    let value = metric[aggregate].as_f64().unwrap_or_default();
                    let total: &mut f64 = metrics.entry(name.to_owned()).or_default();
                    *total = if aggregate == "max" { total.max(value) } else { *total + value };
                }
            }
        }
        // JSON has no infinity, and Flink says -1 for an unknown value.
        metrics.retain(|_, value| (0.0..1e18).contains(value));
        Ok(metrics)
    }

    async fn get(&self, path: &str) -> anyhow::Result<Value> {
        self.call(Method::GET, path, String::new()).await?.context("Flink does not know the job")
    }

    async fn post(&self, path: &str, body: Value) -> anyhow::Result<()> {
        let answer = self.call(Method::POST, path, body.to_string()).await?;
        answer.map(drop).context("Flink does not know the job")
    }

    async fn call(
        &self,
        method: Method,
        path: &str,
        body: String,
    ) -> anyhow::Result<Option<Value>> {
        let request = Request::builder().method(method).uri(format!("{}{path}", self.url));
        let request = request.header("content-type", "application/json").body(body.into())?;
        let answer = self.http.exchange(request, LIMITS).await;
        let answer = answer.map_err(anyhow::Error::msg).context("cannot reach Flink")?;
        let body: Value = serde_json::from_slice(&answer.body).context("Flink sent no JSON")?;
        match answer.status {
            StatusCode::NOT_FOUND => Ok(None),
            status if status.is_success() => Ok(Some(body)),
            status => bail!(
                "Flink answered {status}: {}",
                cause(items(&body["errors"]).next_back().map_or("", text))
            ),
        }
    }
}

impl FlinkJob {
    pub(super) fn state(&self) -> &str {
        text(&self.0["state"])
    }

    /// Flink calls a job running as soon as it schedules the tasks.
    pub(super) fn is_running(&self) -> bool {
        let is_up = |vertex: &Value| {
            let count = |state: &str| vertex["tasks"][state].as_u64().unwrap_or_default();
            vertex["parallelism"] == count("RUNNING").saturating_add(count("FINISHED"))
        };
        self.state() == "RUNNING" && items(&self.0["vertices"]).all(is_up)
    }

    /// When its youngest task started, by Flink's clock, if all have run for at least `period`.
    pub(super) fn steady_since_ms(&self, period: Duration) -> Option<u64> {
        let starts = items(&self.0["vertices"]).map(|vertex| number(&vertex["start-time"]));
        let since_ms = starts.max()?;
        let age = Duration::from_millis(number(&self.0["now"]).saturating_sub(since_ms));
        (self.is_running() && age >= period).then_some(since_ms)
    }

    /// The streams that our connector names in the plan, in brackets after `label`.
    pub(super) fn streams(&self, label: &str) -> Vec<String> {
        let plan = format!("{}{}", self.0["plan"], self.0["vertices"]);
        let names =
            plan.split(label).skip(1).filter_map(|rest| rest.strip_prefix('(')?.split(')').next());
        let names = BTreeSet::from_iter(names.filter(|name| name.len() <= STREAM_BYTES_MAX));
        names.into_iter().take(STREAMS_MAX).map(str::to_owned).collect()
    }
}

/// The application's metric that an operator's metric counts towards, and how.
fn total_of(id: &str) -> Option<(&'static str, &'static str)> {
    let (operator, name) = id.rsplit_once('.')?;
    let is_sink = operator.starts_with("millrace-sink")
        || operator.starts_with("Sink_")
        || operator.ends_with("_Writer");
    match name {
        "millisBehindLatest" => Some(("millisBehindLatest", "max")),
        "numLateRecordsDropped" => Some(("numLateRecordsDropped", "sum")),
        "numRecordsInErrors" => Some(("numRecordsInErrors", "sum")),
        "numRecordsOut" if operator.starts_with("Source_") => Some(("numRecordsIn", "sum")),
        "numRecordsIn" if is_sink => Some(("numRecordsOut", "sum")),
        _ => None,
    }
}

fn items(value: &Value) -> std::slice::Iter<'_, Value> {
    value.as_array().map(|items| items.iter()).unwrap_or_default()
}

fn number(value: &Value) -> u64 {
    value.as_u64().unwrap_or_default()
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
