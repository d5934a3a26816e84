//! `SubscriptionConfirmation` and `UnsubscribeConfirmation`.

use api_wire::timestamp::Timestamp;
use api_wire::types::MessageId;
use bytes::Bytes;

use super::MessageType;
use super::json::JsonObjectWriter;
use super::signature::{NotificationSigner, StringToSign};

const FRAME_BYTES: usize = 3072;

/// Asks an endpoint to confirm a subscription, or offers to restore one. The endpoint agrees by
/// visiting `SubscribeURL`.
#[derive(Clone, Copy, Debug)]
pub struct SubscriptionConfirmation<'a> {
    /// The kind of confirmation.
    pub kind: ConfirmationKind<'a>,
    /// The id of this message.
    pub message_id: MessageId,
    /// The subscription's topic.
    pub topic_arn: &'a str,
    /// The secret that `ConfirmSubscription` checks.
    pub token: &'a str,
    /// See [`super::subscribe_url`].
    pub subscribe_url: &'a str,
    /// When it was first sent. Retries repeat it.
    pub timestamp: Timestamp,
}

/// The event that a [`SubscriptionConfirmation`] is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConfirmationKind<'a> {
    /// A new subscription.
    Subscribe,
    /// The end of a subscription, which the endpoint can undo.
    Unsubscribe {
        /// The subscription that has ended.
        subscription_arn: &'a str,
    },
}

impl SubscriptionConfirmation<'_> {
    /// Its kind, for the headers.
    pub fn message_type(&self) -> MessageType {
        match self.kind {
            ConfirmationKind::Subscribe => MessageType::SubscriptionConfirmation,
            ConfirmationKind::Unsubscribe { .. } => MessageType::UnsubscribeConfirmation,
        }
    }

    /// The signed body.
    pub fn body(&self, signer: &NotificationSigner<'_>) -> Bytes {
        let mut object = JsonObjectWriter::with_capacity(FRAME_BYTES);
        object.member("Type", self.message_type().as_str());
        object.display("MessageId", self.message_id);
        object.member("Token", self.token);
        object.member("TopicArn", self.topic_arn);
        object.member("Message", &self.message());
        object.member("SubscribeURL", self.subscribe_url);
        object.display("Timestamp", self.timestamp);
        signer.write(&self.string_to_sign(), &mut object);
        object.close().into()
    }

    /// The string to sign.
    pub fn string_to_sign(&self) -> String {
        StringToSign::default()
            .member("Message", self.message())
            .member("MessageId", self.message_id)
            .member("SubscribeURL", self.subscribe_url)
            .member("Timestamp", self.timestamp)
            .member("Token", self.token)
            .member("TopicArn", self.topic_arn)
            .member("Type", self.message_type().as_str())
            .finish()
    }

    fn message(&self) -> String {
        match self.kind {
            ConfirmationKind::Subscribe => format!(
                "You have chosen to subscribe to the topic {}.\n\
                 To confirm the subscription, visit the SubscribeURL included in this message.",
                self.topic_arn
            ),
            ConfirmationKind::Unsubscribe { subscription_arn } => format!(
                "You have chosen to deactivate subscription {subscription_arn}.\n\
                 To cancel this operation and restore the subscription, visit the SubscribeURL \
                 included in this message."
            ),
        }
    }
}
