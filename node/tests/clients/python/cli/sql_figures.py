#!/usr/bin/env python3
"""Compares `millrace sql` with `millrace bench`: sql_figures.py BINARY URL [RECORDS [BYTES]].

Start the cluster with --unlimited-shards.
"""

import json
import os
import subprocess
import sys
import time

import boto3

SHARDS, BATCH, STREAM = 4, 500, "sql_figures"
QUERY = f"SELECT data->>'city', count(*) AS n, sum(data->>'total') FROM {STREAM} GROUP BY 1"


def record(n, size):
    data = json.dumps({"id": n, "city": f"city-{n % 100}", "total": n % 997, "note": ""})
    return {"PartitionKey": f"{n:020}", "Data": data[:-2].ljust(size - 2, "x") + '"}'}


def main(binary, url, records=1_000_000, size=1024):
    def run(*words):
        command = [binary, *map(str, words), "--endpoint", url, "--output", "json"]
        began, process = time.monotonic(), subprocess.Popen(command, stdout=subprocess.PIPE)
        out = process.stdout.read()
        _, status, usage = os.wait4(process.pid, 0)
        assert status == 0, command
        return json.loads(out), time.monotonic() - began, usage

    keys = {"aws_access_key_id": "test", "aws_secret_access_key": "test"}
    kinesis = boto3.client("kinesis", "us-east-1", endpoint_url=url, **keys)
    run("stream", "create", STREAM, "--shards", SHARDS)
    try:
        for first in range(0, records, BATCH):
            batch = [record(n, size) for n in range(first, min(first + BATCH, records))]
            assert not kinesis.put_records(StreamName=STREAM, Records=batch)["FailedRecordCount"]
        for _ in range(3):
            rows, seconds, usage = run("sql", QUERY)
            assert sum(row["n"] for row in rows) == records
            cpu = usage.ru_utime + usage.ru_stime
            # Linux counts this script's memory at the fork as the child's first peak.
            print(f"sql: {records / seconds:,.0f} records/s, {cpu:.2f} CPU-s, at most {usage.ru_maxrss >> 10} MiB")
    finally:
        kinesis.delete_stream(StreamName=STREAM)
    load = ["--records", records, "--size", size, "--shards", SHARDS, "--connections", SHARDS]
    print("bench:", run("bench", "kinesis-get", *load, "--seconds", 5)[0])


if __name__ == "__main__":
    main(*sys.argv[1:3], *map(int, sys.argv[3:]))
