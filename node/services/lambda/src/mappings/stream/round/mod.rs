//! The decisions of a stream mapping for one shard. This module does no I/O and holds no payloads.
//!
//! A shard is processed in rounds. A round takes consecutive records and spreads them over lanes,
//! one for each concurrent invocation. All records of a partition key share a lane. A round ends
//! before the next begins. So each key's records stay in order.

use std::collections::{BTreeMap, VecDeque};

use raft::planted::{PlantedBug, planted};
use serde::{Deserialize, Serialize};

#[cfg(test)]
mod tests;

/// The limit on the JSON of a round's records. It leaves room for the rest of a 6 MiB event.
pub(super) const ROUND_BYTES_MAX: usize = 6_000_000;
/// More state than this ends a tumbling window early, as on AWS.
const STATE_BYTES_MAX: usize = 1 << 20;
/// A round ends after this many filtered records, so that the position moves.
const FILTERED_MAX: usize = 50_000;
/// A tumbling window waits this long for records that were stamped but not yet committed.
const WINDOW_GRACE_MS: u64 = 1_000;

/// A mapping's settings.
#[derive(Clone, Copy, Default)]
pub(super) struct RoundSettings {
    pub(super) batch_size: usize,
    pub(super) lanes: usize,
    pub(super) batching_ms: u64,
    /// 0 without tumbling windows. With them there is one lane.
    pub(super) tumbling_ms: u64,
    pub(super) bisects: bool,
    pub(super) retries_max: Option<u32>,
    pub(super) age_ms_max: Option<u64>,
}

/// A mapping's stored progress in a shard.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct MappingPosition {
    /// The index of the first record that is not settled.
    pub(super) next: u64,
    /// The open tumbling window, with the state of the records before `next`.
    pub(super) window: Option<TumblingWindow>,
    /// The end of the last complete window. A late record joins the window after it.
    pub(super) windows_end_ms: u64,
    /// Whether the shard is closed and all is settled. Only then may its children start.
    pub(super) is_finished: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct TumblingWindow {
    pub(super) start_ms: u64,
    pub(super) end_ms: u64,
    /// JSON.
    pub(super) state: String,
}

impl TumblingWindow {
    pub(super) fn is_too_large(&self) -> bool {
        self.state.len() > STATE_BYTES_MAX
    }
}

/// A record without its payload.
#[derive(Clone, Copy)]
pub(super) struct RoundEntry {
    pub(super) index: u64,
    pub(super) arrived_ms: u64,
}

/// The records of one invocation. A window's final invocation has none.
#[derive(Clone, Default)]
pub(super) struct RoundBatch {
    pub(super) entries: Vec<RoundEntry>,
    /// The failures that count towards the retry limit.
    pub(super) failures: u32,
    pub(super) last_failure: Option<BatchFailure>,
    /// Set once the batch is given up. It then goes to the failure destination.
    pub(super) condition: Option<DiscardCondition>,
}

/// Why a batch is given up. The names are AWS's.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub(super) enum DiscardCondition {
    RetryAttemptsExhausted,
    RecordAgeExceeded,
    MaximumPayloadSizeExceeded,
}

/// An invocation that failed in whole or in part.
#[derive(Clone, Default)]
pub(super) struct BatchFailure {
    /// The number of records before the first failed one.
    pub(super) succeeded: usize,
    pub(super) request_id: String,
    pub(super) version: String,
    pub(super) is_function_error: bool,
}

/// The result of one attempt at a batch. A `state` is the window's new state.
pub(super) enum BatchAttempt {
    /// The function processed the batch, or the failure destination has it.
    Settled {
        state: Option<String>,
    },
    Failed {
        failure: BatchFailure,
        state: Option<String>,
    },
    /// The function is not at fault, so no retry is used up.
    Deferred,
}

pub(super) struct ShardRound {
    rules: RoundSettings,
    /// The position once all batches are settled.
    pub(super) end: MappingPosition,
    /// Ends the round before this record, so that its batches are those that were adopted.
    pub(super) until: Option<u64>,
    lanes: Vec<VecDeque<RoundBatch>>,
    lane_of_key: BTreeMap<String, usize>,
    bytes: usize,
    filtered: usize,
    is_full: bool,
}

impl ShardRound {
    pub(super) fn new(rules: RoundSettings, mut start: MappingPosition) -> ShardRound {
        // After an update that turns windows off, the function no longer expects state.
        start.window.take_if(|_| rules.tumbling_ms == 0);
        ShardRound {
            rules,
            end: start,
            until: None,
            lanes: vec![VecDeque::new(); rules.lanes],
            lane_of_key: BTreeMap::new(),
            bytes: 0,
            filtered: 0,
            is_full: false,
        }
    }

    /// How many records to read next. Reads grow while filters drop records.
    pub(super) fn next_read_size(&self) -> usize {
        self.free_capacity().max(self.filtered)
    }

    fn free_capacity(&self) -> usize {
        let taken: usize = self.batches().map(|(_, batch)| batch.entries.len()).sum();
        self.rules.batch_size * self.rules.lanes - taken
    }

    /// Offers the next record, with the size of its JSON unless a filter drops it. Returns false if
    /// it belongs to the next round.
    pub(super) fn offer(&mut self, entry: RoundEntry, key: &str, bytes: Option<usize>) -> bool {
        let is_over =
            |window: &TumblingWindow| entry.arrived_ms >= window.end_ms || window.is_too_large();
        if self.is_full
            || (self.bytes > 0 && self.until.is_some_and(|until| entry.index >= until))
            || self.end.window.as_ref().is_some_and(is_over)
            || bytes.is_some_and(|bytes| !self.add(entry, key, bytes))
        {
            self.is_full = true;
            return false;
        }
        self.filtered += usize::from(bytes.is_none());
        self.end.next = entry.index + 1;
        true
    }

    fn add(&mut self, entry: RoundEntry, key: &str, bytes: usize) -> bool {
        let period = self.rules.tumbling_ms;
        let bytes_max = ROUND_BYTES_MAX - if period > 0 { STATE_BYTES_MAX } else { 0 };
        let size = |lane: &usize| self.lanes[*lane].front().map_or(0, |batch| batch.entries.len());
        let shortest = (0..self.lanes.len()).min_by_key(size);
        let lane = self.lane_of_key.get(key).copied().or(shortest).unwrap_or(0);
        if size(&lane) == self.rules.batch_size
            || (self.bytes > 0 && self.bytes + bytes > bytes_max)
        {
            return false;
        }
        if self.lanes.len() > 1 {
            self.lane_of_key.insert(key.to_owned(), lane);
        }
        self.lanes[lane].resize_with(1, RoundBatch::default);
        let batch = &mut self.lanes[lane][0];
        batch.entries.push(entry);
        batch.condition =
            (bytes > bytes_max).then_some(DiscardCondition::MaximumPayloadSizeExceeded);
        self.bytes += bytes;
        self.is_full = self.bytes >= bytes_max || self.free_capacity() == 0;
        if period > 0 && self.end.window.is_none() {
            let start_ms = entry.arrived_ms.max(self.end.windows_end_ms) / period * period;
            self.end.window = Some(TumblingWindow {
                start_ms,
                end_ms: start_ms + period,
                state: "{}".to_owned(),
            });
        }
        true
    }

    /// When the round starts even if no more records come.
    pub(super) fn due_ms(&self) -> Option<u64> {
        let window =
            self.end.window.as_ref().map(|window| {
                if window.is_too_large() { 0 } else { window.end_ms + WINDOW_GRACE_MS }
            });
        let batch = self.oldest().map(|oldest| oldest.arrived_ms + self.rules.batching_ms);
        window.into_iter().chain(batch).min()
    }

    /// Decides after a read whether the round starts. It may be empty, and only move the position.
    pub(super) fn start(&mut self, reached: RoundExtent, now_ms: u64) -> bool {
        let is_due = self.is_full
            || match reached {
                RoundExtent::Middle => false,
                RoundExtent::Tip => self.due_ms().is_some_and(|due_ms| due_ms <= now_ms),
                RoundExtent::End => true,
            };
        if is_due && self.is_settled() {
            match self.end.window {
                Some(_) => self.lanes[0].push_back(RoundBatch::default()),
                None => self.end.is_finished = reached == RoundExtent::End,
            }
        }
        is_due
            || self.filtered >= FILTERED_MAX
            || (self.is_settled() && reached == RoundExtent::Tip)
    }

    pub(super) fn is_settled(&self) -> bool {
        self.batches().next().is_none()
    }

    /// The next batch of each lane.
    pub(super) fn batches(&self) -> impl Iterator<Item = (usize, &RoundBatch)> {
        let lanes = self.lanes.iter().enumerate();
        lanes.filter_map(|(lane, batches)| Some((lane, batches.front()?)))
    }

    pub(super) fn oldest(&self) -> Option<&RoundEntry> {
        let firsts = self.batches().filter_map(|(_, batch)| batch.entries.first());
        firsts.min_by_key(|entry| entry.index)
    }

    /// Gives up the records that are too old, or that the shard no longer keeps.
    pub(super) fn expire(&mut self, now_ms: u64, is_kept: impl Fn(&RoundEntry) -> bool) {
        let limit_ms = self.rules.age_ms_max.map_or(0, |age| now_ms.saturating_sub(age));
        let is_window_old = self.end.window.as_ref().is_some_and(|open| open.end_ms < limit_ms);
        for lane in &mut self.lanes {
            let Some(batch) = lane.front().filter(|batch| batch.condition.is_none()) else {
                continue;
            };
            let is_old = |entry: &&RoundEntry| entry.arrived_ms < limit_ms || !is_kept(entry);
            let old = batch.entries.iter().take_while(is_old).count();
            if old > 0 || (batch.entries.is_empty() && batch.failures > 0 && is_window_old) {
                split(lane, old);
                lane[0].condition = Some(DiscardCondition::RecordAgeExceeded);
            }
        }
    }

    /// Applies the result of a lane's next batch. Returns whether to pause before the next attempt.
    pub(super) fn apply(&mut self, lane: usize, attempt: BatchAttempt) -> bool {
        let (state, pauses) = match attempt {
            BatchAttempt::Deferred => (None, true),
            BatchAttempt::Settled { state } => {
                let settled = self.lanes[lane].pop_front();
                if settled.is_some_and(|batch| batch.entries.is_empty())
                    && let Some(window) = self.end.window.take()
                    && !window.is_too_large()
                {
                    self.end.windows_end_ms = window.end_ms;
                }
                (state, false)
            }
            BatchAttempt::Failed { failure, state } => {
                (state.filter(|_| failure.succeeded > 0), self.fail(lane, failure))
            }
        };
        if let (Some(window), Some(state)) = (&mut self.end.window, state) {
            window.state = state;
            if window.is_too_large() {
                // The window's final invocation comes before the remaining records.
                self.end.next = self.oldest().map_or(self.end.next, |entry| entry.index);
                self.lanes[lane].clear();
            }
        }
        pauses
    }

    /// Returns whether the batch is retried as it is. Bisecting uses up no retry.
    fn fail(&mut self, lane: usize, failure: BatchFailure) -> bool {
        let (lane, succeeded) = (&mut self.lanes[lane], failure.succeeded);
        let batch = &mut lane[0];
        let size = batch.entries.len();
        batch.entries.drain(..succeeded);
        batch.last_failure = Some(failure);
        if self.rules.bisects && size > 1 {
            if succeeded == 0 {
                split(lane, size / 2);
            }
            return false;
        }
        batch.failures = batch.failures.saturating_add(1);
        if self.rules.retries_max.is_some_and(|max| batch.failures > max) {
            batch.condition = Some(DiscardCondition::RetryAttemptsExhausted);
        }
        batch.condition.is_none()
    }

    /// Where a successor must resume. `None` while the window's state is too large to store.
    pub(super) fn position(&self) -> Option<MappingPosition> {
        let oldest = self.oldest().filter(|_| !planted(PlantedBug::PositionAhead));
        let fits = !self.end.window.as_ref().is_some_and(TumblingWindow::is_too_large);
        fits.then(|| MappingPosition {
            next: oldest.map_or(self.end.next, |entry| entry.index),
            ..self.end.clone()
        })
    }
}

/// How far a round has read.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum RoundExtent {
    /// The shard has more records.
    Middle,
    /// The shard is open, and has no more records yet.
    Tip,
    /// The shard is closed, and has no more records.
    End,
}

/// Splits a lane's next batch after `count` records, if it has more.
fn split(lane: &mut VecDeque<RoundBatch>, count: usize) {
    let entries = lane[0].entries.split_off(count);
    if !entries.is_empty() {
        lane.insert(1, RoundBatch { entries, ..lane[0].clone() });
    }
}
