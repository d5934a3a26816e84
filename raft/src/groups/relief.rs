//! Moves payloads to files early when the node's memory fills.

use super::Groups;

/// Replicas that are looked at before other tasks have their turn.
const GROUPS_AT_ONCE: usize = 256;

impl Groups {
    /// Takes a measurement of what the open replicas use, and the node's limit, in bytes. Starts
    /// checkpoints if payloads have to leave memory (`store/blobs/budget.rs`).
    pub async fn relieve_memory(&self, used_bytes: u64, limit_bytes: u64) {
        let budget = self.deps.checkpointer.budget();
        budget.set(used_bytes, limit_bytes);
        let Some(bytes_min) = budget.release_from() else {
            return;
        };
        for some in self.list().chunks(GROUPS_AT_ONCE) {
            for group in some.iter().filter(|group| group.unwritten_bytes() >= bytes_min) {
                // A replica that has stopped is found by the next look for faults.
                let _ = group.checkpoint().await;
            }
            tokio::task::yield_now().await;
        }
    }
}
