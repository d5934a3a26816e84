//! CreatePlatformApplication.

use api_sns::errors;
use api_sns::platform::create_platform_application::{Input, Output};
use node_core::service::create::create_once_free;
use raft::command::catalog::CreateResource;

use super::super::{Context, Result};
use crate::view::application_key;

/// One that exists with the same attributes is found.
pub(in super::super) async fn create_platform_application(
    context: &Context<'_>,
    input: Input,
) -> Result<Output> {
    let attributes = input.attributes.into_map();
    let create = CreateResource {
        key: Some(application_key(&input.application)),
        given: attributes.clone(),
        complete: attributes,
        partitions: 1,
        replicas: context.backend.partitions.replicas,
        ..CreateResource::default()
    };
    let (invocation, differs) = (context.invocation.clone(), errors::application_exists);
    create_once_free(context, invocation, create, differs, errors::topic_does_not_exist).await?;
    Ok(Output {
        platform_application_arn: input.application,
    })
}
