//! The parsed view of a platform application.

use api_sns::platform::{
    ApplicationName, ApplicationRef, ApplicationSettings, EndpointEventType, EndpointRef,
    FailedPush, PushPlatform,
};
use api_wire::timestamp::Timestamp;
use api_wire::types::{AccountId, Region};
use node_core::routing::catalog::{ParsedResource, ResourceView};
use node_core::service::Backend;
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};
use raft::command::items::ItemEvent;

/// A platform application's attributes in typed form.
pub(crate) struct PlatformApplication {
    /// Whether the application is enabled, and its push credentials.
    pub settings: ApplicationSettings,
}

/// A platform application's view. Its only partition stores its endpoints.
pub(crate) type ApplicationView = ResourceView<PlatformApplication>;

impl ParsedResource for PlatformApplication {
    const TYPE: ResourceType = ResourceType::PlatformApplication;

    fn parse(record: &ResourceRecord) -> PlatformApplication {
        PlatformApplication { settings: ApplicationSettings::of(&record.attributes) }
    }
}

/// The event for something that happens now, if the application has a topic for it.
pub(crate) fn event_of(
    backend: &Backend,
    application: &ApplicationView,
    endpoint: &EndpointRef,
    event: EndpointEventType,
    push: Option<FailedPush>,
) -> Option<ItemEvent> {
    event.topic(&application.record.attributes)?;
    let now = Timestamp::from_millis(backend.env.clock.now().0).unwrap_or_default();
    Some(ItemEvent { kind: event as u32, body: event.body(endpoint, now, push).into() })
}

/// The catalog key of a platform application.
pub(crate) fn application_key(application: &ApplicationRef) -> ResourceKey {
    ResourceKey::new(
        ResourceType::PlatformApplication,
        application.account.as_str(),
        application.region.as_str(),
        &format!("{}/{}", application.platform, application.name),
    )
}

/// The platform application that a catalog key names.
pub(crate) fn application_of(key: &ResourceKey) -> Option<ApplicationRef> {
    let (platform, name) = key.name.split_once('/')?;
    Some(ApplicationRef::new(
        Region::parse(&key.region)?,
        AccountId::parse(&key.account)?,
        PushPlatform::named(platform)?,
        ApplicationName::parse(name)?,
    ))
}
