//! Lets a handler send commands to the catalog and to a resource's partitions.
//!
//! These methods wrap the router with the rules that all services share. They add the request's
//! idempotency key and the quotas to catalog commands. They turn routing failures and exceeded
//! limits into the calling service's errors.

use std::fmt::Debug;
use std::sync::Arc;
use std::time::Duration;

use api_wire::error::{self, ApiError};
use bytes::Bytes;
use futures::future::BoxFuture;
use prost::Message;
use raft::command::catalog::{
    CatalogAnswer, CatalogCommand, CatalogOp, CatalogReply, RECORD_BYTES_MAX, RejectionReason,
    ResourceKey,
};
use raft::command::items::{ItemsAnswer, ItemsCommand, ItemsOp, ItemsReply};
use raft::group::COMMAND_BYTES_MAX;
use raft::planted::{PlantedBug, planted};
use raft::types::{GroupId, NodeId};

use super::ServiceRequest;
use super::admit::is_exempt_from_limits;
use crate::routing::catalog::{ParsedResource, Partition, ResourceView};
use crate::routing::router::{RouteError, RoutedCommand};

/// Operations with these prefixes delete a resource or revoke access. They must work when the
/// catalog is full, even if they add data to a record.
const REMOVALS: [&str; 8] = [
    "Delete",
    "Deregister",
    "Disable",
    "Remove",
    "Revoke",
    "ScheduleKeyDeletion",
    "Stop",
    "UpdateAccessKey",
];

impl ServiceRequest<'_> {
    /// Looks up a resource in the catalog. Returns `None` if it does not exist.
    pub async fn resource<R: ParsedResource>(
        &self,
        key: &ResourceKey,
    ) -> Result<Option<Arc<ResourceView<R>>>, ApiError> {
        let (catalog, timeout) = (&self.backend.catalog, self.backend.limits.timeout);
        let found = catalog.resource(key, timeout).await;
        found.map_err(|_| error::service_unavailable())
    }

    /// Waits until the local catalog has every change that was acknowledged before this call.
    pub async fn catch_up(&self) -> Result<(), ApiError> {
        let (catalog, timeout) = (&self.backend.catalog, self.backend.limits.timeout);
        let caught_up = catalog.catch_up(timeout).await;
        caught_up.map_err(|_| error::service_unavailable())
    }

    /// Executes a command on the catalog, which may reject it.
    pub async fn catalog_answer(&self, op: CatalogOp) -> Result<CatalogAnswer, ApiError> {
        self.catalog_answer_to(self.invocation.clone(), op).await
    }

    /// Like `catalog_answer`, but with the given idempotency key. A further command needs its own
    /// key, because the catalog remembers the answer for each key, even a rejection.
    pub fn catalog_answer_to(
        &self,
        invocation: Bytes,
        mut op: CatalogOp,
    ) -> BoxFuture<'_, Result<CatalogAnswer, ApiError>> {
        Box::pin(async move {
            op.set_quotas(|quota| self.backend.limits.quotas.limit(quota));
            let key = op.resource().cloned().unwrap_or_default();
            if let CatalogOp::CreateResource(create) = &op {
                // A resource with a global name, such as a bucket, has its region in an attribute.
                let of_bucket = create.complete.get("Region").filter(|_| key.region.is_empty());
                self.check_region(of_bucket.unwrap_or(&key.region))?;
            }
            let room = (!self.is_exempt_from_catalog_limit())
                .then(|| self.backend.router.accounts().catalog_room());
            let command = CatalogCommand { room, ..CatalogCommand::new(invocation, op) };
            let command = RoutedCommand {
                group: GroupId::CATALOG,
                replicas: Arc::from([] as [NodeId; 0]),
                bytes: command.encode_to_vec().into(),
                receive: None,
            };
            let reply = self.backend.router.command(command).await;
            let reply = reply.map_err(|error| self.route_error(&error))?;
            let answer = reply.into_message().and_then(|reply: CatalogReply| reply.answer);
            let answer = answer.ok_or_else(|| unexpected_reply(&"a reply without an answer"))?;
            self.reject_over_limit(&key, answer)
        })
    }

    /// Executes a command on a partition. Returns `None` if its resource was deleted meanwhile.
    /// `wait` is for commands that may wait for an event. The time spent waiting is added to
    /// `waited`.
    pub async fn partition_reply<R: Message + Default + 'static>(
        &self,
        partition: &Partition,
        bytes: Bytes,
        wait: Option<Duration>,
        waited: &mut Duration,
    ) -> Result<Option<R>, ApiError> {
        let command = RoutedCommand {
            group: partition.group,
            replicas: partition.replicas.clone(),
            bytes,
            receive: wait,
        };
        let reply = match self.backend.router.command_waiting(command, waited).await {
            Ok(reply) => reply,
            Err(RouteError::NoSuchGroup(_)) => return self.deleted(partition).await,
            // A group that was deleted meanwhile has no leader.
            Err(RouteError::Unavailable(group)) if self.is_gone(group).await => {
                return self.deleted(partition).await;
            }
            Err(error) => return Err(self.route_error(&error)),
        };
        let reply = reply.into_message();
        let reply = reply.ok_or_else(|| unexpected_reply(&"a reply of another kind"))?;
        Ok(Some(reply))
    }

    /// Executes a command on a partition that holds items. Returns `None` if the
    /// resource was deleted meanwhile.
    pub async fn items_answer(
        &self,
        partition: &Partition,
        op: ItemsOp,
    ) -> Result<Option<ItemsAnswer>, ApiError> {
        let command = ItemsCommand::encoded(op);
        let waited = &mut Duration::default();
        let reply = self.partition_reply(partition, command, None, waited);
        let Some(reply): Option<ItemsReply> = reply.await? else {
            return Ok(None);
        };
        match reply.answer {
            Some(answer) => Ok(Some(answer)),
            None => Err(unexpected_reply(&"a reply without an answer")),
        }
    }

    /// A number that is stable across retries of the call and evenly distributed over all calls.
    #[inline]
    pub fn number(&self) -> u64 {
        u64::from(crc32c::crc32c(&self.invocation))
    }

    /// Whether the client may have made the same call before.
    pub fn may_be_retry(&self) -> bool {
        let is_first = self.call.invocation.is_none() || self.call.attempt == Some(1);
        !is_first && !planted(PlantedBug::GrowthUnnoticed)
    }

    /// Returns `None` for a partition whose group is gone. A node that was paused or cut off may
    /// have used a stale view, while the caller means a new resource of the same name. That caller
    /// gets an error that SDKs retry, and by then this node has caught up.
    async fn deleted<R>(&self, partition: &Partition) -> Result<Option<R>, ApiError> {
        self.catch_up().await?;
        if partition.owner.is_replaced(&self.backend.catalog) {
            Err(error::service_unavailable())
        } else {
            Ok(None)
        }
    }

    async fn is_gone(&self, group: GroupId) -> bool {
        let catalog = &self.backend.catalog;
        catalog.catch_up(Duration::from_secs(1)).await.is_ok()
            && catalog.read(|c| c.group(group).is_none())
    }

    /// Turns a rejection for a record size or a quota into the service's error, and passes other
    /// answers through. Every catalog command of a handler passes here, so handlers need no such
    /// code.
    fn reject_over_limit(
        &self,
        key: &ResourceKey,
        answer: CatalogAnswer,
    ) -> Result<CatalogAnswer, ApiError> {
        let CatalogAnswer::Rejected(rejection) = &answer else {
            return Ok(answer);
        };
        if rejection.reason() == RejectionReason::RecordTooLarge {
            let what = "attributes and tags of the resource";
            return Err(self.call.framing.too_large(what, RECORD_BYTES_MAX));
        }
        let full =
            |message: String| Err(ApiError::new(self.call.framing.throttled().spec(), message));
        match rejection.reason() {
            RejectionReason::AccountFull => {
                return full(format!(
                    "Account {} has reached its limit of catalog-bytes. Delete resources, or ask \
                     the operator to raise it.",
                    rejection.subject
                ));
            }
            RejectionReason::CatalogFull => {
                return full(
                    "The cluster has no memory for further resources. Delete resources or \
                     messages, or give the nodes more memory."
                        .to_owned(),
                );
            }
            _ => {}
        }
        match rejection.exceeded {
            Some(exceeded) => Err(self.target_service.over_quota(key, exceeded)),
            None => Ok(answer),
        }
    }

    /// Whether the call must work even if the catalog is full.
    fn is_exempt_from_catalog_limit(&self) -> bool {
        REMOVALS.iter().any(|verb| self.call.operation.0.name.starts_with(verb))
            || is_exempt_from_limits(self.target_service, &self.requester)
    }

    /// Rejects a new resource in a region that the operator has not listed. Existing ones stay
    /// usable, so that they can be emptied and deleted.
    fn check_region(&self, region: &str) -> Result<(), ApiError> {
        let regions = &self.backend.access.regions;
        if region.is_empty() || regions.is_empty() || regions.iter().any(|it| it == region) {
            return Ok(());
        }
        let message = format!("Region {region} does not exist. Use {}.", regions.join(" or "));
        Err(ApiError::new(self.call.framing.service.invalid, message))
    }

    fn route_error(&self, error: &RouteError) -> ApiError {
        match error {
            RouteError::Busy(_) => self.call.framing.throttled(),
            RouteError::Unavailable(_) | RouteError::NoSuchGroup(_) => error::service_unavailable(),
            RouteError::Quarantined(_) => error::quarantined(),
            RouteError::Bucket(_) => error::tier_unavailable(),
            RouteError::Damaged(_) => error::data_damaged(),
            RouteError::TooLarge(_) => self.call.framing.too_large("request", COMMAND_BYTES_MAX),
        }
    }
}

/// Logs a reply of the wrong kind, and returns an internal failure for the client.
pub fn unexpected_reply(answer: &dyn Debug) -> ApiError {
    tracing::error!(?answer, "unexpected reply to a command");
    error::internal_failure()
}
