//! Answers reads of a shard at its leader, from the replica's state.
//!
//! A read needs no log entry. The leader holds a lease before and after it, or else a majority
//! confirms that it leads. A read that finds no record may wait for one. Shards also hold logs,
//! code and the buffers of delivery streams, so their readers pass here too.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use node_core::routing::kinds::{Execution, KindHandler, answered};
use node_core::routing::local::{CommandOutcome, LocalExecutor};
use prost::Message;
use raft::command::log_streams::lists_streams;
use raft::command::shard::{
    ExpireRecords, ReadRecords, RecordsPage, ShardAnswer, ShardCommand, ShardOp, ShardReply,
};
use raft::group::{Group, ProposeError};
use raft::machine::MachineReply;
use raft::types::{GroupId, Millis};
use tokio::time::Instant;

use crate::read_limits::ShardReaders;

/// Executes the reads of shards.
#[derive(Default)]
pub struct ShardHandler {
    readers: Arc<ShardReaders>,
}

impl KindHandler for ShardHandler {
    /// Lists log streams. Without a lease, the command is proposed like a write.
    fn intercept(&self, group: &Arc<Group>, command: &Bytes) -> Option<Execution> {
        // The lease is checked first, so the state has everything that was acknowledged under it.
        if !lists_streams(command) || !group.leads_with_lease() {
            return None;
        }
        group.replica().read(|machine| machine.as_shard()?.query_log_streams(command)).map(answered)
    }

    /// Reads records, and waits up to `wait` for the first one.
    fn receive(
        &self,
        local: &LocalExecutor,
        id: GroupId,
        command: Bytes,
        wait: Duration,
    ) -> Execution {
        let (local, readers, begun) = (local.clone(), self.readers.clone(), Instant::now());
        Box::pin(async move {
            let Some(ShardOp::Read(request)) = operation(&command) else {
                return Ok(CommandOutcome::immediate(MachineReply::Unintelligible));
            };
            let group = local.open(id).await?;
            if group.leadership().leads
                && let Err(rejection) = readers.admit(id, &request)
            {
                return Ok(CommandOutcome::immediate(reply(ShardAnswer::Rejected(
                    rejection.into(),
                ))));
            }
            if !group.leads_with_lease() {
                // A leader that was just elected may not have applied its old settings yet.
                group.confirm_leadership().await?;
            }
            // Under the old retention, the reader would skip records that are still kept. The
            // leader puts new settings before any command.
            if lacks_longer_retention(&local, &group) == Some(true) {
                group.propose(ShardCommand::encoded(ShardOp::Expire(ExpireRecords {}))).await?;
            }
            let (records, waited) = read_or_wait(&group, &request, begun + wait).await?;
            let answer = match readers.record_reply(id, &request, &records) {
                Ok(()) => ShardAnswer::Records(records),
                Err(rejection) => ShardAnswer::Rejected(rejection.into()),
            };
            Ok(CommandOutcome { reply: reply(answer), waited })
        })
    }
}

/// Whether the catalog has a longer retention for a shard than its machine has.
fn lacks_longer_retention(local: &LocalExecutor, shard: &Group) -> Option<bool> {
    let ShardOp::Configure(newer) = operation(&local.newer_settings(shard)?)? else {
        return None;
    };
    let retention = shard.replica().read(|machine| machine.as_shard()?.retention())?;
    Some(Millis(newer.retention_ms) > retention)
}

fn reply(answer: ShardAnswer) -> MachineReply {
    MachineReply::of(ShardReply { answer: Some(answer) })
}

fn operation(command: &Bytes) -> Option<ShardOp> {
    ShardCommand::decode(command.clone()).ok()?.op
}

/// Reads the available records, or waits for some until the deadline. Also returns the time spent
/// waiting.
async fn read_or_wait(
    group: &Group,
    request: &ReadRecords,
    deadline: Instant,
) -> Result<(RecordsPage, Duration), ProposeError> {
    let mut waited = Duration::ZERO;
    loop {
        group.note_use();
        let mut applied = group.replica().applied();
        applied.mark_unchanged();
        let seen = group.leadership();
        let records = read(group, request).await?;
        let span = records.span.unwrap_or_default();
        let is_end = span.is_closed && records.next >= span.end;
        let is_complete = !records.records.is_empty() || is_end || request.records_max == 0;
        if is_complete || Instant::now() >= deadline {
            return Ok((records, waited));
        }
        let idle = Instant::now();
        tokio::select! {
            // The order does not matter: every branch only triggers another read.
            biased;
            _ = applied.changed() => {}
            () = group.leadership_changed(seen) => {}
            () = tokio::time::sleep_until(deadline) => {}
        }
        waited += idle.elapsed();
    }
}

/// Reads everything that was acknowledged before the call. A leader without a lease confirms with a
/// majority.
async fn read(group: &Group, request: &ReadRecords) -> Result<RecordsPage, ProposeError> {
    loop {
        let has_lease = group.leads_with_lease();
        if !has_lease {
            group.confirm_leadership().await?;
        }
        let found = group.replica().read(|machine| {
            let (shard, now) = (machine.as_shard()?, group.time(machine));
            let load = (request.records_max == 0 && request.since_ms > 0)
                .then(|| shard.load_since(Millis(request.since_ms)));
            let buffer = shard.buffer().filter(|_| request.records_max == 0);
            Some((shard.read(request, now), load, buffer.cloned().map(Box::new)))
        });
        let (found, load, buffer) = found.ok_or(ProposeError::Stopped)?;
        let records = RecordsPage { load, buffer, ..group.read_payloads(found).await? };
        // A lease that expired during the read proves nothing.
        if !has_lease || group.leads_with_lease() {
            return Ok(records);
        }
    }
}
