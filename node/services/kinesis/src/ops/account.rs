//! An account's limits and its settings for all streams in a region.

use api_kinesis::{
    Commitment, CommitmentStatus, DescribeAccountSettingsInput, DescribeAccountSettingsOutput,
    DescribeLimitsInput, DescribeLimitsOutput, UpdateAccountSettingsInput,
    UpdateAccountSettingsOutput,
};
use api_wire::timestamp::Timestamp;
use node_core::service::client::unexpected_reply;
use node_core::service::fresh_invocation;
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, CreateResource, QuotaKind, ResourceType, SetAttributes,
};

use super::Result;
use crate::ops::Context;

/// The attributes that store the start and end times of an account's commitment.
const STARTED: &str = "CommitmentStartedMs";
const ENDED: &str = "CommitmentEndedMs";

pub(super) async fn describe_limits(
    context: &Context<'_>,
    _: DescribeLimitsInput,
) -> Result<DescribeLimitsOutput> {
    context.catch_up().await?;
    let first = context.own_key(ResourceType::Stream, "");
    let count = |count: u64| u32::try_from(count).unwrap_or(u32::MAX);
    let used = |quota| count(context.backend.catalog.read(|c| c.used(&first, quota)));
    let limit = |quota| count(context.backend.limits.quotas.limit(quota));
    Ok(DescribeLimitsOutput {
        shard_limit: limit(QuotaKind::Shards),
        open_shard_count: used(QuotaKind::Shards),
        on_demand_stream_count: used(QuotaKind::OnDemandStreams),
        on_demand_stream_count_limit: limit(QuotaKind::OnDemandStreams),
    })
}

pub(super) async fn describe_account_settings(
    context: &Context<'_>,
    _: DescribeAccountSettingsInput,
) -> Result<DescribeAccountSettingsOutput> {
    Ok(DescribeAccountSettingsOutput {
        minimum_throughput_billing_commitment: Some(commitment(context).await?),
    })
}

/// The current commitment of the caller's account.
pub(super) async fn commitment(context: &Context<'_>) -> Result<Commitment> {
    context.catch_up().await?;
    let key = context.own_key(ResourceType::StreamAccount, "");
    let time = |name: &str| {
        context.backend.catalog.read(|catalog| {
            let value = catalog.resource(&key)?.attributes.get(name)?;
            value.parse().ok().and_then(Timestamp::from_millis)
        })
    };
    let (started_at, ended_at) = (time(STARTED), time(ENDED));
    let status = if started_at.is_some() && ended_at.is_none() {
        CommitmentStatus::Enabled
    } else {
        CommitmentStatus::Disabled
    };
    Ok(Commitment { status, started_at, ended_at })
}

pub(super) async fn update_account_settings(
    context: &Context<'_>,
    input: UpdateAccountSettingsInput,
) -> Result<UpdateAccountSettingsOutput> {
    let key = context.own_key(ResourceType::StreamAccount, "");
    let create = CatalogOp::CreateResource(CreateResource {
        key: Some(key.clone()),
        ..CreateResource::default()
    });
    let first = fresh_invocation(&context.backend.env);
    context.catalog_answer_to(first, create).await?;
    let now = context.backend.catalog.time().0.to_string();
    let changes = match input.minimum_throughput_billing_commitment.status {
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
        CatalogAnswer::Resource(_) => Ok(UpdateAccountSettingsOutput {
            minimum_throughput_billing_commitment: Some(commitment(context).await?),
        }),
        other => Err(unexpected_reply(&other)),
    }
}
