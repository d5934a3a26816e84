//! Publishes, reads, lists and deletes the versions of layers, and adds them to functions.

use std::sync::Arc;

use api_lambda::archive::{LAYERS_MAX, UNZIPPED_BYTES_MAX};
use api_lambda::*;
use api_wire::error::{ApiError, internal_failure, service_unavailable};
use api_wire::validation::Enumeration;
use bytes::Bytes;
use node_core::routing::catalog::ResourceView;
use node_core::service::create::create_once_free;
use raft::command::catalog::CreateResource;

use super::sources::{fetch, upload};
use super::{Page, Result, now_ms, timestamp};
use crate::function::layer::{LayerName, LayerRecord, LayerVersion, foreign_layer, version_number};
use crate::function::{FunctionName, StoredVersion, UsedLayer};
use crate::{Context, zip_file};

pub(crate) async fn publish_layer_version(
    context: &Context<'_>,
    input: PublishLayerVersionInput,
) -> Result<PublishLayerVersionOutput> {
    let name = &named(context, &input.layer_name)?;
    let is_own = name.key.account == context.call.caller.account.as_str();
    ensure!(is_own, "A layer cannot be published in another account.");
    let source = FunctionCode {
        zip_file: input.content.zip_file,
        s3_bucket: input.content.s3_bucket,
        s3_key: input.content.s3_key,
        s3_object_version: input.content.s3_object_version,
        s3_object_storage_mode: input.content.s3_object_storage_mode,
        image_uri: None,
        source_kms_key_arn: None,
    };
    let (zip, _slot) = fetch(context, source).await?;
    let code = zip_file::check(context.backend, &name.key.name, zip.clone()).await?;
    let architectures = input.compatible_architectures;
    let version = Arc::new(LayerVersion {
        created_ms: now_ms(context)?,
        code,
        description: input.description.unwrap_or_default(),
        license: input.license_info,
        runtimes: input.compatible_runtimes,
        architectures: architectures.map(|all| all.iter().map(Architecture::to_string).collect()),
    });
    let add = |layer: &mut LayerRecord| {
        layer.last_number += 1;
        layer.versions.insert(layer.last_number, version.clone());
    };
    let commit = async {
        create_if_missing(context, name).await?;
        change(context, name, add).await
    };
    // An SDK's retry gets the version of the first attempt, which has other code.
    let id = version.code.id.as_str();
    let uses = |layer: &LayerRecord| layer.versions.values().any(|one| one.code.id == id);
    let after = upload(context, &name.key, id, &zip, commit, uses).await?;
    let version = after.versions.get(&after.last_number).ok_or_else(internal_failure)?;
    let shown = described(context, name, after.last_number, version)?;
    Ok(PublishLayerVersionOutput {
        content: shown.content,
        layer_arn: shown.layer_arn,
        layer_version_arn: shown.layer_version_arn,
        description: shown.description,
        created_date: shown.created_date,
        version: shown.version,
        compatible_architectures: shown.compatible_architectures,
        compatible_runtimes: shown.compatible_runtimes,
        license_info: shown.license_info,
    })
}

pub(crate) async fn get_layer_version(
    context: &Context<'_>,
    input: GetLayerVersionInput,
) -> Result<GetLayerVersionOutput> {
    let name = LayerName::parse(&context.call.caller, &input.layer_name);
    get(context, &name, version_number(&input.version_number)?).await
}

pub(crate) async fn get_layer_version_by_arn(
    context: &Context<'_>,
    input: GetLayerVersionByArnInput,
) -> Result<GetLayerVersionByArnOutput> {
    let (name, number) = LayerName::with_number(&input.arn)?;
    get(context, &name, number).await
}

/// A missing version is no error on AWS. The sweeper deletes the code once no function lists it.
pub(crate) async fn delete_layer_version(
    context: &Context<'_>,
    input: DeleteLayerVersionInput,
) -> Result {
    let name = named(context, &input.layer_name)?;
    let number = version_number(&input.version_number)?;
    context.catch_up().await?;
    if find_version(context, &name, number).is_some() {
        change(context, &name, |layer| drop(layer.versions.remove(&number))).await?;
    }
    Ok(EmptyOutput {})
}

pub(crate) async fn list_layer_versions(
    context: &Context<'_>,
    input: ListLayerVersionsInput,
) -> Result<ListLayerVersionsOutput> {
    let name = named(context, &input.layer_name)?;
    let page = Page::new(context, input.marker, input.max_items)?;
    let filter = Compatibility::new(input.compatible_runtime, input.compatible_architecture);
    context.catch_up().await?;
    let layer = find(context, &name);
    let all = layer.iter().flat_map(|layer| filter.newest_first(layer)).map(|(number, version)| {
        (format!("{:020}", u64::MAX - number), listed(&name, number, version))
    });
    let (layer_versions, next_marker) = page.take(all);
    Ok(ListLayerVersionsOutput { next_marker, layer_versions })
}

pub(crate) async fn list_layers(
    context: &Context<'_>,
    input: ListLayersInput,
) -> Result<ListLayersOutput> {
    // On AWS, a layer that was made by publishing a version has no state either.
    if input.states.is_some_and(|states| !states.contains(&LayerStateFilter::None)) {
        return Ok(ListLayersOutput { next_marker: None, layers: Some(Vec::new()) });
    }
    let page = Page::new(context, input.marker, input.max_items)?;
    let filter = Compatibility::new(input.compatible_runtime, input.compatible_architecture);
    context.catch_up().await?;
    let caller = &context.call.caller;
    let own = |name: &str| LayerName::new(caller.account.as_str(), caller.region.as_str(), name);
    let prefix = own("").key;
    let next = |after: &LayerName| {
        let catalog = &context.backend.catalog;
        let key = catalog.read(|c| c.resources(&prefix, Some(&after.key.name)).next()?.key.clone());
        key.map(|key| LayerName { key })
    };
    let all = std::iter::successors(next(&own(&page.after)), next).filter_map(|name| {
        let layer = find(context, &name)?;
        let (number, version) = filter.newest_first(&layer).next()?;
        let item = LayersListItem {
            layer_name: Some(name.name().to_owned()),
            layer_arn: Some(name.arn()),
            latest_matching_version: Some(listed(&name, number, version)),
            ..LayersListItem::default()
        };
        Some((name.name().to_owned(), item))
    });
    let (layers, next_marker) = page.take(all);
    Ok(ListLayersOutput { next_marker, layers })
}

/// Finds the versions in a function's `Layers`. The local catalog must have caught up.
pub(super) fn resolve(
    context: &Context<'_>,
    function: &FunctionName,
    arns: &[String],
) -> Result<Vec<UsedLayer>> {
    ensure!(arns.len() <= LAYERS_MAX, "Cannot reference more than {LAYERS_MAX} layers.");
    let (mut used, mut seen) = (Vec::new(), Vec::<(LayerName, &String)>::new());
    for arn in arns {
        let (name, number) = LayerName::with_number(arn)?;
        if name.key.account != function.key.account {
            return Err(foreign_layer(arn));
        }
        let region = &function.key.region;
        ensure!(
            name.key.region == *region,
            "Layers are not in the same region as the function. Layers are expected to be in \
             region {region}."
        );
        let missing = || errors::invalid(format!("Layer version {arn} does not exist."));
        let version = find_version(context, &name, number).ok_or_else(missing)?;
        if let Some((_, first)) = seen.iter().find(|(other, _)| *other == name) {
            return Err(errors::invalid(format!(
                "Two different versions of the same layer are not allowed to be referenced in the \
                 same function. {first} and {arn} are versions of the same layer."
            )));
        }
        used.push(UsedLayer { arn: name.version_arn(number), code: version.code.clone() });
        seen.push((name, arn));
    }
    Ok(used)
}

/// Checks the size of a function's code and its layers together.
pub(super) fn check_size(version: &StoredVersion) -> Result<()> {
    let layers: u64 = version.config.layers.iter().map(|layer| layer.code.unzipped_bytes).sum();
    let all = layers + version.code.unzipped_bytes;
    ensure!(
        layers <= UNZIPPED_BYTES_MAX,
        "Layers consume more than the available size of {UNZIPPED_BYTES_MAX} bytes"
    );
    ensure!(
        all <= UNZIPPED_BYTES_MAX,
        "Function code combined with layers exceeds the maximum allowed size of \
         {UNZIPPED_BYTES_MAX} bytes. The actual size is {all} bytes."
    );
    Ok(())
}

/// The `CompatibleRuntime` and `CompatibleArchitecture` of a list.
struct Compatibility {
    runtime: Option<String>,
    architecture: Option<String>,
}

impl Compatibility {
    fn new(runtime: Option<String>, architecture: Option<Architecture>) -> Self {
        Self { runtime, architecture: architecture.as_ref().map(Architecture::to_string) }
    }

    fn newest_first<'a>(
        &'a self,
        layer: &'a LayerRecord,
    ) -> impl Iterator<Item = (u64, &'a LayerVersion)> {
        let has = |all: &Option<Vec<String>>, wanted: &Option<String>| {
            wanted.as_ref().is_none_or(|wanted| all.iter().flatten().any(|one| one == wanted))
        };
        let all = layer.versions.iter().rev().map(|(number, version)| (*number, &**version));
        all.filter(move |(_, version)| {
            has(&version.runtimes, &self.runtime) && has(&version.architectures, &self.architecture)
        })
    }
}

fn named(context: &Context<'_>, given: &str) -> Result<LayerName> {
    let name = LayerName::parse(&context.call.caller, given);
    check_region(context, &name).map(|()| name)
}

fn check_region(context: &Context<'_>, name: &LayerName) -> Result<()> {
    let (own, other) = (context.call.caller.region.as_str(), &name.key.region);
    let message = || format!("Layers from '{other}' are not reachable in this region ('{own}')");
    if other == own { Ok(()) } else { Err(errors::not_found(message())) }
}

fn not_found() -> ApiError {
    errors::not_found("The resource you requested does not exist.")
}

fn find(context: &Context<'_>, name: &LayerName) -> Option<Arc<ResourceView<LayerRecord>>> {
    context.backend.catalog.local_resource(&name.key)
}

fn find_version(context: &Context<'_>, name: &LayerName, number: u64) -> Option<Arc<LayerVersion>> {
    find(context, name)?.versions.get(&number).cloned()
}

async fn get(
    context: &Context<'_>,
    name: &LayerName,
    number: u64,
) -> Result<GetLayerVersionOutput> {
    check_region(context, name)?;
    context.catch_up().await?;
    match find_version(context, name, number) {
        Some(version) => described(context, name, number, &version),
        None if name.key.account == context.call.caller.account.as_str() => Err(not_found()),
        None => Err(foreign_layer(&name.version_arn(number))),
    }
}

async fn create_if_missing(context: &Context<'_>, name: &LayerName) -> Result<()> {
    if find(context, name).is_none() {
        let command = CreateResource { key: Some(name.key.clone()), ..CreateResource::default() };
        create_once_free(context, Bytes::new(), command, internal_failure, service_unavailable)
            .await?;
    }
    Ok(())
}

async fn change(
    context: &Context<'_>,
    name: &LayerName,
    edit: impl Fn(&mut LayerRecord) + Sync,
) -> Result<LayerRecord> {
    let edit = |layer: &mut LayerRecord| -> Result<()> {
        edit(layer);
        Ok(())
    };
    context.edit(&name.key, &not_found, &edit, LayerRecord::attributes).await
}

fn listed(name: &LayerName, number: u64, version: &LayerVersion) -> LayerVersionsListItem {
    let architectures = version.architectures.as_ref();
    LayerVersionsListItem {
        layer_version_arn: Some(name.version_arn(number)),
        version: Some(number),
        description: Some(version.description.clone()),
        created_date: Some(timestamp(version.created_ms)),
        compatible_architectures: architectures
            .map(|all| all.iter().filter_map(|one| Architecture::parse(one)).collect()),
        compatible_runtimes: version.runtimes.clone(),
        license_info: version.license.clone(),
    }
}

fn described(
    context: &Context<'_>,
    name: &LayerName,
    number: u64,
    version: &LayerVersion,
) -> Result<GetLayerVersionOutput> {
    let item = listed(name, number, version);
    Ok(GetLayerVersionOutput {
        content: Some(LayerVersionContentOutput {
            location: Some(zip_file::download::url(context, &name.key, &version.code.id)?),
            code_sha256: Some(version.code.sha256.clone()),
            code_size: i64::try_from(version.code.bytes).ok(),
            ..LayerVersionContentOutput::default()
        }),
        layer_arn: Some(name.arn()),
        layer_version_arn: item.layer_version_arn,
        description: item.description,
        created_date: item.created_date,
        version: item.version,
        compatible_architectures: item.compatible_architectures,
        compatible_runtimes: item.compatible_runtimes,
        license_info: item.license_info,
    })
}
