//! About how many bytes of memory a partition takes: what a node that runs out of memory goes by.

use super::Queue;

/// A guess of what an entry of a window costs: its key twice, a time, and a small answer.
const WINDOW_ENTRY_BYTES: u64 = 150;

impl Queue {
    /// Payloads that are in memory, what each message takes beside its payload, and what is
    /// remembered of calls. Costs nothing: it is kept with every message that comes or goes.
    pub(super) fn bytes_in_memory(&self) -> u64 {
        let entries = self.invocations.len() + self.deduplication.len() + self.attempts.len();
        self.backlog.memory_bytes() + entries as u64 * WINDOW_ENTRY_BYTES
    }
}
