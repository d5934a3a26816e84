//! A message being published, in its two validation stages.

use std::collections::BTreeMap;

use api_sqs::trace_header;
use api_wire::error::ApiError;
use api_wire::text::SharedText;
use bytes::Bytes;
use sha2::{Digest, Sha256};

use super::endpoint::DeliveryProtocol;
use super::errors::{self, invalid, invalid_because};
use super::generated::PublishAttributeValue;
use super::message_attributes::{self, MessageAttribute};
use super::message_structure::ByProtocol;
use super::topic_attributes::TopicSettings;
use super::wire::required;

const SUBJECT_LENGTH_MAX: usize = 100;
/// Message group ids and deduplication ids are at most this long.
const ID_LENGTH_MAX: usize = 128;

/// The members of a message that `Publish` and the entries of a batch have in common.
#[derive(Debug, Default)]
pub(super) struct UncheckedPublishMessage {
    pub(super) message: Option<SharedText>,
    pub(super) subject: Option<String>,
    pub(super) structure: Option<String>,
    pub(super) attributes: Option<BTreeMap<String, PublishAttributeValue>>,
    pub(super) deduplication_id: Option<String>,
    pub(super) message_group_id: Option<String>,
    /// The key of the only relevant body, if the message goes to a single endpoint.
    pub(super) only_key: Option<&'static str>,
}

/// A message that passed all checks that do not need its topic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PublishedMessage {
    /// The message in UTF-8. For a message with per-protocol bodies, this is the whole document.
    pub body: Bytes,
    /// The per-protocol bodies, if any.
    pub structure: Option<ByProtocol>,
    /// Its subject.
    pub subject: Option<String>,
    /// Its attributes, sorted by name.
    pub attributes: Vec<MessageAttribute>,
    /// Its deduplication id.
    pub deduplication_id: Option<String>,
    /// Its group. Standard topics pass it on to queues.
    pub message_group_id: Option<String>,
}

/// The error for an invalid subject. On AWS it is the only error that fails a single batch entry.
pub(super) fn invalid_subject() -> ApiError {
    invalid("Subject")
}

impl PublishedMessage {
    /// The first step of validation. `path` is the message's path in the request.
    pub(super) fn check(
        message: UncheckedPublishMessage,
        path: &str,
    ) -> Result<PublishedMessage, ApiError> {
        let SharedText(body) = required(message.message, &format!("{path}message"))?;
        if body.is_empty() {
            return Err(invalid("Empty message"));
        }
        if message.subject.as_deref().is_some_and(|subject| !is_subject(subject)) {
            return Err(invalid_subject());
        }
        let is_structured = message.structure.as_deref() == Some("json");
        let structure = is_structured.then(|| ByProtocol::read(&body, message.only_key));
        Ok(PublishedMessage {
            structure: structure.transpose()?,
            subject: message.subject,
            attributes: message_attributes::check(message.attributes, path)?,
            deduplication_id: check_id(message.deduplication_id, "MessageDeduplicationId")?,
            message_group_id: check_id(message.message_group_id, "MessageGroupId")?,
            body,
        })
    }

    /// Body and attributes; the subject does not count.
    pub fn size(&self) -> usize {
        self.body.len() + self.attributes.iter().map(MessageAttribute::size).sum::<usize>()
    }

    /// The body for subscribers of a protocol.
    pub fn text(&self, protocol: DeliveryProtocol) -> &Bytes {
        let texts = self.structure.as_ref();
        texts.map_or(&self.body, |texts| texts.text(protocol))
    }

    /// The second step of validation: against the topic. On FIFO topics the message then has a
    /// group and a deduplication id.
    ///
    /// # Errors
    /// `InvalidParameter` if it is too long, or lacks what its topic's type requires.
    pub fn prepare(mut self, topic: &TopicSettings) -> Result<PublishedMessage, ApiError> {
        if self.size() > topic.message_bytes_max {
            return Err(errors::message_too_long());
        }
        if !topic.fifo {
            if self.deduplication_id.is_some() {
                let reason = "The request includes MessageDeduplicationId parameter that is not \
                              valid for this topic type";
                return Err(invalid_because("MessageDeduplicationId", reason));
            }
            return Ok(self);
        }
        if self.message_group_id.is_none() {
            let reason = "The MessageGroupId parameter is required for FIFO topics";
            return Err(invalid(reason));
        }
        if self.deduplication_id.is_none() {
            if !topic.content_based_deduplication {
                return Err(invalid(
                    "The topic should either have ContentBasedDeduplication enabled or \
                     MessageDeduplicationId provided explicitly",
                ));
            }
            self.deduplication_id = Some(format!("{:x}", Sha256::digest(&self.body)));
        }
        Ok(self)
    }
}

/// The X-Ray trace that a request's messages belong to, by its header `X-Amzn-Trace-Id`. Queues get
/// it as `AWSTraceHeader`.
pub fn trace(header: Option<&str>) -> Option<&str> {
    header.filter(|header| trace_header::is_trace(header))
}

/// Whether a string is a valid subject. It must fit an email's subject line.
fn is_subject(text: &str) -> bool {
    let fits = text.chars().count() <= SUBJECT_LENGTH_MAX;
    let is_line = text.chars().all(|c| c == '\t' || !c.is_ascii_control());
    fits && is_line && !text.trim().is_empty()
}

fn check_id(id: Option<String>, member: &str) -> Result<Option<String>, ApiError> {
    let fits = |id: &String| {
        (1..=ID_LENGTH_MAX).contains(&id.len()) && id.bytes().all(|b| b.is_ascii_graphic())
    };
    if id.as_ref().is_none_or(fits) {
        return Ok(id);
    }
    Err(invalid(format_args!(
        "The {member} parameter can only include alphanumeric and punctuation characters. \
         1 to {ID_LENGTH_MAX} in length"
    )))
}

#[cfg(test)]
mod tests {
    use super::super::topic_attributes::Map;
    use super::*;

    fn message(
        change: impl Fn(&mut UncheckedPublishMessage),
    ) -> Result<PublishedMessage, ApiError> {
        let mut wire = UncheckedPublishMessage {
            message: Some("Test".to_owned().into()),
            ..UncheckedPublishMessage::default()
        };
        change(&mut wire);
        PublishedMessage::check(wire, "")
    }

    #[test]
    fn a_subject_is_a_line_of_up_to_100_characters() {
        let of = |subject: &str| message(|wire| wire.subject = Some(subject.to_owned())).is_ok();
        let long = "é".repeat(101);
        for bad in ["", "   ", "a\nb", "a\rb", "a\u{1}b", "a\u{7f}b", long.as_str()] {
            assert!(!of(bad), "{bad:?}");
        }
        for good in ["col\tumn", "  padded  ", &long[2..]] {
            assert!(of(good), "{good:?}");
        }
    }

    #[test]
    fn a_message_is_not_empty() {
        let empty = message(|wire| wire.message = Some(SharedText::default()));
        assert_eq!(empty.unwrap_err(), invalid("Empty message"));
        let missing = message(|wire| wire.message = None);
        assert_eq!(missing.unwrap_err(), errors::missing("message"));
    }

    #[test]
    fn fifo_topics_demand_a_group_and_a_deduplication_id() {
        let standard = TopicSettings::of(&Map::new());
        let fifo = TopicSettings { fifo: true, ..standard };
        let by_content = TopicSettings { content_based_deduplication: true, ..fifo };
        let grouped = message(|wire| wire.message_group_id = Some("g".to_owned())).unwrap();
        let whole = PublishedMessage { deduplication_id: Some("d".to_owned()), ..grouped.clone() };
        let id = |message: &PublishedMessage, topic| {
            let prepared = message.clone().prepare(topic);
            prepared.map(|message| message.deduplication_id.unwrap_or_default())
        };
        assert_eq!(id(&grouped, &standard).as_deref(), Ok(""));
        assert!(id(&whole, &standard).is_err());
        assert!(id(&grouped, &fifo).is_err());
        assert!(message(|_| ()).unwrap().prepare(&by_content).is_err());
        assert_eq!(id(&whole, &by_content).as_deref(), Ok("d"));
        assert_eq!(
            id(&grouped, &by_content).as_deref(),
            Ok("532eaabd9574880dbf76b9b8cc00832c20a6ec113d682299550d7a6e0f345e25")
        );
    }

    #[test]
    fn the_subject_does_not_count() {
        let long = message(|wire| {
            wire.message = Some("x".repeat(262_144).into());
            wire.subject = Some("subject".to_owned());
        });
        let topic = TopicSettings::of(&Map::new());
        let long = long.unwrap();
        assert!(long.clone().prepare(&topic).is_ok());
        let longer = PublishedMessage { body: "x".repeat(262_145).into(), ..long };
        assert_eq!(longer.prepare(&topic).unwrap_err(), errors::message_too_long());
    }
}
