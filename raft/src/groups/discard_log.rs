//! Discards a quarantined replica's log when the disk has no room to evict it (`evicted_log.rs`).
//!
//! A quarantined replica never purges, so it would pin the WAL's segments and stall the whole node.
//! Its entries are discarded only once another replica has applied an entry that this one never
//! had. A majority then holds that entry and all before it. If no replica confirms that, the log
//! stays.
//!
//! The vote and a purge mark remain, so the replica cannot vote twice in a term. Its checkpoint is
//! now behind its log. So when it reopens, it installs a snapshot that covers all it ever
//! acknowledged, before it votes or counts towards a majority again.

use std::io;
use std::time::Duration;

use futures::future::join_all;

use super::Groups;
use crate::group::log::LogStore;
use crate::peers::pb::{self, frame::Body};
use crate::types::{GroupId, LogIndex, NodeId};

/// The timeout for a node's report of a group's progress.
const REPLY_TIMEOUT: Duration = Duration::from_millis(500);
/// The note added to the quarantine.
const NOTE: &str = "the disk had no space, so its log was discarded; a retry fetches a snapshot from another replica";

impl Groups {
    /// Discards a quarantined replica's log, unless it is being opened or may hold the only copy.
    /// Returns whether it did.
    pub(super) async fn discard_log(&self, id: GroupId) -> io::Result<bool> {
        let log = self.deps.wal.group(id);
        let Some(last) = log.last_index() else {
            return Ok(false);
        };
        if !self.has_advanced_without(id, last).await {
            return Ok(false);
        }
        let mut log = LogStore::new(log, self.deps.env.io.clone());
        let bytes = log.wal().bytes_since_purge();
        let gone = self.evicted_logs.unless_opening(id, async || {
            // An operator may have started a new epoch on this replica meanwhile.
            if log.wal().last_index() == Some(last) {
                log.discard_log().await.map(|()| true)
            } else {
                Ok(false)
            }
        });
        let is_gone = gone.await?.unwrap_or(false);
        if is_gone {
            tracing::warn!(group = %id, bytes, "the disk has no space; discarded a quarantined replica's log, which other replicas hold in full");
            self.quarantined.note(id, NOTE);
        }
        Ok(is_gone)
    }

    /// Whether another replica has applied an entry after `last`, this replica's last one. An
    /// unapplied entry does not count: it may be uncommitted.
    async fn has_advanced_without(&self, id: GroupId, last: LogIndex) -> bool {
        let nodes = self.deps.peers.known();
        let queries = nodes.into_iter().map(|node| self.query_applied(id, node));
        let answers = join_all(queries).await;
        // `applied` is a count, so entry `last + 1` is applied only if the count exceeds that
        // index.
        let mut answers = answers.into_iter().flatten();
        answers.any(|applied| applied > last.0 + 1)
    }

    async fn query_applied(&self, id: GroupId, node: NodeId) -> Option<u64> {
        let link = self.deps.peers.control(node)?;
        let answer = link.call(id, Body::ReadIndex(pb::ReadIndex {}), REPLY_TIMEOUT);
        match answer.await {
            Ok(Body::ReadIndexReply(reply)) => reply.applied,
            _ => None,
        }
    }
}
