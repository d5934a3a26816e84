//! Signs the envelopes that queues get, once for each message.
//!
//! A signature costs a hundred times what a delivery costs. So a message is signed only if a queue
//! gets it in an envelope. Without the cluster's key such a queue falls behind and catches up
//! later.

use std::collections::BTreeMap;
use std::time::Duration;

use futures::{FutureExt, StreamExt, TryFutureExt, TryStreamExt, stream};

use super::audience::{Audience, Found, Subscriber};
use super::deliver::Sender;
use super::message::Message;
use super::{Delivery, MESSAGES_MAX};

/// Number of concurrent signing requests.
const AT_ONCE: usize = 8;
/// Maximum messages signed in one round. They take a few tenths of a second.
const SIGNED_MAX: usize = 100;
/// How long a delivery waits for the key. The other subscribers of its round wait, too.
const KEY_TIMEOUT: Duration = Duration::from_millis(500);

impl Sender {
    /// Whether the topic's leader signs envelopes for a subscriber. For endpoints other than
    /// queues, the sending node signs.
    pub(super) fn signs_for(&self, to: &Subscriber) -> bool {
        self.signature.is_some() && to.is_queue_with_envelopes()
    }

    /// Maximum messages per read for these subscribers.
    pub(super) fn messages_max(&self, found: &Found) -> usize {
        match self.signature.is_some() && found.may_have_envelopes() {
            true => SIGNED_MAX,
            false => MESSAGES_MAX,
        }
    }
}

impl Delivery {
    /// Signs the messages that a round's subscribers need. Without this step, each delivery would
    /// hash every message to find its signature.
    pub(super) async fn sign_ahead(
        &self,
        topic: &Sender,
        audience: &Audience,
        shares: &BTreeMap<u64, Vec<&Message>>,
    ) {
        for (number, messages) in shares {
            if topic.signs_for(&audience.subscribers[number])
                && let Err(error) = self.sign(topic, messages).await
            {
                tracing::info!(topic = topic.arn, %error, "notifications are waiting for the signing key");
                return;
            }
        }
    }

    /// Signs the messages that have no signature yet, if the topic's envelopes are signed.
    ///
    /// # Errors
    /// If the cluster has no key yet.
    pub(super) async fn sign(&self, topic: &Sender, messages: &[&Message]) -> anyhow::Result<()> {
        let Some(version) = topic.signature else {
            return Ok(());
        };
        anyhow::ensure!(self.signing.has_key(KEY_TIMEOUT).await, "the cluster has no key yet");
        let unsigned = messages.iter().filter(|message| !message.is_signed());
        let signed = unsigned.map(|message| {
            let signature = self.signing.sign(version, message.string_to_sign(topic));
            signature.map_ok(|signature| message.sign(signature)).boxed()
        });
        let signed: Vec<_> = signed.collect();
        stream::iter(signed).buffer_unordered(AT_ONCE).try_collect().await
    }
}
