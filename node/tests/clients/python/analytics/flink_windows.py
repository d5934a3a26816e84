#!/usr/bin/env python3
"""Windows and a join on Flink equal a batch computation, through resharding and kills.

    flink_windows.py [--long] URL...

`--long` adds an outage of six minutes, and an update of the parallelism and of a constant.
A line `kill` asks for the next node to be killed. A line of input says that it runs again.
Event time comes from a counter, so the machine's load cannot make a record late.
"""

import contextlib
import itertools
import json
import os
import random
import signal
import sys
import threading
import time
from collections import Counter, defaultdict
from concurrent.futures import ThreadPoolExecutor

from botocore.exceptions import BotoCoreError, ClientError

from analytics.flink_support import Application, Runner, records, succeeded, until
from analytics.kinesis_proxy import UNAVAILABLE, start_proxy
from support.identities import root

OUTAGE_SECONDS = 360
KEYS = [f"user-{n}" for n in range(12)]
# Each round advances event time by a second. Its events are up to this much later.
DISORDER_MS = 2_000
OUTPUTS = ["copies", "tumbling", "hopping", "sessions", "joined"]
SCRIPT = """
CREATE TABLE clicks (
    who STRING, n BIGINT, ms BIGINT, t AS TO_TIMESTAMP_LTZ(ms, 3),
    WATERMARK FOR t AS t - INTERVAL '2' SECOND
) WITH ('connector' = 'millrace', 'stream' = 'clicks', 'format' = 'json', 'scan.watermark.idle-timeout' = '1 s');
CREATE TABLE orders WITH ('stream' = 'orders') LIKE clicks;
CREATE TABLE joined (who STRING, a BIGINT, b BIGINT)
    WITH ('connector' = 'millrace', 'stream' = 'joined', 'format' = 'json', 'sink.partition-key' = 'who');
CREATE TABLE copies WITH ('stream' = 'copies', 'endpoints' = '{proxy}') LIKE joined;

INSERT INTO copies SELECT who, n, ms FROM clicks WHERE n > {constant};
INSERT INTO joined SELECT c.who, c.n, o.n FROM clicks c JOIN orders o
    ON c.who = o.who AND o.t BETWEEN c.t AND c.t + INTERVAL '3' SECOND;
""" + "".join(
    f"""
CREATE TABLE {name} (total BIGINT, events BIGINT) WITH ('stream' = '{name}') LIKE joined;
INSERT INTO {name} SELECT who, MIN(ms), MAX(ms), SUM(n), COUNT(*) FROM {windows} GROUP BY who, window_start, window_end;
"""
    for name, windows in {
        "tumbling": "TUMBLE(TABLE clicks, DESCRIPTOR(t), INTERVAL '5' SECOND)",
        "hopping": "HOP(TABLE clicks, DESCRIPTOR(t), INTERVAL '2' SECOND, INTERVAL '6' SECOND)",
        "sessions": "SESSION(TABLE clicks PARTITION BY who, DESCRIPTOR(t), INTERVAL '3' SECOND)",
    }.items()
)
admin = root([url for url in sys.argv[1:] if url != "--long"])
kinesis = admin.client("kinesis", retries={"mode": "legacy", "max_attempts": 12})


class Producer:
    """Writes each event exactly once, as an idempotent producer."""

    def __init__(self):
        self.round, self.sent, self.stopping = 0, defaultdict(list), threading.Event()
        self.nodes = [admin.client("kinesis", n, retries={"max_attempts": 0}) for n in range(len(admin.endpoints))]
        for node in self.nodes:
            node.meta.events.register("before-sign", self.identify)

    def identify(self, request, **_):
        request.headers["x-millrace-producer-id"] = "the-input-of-the-windows"
        request.headers["x-millrace-producer-sequence"] = str(self.round)

    def put(self, stream, events):
        def attempt():
            try:
                return random.choice(self.nodes).put_records(StreamName=stream, Records=batch)["FailedRecordCount"] == 0
            except (BotoCoreError, ClientError) as error:
                print(f"retrying a put: {error}", file=sys.stderr)

        batch = [{"PartitionKey": who, "Data": json.dumps({"who": who, "n": n, "ms": ms})} for who, n, ms in events]
        until(f"a put to {stream}", attempt)
        self.sent[stream] += events

    def run(self):
        dice = random.Random(43)
        while not self.stopping.wait(0.2):
            for stream, count in ("clicks", 6), ("orders", 2):
                stamp = lambda: 1_800_000_000_000 + self.round * 1000 + dice.randrange(DISORDER_MS)
                self.put(stream, [(who, self.round, stamp()) for who in dice.sample(KEYS, count)])
            self.round += 1
        # This closes all other windows, provided that the other shards become idle.
        self.put("clicks", [("end", self.round, 1_900_000_000_000)])

    def write_more(self):
        goal = self.round + 10
        until("more input", lambda: self.round >= goal)


class Commits:
    """Loses the replies to one stored commit, so that Flink must repeat it after a restore."""

    def __init__(self):
        self.is_losing, self.lost, self.stored = False, None, set()

    def __call__(self, call):
        status, output = call.forward()
        if output.get("FailedRecordCount") == 0:
            commit = call.headers["x-millrace-producer-id"], call.headers["x-millrace-producer-sequence"]
            if self.is_losing:
                self.lost = commit
                return UNAVAILABLE
            self.stored.add(commit)
        return status, output

    @contextlib.contextmanager
    def interrupted(self):
        self.lost, self.is_losing = None, True
        until("a commit", lambda: self.lost)
        yield
        self.is_losing = False
        until("the repeat of the commit", lambda: self.lost in self.stored)


def batch_results(clicks, orders):
    windows = {name: defaultdict(list) for name in ("tumbling", "hopping", "sessions")}
    results = {"copies": clicks, "joined": []}
    for key in KEYS:
        events = sorted((ms, n) for who, n, ms in clicks if who == key)
        ordered = [(ms, n) for who, n, ms in orders if who == key]
        session = previous = 0
        for ms, n in events:
            session, previous = session + (ms - previous > 3000), ms
            windows["sessions"][key, session].append((ms, n))
            windows["tumbling"][key, ms // 5000].append((ms, n))
            for hop in range(3):
                windows["hopping"][key, ms // 2000 - hop].append((ms, n))
            results["joined"] += [(key, n, order) for at, order in ordered if ms <= at <= ms + 3000]
    for name, groups in windows.items():
        results[name] = [(key, of[0][0], of[-1][0], sum(n for _, n in of), len(of)) for (key, _), of in groups.items()]
    return results


def rows(stream):
    return [tuple(json.loads(data).values()) for data in records(admin, stream)]


def reshard(stream):
    """Splits the only open shard, or merges the two. Two shards have different readers."""
    shards = kinesis.list_shards(StreamName=stream, ShardFilter={"Type": "AT_LATEST"})["Shards"]
    match [shard["ShardId"] for shard in shards]:
        case [only]:
            kinesis.split_shard(StreamName=stream, ShardToSplit=only, NewStartingHashKey=str(1 << 127))
        case [left, right]:
            kinesis.merge_shards(StreamName=stream, ShardToMerge=left, AdjacentShardToMerge=right)
    kinesis.get_waiter("stream_exists").wait(StreamName=stream, WaiterConfig={"Delay": 0.2, "MaxAttempts": 1000})
    producer.write_more()


def catch_up(after):
    """Waits until a window closes that has input from now on."""
    newest = producer.sent["clicks"][-1][2]
    until(f"windows after {after}", lambda: any(row[2] > newest for row in rows("tumbling")))
    print(f"round {producer.round}: windows close after {after}", file=sys.stderr)


def short_faults():
    reshard("clicks")
    input("kill\n")
    reshard("orders")
    catch_up("a split, a node's kill and a merge")
    with commits.interrupted():
        (jvm,) = runner.jvms()
        os.kill(jvm, signal.SIGKILL)
        # The next Flink finds a backlog in three generations of shards.
        reshard("clicks")
        input("kill\n")
        reshard("clicks")
    catch_up("Flink's kill")


def long_faults():
    with commits.interrupted():
        jvms = runner.jvms()
        runner.kill()
        for jvm in jvms:
            with contextlib.suppress(ProcessLookupError):
                os.kill(jvm, signal.SIGKILL)
        # Nodes remember ordinary calls for five minutes, so this time must really pass.
        for stream in "clicks", "orders", "copies", "clicks":
            time.sleep(OUTAGE_SECONDS / 4)
            reshard(stream)
            input("kill\n")
        runner.start()
    catch_up("the outage")
    for parallelism in 1, 3:
        scale = {"ConfigurationTypeUpdate": "CUSTOM", "ParallelismUpdate": parallelism}
        code = {"TextContentUpdate": SCRIPT.format(proxy=proxy, constant=-1 - parallelism)}
        change = {
            "ApplicationCodeConfigurationUpdate": {"CodeContentUpdate": code},
            "FlinkApplicationConfigurationUpdate": {"ParallelismConfigurationUpdate": scale},
        }
        version = application.describe()["ApplicationVersionId"]
        update = application.call("update_application", CurrentApplicationVersionId=version, ApplicationConfigurationUpdate=change)
        reshard("clicks")
        succeeded(application.outcome(update))
        catch_up(f"an update to parallelism {parallelism}")


def verify():
    expected = batch_results(**producer.sent)
    for name in OUTPUTS:
        wanted = Counter(expected[name])
        # A wrong row ends the wait, too.
        until(f"all of {name}", lambda: not Counter(rows(name)) < wanted)
    # A stop commits whatever Flink still holds.
    succeeded(application.stop())
    for name in OUTPUTS:
        found, wanted = Counter(rows(name)), Counter(expected[name])
        assert found == wanted, f"{name}: missing {list(wanted - found)[:9]}, surplus {list(found - wanted)[:9]}"
        print(f"{name}: {found.total()} rows, as in the batch", file=sys.stderr)
    for earlier, later in itertools.pairwise(sorted(rows("copies"), key=lambda row: row[0])):
        assert earlier < later, f"out of order: {earlier} before {later}"


for name in "clicks", "orders", *OUTPUTS:
    kinesis.create_stream(StreamName=name, ShardCount=2 if name == "orders" else 1)
producer, commits = Producer(), Commits()
proxy = start_proxy(admin.endpoints, commits)
with Runner(admin) as runner, ThreadPoolExecutor(1) as thread:
    application = Application(admin, SCRIPT.format(proxy=proxy, constant=-1), parallelism=2)
    succeeded(application.start())
    producing = thread.submit(producer.run)
    try:
        until("the first output", lambda: commits.stored)
        short_faults()
        if "--long" in sys.argv:
            long_faults()
    finally:
        producer.stopping.set()
    producing.result()
    verify()
