//! Reads applications from the catalog, and changes them by compare-and-set.

use std::sync::Arc;

use api_analytics::errors::{invalid, not_found};
use api_wire::error::{ApiError, service_unavailable};
use api_wire::page::{self, ListIdentity};
use api_wire::sigv4::Caller;
use node_core::routing::catalog::ResourceView;
use node_core::service::Backend;
use node_core::service::update::{difference, set_attributes};
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, CatalogTransaction, RecordRead, ResourceKey, ResourceType,
};

use crate::record::ApplicationRecord;
use crate::{Context, Result};

pub(crate) const PAGE_MAX: u32 = 50;

pub(crate) fn key(caller: &Caller, name: &str) -> ResourceKey {
    ResourceKey::new(
        ResourceType::Application,
        caller.account.as_str(),
        caller.region.as_str(),
        name,
    )
}

/// An application with all changes that were acknowledged before the call.
pub(crate) async fn current(
    context: &Context<'_>,
    name: &str,
) -> Result<Arc<ResourceView<ApplicationRecord>>> {
    context.catch_up().await?;
    let found = context.backend.catalog.local_resource(&key(&context.call.caller, name));
    found.ok_or_else(|| missing(name))
}

/// The applications in the local catalog from the key `first` on, while their keys are wanted.
pub(crate) fn scan(
    backend: &Backend,
    first: &ResourceKey,
    is_wanted: &dyn Fn(&ResourceKey) -> bool,
) -> Vec<Arc<ResourceView<ApplicationRecord>>> {
    let keys = backend.catalog.read(|catalog| {
        let keys = catalog.all_from(first.clone()).filter_map(|record| record.key.clone());
        Vec::from_iter(keys.take_while(is_wanted))
    });
    keys.iter().filter_map(|key| backend.catalog.local_resource(key)).collect()
}

/// Edits an application. An SDK's retry gets the record that its first attempt wrote.
pub(crate) async fn change(
    context: &Context<'_>,
    name: &str,
    edit: impl Fn(&mut ApplicationRecord) -> Result<()> + Sync,
) -> Result<ApplicationRecord> {
    let key = key(&context.call.caller, name);
    let edit =
        |application: &mut ApplicationRecord| edit(application).map(|()| application.prune());
    context.edit(&key, &|| missing(name), &edit, ApplicationRecord::attributes).await
}

/// Stores `after` unless the record has changed. Returns whether it is known to be stored.
pub(crate) async fn replace(
    backend: &Backend,
    before: &ResourceView<ApplicationRecord>,
    mut after: ApplicationRecord,
) -> bool {
    after.prune();
    let changes = difference(before.attributes(), after.attributes());
    is_applied(backend, set_attributes(&before.record, changes)).await
}

/// Deletes a record unless it has changed. Its code is left to the sweeper.
pub(crate) async fn remove(
    backend: &Backend,
    application: &ResourceView<ApplicationRecord>,
) -> bool {
    let (key, version) = (application.record.key.clone(), application.record.version);
    let command = CatalogTransaction {
        deletes: Vec::from_iter(key.clone()),
        reads: vec![RecordRead { key, version }],
        ..CatalogTransaction::default()
    };
    is_applied(backend, CatalogOp::Transaction(Box::new(command))).await
}

async fn is_applied(backend: &Backend, op: CatalogOp) -> bool {
    matches!(backend.internal().catalog(op).await, Ok(CatalogAnswer::Resource(_)))
}

pub(crate) fn now_ms(backend: &Backend) -> Result<u64> {
    Ok(backend.env.clock.stamp().ok_or_else(service_unavailable)?.0)
}

/// Takes an application's items with falling keys. Returns those of the page, and the next token.
pub(crate) fn page<T>(
    context: &Context<'_>,
    name: &str,
    token: Option<String>,
    limit: Option<u32>,
    all: impl Iterator<Item = (u64, T)>,
) -> Result<(Vec<T>, Option<String>)> {
    let list = ListIdentity::of(&[&context.action(), name]);
    let below = token.map_or(Some(u64::MAX), |token| list.open(&token).ok()?.parse().ok());
    let below = below.ok_or_else(|| invalid("The NextToken is invalid."))?;
    let rest = all.filter(|(key, _)| *key < below);
    let (items, has_more) = page::take(rest, limit.unwrap_or(PAGE_MAX) as usize);
    let last = items.last().filter(|_| has_more);
    let token = last.map(|(key, _)| list.token(&key.to_string()));
    Ok((items.into_iter().map(|(_, item)| item).collect(), token))
}

pub(crate) fn missing(name: &str) -> ApiError {
    not_found(format!("Application {name} is not found."))
}
