//! Reads a stream ahead of the query: several shards at once, and parents before their children.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};
use bytes::Bytes;
use indicatif::ProgressBar;
use node_client::{ApiConnection, ApiTarget, has_code};
use parking_lot::Mutex;
use raft::env::Env;
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio::time::Instant;
use tokio_util::sync::{CancellationToken, DropGuard};

use crate::record::SqlRecord;

/// Each connection holds at most one page. Two more pages are on their way to the query.
const CONNECTIONS: usize = 4;
/// The size that a response should have, judged by the records of the one before.
const PAGE_BYTES: usize = 2 << 20;
const FIRST_PAGE_RECORDS: usize = 200;
const PAGE_RECORDS_MAX: usize = 10_000;
/// The pause at a shard's tip and after throttling. All its readers share five calls a second.
const PAUSE: Duration = Duration::from_millis(500);

/// What the scans of a query share.
pub(crate) struct ScanSource {
    target: ApiTarget,
    env: Env,
    pub(crate) follow: bool,
    pub(crate) cancel: CancellationToken,
    /// Counts the records read.
    pub(crate) progress: ProgressBar,
    /// Why a scan failed. SQLite would pass on the text, but not the exit code.
    pub(crate) failure: Mutex<Option<anyhow::Error>>,
}

impl ScanSource {
    pub(crate) fn new(target: &ApiTarget, env: &Env, follow: bool) -> ScanSource {
        ScanSource {
            target: target.clone(),
            env: env.clone(),
            follow,
            cancel: CancellationToken::new(),
            progress: ProgressBar::hidden(),
            failure: Mutex::default(),
        }
    }
}

/// The part of a stream that a query needs. Both times are inclusive. A scan may return more.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct ScanBounds {
    pub(crate) shard: Option<String>,
    pub(crate) from_ms: Option<u64>,
    pub(crate) to_ms: Option<u64>,
}

/// A scan in progress. Dropping it stops the reading.
pub(crate) struct StreamScan {
    pages: mpsc::Receiver<Page>,
    records: std::vec::IntoIter<SqlRecord>,
    parts: std::vec::IntoIter<SqlRecord>,
    _stop: DropGuard,
}

/// `None` marks the end, so that an interrupted scan never looks complete.
type Page = Result<Option<Vec<SqlRecord>>>;

impl StreamScan {
    pub(crate) fn start(source: &Arc<ScanSource>, stream: &str, bounds: &ScanBounds) -> StreamScan {
        let (sender, pages) = mpsc::channel(1);
        let member = if stream.starts_with("arn:") { "StreamARN" } else { "StreamName" };
        let (source, stream, bounds) = (source.clone(), json!({ member: stream }), bounds.clone());
        let stop = source.cancel.child_token();
        tokio::spawn(stop.clone().run_until_cancelled_owned(async move {
            let end = read_stream(&source, &stream, bounds, &sender).await;
            let _ = sender.send(end.map(|()| None)).await;
        }));
        StreamScan {
            pages,
            records: Default::default(),
            parts: Default::default(),
            _stop: stop.drop_guard(),
        }
    }

    /// Blocks until the next record has been read.
    pub(crate) fn next(&mut self) -> Result<Option<SqlRecord>> {
        loop {
            if let Some(part) = self.parts.next() {
                return Ok(Some(part));
            } else if let Some(record) = self.records.next() {
                let Some(parts) = record.unpack() else {
                    return Ok(Some(record));
                };
                self.parts = parts.into_iter();
            } else if let Some(page) = self.pages.blocking_recv().context("interrupted")?? {
                self.records = page.into_iter();
            } else {
                return Ok(None);
            }
        }
    }
}

async fn read_stream(
    source: &ScanSource,
    stream: &Value,
    mut bounds: ScanBounds,
    pages: &mpsc::Sender<Page>,
) -> Result<()> {
    if source.follow {
        bounds.from_ms.get_or_insert(std::time::UNIX_EPOCH.elapsed()?.as_millis() as u64);
    }
    let mut idle = Vec::new();
    for _ in 0..CONNECTIONS {
        idle.push(source.target.client(&source.env).await?);
    }
    let mut waiting = list_shards(&mut idle[0], stream).await?;
    waiting.retain(|id, _| bounds.shard.as_ref().is_none_or(|only| only == id));
    let listed = BTreeSet::from_iter(waiting.keys().cloned());
    // Parents that have expired are not listed.
    let mut ended = &BTreeSet::from_iter(waiting.values().flatten().cloned()) - &listed;
    let (mut ready, mut calls) = (VecDeque::new(), JoinSet::new());
    loop {
        waiting.retain(|id, parents| {
            let is_ready = parents.iter().all(|parent| ended.contains(parent));
            ready.extend(is_ready.then(|| Shard {
                stream: stream.clone(),
                id: id.clone(),
                follow: source.follow,
                from_ms: bounds.from_ms.filter(|_| listed.contains(id)),
                to_ms: bounds.to_ms.unwrap_or(u64::MAX),
                limit: FIRST_PAGE_RECORDS,
                ..Shard::default()
            }));
            !is_ready
        });
        // Pausing shards come last, so that they do not delay those with a backlog.
        ready.make_contiguous().sort_by_key(|shard| shard.due);
        let count = idle.len().min(ready.len());
        for (mut shard, mut connection) in ready.drain(..count).zip(idle.drain(..count)) {
            calls.spawn(async move { (shard.read(&mut connection).await, shard, connection) });
        }
        let Some(call) = calls.join_next().await else {
            return Ok(());
        };
        let (records, shard, connection) = call?;
        let records = records?;
        source.progress.inc(records.len() as u64);
        pages.send(Ok(Some(records))).await?;
        idle.push(connection);
        if !shard.has_ended {
            ready.push_back(shard);
            continue;
        }
        ended.insert(shard.id);
        if source.follow && bounds.shard.is_none() {
            waiting.extend(shard.children.into_iter().map(|it| (it.shard_id, it.parent_shards)));
        }
    }
}

/// The parents of each shard.
async fn list_shards(
    connection: &mut ApiConnection,
    stream: &Value,
) -> Result<BTreeMap<String, Vec<String>>> {
    let (mut shards, mut input) = (BTreeMap::new(), stream.clone());
    loop {
        let page = connection.stream("ListShards", &input).await?;
        for shard in page["Shards"].as_array().context("ListShards returned no shards")? {
            let text = |member: &str| shard[member].as_str().map(str::to_owned);
            let parents = text("ParentShardId").into_iter().chain(text("AdjacentParentShardId"));
            shards.insert(text("ShardId").unwrap_or_default(), parents.collect());
        }
        let Some(token) = page["NextToken"].as_str() else {
            return Ok(shards);
        };
        input = json!({ "NextToken": token });
    }
}

/// The position of a scan in one shard.
#[derive(Default)]
struct Shard {
    stream: Value,
    id: String,
    follow: bool,
    from_ms: Option<u64>,
    to_ms: u64,
    iterator: Option<String>,
    /// The last sequence number read.
    after: Option<String>,
    /// The age of the next record at the previous call.
    behind_ms: Option<u64>,
    limit: usize,
    due: Option<Instant>,
    has_ended: bool,
    children: Vec<Child>,
}

impl Shard {
    /// Reads a page, which is empty if the call must be repeated.
    async fn read(&mut self, connection: &mut ApiConnection) -> Result<Vec<SqlRecord>> {
        if let Some(due) = self.due.filter(|due| *due > Instant::now()) {
            tokio::time::sleep_until(due).await;
        }
        self.due = Some(Instant::now());
        match self.get_records(connection).await {
            Err(error) if has_code(&error, "ExpiredIteratorException") => self.iterator = None,
            Err(error) if has_code(&error, "ProvisionedThroughputExceededException") => {}
            body => {
                return self.advance(&body?).context("the response to GetRecords is invalid");
            }
        }
        self.due = Some(Instant::now() + PAUSE);
        Ok(Vec::new())
    }

    async fn get_records(&mut self, connection: &mut ApiConnection) -> Result<Bytes> {
        if self.iterator.is_none() {
            let mut input = self.stream.clone();
            input["ShardId"] = json!(self.id);
            input["ShardIteratorType"] = if let Some(after) = &self.after {
                input["StartingSequenceNumber"] = json!(after);
                json!("AFTER_SEQUENCE_NUMBER")
            } else if let Some(from_ms) = self.from_ms {
                // One millisecond earlier, in case the fraction is rounded up.
                input["Timestamp"] = json!(from_ms.saturating_sub(1) as f64 / 1e3);
                json!("AT_TIMESTAMP")
            } else {
                json!("TRIM_HORIZON")
            };
            let mut output = connection.stream("GetShardIterator", &input).await;
            let is_invalid = |error| has_code(error, "InvalidArgumentException");
            if output.as_ref().is_err_and(is_invalid) && !input["Timestamp"].take().is_null() {
                // The node finds the time in the future. But its clock may lag, as after a restart.
                let now_ms = std::time::UNIX_EPOCH.elapsed()?.as_millis() as u64;
                input["ShardIteratorType"] = if self.follow || self.from_ms > Some(now_ms) {
                    json!("LATEST")
                } else {
                    json!("TRIM_HORIZON")
                };
                output = connection.stream("GetShardIterator", &input).await;
            }
            self.iterator = output?["ShardIterator"].as_str().map(str::to_owned);
        }
        let input = json!({ "ShardIterator": self.iterator, "Limit": self.limit });
        connection.stream_bytes("GetRecords", input.to_string().into()).await
    }

    fn advance(&mut self, body: &Bytes) -> Result<Vec<SqlRecord>> {
        let output: Output<'_> = serde_json::from_str(str::from_utf8(body)?)?;
        let records = decode(&self.id, body, &output.records)?;
        if let Some(last) = output.records.last() {
            self.after = Some(last.sequence_number.to_owned());
            self.limit = (PAGE_BYTES * records.len() / body.len()).clamp(1, PAGE_RECORDS_MAX);
            if let Some(behind_ms) = self.behind_ms.filter(|_| !self.follow) {
                // This sum is the cluster's time at the previous call. Ending there needs no local
                // clock, and works even if producers are faster than the query.
                self.to_ms = self.to_ms.min(records[0].arrived_ms.saturating_add(behind_ms));
            }
        }
        let is_at_tip = output.millis_behind_latest == Some(0);
        if is_at_tip {
            self.due = Some(Instant::now() + PAUSE);
        }
        self.behind_ms = output.millis_behind_latest;
        self.iterator = output.next_shard_iterator;
        self.children = output.child_shards.unwrap_or_default();
        self.has_ended = self.iterator.is_none()
            || is_at_tip && !self.follow
            || records.last().is_some_and(|last| last.arrived_ms > self.to_ms);
        Ok(records)
    }
}

/// Makes records that share two buffers: `body` and the decoded data.
fn decode(shard: &str, body: &Bytes, records: &[Encoded<'_>]) -> Result<Vec<SqlRecord>> {
    let (mut data, mut ends) = (Vec::with_capacity(body.len() / 4 * 3), vec![0]);
    for record in records {
        base64_simd::STANDARD.decode_append(&*record.data, &mut data)?;
        ends.push(data.len());
    }
    let (data, shard) = (Bytes::from(data), Bytes::from(shard.to_owned()));
    let records = records.iter().zip(ends.windows(2)).map(|(record, ends)| SqlRecord {
        shard: shard.clone(),
        sequence_number: body.slice_ref(record.sequence_number.as_bytes()),
        partition_key: match &record.partition_key {
            Cow::Borrowed(key) => body.slice_ref(key.as_bytes()),
            Cow::Owned(key) => key.clone().into(),
        },
        arrived_ms: (record.approximate_arrival_timestamp * 1e3).round() as u64,
        data: data.slice(ends[0]..ends[1]),
        subsequence_number: 0,
    });
    Ok(records.collect())
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Output<'a> {
    #[serde(borrow)]
    records: Vec<Encoded<'a>>,
    next_shard_iterator: Option<String>,
    millis_behind_latest: Option<u64>,
    child_shards: Option<Vec<Child>>,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Encoded<'a> {
    sequence_number: &'a str,
    #[serde(borrow, default)]
    partition_key: Cow<'a, str>,
    approximate_arrival_timestamp: f64,
    #[serde(borrow)]
    data: Cow<'a, str>,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Child {
    shard_id: String,
    parent_shards: Vec<String>,
}
