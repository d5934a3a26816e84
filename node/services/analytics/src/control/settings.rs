//! Applies a request's configuration to a version. A creation is an update of the defaults.

use api_analytics::errors::{NO_ENHANCED_SNAPSHOTS, SQL_DISCONTINUED, ensure, invalid, reject};
use api_analytics::*;
use api_wire::arn::Arn;
use raft::command::catalog::ResourceKey;

use crate::Result;
use crate::code::CodeSource;
use crate::record::{ApplicationVersion, ApplicationVpc, json};

pub(super) const NO_ZEPPELIN: &str = "Studio notebooks are not available. Query streams with \
    `millrace sql`, or run a Flink SQL script in TextContent with the runtime FLINK-2_3.";
const ONLY_OWNED_KEYS: &str = "Use AWS_OWNED_KEY: applications cannot use KMS keys.";
/// Four versions can be in use, and must fit into a catalog record beside the lifecycle.
const PROPERTIES_BYTES_MAX: usize = 128 << 10;
/// AWS's limits: 8 tasks for each KPU, and 64 KPUs.
const SLOTS_MAX: u32 = 8;
const TASK_MANAGERS_MAX: u32 = 64;

/// Returns the new code, if the update has any.
pub(super) fn apply(
    version: &mut ApplicationVersion,
    update: ApplicationConfigurationUpdate,
) -> Result<Option<CodeSource>> {
    let has_sql = update.sql_application_configuration_update.is_some();
    reject("SqlApplicationConfiguration", has_sql, SQL_DISCONTINUED)?;
    let has_zeppelin = update.zeppelin_application_configuration_update.is_some();
    reject("ZeppelinApplicationConfiguration", has_zeppelin, NO_ZEPPELIN)?;
    for new in update.vpc_configuration_updates.into_iter().flatten() {
        let mut vpc = take_vpc(version, &new.vpc_configuration_id)?;
        set(&mut vpc.subnets, new.subnet_id_updates);
        set(&mut vpc.security_groups, new.security_group_id_updates);
        version.vpc = Some(vpc);
    }
    if let Some(new) = update.application_encryption_configuration_update {
        let is_default = new.key_type_update == KeyType::AwsOwnedKey && new.key_id_update.is_none();
        reject("the KeyType CUSTOMER_MANAGED_KEY or a KeyId", !is_default, ONLY_OWNED_KEYS)?;
    }
    if let Some(new) = update.application_snapshot_configuration_update {
        let is_enhanced = new.snapshot_mode_update == Some(SnapshotMode::EnhancedSnapshots);
        reject("this SnapshotMode", is_enhanced, NO_ENHANCED_SNAPSHOTS)?;
        version.snapshots_enabled = new.snapshots_enabled_update;
    }
    if let Some(new) = update.application_system_rollback_configuration_update {
        version.rollback_enabled = new.rollback_enabled_update;
    }
    if let Some(new) = update.environment_property_updates {
        version.properties.clear();
        for group in new.property_groups {
            let earlier = version.properties.insert(group.property_group_id, group.property_map);
            ensure(earlier.is_none(), "Each PropertyGroupId must be unique.")?;
        }
    }
    if let Some(new) = update.flink_application_configuration_update {
        apply_flink(version, new)?;
    }
    let code = update.application_code_configuration_update;
    code.map_or(Ok(None), |new| apply_code(version, new))
}

/// The rules for a whole version.
pub(super) fn check(key: &ResourceKey, version: &ApplicationVersion) -> Result<()> {
    let advice = match version.runtime.as_str() {
        "FLINK-1_20" if version.is_sql == Some(true) => {
            return Err(invalid("SQL scripts need FLINK-2_3."));
        }
        "FLINK-2_3" | "FLINK-1_20" => None,
        "SQL-1_0" => Some(SQL_DISCONTINUED),
        other if other.starts_with("ZEPPELIN") => Some(NO_ZEPPELIN),
        _ => Some("Use FLINK-2_3 or FLINK-1_20."),
    };
    reject("this RuntimeEnvironment", advice.is_some(), advice.unwrap_or_default())?;
    let role = Arn::parse(&version.role).filter(|arn| arn.service == "iam");
    ensure(
        role.is_some_and(|arn| arn.resource.starts_with("role/")),
        "ServiceExecutionRole must be the ARN of a role.",
    )?;
    let options = version.properties.get("kinesis.analytics.flink.run.options");
    ensure(
        options.is_none_or(|options| !options.contains_key("python")),
        "PyFlink is not supported. Use a jar, or a Flink SQL script in TextContent.",
    )?;
    ensure(
        json(&version.properties).len() <= PROPERTIES_BYTES_MAX,
        format!("The runtime properties exceed {PROPERTIES_BYTES_MAX} bytes."),
    )?;
    let interval_ms = version.checkpoints.unwrap_or_default().interval_ms;
    ensure(interval_ms >= 10, "Flink needs a CheckpointInterval of at least 10.")?;
    let parallelism = version.parallelism.unwrap_or_default();
    ensure(parallelism.slots <= SLOTS_MAX, format!("ParallelismPerKPU is at most {SLOTS_MAX}."))?;
    ensure(
        parallelism.tasks <= TASK_MANAGERS_MAX * parallelism.slots,
        format!("Parallelism is at most {TASK_MANAGERS_MAX} times ParallelismPerKPU."),
    )?;
    let prefix = Arn::new("logs", &key.region, &key.account, "log-group:").to_string();
    let is_name = |name: &str| (1..=512).contains(&name.len()) && !name.contains([':', '*']);
    let has_names =
        version.log_stream().is_some_and(|(group, stream)| is_name(group) && is_name(stream));
    ensure(
        version.log_streams.values().all(|arn| has_names && arn.starts_with(&prefix)),
        format!("LogStreamARN must have the form {prefix}GROUP:log-stream:STREAM."),
    )
}

pub(super) fn add_vpc(version: &mut ApplicationVersion, given: &VpcConfiguration) -> Result<()> {
    ensure(version.vpc.is_none(), "An application has at most one VpcConfiguration.")?;
    version.vpc = Some(ApplicationVpc {
        id: format!("{}.1", version.id),
        subnets: given.subnet_ids.clone(),
        security_groups: given.security_group_ids.clone(),
    });
    Ok(())
}

/// Removes the VPC with this id from a version, and returns it.
pub(super) fn take_vpc(version: &mut ApplicationVersion, id: &str) -> Result<ApplicationVpc> {
    let found = version.vpc.take_if(|vpc| vpc.id == id);
    found.ok_or_else(|| invalid("The application has no VPC with this VpcConfigurationId."))
}

pub(super) fn set<T>(setting: &mut T, given: Option<T>) {
    if let Some(given) = given {
        *setting = given;
    }
}

fn apply_flink(
    version: &mut ApplicationVersion,
    update: FlinkApplicationConfigurationUpdate,
) -> Result<()> {
    if let Some(new) = update.checkpoint_configuration_update {
        customise(&mut version.checkpoints, new.configuration_type_update, |to| {
            set(&mut to.enabled, new.checkpointing_enabled_update);
            set(&mut to.interval_ms, new.checkpoint_interval_update);
            set(&mut to.pause_ms, new.min_pause_between_checkpoints_update);
        })?;
    }
    if let Some(new) = update.monitoring_configuration_update {
        customise(&mut version.monitoring, new.configuration_type_update, |to| {
            set(&mut to.log_level, new.log_level_update.map(|level| level.to_string()));
            set(&mut to.metrics_level, new.metrics_level_update.map(|level| level.to_string()));
        })?;
    }
    if let Some(new) = update.parallelism_configuration_update {
        customise(&mut version.parallelism, new.configuration_type_update, |to| {
            set(&mut to.tasks, new.parallelism_update);
            set(&mut to.slots, new.parallelism_per_kpu_update);
        })?;
        if let Some(custom) = &mut version.parallelism {
            set(&mut custom.auto_scaling, new.auto_scaling_enabled_update);
        }
    }
    Ok(())
}

/// Edits a section of settings. The type `DEFAULT` resets it, and allows only the default values.
fn customise<T: Default + PartialEq>(
    section: &mut Option<T>,
    new_type: Option<ConfigurationType>,
    edit: impl FnOnce(&mut T),
) -> Result<()> {
    let is_custom = new_type.map_or(section.is_some(), |new| new == ConfigurationType::Custom);
    let mut values = section.take().filter(|_| is_custom).unwrap_or_default();
    edit(&mut values);
    ensure(
        is_custom || values == T::default(),
        "Custom values need the ConfigurationType CUSTOM.",
    )?;
    *section = is_custom.then_some(values);
    Ok(())
}

fn apply_code(
    version: &mut ApplicationVersion,
    update: ApplicationCodeConfigurationUpdate,
) -> Result<Option<CodeSource>> {
    if let Some(new) = update.code_content_type_update {
        version.is_sql = Some(new == CodeContentType::Plaintext);
    }
    let content = update.code_content_update.map(|new| {
        let text = new.text_content_update.filter(|text| !text.is_empty());
        (text, new.zip_file_content_update, new.s3_content_location_update)
    });
    let (text, jar, location) = content.unwrap_or_default();
    let old = version.code.as_ref();
    Ok(match (version.is_sql, text, jar, location) {
        (is_sql, None, None, None) if old.is_none_or(|old| is_sql == Some(old.file.is_sql)) => None,
        (Some(true), Some(text), None, None) => Some(CodeSource::Inline(text.into())),
        (Some(false), None, Some(jar), None) => Some(CodeSource::Inline(jar.0)),
        (Some(_), None, None, Some(location)) => {
            let mut object = old.and_then(|old| old.origin.clone()).unwrap_or_default();
            set(&mut object.bucket_arn, location.bucket_arn_update);
            set(&mut object.key, location.file_key_update);
            ensure(!object.key.is_empty(), "The S3 location needs a FileKey.")?;
            object.version = location.object_version_update;
            Some(CodeSource::S3(object))
        }
        _ => {
            return Err(invalid(
                "Provide exactly one of TextContent (CodeContentType PLAINTEXT), ZipFileContent \
                 (ZIPFILE) and S3ContentLocation (either type).",
            ));
        }
    })
}

/// The result lacks the VPC, which an update cannot add: see [`add_vpc`].
pub(super) fn as_update(given: ApplicationConfiguration) -> ApplicationConfigurationUpdate {
    let snapshots =
        |given: ApplicationSnapshotConfiguration| ApplicationSnapshotConfigurationUpdate {
            snapshots_enabled_update: given.snapshots_enabled,
            snapshot_mode_update: given.snapshot_mode,
        };
    let rollback = given.application_system_rollback_configuration.map(|given| {
        ApplicationSystemRollbackConfigurationUpdate {
            rollback_enabled_update: given.rollback_enabled,
        }
    });
    let encryption = given.application_encryption_configuration.map(|given| {
        ApplicationEncryptionConfigurationUpdate {
            key_id_update: given.key_id,
            key_type_update: given.key_type,
        }
    });
    let properties = given
        .environment_properties
        .map(|given| EnvironmentPropertyUpdates { property_groups: given.property_groups });
    ApplicationConfigurationUpdate {
        sql_application_configuration_update: given
            .sql_application_configuration
            .and(Some(SqlApplicationConfigurationUpdate {})),
        zeppelin_application_configuration_update: given
            .zeppelin_application_configuration
            .and(Some(ZeppelinApplicationConfigurationUpdate {})),
        vpc_configuration_updates: None,
        application_code_configuration_update: given
            .application_code_configuration
            .map(code_update),
        flink_application_configuration_update: given
            .flink_application_configuration
            .map(flink_update),
        environment_property_updates: properties,
        application_snapshot_configuration_update: given
            .application_snapshot_configuration
            .map(snapshots),
        application_system_rollback_configuration_update: rollback,
        application_encryption_configuration_update: encryption,
    }
}

fn code_update(given: ApplicationCodeConfiguration) -> ApplicationCodeConfigurationUpdate {
    let location = |given: S3ContentLocation| S3ContentLocationUpdate {
        bucket_arn_update: Some(given.bucket_arn),
        file_key_update: Some(given.file_key),
        object_version_update: given.object_version,
    };
    ApplicationCodeConfigurationUpdate {
        code_content_type_update: Some(given.code_content_type),
        code_content_update: given.code_content.map(|given| CodeContentUpdate {
            text_content_update: given.text_content,
            zip_file_content_update: given.zip_file_content,
            s3_content_location_update: given.s3_content_location.map(location),
        }),
    }
}

fn flink_update(given: FlinkApplicationConfiguration) -> FlinkApplicationConfigurationUpdate {
    let checkpoints = |given: CheckpointConfiguration| CheckpointConfigurationUpdate {
        configuration_type_update: Some(given.configuration_type),
        checkpointing_enabled_update: given.checkpointing_enabled,
        checkpoint_interval_update: given.checkpoint_interval,
        min_pause_between_checkpoints_update: given.min_pause_between_checkpoints,
    };
    let monitoring = |given: MonitoringConfiguration| MonitoringConfigurationUpdate {
        configuration_type_update: Some(given.configuration_type),
        metrics_level_update: given.metrics_level,
        log_level_update: given.log_level,
    };
    let parallelism = |given: ParallelismConfiguration| ParallelismConfigurationUpdate {
        configuration_type_update: Some(given.configuration_type),
        parallelism_update: given.parallelism,
        parallelism_per_kpu_update: given.parallelism_per_kpu,
        auto_scaling_enabled_update: given.auto_scaling_enabled,
    };
    FlinkApplicationConfigurationUpdate {
        checkpoint_configuration_update: given.checkpoint_configuration.map(checkpoints),
        monitoring_configuration_update: given.monitoring_configuration.map(monitoring),
        parallelism_configuration_update: given.parallelism_configuration.map(parallelism),
    }
}
