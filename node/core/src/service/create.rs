//! Creates a resource whose name may still be reserved by a deleted one.
//!
//! The catalog keeps a deleted resource's name until its replicas can no longer act. A client that
//! deletes and recreates a resource should not see that, so the create waits and retries.

use api_wire::error::{self, ApiError};
use bytes::Bytes;
use futures::future::BoxFuture;
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, CreateResource, RejectionReason, ResourceRecord,
};
use raft::machine::catalog::Catalog;
use tokio::time::Instant;

use super::client::unexpected_reply;
use super::{ServiceRequest, fresh_invocation};

/// Creates a resource once its name is free, or fails at the request's timeout. `differs` is the
/// error if a different resource has that name. `missing` is the error if the parent does not
/// exist.
pub async fn create_once_free(
    request: &ServiceRequest<'_>,
    invocation: Bytes,
    command: CreateResource,
    differs: impl Fn() -> ApiError + Sync,
    missing: impl Fn() -> ApiError + Sync,
) -> Result<ResourceRecord, ApiError> {
    create(request, invocation, command, &differs, &missing).await
}

fn create<'a>(
    request: &'a ServiceRequest<'a>,
    mut invocation: Bytes,
    command: CreateResource,
    differs: &'a (dyn Fn() -> ApiError + Sync),
    missing: &'a (dyn Fn() -> ApiError + Sync),
) -> BoxFuture<'a, Result<ResourceRecord, ApiError>> {
    Box::pin(async move {
        let (catalog, limits) = (&request.backend.catalog, &request.backend.limits);
        let until = Instant::now() + limits.timeout;
        let key = command.key.clone().unwrap_or_default();
        loop {
            let is_free = |c: &Catalog| !c.is_name_reserved(&key);
            if !catalog.wait_until(until, is_free).await {
                return Err(error::service_unavailable());
            }
            let op = CatalogOp::CreateResource(command.clone());
            match request.catalog_answer_to(invocation, op).await? {
                CatalogAnswer::Resource(record) => return Ok(record),
                CatalogAnswer::Rejected(rejection) => match rejection.reason() {
                    RejectionReason::ResourceDiffers => return Err(differs()),
                    // This node has not applied the deletion yet, or the catalog remembers an
                    // earlier attempt's rejection.
                    RejectionReason::DeletedRecently if Instant::now() < until => {
                        request.catch_up().await?;
                        invocation = fresh_invocation(&request.backend.env);
                    }
                    RejectionReason::DeletedRecently | RejectionReason::NoNodes => {
                        return Err(error::service_unavailable());
                    }
                    RejectionReason::NoSuchResource => return Err(missing()),
                    _ => return Err(unexpected_reply(&rejection)),
                },
                other => return Err(unexpected_reply(&other)),
            }
        }
    })
}
