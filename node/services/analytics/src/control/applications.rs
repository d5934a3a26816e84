//! Creates applications and their versions. Code is stored first, and one command commits the rest.

use std::sync::Arc;

use api_analytics::errors::{concurrent, ensure, in_use, invalid, reject};
use api_analytics::*;
use api_wire::error::{ApiError, service_unavailable};
use node_core::access::Requester;
use node_core::routing::catalog::ParsedResource;
use node_core::service::Backend;
use node_core::service::create::create_once_free;
use node_core::service::update::AttributeStrings;
use raft::command::catalog::{CreateResource, ResourceKey};

use super::{settings, tags};
use crate::code::{self, CodeSource};
use crate::describe::{detail, logging, vpc};
use crate::record::{self, ApplicationRecord, ApplicationVersion, lifecycle};
use crate::{Context, PRINCIPAL, Result, store};

/// The attribute by which a retry of `CreateApplication` recognises its own application.
const CREATED_BY: &str = "CreatedBy";

pub(crate) async fn create_application(
    context: &Context<'_>,
    input: CreateApplicationInput,
) -> Result<CreateApplicationOutput> {
    let application = create(context, input).await?;
    let application_detail = detail(context.backend, &application, application.current()).await?;
    Ok(CreateApplicationOutput { application_detail })
}

pub(crate) async fn update_application(
    context: &Context<'_>,
    input: UpdateApplicationInput,
) -> Result<UpdateApplicationOutput> {
    let update = Update {
        name: &input.application_name,
        version: input.current_application_version_id,
        token: &input.conditional_token,
        run: input.run_configuration_update.as_ref(),
        edit: &|version| {
            settings::set(&mut version.runtime, input.runtime_environment_update.clone());
            settings::set(&mut version.role, input.service_execution_role_update.clone());
            for option in input.cloud_watch_logging_option_updates.iter().flatten() {
                let arn = version.log_streams.get_mut(&option.cloud_watch_logging_option_id);
                settings::set(arn.ok_or_else(no_option)?, option.log_stream_arn_update.clone());
            }
            let update = input.application_configuration_update.clone();
            update.map_or(Ok(None), |update| settings::apply(version, update))
        },
    };
    let application = update.commit(context).await?;
    Ok(UpdateApplicationOutput {
        application_detail: detail(context.backend, &application, application.current()).await?,
        operation_id: application.lifecycle.last_operation_id(),
    })
}

pub(crate) async fn add_application_cloud_watch_logging_option(
    context: &Context<'_>,
    input: AddApplicationCloudWatchLoggingOptionInput,
) -> Result<LoggingOutput> {
    let update = Update {
        name: &input.application_name,
        version: input.current_application_version_id,
        token: &input.conditional_token,
        run: None,
        edit: &|version| add_option(version, &input.cloud_watch_logging_option).map(|()| None),
    };
    Ok(logging_output(&update.commit(context).await?))
}

pub(crate) async fn delete_application_cloud_watch_logging_option(
    context: &Context<'_>,
    input: DeleteApplicationCloudWatchLoggingOptionInput,
) -> Result<LoggingOutput> {
    let id = &input.cloud_watch_logging_option_id;
    let update = Update {
        name: &input.application_name,
        version: input.current_application_version_id,
        token: &input.conditional_token,
        run: None,
        edit: &|version| version.log_streams.remove(id).map(|_| None).ok_or_else(no_option),
    };
    Ok(logging_output(&update.commit(context).await?))
}

pub(crate) async fn add_application_vpc_configuration(
    context: &Context<'_>,
    input: AddApplicationVpcConfigurationInput,
) -> Result<AddApplicationVpcConfigurationOutput> {
    let update = Update {
        name: &input.application_name,
        version: input.current_application_version_id,
        token: &input.conditional_token,
        run: None,
        edit: &|version| settings::add_vpc(version, &input.vpc_configuration).map(|()| None),
    };
    let application = update.commit(context).await?;
    Ok(AddApplicationVpcConfigurationOutput {
        application_arn: Some(application.arn()),
        application_version_id: Some(application.current().id),
        vpc_configuration_description: vpc(application.current()),
        operation_id: application.lifecycle.last_operation_id(),
    })
}

pub(crate) async fn delete_application_vpc_configuration(
    context: &Context<'_>,
    input: DeleteApplicationVpcConfigurationInput,
) -> Result<DeleteApplicationVpcConfigurationOutput> {
    let update = Update {
        name: &input.application_name,
        version: input.current_application_version_id,
        token: &input.conditional_token,
        run: None,
        edit: &|version| settings::take_vpc(version, &input.vpc_configuration_id).map(|_| None),
    };
    let application = update.commit(context).await?;
    Ok(DeleteApplicationVpcConfigurationOutput {
        application_arn: Some(application.arn()),
        application_version_id: Some(application.current().id),
        operation_id: application.lifecycle.last_operation_id(),
    })
}

async fn create(context: &Context<'_>, input: CreateApplicationInput) -> Result<ApplicationRecord> {
    let (backend, key) =
        (context.backend, store::key(&context.call.caller, &input.application_name));
    let is_interactive = input.application_mode == Some(ApplicationMode::Interactive);
    reject("the ApplicationMode INTERACTIVE", is_interactive, settings::NO_ZEPPELIN)?;
    let tags = tags::check(&input.tags.unwrap_or_default())?;
    let call = hex::encode(&context.invocation);
    let exists = || in_use(format!("Application {} already exists.", key.name));
    context.catch_up().await?;
    if let Some(found) = backend.catalog.local_resource::<ApplicationRecord>(&key) {
        let is_retry = found.record.attributes.get(CREATED_BY) == Some(&call);
        return is_retry.then(|| ApplicationRecord::clone(&found)).ok_or_else(exists);
    }
    let mut version = ApplicationVersion {
        id: 1,
        runtime: input.runtime_environment,
        role: input.service_execution_role,
        snapshots_enabled: true,
        rollback_enabled: true,
        ..ApplicationVersion::default()
    };
    for option in input.cloud_watch_logging_options.iter().flatten() {
        add_option(&mut version, option)?;
    }
    let vpcs =
        input.application_configuration.as_ref().and_then(|all| all.vpc_configurations.as_ref());
    for given in vpcs.into_iter().flatten() {
        settings::add_vpc(&mut version, given)?;
    }
    let update = input.application_configuration.map(settings::as_update);
    let source = update.map_or(Ok(None), |update| settings::apply(&mut version, update))?;
    let version = complete(context, &key, version, source).await?;
    let application = ApplicationRecord {
        id: crate::runners::new_id(backend),
        description: input.application_description,
        versions: [(1, version.clone())].into(),
        ..ApplicationRecord::default()
    };
    let given = AttributeStrings::from([(CREATED_BY.to_owned(), call)]);
    let command = CreateResource {
        key: Some(key.clone()),
        tags,
        complete: application.attributes().into_iter().chain(given.clone()).collect(),
        given,
        ..CreateResource::default()
    };
    let invocation = context.invocation.clone();
    let created = create_once_free(context, invocation, command, exists, service_unavailable).await;
    if created.is_err() {
        discard(backend, &key, &version).await;
    }
    Ok(ApplicationRecord::parse(&created?))
}

/// A call that makes a new version.
struct Update<'a> {
    name: &'a str,
    /// The version and the conditional token that the caller expects.
    version: Option<u64>,
    token: &'a Option<String>,
    run: Option<&'a RunConfigurationUpdate>,
    /// Changes a copy of the current version, and returns its new code.
    edit: &'a (dyn Fn(&mut ApplicationVersion) -> Result<Option<CodeSource>> + Sync),
}

impl Update<'_> {
    async fn commit(&self, context: &Context<'_>) -> Result<ApplicationRecord> {
        let before = store::current(context, self.name).await?;
        // An error passes through `change`, which knows whether an earlier attempt succeeded.
        let next = self.prepare(context, &before).await;
        let append = |application: &mut ApplicationRecord| {
            let next = next.clone()?;
            if application.conditional_token() != before.conditional_token() {
                return Err(outdated(application));
            }
            let (operation, now_ms) = (context.call.operation.0.name, next.created_ms);
            application.versions.insert(next.id, next);
            lifecycle::updated(application, operation, self.run, now_ms)
        };
        let changed = store::change(context, self.name, append).await;
        if let (Ok(next), Err(_)) = (&next, &changed) {
            discard(context.backend, &before.key, next).await;
        }
        changed
    }

    async fn prepare(
        &self,
        context: &Context<'_>,
        before: &ApplicationRecord,
    ) -> Result<Arc<ApplicationVersion>> {
        ensure(
            self.version.is_some() || self.token.is_some(),
            "You must provide the CurrentApplicationVersionId or the ConditionalToken.",
        )?;
        let mut next = before.current().clone();
        if self.version.is_some_and(|id| id != next.id)
            || self.token.as_ref().is_some_and(|token| *token != before.conditional_token())
        {
            return Err(outdated(before));
        }
        (next.id, next.rolled_back_to) = (next.id + 1, None);
        let source = (self.edit)(&mut next)?;
        complete(context, &before.key, next, source).await
    }
}

/// Checks a new version and its role, and stores its new code.
async fn complete(
    context: &Context<'_>,
    key: &ResourceKey,
    mut version: ApplicationVersion,
    source: Option<CodeSource>,
) -> Result<Arc<ApplicationVersion>> {
    settings::check(key, &version)?;
    let role = assume(context.backend, key, &version.role)?;
    if let Some((source, is_sql)) = source.zip(version.is_sql) {
        version.code = Some(code::store(context, key, &role, source, is_sql).await?);
    }
    version.created_ms = store::now_ms(context.backend)?;
    Ok(Arc::new(version))
}

/// Deletes the code of a rejected version. The catalog keeps it if a stored version uses it.
async fn discard(backend: &Backend, key: &ResourceKey, version: &ApplicationVersion) {
    if let Some(code) = &version.code {
        node_shared::code::discard(backend, key, &code.file.id).await;
    }
}

fn add_option(version: &mut ApplicationVersion, option: &CloudWatchLoggingOption) -> Result<()> {
    ensure(version.log_streams.is_empty(), "An application has at most one logging option.")?;
    version.log_streams.insert(format!("{}.1", version.id), option.log_stream_arn.clone());
    Ok(())
}

/// Adding and deleting a logging option have the same output.
type LoggingOutput = AddApplicationCloudWatchLoggingOptionOutput;

fn logging_output(application: &ApplicationRecord) -> LoggingOutput {
    LoggingOutput {
        application_arn: Some(application.arn()),
        application_version_id: Some(application.current().id),
        cloud_watch_logging_option_descriptions: Some(logging(application.current())),
        operation_id: application.lifecycle.last_operation_id(),
    }
}

fn no_option() -> ApiError {
    invalid("The application has no logging option with this CloudWatchLoggingOptionId.")
}

fn outdated(application: &ApplicationRecord) -> ApiError {
    let id = application.current().id;
    concurrent(format!("The application has changed. Its current version is {id}."))
}

/// A session of a role, on behalf of an application.
pub(crate) fn assume(backend: &Backend, key: &ResourceKey, arn: &str) -> Result<Requester> {
    let Backend { access, catalog, .. } = backend;
    let role = node_identity::service_session(access, catalog, PRINCIPAL, &record::arn(key), arn);
    // Terraform retries when it sees the first sentence.
    role.ok_or_else(|| {
        invalid(format!(
            "Kinesis Data Analytics service doesn't have sufficient privileges to assume the \
             role {arn}. It must exist, and trust {PRINCIPAL}."
        ))
    })
}
