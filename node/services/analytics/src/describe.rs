//! Describes and lists applications and their versions.

use api_analytics::*;
use api_wire::page;
use api_wire::timestamp::Timestamp;
use api_wire::validation::Enumeration;
use node_core::service::Backend;

use crate::record::{ApplicationRecord, ApplicationVersion, StoredCode};
use crate::{Context, Result, code, store};

/// AWS's default, which is the only choice here.
pub(crate) const ENCRYPTION: ApplicationEncryptionConfigurationDescription =
    ApplicationEncryptionConfigurationDescription { key_id: None, key_type: KeyType::AwsOwnedKey };

pub(crate) async fn describe_application(
    context: &Context<'_>,
    input: DescribeApplicationInput,
) -> Result<DescribeApplicationOutput> {
    let application = store::current(context, &input.application_name).await?;
    let application_detail = detail(context.backend, &application, application.current()).await?;
    Ok(DescribeApplicationOutput { application_detail })
}

pub(crate) async fn describe_application_version(
    context: &Context<'_>,
    input: DescribeApplicationVersionInput,
) -> Result<DescribeApplicationVersionOutput> {
    let (name, id) = (&input.application_name, input.application_version_id);
    let application = store::current(context, name).await?;
    let missing = || errors::not_found(format!("Application {name} has no version {id}."));
    let version = application.versions.get(&id).ok_or_else(missing)?;
    Ok(DescribeApplicationVersionOutput {
        application_version_detail: Some(detail(context.backend, &application, version).await?),
    })
}

pub(crate) async fn list_applications(
    context: &Context<'_>,
    input: ListApplicationsInput,
) -> Result<ListApplicationsOutput> {
    context.catch_up().await?;
    let (catalog, first) = (&context.backend.catalog, store::key(&context.call.caller, ""));
    let size = input.limit.unwrap_or(store::PAGE_MAX) as usize;
    let (keys, has_more) = catalog.read(|c| {
        let records = c.resources(&first, input.next_token.as_deref());
        page::take(records.filter_map(|record| record.key.clone()), size)
    });
    let summaries = keys.iter().filter_map(|key| {
        let application = catalog.local_resource::<ApplicationRecord>(key)?;
        Some(ApplicationSummary {
            application_name: key.name.clone(),
            application_arn: application.arn(),
            application_status: application.lifecycle.status(),
            application_version_id: application.current().id,
            runtime_environment: application.current().runtime.clone(),
            application_mode: Some(ApplicationMode::Streaming),
        })
    });
    Ok(ListApplicationsOutput {
        application_summaries: summaries.collect(),
        next_token: keys.last().filter(|_| has_more).map(|key| key.name.clone()),
    })
}

pub(crate) async fn list_application_versions(
    context: &Context<'_>,
    input: ListApplicationVersionsInput,
) -> Result<ListApplicationVersionsOutput> {
    let name = &input.application_name;
    let application = store::current(context, name).await?;
    let summary = |id| ApplicationVersionSummary {
        application_version_id: id,
        application_status: status(&application, id),
    };
    let all = application.versions.keys().rev().map(|&id| (id, summary(id)));
    let (page, next_token) = store::page(context, name, input.next_token, input.limit, all)?;
    Ok(ListApplicationVersionsOutput { application_version_summaries: Some(page), next_token })
}

pub(crate) async fn detail(
    backend: &Backend,
    application: &ApplicationRecord,
    version: &ApplicationVersion,
) -> Result<ApplicationDetail> {
    let is_current = version.id == application.current().id;
    let previous = version.id.checked_sub(1).filter(|id| *id > 0);
    let changed =
        Timestamp::from_millis(previous.map_or(application.created_ms, |_| version.created_ms));
    let content = match &version.code {
        Some(stored) => Some(content(backend, application, stored).await?),
        None => None,
    };
    let run = application.lifecycle.run_configuration().filter(|_| is_current);
    Ok(ApplicationDetail {
        application_arn: application.arn(),
        application_description: application.description.clone(),
        application_name: application.key.name.clone(),
        runtime_environment: version.runtime.clone(),
        service_execution_role: Some(version.role.clone()),
        application_status: status(application, version.id),
        application_version_id: version.id,
        create_timestamp: Timestamp::from_millis(application.created_ms),
        last_update_timestamp: changed,
        application_configuration_description: Some(configuration(version, content, run)),
        cloud_watch_logging_option_descriptions: Some(logging(version))
            .filter(|all| !all.is_empty()),
        application_version_updated_from: previous,
        application_version_rolled_back_from: version.rolled_back_to.and(previous),
        application_version_create_timestamp: changed,
        conditional_token: is_current.then(|| application.conditional_token()),
        application_version_rolled_back_to: version.rolled_back_to,
        application_mode: Some(ApplicationMode::Streaming),
    })
}

pub(crate) fn logging(version: &ApplicationVersion) -> Vec<CloudWatchLoggingOptionDescription> {
    let describe = |(id, log_stream_arn)| CloudWatchLoggingOptionDescription {
        cloud_watch_logging_option_id: Some(id),
        log_stream_arn,
    };
    version.log_streams.clone().into_iter().map(describe).collect()
}

pub(crate) fn vpc(version: &ApplicationVersion) -> Option<VpcConfigurationDescription> {
    version.vpc.clone().map(|vpc| VpcConfigurationDescription {
        vpc_configuration_id: vpc.id,
        vpc_id: String::new(),
        subnet_ids: vpc.subnets,
        security_group_ids: vpc.security_groups,
    })
}

fn status(application: &ApplicationRecord, version: u64) -> ApplicationStatus {
    match application.versions.get(&(version + 1)) {
        Some(next) if next.rolled_back_to.is_some() => ApplicationStatus::RolledBack,
        _ if version == application.current().id => application.lifecycle.status(),
        _ => ApplicationStatus::Ready,
    }
}

async fn content(
    backend: &Backend,
    application: &ApplicationRecord,
    stored: &StoredCode,
) -> Result<CodeContentDescription> {
    let mut content = CodeContentDescription::default();
    if stored.file.is_sql && stored.origin.is_none() {
        let script = code::read(backend, &application.key, &stored.file.id, 0).await?;
        content.text_content = Some(String::from_utf8_lossy(&script).into_owned());
    } else {
        (content.code_md5, content.code_size) = (Some(stored.md5.clone()), Some(stored.file.bytes));
    }
    content.s3_application_code_location_description =
        stored.origin.clone().map(|object| S3ApplicationCodeLocationDescription {
            bucket_arn: object.bucket_arn,
            file_key: object.key,
            object_version: object.version,
        });
    Ok(content)
}

fn configuration(
    version: &ApplicationVersion,
    content: Option<CodeContentDescription>,
    run: Option<RunConfigurationDescription>,
) -> ApplicationConfigurationDescription {
    let code = version.is_sql.map(|is_sql| ApplicationCodeConfigurationDescription {
        code_content_type: if is_sql {
            CodeContentType::Plaintext
        } else {
            CodeContentType::Zipfile
        },
        code_content_description: content,
    });
    let group =
        |(property_group_id, property_map)| PropertyGroup { property_group_id, property_map };
    let groups = Vec::from_iter(version.properties.clone().into_iter().map(group));
    let properties = (!groups.is_empty())
        .then_some(EnvironmentPropertyDescriptions { property_group_descriptions: Some(groups) });
    let snapshots = ApplicationSnapshotConfigurationDescription {
        snapshots_enabled: version.snapshots_enabled,
        snapshot_mode: Some(SnapshotMode::ApplicationSnapshotsLegacy),
    };
    let rollback = ApplicationSystemRollbackConfigurationDescription {
        rollback_enabled: version.rollback_enabled,
    };
    ApplicationConfigurationDescription {
        application_code_configuration_description: code,
        run_configuration_description: run,
        flink_application_configuration_description: Some(flink(version)),
        environment_property_descriptions: properties,
        application_snapshot_configuration_description: Some(snapshots),
        application_system_rollback_configuration_description: Some(rollback),
        vpc_configuration_descriptions: vpc(version).map(|only| vec![only]),
        application_encryption_configuration_description: Some(ENCRYPTION),
    }
}

fn flink(version: &ApplicationVersion) -> FlinkApplicationConfigurationDescription {
    let type_of = |is_custom| {
        if is_custom { Some(ConfigurationType::Custom) } else { Some(ConfigurationType::Default) }
    };
    let checkpoints = version.checkpoints.unwrap_or_default();
    let monitoring = version.monitoring.clone().unwrap_or_default();
    let parallelism = version.parallelism.unwrap_or_default();
    FlinkApplicationConfigurationDescription {
        checkpoint_configuration_description: Some(CheckpointConfigurationDescription {
            configuration_type: type_of(version.checkpoints.is_some()),
            checkpointing_enabled: Some(checkpoints.enabled),
            checkpoint_interval: Some(checkpoints.interval_ms),
            min_pause_between_checkpoints: Some(checkpoints.pause_ms),
        }),
        monitoring_configuration_description: Some(MonitoringConfigurationDescription {
            configuration_type: type_of(version.monitoring.is_some()),
            metrics_level: MetricsLevel::parse(&monitoring.metrics_level),
            log_level: LogLevel::parse(&monitoring.log_level),
        }),
        parallelism_configuration_description: Some(ParallelismConfigurationDescription {
            configuration_type: type_of(version.parallelism.is_some()),
            parallelism: Some(parallelism.tasks),
            parallelism_per_kpu: Some(parallelism.slots),
            current_parallelism: Some(parallelism.tasks),
            auto_scaling_enabled: Some(parallelism.auto_scaling),
        }),
    }
}
