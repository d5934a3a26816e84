//! Publish to one platform endpoint.

use api_sns::errors;
use api_sns::message::Published;
use api_sns::platform::EndpointRef;
use api_wire::types::MessageId;

use super::super::alone::{self, Alone};
use super::super::publish::attributes;
use super::super::{Context, Result};
use super::{find_application, find_device};

pub(in super::super) async fn publish(
    context: &Context<'_>,
    endpoint: &EndpointRef,
    message: Published,
) -> Result<MessageId> {
    let missing = errors::no_such_endpoint;
    let application = find_application(context, &endpoint.application, missing).await?;
    let found = find_device(context, &application, endpoint).await?;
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
