//! Puts messages among a topic's deliveries: for endpoints that are no queues. The node that leads
//! these sends them ([`endpoints`](crate::workers::endpoints)).

use node_core::routing::router::RouteError;

use super::Delivery;
use super::audience::Subscriber;
use super::deliver::{Sender, portions};
use super::message::Message;
use crate::view::{Deliveries, Topic};

impl Delivery {
    /// The messages are as they were published. What is sent depends on the subscription as it is
    /// by then, and is signed by who sends it: the other subscribers do not wait for that.
    pub(super) async fn post(
        &self,
        topic: &Sender,
        to: &Subscriber,
        messages: &[&Message],
    ) -> Result<(), RouteError> {
        let catalog = &self.internal.catalog;
        let found = catalog.resource::<Deliveries<Topic>>(&topic.deliveries, self.timeout);
        // They are there before the first such subscription.
        let deliveries = found.await.ok().flatten();
        let deliveries = deliveries.ok_or(RouteError::Unavailable(topic.group))?;
        let messages = messages.iter().map(|message| message.for_endpoint(to)).collect();
        for messages in portions(messages) {
            let accept = to.accept(topic.group, false, messages);
            let group = deliveries.partition(0).group;
            self.internal.queue(group, accept).await?;
        }
        Ok(())
    }
}
