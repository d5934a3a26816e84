//! ListEndpointsByPlatformApplication, GetEndpointAttributes, SetEndpointAttributes and
//! DeleteEndpoint.

use api_sns::errors;
use api_sns::page::PAGE_LENGTH;
use api_sns::platform::{
    delete_endpoint as delete, get_endpoint_attributes as get,
    list_endpoints_by_platform_application as list, set_endpoint_attributes as set,
};
use api_wire::error;
use bytes::Bytes;
use raft::command::items::{ItemsOp, ReadItems, RemoveItem};

use super::super::items::ATTEMPTS_MAX;
use super::super::{Context, Result};
use super::{attributes, exists, find_application, find_device, put, taken};
use crate::ops::items::{put_item, read_items};
use crate::view::{PlatformApplication, application_key};

pub(in super::super) async fn list_endpoints_by_platform_application(
    context: &Context<'_>,
    input: list::Input,
) -> Result<list::Output> {
    let missing = errors::application_does_not_exist;
    let application = find_application(context, &input.application, missing).await?;
    let read = ReadItems {
        after: input.page.after().copied().unwrap_or_default(),
        max: PAGE_LENGTH as u32 + 1,
        ..ReadItems::default()
    };
    let items = read_items(context, &application, read).await?;
    let listed = items.iter().map(|item| {
        let endpoint = exists(&input.application, item)?;
        Ok((item.number, endpoint, attributes(item)?))
    });
    let listed: Vec<_> = listed.collect::<Result<_>>()?;
    Ok(list::Output::new(&input.page, listed.into_iter()))
}

pub(in super::super) async fn get_endpoint_attributes(
    context: &Context<'_>,
    input: get::Input,
) -> Result<get::Output> {
    let missing = errors::endpoint_does_not_exist;
    let application = find_application(context, &input.endpoint.application, missing).await?;
    let found = find_device(context, &application, &input.endpoint).await?;
    let (_, device) = found.ok_or_else(missing)?;
    Ok(get::Output::new(&device))
}

pub(in super::super) async fn set_endpoint_attributes(
    context: &Context<'_>,
    input: set::Input,
) -> Result<set::Output> {
    let missing = errors::endpoint_does_not_exist;
    let (endpoint, id) = (&input.endpoint, input.endpoint.id);
    let application = find_application(context, &endpoint.application, missing).await?;
    for _ in 0..ATTEMPTS_MAX {
        let found = find_device(context, &application, endpoint).await?;
        let (version, device) = found.ok_or_else(missing)?;
        let put = put(id, version, device.changed(input.change.clone()));
        match put_item(context, &application, put).await? {
            Ok(_) => return Ok(set::Output {}),
            Err(Some(other)) if other.key != id.0[..] => {
                return Err(taken(&endpoint.application, &other));
            }
            // Somebody else has changed or deleted it.
            Err(_) => {}
        }
    }
    Err(error::service_unavailable())
}

/// One that does not exist is no error.
pub(in super::super) async fn delete_endpoint(
    context: &Context<'_>,
    input: delete::Input,
) -> Result<delete::Output> {
    let key = application_key(&input.endpoint.application);
    if let Some(application) = context.resource::<PlatformApplication>(&key).await? {
        let key = Bytes::copy_from_slice(&input.endpoint.id.0);
        let remove = ItemsOp::Remove(RemoveItem { key });
        context.items_answer(&application, remove).await?;
    }
    Ok(delete::Output {})
}
