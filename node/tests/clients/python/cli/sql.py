#!/usr/bin/env python3
"""`millrace sql` and DiscoverInputSchema: sql.py URL, with the variables of commands.py."""

import csv
import io
import json
import os
import pty
import select
import shlex
import signal
import sqlite3

from aws_kinesis_agg.aggregator import AggRecord

from cli.shell import DENIED, NOT_FOUND, ROOT, USAGE, Shell, proxy, says
from support.cluster import check, equal, main, rejected
from support.identities import allow, policy, unique
from support.wait import until


class Sql(Shell):
    def for_one_check(self):
        own = Sql(ROOT.account())
        own.kinesis = own.caller.client("kinesis")
        return own

    def stream(self, name, records, shards=1):
        self(f"stream create {name} --shards {shards}")
        self.put(name, records)
        return f"arn:aws:kinesis:us-east-1:{self.caller.account_id}:stream/{name}"

    def put(self, name, records):
        encoded = [it if isinstance(it, bytes) else json.dumps(it).encode() for it in records]
        left = [{"PartitionKey": str(n % 7), "Data": data} for n, data in enumerate(encoded)]
        while left:
            results = self.kinesis.put_records(StreamName=name, Records=left[:500])["Records"]
            left[:500] = [it for it, result in zip(left, results) if "ErrorCode" in result]

    def reshard(self, name, count):
        self.kinesis.update_shard_count(StreamName=name, TargetShardCount=count, ScalingType="UNIFORM_SCALING")
        self.kinesis.get_waiter("stream_exists").wait(StreamName=name, WaiterConfig={"Delay": 0.1, "MaxAttempts": 900})

    def rows(self, query, flags=""):
        return [tuple(row.values()) for row in self.json(f"sql {shlex.quote(query)} {flags}")]

    def calls(self, operation, query):
        """The rows of a query, and the inputs of its calls."""
        inputs = []
        with proxy(operation, inputs.append) as endpoint:
            return self.rows(query, endpoint), inputs


@check
def results_equal_those_of_plain_sqlite(run):
    run.stream("a", [{"id": n % 9, "t": f'é"{n % 3}', "in": {"x y": [n, 1.5, True]}} for n in range(40)] + [{}], 2)
    run.stream("b", [{"id": it} for it in [1, 1, 2.0, "3", None, 5, 99, 2**62]], 2)
    plain = sqlite3.connect(":memory:")
    for name in "ab":
        plain.execute(f"CREATE TABLE {name}(shard TEXT, sequence_number TEXT, partition_key TEXT, arrived TEXT, data)")
        plain.executemany(f"INSERT INTO {name} VALUES (?, ?, ?, ?, ?)", run.rows(f"SELECT * FROM {name}"))
    pairs = "SELECT a.data x, b.data y FROM a"
    for query in [
        "SELECT data->>'t', count(*), sum(data->>'id') FROM a GROUP BY 1",
        """SELECT data->>'$.in."x y"[#-1]', data->'in'->'x y'->>1, json_array(data->'t'), 'data->>''t''' FROM a""",
        """SELECT value, json_extract(data, '$.t') FROM a, json_each(data->'$.in."x y"')""",
        "SELECT data->>'in', data->'$' FROM a",
        f"{pairs} FULL JOIN b ON a.data->>'id' = b.data->>'id'",
        f"{pairs} JOIN b ON a.partition_key = b.data->>'id'",
        f"{pairs} LEFT JOIN b ON CAST(a.data->>'id' AS INTEGER) = b.data->>'id'",
        f"{pairs} JOIN b ON a.data->>'id' = b.data->>'id' OR a.partition_key = b.partition_key",
        "SELECT (SELECT count(*) FROM b WHERE b.arrived >= x.arrived) FROM b x",
        "SELECT data FROM a WHERE data->>'id' IN (SELECT data->>'id' FROM (SELECT * FROM b))",
        "SELECT data FROM a WHERE shard = 'shardId-000000000001' AND partition_key IN (1, 2, 3)",
    ]:
        expected = sorted(plain.execute(query), key=repr)
        assert expected, query
        equal(sorted(run.rows(query), key=repr), expected, query)


@check
def any_data_can_be_queried_and_printed(run):
    aggregate = AggRecord()
    for key in "xy":
        aggregate.add_user_record(key, '{"n": 1}')
    text = '\x1b[2J\x9b,"\n'
    arn = run.stream("odd-one.s", [b"\xff\x00", text.encode(), b'{"n": 1', aggregate.get_contents()[2]])
    rows = run.rows(f"""SELECT partition_key, subsequence_number, data->>'n', data->'n' FROM "{arn}" """)
    equal(rows, [*((key, 0, None, None) for key in "012"), ("x", 0, 1, "1"), ("y", 1, 1, "1")])
    line = "sql 'SELECT data FROM [odd-one.s] LIMIT 2'"
    equal(run.json(line), [{"data": "/wA="}, {"data": text}])
    equal(list(csv.reader(io.StringIO(run(f"{line} --output csv")))), [["data"], ["/wA="], [text]])
    assert not {"\x1b", "\x9b"} & set(run(line) + run(f"{line} --output json"))


@check
def a_query_reads_only_what_it_needs(run):
    run.stream("s", [{"n": n} for n in range(500)])
    [(last,)] = run.rows("SELECT max(arrived) FROM s")
    run.put("s", [{"n": 500}])
    rows, [call] = run.calls("GetShardIterator", f"SELECT data->>'n' FROM s WHERE arrived > '{last}'")
    equal((rows, call["ShardIteratorType"]), ([(500,)], "AT_TIMESTAMP"))
    equal(run.rows(f"SELECT count(*) FROM s WHERE arrived BETWEEN ago('1h') AND '{last}'"), [(500,)])
    equal(run.rows("SELECT * FROM s WHERE arrived > '2999'"), [])
    _, [call] = run.calls("GetShardIterator", "SELECT count(*) FROM s WHERE arrived >= '1970-01-2'")
    equal(round(call["Timestamp"]), 19 * 86_400)
    lagging_clock = iter(["InvalidArgumentException"])
    with proxy("GetShardIterator", lambda _: next(lagging_clock, None)) as endpoint:
        equal(run.rows("SELECT count(*) FROM s WHERE arrived > ago('1h')", endpoint), [(501,)])
    rows, calls = run.calls("GetRecords", "SELECT * FROM s WHERE arrived < '2001'")
    equal((rows, {call["Limit"] for call in calls}), ([], {200}), "only the first page")
    rows, calls = run.calls("ListShards", "SELECT a.* FROM s a JOIN s b ON a.data->>'n' = b.data->>'n'")
    equal((len(rows), len(calls)), (501, 3))


@check
def a_scan_survives_faults_and_ends_behind_fast_producers(run):
    run.stream("s", range(300))
    faults = iter([None, "lost", "ExpiredIteratorException", "ProvisionedThroughputExceededException"])

    def disturb(request):
        run.put("s", [-1])
        return next(faults, None)

    with proxy("GetRecords", disturb, {"MillisBehindLatest": 1}) as endpoint:
        equal(run.rows("SELECT data FROM s WHERE data != '-1'", endpoint), [(str(n),) for n in range(300)])
    equal(list(faults), [])


@check
def following_keeps_the_order_through_a_split_and_a_merge(run):
    run.stream("s", [0])
    query, started = "SELECT data FROM s WHERE partition_key IN ('0', '1', '2') LIMIT 9", []
    with proxy("GetRecords", started.append) as endpoint:
        with run.start(f"sql --follow --output json {endpoint} {shlex.quote(query)}") as process:
            until("the first read", lambda: started)
            run.put("s", [1] * 7)
            assert select.select([process.stdout], [], [], 120)[0], "no row before the end"
            for number, shards in [(2, 2), (3, 1)]:
                run.reshard("s", shards)
                run.put("s", [number] * 7)
            lines = process.communicate(timeout=120)[0].splitlines()
    equal([json.loads(line)["data"] for line in lines], list("111222333"))
    equal(run.rows("SELECT group_concat(data, '') FROM s"), [("0" + "1" * 7 + "2" * 7 + "3" * 7,)])
    for query in ["count(*) FROM s", "* FROM s ORDER BY data", "* FROM s, s t", "data FROM s GROUP BY 1"]:
        run(f"sql --follow 'SELECT {query}'", USAGE)
        says(run.errors, "Flink")


@check
def errors_have_a_position_and_an_exit_code(run):
    run.stream("s", [1])
    run("sql 'SELECT 1; -- ;\nSELECT dta FROM s'", USAGE)
    says(run.errors, "no such column: dta at line 2, column 8")
    run("""sql 'SELECT "dta" FROM s'""", USAGE)
    run("sql 'CREATE TABLE t(x)'", USAGE)
    run("sql 'SELECT * FROM missing'", NOT_FOUND)
    run("sql 'SELECT * FROM s WHERE arrived > 5'", 1)
    says(run.errors, "ago(")
    Sql(run.caller.user(allow("kinesis:ListShards")))("sql 'SELECT * FROM s'", DENIED)


@check
def the_prompt_cancels_and_remembers(run):
    keyboard, terminal = pty.openpty()

    def enter(keys, *expected):
        os.write(keyboard, keys.encode())
        for text in expected:
            shown = b""
            while not shown.endswith(text.encode()):
                assert select.select([keyboard], [], [], 120)[0], (text, shown)
                shown += os.read(keyboard, 1)

    streams = dict.fromkeys(["stdin", "stdout", "stderr"], terminal)
    with run.start("sql", **streams) as process:
        enter("", "sql> ")
        enter("WITH t(n) AS (SELECT 1 UNION ALL SELECT n FROM t) SELECT count(*) FROM t;\n", "records read")
        process.send_signal(signal.SIGINT)
        enter("", "interrupted", "sql> ")
        enter("SELECT 6 -- six\n* 7;\n", "42", "sql> ")
    with run.start("sql", **streams) as process:
        enter("", "sql> ")
        enter("\x1b[A\x1b[D0\n", "420", "sql> ")
        enter("exit\n")
        equal(process.wait(120), 0)


@check
def schemas_are_discovered_with_the_rights_of_a_role(run):
    iam, s3, bucket = run.caller.client("iam"), run.caller.client("s3"), unique("samples")
    trust = {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "kinesisanalytics.amazonaws.com"}}
    role = iam.create_role(RoleName="r", AssumeRolePolicyDocument=policy(trust))["Role"]["Arn"]
    client = run.caller.client("kinesisanalyticsv2")

    def discover(**source):
        reply = client.discover_input_schema(ServiceExecutionRole=role, **source)
        return [" ".join(it.values()) for it in reply["InputSchema"]["RecordColumns"]], reply["ParsedInputRecords"]

    stream = {"ResourceARN": run.stream("s", [{"id": 1, "to": {"id": "Paris"}}, b"\xff", {"id": 2**40, "ok": True}])}
    s3.create_bucket(Bucket=bucket)
    s3.put_object(Bucket=bucket, Key="k", Body=b"n;unit price;note\r\n" + b'1;2.5;"a;""b"\r\n' * 30_000)
    file = {"S3Configuration": {"BucketARN": f"arn:aws:s3:::{bucket}", "FileKey": "k"}}
    for source in [stream, file, {}]:
        rejected("InvalidArgumentException", discover, **source)
    iam.put_role_policy(RoleName="r", PolicyName="p", PolicyDocument=policy(allow(["kinesis:Get*", "s3:GetObject"])))
    columns = ["id $.id BIGINT", "ok $.ok BOOLEAN", "id_2 $.to.id VARCHAR(8)"]
    equal(discover(**stream), (columns, [["1", "", "Paris"], [str(2**40), "true", ""]]))
    equal(discover(**file), (["n INTEGER", "unit_price DOUBLE", "note VARCHAR(4)"], [["1", "2.5", 'a;"b']] * 99))
    now = {"InputStartingPosition": "NOW"}
    rejected("UnableToDetectSchemaException", discover, **stream, InputStartingPositionConfiguration=now)


if __name__ == "__main__":
    main(lambda _: Sql(ROOT))
