//! Platform applications and their endpoints. The catalog stores the applications. Each has a group
//! that stores its endpoints, and their events until `workers/events.rs` has published them.

use std::sync::Arc;

use api_sns::message::PublishedMessage;
use api_sns::page::{AccountListing, PAGE_LENGTH};
use api_sns::platform::{
    ApplicationRef, DeviceAttributes, EndpointEventType, EndpointRef, NewPlatformApplication,
    NewPlatformEndpoint, OnPlatformApplication, OnPlatformEndpoint, PlatformApplicationUpdate,
    PlatformEndpointListing, PlatformEndpointUpdate,
};
use api_sns::push;
use api_sns::{
    CreatePlatformApplicationOutput, CreatePlatformEndpointOutput, DeleteEndpointInput,
    DeletePlatformApplicationInput, EmptyOutput, GetEndpointAttributesInput,
    GetEndpointAttributesOutput, GetPlatformApplicationAttributesInput,
    GetPlatformApplicationAttributesOutput, ListEndpointsByPlatformApplicationOutput,
    ListPlatformApplicationsInput, ListPlatformApplicationsOutput, errors,
};
use api_wire::error::{ApiError, service_unavailable};
use api_wire::types::MessageId;
use bytes::Bytes;
use node_core::service::create::create_once_free;
use node_core::service::random_id;
use node_shared::items::{ItemContent, ItemStore, PutOutcome};
use prost::Message;
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, CreateResource, RejectionReason, ResourceType,
};
use raft::command::items::{EventCause, ItemEvent, PushDevice, RemoveItem, StoredItem};

use super::direct_message::{self, DirectMessage};
use super::publish::attributes;
use super::{Context, Result, unexpected_reply};
use crate::phones::key;
use crate::view::{
    ApplicationView, PlatformApplication, application_key, application_of, event_of,
};

/// Looks up a platform application. Fails with `missing` if it does not exist.
async fn find_application(
    context: &Context<'_>,
    application: &ApplicationRef,
    missing: fn() -> ApiError,
) -> Result<Arc<ApplicationView>> {
    let found = context.resource::<PlatformApplication>(&application_key(application)).await?;
    found.ok_or_else(missing)
}

/// A platform endpoint, if it exists.
pub(super) async fn find_device(
    context: &Context<'_>,
    application: &ApplicationView,
    endpoint: &EndpointRef,
) -> Result<Option<DeviceAttributes>> {
    let found = ItemStore::of(context, application).get(&endpoint.id.0).await?;
    found.as_ref().map(device_attributes).transpose()
}

/// Decodes an endpoint's attributes from its item.
fn device_attributes(item: &StoredItem) -> Result<DeviceAttributes> {
    let device =
        PushDevice::decode(item.value.clone()).map_err(|error| unexpected_reply(&error))?;
    Ok(DeviceAttributes {
        token: device.token,
        user_data: device.user_data,
        enabled: device.enabled,
        baidu: device.baidu,
    })
}

/// An endpoint's item. Tokens are unique within an application.
fn content(attributes: DeviceAttributes, event: Option<ItemEvent>) -> ItemContent {
    let device = PushDevice {
        token: attributes.token,
        user_data: attributes.user_data,
        enabled: attributes.enabled,
        baidu: attributes.baidu,
    };
    let alias = Bytes::copy_from_slice(&key(&device.token));
    ItemContent { value: device.encode_to_vec().into(), alias, event }
}

/// The existing endpoint that already has the token.
fn endpoint_of_item(application: &ApplicationRef, item: &StoredItem) -> Result<EndpointRef> {
    let id = item.key.as_ref().try_into();
    let id = MessageId(id.map_err(|_| unexpected_reply(item))?);
    Ok(EndpointRef::new(application.clone(), id))
}

/// [`errors::endpoint_exists`] for the endpoint of an item.
fn token_taken_error(application: &ApplicationRef, item: &StoredItem) -> ApiError {
    match endpoint_of_item(application, item) {
        Ok(endpoint) => errors::endpoint_exists(&endpoint),
        Err(error) => error,
    }
}

/// Returns the existing application if its attributes match.
pub(super) async fn create_platform_application(
    context: &Context<'_>,
    input: NewPlatformApplication,
) -> Result<CreatePlatformApplicationOutput> {
    let attributes = input.attributes.into_map();
    let create = CreateResource {
        key: Some(application_key(&input.application)),
        given: attributes.clone(),
        complete: attributes,
        partitions: 1,
        replicas: context.backend.partitions.replicas,
        ..CreateResource::default()
    };
    let (invocation, differs) = (context.invocation.clone(), errors::application_exists);
    create_once_free(context, invocation, create, differs, errors::topic_does_not_exist).await?;
    let platform_application_arn = Some(input.application.to_string());
    Ok(CreatePlatformApplicationOutput { platform_application_arn })
}

pub(super) async fn list_platform_applications(
    context: &Context<'_>,
    input: AccountListing<ListPlatformApplicationsInput>,
) -> Result<ListPlatformApplicationsOutput> {
    context.catch_up().await?;
    let first = context.own_key(ResourceType::PlatformApplication, "");
    let after = input.page.after().map(|last| application_key(last).name);
    let applications: Vec<_> = context.backend.catalog.read(|catalog| {
        let found = catalog.resources(&first, after.as_deref()).take(PAGE_LENGTH + 1);
        let found = found.filter_map(|record| {
            let application = application_of(record.key.as_ref()?)?;
            Some((application, record.attributes.clone()))
        });
        found.collect()
    });
    Ok(ListPlatformApplicationsOutput::new(&input.page, applications.into_iter()))
}

pub(super) async fn get_platform_application_attributes(
    context: &Context<'_>,
    input: OnPlatformApplication<GetPlatformApplicationAttributesInput>,
) -> Result<GetPlatformApplicationAttributesOutput> {
    context.catch_up().await?;
    let missing = errors::application_does_not_exist;
    let application = find_application(context, &input.application, missing).await?;
    Ok(GetPlatformApplicationAttributesOutput::new(&application.record.attributes))
}

pub(super) async fn set_platform_application_attributes(
    context: &Context<'_>,
    input: PlatformApplicationUpdate,
) -> Result<EmptyOutput> {
    let key = application_key(&input.application);
    let missing = errors::application_does_not_exist;
    let change = |view: &ApplicationView| Ok(input.change()?.apply_to(&view.record.attributes));
    context.update(&key, missing, change).await?;
    Ok(EmptyOutput {})
}

/// Deletes an application and its endpoints. Succeeds if it does not exist.
pub(super) async fn delete_platform_application(
    context: &Context<'_>,
    input: OnPlatformApplication<DeletePlatformApplicationInput>,
) -> Result<EmptyOutput> {
    let delete = CatalogOp::DeleteResource(application_key(&input.application));
    match context.catalog_answer(delete).await? {
        CatalogAnswer::Done(_) => Ok(EmptyOutput {}),
        CatalogAnswer::Rejected(rejection)
            if rejection.reason() == RejectionReason::NoSuchResource =>
        {
            Ok(EmptyOutput {})
        }
        other => Err(unexpected_reply(&other)),
    }
}

/// Returns the existing endpoint for the token if its attributes match.
pub(super) async fn create_platform_endpoint(
    context: &Context<'_>,
    input: NewPlatformEndpoint,
) -> Result<CreatePlatformEndpointOutput> {
    // Another node may just have stored the topics for events.
    context.catch_up().await?;
    let missing = errors::application_does_not_exist;
    let application = find_application(context, &input.application, missing).await?;
    let new = EndpointRef::new(input.application.clone(), random_id(&context.backend.env));
    let event =
        event_of(context.backend, &application, &new, EndpointEventType::EndpointCreated, None);
    let store = ItemStore::of(context, &application);
    let written = store.put(&new.id.0, 0, content(input.attributes.clone(), event)).await?;
    let endpoint = match written {
        PutOutcome::Written(_) => new,
        PutOutcome::Changed(None) => return Err(service_unavailable()),
        PutOutcome::Changed(Some(item)) | PutOutcome::AliasTaken(item) => {
            let endpoint = endpoint_of_item(&input.application, &item)?;
            if device_attributes(&item)? != input.attributes {
                return Err(errors::endpoint_exists(&endpoint));
            }
            endpoint
        }
    };
    Ok(CreatePlatformEndpointOutput { endpoint_arn: Some(endpoint.to_string()) })
}

pub(super) async fn list_endpoints_by_platform_application(
    context: &Context<'_>,
    input: PlatformEndpointListing,
) -> Result<ListEndpointsByPlatformApplicationOutput> {
    let missing = errors::application_does_not_exist;
    let application = find_application(context, &input.application, missing).await?;
    let after = input.page.after().copied().unwrap_or_default();
    let items = ItemStore::of(context, &application).page(after, PAGE_LENGTH as u32 + 1).await?;
    let listed = items.iter().map(|item| {
        let endpoint = endpoint_of_item(&input.application, item)?;
        Ok((item.number, endpoint, device_attributes(item)?))
    });
    let listed: Vec<_> = listed.collect::<Result<_>>()?;
    Ok(ListEndpointsByPlatformApplicationOutput::new(&input.page, listed.into_iter()))
}

pub(super) async fn get_endpoint_attributes(
    context: &Context<'_>,
    input: OnPlatformEndpoint<GetEndpointAttributesInput>,
) -> Result<GetEndpointAttributesOutput> {
    let missing = errors::endpoint_does_not_exist;
    let application = find_application(context, &input.endpoint.application, missing).await?;
    let found = find_device(context, &application, &input.endpoint).await?;
    let device = found.ok_or_else(missing)?;
    Ok(GetEndpointAttributesOutput::new(&device))
}

pub(super) async fn set_endpoint_attributes(
    context: &Context<'_>,
    input: PlatformEndpointUpdate,
) -> Result<EmptyOutput> {
    context.catch_up().await?;
    let missing = errors::endpoint_does_not_exist;
    let endpoint = &input.endpoint;
    let application = find_application(context, &endpoint.application, missing).await?;
    let change = |item: Option<&StoredItem>| {
        let device = device_attributes(item.ok_or_else(missing)?)?;
        let changed = device.clone().changed(input.change.clone());
        let event = event_of(
            context.backend,
            &application,
            endpoint,
            EndpointEventType::EndpointUpdated,
            None,
        );
        // A retry finds its own change, and must not report it again.
        Ok((changed != device).then(|| content(changed, event)))
    };
    match ItemStore::of(context, &application).update(endpoint.id.0, &change).await? {
        Some(other) => Err(token_taken_error(&endpoint.application, &other)),
        None => Ok(EmptyOutput {}),
    }
}

/// Succeeds if the endpoint does not exist.
pub(super) async fn delete_endpoint(
    context: &Context<'_>,
    input: OnPlatformEndpoint<DeleteEndpointInput>,
) -> Result<EmptyOutput> {
    context.catch_up().await?;
    let (endpoint, key) = (&input.endpoint, application_key(&input.endpoint.application));
    if let Some(application) = context.resource::<PlatformApplication>(&key).await? {
        let (store, key) =
            (ItemStore::of(context, &application), Bytes::copy_from_slice(&endpoint.id.0));
        match event_of(
            context.backend,
            &application,
            endpoint,
            EndpointEventType::EndpointDeleted,
            None,
        ) {
            Some(event) => {
                store.announce(event, EventCause::Remove(RemoveItem { key })).await?;
            }
            None => store.remove(key).await?,
        }
    }
    Ok(EmptyOutput {})
}

/// Publishes a message to one platform endpoint.
pub(super) async fn publish_to_endpoint(
    context: &Context<'_>,
    endpoint: &EndpointRef,
    message: PublishedMessage,
) -> Result<MessageId> {
    let missing = errors::no_such_endpoint;
    let application = find_application(context, &endpoint.application, missing).await?;
    let found = find_device(context, &application, endpoint).await?;
    let device = found.ok_or_else(missing)?;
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
    if !platform.is_reachable() {
        return Err(errors::no_push_service("TargetArn", platform));
    }
    push::PushMessage { text: &String::from_utf8_lossy(text), structured, attributes: &[] }
        .check_size(platform)?;
    let direct = DirectMessage {
        endpoint: endpoint.to_string(),
        text: text.clone(),
        structured,
        attributes: attributes(message.attributes, &context.call),
    };
    direct_message::send(context, context.invocation.clone(), &application, direct).await
}
