//! Checks of a stream's settings against its roles, its source, its table and the formats.
//!
//! Buckets and endpoints may be created after the stream. Only [`prefixes`] may need a bucket.

use std::collections::BTreeSet;

use api_firehose::errors::invalid;
use api_firehose::formats::ObjectEncoding;
use api_firehose::keys::FROM_QUERY;
use api_firehose::settings::{DeliverySettings, KinesisSource};
use api_wire::arn::Arn;
use api_wire::error::{FaultParty, service_unavailable};
use api_wire::tags::Tags;
use node_core::access::{ConditionKeys, PolicyTarget, Requester};
use raft::command::catalog::{ResourceKey, ResourceType, ShardPhase};

use super::Result;
use crate::{Context, PRINCIPAL};

/// Checks new settings. The local catalog must have caught up.
pub(super) fn settings(
    context: &Context<'_>,
    settings: &DeliverySettings,
    tags: &Tags,
) -> Result<()> {
    let roles = [
        Some(&settings.bucket.role_arn),
        settings.log.as_ref().map(|own| &own.role_arn),
        settings.backup.as_ref().map(|own| &own.role_arn),
        settings.source.as_ref().map(|own| &own.role_arn),
        settings.conversion.as_ref().map(|own| &own.role_arn),
        settings.processing.function.as_ref().map(|own| &own.role_arn),
    ];
    for role in BTreeSet::from_iter(roles.into_iter().flatten()) {
        node_identity::pass_role(context, role, PRINCIPAL)?;
        session(context, settings, role)?;
    }
    if let Some(function) = &settings.processing.function
        && context.backend.destinations.locate(&function.arn).is_none()
    {
        return Err(invalid(format!(
            "The function {} does not exist, and no --lambda-endpoint serves it.",
            function.arn
        )));
    }
    if let Some(query) = &settings.processing.query {
        let made = context.service.config.formats.query(query).map_err(invalid)?.names();
        let used = BTreeSet::from_iter(settings.bucket.key_names(FROM_QUERY));
        if used != made.iter().map(String::as_str).collect() {
            return Err(invalid(format!(
                "MetadataExtractionQuery makes the keys {made:?}, but Prefix uses {used:?}."
            )));
        }
    }
    format(context, settings.clone(), tags)
}

/// Checks that the store keeps the keys. It is asked only about `//` and a leading slash.
pub(super) async fn prefixes(context: &Context<'_>, settings: &DeliverySettings) -> Result<()> {
    for bucket in [Some(&settings.bucket), settings.backup.as_ref()].into_iter().flatten() {
        for prefix in bucket.sample_prefixes() {
            let reason = match context.service.objects.can_hold_below(&bucket.name, &prefix).await {
                Ok(true) => continue,
                Ok(false) => "The object store cannot keep such keys.".to_owned(),
                Err(error) if error.spec().fault == FaultParty::Receiver => {
                    return Err(service_unavailable());
                }
                Err(error) => error.message().to_owned(),
            };
            return Err(invalid(format!(
                "Prefix or ErrorOutputPrefix has // or a leading slash. {reason}"
            )));
        }
    }
    Ok(())
}

/// Checks that the table exists, and that the format which `tags` choose can hold its columns.
pub(super) fn format(
    context: &Context<'_>,
    mut settings: DeliverySettings,
    tags: &Tags,
) -> Result<()> {
    settings.apply_tags(tags)?;
    let Some(conversion) = settings.conversion.take() else {
        return Ok(());
    };
    let (backend, role) = (context.backend, session(context, &settings, &conversion.role_arn)?);
    let columns =
        node_glue::columns(&backend.access, &backend.catalog, &role, &conversion.table)
            .map_err(|error| invalid(format!("The schema cannot be read. {}", error.message())))?;
    let (reader, format) = (conversion.reader, conversion.format);
    let encoding = ObjectEncoding::Table { columns, reader, format };
    context.service.config.formats.encoder(&encoding).map(drop).map_err(invalid)
}

/// The number of open shards in a source that its role may describe.
pub(super) fn open_shards(
    context: &Context<'_>,
    settings: &DeliverySettings,
    source: &KinesisSource,
) -> Result<usize> {
    let missing = || invalid(format!("The Kinesis stream {} does not exist.", source.stream_arn));
    let arn = Arn::parse(&source.stream_arn).filter(|arn| arn.service == "kinesis");
    let arn = arn.ok_or_else(missing)?;
    let role = session(context, settings, &source.role_arn)?;
    let target = context.target(arn).unwrap_or_else(|| PolicyTarget::named(arn).into());
    let access = &context.backend.access;
    let allowed = access.check(&role, "kinesis:DescribeStream", &target, &ConditionKeys::default());
    allowed.map_err(|denied| invalid(denied.to_string()))?;
    let key = ResourceKey::new(
        ResourceType::Stream,
        arn.account,
        arn.region,
        arn.resource.strip_prefix("stream/").ok_or_else(missing)?,
    );
    let count = context.backend.catalog.read(|c| {
        let shards = c.resource(&key)?.stream.as_ref()?.shards.iter();
        Some(shards.filter(|shard| shard.phase() == ShardPhase::Open).count())
    });
    count.ok_or_else(missing)
}

fn session(context: &Context<'_>, settings: &DeliverySettings, role: &str) -> Result<Requester> {
    let (access, catalog) = (&context.backend.access, &context.backend.catalog);
    // Terraform retries when it sees the first sentence.
    node_identity::service_session(access, catalog, PRINCIPAL, &settings.arn, role).ok_or_else(
        || invalid(format!("Firehose is unable to assume role {role}. It must trust {PRINCIPAL}.")),
    )
}
