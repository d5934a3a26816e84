//! CreatePlatformEndpoint.

use api_sns::errors;
use api_sns::platform::EndpointRef;
use api_sns::platform::create_platform_endpoint::{Input, Output};
use api_wire::types::MessageId;
use node_core::service::fresh_invocation;

use super::super::{Context, Result};
use super::{attributes, exists, find_application, put};
use crate::ops::items::put_item;

/// One for the same token is found if it has the same attributes.
pub(in super::super) async fn create_platform_endpoint(
    context: &Context<'_>,
    input: Input,
) -> Result<Output> {
    let missing = errors::application_does_not_exist;
    let application = find_application(context, &input.application, missing).await?;
    let id = new_id(context);
    let written = put_item(context, &application, put(id, 0, input.attributes.clone()));
    let endpoint = match written.await? {
        Ok(_) => EndpointRef::new(input.application, id),
        Err(None) => return Err(api_wire::error::service_unavailable()),
        Err(Some(item)) => {
            let endpoint = exists(&input.application, &item)?;
            if attributes(&item)? != input.attributes {
                return Err(errors::endpoint_exists(&endpoint));
            }
            endpoint
        }
    };
    Ok(Output {
        endpoint_arn: endpoint,
    })
}

/// A random UUID (RFC 9562, version 4).
fn new_id(context: &Context<'_>) -> MessageId {
    let random = fresh_invocation(&context.backend.env);
    let mut id: [u8; 16] = random.as_ref().try_into().unwrap_or_default();
    id[6] = id[6] & 0x0f | 0x40;
    id[8] = id[8] & 0x3f | 0x80;
    MessageId(id)
}
