//! Adds the catalog's current and target placement of groups to a cluster status.

use std::collections::BTreeSet;

use node_core::routing::catalog::CatalogView;
use raft::command::catalog::{GroupRecord, ResourceKey};
use raft::machine::MachineKind;
use raft::types::{GroupId, NodeId};

use super::pb;
use crate::cluster::membership;
use crate::placement::{plan, planner};

/// Adds the fields that only the catalog knows.
pub(super) fn complete(status: &mut pb::ClusterStatus, catalog: &CatalogView) {
    let silent: Vec<u64> = status.nodes.iter().filter(|n| !n.alive).map(|n| n.id).collect();
    let is_reachable = |node: NodeId| !silent.contains(&node.0);
    let nodes = planner::nodes(catalog, |_| false, is_reachable);
    let groups = planner::groups(catalog);
    let (voters, _) = catalog.group().members();
    for node in &mut status.nodes {
        catalog.read(|c| {
            node.draining = c.is_draining(node.id);
            let placed = c.groups().filter(|group| group.members.contains(&node.id));
            node.placed = placed.count() as u64;
        });
        node.catalog_voter = voters.contains(&NodeId(node.id));
        node.stuck = node.draining
            && match node.placed {
                0 => node.catalog_voter && membership::is_stuck(&nodes, &voters),
                _ => plan::is_stuck(&nodes, &groups, node.id),
            };
    }
    catalog.read(|c| add_silent(&mut status.groups, c.groups()));
    for group in &mut status.groups {
        catalog.read(|c| {
            if let Some(record) = c.group(GroupId(group.id)) {
                group.replicas = record.replicas.clone();
                group.version = record.version;
                group.epoch = record.epoch;
                if !record.is_settled() {
                    group.moving = record.members.clone();
                }
            }
        });
    }
}

/// Adds the groups that have no reachable replica.
fn add_silent<'a>(groups: &mut Vec<pb::Group>, records: impl Iterator<Item = &'a GroupRecord>) {
    let answering: BTreeSet<u64> = groups.iter().map(|group| group.id).collect();
    let silent = records.filter(|record| !answering.contains(&record.group_id));
    groups.extend(silent.map(|record| pb::Group {
        id: record.group_id,
        kind: MachineKind::of_group(record).name().to_owned(),
        queue: record.resource.as_ref().map(ResourceKey::to_string),
        unserved: "none of its replicas is reachable".to_owned(),
        ..Default::default()
    }));
    groups.sort_by_key(|group| group.id);
}
