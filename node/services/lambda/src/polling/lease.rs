//! Keeps received messages invisible while a poller holds them, and gives them back.

use std::collections::BTreeMap;
use std::time::Duration;

use futures::future::join_all;
use node_core::routing::catalog::Partition;
use node_core::service::{Backend, fresh_invocation};
use raft::command::queue::{
    ChangeVisibility, DeliveryReceipt, QueueAnswer, QueueOp, QueueOutcome, UndoReceive,
    VisibilityEntry,
};
use raft::types::GroupId;
use tokio::time::{Instant, sleep_until, timeout_at};

use super::execute;

/// Deliveries with a common visibility timeout.
pub(crate) struct VisibilityLease<'a> {
    backend: &'a Backend,
    receipts: BTreeMap<GroupId, (Partition, Vec<DeliveryReceipt>)>,
    pub(crate) visibility: Duration,
    /// No delivery's timeout began before this.
    since: Instant,
}

impl<'a> VisibilityLease<'a> {
    /// An empty lease. Create it before the first receive.
    pub(crate) fn new(backend: &'a Backend, visibility: Duration) -> VisibilityLease<'a> {
        VisibilityLease { backend, receipts: BTreeMap::new(), visibility, since: Instant::now() }
    }

    pub(crate) fn add(&mut self, partition: &Partition, receipt: DeliveryReceipt) {
        let entry = self.receipts.entry(partition.group);
        entry.or_insert_with(|| (partition.clone(), Vec::new())).1.push(receipt);
    }

    /// The time of the next renewal.
    pub(crate) fn due(&self) -> Instant {
        self.since + self.visibility / 2
    }

    /// Restarts the timeouts if that is due. Returns whether the messages are still held.
    pub(crate) async fn renew(&mut self) -> bool {
        let now = Instant::now();
        if now < self.due() {
            return true;
        }
        self.since = now;
        self.hide(self.visibility).await
    }

    /// Renews the lease for as long as it is awaited. Returns once another consumer may have one of
    /// the messages.
    pub(crate) async fn until_lost(&mut self) {
        loop {
            sleep_until(self.due()).await;
            if timeout_at(self.since + self.visibility, self.renew()).await != Ok(true) {
                return;
            }
        }
    }

    /// Renews the lease while `work` runs. The work goes on if a renewal fails.
    pub(crate) async fn during<T>(&mut self, work: impl Future<Output = T>) -> T {
        let mut work = std::pin::pin!(work);
        loop {
            tokio::select! {
                biased;
                output = &mut work => return output,
                () = self.until_lost() => {}
            }
        }
    }

    /// Makes the messages visible after `delay`. Returns whether they were still held.
    pub(crate) async fn hide(&self, delay: Duration) -> bool {
        self.change(delay, |entries| QueueOp::ChangeVisibility(ChangeVisibility { entries })).await
    }

    /// Like [`VisibilityLease::hide`], but the deliveries no longer count as receives.
    pub(crate) async fn undo(&self, delay: Duration) {
        let undo = |entries| QueueOp::UndoReceive(UndoReceive { entries, attempt: String::new() });
        self.change(delay, undo).await;
    }

    async fn change(&self, delay: Duration, op: fn(Vec<VisibilityEntry>) -> QueueOp) -> bool {
        let entry = |receipt: &DeliveryReceipt| VisibilityEntry {
            receipt: Some(*receipt),
            visibility_ms: delay.as_millis() as u64,
        };
        let mut commands = Vec::new();
        for (partition, receipts) in self.receipts.values() {
            let op = op(receipts.iter().map(entry).collect());
            commands.push(execute(
                self.backend,
                partition,
                fresh_invocation(&self.backend.env),
                op,
                None,
            ));
        }
        // A function may delete its messages itself.
        let held = [QueueOutcome::Done, QueueOutcome::NoSuchMessage].map(i32::from);
        join_all(commands).await.iter().all(|answer| match answer {
            Some(QueueAnswer::Outcomes(all)) => all.outcomes.iter().all(|one| held.contains(one)),
            _ => false,
        })
    }
}
