//! Flushes a stage's oldest records into objects, one for each directory.
//!
//! The objects depend only on the committed intent and records. So any leader may write them any
//! number of times, and each record is still in exactly one object.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use api_firehose::formats::{ObjectCompression, ObjectEncoding};
use api_firehose::settings::BucketDestination;
use api_wire::error::{ApiError, FaultParty};
use raft::command::buffer::{BufferEntries, BufferStage, FinishedRecords};
use raft::command::shard::StoredRecord;

use super::job::{FlushIntent, FlushJob, FlushPlan, RECORD_OVERHEAD, detached};
use super::object::{FlushContext, ObjectRecords};
use super::{Result, failed_with, interrupted, now_ms};
use crate::label;

/// A flush ends before the record that would open one more directory.
const DIRECTORIES_MAX: usize = 500;
/// Small directories are read together, up to this much memory. A larger one is read in pieces.
const HELD_BYTES_MAX: u64 = 16 << 20;
const INVALID_SCHEMA: &str = "DataFormatConversion.InvalidSchema";

/// What remains of a flush.
#[derive(Default)]
pub(super) struct FlushRemainder {
    /// The id of its intent.
    id: u128,
    portion: FinishedRecords,
    directories: BTreeMap<String, ObjectRecords>,
}

impl FlushJob {
    /// Begins or repeats a flush, and finishes it.
    pub(super) async fn flush(&mut self, rest: &mut FlushRemainder) -> Result<()> {
        let mut intent = match self.intent()?.filter(|intent| intent.plan.is_some()) {
            Some(intent) if intent.id == rest.id => intent,
            Some(intent) => {
                *rest = self.survey(intent.end, u64::MAX).await?;
                intent
            }
            None => {
                let plan = self.plan()?;
                *rest = self.survey(u64::MAX, self.stream.buffering(self.stage).bytes).await?;
                if rest.directories.len() == DIRECTORIES_MAX {
                    let code = "DynamicPartitioning.ActivePartitionsLimitExceeded";
                    let message = format!("A flush ended at {DIRECTORIES_MAX} dynamic partitions.");
                    self.report(&failed_with(code, &message)).await;
                }
                self.begin(rest.portion.end, Some(plan)).await?
            }
        };
        rest.id = intent.id;
        let Err(error) = self.write(&intent, &mut rest.directories).await else {
            return self.finish(rest.portion, BufferEntries::default()).await;
        };
        if error.spec().fault == FaultParty::Sender
            && intent.plan.as_mut().is_some_and(|plan| self.redirect(plan))
        {
            self.record(&intent).await?;
        }
        Err(error)
    }

    fn plan(&self) -> Result<FlushPlan> {
        let mut settings = (*self.stream.settings).clone();
        // The endpoint's secrets are not needed here.
        settings.endpoint = None;
        settings.bucket = self.bucket().ok_or_else(interrupted)?;
        let encoding =
            match settings.conversion.as_ref().filter(|_| self.stage == BufferStage::Delivery) {
                Some(conversion) => {
                    let denied = "DataFormatConversion.AssumeRoleAccessDenied";
                    let role = self.engine.session(&self.stream, &conversion.role_arn, denied)?;
                    let (access, catalog) = (&self.engine.access, &self.engine.internal.catalog);
                    let columns = node_glue::columns(access, catalog, &role, &conversion.table);
                    ObjectEncoding::Table {
                        columns: columns
                            .map_err(|error| failed_with(INVALID_SCHEMA, &error.to_string()))?,
                        reader: conversion.reader.clone(),
                        format: conversion.format,
                    }
                }
                None if self.stage == BufferStage::Errors => {
                    ObjectEncoding::Bytes(ObjectCompression::None)
                }
                None => ObjectEncoding::Bytes(settings.bucket.compression),
            };
        // A table can be corrected, but a committed plan cannot.
        let formats = &self.engine.config.formats;
        formats.encoder(&encoding).map_err(|reason| failed_with(INVALID_SCHEMA, &reason))?;
        Ok(FlushPlan { settings, encoding })
    }

    /// The stage's bucket. `None` if this node does not know of the backup bucket yet.
    fn bucket(&self) -> Option<BucketDestination> {
        let settings = &self.stream.settings;
        if self.stage == BufferStage::Backup && settings.endpoint.is_none() {
            settings.backup.clone()
        } else {
            Some(settings.bucket.clone())
        }
    }

    /// Gives a rejected flush the bucket, role and prefixes that the user has set since. Returns
    /// whether any of them differs. The objects keep their names and contents.
    fn redirect(&self, plan: &mut FlushPlan) -> bool {
        let old = &mut plan.settings.bucket;
        let Some(mut new) = self.bucket() else {
            return false;
        };
        (new.extension, new.time_zone) = (old.extension.clone(), old.time_zone.clone());
        self.stream.settings.version > plan.settings.version && std::mem::replace(old, new) != *old
    }

    /// Finds the directories of the oldest records before `end`.
    async fn survey(&self, end: u64, bytes_max: u64) -> Result<FlushRemainder> {
        let mut directories: BTreeMap<String, ObjectRecords> = BTreeMap::new();
        let portion = self
            .scan(bytes_max, |record| {
                let name = label::directory(record);
                if record.index >= end {
                    return false;
                }
                if directories.len() < DIRECTORIES_MAX && !directories.contains_key(name) {
                    let indexes = record.index..record.index;
                    directories.insert(
                        name.to_owned(),
                        ObjectRecords { indexes, oldest_ms: u64::MAX, records: 0, memory_bytes: 0 },
                    );
                }
                let Some(directory) = directories.get_mut(name) else {
                    return false;
                };
                directory.indexes.end = record.index + 1;
                directory.oldest_ms = directory.oldest_ms.min(label::arrival_ms(record));
                directory.records += 1;
                directory.memory_bytes +=
                    (record.data.len() + record.partition_key.len()) as u64 + RECORD_OVERHEAD;
                true
            })
            .await?;
        Ok(FlushRemainder { id: 0, portion, directories })
    }

    /// Writes the directories' objects, and removes each directory when it is done.
    async fn write(
        &self,
        intent: &FlushIntent,
        directories: &mut BTreeMap<String, ObjectRecords>,
    ) -> Result<()> {
        let plan = intent.plan.clone().ok_or_else(interrupted)?;
        let flush = Arc::new(FlushContext {
            role: self.engine.session(
                &self.stream,
                &plan.settings.bucket.role_arn,
                "S3.AccessDenied",
            )?,
            job: self.clone(),
            id: intent.id,
            began_ms: intent.began_ms,
            plan,
        });
        let (mut held, mut outcome, mut untried) = (BTreeMap::new(), Ok(()), directories.clone());
        while !untried.is_empty() {
            if held.is_empty() && untried.len() > 1 {
                held = self.hold(&untried).await?;
            }
            let (name, directory) = untried.pop_first().ok_or_else(interrupted)?;
            if let Err(error) = flush.write(&name, &directory, held.remove(&name)).await {
                let is_dynamic = self.stage == BufferStage::Delivery && !name.is_empty();
                let Some(partition_timeout) = self.partition_timeout(&error).filter(|_| is_dynamic)
                else {
                    return Err(error);
                };
                if now_ms(&self.group) < directory.oldest_ms + partition_timeout.as_millis() as u64
                {
                    outcome = Err(error);
                    continue;
                }
                flush.divert(&name, &directory, &error).await?;
            }
            directories.remove(&name);
        }
        outcome
    }

    /// The age at which a dynamic partition's records go to the error prefix instead. `None` if the
    /// error cannot be due to their key.
    fn partition_timeout(&self, error: &ApiError) -> Option<Duration> {
        match error.spec().shape {
            "KeyTooLongError" | "InvalidURI" => Some(Duration::ZERO),
            "AccessDenied" | "InvalidArgument" | "InvalidRequest" => {
                let seconds = self.stream.settings.processing.partition_retry_seconds;
                Some(Duration::from_secs(seconds).min(self.engine.config.retention))
            }
            _ => None,
        }
    }

    /// Reads the first directories in one pass, as far as they fit in memory.
    async fn hold(
        &self,
        directories: &BTreeMap<String, ObjectRecords>,
    ) -> Result<BTreeMap<String, Vec<StoredRecord>>> {
        let (mut held, mut bytes) = (BTreeMap::new(), 0);
        let (mut start, mut end) = (u64::MAX, 0);
        for (name, directory) in directories {
            bytes += directory.memory_bytes;
            if bytes > HELD_BYTES_MAX {
                break;
            }
            (start, end) = (start.min(directory.indexes.start), end.max(directory.indexes.end));
            held.insert(name.clone(), Vec::with_capacity(directory.records as usize));
        }
        let mut range = start..end;
        while !range.is_empty() {
            for record in self.read(&mut range).await?.records {
                if let Some(records) = held.get_mut(label::directory(&record)) {
                    records.push(detached(&record));
                }
            }
        }
        Ok(held)
    }
}
