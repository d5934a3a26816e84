//! Publishes another service's messages to a standard topic.

use api_sns::policy::default_policy;
use api_sns::topic_arn::TopicRef;
use node_core::access::{ConditionKeys, PolicyTarget};
use node_core::meters::MeterTally;
use node_core::service::Backend;
use node_core::service::destinations::{MessageTransfer, TransferError};
use node_sqs::accept::attributes;
use prost::Message as _;
use raft::command::topic::{AcceptPublished, MessageFields, PublishEntry, TopicOp};

use crate::Sns;
use crate::view::{TopicResource, TopicViewExt, topic_key};

/// See [`Service::accept`](node_core::service::Service::accept).
pub(crate) async fn accept(
    sns: &Sns,
    backend: &Backend,
    transfer: MessageTransfer<'_>,
) -> Result<usize, TransferError> {
    let MessageTransfer { sender, to, .. } = transfer;
    let arn = TopicRef::read(&to.to_string()).ok_or(TransferError::Missing)?;
    let name = topic_key(&arn);
    let topic = backend.catalog.resource::<TopicResource>(&name, backend.limits.timeout).await;
    let topic = topic.map_err(|_| TransferError::Unavailable)?;
    let topic = topic.filter(|topic| !topic.settings.fifo).ok_or(TransferError::Missing)?;
    let mut target = topic.target(to);
    if target.policy.is_none() {
        // The default policy is not stored. It admits services that act for the topic's owner.
        target = PolicyTarget::new(&target.arn, &default_policy(&arn), &target.tags).into();
    }
    let checked = backend.access.check(sender, "SNS:Publish", &target, &ConditionKeys::default());
    checked.map_err(|_| TransferError::Denied)?;
    let key = backend.sealer.key(topic.encryption.as_ref(), Some(sender)).await?;
    let mut accept = AcceptPublished { origin: transfer.origin, ..AcceptPublished::default() };
    let mut sizes = Vec::new();
    for message in transfer.messages {
        if message.body.len() > topic.settings.message_bytes_max {
            continue;
        }
        let fields = MessageFields {
            attributes: attributes(&transfer, message).encode_to_vec().into(),
            subject: transfer.subject.to_owned(),
            ..MessageFields::default()
        };
        let body = &message.body;
        sizes.push(body.len() as u64);
        accept.numbers.push(message.number);
        accept.entries.push(PublishEntry {
            body: key.as_ref().map_or_else(|| body.clone(), |key| key.seal(body)),
            fields: fields.encode_to_vec().into(),
            ..PublishEntry::default()
        });
    }
    let accepted = accept.entries.len();
    if let Some(sizes) = MeterTally::of(sizes) {
        backend.internal().topic(topic.log().group, TopicOp::Accept(accept)).await?;
        sns.topics.published(&name, sizes);
    }
    Ok(transfer.messages.len() - accepted)
}
