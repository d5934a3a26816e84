//! Reads and disables the endpoints of platform applications, and reports their failures.

use api_sns::platform::{EndpointEventType, EndpointRef, FailedPush};
use api_wire::error::ApiError;
use bytes::Bytes;
use node_shared::items::{ItemContent, ItemStore};
use prost::Message;
use raft::command::items::{EventCause, PushDevice, StoredItem};

use super::super::GatewayClients;
use crate::view::{ApplicationView, PlatformApplication, application_key, event_of};

impl GatewayClients {
    /// Looks up an endpoint. A local replica is considered fresh enough.
    ///
    /// # Errors
    /// If the group does not answer.
    pub(super) async fn device(
        &self,
        application: &ApplicationView,
        endpoint: &EndpointRef,
    ) -> Result<Option<PushDevice>, ApiError> {
        let store = ItemStore::OfGroup(&self.backend, application.partition(0).group);
        let item = match store.get_here(&endpoint.id.0).flatten() {
            Some(item) => Some(item),
            None => store.get(&endpoint.id.0).await?,
        };
        Ok(item.and_then(|item| PushDevice::decode(item.value).ok()))
    }

    /// Stores a `DeliveryFailure` event once for each `invocation`, if the application wants it.
    ///
    /// # Errors
    /// If the group does not answer, or its outbox is full.
    pub(in crate::workers::endpoints) async fn report_failure(
        &self,
        endpoint: &EndpointRef,
        push: FailedPush,
        invocation: Bytes,
    ) -> Result<(), ApiError> {
        let (backend, key) = (&self.backend, application_key(&endpoint.application));
        if let Some(view) = backend.catalog.local_resource::<PlatformApplication>(&key)
            && let Some(event) =
                event_of(backend, &view, endpoint, EndpointEventType::DeliveryFailure, Some(push))
        {
            let store = ItemStore::OfGroup(backend, view.partition(0).group);
            store.announce(event, EventCause::Outside(invocation)).await?;
        }
        Ok(())
    }

    /// Disables an endpoint with an invalid token, until it gets a new one. If the group does not
    /// answer, the next message triggers this again.
    pub(super) async fn disable_endpoint(
        &self,
        application: &ApplicationView,
        endpoint: &EndpointRef,
        device: &PushDevice,
    ) {
        let disable = |item: Option<&StoredItem>| {
            // The owner may have replaced the token meanwhile.
            let is_same =
                |item: &&StoredItem| PushDevice::decode(item.value.clone()).as_ref() == Ok(device);
            let value = PushDevice { enabled: false, ..device.clone() }.encode_to_vec().into();
            let event = event_of(
                &self.backend,
                application,
                endpoint,
                EndpointEventType::EndpointUpdated,
                None,
            );
            let alias = item.filter(is_same).map(|item| item.alias.clone());
            Ok(alias.map(|alias| ItemContent { value, alias, event }))
        };
        let store = ItemStore::OfGroup(&self.backend, application.partition(0).group);
        match store.update(endpoint.id.0, &disable).await {
            Ok(_) => {
                tracing::info!(%endpoint, "the invalid token of an endpoint is no longer used")
            }
            Err(error) => tracing::debug!(%endpoint, %error, "an endpoint is not switched off yet"),
        }
    }
}
