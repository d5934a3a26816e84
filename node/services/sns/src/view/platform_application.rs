//! A platform application as requests need it.

use api_sns::platform::{ApplicationName, ApplicationRef, ApplicationSettings, Platform};
use api_wire::types::{AccountId, Region};
use node_core::routing::catalog::{Resource, View};
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};

/// A platform application's attributes in typed form.
pub(crate) struct PlatformApplication {
    /// Whether it gets messages, and by what the push service knows it.
    pub settings: ApplicationSettings,
}

/// A platform application as requests need it. Its only partition has its endpoints.
pub(crate) type ApplicationView = View<PlatformApplication>;

impl Resource for PlatformApplication {
    const TYPE: ResourceType = ResourceType::PlatformApplication;

    fn parse(record: &ResourceRecord) -> PlatformApplication {
        PlatformApplication {
            settings: ApplicationSettings::of(&record.attributes),
        }
    }
}

/// The resource that a platform application is.
pub(crate) fn application_key(application: &ApplicationRef) -> ResourceKey {
    ResourceKey {
        resource_type: ResourceType::PlatformApplication.into(),
        account: application.account.to_string(),
        region: application.region.to_string(),
        name: format!("{}/{}", application.platform, application.name),
    }
}

/// The platform application that a resource is.
pub(crate) fn application_of(key: &ResourceKey) -> Option<ApplicationRef> {
    let (platform, name) = key.name.split_once('/')?;
    Some(ApplicationRef::new(
        Region::parse(&key.region)?,
        AccountId::parse(&key.account)?,
        Platform::named(platform)?,
        ApplicationName::parse(name)?,
    ))
}
