//! Estimates of the memory that an open replica takes.

use super::Group;
use crate::machine::Machine;
use crate::types::LogIndex;

/// Tasks, channels and openraft's state of a replica that was just opened. 3,000 shards with one
/// tiny record each took 154 KiB each.
const OPEN_BYTES: u64 = 160 << 10;
/// openraft allocates its queues ahead, and each entry makes more of them resident. Measured over
/// the first 2,000 entries of a replica.
const ENTRY_BYTES: u64 = 384;
/// The size of these queues (`examples/replica_memory.rs`).
const QUEUES_BYTES: u64 = 1_536 << 10;

impl Group {
    /// About how many bytes of memory this replica takes, with its state. Parking frees them.
    pub fn memory_bytes(&self) -> u64 {
        let queues = QUEUES_BYTES.min(self.replica.applied_since_open() * ENTRY_BYTES);
        OPEN_BYTES + queues + self.replica.read(Machine::memory_bytes)
    }

    /// At most so many bytes of payloads are in no checkpoint yet.
    pub(crate) fn unwritten_bytes(&self) -> u64 {
        let covered = self.log.bytes_before(LogIndex(self.replica.checkpointed()));
        let in_log = self.log.bytes_since_purge().saturating_sub(covered);
        let held = self.replica.read(|m| m.message_bytes().min(m.memory_bytes()));
        in_log.min(held)
    }
}
