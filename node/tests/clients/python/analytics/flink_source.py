#!/usr/bin/env python3
"""The options of the Flink source and the syntax of scripts, each by its effect.

    flink_source.py [--long] URL

`--long` waits for a metric, and adds wrong scripts, each of which starts a JVM.
"""

import datetime
import json
import sys
from collections import Counter

from aws_kinesis_agg.aggregator import RecordAggregator

from analytics.flink_support import Application, Runner, failure, new_role, records, succeeded, until
from analytics.kinesis_proxy import UNAVAILABLE, error, start_proxy
from support.cluster import equal
from support.identities import allow, root

LOW, HIGH = "shardId-000000000000", "shardId-000000000001"
ACTIONS = ["DescribeStreamSummary", "ListShards", "GetShardIterator", "GetRecords", "PutRecords"]
SCRIPT = """
-- It's a comment; so is /* this
SET 'table.local-time-zone' = 'Asia/Tokyo';; /* and; 'this */
CREATE TABLE `out;put` (line STRING) WITH ('connector' = 'millrace', 'stream' = 'output', 'format' = 'raw');
CREATE TABLE words (
    arrival TIMESTAMP_LTZ(3) METADATA FROM 'timestamp', word STRING, `shard-id` STRING METADATA,
    `sequence-number` STRING METADATA, `partition-key` STRING METADATA
) WITH ('connector' = 'millrace', 'stream' = 'words', 'format' = 'raw');
CREATE TABLE events (
    `shard-id` STRING METADATA, ms BIGINT, t AS TO_TIMESTAMP_LTZ(NULLIF(ms, 0), 3), WATERMARK FOR t AS t
) WITH (
    'connector' = 'millrace', 'stream' = 'events', 'format' = 'csv', 'endpoints' = '{proxy}',
    'scan.poll-interval' = '100 ms', 'scan.watermark.idle-timeout' = '200 ms', 'scan.bad-records' = 'skip');
CREATE TABLE rare WITH (
    'connector' = 'millrace', 'stream' = 'rare', 'format' = 'csv', 'scan.watermark.silence-timeout' = '1 s'
) LIKE events (EXCLUDING OPTIONS);
CREATE TABLE unused WITH ('stream' = 'unused') LIKE rare;
CREATE VIEW silent AS SELECT * FROM rare UNION ALL SELECT * FROM unused;
EXECUTE STATEMENT SET BEGIN
    INSERT INTO `out;put` SELECT 'latest ' || word FROM words /*+ OPTIONS('scan.start' = 'LATEST') */;
    INSERT INTO `out;put` SELECT 'it''s;--since ' || word FROM words /*+ OPTIONS('scan.start' = '{since}') */;
END;
BEGIN STATEMENT SET;
    INSERT INTO `out;put` SELECT
        CONCAT_WS(' ', 'all', word, `partition-key`, `shard-id`, `sequence-number`, CAST(arrival AS STRING)) FROM words;
    INSERT INTO `out;put` SELECT 'window ' || CAST(SUM(ms) AS STRING)
        FROM TUMBLE(TABLE events, DESCRIPTOR(t), INTERVAL '1' SECOND) GROUP BY window_start, window_end;
END;
INSERT INTO `out;put` SELECT 'silent ' || CAST(SUM(ms) AS STRING)
    FROM TUMBLE(TABLE silent, DESCRIPTOR(t), INTERVAL '1' SECOND) GROUP BY window_start, window_end -- no semicolon
"""
TABLE = "CREATE TABLE t (a STRING)\nWITH ('connector' = 'millrace', 'stream' = 'words', 'format' = 'raw');\n"
WRONG = {
    "/* ; */ INSERT INTO t SELECT b FROM t": "line 3, column 30: Column 'b' not found",
    "INSERT INTO t\n  SELECT a FROM t WHERE )": 'line 4, column 25: Encountered ")"',
    "INSERT INTO t VALUES ('a');\n INSERT INTO t SELECT MAX(a) FROM t": "line 4, column 2: Table sink",
    "INSERT INTO t SELECT a FROM t /*+ OPTIONS('scan.start' = 'now') */": "line 3, column 1: 'scan.start' must be",
    "SET 'execution.checkpointing.dir' = 'file:///'": "line 3, column 1: SET accepts only",
    "SELECT a FROM t": "line 3, column 1: a script takes only",
}
admin = root([url for url in sys.argv[1:] if url != "--long"])
kinesis = admin.client("kinesis")


class Reads:
    """Counts the reads of each shard of `events`, and fails some."""

    def __init__(self):
        self.shards, self.counts, self.errors, self.unavailable = {}, Counter(), [], None

    def __call__(self, call):
        shard = call.input.get("ShardId") or self.shards.get(call.input.get("ShardIterator"))
        if call.operation == "GetRecords":
            self.counts[shard] += 1
            if shard == self.unavailable:
                return UNAVAILABLE
            if shard == LOW and self.errors:
                return error(self.errors.pop())
        status, output = call.forward()
        if iterator := output.get("ShardIterator") or output.get("NextShardIterator"):
            self.shards[iterator] = shard
        return status, output

    def wait(self, shard, count):
        goal = self.counts[shard] + count
        until(f"reads of {shard}", lambda: self.counts[shard] >= goal)


def put(stream, data, shard=LOW):
    kinesis.put_record(StreamName=stream, PartitionKey="key", Data=data, ExplicitHashKey=str(0 if shard == LOW else 3 << 126))


def stored_words():
    start = kinesis.get_shard_iterator(StreamName="words", ShardId=LOW, ShardIteratorType="TRIM_HORIZON")
    return kinesis.get_records(ShardIterator=start["ShardIterator"])["Records"]


def expect(kind, *wanted):
    def found():
        lines = (data.decode().split(" ", 1) for data in records(admin, "output"))
        return [rest for first, rest in lines if first == kind]

    until(f"{kind} {wanted}", lambda: len(found()) >= len(wanted))
    equal(found(), list(wanted), kind)


def start_positions_aggregates_and_metadata():
    def metadata(record):
        arrival = record["ApproximateArrivalTimestamp"].astimezone(datetime.timezone(datetime.timedelta(hours=9)))
        return f"{LOW} {record['SequenceNumber']} {arrival:%F %T.%f}"[:-3]

    expect("latest", "one", "two")
    expect("it's;--since", "second", "one", "two")
    first, second, packed = map(metadata, stored_words())
    expect("all", f"first key {first}", f"second key {second}", f"one a {packed}", f"two b {packed}")


def only_a_shard_that_answers_is_idle():
    put("events", "100")
    put("events", "1100")
    expect("window", "100")
    reads.unavailable = HIGH
    reads.wait(HIGH, 1)
    put("events", "1200", HIGH)
    put("events", "2100")
    reads.wait(LOW, 20)
    if "--long" in sys.argv:
        until("the outage to show as lag", lambda: application.metric("millisBehindLatest") > 5000)
    reads.unavailable = None
    expect("window", "100", "2300")


def reading_resumes_after_expiry_and_throttling():
    reads.errors += ["ExpiredIteratorException", "ProvisionedThroughputExceededException"]
    until("the errors", lambda: not reads.errors)
    put("events", "2200")
    put("events", "3100")
    expect("window", "100", "2300", "4300")


def bad_records_are_skipped():
    """The first cannot be parsed, and the second has no event time."""
    for data in "soon", "0", "4100":
        put("events", data)
    expect("window", "100", "2300", "4300", "3100")


def a_recreated_stream_fails_the_job():
    assert "to FAILED" not in application.logs(), application.logs()
    kinesis.delete_stream(StreamName="unused")
    kinesis.create_stream(StreamName="unused", ShardCount=1)
    until("the job's failure", lambda: "unused was deleted and created again" in application.logs())


for name in "words", "events", "rare", "unused", "output":
    kinesis.create_stream(StreamName=name, ShardCount=2 if name == "events" else 1)
put("words", "first")
put("rare", "500")
reads, aggregate = Reads(), RecordAggregator()
aggregate.add_user_record("a", "one")
aggregate.add_user_record("b", "two")
with Runner(admin):
    put("words", "second")
    since = stored_words()[1]["ApproximateArrivalTimestamp"].isoformat()
    role = new_role(admin, allow([f"kinesis:{action}" for action in ACTIONS]), allow("logs:*"))
    application = Application(admin, SCRIPT.format(proxy=start_proxy(admin.endpoints, reads), since=since), role=role)
    starting = application.call("start_application")
    # LATEST includes this record, although Flink is not reading yet.
    put("words", aggregate.clear_and_get().get_contents()[2])
    succeeded(application.outcome(starting))
    start_positions_aggregates_and_metadata()
    only_a_shard_that_answers_is_idle()
    reading_resumes_after_expiry_and_throttling()
    bad_records_are_skipped()
    expect("silent", "500")
    a_recreated_stream_fails_the_job()
    succeeded(application.stop(force=True))
    for statements, message in WRONG.items() if "--long" in sys.argv else ():
        found = failure(Application(admin, TABLE + statements).start())
        assert message in found and "\n" not in found, found
