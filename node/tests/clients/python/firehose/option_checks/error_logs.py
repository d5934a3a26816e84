"""CloudWatchLoggingOptions."""

import json

from support.cluster import check, equal

from .endpoints import to_endpoint
from .opensearch import items, to_search
from .streams import each, processing
from support.wait import until


class Log:
    """A log stream that exists, as AWS demands."""

    def __init__(self, cluster):
        self.logs, self.names = cluster.logs, {"logGroupName": cluster.name("log"), "logStreamName": "Delivery"}
        self.logs.create_log_group(logGroupName=self.names["logGroupName"])
        self.logs.create_log_stream(**self.names)
        enabled = {"Enabled": True, "LogGroupName": self.names["logGroupName"], "LogStreamName": "Delivery"}
        self.options = {"CloudWatchLoggingOptions": enabled}

    def events(self):
        return [json.loads(event["message"]) for event in self.logs.get_log_events(**self.names)["events"]]

    def first(self):
        until(f"an event in {self.names}", self.events)
        return self.events()[0]


@check
def logs_of_buckets_and_functions(cluster):
    """A function's error goes to the destination's log, and that of the backup bucket to its own."""
    main, of_backup = Log(cluster), Log(cluster)
    backup = cluster.bucket(BucketARN="arn:aws:s3:::missing", **of_backup.options)
    function = cluster.function(each(lambda _: []))
    stream = cluster.stream(S3BackupMode="Enabled", S3BackupConfiguration=backup, **main.options, **processing(function))
    stream.put(b"a")
    equal(main.first(), {
        "deliveryStreamARN": stream.arn,
        "destination": stream.bucket["BucketARN"],
        "deliveryStreamVersionId": 1,
        "message": "The record was not returned.",
        "errorCode": "Lambda.MissingRecordId",
        "processor": function["Parameters"][0]["ParameterValue"],
    })
    event = of_backup.first()
    equal((event["errorCode"], event["destination"]), ("S3.NoSuchBucket", "arn:aws:s3:::missing"))
    cluster.firehose.delete_delivery_stream(DeliveryStreamName=stream.name)


@check
def logs_of_servers(cluster):
    """Events name a server without its path and credentials. A role that may not write leaves none."""
    of_http, of_search, denied = Log(cluster), Log(cluster), Log(cluster)
    to_endpoint(cluster, lambda _: (413, {}), **of_http.options)[0].put(b"a")
    to_search(cluster, items(lambda _: 400), **of_search.options)[0].put({})
    for log, code in [(of_http, "HttpEndpoint.DestinationException"), (of_search, "OS.ServiceException")]:
        event = log.first()
        equal((event["errorCode"], event["destination"]), (code, f"http://127.0.0.1:{cluster.port}"))
    role = cluster.role(cluster.name("mute"))
    stream, next_request = to_search(cluster, items(lambda _: 503), RoleARN=role, **denied.options)
    stream.put({})
    # An error is logged before the next attempt.
    next_request(), next_request()
    equal(denied.events(), [])
    cluster.firehose.delete_delivery_stream(DeliveryStreamName=stream.name)
