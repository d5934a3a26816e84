//! Catalog rules for Lambda functions, their code, and their queues of asynchronous invocations.
//!
//! Code is a separate resource, and a function lists its code in one attribute. Listed code must
//! exist and cannot be deleted, so the removal of unused code cannot race with an upload. The same
//! holds for Flink applications. A function's queue needs the function, and is deleted with it.

use super::rules::{ResourceAttributes, ResourceRecords, ResourceRules};
use crate::catalog::rejection;
use crate::command::catalog::{CatalogRejection, RejectionReason, ResourceKey, ResourceType};

#[derive(Default)]
pub(super) struct FunctionRules;

impl ResourceRules for FunctionRules {
    fn check(
        &self,
        records: &ResourceRecords,
        key: &ResourceKey,
        attributes: &ResourceAttributes,
    ) -> Result<(), CatalogRejection> {
        listed_code(attributes)
            .try_for_each(|name| require(records, &named(key, key.resource_type().code(), name)))
    }

    fn has_groups(&self) -> bool {
        false
    }

    fn dependent(&self, key: &ResourceKey) -> Option<ResourceKey> {
        (key.resource_type() == ResourceType::Function)
            .then(|| key.with_type(ResourceType::FunctionEvents))
    }
}

#[derive(Default)]
pub(super) struct FunctionEventRules;

impl ResourceRules for FunctionEventRules {
    fn check(
        &self,
        records: &ResourceRecords,
        key: &ResourceKey,
        _: &ResourceAttributes,
    ) -> Result<(), CatalogRejection> {
        require(records, &key.with_type(ResourceType::Function))
    }
}

/// Whether a function or application lists this code. Any function in the account and region may
/// list a layer's code.
pub(super) fn is_code_in_use(records: &ResourceRecords, key: &ResourceKey) -> bool {
    let Some(owner) = key.code_owner() else { return false };
    let first = ResourceKey { name: String::new(), ..owner };
    let mut users = records.range(first.clone()..).take_while(|(user, _)| {
        (user.resource_type, &user.account, &user.region)
            == (first.resource_type, &first.account, &first.region)
    });
    users.any(|(_, user)| listed_code(&user.attributes).any(|name| name == key.name))
}

fn listed_code(attributes: &ResourceAttributes) -> impl Iterator<Item = &str> {
    attributes.get("Code").map_or("", String::as_str).split_whitespace()
}

fn named(beside: &ResourceKey, resource_type: ResourceType, name: &str) -> ResourceKey {
    ResourceKey { name: name.to_owned(), ..beside.with_type(resource_type) }
}

fn require(records: &ResourceRecords, key: &ResourceKey) -> Result<(), CatalogRejection> {
    if records.contains_key(key) {
        Ok(())
    } else {
        Err(rejection(RejectionReason::NoSuchResource, &key.name))
    }
}
