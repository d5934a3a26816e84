//! A message of a topic's log, in the forms in which queues get it.

use std::sync::OnceLock;

use api_sns::endpoint::Protocol;
use api_sns::notification::{Envelope, Notification};
use api_sqs::body::sanitize;
use api_sqs::message_attributes::MessageAttribute;
use api_wire::timestamp::Timestamp;
use api_wire::types::MessageId;
use bytes::Bytes;
use node_sqs::view::QueueView;
use prost::Message as _;
use raft::command::queue::{Attributes, Incoming};
use raft::command::topic::{DeliveryFields, DeliveryKind, MessageFields};
use raft::machine::topic::LogMessage;
use raft::types::Millis;

use super::audience::Subscriber;
use super::deliver::Sender;
use super::protect::Forms;
use crate::signing::Signature;

/// A queue takes no more attributes.
const ATTRIBUTES_MAX: usize = 10;

/// A message that is to be delivered.
pub(super) struct Message {
    pub(super) sequence: u64,
    pub(super) attributes: Vec<MessageAttribute>,
    message: LogMessage,
    fields: MessageFields,
    /// What says who sent it, and as part of which trace.
    origin: Attributes,
    /// Each made for the first queue that needs it: as a new message, and as a replayed one.
    envelopes: [OnceLock<Envelope>; 2],
    /// What queues with raw delivery get, made for the first of them.
    raw: OnceLock<Bytes>,
    /// Made for the first queue that gets a signed envelope.
    signature: OnceLock<Signature>,
    /// What subscribers get that may not have all of it.
    pub(super) forms: Forms,
}

impl Message {
    /// The node that published it encoded its parts; what cannot be read is none.
    pub(super) fn new(message: LogMessage) -> Message {
        let fields = MessageFields::decode(message.fields.clone()).unwrap_or_default();
        let (attributes, origin) = attributes_of(&fields.attributes);
        Message {
            sequence: message.sequence,
            attributes,
            message,
            fields,
            origin,
            envelopes: Default::default(),
            raw: OnceLock::new(),
            signature: OnceLock::new(),
            forms: Forms::default(),
        }
    }

    /// The message with another text for all. If that of `own` was changed, it stays the one that
    /// was written for this key.
    pub(super) fn with_text(&self, own: Option<&'static str>, text: Vec<u8>) -> Message {
        let message = LogMessage {
            body: text.into(),
            ..self.message.clone()
        };
        let mut changed = Message::new(message);
        let text = String::from_utf8_lossy(&changed.message.body).into_owned();
        changed.fields.bodies = own.map(|key| (key.to_owned(), text)).into_iter().collect();
        changed
    }

    /// What queues get.
    pub(super) fn text(&self) -> &[u8] {
        let own = self.fields.bodies.get(Protocol::Sqs.as_str());
        own.map_or(&self.message.body, |text| text.as_bytes())
    }

    /// The body in queues with raw delivery. A topic accepts characters that a queue does not.
    fn raw(&self) -> &Bytes {
        self.raw
            .get_or_init(|| sanitize(self.text_for(Protocol::Sqs.as_str())))
    }

    /// Its id.
    pub(super) fn id(&self) -> MessageId {
        MessageId(self.message.id.as_ref().try_into().unwrap_or_default())
    }

    /// When it was published.
    pub(super) fn published(&self) -> Millis {
        self.message.published
    }

    /// Whether a queue can take it. An envelope does not count.
    pub(super) fn fits(&self, queue: &QueueView, raw: bool) -> bool {
        let attributes = self.attributes.iter().map(MessageAttribute::size).sum::<usize>();
        let has_group = !queue.settings.fifo || !self.message.group.is_empty();
        let text = if raw { self.raw() } else { self.text() };
        has_group
            && text.len() + attributes <= queue.settings.message_bytes_max
            && (!raw || self.attributes.len() <= ATTRIBUTES_MAX)
    }

    /// The message as a subscriber's queue takes it in.
    pub(super) fn incoming(&self, topic: &Sender, to: &Subscriber, queue: &QueueView) -> Incoming {
        let (body, attributes) = if to.raw {
            (self.raw().clone(), self.fields.attributes.clone())
        } else {
            let is_replayed = self.sequence <= to.replayed_until;
            let envelope = &self.envelopes[usize::from(is_replayed)];
            let envelope = envelope.get_or_init(|| self.envelope(topic, is_replayed));
            let body = envelope.for_subscriber(&to.unsubscribe_url);
            (body, self.origin.encode_to_vec().into())
        };
        // On AWS, a FIFO topic's message loses both ids in a standard queue.
        let (group, deduplication_id) = match topic.fifo && !queue.settings.fifo {
            true => Default::default(),
            false => (self.message.group.clone(), self.message.deduplication_id.clone()),
        };
        Incoming {
            number: self.sequence,
            body,
            attributes,
            group,
            deduplication_id,
            // A queue whose level is not set yet takes a published message for a moved one.
            made_new: true,
            published: true,
            ..Incoming::default()
        }
    }

    /// The message as a topic's deliveries take it in. Those of a subscription are a message group,
    /// so that none of them keeps the others waiting.
    pub(super) fn for_endpoint(&self, to: &Subscriber) -> Incoming {
        let fields = DeliveryFields {
            kind: DeliveryKind::Notification.into(),
            message_id: self.message.id.clone(),
            published_ms: self.message.published.0,
            subject: self.fields.subject.clone(),
            attributes: self.fields.attributes.clone(),
            subscription: Bytes::copy_from_slice(&to.id.0),
            structured: to.protocol == Protocol::Application && self.has_text_for(to.text_key),
            ..DeliveryFields::default()
        };
        Incoming {
            number: self.sequence,
            body: self.text_for(to.text_key),
            attributes: fields.encode_to_vec().into(),
            group: to.id.to_string(),
            published: true,
            ..Incoming::default()
        }
    }

    /// Whether a subscriber gets a text of its own.
    pub(super) fn has_text_for(&self, text_key: &str) -> bool {
        self.fields.bodies.contains_key(text_key)
    }

    /// What subscribers with this key get: that of their protocol, or of their platform.
    pub(super) fn text_for(&self, text_key: &str) -> Bytes {
        let own = self.fields.bodies.get(text_key);
        own.map_or_else(|| self.message.body.clone(), |text| text.clone().into())
    }

    /// What a signature for queues signs.
    pub(super) fn string_to_sign(&self, topic: &Sender) -> String {
        self.notification(topic, false).string_to_sign()
    }

    pub(super) fn is_signed(&self) -> bool {
        self.signature.get().is_some()
    }

    /// To be called before the message is delivered.
    pub(super) fn sign(&self, signature: Signature) {
        // A second one would be the same.
        let _ = self.signature.set(signature);
    }

    fn envelope(&self, topic: &Sender, is_replayed: bool) -> Envelope {
        let notification = self.notification(topic, is_replayed);
        match self.signature.get() {
            Some(signature) => signature.with_signer(|signer| notification.envelope(Some(signer))),
            None => notification.envelope(None),
        }
    }

    fn notification<'a>(&'a self, topic: &'a Sender, is_replayed: bool) -> Notification<'a> {
        let subject = Some(self.fields.subject.as_str()).filter(|subject| !subject.is_empty());
        let timestamp = Timestamp::from_millis(self.message.published.0);
        Notification {
            message_id: self.id(),
            topic_arn: &topic.arn,
            subject,
            message: std::str::from_utf8(self.text()).unwrap_or_default(),
            timestamp: timestamp.unwrap_or_default(),
            sequence_number: topic.fifo.then(|| topic.first_number.plus(self.sequence.into())),
            is_replayed,
            attributes: &self.attributes,
        }
    }
}

/// Message attributes as `api` has them, of encoded [`Attributes`], and the rest of these.
pub(in crate::workers) fn attributes_of(encoded: &Bytes) -> (Vec<MessageAttribute>, Attributes) {
    let mut attributes = Attributes::decode(encoded.clone()).unwrap_or_default();
    let own = std::mem::take(&mut attributes.message).into_iter();
    let own = own.map(|a| MessageAttribute {
        name: a.name,
        data_type: a.data_type,
        value: a.value,
    });
    (own.collect(), attributes)
}
