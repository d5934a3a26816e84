//! A message being sent, in its two validation stages.

use std::collections::BTreeMap;

use api_wire::error::{ApiError, invalid_value, missing_parameter};
use api_wire::text::SharedText;
use bytes::Bytes;
use sha2::{Digest, Sha256};

use super::attributes::QueueSettings;
use super::generated::MessageAttributeValue;
use super::md5::Md5Hex;
use super::message_attributes::{self, MessageAttribute};
use super::{body, errors, trace_header, wire};

/// A batch of messages, and so any message, has at most this many bytes.
pub const BYTES_MAX: usize = 1 << 20;
/// Message group ids and deduplication ids are at most this long.
const ID_LENGTH_MAX: usize = 128;
const DELAY_SECONDS_MAX: u32 = 900;

/// The wire form of a message, for single sends and batch entries.
#[derive(Debug, Default)]
pub struct UncheckedMessage {
    /// `MessageBody`.
    pub body: Option<SharedText>,
    /// `DelaySeconds`.
    pub delay_seconds: Option<wire::WireInteger>,
    /// `MessageAttributes`.
    pub attributes: Option<BTreeMap<String, MessageAttributeValue>>,
    /// `MessageSystemAttributes`.
    pub system_attributes: Option<BTreeMap<String, MessageAttributeValue>>,
    /// `MessageDeduplicationId`.
    pub deduplication_id: Option<String>,
    /// `MessageGroupId`.
    pub group: Option<String>,
}

/// A message that passed all checks that do not need its queue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutgoingMessage {
    body: Bytes,
    attributes: Vec<MessageAttribute>,
    /// The system attribute that the sender gave, whether or not it is a trace.
    given_trace: Option<MessageAttribute>,
    /// The trace that the message belongs to.
    trace_header: Option<String>,
    delay_seconds: Option<u32>,
    group: Option<String>,
    deduplication_id: Option<String>,
}

/// A message that its queue accepts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PreparedMessage {
    /// The body, UTF-8.
    pub body: Bytes,
    /// Message attributes, sorted by name.
    pub attributes: Vec<MessageAttribute>,
    /// The X-Ray header.
    pub trace_header: Option<String>,
    /// The initial delay, taking the queue's default into account.
    pub delay_ms: u64,
    /// Its group; empty for none.
    pub group: String,
    /// Its deduplication id, given or made from the body; empty on standard queues.
    pub deduplication_id: String,
    /// The digests for the reply.
    pub digests: MessageDigests,
}

/// The digests of a message that a reply to its sender carries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageDigests {
    /// The digest of the body.
    pub body: Md5Hex,
    /// The digest of the message attributes, if any.
    pub attributes: Option<Md5Hex>,
    /// The digest of the system attributes, if any.
    pub system_attributes: Option<Md5Hex>,
}

/// The operation that sent a message. Some errors have different codes in a batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SentBy {
    /// `SendMessage`.
    Single,
    /// An entry of `SendMessageBatch`.
    Batch,
}

impl UncheckedMessage {
    /// The message's contribution to the batch size, whether or not it is valid.
    pub fn size(&self) -> usize {
        let attributes = self.attributes.iter().flatten();
        let attributes: usize = attributes.map(|(name, value)| name.len() + value.size()).sum();
        self.body.as_ref().map_or(0, |text| text.0.len()) + attributes
    }
}

impl OutgoingMessage {
    /// The first step of validation.
    pub fn check(message: UncheckedMessage) -> Result<OutgoingMessage, ApiError> {
        let body = message.body.filter(|text| !text.0.is_empty());
        let SharedText(body) = body.ok_or_else(|| missing_parameter("MessageBody"))?;
        if let Some(bad) = body::bad_character(&body) {
            return Err(errors::bad_character_in_body(bad));
        }
        let delay = wire::ranged(
            message.delay_seconds,
            "DelaySeconds",
            0,
            DELAY_SECONDS_MAX,
            "DelaySeconds must be >= 0 and <= 900.",
        )?;
        let given_trace = message_attributes::check_system(message.system_attributes)?;
        let message = OutgoingMessage {
            body,
            attributes: message_attributes::check(message.attributes)?,
            trace_header: given_trace.as_ref().and_then(trace_of),
            given_trace,
            delay_seconds: delay,
            group: check_id(message.group, "MessageGroupId")?,
            deduplication_id: check_id(message.deduplication_id, "MessageDeduplicationId")?,
        };
        if message.size() > BYTES_MAX {
            Err(errors::message_too_long(BYTES_MAX, false))
        } else {
            Ok(message)
        }
    }

    /// Attaches the request's trace, unless the message has its own.
    pub fn traced(mut self, header: Option<&str>) -> OutgoingMessage {
        if self.given_trace.is_none() {
            let header = header.filter(|header| trace_header::is_trace(header));
            self.trace_header = header.map(str::to_owned);
        }
        self
    }

    /// Body and attributes; system attributes do not count.
    fn size(&self) -> usize {
        self.body.len() + self.attributes.iter().map(MessageAttribute::size).sum::<usize>()
    }

    /// The second step of validation: against the queue.
    pub fn prepare(self, queue: &QueueSettings, by: SentBy) -> Result<PreparedMessage, ApiError> {
        if self.size() > queue.message_bytes_max {
            return Err(errors::message_too_long(queue.message_bytes_max, by == SentBy::Batch));
        }
        let delay_ms = self.delay_ms(queue)?;
        let digests = self.digests();
        self.check_fifo(queue, by)?;
        let deduplication_id = self.deduplication_id(queue)?;
        Ok(PreparedMessage {
            body: self.body,
            attributes: self.attributes.into_iter().map(MessageAttribute::into_received).collect(),
            trace_header: self.trace_header,
            delay_ms,
            group: self.group.unwrap_or_default(),
            deduplication_id,
            digests,
        })
    }

    /// On FIFO queues only the queue's own delay counts; 0 is accepted and means just that.
    fn delay_ms(&self, queue: &QueueSettings) -> Result<u64, ApiError> {
        match self.delay_seconds {
            Some(seconds) if queue.fifo && seconds > 0 => {
                Err(errors::invalid_for_queue_type(seconds, "DelaySeconds"))
            }
            Some(seconds) if !queue.fifo => Ok(u64::from(seconds) * 1000),
            _ => Ok(queue.delay_ms),
        }
    }

    /// Whether it has what a FIFO queue needs.
    fn check_fifo(&self, queue: &QueueSettings, by: SentBy) -> Result<(), ApiError> {
        if queue.fifo && self.group.is_none() {
            Err(errors::message_group_missing(by == SentBy::Batch))
        } else if queue.fifo
            && self.deduplication_id.is_none()
            && !queue.content_based_deduplication
        {
            Err(errors::deduplication_id_missing())
        } else {
            Ok(())
        }
    }

    fn deduplication_id(&self, queue: &QueueSettings) -> Result<String, ApiError> {
        match &self.deduplication_id {
            Some(id) if !queue.fifo => {
                Err(errors::invalid_for_queue_type(id, "MessageDeduplicationId"))
            }
            Some(id) => Ok(id.clone()),
            None if queue.fifo => Ok(sha256_hex(&self.body)),
            None => Ok(String::new()),
        }
    }

    fn digests(&self) -> MessageDigests {
        MessageDigests {
            body: Md5Hex::of_body(&self.body),
            attributes: Md5Hex::of_attributes(self.attributes.iter()),
            system_attributes: Md5Hex::of_attributes(self.given_trace.iter()),
        }
    }
}

/// The trace in an attribute. An invalid one is ignored, as on AWS.
fn trace_of(attribute: &MessageAttribute) -> Option<String> {
    let text = std::str::from_utf8(&attribute.value).ok()?;
    let is_trace = attribute.data_type == "String" && trace_header::is_trace(text);
    is_trace.then(|| text.to_owned())
}

fn sha256_hex(body: &[u8]) -> String {
    format!("{:x}", Sha256::digest(body))
}

/// Checks a group id, a deduplication id or an attempt id: 1 to 128 letters, digits and
/// punctuation of ASCII.
pub(crate) fn check_id(id: Option<String>, member: &str) -> Result<Option<String>, ApiError> {
    if let Some(id) = &id {
        let valid =
            (1..=ID_LENGTH_MAX).contains(&id.len()) && id.bytes().all(|b| b.is_ascii_graphic());
        if !valid {
            let reason = format!(
                "{member} can only include alphanumeric and punctuation characters. 1 to 128 in length."
            );
            return Err(invalid_value(id, member, reason));
        }
    }
    Ok(id)
}
