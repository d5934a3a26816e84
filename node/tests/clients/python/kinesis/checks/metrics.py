"""What the libraries of Kinesis tell CloudWatch."""

from support.cluster import check, rejected


@check
def metrics_are_taken(cluster):
    """the producer library and the client library put some; long requests are compressed"""
    [metrics] = cluster.impatient("cloudwatch")[:1]
    data = [{"MetricName": f"UserRecordsPut{number}", "Value": 1.5, "Unit": "Count"} for number in range(500)]
    metrics.put_metric_data(Namespace="KinesisProducerLibrary", MetricData=data)
    rejected(("InvalidParameterValue", "InvalidParameterValueException"), metrics.put_metric_data, Namespace="AWS/Kinesis", MetricData=data[:1])
