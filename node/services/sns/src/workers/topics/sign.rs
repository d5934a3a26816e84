//! Signs the envelopes that queues get, once for each message.
//!
//! A signature costs ten times what a delivery costs. So a message is signed only if a queue
//! gets it in an envelope. Without the cluster's key such a queue falls behind and catches up
//! later.

use std::collections::BTreeMap;
use std::time::Duration;

use super::audience::{AudienceSnapshot, TopicAudience, TopicSubscriber};
use super::deliver::SendingTopic;
use super::message::OutgoingTopicMessage;
use super::{MESSAGES_MAX, TopicDelivery};

/// Maximum messages signed in one round. One thread takes a few tenths of a second for them.
const SIGNED_MAX: usize = 500;
/// How long a delivery waits for the key. The other subscribers of its round wait, too.
const KEY_TIMEOUT: Duration = Duration::from_millis(500);

impl SendingTopic {
    /// Whether the topic's leader signs envelopes for a subscriber. For endpoints other than
    /// queues, the sending node signs.
    pub(super) fn signs_for(&self, to: &TopicSubscriber) -> bool {
        self.signature.is_some() && to.is_queue_with_envelopes()
    }

    /// Maximum messages per read for these subscribers.
    pub(super) fn messages_max(&self, found: &AudienceSnapshot) -> usize {
        if self.signature.is_some() && found.may_have_envelopes() {
            SIGNED_MAX
        } else {
            MESSAGES_MAX
        }
    }
}

impl TopicDelivery {
    /// Signs the messages that a round's subscribers need, in one batch.
    pub(super) async fn sign_ahead(
        &self,
        topic: &SendingTopic,
        audience: &TopicAudience,
        shares: &BTreeMap<u64, Vec<&OutgoingTopicMessage>>,
    ) {
        let mut needed: BTreeMap<u64, &OutgoingTopicMessage> = BTreeMap::new();
        for (number, messages) in shares {
            if topic.signs_for(&audience.subscribers[number]) {
                needed.extend(messages.iter().map(|message| (message.sequence, *message)));
            }
        }
        let needed: Vec<&OutgoingTopicMessage> = needed.into_values().collect();
        if let Err(error) = self.sign(topic, &needed).await {
            tracing::info!(topic = topic.arn, %error, "notifications are waiting for the signing key");
        }
    }

    /// Signs the messages that have no signature yet, if the topic's envelopes are signed.
    ///
    /// # Errors
    /// If the cluster has no key yet.
    pub(super) async fn sign(
        &self,
        topic: &SendingTopic,
        messages: &[&OutgoingTopicMessage],
    ) -> anyhow::Result<()> {
        let unsigned: Vec<&OutgoingTopicMessage> =
            messages.iter().copied().filter(|message| !message.is_signed()).collect();
        let Some(version) = topic.signature.filter(|_| !unsigned.is_empty()) else {
            return Ok(());
        };
        anyhow::ensure!(self.signing.has_key(KEY_TIMEOUT).await, "the cluster has no key yet");
        let texts = unsigned.iter().map(|message| message.string_to_sign(topic)).collect();
        let signatures = self.signing.sign_all(version, texts).await?;
        for (message, signature) in unsigned.into_iter().zip(signatures) {
            message.sign(signature);
        }
        Ok(())
    }
}
