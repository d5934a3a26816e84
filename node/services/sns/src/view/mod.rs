//! Parsed views of SNS resources, for requests and workers.

use bytes::Bytes;
use node_core::routing::catalog::CatalogView;
use node_sqs::view::configure_if_newer;
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::command::topic::{TopicCommand, TopicOp};
use raft::machine::Machine;

mod deliveries;
mod platform_application;
mod text_messages;
mod topic;

pub(crate) use deliveries::{DeliveryQueue, deliveries_key};
pub(crate) use platform_application::{
    ApplicationView, PlatformApplication, application_key, application_of, event_of,
};
pub(crate) use text_messages::{TextMessages, TextMessagesView, text_messages_key};
pub use topic::TopicResource;
pub(crate) use topic::{TopicView, TopicViewExt, topic_key, topic_of};

/// The command that configures a topic, or a queue of deliveries, if its machine is out of date.
pub(crate) fn newer_settings(
    catalog: &CatalogView,
    key: &ResourceKey,
    machine: &Machine,
) -> Option<Bytes> {
    if let Some(topic) = machine.as_topic() {
        let view = catalog.local_resource::<TopicResource>(key)?;
        let is_newer = view.record.version > topic.config_version();
        return is_newer.then(|| TopicCommand::encoded(TopicOp::Configure(view.configure())));
    }
    let configure = match key.resource_type() {
        ResourceType::Deliveries => deliveries::configure::<TopicResource>(catalog, key),
        ResourceType::PushDeliveries => deliveries::configure::<PlatformApplication>(catalog, key),
        ResourceType::TextDeliveries => deliveries::configure::<TextMessages>(catalog, key),
        _ => None,
    };
    configure_if_newer(machine, configure?)
}
