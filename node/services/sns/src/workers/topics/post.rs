//! Puts messages for endpoints other than queues into the topic's delivery queue. That queue's
//! leader sends them ([`endpoints`](crate::workers::endpoints)).

use node_core::routing::router::RouteError;

use super::TopicDelivery;
use super::audience::TopicSubscriber;
use super::deliver::{SendingTopic, split_into_batches};
use super::message::OutgoingTopicMessage;
use crate::view::{DeliveryQueue, TopicResource};

impl TopicDelivery {
    /// Enqueues messages as published. The sending node formats them for the subscription's
    /// settings at that time and signs them. Other subscribers do not wait for that.
    pub(super) async fn post(
        &self,
        topic: &SendingTopic,
        to: &TopicSubscriber,
        messages: &[&OutgoingTopicMessage],
    ) -> Result<(), RouteError> {
        let catalog = &self.internal.catalog;
        let found =
            catalog.resource::<DeliveryQueue<TopicResource>>(&topic.deliveries, self.timeout);
        // The delivery queue is created before the first such subscription.
        let deliveries = found.await.ok().flatten();
        let deliveries = deliveries.ok_or(RouteError::Unavailable(topic.group))?;
        let mut copies = Vec::with_capacity(messages.len());
        for message in messages {
            let mut copy = message.for_endpoint(to);
            // A copy stays under the key that its message was published under.
            if let Some(encryption) = &message.encryption {
                let key = self.sealer.key(Some(encryption), None).await.ok().flatten();
                copy.body = key.ok_or(RouteError::Unavailable(topic.group))?.seal(&copy.body);
            }
            copies.push(copy);
        }
        for messages in split_into_batches(copies) {
            let accept = to.accept(topic.group, false, messages);
            let group = deliveries.partition(0).group;
            self.internal.queue(group, accept).await?;
        }
        Ok(())
    }
}
