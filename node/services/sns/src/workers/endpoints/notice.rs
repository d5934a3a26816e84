//! Formats notifications and confirmations for subscribers.

use anyhow::Context;
use api_sns::notification::{
    ConfirmationKind, MessageType, NotificationHeaders, SubscriptionConfirmation,
    TopicNotification, subscribe_url, unsubscribe_url,
};
use api_sns::topic_attributes::SignatureVersion;
use api_sqs::message_attributes::MessageAttribute;
use api_wire::endpoint::EndpointUrl;
use api_wire::timestamp::Timestamp;
use api_wire::types::MessageId;
use bytes::Bytes;
use http::HeaderMap;
use raft::command::topic::{DeliveryFields, DeliveryKind};

use super::target::SubscriptionDetails;
use crate::signing::{ClusterSigner, NotificationSignature};
use crate::workers::topics::attributes_of;

/// A notification or confirmation for one subscriber.
pub(super) struct SubscriberNotice<'a> {
    pub(super) subscribed: &'a SubscriptionDetails,
    pub(super) fields: &'a DeliveryFields,
    /// The message.
    pub(super) text: &'a Bytes,
    /// The base URL of links.
    pub(super) endpoint: &'a EndpointUrl,
}

impl SubscriberNotice<'_> {
    /// The request body: the raw message or a JSON envelope.
    pub(super) async fn body(&self, signing: &ClusterSigner) -> anyhow::Result<Bytes> {
        match self.fields.kind() {
            DeliveryKind::Notification if self.subscribed.raw => Ok(self.text.clone()),
            DeliveryKind::Notification => {
                let (attributes, unsubscribe_url) = (self.attributes(), self.unsubscribe_url());
                let notification = self.notification(&attributes)?;
                let signature = self.sign(signing, notification.string_to_sign()).await?;
                let envelope = signature.with_signer(|signer| notification.envelope(Some(signer)));
                Ok(envelope.for_subscriber(&unsubscribe_url))
            }
            DeliveryKind::SubscriptionConfirmation | DeliveryKind::UnsubscribeConfirmation => {
                let subscribe_url = self.subscribe_url();
                let confirmation = self.confirmation(&subscribe_url);
                let signature = self.sign(signing, confirmation.string_to_sign()).await?;
                Ok(signature.with_signer(|signer| confirmation.body(signer)))
            }
        }
    }

    /// The event for a function.
    pub(super) async fn event(&self, signing: &ClusterSigner) -> anyhow::Result<Bytes> {
        let (attributes, unsubscribe_url) = (self.attributes(), self.unsubscribe_url());
        let notification = self.notification(&attributes)?;
        // On AWS, functions get version 1 whatever the topic says.
        let signature = signing.sign(SignatureVersion::V1, notification.string_to_sign()).await?;
        let arn = &self.subscribed.arn;
        Ok(signature.with_signer(|signer| notification.lambda_event(signer, arn, &unsubscribe_url)))
    }

    /// The subject and the text of an email.
    pub(super) async fn mail(
        &self,
        signing: &ClusterSigner,
        is_json: bool,
    ) -> anyhow::Result<(String, Bytes)> {
        let attributes = self.attributes();
        let email = match self.fields.kind() {
            DeliveryKind::Notification => {
                self.notification(&attributes)?.email(&self.unsubscribe_url())
            }
            _ => self.confirmation(&self.subscribe_url()).email(),
        };
        let text = if is_json { self.body(signing).await? } else { email.text.into() };
        Ok((email.subject, text))
    }

    /// The headers of a request.
    pub(super) fn headers(&self) -> anyhow::Result<HeaderMap> {
        let message_type = match self.fields.kind() {
            DeliveryKind::Notification => MessageType::Notification,
            DeliveryKind::SubscriptionConfirmation => MessageType::SubscriptionConfirmation,
            DeliveryKind::UnsubscribeConfirmation => MessageType::UnsubscribeConfirmation,
        };
        let is_known = message_type != MessageType::SubscriptionConfirmation;
        let headers = NotificationHeaders {
            message_type,
            message_id: self.message_id(),
            topic_arn: &self.subscribed.topic_arn,
            subscription_arn: is_known.then_some(&self.subscribed.arn),
            is_raw: self.subscribed.raw,
            content_type: Some(&self.subscribed.content_type),
        };
        Ok(headers.to_map()?)
    }

    async fn sign(
        &self,
        signing: &ClusterSigner,
        text: String,
    ) -> anyhow::Result<NotificationSignature> {
        signing.sign(self.subscribed.signature, text).await
    }

    fn attributes(&self) -> Vec<MessageAttribute> {
        attributes_of(&self.fields.attributes).0
    }

    fn notification<'a>(
        &'a self,
        attributes: &'a [MessageAttribute],
    ) -> anyhow::Result<TopicNotification<'a>> {
        let subject = Some(self.fields.subject.as_str());
        Ok(TopicNotification {
            message_id: self.message_id(),
            topic_arn: &self.subscribed.topic_arn,
            subject: subject.filter(|subject| !subject.is_empty()),
            message: std::str::from_utf8(self.text).context("the message is not valid UTF-8")?,
            timestamp: self.timestamp(),
            sequence_number: None,
            is_replayed: false,
            attributes,
        })
    }

    fn confirmation<'a>(&'a self, subscribe_url: &'a str) -> SubscriptionConfirmation<'a> {
        SubscriptionConfirmation {
            kind: match self.fields.kind() {
                DeliveryKind::UnsubscribeConfirmation => {
                    ConfirmationKind::Unsubscribe { subscription_arn: &self.subscribed.arn }
                }
                _ => ConfirmationKind::Subscribe,
            },
            message_id: self.message_id(),
            topic_arn: &self.subscribed.topic_arn,
            token: &self.fields.token,
            subscribe_url,
            timestamp: self.timestamp(),
        }
    }

    fn subscribe_url(&self) -> String {
        let (topic, token) = (&self.subscribed.topic_arn, &self.fields.token);
        subscribe_url(self.endpoint, topic, token)
    }

    fn unsubscribe_url(&self) -> String {
        unsubscribe_url(self.endpoint, &self.subscribed.arn)
    }

    fn message_id(&self) -> MessageId {
        MessageId(self.fields.message_id.as_ref().try_into().unwrap_or_default())
    }

    fn timestamp(&self) -> Timestamp {
        Timestamp::from_millis(self.fields.published_ms).unwrap_or_default()
    }
}
