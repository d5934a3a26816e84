//! Changes of a group's settings. After an error the caller must discard the group.

use std::collections::BTreeMap;

use api_wire::error::{ApiError, internal_failure};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::errors::{at_most, check_name, ensure, invalid, one_of};
use crate::generated::{Tag, specs};
use crate::group::{Group, Sizes, State};

/// The metrics that a group can publish.
pub const METRICS: &[&str] = &[
    "GroupMinSize",
    "GroupMaxSize",
    "GroupDesiredCapacity",
    "GroupInServiceInstances",
    "GroupPendingInstances",
    "GroupTerminatingInstances",
    "GroupTotalInstances",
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
/// The `ResourceType` of tags.
pub(crate) const RESOURCE_TYPE: &str = "auto-scaling-group";
/// This leaves room in the record for instances and activities.
const SETTINGS_BYTES_MAX: usize = 128 << 10;

/// The members that `CreateAutoScalingGroup` and `UpdateAutoScalingGroup` share.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Settings {
    launch_template: Option<BTreeMap<String, String>>,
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

impl Group {
    /// Applies a request to create or update it, except for the tags.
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
        }
        if let Some(mut template) = new.launch_template {
            let name = template.remove("LaunchTemplateName").unwrap_or_default();
            self.template_version = template.remove("Version").unwrap_or("$Default".into());
            one_of("Version", &self.template_version, &["$Default", "$Latest", "1"])?;
            ensure!(template.is_empty(), "Use LaunchTemplateName: templates have no ids");
            let is_kept = self.template.is_empty() || self.template == name;
            ensure!(is_kept, "The launch template cannot be changed: create another group");
            self.template = name;
        }
        ensure!(!self.template.is_empty(), "LaunchTemplateName is required");
        if let Some(seconds) = new.default_instance_warmup {
            ensure!(seconds >= -1, "DefaultInstanceWarmup must be at least 0, or -1 to remove it");
            self.warmup = seconds.try_into().ok();
        }
        self.cooldown = new.default_cooldown.unwrap_or(self.cooldown);
        self.grace_period = new.health_check_grace_period.unwrap_or(self.grace_period);
        self.protects_new = new.new_instances_protected_from_scale_in.unwrap_or(self.protects_new);
        self.zones = new.availability_zones.unwrap_or(self.zones.clone());
        self.subnets = new.subnets.unwrap_or(self.subnets.clone());
        let sizes = Sizes { min: new.min_size, max: new.max_size, desired: new.desired_capacity };
        self.resize(sizes, "a user request", now_ms)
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
        let is_late = is_protected && instance.state == State::Terminating;
        ensure!(!is_late, "The instance {id} is not in InService or EnteringStandby or Standby.");
        instance.is_protected = is_protected;
        Ok(())
    }

    /// Starts its deletion, which ends when the back end has stopped all workers.
    ///
    /// # Errors
    /// `ResourceInUse` if it has instances and the deletion is not forced.
    pub fn delete(&mut self, is_forced: bool, now_ms: u64) -> Result<(), ApiError> {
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
        at_most(self.policies.len(), 50, "policies per group")?;
        at_most(self.schedules.len(), 125, "scheduled actions per group")?;
        at_most(self.tags.len(), 50, "tags per group")?;
        at_most(self.topics.len(), 10, "topics per group")?;
        let policies = Vec::from_iter(self.policies.values().map(|own| &own.definition));
        let settings = json!([policies, self.schedules, self.tags, self.zones]);
        at_most(settings.to_string().len(), SETTINGS_BYTES_MAX, "bytes of settings per group")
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
        "AutoScalingGroupName" | "Tags" => true,
        "HealthCheckType" => value == "EC2",
        "DesiredCapacityType" => value == "units",
        "DeletionProtection" => value == "none",
        "AvailabilityZoneDistribution" => {
            value["CapacityDistributionStrategy"] == "balanced-best-effort"
        }
        "CapacityReservationSpecification" => {
            *value == json!({ "CapacityReservationPreference": "default" })
        }
        "InstanceLifecyclePolicy" => value["RetentionTriggers"]["TerminateHookAbandon"] != "retain",
        "TerminationPolicies" if *value == json!(["Default"]) => true,
        _ => [json!(false), json!(0), json!(""), json!([])].contains(value),
    }
}
