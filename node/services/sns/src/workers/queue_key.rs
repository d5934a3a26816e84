//! Seals a topic's messages for a queue, under the queue's own KMS key.

use std::sync::Arc;

use bytes::Bytes;
use node_core::access::Requester;
use node_core::keys::KeyError;
use node_core::routing::router::RouteError;
use node_core::sealing::{Sealer, SealingKey};
use node_sqs::view::QueueView;
use raft::command::catalog::ResourceKey;
use raft::types::GroupId;

use crate::metrics::TopicMetrics;
use crate::view::topic_of;

/// A queue, with the topic's data key for it if it is encrypted.
pub(crate) struct KeyedQueue {
    pub(crate) view: Arc<QueueView>,
    key: Option<Arc<SealingKey>>,
}

impl KeyedQueue {
    /// Asks KMS as SNS. Returns `None` if there is no queue, or the key's policy denies the topic.
    ///
    /// # Errors
    /// If the key is disabled or missing. The messages then wait, although AWS would drop them.
    pub(crate) async fn of(
        queue: Option<Arc<QueueView>>,
        topic: &ResourceKey,
        sealer: &Sealer,
        totals: &TopicMetrics,
    ) -> Result<Option<KeyedQueue>, RouteError> {
        let Some(view) = queue else {
            return Ok(None);
        };
        if view.encryption.is_none() {
            return Ok(Some(KeyedQueue { view, key: None }));
        }
        let source = topic_of(topic).map(|topic| topic.to_string()).unwrap_or_default();
        let sns = Requester::service("sns.amazonaws.com", &source);
        match sealer.key(view.encryption.as_ref(), Some(&sns)).await {
            Ok(key) => Ok(Some(KeyedQueue { view, key })),
            Err(KeyError::Denied(_)) => Ok(None),
            Err(error) => {
                totals.waits_for_key(topic, &error);
                Err(RouteError::Unavailable(GroupId::CATALOG))
            }
        }
    }

    /// A body as the queue stores it.
    pub(crate) fn stored(&self, body: Bytes) -> Bytes {
        match &self.key {
            Some(key) => key.seal(&body),
            None => body,
        }
    }
}
