//! ReceiveMessage: its command, and its reply. `receive_from_partitions.rs` asks the partitions.

use std::time::Duration;

use api_sqs::message_attributes::MessageAttribute;
use api_sqs::receipt::ReceiptHandle;
use api_sqs::{ReceiveMessage, ReceiveMessageOutput, ReceivedMessage, errors};
use node_core::routing::catalog::Partition;
use node_core::sealing::is_envelope;
use prost::Message;
use raft::command::queue::{DeliveredMessage, QueueOutcome, ReceiveMessages, StoredAttributes};
use raft::types::GroupId;

use super::receive_from_partitions::{self, CombinedAnswer};
use super::{
    Context, Result, encryption, find_queue, message_id, sequence_number, unexpected_reply,
};
use crate::handover::ReceiveHandover;
use crate::meters;
use crate::view::{ParsedQueue, QueueView};

pub(super) async fn receive_message(
    context: &Context<'_>,
    input: ReceiveMessage,
) -> Result<ReceiveMessageOutput> {
    let queue = find_queue(context, &input.queue).await?;
    let seconds = |own: Option<u32>, queues_ms: u64| own.map_or(queues_ms, |s| u64::from(s) * 1000);
    let command = |queue: &QueueView, partition: &Partition| ReceiveMessages {
        max: input.messages_max,
        visibility_ms: seconds(
            input.visibility_timeout_seconds,
            queue.settings.visibility_timeout_ms,
        ),
        receives_max: queue.redrive.as_ref().map_or(0, |(redrive, _)| redrive.receives_max),
        dead_letters: dead_letters(context, queue, partition),
        attempt: input.attempt_id.clone().unwrap_or_default(),
        again: false,
        partitions: queue.partitions.len() as u32,
        ..ReceiveMessages::default()
    };
    let wait = Duration::from_millis(seconds(input.wait_seconds, queue.settings.receive_wait_ms));
    let has_attempt = queue.settings.fifo && input.attempt_id.is_some();
    let again = receive_from_partitions::ReceiveRetry {
        call: context.may_be_retry(),
        attempt: has_attempt,
    };
    let receiving = context.service.consumers.receiving(&queue, &context.requester);
    let taken =
        receive_from_partitions::take(context, &input.queue, queue, command, wait, again).await?;
    match taken.answer {
        CombinedAnswer::Received(mut deliveries) => {
            if deliveries.iter().any(|(_, message)| is_envelope(&message.body)) {
                let opened = encryption::open(context, &taken.queue, &input, deliveries);
                deliveries = Box::pin(opened).await?;
            }
            if deliveries.iter().any(|(_, message)| message.receive_count > 1) {
                receiving.note_redelivery();
            }
            meters::received(&context.backend.meters, &taken.queue, deliveries.len());
            let deliveries = deliveries.into_iter();
            let delivered =
                deliveries.map(|(group, message)| delivered(&taken.queue, group, message));
            let mut delivered = delivered.collect::<Result<Vec<_>>>()?;
            if let Some(handover) = context.head.extensions.get::<ReceiveHandover>() {
                handover.put(std::mem::take(&mut delivered), input.selection.clone());
            }
            Ok(ReceiveMessageOutput::new(delivered, &input.selection))
        }
        CombinedAnswer::Rejected(outcome)
            if outcome == i32::from(QueueOutcome::TooManyInFlight) =>
        {
            Err(errors::too_many_in_flight())
        }
        CombinedAnswer::Rejected(outcome)
            if outcome == i32::from(QueueOutcome::AttemptNotRetryable) =>
        {
            Err(errors::attempt_not_retryable(input.attempt_id.as_deref().unwrap_or_default()))
        }
        CombinedAnswer::Rejected(outcome) => Err(unexpected_reply(&outcome)),
    }
}

/// The target partitions for a partition's dead letters. Empty if the queue has no redrive policy
/// or the dead-letter queue is gone. On a FIFO queue, the message group selects among them.
fn dead_letters(context: &Context<'_>, queue: &QueueView, partition: &Partition) -> Vec<u64> {
    let target = queue.redrive.as_ref();
    let Some(target) =
        target.and_then(|(_, key)| context.backend.catalog.local_resource::<ParsedQueue>(key))
    else {
        return Vec::new();
    };
    if target.settings.fifo {
        return target.partitions.iter().map(|partition| partition.group.0).collect();
    }
    vec![target.partition(partition.group.0).group.0]
}

fn delivered(
    queue: &QueueView,
    group: GroupId,
    message: DeliveredMessage,
) -> Result<ReceivedMessage> {
    let receipt = message.receipt.unwrap_or_default();
    // The sending node encoded the attributes. Treat undecodable ones as empty.
    let attributes = StoredAttributes::decode(message.attributes).unwrap_or_default();
    Ok(ReceivedMessage {
        receipt: ReceiptHandle {
            group: group.0,
            sequence: receipt.sequence,
            delivery: receipt.delivery,
        },
        message_id: message_id(&message.message_id)?,
        body: message.body,
        attributes: attributes
            .message
            .into_iter()
            .map(|a| MessageAttribute { name: a.name, data_type: a.data_type, value: a.value })
            .collect(),
        trace_header: Some(attributes.trace_header).filter(|header| !header.is_empty()),
        sender_id: attributes.sender_id,
        dead_letter_source: attributes.dead_letter_source,
        sent_ms: message.sent_ms,
        first_received_ms: message.first_received_ms,
        receive_count: message.receive_count.saturating_add(attributes.received_before),
        group: message.group,
        deduplication_id: message.deduplication_id,
        sequence_number: sequence_number(queue, group, receipt.sequence),
    })
}
