"""Sends clicks out of order, kills everything once, and compares the files with the clicks."""

import json
import pathlib
import random
import subprocess
from collections import defaultdict
from datetime import datetime, timedelta

import duckdb
import mistakes
import pipeline
from harness import access
from harness.dev import Dev
from harness.queues import client
from harness.trouble import Trouble, until
from harness.verdict import Verdict

START, MINUTES, CLICKS_A_SECOND = datetime(2026, 3, 1, 12), 9, 10
PAGES, VISITORS = ["/", "/cart", "/help", "/tea"], 200
WAIT_SECONDS = 300


def play(stage):
    cluster, copy = Dev(stage), stage.own_directory("copy")

    def millrace(*words):
        print("$ millrace", *words, flush=True)
        here = {"env": cluster.environment(cluster.root), "cwd": stage.directory}
        if subprocess.run([stage.millrace, *words], **here).returncode:
            raise Trouble(f"millrace {words[0]} failed")

    def wait_for(minutes):
        def arrived():
            rows = delivered(client(cluster, "s3"), copy)
            return len({row[:2] for row in rows}) >= minutes * len(PAGES) and rows

        return until(f"{minutes} minutes are in the bucket", arrived, WAIT_SECONDS, pause=1)

    script = pathlib.Path(pipeline.__file__).with_name("counts.sql").read_text()
    if stage.breakage:
        script = script.replace(*mistakes.MISTAKES[stage.breakage])
    (stage.directory / "counts.sql").write_text(script)
    millrace("flink", "install")
    nodes = cluster.start("cluster")
    pipeline.create(lambda service: client(cluster, service))
    putting = access.allow("kinesis", "stream/clicks", "PutRecords")
    site = cluster.client_of_user("site", "kinesis", putting)

    # Each part ends just after a full minute, while clicks of that minute are still on their way.
    clicks = make_clicks()
    first, second = [(minutes * 60 + 2) * CLICKS_A_SECOND for minutes in (3, 6)]
    settings = ["--role", pipeline.ROLE, "--checkpoint-seconds", "2"]
    millrace("analytics", "create", "counter", "counts.sql", *settings)
    millrace("analytics", "start", "counter")
    send(site, clicks[:first])
    wait_for(2)
    print("all nodes and Flink are killed and started again", flush=True)
    nodes.kill()
    cluster.start("restarted")
    send(site, clicks[first:second])
    wait_for(5)
    millrace("analytics", "update", "counter", "--parallelism", "2")
    send(site, clicks[second:])
    rows = wait_for(MINUTES)
    millrace("analytics", "stop", "counter")
    millrace("analytics", "show", "counter")
    millrace("sql", "SELECT data->>'page' page, sum(data->>'clicks') clicks FROM counts GROUP BY 1")
    return judge(clicks, rows)


def make_clicks():
    """Each takes up to 8 seconds to arrive. Half a minute more closes the last window."""
    seconds = [number // CLICKS_A_SECOND for number in range((MINUTES * 60 + 30) * CLICKS_A_SECOND)]
    return [
        {
            "page": random.choice(PAGES),
            "visitor": random.randrange(VISITORS),
            "clicked": START + timedelta(seconds=second),
        }
        for second in sorted(seconds, key=lambda second: second + random.uniform(0, 8))
    ]


def send(kinesis, clicks):
    for start in range(0, len(clicks), 100):
        records = [
            {"PartitionKey": str(click["visitor"]), "Data": json.dumps(click, default=str)}
            for click in clicks[start : start + 100]
        ]

        def is_stored():
            results = kinesis.put_records(StreamName="clicks", Records=records)["Records"]
            records[:] = [one for one, result in zip(records, results) if "ErrorCode" in result]
            return not records

        until("the clicks are stored", is_stored, WAIT_SECONDS)


def delivered(s3, directory):
    """DuckDB reads a local copy, because it would download an extension to read S3."""
    files = []
    for entry in s3.list_objects_v2(Bucket=pipeline.BUCKET).get("Contents", []):
        files.append(str(directory / entry["Key"].replace("/", "-")))
        s3.download_file(pipeline.BUCKET, entry["Key"], files[-1])
    query = "SELECT minute(window_start), page, clicks, visitors FROM read_parquet(?) ORDER BY ALL"
    return duckdb.execute(f"SET TimeZone = 'UTC'; {query}", [files]).fetchall() if files else []


def judge(clicks, rows):
    windows = defaultdict(list)
    for click in clicks:
        if click["clicked"].minute < MINUTES:
            windows[click["clicked"].minute, click["page"]].append(click["visitor"])
    expected = sorted((*key, len(seen), len(set(seen))) for key, seen in windows.items())
    print()
    verdict = Verdict()
    verdict.equal("each minute and page has one row", [row[:2] for row in rows], sorted(windows))
    verdict.none("each row has the right clicks and visitors", set(rows) - set(expected))
    total = sum(map(len, windows.values()))
    return verdict.speak(f"{total} clicks were counted once each, through a crash and an update.")
