"""Inputs of Auto Scaling."""

from all_services.operations.scenes import AutoScaling
from all_services.settings.inputs import Inputs, full, only

STEPS = [
    {"MetricIntervalLowerBound": 0, "MetricIntervalUpperBound": 5, "ScalingAdjustment": 1},
    {"MetricIntervalLowerBound": 5, "ScalingAdjustment": 2},
]
TRACKING = dict(PolicyType="TargetTrackingScaling", AdjustmentType=None, ScalingAdjustment=None)


class AutoScalingInputs(Inputs):
    scene_class = AutoScaling

    def values(self):
        return {
            "LaunchTemplateId": None,
            "MixedInstancesPolicy": {"InstancesDistribution": {"OnDemandBaseCapacity": 1}},
            "Version": "1",
            "ResourceId": None,
            "ResourceType": "auto-scaling-group",
            "MaxInstanceLifetime": 86400,
            "HealthCheckType": "ELB",
            "DesiredCapacityType": "vcpu",
            "DeletionProtection": "none",
            "Metrics": ["GroupMinSize"],
            "ScalingProcesses": ["Launch"],
            "Filter.Name": "key",
            "MinAdjustmentStep": 1,
            "Recurrence": "0 8 * * *",
            "TimeZone": "UTC",
            "Time": "2200-01-01",
            "EndTime": "2201-01-01",
        }

    def CreateAutoScalingGroup(self):
        made = self.scene.owner.must("ec2", "CreateLaunchTemplate", LaunchTemplateName="made", LaunchTemplateData={"ImageId": "i"})
        template = {"LaunchTemplateId": made["LaunchTemplate"]["LaunchTemplateId"], "LaunchTemplateName": None}
        yield full(LaunchTemplate=template, Tags=[{"Key": "new"}])

    def DeleteTags(self):
        yield full(Tags=[{"ResourceId": "old", "Key": "old", "PropagateAtLaunch": None}])

    def DescribeAutoScalingGroups(self):
        yield full(Filters=[{"Name": "tag-key"}])

    def ExecutePolicy(self):
        self.scene.do("PutScalingPolicy", PolicyType="StepScaling", StepAdjustments=STEPS, PolicyName="steps", ScalingAdjustment=0)
        yield full(PolicyName="steps", HonorCooldown=False)

    def PutScalingPolicy(self):
        percent = dict(AdjustmentType="PercentChangeInCapacity", MinAdjustmentStep=1, MinAdjustmentMagnitude=1)
        yield only(**percent, Cooldown=1, Enabled=True)
        yield only(PolicyType="StepScaling", ScalingAdjustment=None, StepAdjustments=STEPS, MetricAggregationType="Maximum")
        metric = dict(Namespace="Tests", MetricName="load", Dimensions=[{"Name": "Host", "Value": "a"}])
        query = dict(Id="m", ReturnData=False, Period=60, MetricStat=dict(Metric=metric, Stat="Sum", Unit="Count", Period=60))
        queries = [query, dict(Id="e", Expression="m * 2", Label="Twice")]
        for source in (metric | dict(Statistic="Sum", Unit="Count", Period=60), dict(Metrics=queries)):
            target = dict(CustomizedMetricSpecification=source, TargetValue=1, DisableScaleIn=True)
            yield only(**TRACKING, TargetTrackingConfiguration=target, EstimatedInstanceWarmup=1)

    # `autoscaling/backends.py` has groups with workers.
    def SetInstanceProtection(self):
        yield full().fails("ValidationError")

    def TerminateInstanceInAutoScalingGroup(self):
        yield only().fails("ValidationError")
        yield full(InstanceId=None).fails("ValidationError")
