//! One attempt at the oldest records of a stage: reading them, and committing the outcome.

use std::ops::Range;
use std::sync::Arc;

use api_firehose::formats::ObjectEncoding;
use api_firehose::records::DeliveryRecord;
use api_firehose::settings::{DeliverySettings, SearchIndex};
use api_wire::error::{ApiError, DATA_DAMAGED, data_damaged};
use bytes::Bytes;
use node_core::access::Requester;
use node_core::sealing::{ResourceEncryption, Sealer};
use node_core::service::random_id;
use raft::command::buffer::{
    AdvanceCursor, BufferEntries, BufferStage, FinishedRecords, StageCursor,
};
use raft::command::envelope::plain_bytes;
use raft::command::shard::{self, ReadRecords, RecordsPage, ShardOp};
use raft::group::{Group, ProposeError};
use raft::planted::{PlantedBug, planted};
use serde::{Deserialize, Serialize};

use super::{Engine, Result, commit, failed, interrupted, now_ms};
use crate::inlet::KEY_ERRORS;
use crate::label;
use crate::meters::DeliveryMeter;
use crate::view::DeliveryStreamView;

/// The approximate memory of a record besides its data and its label.
pub(super) const RECORD_OVERHEAD: u64 = 128;
/// The size of one read.
const PIECE_BYTES: u64 = 1 << 20;
const PIECE_RECORDS: u32 = 8_192;

/// A stage of one buffer, as its leader found it.
#[derive(Clone)]
pub(super) struct FlushJob {
    pub(super) engine: Arc<Engine>,
    pub(super) group: Arc<Group>,
    pub(super) stream: DeliveryStreamView,
    pub(super) stage: BufferStage,
    pub(super) cursor: StageCursor,
}

/// A flush, as it is committed before anything leaves the cluster. The log stores it as JSON.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct FlushIntent {
    /// The index after its records.
    pub(super) end: u64,
    /// A random UUID. It is the request's id, or the seed of the objects' keys.
    pub(super) id: u128,
    pub(super) began_ms: u64,
    /// How objects are written. `None` for a request to an endpoint.
    pub(super) plan: Option<FlushPlan>,
    /// The names in OpenSearch. After an update, a repetition must still replace its documents.
    pub(super) index: Option<SearchIndex>,
}

/// Everything that determines the keys and the bytes of a flush's objects, except its records.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct FlushPlan {
    /// The stream's settings, where `bucket` is the one for this stage.
    pub(super) settings: DeliverySettings,
    pub(super) encoding: ObjectEncoding,
}

/// Decrypted records in memory.
pub(super) struct FlushBatch {
    pub(super) portion: FinishedRecords,
    pub(super) records: Vec<DeliveryRecord>,
    /// The key for records that are made from these.
    pub(super) encryption: Option<ResourceEncryption>,
}

impl FlushJob {
    pub(super) fn meter(&self) -> DeliveryMeter<'_> {
        DeliveryMeter(&self.engine.meters, &self.stream)
    }

    /// Counts a failure, records it as the buffer's last error, and logs it.
    pub(super) async fn report(&self, error: &ApiError) {
        self.engine.report(&self.group, &self.stream, self.stage, error).await;
    }

    /// Writes an error to the stage's log stream, if it has one.
    pub(super) async fn log(&self, code: &str, message: &str) {
        self.engine.logs.write(&self.stream, self.stage, code, message).await;
    }

    /// The flush that an earlier attempt began.
    pub(super) fn intent(&self) -> Result<Option<FlushIntent>> {
        if self.cursor.intent.is_empty() || planted(PlantedBug::FlushForgotten) {
            return Ok(None);
        }
        serde_json::from_slice(&self.cursor.intent).map_err(failed)
    }

    /// Commits a new flush of the records before `end`.
    pub(super) async fn begin(&mut self, end: u64, plan: Option<FlushPlan>) -> Result<FlushIntent> {
        let id = u128::from_be_bytes(random_id(&self.engine.env).0);
        let index = self.stream.settings.endpoint.as_ref().and_then(|to| to.index.clone());
        let intent = FlushIntent { end, id, began_ms: now_ms(&self.group), plan, index };
        self.record(&intent).await?;
        Ok(intent)
    }

    /// Commits an intent.
    pub(super) async fn record(&mut self, intent: &FlushIntent) -> Result<()> {
        let intent = Bytes::from(serde_json::to_vec(intent).map_err(failed)?);
        self.advance(None, intent.clone(), BufferEntries::default()).await?;
        self.cursor.intent = intent;
        self.cursor.revision += 1;
        Ok(())
    }

    /// Replaces the stage's oldest records with their results, in one step.
    pub(super) async fn finish(&self, done: FinishedRecords, results: BufferEntries) -> Result<()> {
        self.advance(Some(done), Bytes::new(), results).await
    }

    async fn advance(
        &self,
        done: Option<FinishedRecords>,
        intent: Bytes,
        results: BufferEntries,
    ) -> Result<()> {
        let (stage, revision) = (self.stage.into(), self.cursor.revision);
        commit(
            &self.group,
            ShardOp::Advance(AdvanceCursor { stage, revision, done, intent, results }),
        )
        .await
    }

    /// Drops the records that are older than the retention. A flush is dropped only as a whole.
    pub(super) async fn expire(&self) -> Result<()> {
        let retention_ms = self.engine.config.retention.as_millis() as u64;
        let cutoff_ms = now_ms(&self.group).saturating_sub(retention_ms);
        if self.cursor.oldest_ms >= cutoff_ms {
            return Ok(());
        }
        let old = match self.scan(u64::MAX, |record| record.arrived_ms < cutoff_ms).await {
            Err(error) if error.is(&DATA_DAMAGED) => return self.expire_unread(cutoff_ms).await,
            old => old?,
        };
        if old.records == 0 || self.intent()?.is_some_and(|intent| intent.end > old.end) {
            return Ok(());
        }
        self.finish(old, BufferEntries::default()).await?;
        self.engine.totals.count(&self.stream, |totals| totals.expired += old.records);
        let (stream, records) = (&self.stream.settings.arn, old.records);
        tracing::error!(stream, records, "dropped records that could not be delivered");
        self.log("RecordsExpired", &format!("{records} undelivered records were dropped.")).await;
        Ok(())
    }

    /// Moves the cursor behind old records that cannot be read. A later scan counts them.
    async fn expire_unread(&self, cutoff_ms: u64) -> Result<()> {
        let (from, since_ms) = (self.cursor.next, cutoff_ms);
        let question = ReadRecords { from, since_ms, records_max: 1, ..ReadRecords::default() };
        let young = self.query(question).await?;
        let end = young.records.first().map_or(young.next, |record| record.index);
        if self.intent()?.is_some_and(|intent| intent.end > end) {
            return Ok(());
        }
        let unread = FinishedRecords { end, end_ms: cutoff_ms, records: 0, bytes: 0 };
        self.finish(unread, BufferEntries::default()).await
    }

    /// Removes from the cursor what it counts beyond `found`, which is all that the buffer has.
    async fn discard_missing(&self, found: FinishedRecords) -> Result<()> {
        let lost = FinishedRecords {
            end: self.cursor.next,
            end_ms: self.cursor.oldest_ms,
            records: self.cursor.records.saturating_sub(found.records),
            bytes: self.cursor.bytes.saturating_sub(found.bytes),
        };
        self.advance(Some(lost), self.cursor.intent.clone(), BufferEntries::default()).await?;
        self.engine.totals.count(&self.stream, |totals| totals.expired += lost.records);
        let message = format!("{} buffered records were lost.", lost.records);
        Engine::note(&self.group, &self.stream, &message).await;
        self.log("RecordsLost", &message).await;
        Ok(())
    }

    /// Reads the next piece of a range, and removes it from the range. It has only this stage's
    /// records.
    ///
    /// # Errors
    /// If the cursor has changed. A deposed leader's replica may have dropped records by then, and
    /// an object without them must not replace the complete one.
    pub(super) async fn read(&self, range: &mut Range<u64>) -> Result<RecordsPage> {
        tokio::task::yield_now().await;
        let question = ReadRecords {
            from: range.start,
            records_max: (range.end - range.start).min(PIECE_RECORDS.into()) as u32,
            bytes_max: PIECE_BYTES,
            ..ReadRecords::default()
        };
        let mut piece = self.query(question).await?;
        *range = piece.next..range.end.min(piece.span.unwrap_or_default().end);
        piece.records.retain(|record| record.index < range.end && self.stage.has(record.key()));
        Ok(piece)
    }

    async fn query(&self, question: ReadRecords) -> Result<RecordsPage> {
        let found = self.group.replica().read(|machine| {
            let shard = machine.as_shard()?;
            let cursor = shard.buffer()?.cursors.get(self.stage as usize)?;
            (cursor.revision == self.cursor.revision).then(|| shard.read(&question, machine.now()))
        });
        let piece = self.group.read_payloads(found.ok_or_else(interrupted)?).await;
        piece.map_err(|error| match error {
            ProposeError::Damaged => data_damaged(),
            _ => interrupted(),
        })
    }

    /// Offers the oldest records to `takes` until it declines one, or their data would exceed
    /// `bytes_max`. The first record may be larger. Unless a flush has begun, it stops at damage.
    pub(super) async fn scan(
        &self,
        bytes_max: u64,
        mut takes: impl FnMut(&shard::StoredRecord) -> bool,
    ) -> Result<FinishedRecords> {
        let (mut range, mut portion) = (self.cursor.next..u64::MAX, FinishedRecords::default());
        while !range.is_empty() {
            let may_stop = portion.records > 0 && self.cursor.intent.is_empty();
            let piece = match self.read(&mut range).await {
                Err(error) if error.is(&DATA_DAMAGED) && may_stop => return Ok(portion),
                piece => piece?,
            };
            for record in piece.records {
                let bytes = portion.bytes + plain_bytes(&record.data, record.is_envelope) as u64;
                (portion.end, portion.end_ms) = (record.index, record.arrived_ms);
                // The budget was reserved for the records that the cursor had counted.
                let is_full = portion.records == self.cursor.records
                    || (portion.records > 0 && bytes > bytes_max);
                if is_full || !takes(&record) {
                    return Ok(portion);
                }
                portion = FinishedRecords {
                    end: record.index + 1,
                    records: portion.records + 1,
                    bytes,
                    ..portion
                };
            }
        }
        if portion.records < self.cursor.records {
            self.discard_missing(portion).await?;
            return Err(interrupted());
        }
        Ok(portion)
    }

    /// Reads and decrypts the oldest records before `end`.
    pub(super) async fn batch(
        &self,
        end: u64,
        records_max: usize,
        bytes_max: u64,
    ) -> Result<FlushBatch> {
        let mut stored = Vec::new();
        let portion = self
            .scan(bytes_max, |record| {
                let fits = record.index < end && stored.len() < records_max;
                stored.extend(fits.then(|| detached(record)));
                fits
            })
            .await?;
        let encryption = open(&self.engine.sealer, None, &mut stored).await?;
        Ok(FlushBatch {
            portion,
            records: stored.iter().map(|record| label::record(self.group.id(), record)).collect(),
            encryption: self.stream.encryption().or(encryption),
        })
    }
}

/// A copy of a record that does not keep its block in memory.
pub(super) fn detached(record: &shard::StoredRecord) -> shard::StoredRecord {
    let partition_key = Bytes::copy_from_slice(&record.partition_key);
    shard::StoredRecord { partition_key, data: Bytes::copy_from_slice(&record.data), ..*record }
}

/// Decrypts records. Returns the key of the last one that was encrypted.
pub(super) async fn open(
    sealer: &Sealer,
    reader: Option<&Requester>,
    records: &mut [shard::StoredRecord],
) -> Result<Option<ResourceEncryption>> {
    let last = records.iter().rfind(|record| record.is_envelope);
    let encryption = last.and_then(|record| ResourceEncryption::of_envelope(&record.data));
    let mut opener = sealer.opener(None, reader);
    for record in records {
        if record.is_envelope {
            opener.open(&mut record.data).await.map_err(|error| KEY_ERRORS.of(&error))?;
        }
    }
    Ok(encryption)
}
