//! The trait for what differs between resource types, and the table that picks each type's rules.
//!
//! The code that creates, changes and deletes resources is the same for all types, and calls these
//! hooks. The table has no wildcard, so a new type does not compile until it has rules.

use std::collections::BTreeMap;

use super::CatalogResources;
use crate::command::catalog::{CatalogRejection, ResourceKey, ResourceRecord, ResourceType};
use crate::scan::RowName;

/// Attribute values by name. The API layer has already validated them.
pub(in crate::catalog) type ResourceAttributes = BTreeMap<String, String>;

/// Resources by their keys.
pub(in crate::catalog) type ResourceRecords = BTreeMap<ResourceKey, ResourceRecord>;

/// The hooks of one resource type. The defaults accept everything, and give the resource groups.
pub(in crate::catalog) trait ResourceRules {
    /// Checks whether a resource may get these attributes. It need not exist yet. An empty value
    /// counts as absent.
    fn check(
        &self,
        _records: &ResourceRecords,
        _key: &ResourceKey,
        _attributes: &ResourceAttributes,
    ) -> Result<(), CatalogRejection> {
        Ok(())
    }

    /// Whether two values of an attribute are equivalent.
    fn are_same(&self, _attribute: &str, left: &str, right: &str) -> bool {
        left == right
    }

    /// Whether resources of this type have Raft groups.
    fn has_groups(&self) -> bool {
        true
    }

    /// Whether the resource may gain partitions.
    fn may_grow(&self, _key: &ResourceKey) -> bool {
        false
    }

    /// Whether a name stays reserved for a while after its deletion.
    fn has_name_cooldown(&self) -> bool {
        false
    }

    /// Called when attributes change, also on creation and deletion.
    fn changed(
        &mut self,
        _key: &ResourceKey,
        _before: &ResourceAttributes,
        _after: &ResourceAttributes,
    ) {
    }

    /// Another resource, which is deleted with this one if it exists.
    fn dependent(&self, _key: &ResourceKey) -> Option<ResourceKey> {
        None
    }

    /// Called after a deletion. Returns the names of other rows that were removed with the
    /// resource.
    fn deleted(&mut self, _key: &ResourceKey) -> Vec<RowName> {
        Vec::new()
    }
}

impl CatalogResources {
    /// Returns all records, and the rules for the type of `key`.
    pub(super) fn with_rules(
        &mut self,
        key: &ResourceKey,
    ) -> (&mut ResourceRecords, &mut dyn ResourceRules) {
        let rules: &mut dyn ResourceRules = match key.resource_type() {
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
            | ResourceType::TokenKey => &mut self.groupless,
            ResourceType::Topic
            | ResourceType::Deliveries
            | ResourceType::PlatformApplication
            | ResourceType::PushDeliveries
            | ResourceType::TextMessages
            | ResourceType::TextDeliveries => &mut self.deliveries,
            ResourceType::Signer | ResourceType::StreamAccount => &mut self.groupless,
            ResourceType::Metrics | ResourceType::Stream | ResourceType::Table => &mut self.others,
            ResourceType::Alarms | ResourceType::VideoStream => &mut self.others,
            ResourceType::Key | ResourceType::KeyAlias => &mut self.groupless,
            ResourceType::Bucket => &mut self.groupless,
            ResourceType::GlueDatabase | ResourceType::GlueTable => &mut self.groupless,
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
impl ResourceRules for () {}

/// The rules for delivery streams, which may gain partitions.
#[derive(Default)]
pub(super) struct DeliveryStreamRules;

impl ResourceRules for DeliveryStreamRules {
    fn may_grow(&self, _key: &ResourceKey) -> bool {
        true
    }
}

/// The rules for types that are only a record, and have no Raft groups.
#[derive(Default)]
pub(super) struct GrouplessRules;

impl ResourceRules for GrouplessRules {
    fn has_groups(&self) -> bool {
        false
    }
}
