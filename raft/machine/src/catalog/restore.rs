//! Fills an empty catalog with the resources of a backup (`deploy/docs/backup.md`).
//!
//! Groups keep their ids, because other groups and clients refer to them. So the catalog must never
//! have had a group.
//!
//! An unknown group with an id below the catalog's counter counts as deleted. So the counter rises
//! only once all records are loaded. Otherwise a node with a lagging catalog would treat a restored
//! replica as deleted.

use super::cluster::{GROUPS_STEP, VERSIONS_PER_EPOCH};
use super::{Catalog, CatalogResult, rejection};
use crate::command::catalog::{
    CatalogAnswer, CatalogDone, CatalogOp, RejectionReason, RestoreBackup, RestoreStage,
};
use crate::scan::RowName;

/// The progress of the cluster's restore.
#[derive(Clone, PartialEq, prost::Message)]
pub(super) struct RestoreRecord {
    #[prost(enumeration = "RestoreStage", tag = "1")]
    stage: i32,
    #[prost(string, tag = "2")]
    backup: String,
}

impl Catalog {
    /// The stage that this cluster's restore has reached.
    pub fn restore_stage(&self) -> RestoreStage {
        let record = self.cluster.restore.as_ref();
        record.map_or(RestoreStage::None, RestoreRecord::stage)
    }

    /// Whether a restore can begin: there is no resource, and there never was a group.
    pub fn is_unused(&self) -> bool {
        self.cluster.restore.is_none()
            && self.cluster.next_group == 1
            && self.resources.records.is_empty()
    }

    /// The id of the next group.
    pub fn next_group(&self) -> u64 {
        self.cluster.next_group
    }

    /// Whether an operation would disturb the loading of a backup.
    pub(super) fn must_wait_for_restore(&self, op: &CatalogOp) -> bool {
        let moves = matches!(op, CatalogOp::MoveGroup(_) | CatalogOp::RecoverGroup(_));
        self.restore_stage() == RestoreStage::Loading && (moves || !op.is_of_cluster())
    }

    pub(super) fn restore(&mut self, command: RestoreBackup) -> CatalogResult {
        use RestoreStage::{Held, Loading, None, Resumed};
        let reject = |reason: String| Err(rejection(RejectionReason::ResourceChanged, reason));
        let begun = self.cluster.restore.as_ref();
        let backup = begun.map_or(&command.backup, |it| &it.backup).clone();
        let (stage, is_same) = (command.stage, backup == command.backup);
        match (self.restore_stage(), command.stage()) {
            // Its groups would get no replicas, and so the backup would be written nowhere.
            (None, Loading) if self.cluster.nodes.is_empty() => {
                return Err(rejection(RejectionReason::NoNodes, "no node has joined yet"));
            }
            (None, Loading) if self.is_unused() => self.add_restored(command),
            (Loading, Loading) if is_same => self.add_restored(command),
            (Loading, Held) if is_same => {
                self.cluster.next_group = command.next_group.saturating_add(GROUPS_STEP);
                self.cluster.changes.version +=
                    command.version.min(u64::MAX / 2) + VERSIONS_PER_EPOCH;
                for id in Vec::from_iter(self.cluster.groups.keys().copied()) {
                    self.cluster.group_changed(id);
                }
            }
            (Held, Held | Resumed) | (Resumed, Resumed) => {}
            (None, Loading) => {
                let advice = "start new nodes with --await-restore";
                return reject(format!("the cluster is not empty; {advice}"));
            }
            (None, _) => return reject("the cluster was not restored from a backup".into()),
            (Loading, _) => return reject(format!("the restore of {backup} is not finished")),
            (Held | Resumed, _) => {
                return reject(format!("the cluster was already restored from {backup}"));
            }
        }
        self.cluster.restore = Some(RestoreRecord { stage, backup });
        self.cluster.next_version();
        Ok(CatalogAnswer::Done(CatalogDone {}))
    }

    fn add_restored(&mut self, command: RestoreBackup) {
        let (cluster, resources) = (&mut self.cluster, &mut self.resources);
        for record in command.resources {
            let key = record.key.clone().unwrap_or_default();
            if resources.records.contains_key(&key) {
                continue;
            }
            for id in &record.partitions {
                cluster.place_restored(*id, &key, command.replicas, command.epoch);
            }
            cluster.touch_shards(&record);
            cluster.changes.touch(RowName::Resource(key));
            resources.load(record);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::catalog::NodeRecord;

    #[test]
    fn a_restore_begins_only_after_a_node_has_joined() {
        let mut catalog = Catalog::new();
        let begin =
            || RestoreBackup { stage: RestoreStage::Loading.into(), ..RestoreBackup::default() };
        assert_eq!(catalog.restore(begin()).unwrap_err().reason(), RejectionReason::NoNodes);
        assert!(catalog.is_unused());
        catalog.cluster.register_node(NodeRecord { node_id: 1, ..NodeRecord::default() }).unwrap();
        catalog.restore(begin()).unwrap();
        assert_eq!(catalog.restore_stage(), RestoreStage::Loading);
    }
}
