//! Reports how far a replica has come and, on a leader, how far its followers lag.
//!
//! It translates openraft's metrics into plain types, so that the rest of the node need not know
//! openraft. A quiet group sends no Raft heartbeats, so the time of a follower's last contact also
//! counts the heartbeats between the nodes.

use std::time::Duration;

use openraft::Instant;
use openraft::async_runtime::WatchReceiver;

use super::{Group, ProposeError};
use crate::types::NodeId;

/// The extent of a replica's log, and how much of it is applied and checkpointed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ReplicaProgress {
    /// Index after the last log entry.
    pub last: u64,
    /// Index after the last applied entry.
    pub applied: u64,
    /// Index after the last entry that a checkpoint covers.
    pub checkpointed: u64,
    /// Index of the first entry that is still in the log.
    pub first: u64,
}

impl Group {
    /// Waits until this replica has applied everything before `index`.
    ///
    /// # Errors
    /// [`ProposeError::Stopped`] if the replica stops before.
    pub async fn wait_applied(&self, index: u64) -> Result<(), ProposeError> {
        let mut applied = self.replica.applied();
        let reached = applied.wait_for(|now| *now >= index || self.replica.has_ended()).await;
        match reached {
            Ok(now) if *now >= index => Ok(()),
            _ => Err(ProposeError::Stopped),
        }
    }

    /// Returns how long ago each other replica last answered, if it ever did. The list is empty
    /// unless this node leads.
    pub fn last_contacts(&self) -> Vec<(NodeId, Option<Duration>)> {
        let metrics = self.metrics.borrow_watched();
        let Some(heartbeat) = &metrics.heartbeat else {
            return Vec::new();
        };
        let term = metrics.current_term;
        // openraft lists the leader too, with the time of its own last heartbeat.
        let others = heartbeat.iter().filter(|(node, _)| **node != self.node_id);
        let heard = others.map(|(node, at)| {
            let answered = at.as_ref().map(|at| at.elapsed());
            (*node, min_age(answered, self.node_heartbeat_age(term, *node)))
        });
        heard.collect()
    }

    /// Returns this replica's position in its log.
    pub fn progress(&self) -> ReplicaProgress {
        let metrics = self.metrics.borrow_watched();
        ReplicaProgress {
            last: metrics.last_log_index.map_or(0, |i| i + 1),
            applied: *self.replica.applied().borrow(),
            checkpointed: self.replica.checkpointed(),
            first: metrics.purged.as_ref().map_or(0, |id| id.index + 1),
        }
    }

    /// Returns the index and term of the last log entry, if there is one.
    pub fn last_entry(&self) -> Option<(u64, u64)> {
        let metrics = self.raft.data_metrics();
        let metrics = metrics.borrow_watched();
        metrics.last_log.as_ref().map(|id| (id.index, *id.leader_id))
    }

    /// How far behind the leader's log each follower is, in entries; empty on other replicas.
    pub fn lags(&self) -> Vec<(NodeId, Option<u64>)> {
        let metrics = self.metrics.borrow_watched();
        let last = metrics.last_log_index.map_or(0, |i| i + 1);
        let Some(replication) = &metrics.replication else {
            return Vec::new();
        };
        replication
            .iter()
            .map(|(node, matched)| {
                (*node, matched.as_ref().map(|m| last.saturating_sub(m.index + 1)))
            })
            .collect()
    }

    /// Returns the progress of the other replicas. The list is empty unless this node leads.
    pub fn followers(&self) -> Vec<FollowerProgress> {
        let metrics = self.metrics.borrow_watched();
        let (Some(replication), Some(heartbeat)) = (&metrics.replication, &metrics.heartbeat)
        else {
            return Vec::new();
        };
        let last = metrics.last_log_index.map_or(0, |index| index + 1);
        let membership = metrics.membership_config.membership();
        let voters: Vec<NodeId> = membership.voter_ids().collect();
        let others = replication.iter().filter(|(node, _)| **node != self.node_id);
        let heard = |node| {
            let answered = heartbeat.get(&node).copied().flatten().map(|at| at.elapsed());
            min_age(answered, self.node_heartbeat_age(metrics.current_term, node))
        };
        let followers = others.map(|(node, matched)| FollowerProgress {
            node: *node,
            votes: voters.contains(node),
            lag: matched.as_ref().map(|matched| last.saturating_sub(matched.index + 1)),
            last_contact: heard(*node),
        });
        followers.collect()
    }

    /// Returns the age of the last node heartbeat that a follower's node has answered, if the
    /// follower's lease grant is still valid.
    fn node_heartbeat_age(&self, term: u64, node: NodeId) -> Option<Duration> {
        let granted = self.acks.granted(term, node)?;
        let sent = self.deps.liveness.renewed(node, granted.epoch)?;
        Some(self.deps.env.uptime.uptime().saturating_sub(sent))
    }

    /// Returns the time of the latest request for a snapshot chunk and the id of its transfer, if
    /// one is running.
    pub fn last_snapshot_request(&self) -> Option<(tokio::time::Instant, u64)> {
        self.replica.senders().used()
    }
}

/// Another replica as the leader sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FollowerProgress {
    /// The follower's node.
    pub node: NodeId,
    /// Whether the follower is a voter, and not a learner.
    pub votes: bool,
    /// The number of entries that the follower lacks. It is unknown until the first reply.
    pub lag: Option<u64>,
    /// The age of the last request that it acknowledged; unknown until its first reply. Node
    /// heartbeats count too.
    pub last_contact: Option<Duration>,
}

/// Returns the smaller of two ages, or the one that is known.
pub(super) fn min_age(one: Option<Duration>, other: Option<Duration>) -> Option<Duration> {
    one.into_iter().chain(other).min()
}
