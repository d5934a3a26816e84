//! Reads records at their shard's leader, from its state. No read goes through the log.

use std::time::Duration;

use bytes::Bytes;
use futures::FutureExt;
use futures::future::BoxFuture;
use prost::Message;
use raft::command::shard::{
    Expire, ReadRecords, Records, ShardAnswer, ShardCommand, ShardOp, ShardReply,
};
use raft::group::{Group, ProposeError};
use raft::machine::Reply;
use raft::types::{GroupId, Millis};
use tokio::time::Instant;

use super::local::{Done, Local};

impl Local {
    /// Reads records from a shard that this node leads, and waits up to `wait` for the first one.
    pub(super) fn read_records(
        &self,
        id: GroupId,
        command: Bytes,
        wait: Duration,
    ) -> BoxFuture<'static, Result<Done, ProposeError>> {
        let (local, begun) = (self.clone(), Instant::now());
        async move {
            let Some(ShardOp::Read(question)) = operation(&command) else {
                return Ok(Done::at_once(Reply::Unintelligible));
            };
            let group = local.open(id).await?;
            if group.leadership().leads
                && let Err(rejection) = local.readers.admit(id, &question)
            {
                return Ok(Done::at_once(reply(ShardAnswer::Rejected(rejection.into()))));
            }
            if !group.leads_with_lease() {
                // A leader that was just elected may not have applied its old settings yet.
                group.confirmed().await?;
            }
            // The reader would pass over records that are still kept. Any command brings settings.
            if local.lacks_longer_retention(&group) == Some(true) {
                group.propose(ShardCommand::own(ShardOp::Expire(Expire {}))).await?;
            }
            let (records, waited) = read_soon(&group, &question, begun + wait).await?;
            let answer = match local.readers.give(id, &question, &records) {
                Ok(()) => ShardAnswer::Records(records),
                Err(rejection) => ShardAnswer::Rejected(rejection.into()),
            };
            let reply = reply(answer);
            Ok(Done { reply, waited })
        }
        .boxed()
    }

    /// Whether the catalog has a longer retention for a shard than its machine has.
    fn lacks_longer_retention(&self, shard: &Group) -> Option<bool> {
        let ShardOp::Configure(newer) = operation(&self.newer_settings(shard)?)? else {
            return None;
        };
        let retention = shard.replica().read(|machine| machine.as_shard()?.retention())?;
        Some(Millis(newer.retention_ms) > retention)
    }
}

fn reply(answer: ShardAnswer) -> Reply {
    Reply::of(ShardReply { answer: Some(answer) })
}

fn operation(command: &Bytes) -> Option<ShardOp> {
    ShardCommand::decode(command.clone()).ok()?.op
}

/// Reads the available records, or waits for some until the deadline. Also returns the time spent
/// waiting.
async fn read_soon(
    group: &Group,
    question: &ReadRecords,
    deadline: Instant,
) -> Result<(Records, Duration), ProposeError> {
    let mut waited = Duration::ZERO;
    loop {
        group.note_use();
        let mut applied = group.replica().applied();
        applied.mark_unchanged();
        let seen = group.leadership();
        let records = read(group, question).await?;
        let span = records.span.unwrap_or_default();
        let is_end = span.is_closed && records.next >= span.end;
        let is_all = !records.records.is_empty() || is_end || question.records_max == 0;
        if is_all || Instant::now() >= deadline {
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
async fn read(group: &Group, question: &ReadRecords) -> Result<Records, ProposeError> {
    loop {
        let has_lease = group.leads_with_lease();
        if !has_lease {
            group.confirmed().await?;
        }
        let found = group.replica().read(|machine| {
            let (shard, now) = (machine.as_shard()?, group.time(machine));
            let load = (question.records_max == 0 && question.since_ms > 0)
                .then(|| shard.load_since(Millis(question.since_ms)));
            let buffer = shard.buffer().filter(|_| question.records_max == 0);
            Some((shard.read(question, now), load, buffer.cloned().map(Box::new)))
        });
        let (found, load, buffer) = found.ok_or(ProposeError::Stopped)?;
        let records = Records { load, buffer, ..group.read_payloads(found).await? };
        // A lease that expired during the read proves nothing.
        if !has_lease || group.leads_with_lease() {
            return Ok(records);
        }
    }
}
