//! The read-modify-write loop for catalog records, with optimistic concurrency control.
//!
//! A handler supplies a *plan*: a function that reads the local catalog and returns a command with
//! the versions that it read. The catalog rejects the command if one of them has changed. The plan
//! then runs again, until the request's timeout. All services share this loop, so they treat
//! conflicts and SDK retries alike.

use std::collections::BTreeMap;
use std::future::ready;
use std::time::Duration;

use api_wire::error::{self, ApiError};
use bytes::Bytes;
use futures::FutureExt;
use futures::future::BoxFuture;
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, CatalogRejection, RejectionReason, ResourceKey, ResourceRecord,
    SetAttributes,
};
use raft::env::Backoff;
use tokio::time::Instant;

use super::client::unexpected_reply;
use super::{Backend, ServiceRequest};
use crate::routing::catalog::{ParsedResource, ResourceView};

/// The upper bounds of the pauses after conflicts. Each pause is a random fraction of its bound.
const CONFLICT_PAUSE: Backoff = Backoff::new(Duration::from_millis(4), Duration::from_millis(200));

/// The attributes of a resource, by name.
pub type AttributeStrings = BTreeMap<String, String>;

type Result<T> = std::result::Result<T, ApiError>;
type Plan<'a> = Box<dyn Fn() -> BoxFuture<'a, Result<Option<CatalogOp>>> + Send + Sync + 'a>;
type Rejected<'a> = Box<dyn Fn(&CatalogRejection) -> ApiError + Send + Sync + 'a>;

impl ServiceRequest<'_> {
    /// Replaces a resource's attributes by those that `change` returns. `missing` is the error if
    /// the resource does not exist. See [`ServiceRequest::update_catalog`] for the guarantees.
    pub async fn update<R: ParsedResource>(
        &self,
        key: &ResourceKey,
        missing: impl Fn() -> ApiError + Sync,
        change: impl Fn(&ResourceView<R>) -> Result<AttributeStrings> + Sync,
    ) -> Result<()> {
        let plan = || -> Result<_> {
            let view = self.backend.catalog.local_resource::<R>(key).ok_or_else(&missing)?;
            let changes = difference(view.record.attributes.clone(), change(&view)?);
            Ok(Some(set_attributes(&view.record, changes)))
        };
        let updated = self.update_catalog(
            || ready(plan()),
            |rejection| match rejection.reason() {
                RejectionReason::NoSuchResource => missing(),
                _ => unexpected_reply(rejection),
            },
        );
        updated.await.map(drop)
    }

    /// Like [`ServiceRequest::update`], but edits the parsed resource, and returns it as the call
    /// left it.
    pub async fn edit<R: ParsedResource + Clone>(
        &self,
        key: &ResourceKey,
        missing: &(dyn Fn() -> ApiError + Sync),
        edit: &(dyn Fn(&mut R) -> Result<()> + Sync),
        attributes: fn(&R) -> AttributeStrings,
    ) -> Result<R> {
        let plan = || -> Result<_> {
            let before = self.backend.catalog.local_resource::<R>(key).ok_or_else(missing)?;
            let mut after = R::clone(&before);
            edit(&mut after)?;
            let changes = difference(attributes(&before), attributes(&after));
            Ok(Some(set_attributes(&before.record, changes)))
        };
        // A rejection means that the resource, or one that it refers to, was deleted meanwhile.
        let updated = self.update_catalog(|| ready(plan()), |_| error::service_unavailable());
        Ok(R::parse(&updated.await?))
    }

    /// Commits the command that `plan` returns, and returns the record in the catalog's answer. If
    /// the plan has no command, nothing changes and the record is empty. `rejected` converts all
    /// rejections but conflicts.
    ///
    /// - The plan sees all changes that were acknowledged before the call. It may run many times.
    /// - An SDK's retry gets the record of the attempt that was applied, whatever the plan says
    ///   then. So a call may use this only once.
    /// - The caller's next request on this node sees the change.
    ///
    /// # Errors
    /// Those of `plan` and `rejected`. The service's throttling error if conflicts last until the
    /// request's timeout.
    pub fn update_catalog<'a, F: Future<Output = Result<Option<CatalogOp>>> + Send + 'a>(
        &'a self,
        plan: impl Fn() -> F + Send + Sync + 'a,
        rejected: impl Fn(&CatalogRejection) -> ApiError + Send + Sync + 'a,
    ) -> BoxFuture<'a, Result<ResourceRecord>> {
        let invocation = self.invocation_for("update");
        self.commit(invocation, Box::new(move || plan().boxed()), Box::new(rejected))
    }

    /// The record that [`ServiceRequest::update_catalog`] returned to an earlier attempt of this
    /// call, as far as the local catalog knows. A handler that makes other writes before its update
    /// should check this first.
    pub fn earlier_update(&self) -> Option<ResourceRecord> {
        let invocation = self.invocation_for("update");
        self.backend.catalog.read(|c| c.cached_record(&invocation))
    }

    /// Like [`ServiceRequest::update_catalog`], but does not recognise retries, so a call may use
    /// it many times. The plan must return no command once its change is applied, or its resource
    /// is deleted.
    pub fn update_catalog_idempotently<'a>(
        &'a self,
        plan: &'a (dyn Fn() -> Result<Option<CatalogOp>> + Sync),
    ) -> BoxFuture<'a, Result<ResourceRecord>> {
        let plan = Box::new(move || ready(plan()).boxed());
        self.commit(Bytes::new(), plan, Box::new(|rejection| unexpected_reply(rejection)))
    }

    /// The retry loop behind all updates. It has no generics, so that it is compiled once.
    fn commit<'a>(
        &'a self,
        invocation: Bytes,
        plan: Plan<'a>,
        rejected: Rejected<'a>,
    ) -> BoxFuture<'a, Result<ResourceRecord>> {
        Box::pin(async move {
            let mut pauses = ConflictPauses::new(self.backend);
            loop {
                self.catch_up().await?;
                let planned = plan().await;
                // This check precedes the plan's error, which an earlier attempt's change may have
                // caused.
                let catalog = &self.backend.catalog;
                if let Some(first) = catalog.read(|c| c.cached_record(&invocation)) {
                    return Ok(first);
                }
                let Some(op) = planned? else {
                    return Ok(ResourceRecord::default());
                };
                match self.catalog_answer_to(invocation.clone(), op).await? {
                    CatalogAnswer::Resource(record) => {
                        return self.catch_up().await.map(|()| record);
                    }
                    CatalogAnswer::Rejected(rejection) if is_conflict(&rejection, &invocation) => {}
                    CatalogAnswer::Rejected(rejection) => return Err(rejected(&rejection)),
                    other => return Err(unexpected_reply(&other)),
                }
                if !pauses.wait().await {
                    return Err(self.call.framing.throttled());
                }
            }
        })
    }
}

/// Whether the plan should run again. After a deletion it runs again only without an idempotency
/// key, because the catalog would repeat that rejection for the same key.
fn is_conflict(rejection: &CatalogRejection, invocation: &[u8]) -> bool {
    rejection.reason() == RejectionReason::ResourceChanged
        || (rejection.reason() == RejectionReason::NoSuchResource && invocation.is_empty())
}

/// Paces the attempts at one change with growing random pauses, until the request's timeout.
pub struct ConflictPauses<'a> {
    backend: &'a Backend,
    until: Instant,
    longest: Duration,
}

impl<'a> ConflictPauses<'a> {
    /// Starts the timeout.
    pub fn new(backend: &'a Backend) -> Self {
        let until = Instant::now() + backend.limits.timeout;
        ConflictPauses { backend, until, longest: Duration::ZERO }
    }

    /// Pauses after a conflict. Returns false immediately if the timeout has passed.
    pub async fn wait(&mut self) -> bool {
        if Instant::now() >= self.until {
            return false;
        }
        self.longest = CONFLICT_PAUSE.next(self.longest);
        let percent = (self.backend.env.random.next_u64() % 100) as u32;
        tokio::time::sleep(self.longest * percent / 100).await;
        true
    }
}

/// The command that changes attributes, unless the record has changed since it was read.
pub fn set_attributes(record: &ResourceRecord, changes: AttributeStrings) -> CatalogOp {
    let (key, version) = (record.key.clone(), record.version);
    CatalogOp::SetAttributes(SetAttributes { key, changes, version })
}

/// The changes that turn `before` into `after`. An empty value removes an attribute.
pub fn difference(before: AttributeStrings, mut after: AttributeStrings) -> AttributeStrings {
    for (name, value) in before {
        if *after.entry(name.clone()).or_default() == value {
            after.remove(&name);
        }
    }
    after
}
