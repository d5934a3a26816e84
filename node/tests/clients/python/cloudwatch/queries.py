#!/usr/bin/env python3
"""Reads of metrics in CloudWatch's three protocols. All points are backdated, so nothing waits for a period.

    cloudwatch/queries.py URL [URL ...]
"""

import contextlib
import functools
import threading
from datetime import datetime, timedelta, timezone

import botocore.session

from support import replies
from support.cluster import check, equal, main, rejected
from support.identities import REGION, allow, root, unique

PROTOCOLS = ("query", "json", "smithy-rpc-v2-cbor")
START = datetime.now(timezone.utc).replace(second=0, microsecond=0) - timedelta(minutes=30)
RANGE = {"StartTime": START, "EndTime": START + timedelta(minutes=4)}
_making_client = threading.Lock()


def client(cluster, protocol="json"):
    with _making_client:
        return _client(cluster.endpoints[0], protocol)


@functools.cache
def _client(endpoint, protocol):
    session, admin = botocore.session.get_session(), root([endpoint])
    # A session caches the model, so its clients see this change.
    model = session.get_component("data_loader").load_service_model("cloudwatch", "service-2", api_version=None)
    model["metadata"]["protocols"] = [protocol]
    session.set_credentials(admin.key, admin.secret)
    made = session.create_client("cloudwatch", REGION, endpoint_url=endpoint)
    equal(made.meta.service_model.resolved_protocol, protocol)
    return replies.watch(made)


def in_each_protocol(function):
    @functools.wraps(function)
    def run(cluster):
        for protocol in PROTOCOLS:
            function(App(client(cluster, protocol)))

    return check(run)


def jobs(queue):
    return {"MetricName": "Jobs", "Dimensions": [{"Name": "Queue", "Value": queue}]}


def datum(queue, second, **members):
    return {**jobs(queue), "Timestamp": START + timedelta(seconds=second), **members}


def seconds(time):
    return (time - START).total_seconds()


def points(result):
    return list(zip(map(seconds, result["Timestamps"]), result["Values"], strict=True))


class App:
    """A new namespace. The queue `a` has points in three minutes, and `b` in two."""

    def __init__(self, cloudwatch):
        self.cloudwatch, self.namespace = cloudwatch, unique("App")
        samples = [("a", 0, 2), ("a", 59.5, 4), ("a", 60, 12), ("a", 180, 0.1), ("b", 0, 3), ("b", 120, 5)]
        self.put(*(datum(queue, second, Value=value, Unit="Count") for queue, second, value in samples))

    def put(self, *data):
        self.cloudwatch.put_metric_data(Namespace=self.namespace, MetricData=data)

    def metric(self, queue, **members):
        metric = {"Namespace": self.namespace, **jobs(queue)}
        return {"Id": queue, "MetricStat": {"Metric": metric, "Period": 60, "Stat": "Sum", **members}}

    def search(self, terms=""):
        return f"""SEARCH('{{"{self.namespace}",Queue}} {terms}', 'Sum', 60)"""

    def data(self, queries, **members):
        return self.cloudwatch.get_metric_data(MetricDataQueries=queries, **RANGE | members)

    def results(self, *queries, **members):
        reply = self.data(queries, ScanBy="TimestampAscending", **members)
        return {result["Label"]: points(result) for result in reply["MetricDataResults"]}

    def statistics(self, queue="a", **members):
        members = {"Namespace": self.namespace, "Period": 60, **jobs(queue), **RANGE, **members}
        return self.cloudwatch.get_metric_statistics(**members)["Datapoints"]


@in_each_protocol
def statistics(app):
    """periods count from the start's minute, and the end is exclusive"""
    expected = {"SampleCount": 3, "Sum": 18, "Average": 6, "Minimum": 2, "Maximum": 12}
    first, _ = app.statistics(Period=120, Statistics=list(expected))
    equal(first, {"Timestamp": START, "Unit": "Count", **expected})
    inner = {"StartTime": START + timedelta(seconds=75), "EndTime": START + timedelta(seconds=180)}
    [only] = app.statistics(Period=120, Statistics=["Sum"], **inner)
    equal(only, {"Timestamp": START + timedelta(seconds=60), "Unit": "Count", "Sum": 12})
    equal(app.statistics("unknown", Statistics=["Sum"]), [])


@in_each_protocol
def percentiles(app):
    """they come from values and counts; a statistic set has none"""
    summary = {"SampleCount": 2, "Sum": 3, "Minimum": 1, "Maximum": 2}
    app.put(datum("c", 0, Values=[10, 100, 1000], Counts=[80, 19, 1]), datum("c", 60, StatisticValues=summary))
    expected = {"p50": 10, "p90": 100, "p99.9": 1000}
    [point] = app.statistics("c", ExtendedStatistics=list(expected))
    found = point["ExtendedStatistics"]
    assert all(abs(found[name] / value - 1) < 0.03 for name, value in expected.items()), found
    equal(app.results(app.metric("c", Stat="p90")), {"Jobs": [(0, found["p90"])]})


@in_each_protocol
def units_and_high_resolution(app):
    """a unit selects samples, and short periods show seconds"""
    app.put(*(datum("c", at, Value=at, Unit=unit, StorageResolution=1) for at, unit in [(7, "Bytes"), (23, "Bits")]))
    equal({point["Unit"]: point["Sum"] for point in app.statistics("c", Statistics=["Sum"])}, {"Bytes": 7, "Bits": 23})
    equal([point["Sum"] for point in app.statistics("c", Statistics=["Sum"], Unit="Bits")], [23])
    equal(app.results(app.metric("c", Unit="Bytes")), {"Jobs": [(0, 7)]})
    equal(app.results(app.metric("c")), {"Jobs": [(0, 30)]})
    equal(app.results(app.metric("c", Period=10)), {"Jobs": [(0, 7), (20, 23)]})


@in_each_protocol
def math_searches_and_labels(app):
    """expressions see hidden metrics, and searches find stored ones"""
    hidden = [app.metric(queue) | {"ReturnData": False} for queue in "ab"]
    each = {"Id": "each", "Expression": "IF(FILL(b, 0) > 0, a / b, a)"}
    equal(app.results(each, *hidden), {"each": [(0, 2), (60, 12), (120, 0), (180, 0.1)]})
    equal(list(app.results({"Id": "all", "Expression": app.search()})), ["a", "b"])
    label = "${PROP('Dim.Queue')} ${PROP('AccountId')} ${PROP('Region')} ${FIRST_TIME}"
    query = {"Id": "some", "Expression": app.search('NOT Queue="a"'), "Label": label, "AccountId": "0" * 12}
    label = f"b 000000000000 {REGION} {START - timedelta(minutes=90):%Y-%m-%d %H:%M:%S}"
    equal(app.results(query, LabelOptions={"Timezone": "-0130"}), {label: [(0, 3), (120, 5)]})
    listed = app.cloudwatch.list_metrics(Namespace=app.namespace, Dimensions=jobs("b")["Dimensions"])
    equal(listed["Metrics"], [{"Namespace": app.namespace, **jobs("b")}])


@in_each_protocol
def default_labels_tell_queries_of_one_metric_apart(app):
    """they add the statistic, the period or both, as recorded on AWS"""
    for other, labels in [
        ({"Stat": "Minimum", "Period": 30}, ["Jobs Sum 60", "Jobs Minimum 30"]),
        ({"Stat": "Minimum"}, ["Jobs Sum", "Jobs Minimum"]),
        ({"Period": 30}, ["Jobs 60", "Jobs 30"]),
        ({"Unit": "Bytes"}, ["Jobs", "Jobs"]),
    ]:
        results = app.data([app.metric("a"), app.metric("a", **other) | {"Id": "other"}])["MetricDataResults"]
        equal([result["Label"] for result in results], labels)


@in_each_protocol
def a_division_by_zero_is_reported(app):
    """by the results that lose a point to it"""
    hidden = [app.metric(queue) | {"ReturnData": False} for queue in "ab"]
    text = "One or more data-points have been dropped due to non-numeric values (NaN, -Infinite, +Infinite)"
    expressions = {"a / b": True, "a * (a / b)": True, "0 * a / 0": True, "IF(b > 0, a / b)": False, "a / 2": False}
    queries = [{"Id": f"e{at}", "Expression": expression} for at, expression in enumerate(expressions)]
    found = [result.get("Messages") for result in app.data(queries + hidden)["MetricDataResults"]]
    equal(found, [[{"Code": "ArithmeticError", "Value": text}] if fails else None for fails in expressions.values()])


@check
def more_functions(cluster):
    """those that alarms and dashboards commonly use"""
    app = App(client(cluster))
    for expression, expected in {
        "TIME_SERIES(2)": [(0, 2), (60, 2), (120, 2), (180, 2)],
        "DIFF(b)": [(120, 2)],
        "RUNNING_SUM(b)": [(0, 3), (120, 8)],
        f"SORT({app.search()}, SUM, ASC, 1)": [(0, 3), (120, 5)],
        "IF(MINUTE(b) == %d, 1)" % START.minute: [(0, 1)],
    }.items():
        found = app.results({"Id": "e", "Expression": expression}, app.metric("b") | {"ReturnData": False})
        equal(list(found.values()), [expected], expression)


@in_each_protocol
def pages(app):
    """pages of any size add up to the whole result, newest first by default"""
    queries = [app.metric("a"), app.metric("b"), {"Id": "rate", "Expression": "RATE(b) * 60"}]
    whole = {"a": [(0, 6), (60, 12), (180, 0.1)], "b": [(0, 3), (120, 5)], "rate": [(120, 1)]}
    for order, step in [({}, -1), ({"ScanBy": "TimestampAscending"}, 1)]:
        for sizes in ([1] * 6, [4, 2], [6]):
            found, token = {name: [] for name in whole}, {}
            for size in sizes:
                page = app.data(queries, MaxDatapoints=sizes[0], **order, **token)
                equal(sum(len(result["Values"]) for result in page["MetricDataResults"]), size)
                for result in page["MetricDataResults"]:
                    found[result["Id"]] += points(result)
                    is_whole = found[result["Id"]] == whole[result["Id"]][::step]
                    equal(result["StatusCode"], "Complete" if is_whole else "PartialData")
                token = {"NextToken": page.get("NextToken")}
            equal((found, token), ({name: own[::step] for name, own in whole.items()}, {"NextToken": None}))


@in_each_protocol
def bad_requests(app):
    """each gets CloudWatch's own error"""
    good, far = app.metric("a"), START + timedelta(days=3650)
    token = app.data([good], MaxDatapoints=1)["NextToken"]
    for code, words, queries, members in [
        ("InvalidNextToken", "NextToken", [good], {"NextToken": token, "ScanBy": "TimestampAscending"}),
        ("InvalidParameterValue", "StartTime", [good], {"EndTime": START}),
        ("InvalidParameterValue", "MaxDatapoints", [good], {"MaxDatapoints": 0}),
        ("InvalidParameterValue", "Timezone", [good], {"LabelOptions": {"Timezone": "UTC"}}),
        ("InvalidParameterValue", "tm99", [app.metric("a", Stat="tm99")], {}),
        ("ValidationError", "AccountId", [good | {"AccountId": "1" * 12}], {}),
        ("ValidationError", "Exactly one", [{"Id": "e"}], {}),
        ("ValidationError", "Too many", [good, {"Id": "e", "Expression": "FILL(a, 0)"}], {"EndTime": far}),
    ]:
        assert words in rejected(code, app.data, queries=queries, **members)
    assert "Statistics" in rejected("InvalidParameterCombination", app.statistics)
    advice = "1440. You may reduce the datapoints requested by increasing Period, or decreasing the time range."
    assert rejected("InvalidParameterCombination", app.statistics, Statistics=["Sum"], EndTime=far).endswith(advice)
    for member, members in ("Dimensions.member.1.Value", jobs("Zürich")), ("MetricName", {"MetricName": "é"}):
        message = rejected("InvalidParameterValue", lambda: app.put(datum("a", 0, Value=1) | members))
        equal(message, f"The parameter MetricData.member.1.{member} contains non-ASCII characters.")
    assert "Period" in rejected("InvalidParameterValue", app.statistics, Statistics=["Sum"], Period=90)
    assert "p101" in rejected("InvalidParameterValue", app.statistics, ExtendedStatistics=["p101"])


@check
def xml_errors_have_no_detail(cluster):
    """and that of SetAlarmState has no message either"""
    bodies, cloudwatch = [], client(cluster, "query")
    cloudwatch.meta.events.register("before-parse.*.SetAlarmState", lambda response_dict, **_: bodies.append(response_dict["body"]))
    with contextlib.suppress(cloudwatch.exceptions.ResourceNotFound):
        cloudwatch.set_alarm_state(AlarmName="absent", StateValue="OK", StateReason="")
    assert b"<Error><Type>Sender</Type><Code>ResourceNotFound</Code></Error>" in bodies[0], bodies


@check
def a_search_says_when_it_leaves_metrics_out(cluster):
    """it returns up to 500, which take several batches of reads here"""
    app = App(client(cluster))
    app.put(*(datum(f"q{number}", 240, Value=1) for number in range(500)))
    hour = {"EndTime": START + timedelta(hours=1)}
    reply = app.data([{"Id": "e", "Expression": f"SUM({app.search('Queue=q')})"}], **hour)
    equal((points(reply["MetricDataResults"][0]), reply["Messages"]), ([(240, 500)], []))
    reply = app.data([{"Id": "e", "Expression": app.search()}])
    equal((len(reply["MetricDataResults"]), reply["Messages"][0]["Code"]), (500, "MaxMetricsExceeded"))


@check
def large_reads_are_bounded(cluster):
    """a request may read 500,000 points, and gives up its turn when it ends"""
    app = App(client(cluster))
    app.put(*(datum("a", -60 * minute, Value=1) for minute in range(1, 1000)))
    queries = [app.metric("a") | {"Id": f"m{number}"} for number in range(500)]
    day = {"StartTime": START - timedelta(days=1), "MaxDatapoints": 1}
    assert "500000 data points" in rejected("ValidationError", app.data, queries=queries, **day)
    for _ in range(3):
        equal(points(app.data(queries[:11], **day)["MetricDataResults"][0]), [(180, 0.1)])


@check
def access(cluster):
    """metrics belong to an account and a region, and a policy can limit writes to a namespace"""
    app, admin = App(client(cluster)), root(cluster.endpoints)
    for app.cloudwatch in (admin.account().client("cloudwatch"), admin.client("cloudwatch", region="eu-west-1")):
        equal(app.results(app.metric("a"), {"Id": "all", "Expression": app.search()}), {"Jobs": []})
        equal(app.statistics(Statistics=["Sum"]), [])
    condition = {"StringEquals": {"cloudwatch:namespace": app.namespace}}
    app.cloudwatch = admin.user(allow("cloudwatch:PutMetricData", Condition=condition)).client("cloudwatch")
    one = datum("a", 0, Value=1)
    app.put(one)
    rejected("AccessDenied", app.cloudwatch.put_metric_data, status=403, Namespace="Other", MetricData=[one])


@check
def there_are_no_log_groups(cluster):
    """Grafana's health check asks for one"""
    logs = root(cluster.endpoints).client("logs")
    equal(logs.describe_log_groups(limit=1)["logGroups"], [])
    rejected("InvalidParameterException", logs.describe_log_groups, nextToken="made up")


if __name__ == "__main__":
    reads = [("cloudwatch", protocol, lambda name: name.startswith("GetMetric")) for protocol in PROTOCOLS]
    main(covers=reads)
