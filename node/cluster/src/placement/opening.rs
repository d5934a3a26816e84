//! Opens one replica.

use std::sync::Arc;

use node_core::routing::catalog::{CatalogView, replicas};
use raft::command::catalog::GroupRecord;
use raft::command::set_level;
use raft::group::{OpenError, Prelude};
use raft::groups::{Groups, InitialMembers, Origin};
use raft::machine::catalog::Catalog;
use raft::machine::{Machine, MachineKind};
use raft::types::{GroupId, NodeId};

use super::epochs;

pub(super) async fn open_one(
    catalog: &Arc<CatalogView>,
    groups: &Arc<Groups>,
    record: GroupRecord,
) -> Result<(), OpenError> {
    epochs::enter(groups, &record).await?;
    let origin = if record.was_born_on(groups.me().0) {
        Origin::Founded(InitialMembers {
            members: record.founders.iter().copied().map(NodeId).collect(),
            // Who is given the first command is to lead.
            first: false,
        })
    } else {
        Origin::Joins
    };
    let (id, prelude) = (GroupId(record.group_id), prelude(catalog, &record));
    groups
        .open(
            id,
            MachineKind::of_group(&record),
            &replicas(&record),
            prelude,
            origin,
        )
        .await
        .map(drop)
}

/// Puts the cluster's level, and the resource's settings, into the group's log whenever the
/// catalog's are newer.
fn prelude(catalog: &Arc<CatalogView>, record: &GroupRecord) -> Option<Arc<Prelude>> {
    let key = record.resource.clone()?;
    let catalog = catalog.clone();
    Some(Arc::new(move |machine: &Machine| {
        let level = catalog.read(Catalog::level);
        let level = (level > machine.level()).then(|| set_level(level));
        let settings = catalog.newer_settings(&key, machine);
        level.into_iter().chain(settings).collect()
    }))
}
