//! The embedded metric format: an event that is JSON names metrics in `_aws.CloudWatchMetrics`.
//!
//! The points go through `PutMetricData`, so they have its rules and limits. The calls and their
//! idempotency keys depend only on the write, so a retry counts nothing twice.

use std::collections::BTreeMap;

use api_cloudwatch::put_metric_data::{CheckedMetricData, RawMetricData};
use api_wire::arn::Arn;
use api_wire::error::{ApiError, service_unavailable};
use api_wire::parsing;
use api_wire::protocol::OperationInput as _;
use api_wire::sigv4::{Caller, Signature};
use node_core::access::{CallerIdentity, Principal, Requester};
use node_core::meters::MeterNamespace;
use node_core::service::{Backend, CallInput, InternalCall};
use raft::command::catalog::ResourceKey;
use ring::digest::{SHA256, digest};
use serde::Deserialize;
use serde_json::{Value, json};

use super::ServiceLogEvent;

const LOGS: MeterNamespace = MeterNamespace { name: "AWS/Logs", dimension: "LogGroupName" };
const TARGET: &str = "GraniteServiceVersion20100801.PutMetricData";
/// Points are sent once they have this size.
const CALL_BYTES: usize = 64 << 10;
/// A point counts as at least this size, so a call has fewer than 1,000.
const POINT_BYTES_MIN: usize = 128;
/// Bounds the work for one write, because a short event can multiply metrics by dimensions. Points
/// count by their size, and each call counts as `CALL_BYTES`.
const WORK_BYTES_MAX: usize = 16 << 20;
const DIMENSIONS_MAX: usize = 30;
const DIMENSION_BYTES_MAX: usize = 1_024;

/// Stores the metrics of events. As on AWS, an invalid one is counted, and fails no write.
///
/// # Errors
/// If the metrics' store is unavailable.
pub(super) async fn extract(
    backend: &Backend,
    group: &ResourceKey,
    id: &[u8],
    arrived_ms: u64,
    events: &[ServiceLogEvent],
) -> Result<(), ApiError> {
    let pending = BTreeMap::new();
    let mut points = Points { backend, group, id, pending, pending_bytes: 0, work: 0, lost: 0 };
    let mut unparsed = 0;
    for event in events {
        if !event.message.contains("\"CloudWatchMetrics\"") {
            continue;
        }
        tokio::task::consume_budget().await;
        // Runtimes put the time and the request's id before a function's line.
        let text = event.message.trim_start_matches(|c: char| c != '{');
        match parsing::json::<Value>(text) {
            Ok(document) => points.add(&document, event.time_ms, arrived_ms).await?,
            Err(_) => unparsed += 1,
        }
    }
    points.send().await?;
    for (name, count) in [("EMFParsingErrors", unparsed), ("EMFValidationErrors", points.lost)] {
        if count > 0 {
            backend.meters.record(Some(group), |events| events.add(LOGS.count(name), count));
        }
    }
    Ok(())
}

/// The points of one write.
struct Points<'a> {
    backend: &'a Backend,
    group: &'a ResourceKey,
    id: &'a [u8],
    /// Members of `MetricData`, by namespace.
    pending: BTreeMap<String, Vec<Value>>,
    pending_bytes: usize,
    work: usize,
    /// Counts the points that were invalid or rejected, and the documents that were cut short.
    lost: u64,
}

impl Points<'_> {
    async fn add(&mut self, document: &Value, time_ms: u64, now_ms: u64) -> Result<(), ApiError> {
        let given_ms = document["_aws"]["Timestamp"].as_f64();
        let time_s = given_ms.map_or(time_ms, |given| given as u64) / 1_000;
        let without_dimensions = [json!([])];
        for directive in items(&document["_aws"]["CloudWatchMetrics"]) {
            let namespace = directive["Namespace"].as_str().unwrap_or_default();
            let sets = items(&directive["Dimensions"]);
            let sets = if sets.is_empty() { &without_dimensions[..] } else { sets };
            for metric in items(&directive["Metrics"]) {
                for set in sets {
                    if self.work >= WORK_BYTES_MAX {
                        self.lost += 1;
                        return Ok(());
                    }
                    self.push(namespace, datum(document, metric, set, time_s), now_ms);
                    if self.pending_bytes >= CALL_BYTES {
                        self.send().await?;
                    }
                    tokio::task::consume_budget().await;
                }
            }
        }
        Ok(())
    }

    /// Each point is checked alone, because an invalid one would fail its whole call.
    fn push(&mut self, namespace: &str, datum: Value, now_ms: u64) {
        let bytes = POINT_BYTES_MIN.max(namespace.len() + datum.to_string().len());
        self.work += bytes;
        if is_valid(&json!({ "Namespace": namespace, "MetricData": [&datum] }), now_ms) {
            self.pending.entry(namespace.to_owned()).or_default().push(datum);
            self.pending_bytes += bytes;
        } else {
            self.lost += 1;
        }
    }

    async fn send(&mut self) -> Result<(), ApiError> {
        self.pending_bytes = 0;
        for (namespace, data) in std::mem::take(&mut self.pending) {
            let count = data.len() as u64;
            if self.work >= WORK_BYTES_MAX {
                self.lost += count;
                continue;
            }
            self.work += CALL_BYTES;
            let ResourceKey { account, region, name, .. } = self.group;
            let scope = [self.id, name.as_bytes(), &(self.work as u64).to_be_bytes()[..]].concat();
            let key = digest(&SHA256, &scope).as_ref().first_chunk::<16>().copied();
            let resource = Arn::iam(region, account, "root");
            // As on AWS, the writer needs no permission for metrics.
            let root = Principal::Root { account: account.clone(), arn: resource.to_string() };
            let logs = Requester::service("logs.amazonaws.com", &super::arn(self.group, None));
            let requester = logs.with_identity(CallerIdentity::new(root));
            let body = json!({ "Namespace": namespace, "MetricData": data });
            let call = InternalCall {
                requester: &requester,
                resource: Arn::new("cloudwatch", region, account, "*"),
                input: CallInput::Json { target: TARGET, body: &body },
                key,
            };
            match self.backend.call(call).await {
                Ok(_) => {}
                Err(error) if error.is_transient() => return Err(service_unavailable()),
                Err(_) => self.lost += count,
            }
        }
        Ok(())
    }
}

/// A member of `MetricData`. What the document lacks is null, which `PutMetricData` rejects.
fn datum(document: &Value, metric: &Value, dimensions: &Value, time_s: u64) -> Value {
    let dimension = |name: &Value| {
        let value = match &document[name.as_str().unwrap_or_default()] {
            Value::String(text) if text.len() <= DIMENSION_BYTES_MAX => Some(text.clone()),
            scalar @ (Value::Number(_) | Value::Bool(_)) => Some(scalar.to_string()),
            _ => None,
        };
        json!({ "Name": name, "Value": value })
    };
    let dimensions =
        Vec::from_iter(items(dimensions).iter().take(DIMENSIONS_MAX + 1).map(dimension));
    let mut datum = json!({
        "MetricName": metric["Name"],
        "Unit": metric["Unit"],
        "StorageResolution": metric["StorageResolution"],
        "Timestamp": time_s,
        "Dimensions": dimensions,
    });
    match &document[metric["Name"].as_str().unwrap_or_default()] {
        values @ Value::Array(_) => datum["Values"] = values.clone(),
        // OpenTelemetry's exporter writes histograms and summaries.
        histogram if !items(&histogram["Values"]).is_empty() => {
            datum["Values"] = histogram["Values"].clone();
            datum["Counts"] = histogram["Counts"].clone();
        }
        summary @ Value::Object(_) => {
            datum["StatisticValues"] = json!({
                "SampleCount": summary["Count"],
                "Sum": summary["Sum"],
                "Minimum": summary["Min"],
                "Maximum": summary["Max"],
            });
        }
        value => datum["Value"] = value.clone(),
    }
    datum
}

fn is_valid(call: &Value, now_ms: u64) -> bool {
    let caller = Caller::of(&Signature::of(None, None));
    let (Ok(wire), Ok(caller)) = (RawMetricData::deserialize(call), caller) else {
        return false;
    };
    CheckedMetricData::check(wire, &caller)
        .is_ok_and(|input| input.data.iter().all(|point| point.time_s(now_ms / 1_000).is_ok()))
}

fn items(list: &Value) -> &[Value] {
    list.as_array().map(Vec::as_slice).unwrap_or_default()
}
