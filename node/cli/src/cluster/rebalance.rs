//! `millrace cluster rebalance`: waits until replicas and leaders are evenly placed.

use node_client::progress::ProgressDisplay;

use super::admin_client::{AdminClient, POLL_INTERVAL};

/// Consecutive idle polls before the cluster counts as balanced. The moves that follow a change are
/// planned with a short delay.
const IDLE_POLLS: u32 = 4;

impl AdminClient {
    /// Waits until no move is in progress or needed.
    pub(super) async fn await_balanced(&mut self) -> anyhow::Result<()> {
        let mut bar = ProgressDisplay::default();
        let mut idle_polls = 0;
        while idle_polls < IDLE_POLLS {
            let status = self.status().await?;
            let moving = status
                .groups
                .iter()
                // A group without any replica cannot move.
                .filter(|group| !group.moving.is_empty() && !group.replica_states.is_empty())
                .count();
            let led_elsewhere = status.groups.iter().filter(|group| {
                group.kind == "queue"
                    && group.leader.is_some()
                    && group.leader.as_ref() != group.replicas.first()
            });
            let pending = moving as u64 + led_elsewhere.count() as u64;
            let left = status.planned.unwrap_or(0) + pending;
            bar.set_remaining(left, "groups to move");
            let is_even = status.planned.is_some() && left == 0;
            idle_polls = if is_even { idle_polls + 1 } else { 0 };
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        bar.done();
        Ok(())
    }
}
