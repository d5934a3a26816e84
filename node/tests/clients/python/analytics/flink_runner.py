#!/usr/bin/env python3
"""The runner on real Flink: flink_runner.py SCENARIO (PORT | ENDPOINT...), with MILLRACE_BINARY."""

import json
import os
import pathlib
import signal
import sys
import tempfile
import urllib.request

from analytics.flink_support import Application, Runner, dev, failure, jvms, records, state_in_s3, succeeded, until
from analytics.kinesis_proxy import UNAVAILABLE, error, start_proxy
from lambda_.functions import is_running
from support.admin import Admin
from support.cluster import equal, rejected
from support.identities import root, unique

# With this interval, only the runner starts checkpoints.
A_WEEK_MS = 7 * 24 * 3600 * 1000


class Counter(Application):
    """Numbers its input. Lost state, lost records and repeated ones all show in its output."""

    def __init__(self, admin, options="", **settings):
        self.kinesis, self.input, self.output = admin.client("kinesis"), unique("in"), unique("out")
        self.options, self.expected = options, []
        for stream in (self.input, self.output):
            self.kinesis.create_stream(StreamName=stream, ShardCount=1)
        super().__init__(admin, self.script(), **settings)

    def script(self, tag="old", total="COUNT(n)"):
        connector = f"'connector' = 'millrace', 'format' = 'json'{self.options}"
        return f"""CREATE TABLE numbers (n INT, t AS PROCTIME()) WITH ({connector}, 'stream' = '{self.input}');
            CREATE TABLE counted (n INT, seen INT, tag STRING) WITH ({connector}, 'stream' = '{self.output}');
            INSERT INTO counted SELECT n, CAST({total} OVER (ORDER BY t) AS INT), '{tag}' FROM numbers;"""

    def put(self, tag="old"):
        n = len(self.expected) + 1
        self.kinesis.put_record(StreamName=self.input, PartitionKey="key", Data=json.dumps({"n": n}))
        self.expected.append({"n": n, "seen": n, "tag": tag})

    def written(self):
        return sorted(map(json.loads, records(self.admin, self.output)), key=lambda row: row["n"])

    def counts(self, tag="old"):
        self.put(tag)
        until("the output", lambda: any(row["n"] == len(self.expected) for row in self.written()))
        equal(self.written(), self.expected)


def files(runner, pattern):
    return list(runner.state.glob(pattern))


def ends(jvm):
    until("the JVM's end", lambda: not is_running(jvm))


def basics(admin):
    counter = Counter(admin)
    for variables, advice in [({"MILLRACE_FLINK_HOME": "/absent"}, "millrace flink install"), ({"PATH": "/absent", "JAVA_HOME": "/absent"}, "JDK")]:
        with Runner(admin, **variables):
            message = rejected("InvalidRequestException", counter.start)
            assert advice in message, message
    with Runner(admin) as runner:
        wrong = Application(admin, counter.script(total="COUNT(absent)"))
        error = failure(wrong.start())
        assert "line 3, column 54" in error and "absent" in error and "\tat " not in error, error
        equal((wrong.describe()["ApplicationStatus"], runner.jvms()), ("READY", []))

        succeeded(counter.start())
        counter.counts()
        snapshot = counter.snapshot("early")
        equal(snapshot["SnapshotStatus"], "READY")
        counter.counts()
        [jvm] = runner.jvms()
        os.kill(jvm, signal.SIGKILL)
        counter.counts()
        succeeded(counter.stop())
        equal((runner.jvms(), len(files(runner, "*/snapshots/*"))), ([], 2))

        counter.call("delete_application_snapshot", SnapshotName="early", SnapshotCreationTimestamp=snapshot["SnapshotCreationTimestamp"])
        until("the snapshot's removal", lambda: len(files(runner, "*/snapshots/*")) == 1)
        counter.delete()
        wrong.delete()
        until("the removal of all files", lambda: sorted(os.listdir(runner.state)) == ["id", "index"])


def updates(admin):
    with Runner(admin) as runner:
        counter = Counter(admin)
        succeeded(counter.start())
        counter.counts()
        succeeded(counter.update(counter.script("new")))
        counter.counts("new")
        error = failure(counter.update(counter.script("bad", "MAX(CAST(n AS STRING))")))
        assert "state" in error.lower() and "\tat " not in error, error
        counter.wait("RUNNING")
        counter.counts("new")
        until("the removal of old runs", lambda: len(files(runner, "*/runs/*")) == 1)
        counter.delete()
        equal(runner.jvms(), [])

        bounded = Application(admin, "CREATE TABLE t (n INT) WITH ('connector' = 'blackhole'); INSERT INTO t VALUES (1);")
        succeeded(bounded.start())
        bounded.wait("READY")
        equal((runner.jvms(), len(files(runner, "*/runs/*/*/started"))), ([], 1))


def in_s3(admin):
    counter, (arguments, keys) = Counter(admin), state_in_s3()
    # State goes into files of its own, as large state does.
    flag = "-Dexecution.checkpointing.data-inline-threshold=0"
    with Runner(admin, flag, **arguments) as runner:
        succeeded(counter.start())
        counter.counts()
        os.kill(*runner.jvms(), signal.SIGKILL)
        counter.counts()
        succeeded(counter.stop())
    assert any("/snapshots/" in key and key.endswith("/_metadata") for key in keys()), keys()
    with Runner(admin, flag, **arguments):
        succeeded(counter.start())
        counter.counts()
        assert os.environ["STORE_SECRET"] not in counter.logs()
        counter.delete()
        until("the removal of all files", lambda: [key[:9] for key in keys()] == ["flink/id/"])


def takeovers(admin):
    counter = Counter(admin)
    with Runner(admin) as first:
        succeeded(counter.start())
        with Runner(admin, state=first.state) as second:
            counter.counts()
            [jvm], [] = first.jvms(), second.jvms()
            first.process.send_signal(signal.SIGSTOP)
            [successor] = until("the takeover", second.jvms)
            assert not is_running(jvm), "the JVM of a frozen runner outlived its lease"
            first.process.send_signal(signal.SIGCONT)
            counter.counts()
            equal((first.jvms(), second.jvms()), ([], [successor]))
            second.kill()
            ends(successor)
            counter.counts()


def interrupted_stops(admin):
    """The JVM dies after a stop's snapshot: before its sink has written, after that, and by a force stop."""
    reads, writes, fault = [], [], None

    def intercept(call):
        if call.operation == "PutRecords" and fault:
            writes.append(fault == "lost reply" and call.forward())
            return UNAVAILABLE
        status, output = call.forward()
        if call.operation == "GetRecords":
            reads.append(output.get("Records"))
        return status, output

    counter = Counter(admin, f", 'endpoints' = '{start_proxy(admin.endpoints, intercept)}'", checkpoint_ms=A_WEEK_MS)
    with Runner(admin) as runner:
        for next_fault in ("lost request", "lost reply"):
            succeeded(counter.start())
            reads, writes, fault = [], [], next_fault
            counter.put()
            until("the job to read", lambda: any(reads[:-3]))
            stop = counter.call("stop_application")
            until("the commit", lambda: writes)
            [jvm] = runner.jvms()
            os.kill(jvm, signal.SIGKILL)
            ends(jvm)
            fault = None
            succeeded(counter.outcome(stop))
            equal(counter.written(), counter.expected)

        succeeded(counter.start())
        reads, writes, fault = [], [], "lost request"
        counter.put()
        until("the job to read", lambda: any(reads[:-3]))
        counter.call("stop_application")
        until("the commit", lambda: writes)
        succeeded(counter.stop(force=True))
        fault = None
        succeeded(counter.start())
        equal(counter.written(), counter.expected)


def recoveries(admin):
    """A job is no longer failing once the cause is gone."""
    is_denied = False

    def intercept(call):
        return error("AccessDeniedException") if is_denied and call.operation == "GetRecords" else call.forward()

    def trouble():
        [found] = Admin(admin.client("sqs")).call("GetOverview", Kinds=["application"])["Resources"]
        return found.get("Trouble", {})

    counter = Counter(admin, f", 'endpoints' = '{start_proxy(admin.endpoints, intercept)}'")
    with Runner(admin):
        succeeded(counter.start())
        counter.counts()
        is_denied = True
        until("the failure", lambda: trouble().get("Severity") == "critical")
        assert "AccessDenied" in trouble()["Summary"], trouble()
        is_denied = False
        counter.counts()
        until("the recovery", lambda: not trouble())


def in_dev(port):
    installed = os.environ.get("MILLRACE_FLINK_HOME", pathlib.Path.home() / ".cache/millrace/flink")
    with tempfile.TemporaryDirectory() as directory:
        home, data = pathlib.Path(directory, "home"), pathlib.Path(directory, "data")
        with dev(port, f"--data-dir={data}", MILLRACE_FLINK_HOME=home) as admin:
            admin.client("kinesisanalyticsv2").list_applications()
            assert not (data / "flink-state").exists(), "the runner started without need"
            counter = Counter(admin)
            assert "millrace flink install" in rejected("InvalidRequestException", counter.start)
            home.symlink_to(installed)

            def accepted():
                try:
                    return counter.start()
                except counter.api.exceptions.InvalidRequestException:
                    return None

            succeeded(until("dev to notice the installation", accepted))
            counter.counts()
            [jvm] = jvms(admin.process)
        ends(jvm)
        with dev(port, f"--data-dir={data}") as admin:
            counter.counts()
            for name in ("uptime", "numRestarts", "lastCheckpointSize", "numRecordsIn", "numRecordsOut"):
                until(name, lambda: counter.metric(name) > 0)
            until("the lag", lambda: counter.metric("millisBehindLatest") >= 0)
            [jvm] = jvms(admin.process)
            urllib.request.urlopen(f"{admin.endpoints[0]}/_millrace/reset", b"").close()
            ends(jvm)
            assert not (data / "flink-state").exists()
            succeeded(Counter(admin).start())


if sys.argv[1] == "in_dev":
    in_dev(sys.argv[2])
else:
    {it.__name__: it for it in (basics, in_s3, updates, takeovers, interrupted_stops, recoveries)}[sys.argv[1]](root(sys.argv[2:]))
