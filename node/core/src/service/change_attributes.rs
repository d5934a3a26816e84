//! Read-modify-write updates of a resource's attributes.

use std::collections::BTreeMap;

use api_wire::error::{self, ApiError};
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, RejectionReason, ResourceKey, SetAttributes,
};
use tokio::time::Instant;

use super::Request;
use super::client::unexpected_reply;
use crate::routing::catalog::{Resource, View};

/// The most attempts at an update that conflicts with concurrent changes.
const ATTEMPTS_MAX: usize = 8;

/// The attributes of a resource, by name.
pub type Attributes = BTreeMap<String, String>;

/// Updates a resource's attributes. `change` returns the new attributes, and `missing` is the error
/// if the resource does not exist.
pub async fn change<R: Resource>(
    request: &Request<'_>,
    key: &ResourceKey,
    missing: fn() -> ApiError,
    change: impl Fn(&View<R>) -> Result<Attributes, ApiError>,
) -> Result<(), ApiError> {
    for _ in 0..ATTEMPTS_MAX {
        request.catch_up().await?;
        let view = request.resource::<R>(key).await?.ok_or_else(missing)?;
        let before = &view.record.attributes;
        let mut changes = change(&view)?;
        for name in before.keys() {
            // An empty value removes an attribute.
            changes.entry(name.clone()).or_default();
        }
        let command =
            SetAttributes { key: view.record.key.clone(), changes, version: view.record.version };
        match request.catalog_answer(CatalogOp::SetAttributes(command)).await? {
            CatalogAnswer::Resource(_) => return Ok(()),
            CatalogAnswer::Rejected(rejection) => match rejection.reason() {
                RejectionReason::ResourceChanged => {}
                RejectionReason::NoSuchResource => return Err(missing()),
                _ => return Err(unexpected_reply(&rejection)),
            },
            other => return Err(unexpected_reply(&other)),
        }
    }
    Err(error::service_unavailable())
}

/// Edits a parsed resource and returns the result. After a concurrent change, it edits again. An
/// SDK's retry gets the result of the attempt that was applied, because the catalog remembers it.
pub async fn edit<R: Resource + Clone>(
    request: &Request<'_>,
    key: &ResourceKey,
    missing: &(dyn Fn() -> ApiError + Sync),
    edit: &(dyn Fn(&mut R) -> Result<(), ApiError> + Sync),
    attributes: fn(&R) -> Attributes,
) -> Result<R, ApiError> {
    let until = Instant::now() + request.backend.limits.timeout;
    while Instant::now() < until {
        request.catch_up().await?;
        let before = request.backend.catalog.resource_here::<R>(key).ok_or_else(missing)?;
        let mut after = R::clone(&before);
        let edited = edit(&mut after);
        let (version, changes) = match edited {
            Ok(()) => (before.record.version, difference(attributes(&before), attributes(&after))),
            // An earlier attempt may be the cause. No record has this version, so this only asks.
            Err(_) if request.may_be_retry() => (u64::MAX, Attributes::new()),
            Err(error) => return Err(error),
        };
        let command = SetAttributes { key: Some(key.clone()), changes, version };
        match request.catalog_answer(CatalogOp::SetAttributes(command)).await? {
            CatalogAnswer::Resource(record) => {
                // The caller's next call on this node must see the change.
                request.catch_up().await?;
                return Ok(R::parse(&record));
            }
            CatalogAnswer::Rejected(why) if why.reason() == RejectionReason::ResourceChanged => {
                edited?;
            }
            // The resource, or one that it refers to, was deleted meanwhile.
            _ => break,
        }
    }
    Err(error::service_unavailable())
}

/// The changes that turn `before` into `after`. An empty value removes an attribute.
pub fn difference(before: Attributes, mut after: Attributes) -> Attributes {
    for (name, value) in before {
        if *after.entry(name.clone()).or_default() == value {
            after.remove(&name);
        }
    }
    after
}
