//! Encodes one directory's records, and streams the object to the store.

use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use api_firehose::formats::{ConversionFailure, ObjectCompression, ObjectEncoder, ObjectEncoding};
use api_firehose::keys::ObjectContents;
use api_firehose::records::{
    DeliveryAttempts, RecordFailure, bulk, conversion_error_line, error_line,
};
use api_wire::error::ApiError;
use api_wire::protocol::Body;
use bytes::Bytes;
use futures::{StreamExt, TryStreamExt, stream};
use http::header::{CONTENT_ENCODING, CONTENT_TYPE};
use http::{HeaderMap, HeaderValue};
use node_core::access::Requester;
use raft::command::buffer::BufferStage;
use raft::command::shard::StoredRecord;

use super::job::{FlushJob, FlushPlan, open};
use super::{Engine, Result, failed};
use crate::label;
use crate::processing::run_blocking;

/// An object of errors ends with the line that reaches this size.
const ERRORS_BYTES_MAX: usize = 4 << 20;
/// Encoding pauses once this much is ready. A row may be far larger than its record.
const READY_BYTES_MAX: usize = 4 << 20;

/// What the objects of a flush share.
pub(super) struct FlushContext {
    pub(super) job: FlushJob,
    pub(super) role: Requester,
    pub(super) id: u128,
    pub(super) began_ms: u64,
    pub(super) plan: FlushPlan,
}

/// The records of a flush that go into one object.
#[derive(Clone)]
pub(super) struct ObjectRecords {
    /// From its first record to its last one.
    pub(super) indexes: Range<u64>,
    pub(super) oldest_ms: u64,
    pub(super) records: u64,
    pub(super) memory_bytes: u64,
}

impl FlushContext {
    /// Writes a directory's object, and objects for the records that cannot be converted. It reads
    /// the records unless they are `held`.
    pub(super) async fn write(
        self: &Arc<Self>,
        name: &str,
        directory: &ObjectRecords,
        held: Option<Vec<StoredRecord>>,
    ) -> Result<()> {
        let (job, encoding) = (&self.job, &self.plan.encoding);
        let accepted = Arc::new(AtomicU64::new(0));
        let mut writer = Writer {
            flush: self.clone(),
            name: name.to_owned(),
            unread: if held.is_some() { 0..0 } else { directory.indexes.clone() },
            held,
            opened: Vec::new(),
            encoder: Some(job.engine.config.formats.encoder(encoding).map_err(failed)?),
            accepted: accepted.clone(),
            errors: None,
        };
        if let Some(first) = writer.next().await? {
            let rest = stream::try_unfold(writer, |mut writer| async move {
                Ok(writer.next().await?.map(|bytes| (bytes, writer)))
            });
            let written = Arc::new(AtomicU64::new(0));
            let counter = written.clone();
            let pieces = stream::iter([Ok(first)]).chain(rest).inspect_ok(move |piece| {
                counter.fetch_add(piece.len() as u64, Ordering::Relaxed);
            });
            let body = Body::Stream(pieces.boxed());
            let contents = match job.stage {
                BufferStage::Errors => ObjectContents::Errors(name),
                _ => ObjectContents::Records { partition: name, extension: encoding.extension() },
            };
            let key = self.key(contents, directory.oldest_ms, 2 * directory.indexes.start);
            self.put(&key, encoding.content_encoding(), body).await?;
            let [records, bytes] = [&accepted, &written].map(|sum| sum.load(Ordering::Relaxed));
            job.meter().record_delivery(job.stage, records, bytes);
        }
        let accepted = accepted.load(Ordering::Relaxed);
        job.engine.totals.count(&job.stream, |totals| match job.stage {
            BufferStage::Delivery => {
                totals.delivered += accepted;
                totals.failed += directory.records - accepted;
            }
            BufferStage::Errors => totals.failed += accepted,
            BufferStage::Backup | BufferStage::Processing => {}
        });
        let kind = match job.stage {
            BufferStage::Delivery if accepted < directory.records => "format-conversion-failed",
            // An endpoint's own error is already noted, and says more.
            BufferStage::Errors if !matches!(name, "http-endpoint-failed" | bulk::ERROR_TYPE) => {
                name
            }
            _ => return Ok(()),
        };
        let message = format!("Records went to the error prefix as {kind}.");
        Engine::note(&job.group, &job.stream, &message).await;
        Ok(())
    }

    /// Writes a directory's records as error lines, because the key of their object was rejected.
    pub(super) async fn divert(
        &self,
        name: &str,
        directory: &ObjectRecords,
        error: &ApiError,
    ) -> Result<()> {
        // The lines must be the same in each attempt, so only the last error has the details.
        let failure =
            RecordFailure::new("S3.KeyRejected", &format!("Cannot write to the prefix {name}"));
        let attempts = DeliveryAttempts { made: 1, ended_ms: self.began_ms };
        let (job, mut unread, mut lines) = (&self.job, directory.indexes.clone(), Vec::new());
        while !unread.is_empty() {
            let mut records = job.read(&mut unread).await?.records;
            records.retain(|record| label::directory(record) == name);
            open(&job.engine.sealer, None, &mut records).await?;
            for stored in records {
                let record = label::record(job.group.id(), &stored);
                lines.extend_from_slice(&error_line(&record, &failure, None, attempts));
                if lines.len() >= ERRORS_BYTES_MAX || stored.index + 1 == directory.indexes.end {
                    let key = self.key(
                        ObjectContents::Errors("processing-failed"),
                        directory.oldest_ms,
                        2 * stored.index + 1,
                    );
                    self.put(&key, None, Body::Whole(std::mem::take(&mut lines).into())).await?;
                }
                tokio::task::consume_budget().await;
            }
        }
        job.engine.totals.count(&job.stream, |totals| totals.failed += directory.records);
        job.report(error).await;
        Ok(())
    }

    /// `number` tells the objects of a flush apart. It is twice the index of one of its records,
    /// plus one for error lines.
    fn key(&self, contents: ObjectContents<'_>, oldest_ms: u64, number: u64) -> String {
        let settings = &self.plan.settings;
        settings.object_key(&settings.bucket, contents, oldest_ms, self.id ^ u128::from(number))
    }

    async fn put(
        &self,
        key: &str,
        content_encoding: Option<&'static str>,
        body: Body,
    ) -> Result<()> {
        let mut headers = HeaderMap::new();
        headers.insert(CONTENT_TYPE, HeaderValue::from_static("application/octet-stream"));
        headers.extend(
            content_encoding.map(|name| (CONTENT_ENCODING, HeaderValue::from_static(name))),
        );
        let bucket = &self.plan.settings.bucket.name;
        self.job.engine.objects.put(&self.role, bucket, key, headers, body).await.map(drop)
    }
}

/// Produces an object's bytes as the upload asks for them.
struct Writer {
    flush: Arc<FlushContext>,
    name: String,
    unread: Range<u64>,
    held: Option<Vec<StoredRecord>>,
    /// The decrypted records that were left when encoding paused.
    opened: Vec<StoredRecord>,
    /// `None` once the object is complete.
    encoder: Option<Box<dyn ObjectEncoder>>,
    /// The number of records in the object.
    accepted: Arc<AtomicU64>,
    /// The key and the lines of the next object of conversion errors.
    errors: Option<(String, Vec<u8>)>,
}

impl Writer {
    /// The next bytes. There are none at all if no record can be converted.
    async fn next(&mut self) -> Result<Option<Bytes>> {
        let flush = self.flush.clone();
        while let Some(mut encoder) = self.encoder.take() {
            let mut records = match self.held.take() {
                Some(records) => records,
                None if !self.opened.is_empty() => Vec::new(),
                None if self.unread.is_empty() => {
                    self.write_errors().await?;
                    let rest = compute(&flush.plan.encoding, move || encoder.finish()).await?;
                    return Ok(self.has_records().then(|| rest.into()));
                }
                None => flush.job.read(&mut self.unread).await?.records,
            };
            records.retain(|record| label::directory(record) == self.name);
            open(&flush.job.engine.sealer, None, &mut records).await?;
            records.append(&mut self.opened);
            let count = records.len();
            let encode = move || {
                let (mut records, mut failures) = (records.into_iter(), Vec::new());
                for record in records.by_ref() {
                    failures.extend(encoder.push(&record.data)?.map(|failure| (record, failure)));
                    if encoder.ready_bytes() >= READY_BYTES_MAX {
                        break;
                    }
                }
                Ok((encoder, Vec::from_iter(records), failures))
            };
            let (mut encoder, left, failures) = compute(&flush.plan.encoding, encode).await?;
            let accepted = count - left.len() - failures.len();
            self.accepted.fetch_add(accepted as u64, Ordering::Relaxed);
            for (record, failure) in failures {
                self.reject(&record, &failure).await?;
            }
            let ready = self.has_records().then(|| encoder.take());
            (self.encoder, self.opened) = (Some(encoder), left);
            if let Some(bytes) = ready.filter(|bytes| !bytes.is_empty()) {
                return Ok(Some(bytes.into()));
            }
        }
        Ok(None)
    }

    fn has_records(&self) -> bool {
        self.accepted.load(Ordering::Relaxed) > 0
    }

    async fn reject(&mut self, stored: &StoredRecord, failure: &ConversionFailure) -> Result<()> {
        let flush = &self.flush;
        let conversion =
            flush.plan.settings.conversion.as_ref().ok_or_else(|| failed(&failure.message))?;
        let record = label::record(flush.job.group.id(), stored);
        let (_, lines) = self.errors.get_or_insert_with(|| {
            let contents = ObjectContents::Errors("format-conversion-failed");
            (flush.key(contents, record.arrival_ms, 2 * stored.index + 1), Vec::new())
        });
        lines.extend_from_slice(&conversion_error_line(
            &record,
            failure,
            &conversion.table,
            flush.began_ms,
        ));
        flush.job.log(failure.code, &failure.message).await;
        if lines.len() >= ERRORS_BYTES_MAX {
            self.write_errors().await?;
        }
        tokio::task::consume_budget().await;
        Ok(())
    }

    async fn write_errors(&mut self) -> Result<()> {
        match self.errors.take() {
            Some((key, lines)) => self.flush.put(&key, None, Body::Whole(lines.into())).await,
            None => Ok(()),
        }
    }
}

/// Runs an encoder on another thread, unless it only copies.
async fn compute<T: Send + 'static>(
    encoding: &ObjectEncoding,
    work: impl FnOnce() -> std::io::Result<T> + Send + 'static,
) -> Result<T> {
    let result = match encoding {
        ObjectEncoding::Bytes(ObjectCompression::None) => work(),
        _ => run_blocking(work).await,
    };
    result.map_err(failed)
}
