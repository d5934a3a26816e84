//! Reads and lists functions and their versions.

use std::sync::Arc;

use api_lambda::*;
use api_wire::validation::Enumeration;
use raft::command::catalog::ResourceType;

use super::{Page, Result, current, qualified, timestamp, unqualified};
use crate::function::layer::is_layer;
use crate::function::{FunctionName, FunctionRecord, StoredVersion};
use crate::{Context, zip_file};

pub(crate) async fn get_function(
    context: &Context<'_>,
    input: GetFunctionInput,
) -> Result<GetFunctionOutput> {
    let name = qualified(context, &input.function_name, &input.qualifier)?;
    let function = current(context, &name).await?;
    let version = version(&function, &name)?;
    let (tags, reserved) = (&function.record.tags, function.reserved_concurrency);
    Ok(GetFunctionOutput {
        configuration: Some(configuration(&name, version)),
        code: Some(FunctionCodeLocation {
            repository_type: Some("S3".to_owned()),
            location: Some(zip_file::download::url(context, &name.key, &version.code.id)?),
            ..FunctionCodeLocation::default()
        }),
        tags: (!tags.is_empty()).then(|| tags.clone()),
        concurrency: reserved.map(|_| Concurrency { reserved_concurrent_executions: reserved }),
    })
}

pub(crate) async fn get_function_configuration(
    context: &Context<'_>,
    input: GetFunctionConfigurationInput,
) -> Result<FunctionConfiguration> {
    let name = qualified(context, &input.function_name, &input.qualifier)?;
    let function = current(context, &name).await?;
    Ok(configuration(&name, version(&function, &name)?))
}

/// Terraform reads this. No function has a signing configuration, because creation rejects it.
pub(crate) async fn get_function_code_signing_config(
    context: &Context<'_>,
    input: GetFunctionCodeSigningConfigInput,
) -> Result<GetFunctionCodeSigningConfigOutput> {
    let name = unqualified(context, &input.function_name)?;
    current(context, &name).await?;
    let function_name = name.key.name;
    Ok(GetFunctionCodeSigningConfigOutput { code_signing_config_arn: None, function_name })
}

pub(crate) async fn list_functions(
    context: &Context<'_>,
    input: ListFunctionsInput,
) -> Result<ListFunctionsOutput> {
    if input.master_region.is_some() {
        // This selects the replicas of Lambda@Edge, and there are none.
        return Ok(ListFunctionsOutput { next_marker: None, functions: Some(Vec::new()) });
    }
    let page = Page::new(context, input.marker, input.max_items)?;
    context.catch_up().await?;
    let first =
        context.own_key(ResourceType::Function, page.after.split(' ').next().unwrap_or_default());
    let keys = context.backend.catalog.read(|c| {
        let keys = c.all_from(first.clone()).filter_map(|record| record.key.clone());
        let own = keys.take_while(|key| key.account == first.account && key.region == first.region);
        // Twice the page, in case some are deleted before they are read.
        Vec::from_iter(own.take_while(|key| !is_layer(key)).take(2 * page.size + 2))
    });
    let all = keys.into_iter().filter_map(|key| {
        let function = context.backend.catalog.local_resource::<FunctionRecord>(&key)?;
        let name = FunctionName { key, qualifier: None };
        Some(match input.function_version {
            Some(_) => versions(&name, &function).collect(),
            None => vec![listed(&name, &function.latest)],
        })
    });
    let (functions, next_marker) = page.take(all.flatten());
    Ok(ListFunctionsOutput { next_marker, functions })
}

pub(crate) async fn list_versions_by_function(
    context: &Context<'_>,
    input: ListVersionsByFunctionInput,
) -> Result<ListVersionsByFunctionOutput> {
    let name = unqualified(context, &input.function_name)?;
    let page = Page::new(context, input.marker, input.max_items)?;
    let function = current(context, &name).await?;
    let (versions, next_marker) = page.take(versions(&name, &function));
    Ok(ListVersionsByFunctionOutput { next_marker, versions })
}

pub(super) fn version<'a>(
    function: &'a FunctionRecord,
    name: &FunctionName,
) -> Result<&'a Arc<StoredVersion>> {
    function.version(name.qualifier_or_latest()).ok_or_else(|| name.not_found())
}

fn versions(
    name: &FunctionName,
    function: &FunctionRecord,
) -> impl Iterator<Item = (String, FunctionConfiguration)> {
    function.versions().map(|version| listed(&name.at(&version.name), version))
}

/// A version with its sort key. Lists show no states.
fn listed(name: &FunctionName, version: &StoredVersion) -> (String, FunctionConfiguration) {
    let mut shown = configuration(name, version);
    (shown.state, shown.last_update_status) = (None, None);
    (format!("{} {:020}", name.key.name, version.name.parse().unwrap_or(0_u64)), shown)
}

pub(super) fn configuration(name: &FunctionName, version: &StoredVersion) -> FunctionConfiguration {
    let config = version.config.clone();
    let levels = config.json_logs.as_ref();
    let tracing =
        if config.has_active_tracing { TracingMode::Active } else { TracingMode::PassThrough };
    let snap_start = if config.has_snap_start {
        SnapStartApplyOn::PublishedVersions
    } else {
        SnapStartApplyOn::None
    };
    let layers = Vec::from_iter(config.layers.iter().map(|layer| Layer {
        arn: Some(layer.arn.clone()),
        code_size: i64::try_from(layer.code.bytes).ok(),
        ..Layer::default()
    }));
    FunctionConfiguration {
        function_name: Some(name.key.name.clone()),
        layers: (!layers.is_empty()).then_some(layers),
        function_arn: Some(name.arn()),
        version: Some(version.name.clone()),
        revision_id: Some(version.revision.clone()),
        last_modified: Some(timestamp(version.modified_ms)),
        code_size: i64::try_from(version.code.bytes).ok(),
        code_sha256: Some(version.code.sha256.clone()),
        logging_config: Some(LoggingConfig {
            log_format: Some(if levels.is_some() { LogFormat::Json } else { LogFormat::Text }),
            application_log_level: levels
                .and_then(|it| ApplicationLogLevel::parse(&it.application)),
            system_log_level: levels.and_then(|it| SystemLogLevel::parse(&it.system)),
            log_group: Some(config.log_group_of(&name.key.name)),
        }),
        runtime: Some(config.runtime),
        role: Some(config.role),
        handler: Some(config.handler),
        description: Some(config.description),
        timeout: Some(config.timeout_seconds),
        memory_size: Some(config.memory_mb),
        dead_letter_config: config
            .dead_letter_arn
            .map(|arn| DeadLetterConfig { target_arn: Some(arn) }),
        environment: (!config.environment.is_empty())
            .then_some(EnvironmentResponse { variables: Some(config.environment) }),
        architectures: Architecture::parse(&config.architecture).map(|only| vec![only]),
        state: Some(State::Active),
        last_update_status: Some(LastUpdateStatus::Successful),
        package_type: Some(PackageType::Zip),
        tracing_config: Some(TracingConfigResponse { mode: Some(tracing) }),
        ephemeral_storage: Some(EphemeralStorage { size: config.storage_mb }),
        vpc_config: config.vpc.map(|vpc| VpcConfigResponse {
            subnet_ids: Some(vpc.subnets),
            security_group_ids: Some(vpc.security_groups),
            vpc_id: Some(String::new()),
            ipv6_allowed_for_dual_stack: Some(vpc.allows_ipv6),
        }),
        snap_start: Some(SnapStartResponse {
            apply_on: Some(snap_start),
            optimization_status: Some(SnapStartOptimizationStatus::Off),
        }),
        ..FunctionConfiguration::default()
    }
}
