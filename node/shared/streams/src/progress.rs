//! How far the readers of a stream have got. The admin calls derive their lag from it.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// What one node knows about a reader.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct StreamReader {
    /// The name of the consumer, function, delivery stream or application.
    pub name: String,
    /// A few words about its state.
    pub detail: Option<String>,
    /// Its known positions, by shard number.
    pub shards: BTreeMap<u32, Progress>,
}

/// A reader's position in a shard. Of two reports, the greater one is newer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Progress {
    /// Orders the reports of a reader that can move backwards.
    pub version: u64,
    /// The index of the first unread record.
    pub next: u64,
    /// The reader needs no record that arrived earlier. 0 if that time is unknown.
    pub since_ms: u64,
}
