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
    pub shards: BTreeMap<u32, ReaderProgress>,
}

/// A reader's position in a shard. Of two reports, the greater one is newer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ReaderProgress {
    /// Orders the reports of a reader that can move backwards.
    pub version: u64,
    /// The index of the first unread record.
    pub next: u64,
    /// The reader needs no record that arrived earlier. 0 if that time is unknown.
    pub since_ms: u64,
}

/// The records that a reader has missed if it asked for the index `from`, and got `first`.
///
/// A recovery or a restore leaves whole steps of indexes unused. The reader may also have been
/// ahead of the state that was restored, which makes the gap a little less than a step.
pub fn missed_records(from: u64, first: u64) -> u64 {
    const RECOVERY_STEP: u64 = 1 << 40;
    let gap = first.saturating_sub(from) % RECOVERY_STEP;
    if gap < RECOVERY_STEP / 2 { gap } else { 0 }
}
