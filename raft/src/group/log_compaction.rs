//! Bounds a group's log: triggers checkpoints, and purges the entries that they cover.
//!
//! openraft's own purging is off, because it keeps a fixed number of entries whatever their size.
//! Here the limits are in bytes. All groups share the WAL's segments, which are freed oldest first,
//! so one group that never purged would pin the space of all others. The node's maintenance task
//! (`groups/maintain.rs`) calls [`Group::limit_log`] with the current [`LogPressure`].

use openraft::LogIdOptionExt;
use openraft::async_runtime::WatchReceiver;

use super::{Group, ProposeError};
use crate::machine::{LogPolicy, Machine};
use crate::types::LogIndex;

/// The limit on checkpointed entries that are kept for lagging followers, in bytes.
const KEPT_BYTES_MAX: u64 = 8 << 20;

/// On a nearly full disk, a group checkpoints once this many bytes of its log are not covered. With
/// less, the payloads would stay in the rows, and be written more than once.
const DISK_BYTES_MAX: u64 = 4 << 20;

/// How urgently the WAL needs the space of a group's oldest entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LogPressure {
    None,
    /// The disk is nearly full.
    Disk,
    /// The WAL is over its budget, or has another reason to free these entries soon.
    Some,
    /// The WAL uses more than twice its budget, or is running out of space.
    Critical,
}

impl Group {
    /// Starts a checkpoint. Does nothing if no entry was applied since the last one, if one is
    /// running, or if the disk was full a moment ago.
    ///
    /// # Errors
    /// If the replica has stopped.
    pub async fn checkpoint(&self) -> Result<(), ProposeError> {
        let has_changes = *self.replica.applied().borrow() > self.replica.checkpointed();
        if !has_changes || self.replica.is_checkpointing() || !self.replica.may_have_space() {
            return Ok(());
        }
        self.replica.note_role(!self.leadership().leads);
        self.raft.trigger().snapshot().await.map_err(|_| ProposeError::Stopped)
    }

    /// Frees the memory of entries that are applied here and, on a leader, that all followers have.
    /// The machine has its own copy of their messages.
    pub(super) fn trim_cache(&self) {
        let mut end = {
            let metrics = self.metrics.borrow_watched();
            let matched = metrics.replication.iter().flatten().map(|(_, last)| *last);
            matched.fold(metrics.last_applied, Ord::min).next_index()
        };
        if self.log_policy().is_bulk {
            // While a follower is absent, bulk data would fill the cache that other groups need.
            end = end.max(self.replica.checkpointed());
        }
        self.log.uncache_before(LogIndex(end));
    }

    /// Purges the entries that a durable checkpoint covers, except the last `keep_bytes`. Unless
    /// `is_critical`, a leader also keeps the entries that follow a snapshot that it has sent.
    /// openraft delays the purge while replication still reads the entries.
    async fn purge_checkpointed(
        &self,
        keep_bytes: u64,
        is_critical: bool,
    ) -> Result<(), ProposeError> {
        let covered = LogIndex(self.replica.checkpointed());
        let mut first = self.log.first_within(covered, keep_bytes);
        let senders = self.replica.senders();
        if !is_critical
            && self.leadership().leads
            && let Some(needed) = senders.first_needed()
        {
            first = first.min(LogIndex(needed));
        }
        if first.0 <= self.log.range().start {
            return Ok(());
        }
        if senders.drop_before(first.0) {
            tracing::warn!(group = %self.id, "the log cannot keep the entries that follow a snapshot in transfer");
        }
        // At the start, the state may be ahead of its checkpoint, and openraft regards that state
        // as a snapshot. So this limit comes from the durable checkpoint, not from openraft.
        let last = first.0 - 1;
        self.raft.trigger().purge_log(last).await.map_err(|_| ProposeError::Stopped)
    }

    /// Whether [`Group::limit_log`] has nothing to do until the replica changes or pressure arises.
    pub(crate) fn is_within_limits(&self, checkpoint_bytes: u64) -> bool {
        let policy = self.log_policy();
        self.log.bytes_since_purge() <= KEPT_BYTES_MAX.min(checkpoint_bytes)
            && self.replica.senders().is_empty()
            && !self.keeps_uploaded_blocks()
            && !policy.wants_checkpoint
            && policy.checkpoint_bytes_max.is_none_or(|max| self.uncovered_bytes() <= max)
    }

    pub(crate) fn log_policy(&self) -> LogPolicy {
        self.replica.read(Machine::log_policy)
    }

    /// The bytes of the entries that no checkpoint covers.
    fn uncovered_bytes(&self) -> u64 {
        let covered = self.log.bytes_before(LogIndex(self.replica.checkpointed()));
        self.log.bytes_since_purge().saturating_sub(covered)
    }

    /// Starts a checkpoint once the log has grown by `checkpoint_bytes`, and purges covered
    /// entries. Under pressure, it purges all covered entries. A group of bulk data usually purges
    /// only a quarter of them with each call.
    ///
    /// # Errors
    /// If the replica has stopped.
    pub(crate) async fn limit_log(
        &self,
        checkpoint_bytes: u64,
        pressure: LogPressure,
    ) -> Result<(), ProposeError> {
        self.tick_senders();
        if self.keeps_uploaded_blocks() {
            self.checkpoint().await?;
        }
        let is_requested = self.backpressure.take_purge_request();
        let pressure = match (is_requested, pressure) {
            (true, LogPressure::None | LogPressure::Disk) => LogPressure::Some,
            _ => pressure,
        };
        if pressure == LogPressure::Disk {
            self.purge_checkpointed(0, false).await?;
            if self.uncovered_bytes() > DISK_BYTES_MAX {
                self.checkpoint().await?;
            }
            return Ok(());
        }
        let policy = self.log_policy();
        if pressure != LogPressure::None {
            // Bulk data keeps the WAL at its budget. If it purged everything, a follower that was
            // restarting just then would need a snapshot.
            let keep_bytes = match pressure {
                LogPressure::Some if policy.is_bulk && !is_requested => {
                    self.log.bytes_before(LogIndex(self.replica.checkpointed())) / 4 * 3
                }
                _ => 0,
            };
            self.purge_checkpointed(keep_bytes, pressure == LogPressure::Critical).await?;
            return self.checkpoint().await;
        }
        if policy.wants_checkpoint {
            self.checkpoint().await?;
        }
        let mut keep_bytes = KEPT_BYTES_MAX.min(checkpoint_bytes);
        let mut checkpoint_bytes = checkpoint_bytes;
        if let Some(bytes_max) = policy.checkpoint_bytes_max {
            // A follower that misses purged entries needs a snapshot. So a machine's early
            // checkpoints must not shorten the log.
            keep_bytes = keep_bytes.max(checkpoint_bytes / 2);
            checkpoint_bytes = checkpoint_bytes.min(bytes_max);
        }
        let bytes = self.log.bytes_since_purge();
        if bytes <= keep_bytes.min(checkpoint_bytes) {
            return Ok(());
        }
        let covered = self.log.bytes_before(LogIndex(self.replica.checkpointed()));
        if covered > keep_bytes {
            self.purge_checkpointed(keep_bytes, false).await?;
        }
        if bytes.saturating_sub(covered) > checkpoint_bytes {
            self.checkpoint().await?;
        }
        Ok(())
    }
}
