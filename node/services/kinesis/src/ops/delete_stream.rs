//! `DeleteStream`.

use api_kinesis::{DeleteStreamInput, EmptyOutput, OnStream, errors};
use node_core::service::client::unexpected_reply;
use node_streams::{StreamViewExt, stream_key};
use raft::command::catalog::{CatalogAnswer, CatalogOp, RejectionReason};

use super::consumers::wait_for_unique_arns;
use super::{Result, current_stream};
use crate::ops::Context;

pub(super) async fn delete_stream(
    context: &Context<'_>,
    input: OnStream<DeleteStreamInput>,
) -> Result<EmptyOutput> {
    let OnStream { stream, request } = input;
    let is_enforced = request.enforce_consumer_deletion.unwrap_or(false);
    match current_stream(context, &stream).await {
        Ok(view) if is_enforced => wait_for_unique_arns(context, &view).await,
        Ok(view) if view.content().consumers.is_empty() => {}
        Ok(_) => return Err(errors::stream_has_consumers(&stream)),
        // The call may be a retry. The catalog remembers its first answer.
        Err(error) if error.is(&errors::RESOURCE_NOT_FOUND) && context.may_be_retry() => {}
        Err(error) => return Err(error),
    }
    let delete = CatalogOp::DeleteResource(stream_key(&stream));
    match context.catalog_answer(delete).await? {
        CatalogAnswer::Done(_) => Ok(EmptyOutput {}),
        CatalogAnswer::Rejected(rejection)
            if rejection.reason() == RejectionReason::NoSuchResource =>
        {
            Err(errors::stream_not_found(&stream))
        }
        other => Err(unexpected_reply(&other)),
    }
}
