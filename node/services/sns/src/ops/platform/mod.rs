//! Platform applications and their endpoints. The catalog has the applications, and each has a
//! group with its endpoints.

use std::sync::Arc;

use api_sns::errors;
use api_sns::platform::{ApplicationRef, DeviceAttributes, EndpointRef};
use api_wire::error::ApiError;
use api_wire::types::MessageId;
use bytes::Bytes;
use prost::Message;
use raft::command::items::{Device, Item, PutItem, ReadItems};

use super::items::read_items;
use super::{Context, Result, unexpected_reply};
use crate::phones::key;
use crate::view::{ApplicationView, PlatformApplication, application_key};

pub(super) mod applications;
pub(super) mod create_application;
pub(super) mod create_endpoint;
pub(super) mod endpoints;
pub(super) mod publish;

/// A platform application that must exist.
pub(super) async fn find_application(
    context: &Context<'_>,
    application: &ApplicationRef,
    missing: fn() -> ApiError,
) -> Result<Arc<ApplicationView>> {
    let found = context
        .resource::<PlatformApplication>(&application_key(application))
        .await?;
    found.ok_or_else(missing)
}

/// A platform endpoint, if it exists, and the version of its item.
pub(super) async fn find_device(
    context: &Context<'_>,
    application: &ApplicationView,
    endpoint: &EndpointRef,
) -> Result<Option<(u64, DeviceAttributes)>> {
    let read = ReadItems {
        key: Bytes::copy_from_slice(&endpoint.id.0),
        max: 1,
        ..ReadItems::default()
    };
    let found = read_items(context, application, read).await?.pop();
    let found = found.map(|item| Ok((item.version, attributes(&item)?)));
    found.transpose()
}

/// What an item says of an endpoint.
fn attributes(item: &Item) -> Result<DeviceAttributes> {
    let device = Device::decode(item.value.clone()).map_err(|error| unexpected_reply(&error))?;
    Ok(DeviceAttributes {
        token: device.token,
        user_data: device.user_data,
        enabled: device.enabled,
        baidu: device.baidu,
    })
}

/// The command that writes an endpoint. An application has one for each token.
fn put(id: MessageId, version: u64, attributes: DeviceAttributes) -> PutItem {
    let device = Device {
        token: attributes.token,
        user_data: attributes.user_data,
        enabled: attributes.enabled,
        baidu: attributes.baidu,
    };
    PutItem {
        key: Bytes::copy_from_slice(&id.0),
        alias: key(&device.token),
        value: device.encode_to_vec().into(),
        version,
    }
}

/// The endpoint that has the token already.
fn exists(application: &ApplicationRef, item: &Item) -> Result<EndpointRef> {
    let id = item.key.as_ref().try_into();
    let id = MessageId(id.map_err(|_| unexpected_reply(item))?);
    Ok(EndpointRef::new(application.clone(), id))
}

/// [`errors::endpoint_exists`] for the endpoint of an item.
fn taken(application: &ApplicationRef, item: &Item) -> ApiError {
    match exists(application, item) {
        Ok(endpoint) => errors::endpoint_exists(&endpoint),
        Err(error) => error,
    }
}
