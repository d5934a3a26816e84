//! A message from a topic's log, and the formats in which queues get it.

use std::sync::OnceLock;

use api_sns::endpoint::DeliveryProtocol;
use api_sns::notification::{NotificationEnvelope, TopicNotification};
use api_sqs::body::sanitize;
use api_sqs::message_attributes::MessageAttribute;
use api_wire::timestamp::Timestamp;
use api_wire::types::MessageId;
use bytes::Bytes;
use node_core::sealing::ResourceEncryption;
use node_sqs::view::QueueView;
use prost::Message as _;
use raft::command::queue::{IncomingMessage, StoredAttributes};
use raft::command::topic::{DeliveryFields, DeliveryKind, MessageFields};
use raft::machine::topic::TopicMessage;
use raft::types::Millis;

use super::audience::TopicSubscriber;
use super::deliver::SendingTopic;
use crate::signing::NotificationSignature;
use crate::workers::queue_key::KeyedQueue;

/// SQS's limit on message attributes.
const ATTRIBUTES_MAX: usize = 10;

/// A message that is to be delivered.
pub(super) struct OutgoingTopicMessage {
    pub(super) sequence: u64,
    pub(super) attributes: Vec<MessageAttribute>,
    /// The KMS key that it was published under.
    pub(super) encryption: Option<ResourceEncryption>,
    message: TopicMessage,
    fields: MessageFields,
    /// The sender id and the trace header.
    origin: StoredAttributes,
    /// The envelopes for normal and replayed delivery, each built on first use.
    envelopes: [OnceLock<NotificationEnvelope>; 2],
    /// The body for raw delivery, built on first use.
    raw: OnceLock<Bytes>,
    /// Set for the first queue that gets a signed envelope.
    signature: OnceLock<NotificationSignature>,
}

impl OutgoingTopicMessage {
    /// The publishing node encoded the fields. Undecodable ones are treated as empty.
    pub(super) fn new(
        message: TopicMessage,
        encryption: Option<ResourceEncryption>,
    ) -> OutgoingTopicMessage {
        let fields = MessageFields::decode(message.fields.clone()).unwrap_or_default();
        let (attributes, origin) = attributes_of(&fields.attributes);
        OutgoingTopicMessage {
            sequence: message.sequence,
            attributes,
            encryption,
            message,
            fields,
            origin,
            envelopes: Default::default(),
            raw: OnceLock::new(),
            signature: OnceLock::new(),
        }
    }

    /// The text for queues.
    pub(super) fn text(&self) -> &[u8] {
        let own = self.fields.bodies.get(DeliveryProtocol::Sqs.as_str());
        own.map_or(&self.message.body, |text| text.as_bytes())
    }

    /// The body in queues with raw delivery. A topic accepts characters that a queue does not.
    fn raw(&self) -> &Bytes {
        self.raw.get_or_init(|| sanitize(self.text_for(DeliveryProtocol::Sqs.as_str())))
    }

    /// The message id.
    pub(super) fn id(&self) -> MessageId {
        MessageId(self.message.id.as_ref().try_into().unwrap_or_default())
    }

    /// The publish time.
    pub(super) fn published(&self) -> Millis {
        self.message.published
    }

    /// Whether a queue can accept the message. The envelope does not count toward the size.
    pub(super) fn fits(&self, queue: &QueueView, raw: bool) -> bool {
        let attributes = self.attributes.iter().map(MessageAttribute::size).sum::<usize>();
        let has_group = !queue.settings.fifo || !self.message.group.is_empty();
        let text = if raw { self.raw() } else { self.text() };
        has_group
            && text.len() + attributes <= queue.settings.message_bytes_max
            && (!raw || self.attributes.len() <= ATTRIBUTES_MAX)
    }

    /// Formats the message for a subscriber's queue.
    pub(super) fn incoming(
        &self,
        topic: &SendingTopic,
        to: &TopicSubscriber,
        queue: &KeyedQueue,
    ) -> IncomingMessage {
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
        let (group, deduplication_id) = if topic.fifo && !queue.view.settings.fifo {
            Default::default()
        } else {
            (self.message.group.clone(), self.message.deduplication_id.clone())
        };
        IncomingMessage {
            number: self.sequence,
            body: queue.stored(body),
            attributes,
            group,
            deduplication_id,
            published: true,
            ..IncomingMessage::default()
        }
    }

    /// Formats the message as a Firehose record: its text, or its unsigned envelope as one line.
    pub(super) fn for_stream(&self, topic: &SendingTopic, to: &TopicSubscriber) -> Bytes {
        let text = self.text_for(to.text_key);
        if to.raw {
            return text;
        }
        let notification = TopicNotification {
            message: std::str::from_utf8(&text).unwrap_or_default(),
            ..self.notification(topic, false)
        };
        notification.envelope(None).line_for_subscriber(&to.unsubscribe_url)
    }

    /// Formats the message for the topic's delivery queue. Each subscription is a message group, so
    /// that none blocks the others.
    pub(super) fn for_endpoint(&self, to: &TopicSubscriber) -> IncomingMessage {
        let fields = DeliveryFields {
            kind: DeliveryKind::Notification.into(),
            message_id: self.message.id.clone(),
            published_ms: self.message.published.0,
            subject: self.fields.subject.clone(),
            attributes: self.fields.attributes.clone(),
            subscription: Bytes::copy_from_slice(&to.id.0),
            structured: to.protocol == DeliveryProtocol::Application
                && self.has_text_for(to.text_key),
            ..DeliveryFields::default()
        };
        IncomingMessage {
            number: self.sequence,
            body: self.text_for(to.text_key),
            attributes: fields.encode_to_vec().into(),
            group: to.id.to_string(),
            published: true,
            ..IncomingMessage::default()
        }
    }

    /// Whether the message has a specific text for this key.
    fn has_text_for(&self, text_key: &str) -> bool {
        self.fields.bodies.contains_key(text_key)
    }

    /// The text for a protocol or platform key, or else the default body.
    fn text_for(&self, text_key: &str) -> Bytes {
        let own = self.fields.bodies.get(text_key);
        own.map_or_else(|| self.message.body.clone(), |text| text.clone().into())
    }

    /// The string to sign for deliveries to queues.
    pub(super) fn string_to_sign(&self, topic: &SendingTopic) -> String {
        self.notification(topic, false).string_to_sign()
    }

    pub(super) fn is_signed(&self) -> bool {
        self.signature.get().is_some()
    }

    /// Sets the signature. Call this before delivering the message.
    pub(super) fn sign(&self, signature: NotificationSignature) {
        // A second signature would be identical.
        let _ = self.signature.set(signature);
    }

    fn envelope(&self, topic: &SendingTopic, is_replayed: bool) -> NotificationEnvelope {
        let notification = self.notification(topic, is_replayed);
        match self.signature.get() {
            Some(signature) => signature.with_signer(|signer| notification.envelope(Some(signer))),
            None => notification.envelope(None),
        }
    }

    fn notification<'a>(
        &'a self,
        topic: &'a SendingTopic,
        is_replayed: bool,
    ) -> TopicNotification<'a> {
        let subject = Some(self.fields.subject.as_str()).filter(|subject| !subject.is_empty());
        let timestamp = Timestamp::from_millis(self.message.published.0);
        TopicNotification {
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

/// Decodes [`StoredAttributes`] into the API's message attributes and the remaining fields.
pub(crate) fn attributes_of(encoded: &Bytes) -> (Vec<MessageAttribute>, StoredAttributes) {
    let mut attributes = StoredAttributes::decode(encoded.clone()).unwrap_or_default();
    let own = std::mem::take(&mut attributes.message).into_iter();
    let own =
        own.map(|a| MessageAttribute { name: a.name, data_type: a.data_type, value: a.value });
    (own.collect(), attributes)
}
