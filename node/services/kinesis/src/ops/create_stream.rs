//! `CreateStream`.

use api_kinesis::{CreateStream, EmptyOutput, errors};
use node_core::service::create::create_once_free;
use node_streams::stream_key;
use raft::command::catalog::CreateResource;

use super::Result;
use crate::ops::Context;
use crate::streams::{SHARDS_MAX, first_shards};

/// The attribute that identifies the call that created a stream. Any other call finds that the
/// stream exists.
const MADE_BY: &str = "MadeBy";

pub(super) async fn create_stream(
    context: &Context<'_>,
    input: CreateStream,
) -> Result<EmptyOutput> {
    let CreateStream { stream, shards, settings, tags } = input;
    let shards = shards as usize;
    if shards > SHARDS_MAX {
        return Err(errors::too_many_shards(&stream, 0, shards, SHARDS_MAX));
    }
    let made_by = (MADE_BY.to_owned(), hex::encode(&context.invocation));
    let mut complete = settings.attributes();
    complete.extend([made_by.clone()]);
    let command = CreateResource {
        key: Some(stream_key(&stream)),
        given: [made_by].into(),
        complete,
        tags,
        partitions: 0,
        replicas: context.backend.partitions.replicas,
        stream: Some(first_shards(shards, context.backend.catalog.time())),
        ..CreateResource::default()
    };
    let exists = || errors::stream_exists(&stream);
    let gone = || errors::stream_not_found(&stream);
    create_once_free(context, context.invocation.clone(), command, exists, gone).await?;
    Ok(EmptyOutput {})
}
