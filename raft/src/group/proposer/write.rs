//! Writes a batch to the log and answers those who wait for its commands.

use std::sync::atomic::Ordering;
use std::time::Duration;

use futures::stream::StreamExt;
use openraft::async_runtime::WatchReceiver;
use openraft::errors::{ClientWriteError, Fatal, ForwardReason, RaftError};
use openraft::{Instant, RaftMetrics};

use super::{Gatherer, Unread, Waiting};
use crate::command::Batch;
use crate::group::replica::Replica;
use crate::group::types::{Payload, Replies, TypeConfig};
use crate::group::{ProposeError, RaftHandle};
use crate::level::Level;
use crate::machine::Reply;

/// Replies of one batch that are read at a time.
const READ_AT_ONCE: usize = 4;
/// openraft's leaders take entries only if a majority has answered them recently. The leader of a
/// quiet group gets there with one heartbeat. How often that is tried, and how long it may take.
const HEARTBEATS_MAX: u32 = 20;
const ANSWER_MAX: Duration = Duration::from_millis(15);

impl Gatherer {
    /// Answers what can be answered at once, and gives back the rest.
    pub(super) async fn write(&self, batch: Batch, level: Level, waiting: Waiting) -> Unread {
        let flight = self.of_node.begin(waiting.len());
        let begun = tokio::time::Instant::now();
        let appended = append(&self.raft, &self.replica, Payload::formed(batch, level)).await;
        drop(flight);
        let callers = self.meter.unanswered.load(Ordering::Relaxed);
        self.meter.linger.note_applied(callers, begun.elapsed());
        match appended {
            Ok(Replies(mut replies)) => {
                // The prelude's replies come first and interest nobody.
                let own = replies.len() - waiting.len();
                let mut unread = Vec::new();
                for (reply_to, reply) in waiting.into_iter().zip(replies.drain(own..)) {
                    match reply {
                        Reply::Pending(reply) => unread.push((reply_to, reply)),
                        reply => reply_to.send(Ok(reply)),
                    }
                }
                unread
            }
            Err(error) => {
                for reply_to in waiting {
                    reply_to.send(Err(error.clone()));
                }
                Unread::new()
            }
        }
    }

    /// Reads what replies lack, but for callers who have left. Returns how many there were.
    pub(super) async fn complete(&self, unread: Unread) -> usize {
        let count = unread.len();
        let each = futures::stream::iter(unread);
        each.for_each_concurrent(READ_AT_ONCE, async |(reply_to, reply)| {
            if !reply_to.is_closed() {
                let read = self.replica.read_files(&self.env.io, move || reply.read()).await;
                reply_to.send(read);
            }
        })
        .await;
        count
    }
}

/// Appends a batch to the log of a group that this node leads. Gives the replies once it is
/// applied here.
pub(in crate::group) async fn append(
    raft: &RaftHandle,
    replica: &Replica,
    payload: Payload,
) -> Result<Replies, ProposeError> {
    let write = |raft: RaftHandle| {
        let payload = payload.clone();
        async move { raft.client_write(payload).await }
    };
    if lacks_lease(raft) {
        // An error is that of the write, too.
        let _ = renew_lease(raft).await;
    }
    match with_lease(raft, write).await {
        Ok(written) => Ok(written.data),
        // If it was discarded, it may still be committed by the next leader; the invocation tells a
        // repetition.
        Err(RaftError::APIError(
            ClientWriteError::ForwardToLeader(forward)
            | ClientWriteError::LogEntryDiscarded(forward),
        )) => Err(ProposeError::NotLeader(forward.leader_id)),
        Err(_) if replica.has_ended() && replica.broken().is_some() => {
            Err(ProposeError::Quarantined)
        }
        Err(_) => Err(ProposeError::Stopped),
    }
}

type WriteError = RaftError<TypeConfig, ClientWriteError<TypeConfig>>;

/// Has a leader write something to its log, and gives it a lease first if that is what it lacks.
pub(in crate::group) async fn with_lease<W, F: Future<Output = Result<W, WriteError>>>(
    raft: &RaftHandle,
    write: impl Fn(RaftHandle) -> F,
) -> Result<W, WriteError> {
    for _ in 0..HEARTBEATS_MAX {
        let written = write(raft.clone()).await;
        let forward = match &written {
            Err(RaftError::APIError(ClientWriteError::ForwardToLeader(forward))) => forward,
            _ => return written,
        };
        let has_lease = !matches!(forward.reason, ForwardReason::LeaseExpired);
        if has_lease || renew_lease(raft).await.is_err() {
            return written;
        }
    }
    write(raft.clone()).await
}

/// Whether a leader would refuse to write, as far as is known without asking it.
fn lacks_lease(raft: &RaftHandle) -> bool {
    let lease = Duration::from_millis(raft.config().election_timeout_max);
    let metrics = raft.metrics();
    let metrics = metrics.borrow_watched();
    let answered = metrics.last_quorum_acked;
    answered.is_some_and(|at| at.elapsed() >= lease)
        && metrics
            .membership_config
            .membership()
            .voter_ids()
            .nth(1)
            .is_some()
}

/// Returns when a majority has answered a heartbeat, or after a short time.
async fn renew_lease(raft: &RaftHandle) -> Result<(), Fatal<TypeConfig>> {
    let mut metrics = raft.metrics();
    let answered = |metrics: &RaftMetrics<TypeConfig>| metrics.last_quorum_acked;
    let before = answered(&metrics.borrow_watched());
    raft.trigger().heartbeat().await?;
    let renewed = async {
        while metrics.changed().await.is_ok() && answered(&metrics.borrow_watched()) == before {}
    };
    // Whoever has no answer by now tries again.
    let _ = tokio::time::timeout(ANSWER_MAX, renewed).await;
    Ok(())
}
