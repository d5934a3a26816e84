//! The stored record of a group. Times are milliseconds since 1970, and durations are seconds.

use std::collections::{BTreeMap, BTreeSet};

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::timestamp::utc;
use api_wire::validation::ValidatedRequest;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;

use crate::errors::ensure;
use crate::generated::PutScalingPolicyInput;

/// The largest `MaxSize`.
pub const SIZE_MAX: u32 = 1000;
/// How many changes of capacity a group remembers. It remembers as many events of instances.
const ACTIVITIES_MAX: usize = 50;

/// A group with all that belongs to it. It is stored as JSON.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct ScalingGroup {
    /// Its account.
    pub account: String,
    /// Its region.
    pub region: String,
    /// Its name.
    pub name: String,
    /// The random UUID in its ARN.
    pub id: String,
    /// When it was created.
    pub created_ms: u64,
    /// The name of its launch template, which selects the back end.
    pub template: String,
    /// The id of the template, unless only the operator has configured it.
    pub template_id: Option<String>,
    /// Whether its workers are the children of `millrace workers`. This never changes.
    pub runs_processes: bool,
    /// The version of the template, as the caller named it.
    pub template_version: String,
    /// `MinSize`.
    pub min: u32,
    /// `MaxSize`.
    pub max: u32,
    /// `DesiredCapacity`.
    pub desired: u32,
    /// `DefaultCooldown`.
    pub cooldown: u32,
    /// `DefaultInstanceWarmup`.
    pub warmup: Option<u32>,
    /// When the current cooldown ends.
    pub cooldown_end_ms: u64,
    /// `AvailabilityZones`. Only described: the back end places workers.
    pub zones: Vec<String>,
    /// `VPCZoneIdentifier`. Only described.
    pub subnets: String,
    /// `HealthCheckGracePeriod`. Only described: the back end replaces failed workers.
    pub grace_period: u32,
    /// The other members of requests that are kept as they were given, by name.
    pub options: BTreeMap<String, Value>,
    /// `NewInstancesProtectedFromScaleIn`.
    pub protects_new: bool,
    /// Whether it disappears with its last instance.
    pub is_deleting: bool,
    /// The names of its enabled metrics.
    pub metrics: BTreeSet<String>,
    /// When each suspended process was suspended.
    pub suspended: BTreeMap<String, u64>,
    /// The value and `PropagateAtLaunch` of each tag.
    pub tags: BTreeMap<String, (String, bool)>,
    /// The notification types for each topic's ARN.
    pub topics: BTreeMap<String, BTreeSet<String>>,
    /// Its policies by name.
    pub policies: BTreeMap<String, GroupPolicy>,
    /// Its scheduled actions by name.
    pub schedules: BTreeMap<String, ScheduledScaling>,
    /// Its workers by instance id, as last observed.
    pub instances: BTreeMap<String, WorkerInstance>,
    /// The back end's error, while it fails.
    pub error: Option<String>,
    /// Its latest activities, oldest first.
    pub activities: Vec<GroupActivity>,
    /// How many ids it has issued.
    pub serial: u64,
}

/// A policy of a group.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct GroupPolicy {
    /// Its ARN, which an update keeps.
    pub arn: String,
    /// The checked request, with its defaults.
    #[serde(deserialize_with = "validated")]
    pub definition: PutScalingPolicyInput,
    /// The capacity that its low alarm last asked for.
    pub(crate) needed: Option<u32>,
}

/// A scheduled action. It is removed after its last run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ScheduledScaling {
    pub(crate) id: String,
    pub(crate) sizes: GroupSizeChange,
    pub(crate) next_ms: u64,
    pub(crate) end_ms: Option<u64>,
    pub(crate) recurrence: Option<String>,
    pub(crate) zone: Option<String>,
}

/// A worker.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct WorkerInstance {
    /// Its state.
    pub state: InstanceLifecycle,
    /// When it was first seen in service.
    pub in_service_ms: Option<u64>,
    /// `ProtectedFromScaleIn`.
    pub is_protected: bool,
}

/// The lifecycle state of a worker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum InstanceLifecycle {
    /// It is not ready.
    Pending,
    /// It works.
    InService,
    /// It has been told to stop.
    Terminating,
}

/// An entry of a group's history.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct GroupActivity {
    /// Its UUID. A group's later activities have larger ones.
    pub id: String,
    /// When it began.
    pub time_ms: u64,
    /// When it ended. Only a termination that a caller asks for takes time.
    pub(crate) end_ms: Option<u64>,
    /// What happened.
    pub event: ActivitySubject,
    /// Why it happened, in AWS's words.
    pub cause: String,
}

/// The subject of an activity.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum ActivitySubject {
    /// The desired capacity became this number.
    Resized(u32),
    /// This instance went into service.
    Launched(String),
    /// A caller told this instance to stop. The event becomes `Terminated` when it has.
    Terminating(String),
    /// This instance ended.
    Terminated(String),
    /// The back end or a scheduled action failed with this error.
    Failed(String),
}

/// New sizes for a group. Absent ones stay, but the desired capacity moves into the bounds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct GroupSizeChange {
    /// `MinSize`.
    pub(crate) min: Option<u32>,
    /// `MaxSize`.
    pub(crate) max: Option<u32>,
    /// `DesiredCapacity`.
    pub(crate) desired: Option<u32>,
}

impl ScalingGroup {
    /// Its ARN.
    pub fn arn(&self) -> String {
        self.arn_of("autoScalingGroup", &self.id, "")
    }

    pub(crate) fn arn_of(&self, kind: &str, id: &str, suffix: &str) -> String {
        let resource = format!("{kind}:{id}:autoScalingGroupName/{}{suffix}", self.name);
        Arn::new("autoscaling", &self.region, &self.account, &resource).to_string()
    }

    /// The number of its instances in a state.
    pub fn count(&self, state: InstanceLifecycle) -> u32 {
        self.instances.values().filter(|own| own.state == state).count() as u32
    }

    /// Whether a process, such as `Launch`, is suspended.
    pub(crate) fn is_suspended(&self, process: &str) -> bool {
        self.suspended.contains_key(process)
    }

    /// Issues a UUID. It derives from the group's own, so no randomness is needed.
    pub(crate) fn next_id(&mut self) -> String {
        self.serial += 1;
        format!("{:.24}{:012x}", self.id, self.serial)
    }

    /// Sets the desired capacity, within the bounds. A change becomes an activity, in whose cause
    /// `reason` follows the time. Returns whether it changed.
    pub(crate) fn set_desired(&mut self, desired: u32, reason: &str, now_ms: u64) -> bool {
        let (from, to) = (self.desired, desired.min(self.max).max(self.min));
        if from != to {
            self.desired = to;
            let reason = format!("{reason} changing the desired capacity from {from} to {to}");
            self.record(ActivitySubject::Resized(to), &reason, now_ms);
        }
        from != to
    }

    /// Changes the sizes on behalf of `actor`, such as "a user request".
    ///
    /// # Errors
    /// `ValidationError` if they contradict each other. Then nothing changes.
    pub(crate) fn resize(
        &mut self,
        sizes: GroupSizeChange,
        actor: &str,
        now_ms: u64,
    ) -> Result<(), ApiError> {
        (self.min, self.max) = sizes.bounds(self.min, self.max)?;
        let (min, max) = (self.min, self.max);
        let desired = sizes.desired.unwrap_or(self.desired).clamp(min, max);
        let reason = format!(
            "{actor} update of AutoScalingGroup constraints to min: {min}, max: {max}, \
             desired: {desired}"
        );
        self.set_desired(desired, &reason, now_ms);
        Ok(())
    }

    /// Adds an activity. Events of instances never push changes of capacity out of the history.
    pub(crate) fn record(
        &mut self,
        event: ActivitySubject,
        reason: &str,
        now_ms: u64,
    ) -> GroupActivity {
        let is_resize = |event: &ActivitySubject| matches!(event, ActivitySubject::Resized(_));
        let is_alike = |old: &GroupActivity| is_resize(&old.event) == is_resize(&event);
        if self.activities.iter().filter(|old| is_alike(old)).count() >= ACTIVITIES_MAX
            && let Some(oldest) = self.activities.iter().position(is_alike)
        {
            self.activities.remove(oldest);
        }
        let cause = format!("At {} {reason}.", utc(now_ms).format("%FT%TZ"));
        let end_ms = (!matches!(event, ActivitySubject::Terminating(_))).then_some(now_ms);
        let activity = GroupActivity { id: self.next_id(), time_ms: now_ms, end_ms, event, cause };
        self.activities.push(activity.clone());
        activity
    }
}

impl GroupSizeChange {
    /// The checked minimum and maximum, given the current ones.
    pub(crate) fn bounds(self, min: u32, max: u32) -> Result<(u32, u32), ApiError> {
        let (min, max) = (self.min.unwrap_or(min), self.max.unwrap_or(max));
        let desired = self.desired.unwrap_or(min);
        ensure!(max <= SIZE_MAX, "Max bound, {max}, must be at most {SIZE_MAX}");
        ensure!(min <= max, "Max bound, {max}, must be greater than or equal to min bound, {min}");
        ensure!(
            (min..=max).contains(&desired),
            "Desired capacity:{desired} must be between the specified min size:{min} and \
             max size:{max}"
        );
        Ok((min, max))
    }
}

impl ActivitySubject {
    /// The `Description` of its activity.
    pub fn description(&self) -> String {
        match self {
            ActivitySubject::Resized(to) => format!("Setting desired capacity to {to}"),
            ActivitySubject::Launched(id) => format!("Launching a new EC2 instance: {id}"),
            ActivitySubject::Terminating(id) | ActivitySubject::Terminated(id) => {
                format!("Terminating EC2 instance: {id}")
            }
            ActivitySubject::Failed(error) => format!("Scaling failed. Status Reason: {error}"),
        }
    }
}

fn validated<'de, D: Deserializer<'de>>(stored: D) -> Result<PutScalingPolicyInput, D::Error> {
    let policy = PutScalingPolicyInput::validated(Deserialize::deserialize(stored)?);
    policy.map_err(|error| serde::de::Error::custom(error.message()))
}
