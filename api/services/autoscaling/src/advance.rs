//! Brings a group's record up to date with its workers and the time, and decides what the back end
//! should do. The caller commits the record with the notifications, and only then acts.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::group::{
    ActivitySubject, GroupActivity, InstanceLifecycle, SIZE_MAX, ScalingGroup, WorkerInstance,
};
use crate::notification::ScalingNotification;

/// How many instances a record lists. Terminating ones may exceed `MaxSize`.
const INSTANCES_MAX: usize = 2 * SIZE_MAX as usize;
/// How many launches and terminations one call records, which bounds its notifications.
const EVENTS_MAX: usize = 20;
/// Bounds the activities and notifications of a back end whose error keeps changing.
const FAILURE_PAUSE_MS: u64 = 60_000;

/// What a back end reports.
#[derive(Clone, Debug, Default)]
pub struct BackendObservation {
    /// The state of each worker, by instance id.
    pub instances: BTreeMap<String, InstanceLifecycle>,
    /// Whether the back end stops exactly the workers of [`ScalingPlan::stop`]. They then stay
    /// `Terminating` in the record, so that they cannot be protected any more.
    pub stops_by_id: bool,
}

/// What follows from [`ScalingGroup::advance`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ScalingPlan {
    /// How many workers should run, not counting terminating ones. Protection and suspended
    /// processes make it differ from the desired capacity.
    pub capacity: u32,
    /// The ids of the workers that should stop, including those that are stopping.
    pub stop: Vec<String>,
    /// What to commit with the record.
    pub notifications: Vec<ScalingNotification>,
    /// Whether the record should be removed, once the back end is set to zero.
    pub is_deleted: bool,
}

impl ScalingGroup {
    /// Runs due schedules and records what the back end reports. A group at rest stays equal.
    pub fn advance(&mut self, observed: &BackendObservation, now_ms: u64) -> ScalingPlan {
        self.run_schedules(now_ms);
        let notifications = self.observe(observed, now_ms);
        let present = self.instances.iter().filter(|(id, _)| observed.instances.contains_key(*id));
        let (stopping, mut active): (Vec<_>, Vec<_>) =
            present.partition(|(_, own)| own.state == InstanceLifecycle::Terminating);
        let running = active.len() as u32;
        active.retain(|(_, own)| !own.is_protected && !self.is_suspended("Terminate"));
        let mut capacity = self.desired.max(running - active.len() as u32);
        if self.is_suspended("Launch") {
            capacity = capacity.min(running);
        }
        // Workers that are not ready go first, then the newest.
        active.sort_by_key(|(_, own)| {
            (own.state == InstanceLifecycle::InService, Reverse(own.in_service_ms))
        });
        active.truncate(running.saturating_sub(capacity) as usize);
        let stop = Vec::from_iter(stopping.into_iter().chain(active).map(|(id, _)| id.clone()));
        for id in stop.iter().filter(|_| observed.stops_by_id) {
            self.instances
                .entry(id.clone())
                .and_modify(|own| own.state = InstanceLifecycle::Terminating);
        }
        let is_deleted = self.is_deleting && self.instances.is_empty();
        ScalingPlan { capacity, stop, notifications, is_deleted }
    }

    /// Runs due schedules and records that the back end fails. Until the caller clears
    /// [`ScalingGroup::error`], only a different error is recorded, and at most one a minute.
    pub fn fail(&mut self, error: &str, now_ms: u64) -> Vec<ScalingNotification> {
        self.run_schedules(now_ms);
        let error = String::from_iter(error.chars().filter(|c| !c.is_control()).take(255));
        let mut failures =
            self.activities.iter().filter(|own| matches!(own.event, ActivitySubject::Failed(_)));
        let is_recent = failures.any(|own| now_ms < own.time_ms + FAILURE_PAUSE_MS);
        if self.error.as_ref().is_some_and(|old| *old == error || is_recent) {
            return Vec::new();
        }
        self.error = Some(error.clone());
        let reason = format!("the back end of launch template {} failed", self.template);
        let activity = self.record(ActivitySubject::Failed(error), &reason, now_ms);
        self.announce(&activity)
    }

    fn observe(&mut self, observed: &BackendObservation, now_ms: u64) -> Vec<ScalingNotification> {
        let mut events = Vec::new();
        self.instances.retain(|id, _| {
            let has_ended = !observed.instances.contains_key(id) && events.len() < EVENTS_MAX;
            if has_ended {
                events.push((
                    ActivitySubject::Terminated(id.clone()),
                    "an instance was taken out of service",
                ));
            }
            !has_ended
        });
        for (id, &state) in &observed.instances {
            if self.instances.len() >= INSTANCES_MAX && !self.instances.contains_key(id) {
                continue;
            }
            let new =
                WorkerInstance { state, in_service_ms: None, is_protected: self.protects_new };
            let own = self.instances.entry(id.clone()).or_insert(new);
            if own.state != InstanceLifecycle::Terminating || !observed.stops_by_id {
                own.state = state;
            }
            if state == InstanceLifecycle::InService
                && own.in_service_ms.is_none()
                && events.len() < EVENTS_MAX
            {
                own.in_service_ms = Some(now_ms);
                let reason = "an instance was started in response to a difference between desired \
                              and actual capacity";
                events.push((ActivitySubject::Launched(id.clone()), reason));
            }
        }
        let announce = |(event, reason)| {
            let activity = self.complete(&event, now_ms);
            let activity = activity.unwrap_or_else(|| self.record(event, reason, now_ms));
            self.announce(&activity)
        };
        events.into_iter().flat_map(announce).collect()
    }

    /// Ends the activity that has waited for this event, if there is one.
    fn complete(&mut self, event: &ActivitySubject, now_ms: u64) -> Option<GroupActivity> {
        let ActivitySubject::Terminated(id) = event else { return None };
        let terminating = ActivitySubject::Terminating(id.clone());
        let activity = self.activities.iter_mut().find(|own| own.event == terminating)?;
        (activity.event, activity.end_ms) = (event.clone(), Some(now_ms));
        Some(activity.clone())
    }
}
