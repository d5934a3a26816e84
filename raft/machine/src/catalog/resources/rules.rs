//! The rules that differ between resource types.

use std::collections::BTreeMap;

use super::Resources;
use crate::command::catalog::{CatalogRejection, ResourceKey, ResourceRecord, ResourceType};
use crate::scan::RowName;

/// Values by their names, as `api` has checked them.
pub(in crate::catalog) type Attributes = BTreeMap<String, String>;

/// Resources by their keys.
pub(in crate::catalog) type Records = BTreeMap<ResourceKey, ResourceRecord>;

/// The rules of a type. By default there are none.
pub(in crate::catalog) trait Rules {
    /// Whether a resource, which need not exist yet, may get these attributes. An empty value is as
    /// good as none.
    fn check(
        &self,
        _records: &Records,
        _key: &ResourceKey,
        _attributes: &Attributes,
    ) -> Result<(), CatalogRejection> {
        Ok(())
    }

    /// Whether two values of an attribute are equivalent.
    fn are_same(&self, _attribute: &str, left: &str, right: &str) -> bool {
        left == right
    }

    /// Whether it has partitions at all.
    fn has_groups(&self) -> bool {
        true
    }

    /// Whether it may get more partitions.
    fn may_grow(&self, _key: &ResourceKey) -> bool {
        false
    }

    /// Whether its name stays taken for a while after it was deleted.
    fn has_name_cooldown(&self) -> bool {
        false
    }

    /// Called when attributes change, also on creation and deletion.
    fn changed(&mut self, _key: &ResourceKey, _before: &Attributes, _after: &Attributes) {}

    /// Another resource, which is deleted with this one if it exists.
    fn dependent(&self, _key: &ResourceKey) -> Option<ResourceKey> {
        None
    }

    /// A resource was deleted. Gives the rows that go with it.
    fn deleted(&mut self, _key: &ResourceKey) -> Vec<RowName> {
        Vec::new()
    }
}

impl Resources {
    /// All records, and the rules for the resource of this name.
    pub(super) fn with_rules(&mut self, key: &ResourceKey) -> (&mut Records, &mut dyn Rules) {
        let rules: &mut dyn Rules = match key.resource_type() {
            ResourceType::Queue => &mut self.queues,
            ResourceType::BucketEvents => &mut self.others,
            ResourceType::Account
            | ResourceType::User
            | ResourceType::UserGroup
            | ResourceType::Role
            | ResourceType::ManagedPolicy
            | ResourceType::InstanceProfile
            | ResourceType::OidcProvider
            | ResourceType::AccessKey
            | ResourceType::TokenKey => &mut self.signers,
            ResourceType::Topic
            | ResourceType::Deliveries
            | ResourceType::PlatformApplication
            | ResourceType::PushDeliveries
            | ResourceType::TextMessages
            | ResourceType::TextDeliveries => &mut self.deliveries,
            ResourceType::Signer | ResourceType::StreamAccount => &mut self.signers,
            ResourceType::Metrics | ResourceType::Stream | ResourceType::Table => &mut self.others,
            ResourceType::Alarms | ResourceType::VideoStream => &mut self.others,
            ResourceType::Key | ResourceType::KeyAlias => &mut self.signers,
            ResourceType::Bucket => &mut self.signers,
            ResourceType::GlueDatabase | ResourceType::GlueTable => &mut self.signers,
            ResourceType::DeliveryStream => &mut self.delivery_streams,
            ResourceType::Function | ResourceType::Application => &mut self.functions,
            ResourceType::FunctionEvents => &mut self.function_events,
            ResourceType::EventSourceMapping => &mut self.mappings,
            ResourceType::FunctionCode
            | ResourceType::ApplicationCode
            | ResourceType::FunctionCoordinators
            | ResourceType::LogGroup => &mut self.others,
        };
        (&mut self.records, rules)
    }
}

/// For types without rules of their own.
impl Rules for () {}

/// The rules for delivery streams.
#[derive(Default)]
pub(super) struct DeliveryStreams;

impl Rules for DeliveryStreams {
    fn may_grow(&self, _key: &ResourceKey) -> bool {
        true
    }
}

/// The rules for signers.
#[derive(Default)]
pub(super) struct Signers;

impl Rules for Signers {
    fn has_groups(&self) -> bool {
        false
    }
}
