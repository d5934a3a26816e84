//! Creates, updates, publishes and deletes functions.

use std::sync::Arc;

use api_lambda::errors::conflict;
use api_lambda::*;
use api_wire::error::{internal_failure, service_unavailable};
use node_core::routing::catalog::ParsedResource;
use node_core::service::create::create_once_free;
use node_core::service::update::AttributeStrings;
use node_shared::code::{self, CODE_IDS};
use raft::command::catalog::{CatalogAnswer, CatalogOp, CreateResource};

use super::describe::configuration;
use super::settings::{self, reject};
use super::sources::{fetch, upload};
use super::{Result, change, current, layers, now_ms, qualified, revise, tags, unqualified};
use crate::function::{FunctionName, FunctionRecord, LATEST, StoredVersion};
use crate::{Context, zip_file};

/// The attribute with the idempotency key of the call that created the function.
const CREATED_BY: &str = "CreatedBy";

pub(crate) async fn create_function(
    context: &Context<'_>,
    input: CreateFunctionInput,
) -> Result<FunctionConfiguration> {
    let (backend, name) = (context.backend, &unqualified(context, &input.function_name)?);
    let is_own = name.key.account == context.call.caller.account.as_str();
    ensure!(is_own, "A function cannot be created in another account.");
    ensure!(name.key.name.len() <= 64, "A function's name has at most 64 characters.");
    let mut config = settings::initial(&input)?;
    settings::check_runtime(context, name, &config.runtime)?;
    let tags = tags::check(input.tags.unwrap_or_default())?;
    let call = hex::encode(&context.invocation);
    let exists = || conflict(format!("Function already exist: {}", name.key.name));
    // AWS shows the number of the published version beside the unqualified ARN.
    let show =
        |new: &FunctionRecord| configuration(name, new.published.get(&1).unwrap_or(&new.latest));
    context.catch_up().await?;
    if let Some(found) = backend.catalog.local_resource::<FunctionRecord>(&name.key) {
        let is_retry = found.record.attributes.get(CREATED_BY) == Some(&call);
        return is_retry.then(|| show(&found)).ok_or_else(exists);
    }
    settings::check_role(context, name, &config).await?;
    config.layers = layers::resolve(context, name, input.layers.as_deref().unwrap_or_default())?;
    let (zip, _slot) = fetch(context, input.code).await?;
    let code = zip_file::check(backend, &name.key.name, zip.clone()).await?;
    let mut function = FunctionRecord::default();
    let latest = edit_latest(context, &mut function, &None)?;
    (latest.name, latest.code, latest.config) = (LATEST.to_owned(), code, config);
    layers::check_size(latest)?;
    if input.publish == Some(true) {
        publish(context, &mut function, &None)?;
    }
    let given = AttributeStrings::from([(CREATED_BY.to_owned(), call)]);
    let command = CreateResource {
        key: Some(name.key.clone()),
        complete: function.attributes().into_iter().chain(given.clone()).collect(),
        given,
        tags,
        ..CreateResource::default()
    };
    let create = async {
        crate::partitions::ensure(backend).await?;
        let invocation = context.invocation.clone();
        let created = create_once_free(context, invocation, command, exists, service_unavailable);
        Ok(FunctionRecord::parse(&created.await?))
    };
    let id = function.latest.code.id.as_str();
    let uses = |created: &FunctionRecord| created.latest.code.id == id;
    Ok(show(&upload(context, &name.key, id, &zip, create, uses).await?))
}

pub(crate) async fn update_function_code(
    context: &Context<'_>,
    input: UpdateFunctionCodeInput,
) -> Result<FunctionConfiguration> {
    let name = &unqualified(context, &input.function_name)?;
    reject(&[("PublishTo", input.publish_to.is_some())])?;
    let architecture = settings::architecture(&input.architectures);
    let before = current(context, name).await?;
    let source = FunctionCode {
        zip_file: input.zip_file,
        s3_bucket: input.s3_bucket,
        s3_key: input.s3_key,
        s3_object_version: input.s3_object_version,
        s3_object_storage_mode: input.s3_object_storage_mode,
        image_uri: input.image_uri,
        source_kms_key_arn: input.source_kms_key_arn,
    };
    let (zip, _slot) = fetch(context, source).await?;
    let code = zip_file::check(context.backend, &name.key.name, zip.clone()).await?;
    let edit = |function: &mut FunctionRecord| {
        let latest = edit_latest(context, function, &input.revision_id)?;
        let mut is_same = latest.code.sha256 == code.sha256;
        if !is_same {
            latest.code = code.clone();
        }
        layers::check_size(latest)?;
        if let Some(new) = &architecture {
            is_same &= std::mem::replace(&mut latest.config.architecture, new.clone()) == *new;
        }
        function.is_published &= is_same;
        match input.publish {
            Some(true) => publish(context, function, &None),
            _ => Ok(()),
        }
    };
    if input.dry_run == Some(true) {
        edit(&mut FunctionRecord::clone(&before))?;
        return Ok(configuration(name, &before.latest));
    }
    let uses = |after: &FunctionRecord| after.latest.code.id == code.id;
    let after = upload(context, &name.key, &code.id, &zip, change(context, name, edit), uses);
    let after = after.await?;
    match input.publish {
        Some(true) => last_published(name, &after),
        _ => Ok(configuration(name, &after.latest)),
    }
}

pub(crate) async fn update_function_configuration(
    context: &Context<'_>,
    input: UpdateFunctionConfigurationInput,
) -> Result<FunctionConfiguration> {
    let name = &unqualified(context, &input.function_name)?;
    if let Some(runtime) = &input.runtime {
        settings::check_runtime(context, name, runtime)?;
    }
    let updated =
        |old: &FunctionRecord| settings::updated(old.latest.config.clone(), input.clone());
    if input.role.is_some() || input.dead_letter_config.is_some() {
        let before = current(context, name).await?;
        settings::check_role(context, name, &updated(&before)?).await?;
    }
    let after = change(context, name, |function| {
        let mut config = updated(function)?;
        if let Some(arns) = &input.layers {
            config.layers = layers::resolve(context, name, arns)?;
        }
        function.is_published &= config == function.latest.config;
        edit_latest(context, function, &input.revision_id)?.config = config;
        layers::check_size(&function.latest)
    });
    Ok(configuration(name, &after.await?.latest))
}

pub(crate) async fn publish_version(
    context: &Context<'_>,
    input: PublishVersionInput,
) -> Result<FunctionConfiguration> {
    let name = &unqualified(context, &input.function_name)?;
    reject(&[("PublishTo", input.publish_to.is_some())])?;
    let after = change(context, name, |function| {
        let latest = Arc::make_mut(&mut function.latest);
        revise(context, &mut latest.revision, &input.revision_id)?;
        let actual = &latest.code.sha256;
        let given = input.code_sha256.as_ref().unwrap_or(actual);
        ensure!(
            given == actual,
            "CodeSHA256 ({given}) is different from current CodeSHA256 in $LATEST ({actual})."
        );
        publish(context, function, &input.description)
    });
    last_published(name, &after.await?)
}

pub(crate) async fn delete_function(
    context: &Context<'_>,
    input: DeleteFunctionInput,
) -> Result<DeleteFunctionOutput> {
    let name = &qualified(context, &input.function_name, &input.qualifier)?;
    let backend = context.backend;
    if let Some(qualifier) = &name.qualifier {
        change(context, name, |function| delete_version(function, qualifier)).await?;
    } else {
        context.catch_up().await?;
        let ids =
            backend.catalog.read(|c| c.resource(&name.key)?.attributes.get(CODE_IDS).cloned());
        let delete = CatalogOp::DeleteResource(name.key.clone());
        if !matches!(context.catalog_answer(delete).await?, CatalogAnswer::Done(_)) {
            return Err(name.not_found());
        }
        // This frees the quota at once. The sweeper takes the rest, and judges the code of layers.
        let is_own = |id: &&str| code::key(&name.key, id).code_owner().as_ref() == Some(&name.key);
        let ids = ids.iter().flat_map(|ids| ids.split(' ')).filter(is_own).take(32);
        let discards = Vec::from_iter(ids.map(|id| code::discard(backend, &name.key, id)));
        futures::future::join_all(discards).await;
        context.catch_up().await?;
    }
    Ok(DeleteFunctionOutput { status_code: Some(204) })
}

/// A missing version is no error on AWS.
fn delete_version(function: &mut FunctionRecord, version: &str) -> Result<()> {
    ensure!(version != LATEST, "$LATEST version cannot be deleted without deleting the function.");
    ensure!(version.parse::<u64>().is_ok(), "Deletion of aliases is not currently supported.");
    if let Some((alias, _)) = function.aliases.iter().find(|(_, alias)| alias.uses(version)) {
        return Err(conflict(format!(
            "Unable to delete version because the following aliases reference it: [{alias}]"
        )));
    }
    function.published.retain(|_, published| published.name != version);
    function.is_published &= function.published.contains_key(&function.last_number);
    function.policies.remove(version);
    function.event_configs.remove(version);
    Ok(())
}

fn edit_latest<'a>(
    context: &Context<'_>,
    function: &'a mut FunctionRecord,
    expected_revision: &Option<String>,
) -> Result<&'a mut StoredVersion> {
    let latest = Arc::make_mut(&mut function.latest);
    revise(context, &mut latest.revision, expected_revision)?;
    latest.modified_ms = now_ms(context)?;
    Ok(latest)
}

/// Adds a version, unless nothing has changed since the last one.
fn publish(
    context: &Context<'_>,
    function: &mut FunctionRecord,
    description: &Option<String>,
) -> Result<()> {
    if !std::mem::replace(&mut function.is_published, true) {
        function.last_number += 1;
        let mut version = StoredVersion::clone(&function.latest);
        version.name = function.last_number.to_string();
        version.config.description = description.clone().unwrap_or(version.config.description);
        revise(context, &mut version.revision, &None)?;
        function.published.insert(function.last_number, Arc::new(version));
    }
    Ok(())
}

fn last_published(name: &FunctionName, function: &FunctionRecord) -> Result<FunctionConfiguration> {
    let version = function.published.get(&function.last_number).ok_or_else(internal_failure)?;
    Ok(configuration(&name.at(&version.name), version))
}
