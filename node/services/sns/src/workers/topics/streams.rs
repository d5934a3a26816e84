//! Delivers messages to a Firehose stream exactly once, as the subscription's role.

use std::collections::BTreeMap;

use api_wire::arn::Arn;
use futures::future::try_join_all;
use node_core::routing::router::RouteError;
use node_core::service::destinations::{MessageTransfer, NumberedMessage, TransferError};
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::command::queue::origin_of_subscription;

use super::audience::TopicSubscriber;
use super::deliver::SendingTopic;
use super::message::OutgoingTopicMessage;
use super::{TopicDelivery, spread};
use crate::permissions::PRINCIPAL;

/// Firehose's limit on a record.
const RECORD_BYTES_MAX: usize = 1_024_000;

/// A subscribed delivery stream.
pub(super) struct SubscribedStream {
    pub(super) key: ResourceKey,
    role: String,
}

impl SubscribedStream {
    pub(super) fn new(arn: &str, role: String) -> Option<SubscribedStream> {
        let arn = Arn::parse(arn)?;
        let key = ResourceKey::new(
            ResourceType::DeliveryStream,
            arn.account,
            arn.region,
            arn.resource.strip_prefix("deliverystream/")?,
        );
        Some(SubscribedStream { key, role })
    }
}

impl TopicDelivery {
    /// Delivers messages, and returns those that the stream can never accept.
    pub(super) async fn deliver_to_stream<'a>(
        &self,
        topic: &SendingTopic,
        to: &TopicSubscriber,
        stream: &SubscribedStream,
        messages: &[&'a OutgoingTopicMessage],
    ) -> Result<Vec<&'a OutgoingTopicMessage>, RouteError> {
        let catalog = &self.internal.catalog;
        let unavailable = || RouteError::Unavailable(topic.group);
        let partitions = catalog.read(|c| Some(c.resource(&stream.key)?.partitions.clone()));
        let partitions = partitions.unwrap_or_default();
        let was_deleted = |group| catalog.read(|c| c.was_deleted(group));
        let (mut taken, mut dead) = (Vec::new(), Vec::new());
        let mut shares: BTreeMap<usize, Vec<NumberedMessage>> = BTreeMap::new();
        for message in messages {
            let (number, body) = (message.sequence, message.for_stream(topic, to));
            if body.len() > RECORD_BYTES_MAX {
                dead.push(*message);
                continue;
            }
            let index = spread::partition_index(&to.spreads, number, &partitions, was_deleted);
            let share = shares.entry(index.ok_or_else(unavailable)?).or_default();
            share.push(NumberedMessage { number, body, trace: String::new() });
            taken.push(*message);
        }
        let mut outcome = self.put_records(topic, to, stream, &shares).await;
        if outcome == Err(TransferError::Denied) {
            // A denied message is not tried again, so the role's old policies must not decide.
            catalog.catch_up(self.timeout).await.map_err(|_| unavailable())?;
            outcome = self.put_records(topic, to, stream, &shares).await;
        }
        match outcome {
            Ok(()) => {
                self.record_delivered(topic, to, &taken);
                Ok(dead)
            }
            Err(TransferError::Missing | TransferError::Denied) => Ok(messages.to_vec()),
            Err(TransferError::Key(_) | TransferError::Unavailable) => Err(unavailable()),
        }
    }

    async fn put_records(
        &self,
        topic: &SendingTopic,
        to: &TopicSubscriber,
        stream: &SubscribedStream,
        shares: &BTreeMap<usize, Vec<NumberedMessage>>,
    ) -> Result<(), TransferError> {
        let catalog = &self.internal.catalog;
        let session = node_identity::service_session(
            &self.access,
            catalog,
            PRINCIPAL,
            &topic.arn,
            &stream.role,
        );
        let session = session.ok_or(TransferError::Denied)?;
        let arn = Arn::parse(&to.address).ok_or(TransferError::Missing)?;
        let transfers = shares.iter().map(|(index, messages)| {
            self.destinations.transfer(MessageTransfer {
                sender: &session,
                to: arn,
                partition: *index as u64,
                origin: origin_of_subscription(topic.group, to.number, false),
                ended_before: to.ended_before,
                subject: "",
                messages,
            })
        });
        try_join_all(transfers).await.map(drop)
    }
}
