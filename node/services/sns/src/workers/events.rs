//! Publishes the events in the outboxes of platform applications. It keeps no state: a topic
//! ignores the numbers that it has seen, so a new leader may send them again.

use std::sync::Arc;
use std::time::Duration;

use api_sns::platform::EndpointEventType;
use api_wire::arn::Arn;
use node_core::access::Requester;
use node_core::keys::KeyError;
use node_core::service::Backend;
use node_core::service::destinations::{MessageTransfer, NumberedMessage, TransferError};
use node_core::workers::frame::{WorkNeed, Worker, WorkerTurn};
use raft::command::items::{ItemEvent, ItemsOp};
use raft::command::queue::origin_of_subscription;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::WorkerWake;
use raft::types::GroupId;

use crate::metrics::EndpointMetrics;
use crate::permissions::PRINCIPAL;
use crate::view::{PlatformApplication, application_of};

/// An event has about a kilobyte at most, so a batch fits in one command.
const BATCH_MAX: usize = 256;
const BLOCKED_PAUSE: Duration = Duration::from_secs(1);

pub(crate) struct ApplicationEvents {
    pub(crate) backend: Backend,
    pub(crate) metrics: Arc<EndpointMetrics>,
}

impl Worker for ApplicationEvents {
    const NAME: &'static str = "application_events";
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
        let (backend, group) = (&self.backend, self.groups().get(turn.group)?);
        let batch = waiting(&group, BATCH_MAX);
        let (last, mut dropped) = (batch.last()?.0, 0_usize);
        // The node that stored an event may know newer attributes than this one.
        if backend.catalog.catch_up(backend.limits.timeout).await.is_err() {
            return Some(BLOCKED_PAUSE);
        }
        for event in EndpointEventType::ALL {
            let messages = messages(&batch, event);
            if messages.is_empty() {
                continue;
            }
            dropped =
                dropped.saturating_add(match self.publish(turn.group, event, &messages).await {
                    Ok(rejected) => rejected,
                    Err(
                        TransferError::Unavailable
                        | TransferError::Key(KeyError::Disabled(_) | KeyError::PendingDeletion(_)),
                    ) => return Some(BLOCKED_PAUSE),
                    Err(error) => {
                        let application = backend.catalog.group_name(turn.group);
                        tracing::warn!(application, ?event, %error, "events were dropped");
                        messages.len()
                    }
                });
        }
        if backend.internal().items(turn.group, ItemsOp::Announced(last)).await.is_err() {
            return Some(BLOCKED_PAUSE);
        }
        self.metrics.count_events(batch.len().saturating_sub(dropped), dropped);
        Some(Duration::ZERO)
    }
}

impl ApplicationEvents {
    /// Returns how many the topic rejected.
    async fn publish(
        &self,
        group: GroupId,
        event: EndpointEventType,
        messages: &[NumberedMessage],
    ) -> Result<usize, TransferError> {
        let catalog = &self.backend.catalog;
        let key = catalog.read(|c| c.group(group)?.resource.clone());
        let key = key.ok_or(TransferError::Missing)?;
        let view = catalog.local_resource::<PlatformApplication>(&key);
        let view = view.filter(|view| view.of_group(group).is_some());
        let (view, application) = view.zip(application_of(&key)).ok_or(TransferError::Missing)?;
        let topic = event.topic(&view.record.attributes).and_then(Arn::parse);
        let sender = Requester::service(PRINCIPAL, &application.to_string());
        let transfer = MessageTransfer {
            sender: &sender,
            to: topic.ok_or(TransferError::Missing)?,
            partition: 0,
            // Numbers must rise for each origin, and types that share a topic are sent separately.
            origin: origin_of_subscription(group, event as u64, false),
            ended_before: 0,
            subject: &event.subject(&application),
            messages,
        };
        self.backend.destinations.transfer(transfer).await
    }
}

fn waiting(group: &Group, limit: usize) -> Vec<(u64, ItemEvent)> {
    group.replica().read(|machine| {
        let all = machine.as_items().into_iter().flat_map(|items| items.events());
        all.take(limit).map(|(number, event)| (number, event.clone())).collect()
    })
}

fn messages(batch: &[(u64, ItemEvent)], event: EndpointEventType) -> Vec<NumberedMessage> {
    let own = batch.iter().filter(|(_, stored)| stored.kind == event as u32).cloned();
    own.map(|(number, stored)| NumberedMessage { number, body: stored.body, trace: String::new() })
        .collect()
}
