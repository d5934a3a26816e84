#!/usr/bin/env python3
"""Log groups, with events that functions print.

    log_groups.py URL [URL ...]

The nodes need --auth enforce, --quota-log-groups 3, --logs-retention-seconds 2 and --logs-group-bytes-max 4000000.
"""

import json
import sys

from cluster import check, equal, main, rejected
from functions import Function, Runner, role, until
from identities import REGION, allow, root, unique
from operations.signer import Signer

ADMIN = root([url for url in sys.argv if url.startswith("http")])
INVALID, MISSING = "InvalidParameterException", "ResourceNotFoundException"
SOURCE = """
    def handler(lines, context):
        for line in lines:
            print(line, flush=True)
        return context.log_stream_name, context.aws_request_id
"""


class Group:
    """A function in a new account, and its group. A retention policy keeps the events."""

    def __init__(self):
        self.owner = ADMIN.account()
        self.function, self.logs = Function(self.owner, SOURCE), self.owner.client("logs", node=-1)
        self.name = {"logGroupName": f"/aws/lambda/{self.function.name}"}
        self.logs.create_log_group(**self.name)
        self.logs.put_retention_policy(**self.name, retentionInDays=1)

    def write(self, *lines):
        """Returns the stream's name, once the call's last line is stored."""
        stream, request = self.function.call(lines)
        until("the report", lambda: self.filter(filterPattern=f'REPORT "{request}"'))
        return stream

    def filter(self, **arguments):
        pages = self.logs.get_paginator("filter_log_events").paginate(**self.name, **arguments)
        return [event for page in pages for event in page["events"]]

    def pages(self, stream, direction, **arguments):
        """The messages of each page of GetLogEvents, until the token repeats."""
        while True:
            page = self.logs.get_log_events(**self.name, logStreamName=stream, **arguments)
            if page[f"next{direction}Token"] == arguments.get("nextToken"):
                return equal(page["events"], [])
            arguments["nextToken"] = page[f"next{direction}Token"]
            yield texts(page["events"])


def texts(events):
    return [event["message"].strip() for event in events]


def printed(lines):
    return [line for line in lines if not line.startswith(("INIT_", "START ", "END ", "REPORT "))]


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
def pages_and_streams(_):
    group, lines = Group(), [f"line {number}" for number in range(20)]
    logs, first = group.logs, group.write(*lines)
    events = group.filter()
    equal(printed(texts(events)), lines)
    equal(sorted(map(str, group.filter(limit=3))), sorted(map(str, events)))
    equal(len({event["eventId"] for event in events}), len(events))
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
    documents = [{"level": "fatal", "items": [{"price": 12}]}, {"level": "info", "items": [{"price": 3.5}]}]
    group, lines = Group(), ["ERROR disk full", "ERROR full disk, retry", "WARN größe", *map(json.dumps, documents)]
    group.write(*lines)
    for pattern, expected in {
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
    }.items():
        equal(printed(texts(group.filter(filterPattern=pattern))), [lines[index] for index in expected], pattern)
    for pattern in ["%E.*%", "[ip, user]", '"open', "{ $.a IS NULL }", "{ $.a > b }", "{}", "{" + "(" * 1000 + "}"]:
        assert "filter pattern" in rejected(INVALID, group.filter, filterPattern=pattern)


@check
def a_full_group_drops_its_oldest_events(_):
    group, lines = Group(), [f"{number} {'x' * 50_000}" for number in range(120)]
    for start in range(0, len(lines), 10):
        stream = group.write(*lines[start : start + 10])
    # The next command drops what the last write has displaced.
    group.logs.put_retention_policy(**group.name, retentionInDays=3)
    pages = [*group.pages(stream, "Backward")]
    kept = printed(sum(pages[::-1], []))
    assert 60 <= len(kept) <= 95 and kept == lines[-len(kept) :], len(kept)
    assert all(len("".join(page)) <= 1 << 20 for page in pages)
    assert printed(texts(group.filter())) == kept


@check
def permitted_output_creates_a_group_and_expires_without_a_policy(_):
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
    until("expiry", lambda: not logs.describe_log_streams(logGroupName=group)["logStreams"])
    equal(printed(texts(kept.filter())), ["kept"])
    equal(len(logs.describe_log_groups()["logGroups"]), 2)


if __name__ == "__main__":
    with Runner(ADMIN):
        main(covers=[("logs", "json")])
