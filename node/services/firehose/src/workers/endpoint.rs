//! Sends a buffer's oldest records to an HTTP endpoint, or hands them to [`super::documents`].
//!
//! Every attempt has the same records under the same request id, also from another leader. So the
//! endpoint can recognise a repetition.

use api_firehose::records::{DeliveryAttempts, http_error_line};
use api_wire::types::MessageId;
use bytes::Bytes;
use raft::command::buffer::BufferEntries;

use super::documents::IndexedRecords;
use super::job::FlushJob;
use super::process::error_entry;
use super::{Result, failed_with, interrupted, now_ms};
use crate::http_endpoint::{DOCUMENTS_MAX, RECORDS_MAX};
use crate::inlet;

/// A larger buffer takes several requests, because a request is held in memory.
const REQUEST_BYTES_MAX: u64 = 8 << 20;

impl FlushJob {
    /// Makes attempt number `made`. After the last one, the records become error lines.
    pub(super) async fn post(&mut self, made: u32, indexed: &mut IndexedRecords) -> Result<()> {
        let settings = self.stream.settings.clone();
        let endpoint = settings.endpoint.as_ref().ok_or_else(interrupted)?;
        let (batch, intent) = match self.intent()? {
            Some(intent) => (self.batch(intent.end, usize::MAX, u64::MAX).await?, intent),
            None => {
                let bytes_max = self.stream.buffering(self.stage).bytes.min(REQUEST_BYTES_MAX);
                let count = if endpoint.index.is_some() { DOCUMENTS_MAX } else { RECORDS_MAX };
                let batch = self.batch(u64::MAX, count, bytes_max).await?;
                let intent = self.begin(batch.portion.end, None).await?;
                (batch, intent)
            }
        };
        if batch.records.is_empty() {
            // All records of the request were lost.
            return self.finish(batch.portion, BufferEntries::default()).await;
        }
        if endpoint.index.is_some() {
            return self.index(endpoint, &intent, batch, made, indexed).await;
        }
        let engine = &self.engine;
        let data: Vec<Bytes> = batch.records.iter().map(|record| record.data.clone()).collect();
        let (id, count) = (MessageId(intent.id.to_be_bytes()).to_string(), batch.portion.records);
        let sent = engine.endpoints.send(endpoint, &settings.arn, &id, now_ms(&self.group), &data);
        let Err(rejection) = sent.await else {
            self.finish(batch.portion, BufferEntries::default()).await?;
            engine.totals.count(&self.stream, |totals| totals.delivered += count);
            self.meter().record_delivery(self.stage, count, batch.portion.bytes);
            return Ok(());
        };
        let (failure, ended_ms) = (&rejection.failure, now_ms(&self.group));
        let error = failed_with(failure.code, &failure.message);
        if !rejection.is_final && ended_ms < intent.began_ms + endpoint.retry_seconds * 1_000 {
            return Err(error);
        }
        self.meter().record_failure(self.stage);
        self.report(&error).await;
        let mut lines = Vec::new();
        if rejection.is_final {
            // As on AWS, these records get no error object.
            engine.totals.count(&self.stream, |totals| totals.failed += count);
        } else {
            for record in &batch.records {
                let line = http_error_line(record, failure, DeliveryAttempts { made, ended_ms });
                lines.push(error_entry("http-endpoint-failed", record.arrival_ms, line));
                tokio::task::consume_budget().await;
            }
        }
        let lines = inlet::seal(&engine.sealer, batch.encryption, lines).await?;
        self.finish(batch.portion, lines).await
    }
}
