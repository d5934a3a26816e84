//! Answers the queries of a video stream at its leader, from the replica's state.
//!
//! A query needs no log entry. The leader holds a lease before and after the read, or else a
//! majority confirms that it leads. So a query sees every fragment that was acknowledged before it.

use std::time::Duration;

use bytes::Bytes;
use node_core::routing::kinds::{Execution, KindHandler};
use node_core::routing::local::{CommandOutcome, LocalExecutor};
use prost::Message;
use raft::command::video::{VideoCommand, VideoOp};
use raft::group::ProposeError;
use raft::machine::MachineReply;
use raft::types::GroupId;
use tokio::time::Instant;

/// Executes the queries of video streams.
pub struct VideoHandler;

impl KindHandler for VideoHandler {
    fn receive(
        &self,
        local: &LocalExecutor,
        id: GroupId,
        command: Bytes,
        wait: Duration,
    ) -> Execution {
        Box::pin(query(local.clone(), id, command, wait))
    }
}

/// Answers a query. If it finds no fragment, it waits up to `wait` for one.
async fn query(
    local: LocalExecutor,
    id: GroupId,
    command: Bytes,
    wait: Duration,
) -> Result<CommandOutcome, ProposeError> {
    let deadline = Instant::now() + wait;
    let op = VideoCommand::decode(command).unwrap_or_default().op;
    let group = local.open(id).await?;
    loop {
        group.note_use();
        let (mut applied, seen) = (group.replica().applied(), group.leadership());
        if !group.leads_with_lease() {
            group.confirm_leadership().await?;
        }
        // The retention may have changed. The leader puts new settings before any command.
        if local.newer_settings(&group).is_some() {
            group.propose(VideoCommand::encoded(VideoOp::Expire(()))).await?;
        }
        applied.mark_unchanged();
        let found = group.replica().read(|m| m.as_video()?.query(op.as_ref()?, group.time(m)));
        // A replica that was closed meanwhile looks empty.
        if !group.leads_with_lease() {
            group.confirm_leadership().await?;
        }
        let Some(found) = found else {
            return Ok(CommandOutcome::immediate(MachineReply::Unintelligible));
        };
        let reply = group.read_payloads(found).await?;
        if !reply.fragments.is_empty() || reply.resume.is_some() || Instant::now() >= deadline {
            return Ok(CommandOutcome::immediate(MachineReply::of(reply)));
        }
        tokio::select! {
            // The order does not matter: every branch only triggers another read.
            biased;
            changed = applied.changed() => changed.map_err(|_| ProposeError::Stopped)?,
            () = group.leadership_changed(seen) => {}
            () = tokio::time::sleep_until(deadline) => {}
        }
    }
}
