//! Read-modify-write updates of a resource's attributes.

use std::collections::BTreeMap;

use api_wire::error::{self, ApiError};
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, RejectionReason, ResourceKey, SetAttributes,
};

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
        let command = SetAttributes {
            key: view.record.key.clone(),
            changes,
            version: view.record.version,
        };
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
