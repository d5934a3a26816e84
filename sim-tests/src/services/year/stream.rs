//! A stream of one shard, and the rules for each read of it. An idempotent producer numbers the
//! records, so the stream's content is known exactly.

use std::cell::RefCell;
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use api::kinesis::SequenceNumber;
use serde_json::{Value, json};
use tokio::time::sleep;

use super::{RETENTION, TIERED};
use crate::history::CallOutcome;
use crate::services::s3::{done, text};
use crate::services::{CallStyle, ClientRequest, WorkloadContext};
use crate::world::SimTiering;

/// A shard allows five reads a second.
const PAUSE: Duration = Duration::from_millis(200);
/// More than faults can move the cluster's time.
const CLOCK_SLACK: Duration = Duration::from_secs(120);
/// More than a record takes in an object.
const RECORD_BYTES: usize = 450;

pub(super) struct YearStream<'a> {
    pub(super) name: &'static str,
    context: &'a WorkloadContext,
    world: &'a SimTiering,
    /// The sequence number and arrival time of each acknowledged record. Never empty.
    records: RefCell<Vec<(Value, Duration)>>,
}

impl<'a> YearStream<'a> {
    pub(super) async fn create(
        context: &'a WorkloadContext,
        world: &'a SimTiering,
        name: &'static str,
    ) -> Result<YearStream<'a>> {
        let stream = YearStream { name, context, world, records: RefCell::default() };
        let create = json!({"StreamName": name, "ShardCount": 1});
        stream.change("CreateStream", create, "ResourceInUse").await?;
        let hours = json!({"StreamName": name, "RetentionPeriodHours": RETENTION.as_secs() / 3600});
        done(context, &TIERED, "IncreaseStreamRetentionPeriod", hours).await?;
        stream.put(30).await?;
        Ok(stream)
    }

    pub(super) async fn delete(&self) -> Result<()> {
        self.change("DeleteStream", json!({"StreamName": self.name}), "ResourceNotFound").await
    }

    pub(super) fn len(&self) -> usize {
        self.records.borrow().len()
    }

    /// When the last record arrived. The shard's time is never earlier.
    pub(super) fn newest(&self) -> Duration {
        self.records.borrow()[self.len() - 1].1
    }

    pub(super) fn unexpired_bytes(&self) -> usize {
        (self.len() - self.expired_at(self.world.time())) * RECORD_BYTES
    }

    /// Puts the next records, however long that takes.
    pub(super) async fn put(&self, count: usize) -> Result<()> {
        let record =
            |number| json!({"PartitionKey": format!("{number}"), "Data": self.data(number)});
        let input = json!({
            "StreamName": self.name,
            "Records": Vec::from_iter((self.len()..).take(count).map(record)),
            "HttpHeaders": {
                "x-millrace-producer-id": "the-producer-of-a-year",
                "x-millrace-producer-sequence": self.len().to_string(),
            },
        });
        let reply = loop {
            let reply = done(self.context, &TIERED, "PutRecords", input.clone()).await?;
            if reply["FailedRecordCount"] == 0 {
                break reply;
            }
            sleep(PAUSE).await;
        };
        for record in reply["Records"].as_array().into_iter().flatten() {
            let number = &record["SequenceNumber"];
            let parsed = SequenceNumber::read(text(number)).context("invalid sequence number")?;
            let arrived = Duration::from_secs(parsed.arrived_seconds);
            self.records.borrow_mut().push((number.clone(), arrived));
        }
        Ok(())
    }

    /// Reads all records.
    pub(super) async fn replay(&self) -> Result<()> {
        let mut next = 0;
        while next < self.len() {
            next = self.read(next, 1_000).await?;
            sleep(PAUSE).await;
        }
        Ok(())
    }

    /// Tries to read from an acknowledged record, and checks the reply. Returns the next record.
    pub(super) async fn read(&self, from: usize, limit: usize) -> Result<usize> {
        let (name, acknowledged) = (self.name, self.len());
        let earliest = from.max(self.expired_at(self.newest() - CLOCK_SLACK));
        let Some(reply) = self.get_records(from, limit).await? else {
            return Ok(from);
        };
        let latest = from.max(self.expired_at(self.world.time() + CLOCK_SLACK));
        let records = reply["Records"].as_array().context("a reply has no list of records")?;
        let first = match records.first() {
            Some(record) => text(&record["PartitionKey"]).parse()?,
            None => acknowledged,
        };
        ensure!(first >= earliest, "expired: {name} returns record {first} before {earliest}");
        ensure!(first <= latest, "replayed: {name} skips the records {latest}..{first}");
        for (number, record) in (first..).zip(records) {
            let known = self.records.borrow();
            let is_placed = known.get(number).is_none_or(|put| put.0 == record["SequenceNumber"]);
            let is_same = is_placed && record["Data"] == self.data(number);
            ensure!(is_same, "replayed: {name} returns {record} as record {number}");
        }
        Ok(first + records.len())
    }

    /// The number of records that have expired at a time.
    fn expired_at(&self, time: Duration) -> usize {
        self.records.borrow().partition_point(|(_, arrived)| *arrived + RETENTION <= time)
    }

    /// 384 bytes, in Base64 as it stands.
    fn data(&self, number: usize) -> String {
        format!("{:/<8}{number:08}", self.name).repeat(32)
    }

    /// Returns `None` after an error that a client would retry.
    async fn get_records(&self, from: usize, limit: usize) -> Result<Option<Value>> {
        let mut start = json!({
            "StreamName": self.name,
            "ShardId": "shardId-000000000000",
            "ShardIteratorType": if from == 0 { "TRIM_HORIZON" } else { "AT_SEQUENCE_NUMBER" },
        });
        if from > 0 {
            start["StartingSequenceNumber"] = self.records.borrow()[from].0.clone();
        }
        let mut input = done(self.context, &TIERED, "GetShardIterator", start).await?;
        input["Limit"] = limit.into();
        let request =
            ClientRequest { service: &TIERED, label: self.name, operation: "GetRecords", input };
        let style = CallStyle { attempts: 2, ..CallStyle::SDK_DEFAULT };
        match self.context.client.call_with(style, request).await {
            CallOutcome::Done(reply) => Ok(Some(reply)),
            CallOutcome::Rejected(error) if !text(&error["__type"]).contains("ExpiredIterator") => {
                bail!("GetRecords: {error}")
            }
            _ => Ok(None),
        }
    }

    /// Repeats a call until it is done. The error `repeated` says that an earlier call was.
    async fn change(&self, operation: &'static str, input: Value, repeated: &str) -> Result<()> {
        match done(self.context, &TIERED, operation, input).await {
            Err(error) if !error.to_string().contains(repeated) => Err(error),
            _ => Ok(()),
        }
    }
}
