//! Changes of a group's settings. After an error the caller must discard the group.

use std::collections::BTreeMap;

use api_wire::error::{ApiError, internal_failure};
use api_wire::validation::ValidatedRequest;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::errors::{check_count, check_name, ensure, invalid, no_instance, one_of};
use crate::generated::{DeletionProtection, Tag, UpdateAutoScalingGroupInput, specs};
use crate::group::{
    ActivitySubject, GroupActivity, GroupSizeChange, InstanceLifecycle, ScalingGroup,
};

/// The metrics that a group can publish.
pub const METRICS: &[&str] = &[
    "GroupMinSize",
    "GroupMaxSize",
    "GroupDesiredCapacity",
    "GroupInServiceInstances",
    "GroupPendingInstances",
    "GroupTerminatingInstances",
    "GroupTotalInstances",
    "GroupStandbyInstances",
    "GroupInServiceCapacity",
    "GroupPendingCapacity",
    "GroupStandbyCapacity",
    "GroupTerminatingCapacity",
    "GroupTotalCapacity",
    "GroupAndWarmPoolDesiredCapacity",
    "GroupAndWarmPoolTotalCapacity",
    "WarmPoolDesiredCapacity",
    "WarmPoolMinSize",
    "WarmPoolPendingCapacity",
    "WarmPoolTerminatingCapacity",
    "WarmPoolTotalCapacity",
    "WarmPoolWarmedCapacity",
];
/// The processes that can be suspended. Only the first four ever run here.
pub const PROCESSES: &[&str] = &[
    "Launch",
    "Terminate",
    "AlarmNotification",
    "ScheduledActions",
    "AddToLoadBalancer",
    "AZRebalance",
    "HealthCheck",
    "InstanceRefresh",
    "ReplaceUnhealthy",
];
/// The members in [`ScalingGroup::options`]. Only `DeletionProtection` has an effect: the others
/// say how EC2 should place or replace machines.
const OPTIONS: &[&str] = &[
    "AvailabilityZoneDistribution",
    "AvailabilityZoneIds",
    "CapacityRebalance",
    "CapacityReservationSpecification",
    "Context",
    "DeletionProtection",
    "DesiredCapacityType",
    "InstanceLifecyclePolicy",
    "InstanceMaintenancePolicy",
    "PlacementGroup",
    "ServiceLinkedRoleARN",
    "TerminationPolicies",
];
/// The `ResourceType` of tags.
pub(crate) const RESOURCE_TYPE: &str = "auto-scaling-group";
/// This leaves room in the record for instances and activities.
const SETTINGS_BYTES_MAX: usize = 128 << 10;

/// The members that `CreateAutoScalingGroup` and `UpdateAutoScalingGroup` share.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Settings {
    min_size: Option<u32>,
    max_size: Option<u32>,
    desired_capacity: Option<u32>,
    default_cooldown: Option<u32>,
    default_instance_warmup: Option<i32>,
    availability_zones: Option<Vec<String>>,
    #[serde(rename = "VPCZoneIdentifier")]
    subnets: Option<String>,
    health_check_grace_period: Option<u32>,
    new_instances_protected_from_scale_in: Option<bool>,
    #[serde(flatten)]
    others: BTreeMap<String, Value>,
}

impl ScalingGroup {
    /// Applies a request to create or update it, except for the template and the tags.
    ///
    /// # Errors
    /// `ValidationError`, also for each option that needs EC2.
    pub fn configure(&mut self, request: &impl Serialize, now_ms: u64) -> Result<(), ApiError> {
        check_name(&self.name)?;
        let new = Settings::deserialize(json!(request)).map_err(|_| internal_failure())?;
        for (name, value) in &new.others {
            ensure!(
                needs_no_ec2(name, value),
                "{name} is not supported: workers are not EC2 instances"
            );
            if is_unset(value) {
                self.options.remove(name);
            } else if OPTIONS.contains(&name.as_str()) {
                self.options.insert(name.clone(), value.clone());
            }
        }
        if let Some(seconds) = new.default_instance_warmup {
            ensure!(seconds >= -1, "DefaultInstanceWarmup must be at least 0, or -1 to remove it");
            self.warmup = seconds.try_into().ok();
        }
        self.cooldown = new.default_cooldown.unwrap_or(self.cooldown);
        self.grace_period = new.health_check_grace_period.unwrap_or(self.grace_period);
        self.protects_new = new.new_instances_protected_from_scale_in.unwrap_or(self.protects_new);
        self.zones = new.availability_zones.unwrap_or(self.zones.clone());
        self.subnets = new.subnets.unwrap_or(self.subnets.clone());
        let sizes =
            GroupSizeChange { min: new.min_size, max: new.max_size, desired: new.desired_capacity };
        self.resize(sizes, "a user request", now_ms)
    }

    pub(crate) fn typed_options(&self) -> UpdateAutoScalingGroupInput {
        let mut members = json!(self.options);
        members["AutoScalingGroupName"] = json!(self.name);
        let unchecked = serde_json::from_value(members).ok();
        let options = unchecked.and_then(|own| UpdateAutoScalingGroupInput::validated(own).ok());
        options.unwrap_or_default()
    }

    /// Adds or replaces a tag.
    ///
    /// # Errors
    /// `ValidationError` for a reserved key, or a tag of another resource.
    pub fn tag(&mut self, tag: &Tag) -> Result<(), ApiError> {
        let kind = tag.resource_type.as_deref().unwrap_or(RESOURCE_TYPE);
        one_of("ResourceType", kind, &[RESOURCE_TYPE])?;
        one_of("ResourceId", tag.resource_id.as_ref().unwrap_or(&self.name), &[&self.name])?;
        ensure!(!tag.key.starts_with("aws:"), "Tag keys starting with aws: are reserved");
        let value = tag.value.clone().unwrap_or_default();
        self.tags.insert(tag.key.clone(), (value, tag.propagate_at_launch.unwrap_or(true)));
        Ok(())
    }

    /// Sets an instance's scale-in protection.
    ///
    /// # Errors
    /// `ValidationError` if it is unknown, or if it is too late to protect it.
    pub fn protect(&mut self, id: &str, is_protected: bool) -> Result<(), ApiError> {
        let name = &self.name;
        let unknown =
            || invalid(format!("The instance {id} is not part of Auto Scaling group {name}."));
        let instance = self.instances.get_mut(id).ok_or_else(unknown)?;
        let is_late = is_protected && instance.state == InstanceLifecycle::Terminating;
        ensure!(!is_late, "The instance {id} is not in InService or EnteringStandby or Standby.");
        instance.is_protected = is_protected;
        Ok(())
    }

    /// Tells an instance to stop, even a protected one. It is replaced unless the group `shrinks`.
    /// For an instance that is already stopping, the capacity stays.
    ///
    /// # Errors
    /// `ValidationError` if it is unknown or not a process, or the group is at its minimum size.
    pub fn terminate(
        &mut self,
        id: &str,
        shrinks: bool,
        now_ms: u64,
    ) -> Result<GroupActivity, ApiError> {
        ensure!(
            self.runs_processes,
            "Terminating an instance is not supported: this back end chooses which workers stop"
        );
        let instance = self.instances.get_mut(id).ok_or_else(|| no_instance(id))?;
        let before = std::mem::replace(&mut instance.state, InstanceLifecycle::Terminating);
        let event = ActivitySubject::Terminating(id.to_owned());
        if let Some(activity) = self.activities.iter().find(|own| own.event == event) {
            return Ok(activity.clone());
        }
        let mut reason =
            format!("instance {id} was taken out of service in response to a user request");
        if shrinks && before != InstanceLifecycle::Terminating {
            let (from, min) = (self.desired, self.min);
            ensure!(
                from > min,
                "Currently, desiredSize equals minSize ({min}). Terminating instance without \
                 replacement will violate group's min size constraint. Either set \
                 shouldDecrementDesiredCapacity flag to false or lower group's min size."
            );
            self.desired -= 1;
            reason += &format!(", shrinking the capacity from {from} to {}", self.desired);
        }
        Ok(self.record(event, &reason, now_ms))
    }

    /// Starts its deletion, which ends when the back end has stopped all workers.
    ///
    /// # Errors
    /// `ResourceInUse` if it has instances and the deletion is not forced. `ValidationError` if its
    /// `DeletionProtection` forbids the deletion.
    pub fn delete(&mut self, is_forced: bool, now_ms: u64) -> Result<(), ApiError> {
        let is_protected = match self.typed_options().deletion_protection {
            Some(DeletionProtection::PreventAllDeletion) => true,
            Some(DeletionProtection::PreventForceDeletion) => is_forced && !self.is_deleting,
            _ => false,
        };
        ensure!(!is_protected, "The group's DeletionProtection forbids this deletion");
        if !is_forced && !self.instances.is_empty() {
            let message = "You cannot delete an AutoScalingGroup while there are instances still \
                           in the group.";
            return Err(ApiError::new(&specs::RESOURCE_IN_USE_FAULT, message));
        }
        (self.min, self.max, self.protects_new, self.is_deleting) = (0, 0, false, true);
        self.set_desired(0, "a user request deleted the AutoScalingGroup", now_ms);
        self.instances.values_mut().for_each(|own| own.is_protected = false);
        self.suspended.clear();
        self.schedules.clear();
        self.policies.clear();
        Ok(())
    }

    /// Returns `LimitExceeded` if it exceeds one of AWS's quotas, or is too large.
    pub fn check_limits(&self) -> Result<(), ApiError> {
        check_count(self.policies.len(), 50, "policies per group")?;
        check_count(self.schedules.len(), 125, "scheduled actions per group")?;
        check_count(self.tags.len(), 50, "tags per group")?;
        check_count(self.topics.len(), 10, "topics per group")?;
        let policies = Vec::from_iter(self.policies.values().map(|own| &own.definition));
        let settings = json!([policies, self.schedules, self.tags, self.zones, self.options]);
        check_count(settings.to_string().len(), SETTINGS_BYTES_MAX, "bytes of settings per group")
    }
}

/// The names in a request's list. An empty list means all that are `known`.
///
/// # Errors
/// `ValidationError` for an unknown name.
pub fn chosen(
    member: &str,
    given: Option<&[String]>,
    known: &[&str],
) -> Result<Vec<String>, ApiError> {
    match given.unwrap_or_default() {
        [] => Ok(known.iter().map(ToString::to_string).collect()),
        names => {
            names.iter().map(|name| one_of(member, name, known).map(|()| name.clone())).collect()
        }
    }
}

/// Tools send the defaults of options that their user has not set.
fn needs_no_ec2(name: &str, value: &Value) -> bool {
    match name {
        "AutoScalingGroupName" | "LaunchTemplate" | "SkipZonalShiftValidation" | "Tags" => true,
        "HealthCheckType" => value == "EC2",
        "DesiredCapacityType" => value == "units",
        // An ARN names a function that says which instances are safe to stop.
        "TerminationPolicies" => !value.to_string().contains("arn:"),
        _ => OPTIONS.contains(&name) || is_unset(value),
    }
}

fn is_unset(value: &Value) -> bool {
    let no_policy = json!({ "MinHealthyPercentage": -1, "MaxHealthyPercentage": -1 });
    [json!(0), json!(""), json!([]), no_policy].contains(value)
}
