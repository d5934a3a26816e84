//! What the workers of an application have printed.

use std::collections::{BTreeMap, BTreeSet};

/// A line of a worker.
#[derive(Clone, Debug)]
pub(super) struct WorkerEvent {
    pub(super) at_ms: u64,
    pub(super) worker: usize,
    pub(super) shard: String,
    pub(super) action: WorkerAction,
}

/// Places are sequence numbers. They are compared as text, because all have 56 digits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum WorkerAction {
    /// The worker reads the shard from now on. The place is empty at the shard's beginning.
    Lease {
        after: String,
    },
    Record {
        place: String,
        key: String,
        number: u64,
    },
    Checkpoint {
        place: String,
    },
    /// Another worker reads the shard.
    Lost,
    /// The shard is closed, and the worker has read it to its end.
    Ended,
}

impl WorkerEvent {
    pub(super) fn parse(worker: usize, line: &str) -> Option<Self> {
        let words: Vec<&str> = line.split(' ').collect();
        let (&[at_ms, action, shard], details) = words.split_first_chunk()?;
        let action = match (action, details) {
            ("lease", ["TRIM_HORIZON"]) => WorkerAction::Lease { after: String::new() },
            ("lease", [after]) => WorkerAction::Lease { after: (*after).to_owned() },
            ("record", [place, key, number]) => WorkerAction::Record {
                place: (*place).to_owned(),
                key: (*key).to_owned(),
                number: number.parse().ok()?,
            },
            ("checkpoint", [place]) => WorkerAction::Checkpoint { place: (*place).to_owned() },
            ("lost", []) => WorkerAction::Lost,
            ("ended", []) => WorkerAction::Ended,
            _ => return None,
        };
        Some(Self { at_ms: at_ms.parse().ok()?, worker, shard: shard.to_owned(), action })
    }
}

/// All events, and what follows from them.
#[derive(Default)]
pub(super) struct WorkerHistory {
    pub(super) events: Vec<WorkerEvent>,
    /// The shards that each worker reads.
    held: BTreeMap<usize, BTreeSet<String>>,
    /// The shards that any worker has ever read.
    pub(super) started_shards: BTreeSet<String>,
    /// The greatest number of each key.
    pub(super) last: BTreeMap<String, u64>,
}

impl WorkerHistory {
    pub(super) fn add(&mut self, event: WorkerEvent) {
        let held = self.held.entry(event.worker).or_default();
        match &event.action {
            WorkerAction::Lease { .. } => {
                held.insert(event.shard.clone());
                self.started_shards.insert(event.shard.clone());
            }
            WorkerAction::Lost | WorkerAction::Ended => _ = held.remove(&event.shard),
            WorkerAction::Record { key, number, .. } => {
                let last = self.last.entry(key.clone()).or_default();
                *last = (*last).max(*number);
            }
            WorkerAction::Checkpoint { .. } => {}
        }
        self.events.push(event);
    }

    /// The shards that a worker reads.
    pub(super) fn held(&self, worker: usize) -> BTreeSet<String> {
        self.held.get(&worker).cloned().unwrap_or_default()
    }
}
