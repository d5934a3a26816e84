//! Transfers a full node's leaderships to nodes with space. As a follower, it may then fall behind
//! while the others continue (`raft/src/group/backpressure.rs`).

use std::sync::Arc;
use std::time::Duration;

use raft::groups::Groups;
use raft::peers::Peers;
use tokio_util::sync::CancellationToken;

use super::leader_transfer;

/// How often the node checks whether it is full. Sends wait for the transfer meanwhile.
const INTERVAL: Duration = Duration::from_millis(150);
/// Transfers that begin at one check. Each is an election.
const AT_ONCE_MAX: usize = 64;

/// Transfers leaderships whenever this node is full, until `stop`.
///
/// # Errors
/// Never fails.
pub(crate) async fn step_down(
    groups: Arc<Groups>,
    peers: Arc<Peers>,
    stop: CancellationToken,
) -> anyhow::Result<()> {
    let mut interval = groups.cadence().every(INTERVAL);
    while stop.run_until_cancelled(interval.tick()).await.is_some() {
        if !groups.shortages().is_full(groups.node_id()) {
            continue;
        }
        let mut led = groups.list();
        led.retain(|group| group.leadership().leads);
        led.sort_by_cached_key(|group| group.unused_for());
        let mut transfers = 0;
        for group in led {
            let has_more_room = |node| group.has_more_room_on(node);
            if let Ok(to) = leader_transfer::hand_over(&group, &peers, has_more_room).await {
                tracing::debug!(group = %group.id(), %to, "this node is full; another is to lead");
                transfers += 1;
            }
            if transfers == AT_ONCE_MAX {
                break;
            }
        }
    }
    Ok(())
}
