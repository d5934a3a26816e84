//! Updates streams optimistically: computes the new state and writes it with the version it was
//! based on.

use std::sync::Arc;

use api_kinesis::{StreamRef, StreamSettings, errors};
use node_core::service::client::unexpected_reply;
use node_streams::StreamView;
use raft::command::catalog::{
    CatalogOp, CatalogRejection, RejectionReason, SetStream, StreamRecord,
};
use raft::types::Millis;

use super::{Result, find_stream};
use crate::ops::Context;

/// An update to a stream. Fields that are `None` stay unchanged.
#[derive(Default)]
pub(super) struct StreamChange {
    pub(super) content: Option<StreamRecord>,
    pub(super) settings: Option<StreamSettings>,
}

/// Updates a stream. `work_out` computes the change from the current state and time, or rejects it.
pub(super) async fn change_stream(
    context: &Context<'_>,
    stream: &StreamRef,
    work_out: impl Fn(&StreamView, Millis) -> Result<StreamChange> + Sync,
) -> Result<Arc<StreamView>> {
    let plan = || async {
        let view = find_stream(context, stream).await?;
        let change = work_out(&view, context.backend.catalog.time())?;
        let settings = change.settings.as_ref();
        let changes = settings.map(|new| view.settings.changes_to(new)).unwrap_or_default();
        if change.content.is_none() && changes.is_empty() {
            return Ok(None);
        }
        Ok(Some(CatalogOp::SetStream(SetStream {
            changes,
            replicas: context.backend.partitions.replicas,
            ..SetStream::new(&view.record, change.content)
        })))
    };
    let rejected = |rejection: &CatalogRejection| match rejection.reason() {
        RejectionReason::NoSuchResource => errors::stream_not_found(stream),
        RejectionReason::BadPlacement => {
            errors::too_many_closed_shards(stream, StreamRecord::SHARDS_MAX)
        }
        _ => unexpected_reply(rejection),
    };
    context.update_catalog(plan, rejected).await?;
    find_stream(context, stream).await
}
