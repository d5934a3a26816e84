//! Runs a move task on one partition.

use std::time::Duration;

use node_core::routing::router::RouteError;
use node_core::workers::frame::{WorkerBudget, WorkerTurn};
use raft::command::catalog::CatalogOp;
use raft::command::move_tasks::{MovePart, MoveStatus, MoveTask, ReportMoveTask};
use raft::command::queue::{MessageToMove, MoveMessages, QueueOp};
use raft::group::Group;
use raft::machine::queue::{MoveProgress, Queue};
use raft::planted::{PlantedBug, planted};
use raft::types::{GroupId, Millis};
use tokio::time::Instant;

use super::pace::MoveTaskPacer;
use super::{MoveTaskRunner, destinations};

/// Maximum messages in transit: enough to keep the courier busy.
const UNDER_WAY_MAX: usize = 1_000;
/// SQS's message size limit.
const MESSAGE_BYTES_MAX: usize = 1 << 20;
/// How long to wait for a change before looking again.
const PAUSE: Duration = Duration::from_millis(200);
/// How often progress is reported.
const REPORT_INTERVAL: Duration = Duration::from_secs(1);
/// How long the catalog may take to catch up.
const TIMEOUT: Duration = Duration::from_secs(2);
/// SQS ends a task that takes longer.
const SPAN: Millis = Millis(36 * 60 * 60 * 1000);
/// The failure reason for that timeout. SQS's wording is unknown, so this one is ours.
const TOO_LONG: &str = "TaskTimedOut";

/// The next action of a partition task.
enum Next {
    /// Run another step immediately.
    Step,
    /// Wait for a change, then run another step.
    Wait,
    /// Stop: this partition is finished.
    End,
}

/// The time and content of the last progress report.
#[derive(Default)]
struct Reported {
    at: Option<Instant>,
    moved: Option<u64>,
}

impl MoveTaskRunner {
    /// Moves messages until the partition is finished, leadership is lost, a step fails, or the
    /// turn ends.
    pub(super) async fn run_partition_task(&self, number: u64, turn: &WorkerTurn) {
        let origin = turn.group;
        let task = |runner: &MoveTaskRunner| {
            runner.internal.catalog.read(|c| c.move_task(number).cloned())
        };
        let mut pace = task(self).map_or(MoveTaskPacer::new(0, 1), |task| {
            MoveTaskPacer::new(task.rate_max, task.parts.len())
        });
        let mut reported = Reported::default();
        while !turn.is_over() {
            let (group, task) = (self.led(origin), task(self));
            let (Some(group), Some(task)) = (group, task) else {
                return;
            };
            if !task.is_active() {
                return;
            }
            let mut applied = group.replica().applied();
            applied.mark_unchanged();
            match self.step(&group, &task, turn.budget(), &mut pace, &mut reported).await {
                Ok(Next::Step) => {}
                Ok(Next::Wait) => {
                    // Check again even if nothing has changed.
                    let _ = tokio::time::timeout(PAUSE, applied.changed()).await;
                }
                Ok(Next::End) => return,
                Err(error) => {
                    tracing::debug!(task = number, %origin, %error, "messages cannot move yet");
                    return;
                }
            }
        }
    }

    async fn step(
        &self,
        group: &Group,
        task: &MoveTask,
        budget: &WorkerBudget,
        pace: &mut MoveTaskPacer,
        reported: &mut Reported,
    ) -> Result<Next, RouteError> {
        // Expired messages are skipped one by one under the state lock. Catch up first, so that
        // only the leftovers of one batch remain.
        self.polls.catch_up_with_time(group).await;
        if self.polls.has_timed_backlog(group) {
            return Ok(Next::Wait);
        }
        let Some(progress) = read(group, |queue| queue.move_progress(task.number)).flatten() else {
            if read(group, Queue::latest_move).is_some_and(|latest| latest > task.number) {
                // This node does not know yet that the task has ended.
                return Ok(Next::Wait);
            }
            self.command(group, task, Vec::new(), false).await?;
            return Ok(Next::Step);
        };
        let goes_on = task.status() == MoveStatus::Running && task.failure.is_empty();
        let is_late = Millis(task.started_ms).after(SPAN) < self.internal.catalog.time();
        let failure = if is_late && task.failure.is_empty() {
            Some(TOO_LONG)
        } else if goes_on && !progress.closed && progress.in_transit < UNDER_WAY_MAX {
            let (left, failure) = self.move_some(group, task, budget, pace.batch()).await?;
            if left > 0 {
                self.report(group, task, &progress, None, reported).await?;
                pace.after(left).await;
                return Ok(Next::Step);
            }
            failure
        } else {
            None
        };
        if let Some(reason) = failure {
            self.report(group, task, &progress, Some((false, reason)), reported).await?;
        }
        let is_over = !goes_on || failure.is_some() || !progress.has_remaining;
        let closed = progress.closed || (is_over && planted(PlantedBug::MoveUnclosed));
        if is_over && !closed {
            // Close the move, so that a new leader with a stale catalog does not continue it.
            self.command(group, task, Vec::new(), true).await?;
            return Ok(Next::Step);
        }
        let end = closed && progress.in_transit == 0;
        let last = end.then_some((true, ""));
        self.report(group, task, &progress, last, reported).await?;
        Ok(if end { Next::End } else { Next::Wait })
    }

    /// Releases up to `max` messages. Returns their count, and the failure reason if the next one
    /// cannot move.
    async fn move_some(
        &self,
        group: &Group,
        task: &MoveTask,
        budget: &WorkerBudget,
        max: usize,
    ) -> Result<(usize, Option<&'static str>), RouteError> {
        let mut held = budget.reserve(max * MESSAGE_BYTES_MAX).await;
        let messages = match read(group, |queue| queue.movable(max)) {
            Some(messages) => {
                let messages = group.read_payloads(messages).await;
                messages.map_err(|_| RouteError::Unavailable(group.id()))?
            }
            None => Vec::new(),
        };
        held.keep(messages.iter().map(prost::Message::encoded_len).sum());
        let catalog = &self.internal.catalog;
        let (mut moved, mut failure) = destinations::of(task, &messages, catalog);
        if failure.is_some() && moved.is_empty() {
            // Catch up with the catalog before failing the task for an unknown queue.
            let caught_up = catalog.catch_up(TIMEOUT).await;
            caught_up.map_err(|_| RouteError::Unavailable(GroupId::CATALOG))?;
            (moved, failure) = destinations::of(task, &messages, catalog);
        }
        let count = moved.len();
        if count > 0 {
            self.command(group, task, moved, false).await?;
        }
        Ok((count, failure))
    }

    /// Releases messages. With `close`, no more may follow.
    async fn command(
        &self,
        group: &Group,
        task: &MoveTask,
        messages: Vec<MessageToMove>,
        close: bool,
    ) -> Result<(), RouteError> {
        let command = MoveMessages { task: task.number, messages, close };
        self.internal.queue(group.id(), QueueOp::Move(command)).await
    }

    /// Reports progress periodically, or immediately if `end` is set. `end` holds whether the
    /// partition is finished, and the failure reason.
    async fn report(
        &self,
        group: &Group,
        task: &MoveTask,
        progress: &MoveProgress,
        end: Option<(bool, &str)>,
        reported: &mut Reported,
    ) -> Result<(), RouteError> {
        let is_due = reported.at.is_none_or(|at| at.elapsed() >= REPORT_INTERVAL);
        if end.is_none() && (!is_due || reported.moved == Some(progress.moved)) {
            return Ok(());
        }
        let (ended, failure) = end.unwrap_or_default();
        let report = ReportMoveTask {
            number: task.number,
            part: Some(MovePart {
                group: group.id().0,
                to_move: Some(progress.to_move),
                moved: progress.moved,
                ended,
            }),
            failure: failure.to_owned(),
        };
        self.internal.catalog(CatalogOp::ReportMoveTask(report)).await?;
        *reported = Reported { at: Some(Instant::now()), moved: Some(progress.moved) };
        Ok(())
    }
}

fn read<T>(group: &Group, mut read: impl FnMut(&Queue) -> T) -> Option<T> {
    group.replica().read(|machine| machine.as_queue().map(&mut read))
}
