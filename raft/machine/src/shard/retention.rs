//! Retention of a shard's records.
//!
//! Expired records are hidden at once, and dropped when their whole block has expired. A longer
//! retention does not revive them. A quiet shard may learn of the change late, so the settings
//! carry the cutoff at the time of the change.

use raft_types::Millis;

use super::Shard;
use crate::command::shard::Configure;

/// Blocks that are dropped with one batch.
const EXPIRED_MAX: usize = 64;

impl Shard {
    /// Adopts settings that are newer than its own.
    pub(super) fn configure(&mut self, now: Millis, mut settings: Configure) {
        if settings.version <= self.settings.version {
            return;
        }
        // Not kept among the settings: the rows have it once, as `kept_since`.
        let kept_since = Millis(std::mem::take(&mut settings.kept_since_ms));
        self.kept_since = self.kept_since.max(kept_since.min(now));
        self.settings = settings;
        self.kept_since = self.kept_since_at(now);
    }

    /// Hides what is too old at `now`, and drops blocks.
    pub(super) fn expire(&mut self, now: Millis) {
        self.kept_since = self.kept_since_at(now);
        self.objects.drop_while(|object| object.newest_ms < self.kept_since.0);
        for _ in 0..EXPIRED_MAX {
            if !self.has_expired(now) {
                return;
            }
            // A size limit must not leave a hole behind objects.
            self.objects.drop_before(u64::MAX);
            match self.blocks.front() {
                Some(_) => self.blocks.pop(),
                None => drop(self.open.clear()),
            }
        }
    }

    /// Records that arrived earlier than this are not shown at `now`. A shard that does not know
    /// its settings yet keeps everything.
    pub(super) fn kept_since_at(&self, now: Millis) -> Millis {
        let now = self.clock.clamp(now);
        match self.settings.retention_ms {
            0 => self.kept_since,
            // A record exactly as old as the retention has expired.
            retention => {
                let since = now.0.saturating_add(1).saturating_sub(retention);
                self.kept_since.max(Millis(since))
            }
        }
    }

    /// Whether blocks are too old at `now`, or too many. The next command drops some of them.
    pub fn has_expired(&self, now: Millis) -> bool {
        self.oldest().is_some_and(|oldest| oldest.newest_ms < self.kept_since_at(now).0)
            || (1..self.blocks.bytes()).contains(&self.settings.bytes_max)
    }
}
