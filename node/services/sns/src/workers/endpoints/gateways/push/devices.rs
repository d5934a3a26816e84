//! Reads and disables the endpoints of platform applications.

use api_sns::platform::EndpointRef;
use bytes::Bytes;
use node_core::routing::router::RouteError;
use prost::Message;
use raft::command::items::{Device, Item, ItemsAnswer, ItemsOp, PutItem, ReadItems};
use raft::types::GroupId;

use super::super::Gateways;
use crate::phones::key;
use crate::view::ApplicationView;

impl Gateways {
    /// Looks up an endpoint. A local replica is considered fresh enough.
    ///
    /// # Errors
    /// If the group does not answer.
    pub(super) async fn device(
        &self,
        application: &ApplicationView,
        endpoint: &EndpointRef,
    ) -> Result<Option<Device>, RouteError> {
        let group = application.partition(0).group;
        let here = self.groups.get(group).and_then(|group| {
            let found =
                |machine: &raft::machine::Machine| machine.as_items()?.get(&endpoint.id.0).cloned();
            group.replica().read(found)
        });
        let item = match here {
            Some(item) => Some(item),
            None => self.read(group, endpoint).await?,
        };
        Ok(item.and_then(|item| Device::decode(item.value).ok()))
    }

    async fn read(
        &self,
        group: GroupId,
        endpoint: &EndpointRef,
    ) -> Result<Option<Item>, RouteError> {
        let read = ReadItems {
            key: Bytes::copy_from_slice(&endpoint.id.0),
            max: 1,
            ..ReadItems::default()
        };
        match self.internal.items(group, ItemsOp::Read(read)).await? {
            ItemsAnswer::Found(mut found) => Ok(found.items.pop()),
            _ => Err(RouteError::Unavailable(group)),
        }
    }

    /// Disables an endpoint with an invalid token, until it gets a new one. If the group does not
    /// answer, the next message triggers this again.
    pub(super) async fn switch_off(
        &self,
        application: &ApplicationView,
        endpoint: &EndpointRef,
        device: &Device,
    ) {
        let group = application.partition(0).group;
        let Ok(Some(item)) = self.read(group, endpoint).await else {
            return;
        };
        // The owner may have replaced the token meanwhile.
        let now = Device::decode(item.value.clone()).ok();
        if now.as_ref() != Some(device) {
            return;
        }
        let off = Device { enabled: false, ..device.clone() };
        let put = PutItem {
            key: item.key,
            alias: key(&off.token),
            value: off.encode_to_vec().into(),
            version: item.version,
        };
        match self.internal.items(group, ItemsOp::Put(put)).await {
            Ok(_) => tracing::info!(%endpoint, "disabled an endpoint with an invalid token"),
            Err(error) => tracing::debug!(%endpoint, %error, "an endpoint is not switched off yet"),
        }
    }
}
