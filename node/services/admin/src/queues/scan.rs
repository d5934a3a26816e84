//! One call's pass over a queue. It merges the partitions by send time, each in its own order.
//!
//! A token holds the next sequence of each partition. Sequences are replicated and never reused, so
//! a token works on any node and under any leader. A newer partition is read from its start.
//!
//! A backward pass merges by time of arrival, and leaves out newer partitions.

use api_wire::error::ApiError;
use futures::future::try_join_all;
use node_core::service::Backend;
use node_sqs::view::QueueView;
use raft::types::GroupId;

use super::read::{PeekBatch, PeekItem, PeekQuery, PeekRead};
use crate::matcher::foreign_token;

/// A call reads no further batch after it has passed this many messages or bytes.
const SCANNED_MAX: u64 = 10_000;
const SCANNED_BYTES_MAX: u64 = 16 << 20;
/// The partitions share this read-ahead, but each may hold one message of any size.
const AHEAD_BYTES: u64 = 1 << 20;
/// A scan lets other tasks run after this many bytes.
const YIELD_BYTES: u64 = 32 << 10;

pub(super) struct QueueScan<'a> {
    backend: &'a Backend,
    queue: &'a QueueView,
    query: PeekQuery,
    /// The number of messages that the partitions read ahead together.
    pub(super) ahead: usize,
    /// What is left of each partition's last read.
    batches: Vec<PeekBatch>,
    pub(super) scanned: u64,
    bytes: u64,
}

impl<'a> QueueScan<'a> {
    pub(super) fn new(
        backend: &'a Backend,
        queue: &'a QueueView,
        query: PeekQuery,
        token: Option<&str>,
    ) -> Result<QueueScan<'a>, ApiError> {
        let next = if query.is_backwards && token.is_none() { u64::MAX } else { 0 };
        let batches = queue.partitions.iter().map(|_| PeekBatch { next, ..PeekBatch::default() });
        let mut batches: Vec<PeekBatch> = batches.collect();
        if let Some(token) = token {
            let prefix = token_prefix(queue, &query);
            let sequences = token.strip_prefix(&prefix).ok_or_else(foreign_token)?;
            for (place, sequence) in sequences.split('.').enumerate() {
                let batch = batches.get_mut(place).ok_or_else(foreign_token)?;
                batch.next = sequence.parse().map_err(|_| foreign_token())?;
            }
        }
        Ok(QueueScan { backend, queue, query, ahead: 1_000, batches, scanned: 0, bytes: 0 })
    }

    /// The next message and its partition. `None` at the end, or when the call has done its share.
    pub(super) async fn next(&mut self) -> Result<Option<(GroupId, PeekItem)>, ApiError> {
        while self.batches.iter().any(needs_read) {
            if self.scanned >= SCANNED_MAX || self.bytes >= SCANNED_BYTES_MAX {
                return Ok(None);
            }
            self.read().await?;
            self.count_skipped();
        }
        let batches = self.batches.iter_mut().zip(&self.queue.partitions);
        let first = if self.query.is_backwards {
            let arrived_ms = |item: &PeekItem| item.died_ms.unwrap_or(item.sent_ms);
            batches.max_by_key(|(batch, _)| batch.items.front().map(arrived_ms))
        } else {
            batches.min_by_key(|(batch, _)| batch.items.front().map_or(u64::MAX, |one| one.sent_ms))
        };
        let next = first.and_then(|(batch, at)| Some((at.group, batch.items.pop_front()?)));
        if let Some((_, item)) = &next {
            self.scanned += 1;
            self.count_skipped();
            self.bytes += item.bytes;
            if self.bytes % YIELD_BYTES < item.bytes {
                tokio::task::yield_now().await;
            }
        }
        Ok(next)
    }

    pub(super) fn is_at_end(&self) -> bool {
        self.batches.iter().all(|batch| batch.is_last && batch.items.is_empty())
    }

    /// The token that continues after the last message returned.
    pub(super) fn token(&self) -> String {
        let including = |item: &PeekItem| item.sequence + u64::from(self.query.is_backwards);
        let next = |batch: &PeekBatch| batch.items.front().map_or(batch.next, including);
        let all: Vec<String> = self.batches.iter().map(|batch| next(batch).to_string()).collect();
        token_prefix(self.queue, &self.query) + &all.join(".")
    }

    async fn read(&mut self) -> Result<(), ApiError> {
        let (backend, count, mut reads) = (self.backend, self.batches.len(), Vec::new());
        for (batch, partition) in self.batches.iter_mut().zip(&self.queue.partitions) {
            if needs_read(batch) {
                let read = PeekRead {
                    group: partition.group.0,
                    from: batch.next,
                    messages_max: self.ahead.div_ceil(count),
                    bytes_max: AHEAD_BYTES / count as u64,
                    query: self.query.clone(),
                };
                reads.push(
                    async move { read.run(backend, partition).await.map(|new| *batch = new) },
                );
            }
        }
        try_join_all(reads).await.map(drop)
    }

    /// Counts the messages that the leaders left out and that the token has now passed.
    fn count_skipped(&mut self) {
        for batch in &mut self.batches {
            let first = batch.items.front_mut().map(|item| &mut item.skipped);
            self.scanned += std::mem::take(first.unwrap_or(&mut batch.skipped));
        }
    }
}

fn needs_read(batch: &PeekBatch) -> bool {
    batch.items.is_empty() && !batch.is_last
}

/// Tells a queue from all others, including earlier ones of its name. It has the direction too.
fn token_prefix(queue: &QueueView, query: &PeekQuery) -> String {
    let mark = if query.is_backwards { "n" } else { "" };
    format!("{mark}{:x}-{:x}-", queue.record.created_ms, queue.partition(0).group.0)
}
