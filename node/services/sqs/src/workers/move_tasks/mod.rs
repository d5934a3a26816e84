//! Runs message move tasks: selects the messages that leave a dead-letter queue, and their
//! destinations.
//!
//! The catalog lists the running tasks. The leader of each source partition releases messages in
//! small batches (`raft::machine::queue`, moves) and reports its progress. The number in transit is
//! bounded. The courier transfers them. A new leader resumes from the partition's counters.

use std::sync::Arc;
use std::time::Duration;

use node_core::routing::internal_client::InternalClient;
use node_core::routing::long_polls::LongPolls;
use node_core::workers::frame::{WorkNeed, Worker, WorkerTurn};
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::WorkerWake;
use raft::types::GroupId;

mod destinations;
mod pace;
mod partition_task;

/// Delay before resuming a blocked partition task. The local catalog replica may also not have seen
/// it end yet.
const PAUSE: Duration = Duration::from_millis(500);

/// The worker that runs move tasks.
pub(crate) struct MoveTaskRunner {
    /// Sends the worker's commands.
    pub internal: InternalClient,
    /// The Raft groups on this node.
    pub groups: Arc<Groups>,
    /// Brings a partition up to the current time before messages move.
    pub polls: Arc<LongPolls>,
}

impl Worker for MoveTaskRunner {
    const NAME: &'static str = "move_tasks";
    /// Partition tasks sleep most of the time.
    const TURNS_MAX: usize = 1_024;
    const BYTES_MAX: usize = 256 << 20;

    fn wakes_on(wake: WorkerWake) -> bool {
        matches!(wake, WorkerWake::NewLeader | WorkerWake::MoveTask(_))
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.groups
    }

    fn check(&self, group: &Group) -> WorkNeed {
        match self.task_of(group.id()) {
            Some(_) => WorkNeed::Turn,
            None => WorkNeed::Nothing,
        }
    }

    async fn work(&self, turn: &WorkerTurn) -> Option<Duration> {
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
