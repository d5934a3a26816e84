//! Publish to one phone.

use api_sns::endpoint::Protocol;
use api_sns::message::Published;
use api_sns::sms::PhoneNumber;
use api_wire::types::MessageId;

use super::super::alone::{self, Alone};
use super::super::publish::attributes;
use super::super::{Context, Result, gateways};
use super::ensure_text_messages;

/// Who has opted out gets nothing, which AWS does not tell the publisher either.
pub(in super::super) async fn publish(
    context: &Context<'_>,
    number: &PhoneNumber,
    message: Published,
) -> Result<MessageId> {
    gateways::check(context, Protocol::Sms)?;
    let view = ensure_text_messages(context).await?;
    let alone = Alone {
        endpoint: number.to_string(),
        text: message.text(Protocol::Sms).clone(),
        structured: false,
        attributes: attributes(message.attributes, &context.call),
    };
    alone::send(context, context.invocation.clone(), &view, alone).await
}
