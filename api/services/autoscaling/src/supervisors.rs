//! Shares a group's instances among its supervisors: the running `millrace workers` commands.
//!
//! An instance's id starts with the id of its supervisor, so the group's record is the assignment.
//! An instance never moves. If its supervisor goes, another one gets a new instance.

use std::collections::BTreeMap;

use api_wire::error::ApiError;
use serde::{Deserialize, Serialize};

use crate::RecordWorkerHeartbeatInput;
use crate::advance::BackendObservation;
use crate::ensure;
use crate::group::{InstanceLifecycle, SIZE_MAX, ScalingGroup, WorkerInstance};

const SUPERVISORS_MAX: usize = 100;
/// A heartbeat without news changes the record only this often.
const RENEWAL_MS: u64 = 10_000;

/// The last report of each supervisor of a group, by its id. It is stored as JSON.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SupervisorReports(pub BTreeMap<String, SupervisorReport>);

/// A supervisor's last report.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SupervisorReport {
    /// When it was last renewed, in milliseconds since 1970.
    pub renewed_ms: u64,
    /// The most workers that it runs. Zero while it shuts down.
    capacity: usize,
    /// Whether each of its workers is ready, by instance id.
    workers: BTreeMap<String, bool>,
}

impl SupervisorReports {
    /// Records a heartbeat, and returns the ids of the instances that its sender should run.
    ///
    /// # Errors
    /// `ValidationError` if the group has too many supervisors.
    pub fn record(
        &mut self,
        group: &ScalingGroup,
        heartbeat: &RecordWorkerHeartbeatInput,
        now_ms: u64,
    ) -> Result<Vec<String>, ApiError> {
        let id = &heartbeat.supervisor_id;
        let has_room = self.0.len() < SUPERVISORS_MAX || self.0.contains_key(id);
        ensure!(has_room, "A group can have at most {SUPERVISORS_MAX} supervisors");
        let assigned = BTreeMap::from_iter(instances_of(group, id));
        let own = self.0.entry(id.clone()).or_default();
        own.capacity = heartbeat.capacity as usize;
        let reported = heartbeat.workers.iter().flatten();
        let known = reported.filter(|worker| assigned.contains_key(&worker.instance_id));
        own.workers = known.map(|worker| (worker.instance_id.clone(), worker.ready)).collect();
        if now_ms.abs_diff(own.renewed_ms) >= RENEWAL_MS {
            own.renewed_ms = now_ms;
        }
        if own.capacity == 0 && own.workers.is_empty() {
            self.0.remove(id);
        }
        let wanted =
            assigned.into_iter().filter(|(_, state)| *state != InstanceLifecycle::Terminating);
        Ok(wanted.map(|(id, _)| id.clone()).collect())
    }

    /// The instances that run or are about to.
    pub fn observed(&self, group: &ScalingGroup) -> BackendObservation {
        let mut instances = BTreeMap::new();
        for (supervisor, own) in &self.0 {
            for (id, state) in instances_of(group, supervisor) {
                let is_stopping = state == InstanceLifecycle::Terminating || own.capacity == 0;
                let state = match (is_stopping, own.workers.get(id)) {
                    (true, None) => continue,
                    (true, Some(_)) => InstanceLifecycle::Terminating,
                    (false, Some(true)) => InstanceLifecycle::InService,
                    (false, _) => InstanceLifecycle::Pending,
                };
                instances.insert(id.clone(), state);
            }
        }
        BackendObservation { instances, stops_by_id: true }
    }

    /// Adds pending instances up to `capacity`, each at the supervisor that has the fewest. Returns
    /// whether the supervisors had room for all.
    pub fn launch(&self, group: &mut ScalingGroup, capacity: u32) -> bool {
        let load = |id| {
            instances_of(group, id).filter(|(_, state)| *state != InstanceLifecycle::Terminating)
        };
        let mut loads =
            Vec::from_iter(self.0.iter().map(|(id, own)| (load(id).count(), id, own.capacity)));
        let active: usize = loads.iter().map(|(load, ..)| load).sum();
        // Instances that are slow to stop must not let the record grow without limit.
        let room = (2 * SIZE_MAX as usize).saturating_sub(group.instances.len());
        for _ in (active..capacity as usize).take(room) {
            let free = loads.iter_mut().filter(|(load, _, capacity)| load < capacity);
            let Some((load, supervisor, _)) = free.min() else {
                return false;
            };
            *load += 1;
            group.serial += 1;
            let instance = WorkerInstance {
                state: InstanceLifecycle::Pending,
                in_service_ms: None,
                is_protected: group.protects_new,
            };
            group.instances.insert(format!("i-{supervisor}{:08x}", group.serial as u32), instance);
        }
        true
    }
}

fn instances_of<'a>(
    group: &'a ScalingGroup,
    supervisor: &str,
) -> impl Iterator<Item = (&'a String, InstanceLifecycle)> + use<'a> {
    let ids = format!("i-{supervisor}00000000")..=format!("i-{supervisor}ffffffff");
    group.instances.range(ids).map(|(id, instance)| (id, instance.state))
}
