//! Carries out message move tasks: decides which messages leave a queue for dead letters, and for
//! where.
//!
//! The catalog says which tasks run. The leader of each of the source's partitions lets messages go
//! a few at a time (`raft::machine::queue`, moves), no more than may be under way, and reports how
//! far it has got. Getting them to the other side is the courier's business. Whoever leads next
//! goes on from what the partition has counted.

use std::sync::Arc;
use std::time::Duration;

use node_core::routing::internal_client::InternalClient;
use node_core::routing::long_polls::Polls;
use node_core::workers::frame::{Need, Turn, Worker};
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::Wake;
use raft::types::GroupId;

mod destinations;
mod pace;
mod partition_task;

/// The pause before a part goes on that something was in the way of. The catalog's replica here may
/// also have yet to hear that the part has ended.
const PAUSE: Duration = Duration::from_millis(500);

/// What it needs to know and to reach.
pub(crate) struct MoveTaskRunner {
    /// Gives its commands.
    pub internal: InternalClient,
    /// Knows what this node leads.
    pub groups: Arc<Groups>,
    /// Learns that messages leave.
    pub polls: Arc<Polls>,
}

impl Worker for MoveTaskRunner {
    const NAME: &'static str = "move_tasks";
    /// Most parts of tasks sleep most of the time.
    const TURNS_MAX: usize = 1_024;
    const BYTES_MAX: usize = 256 << 20;

    fn hears(wake: Wake) -> bool {
        matches!(wake, Wake::NewLeader | Wake::MoveTask(_))
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.groups
    }

    fn look(&self, group: &Group) -> Need {
        match self.task_of(group.id()) {
            Some(_) => Need::Turn,
            None => Need::Nothing,
        }
    }

    async fn work(&self, turn: &Turn) -> Option<Duration> {
        let task = self.task_of(turn.group)?;
        self.run_partition_task(task, turn).await;
        Some(PAUSE)
    }
}

impl MoveTaskRunner {
    fn task_of(&self, id: GroupId) -> Option<u64> {
        self.internal.catalog.read(|catalog| catalog.move_task_in(id))
    }

    fn led(&self, id: GroupId) -> Option<Arc<Group>> {
        self.groups.get(id).filter(|group| group.leadership().leads)
    }
}
