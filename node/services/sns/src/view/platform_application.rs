//! The parsed view of a platform application.

use api_sns::platform::{ApplicationName, ApplicationRef, ApplicationSettings, Platform};
use api_wire::types::{AccountId, Region};
use node_core::routing::catalog::{Resource, View};
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};

/// A platform application's attributes in typed form.
pub(crate) struct PlatformApplication {
    /// Whether the application is enabled, and its push credentials.
    pub settings: ApplicationSettings,
}

/// A platform application's view. Its only partition stores its endpoints.
pub(crate) type ApplicationView = View<PlatformApplication>;

impl Resource for PlatformApplication {
    const TYPE: ResourceType = ResourceType::PlatformApplication;

    fn parse(record: &ResourceRecord) -> PlatformApplication {
        PlatformApplication { settings: ApplicationSettings::of(&record.attributes) }
    }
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
        Platform::named(platform)?,
        ApplicationName::parse(name)?,
    ))
}
