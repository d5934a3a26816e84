//! Decrypts the messages of an encrypted topic, so that filters and signatures see
//! their text. The publisher has already passed the key's policy, so only the key's state counts.

use bytes::Bytes;
use node_core::keys::KeyError;
use node_core::sealing::{EnvelopeOpener, ResourceEncryption};
use raft::machine::topic::TopicMessage;

use super::TopicDelivery;
use super::deliver::SendingTopic;
use super::message::OutgoingTopicMessage;

impl TopicDelivery {
    /// Decrypts messages up to the first awaited one whose key is unusable for now. That one stays
    /// in the log. Returns them and the last sequence number passed, or `None` if the first one
    /// must wait.
    ///
    /// A deleted key never returns, so its messages fail rather than block all later ones.
    pub(super) async fn open(
        &self,
        topic: &SendingTopic,
        stored: Vec<TopicMessage>,
        is_awaited: impl Fn(&OutgoingTopicMessage) -> bool,
    ) -> Option<(Vec<OutgoingTopicMessage>, Option<u64>)> {
        let mut opener = self.sealer.opener(None, None);
        let mut messages = Vec::with_capacity(stored.len());
        let mut last = None;
        for mut message in stored {
            if message.is_lost {
                last = Some(message.sequence);
                continue;
            }
            let encryption = ResourceEncryption::of_envelope(&message.body);
            let opened = decrypt(&mut opener, &mut message).await;
            if opened.is_err() {
                (message.body, message.fields) = (Bytes::new(), Bytes::new());
            }
            let message = OutgoingTopicMessage::new(message, encryption);
            let sequence = message.sequence;
            match opened {
                Err(error @ KeyError::NotFound(_)) if is_awaited(&message) => {
                    tracing::warn!(topic = %topic.arn, sequence, %error, "cannot deliver a message");
                    self.totals.count(&topic.key, |totals| totals.failed += 1);
                }
                Err(error) if is_awaited(&message) => {
                    self.totals.waits_for_key(&topic.key, &error);
                    return last.is_some().then_some((messages, last));
                }
                _ => messages.push(message),
            }
            last = Some(sequence);
        }
        Some((messages, last))
    }
}

async fn decrypt(
    opener: &mut EnvelopeOpener<'_>,
    message: &mut TopicMessage,
) -> Result<(), KeyError> {
    opener.open_text(&mut message.body).await?;
    opener.open_text(&mut message.fields).await
}
