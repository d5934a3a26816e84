//! Updates streams optimistically: computes the new state and writes it with the version it was
//! based on.

use std::sync::Arc;

use api_kinesis::{StreamRef, StreamSettings, errors};
use api_wire::error;
use node_core::service::client::unexpected_reply;
use node_streams::{StreamView, stream_key};
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, RejectionReason, ResourceRecord, SetStream, StreamRecord,
};
use raft::types::Millis;

use super::{Result, current_stream, find_stream};
use crate::ops::Context;

/// Maximum number of attempts when the stream is modified concurrently.
const TRIES: u32 = 16;

/// An update to a stream. Fields that are `None` stay unchanged.
#[derive(Default)]
pub(super) struct Change {
    pub(super) content: Option<StreamRecord>,
    pub(super) settings: Option<StreamSettings>,
}

/// Updates a stream. `work_out` computes the change from the current state and time, or rejects it.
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
            // A retry sees the effect of its first attempt.
            Err(_) if context.may_be_retry() && has_changed(context, &key).await? => {
                return Ok(view);
            }
            Err(error) => return Err(error),
        };
        let settings = change.settings.as_ref();
        let changes = settings.map(|new| view.settings.changes_to(new)).unwrap_or_default();
        if change.content.is_none() && changes.is_empty() {
            return Ok(view);
        }
        let set = SetStream {
            changes,
            replicas: context.backend.partitions.replicas,
            ..SetStream::new(&view.record, change.content)
        };
        match context.catalog_answer(CatalogOp::SetStream(set)).await? {
            CatalogAnswer::Resource(record) => {
                until_known(context, &record).await?;
                return find_stream(context, stream).await;
            }
            CatalogAnswer::Rejected(rejection) => match rejection.reason() {
                RejectionReason::ResourceChanged => {}
                RejectionReason::NoSuchResource => return Err(errors::stream_not_found(stream)),
                RejectionReason::BadPlacement => {
                    let limit = StreamRecord::SHARDS_MAX;
                    return Err(errors::too_many_closed_shards(stream, limit));
                }
                _ => return Err(unexpected_reply(&rejection)),
            },
            other => return Err(unexpected_reply(&other)),
        }
    }
    Err(error::service_unavailable())
}

/// Whether this call has already changed the stream, according to the catalog's remembered answers.
/// The probe names no version, so it never changes anything.
async fn has_changed(
    context: &Context<'_>,
    key: &raft::command::catalog::ResourceKey,
) -> Result<bool> {
    let set = SetStream { key: Some(key.clone()), ..SetStream::default() };
    let answer = context.catalog_answer(CatalogOp::SetStream(set)).await?;
    Ok(matches!(answer, CatalogAnswer::Resource(_)))
}

/// Waits until this node's catalog has this version of the record or a later one.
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
