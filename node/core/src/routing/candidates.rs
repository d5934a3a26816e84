//! Adds the live nodes as candidates to commands that place new groups.
//!
//! Any node can propose such a command. Only the catalog's leader knows which nodes respond, and
//! only at the moment it appends the command. The leader therefore writes the candidates into the
//! command, and the state machine chooses among them
//! (`raft/machine/src/catalog/cluster/placement.rs`).

use std::time::Duration;

use bytes::Bytes;
use prost::Message;
use raft::command::catalog::{CatalogCommand, CatalogOp, ResourceType};
use raft::group::{Group, ProposeError};
use raft::types::NodeId;

/// A node heard from within this time is alive. It spans many heartbeats.
pub const THERE: Duration = Duration::from_secs(5);
/// A node heard from within this time is responsive. It spans several heartbeats, and a dead node
/// misses them all.
const ANSWERS: Duration = Duration::from_secs(1);

/// Adds candidates to an encoded command that places groups, and returns others unchanged.
/// `catalog` is the catalog's group, which this node leads.
///
/// # Errors
/// [`ProposeError::NotLeader`] if no majority confirms that this node leads.
pub async fn name(catalog: &Group, command: Bytes) -> Result<Bytes, ProposeError> {
    let Some((rest, mut op)) = placing(&command) else {
        return Ok(command);
    };
    if !catalog.leads_with_lease() {
        // A new leader has not heard from any node yet. Once it is confirmed, a majority has
        // answered.
        catalog.read_index().await?;
    }
    let is_video = matches!(&op, CatalogOp::CreateResource(create)
        if create.key.as_ref().is_some_and(|key| key.resource_type() == ResourceType::VideoStream));
    set(&mut op, &living(catalog, is_video));
    Ok(CatalogCommand { op: Some(op), ..rest }.encode_to_vec().into())
}

/// The command and, apart, its operation, if that places groups. One that cannot be decoded goes
/// into the log as it is, and is rejected there.
fn placing(command: &Bytes) -> Option<(CatalogCommand, CatalogOp)> {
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

/// `living` is the result of [`living`].
fn set(op: &mut CatalogOp, living: &[LiveNodes]) {
    match op {
        CatalogOp::CreateResource(create) => create.candidates = chosen(living, create.replicas),
        CatalogOp::AddPartitions(add) => add.candidates = chosen(living, add.replicas),
        CatalogOp::SetStream(set) => set.candidates = chosen(living, set.replicas),
        _ => {}
    }
}

/// A live node. The best candidate sorts first: it is not draining and answered most recently.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct LiveNodes {
    drains: bool,
    ago: Duration,
    node: NodeId,
    has_room: bool,
}

/// This node, and those that answered it within [`THERE`], the best first.
fn living(catalog: &Group, is_video: bool) -> Vec<LiveNodes> {
    let heard = catalog.heard().into_iter();
    let there = heard.filter_map(|(node, ago)| Some((node, ago.filter(|ago| *ago < THERE)?)));
    let there = there.chain([(catalog.me(), Duration::ZERO)]);
    let there: Vec<(NodeId, Duration)> = there.collect();
    let mut living: Vec<LiveNodes> = catalog.replica().read(|machine| {
        let drains = |node: NodeId| machine.as_catalog().is_some_and(|c| c.drains(node.0));
        let living = there.iter().map(|(node, ago)| LiveNodes {
            drains: drains(*node),
            ago: *ago,
            node: *node,
            has_room: catalog.free_space_on(*node).bytes_for(is_video) > 0,
        });
        living.collect()
    });
    living.sort_unstable();
    living
}

/// The responsive nodes that are not draining, or else the best `replicas` nodes. A node that
/// missed a few heartbeats may be dead, and two such nodes would leave a new group without a
/// majority. Nodes without room are left out if enough others remain.
fn chosen(living: &[LiveNodes], replicas: u32) -> Vec<u64> {
    let answer = living.iter().filter(|l| !l.drains && l.ago < ANSWERS).count();
    let best = living.iter().take(answer.max(replicas as usize));
    let needs_all = best.clone().filter(|l| l.has_room).count() < replicas.max(1) as usize;
    let mut chosen: Vec<u64> = best.filter(|l| l.has_room || needs_all).map(|l| l.node.0).collect();
    chosen.sort_unstable();
    chosen
}

#[cfg(test)]
mod tests {
    use raft::command::catalog::{AddPartitions, CreateResource, ResourceKey};

    use super::*;

    fn there(drains: bool, milliseconds: u64, node: u64) -> LiveNodes {
        LiveNodes {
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
        let mut living = [1, 2, 3, 4].map(|node| there(false, 0, node));
        living[1].has_room = false;
        assert_eq!(chosen(&living, 3), [1, 3, 4]);
        assert_eq!(chosen(&living, 4), [1, 2, 3, 4]);
    }

    #[test]
    fn who_was_not_heard_of_a_moment_ago_is_taken_only_where_others_do_not_suffice() {
        let ago = |milliseconds, node| there(false, milliseconds, node);
        let living = [ago(0, 4), ago(80, 5), ago(150, 1), ago(1400, 2), ago(3100, 3)];
        assert_eq!(chosen(&living, 3), [1, 4, 5]);
        assert_eq!(chosen(&living, 1), [1, 4, 5]);
        assert_eq!(chosen(&living, 4), [1, 2, 4, 5]);
        assert_eq!(chosen(&living, 7), [1, 2, 3, 4, 5]);
    }

    #[test]
    fn who_drains_is_taken_only_where_others_do_not_suffice() {
        let mut living =
            [there(true, 0, 1), there(false, 90, 2), there(true, 10, 3), there(false, 70, 4)];
        living.sort_unstable();
        assert_eq!(chosen(&living, 1), [2, 4]);
        assert_eq!(chosen(&living, 2), [2, 4]);
        assert_eq!(chosen(&living, 3), [1, 2, 4]);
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
        let living = [there(false, 0, 1), there(false, 0, 3)];
        for op in [CatalogOp::CreateResource(create), CatalogOp::AddPartitions(add)] {
            let (CatalogCommand { invocation, .. }, mut named) =
                placing(&encoded(op.clone())).unwrap();
            set(&mut named, &living);
            assert_eq!(&invocation[..], b"0123456789abcdef");
            match (named, op) {
                (CatalogOp::CreateResource(named), CatalogOp::CreateResource(before)) => {
                    let candidates = vec![1, 3];
                    assert_eq!(named, CreateResource { candidates, ..before });
                }
                (CatalogOp::AddPartitions(named), CatalogOp::AddPartitions(before)) => {
                    let candidates = vec![1, 3];
                    assert_eq!(named, AddPartitions { candidates, ..before });
                }
                other => panic!("another command: {other:?}"),
            }
        }
        let delete = encoded(CatalogOp::DeleteResource(ResourceKey::default()));
        assert_eq!(placing(&delete), None);
        assert_eq!(placing(&Bytes::from_static(b"\xff\xff")), None);
    }
}
