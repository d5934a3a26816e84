//! Changes of streams: what a stream is to be is worked out here, and written with the version that
//! it was made from.

use std::sync::Arc;

use api_kinesis::{StreamRef, StreamSettings, errors};
use api_wire::error;
use node_core::service::client::unexpected_reply;
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, RejectionReason, ResourceRecord, SetStream, StreamRecord,
};
use raft::types::Millis;

use super::{Result, current_stream, find_stream};
use crate::ops::Context;
use crate::view::{StreamView, stream_key};

/// How often a change is worked out anew because the stream has changed meanwhile.
const TRIES: u32 = 16;

/// What is to change. What is none stays.
#[derive(Default)]
pub(super) struct Change {
    pub(super) content: Option<StreamRecord>,
    pub(super) settings: Option<StreamSettings>,
}

/// Changes a stream. `work_out` says from what it is and the time what it is to be, or rejects.
pub(super) async fn change_stream(
    context: &Context<'_>,
    stream: &StreamRef,
    work_out: impl Fn(&StreamView, Millis) -> Result<Change>,
) -> Result<Arc<StreamView>> {
    let key = stream_key(stream);
    for _ in 0..TRIES {
        let view = current_stream(context, stream).await?;
        let change = match work_out(&view, context.backend.catalog.time()) {
            Ok(change) => change,
            // A repeated call finds what the first one has done.
            Err(_) if context.may_be_retry() && has_changed(context, &key).await? => {
                return Ok(view);
            }
            Err(error) => return Err(error),
        };
        let settings = change.settings.as_ref();
        let changes = settings
            .map(|new| view.settings.changes_to(new))
            .unwrap_or_default();
        if change.content.is_none() && changes.is_empty() {
            return Ok(view);
        }
        let set = SetStream {
            key: Some(key.clone()),
            version: view.record.version,
            stream: change.content,
            changes,
            replicas: context.backend.partitions.replicas,
            ..SetStream::default()
        };
        match context.catalog_answer(CatalogOp::SetStream(set)).await? {
            CatalogAnswer::Resource(record) => {
                until_known(context, &record).await?;
                return find_stream(context, stream).await;
            }
            CatalogAnswer::Rejected(rejection) => match rejection.reason() {
                RejectionReason::ResourceChanged => {}
                RejectionReason::NoSuchResource => return Err(errors::stream_not_found(stream)),
                _ => return Err(unexpected_reply(&rejection)),
            },
            other => return Err(unexpected_reply(&other)),
        }
    }
    Err(error::service_unavailable())
}

/// Whether the same call has changed the stream before. The catalog remembers that. If it has
/// not, this names no version, and changes nothing.
async fn has_changed(
    context: &Context<'_>,
    key: &raft::command::catalog::ResourceKey,
) -> Result<bool> {
    let set = SetStream {
        key: Some(key.clone()),
        ..SetStream::default()
    };
    let answer = context.catalog_answer(CatalogOp::SetStream(set)).await?;
    Ok(matches!(answer, CatalogAnswer::Resource(_)))
}

/// Returns when this node's catalog has a record, or a later one.
async fn until_known(context: &Context<'_>, record: &ResourceRecord) -> Result<()> {
    let key = record.key.clone().unwrap_or_default();
    let until = tokio::time::Instant::now() + context.backend.limits.timeout;
    let is_known = |c: &raft::machine::catalog::Catalog| {
        let known = c.resource(&key);
        known.is_none_or(|known| known.version >= record.version)
    };
    match context.backend.catalog.comes_true(until, is_known).await {
        true => Ok(()),
        false => Err(error::service_unavailable()),
    }
}
