//! Hands a batch to the function or to the failure destination, in AWS's formats.

use std::collections::BTreeMap;
use std::sync::Arc;

use api_kinesis::{SequenceNumber, ShardId};
use api_lambda::batch_response::failed_items;
use api_wire::timestamp::utc;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use node_core::workers::frame::WorkerBudget;
use parking_lot::Mutex;
use raft::command::catalog::ShardRecord;
use raft::command::shard::StoredRecord;
use serde::Deserialize;
use serde_json::json;
use serde_json::value::RawValue;

use super::inheritance::{self, InheritedBatches, TicketDetails};
use super::round::{
    BatchAttempt, BatchFailure, DiscardCondition, RoundBatch, RoundEntry, RoundSettings,
    TumblingWindow,
};
use super::source;
use crate::counters::ItemOutcome;
use crate::destinations::{self, ExecutionRole};
use crate::function::{self, FunctionName};
use crate::invoker::{
    InvocationTicket, InvokeCall, InvokeOutcome, ResultClaim, convert, fingerprint,
};
use crate::mappings::filters::MappingFilters;
use crate::mappings::record::{SourceMapping, StreamSettings};
use crate::mappings::status::MappingReporter;
use crate::meters::ITERATOR_AGE;
use crate::task::LambdaTask;

const SECONDS: &str = "%Y-%m-%dT%H:%M:%SZ";
const MILLIS: &str = "%Y-%m-%dT%H:%M:%S%.3fZ";
/// The usual size of a record's JSON, without its data.
const METADATA_BYTES: usize = 512;

/// The JSON of records, by index.
pub(super) type RecordPayloads = BTreeMap<u64, String>;

/// A running mapping. All its shards share this.
pub(super) struct RunningMapping<'a> {
    pub(super) task: &'a LambdaTask,
    pub(super) mapping: &'a SourceMapping,
    pub(super) settings: &'a StreamSettings,
    pub(super) function: FunctionName,
    pub(super) filters: Arc<MappingFilters>,
    pub(super) budget: WorkerBudget,
    pub(super) status: MappingReporter,
}

impl RunningMapping<'_> {
    pub(super) fn rules(&self) -> RoundSettings {
        let millis = |seconds: u32| u64::from(seconds) * 1_000;
        RoundSettings {
            batch_size: self.mapping.batch_size as usize,
            lanes: self.settings.parallelization_factor as usize,
            batching_ms: millis(self.mapping.batching_window_seconds),
            tumbling_ms: millis(self.settings.tumbling_window_seconds),
            bisects: self.settings.bisects,
            retries_max: self.settings.retries_max,
            age_ms_max: self.settings.record_age_seconds_max.map(millis),
        }
    }

    /// Checks that the function's role may read records, and decrypts them. Returns the JSON of
    /// each, or `None` if it matches no filter.
    pub(super) async fn open(
        &self,
        shard: &ShardRecord,
        records: &mut [StoredRecord],
    ) -> Result<Vec<Option<String>>, String> {
        let (backend, role_arn) = (&self.task.backend, self.role_arn()?);
        let session = source::authorize(backend, &self.mapping.source_arn, self.role(&role_arn))?;
        let mut opener = backend.sealer.opener(None, Some(&session));
        for record in &mut *records {
            if record.is_envelope {
                opener.open(&mut record.data).await.map_err(|error| error.to_string())?;
            }
        }
        let common = json!({
            "eventSource": "aws:kinesis",
            "eventVersion": "1.0",
            "eventName": "aws:kinesis:record",
            "invokeIdentityArn": role_arn,
            "awsRegion": self.mapping.region,
            "eventSourceARN": self.mapping.source_arn,
        });
        let (shard, filters, records) = (shard.clone(), self.filters.clone(), records.to_vec());
        let cost = filters.cost(records.iter().map(|it| it.data.len() + METADATA_BYTES).sum());
        let encoder = Encoder { shard, filters, common: members(&common) };
        let encode = move || Vec::from_iter(records.iter().map(|record| encoder.encode(record)));
        convert(cost, encode).await.ok_or_else(|| "The node is stopping.".to_owned())
    }

    pub(super) fn count(&self, outcome: ItemOutcome, records: usize) {
        self.task.lambda.counters.add(outcome, records);
    }

    fn role_arn(&self) -> Result<String, String> {
        let function = function::resolve(&self.task.backend, &self.function);
        Ok(function.ok_or_else(|| InvokeOutcome::Missing.to_string())?.version.config.role.clone())
    }

    fn role<'a>(&'a self, role_arn: &'a str) -> ExecutionRole<'a> {
        ExecutionRole { function_arn: &self.mapping.function_arn, role_arn }
    }
}

/// Writes a shard's records as a function sees them.
struct Encoder {
    shard: ShardRecord,
    filters: Arc<MappingFilters>,
    /// The members that all records share.
    common: String,
}

impl Encoder {
    /// `None` if the record matches no filter.
    fn encode(&self, record: &StoredRecord) -> Option<String> {
        let number = sequence_number(&self.shard, &entry(record));
        let kinesis = json!({
            "kinesisSchemaVersion": "1.0",
            "partitionKey": record.key(),
            "sequenceNumber": number,
            "data": STANDARD.encode(&record.data),
            "approximateArrivalTimestamp": record.arrived_ms as f64 / 1_000.0,
        });
        let (shard, common) = (ShardId(self.shard.number), &self.common);
        (self.filters.is_empty() || self.filters.matches(&kinesis, "data", &record.data))
            .then(|| format!(r#"{{"kinesis":{kinesis},"eventID":"{shard}:{number}",{common}}}"#))
    }
}

/// What the concurrent attempts of one shard share.
pub(super) struct ShardDelivery<'a> {
    pub(super) consumer: &'a RunningMapping<'a>,
    pub(super) shard: &'a ShardRecord,
    pub(super) payloads: &'a RecordPayloads,
    pub(super) window: Option<&'a TumblingWindow>,
    pub(super) now_ms: u64,
    /// The part of each ticket that describes the round.
    pub(super) details: TicketDetails,
    pub(super) claims: &'a Mutex<Vec<ResultClaim>>,
    pub(super) inherited: &'a [InheritedBatches],
}

impl ShardDelivery<'_> {
    pub(super) async fn attempt(&self, batch: &RoundBatch) -> BatchAttempt {
        let attempt = match batch.condition {
            Some(condition) => self.discard(batch, condition).await,
            None => self.invoke(batch).await,
        };
        let size = batch.entries.len();
        match (&attempt, batch.condition) {
            (Ok(BatchAttempt::Failed { failure, .. }), _) => {
                self.consumer.count(ItemOutcome::RecordSucceeded, failure.succeeded);
                self.consumer.count(ItemOutcome::RecordFailed, size - failure.succeeded);
            }
            (Ok(_), None) => self.consumer.count(ItemOutcome::RecordSucceeded, size),
            (Ok(_), Some(_)) => self.consumer.count(ItemOutcome::RecordDropped, size),
            (Err(_), _) => {}
        }
        attempt.unwrap_or_else(|problem| {
            self.consumer.status.failed(problem);
            BatchAttempt::Deferred
        })
    }

    /// The request id and the outcome of a new invocation, or of an adopted one for the same batch.
    async fn run(&self, batch: &RoundBatch) -> (String, InvokeOutcome) {
        let RunningMapping { task, function, mapping, .. } = self.consumer;
        let owner = inheritance::owner(&mapping.uuid, self.shard);
        let items =
            Vec::from_iter(batch.entries.iter().map(|entry| fingerprint((&owner, entry.index))));
        let window = self.window.map(|window| (window.start_ms, &window.state));
        let details =
            TicketDetails { batch: fingerprint((&owner, &items, window)), ..self.details };
        if let Some(found) = self.inherited.iter().find(|one| one.details.batch == details.batch) {
            return (found.adopted.request_id.clone(), found.outcome.clone());
        }
        if let Some(last) = batch.entries.last() {
            let age_ms = self.now_ms.saturating_sub(last.arrived_ms);
            task.backend
                .meters
                .record(Some(&function.key), |events| events.add(ITERATOR_AGE, age_ms));
        }
        let call = InvokeCall {
            ticket: InvocationTicket::new(owner, &details).ordered(true),
            // A window's final invocation has no records.
            items: if items.is_empty() { vec![details.batch] } else { items },
            ..InvokeCall::new(&task.backend, function.clone(), self.event(batch).into())
        };
        self.claims.lock().push(call.claim.clone());
        let request_id = call.request_id.clone();
        (request_id, task.invoke(call).await)
    }

    async fn invoke(&self, batch: &RoundBatch) -> Result<BatchAttempt, String> {
        let status = &self.consumer.status;
        let (request_id, outcome) = self.run(batch).await;
        let (ran, response) = match &outcome {
            InvokeOutcome::Succeeded(ran) => (ran, self.parse(batch, &ran.payload)),
            InvokeOutcome::Failed(ran) => (ran, Err(outcome.to_string())),
            _ => return Err(outcome.to_string()),
        };
        let (succeeded, state, problem) = match response {
            Ok((None, state)) => {
                status.succeeded();
                return Ok(BatchAttempt::Settled { state });
            }
            Ok((Some(first), state)) => {
                (first, state, "The function reported failed records.".into())
            }
            Err(problem) => (0, None, problem),
        };
        status.failed(problem);
        let failure = BatchFailure {
            succeeded,
            request_id,
            version: ran.version.clone(),
            is_function_error: matches!(outcome, InvokeOutcome::Failed(_)),
        };
        Ok(BatchAttempt::Failed { failure, state })
    }

    /// The first failed record and the window's state in a function's response.
    fn parse(
        &self,
        batch: &RoundBatch,
        response: &[u8],
    ) -> Result<(Option<usize>, Option<String>), String> {
        #[derive(Deserialize)]
        struct WithState {
            state: Box<RawValue>,
        }
        let (mut first_failed, mut state) = (None, None);
        if self.consumer.mapping.reports_item_failures {
            let numbers = Vec::from_iter(
                batch.entries.iter().map(|entry| sequence_number(self.shard, entry)),
            );
            let failed =
                failed_items(response, &Vec::from_iter(numbers.iter().map(String::as_str)));
            first_failed = failed.map_err(|error| error.to_string())?.pop_first();
        }
        if self.window.is_some() && !batch.entries.is_empty() {
            let parsed = serde_json::from_slice::<WithState>(response);
            state = Some(
                parsed.map_err(|_| "The function's response has no state.")?.state.to_string(),
            );
        }
        Ok((first_failed, state))
    }

    fn event(&self, batch: &RoundBatch) -> String {
        let records = batch.entries.iter().filter_map(|entry| self.payloads.get(&entry.index));
        let records = Vec::from_iter(records.map(String::as_str)).join(",");
        let Some(window) = self.window else {
            return format!(r#"{{"Records":[{records}]}}"#);
        };
        let rest = members(&json!({
            "window": {"start": time(window.start_ms, SECONDS), "end": time(window.end_ms, SECONDS)},
            "shardId": ShardId(self.shard.number).to_string(),
            "eventSourceARN": self.consumer.mapping.source_arn,
            "isFinalInvokeForWindow": batch.entries.is_empty(),
            "isWindowTerminatedEarly": window.is_too_large(),
        }));
        format!(r#"{{"Records":[{records}],"state":{},{rest}}}"#, window.state)
    }

    /// Sends the batch's failure record, if the mapping has a destination.
    async fn discard(
        &self,
        batch: &RoundBatch,
        condition: DiscardCondition,
    ) -> Result<BatchAttempt, String> {
        let RunningMapping { task, mapping, settings, function, status, .. } = self.consumer;
        let (shard, size) = (ShardId(self.shard.number).to_string(), batch.entries.len());
        if condition != DiscardCondition::RetryAttemptsExhausted {
            status.failed(format!("{condition:?}: gave up {size} records of {shard}."));
        }
        let (Some(to), Some(first), Some(last)) =
            (&settings.on_failure, batch.entries.first(), batch.entries.last())
        else {
            return Ok(BatchAttempt::Settled { state: None });
        };
        let id = InvokeCall::new(&task.backend, function.clone(), Bytes::new()).request_id;
        let failure = batch.last_failure.as_ref();
        let mut body = json!({
            "requestContext": {
                "requestId": failure.map_or(&id, |failure| &failure.request_id),
                "functionArn": mapping.function_arn,
                "condition": condition,
                "approximateInvokeCount": batch.failures,
            },
            "version": "1.0",
            "timestamp": time(self.now_ms, MILLIS),
            "KinesisBatchInfo": {
                "shardId": shard,
                "startSequenceNumber": sequence_number(self.shard, first),
                "endSequenceNumber": sequence_number(self.shard, last),
                "approximateArrivalOfFirstRecord": time(first.arrived_ms, MILLIS),
                "approximateArrivalOfLastRecord": time(last.arrived_ms, MILLIS),
                "batchSize": size,
                "streamArn": mapping.source_arn,
            },
        });
        if let (Some(failure), DiscardCondition::RetryAttemptsExhausted) = (failure, condition) {
            body["responseContext"] = json!({
                "statusCode": 200,
                "executedVersion": failure.version,
                "functionError": failure.is_function_error.then_some("Unhandled"),
            });
        }
        if to.split(':').nth(2) == Some("s3") {
            body["payload"] = self.event(batch).into();
        }
        let date = time(self.now_ms, "%Y/%m/%d/%Y-%m-%dT%H.%M.%S");
        let record = destinations::DestinationRecord {
            body: &body.to_string(),
            object_key: &format!("aws/lambda/{}/{shard}/{date}-{id}", mapping.uuid),
            ..destinations::DestinationRecord::default()
        };
        let role_arn = self.consumer.role_arn()?;
        let sent =
            destinations::send(&task.lambda, self.consumer.role(&role_arn), to, record).await;
        sent.map_err(|error| format!("Cannot send to the failure destination: {error}"))?;
        Ok(BatchAttempt::Settled { state: None })
    }
}

pub(super) fn entry(record: &StoredRecord) -> RoundEntry {
    RoundEntry { index: record.index, arrived_ms: record.arrived_ms }
}

fn sequence_number(shard: &ShardRecord, entry: &RoundEntry) -> String {
    let number = SequenceNumber {
        shard_created_seconds: shard.created_seconds,
        index: entry.index,
        arrived_seconds: entry.arrived_ms / 1_000,
        shard: shard.number,
    };
    number.to_string()
}

fn time(millis: u64, format: &str) -> String {
    utc(millis).format(format).to_string()
}

/// The JSON of an object without its braces.
fn members(object: &serde_json::Value) -> String {
    let json = object.to_string();
    json[1..json.len() - 1].to_owned()
}
