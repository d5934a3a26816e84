//! A group's record in the shapes of responses.

use api_wire::timestamp::Timestamp;

use crate::generated::*;
use crate::group::{self, ActivitySubject, GroupPolicy, InstanceLifecycle, ScalingGroup};
use crate::settings::RESOURCE_TYPE;

impl ScalingGroup {
    /// Its description, with its instances.
    pub fn describe(&self) -> AutoScalingGroup {
        let suspended = self.suspended.iter().map(|(name, &since)| SuspendedProcess {
            process_name: Some(name.clone()),
            suspension_reason: Some(format!("User suspended at {}", time(since))),
        });
        let metrics = self.metrics.iter().map(|name| EnabledMetric {
            metric: Some(name.clone()),
            granularity: Some("1Minute".into()),
        });
        let instances = self.instances.iter().map(|(id, own)| self.describe_instance(id, own));
        let options = self.typed_options();
        AutoScalingGroup {
            auto_scaling_group_name: self.name.clone(),
            auto_scaling_group_arn: Some(self.arn()),
            launch_template: Some(self.describe_template()),
            min_size: self.min,
            max_size: self.max,
            desired_capacity: self.desired,
            default_cooldown: self.cooldown,
            default_instance_warmup: self.warmup.map(u32::cast_signed),
            availability_zones: self.zones.clone(),
            vpc_zone_identifier: Some(self.subnets.clone()).filter(|own| !own.is_empty()),
            health_check_type: "EC2".into(),
            health_check_grace_period: Some(self.grace_period),
            instances: Some(instances.collect()),
            created_time: time(self.created_ms),
            suspended_processes: Some(suspended.collect()),
            enabled_metrics: Some(metrics.collect()),
            status: self.is_deleting.then(|| "Delete in progress".into()),
            tags: Some(self.describe_tags().collect()),
            termination_policies: options.termination_policies.or(Some(vec!["Default".into()])),
            availability_zone_distribution: options.availability_zone_distribution,
            availability_zone_ids: options.availability_zone_ids,
            capacity_rebalance: options.capacity_rebalance,
            capacity_reservation_specification: options.capacity_reservation_specification,
            context: options.context,
            deletion_protection: options.deletion_protection,
            desired_capacity_type: options.desired_capacity_type,
            instance_lifecycle_policy: options.instance_lifecycle_policy,
            instance_maintenance_policy: options.instance_maintenance_policy,
            placement_group: options.placement_group,
            service_linked_role_arn: options.service_linked_role_arn,
            new_instances_protected_from_scale_in: Some(self.protects_new),
            load_balancer_names: Some(Vec::new()),
            target_group_arns: Some(Vec::new()),
            ..AutoScalingGroup::default()
        }
    }

    /// Its instances, by id.
    pub fn describe_instances(&self) -> impl Iterator<Item = AutoScalingInstanceDetails> {
        self.instances.iter().map(|(id, own)| {
            let shown = self.describe_instance(id, own);
            AutoScalingInstanceDetails {
                instance_id: shown.instance_id,
                auto_scaling_group_name: self.name.clone(),
                availability_zone: shown.availability_zone,
                lifecycle_state: shown.lifecycle_state.to_string(),
                // AWS has capitals only in this operation.
                health_status: shown.health_status.to_uppercase(),
                launch_template: shown.launch_template,
                protected_from_scale_in: shown.protected_from_scale_in,
                ..AutoScalingInstanceDetails::default()
            }
        })
    }

    /// The value of one of [`METRICS`](crate::settings::METRICS). Each instance has the weight 1.
    pub fn metric(&self, name: &str) -> u32 {
        match name {
            "GroupMinSize" => self.min,
            "GroupMaxSize" => self.max,
            "GroupDesiredCapacity" | "GroupAndWarmPoolDesiredCapacity" => self.desired,
            "GroupInServiceInstances" | "GroupInServiceCapacity" => {
                self.count(InstanceLifecycle::InService)
            }
            "GroupPendingInstances" | "GroupPendingCapacity" => {
                self.count(InstanceLifecycle::Pending)
            }
            "GroupTerminatingInstances" | "GroupTerminatingCapacity" => {
                self.count(InstanceLifecycle::Terminating)
            }
            "GroupTotalInstances" | "GroupTotalCapacity" | "GroupAndWarmPoolTotalCapacity" => {
                self.instances.len() as u32
            }
            // No instance is on standby or in a warm pool.
            _ => 0,
        }
    }

    /// Its tags, by key.
    pub fn describe_tags(&self) -> impl Iterator<Item = TagDescription> {
        self.tags.iter().map(|(key, (value, propagates))| TagDescription {
            resource_id: Some(self.name.clone()),
            resource_type: Some(RESOURCE_TYPE.into()),
            key: Some(key.clone()),
            value: Some(value.clone()),
            propagate_at_launch: Some(*propagates),
        })
    }

    /// Its scheduled actions, by name. `StartTime` is the next run.
    pub fn describe_schedules(&self) -> impl Iterator<Item = ScheduledUpdateGroupAction> {
        self.schedules.iter().map(|(name, own)| {
            let suffix = format!(":scheduledActionName/{name}");
            let arn = self.arn_of("scheduledUpdateGroupAction", &own.id, &suffix);
            ScheduledUpdateGroupAction {
                auto_scaling_group_name: Some(self.name.clone()),
                scheduled_action_name: Some(name.clone()),
                scheduled_action_arn: Some(arn),
                time: Some(time(own.next_ms)),
                start_time: Some(time(own.next_ms)),
                end_time: own.end_ms.map(time),
                recurrence: own.recurrence.clone(),
                min_size: own.sizes.min,
                max_size: own.sizes.max,
                desired_capacity: own.sizes.desired,
                time_zone: own.zone.clone(),
            }
        })
    }

    /// One of its activities.
    pub fn describe_activity(&self, activity: &group::GroupActivity) -> Activity {
        let (status_code, status_message) = match &activity.event {
            ActivitySubject::Failed(error) => {
                (ScalingActivityStatusCode::Failed, Some(error.clone()))
            }
            ActivitySubject::Terminating(_) => (ScalingActivityStatusCode::InProgress, None),
            _ => (ScalingActivityStatusCode::Successful, None),
        };
        Activity {
            activity_id: activity.id.clone(),
            auto_scaling_group_name: self.name.clone(),
            auto_scaling_group_arn: Some(self.arn()),
            auto_scaling_group_state: None,
            description: Some(activity.event.description()),
            cause: activity.cause.clone(),
            start_time: time(activity.time_ms),
            end_time: activity.end_ms.map(time),
            status_code,
            status_message,
            progress: Some(if activity.end_ms.is_some() { 100 } else { 0 }),
            details: None,
        }
    }

    /// The zone that its instances report, because the model requires one.
    pub(crate) fn zone(&self) -> String {
        self.zones.first().cloned().unwrap_or_else(|| format!("{}a", self.region))
    }

    fn describe_instance(&self, id: &str, instance: &group::WorkerInstance) -> Instance {
        Instance {
            instance_id: id.into(),
            availability_zone: self.zone(),
            lifecycle_state: match instance.state {
                InstanceLifecycle::Pending => LifecycleState::Pending,
                InstanceLifecycle::InService => LifecycleState::InService,
                InstanceLifecycle::Terminating => LifecycleState::Terminating,
            },
            health_status: "Healthy".into(),
            launch_template: Some(self.describe_template()),
            protected_from_scale_in: instance.is_protected,
            availability_zone_id: None,
            image_id: None,
            instance_type: None,
            launch_configuration_name: None,
            weighted_capacity: None,
        }
    }

    fn describe_template(&self) -> LaunchTemplateSpecification {
        LaunchTemplateSpecification {
            launch_template_id: self.template_id.clone(),
            launch_template_name: Some(self.template.clone()),
            version: Some(self.template_version.clone()),
        }
    }
}

impl GroupPolicy {
    /// Its description, with the alarms that run it.
    pub fn describe(&self, alarms: Vec<Alarm>) -> ScalingPolicy {
        let own = self.definition.clone();
        ScalingPolicy {
            auto_scaling_group_name: Some(own.auto_scaling_group_name),
            policy_name: Some(own.policy_name),
            policy_arn: Some(self.arn.clone()),
            policy_type: own.policy_type,
            adjustment_type: own.adjustment_type,
            min_adjustment_step: own.min_adjustment_step,
            min_adjustment_magnitude: own.min_adjustment_magnitude,
            scaling_adjustment: own.scaling_adjustment,
            cooldown: own.cooldown,
            step_adjustments: Some(own.step_adjustments.unwrap_or_default()),
            metric_aggregation_type: own.metric_aggregation_type,
            estimated_instance_warmup: own.estimated_instance_warmup,
            alarms: Some(alarms),
            target_tracking_configuration: own.target_tracking_configuration,
            enabled: own.enabled,
            predictive_scaling_configuration: None,
        }
    }
}

pub(crate) fn time(millis: u64) -> Timestamp {
    Timestamp::from_millis(millis).unwrap_or_default()
}
