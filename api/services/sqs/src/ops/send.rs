//! Sending messages.

use std::collections::BTreeMap;

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use api_wire::text::Text;
use api_wire::types::MessageId;
use serde::{Deserialize, Serialize};

use crate::attributes::QueueSettings;
use crate::batch::{self, BatchOutput, Entry, EntryId};
use crate::md5::Md5Hex;
use crate::message::{BYTES_MAX, Digests, MessageWire, OutgoingMessage, PreparedMessage, SentBy};
use crate::message_attributes::ValueWire;
use crate::queue_url::QueueRef;
use crate::sequence_number::SequenceNumber;
use crate::{errors, wire};

/// `SendMessage`.
pub mod send_message {
    use super::*;

    /// The message and its queue.
    #[derive(Debug)]
    pub struct Input {
        pub queue: QueueRef,
        /// The message, yet to be [prepared](OutgoingMessage::prepare).
        pub message: OutgoingMessage,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        queue_url: Option<String>,
        message_body: Option<Text>,
        delay_seconds: Option<wire::Integer>,
        message_attributes: Option<BTreeMap<String, ValueWire>>,
        message_system_attributes: Option<BTreeMap<String, ValueWire>>,
        message_deduplication_id: Option<String>,
        message_group_id: Option<String>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            let message = MessageWire {
                body: wire.message_body,
                delay_seconds: wire.delay_seconds,
                attributes: wire.message_attributes,
                system_attributes: wire.message_system_attributes,
                deduplication_id: wire.message_deduplication_id,
                group: wire.message_group_id,
            };
            Ok(Input {
                queue: wire::queue(wire.queue_url, caller)?,
                message: OutgoingMessage::check(message)?,
            })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.queue.arn())
        }
    }

    /// A message that was sent.
    #[derive(Debug, Serialize)]
    pub struct Output {
        #[serde(rename = "MessageId")]
        message_id: MessageId,
        #[serde(rename = "MD5OfMessageBody")]
        body: Md5Hex,
        #[serde(rename = "MD5OfMessageAttributes", skip_serializing_if = "Option::is_none")]
        attributes: Option<Md5Hex>,
        #[serde(rename = "MD5OfMessageSystemAttributes", skip_serializing_if = "Option::is_none")]
        system_attributes: Option<Md5Hex>,
        #[serde(rename = "SequenceNumber", skip_serializing_if = "Option::is_none")]
        sequence_number: Option<SequenceNumber>,
    }

    impl Output {
        /// The sequence number is there on FIFO queues only.
        pub fn new(
            digests: Digests,
            message_id: MessageId,
            sequence_number: Option<SequenceNumber>,
        ) -> Output {
            Output {
                message_id,
                body: digests.body,
                attributes: digests.attributes,
                system_attributes: digests.system_attributes,
                sequence_number,
            }
        }
    }
}

/// `SendMessageBatch`.
pub mod send_message_batch {
    use super::*;

    /// The query protocol's name for an entry.
    const ENTRY: &str = "SendMessageBatchRequestEntry";

    /// The messages and their queue.
    #[derive(Debug)]
    pub struct Input {
        pub queue: QueueRef,
        /// The messages. Valid ones still have to be [prepared](OutgoingMessage::prepare).
        pub entries: Vec<Entry<OutgoingMessage>>,
    }

    impl Input {
        /// Validates each message against the queue. A FIFO queue accepts all or none, because a
        /// resent message would arrive out of order. `trace` is the request's trace.
        pub fn prepare(
            self,
            queue: &QueueSettings,
            trace: Option<&str>,
        ) -> Result<Vec<Entry<PreparedMessage>>, ApiError> {
            let prepare = |entry: Entry<OutgoingMessage>| {
                let prepare =
                    |message: OutgoingMessage| message.traced(trace).prepare(queue, SentBy::Batch);
                let Entry { id, content } = entry;
                match content.and_then(prepare) {
                    Err(error) if queue.fifo => Err(errors::as_batch_error(error)),
                    content => Ok(Entry { id, content }),
                }
            };
            self.entries.into_iter().map(prepare).collect()
        }
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        queue_url: Option<String>,
        entries: Option<Vec<EntryWire>>,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    struct EntryWire {
        id: Option<String>,
        message_body: Option<Text>,
        delay_seconds: Option<wire::Integer>,
        message_attributes: Option<BTreeMap<String, ValueWire>>,
        message_system_attributes: Option<BTreeMap<String, ValueWire>>,
        message_deduplication_id: Option<String>,
        message_group_id: Option<String>,
    }

    impl EntryWire {
        fn split(self) -> (Option<String>, MessageWire) {
            let message = MessageWire {
                body: self.message_body,
                delay_seconds: self.delay_seconds,
                attributes: self.message_attributes,
                system_attributes: self.message_system_attributes,
                deduplication_id: self.message_deduplication_id,
                group: self.message_group_id,
            };
            (self.id, message)
        }
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            let queue = wire::queue(wire.queue_url, caller)?;
            let entries = batch::check(wire.entries, ENTRY, |_, entry| {
                let (id, message) = entry.split();
                (id, Ok((message.size(), message)))
            })?;
            let bytes = entries.iter().flat_map(|entry| &entry.content).map(|(size, _)| size).sum();
            if bytes > BYTES_MAX {
                return Err(errors::batch_request_too_long(bytes, BYTES_MAX));
            }
            let check = |(place, entry): (usize, Entry<(usize, MessageWire)>)| Entry {
                id: entry.id,
                content: entry.content.and_then(|(_, message)| {
                    if message.body.as_ref().is_none_or(|text| text.0.is_empty()) {
                        return Err(errors::empty_value(ENTRY, place, "MessageBody"));
                    }
                    OutgoingMessage::check(message)
                }),
            };
            Ok(Input { queue, entries: (1..).zip(entries).map(check).collect() })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.queue.arn())
        }
    }

    /// The results of the entries.
    pub type Output = BatchOutput<Sent>;

    /// A message that was sent.
    #[derive(Debug, Serialize)]
    pub struct Sent {
        #[serde(rename = "Id")]
        id: EntryId,
        #[serde(rename = "MessageId")]
        message_id: MessageId,
        #[serde(rename = "MD5OfMessageBody")]
        body: Md5Hex,
        #[serde(rename = "MD5OfMessageAttributes", skip_serializing_if = "Option::is_none")]
        attributes: Option<Md5Hex>,
        #[serde(rename = "MD5OfMessageSystemAttributes", skip_serializing_if = "Option::is_none")]
        system_attributes: Option<Md5Hex>,
        #[serde(rename = "SequenceNumber", skip_serializing_if = "Option::is_none")]
        sequence_number: Option<SequenceNumber>,
    }

    impl Sent {
        /// The sequence number is there on FIFO queues only.
        pub fn new(
            id: EntryId,
            digests: Digests,
            message_id: MessageId,
            sequence_number: Option<SequenceNumber>,
        ) -> Sent {
            Sent {
                id,
                message_id,
                body: digests.body,
                attributes: digests.attributes,
                system_attributes: digests.system_attributes,
                sequence_number,
            }
        }
    }
}
