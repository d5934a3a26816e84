//! Adds the live nodes as candidates to commands that place new groups.
//!
//! Any node can propose such a command. Only the catalog's leader knows which nodes respond, and
//! only at the moment it appends the command. The leader therefore writes the candidates into the
//! command, and the state machine chooses among them
//! (`raft/machine/src/catalog/cluster/placement.rs`).

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use node_core::routing::kinds::{Execution, KindHandler};
use node_core::routing::local::CommandOutcome;
use prost::Message;
use raft::command::catalog::{CatalogCommand, CatalogOp, ResourceType};
use raft::group::{Group, ProposeError};
use raft::types::NodeId;

/// A node heard from within this time is alive. It spans many heartbeats.
pub(super) const LIVE_WITHIN: Duration = Duration::from_secs(5);
/// A node heard from within this time is responsive. It spans several heartbeats, and a dead node
/// misses them all.
const RESPONSIVE_WITHIN: Duration = Duration::from_secs(1);

/// Proposes the catalog's commands, after adding the candidates to those that place groups.
pub struct CatalogHandler;

impl KindHandler for CatalogHandler {
    fn intercept(&self, catalog: &Arc<Group>, command: &Bytes) -> Option<Execution> {
        let (catalog, command) = (catalog.clone(), command.clone());
        Some(Box::pin(async move {
            let command = add_candidates(&catalog, command).await?;
            catalog.propose(command).await.map(CommandOutcome::immediate)
        }))
    }
}

/// Adds candidates to an encoded command that places groups, and returns others unchanged.
/// `catalog` is the catalog's group, which this node leads.
///
/// # Errors
/// [`ProposeError::NotLeader`] if no majority confirms that this node leads.
async fn add_candidates(catalog: &Group, command: Bytes) -> Result<Bytes, ProposeError> {
    let Some((rest, mut op)) = split_placing(&command) else {
        return Ok(command);
    };
    if !catalog.leads_with_lease() {
        // A new leader has not heard from any node yet. Once it is confirmed, a majority has
        // answered.
        catalog.read_index().await?;
    }
    let is_bulk = matches!(&op, CatalogOp::CreateResource(create)
        if create.key.as_ref().is_some_and(|key| ResourceType::BULK.contains(&key.resource_type())));
    set_candidates(&mut op, &live_nodes(catalog, is_bulk));
    Ok(CatalogCommand { op: Some(op), ..rest }.encode_to_vec().into())
}

/// Splits a command that places groups into its other fields and its operation. A command that
/// cannot be decoded goes into the log unchanged, and the state machine rejects it.
fn split_placing(command: &Bytes) -> Option<(CatalogCommand, CatalogOp)> {
    let command = CatalogCommand::decode(command.clone()).ok()?;
    let rest =
        CatalogCommand { invocation: command.invocation.clone(), op: None, room: command.room };
    let op = command.into_op()?;
    let places = matches!(
        op,
        CatalogOp::CreateResource(_) | CatalogOp::AddPartitions(_) | CatalogOp::SetStream(_)
    );
    places.then_some((rest, op))
}

/// Writes the candidates into an operation. `nodes` must be sorted with the best node first.
fn set_candidates(op: &mut CatalogOp, nodes: &[LiveNode]) {
    match op {
        CatalogOp::CreateResource(create) => create.candidates = choose(nodes, create.replicas),
        CatalogOp::AddPartitions(add) => add.candidates = choose(nodes, add.replicas),
        CatalogOp::SetStream(set) => set.candidates = choose(nodes, set.replicas),
        _ => {}
    }
}

/// A live node. The best candidate sorts first: it is not draining and answered most recently.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct LiveNode {
    drains: bool,
    ago: Duration,
    node: NodeId,
    has_room: bool,
}

/// Returns this node and the nodes that answered it within [`LIVE_WITHIN`], with the best first.
fn live_nodes(catalog: &Group, is_bulk: bool) -> Vec<LiveNode> {
    let heard = catalog.last_contacts().into_iter();
    let recent =
        heard.filter_map(|(node, ago)| Some((node, ago.filter(|ago| *ago < LIVE_WITHIN)?)));
    let recent = recent.chain([(catalog.node_id(), Duration::ZERO)]);
    let recent: Vec<(NodeId, Duration)> = recent.collect();
    let mut nodes: Vec<LiveNode> = catalog.replica().read(|machine| {
        let drains = |node: NodeId| machine.as_catalog().is_some_and(|c| c.is_draining(node.0));
        let nodes = recent.iter().map(|(node, ago)| LiveNode {
            drains: drains(*node),
            ago: *ago,
            node: *node,
            has_room: catalog.free_space_on(*node).bytes_for(is_bulk) > 0,
        });
        nodes.collect()
    });
    nodes.sort_unstable();
    nodes
}

/// Chooses the responsive nodes that are not draining, or the best `replicas` nodes if those are
/// too few. A node that missed a few heartbeats may be dead, and two dead nodes would leave a new
/// group without a majority. Nodes without room are left out if enough others remain.
fn choose(nodes: &[LiveNode], replicas: u32) -> Vec<u64> {
    let responsive = nodes.iter().filter(|l| !l.drains && l.ago < RESPONSIVE_WITHIN).count();
    let best = nodes.iter().take(responsive.max(replicas as usize));
    let needs_all = best.clone().filter(|l| l.has_room).count() < replicas.max(1) as usize;
    let mut chosen: Vec<u64> = best.filter(|l| l.has_room || needs_all).map(|l| l.node.0).collect();
    chosen.sort_unstable();
    chosen
}

#[cfg(test)]
mod tests {
    use raft::command::catalog::{AddPartitions, CreateResource, ResourceKey};

    use super::*;

    fn live_node(drains: bool, milliseconds: u64, node: u64) -> LiveNode {
        LiveNode {
            drains,
            ago: Duration::from_millis(milliseconds),
            node: NodeId(node),
            has_room: true,
        }
    }

    fn encoded(op: CatalogOp) -> Bytes {
        let invocation = Bytes::from_static(b"0123456789abcdef");
        let op = Some(op);
        CatalogCommand { invocation, op, room: None }.encode_to_vec().into()
    }

    #[test]
    fn a_node_without_room_is_taken_only_where_others_do_not_suffice() {
        let mut nodes = [1, 2, 3, 4].map(|node| live_node(false, 0, node));
        nodes[1].has_room = false;
        assert_eq!(choose(&nodes, 3), [1, 3, 4]);
        assert_eq!(choose(&nodes, 4), [1, 2, 3, 4]);
    }

    #[test]
    fn a_silent_node_is_taken_only_where_others_do_not_suffice() {
        let ago = |milliseconds, node| live_node(false, milliseconds, node);
        let nodes = [ago(0, 4), ago(80, 5), ago(150, 1), ago(1400, 2), ago(3100, 3)];
        assert_eq!(choose(&nodes, 3), [1, 4, 5]);
        assert_eq!(choose(&nodes, 1), [1, 4, 5]);
        assert_eq!(choose(&nodes, 4), [1, 2, 4, 5]);
        assert_eq!(choose(&nodes, 7), [1, 2, 3, 4, 5]);
    }

    #[test]
    fn a_draining_node_is_taken_only_where_others_do_not_suffice() {
        let mut nodes = [
            live_node(true, 0, 1),
            live_node(false, 90, 2),
            live_node(true, 10, 3),
            live_node(false, 70, 4),
        ];
        nodes.sort_unstable();
        assert_eq!(choose(&nodes, 1), [2, 4]);
        assert_eq!(choose(&nodes, 2), [2, 4]);
        assert_eq!(choose(&nodes, 3), [1, 2, 4]);
    }

    #[test]
    fn only_commands_that_place_groups_are_rewritten_and_keep_all_else() {
        let key = Some(ResourceKey { name: "q".to_owned(), ..ResourceKey::default() });
        let create = CreateResource {
            key: key.clone(),
            partitions: 3,
            candidates: vec![9],
            ..Default::default()
        };
        let add = AddPartitions { key, seen: 1, wanted: 2, ..Default::default() };
        let nodes = [live_node(false, 0, 1), live_node(false, 0, 3)];
        for op in [CatalogOp::CreateResource(create), CatalogOp::AddPartitions(add)] {
            let (CatalogCommand { invocation, .. }, mut rewritten) =
                split_placing(&encoded(op.clone())).unwrap();
            set_candidates(&mut rewritten, &nodes);
            assert_eq!(&invocation[..], b"0123456789abcdef");
            match (rewritten, op) {
                (CatalogOp::CreateResource(rewritten), CatalogOp::CreateResource(before)) => {
                    let candidates = vec![1, 3];
                    assert_eq!(rewritten, CreateResource { candidates, ..before });
                }
                (CatalogOp::AddPartitions(rewritten), CatalogOp::AddPartitions(before)) => {
                    let candidates = vec![1, 3];
                    assert_eq!(rewritten, AddPartitions { candidates, ..before });
                }
                other => panic!("another command: {other:?}"),
            }
        }
        let delete = encoded(CatalogOp::DeleteResource(ResourceKey::default()));
        assert_eq!(split_placing(&delete), None);
        assert_eq!(split_placing(&Bytes::from_static(b"\xff\xff")), None);
    }
}
