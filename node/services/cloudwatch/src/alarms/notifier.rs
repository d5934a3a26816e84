//! The worker that delivers the pending notifications of alarms and Auto Scaling groups.
//!
//! A topic gets them in the order of their item numbers, and ignores numbers that it has seen. So a
//! new leader may send them again. Each topic has its own lane, and blocks no other.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use api_cloudwatch::alarm::{AlarmDefinition, HistoryEntry};
use api_wire::arn::Arn;
use api_wire::error::service_unavailable;
use futures::StreamExt;
use futures::stream::FuturesUnordered;
use node_core::access::Requester;
use node_core::service::Backend;
use node_core::service::destinations::{MessageTransfer, NumberedMessage, TransferError};
use node_core::workers::frame::{WorkNeed, Worker, WorkerTurn};
use node_shared::records::{
    self, OWNER_BYTES, PendingNotification, RecordStore, RecordTransaction, decode, led_group,
    local_items,
};
use raft::command::items::StoredItem;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::WorkerWake;
use tokio::time::{sleep, timeout};

use super::{AlarmOutcomes, Result};

/// Beyond this, the oldest notifications of an account and region are dropped.
const PENDING_BYTES_MAX: usize = 16 << 20;
/// The notifications that a lane takes at a time.
const LANE_ITEMS_MAX: usize = 100;
const LANES_MAX: usize = 256;
const BLOCKED_PAUSE: Duration = Duration::from_secs(1);
/// How often a turn with slow lanes looks for new notifications. It hears no wakes.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

pub(super) struct AlarmNotifier {
    pub(super) backend: Backend,
    pub(super) outcomes: Arc<AlarmOutcomes>,
}

impl Worker for AlarmNotifier {
    const NAME: &'static str = "alarm_notifications";
    const TURNS_MAX: usize = 64;
    const BYTES_MAX: usize = 32 << 20;

    fn wakes_on(wake: WorkerWake) -> bool {
        records::wakes_on(wake)
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.backend.groups
    }

    fn check(&self, group: &Group) -> WorkNeed {
        records::need::<PendingNotification>(&self.backend, group)
    }

    async fn work(&self, turn: &WorkerTurn) -> Option<Duration> {
        let state = &RecordStore::of_group(&self.backend, turn.group)?;
        let (mut busy, mut lanes) = (BTreeSet::new(), FuturesUnordered::new());
        let pending = |group: Arc<Group>| local_items::<PendingNotification>(&group);
        while let Some(items) = led_group(self.groups(), turn.group).map(pending) {
            let dropped = state.trim(&items, PENDING_BYTES_MAX).await;
            if dropped > 0 {
                self.outcomes.add(false, dropped);
                tracing::warn!(group = %turn.group, dropped, "too many notifications were pending");
            }
            let mut by_topic: BTreeMap<_, Vec<StoredItem>> = BTreeMap::new();
            for item in items.into_iter().skip(dropped) {
                by_topic.entry(item.key.slice(..OWNER_BYTES)).or_default().push(item);
            }
            for (topic, mut items) in by_topic {
                items.truncate(LANE_ITEMS_MAX);
                if !turn.is_over() && busy.len() < LANES_MAX && busy.insert(topic.clone()) {
                    lanes.push(async move {
                        if self.deliver(turn, state, items).await.is_err() {
                            sleep(BLOCKED_PAUSE).await;
                        }
                        topic
                    });
                }
            }
            let drained = async {
                while let Some(topic) = lanes.next().await {
                    busy.remove(&topic);
                }
            };
            if timeout(POLL_INTERVAL, drained).await.is_ok() {
                break;
            }
        }
        Some(Duration::ZERO)
    }
}

impl AlarmNotifier {
    async fn deliver(
        &self,
        turn: &WorkerTurn,
        state: &RecordStore,
        items: Vec<StoredItem>,
    ) -> Result<()> {
        for item in items {
            let _held = turn.budget().reserve(2 * item.value.len()).await;
            let (name, notification) = decode::<PendingNotification>(&item.value)?;
            let error = match self.transfer(turn, item.number, &notification).await {
                Ok(0) => None,
                Ok(_) => Some("the destination rejects the message's size or content".to_owned()),
                Err(TransferError::Unavailable) => return Err(service_unavailable()),
                Err(error) => Some(error.to_string()),
            };
            state.update(|transaction| finish(transaction, &name, error.as_deref())).await?;
            self.outcomes.add(error.is_none(), 1);
            if let Some(error) = error {
                let PendingNotification { source, topic, .. } = notification;
                tracing::warn!(source, topic, error, "a notification was dropped");
            }
        }
        Ok(())
    }

    async fn transfer(
        &self,
        turn: &WorkerTurn,
        number: u64,
        notification: &PendingNotification,
    ) -> std::result::Result<usize, TransferError> {
        let source = Arn::parse(&notification.source).ok_or(TransferError::Denied)?;
        let to = Arn::parse(&notification.topic).ok_or(TransferError::Missing)?;
        let principal = match (source.service, to.service) {
            ("cloudwatch", "lambda") => "lambda.alarms.cloudwatch.amazonaws.com".to_owned(),
            (service, _) => format!("{service}.amazonaws.com"),
        };
        let (body, trace) = (notification.message.clone().into(), String::new());
        let transfer = MessageTransfer {
            sender: &Requester::service(&principal, &notification.source),
            to,
            partition: 0,
            origin: turn.group.0,
            ended_before: 0,
            subject: &format!("{:.100}", notification.subject),
            messages: &[NumberedMessage { number, body, trace }],
        };
        self.backend.destinations.transfer(transfer).await
    }
}

/// Removes a notification. If an alarm sent it, the alarm's history gets the outcome.
async fn finish(transaction: RecordTransaction, name: &str, error: Option<&str>) -> Result<()> {
    let state = &transaction.state;
    if let Some(PendingNotification { source, topic, .. }) = transaction.get(name).await?
        && let Some(sender) = source.strip_prefix(&super::arn(state, ""))
        && let Some(alarm) = state.get::<AlarmDefinition>(sender).await?
    {
        transaction.append(sender, &HistoryEntry::action(&alarm, &topic, error, transaction.now.0));
    }
    transaction.remove::<PendingNotification>(name).await
}
