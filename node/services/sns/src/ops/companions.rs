//! Resources that are created on first use, such as a topic's delivery queue.

use std::sync::Arc;

use api_wire::error;
use node_core::routing::catalog::{ParsedResource, ResourceView};
use node_core::service::create::create_once_free;
use node_core::service::fresh_invocation;
use node_core::service::update::AttributeStrings;
use raft::command::catalog::{CreateResource, ResourceKey};

use super::{Context, Result};

/// Finds or creates a resource. Its parent resource must exist.
pub(super) async fn find_or_make<R: ParsedResource>(
    context: &Context<'_>,
    key: &ResourceKey,
) -> Result<Arc<ResourceView<R>>> {
    find_or_make_with(context, key, AttributeStrings::new()).await
}

/// Like [`find_or_make`]. A new resource gets these attributes, and an existing one keeps its own.
pub(super) async fn find_or_make_with<R: ParsedResource>(
    context: &Context<'_>,
    key: &ResourceKey,
    complete: AttributeStrings,
) -> Result<Arc<ResourceView<R>>> {
    if let Some(known) = context.resource::<R>(key).await? {
        return Ok(known);
    }
    let create = CreateResource {
        key: Some(key.clone()),
        complete,
        partitions: 1,
        replicas: context.backend.partitions.replicas,
        ..CreateResource::default()
    };
    // Use a fresh invocation: the call may need its own for another resource.
    let invocation = fresh_invocation(&context.backend.env);
    create_once_free(
        context,
        invocation,
        create,
        error::internal_failure,
        api_sns::errors::topic_does_not_exist,
    )
    .await?;
    let made = context.resource::<R>(key).await?;
    made.ok_or_else(error::service_unavailable)
}
