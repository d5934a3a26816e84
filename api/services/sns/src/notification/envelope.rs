//! The JSON around a message, for subscribers without raw delivery.

use api_sqs::message_attributes::{AttributeTransport, MessageAttribute};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;

use super::json::{JsonObjectWriter, push_string};
use super::signature::{NotificationSigner, StringToSign};
use super::{MessageType, TopicNotification};

/// Enough for all members except the message and its attributes.
const FRAME_BYTES: usize = 2048;

/// A signed notification without its `UnsubscribeURL`, the one member that differs between
/// subscribers.
#[derive(Clone, Debug)]
pub struct NotificationEnvelope {
    /// Everything before the URL.
    head: Bytes,
    /// Everything after the URL.
    tail: Bytes,
}

impl TopicNotification<'_> {
    /// Writes what all subscribers share. Signs it if there is a signer, unless the topic is a FIFO
    /// topic.
    pub fn envelope(&self, signer: Option<&NotificationSigner<'_>>) -> NotificationEnvelope {
        let mut object = JsonObjectWriter::with_capacity(FRAME_BYTES + self.message.len());
        object.member("Type", MessageType::Notification.as_str());
        object.display("MessageId", self.message_id);
        if let Some(number) = self.sequence_number {
            object.display("SequenceNumber", number);
        }
        object.member("TopicArn", self.topic_arn);
        if let Some(subject) = self.subject {
            object.member("Subject", subject);
        }
        object.member("Message", self.message);
        object.display("Timestamp", self.timestamp);
        if self.is_replayed {
            object.member("Replayed", "true");
        }
        if let Some(signer) = signer.filter(|_| self.sequence_number.is_none()) {
            signer.write(&self.string_to_sign(), &mut object);
        }
        object.name("UnsubscribeURL");
        NotificationEnvelope { head: object.into_open().into(), tail: tail(self.attributes).into() }
    }

    /// The string to sign.
    pub fn string_to_sign(&self) -> String {
        let mut text = StringToSign::default()
            .member("Message", self.message)
            .member("MessageId", self.message_id);
        if let Some(subject) = self.subject {
            text = text.member("Subject", subject);
        }
        text.member("Timestamp", self.timestamp)
            .member("TopicArn", self.topic_arn)
            .member("Type", MessageType::Notification.as_str())
            .finish()
    }
}

impl NotificationEnvelope {
    /// The body for one subscriber.
    pub fn for_subscriber(&self, unsubscribe_url: &str) -> Bytes {
        let quotes = 2;
        let bytes = self.head.len() + unsubscribe_url.len() + quotes + self.tail.len();
        let mut body = Vec::with_capacity(bytes);
        body.extend_from_slice(&self.head);
        push_string(&mut body, unsubscribe_url);
        body.extend_from_slice(&self.tail);
        body.into()
    }

    /// The same JSON without white space, and a newline. Delivery streams get this form.
    pub fn line_for_subscriber(&self, unsubscribe_url: &str) -> Bytes {
        let body = self.for_subscriber(unsubscribe_url);
        let body = String::from_utf8_lossy(&body);
        // Strings have their newlines escaped, and names have no spaces.
        let members = body.lines().map(|line| line.trim_start().replacen(" : ", ":", 1));
        (members.collect::<String>() + "\n").into()
    }
}

/// The attributes, if there are any, and the end of the object.
fn tail(attributes: &[MessageAttribute]) -> Vec<u8> {
    let mut text = Vec::new();
    for (i, attribute) in attributes.iter().enumerate() {
        let separator: &[u8] = match i {
            0 => b",\n  \"MessageAttributes\" : {\n    ",
            _ => b",\n    ",
        };
        text.extend_from_slice(separator);
        push_attribute(&mut text, attribute);
    }
    if !attributes.is_empty() {
        text.extend_from_slice(b"\n  }");
    }
    text.extend_from_slice(b"\n}");
    text
}

fn push_attribute(text: &mut Vec<u8>, attribute: &MessageAttribute) {
    push_string(text, &attribute.name);
    text.extend_from_slice(b" : {\"Type\":");
    push_string(text, &attribute.data_type);
    text.extend_from_slice(b",\"Value\":");
    match attribute.transport() {
        AttributeTransport::Text => push_string(text, &String::from_utf8_lossy(&attribute.value)),
        AttributeTransport::Binary => push_string(text, &STANDARD.encode(&attribute.value)),
    }
    text.push(b'}');
}
