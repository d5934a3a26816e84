//! Creates, lists and ends grants. `permission.rs` gives them their effect.

use api_kms::*;
use api_wire::error::ApiError;
use api_wire::page::ListIdentity;
use api_wire::validation::Enumeration;
use node_core::service::update::AttributeStrings;
use raft::machine::catalog::Catalog;
use raft::types::Millis;
use ring::digest::{SHA256, digest};

use super::permissions::authorize_again;
use super::{Context, Page, Result, changeable, current, date, key_error, now, update};
use crate::grant::{BoundPrincipal, ContextConstraint, KeyGrant};
use crate::key::{self, GRANT, KmsKey};
use crate::permission::{GrantContext, KeyPermission};

/// The bound on a key's grants together. The rest of its record is for the policy and rotations.
const GRANTS_BYTES_MAX: usize = 512 << 10;

pub(super) async fn create_grant(
    context: &Context<'_>,
    input: CreateGrantInput,
) -> Result<CreateGrantOutput> {
    checks::grant(&input)?;
    check_tokens(&input.grant_tokens)?;
    let arn = changeable(context, &input.key_id).await?.arn();
    let mut grant = KeyGrant {
        name: input.name,
        grantee: bind(context, &input.grantee_principal)?,
        retiring: input.retiring_principal.map(|arn| bind(context, &arn)).transpose()?,
        issuing_account: context.call.caller.account.to_string(),
        operations: input.operations.iter().map(ToString::to_string).collect(),
        constraint: ContextConstraint::of(input.constraints.as_ref()),
        created_ms: 0,
    };
    // Equal grants with a name are one grant. Without a name, only the attempts of one call are.
    let call: &[u8] = if grant.name.is_some() { &[] } else { &context.invocation };
    let id =
        hex::encode(digest(&SHA256, &[arn.as_bytes(), json(&grant).as_bytes(), call].concat()));
    grant.created_ms = now(context)?.0;
    let add = |key: &KmsKey| {
        key.check_enabled().map_err(key_error)?;
        let new = (!key.grants.contains_key(&id)).then_some(&grant);
        let bytes = key.grants.values().chain(new).map(|grant| id.len() + json(grant).len());
        if bytes.sum::<usize>() > GRANTS_BYTES_MAX {
            return Err(errors::limit_exceeded(format!(
                "The key's grants exceed {GRANTS_BYTES_MAX} bytes."
            )));
        }
        checks::dry_run(input.dry_run)?;
        Ok(new.map(|grant| (format!("{GRANT}{id}"), json(grant))).into_iter().collect())
    };
    update(context, &arn, &add).await?;
    Ok(CreateGrantOutput {
        grant_token: Some(tokens().token(&format!("{arn} {id}"))),
        grant_id: Some(id),
    })
}

pub(super) async fn revoke_grant(
    context: &Context<'_>,
    input: RevokeGrantInput,
) -> Result<EmptyOutput> {
    let revoke = |key: &KmsKey| removal(key, &input.grant_id, input.dry_run);
    update(context, &input.key_id, &revoke).await.map(|_| EmptyOutput {})
}

pub(super) async fn retire_grant(
    context: &Context<'_>,
    input: RetireGrantInput,
) -> Result<EmptyOutput> {
    let (id, grant) = to_retire(&input)?;
    let retire = |key: &KmsKey| {
        if key.grants.contains_key(&grant) {
            authorize_again(
                context,
                key,
                &KeyPermission::new("RetireGrant", GrantContext::Retirement(&grant)),
            )?;
        }
        removal(key, &grant, input.dry_run)
    };
    update(context, &id, &retire).await.map(|_| EmptyOutput {})
}

pub(super) async fn list_grants(
    context: &Context<'_>,
    input: ListGrantsInput,
) -> Result<ListGrantsOutput> {
    let page = Page::of(context, input.marker, input.limit)?;
    let key = current(context, &input.key_id).await?;
    let matches = |wanted: &Option<String>, own: &Option<String>| wanted.is_none() || wanted == own;
    Ok(context.backend.catalog.read(|c| {
        let all = key.grants.iter().map(|(id, grant)| (id, entry(c, &key.target.arn, id, grant)));
        listed(page.take(all.filter(|(_, entry)| {
            matches(&input.grant_id, &entry.grant_id)
                && matches(&input.grantee_principal, &entry.grantee_principal)
                && matches(&input.grantee_service_principal, &entry.grantee_service_principal)
        })))
    }))
}

pub(super) async fn list_retirable_grants(
    context: &Context<'_>,
    input: ListRetirableGrantsInput,
) -> Result<ListRetirableGrantsOutput> {
    checks::not_given(&[("RetiringServicePrincipal", input.retiring_service_principal.is_some())])?;
    let page = Page::of(context, input.marker, input.limit)?;
    context.catch_up().await?;
    let (wanted, mut found) = (bind(context, &input.retiring_principal)?.id, Vec::new());
    let scan = context.service.store.each_key(|place, record| {
        if place.region != context.call.caller.region.as_str() || found.len() > page.size {
            return;
        }
        for (id, grant) in key::grants(record) {
            let name = format!("{place} {id}");
            if name > page.after && grant.retiring.as_ref().is_some_and(|own| own.id == wanted) {
                found.push((name, key::arn(place), id, grant));
            }
        }
    });
    scan.await;
    Ok(context.backend.catalog.read(|c| {
        listed(
            page.take(found.iter().map(|(name, arn, id, grant)| (name, entry(c, arn, id, grant)))),
        )
    }))
}

/// The key and the id of the grant that a request names.
pub(super) fn to_retire(input: &RetireGrantInput) -> Result<(String, String)> {
    match (&input.grant_token, &input.key_id, &input.grant_id) {
        (Some(token), _, None) => open_token(token),
        (None, Some(key), Some(grant)) => Ok((key.clone(), grant.clone())),
        _ => Err(errors::invalid("Specify either GrantToken, or KeyId and GrantId.")),
    }
}

/// On AWS, a token makes a new grant usable at once. Here all grants are, so only its form matters.
pub(super) fn check_tokens(given: &Option<Vec<String>>) -> Result<()> {
    given.iter().flatten().try_for_each(|token| open_token(token).map(drop))
}

/// A grant token only names its grant, and gives no rights. It has the encoding of page markers.
fn tokens() -> ListIdentity {
    ListIdentity::of(&["grant tokens"])
}

fn open_token(token: &str) -> Result<(String, String)> {
    let names = tokens().open(token).unwrap_or_default();
    let names = names.split_once(' ').map(|(key, grant)| (key.to_owned(), grant.to_owned()));
    names.ok_or_else(|| ApiError::new(&specs::INVALID_GRANT_TOKEN, "Invalid grant token"))
}

fn bind(context: &Context<'_>, arn: &str) -> Result<BoundPrincipal> {
    context.backend.catalog.read(|c| BoundPrincipal::find(c, arn)).ok_or_else(|| {
        ApiError::new(
            &specs::INVALID_ARN,
            format!("ARN does not refer to a valid principal: {arn}"),
        )
    })
}

fn removal(key: &KmsKey, id: &str, dry_run: Option<bool>) -> Result<AttributeStrings> {
    key.grants.get(id).ok_or_else(|| errors::not_found("Grant", id))?;
    checks::dry_run(dry_run)?;
    Ok(key::attributes([(&format!("{GRANT}{id}"), "")]))
}

fn json(grant: &KeyGrant) -> String {
    serde_json::to_string(grant).expect("all maps of a grant have strings as keys")
}

fn entry(catalog: &Catalog, key_arn: &str, id: &str, grant: &KeyGrant) -> GrantListEntry {
    GrantListEntry {
        key_id: Some(key_arn.to_owned()),
        grant_id: Some(id.to_owned()),
        name: grant.name.clone(),
        creation_date: date(Millis(grant.created_ms)),
        grantee_principal: Some(grant.grantee.shown(catalog)),
        retiring_principal: grant.retiring.as_ref().map(|bound| bound.shown(catalog)),
        issuing_account: Some(policy::root(&grant.issuing_account)),
        operations: grant.operations.iter().map(|name| GrantOperation::parse(name)).collect(),
        constraints: grant.constraint.shown(),
        ..GrantListEntry::default()
    }
}

fn listed((grants, next_marker): (Vec<GrantListEntry>, Option<String>)) -> ListGrantsOutput {
    ListGrantsOutput { grants: Some(grants), truncated: Some(next_marker.is_some()), next_marker }
}
