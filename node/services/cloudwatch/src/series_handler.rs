//! Answers queries of time series at their partition's leader, from the replica's state.
//!
//! A query needs no log entry. The leader holds a lease before and after the read, or else a
//! majority confirms that it leads. So a query sees every point that was acknowledged before it.

use std::sync::Arc;

use bytes::Bytes;
use futures::TryFutureExt;
use node_core::routing::kinds::{Execution, KindHandler};
use node_core::routing::local::CommandOutcome;
use prost::Message;
use raft::command::series::SeriesCommand;
use raft::group::{Group, ProposeError};
use raft::machine::MachineReply;
use raft::machine::series::is_query;

/// Executes the queries of partitions of time series.
pub struct SeriesHandler;

impl KindHandler for SeriesHandler {
    fn intercept(&self, group: &Arc<Group>, command: &Bytes) -> Option<Execution> {
        if !is_query(command) {
            return None;
        }
        Some(Box::pin(query(group.clone(), command.clone()).map_ok(CommandOutcome::immediate)))
    }
}

async fn query(group: Arc<Group>, command: Bytes) -> Result<MachineReply, ProposeError> {
    if !group.leads_with_lease() {
        group.confirm_leadership().await?;
    }
    let op = SeriesCommand::decode(command).unwrap_or_default().op;
    let found = group.replica().read(|m| m.as_series()?.query(op.as_ref()?, group.time(m)));
    let Some(found) = found else {
        return Ok(MachineReply::Unintelligible);
    };
    // A replica that was closed meanwhile looks empty.
    if !group.leads_with_lease() {
        group.confirm_leadership().await?;
    }
    group.read_payloads(found).await.map(MachineReply::of)
}
