//! Handles messages that cannot be delivered to an endpoint.

use api_sqs::body::sanitize;
use bytes::Bytes;
use node_core::routing::router::RouteError;
use node_sqs::origin;
use prost::Message;
use raft::command::queue::{DeliveredMessage, QueueOp, SendEntry, SendMessages};
use raft::command::topic::DeliveryFields;
use raft::types::GroupId;

use super::EndpointWorker;
use super::report::DeliveryReport;
use crate::permissions::admitting_queue;
use crate::workers::queue_key::KeyedQueue;
use crate::workers::topics::attributes_of;

impl EndpointWorker {
    /// Sends a message to the subscription's dead-letter queue, as it would have been delivered.
    /// Without such a queue, the message is lost.
    ///
    /// # Errors
    /// If the queue does not answer. The message may still have arrived.
    pub(super) async fn send_dead_letter(
        &self,
        group: GroupId,
        ended: &DeliveryReport<'_>,
        body: Bytes,
        cause: &'static str,
    ) -> Result<(), RouteError> {
        let target = ended.target;
        let endpoint = target.name();
        let is_raw = target.subscribed.as_ref().is_some_and(|to| to.raw);
        let Some(key) = &target.dead_letters else {
            self.metrics.lost();
            tracing::info!(%endpoint, "abandoned a notification");
            return Ok(());
        };
        let topic = target.subscribed.as_ref().map_or("", |to| &to.topic_arn);
        let queue =
            admitting_queue(&self.access, &self.internal.catalog, key, topic, self.timeout).await?;
        // A FIFO queue needs a message group, which these messages lack.
        let queue = queue.filter(|queue| !queue.settings.fifo);
        let queue = KeyedQueue::of(queue, ended.sender, &self.sealer, &self.topics).await?;
        let Some(queue) = queue else {
            self.metrics.lost();
            self.count(ended, |totals| totals.redrives_failed += 1);
            tracing::warn!(%endpoint, queue = %key, "cannot send dead letters to this queue");
            return Ok(());
        };
        let bytes = body.len() as u64;
        let attempts = ended.message.receive_count;
        let origin = origin::new(&self.internal.catalog, &endpoint, attempts, cause);
        let entry = SendEntry {
            body: queue.stored(sanitize(body)),
            attributes: origin::attach(attributes(ended.fields, is_raw), origin),
            delay_ms: queue.view.settings.delay_ms,
            ..SendEntry::default()
        };
        let send = QueueOp::Send(SendMessages { entries: vec![entry] });
        // Always use the first partition: it is permanent, so it can detect duplicates.
        let to = queue.view.partitions[0].group;
        self.internal.queue_once(to, invocation(group, ended.message), send).await?;
        node_sqs::meters::sent(&self.topics.meters, &queue.view, Some(bytes.into()));
        self.metrics.dead_lettered();
        self.count(ended, |totals| totals.redriven += 1);
        Ok(())
    }
}

/// Only raw messages keep their attributes: envelopes have them inside.
fn attributes(fields: &DeliveryFields, raw: bool) -> Bytes {
    if raw {
        return fields.attributes.clone();
    }
    let (_, others) = attributes_of(&fields.attributes);
    others.encode_to_vec().into()
}

/// The idempotency key of a dead letter or a failure event: the same on every node that sends it.
pub(super) fn invocation(group: GroupId, message: &DeliveredMessage) -> Bytes {
    let sequence = message.receipt.map_or(0, |receipt| receipt.sequence);
    [group.0.to_le_bytes(), sequence.to_le_bytes()].concat().into()
}
