//! Builds the payload and selects the transport for an endpoint. Every attempt sends the same
//! payload.

use anyhow::Context;
use api_wire::endpoint::EndpointUrl;
use bytes::Bytes;
use http::HeaderMap;
use raft::command::topic::{DeliveryFields, DeliveryKind};
use ring::digest::{SHA256, digest};

use super::gateways::mail::EmailDelivery;
use super::gateways::push::PushDelivery;
use super::gateways::{FunctionDelivery, SmsDelivery};
use super::notice::SubscriberNotice;
use super::recipient::DeliveryRecipient;
use super::target::DeliveryTarget;
use crate::phones::AccountPhones;
use crate::signing::ClusterSigner;
use crate::workers::topics::attributes_of;

/// A message that is ready to send.
pub(super) struct OutboundMessage {
    /// The payload for the endpoint, also used for a dead letter.
    pub(super) body: Bytes,
    pub(super) transport: DeliveryTransport,
}

/// The transport to an endpoint, with its parameters.
pub(super) enum DeliveryTransport {
    Http { url: String, headers: HeaderMap },
    Function(FunctionDelivery),
    Mail(EmailDelivery),
    Text(SmsDelivery),
    Push(PushDelivery),
}

/// The inputs for building an `OutboundMessage`.
pub(super) struct OutboundContents<'a> {
    pub(super) target: &'a DeliveryTarget,
    pub(super) fields: &'a DeliveryFields,
    /// The message.
    pub(super) text: &'a Bytes,
    /// The group of the delivery queue, and the message's sequence in it.
    pub(super) position: [u64; 2],
    /// The base URL of links.
    pub(super) endpoint: &'a EndpointUrl,
}

impl OutboundContents<'_> {
    /// Builds the outbound message.
    ///
    /// # Errors
    /// If signing is unavailable, or no valid request can be built.
    pub(super) async fn build(&self, signing: &ClusterSigner) -> anyhow::Result<OutboundMessage> {
        let (body, transport) = match &self.target.to {
            DeliveryRecipient::Url(url) => {
                let notice = self.notice()?;
                let transport =
                    DeliveryTransport::Http { url: url.clone(), headers: notice.headers()? };
                (notice.body(signing).await?, transport)
            }
            DeliveryRecipient::Function(arn) => {
                let notice = self.notice()?;
                let id = digest(&SHA256, self.position.map(u64::to_be_bytes).as_flattened());
                let transport = DeliveryTransport::Function(FunctionDelivery {
                    arn: arn.clone(),
                    topic_arn: notice.subscribed.topic_arn.clone(),
                    was_created: notice.subscribed.has_created_function,
                    id: Bytes::copy_from_slice(&id.as_ref()[..16]),
                });
                (notice.event(signing).await?, transport)
            }
            DeliveryRecipient::Mailbox { address, is_json } => {
                let (subject, body) = self.notice()?.mail(signing, *is_json).await?;
                let to = address.clone();
                (body, DeliveryTransport::Mail(EmailDelivery { to, subject }))
            }
            DeliveryRecipient::Phone { number, account } => {
                let (attributes, _) = attributes_of(&self.fields.attributes);
                let settings = account.settings.clone().for_message(&attributes);
                let text = SmsDelivery {
                    phones: AccountPhones(account.key.clone()),
                    number: number.clone(),
                    settings,
                    message_id: self.message_id(),
                };
                (self.text.clone(), DeliveryTransport::Text(text))
            }
            DeliveryRecipient::Device(device) => {
                let push = PushDelivery {
                    device: device.clone(),
                    structured: self.fields.structured,
                    attributes: attributes_of(&self.fields.attributes).0,
                    published_ms: self.fields.published_ms,
                };
                (self.text.clone(), DeliveryTransport::Push(push))
            }
        };
        Ok(OutboundMessage { body, transport })
    }

    fn notice(&self) -> anyhow::Result<SubscriberNotice<'_>> {
        let subscribed = self.target.subscribed.as_ref();
        Ok(SubscriberNotice {
            subscribed: subscribed.context("only subscribers get notifications")?,
            fields: self.fields,
            text: self.text,
            endpoint: self.endpoint,
        })
    }

    fn message_id(&self) -> String {
        api_wire::types::MessageId(self.fields.message_id.as_ref().try_into().unwrap_or_default())
            .to_string()
    }
}

/// Whether a message is a subscribe or unsubscribe confirmation.
pub(super) fn is_confirmation(fields: &DeliveryFields) -> bool {
    fields.kind() != DeliveryKind::Notification
}
