//! Compares replica states in the background. A node goes slowly through the groups that it leads,
//! one at a time. It skips groups that have not changed since their last comparison.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use node_core::workers::frame::{PanicGuard, Sweep, after};
use raft::group::Group;
use raft::groups::Groups;
use raft::types::GroupId;
use tokio::time::Instant;

/// Interval between checks for a due group. At most one group is compared per interval.
const INTERVAL: Duration = Duration::from_secs(5);
/// A group is not compared again before this time has passed.
const COMPARE_INTERVAL: Duration = Duration::from_secs(3_600);
/// Pause between two 256 KiB slices of a state.
const PAUSE: Duration = Duration::from_secs(1);

/// When a group was compared, and what it had applied then.
struct Compared {
    at: Instant,
    applied: u64,
}

/// Compares the replicas of the groups that this node leads.
pub(crate) struct VerifyWorker(pub Arc<Groups>);

impl Sweep for VerifyWorker {
    const NAME: &'static str = "verify";

    async fn sweep(&self, guard: &PanicGuard) {
        let mut interval =
            tokio::time::interval_at(after(Instant::now(), COMPARE_INTERVAL), INTERVAL);
        interval.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
        let mut compared = BTreeMap::new();
        loop {
            interval.tick().await;
            let Some(group) = next(&self.0, &mut compared) else {
                continue;
            };
            let id = group.id();
            match guard.run(id, group.verify(PAUSE)).await {
                Some(Ok(pass)) => {
                    tracing::debug!(group = %id, slices = pass.slices, "the replicas were compared");
                }
                Some(Err(error)) => {
                    tracing::debug!(group = %id, %error, "the replicas cannot be compared now");
                }
                None => {}
            }
            let (at, applied) = (Instant::now(), group.progress().applied);
            compared.insert(id, Compared { at, applied });
        }
    }
}

/// Picks the due group led here that has gone longest without a comparison.
fn next(groups: &Groups, compared: &mut BTreeMap<GroupId, Compared>) -> Option<Arc<Group>> {
    let led = groups.list().into_iter().filter(|group| group.leadership().leads);
    let led: Vec<Arc<Group>> = led.collect();
    compared.retain(|id, _| led.binary_search_by_key(id, |group| group.id()).is_ok());
    let is_due = |group: &&Arc<Group>| {
        compared.get(&group.id()).is_none_or(|last| {
            last.at.elapsed() >= COMPARE_INTERVAL && last.applied != group.progress().applied
        })
    };
    let due = led.iter().filter(is_due);
    due.min_by_key(|group| compared.get(&group.id()).map(|last| last.at)).cloned()
}
