//! Reads time series at their partition's leader, from its state. No read goes through the log.

use std::sync::Arc;

use bytes::Bytes;
use prost::Message;
use raft::command::series::SeriesCommand;
use raft::group::{Group, ProposeError};
use raft::machine::Reply;

/// Answers a query with everything that was acknowledged before the call.
pub(super) async fn query(group: Arc<Group>, command: Bytes) -> Result<Reply, ProposeError> {
    if !group.leads_with_lease() {
        group.confirmed().await?;
    }
    let op = SeriesCommand::decode(command).unwrap_or_default().op;
    let found = group.replica().read(|m| m.as_series()?.query(op.as_ref()?, group.time(m)));
    let Some(found) = found else {
        return Ok(Reply::Unintelligible);
    };
    // A replica that was closed meanwhile looks empty.
    if !group.leads_with_lease() {
        group.confirmed().await?;
    }
    group.read_payloads(found).await.map(Reply::of)
}
