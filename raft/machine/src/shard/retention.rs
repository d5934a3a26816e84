//! Drops a shard's records when they outlive its retention, or exceed its size limit.
//!
//! Expired records are hidden at once, and dropped when their whole block has expired. A longer
//! retention does not revive them. An idle shard may learn of the change late, so the settings
//! carry the cutoff that held at the time of the change.

use raft_types::Millis;

use super::Shard;
use crate::command::shard::ConfigureShard;

/// The limit on blocks that one batch drops.
const EXPIRED_MAX: usize = 64;

impl Shard {
    /// Adopts the settings, if they are newer than the current ones.
    pub(super) fn configure(&mut self, now: Millis, mut settings: ConfigureShard) {
        if settings.version <= self.settings.version {
            return;
        }
        // The cutoff is taken out of the settings, so that the rows store it only once.
        let kept_since = Millis(std::mem::take(&mut settings.kept_since_ms));
        self.kept_since = self.kept_since.max(kept_since.min(now));
        self.settings = settings;
        self.kept_since = self.kept_since_at(now);
    }

    /// Advances the cutoff to `now`, and drops a bounded number of expired blocks.
    pub(super) fn expire(&mut self, now: Millis) {
        self.kept_since = self.kept_since_at(now);
        self.objects.drop_while(|object| object.newest_ms < self.kept_since.0);
        for _ in 0..EXPIRED_MAX {
            if !self.has_expired(now) {
                return;
            }
            // Objects are older than every block, so they must go first, or a hole would remain.
            self.objects.drop_before(u64::MAX);
            match self.blocks.front() {
                Some(_) => self.blocks.pop(),
                None => drop(self.open.clear()),
            }
        }
    }

    /// Returns the expiry cutoff at `now`: records that arrived earlier are hidden. A shard without
    /// a retention expires nothing new.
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

    /// Returns whether a block has expired at `now`, or the size limit is exceeded. The next
    /// command then drops blocks.
    pub fn has_expired(&self, now: Millis) -> bool {
        self.oldest().is_some_and(|oldest| oldest.newest_ms < self.kept_since_at(now).0)
            || (1..self.blocks.bytes()).contains(&self.settings.bytes_max)
    }
}
