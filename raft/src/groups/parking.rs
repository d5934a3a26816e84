//! The protocol by which a leader parks its unused group on all members.
//!
//! A *parked* group has closed its replicas to free their memory, until a command or a message
//! wakes it (`parked.rs` explains this). All replicas should close together, because an open one
//! would campaign and wake the others. So the leader uses two rounds:
//!
//! 1. It asks each member whether it has applied and checkpointed the last entry. A member that
//!    lacks only the checkpoint starts one, and agrees in a later attempt.
//! 2. If all agree, it stops its heartbeats, tells the members to close, and closes last.
//!
//! Closing is always safe, because Raft sees only a restart. A replica that misses the request
//! stays open, and later starts an election. That wakes the others, and the group is parked again
//! later.

use std::sync::Arc;
use std::time::Duration;

use futures::future::join_all;

use super::Groups;
use crate::group::{Group, LastEntry};
use crate::peers::pb::{self, frame::Body};
use crate::types::{GroupId, NodeId};

/// The timeout for a member's answer.
const REPLY_TIMEOUT: Duration = Duration::from_secs(2);
/// Parking purges the log, so an absent replica that lacks entries will need a snapshot. A group
/// above this size stays open instead, because its log is usually much cheaper to send.
const LEFT_BEHIND_BYTES_MAX: u64 = 8 << 20;

impl Groups {
    /// Parks a group that this node leads on all its nodes, if no replica has pending work. Returns
    /// whether it did. If only checkpoints are missing, they are started, and a later call parks
    /// the group.
    pub async fn park(&self, group: &Arc<Group>) -> bool {
        let Some(members) = group.settled_members() else {
            return false;
        };
        let Some(last) = group.prepare_to_park().await else {
            return false;
        };
        let others: Vec<NodeId> =
            members.into_iter().filter(|node| *node != self.node_id()).collect();
        let id = group.id();
        if !self.all_agree(group, last, &others).await {
            return false;
        }
        let leads = group.leads_with_lease();
        // A heartbeat would wake the replicas that are parked already.
        group.set_heartbeats(false);
        let is_used = !leads || group.ready_to_park() != Some(last);
        if !is_used {
            join_all(others.iter().map(|node| self.send_park(id, *node, last, true))).await;
            if self.request_park(id, last).await {
                return true;
            }
        }
        // The group was used meanwhile, or this node has lost its lease.
        group.set_heartbeats(true);
        false
    }

    /// Whether all reachable members are ready to park at `last`. A minority may be unreachable.
    async fn all_agree(&self, group: &Group, last: LastEntry, others: &[NodeId]) -> bool {
        let is_reachable = |node: &&NodeId| self.deps.peers.is_connected(**node);
        let (reachable, absent): (Vec<&NodeId>, Vec<&NodeId>) =
            others.iter().partition(is_reachable);
        let followers = group.followers();
        let has_all = |node: &&NodeId| {
            let mut followers = followers.iter();
            followers.any(|follower| follower.node == **node && follower.lag == Some(0))
        };
        if absent.len() > reachable.len()
            || !(absent.iter().all(has_all) || may_leave_behind(group))
        {
            return false;
        }
        let request =
            reachable.into_iter().map(|node| self.send_park(group.id(), *node, last, false));
        join_all(request).await.into_iter().all(|agrees| agrees)
    }

    async fn send_park(&self, id: GroupId, node: NodeId, last: LastEntry, close: bool) -> bool {
        let Some(link) = self.deps.peers.control(node) else {
            return false;
        };
        let LastEntry { index, term } = last;
        let park = Body::Park(pb::Park { index, term, close });
        let answer = link.call(id, park, REPLY_TIMEOUT).await;
        matches!(answer, Ok(Body::ParkReply(pb::ParkReply { agrees: true })))
    }

    /// Answers the leader of a group that wants to park it.
    pub async fn answer_park(&self, id: GroupId, request: pb::Park) -> pb::ParkReply {
        let pb::Park { index, term, close } = request;
        let last = LastEntry { index, term };
        let agrees = match self.get(id) {
            None => self.last_parked(id) == Some(last),
            Some(_) if close => self.request_park(id, last).await,
            Some(group) => group.prepare_to_park().await == Some(last),
        };
        pb::ParkReply { agrees }
    }
}

/// Whether a group may be parked although an absent replica lacks entries. A node
/// that returns finds its outdated parked replicas and opens them.
fn may_leave_behind(group: &Group) -> bool {
    group.replica().read(|machine| machine.stored_bytes() <= LEFT_BEHIND_BYTES_MAX)
}
