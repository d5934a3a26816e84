//! Checks the settings of a request, and applies them to a configuration.

use api_lambda::*;
use node_core::access::Mode;
use serde_json::json;

use super::Result;
use crate::destinations::{self, Role};
use crate::function::{Configuration, FunctionName};
use crate::{Context, PRINCIPAL};

/// AWS's default for `EphemeralStorage`.
pub(super) const STORAGE_MB: u32 = 512;
const ENVIRONMENT_BYTES_MAX: usize = 4 << 10;
/// A URL may serve a language that no runner has.
const LANGUAGES: [&str; 7] = ["python", "provided", "nodejs", "java", "dotnet", "ruby", "go"];
const RESERVED_VARIABLES: &str = "_HANDLER _X_AMZN_TRACE_ID AWS_ACCESS_KEY AWS_ACCESS_KEY_ID \
    AWS_DEFAULT_REGION AWS_EXECUTION_ENV AWS_LAMBDA_FUNCTION_MEMORY_SIZE AWS_LAMBDA_FUNCTION_NAME \
    AWS_LAMBDA_FUNCTION_VERSION AWS_LAMBDA_INITIALIZATION_TYPE AWS_LAMBDA_LOG_GROUP_NAME \
    AWS_LAMBDA_LOG_STREAM_NAME AWS_LAMBDA_RUNTIME_API AWS_REGION AWS_SECRET_ACCESS_KEY \
    AWS_SESSION_TOKEN LAMBDA_RUNTIME_DIR LAMBDA_TASK_ROOT";

/// The configuration of a new function: an update of AWS's defaults.
pub(super) fn initial(input: &CreateFunctionInput) -> Result<Configuration> {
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
    let defaults = Configuration {
        timeout_seconds: 3,
        memory_mb: 128,
        architecture: architecture(&input.architectures)?.unwrap_or("x86_64".to_owned()),
        ..Configuration::default()
    };
    updated(defaults, update)
}

pub(super) fn updated(
    old: Configuration,
    input: UpdateFunctionConfigurationInput,
) -> Result<Configuration> {
    let has_vpc = input.vpc_config.is_some_and(|vpc| {
        vpc.subnet_ids.iter().chain(&vpc.security_group_ids).any(|ids| !ids.is_empty())
    });
    let logging = input.logging_config.clone().unwrap_or_default();
    let (tracing, snap_start) = (input.tracing_config, input.snap_start);
    reject(&[
        ("VpcConfig", has_vpc),
        ("Layers", input.layers.is_some_and(|all| !all.is_empty())),
        ("FileSystemConfigs", input.file_system_configs.is_some_and(|all| !all.is_empty())),
        ("KMSKeyArn", is_set(&input.kms_key_arn)),
        ("TracingConfig", tracing.and_then(|own| own.mode) == Some(TracingMode::Active)),
        (
            "SnapStart",
            snap_start.and_then(|own| own.apply_on) == Some(SnapStartApplyOn::PublishedVersions),
        ),
        ("EphemeralStorage", input.ephemeral_storage.is_some_and(|own| own.size != STORAGE_MB)),
        ("LogFormat JSON", logging.log_format == Some(LogFormat::Json)),
        ("ApplicationLogLevel", logging.application_log_level.is_some()),
        ("SystemLogLevel", logging.system_log_level.is_some()),
        ("ImageConfig", input.image_config.is_some()),
        ("CapacityProviderConfig", input.capacity_provider_config.is_some()),
        ("DurableConfig", input.durable_config.is_some()),
        ("RuntimeConfig", input.runtime_config.is_some()),
        ("AcceleratorConfig", input.accelerator_config.is_some()),
    ])?;
    let dead_letters = input.dead_letter_config.map_or(old.dead_letter_arn, |new| new.target_arn);
    let environment = input.environment.map(|new| new.variables.unwrap_or_default());
    let new = Configuration {
        runtime: input.runtime.unwrap_or(old.runtime),
        handler: input.handler.unwrap_or(old.handler),
        role: input.role.unwrap_or(old.role),
        description: input.description.unwrap_or(old.description),
        timeout_seconds: input.timeout.unwrap_or(old.timeout_seconds),
        memory_mb: input.memory_size.unwrap_or(old.memory_mb),
        environment: environment.unwrap_or(old.environment),
        dead_letter_arn: dead_letters.filter(|arn| !arn.is_empty()),
        log_group: input.logging_config.map_or(old.log_group, |new| new.log_group),
        architecture: old.architecture,
    };
    check_values(&new)?;
    Ok(new)
}

fn check_values(config: &Configuration) -> Result<()> {
    let Configuration { runtime, environment, .. } = config;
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

/// Checks that Lambda may assume the role, and that the role may send dead letters.
pub(super) async fn check_role(
    context: &Context<'_>,
    name: &FunctionName,
    config: &Configuration,
) -> Result<()> {
    let role = Role { function_arn: &name.arn(), role_arn: &config.role };
    let is_usable = role.session(context.backend).is_ok_and(|session| {
        session.account() == Some(&name.key.account)
            || context.backend.access.mode() != Mode::Enforce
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

/// Nothing is emulated. `x86_64` is accepted everywhere, because tools send it by default.
pub(super) fn architecture(given: &Option<Vec<Architecture>>) -> Result<Option<String>> {
    let given = given.iter().flatten().next();
    let is_foreign = given == Some(&Architecture::Arm64) && !cfg!(target_arch = "aarch64");
    reject(&[("Architectures arm64", is_foreign)])?;
    Ok(given.map(Architecture::to_string))
}

/// Rejects the first option that is used.
pub(super) fn reject(options: &[(&str, bool)]) -> Result<()> {
    for (option, is_used) in options {
        ensure!(!is_used, "This cluster does not support {option}.");
    }
    Ok(())
}

pub(super) fn is_set(value: &Option<String>) -> bool {
    value.as_ref().is_some_and(|value| !value.is_empty())
}
