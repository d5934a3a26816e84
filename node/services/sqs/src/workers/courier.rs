//! Transfers outgoing messages to their target partitions. See `raft::machine::queue` and
//! `raft/machine/src/queue/outbox.rs`.
//!
//! The leader of the source partition sends them in order and retries until the target has them. A
//! new leader resumes from the outbox, so the worker keeps no state.
//!
//! The worker wakes when an applied entry adds messages to the outbox. It polls while a transfer is
//! blocked, or paused by a backup.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use api_wire::types::MessageId;
use futures::future::join_all;
use node_core::routing::catalog::CatalogView;
use node_core::routing::internal_client::InternalClient;
use node_core::routing::router::RouteError;
use node_core::workers::frame::{WorkNeed, Worker, WorkerBudget, WorkerTurn};
use prost::Message;
use raft::command::queue::{
    AcceptMessages, AcknowledgeOutbox, DeliveredMessage, IncomingMessage, QueueOp, StoredAttributes,
};
use raft::env::Clock;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::WorkerWake;
use raft::machine::catalog::arn;
use raft::machine::queue::{OutboxEntry, Queue};
use raft::types::{GroupId, Millis};

/// Delay before retrying a blocked transfer.
const BLOCKED_PAUSE: Duration = Duration::from_millis(500);
/// Maximum messages and bytes per transfer.
const MESSAGES_MAX: usize = 100;
const BYTES_MAX: usize = 1 << 20;

/// The worker that drains partition outboxes.
pub(crate) struct DeadLetterCourier {
    /// Sends the worker's commands.
    pub internal: InternalClient,
    /// The Raft groups on this node.
    pub groups: Arc<Groups>,
    /// Gives redriven messages their send time.
    pub clock: Arc<dyn Clock>,
}

impl Worker for DeadLetterCourier {
    const NAME: &'static str = "dead_letters";
    const TURNS_MAX: usize = 64;
    const BYTES_MAX: usize = 64 << 20;

    fn wakes_on(wake: WorkerWake) -> bool {
        matches!(wake, WorkerWake::NewLeader | WorkerWake::Outbox)
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.groups
    }

    fn check(&self, group: &Group) -> WorkNeed {
        let replica = group.replica();
        let has_outgoing =
            replica.read(|machine| machine.as_queue().is_some_and(Queue::has_outgoing));
        if has_outgoing { WorkNeed::Turn } else { WorkNeed::Nothing }
    }

    async fn work(&self, turn: &WorkerTurn) -> Option<Duration> {
        while let Some(group) = self.led(turn.group) {
            match self.carry(&group, turn.budget()).await {
                Some(true) if turn.is_over() => return Some(Duration::ZERO),
                Some(true) => {}
                Some(false) => return None,
                None => return Some(BLOCKED_PAUSE),
            }
        }
        None
    }
}

impl DeadLetterCourier {
    fn led(&self, id: GroupId) -> Option<Arc<Group>> {
        self.groups.get(id).filter(|group| group.leadership().leads)
    }

    /// Transfers the next messages. Returns whether there were any, or `None` if they are blocked.
    async fn carry(&self, group: &Group, budget: &WorkerBudget) -> Option<bool> {
        if group.is_outbox_paused() {
            return None;
        }
        let origin = group.id();
        let mut held = budget.reserve(BYTES_MAX).await;
        let batch = group.replica().read(|machine| {
            let queue = machine.as_queue();
            queue.map(|queue| queue.outbox(MESSAGES_MAX, BYTES_MAX))
        });
        let Some((entries, messages)) = batch else {
            return Some(false);
        };
        // A read error stops the replica. If reading is only unavailable, the worker retries.
        let messages = group.read_payloads(messages).await.ok()?;
        held.keep(messages.iter().map(Message::encoded_len).sum());
        // Send one ordered run per target, so that an unreachable target does not block the others.
        let mut runs: BTreeMap<GroupId, Vec<_>> = BTreeMap::new();
        for (entry, message) in entries.into_iter().zip(messages) {
            let run = runs.entry(entry.target).or_default();
            run.push((entry, message));
        }
        let runs = runs.into_iter();
        let carried = join_all(runs.map(|(target, run)| self.carry_run(origin, target, run))).await;
        if let Some(error) = carried.iter().find_map(|carried| carried.as_ref().err()) {
            tracing::debug!(%origin, %error, "messages cannot leave yet");
            return None;
        }
        Some(!carried.is_empty())
    }

    /// Transfers a run of messages to one partition.
    async fn carry_run(
        &self,
        origin: GroupId,
        target: GroupId,
        run: Vec<(OutboxEntry, DeliveredMessage)>,
    ) -> Result<(), RouteError> {
        let up_to = run.last().map_or(0, |(entry, _)| entry.number);
        let Some(from) = self.internal.catalog.read(|c| c.group(origin).cloned()) else {
            return Err(RouteError::NoSuchGroup(origin));
        };
        let source = from.resource.as_ref().map(arn::of_queue).unwrap_or_default();
        let now = self.clock.stamp().ok_or(RouteError::Unavailable(origin))?;
        let messages = run
            .into_iter()
            .map(|message| incoming(message, &source, &self.internal.catalog, now))
            .collect();
        let accept = AcceptMessages { origin: origin.0, messages, ended_before: 0 };
        let returned = match self.internal.queue(target, QueueOp::Accept(accept)).await {
            Ok(()) => false,
            Err(RouteError::NoSuchGroup(_)) => true,
            Err(error) => return Err(error),
        };
        let acknowledged = AcknowledgeOutbox { target: target.0, up_to, returned };
        self.internal.queue(origin, QueueOp::Acknowledge(acknowledged)).await
    }
}

fn incoming(
    (entry, mut message): (OutboxEntry, DeliveredMessage),
    source: &str,
    catalog: &CatalogView,
    now: Millis,
) -> IncomingMessage {
    // The sending node encoded the attributes. Treat undecodable ones as empty.
    let mut attributes = StoredAttributes::decode(message.attributes).unwrap_or_default();
    let is_dead_letter = entry.task == 0 && entry.redriven.is_none();
    if is_dead_letter {
        source.clone_into(&mut attributes.dead_letter_source);
        attributes.received_before =
            attributes.received_before.saturating_add(message.receive_count);
        attributes.origin = Some(crate::origin::new(catalog, "", message.receive_count, ""));
    } else {
        // A moved message starts over as a new one.
        attributes.dead_letter_source.clear();
        attributes.received_before = 0;
        attributes.origin = None;
    }
    if let Some(redriven) = entry.redriven {
        (message.message_id, message.sent_ms) = (redriven.message_id, now.0);
        if let Some(edit) = redriven.edit {
            (message.body, attributes.sender_id) = (edit.body.into(), edit.sender_id);
        }
    }
    // SQS: two dead letters with the same deduplication id are not the same message, so the id is
    // replaced.
    let deduplication_id = if is_dead_letter && !message.deduplication_id.is_empty() {
        let id = message.message_id.as_ref().try_into().unwrap_or_default();
        MessageId(id).to_string()
    } else {
        message.deduplication_id
    };
    IncomingMessage {
        number: entry.number,
        message_id: message.message_id,
        body: message.body,
        attributes: attributes.encode_to_vec().into(),
        sent_ms: message.sent_ms,
        first_received_ms: if is_dead_letter { message.first_received_ms } else { 0 },
        group: message.group,
        deduplication_id,
        made_new: entry.task != 0,
        ..IncomingMessage::default()
    }
}
