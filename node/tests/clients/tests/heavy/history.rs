//! What the workers of an application have printed.

use std::collections::{BTreeMap, BTreeSet};

/// A line of a worker.
#[derive(Clone, Debug)]
pub(super) struct Event {
    pub(super) at_ms: u64,
    pub(super) worker: usize,
    pub(super) shard: String,
    pub(super) what: What,
}

/// Places are sequence numbers. They are compared as text, because all have 56 digits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum What {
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

impl Event {
    pub(super) fn parse(worker: usize, line: &str) -> Option<Self> {
        let words: Vec<&str> = line.split(' ').collect();
        let (&[at_ms, what, shard], details) = words.split_first_chunk()?;
        let what = match (what, details) {
            ("lease", ["TRIM_HORIZON"]) => What::Lease { after: String::new() },
            ("lease", [after]) => What::Lease { after: (*after).to_owned() },
            ("record", [place, key, number]) => What::Record {
                place: (*place).to_owned(),
                key: (*key).to_owned(),
                number: number.parse().ok()?,
            },
            ("checkpoint", [place]) => What::Checkpoint { place: (*place).to_owned() },
            ("lost", []) => What::Lost,
            ("ended", []) => What::Ended,
            _ => return None,
        };
        Some(Self { at_ms: at_ms.parse().ok()?, worker, shard: shard.to_owned(), what })
    }
}

/// All events, and what follows from them.
#[derive(Default)]
pub(super) struct History {
    pub(super) events: Vec<Event>,
    /// The shards that each worker reads.
    held: BTreeMap<usize, BTreeSet<String>>,
    /// The shards that any worker has ever read.
    pub(super) begun: BTreeSet<String>,
    /// The greatest number of each key.
    pub(super) last: BTreeMap<String, u64>,
}

impl History {
    pub(super) fn add(&mut self, event: Event) {
        let held = self.held.entry(event.worker).or_default();
        match &event.what {
            What::Lease { .. } => {
                held.insert(event.shard.clone());
                self.begun.insert(event.shard.clone());
            }
            What::Lost | What::Ended => _ = held.remove(&event.shard),
            What::Record { key, number, .. } => {
                let last = self.last.entry(key.clone()).or_default();
                *last = (*last).max(*number);
            }
            What::Checkpoint { .. } => {}
        }
        self.events.push(event);
    }

    /// The shards that a worker reads.
    pub(super) fn held(&self, worker: usize) -> BTreeSet<String> {
        self.held.get(&worker).cloned().unwrap_or_default()
    }
}
