//! Observes all replicas, and checks each step against Raft's safety properties in `rules/`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use parking_lot::Mutex;
use raft::probe::ReplicaProbe;
use raft::types::{GroupId, NodeId};

use super::probe::NodeWatch;
use crate::history::Timeline;
use crate::rules::{RAFT, ReplicaStep, SafetyProperty, Violation};
use crate::world::names;

/// All that was seen.
pub struct Observations {
    seen: Mutex<Seen>,
    timeline: Timeline,
}

struct Seen {
    properties: Vec<(&'static str, Box<dyn SafetyProperty>)>,
    violations: Vec<Violation>,
    leaders: BTreeMap<GroupId, (u64, NodeId)>,
    /// Deleted groups. A node whose catalog is behind may open one again, empty; nobody relies on
    /// it.
    deleted_groups: BTreeSet<GroupId>,
    /// The nodes whose logs a fault has damaged.
    damaged_logs: BTreeSet<NodeId>,
    votes: LastOccurrence,
    appends: LastOccurrence,
    steps: u64,
    hash: u64,
}

/// How often something happened, and on which node last.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LastOccurrence {
    /// How often.
    pub times: u64,
    /// Where.
    pub node: Option<NodeId>,
}

impl LastOccurrence {
    fn happened(&mut self, node: NodeId) {
        self.times += 1;
        self.node = Some(node);
    }
}

/// Violations beyond these say nothing new.
const VIOLATIONS_MAX: usize = 20;
impl Observations {
    /// Nothing was seen yet.
    pub fn new(timeline: Timeline) -> Arc<Observations> {
        let seen = Mutex::new(Seen {
            properties: RAFT.iter().map(|(name, make)| (*name, make())).collect(),
            violations: Vec::new(),
            leaders: BTreeMap::new(),
            deleted_groups: BTreeSet::new(),
            damaged_logs: BTreeSet::new(),
            votes: LastOccurrence::default(),
            appends: LastOccurrence::default(),
            steps: 0,
            hash: 0,
        });
        Arc::new(Observations { seen, timeline })
    }

    /// The probe of one node.
    pub fn of(self: &Arc<Observations>, node: NodeId) -> Arc<dyn ReplicaProbe> {
        let watch = self.clone();
        Arc::new(NodeWatch { node, watch })
    }

    /// The violations so far.
    pub fn violations(&self) -> Vec<Violation> {
        self.seen.lock().violations.clone()
    }

    /// A rule is broken that is no property of steps.
    pub(crate) fn report(&self, rule: &str, description: String) {
        let at = turmoil::sim_elapsed().unwrap_or_default();
        let violation = Violation::of_steps(rule, description, at);
        self.timeline.add(at, "check", format!("VIOLATION {violation}"));
        self.seen.lock().violations.push(violation);
    }

    pub(super) fn expect_damaged_log(&self, node: NodeId) {
        self.seen.lock().damaged_logs.insert(node);
    }

    /// No crash may look like damage. Otherwise the repairs would hide a missing sync.
    pub(super) fn observe_damaged_log(&self, node: NodeId) {
        let is_expected = self.seen.lock().damaged_logs.contains(&node);
        if !is_expected {
            let description = format!("node {node} finds damage in its log, and its disk is sound");
            self.report("sound logs", description);
        }
    }

    /// How many steps there were, and a checksum over all of them in their order.
    pub fn fingerprint(&self) -> (u64, u64) {
        let seen = self.seen.lock();
        (seen.steps, seen.hash)
    }

    /// The last leader of each group.
    pub fn leaders(&self) -> Vec<(GroupId, NodeId)> {
        let seen = self.seen.lock();
        seen.leaders.iter().map(|(group, (_, node))| (*group, *node)).collect()
    }

    /// The last vote for somebody who was not elected yet.
    pub(crate) fn last_vote(&self) -> LastOccurrence {
        self.seen.lock().votes
    }

    /// The last time that entries were handed to a log.
    pub(crate) fn last_append(&self) -> LastOccurrence {
        self.seen.lock().appends
    }

    pub(super) fn observe(&self, node: NodeId, group: GroupId, step: &ReplicaStep) {
        let mut seen = self.seen.lock();
        let at = turmoil::sim_elapsed().unwrap_or_default();
        let text = format!("{at:?} {node} {group} {step:?}");
        tracing::debug!("{text}");
        seen.steps += 1;
        seen.hash = (seen.hash.rotate_left(5) ^ u64::from(crc32c::crc32c(text.as_bytes())))
            .wrapping_mul(0x9e37_79b9_7f4a_7c15);
        if matches!(step, ReplicaStep::Forgotten) {
            seen.deleted_groups.insert(group);
            seen.leaders.remove(&group);
        }
        if seen.deleted_groups.contains(&group) {
            return;
        }
        match step {
            ReplicaStep::Voted { leads: false, .. } => seen.votes.happened(node),
            ReplicaStep::Appended(_) => seen.appends.happened(node),
            _ => {}
        }
        if let ReplicaStep::Voted { term, candidate, leads: true } = step
            && *candidate == node
            && seen.leaders.insert(group, (*term, node)) != Some((*term, node))
        {
            self.timeline.add_now(&names::node(node.0), format!("leads {group} in term {term}"));
        }
        let Seen { properties, violations, .. } = &mut *seen;
        for (name, property) in properties {
            if let Err(description) = property.observe(node, group, step)
                && violations.len() < VIOLATIONS_MAX
            {
                let violation = Violation::of_steps(name, description, at);
                self.timeline.add(at, "check", format!("VIOLATION {violation}"));
                violations.push(violation);
            }
        }
    }
}
