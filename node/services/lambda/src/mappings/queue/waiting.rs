//! Stores which messages a poller has received, but no runner has yet. After a crash, the next
//! coordinator undoes these receives, so that they lead to no dead letter.
//!
//! No batch waits for a write. So the list can lack the receives of the last second, and can have
//! some that a runner got since.

use std::collections::BTreeSet;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Weak};
use std::time::Duration;

use api_sqs::receipt::ReceiptHandle;
use node_sqs::view::QueueView;
use parking_lot::Mutex;
use raft::command::queue::DeliveryReceipt;
use raft::types::GroupId;
use serde::{Deserialize, Serialize};
use tokio::sync::Notify;
use tokio::time::{Instant, sleep, sleep_until, timeout};
use tokio_util::sync::CancellationToken;

use crate::invoker::ResultClaim;
use crate::mappings::record::SourceMapping;
use crate::mappings::store::{StoredMappingItem, WAITING};
use crate::polling::VisibilityLease;
use crate::task::{LambdaTask, SETTLE};

const INTERVAL: Duration = Duration::from_secs(1);
/// Younger batches are left out, so a mapping whose batches start at once writes nothing.
const AGE_MIN: Duration = Duration::from_millis(200);
/// AWS's largest batch.
const DELIVERIES_MAX: usize = 10_000;
/// A mapping goes on without the list if that cannot be read for this long.
const READ_WAIT: Duration = Duration::from_secs(10);
const READ_PAUSE: Duration = Duration::from_millis(100);

/// The group, the sequence and the receive count.
type Delivery = (u64, u64, u32);

#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct List {
    term: u64,
    function_arn: String,
    deliveries: Vec<Delivery>,
}

/// The deliveries of one batch.
pub(super) struct BatchReceives {
    pub(super) claim: ResultClaim,
    since: Instant,
    deliveries: Mutex<Vec<Delivery>>,
}

impl BatchReceives {
    pub(super) fn add(&self, handle: &str) {
        self.deliveries.lock().extend(delivery(handle));
    }
}

#[derive(Default)]
pub(super) struct WaitingMessages {
    batches: Mutex<Vec<Weak<BatchReceives>>>,
    added: Notify,
    /// What runners turned out to have before `recovered`.
    adopted: Mutex<BTreeSet<Delivery>>,
    recovered: CancellationToken,
}

impl WaitingMessages {
    pub(super) fn begin_batch(&self) -> Arc<BatchReceives> {
        let (claim, deliveries) = Default::default();
        let batch = Arc::new(BatchReceives { claim, since: Instant::now(), deliveries });
        self.batches.lock().push(Arc::downgrade(&batch));
        self.added.notify_one();
        batch
    }

    pub(super) fn note_adopted(&self, handle: &str) {
        if !self.recovered.is_cancelled() {
            self.adopted.lock().extend(delivery(handle));
        }
    }

    /// Undoes the receives that an earlier coordinator has left. Call it before any receive.
    pub(super) async fn recover(
        &self,
        task: &LambdaTask,
        mapping: &SourceMapping,
        queue: &QueueView,
    ) {
        if !self.recovered.is_cancelled()
            && task.term.has_predecessor
            && let Ok(Some(list)) = timeout(READ_WAIT, read(task, mapping)).await
            // The poller before an update gives its messages back itself.
            && list.term != task.term.id
            && list.function_arn == mapping.function_arn
            && !list.deliveries.is_empty()
        {
            // A deposed coordinator may still undo them, and would hit the next receive.
            sleep_until(task.term.began + SETTLE + INTERVAL).await;
            let adopted = self.adopted.lock().clone();
            let mut lease = VisibilityLease::new(&task.backend, Duration::ZERO);
            for (group, sequence, delivery) in list.deliveries {
                if !adopted.contains(&(group, sequence, delivery))
                    && let Some(partition) = queue.of_group(GroupId(group))
                {
                    lease.add(partition, DeliveryReceipt { sequence, delivery });
                }
            }
            // A runner that has not polled yet may have one, so their groups stay locked.
            let hidden_ms =
                if mapping.is_fifo() { queue.settings.visibility_timeout_ms } else { 0 };
            lease.undo(Duration::from_millis(hidden_ms)).await;
        }
        self.recovered.cancel();
    }

    /// Keeps the stored list current. It never returns.
    pub(super) async fn keep(&self, task: &LambdaTask, mapping: &SourceMapping) {
        self.recovered.cancelled().await;
        self.adopted.lock().clear();
        let mut stored = None;
        loop {
            // The earlier list covers the messages that are received again meanwhile.
            sleep(INTERVAL).await;
            let (term, function_arn) = (task.term.id, mapping.function_arn.clone());
            let list = List { term, function_arn, deliveries: self.deliveries() };
            let is_empty = list.deliveries.is_empty();
            stored = write(task, mapping, stored, list).await;
            let has_batches = !self.batches.lock().is_empty();
            if stored.is_some() && is_empty && !has_batches {
                self.added.notified().await;
            }
        }
    }

    fn deliveries(&self) -> Vec<Delivery> {
        let (mut batches, mut all) = (self.batches.lock(), Vec::new());
        batches.retain(|batch| batch.strong_count() > 0);
        for batch in batches.iter().filter_map(Weak::upgrade) {
            let is_handed_out = batch.claim.is_dispatched().load(Ordering::SeqCst);
            if !is_handed_out && batch.since.elapsed() >= AGE_MIN {
                all.extend_from_slice(&batch.deliveries.lock());
                all.truncate(DELIVERIES_MAX);
            }
        }
        all
    }
}

async fn read(task: &LambdaTask, mapping: &SourceMapping) -> Option<List> {
    loop {
        match StoredMappingItem::<List>::read(&task.backend, &mapping.uuid, WAITING).await {
            Ok(stored) => return stored.value,
            Err(_) => sleep(READ_PAUSE).await,
        }
    }
}

/// Returns the item if it has these deliveries now.
async fn write(
    task: &LambdaTask,
    mapping: &SourceMapping,
    known: Option<StoredMappingItem<List>>,
    list: List,
) -> Option<StoredMappingItem<List>> {
    let mut stored = match known {
        Some(stored) => stored,
        None => StoredMappingItem::read(&task.backend, &mapping.uuid, WAITING).await.ok()?,
    };
    let was_empty = stored.value.as_ref().is_none_or(|old| old.deliveries.is_empty());
    if was_empty && list.deliveries.is_empty() {
        return Some(stored);
    }
    let is_written = stored.write(&task.backend, &list).await.ok()?;
    is_written.then_some(stored)
}

fn delivery(handle: &str) -> Option<Delivery> {
    let ReceiptHandle { group, sequence, delivery } = ReceiptHandle::parse(handle).ok()?;
    Some((group, sequence, delivery))
}
