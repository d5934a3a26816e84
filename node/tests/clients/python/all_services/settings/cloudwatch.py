"""Inputs of CloudWatch."""

from all_services.operations.scenes import CloudWatch
from all_services.settings.inputs import Inputs, full, only

NO_SINGLE_METRIC = dict.fromkeys(("Namespace", "MetricName", "Period", "Statistic"))
RELATIVES = dict.fromkeys(("AlarmNamePrefix", "ChildrenOfAlarmName", "ParentsOfAlarmName"))


class CloudWatchInputs(Inputs):
    scene_class = CloudWatch

    def values(self):
        topic = self.scene.arn("old").replace("cloudwatch", "sns")
        return dict.fromkeys(("AlarmActions", "OKActions", "InsufficientDataActions"), [topic]) | {
            "AccountId": self.scene.account,
            "OwningAccount": self.scene.account,
            "ActionsSuppressor": "old",
            "EvaluateLowSampleCountPercentile": "evaluate",
            "EvaluationInterval": 60,
            "ExtendedStatistic": "p99",
            "ExtendedStatistics": ["p99"],
            "StateReasonData": "{}",
            "LabelOptions.Timezone": "+0100",
            "Expression": None,
        }

    def DescribeAlarms(self):
        yield full(**RELATIVES)
        for member in RELATIVES:
            yield only(AlarmNames=None, **{member: "old"})

    def PutCompositeAlarm(self):
        yield full().shown_by("DescribeAlarms", AlarmNames=["new"], AlarmTypes=["CompositeAlarm"])

    def PutMetricAlarm(self):
        yield full(Metrics=None, ExtendedStatistic=None)
        yield only(Statistic=None, ExtendedStatistic="p99")
        yield only(**NO_SINGLE_METRIC, Metrics=[{"Id": "e", "Expression": "TIME_SERIES(1)", "Period": 60}])

    def PutMetricData(self):
        kinds = {"Value": 1, "Values": [1], "StatisticValues": {}}
        none = dict.fromkeys((*kinds, "Counts"))
        data = [none | {kind: value} for kind, value in kinds.items()] + [none | {"Values": [1], "Counts": [2]}]
        yield full(MetricData=data, EntityMetricData=[{"MetricData": data[:1]}])
