//! Sets up a new group's members, and changes them later by Raft's joint consensus.
//!
//! Every initial member starts its log with the same entry, which lists them all. openraft's
//! `initialize` writes that entry on one replica only. A replica that voted for it but never got
//! the entry could then neither campaign nor be initialised. If the first replica were lost, the
//! group would never have a leader.

use std::collections::BTreeSet;
use std::io;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use openraft::async_runtime::WatchReceiver;
use openraft::entry::RaftEntry;
use openraft::storage::{IOFlushed, RaftLogStorage};
use openraft::{ChangeMembers, EmptyNode, EntryPayload};

use super::Group;
use super::log::LogStore;
use super::proposer::with_lease;
use super::types::{Membership, RaftLogEntry, log_id};
use crate::types::NodeId;

/// How often a new group's first candidate checks its links.
const LINK_CHECK_INTERVAL: Duration = Duration::from_millis(10);

type MemberChanges = ChangeMembers<NodeId, EmptyNode>;

impl Group {
    /// Voters and learners, as this replica knows them.
    pub fn members(&self) -> (BTreeSet<NodeId>, BTreeSet<NodeId>) {
        (self.raft.voter_ids().collect(), self.raft.learner_ids().collect())
    }

    /// The voter sets of the last configuration in this replica's log: two during a joint change,
    /// and otherwise one. A decision needs a majority of each set.
    pub fn voter_sets(&self) -> Vec<BTreeSet<NodeId>> {
        let metrics = self.metrics.borrow_watched();
        metrics.membership_config.membership().get_joint_config().clone()
    }

    /// Whether this replica may lead: it is a voter, or was one before an uncommitted membership
    /// change.
    pub(super) fn may_lead(&self) -> bool {
        let metrics = self.raft.server_metrics();
        let committed = metrics.borrow_watched().committed_membership_config.clone();
        self.is_voter() || committed.voter_ids().any(|id| id == self.node_id)
    }

    /// Whether this replica is a voter, as far as it knows.
    pub fn is_voter(&self) -> bool {
        self.raft.voter_ids().any(|id| id == self.node_id)
    }

    /// The members, if all are voters and no membership change is in progress.
    pub fn settled_members(&self) -> Option<BTreeSet<NodeId>> {
        let membership = self.replica.view(|s| s.membership.membership().clone());
        let is_joint = membership.get_joint_config().len() != 1;
        let has_learners = membership.learner_ids().next().is_some();
        let is_last = self.raft.voter_ids().eq(membership.voter_ids());
        (!is_joint && !has_learners && is_last).then(|| membership.voter_ids().collect())
    }

    /// Adds a learner, which gets the log but has no vote. Returns once the change is committed.
    ///
    /// # Errors
    /// A description of the failure. The caller retries.
    pub async fn add_learner(&self, node: NodeId) -> Result<(), String> {
        let added = with_lease(&self.raft, |raft| async move {
            raft.add_learner(node, EmptyNode {}, false).await
        });
        added.await.map(drop).map_err(|e| e.to_string())
    }

    /// Sets the voters. Former voters become learners.
    ///
    /// # Errors
    /// A description of the failure. The caller retries.
    pub async fn set_voters(&self, voters: BTreeSet<NodeId>) -> Result<(), String> {
        self.change(ChangeMembers::ReplaceAllVoters(voters), true).await
    }

    /// Sets the voters, and removes former ones from the group.
    ///
    /// # Errors
    /// A description of the failure. The caller retries.
    pub async fn set_members(&self, voters: BTreeSet<NodeId>) -> Result<(), String> {
        self.change(ChangeMembers::ReplaceAllVoters(voters), false).await
    }

    /// Removes learners.
    ///
    /// # Errors
    /// A description of the failure. The caller retries.
    pub async fn remove_learners(&self, nodes: BTreeSet<NodeId>) -> Result<(), String> {
        self.change(ChangeMembers::RemoveNodes(nodes), false).await
    }

    async fn change(&self, changes: MemberChanges, retain: bool) -> Result<(), String> {
        let changed = with_lease(&self.raft, |raft| {
            let changes = changes.clone();
            async move { raft.change_membership(changes, retain).await }
        });
        changed.await.map(drop).map_err(|e| e.to_string())
    }
}

/// How a node starts a replica for which it has no data.
pub enum ReplicaOrigin {
    /// The node is one of the group's initial members.
    Bootstrap(InitialMembers),
    /// The group is moving to this node. The node may have had a replica before, and has forgotten
    /// its votes and entries. So it first installs a snapshot that the leader has confirmed as the
    /// latest, in which its earlier removal is committed.
    Joins,
    /// The leader will send the log. This is safe only on a node that never had a replica of the
    /// group.
    Learns,
}

/// A new group's first members, and whether this node should be its first leader.
pub struct InitialMembers {
    /// All initial members, including this node. Every one of them has the same set.
    pub members: BTreeSet<NodeId>,
    /// Whether this node campaigns as soon as it reaches a majority. The others wait for an
    /// election timeout.
    pub first: bool,
}

/// Starts a new group's first election in the background, once vote requests can reach a majority.
/// In a new cluster, the other nodes reject links until they learn its id, and a lost campaign
/// costs an election timeout. After that timeout, `groups/elections.rs` takes over.
pub(super) fn campaign_when_connected(group: &Arc<Group>, members: BTreeSet<NodeId>) {
    let (peers, timeout, group) = (group.deps.peers.clone(), group.lease, Arc::downgrade(group));
    let is_reachable = move |node: &&NodeId| {
        **node == peers.node_id() || peers.control(**node).is_some_and(|link| link.is_connected())
    };
    tokio::spawn(tokio::time::timeout(timeout, async move {
        while members.iter().filter(&is_reachable).count() <= members.len() / 2 {
            tokio::time::sleep(LINK_CHECK_INTERVAL).await;
        }
        if let Some(group) = group.upgrade()
            && !group.has_had_election.load(Ordering::Acquire)
        {
            // If the replica has stopped since, others will be elected.
            let _ = group.campaign().await;
        }
    }));
}

/// The entry that each member of a new group begins its log with.
fn first_entry(members: &BTreeSet<NodeId>) -> RaftLogEntry {
    let voters = vec![members.clone()];
    let membership = Membership::new_with_defaults(voters, members.clone());
    RaftLogEntry::new(log_id(0, 0), EntryPayload::Membership(membership))
}

/// Appends the first entry, without waiting for the disk. That is safe, because any vote follows
/// the entry in the WAL, and counts only once both are durable.
pub(super) async fn append_first_entry(
    log: &mut LogStore,
    members: &BTreeSet<NodeId>,
) -> io::Result<()> {
    log.append([first_entry(members)], IOFlushed::noop()).await
}
