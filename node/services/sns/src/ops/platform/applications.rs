//! ListPlatformApplications, GetPlatformApplicationAttributes, SetPlatformApplicationAttributes and
//! DeletePlatformApplication.

use api_sns::errors;
use api_sns::page::PAGE_LENGTH;
use api_sns::platform::{
    delete_platform_application as delete, get_platform_application_attributes as get,
    list_platform_applications as list, set_platform_application_attributes as set,
};
use node_core::service::change_attributes;
use raft::command::catalog::{CatalogAnswer, CatalogOp, RefusalReason, ResourceKey, ResourceType};

use super::super::{Context, Result, unexpected_reply};
use super::find_application;
use crate::view::{PlatformApplication, application_key, application_of};

pub(in super::super) async fn list_platform_applications(
    context: &Context<'_>,
    input: list::Input,
) -> Result<list::Output> {
    context.catch_up().await?;
    let caller = &context.call.caller;
    let first = ResourceKey {
        resource_type: ResourceType::PlatformApplication.into(),
        account: caller.account.to_string(),
        region: caller.region.to_string(),
        name: String::new(),
    };
    let after = input.page.after().map(|last| application_key(last).name);
    let applications: Vec<_> = context.backend.catalog.read(|catalog| {
        let found = catalog.resources(&first, after.as_deref()).take(PAGE_LENGTH + 1);
        let found = found.filter_map(|record| {
            let application = application_of(record.key.as_ref()?)?;
            Some((application, record.attributes.clone()))
        });
        found.collect()
    });
    Ok(list::Output::new(&input.page, applications.into_iter()))
}

pub(in super::super) async fn get_platform_application_attributes(
    context: &Context<'_>,
    input: get::Input,
) -> Result<get::Output> {
    context.catch_up().await?;
    let missing = errors::application_does_not_exist;
    let application = find_application(context, &input.application, missing).await?;
    Ok(get::Output::new(&application.record.attributes))
}

pub(in super::super) async fn set_platform_application_attributes(
    context: &Context<'_>,
    input: set::Input,
) -> Result<set::Output> {
    let key = application_key(&input.application);
    let missing = errors::application_does_not_exist;
    change_attributes::change::<PlatformApplication>(context, &key, missing, |application| {
        Ok(input.change()?.against(&application.record.attributes))
    })
    .await?;
    Ok(set::Output {})
}

/// One that does not exist is no error. Its endpoints go with it.
pub(in super::super) async fn delete_platform_application(
    context: &Context<'_>,
    input: delete::Input,
) -> Result<delete::Output> {
    let delete = CatalogOp::DeleteResource(application_key(&input.application));
    match context.catalog_answer(delete).await? {
        CatalogAnswer::Done(_) => Ok(delete::Output {}),
        CatalogAnswer::Refused(refusal) if refusal.reason() == RefusalReason::NoSuchResource => {
            Ok(delete::Output {})
        }
        other => Err(unexpected_reply(&other)),
    }
}
