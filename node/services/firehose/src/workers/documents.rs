//! Indexes a buffer's oldest records in OpenSearch.
//!
//! Every attempt gives a record the same index and id, also from another leader. So a repetition
//! replaces a document, and adds none.

use api_firehose::records::DeliveryAttempts;
use api_firehose::records::bulk::{DocumentBuilder, ERROR_TYPE};
use api_firehose::settings::EndpointDestination;

use super::job::{FlushBatch, FlushIntent, FlushJob};
use super::process::error_entry;
use super::{Result, failed_with, interrupted, now_ms};
use crate::inlet;

/// The records of a flush that need not be sent again. An overloaded cluster takes only some of
/// each request, so it might never take all at once.
#[derive(Default)]
pub(super) struct IndexedRecords {
    /// The id of its intent.
    id: u128,
    /// One for each record.
    flags: Vec<bool>,
}

impl FlushJob {
    /// Makes attempt number `made`. After the last one, the rejected records become error lines.
    pub(super) async fn index(
        &self,
        to: &EndpointDestination,
        intent: &FlushIntent,
        batch: FlushBatch,
        made: u32,
        indexed: &mut IndexedRecords,
    ) -> Result<()> {
        let (engine, records) = (&self.engine, &batch.records);
        let documents = DocumentBuilder {
            index: intent.index.as_ref().or(to.index.as_ref()).ok_or_else(interrupted)?.clone(),
            created_ms: self.stream.view.record.created_ms,
        };
        // Positions shift if records were lost since the last attempt.
        if indexed.id != intent.id || indexed.flags.len() != records.len() {
            *indexed = IndexedRecords { id: intent.id, flags: vec![false; records.len()] };
        }
        let open = Vec::from_iter((0..records.len()).filter(|at| !indexed.flags[*at]));
        let sent = Vec::from_iter(open.iter().map(|at| records[*at].clone()));
        let rejections = engine.endpoints.index(to, documents.clone(), sent).await;
        let mut rejected = Vec::new();
        for (at, rejection) in open.into_iter().zip(rejections) {
            indexed.flags[at] = rejection.is_none();
            rejected.extend(rejection.map(|rejection| (&records[at], rejection)));
        }
        let attempts = DeliveryAttempts { made, ended_ms: now_ms(&self.group) };
        let mut error = None;
        if let Some((_, first)) = rejected.iter().min_by_key(|(_, one)| one.is_final()) {
            let cause = failed_with(first.failure.code, &first.failure.message);
            if !first.is_final() && attempts.ended_ms < intent.began_ms + to.retry_seconds * 1_000 {
                return Err(cause);
            }
            error = Some(cause);
        }
        let (mut lines, mut count, mut bytes) = (Vec::new(), records.len(), batch.portion.bytes);
        for (record, rejection) in rejected {
            let line = documents.error_line(record, &rejection, attempts);
            lines.push(error_entry(ERROR_TYPE, record.arrival_ms, line));
            count -= 1;
            bytes = bytes.saturating_sub(record.data.len() as u64);
            tokio::task::consume_budget().await;
        }
        let lines = inlet::seal(&engine.sealer, batch.encryption, lines).await?;
        self.finish(batch.portion, lines).await?;
        if count > 0 {
            engine.totals.count(&self.stream, |totals| totals.delivered += count as u64);
            self.meter().record_delivery(self.stage, count as u64, bytes);
        }
        if let Some(error) = error {
            self.meter().record_failure(self.stage);
            self.report(&error).await;
        }
        Ok(())
    }
}
