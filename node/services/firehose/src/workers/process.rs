//! Replaces raw records with the results of the stream's processors.
//!
//! A function may be called twice for a record, but only one result is committed.

use std::collections::BTreeMap;

use api_firehose::records::{DeliveryAttempts, DeliveryRecord, RecordFailure, error_line};
use bytes::Bytes;
use raft::command::buffer::BufferStage;
use raft::command::shard::RecordEntry;

use super::job::{FlushJob, RECORD_OVERHEAD};
use super::{Result, failed_with, now_ms};
use crate::processing::ProcessedRecord;
use crate::{inlet, label};

const RECORDS_MAX: usize = 8_192;
/// The results of a batch must fit in one command.
const RESULT_BYTES_MAX: usize = 24 << 20;
/// More than an envelope adds to a record.
const ENVELOPE_BYTES: usize = 1 << 10;

impl FlushJob {
    pub(super) async fn process(&self) -> Result<()> {
        let (engine, settings) = (&self.engine, &self.stream.settings);
        let function = settings.processing.function.as_ref();
        let assume = |role| engine.session(&self.stream, role, "Lambda.AssumeRoleAccessDenied");
        let role = function.map(|own| assume(own.role_arn.as_str())).transpose()?;
        let mut records_max = RECORDS_MAX;
        loop {
            let batch =
                self.batch(u64::MAX, records_max, self.stream.buffering(self.stage).bytes).await?;
            let results = engine.processor.process(
                settings,
                role.as_ref(),
                batch.records.clone(),
                now_ms(&self.group),
            );
            let results = results.await.map_err(|error| failed_with(error.code, &error.message))?;
            let mut causes = BTreeMap::new();
            for result in results.iter().flatten() {
                if let ProcessedRecord::Failed { failure, .. } = result {
                    causes.entry(failure.code).or_insert_with(|| failure.message.clone());
                }
            }
            let results = results.and_then(|all| entries(all, batch.encryption.is_some()));
            let results = match (results, &batch.records[..]) {
                (Some(results), _) => results,
                (None, [record]) => {
                    let failure = RecordFailure::new(
                        "Processing.ResultTooLarge",
                        "The record's parts are too large together.",
                    );
                    let attempts = DeliveryAttempts { made: 1, ended_ms: now_ms(&self.group) };
                    let line = error_line(record, &failure, None, attempts);
                    causes.insert(failure.code, failure.message);
                    vec![error_entry("processing-failed", record.arrival_ms, line)]
                }
                (None, records) => {
                    records_max = records.len().div_ceil(4);
                    continue;
                }
            };
            let results = inlet::seal(&engine.sealer, batch.encryption, results).await?;
            self.finish(batch.portion, results).await?;
            for (code, message) in causes {
                self.log(code, &message).await;
            }
            return Ok(());
        }
    }
}

/// The entries for results, unless they are too large.
fn entries(results: Vec<ProcessedRecord>, are_encrypted: bool) -> Option<Vec<RecordEntry>> {
    let overhead = if are_encrypted { ENVELOPE_BYTES } else { RECORD_OVERHEAD as usize };
    let (mark, mut bytes) = (BufferStage::mark([BufferStage::Delivery]), 0);
    let entry = |result| {
        let entry = match result {
            ProcessedRecord::Ok { record, partition } => label::entry(mark, &partition, record),
            ProcessedRecord::Failed { kind, arrival_ms, line, .. } => {
                error_entry(kind, arrival_ms, line)
            }
        };
        bytes += entry.partition_key.len() + entry.data.len() + overhead;
        (bytes <= RESULT_BYTES_MAX).then_some(entry)
    };
    results.into_iter().map(entry).collect()
}

/// The entry for a line of an error object. `kind` is its `error-output-type`.
pub(super) fn error_entry(kind: &str, arrival_ms: u64, line: Bytes) -> RecordEntry {
    label::entry(
        BufferStage::mark([BufferStage::Errors]),
        kind,
        DeliveryRecord { data: line, arrival_ms, ..DeliveryRecord::default() },
    )
}
