//! Commits a change that frees the ARN of a user or a role: a deletion or a renaming.
//!
//! A later entity with that ARN must not inherit what resource, key and trust policies grant. So
//! they first get the unique id in place of the ARN. The id means the same principal, so a call
//! that fails halfway has changed nobody's access.

use std::borrow::Cow;

use api_iam::documents::PrincipalBinding;
use api_wire::arn::Arn;
use api_wire::error;
use futures::{StreamExt, TryStreamExt, stream};
use node_core::service::ServiceRequest;
use node_identity::change::{IdentityChange, IdentityEdit, commit, plan};
use node_identity::directory::catch_up;
use node_identity::entity::{IamEntity, POLICY};
use raft::command::catalog::{CatalogOp, ResourceKey, ResourceRecord, SetAttributes, SetStream};

use crate::Result;

/// The records to search in one read of the catalog.
const PAGE_RECORDS: usize = 256;
/// The most records that are rewritten at a time.
const REWRITES_MAX: usize = 16;

/// Like [`commit`]. If the edit deletes a record, it must report the entity that loses its ARN.
pub(crate) async fn retire(
    request: &ServiceRequest<'_>,
    edit: IdentityEdit<'_>,
) -> Result<IamEntity<'static>> {
    catch_up(request).await?;
    let planned = plan(request, edit);
    // After an earlier attempt, the plan fails or finds a new entity with the same name.
    if let Some(record) = request.earlier_update() {
        return Ok(IamEntity(Cow::Owned(record)));
    }
    let planned = planned?;
    let record = planned.result.filter(|_| !planned.deletes.is_empty());
    let bound = IamEntity(Cow::Owned(record.unwrap_or_default()));
    if let Some(arn) = Arn::parse(bound.arn()) {
        let (name, id) = (bound.name(), bound.id());
        bind_all(request, PrincipalBinding { arn, name, id }).await?;
    }
    let checked = |change: &IdentityChange<'_>| {
        edit(change)?;
        let record = change.transaction.borrow().result.clone();
        let retired = IamEntity(Cow::Owned(record.unwrap_or_default()));
        // Another entity may have taken the name meanwhile. SDKs retry after this error.
        let is_same = (retired.id(), retired.arn()) == (bound.id(), bound.arn());
        is_same.then_some(()).ok_or_else(error::throttling)
    };
    commit(request, &checked).await
}

async fn bind_all(request: &ServiceRequest<'_>, binding: PrincipalBinding<'_>) -> Result {
    let mut next = Some(ResourceKey::default());
    while let Some(first) = next.take() {
        let keys: Vec<ResourceKey> = request.backend.catalog.read(|catalog| {
            let mut records = catalog.resources_from(&first);
            let page = records.by_ref().take(PAGE_RECORDS);
            let found = page.filter(|record| policies(record).any(|json| binding.may_apply(json)));
            let keys = found.filter_map(|record| record.key.clone()).collect();
            next = records.next().and_then(|record| record.key.clone());
            keys
        });
        let keys = stream::iter(keys).map(Ok);
        keys.try_for_each_concurrent(REWRITES_MAX, |key| bind(request, binding, key)).await?;
        tokio::task::yield_now().await;
    }
    Ok(())
}

/// A resource's policy, and those of a stream's consumers.
fn policies(record: &ResourceRecord) -> impl Iterator<Item = &String> {
    let consumers = record.stream.iter().flat_map(|stream| &stream.consumers);
    consumers.map(|consumer| &consumer.policy).chain(record.attributes.get(POLICY.0))
}

async fn bind(
    request: &ServiceRequest<'_>,
    binding: PrincipalBinding<'_>,
    key: ResourceKey,
) -> Result {
    let plan = || {
        let record = request.backend.catalog.read(|catalog| catalog.resource(&key).cloned());
        Ok(record.and_then(|record| rewrite(record, binding)))
    };
    request.update_catalog_idempotently(&plan).await.map(drop)
}

/// The command that rewrites a record's policies, if any of them names the principal.
fn rewrite(mut record: ResourceRecord, binding: PrincipalBinding<'_>) -> Option<CatalogOp> {
    let own = record.attributes.get(POLICY.0).and_then(|json| binding.apply(json));
    let mut is_changed = own.is_some();
    for consumer in record.stream.iter_mut().flat_map(|stream| &mut stream.consumers) {
        if let Some(policy) = binding.apply(&consumer.policy) {
            (consumer.policy, is_changed) = (policy, true);
        }
    }
    let changes = own.map(|json| (POLICY.0.to_owned(), json)).into_iter().collect();
    let (key, version) = (record.key, record.version);
    is_changed.then(|| match record.stream {
        None => CatalogOp::SetAttributes(SetAttributes { key, changes, version }),
        stream => CatalogOp::SetStream(SetStream {
            key,
            version,
            stream,
            changes,
            ..SetStream::default()
        }),
    })
}
