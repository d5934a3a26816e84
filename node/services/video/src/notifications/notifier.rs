//! The worker that publishes a stream's waiting notifications, in order. It keeps no state.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use node_core::keys::KeyError;
use node_core::metrics::MetricsPage;
use node_core::service::Backend;
use node_core::service::destinations::{NumberedMessage, TransferError};
use node_core::workers::frame::{WorkNeed, Worker, WorkerTurn};
use raft::command::video::{FragmentNotification, VideoCommand, VideoOp};
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::WorkerWake;
use serde::Serialize;

use crate::metrics::NOTIFICATIONS;
use crate::store::format_number;
use crate::streams::VideoStreamSettings;

/// A notification has at most ten short tags, so a batch stays below 1 MiB.
const BATCH_MAX: usize = 32;
const BLOCKED_PAUSE: Duration = Duration::from_secs(1);

pub(crate) struct FragmentNotifier {
    pub(crate) backend: Backend,
    pub(crate) outcomes: Arc<NotificationOutcomes>,
}

/// Counts of notifications.
#[derive(Default)]
pub(crate) struct NotificationOutcomes {
    published: AtomicU64,
    dropped: AtomicU64,
}

impl NotificationOutcomes {
    pub(crate) fn collect(&self, page: &mut MetricsPage) {
        for (outcome, count) in [("ok", &self.published), ("failed", &self.dropped)] {
            page.counter(&NOTIFICATIONS, [outcome.into()], count.load(Ordering::Relaxed));
        }
    }
}

#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct Message<'a> {
    stream_arn: &'a str,
    fragment_number: String,
    fragment_start_producer_timestamp: u64,
    fragment_start_server_timestamp: u64,
    notification_type: &'a str,
    notification_payload: BTreeMap<String, String>,
}

impl Worker for FragmentNotifier {
    const NAME: &'static str = "video_notifications";
    const TURNS_MAX: usize = 64;
    const BYTES_MAX: usize = 0;

    fn wakes_on(wake: WorkerWake) -> bool {
        matches!(wake, WorkerWake::NewLeader | WorkerWake::Outbox)
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.backend.groups
    }

    fn check(&self, group: &Group) -> WorkNeed {
        if waiting(group, 1).is_empty() { WorkNeed::Nothing } else { WorkNeed::Turn }
    }

    async fn work(&self, turn: &WorkerTurn) -> Option<Duration> {
        let group = self.groups().get(turn.group)?;
        let batch = waiting(&group, BATCH_MAX);
        let (last, count) = (batch.last()?.0, batch.len());
        let dropped = match self.publish(&group, batch).await {
            Ok(rejected) => rejected,
            Err(
                TransferError::Unavailable
                | TransferError::Key(KeyError::Disabled(_) | KeyError::PendingDeletion(_)),
            ) => return Some(BLOCKED_PAUSE),
            Err(error) => {
                let stream = self.backend.catalog.group_name(turn.group);
                tracing::warn!(stream, count, %error, "video notifications were dropped");
                count
            }
        };
        if group.propose(VideoCommand::encoded(VideoOp::Notified(last))).await.is_err() {
            return Some(BLOCKED_PAUSE);
        }
        self.outcomes.published.fetch_add((count - dropped) as u64, Ordering::Relaxed);
        self.outcomes.dropped.fetch_add(dropped as u64, Ordering::Relaxed);
        Some(Duration::ZERO)
    }
}

impl FragmentNotifier {
    /// Returns how many the topic rejected.
    async fn publish(
        &self,
        group: &Group,
        batch: Vec<(u64, FragmentNotification)>,
    ) -> Result<usize, TransferError> {
        let (backend, catalog) = (&self.backend, &self.backend.catalog);
        // The producer's node may know newer settings than this one.
        let caught_up = catalog.catch_up(backend.limits.timeout).await;
        caught_up.map_err(|_| TransferError::Unavailable)?;
        let key = catalog.read(|c| c.group(group.id())?.resource.clone());
        let stream = key.and_then(|key| catalog.local_resource::<VideoStreamSettings>(&key));
        let stream = stream.filter(|stream| stream.of_group(group.id()).is_some());
        let stream = stream.ok_or(TransferError::Missing)?;
        let topic = stream.topic().ok_or(TransferError::Missing)?;
        let (mut opener, mut messages) = (backend.sealer.opener(None, None), Vec::new());
        for (number, FragmentNotification { fragment, mut details }) in batch {
            opener.open_text(&mut details).await?;
            let message = Message {
                stream_arn: &stream.arn,
                fragment_number: format_number(fragment.number),
                fragment_start_producer_timestamp: fragment.producer_ms,
                fragment_start_server_timestamp: fragment.server_ms,
                notification_type: "PERSISTED",
                notification_payload: serde_json::from_slice(&details).unwrap_or_default(),
            };
            let body = serde_json::to_vec(&message).unwrap_or_default().into();
            messages.push(NumberedMessage { number, body, trace: String::new() });
        }
        super::publish(backend, &stream, topic, &messages).await
    }
}

fn waiting(group: &Group, limit: usize) -> Vec<(u64, FragmentNotification)> {
    group.replica().read(|machine| {
        let all = machine.as_video().into_iter().flat_map(|video| video.notifications());
        all.take(limit).map(|(number, one)| (number, one.clone())).collect()
    })
}
