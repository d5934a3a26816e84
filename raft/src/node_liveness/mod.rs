//! One heartbeat between two nodes replaces those of all the groups that they share. CockroachDB
//! calls this store liveness.
//!
//! A leader with no news sends nothing, and its group runs no timer. Node heartbeats provide both
//! guarantees:
//!
//! - **Followers know that their leader is alive.** An up-to-date follower gives it a
//!   [`LeaseGrant`]. While it hears the leader's node, it neither campaigns nor votes for others.
//!   The leader reports which groups it no longer leads.
//! - **Leaders keep their leases.** An answered heartbeat renews every lease that the answering
//!   node has granted.
//!
//! A node supports another in **epochs**. An epoch ends after one lease of silence, and its grants
//! end with it. The next heartbeat starts a new epoch, and the reply says so. So a leader never
//! counts on a follower that was free to vote in between.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use parking_lot::{Mutex, RwLock};

use crate::env::{Env, Random, Uptime};
use crate::planted::{Bug, planted};
use crate::types::{GroupId, NodeId};

mod lease_grant;
#[cfg(test)]
pub(crate) mod tests;

pub(crate) use lease_grant::{Ballot, GrantedTo, LeaseGrant, Mark};

/// What a node gives other nodes, and gets from them. Times are of [`Uptime`].
pub(crate) struct NodeLiveness {
    uptime: Arc<dyn Uptime>,
    random: Arc<dyn Random>,
    /// How long a heartbeat holds.
    lease: Duration,
    /// This run of the node. Never 0.
    run: u64,
    given: Mutex<BTreeMap<NodeId, Given>>,
    received: RwLock<BTreeMap<NodeId, Received>>,
    /// They outlast the replicas that made them: one may be closed and opened again.
    grants: Mutex<BTreeMap<GroupId, Arc<LeaseGrant>>>,
}

/// Support for a node that leads.
struct Given {
    run: u64,
    epoch: u64,
    heard: Duration,
    /// The last group that the node was told to be pledged to it; none to begin anew.
    named: Option<GroupId>,
}

/// Support by a node that follows. It may be over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Received {
    /// Which epoch the node is in.
    pub(crate) epoch: u64,
    /// When the latest heartbeat was sent that it has answered.
    pub(crate) sent: Duration,
}

impl NodeLiveness {
    pub(crate) fn new(env: &Env, lease: Duration) -> Arc<NodeLiveness> {
        Arc::new(NodeLiveness {
            uptime: env.uptime.clone(),
            random: env.random.clone(),
            lease,
            run: env.random.next_u64().max(1),
            given: Mutex::default(),
            received: RwLock::default(),
            grants: Mutex::default(),
        })
    }

    /// This run of the node, for its heartbeats.
    pub(crate) fn run(&self) -> u64 {
        self.run
    }

    /// A heartbeat of another node has come. Gives the epoch of the support for it.
    pub(crate) fn hear(&self, leader: NodeId, run: u64) -> u64 {
        let mut given = self.given.lock();
        // Under the lock: who found the epoch over before this must not find it renewed.
        let heard = self.uptime.uptime();
        let last = given.get(&leader).filter(|last| last.run == run);
        let last = last.filter(|last| heard < last.heard + self.lease);
        let epoch = last.map_or_else(|| self.random.next_u64().max(1), |last| last.epoch);
        let named = last.and_then(|last| last.named);
        let renewed = Given {
            run,
            epoch,
            heard,
            named,
        };
        given.insert(leader, renewed);
        epoch
    }

    /// The epoch in which this node supports another one, if it does.
    pub(crate) fn epoch_for(&self, leader: NodeId) -> Option<u64> {
        let given = self.given.lock();
        let now = self.uptime.uptime();
        let given = given.get(&leader)?;
        (now < given.heard + self.lease).then_some(given.epoch)
    }

    /// A follower has answered a heartbeat, in an epoch.
    pub(crate) fn answered(&self, follower: NodeId, by: Received) {
        let mut received = self.received.write();
        let last = received.entry(follower).or_insert(by);
        if by.sent > last.sent {
            *last = by;
        }
    }

    /// When the latest heartbeat was sent that a follower has answered, if it is still in the epoch
    /// of a pledge.
    pub(crate) fn renewed(&self, follower: NodeId, epoch: u64) -> Option<Duration> {
        let received = self.received.read();
        let received = received.get(&follower)?;
        let holds = received.epoch == epoch || planted(Bug::EpochIgnored);
        holds.then_some(received.sent)
    }

    /// The epochs in which this node supports another one and is supported by it, as far as there
    /// are any. All pledges between them end when these change.
    pub(crate) fn epochs(&self, node: NodeId) -> [Option<u64>; 2] {
        let received = self.received.read().get(&node).map(|by| by.epoch);
        [self.epoch_for(node), received]
    }

    /// How long ago each node was sent the latest heartbeat that it has answered.
    pub(crate) fn silences(&self) -> Vec<Duration> {
        let now = self.uptime.uptime();
        let received = self.received.read();
        let sent = received.values().map(|by| by.sent);
        sent.map(|sent| now.saturating_sub(sent)).collect()
    }

    /// Whether a node has answered heartbeats before, and none for one lease.
    pub(crate) fn is_silent(&self, node: NodeId) -> bool {
        let last = self.received.read().get(&node).map(|by| by.sent);
        last.is_some_and(|sent| self.uptime.uptime() >= sent + self.lease)
    }

    /// What this node's replica of a group has pledged.
    pub(crate) fn grant(&self, group: GroupId) -> Arc<LeaseGrant> {
        self.grants.lock().entry(group).or_default().clone()
    }

    /// A node leads a group no more in a term.
    pub(crate) fn release(&self, leader: NodeId, group: GroupId, term: u64) {
        let grants = self.grants.lock();
        if let Some(grant) = grants.get(&group) {
            grant.release(leader, term);
        }
    }

    /// Some groups that are pledged to a node, with their terms: all of them in turn.
    pub(crate) fn next_granted(&self, leader: NodeId, max: usize) -> Vec<(GroupId, u64)> {
        // Who looks at a pledge looks at what is given next, and never the other way round.
        let last = self.given.lock().get(&leader).map(|given| given.named);
        let Some(last) = last else {
            return Vec::new();
        };
        let named = self.pledged_to(leader, last, max);
        let mut given = self.given.lock();
        if let Some(given) = given.get_mut(&leader) {
            let is_last = named.len() < max;
            given.named = named.last().filter(|_| !is_last).map(|(group, _)| *group);
        }
        named
    }

    fn pledged_to(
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

    /// Forgets pledges that hold no more, of replicas that are closed.
    pub(crate) fn forget(&self) {
        let is_open = |grant: &Arc<LeaseGrant>| Arc::strong_count(grant) > 1;
        self.grants
            .lock()
            .retain(|_, grant| is_open(grant) || grant.holds(self));
    }
}
