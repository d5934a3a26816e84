//! The planner's view of the cluster.

use std::collections::{BTreeMap, BTreeSet};

use node_core::routing::catalog::CatalogView;
use node_core::routing::catalog::pages::each_group;
use raft::command::catalog::{GroupRecord, NodeRecord, ResourceType};
use raft::types::NodeId;

use crate::placement::plan::{self, MoveLimits, PlacedGroup, PlanNode};
use crate::placement::survey::PlacementSurvey;

/// The count of planned changes stops here.
const PLANNED_MAX: usize = 1_000;

/// The cluster's nodes and groups.
pub(super) struct ClusterLayout {
    nodes: Vec<PlanNode>,
    groups: Vec<PlacedGroup>,
    /// The reason why each stuck move is stuck.
    stuck: BTreeMap<u64, String>,
}

/// The result of one planning pass.
pub(super) struct PlannerDecision {
    /// The changes to make now.
    pub(super) changes: Vec<PlacedGroup>,
    /// See [`super::PlannerStatus::planned`].
    pub(super) planned: Option<u64>,
    pub(super) stuck: BTreeMap<u64, String>,
    /// Whether any group is moving or about to move.
    pub(super) is_moving: bool,
}

impl ClusterLayout {
    /// Reads all groups, a page at a time.
    pub(super) async fn read(
        catalog: &CatalogView,
        nodes: Vec<PlanNode>,
        survey: &mut PlacementSurvey,
    ) -> ClusterLayout {
        let reachable = nodes.iter().filter(|node| node.is_reachable);
        let reachable: BTreeSet<NodeId> = reachable.map(|node| NodeId(node.id)).collect();
        let (mut groups, mut stuck) = (Vec::new(), BTreeMap::new());
        let add = |record: &GroupRecord| {
            let mut group = placed(record);
            group.bytes = survey.bytes(group.id, &reachable);
            group.is_led = survey.is_led(group.id);
            if !group.is_settled
                && let Some(reason) = survey.stuck(group.id)
            {
                group.is_stuck = true;
                stuck.insert(group.id, reason);
            }
            groups.push(group);
        };
        // The catalog rejects a move that was planned for an older version of a group.
        each_group(catalog, add).await;
        survey.keep_only(groups.iter().map(|group| group.id));
        ClusterLayout { nodes, groups, stuck }
    }

    /// Plans for a replication factor of `replicas`. It is slow with many groups.
    pub(super) fn decide(self, replicas: u32, bounds: MoveLimits) -> PlannerDecision {
        let (nodes, groups) = (&self.nodes, &self.groups);
        let wanted = wanted(replicas, nodes, groups);
        let changes = plan::plan(nodes, groups, wanted, bounds);
        let is_moving = !changes.is_empty() || groups.iter().any(PlacedGroup::is_moving);
        let count = || {
            if is_moving {
                plan::plan(nodes, groups, wanted, MoveLimits::count(PLANNED_MAX)).len() as u64
            } else {
                0
            }
        };
        PlannerDecision {
            changes,
            planned: groups.iter().all(|group| group.bytes.is_some()).then(count),
            stuck: self.stuck,
            is_moving,
        }
    }
}

/// The effective replication factor. A shortage of nodes does not shrink groups: a draining node
/// then keeps its replicas.
fn wanted(replicas: u32, nodes: &[PlanNode], groups: &[PlacedGroup]) -> usize {
    let wanted = usize::try_from(replicas).unwrap_or(usize::MAX);
    let open = nodes.iter().filter(|node| node.is_open).count();
    let has = groups.iter().map(|group| group.replicas.len()).max().unwrap_or(0);
    if open < has { has.min(wanted) } else { wanted.min(open) }
}

/// The nodes as the plan sees them.
pub(crate) fn nodes(
    catalog: &CatalogView,
    is_dead: impl Fn(NodeId) -> bool,
    is_reachable: impl Fn(NodeId) -> bool,
) -> Vec<PlanNode> {
    catalog.read(|c| {
        let node = |node: &NodeRecord| PlanNode {
            id: node.node_id,
            zone: node.zone.clone(),
            is_open: !c.is_draining(node.node_id) && !is_dead(NodeId(node.node_id)),
            is_reachable: is_reachable(NodeId(node.node_id)),
            free: catalog.group().free_space_on(NodeId(node.node_id)),
        };
        c.nodes().map(node).collect()
    })
}

/// The groups as the plan sees them, without a survey.
pub(crate) fn groups(catalog: &CatalogView) -> Vec<PlacedGroup> {
    catalog.read(|c| c.groups().map(placed).collect())
}

/// A group of unknown size that is led and not stuck.
fn placed(group: &GroupRecord) -> PlacedGroup {
    PlacedGroup {
        id: group.group_id,
        version: group.version,
        replicas: group.replicas.clone(),
        is_settled: group.is_settled(),
        is_stuck: false,
        is_led: true,
        is_video: group
            .resource
            .as_ref()
            .is_some_and(|key| key.resource_type() == ResourceType::VideoStream),
        bytes: None,
    }
}
