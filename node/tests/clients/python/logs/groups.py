#!/usr/bin/env python3
"""Log groups, with events that clients put and that functions print.

    logs/groups.py URL [URL ...]

The nodes need --auth enforce, --quota-log-groups 3 and --logs-retention-seconds 2.
"""

import json
import logging
import random
from concurrent.futures import ThreadPoolExecutor

import watchtower

from lambda_.functions import Function, Runner, role
from logs.helpers import ADMIN, SOURCE, Group, events, filtered, messages, now_ms, printed, retrying, texts
from support.cluster import check, equal, main, rejected
from support.identities import REGION, allow, unique
from support.signer import Signer
from support.wait import until

INVALID, MISSING = "InvalidParameterException", "ResourceNotFoundException"
HOUR_MS, DAY_MS = 3_600_000, 86_400_000


class Stream:
    """An empty stream of the group `app`, in a new account."""

    def __init__(self):
        self.owner = ADMIN.account()
        self.logs, self.place = self.owner.client("logs"), dict(logGroupName="app", logStreamName="a")
        self.logs.create_log_group(logGroupName="app")
        self.logs.create_log_stream(**self.place)

    def put(self, batch):
        return self.logs.put_log_events(**self.place, logEvents=batch).get("rejectedLogEventsInfo")

    def get(self, **arguments):
        return self.logs.get_log_events(**self.place, **arguments)["events"]

    def described(self):
        return self.logs.describe_log_streams(logGroupName="app")["logStreams"]


@check
def groups(_):
    logs = ADMIN.account().client("logs")
    for name in ["/a/1", "/a/2#", "/b"]:
        logs.create_log_group(logGroupName=name, tags={"team": name[1]})
    rejected("ResourceAlreadyExistsException", logs.create_log_group, logGroupName="/b")
    rejected("LimitExceededException", logs.create_log_group, logGroupName="/c")
    for option in [{"kmsKeyId": "key"}, {"logGroupClass": "DELIVERY"}, {"deletionProtectionEnabled": True}]:
        rejected(INVALID, logs.create_log_group, logGroupName="/c", **option)
    rejected(INVALID, logs.put_retention_policy, logGroupName="/b", retentionInDays=2)
    logs.put_retention_policy(logGroupName="/b", retentionInDays=3)
    [group] = logs.describe_log_groups(logGroupNamePrefix="/b")["logGroups"]
    arn = group["logGroupArn"]
    equal((group["retentionInDays"], group["arn"]), (3, f"{arn}:*"))
    equal(logs.list_tags_for_resource(resourceArn=arn)["tags"], {"team": "b"})
    equal(logs.filter_log_events(logGroupIdentifier=arn)["events"], [])
    rejected("AccessDeniedException", ADMIN.client("logs").filter_log_events, logGroupIdentifier=arn)

    def names(**filters):
        pages = logs.get_paginator("describe_log_groups").paginate(limit=1, **filters)
        return list(pages.search("logGroups[].logGroupName"))

    equal(names(logGroupNamePattern="a/"), ["/a/1", "/a/2#"])
    equal(names(logGroupIdentifiers=["/a/1", arn]), ["/a/1", "/b"])
    equal(names(logGroupClass="DELIVERY"), [])
    logs.delete_log_group(logGroupName="/b")
    for call in [logs.delete_log_group, logs.filter_log_events, logs.describe_log_streams]:
        rejected(MISSING, call, logGroupName="/b")


@check
def tags_retention_and_class(_):
    logs, name = ADMIN.account().client("logs"), {"logGroupName": "app"}
    logs.create_log_group(**name, tags={"a": "1"}, logGroupClass="INFREQUENT_ACCESS", deletionProtectionEnabled=False)
    logs.put_retention_policy(**name, retentionInDays=3)
    logs.delete_retention_policy(**name)
    [group] = logs.describe_log_groups(logGroupClass="INFREQUENT_ACCESS")["logGroups"]
    equal((group["logGroupClass"], group.get("retentionInDays")), ("INFREQUENT_ACCESS", None))
    arn = {"resourceArn": group["logGroupArn"]}
    logs.tag_resource(**arn, tags={"a": "2", "b": "2", "c": "2"})
    logs.tag_log_group(**name, tags={"d": "3"})
    logs.untag_resource(**arn, tagKeys=["b", "absent"])
    logs.untag_log_group(**name, tags=["c"])
    rejected("TooManyTagsException", logs.tag_resource, **arn, tags={str(number): "" for number in range(49)})
    rejected(INVALID, logs.tag_log_group, **name, tags={"aws:a": ""})
    equal([logs.list_tags_for_resource(**arn)["tags"], logs.list_tags_log_group(**name)["tags"]], [{"a": "2", "d": "3"}] * 2)
    rejected(MISSING, logs.tag_log_group, logGroupName="none", tags={"a": ""})
    rejected(MISSING, logs.delete_retention_policy, logGroupName="none")
    both = rejected("ValidationException", logs.describe_log_streams, **name, logGroupIdentifier="app")
    equal(both, "LogGroup name and LogGroup ARN are mutually exclusive parameters.")


@check
def a_stream_exists_from_its_creation_to_its_deletion(_):
    stream = Stream()
    logs, place, other = stream.logs, stream.place, stream.place | {"logStreamName": "ab"}
    equal([sorted(one) for one in stream.described()], [["arn", "creationTime", "logStreamName", "storedBytes"]])
    equal(stream.get(), [])
    equal(rejected("ResourceAlreadyExistsException", logs.create_log_stream, **place), "The specified log stream already exists")
    retry = retrying(stream.owner.client("logs"))
    for call, members in [(retry.create_log_stream, other), (retry.put_log_events, other | {"logEvents": events("other")})]:
        call(**members)
        call(**members)
    stream.put(events("deleted"))
    for _ in range(2):
        retry.delete_log_stream(**place)
    for call, members in [(logs.put_log_events, {"logEvents": events("x")}), (logs.get_log_events, {}), (logs.delete_log_stream, {})]:
        equal(rejected(MISSING, call, **place, **members), "The specified log stream does not exist.")
    equal([one["logStreamName"] for one in stream.described()], ["ab"])
    equal(messages(logs, "app"), ["other"])
    logs.create_log_stream(**place)
    stream.put(events("new"))
    equal((texts(stream.get()), messages(logs, "app")), (["new"], ["other", "new"]))
    missing = rejected(MISSING, logs.put_log_events, logGroupName="none", logStreamName="a", logEvents=events("x"))
    equal(missing, "The specified log group does not exist.")


@check
def batches_have_the_limits_of_aws(_):
    stream, now = Stream(), now_ms()

    def at(*offsets):
        return [{"timestamp": now + offset, "message": str(offset)} for offset in offsets]

    for batch, words in [
        (at(1, 0), "Log events in a single PutLogEvents request must be in chronological order."),
        (at(-DAY_MS - 1, 0), "cannot span more than 24 hours"),
        (events("x" * ((1 << 20) - 25)), "Upload too large: 1048577 bytes exceeds limit of 1048576"),
        (events(*"x" * 10_001), "10000"),
    ]:
        assert words in rejected(INVALID, stream.put, batch=batch), words
    equal(stream.put(at(-15 * DAY_MS)), {"tooOldLogEventEndIndex": 1})
    equal(stream.put(at(3 * HOUR_MS)), {"tooNewLogEventStartIndex": 0})
    equal(stream.get(), [])
    stream.logs.put_retention_policy(logGroupName="app", retentionInDays=1)
    info = stream.put(at(-15 * DAY_MS, -2 * DAY_MS, -HOUR_MS, HOUR_MS, 3 * HOUR_MS))
    equal(info, {"tooOldLogEventEndIndex": 1, "expiredLogEventEndIndex": 2, "tooNewLogEventStartIndex": 4})
    equal([event["timestamp"] for event in stream.get()], [now - HOUR_MS, now + HOUR_MS])
    [described] = stream.described()
    equal((described["firstEventTimestamp"], described["lastEventTimestamp"]), (now - HOUR_MS, now + HOUR_MS))
    # The event is later than its arrival.
    equal(texts(stream.get(startTime=now + HOUR_MS)), [str(HOUR_MS)])
    equal(messages(stream.logs, "app", startTime=now + HOUR_MS), [str(HOUR_MS)])
    largest = "é" * ((1 << 19) - 13)
    equal(stream.put(events(largest)), None)
    assert texts(stream.get()) == [largest]
    equal(stream.put(events(*"x" * 10_000)), None)
    assert texts(stream.get()) == ["x"] * 10_000


@check
def watchtower_delivers(_):
    owner = ADMIN.account()
    rights = ["logs:CreateLogGroup", "logs:CreateLogStream", "logs:DescribeLogGroups", "logs:PutLogEvents", "logs:PutRetentionPolicy"]
    client = owner.user(allow(rights)).client("logs")
    logger, lines = logging.Logger("shop"), [f"line {number}" for number in range(50)]
    # The second handler finds the group and the stream.
    for part in (lines[:25], lines[25:]):
        handler = watchtower.CloudWatchLogHandler("app", "{logger_name}", boto3_client=client, log_group_retention_days=3)
        for line in part:
            handler.handle(logger.makeRecord("shop", logging.INFO, "", 0, line, (), None))
        handler.flush()
        handler.close()
    logs = owner.client("logs")
    until("all lines", lambda: len(messages(logs, "app")) >= len(lines))
    equal(sorted(messages(logs, "app", logStreamNames=["shop"])), sorted(lines))
    equal(logs.describe_log_groups()["logGroups"][0]["retentionInDays"], 3)


@check
def a_service_needs_only_put_log_events_for_a_stream_that_exists(_):
    stream, runner = Stream(), Signer(ADMIN.endpoints, ADMIN.key, ADMIN.secret)
    batch = dict(account=stream.owner.account_id, region=REGION, name="f", group="app", sequence=0, lines=[[1, "line"]])
    batch["role"] = role(stream.owner, allow("logs:PutLogEvents"))
    runner.must("lambda", "PutFunctionLogs", Body=json.dumps(batch | {"stream": "a"}))
    assert runner.call("lambda", "PutFunctionLogs", {"Body": json.dumps(batch | {"stream": "b"})}).status == 403
    equal([event["logStreamName"] for event in filtered(stream.logs, "app")], ["a"])


@check
def pages_and_streams(_):
    group, lines = Group(), [f"line {number}" for number in range(20)]
    logs, first = group.logs, group.write(*lines)
    stored = group.filter()
    equal(printed(texts(stored)), lines)
    equal(sorted(map(str, group.filter(limit=3))), sorted(map(str, stored)))
    equal(len({event["eventId"] for event in stored}), len(stored))
    equal(printed(texts(group.filter(limit=3, startFromHead=False))), lines[::-1])
    equal(printed(sum(group.pages(first, "Forward", limit=7, startFromHead=True), [])), lines)
    equal(printed(sum([*group.pages(first, "Backward", limit=7)][::-1], [])), lines)
    newest = logs.get_log_events(**group.name, logStreamName=first, limit=1)
    equal(group.write("later"), first)
    equal(printed(sum(group.pages(first, "Forward", nextToken=newest["nextForwardToken"]), [])), ["later"])
    [later] = group.filter(filterPattern="later")
    at = later["timestamp"]
    for start, end, found in [(at, at, [later]), (at + 1, at + 9, []), (0, at - 1, [])]:
        equal(group.filter(filterPattern="later", startTime=start, endTime=end), found)
    assert "later" not in sum(group.pages(first, "Backward", endTime=at), [])

    group.function.api.update_function_configuration(FunctionName=group.function.name, Timeout=31)
    second = until("a new process", lambda: (stream := group.write("other")) != first and stream)
    equal(printed(texts(group.filter(logStreamNames=[second]))), ["other"])
    equal(printed(texts(group.filter(logStreamNamePrefix=second[:-1]))), ["other"])
    for options, expected in [
        ({}, sorted([first, second])),
        ({"orderBy": "LastEventTime", "descending": True}, [second, first]),
        ({"logStreamNamePrefix": first[:-1]}, [first]),
    ]:
        pages = logs.get_paginator("describe_log_streams").paginate(**group.name, limit=1, **options)
        equal(list(pages.search("logStreams[].logStreamName")), expected)
    rejected(MISSING, logs.get_log_events, **group.name, logStreamName="none")
    rejected(INVALID, logs.get_log_events, **group.name, logStreamName=first, nextToken="f/0")


@check
def a_repeated_batch_of_a_runner_is_stored_once(_):
    group, runner = Group(), Signer(ADMIN.endpoints, ADMIN.key, ADMIN.secret)
    batch = dict(account=group.owner.account_id, region=REGION, name=group.function.name, role=group.function.role)
    batch.update(group=group.name["logGroupName"], stream="own", lines=[[1, "line"]])
    for sequence in [0, 0, 1]:
        runner.must("lambda", "PutFunctionLogs", Body=json.dumps(batch | {"sequence": sequence}))
    equal(texts(group.filter()), ["line"] * 2)


@check
def patterns(_):
    documents = [
        {"level": "fatal", "items": [{"price": 12}], "user": None, "a.b": True},
        {"level": "info", "items": [{"price": 3.5}, {"price": 7}]},
    ]
    stream, lines = Stream(), ["ERROR disk full", "ERROR full disk, retry", "WARN größe", *map(json.dumps, documents)]
    lines += [f'10.0.0.1 - [1/May/2026:10:00:00 +0000] "GET /a.html HTTP/1.1" {end}' for end in ("404 90", "200 1500")]
    lines += ['2026-05-01T10:00:00.000Z\tid\tINFO\t{"user": 7}']
    stream.put(events(*lines))
    for pattern, expected in {
        "{ $.user = 7 }": [7],
        "disk ERROR": [0, 1],
        "error": [],
        '"disk full"': [0],
        "ERROR -retry": [0],
        '?größe ?"disk,"': [1, 2],
        "?WARN retry": [1],
        '{ $.level = "fa*" }': [3],
        "{$.level!=fatal}": [4],
        "{ $.items[0].price >= 12 }": [3],
        "{ $.absent != 1 }": [],
        "{ $.level = *tal || $.level = info && $.items[0].price < 4 }": [3, 4],
        "{ ($.level = *tal || $.level = info) && ($.items[0].price < 4) }": [4],
        "{ $.level = f*t*l }": [3],
        "{ $.user IS NULL }": [3],
        "{ $.user NOT EXISTS }": [4],
        "{ $.['a.b'] IS TRUE }": [3],
        "{ $.items[*].price = 7 }": [4],
        "{ $.* = info }": [4],
        "{ $.level = %^fat|x% }": [3],
        "%^ERROR\\s\\w{4} full$%": [0],
        "%\\s[45]\\d\\d %": [5],
        "/a.html": [5, 6],
        "[level = ERROR || level = WARN, rest]": [0, 1, 2],
        "[level, rest = *retry]": [1],
        "[ip, , time = *+0000, request = GET*, status = 4*, bytes]": [5],
        "[..., status != 404, bytes > 1000]": [6],
        "[ip = %^10\\.%, ..., bytes < 100]": [5],
    }.items():
        equal(messages(stream.logs, "app", filterPattern=pattern), [lines[index] for index in expected], pattern)
    for pattern in ["%[%", "%a% %b% %c%", "[ip user]", '"open', "{ $.a IS }", "{ $.a > b }", "{}", "{" + "(" * 1000 + "}"]:
        assert "filter pattern" in rejected(INVALID, stream.logs.filter_log_events, logGroupName="app", filterPattern=pattern)


@check
def a_node_serves_others_during_a_costly_pattern(_):
    stream, other, served = Stream(), ADMIN.client("logs"), 0
    with ThreadPoolExecutor() as pool:
        # A fast build needs more text. The pattern has too many states for an automaton.
        for length in (10_000, 40_000, 160_000):
            stream.put(events("".join(random.Random(length).choices("ab", k=length))))
            search, served = pool.submit(messages, stream.logs, "app", filterPattern="%a[ab]{500}[cd]%"), 0
            while served < 20 and other.describe_log_groups() and not search.done():
                served += 1
            equal(search.result(), [])
            if served == 20:
                return
    raise AssertionError(f"only {served} calls were answered during the search")


@check
def permitted_output_creates_a_group_that_expires_unlike_a_clients(_):
    kept = Group()
    kept.write("kept")
    logs, name = kept.logs, unique("function")
    group = f"/aws/lambda/{name}"
    limited = role(kept.owner, allow("logs:*", f"arn:aws:logs:*:*:log-group:{group}:*"))
    Function(kept.owner, SOURCE, Role=limited).call(["denied"])
    function = Function(kept.owner, SOURCE, Role=limited, FunctionName=name)
    function.call(["first"])
    until("the group", lambda: logs.describe_log_groups(logGroupNamePrefix=group)["logGroups"])
    until("events", lambda: function.call(["more"]) and logs.filter_log_events(logGroupName=group)["events"])
    until("expiry", lambda: not filtered(logs, group))
    equal(printed(texts(kept.filter())), ["kept"])
    equal(len(logs.describe_log_groups()["logGroups"]), 2)


if __name__ == "__main__":
    with Runner(ADMIN):
        main(covers=[("logs", "json")])
