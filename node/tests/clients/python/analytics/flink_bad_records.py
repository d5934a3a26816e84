#!/usr/bin/env python3
"""The manual's walkthrough meets bad records, and still writes every window exactly once.

    flink_bad_records.py PORT

It needs MILLRACE_BINARY. The script and its remedy are read from the manual.
"""

import base64
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import urllib.request

from analytics.flink_support import TIMEOUT_SECONDS, dev, records, until
from support.cluster import equal
from support.identities import REGION

MANUAL = (pathlib.Path(__file__).parents[5] / "deploy/docs/analytics.md").read_text()
STRICT = re.search(r"<<'EOF'\n(.*?)\nEOF", MANUAL, re.S)[1]
REMEDY = re.search(r"^\) WITH [^;]*'scan.bad-records'[^;]*;", MANUAL, re.M)[0]
LENIENT = re.sub(r"^\) WITH [^;]*;", REMEDY, STRICT, count=1, flags=re.M)
ISO_TIME = '{"page": "/cart", "clicked": "2026-01-31T14:00:10Z"}'
NO_TIME = '{"page": "/cart"}'
NO_JSON = "\uffff is no JSON"
port, windows = int(sys.argv[1]), []


def millrace(line, code=0):
    keys = {"AWS_ACCESS_KEY_ID": admin.key, "AWS_SECRET_ACCESS_KEY": admin.secret}
    words = [os.environ["MILLRACE_BINARY"], *line.split(), "--endpoint", admin.endpoints[0], "--region", REGION]
    ended = subprocess.run(words, env=keys, cwd=directory, capture_output=True, text=True, timeout=TIMEOUT_SECONDS)
    assert code is None or ended.returncode == code, ended
    return ended.stdout


def metric(name):
    """Its highest value on any node."""
    pages = "".join(urllib.request.urlopen(f"http://127.0.0.1:{port + 2 + 10 * node}/metrics").read().decode() for node in range(3))
    return max(map(float, re.findall(rf"^millrace_flink_{name}{{.*}} (\S+)$", pages, re.M)), default=None)


def put(data):
    return kinesis.put_record(StreamName="clicks", PartitionKey="ada", Data=data)["SequenceNumber"]


def next_minute():
    """Two clicks. They close the minute before, and stay in the job's state."""
    minute = f"2026-01-31 12:{len(windows):02}"
    windows.append({"page": "/cart", "since": f"{minute}:00", "clicks": 2})
    for second in 10, 20:
        put(json.dumps({"page": "/cart", "clicked": f"{minute}:{second}"}))


def written():
    return [json.loads(data) for data in records(admin, "counts")]


def each_window_is_written_once():
    next_minute()
    until("the last window", lambda: any(row["since"] == windows[-2]["since"] for row in written()))
    equal(written(), windows[:-1])


def fail_with(data, reason):
    sequence = put(data)
    next_minute()
    until("the failure in the list", lambda: "failing" in millrace("analytics list"))
    for output in millrace("analytics list"), millrace("analytics show clicks"), millrace("map", code=None):
        assert all(part in output for part in ("failing", "critical", sequence, reason, "scan.bad-records")), output
    equal(metric("application_failing"), 1)
    equal(api.describe_application(ApplicationName="clicks")["ApplicationDetail"]["ApplicationStatus"], "RUNNING")


def dead_letters_arrive(*expected):
    found = set()

    def receive():
        for message in sqs.receive_message(QueueUrl=queue, MaxNumberOfMessages=10).get("Messages", []):
            letter = json.loads(message["Body"])
            assert letter["stream"] == "clicks" and letter["sequenceNumber"] and letter["error"], letter
            found.add(base64.b64decode(letter["data"]).decode())
            sqs.delete_message(QueueUrl=queue, ReceiptHandle=message["ReceiptHandle"])
        return len(found) >= len(expected)

    until("the dead letters", receive)
    equal(found, set(expected))


def an_update_rescues_a_failing_job():
    fail_with(ISO_TIME, "field: clicked")
    put(NO_TIME)
    put(NO_JSON)
    millrace("analytics update clicks lenient.sql")
    each_window_is_written_once()
    dead_letters_arrive(ISO_TIME, NO_TIME, NO_JSON)
    until("the count", lambda: "running, 3 bad records" in millrace("analytics show clicks"))
    equal((metric("application_failing"), metric("bad_records_total")), (0, 3))


def a_start_continues_after_a_force_stop():
    millrace("analytics stop clicks --force")
    millrace("analytics update clicks strict.sql")
    millrace("analytics start clicks")
    each_window_is_written_once()


def a_failing_job_stops_and_continues():
    fail_with(NO_TIME, "its event time is NULL")
    millrace("analytics stop clicks")
    millrace("analytics update clicks lenient.sql")
    millrace("analytics start clicks")
    each_window_is_written_once()


def a_kept_checkpoint_lasts_as_long_as_its_snapshot():
    def files(pattern):
        return list(pathlib.Path(directory).glob(f"data/flink-state/*/runs/{pattern}"))

    millrace("analytics stop clicks")
    equal(written(), windows[:-1])
    snapshots = api.list_application_snapshots(ApplicationName="clicks")["SnapshotSummaries"]
    found = [(one["SnapshotName"].split("-")[0], one["SnapshotStatus"]) for one in snapshots]
    equal(found, [(reason, "READY") for reason in ("STOP", "STOP", "FORCESTOP", "UPDATE")])
    # A failing job can still complete a real snapshot between two restarts.
    assert files("*/*/*/chk-*/kept"), "the force stop's checkpoint was removed"
    for one in snapshots:
        which = {member: one[member] for member in ("SnapshotName", "SnapshotCreationTimestamp")}
        api.delete_application_snapshot(ApplicationName="clicks", **which)
    until("the removal of the kept runs", lambda: len(files("*")) == 1)


with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as directory, dev(port, f"--data-dir={directory}/data") as admin:
    kinesis, sqs, api = map(admin.client, ["kinesis", "sqs", "kinesisanalyticsv2"])
    pathlib.Path(directory, "strict.sql").write_text(STRICT)
    pathlib.Path(directory, "lenient.sql").write_text(LENIENT)
    queue = sqs.create_queue(QueueName="bad-clicks")["QueueUrl"]
    millrace("stream create clicks --shards 1")
    millrace("stream create counts --shards 1")
    millrace("analytics create clicks strict.sql --role analytics --checkpoint-seconds 5")
    millrace("analytics start clicks")
    next_minute()
    each_window_is_written_once()
    for step in (
        an_update_rescues_a_failing_job,
        a_start_continues_after_a_force_stop,
        a_failing_job_stops_and_continues,
        a_kept_checkpoint_lasts_as_long_as_its_snapshot,
    ):
        print(step.__name__, file=sys.stderr, flush=True)
        step()
