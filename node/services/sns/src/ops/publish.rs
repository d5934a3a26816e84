//! Publishes messages to a topic, a platform endpoint or a phone.

use api_sns::message::{PublishedMessage, trace};
use api_sns::{
    BatchPublication, Publication, PublishBatchOutput, PublishBatchResultEntry, PublishOutput,
    PublishTarget, errors,
};
use api_sqs::batch::{BatchRequestEntry, FailedBatchEntry};
use api_sqs::message_attributes;
use api_sqs::sequence_number::SequenceNumber;
use api_wire::error;
use api_wire::types::MessageId;
use bytes::Bytes;
use node_core::meters::MeterTally;
use node_core::sealing::{KeyErrors, SealingKey};
use node_core::service::ServiceApiCall;
use node_sqs::view::first_sequence_number;
use prost::Message;
use raft::command::queue::{MessageAttribute, SentEntry, StoredAttributes};
use raft::command::topic::{MessageFields, PublishEntry, PublishMessages, TopicAnswer, TopicOp};

use super::{Context, Result, call_topic, find_topic, platform, sms, unexpected_reply};
use crate::view::TopicView;

static KEY_ERRORS: KeyErrors = KeyErrors {
    not_found: &errors::KMS_NOT_FOUND,
    disabled: &errors::KMS_DISABLED,
    invalid_state: &errors::KMS_INVALID_STATE,
    denied: &errors::KMS_ACCESS_DENIED,
};

pub(super) async fn publish(context: &Context<'_>, input: Publication) -> Result<PublishOutput> {
    let topic = match &input.target {
        PublishTarget::Topic(topic) => find_topic(context, topic).await?,
        PublishTarget::Endpoint(endpoint) => {
            let published = platform::publish_to_endpoint(context, endpoint, input.message);
            return published.await.map(PublishOutput::direct);
        }
        PublishTarget::Phone(number) => {
            let published = sms::publish_to_phone(context, number, input.message);
            return published.await.map(PublishOutput::direct);
        }
    };
    let message = input.message.prepare(&topic.settings)?;
    let mut published = add(context, &topic, vec![message]).await?;
    let published = published.pop().ok_or_else(error::internal_failure)?;
    Ok(PublishOutput { message_id: published.id, sequence_number: published.sequence })
}

/// A message that is in the topic's log.
struct Added {
    pub(super) id: MessageId,
    /// Set on FIFO topics only.
    pub(super) sequence: Option<SequenceNumber>,
}

/// Adds messages to a topic.
async fn add(
    context: &Context<'_>,
    topic: &TopicView,
    messages: Vec<PublishedMessage>,
) -> Result<Vec<Added>> {
    let sealer = &context.backend.sealer;
    let key = sealer.key(topic.encryption.as_ref(), Some(&context.requester)).await;
    let key = key.map_err(|error| KEY_ERRORS.of(&error))?;
    let sizes = MeterTally::of(messages.iter().map(|message| message.size() as u64));
    let messages = messages.into_iter();
    let entries: Vec<PublishEntry> =
        messages.map(|message| entry(message, &context.call, key.as_deref())).collect();
    let wanted = entries.len();
    let publish = TopicOp::Publish(PublishMessages { entries });
    match call_topic(context, topic, publish).await? {
        TopicAnswer::Published(sent) if sent.entries.len() == wanted => {
            if let (Some(key), Some(sizes)) = (&topic.record.key, sizes) {
                context.service.topics.published(key, sizes);
            }
            sent.entries.iter().map(|sent| added(topic, sent)).collect()
        }
        other => Err(unexpected_reply(&other)),
    }
}

fn added(topic: &TopicView, sent: &SentEntry) -> Result<Added> {
    let id = sent.message_id.as_ref().try_into();
    let id = id.map_err(|_| unexpected_reply(sent))?;
    Ok(Added {
        id: MessageId(id),
        sequence: topic
            .settings
            .fifo
            .then(|| first_sequence_number(&topic.record).plus(sent.sequence.into())),
    })
}

fn entry(
    message: PublishedMessage,
    call: &ServiceApiCall,
    key: Option<&SealingKey>,
) -> PublishEntry {
    let (body, bodies) = match message.structure {
        Some(texts) => texts.into_parts(),
        None => (message.body, Default::default()),
    };
    let fields = MessageFields {
        attributes: attributes(message.attributes, call),
        subject: message.subject.unwrap_or_default(),
        bodies,
    };
    let encoded = Bytes::from(fields.encode_to_vec());
    let (body, fields) = match key {
        None => (body, encoded),
        Some(key) if fields.bodies.is_empty() => (key.seal(&body), encoded),
        Some(key) => (key.seal(&body), key.seal(&encoded)),
    };
    PublishEntry {
        body,
        fields,
        group: message.message_group_id.unwrap_or_default(),
        deduplication_id: message.deduplication_id.unwrap_or_default(),
    }
}

/// Encodes a message's attributes for storage.
pub(super) fn attributes(
    own: Vec<message_attributes::MessageAttribute>,
    call: &ServiceApiCall,
) -> Bytes {
    let own = own.into_iter().map(|a| MessageAttribute {
        name: a.name,
        data_type: a.data_type,
        value: a.value,
    });
    let trace = trace(call.trace.as_deref());
    let attributes = StoredAttributes {
        message: own.collect(),
        sender_id: call.caller.account.to_string(),
        trace_header: trace.unwrap_or_default().to_owned(),
        ..StoredAttributes::default()
    };
    attributes.encode_to_vec().into()
}

pub(super) async fn publish_batch(
    context: &Context<'_>,
    input: BatchPublication,
) -> Result<PublishBatchOutput> {
    let topic = find_topic(context, &input.topic).await?;
    let mut output = PublishBatchOutput::default();
    let (mut ids, mut messages) = (Vec::new(), Vec::new());
    for BatchRequestEntry { id, content } in input.prepare(&topic.settings)? {
        match content {
            Ok(message) => {
                ids.push(id);
                messages.push(message);
            }
            Err(error) => output.failed.push(FailedBatchEntry::new(id, &error)),
        }
    }
    if messages.is_empty() {
        return Ok(output);
    }
    let added = add(context, &topic, messages).await?;
    let sent = ids.into_iter().zip(added).map(|(id, added)| PublishBatchResultEntry {
        id,
        message_id: added.id,
        sequence_number: added.sequence,
    });
    output.successful.extend(sent);
    Ok(output)
}
