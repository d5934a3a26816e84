//! What is sent to an endpoint, and on which way. Each attempt sends the same.

use anyhow::Context;
use api_wire::endpoint::Endpoint;
use bytes::Bytes;
use http::HeaderMap;
use raft::command::topic::{DeliveryFields, DeliveryKind};

use super::gateways::Text;
use super::gateways::mail::Letter;
use super::gateways::push::Push;
use super::notice::Notice;
use super::recipient::Recipient;
use super::target::Target;
use crate::phones::Phones;
use crate::signing::Signing;
use crate::workers::topics::attributes_of;

/// A message on its way.
pub(super) struct Outbound {
    /// What the endpoint gets, and a dead letter has.
    pub(super) body: Bytes,
    pub(super) way: Transport,
}

/// The way to an endpoint, with what is needed on it beside the message.
pub(super) enum Transport {
    Http { url: String, headers: HeaderMap },
    Function { arn: String },
    Mail(Letter),
    Text(Text),
    Push(Push),
}

/// What parcels are made of.
pub(super) struct Contents<'a> {
    pub(super) target: &'a Target,
    pub(super) fields: &'a DeliveryFields,
    /// The message.
    pub(super) text: &'a Bytes,
    /// Where links lead.
    pub(super) endpoint: &'a Endpoint,
}

impl Contents<'_> {
    /// Packs a message.
    ///
    /// # Errors
    /// If it cannot be signed now, or makes no request.
    pub(super) async fn pack(&self, signing: &Signing) -> anyhow::Result<Outbound> {
        let (body, way) = match &self.target.to {
            Recipient::Url(url) => {
                let notice = self.notice()?;
                let way = Transport::Http {
                    url: url.clone(),
                    headers: notice.headers()?,
                };
                (notice.body(signing).await?, way)
            }
            Recipient::Function(arn) => {
                let way = Transport::Function { arn: arn.clone() };
                (self.notice()?.event(signing).await?, way)
            }
            Recipient::Mailbox { address, is_json } => {
                let (subject, body) = self.notice()?.mail(signing, *is_json).await?;
                let to = address.clone();
                (body, Transport::Mail(Letter { to, subject }))
            }
            Recipient::Phone { number, account } => {
                let (attributes, _) = attributes_of(&self.fields.attributes);
                let settings = account.settings.clone().for_message(&attributes);
                let text = Text {
                    phones: Phones(account.key.clone()),
                    number: number.clone(),
                    settings,
                    message_id: self.message_id(),
                };
                (self.text.clone(), Transport::Text(text))
            }
            Recipient::Device(device) => {
                let push = Push {
                    device: device.clone(),
                    structured: self.fields.structured,
                    attributes: attributes_of(&self.fields.attributes).0,
                    published_ms: self.fields.published_ms,
                };
                (self.text.clone(), Transport::Push(push))
            }
        };
        Ok(Outbound { body, way })
    }

    fn notice(&self) -> anyhow::Result<Notice<'_>> {
        let subscribed = self.target.subscribed.as_ref();
        Ok(Notice {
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

/// Whether a message asks about a subscription.
pub(super) fn is_confirmation(fields: &DeliveryFields) -> bool {
    fields.kind() != DeliveryKind::Notification
}
