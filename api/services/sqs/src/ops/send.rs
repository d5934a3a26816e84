//! Sending messages.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use api_wire::types::MessageId;
use api_wire::validation::FromRequest;

use crate::attributes::QueueSettings;
use crate::batch::{self, BatchRequestEntry, EntryId};
use crate::generated::{
    SendMessageBatchInput, SendMessageBatchRequestEntry, SendMessageBatchResultEntry,
    SendMessageInput, SendMessageOutput,
};
use crate::message::{
    BYTES_MAX, MessageDigests, OutgoingMessage, PreparedMessage, SentBy, UncheckedMessage,
};
use crate::queue_url::QueueRef;
use crate::sequence_number::SequenceNumber;
use crate::{errors, wire};

/// The message and its queue.
#[derive(Debug)]
pub struct SendMessage {
    pub queue: QueueRef,
    /// The message, yet to be [prepared](OutgoingMessage::prepare).
    pub message: OutgoingMessage,
}

impl FromRequest for SendMessage {
    type Request = SendMessageInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let message = UncheckedMessage {
            body: request.message_body,
            delay_seconds: request.delay_seconds,
            attributes: request.message_attributes,
            system_attributes: request.message_system_attributes,
            deduplication_id: request.message_deduplication_id,
            group: request.message_group_id,
        };
        Ok(Self {
            queue: wire::queue(request.queue_url, caller)?,
            message: OutgoingMessage::check(message)?,
        })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.queue.arn())
    }
}

impl SendMessageOutput {
    /// Only FIFO queues have a sequence number.
    pub fn new(
        digests: MessageDigests,
        message_id: MessageId,
        sequence_number: Option<SequenceNumber>,
    ) -> Self {
        Self {
            message_id,
            md5_of_message_body: digests.body,
            md5_of_message_attributes: digests.attributes,
            md5_of_message_system_attributes: digests.system_attributes,
            sequence_number,
        }
    }
}

/// The query protocol's name for an entry.
const ENTRY: &str = "SendMessageBatchRequestEntry";

/// The messages and their queue.
#[derive(Debug)]
pub struct SendMessageBatch {
    pub queue: QueueRef,
    /// The messages. Valid ones still have to be [prepared](OutgoingMessage::prepare).
    pub entries: Vec<BatchRequestEntry<OutgoingMessage>>,
}

impl SendMessageBatch {
    /// Validates each message against the queue. A FIFO queue accepts all or none, because a
    /// resent message would arrive out of order. `trace` is the request's trace.
    pub fn prepare(
        self,
        queue: &QueueSettings,
        trace: Option<&str>,
    ) -> Result<Vec<BatchRequestEntry<PreparedMessage>>, ApiError> {
        let prepare = |entry: BatchRequestEntry<OutgoingMessage>| {
            let prepare =
                |message: OutgoingMessage| message.traced(trace).prepare(queue, SentBy::Batch);
            let BatchRequestEntry { id, content } = entry;
            match content.and_then(prepare) {
                Err(error) if queue.fifo => Err(errors::as_batch_error(error)),
                content => Ok(BatchRequestEntry { id, content }),
            }
        };
        self.entries.into_iter().map(prepare).collect()
    }
}

/// Splits an entry into its id and its message.
fn split(entry: SendMessageBatchRequestEntry) -> (Option<String>, UncheckedMessage) {
    let message = UncheckedMessage {
        body: entry.message_body,
        delay_seconds: entry.delay_seconds,
        attributes: entry.message_attributes,
        system_attributes: entry.message_system_attributes,
        deduplication_id: entry.message_deduplication_id,
        group: entry.message_group_id,
    };
    (entry.id, message)
}

impl FromRequest for SendMessageBatch {
    type Request = SendMessageBatchInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let queue = wire::queue(request.queue_url, caller)?;
        let entries = batch::check(request.entries, ENTRY, |_, entry| {
            let (id, message) = split(entry);
            (id, Ok((message.size(), message)))
        })?;
        let bytes = entries.iter().flat_map(|entry| &entry.content).map(|(size, _)| size).sum();
        if bytes > BYTES_MAX {
            return Err(errors::batch_request_too_long(bytes, BYTES_MAX));
        }
        let check = |(position, entry): (usize, BatchRequestEntry<(usize, UncheckedMessage)>)| {
            BatchRequestEntry {
                id: entry.id,
                content: entry.content.and_then(|(_, message)| {
                    if message.body.as_ref().is_none_or(|text| text.0.is_empty()) {
                        return Err(errors::empty_value(ENTRY, position, "MessageBody"));
                    }
                    OutgoingMessage::check(message)
                }),
            }
        };
        Ok(Self { queue, entries: (1..).zip(entries).map(check).collect() })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.queue.arn())
    }
}

impl SendMessageBatchResultEntry {
    /// Only FIFO queues have a sequence number.
    pub fn new(
        id: EntryId,
        digests: MessageDigests,
        message_id: MessageId,
        sequence_number: Option<SequenceNumber>,
    ) -> Self {
        Self {
            id,
            message_id,
            md5_of_message_body: digests.body,
            md5_of_message_attributes: digests.attributes,
            md5_of_message_system_attributes: digests.system_attributes,
            sequence_number,
        }
    }
}
