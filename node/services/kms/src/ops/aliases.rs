//! Aliases: names for keys of the same account and region.

use std::collections::BTreeMap;

use api_kms::*;
use api_wire::error::{ApiError, internal_failure};
use node_core::service::client::unexpected_reply;
use node_core::service::create::create_once_free;
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, CreateResource, RejectionReason, ResourceRecord, ResourceType,
    SetAttributes,
};
use raft::types::Millis;

use super::{Context, Page, Result, changeable, current, date, key_error, key_ref};
use crate::key::{self, attributes};
use crate::store::{MANAGED_ALIASES, TARGET};

/// AWS's limit for each key. Concurrent calls can exceed it, but not the account's quota.
const KEY_ALIASES_MAX: usize = 50;

pub(super) async fn create_alias(
    context: &Context<'_>,
    input: CreateAliasInput,
) -> Result<EmptyOutput> {
    let id = target(context, &input.alias_name, &input.target_key_id).await?;
    let place = context.own_key(ResourceType::KeyAlias, &input.alias_name);
    let message = format!("An alias with the name {} already exists", key::arn(&place));
    let create = CreateResource {
        key: Some(place),
        // Every existing alias differs from this, even one for the same key.
        given: attributes([(TARGET, "")]),
        complete: attributes([(TARGET, &id)]),
        ..CreateResource::default()
    };
    let exists = || ApiError::new(&specs::ALREADY_EXISTS, message.clone());
    create_once_free(context, context.invocation.clone(), create, exists, internal_failure).await?;
    Ok(EmptyOutput {})
}

pub(super) async fn update_alias(
    context: &Context<'_>,
    input: UpdateAliasInput,
) -> Result<EmptyOutput> {
    let id = target(context, &input.alias_name, &input.target_key_id).await?;
    // The alias of a key that was just deleted is about to be removed.
    let old = context.service.store.find(key_ref(context, &input.alias_name)?);
    old.map_err(|_| errors::not_found("Alias", &input.alias_name))?;
    let set = SetAttributes {
        key: Some(context.own_key(ResourceType::KeyAlias, &input.alias_name)),
        changes: attributes([(TARGET, &id)]),
        version: 0,
    };
    execute(context, CatalogOp::SetAttributes(set)).await
}

pub(super) async fn delete_alias(
    context: &Context<'_>,
    input: DeleteAliasInput,
) -> Result<EmptyOutput> {
    checks::alias_name(&input.alias_name)?;
    context.catch_up().await?;
    let place = context.own_key(ResourceType::KeyAlias, &input.alias_name);
    execute(context, CatalogOp::DeleteResource(place)).await
}

pub(super) async fn list_aliases(
    context: &Context<'_>,
    input: ListAliasesInput,
) -> Result<ListAliasesOutput> {
    let page = Page::of(context, input.marker, input.limit)?;
    let wanted = match &input.key_id {
        Some(id) => Some(current(context, own_key(context, id)?).await?.location.name.clone()),
        None => context.catch_up().await.map(|()| None)?,
    };
    let entry = |name: &str, id: Option<&String>, record: Option<&ResourceRecord>| {
        let entry = || AliasListEntry {
            alias_name: Some(name.to_owned()),
            alias_arn: Some(key::arn(&context.own_key(ResourceType::KeyAlias, name))),
            target_key_id: id.cloned(),
            creation_date: record.and_then(|record| date(Millis(record.created_ms))),
            last_updated_date: record.and_then(|record| date(Millis(record.modified_ms))),
        };
        (wanted.is_none() || wanted.as_ref() == id).then(|| (name.to_owned(), entry()))
    };
    let first = context.own_key(ResourceType::KeyAlias, "");
    let mut entries: BTreeMap<_, _> = context.backend.catalog.read(|c| {
        let stored = c.resources(&first, Some(&page.after)).filter_map(|alias| {
            entry(&alias.key.as_ref()?.name, alias.attributes.get(TARGET), Some(alias))
        });
        stored.take(page.size + 1).collect()
    });
    // As on AWS, these are listed without a key until their first use.
    for alias in MANAGED_ALIASES {
        let key = context.service.store.find(key_ref(context, alias)?).ok();
        let (id, record) = key.as_ref().map(|key| (&key.location.name, &key.record)).unzip();
        entries.extend(entry(alias, id, record));
    }
    let (aliases, next_marker) = page.take(entries);
    Ok(ListAliasesOutput {
        aliases: Some(aliases),
        truncated: Some(next_marker.is_some()),
        next_marker,
    })
}

/// Executes a command on an alias.
async fn execute(context: &Context<'_>, op: CatalogOp) -> Result<EmptyOutput> {
    let CatalogAnswer::Rejected(rejection) = context.catalog_answer(op).await? else {
        return Ok(EmptyOutput {});
    };
    Err(match rejection.reason() {
        RejectionReason::NoSuchResource => errors::not_found("Alias", &rejection.subject),
        _ => unexpected_reply(&rejection),
    })
}

/// The id of the key, if it can get this alias.
async fn target(context: &Context<'_>, alias: &str, id: &str) -> Result<String> {
    checks::alias_name(alias)?;
    let key = changeable(context, own_key(context, id)?).await?;
    key.check_not_pending().map_err(key_error)?;
    let others = context.service.store.aliases(&key).into_iter().filter(|other| other != alias);
    if others.count() >= KEY_ALIASES_MAX {
        return Err(errors::limit_exceeded(format!(
            "The key has reached its limit of {KEY_ALIASES_MAX} aliases."
        )));
    }
    Ok(key.location.name.clone())
}

fn own_key<'a>(context: &Context<'_>, id: &'a str) -> Result<&'a str> {
    if key_ref(context, id)?.account == context.call.caller.account.as_str() {
        Ok(id)
    } else {
        Err(errors::invalid("An alias and its key must be in the same account."))
    }
}
