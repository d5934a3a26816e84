//! Receiving messages, with the attributes that the receiver selects.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use api_wire::text::SharedText;
use api_wire::types::MessageId;
use api_wire::validation::FromRequest;
use bytes::Bytes;

use crate::generated::{ReceiveMessageInput, ReceiveMessageOutput, ReceiveMessageResultEntry};
use crate::md5::Md5Hex;
use crate::message::check_id;
use crate::message_attributes::{MessageAttribute, ReturnedAttributes};
use crate::queue_url::QueueRef;
use crate::receipt::ReceiptHandle;
use crate::sequence_number::SequenceNumber;
use crate::wire;

/// The parameters of a receive.
#[derive(Debug)]
pub struct ReceiveMessage {
    pub queue: QueueRef,
    /// At most this many messages, 1 to 10.
    pub messages_max: u32,
    /// How long they are invisible to others; the queue's value if absent.
    pub visibility_timeout_seconds: Option<u32>,
    /// How long to wait for a message, 0 to 20; the queue's value if absent.
    pub wait_seconds: Option<u32>,
    /// The id that identifies retries of this call on FIFO queues. SQS ignores it on other queues.
    pub attempt_id: Option<String>,
    /// The attributes to return with each message.
    pub selection: AttributeSelection,
}

impl FromRequest for ReceiveMessage {
    type Request = ReceiveMessageInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let messages_max = wire::ranged(
            request.max_number_of_messages,
            "MaxNumberOfMessages",
            1,
            10,
            "Must be between 1 and 10, if provided.",
        )?;
        let visibility = wire::ranged(
            request.visibility_timeout,
            "VisibilityTimeout",
            0,
            43_200,
            "Must be between 0 and 43200, if provided.",
        )?;
        let wait = wire::ranged(
            request.wait_time_seconds,
            "WaitTimeSeconds",
            0,
            20,
            "Must be >= 0 and <= 20, if provided.",
        )?;
        // The older name of the list and the newer one are both honoured.
        let system_names =
            request.attribute_names.into_iter().chain(request.message_system_attribute_names);
        Ok(Self {
            queue: wire::queue(request.queue_url, caller)?,
            messages_max: messages_max.unwrap_or(1),
            visibility_timeout_seconds: visibility,
            wait_seconds: wait,
            attempt_id: check_id(request.receive_request_attempt_id, "ReceiveRequestAttemptId")?,
            selection: AttributeSelection {
                system: select_system(system_names.flatten()),
                message: request.message_attribute_names.unwrap_or_default(),
            },
        })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.queue.arn())
    }
}

/// One delivery of one message, as the node has it.
#[derive(Clone, Debug)]
pub struct ReceivedMessage {
    /// The delivery's receipt handle.
    pub receipt: ReceiptHandle,
    /// The message's id.
    pub message_id: MessageId,
    /// The body, UTF-8.
    pub body: Bytes,
    /// Message attributes, sorted by name.
    pub attributes: Vec<MessageAttribute>,
    /// The X-Ray header.
    pub trace_header: Option<String>,
    /// The sender's identity.
    pub sender_id: String,
    /// The ARN of the queue that it left as a dead letter; empty for none.
    pub dead_letter_source: String,
    /// The send time.
    pub sent_ms: u64,
    /// When it was first received.
    pub first_received_ms: u64,
    /// The receive count, including this receive.
    pub receive_count: u32,
    /// Its group; empty for none.
    pub group: String,
    /// Its deduplication id; empty on standard queues.
    pub deduplication_id: String,
    /// On FIFO queues.
    pub sequence_number: Option<SequenceNumber>,
}

type SystemAttribute = (&'static str, fn(&ReceivedMessage) -> Option<String>);

/// The system attributes and where they come from.
static SYSTEM_ATTRIBUTES: [SystemAttribute; 9] = [
    ("AWSTraceHeader", |message| message.trace_header.clone()),
    ("ApproximateFirstReceiveTimestamp", |message| Some(message.first_received_ms.to_string())),
    ("ApproximateReceiveCount", |message| Some(message.receive_count.to_string())),
    ("DeadLetterQueueSourceArn", |message| non_empty(&message.dead_letter_source)),
    ("MessageDeduplicationId", |message| non_empty(&message.deduplication_id)),
    ("MessageGroupId", |message| non_empty(&message.group)),
    ("SenderId", |message| non_empty(&message.sender_id)),
    ("SentTimestamp", |message| Some(message.sent_ms.to_string())),
    ("SequenceNumber", |message| message.sequence_number.map(|number| number.to_string())),
];

fn non_empty(text: &str) -> Option<String> {
    (!text.is_empty()).then(|| text.to_owned())
}

/// The attributes that a receiver requests for each message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AttributeSelection {
    /// Bit i stands for row i of [`SYSTEM_ATTRIBUTES`].
    system: u16,
    /// Names of message attributes, prefixes that end in `*`, `All`.
    message: Vec<String>,
}

/// Unknown names select nothing.
fn select_system(names: impl Iterator<Item = String>) -> u16 {
    let bits =
        names.map(|name| match SYSTEM_ATTRIBUTES.iter().position(|(known, _)| *known == name) {
            Some(row) => 1 << row,
            None if name == "All" => (1 << SYSTEM_ATTRIBUTES.len()) - 1,
            None => 0,
        });
    bits.fold(0, |selected, bit| selected | bit)
}

impl AttributeSelection {
    /// Whether a message attribute is selected by name, by `All`, or by prefix. The dot in `foo.*`
    /// is part of the wildcard, so it also matches `food`.
    fn wants(&self, name: &str) -> bool {
        self.message.iter().any(|pattern| match pattern.strip_suffix('*') {
            Some(prefix) => name.starts_with(prefix.strip_suffix('.').unwrap_or(prefix)),
            None => pattern == name || pattern == "All",
        })
    }
}

impl ReceiveMessageOutput {
    /// Builds the output with the attributes that the receiver requested.
    pub fn new(delivered: Vec<ReceivedMessage>, selection: &AttributeSelection) -> Self {
        Self {
            messages: delivered
                .into_iter()
                .map(|message| ReceiveMessageResultEntry::new(message, selection))
                .collect(),
        }
    }
}

impl ReceiveMessageResultEntry {
    fn new(mut message: ReceivedMessage, selection: &AttributeSelection) -> Self {
        let mut chosen = std::mem::take(&mut message.attributes);
        chosen.retain(|attribute| selection.wants(&attribute.name));
        let rows = SYSTEM_ATTRIBUTES
            .iter()
            .enumerate()
            .filter(|(row, _)| selection.system & (1 << row) != 0);
        Self {
            message_id: message.message_id,
            receipt_handle: message.receipt,
            md5_of_body: Md5Hex::of_body(&message.body),
            attributes: rows
                .filter_map(|(_, (name, value))| Some((*name, value(&message)?)))
                .collect(),
            body: SharedText(message.body),
            // The digest covers only returned attributes, because the receiver can verify only
            // those.
            md5_of_message_attributes: Md5Hex::of_attributes(chosen.iter()),
            message_attributes: ReturnedAttributes(chosen),
        }
    }
}
