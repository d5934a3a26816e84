//! The wire types of `autoscaling-2011-01-01`, generated from its model.
//! Do not edit: change `operations.toml`, and run `cargo run -p api-codegen`.

#![allow(unreachable_pub, unused, clippy::all, reason = "generated")]

use api_wire::protocol;
use api_wire::validation::{self, enumeration};
use serde::Serialize;

pub use api_wire::protocol::EmptyOutput;

protocol::operations! {
    CreateAutoScalingGroup { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("AvailabilityZoneIds"), protocol::CollectionMember::wrapped_list("AvailabilityZones"), protocol::CollectionMember::wrapped_list("CapacityReservationIds"), protocol::CollectionMember::wrapped_list("CapacityReservationResourceGroupArns"), protocol::CollectionMember::wrapped_list("LifecycleHookSpecificationList"), protocol::CollectionMember::wrapped_list("LoadBalancerNames"), protocol::CollectionMember::wrapped_list("Tags"), protocol::CollectionMember::wrapped_list("TargetGroupARNs"), protocol::CollectionMember::wrapped_list("TerminationPolicies"), protocol::CollectionMember::wrapped_list("TrafficSources")] }
    CreateOrUpdateTags { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    DeleteAutoScalingGroup { on_resource: false, has_result: false, members: &[] }
    DeleteNotificationConfiguration { on_resource: false, has_result: false, members: &[] }
    DeletePolicy { on_resource: false, has_result: false, members: &[] }
    DeleteScheduledAction { on_resource: false, has_result: false, members: &[] }
    DeleteTags { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    DescribeAutoScalingGroups { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("AutoScalingGroupNames"), protocol::CollectionMember::wrapped_list("Filters"), protocol::CollectionMember::wrapped_list("Values"), protocol::CollectionMember::wrapped_list("AutoScalingGroups"), protocol::CollectionMember::wrapped_list("AvailabilityZoneIds"), protocol::CollectionMember::wrapped_list("AvailabilityZones"), protocol::CollectionMember::wrapped_list("CapacityReservationIds"), protocol::CollectionMember::wrapped_list("CapacityReservationResourceGroupArns"), protocol::CollectionMember::wrapped_list("EnabledMetrics"), protocol::CollectionMember::wrapped_list("Instances"), protocol::CollectionMember::wrapped_list("LoadBalancerNames"), protocol::CollectionMember::wrapped_list("SuspendedProcesses"), protocol::CollectionMember::wrapped_list("Tags"), protocol::CollectionMember::wrapped_list("TargetGroupARNs"), protocol::CollectionMember::wrapped_list("TerminationPolicies"), protocol::CollectionMember::wrapped_list("TrafficSources")] }
    DescribeAutoScalingInstances { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("InstanceIds"), protocol::CollectionMember::wrapped_list("AutoScalingInstances")] }
    DescribeNotificationConfigurations { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("AutoScalingGroupNames"), protocol::CollectionMember::wrapped_list("NotificationConfigurations")] }
    DescribePolicies { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("PolicyNames"), protocol::CollectionMember::wrapped_list("PolicyTypes"), protocol::CollectionMember::wrapped_list("Alarms"), protocol::CollectionMember::wrapped_list("Dimensions"), protocol::CollectionMember::wrapped_list("Metrics"), protocol::CollectionMember::wrapped_list("ScalingPolicies"), protocol::CollectionMember::wrapped_list("StepAdjustments")] }
    DescribeScalingActivities { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("ActivityIds"), protocol::CollectionMember::wrapped_list("Filters"), protocol::CollectionMember::wrapped_list("Values"), protocol::CollectionMember::wrapped_list("Activities")] }
    DescribeScheduledActions { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("ScheduledActionNames"), protocol::CollectionMember::wrapped_list("ScheduledUpdateGroupActions")] }
    DescribeTags { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Filters"), protocol::CollectionMember::wrapped_list("Values"), protocol::CollectionMember::wrapped_list("Tags")] }
    DisableMetricsCollection { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("Metrics")] }
    EnableMetricsCollection { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("Metrics")] }
    ExecutePolicy { on_resource: false, has_result: false, members: &[] }
    PutNotificationConfiguration { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("NotificationTypes")] }
    PutScalingPolicy { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Dimensions"), protocol::CollectionMember::wrapped_list("Metrics"), protocol::CollectionMember::wrapped_list("StepAdjustments"), protocol::CollectionMember::wrapped_list("Alarms")] }
    PutScheduledUpdateGroupAction { on_resource: false, has_result: false, members: &[] }
    RecordWorkerHeartbeat { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Workers"), protocol::CollectionMember::wrapped_list("InstanceIds")] }
    ResumeProcesses { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("ScalingProcesses")] }
    SetDesiredCapacity { on_resource: false, has_result: false, members: &[] }
    SetInstanceProtection { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("InstanceIds")] }
    SuspendProcesses { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("ScalingProcesses")] }
    TerminateInstanceInAutoScalingGroup { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("InstanceIds"), protocol::CollectionMember::wrapped_list("Activities")] }
    UpdateAutoScalingGroup { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("AvailabilityZoneIds"), protocol::CollectionMember::wrapped_list("AvailabilityZones"), protocol::CollectionMember::wrapped_list("CapacityReservationIds"), protocol::CollectionMember::wrapped_list("CapacityReservationResourceGroupArns"), protocol::CollectionMember::wrapped_list("TerminationPolicies")] }
}

/// Calls a macro with its own arguments, and then a row `Operation => handler,` for each operation.
#[macro_export]
macro_rules! with_handlers {
    ($($callback:ident)::+! { $($arguments:tt)* }) => {
        $($callback)::+! {
            $($arguments)*
            CreateAutoScalingGroup => create_auto_scaling_group,
            CreateOrUpdateTags => create_or_update_tags,
            DeleteAutoScalingGroup => delete_auto_scaling_group,
            DeleteNotificationConfiguration => delete_notification_configuration,
            DeletePolicy => delete_policy,
            DeleteScheduledAction => delete_scheduled_action,
            DeleteTags => delete_tags,
            DescribeAutoScalingGroups => describe_auto_scaling_groups,
            DescribeAutoScalingInstances => describe_auto_scaling_instances,
            DescribeNotificationConfigurations => describe_notification_configurations,
            DescribePolicies => describe_policies,
            DescribeScalingActivities => describe_scaling_activities,
            DescribeScheduledActions => describe_scheduled_actions,
            DescribeTags => describe_tags,
            DisableMetricsCollection => disable_metrics_collection,
            EnableMetricsCollection => enable_metrics_collection,
            ExecutePolicy => execute_policy,
            PutNotificationConfiguration => put_notification_configuration,
            PutScalingPolicy => put_scaling_policy,
            PutScheduledUpdateGroupAction => put_scheduled_update_group_action,
            RecordWorkerHeartbeat => record_worker_heartbeat,
            ResumeProcesses => resume_processes,
            SetDesiredCapacity => set_desired_capacity,
            SetInstanceProtection => set_instance_protection,
            SuspendProcesses => suspend_processes,
            TerminateInstanceInAutoScalingGroup => terminate_instance_in_auto_scaling_group,
            UpdateAutoScalingGroup => update_auto_scaling_group,
        }
    };
}

/// The errors of the served operations.
pub mod specs {
    use api_wire::error::ErrorSpec;

    pub static ALREADY_EXISTS_FAULT: ErrorSpec = ErrorSpec::sender("AlreadyExistsFault").query_code("AlreadyExists");
    pub static INVALID_NEXT_TOKEN: ErrorSpec = ErrorSpec::sender("InvalidNextToken").query_code("InvalidNextToken");
    pub static LIMIT_EXCEEDED_FAULT: ErrorSpec = ErrorSpec::sender("LimitExceededFault").query_code("LimitExceeded");
    pub static RESOURCE_CONTENTION_FAULT: ErrorSpec = ErrorSpec::sender("ResourceContentionFault").query_code("ResourceContention").receiver(500);
    pub static RESOURCE_IN_USE_FAULT: ErrorSpec = ErrorSpec::sender("ResourceInUseFault").query_code("ResourceInUse");
    pub static SCALING_ACTIVITY_IN_PROGRESS_FAULT: ErrorSpec = ErrorSpec::sender("ScalingActivityInProgressFault").query_code("ScalingActivityInProgress");
    pub static SERVICE_LINKED_ROLE_FAILURE: ErrorSpec = ErrorSpec::sender("ServiceLinkedRoleFailure").query_code("ServiceLinkedRoleFailure").receiver(500);
    pub static VALIDATION: ErrorSpec = ErrorSpec::sender("ValidationError");
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ActivitiesType {
    #[serde(rename = "Activities")]
    pub activities: Vec<Activity>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Activity {
    #[serde(rename = "ActivityId")]
    pub activity_id: String,
    #[serde(rename = "AutoScalingGroupName")]
    pub auto_scaling_group_name: String,
    #[serde(rename = "Description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    #[serde(rename = "Cause")]
    pub cause: String,
    #[serde(rename = "StartTime")]
    pub start_time: api_wire::timestamp::Timestamp,
    #[serde(rename = "EndTime", skip_serializing_if = "Option::is_none")]
    pub end_time: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "StatusCode")]
    pub status_code: ScalingActivityStatusCode,
    #[serde(rename = "StatusMessage", skip_serializing_if = "Option::is_none")]
    pub status_message: Option<String>,
    #[serde(rename = "Progress", skip_serializing_if = "Option::is_none")]
    pub progress: Option<i32>,
    #[serde(rename = "Details", skip_serializing_if = "Option::is_none")]
    pub details: Option<String>,
    #[serde(rename = "AutoScalingGroupState", skip_serializing_if = "Option::is_none")]
    pub auto_scaling_group_state: Option<String>,
    #[serde(rename = "AutoScalingGroupARN", skip_serializing_if = "Option::is_none")]
    pub auto_scaling_group_arn: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ActivityType {
    #[serde(rename = "Activity", skip_serializing_if = "Option::is_none")]
    pub activity: Option<Activity>,
    #[serde(rename = "Activities", skip_serializing_if = "Option::is_none")]
    pub activities: Option<Vec<Activity>>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Alarm {
    #[serde(rename = "AlarmName", skip_serializing_if = "Option::is_none")]
    pub alarm_name: Option<String>,
    #[serde(rename = "AlarmARN", skip_serializing_if = "Option::is_none")]
    pub alarm_arn: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AutoScalingGroup {
    #[serde(rename = "AutoScalingGroupName")]
    pub auto_scaling_group_name: String,
    #[serde(rename = "AutoScalingGroupARN", skip_serializing_if = "Option::is_none")]
    pub auto_scaling_group_arn: Option<String>,
    #[serde(rename = "LaunchConfigurationName", skip_serializing_if = "Option::is_none")]
    pub launch_configuration_name: Option<String>,
    #[serde(rename = "LaunchTemplate", skip_serializing_if = "Option::is_none")]
    pub launch_template: Option<LaunchTemplateSpecification>,
    #[serde(rename = "MixedInstancesPolicy", skip_serializing_if = "Option::is_none")]
    pub mixed_instances_policy: Option<MixedInstancesPolicy>,
    #[serde(rename = "MinSize")]
    pub min_size: u32,
    #[serde(rename = "MaxSize")]
    pub max_size: u32,
    #[serde(rename = "DesiredCapacity")]
    pub desired_capacity: u32,
    #[serde(rename = "PredictedCapacity", skip_serializing_if = "Option::is_none")]
    pub predicted_capacity: Option<i32>,
    #[serde(rename = "DefaultCooldown")]
    pub default_cooldown: u32,
    #[serde(rename = "AvailabilityZones")]
    pub availability_zones: Vec<String>,
    #[serde(rename = "AvailabilityZoneIds", skip_serializing_if = "Option::is_none")]
    pub availability_zone_ids: Option<Vec<String>>,
    #[serde(rename = "LoadBalancerNames", skip_serializing_if = "Option::is_none")]
    pub load_balancer_names: Option<Vec<String>>,
    #[serde(rename = "TargetGroupARNs", skip_serializing_if = "Option::is_none")]
    pub target_group_arns: Option<Vec<String>>,
    #[serde(rename = "HealthCheckType")]
    pub health_check_type: String,
    #[serde(rename = "HealthCheckGracePeriod", skip_serializing_if = "Option::is_none")]
    pub health_check_grace_period: Option<u32>,
    #[serde(rename = "Instances", skip_serializing_if = "Option::is_none")]
    pub instances: Option<Vec<Instance>>,
    #[serde(rename = "CreatedTime")]
    pub created_time: api_wire::timestamp::Timestamp,
    #[serde(rename = "SuspendedProcesses", skip_serializing_if = "Option::is_none")]
    pub suspended_processes: Option<Vec<SuspendedProcess>>,
    #[serde(rename = "PlacementGroup", skip_serializing_if = "Option::is_none")]
    pub placement_group: Option<String>,
    #[serde(rename = "VPCZoneIdentifier", skip_serializing_if = "Option::is_none")]
    pub vpc_zone_identifier: Option<String>,
    #[serde(rename = "EnabledMetrics", skip_serializing_if = "Option::is_none")]
    pub enabled_metrics: Option<Vec<EnabledMetric>>,
    #[serde(rename = "Status", skip_serializing_if = "Option::is_none")]
    pub status: Option<String>,
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<Vec<TagDescription>>,
    #[serde(rename = "TerminationPolicies", skip_serializing_if = "Option::is_none")]
    pub termination_policies: Option<Vec<String>>,
    #[serde(rename = "NewInstancesProtectedFromScaleIn", skip_serializing_if = "Option::is_none")]
    pub new_instances_protected_from_scale_in: Option<bool>,
    #[serde(rename = "ServiceLinkedRoleARN", skip_serializing_if = "Option::is_none")]
    pub service_linked_role_arn: Option<String>,
    #[serde(rename = "MaxInstanceLifetime", skip_serializing_if = "Option::is_none")]
    pub max_instance_lifetime: Option<i32>,
    #[serde(rename = "CapacityRebalance", skip_serializing_if = "Option::is_none")]
    pub capacity_rebalance: Option<bool>,
    #[serde(rename = "WarmPoolSize", skip_serializing_if = "Option::is_none")]
    pub warm_pool_size: Option<i32>,
    #[serde(rename = "Context", skip_serializing_if = "Option::is_none")]
    pub context: Option<String>,
    #[serde(rename = "DesiredCapacityType", skip_serializing_if = "Option::is_none")]
    pub desired_capacity_type: Option<String>,
    #[serde(rename = "DefaultInstanceWarmup", skip_serializing_if = "Option::is_none")]
    pub default_instance_warmup: Option<i32>,
    #[serde(rename = "TrafficSources", skip_serializing_if = "Option::is_none")]
    pub traffic_sources: Option<Vec<TrafficSourceIdentifier>>,
    #[serde(rename = "InstanceMaintenancePolicy", skip_serializing_if = "Option::is_none")]
    pub instance_maintenance_policy: Option<InstanceMaintenancePolicy>,
    #[serde(rename = "DeletionProtection", skip_serializing_if = "Option::is_none")]
    pub deletion_protection: Option<DeletionProtection>,
    #[serde(rename = "AvailabilityZoneDistribution", skip_serializing_if = "Option::is_none")]
    pub availability_zone_distribution: Option<AvailabilityZoneDistribution>,
    #[serde(rename = "AvailabilityZoneImpairmentPolicy", skip_serializing_if = "Option::is_none")]
    pub availability_zone_impairment_policy: Option<AvailabilityZoneImpairmentPolicy>,
    #[serde(rename = "CapacityReservationSpecification", skip_serializing_if = "Option::is_none")]
    pub capacity_reservation_specification: Option<CapacityReservationSpecification>,
    #[serde(rename = "InstanceLifecyclePolicy", skip_serializing_if = "Option::is_none")]
    pub instance_lifecycle_policy: Option<InstanceLifecyclePolicy>,
    #[serde(rename = "Operator", skip_serializing_if = "Option::is_none")]
    pub operator: Option<Operator>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct AutoScalingGroupNamesType {
    pub auto_scaling_group_names: Option<Vec<String>>,
    pub include_instances: Option<bool>,
    pub next_token: Option<String>,
    pub max_records: Option<u32>,
    pub filters: Option<Vec<Filter>>,
}

impl validation::Validate for AutoScalingGroupNamesType {
    type Unchecked = unchecked::AutoScalingGroupNamesType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_names = violations.optional(at.member("autoScalingGroupNames"), unchecked.auto_scaling_group_names, &rules::AUTO_SCALING_GROUP_NAMES);
        let filters = violations.optional(at.member("filters"), unchecked.filters, &rules::FILTERS);
        let include_instances = violations.optional(at.member("includeInstances"), unchecked.include_instances, &rules::INCLUDE_INSTANCES);
        let max_records = violations.optional(at.member("maxRecords"), unchecked.max_records, &rules::MAX_RECORDS);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::XML_STRING);
        Some(Self { auto_scaling_group_names, include_instances, next_token, max_records, filters })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AutoScalingGroupsType {
    #[serde(rename = "AutoScalingGroups")]
    pub auto_scaling_groups: Vec<AutoScalingGroup>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AutoScalingInstanceDetails {
    #[serde(rename = "InstanceId")]
    pub instance_id: String,
    #[serde(rename = "InstanceType", skip_serializing_if = "Option::is_none")]
    pub instance_type: Option<String>,
    #[serde(rename = "AutoScalingGroupName")]
    pub auto_scaling_group_name: String,
    #[serde(rename = "AvailabilityZone")]
    pub availability_zone: String,
    #[serde(rename = "AvailabilityZoneId", skip_serializing_if = "Option::is_none")]
    pub availability_zone_id: Option<String>,
    #[serde(rename = "LifecycleState")]
    pub lifecycle_state: String,
    #[serde(rename = "HealthStatus")]
    pub health_status: String,
    #[serde(rename = "LaunchConfigurationName", skip_serializing_if = "Option::is_none")]
    pub launch_configuration_name: Option<String>,
    #[serde(rename = "LaunchTemplate", skip_serializing_if = "Option::is_none")]
    pub launch_template: Option<LaunchTemplateSpecification>,
    #[serde(rename = "ImageId", skip_serializing_if = "Option::is_none")]
    pub image_id: Option<String>,
    #[serde(rename = "ProtectedFromScaleIn")]
    pub protected_from_scale_in: bool,
    #[serde(rename = "WeightedCapacity", skip_serializing_if = "Option::is_none")]
    pub weighted_capacity: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AutoScalingInstancesType {
    #[serde(rename = "AutoScalingInstances", skip_serializing_if = "Option::is_none")]
    pub auto_scaling_instances: Option<Vec<AutoScalingInstanceDetails>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AvailabilityZoneDistribution {
    #[serde(rename = "CapacityDistributionStrategy", skip_serializing_if = "Option::is_none")]
    pub capacity_distribution_strategy: Option<CapacityDistributionStrategy>,
}

impl validation::Validate for AvailabilityZoneDistribution {
    type Unchecked = unchecked::AvailabilityZoneDistribution;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let capacity_distribution_strategy = violations.optional(at.member("capacityDistributionStrategy"), unchecked.capacity_distribution_strategy, &rules::CAPACITY_DISTRIBUTION_STRATEGY);
        Some(Self { capacity_distribution_strategy })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AvailabilityZoneImpairmentPolicy {
}

impl validation::Validate for AvailabilityZoneImpairmentPolicy {
    type Unchecked = unchecked::AvailabilityZoneImpairmentPolicy;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

enumeration!(CapacityDistributionStrategy {
    BalancedOnly = "balanced-only",
    BalancedBestEffort = "balanced-best-effort",
    ReservationsThenBalanced = "reservations-then-balanced",
});

enumeration!(CapacityReservationPreference {
    CapacityReservationsOnly = "capacity-reservations-only",
    CapacityReservationsFirst = "capacity-reservations-first",
    None = "none",
    Default = "default",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CapacityReservationSpecification {
    #[serde(rename = "CapacityReservationPreference", skip_serializing_if = "Option::is_none")]
    pub capacity_reservation_preference: Option<CapacityReservationPreference>,
    #[serde(rename = "CapacityReservationTarget", skip_serializing_if = "Option::is_none")]
    pub capacity_reservation_target: Option<CapacityReservationTarget>,
}

impl validation::Validate for CapacityReservationSpecification {
    type Unchecked = unchecked::CapacityReservationSpecification;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let capacity_reservation_preference = violations.optional(at.member("capacityReservationPreference"), unchecked.capacity_reservation_preference, &rules::CAPACITY_RESERVATION_PREFERENCE);
        let capacity_reservation_target = violations.optional(at.member("capacityReservationTarget"), unchecked.capacity_reservation_target, &rules::CAPACITY_RESERVATION_TARGET);
        Some(Self { capacity_reservation_preference, capacity_reservation_target })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CapacityReservationTarget {
    #[serde(rename = "CapacityReservationIds", skip_serializing_if = "Option::is_none")]
    pub capacity_reservation_ids: Option<Vec<String>>,
    #[serde(rename = "CapacityReservationResourceGroupArns", skip_serializing_if = "Option::is_none")]
    pub capacity_reservation_resource_group_arns: Option<Vec<String>>,
}

impl validation::Validate for CapacityReservationTarget {
    type Unchecked = unchecked::CapacityReservationTarget;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let capacity_reservation_ids = violations.optional(at.member("capacityReservationIds"), unchecked.capacity_reservation_ids, &rules::CAPACITY_RESERVATION_IDS);
        let capacity_reservation_resource_group_arns = violations.optional(at.member("capacityReservationResourceGroupArns"), unchecked.capacity_reservation_resource_group_arns, &rules::CAPACITY_RESERVATION_RESOURCE_GROUP_ARNS);
        Some(Self { capacity_reservation_ids, capacity_reservation_resource_group_arns })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CreateAutoScalingGroupType {
    #[serde(rename = "AutoScalingGroupName")]
    pub auto_scaling_group_name: String,
    #[serde(rename = "LaunchConfigurationName", skip_serializing_if = "Option::is_none")]
    pub launch_configuration_name: Option<String>,
    #[serde(rename = "LaunchTemplate", skip_serializing_if = "Option::is_none")]
    pub launch_template: Option<LaunchTemplateSpecification>,
    #[serde(rename = "MixedInstancesPolicy", skip_serializing_if = "Option::is_none")]
    pub mixed_instances_policy: Option<MixedInstancesPolicy>,
    #[serde(rename = "InstanceId", skip_serializing_if = "Option::is_none")]
    pub instance_id: Option<String>,
    #[serde(rename = "MinSize")]
    pub min_size: u32,
    #[serde(rename = "MaxSize")]
    pub max_size: u32,
    #[serde(rename = "DesiredCapacity", skip_serializing_if = "Option::is_none")]
    pub desired_capacity: Option<u32>,
    #[serde(rename = "DefaultCooldown", skip_serializing_if = "Option::is_none")]
    pub default_cooldown: Option<u32>,
    #[serde(rename = "AvailabilityZones", skip_serializing_if = "Option::is_none")]
    pub availability_zones: Option<Vec<String>>,
    #[serde(rename = "AvailabilityZoneIds", skip_serializing_if = "Option::is_none")]
    pub availability_zone_ids: Option<Vec<String>>,
    #[serde(rename = "LoadBalancerNames", skip_serializing_if = "Option::is_none")]
    pub load_balancer_names: Option<Vec<String>>,
    #[serde(rename = "TargetGroupARNs", skip_serializing_if = "Option::is_none")]
    pub target_group_arns: Option<Vec<String>>,
    #[serde(rename = "HealthCheckType", skip_serializing_if = "Option::is_none")]
    pub health_check_type: Option<String>,
    #[serde(rename = "HealthCheckGracePeriod", skip_serializing_if = "Option::is_none")]
    pub health_check_grace_period: Option<u32>,
    #[serde(rename = "PlacementGroup", skip_serializing_if = "Option::is_none")]
    pub placement_group: Option<String>,
    #[serde(rename = "VPCZoneIdentifier", skip_serializing_if = "Option::is_none")]
    pub vpc_zone_identifier: Option<String>,
    #[serde(rename = "TerminationPolicies", skip_serializing_if = "Option::is_none")]
    pub termination_policies: Option<Vec<String>>,
    #[serde(rename = "NewInstancesProtectedFromScaleIn", skip_serializing_if = "Option::is_none")]
    pub new_instances_protected_from_scale_in: Option<bool>,
    #[serde(rename = "CapacityRebalance", skip_serializing_if = "Option::is_none")]
    pub capacity_rebalance: Option<bool>,
    #[serde(rename = "LifecycleHookSpecificationList", skip_serializing_if = "Option::is_none")]
    pub lifecycle_hook_specification_list: Option<Vec<LifecycleHookSpecification>>,
    #[serde(rename = "DeletionProtection", skip_serializing_if = "Option::is_none")]
    pub deletion_protection: Option<DeletionProtection>,
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<Vec<Tag>>,
    #[serde(rename = "ServiceLinkedRoleARN", skip_serializing_if = "Option::is_none")]
    pub service_linked_role_arn: Option<String>,
    #[serde(rename = "MaxInstanceLifetime", skip_serializing_if = "Option::is_none")]
    pub max_instance_lifetime: Option<i32>,
    #[serde(rename = "Context", skip_serializing_if = "Option::is_none")]
    pub context: Option<String>,
    #[serde(rename = "DesiredCapacityType", skip_serializing_if = "Option::is_none")]
    pub desired_capacity_type: Option<String>,
    #[serde(rename = "DefaultInstanceWarmup", skip_serializing_if = "Option::is_none")]
    pub default_instance_warmup: Option<i32>,
    #[serde(rename = "TrafficSources", skip_serializing_if = "Option::is_none")]
    pub traffic_sources: Option<Vec<TrafficSourceIdentifier>>,
    #[serde(rename = "InstanceMaintenancePolicy", skip_serializing_if = "Option::is_none")]
    pub instance_maintenance_policy: Option<InstanceMaintenancePolicy>,
    #[serde(rename = "AvailabilityZoneDistribution", skip_serializing_if = "Option::is_none")]
    pub availability_zone_distribution: Option<AvailabilityZoneDistribution>,
    #[serde(rename = "AvailabilityZoneImpairmentPolicy", skip_serializing_if = "Option::is_none")]
    pub availability_zone_impairment_policy: Option<AvailabilityZoneImpairmentPolicy>,
    #[serde(rename = "SkipZonalShiftValidation", skip_serializing_if = "Option::is_none")]
    pub skip_zonal_shift_validation: Option<bool>,
    #[serde(rename = "CapacityReservationSpecification", skip_serializing_if = "Option::is_none")]
    pub capacity_reservation_specification: Option<CapacityReservationSpecification>,
    #[serde(rename = "InstanceLifecyclePolicy", skip_serializing_if = "Option::is_none")]
    pub instance_lifecycle_policy: Option<InstanceLifecyclePolicy>,
    #[serde(rename = "Operator", skip_serializing_if = "Option::is_none")]
    pub operator: Option<Operator>,
}

impl validation::Validate for CreateAutoScalingGroupType {
    type Unchecked = unchecked::CreateAutoScalingGroupType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_name = violations.required(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let availability_zone_distribution = violations.optional(at.member("availabilityZoneDistribution"), unchecked.availability_zone_distribution, &rules::AVAILABILITY_ZONE_DISTRIBUTION);
        let availability_zone_ids = violations.optional(at.member("availabilityZoneIds"), unchecked.availability_zone_ids, &rules::AVAILABILITY_ZONE_IDS);
        let availability_zone_impairment_policy = violations.optional(at.member("availabilityZoneImpairmentPolicy"), unchecked.availability_zone_impairment_policy, &rules::AVAILABILITY_ZONE_IMPAIRMENT_POLICY);
        let availability_zones = violations.optional(at.member("availabilityZones"), unchecked.availability_zones, &rules::AVAILABILITY_ZONES);
        let capacity_rebalance = violations.optional(at.member("capacityRebalance"), unchecked.capacity_rebalance, &rules::CAPACITY_REBALANCE_ENABLED);
        let capacity_reservation_specification = violations.optional(at.member("capacityReservationSpecification"), unchecked.capacity_reservation_specification, &rules::CAPACITY_RESERVATION_SPECIFICATION);
        let context = violations.optional(at.member("context"), unchecked.context, &rules::CONTEXT);
        let default_cooldown = violations.optional(at.member("defaultCooldown"), unchecked.default_cooldown, &rules::COOLDOWN);
        let default_instance_warmup = violations.optional(at.member("defaultInstanceWarmup"), unchecked.default_instance_warmup, &rules::DEFAULT_INSTANCE_WARMUP);
        let deletion_protection = violations.optional(at.member("deletionProtection"), unchecked.deletion_protection, &rules::DELETION_PROTECTION);
        let desired_capacity = violations.optional(at.member("desiredCapacity"), unchecked.desired_capacity, &rules::AUTO_SCALING_GROUP_DESIRED_CAPACITY);
        let desired_capacity_type = violations.optional(at.member("desiredCapacityType"), unchecked.desired_capacity_type, &rules::XML_STRING_MAX_LEN255);
        let health_check_grace_period = violations.optional(at.member("healthCheckGracePeriod"), unchecked.health_check_grace_period, &rules::HEALTH_CHECK_GRACE_PERIOD);
        let health_check_type = violations.optional(at.member("healthCheckType"), unchecked.health_check_type, &rules::XML_STRING_MAX_LEN32);
        let instance_id = violations.optional(at.member("instanceId"), unchecked.instance_id, &rules::XML_STRING_MAX_LEN19);
        let instance_lifecycle_policy = violations.optional(at.member("instanceLifecyclePolicy"), unchecked.instance_lifecycle_policy, &rules::INSTANCE_LIFECYCLE_POLICY);
        let instance_maintenance_policy = violations.optional(at.member("instanceMaintenancePolicy"), unchecked.instance_maintenance_policy, &rules::INSTANCE_MAINTENANCE_POLICY);
        let launch_configuration_name = violations.optional(at.member("launchConfigurationName"), unchecked.launch_configuration_name, &rules::XML_STRING_MAX_LEN255);
        let launch_template = violations.optional(at.member("launchTemplate"), unchecked.launch_template, &rules::LAUNCH_TEMPLATE_SPECIFICATION);
        let lifecycle_hook_specification_list = violations.optional(at.member("lifecycleHookSpecificationList"), unchecked.lifecycle_hook_specification_list, &rules::LIFECYCLE_HOOK_SPECIFICATIONS);
        let load_balancer_names = violations.optional(at.member("loadBalancerNames"), unchecked.load_balancer_names, &rules::LOAD_BALANCER_NAMES);
        let max_instance_lifetime = violations.optional(at.member("maxInstanceLifetime"), unchecked.max_instance_lifetime, &rules::MAX_INSTANCE_LIFETIME);
        let max_size = violations.required(at.member("maxSize"), unchecked.max_size, &rules::AUTO_SCALING_GROUP_MAX_SIZE);
        let min_size = violations.required(at.member("minSize"), unchecked.min_size, &rules::AUTO_SCALING_GROUP_MIN_SIZE);
        let mixed_instances_policy = violations.optional(at.member("mixedInstancesPolicy"), unchecked.mixed_instances_policy, &rules::MIXED_INSTANCES_POLICY);
        let new_instances_protected_from_scale_in = violations.optional(at.member("newInstancesProtectedFromScaleIn"), unchecked.new_instances_protected_from_scale_in, &rules::INSTANCE_PROTECTED);
        let operator = violations.optional(at.member("operator"), unchecked.operator, &rules::OPERATOR);
        let placement_group = violations.optional(at.member("placementGroup"), unchecked.placement_group, &rules::XML_STRING_MAX_LEN255);
        let service_linked_role_arn = violations.optional(at.member("serviceLinkedRoleARN"), unchecked.service_linked_role_arn, &rules::RESOURCE_NAME);
        let skip_zonal_shift_validation = violations.optional(at.member("skipZonalShiftValidation"), unchecked.skip_zonal_shift_validation, &rules::SKIP_ZONAL_SHIFT_VALIDATION);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::TAGS);
        let target_group_arns = violations.optional(at.member("targetGroupARNs"), unchecked.target_group_arns, &rules::TARGET_GROUP_ARNS);
        let termination_policies = violations.optional(at.member("terminationPolicies"), unchecked.termination_policies, &rules::TERMINATION_POLICIES);
        let traffic_sources = violations.optional(at.member("trafficSources"), unchecked.traffic_sources, &rules::TRAFFIC_SOURCES);
        let vpc_zone_identifier = violations.optional(at.member("vPCZoneIdentifier"), unchecked.vpc_zone_identifier, &rules::XML_STRING_MAX_LEN5000);
        Some(Self { auto_scaling_group_name: auto_scaling_group_name?, launch_configuration_name, launch_template, mixed_instances_policy, instance_id, min_size: min_size?, max_size: max_size?, desired_capacity, default_cooldown, availability_zones, availability_zone_ids, load_balancer_names, target_group_arns, health_check_type, health_check_grace_period, placement_group, vpc_zone_identifier, termination_policies, new_instances_protected_from_scale_in, capacity_rebalance, lifecycle_hook_specification_list, deletion_protection, tags, service_linked_role_arn, max_instance_lifetime, context, desired_capacity_type, default_instance_warmup, traffic_sources, instance_maintenance_policy, availability_zone_distribution, availability_zone_impairment_policy, skip_zonal_shift_validation, capacity_reservation_specification, instance_lifecycle_policy, operator })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateOrUpdateTagsType {
    pub tags: Vec<Tag>,
}

impl validation::Validate for CreateOrUpdateTagsType {
    type Unchecked = unchecked::CreateOrUpdateTagsType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let tags = violations.required(at.member("tags"), unchecked.tags, &rules::TAGS);
        Some(Self { tags: tags? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CustomizedMetricSpecification {
    #[serde(rename = "MetricName", skip_serializing_if = "Option::is_none")]
    pub metric_name: Option<String>,
    #[serde(rename = "Namespace", skip_serializing_if = "Option::is_none")]
    pub namespace: Option<String>,
    #[serde(rename = "Dimensions", skip_serializing_if = "Option::is_none")]
    pub dimensions: Option<Vec<MetricDimension>>,
    #[serde(rename = "Statistic", skip_serializing_if = "Option::is_none")]
    pub statistic: Option<MetricStatistic>,
    #[serde(rename = "Unit", skip_serializing_if = "Option::is_none")]
    pub unit: Option<String>,
    #[serde(rename = "Period", skip_serializing_if = "Option::is_none")]
    pub period: Option<u32>,
    #[serde(rename = "Metrics", skip_serializing_if = "Option::is_none")]
    pub metrics: Option<Vec<TargetTrackingMetricDataQuery>>,
}

impl validation::Validate for CustomizedMetricSpecification {
    type Unchecked = unchecked::CustomizedMetricSpecification;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let dimensions = violations.optional(at.member("dimensions"), unchecked.dimensions, &rules::METRIC_DIMENSIONS);
        let metric_name = violations.optional(at.member("metricName"), unchecked.metric_name, &rules::METRIC_NAME);
        let metrics = violations.optional(at.member("metrics"), unchecked.metrics, &rules::TARGET_TRACKING_METRIC_DATA_QUERIES);
        let namespace = violations.optional(at.member("namespace"), unchecked.namespace, &rules::METRIC_NAMESPACE);
        let period = violations.optional(at.member("period"), unchecked.period, &rules::METRIC_GRANULARITY_IN_SECONDS);
        let statistic = violations.optional(at.member("statistic"), unchecked.statistic, &rules::METRIC_STATISTIC);
        let unit = violations.optional(at.member("unit"), unchecked.unit, &rules::METRIC_UNIT);
        Some(Self { metric_name, namespace, dimensions, statistic, unit, period, metrics })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteAutoScalingGroupType {
    pub auto_scaling_group_name: String,
    pub force_delete: Option<bool>,
}

impl validation::Validate for DeleteAutoScalingGroupType {
    type Unchecked = unchecked::DeleteAutoScalingGroupType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_name = violations.required(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let force_delete = violations.optional(at.member("forceDelete"), unchecked.force_delete, &rules::FORCE_DELETE);
        Some(Self { auto_scaling_group_name: auto_scaling_group_name?, force_delete })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteNotificationConfigurationType {
    pub auto_scaling_group_name: String,
    pub topic_arn: String,
}

impl validation::Validate for DeleteNotificationConfigurationType {
    type Unchecked = unchecked::DeleteNotificationConfigurationType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_name = violations.required(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let topic_arn = violations.required(at.member("topicARN"), unchecked.topic_arn, &rules::XML_STRING_MAX_LEN255);
        Some(Self { auto_scaling_group_name: auto_scaling_group_name?, topic_arn: topic_arn? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeletePolicyType {
    pub auto_scaling_group_name: Option<String>,
    pub policy_name: String,
}

impl validation::Validate for DeletePolicyType {
    type Unchecked = unchecked::DeletePolicyType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_name = violations.optional(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let policy_name = violations.required(at.member("policyName"), unchecked.policy_name, &rules::RESOURCE_NAME);
        Some(Self { auto_scaling_group_name, policy_name: policy_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteScheduledActionType {
    pub auto_scaling_group_name: String,
    pub scheduled_action_name: String,
}

impl validation::Validate for DeleteScheduledActionType {
    type Unchecked = unchecked::DeleteScheduledActionType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_name = violations.required(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let scheduled_action_name = violations.required(at.member("scheduledActionName"), unchecked.scheduled_action_name, &rules::XML_STRING_MAX_LEN255);
        Some(Self { auto_scaling_group_name: auto_scaling_group_name?, scheduled_action_name: scheduled_action_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteTagsType {
    pub tags: Vec<Tag>,
}

impl validation::Validate for DeleteTagsType {
    type Unchecked = unchecked::DeleteTagsType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let tags = violations.required(at.member("tags"), unchecked.tags, &rules::TAGS);
        Some(Self { tags: tags? })
    }
}

enumeration!(DeletionProtection {
    None = "none",
    PreventForceDeletion = "prevent-force-deletion",
    PreventAllDeletion = "prevent-all-deletion",
});

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeAutoScalingInstancesType {
    pub instance_ids: Option<Vec<String>>,
    pub max_records: Option<u32>,
    pub next_token: Option<String>,
}

impl validation::Validate for DescribeAutoScalingInstancesType {
    type Unchecked = unchecked::DescribeAutoScalingInstancesType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let instance_ids = violations.optional(at.member("instanceIds"), unchecked.instance_ids, &rules::INSTANCE_IDS);
        let max_records = violations.optional(at.member("maxRecords"), unchecked.max_records, &rules::MAX_RECORDS);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::XML_STRING);
        Some(Self { instance_ids, max_records, next_token })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DescribeNotificationConfigurationsAnswer {
    #[serde(rename = "NotificationConfigurations")]
    pub notification_configurations: Vec<NotificationConfiguration>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeNotificationConfigurationsType {
    pub auto_scaling_group_names: Option<Vec<String>>,
    pub next_token: Option<String>,
    pub max_records: Option<u32>,
}

impl validation::Validate for DescribeNotificationConfigurationsType {
    type Unchecked = unchecked::DescribeNotificationConfigurationsType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_names = violations.optional(at.member("autoScalingGroupNames"), unchecked.auto_scaling_group_names, &rules::AUTO_SCALING_GROUP_NAMES);
        let max_records = violations.optional(at.member("maxRecords"), unchecked.max_records, &rules::MAX_RECORDS);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::XML_STRING);
        Some(Self { auto_scaling_group_names, next_token, max_records })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribePoliciesType {
    pub auto_scaling_group_name: Option<String>,
    pub policy_names: Option<Vec<String>>,
    pub policy_types: Option<Vec<String>>,
    pub next_token: Option<String>,
    pub max_records: Option<u32>,
}

impl validation::Validate for DescribePoliciesType {
    type Unchecked = unchecked::DescribePoliciesType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_name = violations.optional(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let max_records = violations.optional(at.member("maxRecords"), unchecked.max_records, &rules::MAX_RECORDS);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::XML_STRING);
        let policy_names = violations.optional(at.member("policyNames"), unchecked.policy_names, &rules::POLICY_NAMES);
        let policy_types = violations.optional(at.member("policyTypes"), unchecked.policy_types, &rules::POLICY_TYPES);
        Some(Self { auto_scaling_group_name, policy_names, policy_types, next_token, max_records })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeScalingActivitiesType {
    pub activity_ids: Option<Vec<String>>,
    pub auto_scaling_group_name: Option<String>,
    pub include_deleted_groups: Option<bool>,
    pub max_records: Option<u32>,
    pub next_token: Option<String>,
    pub filters: Option<Vec<Filter>>,
}

impl validation::Validate for DescribeScalingActivitiesType {
    type Unchecked = unchecked::DescribeScalingActivitiesType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let activity_ids = violations.optional(at.member("activityIds"), unchecked.activity_ids, &rules::ACTIVITY_IDS);
        let auto_scaling_group_name = violations.optional(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let filters = violations.optional(at.member("filters"), unchecked.filters, &rules::FILTERS);
        let include_deleted_groups = violations.optional(at.member("includeDeletedGroups"), unchecked.include_deleted_groups, &rules::INCLUDE_DELETED_GROUPS);
        let max_records = violations.optional(at.member("maxRecords"), unchecked.max_records, &rules::MAX_RECORDS);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::XML_STRING);
        Some(Self { activity_ids, auto_scaling_group_name, include_deleted_groups, max_records, next_token, filters })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeScheduledActionsType {
    pub auto_scaling_group_name: Option<String>,
    pub scheduled_action_names: Option<Vec<String>>,
    pub start_time: Option<api_wire::timestamp::Timestamp>,
    pub end_time: Option<api_wire::timestamp::Timestamp>,
    pub next_token: Option<String>,
    pub max_records: Option<u32>,
}

impl validation::Validate for DescribeScheduledActionsType {
    type Unchecked = unchecked::DescribeScheduledActionsType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_name = violations.optional(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let end_time = violations.optional(at.member("endTime"), unchecked.end_time, &rules::TIMESTAMP_TYPE);
        let max_records = violations.optional(at.member("maxRecords"), unchecked.max_records, &rules::MAX_RECORDS);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::XML_STRING);
        let scheduled_action_names = violations.optional(at.member("scheduledActionNames"), unchecked.scheduled_action_names, &rules::SCHEDULED_ACTION_NAMES);
        let start_time = violations.optional(at.member("startTime"), unchecked.start_time, &rules::TIMESTAMP_TYPE);
        Some(Self { auto_scaling_group_name, scheduled_action_names, start_time, end_time, next_token, max_records })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeTagsType {
    pub filters: Option<Vec<Filter>>,
    pub next_token: Option<String>,
    pub max_records: Option<u32>,
}

impl validation::Validate for DescribeTagsType {
    type Unchecked = unchecked::DescribeTagsType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let filters = violations.optional(at.member("filters"), unchecked.filters, &rules::FILTERS);
        let max_records = violations.optional(at.member("maxRecords"), unchecked.max_records, &rules::MAX_RECORDS);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::XML_STRING);
        Some(Self { filters, next_token, max_records })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DisableMetricsCollectionQuery {
    pub auto_scaling_group_name: String,
    pub metrics: Option<Vec<String>>,
}

impl validation::Validate for DisableMetricsCollectionQuery {
    type Unchecked = unchecked::DisableMetricsCollectionQuery;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_name = violations.required(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let metrics = violations.optional(at.member("metrics"), unchecked.metrics, &rules::METRICS);
        Some(Self { auto_scaling_group_name: auto_scaling_group_name?, metrics })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct EnableMetricsCollectionQuery {
    pub auto_scaling_group_name: String,
    pub metrics: Option<Vec<String>>,
    pub granularity: String,
}

impl validation::Validate for EnableMetricsCollectionQuery {
    type Unchecked = unchecked::EnableMetricsCollectionQuery;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_name = violations.required(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let granularity = violations.required(at.member("granularity"), unchecked.granularity, &rules::XML_STRING_MAX_LEN255);
        let metrics = violations.optional(at.member("metrics"), unchecked.metrics, &rules::METRICS);
        Some(Self { auto_scaling_group_name: auto_scaling_group_name?, metrics, granularity: granularity? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct EnabledMetric {
    #[serde(rename = "Metric", skip_serializing_if = "Option::is_none")]
    pub metric: Option<String>,
    #[serde(rename = "Granularity", skip_serializing_if = "Option::is_none")]
    pub granularity: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ExecutePolicyType {
    pub auto_scaling_group_name: Option<String>,
    pub policy_name: String,
    pub honor_cooldown: Option<bool>,
    pub metric_value: Option<f64>,
    pub breach_threshold: Option<f64>,
}

impl validation::Validate for ExecutePolicyType {
    type Unchecked = unchecked::ExecutePolicyType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_name = violations.optional(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let breach_threshold = violations.optional(at.member("breachThreshold"), unchecked.breach_threshold, &rules::METRIC_SCALE);
        let honor_cooldown = violations.optional(at.member("honorCooldown"), unchecked.honor_cooldown, &rules::HONOR_COOLDOWN);
        let metric_value = violations.optional(at.member("metricValue"), unchecked.metric_value, &rules::METRIC_SCALE);
        let policy_name = violations.required(at.member("policyName"), unchecked.policy_name, &rules::RESOURCE_NAME);
        Some(Self { auto_scaling_group_name, policy_name: policy_name?, honor_cooldown, metric_value, breach_threshold })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Filter {
    pub name: Option<String>,
    pub values: Option<Vec<String>>,
}

impl validation::Validate for Filter {
    type Unchecked = unchecked::Filter;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let name = violations.optional(at.member("name"), unchecked.name, &rules::XML_STRING);
        let values = violations.optional(at.member("values"), unchecked.values, &rules::VALUES);
        Some(Self { name, values })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Instance {
    #[serde(rename = "InstanceId")]
    pub instance_id: String,
    #[serde(rename = "InstanceType", skip_serializing_if = "Option::is_none")]
    pub instance_type: Option<String>,
    #[serde(rename = "AvailabilityZone")]
    pub availability_zone: String,
    #[serde(rename = "AvailabilityZoneId", skip_serializing_if = "Option::is_none")]
    pub availability_zone_id: Option<String>,
    #[serde(rename = "LifecycleState")]
    pub lifecycle_state: LifecycleState,
    #[serde(rename = "HealthStatus")]
    pub health_status: String,
    #[serde(rename = "LaunchConfigurationName", skip_serializing_if = "Option::is_none")]
    pub launch_configuration_name: Option<String>,
    #[serde(rename = "LaunchTemplate", skip_serializing_if = "Option::is_none")]
    pub launch_template: Option<LaunchTemplateSpecification>,
    #[serde(rename = "ImageId", skip_serializing_if = "Option::is_none")]
    pub image_id: Option<String>,
    #[serde(rename = "ProtectedFromScaleIn")]
    pub protected_from_scale_in: bool,
    #[serde(rename = "WeightedCapacity", skip_serializing_if = "Option::is_none")]
    pub weighted_capacity: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct InstanceLifecyclePolicy {
    #[serde(rename = "RetentionTriggers", skip_serializing_if = "Option::is_none")]
    pub retention_triggers: Option<RetentionTriggers>,
}

impl validation::Validate for InstanceLifecyclePolicy {
    type Unchecked = unchecked::InstanceLifecyclePolicy;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let retention_triggers = violations.optional(at.member("retentionTriggers"), unchecked.retention_triggers, &rules::RETENTION_TRIGGERS);
        Some(Self { retention_triggers })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct InstanceMaintenancePolicy {
    #[serde(rename = "MinHealthyPercentage", skip_serializing_if = "Option::is_none")]
    pub min_healthy_percentage: Option<i32>,
    #[serde(rename = "MaxHealthyPercentage", skip_serializing_if = "Option::is_none")]
    pub max_healthy_percentage: Option<i32>,
}

impl validation::Validate for InstanceMaintenancePolicy {
    type Unchecked = unchecked::InstanceMaintenancePolicy;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let max_healthy_percentage = violations.optional(at.member("maxHealthyPercentage"), unchecked.max_healthy_percentage, &rules::INT_PERCENT100_TO200_RESETTABLE);
        let min_healthy_percentage = violations.optional(at.member("minHealthyPercentage"), unchecked.min_healthy_percentage, &rules::INT_PERCENT_RESETTABLE);
        Some(Self { min_healthy_percentage, max_healthy_percentage })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct LaunchTemplateSpecification {
    #[serde(rename = "LaunchTemplateId", skip_serializing_if = "Option::is_none")]
    pub launch_template_id: Option<String>,
    #[serde(rename = "LaunchTemplateName", skip_serializing_if = "Option::is_none")]
    pub launch_template_name: Option<String>,
    #[serde(rename = "Version", skip_serializing_if = "Option::is_none")]
    pub version: Option<String>,
}

impl validation::Validate for LaunchTemplateSpecification {
    type Unchecked = unchecked::LaunchTemplateSpecification;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let launch_template_id = violations.optional(at.member("launchTemplateId"), unchecked.launch_template_id, &rules::XML_STRING_MAX_LEN255);
        let launch_template_name = violations.optional(at.member("launchTemplateName"), unchecked.launch_template_name, &rules::LAUNCH_TEMPLATE_NAME);
        let version = violations.optional(at.member("version"), unchecked.version, &rules::XML_STRING_MAX_LEN255);
        Some(Self { launch_template_id, launch_template_name, version })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct LifecycleHookSpecification {
}

impl validation::Validate for LifecycleHookSpecification {
    type Unchecked = unchecked::LifecycleHookSpecification;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

enumeration!(LifecycleState {
    Pending = "Pending",
    PendingWait = "Pending:Wait",
    PendingProceed = "Pending:Proceed",
    Quarantined = "Quarantined",
    InService = "InService",
    Terminating = "Terminating",
    TerminatingWait = "Terminating:Wait",
    TerminatingProceed = "Terminating:Proceed",
    TerminatingRetained = "Terminating:Retained",
    Terminated = "Terminated",
    Detaching = "Detaching",
    Detached = "Detached",
    EnteringStandby = "EnteringStandby",
    Standby = "Standby",
    ReplacingRootVolume = "ReplacingRootVolume",
    ReplacingRootVolumeWait = "ReplacingRootVolume:Wait",
    ReplacingRootVolumeProceed = "ReplacingRootVolume:Proceed",
    RootVolumeReplaced = "RootVolumeReplaced",
    WarmedPending = "Warmed:Pending",
    WarmedPendingWait = "Warmed:Pending:Wait",
    WarmedPendingProceed = "Warmed:Pending:Proceed",
    WarmedPendingRetained = "Warmed:Pending:Retained",
    WarmedTerminating = "Warmed:Terminating",
    WarmedTerminatingWait = "Warmed:Terminating:Wait",
    WarmedTerminatingProceed = "Warmed:Terminating:Proceed",
    WarmedTerminatingRetained = "Warmed:Terminating:Retained",
    WarmedTerminated = "Warmed:Terminated",
    WarmedStopped = "Warmed:Stopped",
    WarmedRunning = "Warmed:Running",
    WarmedHibernated = "Warmed:Hibernated",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Metric {
    #[serde(rename = "Namespace")]
    pub namespace: String,
    #[serde(rename = "MetricName")]
    pub metric_name: String,
    #[serde(rename = "Dimensions", skip_serializing_if = "Option::is_none")]
    pub dimensions: Option<Vec<MetricDimension>>,
}

impl validation::Validate for Metric {
    type Unchecked = unchecked::Metric;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let dimensions = violations.optional(at.member("dimensions"), unchecked.dimensions, &rules::METRIC_DIMENSIONS);
        let metric_name = violations.required(at.member("metricName"), unchecked.metric_name, &rules::METRIC_NAME);
        let namespace = violations.required(at.member("namespace"), unchecked.namespace, &rules::METRIC_NAMESPACE);
        Some(Self { namespace: namespace?, metric_name: metric_name?, dimensions })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct MetricDimension {
    #[serde(rename = "Name")]
    pub name: String,
    #[serde(rename = "Value")]
    pub value: String,
}

impl validation::Validate for MetricDimension {
    type Unchecked = unchecked::MetricDimension;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let name = violations.required(at.member("name"), unchecked.name, &rules::METRIC_DIMENSION_NAME);
        let value = violations.required(at.member("value"), unchecked.value, &rules::METRIC_DIMENSION_VALUE);
        Some(Self { name: name?, value: value? })
    }
}

enumeration!(MetricStatistic {
    Average = "Average",
    Minimum = "Minimum",
    Maximum = "Maximum",
    SampleCount = "SampleCount",
    Sum = "Sum",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct MixedInstancesPolicy {
}

impl validation::Validate for MixedInstancesPolicy {
    type Unchecked = unchecked::MixedInstancesPolicy;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct NotificationConfiguration {
    #[serde(rename = "AutoScalingGroupName", skip_serializing_if = "Option::is_none")]
    pub auto_scaling_group_name: Option<String>,
    #[serde(rename = "TopicARN", skip_serializing_if = "Option::is_none")]
    pub topic_arn: Option<String>,
    #[serde(rename = "NotificationType", skip_serializing_if = "Option::is_none")]
    pub notification_type: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Operator {
}

impl validation::Validate for Operator {
    type Unchecked = unchecked::Operator;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PoliciesType {
    #[serde(rename = "ScalingPolicies", skip_serializing_if = "Option::is_none")]
    pub scaling_policies: Option<Vec<ScalingPolicy>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PolicyArnType {
    #[serde(rename = "PolicyARN", skip_serializing_if = "Option::is_none")]
    pub policy_arn: Option<String>,
    #[serde(rename = "Alarms", skip_serializing_if = "Option::is_none")]
    pub alarms: Option<Vec<Alarm>>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PredefinedMetricSpecification {
}

impl validation::Validate for PredefinedMetricSpecification {
    type Unchecked = unchecked::PredefinedMetricSpecification;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PredictiveScalingConfiguration {
}

impl validation::Validate for PredictiveScalingConfiguration {
    type Unchecked = unchecked::PredictiveScalingConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct PutNotificationConfigurationType {
    pub auto_scaling_group_name: String,
    pub topic_arn: String,
    pub notification_types: Vec<String>,
}

impl validation::Validate for PutNotificationConfigurationType {
    type Unchecked = unchecked::PutNotificationConfigurationType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_name = violations.required(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let notification_types = violations.required(at.member("notificationTypes"), unchecked.notification_types, &rules::AUTO_SCALING_NOTIFICATION_TYPES);
        let topic_arn = violations.required(at.member("topicARN"), unchecked.topic_arn, &rules::XML_STRING_MAX_LEN255);
        Some(Self { auto_scaling_group_name: auto_scaling_group_name?, topic_arn: topic_arn?, notification_types: notification_types? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PutScalingPolicyType {
    #[serde(rename = "AutoScalingGroupName")]
    pub auto_scaling_group_name: String,
    #[serde(rename = "PolicyName")]
    pub policy_name: String,
    #[serde(rename = "PolicyType", skip_serializing_if = "Option::is_none")]
    pub policy_type: Option<String>,
    #[serde(rename = "AdjustmentType", skip_serializing_if = "Option::is_none")]
    pub adjustment_type: Option<String>,
    #[serde(rename = "MinAdjustmentStep", skip_serializing_if = "Option::is_none")]
    pub min_adjustment_step: Option<u32>,
    #[serde(rename = "MinAdjustmentMagnitude", skip_serializing_if = "Option::is_none")]
    pub min_adjustment_magnitude: Option<u32>,
    #[serde(rename = "ScalingAdjustment", skip_serializing_if = "Option::is_none")]
    pub scaling_adjustment: Option<i32>,
    #[serde(rename = "Cooldown", skip_serializing_if = "Option::is_none")]
    pub cooldown: Option<u32>,
    #[serde(rename = "MetricAggregationType", skip_serializing_if = "Option::is_none")]
    pub metric_aggregation_type: Option<String>,
    #[serde(rename = "StepAdjustments", skip_serializing_if = "Option::is_none")]
    pub step_adjustments: Option<Vec<StepAdjustment>>,
    #[serde(rename = "EstimatedInstanceWarmup", skip_serializing_if = "Option::is_none")]
    pub estimated_instance_warmup: Option<u32>,
    #[serde(rename = "TargetTrackingConfiguration", skip_serializing_if = "Option::is_none")]
    pub target_tracking_configuration: Option<TargetTrackingConfiguration>,
    #[serde(rename = "Enabled", skip_serializing_if = "Option::is_none")]
    pub enabled: Option<bool>,
    #[serde(rename = "PredictiveScalingConfiguration", skip_serializing_if = "Option::is_none")]
    pub predictive_scaling_configuration: Option<PredictiveScalingConfiguration>,
}

impl validation::Validate for PutScalingPolicyType {
    type Unchecked = unchecked::PutScalingPolicyType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let adjustment_type = violations.optional(at.member("adjustmentType"), unchecked.adjustment_type, &rules::XML_STRING_MAX_LEN255);
        let auto_scaling_group_name = violations.required(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let cooldown = violations.optional(at.member("cooldown"), unchecked.cooldown, &rules::COOLDOWN);
        let enabled = violations.optional(at.member("enabled"), unchecked.enabled, &rules::SCALING_POLICY_ENABLED);
        let estimated_instance_warmup = violations.optional(at.member("estimatedInstanceWarmup"), unchecked.estimated_instance_warmup, &rules::ESTIMATED_INSTANCE_WARMUP);
        let metric_aggregation_type = violations.optional(at.member("metricAggregationType"), unchecked.metric_aggregation_type, &rules::XML_STRING_MAX_LEN32);
        let min_adjustment_magnitude = violations.optional(at.member("minAdjustmentMagnitude"), unchecked.min_adjustment_magnitude, &rules::MIN_ADJUSTMENT_MAGNITUDE);
        let min_adjustment_step = violations.optional(at.member("minAdjustmentStep"), unchecked.min_adjustment_step, &rules::MIN_ADJUSTMENT_STEP);
        let policy_name = violations.required(at.member("policyName"), unchecked.policy_name, &rules::XML_STRING_MAX_LEN255);
        let policy_type = violations.optional(at.member("policyType"), unchecked.policy_type, &rules::XML_STRING_MAX_LEN64);
        let predictive_scaling_configuration = violations.optional(at.member("predictiveScalingConfiguration"), unchecked.predictive_scaling_configuration, &rules::PREDICTIVE_SCALING_CONFIGURATION);
        let scaling_adjustment = violations.optional(at.member("scalingAdjustment"), unchecked.scaling_adjustment, &rules::POLICY_INCREMENT);
        let step_adjustments = violations.optional(at.member("stepAdjustments"), unchecked.step_adjustments, &rules::STEP_ADJUSTMENTS);
        let target_tracking_configuration = violations.optional(at.member("targetTrackingConfiguration"), unchecked.target_tracking_configuration, &rules::TARGET_TRACKING_CONFIGURATION);
        Some(Self { auto_scaling_group_name: auto_scaling_group_name?, policy_name: policy_name?, policy_type, adjustment_type, min_adjustment_step, min_adjustment_magnitude, scaling_adjustment, cooldown, metric_aggregation_type, step_adjustments, estimated_instance_warmup, target_tracking_configuration, enabled, predictive_scaling_configuration })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct PutScheduledUpdateGroupActionType {
    pub auto_scaling_group_name: String,
    pub scheduled_action_name: String,
    pub time: Option<api_wire::timestamp::Timestamp>,
    pub start_time: Option<api_wire::timestamp::Timestamp>,
    pub end_time: Option<api_wire::timestamp::Timestamp>,
    pub recurrence: Option<String>,
    pub min_size: Option<u32>,
    pub max_size: Option<u32>,
    pub desired_capacity: Option<u32>,
    pub time_zone: Option<String>,
}

impl validation::Validate for PutScheduledUpdateGroupActionType {
    type Unchecked = unchecked::PutScheduledUpdateGroupActionType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_name = violations.required(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let desired_capacity = violations.optional(at.member("desiredCapacity"), unchecked.desired_capacity, &rules::AUTO_SCALING_GROUP_DESIRED_CAPACITY);
        let end_time = violations.optional(at.member("endTime"), unchecked.end_time, &rules::TIMESTAMP_TYPE);
        let max_size = violations.optional(at.member("maxSize"), unchecked.max_size, &rules::AUTO_SCALING_GROUP_MAX_SIZE);
        let min_size = violations.optional(at.member("minSize"), unchecked.min_size, &rules::AUTO_SCALING_GROUP_MIN_SIZE);
        let recurrence = violations.optional(at.member("recurrence"), unchecked.recurrence, &rules::XML_STRING_MAX_LEN255);
        let scheduled_action_name = violations.required(at.member("scheduledActionName"), unchecked.scheduled_action_name, &rules::XML_STRING_MAX_LEN255);
        let start_time = violations.optional(at.member("startTime"), unchecked.start_time, &rules::TIMESTAMP_TYPE);
        let time = violations.optional(at.member("time"), unchecked.time, &rules::TIMESTAMP_TYPE);
        let time_zone = violations.optional(at.member("timeZone"), unchecked.time_zone, &rules::XML_STRING_MAX_LEN255);
        Some(Self { auto_scaling_group_name: auto_scaling_group_name?, scheduled_action_name: scheduled_action_name?, time, start_time, end_time, recurrence, min_size, max_size, desired_capacity, time_zone })
    }
}

enumeration!(RetentionAction {
    Retain = "retain",
    Terminate = "terminate",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RetentionTriggers {
    #[serde(rename = "TerminateHookAbandon", skip_serializing_if = "Option::is_none")]
    pub terminate_hook_abandon: Option<RetentionAction>,
}

impl validation::Validate for RetentionTriggers {
    type Unchecked = unchecked::RetentionTriggers;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let terminate_hook_abandon = violations.optional(at.member("terminateHookAbandon"), unchecked.terminate_hook_abandon, &rules::RETENTION_ACTION);
        Some(Self { terminate_hook_abandon })
    }
}

enumeration!(ScalingActivityStatusCode {
    PendingSpotBidPlacement = "PendingSpotBidPlacement",
    WaitingForSpotInstanceRequestId = "WaitingForSpotInstanceRequestId",
    WaitingForSpotInstanceId = "WaitingForSpotInstanceId",
    WaitingForInstanceId = "WaitingForInstanceId",
    PreInService = "PreInService",
    InProgress = "InProgress",
    WaitingForElbConnectionDraining = "WaitingForELBConnectionDraining",
    MidLifecycleAction = "MidLifecycleAction",
    WaitingForInstanceWarmup = "WaitingForInstanceWarmup",
    Successful = "Successful",
    Failed = "Failed",
    Cancelled = "Cancelled",
    WaitingForConnectionDraining = "WaitingForConnectionDraining",
    WaitingForInPlaceUpdateToStart = "WaitingForInPlaceUpdateToStart",
    WaitingForInPlaceUpdateToFinalize = "WaitingForInPlaceUpdateToFinalize",
    InPlaceUpdateInProgress = "InPlaceUpdateInProgress",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ScalingPolicy {
    #[serde(rename = "AutoScalingGroupName", skip_serializing_if = "Option::is_none")]
    pub auto_scaling_group_name: Option<String>,
    #[serde(rename = "PolicyName", skip_serializing_if = "Option::is_none")]
    pub policy_name: Option<String>,
    #[serde(rename = "PolicyARN", skip_serializing_if = "Option::is_none")]
    pub policy_arn: Option<String>,
    #[serde(rename = "PolicyType", skip_serializing_if = "Option::is_none")]
    pub policy_type: Option<String>,
    #[serde(rename = "AdjustmentType", skip_serializing_if = "Option::is_none")]
    pub adjustment_type: Option<String>,
    #[serde(rename = "MinAdjustmentStep", skip_serializing_if = "Option::is_none")]
    pub min_adjustment_step: Option<u32>,
    #[serde(rename = "MinAdjustmentMagnitude", skip_serializing_if = "Option::is_none")]
    pub min_adjustment_magnitude: Option<u32>,
    #[serde(rename = "ScalingAdjustment", skip_serializing_if = "Option::is_none")]
    pub scaling_adjustment: Option<i32>,
    #[serde(rename = "Cooldown", skip_serializing_if = "Option::is_none")]
    pub cooldown: Option<u32>,
    #[serde(rename = "StepAdjustments", skip_serializing_if = "Option::is_none")]
    pub step_adjustments: Option<Vec<StepAdjustment>>,
    #[serde(rename = "MetricAggregationType", skip_serializing_if = "Option::is_none")]
    pub metric_aggregation_type: Option<String>,
    #[serde(rename = "EstimatedInstanceWarmup", skip_serializing_if = "Option::is_none")]
    pub estimated_instance_warmup: Option<u32>,
    #[serde(rename = "Alarms", skip_serializing_if = "Option::is_none")]
    pub alarms: Option<Vec<Alarm>>,
    #[serde(rename = "TargetTrackingConfiguration", skip_serializing_if = "Option::is_none")]
    pub target_tracking_configuration: Option<TargetTrackingConfiguration>,
    #[serde(rename = "Enabled", skip_serializing_if = "Option::is_none")]
    pub enabled: Option<bool>,
    #[serde(rename = "PredictiveScalingConfiguration", skip_serializing_if = "Option::is_none")]
    pub predictive_scaling_configuration: Option<PredictiveScalingConfiguration>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ScalingProcessQuery {
    pub auto_scaling_group_name: String,
    pub scaling_processes: Option<Vec<String>>,
}

impl validation::Validate for ScalingProcessQuery {
    type Unchecked = unchecked::ScalingProcessQuery;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_name = violations.required(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let scaling_processes = violations.optional(at.member("scalingProcesses"), unchecked.scaling_processes, &rules::PROCESS_NAMES);
        Some(Self { auto_scaling_group_name: auto_scaling_group_name?, scaling_processes })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ScheduledActionsType {
    #[serde(rename = "ScheduledUpdateGroupActions", skip_serializing_if = "Option::is_none")]
    pub scheduled_update_group_actions: Option<Vec<ScheduledUpdateGroupAction>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ScheduledUpdateGroupAction {
    #[serde(rename = "AutoScalingGroupName", skip_serializing_if = "Option::is_none")]
    pub auto_scaling_group_name: Option<String>,
    #[serde(rename = "ScheduledActionName", skip_serializing_if = "Option::is_none")]
    pub scheduled_action_name: Option<String>,
    #[serde(rename = "ScheduledActionARN", skip_serializing_if = "Option::is_none")]
    pub scheduled_action_arn: Option<String>,
    #[serde(rename = "Time", skip_serializing_if = "Option::is_none")]
    pub time: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "StartTime", skip_serializing_if = "Option::is_none")]
    pub start_time: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "EndTime", skip_serializing_if = "Option::is_none")]
    pub end_time: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "Recurrence", skip_serializing_if = "Option::is_none")]
    pub recurrence: Option<String>,
    #[serde(rename = "MinSize", skip_serializing_if = "Option::is_none")]
    pub min_size: Option<u32>,
    #[serde(rename = "MaxSize", skip_serializing_if = "Option::is_none")]
    pub max_size: Option<u32>,
    #[serde(rename = "DesiredCapacity", skip_serializing_if = "Option::is_none")]
    pub desired_capacity: Option<u32>,
    #[serde(rename = "TimeZone", skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct SetDesiredCapacityType {
    pub auto_scaling_group_name: String,
    pub desired_capacity: u32,
    pub honor_cooldown: Option<bool>,
}

impl validation::Validate for SetDesiredCapacityType {
    type Unchecked = unchecked::SetDesiredCapacityType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_name = violations.required(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let desired_capacity = violations.required(at.member("desiredCapacity"), unchecked.desired_capacity, &rules::AUTO_SCALING_GROUP_DESIRED_CAPACITY);
        let honor_cooldown = violations.optional(at.member("honorCooldown"), unchecked.honor_cooldown, &rules::HONOR_COOLDOWN);
        Some(Self { auto_scaling_group_name: auto_scaling_group_name?, desired_capacity: desired_capacity?, honor_cooldown })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SetInstanceProtectionAnswer {
}

#[derive(Clone, Debug, PartialEq)]
pub struct SetInstanceProtectionQuery {
    pub instance_ids: Vec<String>,
    pub auto_scaling_group_name: String,
    pub protected_from_scale_in: bool,
}

impl validation::Validate for SetInstanceProtectionQuery {
    type Unchecked = unchecked::SetInstanceProtectionQuery;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_name = violations.required(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let instance_ids = violations.required(at.member("instanceIds"), unchecked.instance_ids, &rules::INSTANCE_IDS);
        let protected_from_scale_in = violations.required(at.member("protectedFromScaleIn"), unchecked.protected_from_scale_in, &rules::PROTECTED_FROM_SCALE_IN);
        Some(Self { instance_ids: instance_ids?, auto_scaling_group_name: auto_scaling_group_name?, protected_from_scale_in: protected_from_scale_in? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct StepAdjustment {
    #[serde(rename = "MetricIntervalLowerBound", skip_serializing_if = "Option::is_none")]
    pub metric_interval_lower_bound: Option<f64>,
    #[serde(rename = "MetricIntervalUpperBound", skip_serializing_if = "Option::is_none")]
    pub metric_interval_upper_bound: Option<f64>,
    #[serde(rename = "ScalingAdjustment")]
    pub scaling_adjustment: i32,
}

impl validation::Validate for StepAdjustment {
    type Unchecked = unchecked::StepAdjustment;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let metric_interval_lower_bound = violations.optional(at.member("metricIntervalLowerBound"), unchecked.metric_interval_lower_bound, &rules::METRIC_SCALE);
        let metric_interval_upper_bound = violations.optional(at.member("metricIntervalUpperBound"), unchecked.metric_interval_upper_bound, &rules::METRIC_SCALE);
        let scaling_adjustment = violations.required(at.member("scalingAdjustment"), unchecked.scaling_adjustment, &rules::POLICY_INCREMENT);
        Some(Self { metric_interval_lower_bound, metric_interval_upper_bound, scaling_adjustment: scaling_adjustment? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SuspendedProcess {
    #[serde(rename = "ProcessName", skip_serializing_if = "Option::is_none")]
    pub process_name: Option<String>,
    #[serde(rename = "SuspensionReason", skip_serializing_if = "Option::is_none")]
    pub suspension_reason: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Tag {
    #[serde(rename = "ResourceId", skip_serializing_if = "Option::is_none")]
    pub resource_id: Option<String>,
    #[serde(rename = "ResourceType", skip_serializing_if = "Option::is_none")]
    pub resource_type: Option<String>,
    #[serde(rename = "Key")]
    pub key: String,
    #[serde(rename = "Value", skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
    #[serde(rename = "PropagateAtLaunch", skip_serializing_if = "Option::is_none")]
    pub propagate_at_launch: Option<bool>,
}

impl validation::Validate for Tag {
    type Unchecked = unchecked::Tag;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key = violations.required(at.member("key"), unchecked.key, &rules::TAG_KEY);
        let propagate_at_launch = violations.optional(at.member("propagateAtLaunch"), unchecked.propagate_at_launch, &rules::PROPAGATE_AT_LAUNCH);
        let resource_id = violations.optional(at.member("resourceId"), unchecked.resource_id, &rules::XML_STRING);
        let resource_type = violations.optional(at.member("resourceType"), unchecked.resource_type, &rules::XML_STRING);
        let value = violations.optional(at.member("value"), unchecked.value, &rules::TAG_VALUE);
        Some(Self { resource_id, resource_type, key: key?, value, propagate_at_launch })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TagDescription {
    #[serde(rename = "ResourceId", skip_serializing_if = "Option::is_none")]
    pub resource_id: Option<String>,
    #[serde(rename = "ResourceType", skip_serializing_if = "Option::is_none")]
    pub resource_type: Option<String>,
    #[serde(rename = "Key", skip_serializing_if = "Option::is_none")]
    pub key: Option<String>,
    #[serde(rename = "Value", skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
    #[serde(rename = "PropagateAtLaunch", skip_serializing_if = "Option::is_none")]
    pub propagate_at_launch: Option<bool>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TagsType {
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<Vec<TagDescription>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TargetTrackingConfiguration {
    #[serde(rename = "PredefinedMetricSpecification", skip_serializing_if = "Option::is_none")]
    pub predefined_metric_specification: Option<PredefinedMetricSpecification>,
    #[serde(rename = "CustomizedMetricSpecification", skip_serializing_if = "Option::is_none")]
    pub customized_metric_specification: Option<CustomizedMetricSpecification>,
    #[serde(rename = "TargetValue")]
    pub target_value: f64,
    #[serde(rename = "DisableScaleIn", skip_serializing_if = "Option::is_none")]
    pub disable_scale_in: Option<bool>,
}

impl validation::Validate for TargetTrackingConfiguration {
    type Unchecked = unchecked::TargetTrackingConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let customized_metric_specification = violations.optional(at.member("customizedMetricSpecification"), unchecked.customized_metric_specification, &rules::CUSTOMIZED_METRIC_SPECIFICATION);
        let disable_scale_in = violations.optional(at.member("disableScaleIn"), unchecked.disable_scale_in, &rules::DISABLE_SCALE_IN);
        let predefined_metric_specification = violations.optional(at.member("predefinedMetricSpecification"), unchecked.predefined_metric_specification, &rules::PREDEFINED_METRIC_SPECIFICATION);
        let target_value = violations.required(at.member("targetValue"), unchecked.target_value, &rules::METRIC_SCALE);
        Some(Self { predefined_metric_specification, customized_metric_specification, target_value: target_value?, disable_scale_in })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TargetTrackingMetricDataQuery {
    #[serde(rename = "Id")]
    pub id: String,
    #[serde(rename = "Expression", skip_serializing_if = "Option::is_none")]
    pub expression: Option<String>,
    #[serde(rename = "MetricStat", skip_serializing_if = "Option::is_none")]
    pub metric_stat: Option<TargetTrackingMetricStat>,
    #[serde(rename = "Label", skip_serializing_if = "Option::is_none")]
    pub label: Option<String>,
    #[serde(rename = "Period", skip_serializing_if = "Option::is_none")]
    pub period: Option<u32>,
    #[serde(rename = "ReturnData", skip_serializing_if = "Option::is_none")]
    pub return_data: Option<bool>,
}

impl validation::Validate for TargetTrackingMetricDataQuery {
    type Unchecked = unchecked::TargetTrackingMetricDataQuery;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let expression = violations.optional(at.member("expression"), unchecked.expression, &rules::XML_STRING_MAX_LEN2047);
        let id = violations.required(at.member("id"), unchecked.id, &rules::XML_STRING_MAX_LEN64);
        let label = violations.optional(at.member("label"), unchecked.label, &rules::XML_STRING_METRIC_LABEL);
        let metric_stat = violations.optional(at.member("metricStat"), unchecked.metric_stat, &rules::TARGET_TRACKING_METRIC_STAT);
        let period = violations.optional(at.member("period"), unchecked.period, &rules::METRIC_GRANULARITY_IN_SECONDS);
        let return_data = violations.optional(at.member("returnData"), unchecked.return_data, &rules::RETURN_DATA);
        Some(Self { id: id?, expression, metric_stat, label, period, return_data })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TargetTrackingMetricStat {
    #[serde(rename = "Metric")]
    pub metric: Metric,
    #[serde(rename = "Stat")]
    pub stat: String,
    #[serde(rename = "Unit", skip_serializing_if = "Option::is_none")]
    pub unit: Option<String>,
    #[serde(rename = "Period", skip_serializing_if = "Option::is_none")]
    pub period: Option<u32>,
}

impl validation::Validate for TargetTrackingMetricStat {
    type Unchecked = unchecked::TargetTrackingMetricStat;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let metric = violations.required(at.member("metric"), unchecked.metric, &rules::METRIC);
        let period = violations.optional(at.member("period"), unchecked.period, &rules::METRIC_GRANULARITY_IN_SECONDS);
        let stat = violations.required(at.member("stat"), unchecked.stat, &rules::XML_STRING_METRIC_STAT);
        let unit = violations.optional(at.member("unit"), unchecked.unit, &rules::METRIC_UNIT);
        Some(Self { metric: metric?, stat: stat?, unit, period })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct TerminateInstanceInAutoScalingGroupType {
    pub instance_id: Option<String>,
    pub instance_ids: Option<Vec<String>>,
    pub auto_scaling_group_name: Option<String>,
    pub should_decrement_desired_capacity: bool,
}

impl validation::Validate for TerminateInstanceInAutoScalingGroupType {
    type Unchecked = unchecked::TerminateInstanceInAutoScalingGroupType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_name = violations.optional(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let instance_id = violations.optional(at.member("instanceId"), unchecked.instance_id, &rules::XML_STRING_MAX_LEN19);
        let instance_ids = violations.optional(at.member("instanceIds"), unchecked.instance_ids, &rules::TERMINATION_INSTANCE_IDS);
        let should_decrement_desired_capacity = violations.required(at.member("shouldDecrementDesiredCapacity"), unchecked.should_decrement_desired_capacity, &rules::SHOULD_DECREMENT_DESIRED_CAPACITY);
        Some(Self { instance_id, instance_ids, auto_scaling_group_name, should_decrement_desired_capacity: should_decrement_desired_capacity? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TrafficSourceIdentifier {
}

impl validation::Validate for TrafficSourceIdentifier {
    type Unchecked = unchecked::TrafficSourceIdentifier;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct UpdateAutoScalingGroupType {
    #[serde(rename = "AutoScalingGroupName")]
    pub auto_scaling_group_name: String,
    #[serde(rename = "LaunchConfigurationName", skip_serializing_if = "Option::is_none")]
    pub launch_configuration_name: Option<String>,
    #[serde(rename = "LaunchTemplate", skip_serializing_if = "Option::is_none")]
    pub launch_template: Option<LaunchTemplateSpecification>,
    #[serde(rename = "MixedInstancesPolicy", skip_serializing_if = "Option::is_none")]
    pub mixed_instances_policy: Option<MixedInstancesPolicy>,
    #[serde(rename = "MinSize", skip_serializing_if = "Option::is_none")]
    pub min_size: Option<u32>,
    #[serde(rename = "MaxSize", skip_serializing_if = "Option::is_none")]
    pub max_size: Option<u32>,
    #[serde(rename = "DesiredCapacity", skip_serializing_if = "Option::is_none")]
    pub desired_capacity: Option<u32>,
    #[serde(rename = "DefaultCooldown", skip_serializing_if = "Option::is_none")]
    pub default_cooldown: Option<u32>,
    #[serde(rename = "AvailabilityZones", skip_serializing_if = "Option::is_none")]
    pub availability_zones: Option<Vec<String>>,
    #[serde(rename = "AvailabilityZoneIds", skip_serializing_if = "Option::is_none")]
    pub availability_zone_ids: Option<Vec<String>>,
    #[serde(rename = "HealthCheckType", skip_serializing_if = "Option::is_none")]
    pub health_check_type: Option<String>,
    #[serde(rename = "HealthCheckGracePeriod", skip_serializing_if = "Option::is_none")]
    pub health_check_grace_period: Option<u32>,
    #[serde(rename = "PlacementGroup", skip_serializing_if = "Option::is_none")]
    pub placement_group: Option<String>,
    #[serde(rename = "VPCZoneIdentifier", skip_serializing_if = "Option::is_none")]
    pub vpc_zone_identifier: Option<String>,
    #[serde(rename = "TerminationPolicies", skip_serializing_if = "Option::is_none")]
    pub termination_policies: Option<Vec<String>>,
    #[serde(rename = "NewInstancesProtectedFromScaleIn", skip_serializing_if = "Option::is_none")]
    pub new_instances_protected_from_scale_in: Option<bool>,
    #[serde(rename = "ServiceLinkedRoleARN", skip_serializing_if = "Option::is_none")]
    pub service_linked_role_arn: Option<String>,
    #[serde(rename = "MaxInstanceLifetime", skip_serializing_if = "Option::is_none")]
    pub max_instance_lifetime: Option<i32>,
    #[serde(rename = "CapacityRebalance", skip_serializing_if = "Option::is_none")]
    pub capacity_rebalance: Option<bool>,
    #[serde(rename = "Context", skip_serializing_if = "Option::is_none")]
    pub context: Option<String>,
    #[serde(rename = "DesiredCapacityType", skip_serializing_if = "Option::is_none")]
    pub desired_capacity_type: Option<String>,
    #[serde(rename = "DefaultInstanceWarmup", skip_serializing_if = "Option::is_none")]
    pub default_instance_warmup: Option<i32>,
    #[serde(rename = "InstanceMaintenancePolicy", skip_serializing_if = "Option::is_none")]
    pub instance_maintenance_policy: Option<InstanceMaintenancePolicy>,
    #[serde(rename = "AvailabilityZoneDistribution", skip_serializing_if = "Option::is_none")]
    pub availability_zone_distribution: Option<AvailabilityZoneDistribution>,
    #[serde(rename = "AvailabilityZoneImpairmentPolicy", skip_serializing_if = "Option::is_none")]
    pub availability_zone_impairment_policy: Option<AvailabilityZoneImpairmentPolicy>,
    #[serde(rename = "SkipZonalShiftValidation", skip_serializing_if = "Option::is_none")]
    pub skip_zonal_shift_validation: Option<bool>,
    #[serde(rename = "CapacityReservationSpecification", skip_serializing_if = "Option::is_none")]
    pub capacity_reservation_specification: Option<CapacityReservationSpecification>,
    #[serde(rename = "InstanceLifecyclePolicy", skip_serializing_if = "Option::is_none")]
    pub instance_lifecycle_policy: Option<InstanceLifecyclePolicy>,
    #[serde(rename = "DeletionProtection", skip_serializing_if = "Option::is_none")]
    pub deletion_protection: Option<DeletionProtection>,
}

impl validation::Validate for UpdateAutoScalingGroupType {
    type Unchecked = unchecked::UpdateAutoScalingGroupType;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_name = violations.required(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let availability_zone_distribution = violations.optional(at.member("availabilityZoneDistribution"), unchecked.availability_zone_distribution, &rules::AVAILABILITY_ZONE_DISTRIBUTION);
        let availability_zone_ids = violations.optional(at.member("availabilityZoneIds"), unchecked.availability_zone_ids, &rules::AVAILABILITY_ZONE_IDS);
        let availability_zone_impairment_policy = violations.optional(at.member("availabilityZoneImpairmentPolicy"), unchecked.availability_zone_impairment_policy, &rules::AVAILABILITY_ZONE_IMPAIRMENT_POLICY);
        let availability_zones = violations.optional(at.member("availabilityZones"), unchecked.availability_zones, &rules::AVAILABILITY_ZONES);
        let capacity_rebalance = violations.optional(at.member("capacityRebalance"), unchecked.capacity_rebalance, &rules::CAPACITY_REBALANCE_ENABLED);
        let capacity_reservation_specification = violations.optional(at.member("capacityReservationSpecification"), unchecked.capacity_reservation_specification, &rules::CAPACITY_RESERVATION_SPECIFICATION);
        let context = violations.optional(at.member("context"), unchecked.context, &rules::CONTEXT);
        let default_cooldown = violations.optional(at.member("defaultCooldown"), unchecked.default_cooldown, &rules::COOLDOWN);
        let default_instance_warmup = violations.optional(at.member("defaultInstanceWarmup"), unchecked.default_instance_warmup, &rules::DEFAULT_INSTANCE_WARMUP);
        let deletion_protection = violations.optional(at.member("deletionProtection"), unchecked.deletion_protection, &rules::DELETION_PROTECTION);
        let desired_capacity = violations.optional(at.member("desiredCapacity"), unchecked.desired_capacity, &rules::AUTO_SCALING_GROUP_DESIRED_CAPACITY);
        let desired_capacity_type = violations.optional(at.member("desiredCapacityType"), unchecked.desired_capacity_type, &rules::XML_STRING_MAX_LEN255);
        let health_check_grace_period = violations.optional(at.member("healthCheckGracePeriod"), unchecked.health_check_grace_period, &rules::HEALTH_CHECK_GRACE_PERIOD);
        let health_check_type = violations.optional(at.member("healthCheckType"), unchecked.health_check_type, &rules::XML_STRING_MAX_LEN32);
        let instance_lifecycle_policy = violations.optional(at.member("instanceLifecyclePolicy"), unchecked.instance_lifecycle_policy, &rules::INSTANCE_LIFECYCLE_POLICY);
        let instance_maintenance_policy = violations.optional(at.member("instanceMaintenancePolicy"), unchecked.instance_maintenance_policy, &rules::INSTANCE_MAINTENANCE_POLICY);
        let launch_configuration_name = violations.optional(at.member("launchConfigurationName"), unchecked.launch_configuration_name, &rules::XML_STRING_MAX_LEN255);
        let launch_template = violations.optional(at.member("launchTemplate"), unchecked.launch_template, &rules::LAUNCH_TEMPLATE_SPECIFICATION);
        let max_instance_lifetime = violations.optional(at.member("maxInstanceLifetime"), unchecked.max_instance_lifetime, &rules::MAX_INSTANCE_LIFETIME);
        let max_size = violations.optional(at.member("maxSize"), unchecked.max_size, &rules::AUTO_SCALING_GROUP_MAX_SIZE);
        let min_size = violations.optional(at.member("minSize"), unchecked.min_size, &rules::AUTO_SCALING_GROUP_MIN_SIZE);
        let mixed_instances_policy = violations.optional(at.member("mixedInstancesPolicy"), unchecked.mixed_instances_policy, &rules::MIXED_INSTANCES_POLICY);
        let new_instances_protected_from_scale_in = violations.optional(at.member("newInstancesProtectedFromScaleIn"), unchecked.new_instances_protected_from_scale_in, &rules::INSTANCE_PROTECTED);
        let placement_group = violations.optional(at.member("placementGroup"), unchecked.placement_group, &rules::UPDATE_PLACEMENT_GROUP_PARAM);
        let service_linked_role_arn = violations.optional(at.member("serviceLinkedRoleARN"), unchecked.service_linked_role_arn, &rules::RESOURCE_NAME);
        let skip_zonal_shift_validation = violations.optional(at.member("skipZonalShiftValidation"), unchecked.skip_zonal_shift_validation, &rules::SKIP_ZONAL_SHIFT_VALIDATION);
        let termination_policies = violations.optional(at.member("terminationPolicies"), unchecked.termination_policies, &rules::TERMINATION_POLICIES);
        let vpc_zone_identifier = violations.optional(at.member("vPCZoneIdentifier"), unchecked.vpc_zone_identifier, &rules::XML_STRING_MAX_LEN5000);
        Some(Self { auto_scaling_group_name: auto_scaling_group_name?, launch_configuration_name, launch_template, mixed_instances_policy, min_size, max_size, desired_capacity, default_cooldown, availability_zones, availability_zone_ids, health_check_type, health_check_grace_period, placement_group, vpc_zone_identifier, termination_policies, new_instances_protected_from_scale_in, service_linked_role_arn, max_instance_lifetime, capacity_rebalance, context, desired_capacity_type, default_instance_warmup, instance_maintenance_policy, availability_zone_distribution, availability_zone_impairment_policy, skip_zonal_shift_validation, capacity_reservation_specification, instance_lifecycle_policy, deletion_protection })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct WorkerAssignment {
    #[serde(rename = "GroupExists")]
    pub group_exists: bool,
    #[serde(rename = "InstanceIds")]
    pub instance_ids: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct WorkerHeartbeat {
    pub auto_scaling_group_name: String,
    pub supervisor_id: String,
    pub capacity: u32,
    pub workers: Option<Vec<WorkerReport>>,
}

impl validation::Validate for WorkerHeartbeat {
    type Unchecked = unchecked::WorkerHeartbeat;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_group_name = violations.required(at.member("autoScalingGroupName"), unchecked.auto_scaling_group_name, &rules::XML_STRING_MAX_LEN255);
        let capacity = violations.required(at.member("capacity"), unchecked.capacity, &rules::SUPERVISOR_CAPACITY);
        let supervisor_id = violations.required(at.member("supervisorId"), unchecked.supervisor_id, &rules::SUPERVISOR_ID);
        let workers = violations.optional(at.member("workers"), unchecked.workers, &rules::WORKER_REPORTS);
        Some(Self { auto_scaling_group_name: auto_scaling_group_name?, supervisor_id: supervisor_id?, capacity: capacity?, workers })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct WorkerReport {
    pub instance_id: String,
    pub ready: bool,
}

impl validation::Validate for WorkerReport {
    type Unchecked = unchecked::WorkerReport;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let instance_id = violations.required(at.member("instanceId"), unchecked.instance_id, &rules::XML_STRING_MAX_LEN19);
        let ready = violations.required(at.member("ready"), unchecked.ready, &rules::WORKER_FLAG);
        Some(Self { instance_id: instance_id?, ready: ready? })
    }
}

pub type CreateAutoScalingGroupInput = CreateAutoScalingGroupType;

impl validation::ValidatedRequest for CreateAutoScalingGroupType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateAutoScalingGroupType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateOrUpdateTagsInput = CreateOrUpdateTagsType;

impl validation::ValidatedRequest for CreateOrUpdateTagsType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateOrUpdateTagsType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteAutoScalingGroupInput = DeleteAutoScalingGroupType;

impl validation::ValidatedRequest for DeleteAutoScalingGroupType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteAutoScalingGroupType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteNotificationConfigurationInput = DeleteNotificationConfigurationType;

impl validation::ValidatedRequest for DeleteNotificationConfigurationType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteNotificationConfigurationType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeletePolicyInput = DeletePolicyType;

impl validation::ValidatedRequest for DeletePolicyType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeletePolicyType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteScheduledActionInput = DeleteScheduledActionType;

impl validation::ValidatedRequest for DeleteScheduledActionType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteScheduledActionType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteTagsInput = DeleteTagsType;

impl validation::ValidatedRequest for DeleteTagsType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteTagsType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DescribeAutoScalingGroupsInput = AutoScalingGroupNamesType;

pub type DescribeAutoScalingGroupsOutput = AutoScalingGroupsType;

impl validation::ValidatedRequest for AutoScalingGroupNamesType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for AutoScalingGroupNamesType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DescribeAutoScalingInstancesInput = DescribeAutoScalingInstancesType;

pub type DescribeAutoScalingInstancesOutput = AutoScalingInstancesType;

impl validation::ValidatedRequest for DescribeAutoScalingInstancesType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DescribeAutoScalingInstancesType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DescribeNotificationConfigurationsInput = DescribeNotificationConfigurationsType;

pub type DescribeNotificationConfigurationsOutput = DescribeNotificationConfigurationsAnswer;

impl validation::ValidatedRequest for DescribeNotificationConfigurationsType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DescribeNotificationConfigurationsType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DescribePoliciesInput = DescribePoliciesType;

pub type DescribePoliciesOutput = PoliciesType;

impl validation::ValidatedRequest for DescribePoliciesType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DescribePoliciesType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DescribeScalingActivitiesInput = DescribeScalingActivitiesType;

pub type DescribeScalingActivitiesOutput = ActivitiesType;

impl validation::ValidatedRequest for DescribeScalingActivitiesType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DescribeScalingActivitiesType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DescribeScheduledActionsInput = DescribeScheduledActionsType;

pub type DescribeScheduledActionsOutput = ScheduledActionsType;

impl validation::ValidatedRequest for DescribeScheduledActionsType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DescribeScheduledActionsType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DescribeTagsInput = DescribeTagsType;

pub type DescribeTagsOutput = TagsType;

impl validation::ValidatedRequest for DescribeTagsType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DescribeTagsType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DisableMetricsCollectionInput = DisableMetricsCollectionQuery;

impl validation::ValidatedRequest for DisableMetricsCollectionQuery {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DisableMetricsCollectionQuery {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type EnableMetricsCollectionInput = EnableMetricsCollectionQuery;

impl validation::ValidatedRequest for EnableMetricsCollectionQuery {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for EnableMetricsCollectionQuery {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ExecutePolicyInput = ExecutePolicyType;

impl validation::ValidatedRequest for ExecutePolicyType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ExecutePolicyType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type PutNotificationConfigurationInput = PutNotificationConfigurationType;

impl validation::ValidatedRequest for PutNotificationConfigurationType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for PutNotificationConfigurationType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type PutScalingPolicyInput = PutScalingPolicyType;

pub type PutScalingPolicyOutput = PolicyArnType;

impl validation::ValidatedRequest for PutScalingPolicyType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for PutScalingPolicyType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type PutScheduledUpdateGroupActionInput = PutScheduledUpdateGroupActionType;

impl validation::ValidatedRequest for PutScheduledUpdateGroupActionType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for PutScheduledUpdateGroupActionType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type RecordWorkerHeartbeatInput = WorkerHeartbeat;

pub type RecordWorkerHeartbeatOutput = WorkerAssignment;

impl validation::ValidatedRequest for WorkerHeartbeat {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for WorkerHeartbeat {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ResumeProcessesInput = ScalingProcessQuery;

impl validation::ValidatedRequest for ScalingProcessQuery {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ScalingProcessQuery {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type SetDesiredCapacityInput = SetDesiredCapacityType;

impl validation::ValidatedRequest for SetDesiredCapacityType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for SetDesiredCapacityType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type SetInstanceProtectionInput = SetInstanceProtectionQuery;

pub type SetInstanceProtectionOutput = SetInstanceProtectionAnswer;

impl validation::ValidatedRequest for SetInstanceProtectionQuery {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for SetInstanceProtectionQuery {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type SuspendProcessesInput = ScalingProcessQuery;

pub type TerminateInstanceInAutoScalingGroupInput = TerminateInstanceInAutoScalingGroupType;

pub type TerminateInstanceInAutoScalingGroupOutput = ActivityType;

impl validation::ValidatedRequest for TerminateInstanceInAutoScalingGroupType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for TerminateInstanceInAutoScalingGroupType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UpdateAutoScalingGroupInput = UpdateAutoScalingGroupType;

impl validation::ValidatedRequest for UpdateAutoScalingGroupType {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateAutoScalingGroupType {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

/// Requests as they are decoded, before validation.
pub mod unchecked {
    use serde::Deserialize;

    #[derive(Default, Deserialize)]
    pub struct AutoScalingGroupNamesType {
        #[serde(rename = "AutoScalingGroupNames")]
        pub auto_scaling_group_names: Option<Vec<String>>,
        #[serde(rename = "IncludeInstances")]
        pub include_instances: Option<bool>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "MaxRecords")]
        pub max_records: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Filters")]
        pub filters: Option<Vec<Filter>>,
    }

    #[derive(Default, Deserialize)]
    pub struct AvailabilityZoneDistribution {
        #[serde(rename = "CapacityDistributionStrategy")]
        pub capacity_distribution_strategy: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct AvailabilityZoneImpairmentPolicy {
    }

    #[derive(Default, Deserialize)]
    pub struct CapacityReservationSpecification {
        #[serde(rename = "CapacityReservationPreference")]
        pub capacity_reservation_preference: Option<String>,
        #[serde(rename = "CapacityReservationTarget")]
        pub capacity_reservation_target: Option<CapacityReservationTarget>,
    }

    #[derive(Default, Deserialize)]
    pub struct CapacityReservationTarget {
        #[serde(rename = "CapacityReservationIds")]
        pub capacity_reservation_ids: Option<Vec<String>>,
        #[serde(rename = "CapacityReservationResourceGroupArns")]
        pub capacity_reservation_resource_group_arns: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateAutoScalingGroupType {
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "LaunchConfigurationName")]
        pub launch_configuration_name: Option<String>,
        #[serde(rename = "LaunchTemplate")]
        pub launch_template: Option<LaunchTemplateSpecification>,
        #[serde(rename = "MixedInstancesPolicy")]
        pub mixed_instances_policy: Option<MixedInstancesPolicy>,
        #[serde(rename = "InstanceId")]
        pub instance_id: Option<String>,
        #[serde(rename = "MinSize")]
        pub min_size: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MaxSize")]
        pub max_size: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "DesiredCapacity")]
        pub desired_capacity: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "DefaultCooldown")]
        pub default_cooldown: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "AvailabilityZones")]
        pub availability_zones: Option<Vec<String>>,
        #[serde(rename = "AvailabilityZoneIds")]
        pub availability_zone_ids: Option<Vec<String>>,
        #[serde(rename = "LoadBalancerNames")]
        pub load_balancer_names: Option<Vec<String>>,
        #[serde(rename = "TargetGroupARNs")]
        pub target_group_arns: Option<Vec<String>>,
        #[serde(rename = "HealthCheckType")]
        pub health_check_type: Option<String>,
        #[serde(rename = "HealthCheckGracePeriod")]
        pub health_check_grace_period: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "PlacementGroup")]
        pub placement_group: Option<String>,
        #[serde(rename = "VPCZoneIdentifier")]
        pub vpc_zone_identifier: Option<String>,
        #[serde(rename = "TerminationPolicies")]
        pub termination_policies: Option<Vec<String>>,
        #[serde(rename = "NewInstancesProtectedFromScaleIn")]
        pub new_instances_protected_from_scale_in: Option<bool>,
        #[serde(rename = "CapacityRebalance")]
        pub capacity_rebalance: Option<bool>,
        #[serde(rename = "LifecycleHookSpecificationList")]
        pub lifecycle_hook_specification_list: Option<Vec<LifecycleHookSpecification>>,
        #[serde(rename = "DeletionProtection")]
        pub deletion_protection: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
        #[serde(rename = "ServiceLinkedRoleARN")]
        pub service_linked_role_arn: Option<String>,
        #[serde(rename = "MaxInstanceLifetime")]
        pub max_instance_lifetime: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Context")]
        pub context: Option<String>,
        #[serde(rename = "DesiredCapacityType")]
        pub desired_capacity_type: Option<String>,
        #[serde(rename = "DefaultInstanceWarmup")]
        pub default_instance_warmup: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "TrafficSources")]
        pub traffic_sources: Option<Vec<TrafficSourceIdentifier>>,
        #[serde(rename = "InstanceMaintenancePolicy")]
        pub instance_maintenance_policy: Option<InstanceMaintenancePolicy>,
        #[serde(rename = "AvailabilityZoneDistribution")]
        pub availability_zone_distribution: Option<AvailabilityZoneDistribution>,
        #[serde(rename = "AvailabilityZoneImpairmentPolicy")]
        pub availability_zone_impairment_policy: Option<AvailabilityZoneImpairmentPolicy>,
        #[serde(rename = "SkipZonalShiftValidation")]
        pub skip_zonal_shift_validation: Option<bool>,
        #[serde(rename = "CapacityReservationSpecification")]
        pub capacity_reservation_specification: Option<CapacityReservationSpecification>,
        #[serde(rename = "InstanceLifecyclePolicy")]
        pub instance_lifecycle_policy: Option<InstanceLifecyclePolicy>,
        #[serde(rename = "Operator")]
        pub operator: Option<Operator>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateOrUpdateTagsType {
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
    }

    #[derive(Default, Deserialize)]
    pub struct CustomizedMetricSpecification {
        #[serde(rename = "MetricName")]
        pub metric_name: Option<String>,
        #[serde(rename = "Namespace")]
        pub namespace: Option<String>,
        #[serde(rename = "Dimensions")]
        pub dimensions: Option<Vec<MetricDimension>>,
        #[serde(rename = "Statistic")]
        pub statistic: Option<String>,
        #[serde(rename = "Unit")]
        pub unit: Option<String>,
        #[serde(rename = "Period")]
        pub period: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Metrics")]
        pub metrics: Option<Vec<TargetTrackingMetricDataQuery>>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteAutoScalingGroupType {
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "ForceDelete")]
        pub force_delete: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteNotificationConfigurationType {
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "TopicARN")]
        pub topic_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeletePolicyType {
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "PolicyName")]
        pub policy_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteScheduledActionType {
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "ScheduledActionName")]
        pub scheduled_action_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteTagsType {
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeAutoScalingInstancesType {
        #[serde(rename = "InstanceIds")]
        pub instance_ids: Option<Vec<String>>,
        #[serde(rename = "MaxRecords")]
        pub max_records: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeNotificationConfigurationsType {
        #[serde(rename = "AutoScalingGroupNames")]
        pub auto_scaling_group_names: Option<Vec<String>>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "MaxRecords")]
        pub max_records: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribePoliciesType {
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "PolicyNames")]
        pub policy_names: Option<Vec<String>>,
        #[serde(rename = "PolicyTypes")]
        pub policy_types: Option<Vec<String>>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "MaxRecords")]
        pub max_records: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeScalingActivitiesType {
        #[serde(rename = "ActivityIds")]
        pub activity_ids: Option<Vec<String>>,
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "IncludeDeletedGroups")]
        pub include_deleted_groups: Option<bool>,
        #[serde(rename = "MaxRecords")]
        pub max_records: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "Filters")]
        pub filters: Option<Vec<Filter>>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeScheduledActionsType {
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "ScheduledActionNames")]
        pub scheduled_action_names: Option<Vec<String>>,
        #[serde(rename = "StartTime")]
        pub start_time: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "EndTime")]
        pub end_time: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "MaxRecords")]
        pub max_records: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeTagsType {
        #[serde(rename = "Filters")]
        pub filters: Option<Vec<Filter>>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "MaxRecords")]
        pub max_records: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct DisableMetricsCollectionQuery {
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "Metrics")]
        pub metrics: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct EnableMetricsCollectionQuery {
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "Metrics")]
        pub metrics: Option<Vec<String>>,
        #[serde(rename = "Granularity")]
        pub granularity: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ExecutePolicyType {
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "PolicyName")]
        pub policy_name: Option<String>,
        #[serde(rename = "HonorCooldown")]
        pub honor_cooldown: Option<bool>,
        #[serde(rename = "MetricValue")]
        pub metric_value: Option<api_wire::number::WireFloat>,
        #[serde(rename = "BreachThreshold")]
        pub breach_threshold: Option<api_wire::number::WireFloat>,
    }

    #[derive(Default, Deserialize)]
    pub struct Filter {
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "Values")]
        pub values: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct InstanceLifecyclePolicy {
        #[serde(rename = "RetentionTriggers")]
        pub retention_triggers: Option<RetentionTriggers>,
    }

    #[derive(Default, Deserialize)]
    pub struct InstanceMaintenancePolicy {
        #[serde(rename = "MinHealthyPercentage")]
        pub min_healthy_percentage: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MaxHealthyPercentage")]
        pub max_healthy_percentage: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct LaunchTemplateSpecification {
        #[serde(rename = "LaunchTemplateId")]
        pub launch_template_id: Option<String>,
        #[serde(rename = "LaunchTemplateName")]
        pub launch_template_name: Option<String>,
        #[serde(rename = "Version")]
        pub version: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct LifecycleHookSpecification {
    }

    #[derive(Default, Deserialize)]
    pub struct Metric {
        #[serde(rename = "Namespace")]
        pub namespace: Option<String>,
        #[serde(rename = "MetricName")]
        pub metric_name: Option<String>,
        #[serde(rename = "Dimensions")]
        pub dimensions: Option<Vec<MetricDimension>>,
    }

    #[derive(Default, Deserialize)]
    pub struct MetricDimension {
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "Value")]
        pub value: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct MixedInstancesPolicy {
    }

    #[derive(Default, Deserialize)]
    pub struct Operator {
    }

    #[derive(Default, Deserialize)]
    pub struct PredefinedMetricSpecification {
    }

    #[derive(Default, Deserialize)]
    pub struct PredictiveScalingConfiguration {
    }

    #[derive(Default, Deserialize)]
    pub struct PutNotificationConfigurationType {
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "TopicARN")]
        pub topic_arn: Option<String>,
        #[serde(rename = "NotificationTypes")]
        pub notification_types: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutScalingPolicyType {
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "PolicyName")]
        pub policy_name: Option<String>,
        #[serde(rename = "PolicyType")]
        pub policy_type: Option<String>,
        #[serde(rename = "AdjustmentType")]
        pub adjustment_type: Option<String>,
        #[serde(rename = "MinAdjustmentStep")]
        pub min_adjustment_step: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MinAdjustmentMagnitude")]
        pub min_adjustment_magnitude: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "ScalingAdjustment")]
        pub scaling_adjustment: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Cooldown")]
        pub cooldown: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MetricAggregationType")]
        pub metric_aggregation_type: Option<String>,
        #[serde(rename = "StepAdjustments")]
        pub step_adjustments: Option<Vec<StepAdjustment>>,
        #[serde(rename = "EstimatedInstanceWarmup")]
        pub estimated_instance_warmup: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "TargetTrackingConfiguration")]
        pub target_tracking_configuration: Option<TargetTrackingConfiguration>,
        #[serde(rename = "Enabled")]
        pub enabled: Option<bool>,
        #[serde(rename = "PredictiveScalingConfiguration")]
        pub predictive_scaling_configuration: Option<PredictiveScalingConfiguration>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutScheduledUpdateGroupActionType {
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "ScheduledActionName")]
        pub scheduled_action_name: Option<String>,
        #[serde(rename = "Time")]
        pub time: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "StartTime")]
        pub start_time: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "EndTime")]
        pub end_time: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "Recurrence")]
        pub recurrence: Option<String>,
        #[serde(rename = "MinSize")]
        pub min_size: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MaxSize")]
        pub max_size: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "DesiredCapacity")]
        pub desired_capacity: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "TimeZone")]
        pub time_zone: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct RetentionTriggers {
        #[serde(rename = "TerminateHookAbandon")]
        pub terminate_hook_abandon: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ScalingProcessQuery {
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "ScalingProcesses")]
        pub scaling_processes: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct SetDesiredCapacityType {
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "DesiredCapacity")]
        pub desired_capacity: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "HonorCooldown")]
        pub honor_cooldown: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct SetInstanceProtectionQuery {
        #[serde(rename = "InstanceIds")]
        pub instance_ids: Option<Vec<String>>,
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "ProtectedFromScaleIn")]
        pub protected_from_scale_in: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct StepAdjustment {
        #[serde(rename = "MetricIntervalLowerBound")]
        pub metric_interval_lower_bound: Option<api_wire::number::WireFloat>,
        #[serde(rename = "MetricIntervalUpperBound")]
        pub metric_interval_upper_bound: Option<api_wire::number::WireFloat>,
        #[serde(rename = "ScalingAdjustment")]
        pub scaling_adjustment: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct Tag {
        #[serde(rename = "ResourceId")]
        pub resource_id: Option<String>,
        #[serde(rename = "ResourceType")]
        pub resource_type: Option<String>,
        #[serde(rename = "Key")]
        pub key: Option<String>,
        #[serde(rename = "Value")]
        pub value: Option<String>,
        #[serde(rename = "PropagateAtLaunch")]
        pub propagate_at_launch: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct TargetTrackingConfiguration {
        #[serde(rename = "PredefinedMetricSpecification")]
        pub predefined_metric_specification: Option<PredefinedMetricSpecification>,
        #[serde(rename = "CustomizedMetricSpecification")]
        pub customized_metric_specification: Option<CustomizedMetricSpecification>,
        #[serde(rename = "TargetValue")]
        pub target_value: Option<api_wire::number::WireFloat>,
        #[serde(rename = "DisableScaleIn")]
        pub disable_scale_in: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct TargetTrackingMetricDataQuery {
        #[serde(rename = "Id")]
        pub id: Option<String>,
        #[serde(rename = "Expression")]
        pub expression: Option<String>,
        #[serde(rename = "MetricStat")]
        pub metric_stat: Option<TargetTrackingMetricStat>,
        #[serde(rename = "Label")]
        pub label: Option<String>,
        #[serde(rename = "Period")]
        pub period: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "ReturnData")]
        pub return_data: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct TargetTrackingMetricStat {
        #[serde(rename = "Metric")]
        pub metric: Option<Metric>,
        #[serde(rename = "Stat")]
        pub stat: Option<String>,
        #[serde(rename = "Unit")]
        pub unit: Option<String>,
        #[serde(rename = "Period")]
        pub period: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct TerminateInstanceInAutoScalingGroupType {
        #[serde(rename = "InstanceId")]
        pub instance_id: Option<String>,
        #[serde(rename = "InstanceIds")]
        pub instance_ids: Option<Vec<String>>,
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "ShouldDecrementDesiredCapacity")]
        pub should_decrement_desired_capacity: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct TrafficSourceIdentifier {
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateAutoScalingGroupType {
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "LaunchConfigurationName")]
        pub launch_configuration_name: Option<String>,
        #[serde(rename = "LaunchTemplate")]
        pub launch_template: Option<LaunchTemplateSpecification>,
        #[serde(rename = "MixedInstancesPolicy")]
        pub mixed_instances_policy: Option<MixedInstancesPolicy>,
        #[serde(rename = "MinSize")]
        pub min_size: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MaxSize")]
        pub max_size: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "DesiredCapacity")]
        pub desired_capacity: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "DefaultCooldown")]
        pub default_cooldown: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "AvailabilityZones")]
        pub availability_zones: Option<Vec<String>>,
        #[serde(rename = "AvailabilityZoneIds")]
        pub availability_zone_ids: Option<Vec<String>>,
        #[serde(rename = "HealthCheckType")]
        pub health_check_type: Option<String>,
        #[serde(rename = "HealthCheckGracePeriod")]
        pub health_check_grace_period: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "PlacementGroup")]
        pub placement_group: Option<String>,
        #[serde(rename = "VPCZoneIdentifier")]
        pub vpc_zone_identifier: Option<String>,
        #[serde(rename = "TerminationPolicies")]
        pub termination_policies: Option<Vec<String>>,
        #[serde(rename = "NewInstancesProtectedFromScaleIn")]
        pub new_instances_protected_from_scale_in: Option<bool>,
        #[serde(rename = "ServiceLinkedRoleARN")]
        pub service_linked_role_arn: Option<String>,
        #[serde(rename = "MaxInstanceLifetime")]
        pub max_instance_lifetime: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "CapacityRebalance")]
        pub capacity_rebalance: Option<bool>,
        #[serde(rename = "Context")]
        pub context: Option<String>,
        #[serde(rename = "DesiredCapacityType")]
        pub desired_capacity_type: Option<String>,
        #[serde(rename = "DefaultInstanceWarmup")]
        pub default_instance_warmup: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "InstanceMaintenancePolicy")]
        pub instance_maintenance_policy: Option<InstanceMaintenancePolicy>,
        #[serde(rename = "AvailabilityZoneDistribution")]
        pub availability_zone_distribution: Option<AvailabilityZoneDistribution>,
        #[serde(rename = "AvailabilityZoneImpairmentPolicy")]
        pub availability_zone_impairment_policy: Option<AvailabilityZoneImpairmentPolicy>,
        #[serde(rename = "SkipZonalShiftValidation")]
        pub skip_zonal_shift_validation: Option<bool>,
        #[serde(rename = "CapacityReservationSpecification")]
        pub capacity_reservation_specification: Option<CapacityReservationSpecification>,
        #[serde(rename = "InstanceLifecyclePolicy")]
        pub instance_lifecycle_policy: Option<InstanceLifecyclePolicy>,
        #[serde(rename = "DeletionProtection")]
        pub deletion_protection: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct WorkerHeartbeat {
        #[serde(rename = "AutoScalingGroupName")]
        pub auto_scaling_group_name: Option<String>,
        #[serde(rename = "SupervisorId")]
        pub supervisor_id: Option<String>,
        #[serde(rename = "Capacity")]
        pub capacity: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Workers")]
        pub workers: Option<Vec<WorkerReport>>,
    }

    #[derive(Default, Deserialize)]
    pub struct WorkerReport {
        #[serde(rename = "InstanceId")]
        pub instance_id: Option<String>,
        #[serde(rename = "Ready")]
        pub ready: Option<bool>,
    }
}

/// The constraints of the shapes inside requests.
mod rules {
    use api_wire::validation::*;

    pub(super) const ACTIVITY_IDS: ListRule<TextRule> = ListRule(XML_STRING, 0, usize::MAX);
    pub(super) const ASCII_STRING_MAX_LEN255: TextRule = TextRule::new(1, 255).pattern("[A-Za-z0-9\\-_\\/]+", regex!("^(?:[A-Za-z0-9\\-_\\/]+)$"));
    pub(super) const AUTO_SCALING_GROUP_DESIRED_CAPACITY: IntegerRule<u32> = IntegerRule(0, 2147483647);
    pub(super) const AUTO_SCALING_GROUP_MAX_SIZE: IntegerRule<u32> = IntegerRule(0, 2147483647);
    pub(super) const AUTO_SCALING_GROUP_MIN_SIZE: IntegerRule<u32> = IntegerRule(0, 2147483647);
    pub(super) const AUTO_SCALING_GROUP_NAMES: ListRule<TextRule> = ListRule(XML_STRING_MAX_LEN255, 0, usize::MAX);
    pub(super) const AUTO_SCALING_NOTIFICATION_TYPES: ListRule<TextRule> = ListRule(XML_STRING_MAX_LEN255, 0, usize::MAX);
    pub(super) const AVAILABILITY_ZONE_DISTRIBUTION: StructureRule<super::AvailabilityZoneDistribution> = StructureRule::RULE;
    pub(super) const AVAILABILITY_ZONE_IDS: ListRule<TextRule> = ListRule(XML_STRING_MAX_LEN255, 0, usize::MAX);
    pub(super) const AVAILABILITY_ZONE_IMPAIRMENT_POLICY: StructureRule<super::AvailabilityZoneImpairmentPolicy> = StructureRule::RULE;
    pub(super) const AVAILABILITY_ZONES: ListRule<TextRule> = ListRule(XML_STRING_MAX_LEN255, 0, usize::MAX);
    pub(super) const CAPACITY_DISTRIBUTION_STRATEGY: EnumRule<super::CapacityDistributionStrategy> = EnumRule::RULE;
    pub(super) const CAPACITY_REBALANCE_ENABLED: AnyRule<bool> = AnyRule::RULE;
    pub(super) const CAPACITY_RESERVATION_IDS: ListRule<TextRule> = ListRule(ASCII_STRING_MAX_LEN255, 0, usize::MAX);
    pub(super) const CAPACITY_RESERVATION_PREFERENCE: EnumRule<super::CapacityReservationPreference> = EnumRule::RULE;
    pub(super) const CAPACITY_RESERVATION_RESOURCE_GROUP_ARNS: ListRule<TextRule> = ListRule(RESOURCE_NAME, 0, usize::MAX);
    pub(super) const CAPACITY_RESERVATION_SPECIFICATION: StructureRule<super::CapacityReservationSpecification> = StructureRule::RULE;
    pub(super) const CAPACITY_RESERVATION_TARGET: StructureRule<super::CapacityReservationTarget> = StructureRule::RULE;
    pub(super) const CONTEXT: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const COOLDOWN: IntegerRule<u32> = IntegerRule(0, 2147483647);
    pub(super) const CUSTOMIZED_METRIC_SPECIFICATION: StructureRule<super::CustomizedMetricSpecification> = StructureRule::RULE;
    pub(super) const DEFAULT_INSTANCE_WARMUP: IntegerRule<i32> = IntegerRule(i32::MIN, 2147483647);
    pub(super) const DELETION_PROTECTION: EnumRule<super::DeletionProtection> = EnumRule::RULE;
    pub(super) const DISABLE_SCALE_IN: AnyRule<bool> = AnyRule::RULE;
    pub(super) const ESTIMATED_INSTANCE_WARMUP: IntegerRule<u32> = IntegerRule(0, 2147483647);
    pub(super) const FILTER: StructureRule<super::Filter> = StructureRule::RULE;
    pub(super) const FILTERS: ListRule<StructureRule<super::Filter>> = ListRule(FILTER, 0, usize::MAX);
    pub(super) const FORCE_DELETE: AnyRule<bool> = AnyRule::RULE;
    pub(super) const HEALTH_CHECK_GRACE_PERIOD: IntegerRule<u32> = IntegerRule(0, 2147483647);
    pub(super) const HONOR_COOLDOWN: AnyRule<bool> = AnyRule::RULE;
    pub(super) const INCLUDE_DELETED_GROUPS: AnyRule<bool> = AnyRule::RULE;
    pub(super) const INCLUDE_INSTANCES: AnyRule<bool> = AnyRule::RULE;
    pub(super) const INSTANCE_IDS: ListRule<TextRule> = ListRule(XML_STRING_MAX_LEN19, 0, usize::MAX);
    pub(super) const INSTANCE_LIFECYCLE_POLICY: StructureRule<super::InstanceLifecyclePolicy> = StructureRule::RULE;
    pub(super) const INSTANCE_MAINTENANCE_POLICY: StructureRule<super::InstanceMaintenancePolicy> = StructureRule::RULE;
    pub(super) const INSTANCE_PROTECTED: AnyRule<bool> = AnyRule::RULE;
    pub(super) const INT_PERCENT100_TO200_RESETTABLE: IntegerRule<i32> = IntegerRule(-1, 200);
    pub(super) const INT_PERCENT_RESETTABLE: IntegerRule<i32> = IntegerRule(-1, 100);
    pub(super) const LAUNCH_TEMPLATE_NAME: TextRule = TextRule::new(3, 128).pattern("[a-zA-Z0-9\\(\\)\\.\\-/_]+", regex!("^(?:[a-zA-Z0-9\\(\\)\\.\\-/_]+)$"));
    pub(super) const LAUNCH_TEMPLATE_SPECIFICATION: StructureRule<super::LaunchTemplateSpecification> = StructureRule::RULE;
    pub(super) const LIFECYCLE_HOOK_SPECIFICATION: StructureRule<super::LifecycleHookSpecification> = StructureRule::RULE;
    pub(super) const LIFECYCLE_HOOK_SPECIFICATIONS: ListRule<StructureRule<super::LifecycleHookSpecification>> = ListRule(LIFECYCLE_HOOK_SPECIFICATION, 0, usize::MAX);
    pub(super) const LOAD_BALANCER_NAMES: ListRule<TextRule> = ListRule(XML_STRING_MAX_LEN255, 0, usize::MAX);
    pub(super) const MAX_INSTANCE_LIFETIME: IntegerRule<i32> = IntegerRule(i32::MIN, 2147483647);
    pub(super) const MAX_RECORDS: IntegerRule<u32> = IntegerRule(1, 100);
    pub(super) const METRIC: StructureRule<super::Metric> = StructureRule::RULE;
    pub(super) const METRIC_DIMENSION: StructureRule<super::MetricDimension> = StructureRule::RULE;
    pub(super) const METRIC_DIMENSION_NAME: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const METRIC_DIMENSION_VALUE: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const METRIC_DIMENSIONS: ListRule<StructureRule<super::MetricDimension>> = ListRule(METRIC_DIMENSION, 0, usize::MAX);
    pub(super) const METRIC_GRANULARITY_IN_SECONDS: IntegerRule<u32> = IntegerRule(1, 2147483647);
    pub(super) const METRIC_NAME: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const METRIC_NAMESPACE: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const METRIC_SCALE: DoubleRule = DoubleRule(f64::NEG_INFINITY, f64::INFINITY);
    pub(super) const METRIC_STATISTIC: EnumRule<super::MetricStatistic> = EnumRule::RULE;
    pub(super) const METRIC_UNIT: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const METRICS: ListRule<TextRule> = ListRule(XML_STRING_MAX_LEN255, 0, usize::MAX);
    pub(super) const MIN_ADJUSTMENT_MAGNITUDE: IntegerRule<u32> = IntegerRule(0, 2147483647);
    pub(super) const MIN_ADJUSTMENT_STEP: IntegerRule<u32> = IntegerRule(0, 2147483647);
    pub(super) const MIXED_INSTANCES_POLICY: StructureRule<super::MixedInstancesPolicy> = StructureRule::RULE;
    pub(super) const OPERATOR: StructureRule<super::Operator> = StructureRule::RULE;
    pub(super) const POLICY_INCREMENT: IntegerRule<i32> = IntegerRule(i32::MIN, 2147483647);
    pub(super) const POLICY_NAMES: ListRule<TextRule> = ListRule(RESOURCE_NAME, 0, usize::MAX);
    pub(super) const POLICY_TYPES: ListRule<TextRule> = ListRule(XML_STRING_MAX_LEN64, 0, usize::MAX);
    pub(super) const PREDEFINED_METRIC_SPECIFICATION: StructureRule<super::PredefinedMetricSpecification> = StructureRule::RULE;
    pub(super) const PREDICTIVE_SCALING_CONFIGURATION: StructureRule<super::PredictiveScalingConfiguration> = StructureRule::RULE;
    pub(super) const PROCESS_NAMES: ListRule<TextRule> = ListRule(XML_STRING_MAX_LEN255, 0, usize::MAX);
    pub(super) const PROPAGATE_AT_LAUNCH: AnyRule<bool> = AnyRule::RULE;
    pub(super) const PROTECTED_FROM_SCALE_IN: AnyRule<bool> = AnyRule::RULE;
    pub(super) const RESOURCE_NAME: TextRule = TextRule::new(1, 1600).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\r\\n\\t]*", crate::is_xml);
    pub(super) const RETENTION_ACTION: EnumRule<super::RetentionAction> = EnumRule::RULE;
    pub(super) const RETENTION_TRIGGERS: StructureRule<super::RetentionTriggers> = StructureRule::RULE;
    pub(super) const RETURN_DATA: AnyRule<bool> = AnyRule::RULE;
    pub(super) const SCALING_POLICY_ENABLED: AnyRule<bool> = AnyRule::RULE;
    pub(super) const SCHEDULED_ACTION_NAMES: ListRule<TextRule> = ListRule(XML_STRING_MAX_LEN255, 0, usize::MAX);
    pub(super) const SHOULD_DECREMENT_DESIRED_CAPACITY: AnyRule<bool> = AnyRule::RULE;
    pub(super) const SKIP_ZONAL_SHIFT_VALIDATION: AnyRule<bool> = AnyRule::RULE;
    pub(super) const STEP_ADJUSTMENT: StructureRule<super::StepAdjustment> = StructureRule::RULE;
    pub(super) const STEP_ADJUSTMENTS: ListRule<StructureRule<super::StepAdjustment>> = ListRule(STEP_ADJUSTMENT, 0, usize::MAX);
    pub(super) const SUPERVISOR_CAPACITY: IntegerRule<u32> = IntegerRule(0, 1000);
    pub(super) const SUPERVISOR_ID: TextRule = TextRule::new(0, usize::MAX).pattern("[0-9a-f]{9}", regex!("^(?:[0-9a-f]{9})$"));
    pub(super) const TAG: StructureRule<super::Tag> = StructureRule::RULE;
    pub(super) const TAG_KEY: TextRule = TextRule::new(1, 128).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\r\\n\\t]*", crate::is_xml);
    pub(super) const TAG_VALUE: TextRule = TextRule::new(0, 256).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\r\\n\\t]*", crate::is_xml);
    pub(super) const TAGS: ListRule<StructureRule<super::Tag>> = ListRule(TAG, 0, usize::MAX);
    pub(super) const TARGET_GROUP_ARNS: ListRule<TextRule> = ListRule(XML_STRING_MAX_LEN511, 0, usize::MAX);
    pub(super) const TARGET_TRACKING_CONFIGURATION: StructureRule<super::TargetTrackingConfiguration> = StructureRule::RULE;
    pub(super) const TARGET_TRACKING_METRIC_DATA_QUERIES: ListRule<StructureRule<super::TargetTrackingMetricDataQuery>> = ListRule(TARGET_TRACKING_METRIC_DATA_QUERY, 0, usize::MAX);
    pub(super) const TARGET_TRACKING_METRIC_DATA_QUERY: StructureRule<super::TargetTrackingMetricDataQuery> = StructureRule::RULE;
    pub(super) const TARGET_TRACKING_METRIC_STAT: StructureRule<super::TargetTrackingMetricStat> = StructureRule::RULE;
    pub(super) const TERMINATION_INSTANCE_IDS: ListRule<TextRule> = ListRule(XML_STRING_MAX_LEN19, 1, 100);
    pub(super) const TERMINATION_POLICIES: ListRule<TextRule> = ListRule(XML_STRING_MAX_LEN1600, 0, usize::MAX);
    pub(super) const TIMESTAMP_TYPE: AnyRule<api_wire::timestamp::Timestamp> = AnyRule::RULE;
    pub(super) const TRAFFIC_SOURCE_IDENTIFIER: StructureRule<super::TrafficSourceIdentifier> = StructureRule::RULE;
    pub(super) const TRAFFIC_SOURCES: ListRule<StructureRule<super::TrafficSourceIdentifier>> = ListRule(TRAFFIC_SOURCE_IDENTIFIER, 0, usize::MAX);
    pub(super) const UPDATE_PLACEMENT_GROUP_PARAM: TextRule = TextRule::new(0, 255).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\r\\n\\t]*", crate::is_xml);
    pub(super) const VALUES: ListRule<TextRule> = ListRule(XML_STRING, 0, usize::MAX);
    pub(super) const WORKER_FLAG: AnyRule<bool> = AnyRule::RULE;
    pub(super) const WORKER_REPORT: StructureRule<super::WorkerReport> = StructureRule::RULE;
    pub(super) const WORKER_REPORTS: ListRule<StructureRule<super::WorkerReport>> = ListRule(WORKER_REPORT, 0, 1000);
    pub(super) const XML_STRING: TextRule = TextRule::new(0, usize::MAX).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\r\\n\\t]*", crate::is_xml);
    pub(super) const XML_STRING_MAX_LEN1600: TextRule = TextRule::new(1, 1600).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\r\\n\\t]*", crate::is_xml);
    pub(super) const XML_STRING_MAX_LEN19: TextRule = TextRule::new(1, 19).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\r\\n\\t]*", crate::is_xml);
    pub(super) const XML_STRING_MAX_LEN2047: TextRule = TextRule::new(1, 2047).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\r\\n\\t]*", crate::is_xml);
    pub(super) const XML_STRING_MAX_LEN255: TextRule = TextRule::new(1, 255).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\r\\n\\t]*", crate::is_xml);
    pub(super) const XML_STRING_MAX_LEN32: TextRule = TextRule::new(1, 32).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\r\\n\\t]*", crate::is_xml);
    pub(super) const XML_STRING_MAX_LEN5000: TextRule = TextRule::new(1, 5000).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\r\\n\\t]*", crate::is_xml);
    pub(super) const XML_STRING_MAX_LEN511: TextRule = TextRule::new(1, 511).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\r\\n\\t]*", crate::is_xml);
    pub(super) const XML_STRING_MAX_LEN64: TextRule = TextRule::new(1, 64).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\r\\n\\t]*", crate::is_xml);
    pub(super) const XML_STRING_METRIC_LABEL: TextRule = TextRule::new(0, 2047).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\r\\n\\t]*", crate::is_xml);
    pub(super) const XML_STRING_METRIC_STAT: TextRule = TextRule::new(1, 100).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\r\\n\\t]*", crate::is_xml);
}
