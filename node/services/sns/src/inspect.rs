//! The rules of delivery that the admin calls apply too.

use api_sqs::message_attributes::MessageAttribute;
use api_wire::arn::Arn;
use bytes::Bytes;
use node_core::access::{AccessMode, ConditionKeys, Requester};
use node_core::sealing::EnvelopeOpener;
use node_core::service::Backend;
use node_sqs::view::ParsedQueue;
use prost::Message;
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::command::topic::{MessageFields, TopicSubscription};

use crate::permissions::PRINCIPAL;
use crate::workers::topics::attributes_of;

/// Why a subscription cannot get messages, as far as the local catalog shows.
pub fn undeliverable_reason(
    backend: &Backend,
    topic_arn: &str,
    to: &TopicSubscription,
) -> Option<&'static str> {
    if to.is_pending() {
        return Some("The subscription is not confirmed yet.");
    }
    // The resources of other accounts must not be probed.
    let owner = Arn::parse(topic_arn)?.account;
    let arn = Arn::parse(&to.endpoint).filter(|arn| arn.account == owner)?;
    match &*to.protocol {
        "sqs" => {
            let Some(queue) = backend.catalog.resource_at::<ParsedQueue>(arn, arn.resource) else {
                return Some("The queue does not exist.");
            };
            let (access, sns) = (&backend.access, Requester::service(PRINCIPAL, topic_arn));
            access.denial(
                &sns,
                "sqs:SendMessage",
                &queue.target(arn),
                &ConditionKeys::default(),
            )?;
            (access.mode() == AccessMode::Enforce)
                .then_some("The queue's policy denies this topic.")
        }
        "lambda" => backend
            .destinations
            .locate(&to.endpoint)
            .is_none()
            .then_some("The function does not exist."),
        "firehose" => {
            let key = ResourceKey::new(
                ResourceType::DeliveryStream,
                arn.account,
                arn.region,
                arn.resource.strip_prefix("deliverystream/")?,
            );
            backend
                .catalog
                .read(|c| c.resource(&key).is_none())
                .then_some("The delivery stream does not exist.")
        }
        _ => None,
    }
}

/// A stored message's body and attributes, decrypted.
pub async fn open_archived(
    opener: &mut EnvelopeOpener<'_>,
    mut body_and_fields: [Bytes; 2],
) -> (Result<Bytes, String>, Vec<MessageAttribute>) {
    for part in &mut body_and_fields {
        if let Err(error) = opener.open_text(part).await {
            return (Err(error.to_string()), Vec::new());
        }
    }
    let [body, fields] = body_and_fields;
    let fields = MessageFields::decode(fields).unwrap_or_default();
    (Ok(body), attributes_of(&fields.attributes).0)
}
