//! Moves this node's replicas into quarantine and out of it.
//!
//! A quarantined replica has failed and stays closed, with its data kept, while the node serves its
//! other groups. `crate::quarantine` defines the causes and the files. This file finds the faults
//! of open replicas, and decides whether a fault stops one replica or the whole node. It also
//! handles an operator's retry.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

use parking_lot::RwLock;
use tokio::sync::watch;

use super::{GroupFault, Groups};
use crate::group::{Group, ReplicaFault};
use crate::quarantine::{Quarantine, QuarantineCause, QuarantineFiles, ReplicaFailure};
use crate::types::GroupId;

/// The quarantined replicas of a node, in memory and on disk.
pub(super) struct QuarantineTable {
    ledger: QuarantineFiles,
    known: RwLock<BTreeMap<GroupId, Quarantine>>,
    retries: watch::Sender<u64>,
}

impl QuarantineTable {
    pub(super) fn new(
        ledger: QuarantineFiles,
        known: BTreeMap<GroupId, Quarantine>,
    ) -> QuarantineTable {
        let (to_retry, known): (BTreeMap<_, _>, BTreeMap<_, _>) = known
            .into_iter()
            .partition(|(_, quarantine)| quarantine.broken.cause == QuarantineCause::Level);
        for quarantine in known.values() {
            tracing::warn!(%quarantine, "a replica stays closed");
        }
        for (group, quarantine) in to_retry {
            tracing::info!(%quarantine, "retrying the replica, because the version has changed");
            remove(&ledger, group);
        }
        QuarantineTable { ledger, known: RwLock::new(known), retries: watch::Sender::new(0) }
    }

    pub(super) fn get(&self, group: GroupId) -> Option<Quarantine> {
        self.known.read().get(&group).cloned()
    }

    /// Records a quarantine. It takes effect even if its file cannot be written, and the next start
    /// then finds the fault again.
    fn add(&self, quarantine: Quarantine) {
        if let Err(error) = self.ledger.write(&quarantine) {
            tracing::error!(group = %quarantine.group, %error, "cannot write a quarantine file");
        }
        self.known.write().insert(quarantine.group, quarantine);
    }

    /// Appends a remark to the reason of a quarantine.
    pub(super) fn note(&self, group: GroupId, remark: &str) {
        if let Some(mut quarantine) = self.get(group) {
            quarantine.broken.reason = format!("{}; {remark}", quarantine.broken.reason);
            self.add(quarantine);
        }
    }

    pub(super) fn remove(&self, group: GroupId) {
        if self.known.write().remove(&group).is_some() {
            remove(&self.ledger, group);
        }
    }
}

/// Removes a quarantine's file. If that fails, the replica is quarantined again at the next start.
fn remove(ledger: &QuarantineFiles, group: GroupId) {
    if let Err(error) = ledger.remove(group) {
        tracing::error!(%group, %error, "cannot remove the file of an ended quarantine");
    }
}

impl Groups {
    /// The replicas of this node that are out of service, by group.
    pub fn quarantined(&self) -> Vec<Quarantine> {
        self.quarantined.known.read().values().cloned().collect()
    }

    /// The quarantine of a group's replica here, if it is quarantined.
    pub fn quarantine_of(&self, group: GroupId) -> Option<Quarantine> {
        self.quarantined.get(group)
    }

    /// The file of a quarantined replica's log, if it was evicted.
    pub fn evicted_log_path(&self, group: GroupId) -> Option<PathBuf> {
        self.evicted_logs.file_of(group)
    }

    /// Ends a quarantine and returns it, so that the replica may reopen. With `from_peer`, a
    /// snapshot replaces its checkpoint.
    pub fn retry(&self, group: GroupId, from_peer: bool) -> Option<Quarantine> {
        let before = self.quarantined.get(group)?;
        if from_peer {
            let mut quarantine = before.clone();
            quarantine.broken.cause = QuarantineCause::Files;
            self.quarantined.add(quarantine);
        } else {
            self.quarantined.remove(group);
        }
        tracing::info!(%group, from_peer, "retrying a quarantined replica");
        self.quarantined.retries.send_modify(|count| *count += 1);
        Some(before)
    }

    /// Changes when a quarantined replica may reopen: after [`Groups::retry`], or to replace files.
    pub fn retries(&self) -> watch::Receiver<u64> {
        self.quarantined.retries.subscribe()
    }

    /// Records and logs a new quarantine. The caller closes the replica.
    pub(super) fn quarantine(&self, group: GroupId, broken: ReplicaFailure) -> Quarantine {
        let quarantine = Quarantine {
            group,
            broken,
            since: self.deps.env.clock.now(),
            version: env!("CARGO_PKG_VERSION").to_owned(),
        };
        let ReplicaFailure { cause, index, reason } = &quarantine.broken;
        tracing::error!(%group, cause = cause.name(), index, reason,
            "a replica is quarantined; its data is kept");
        self.quarantined.add(quarantine.clone());
        quarantine
    }

    /// Quarantines broken replicas, if only their own group is affected.
    ///
    /// # Errors
    /// See [`Groups::maintain`].
    pub async fn handle_faults(&self) -> Result<(), GroupFault> {
        self.handle_faults_of(&self.list()).await
    }

    /// Like `handle_faults`, for some replicas.
    pub(super) async fn handle_faults_of(&self, groups: &[Arc<Group>]) -> Result<(), GroupFault> {
        let faults = groups.iter().filter_map(|group| {
            let fault = group.fault().filter(|_| self.is_open(group))?;
            Some((group.id(), fault))
        });
        let faults: Vec<(GroupId, ReplicaFault)> = faults.collect();
        for (id, fault) in &faults {
            if let ReplicaFault::Storage(reason) = fault {
                return Err(GroupFault {
                    group: *id,
                    reason: reason.clone(),
                    is_quarantined: false,
                });
            }
        }
        for (id, fault) in faults {
            let ReplicaFault::Broken(broken) = fault else { continue };
            let (reason, cause) = (broken.reason.clone(), broken.cause);
            // The quarantine comes first, so that the replica is always either open or quarantined.
            self.quarantine(id, broken);
            self.close(id).await;
            if id == GroupId::CATALOG {
                return Err(GroupFault { group: id, reason, is_quarantined: true });
            }
            if cause.ends_by_itself() {
                self.quarantined.retries.send_modify(|count| *count += 1);
            }
        }
        Ok(())
    }

    /// Looks for a replica that has stopped because the log or the store failed.
    ///
    /// # Errors
    /// If there is one.
    pub fn check(&self) -> Result<(), GroupFault> {
        for group in self.list() {
            if let Some(ReplicaFault::Storage(reason)) = group.fault()
                && self.is_open(&group)
            {
                return Err(GroupFault { group: group.id(), reason, is_quarantined: false });
            }
        }
        Ok(())
    }

    /// Whether a replica is still open. A deliberate close removes it from the list first.
    pub(super) fn is_open(&self, group: &Arc<Group>) -> bool {
        let open = self.get(group.id());
        open.is_some_and(|open| Arc::ptr_eq(&open, group))
    }
}
