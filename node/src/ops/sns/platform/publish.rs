//! Publish to one platform endpoint.

use api::sns::errors;
use api::sns::message::Published;
use api::sns::platform::EndpointRef;
use api::types::MessageId;

use super::super::alone::{self, Alone};
use super::super::publish::attributes;
use super::super::{Context, Result};

pub(in super::super) async fn publish(
    context: &Context<'_>,
    endpoint: &EndpointRef,
    message: Published,
) -> Result<MessageId> {
    let missing = errors::no_such_endpoint;
    let application = context.application(&endpoint.application, missing).await?;
    let found = context.device(&application, endpoint).await?;
    let (_, device) = found.ok_or_else(missing)?;
    if !application.settings.enabled {
        return Err(errors::application_disabled());
    }
    if !device.enabled {
        return Err(errors::endpoint_disabled());
    }
    let platform = endpoint.application.platform;
    let (text, structured) = match &message.structure {
        Some(texts) => texts.for_platform(platform),
        None => (&message.body, false),
    };
    let alone = Alone {
        endpoint: endpoint.to_string(),
        text: text.clone(),
        structured,
        attributes: attributes(message.attributes, &context.call),
    };
    alone::send(context, context.invocation.clone(), &application, alone).await
}
