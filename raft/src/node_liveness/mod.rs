//! One heartbeat between two nodes replaces the Raft heartbeats of all groups that they share.
//! CockroachDB calls this store liveness.
//!
//! A node may lead thousands of idle groups, and a heartbeat for each would keep it busy. So a
//! leader with nothing to replicate sends nothing, and its group runs no timer. Node heartbeats
//! (`groups/heartbeats.rs`) do both jobs of Raft's heartbeats:
//!
//! - **Followers know that their leader is alive.** An up-to-date follower gives its leader a
//!   [`LeaseGrant`]. While it hears the leader's node, it neither campaigns nor votes for others.
//!   The leader's node reports the groups that it no longer leads.
//! - **Leaders keep their leases.** An answered heartbeat renews every lease that the answering
//!   node has granted.
//!
//! A node *supports* another while it gets that node's heartbeats. An unbroken period of support is
//! an **epoch**, which is unrelated to a group's epoch. It ends after one lease period of silence,
//! and its grants end with it. The next heartbeat starts a new epoch, and the reply says so. So a
//! leader never counts on a follower that was free to vote in between.
//!
//! A node that nothing depends on gets fewer heartbeats (`groups/audience.rs`). The omitted ones do
//! not count as its silence, and they renew no lease.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use parking_lot::{Mutex, RwLock};

use crate::env::{Env, RandomSource, Uptime};
use crate::planted::{PlantedBug, planted};
use crate::types::{GroupId, NodeId};

mod lease_grant;
#[cfg(test)]
pub(crate) mod tests;

pub(crate) use lease_grant::{BallotGuard, GrantedTo, LeaseGrant, VoteMark};

/// The support that a node gives to other nodes and gets from them. Times are [`Uptime`].
pub(crate) struct NodeLiveness {
    uptime: Arc<dyn Uptime>,
    random: Arc<dyn RandomSource>,
    /// The time for which a heartbeat is valid.
    lease: Duration,
    /// A random id of this process, so that peers notice a restart. It is never 0.
    run_id: u64,
    given: Mutex<BTreeMap<NodeId, GivenSupport>>,
    received: RwLock<BTreeMap<NodeId, ReceivedSupport>>,
    /// When a heartbeat was last omitted for each node.
    omitted: RwLock<BTreeMap<NodeId, Duration>>,
    /// Grants outlive their replicas, which may be closed and reopened.
    grants: Mutex<BTreeMap<GroupId, Arc<LeaseGrant>>>,
}

/// This node's support for a node whose heartbeats it gets.
struct GivenSupport {
    run: u64,
    epoch: u64,
    heard: Duration,
    /// The last granted group that a reply has listed for the node. `None` restarts the rotation.
    named: Option<GroupId>,
    /// Whether the node has announced the end of this run.
    is_stopping: bool,
}

/// Another node's support for this one, as of its last reply. It may have ended since.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ReceivedSupport {
    /// The node's current epoch.
    pub(crate) epoch: u64,
    /// The send time of the latest heartbeat that it answered.
    pub(crate) sent: Duration,
}

impl NodeLiveness {
    pub(crate) fn new(env: &Env, lease: Duration) -> Arc<NodeLiveness> {
        Arc::new(NodeLiveness {
            uptime: env.uptime.clone(),
            random: env.random.clone(),
            lease,
            run_id: env.random.next_u64().max(1),
            given: Mutex::default(),
            received: RwLock::default(),
            omitted: RwLock::default(),
            grants: Mutex::default(),
        })
    }

    /// The id of this process, for its heartbeats.
    pub(crate) fn run_id(&self) -> u64 {
        self.run_id
    }

    /// Records another node's heartbeat, and returns the epoch of this node's support for it.
    pub(crate) fn record_heartbeat(&self, leader: NodeId, run: u64) -> u64 {
        let mut given = self.given.lock();
        // The time is read under the lock, so that a reader that saw the epoch end never sees it
        // renewed.
        let heard = self.uptime.uptime();
        let last = given.get(&leader).filter(|last| last.run == run);
        let is_stopping = last.is_some_and(|last| last.is_stopping);
        let last = last.filter(|last| heard < last.heard + self.lease);
        let epoch = last.map_or_else(|| self.random.next_u64().max(1), |last| last.epoch);
        let named = last.and_then(|last| last.named);
        let renewed = GivenSupport { run, epoch, heard, named, is_stopping };
        given.insert(leader, renewed);
        epoch
    }

    /// Records that a node's current process has announced its shutdown.
    pub(crate) fn note_stopping(&self, node: NodeId) {
        self.given.lock().entry(node).and_modify(|given| given.is_stopping = true);
    }

    pub(crate) fn is_stopping(&self, node: NodeId) -> bool {
        self.given.lock().get(&node).is_some_and(|given| given.is_stopping)
    }

    /// The epoch in which this node supports another one, if it does.
    pub(crate) fn epoch_for(&self, leader: NodeId) -> Option<u64> {
        let given = self.given.lock();
        let now = self.uptime.uptime();
        let given = given.get(&leader)?;
        (now < given.heard + self.lease).then_some(given.epoch)
    }

    /// Records that a follower's node has answered a heartbeat. A reply to an older heartbeat is
    /// ignored.
    pub(crate) fn record_reply(&self, follower: NodeId, by: ReceivedSupport) {
        let mut received = self.received.write();
        let last = received.entry(follower).or_insert(by);
        if by.sent > last.sent {
            *last = by;
        }
    }

    /// The send time of a follower's latest answered heartbeat, if it is still in `epoch`.
    pub(crate) fn renewed(&self, follower: NodeId, epoch: u64) -> Option<Duration> {
        let received = self.received.read();
        let received = received.get(&follower)?;
        let holds = received.epoch == epoch || planted(PlantedBug::EpochIgnored);
        holds.then_some(received.sent)
    }

    /// The epochs in which this node supports another one and is supported by it. All grants
    /// between them end when these change.
    pub(crate) fn epochs(&self, node: NodeId) -> [Option<u64>; 2] {
        let received = self.received.read().get(&node).map(|by| by.epoch);
        [self.epoch_for(node), received]
    }

    /// Whether a heartbeat to a node may be omitted, which requires an answer to the last one, sent
    /// at `sent`. An omission is recorded.
    pub(crate) fn try_omit(&self, node: NodeId, sent: Duration) -> bool {
        let has_answered = self.received.read().get(&node).is_some_and(|by| by.sent >= sent);
        if has_answered {
            self.omitted.write().insert(node, self.uptime.uptime());
        }
        has_answered
    }

    /// The time since the latest heartbeat to a node that was answered or omitted.
    fn silence(&self, node: NodeId, by: ReceivedSupport) -> Duration {
        let omitted = self.omitted.read().get(&node).copied().unwrap_or_default();
        self.uptime.uptime().saturating_sub(by.sent.max(omitted))
    }

    /// Returns how long each node has been silent, of those that have ever answered.
    pub(crate) fn silences(&self) -> Vec<Duration> {
        let received = self.received.read();
        received.iter().map(|(node, by)| self.silence(*node, *by)).collect()
    }

    /// Whether a node has answered heartbeats before, and none for one lease.
    pub(crate) fn is_silent(&self, node: NodeId) -> bool {
        let last = self.received.read().get(&node).copied();
        last.is_some_and(|by| self.silence(node, by) >= self.lease)
    }

    /// The lease grant of this node's replica of a group.
    pub(crate) fn grant(&self, group: GroupId) -> Arc<LeaseGrant> {
        self.grants.lock().entry(group).or_default().clone()
    }

    /// Releases a grant, because its node no longer leads the group in that term.
    pub(crate) fn release(&self, leader: NodeId, group: GroupId, term: u64) {
        let grants = self.grants.lock();
        if let Some(grant) = grants.get(&group) {
            grant.release(leader, term);
        }
    }

    /// Returns the next `max` groups whose leases are granted to a node, with their terms.
    /// Successive calls rotate through all of them.
    pub(crate) fn next_granted(&self, leader: NodeId, max: usize) -> Vec<(GroupId, u64)> {
        // A grant must be locked before `given`, so this lock is released before the grants are
        // read.
        let last = self.given.lock().get(&leader).map(|given| given.named);
        let Some(last) = last else {
            return Vec::new();
        };
        let named = self.granted_to(leader, last, max);
        let mut given = self.given.lock();
        if let Some(given) = given.get_mut(&leader) {
            let is_last = named.len() < max;
            given.named = named.last().filter(|_| !is_last).map(|(group, _)| *group);
        }
        named
    }

    fn granted_to(
        &self,
        leader: NodeId,
        after: Option<GroupId>,
        max: usize,
    ) -> Vec<(GroupId, u64)> {
        use std::ops::Bound::{Excluded, Unbounded};
        let grants = self.grants.lock();
        let from = grants.range((after.map_or(Unbounded, Excluded), Unbounded));
        let of_leader = from.filter_map(|(group, grant)| {
            let to = grant.to().filter(|to| to.leader == leader)?;
            Some((*group, to.term))
        });
        of_leader.take(max).collect()
    }

    /// Removes the expired grants of closed replicas.
    pub(crate) fn remove_expired_grants(&self) {
        let is_open = |grant: &Arc<LeaseGrant>| Arc::strong_count(grant) > 1;
        self.grants.lock().retain(|_, grant| is_open(grant) || grant.holds(self));
    }
}
