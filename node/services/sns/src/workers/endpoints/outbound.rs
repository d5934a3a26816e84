//! Builds the payload and selects the transport for an endpoint. Every attempt sends the same
//! payload.

use anyhow::Context;
use api_wire::endpoint::Endpoint;
use bytes::Bytes;
use http::HeaderMap;
use raft::command::topic::{DeliveryFields, DeliveryKind};
use ring::digest::{SHA256, digest};

use super::gateways::mail::Letter;
use super::gateways::push::Push;
use super::gateways::{Function, Text};
use super::notice::Notice;
use super::recipient::Recipient;
use super::target::Target;
use crate::phones::Phones;
use crate::signing::Signing;
use crate::workers::topics::attributes_of;

/// A message that is ready to send.
pub(super) struct Outbound {
    /// The payload for the endpoint, also used for a dead letter.
    pub(super) body: Bytes,
    pub(super) way: Transport,
}

/// The transport to an endpoint, with its parameters.
pub(super) enum Transport {
    Http { url: String, headers: HeaderMap },
    Function(Function),
    Mail(Letter),
    Text(Text),
    Push(Push),
}

/// The inputs for building an `Outbound`.
pub(super) struct Contents<'a> {
    pub(super) target: &'a Target,
    pub(super) fields: &'a DeliveryFields,
    /// The message.
    pub(super) text: &'a Bytes,
    /// The group of the delivery queue, and the message's sequence in it.
    pub(super) place: [u64; 2],
    /// The base URL of links.
    pub(super) endpoint: &'a Endpoint,
}

impl Contents<'_> {
    /// Builds the outbound message.
    ///
    /// # Errors
    /// If signing is unavailable, or no valid request can be built.
    pub(super) async fn pack(&self, signing: &Signing) -> anyhow::Result<Outbound> {
        let (body, way) = match &self.target.to {
            Recipient::Url(url) => {
                let notice = self.notice()?;
                let way = Transport::Http { url: url.clone(), headers: notice.headers()? };
                (notice.body(signing).await?, way)
            }
            Recipient::Function(arn) => {
                let notice = self.notice()?;
                let id = digest(&SHA256, self.place.map(u64::to_be_bytes).as_flattened());
                let way = Transport::Function(Function {
                    arn: arn.clone(),
                    topic_arn: notice.subscribed.topic_arn.clone(),
                    was_created: notice.subscribed.has_created_function,
                    id: Bytes::copy_from_slice(&id.as_ref()[..16]),
                });
                (notice.event(signing).await?, way)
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

/// Whether a message is a subscribe or unsubscribe confirmation.
pub(super) fn is_confirmation(fields: &DeliveryFields) -> bool {
    fields.kind() != DeliveryKind::Notification
}
