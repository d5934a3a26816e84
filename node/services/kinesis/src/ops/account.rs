//! What an account may have, and what it has set for all its streams of a region.

use api_kinesis::{
    Commitment, CommitmentStatus, describe_account_settings, describe_limits,
    update_account_settings,
};
use api_wire::timestamp::Timestamp;
use node_core::service::client::unexpected_reply;
use node_core::service::fresh_invocation;
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, CreateResource, Quota, ResourceKey, ResourceType, SetAttributes,
};

use super::Result;
use crate::ops::Context;

/// The attributes that say since when an account has a commitment, and until when it had one.
const STARTED: &str = "CommitmentStartedMs";
const ENDED: &str = "CommitmentEndedMs";

pub(super) async fn limits(
    context: &Context<'_>,
    _: describe_limits::Input,
) -> Result<describe_limits::Output> {
    context.catch_up().await?;
    let first = own_key(context, ResourceType::Stream);
    let used = |quota| context.backend.catalog.read(|c| c.used(&first, quota)) as usize;
    let limit = |quota| context.backend.limits.quotas.limit(quota) as usize;
    Ok(describe_limits::Output {
        shard_limit: limit(Quota::Shards),
        open_shard_count: used(Quota::Shards),
        on_demand_stream_count: used(Quota::OnDemandStreams),
        on_demand_stream_count_limit: limit(Quota::OnDemandStreams),
    })
}

pub(super) async fn settings(
    context: &Context<'_>,
    _: describe_account_settings::Input,
) -> Result<describe_account_settings::Output> {
    context.catch_up().await?;
    let key = own_key(context, ResourceType::StreamAccount);
    let time = |name: &str| {
        context.backend.catalog.read(|catalog| {
            let value = catalog.resource(&key)?.attributes.get(name)?;
            value.parse().ok().and_then(Timestamp::from_millis)
        })
    };
    let (started_at, ended_at) = (time(STARTED), time(ENDED));
    let status = match started_at.is_some() && ended_at.is_none() {
        true => CommitmentStatus::Enabled,
        false => CommitmentStatus::Disabled,
    };
    let commitment = Commitment {
        status,
        started_at,
        ended_at,
    };
    Ok(describe_account_settings::Output {
        minimum_throughput_billing_commitment: commitment,
    })
}

pub(super) async fn set(
    context: &Context<'_>,
    input: update_account_settings::Input,
) -> Result<update_account_settings::Output> {
    let key = own_key(context, ResourceType::StreamAccount);
    let create = CatalogOp::CreateResource(CreateResource {
        key: Some(key.clone()),
        ..CreateResource::default()
    });
    let first = fresh_invocation(&context.backend.env);
    context.catalog_answer_to(first, create).await?;
    let now = context.backend.catalog.time().0.to_string();
    let changes = match input.commitment {
        CommitmentStatus::Enabled => [(STARTED, now), (ENDED, String::new())],
        CommitmentStatus::Disabled => [(STARTED, String::new()), (ENDED, now)],
    };
    let changes = changes.map(|(name, value)| (name.to_owned(), value));
    let set = CatalogOp::SetAttributes(SetAttributes {
        key: Some(key),
        changes: changes.into(),
        version: 0,
    });
    match context.catalog_answer(set).await? {
        CatalogAnswer::Resource(_) => settings(context, describe_account_settings::Input {}).await,
        other => Err(unexpected_reply(&other)),
    }
}

/// What comes before all resources of a type that the caller has, and the name of the one of
/// which there is only one.
pub(super) fn own_key(context: &Context<'_>, resource_type: ResourceType) -> ResourceKey {
    let caller = &context.call.caller;
    ResourceKey {
        resource_type: resource_type.into(),
        account: caller.account.to_string(),
        region: caller.region.to_string(),
        name: String::new(),
    }
}
