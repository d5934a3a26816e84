//! Adds, removes and lists the tags of resources in the catalog.
//!
//! A service validates the tags, and describes the resource as a [`Taggable`]. The catalog counts
//! the tags, so concurrent calls cannot exceed the limit.

use api_wire::error::ApiError;
use api_wire::tags::Tags;
use futures::future::BoxFuture;
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, RejectionReason, ResourceKey, TagResource, UntagResource,
};

use super::ServiceRequest;
use super::client::unexpected_reply;

/// A resource that can have tags, with its service's limit and errors.
pub struct Taggable {
    pub key: ResourceKey,
    pub tags_max: u32,
    /// The error if the resource would have more than `tags_max` tags.
    pub too_many: ApiError,
    /// The error if the resource does not exist.
    pub missing: ApiError,
}

impl Taggable {
    /// Adds tags, and replaces the values of those that exist.
    pub fn tag<'a>(
        self,
        request: &'a ServiceRequest<'a>,
        tags: Tags,
    ) -> BoxFuture<'a, Result<(), ApiError>> {
        let command = TagResource { key: Some(self.key.clone()), tags, tags_max: self.tags_max };
        Box::pin(self.change(request, "tag", CatalogOp::TagResource(command)))
    }

    /// Removes tags. Keys that the resource does not have are ignored.
    pub fn untag<'a>(
        self,
        request: &'a ServiceRequest<'a>,
        tag_keys: Vec<String>,
    ) -> BoxFuture<'a, Result<(), ApiError>> {
        let command = UntagResource { key: Some(self.key.clone()), tag_keys };
        Box::pin(self.change(request, "untag", CatalogOp::UntagResource(command)))
    }

    /// Returns the tags, including all changes that were acknowledged before the call.
    pub fn list<'a>(
        self,
        request: &'a ServiceRequest<'a>,
    ) -> BoxFuture<'a, Result<Tags, ApiError>> {
        Box::pin(async move {
            request.catch_up().await?;
            let tags = request.backend.catalog.read(|c| Some(c.resource(&self.key)?.tags.clone()));
            tags.ok_or(self.missing)
        })
    }

    /// Sends a command. Each `name` has its own idempotency key, so one call can both untag and
    /// tag.
    async fn change(
        self,
        request: &ServiceRequest<'_>,
        name: &str,
        op: CatalogOp,
    ) -> Result<(), ApiError> {
        match request.catalog_answer_to(request.invocation_for(name), op).await? {
            // Policies can depend on tags, so the caller's next request must see the change.
            CatalogAnswer::Done(_) => request.catch_up().await,
            CatalogAnswer::Rejected(rejection) => Err(match rejection.reason() {
                RejectionReason::NoSuchResource => self.missing,
                RejectionReason::TooManyTags => self.too_many,
                _ => unexpected_reply(&rejection),
            }),
            other => Err(unexpected_reply(&other)),
        }
    }
}
