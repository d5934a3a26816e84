//! Delivers messages to a queue exactly once.

use std::collections::BTreeMap;
use std::time::Duration;

use api_sns::delivery_status::StatusLog;
use api_sns::topic_attributes::SignatureVersion;
use api_sqs::sequence_number::SequenceNumber;
use futures::future::try_join_all;
use node_core::meters::MeterTally;
use node_core::routing::router::RouteError;
use node_sqs::origin;
use node_sqs::view::{QueueView, QueueViewExt};
use raft::command::catalog::ResourceKey;
use raft::command::queue::{IncomingMessage, QueueOp};
use raft::command::topic::PartitionSpread;
use raft::planted::{PlantedBug, planted};
use raft::types::GroupId;

use super::audience::TopicSubscriber;
use super::message::OutgoingTopicMessage;
use super::{TopicDelivery, spread};
use crate::permissions::admitting_queue;
use crate::workers::queue_key::KeyedQueue;

/// Byte limit of one accept command. The last message may exceed it.
const ACCEPT_BYTES: usize = 1 << 20;
/// A subscription's last error, for messages that are retried and for those that are not.
const NOT_TAKEN: &str = "the destination was full or slow, or its key was unusable";
const REJECTED: &str = "the destination was missing, denied access, or rejected the message";
/// The cause of a dead letter whose queue takes no messages of the topic.
pub(super) const NO_QUEUE: &str = "queue missing or access denied";

/// The topic details that delivery needs.
pub(super) struct SendingTopic {
    pub(super) key: ResourceKey,
    pub(super) group: GroupId,
    pub(super) arn: String,
    pub(super) fifo: bool,
    /// Where the sequence numbers of a FIFO topic start.
    pub(super) first_number: SequenceNumber,
    /// The topic's delivery queue for endpoints.
    pub(super) deliveries: ResourceKey,
    /// How its messages to queues are signed, if they are.
    pub(super) signature: Option<SignatureVersion>,
    /// Which deliveries to queues are logged.
    pub(super) log: StatusLog,
    /// Which deliveries to Firehose are logged.
    pub(super) stream_log: StatusLog,
}

impl TopicDelivery {
    /// Delivers messages to the subscriber's queue. Messages that it can never accept
    /// become dead letters, or are lost without a dead-letter queue.
    ///
    /// # Errors
    /// If a queue does not answer within `timeout`, or there is no signing key. It is then safe to
    /// deliver all messages again. Signing does not count toward the timeout.
    pub(super) async fn deliver(
        &self,
        topic: &SendingTopic,
        to: &TopicSubscriber,
        messages: &[&OutgoingTopicMessage],
        timeout: Duration,
    ) -> Result<(), RouteError> {
        if topic.signs_for(to) {
            let signed = self.sign(topic, messages).await;
            signed.map_err(|_| RouteError::Unavailable(GroupId::CATALOG))?;
        }
        let delivered =
            tokio::time::timeout(timeout, self.deliver_signed(topic, to, messages)).await;
        delivered.unwrap_or(Err(RouteError::Unavailable(topic.group))).inspect_err(|_| {
            self.totals.subscriptions.failed(&to.id.0, 0, NOT_TAKEN);
        })
    }

    async fn deliver_signed(
        &self,
        topic: &SendingTopic,
        to: &TopicSubscriber,
        messages: &[&OutgoingTopicMessage],
    ) -> Result<(), RouteError> {
        let (dead, cause) = match (&to.queue, &to.stream) {
            (Some(queue), _) => self.deliver_to_queue(topic, to, queue, messages).await?,
            (None, Some(stream)) => {
                let dead = self.deliver_to_stream(topic, to, stream, messages).await?;
                (dead, "rejected by the endpoint")
            }
            (None, None) => return self.post(topic, to, messages).await,
        };
        if dead.is_empty() {
            return Ok(());
        }
        let dead_letter_queue = match &to.dead_letters {
            Some(dead_letter_queue) => self.queue(topic, dead_letter_queue).await?,
            None => None,
        };
        self.log(topic, to, &dead, Some(cause));
        let failed = dead.len() as u64;
        let Some(queue) = dead_letter_queue else {
            let (name, endpoint) = (&topic.arn, &to.address);
            tracing::warn!(
                topic = %name,
                endpoint,
                failed,
                "a subscriber cannot accept messages; `millrace events` shows any denial"
            );
            self.totals.subscriptions.failed(&to.id.0, failed, REJECTED);
            self.totals.count(&topic.key, |totals| {
                totals.failed += failed;
                totals.redrives_failed += u64::from(to.dead_letters.is_some()) * failed;
            });
            return Ok(());
        };
        let accept = |messages| to.accept(topic.group, true, messages);
        let subscription = format!("{}:{}", topic.arn, to.id);
        let origin = origin::new(&self.internal.catalog, &subscription, 1, cause);
        let dead_letter = |message: &&OutgoingTopicMessage| {
            let mut dead_letter = message.incoming(topic, to, &queue);
            dead_letter.attributes = origin::attach(dead_letter.attributes, origin.clone());
            dead_letter
        };
        let incoming = dead.iter().map(dead_letter).collect();
        self.send_to_partitions(&queue.view, &[], accept, incoming).await?;
        self.totals.subscriptions.failed(&to.id.0, failed, REJECTED);
        self.totals.count(&topic.key, |totals| {
            totals.failed += failed;
            totals.redriven += failed;
        });
        Ok(())
    }

    /// Delivers messages, and returns those that the queue can never accept, with the cause.
    async fn deliver_to_queue<'a>(
        &self,
        topic: &SendingTopic,
        to: &TopicSubscriber,
        key: &ResourceKey,
        messages: &[&'a OutgoingTopicMessage],
    ) -> Result<(Vec<&'a OutgoingTopicMessage>, &'static str), RouteError> {
        let Some(queue) = self.queue(topic, key).await? else {
            return Ok((messages.to_vec(), NO_QUEUE));
        };
        let fits = |message: &&&OutgoingTopicMessage| message.fits(&queue.view, to.raw);
        let (taken, dead): (Vec<&OutgoingTopicMessage>, Vec<&OutgoingTopicMessage>) =
            messages.iter().partition(fits);
        let accept = |messages| to.accept(topic.group, false, messages);
        let incoming = taken.iter().map(|message| message.incoming(topic, to, &queue)).collect();
        self.send_to_partitions(&queue.view, &to.spreads, accept, incoming).await?;
        self.record_delivered(topic, to, &taken);
        Ok((dead, "rejected by the queue"))
    }

    pub(super) fn record_delivered(
        &self,
        topic: &SendingTopic,
        to: &TopicSubscriber,
        messages: &[&OutgoingTopicMessage],
    ) {
        self.log(topic, to, messages, None);
        let delivered = messages.len() as u64;
        self.totals.subscriptions.delivered(&to.id.0, delivered);
        self.totals.count(&topic.key, |totals| totals.delivered += delivered);
    }

    async fn queue(
        &self,
        topic: &SendingTopic,
        key: &ResourceKey,
    ) -> Result<Option<KeyedQueue>, RouteError> {
        let catalog = &self.internal.catalog;
        let queue = admitting_queue(&self.access, catalog, key, &topic.arn, self.timeout).await?;
        KeyedQueue::of(queue, &topic.key, &self.sealer, &self.totals).await
    }

    /// A message always goes to the same partition: another one would not recognise a retry.
    async fn send_to_partitions(
        &self,
        queue: &QueueView,
        spreads: &[PartitionSpread],
        accept: impl Fn(Vec<IncomingMessage>) -> QueueOp,
        messages: Vec<IncomingMessage>,
    ) -> Result<(), RouteError> {
        let mut shares: BTreeMap<usize, Vec<IncomingMessage>> = BTreeMap::new();
        let was_deleted = |group| self.internal.catalog.read(|c| c.was_deleted(group));
        for mut message in messages {
            let share = if queue.settings.fifo && planted(PlantedBug::PublishedScattered) {
                queue.share(&message.deduplication_id)
            } else if queue.settings.fifo {
                queue.share(&message.group)
            } else {
                spread::partition_index(
                    spreads,
                    message.number,
                    &queue.record.partitions,
                    was_deleted,
                )
                .ok_or(RouteError::Unavailable(GroupId::CATALOG))?
            };
            message.delay_ms = queue.settings.delay_ms;
            shares.entry(share).or_default().push(message);
        }
        let accept = &accept;
        let taken = shares.into_iter().map(|(share, messages)| async move {
            let group = queue.partitions[share].group;
            for messages in split_into_batches(messages) {
                let sizes =
                    MeterTally::of(messages.iter().map(|message| message.body.len() as u64));
                self.internal.queue(group, accept(messages)).await?;
                node_sqs::meters::sent(&self.totals.meters, queue, sizes);
            }
            Ok(())
        });
        try_join_all(taken).await.map(drop)
    }
}

/// Splits messages into batches that each fit one command.
pub(super) fn split_into_batches(messages: Vec<IncomingMessage>) -> Vec<Vec<IncomingMessage>> {
    let (mut split_into_batches, mut bytes) = (vec![Vec::new()], 0);
    for message in messages {
        if bytes >= ACCEPT_BYTES {
            split_into_batches.push(Vec::new());
            bytes = 0;
        }
        bytes += message.body.len() + message.attributes.len();
        if let Some(last) = split_into_batches.last_mut() {
            last.push(message);
        }
    }
    split_into_batches
}
