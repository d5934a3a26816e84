//! Checks the settings of a request, and applies them to a configuration.

use api_lambda::runner::LogLevels;
use api_lambda::*;
use node_core::access::AccessMode;
use serde_json::json;

use super::Result;
use crate::destinations::{self, ExecutionRole};
use crate::function::{FunctionName, FunctionVpc, StoredConfiguration};
use crate::{Context, PRINCIPAL};

const ENVIRONMENT_BYTES_MAX: usize = 4 << 10;
/// A URL may serve a language that no runner has. See [`check_runtime`].
const LANGUAGES: [&str; 7] = ["python", "provided", "nodejs", "java", "dotnet", "ruby", "go"];
const RESERVED_VARIABLES: &str = "_HANDLER _X_AMZN_TRACE_ID AWS_ACCESS_KEY AWS_ACCESS_KEY_ID \
    AWS_DEFAULT_REGION AWS_EXECUTION_ENV AWS_LAMBDA_FUNCTION_MEMORY_SIZE AWS_LAMBDA_FUNCTION_NAME \
    AWS_LAMBDA_FUNCTION_VERSION AWS_LAMBDA_INITIALIZATION_TYPE AWS_LAMBDA_LOG_GROUP_NAME \
    AWS_LAMBDA_LOG_STREAM_NAME AWS_LAMBDA_RUNTIME_API AWS_REGION AWS_SECRET_ACCESS_KEY \
    AWS_SESSION_TOKEN LAMBDA_RUNTIME_DIR LAMBDA_TASK_ROOT";

/// The configuration of a new function: an update of AWS's defaults.
pub(super) fn initial(input: &CreateFunctionInput) -> Result<StoredConfiguration> {
    reject(&[
        ("PackageType Image", input.package_type == Some(PackageType::Image)),
        ("CodeSigningConfigArn", is_set(&input.code_signing_config_arn)),
        ("TenancyConfig", input.tenancy_config.is_some()),
        ("PublishTo", input.publish_to.is_some()),
    ])?;
    macro_rules! update {
        ($($member:ident)*) => {
            UpdateFunctionConfigurationInput {
                role: Some(input.role.clone()),
                revision_id: None,
                $($member: input.$member.to_owned(),)*
            }
        };
    }
    let update = update!(function_name handler description timeout memory_size vpc_config
        environment runtime dead_letter_config kms_key_arn tracing_config layers file_system_configs
        image_config ephemeral_storage snap_start logging_config capacity_provider_config
        durable_config runtime_config accelerator_config);
    let defaults = StoredConfiguration {
        timeout_seconds: 3,
        memory_mb: 128,
        architecture: architecture(&input.architectures).unwrap_or("x86_64".to_owned()),
        storage_mb: 512,
        ..StoredConfiguration::default()
    };
    updated(defaults, update)
}

pub(super) fn updated(
    old: StoredConfiguration,
    input: UpdateFunctionConfigurationInput,
) -> Result<StoredConfiguration> {
    let has_image = input.image_config.is_some_and(|image| {
        has_items(&image.entry_point)
            || has_items(&image.command)
            || is_set(&image.working_directory)
    });
    reject(&[
        ("FileSystemConfigs", has_items(&input.file_system_configs)),
        ("KMSKeyArn", is_set(&input.kms_key_arn)),
        ("ImageConfig", has_image),
        ("CapacityProviderConfig", input.capacity_provider_config.is_some()),
        ("DurableConfig", input.durable_config.is_some()),
        ("RuntimeConfig", input.runtime_config.is_some()),
        ("AcceleratorConfig", input.accelerator_config.is_some()),
    ])?;
    let dead_letters = input.dead_letter_config.map_or(old.dead_letter_arn, |new| new.target_arn);
    let tracing = input.tracing_config.and_then(|new| new.mode);
    let snap_start = input.snap_start.and_then(|new| new.apply_on);
    let environment = input.environment.map(|new| new.variables.unwrap_or_default());
    let new = StoredConfiguration {
        runtime: input.runtime.unwrap_or(old.runtime),
        handler: input.handler.unwrap_or(old.handler),
        role: input.role.unwrap_or(old.role),
        description: input.description.unwrap_or(old.description),
        timeout_seconds: input.timeout.unwrap_or(old.timeout_seconds),
        memory_mb: input.memory_size.unwrap_or(old.memory_mb),
        environment: environment.unwrap_or(old.environment),
        dead_letter_arn: dead_letters.filter(|arn| !arn.is_empty()),
        json_logs: input.logging_config.as_ref().map_or(Ok(old.json_logs), json_logs)?,
        log_group: input.logging_config.map_or(old.log_group, |new| new.log_group),
        layers: old.layers,
        architecture: old.architecture,
        storage_mb: input.ephemeral_storage.map_or(old.storage_mb, |new| new.size),
        has_active_tracing: tracing
            .map_or(old.has_active_tracing, |new| new == TracingMode::Active),
        has_snap_start: snap_start.map_or(old.has_snap_start, |new| new != SnapStartApplyOn::None),
        vpc: input.vpc_config.map(vpc).transpose()?.or(old.vpc),
    };
    check_values(&new)?;
    Ok(new)
}

fn json_logs(given: &LoggingConfig) -> Result<Option<LogLevels>> {
    let (application, system) = (given.application_log_level, given.system_log_level);
    let is_json = given.log_format == Some(LogFormat::Json);
    ensure!(
        is_json || (application.is_none() && system.is_none()),
        "LogLevel is not supported when LogFormat is set to \"Text\". Remove LogLevel from your \
         request or change the LogFormat to \"JSON\" and try again."
    );
    Ok(is_json.then(|| LogLevels {
        application: application.unwrap_or(ApplicationLogLevel::Info).to_string(),
        system: system.unwrap_or(SystemLogLevel::Info).to_string(),
    }))
}

fn vpc(given: VpcConfig) -> Result<FunctionVpc> {
    let vpc = FunctionVpc {
        subnets: given.subnet_ids.unwrap_or_default(),
        security_groups: given.security_group_ids.unwrap_or_default(),
        allows_ipv6: given.ipv6_allowed_for_dual_stack.unwrap_or_default(),
    };
    ensure!(
        vpc.subnets.is_empty() == vpc.security_groups.is_empty(),
        "SubnetIds and SecurityIds must coexist or be both empty list."
    );
    Ok(vpc)
}

fn check_values(config: &StoredConfiguration) -> Result<()> {
    let StoredConfiguration { runtime, environment, .. } = config;
    ensure!(
        !runtime.is_empty() && !config.handler.is_empty(),
        "Runtime and Handler are mandatory parameters for functions created with deployment \
         packages."
    );
    ensure!(
        LANGUAGES.iter().any(|language| runtime.starts_with(language))
            && runtime.chars().all(|c| c.is_ascii_alphanumeric() || c == '.'),
        "The runtime {runtime} is unknown. Examples are python3.12 and provided.al2023."
    );
    ensure!(config.timeout_seconds <= 900, "Timeout is at most 900 seconds.");
    for (name, value) in environment {
        let is_free = RESERVED_VARIABLES.split(' ').all(|reserved| reserved != name);
        ensure!(is_free, "The environment variable {name} is reserved.");
        ensure!(!value.contains('\0'), "The environment variable {name} contains a zero byte.");
    }
    ensure!(
        json!(environment).to_string().len() <= ENVIRONMENT_BYTES_MAX,
        "The environment variables exceed the limit of 4 KB."
    );
    Ok(())
}

/// Rejects a runtime that no runner can ever serve, unless a URL runs the function.
pub(super) fn check_runtime(
    context: &Context<'_>,
    name: &FunctionName,
    runtime: &str,
) -> Result<()> {
    ensure!(
        runtimes::version(runtime).is_some()
            || runtimes::PROVIDED.contains(&runtime)
            || context.service.invoker.has_url(name),
        "The runtime {runtime} is not supported. Use python3.N, nodejsN.x or javaN, or \
         provided.al2023 with a bootstrap of your own."
    );
    Ok(())
}

/// Checks that Lambda may assume the role, and that the role may send dead letters.
pub(super) async fn check_role(
    context: &Context<'_>,
    name: &FunctionName,
    config: &StoredConfiguration,
) -> Result<()> {
    let role = ExecutionRole { function_arn: &name.arn(), role_arn: &config.role };
    let is_usable = role.session(context.backend).is_ok_and(|session| {
        session.account() == Some(&name.key.account)
            || context.backend.access.mode() != AccessMode::Enforce
    });
    // Terraform retries when it sees the first sentence.
    ensure!(
        is_usable,
        "The role defined for the function cannot be assumed by Lambda. It must be in the \
         function's account, and trust {PRINCIPAL}."
    );
    match &config.dead_letter_arn {
        Some(arn) => destinations::check(context.service, role, arn, &["sqs", "sns"]).await,
        None => Ok(()),
    }
}

pub(super) fn architecture(given: &Option<Vec<Architecture>>) -> Option<String> {
    given.iter().flatten().next().map(Architecture::to_string)
}

/// Rejects the first option that is used.
pub(super) fn reject(options: &[(&str, bool)]) -> Result<()> {
    for (option, is_used) in options {
        ensure!(!is_used, "This cluster does not support {option}.");
    }
    Ok(())
}

pub(crate) fn is_set(value: &Option<String>) -> bool {
    value.as_ref().is_some_and(|value| !value.is_empty())
}

pub(crate) fn has_items<T>(list: &Option<Vec<T>>) -> bool {
    list.as_ref().is_some_and(|items| !items.is_empty())
}
