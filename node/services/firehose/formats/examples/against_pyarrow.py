#!/usr/bin/env python3
"""Compares JSON to Parquet with single-threaded pyarrow. Fails below half of its rate.

    cargo build --release -p node-formats --example to_parquet
    against_pyarrow.py target/release/examples/to_parquet [RECORDS]

Both get the schema, use Snappy and dictionaries, and work in memory. The best of five runs counts.
"""

import json
import pathlib
import random
import subprocess
import sys
import tempfile
import time

import pyarrow as pa
import pyarrow.json
import pyarrow.parquet as pq

ADDRESS = pa.struct({"city": pa.string(), "zip": pa.int32()})
COLUMNS = [
    ("id", "bigint", pa.int64()),
    ("customer", "string", pa.string()),
    ("total", "double", pa.float64()),
    ("paid", "boolean", pa.bool_()),
    ("at", "timestamp", pa.timestamp("us", "UTC")),
    ("note", "string", pa.string()),
    ("tags", "array<string>", pa.list_(pa.string())),
    ("address", "struct<city:string,zip:int>", ADDRESS),
]


def order(number):
    return {
        "id": number,
        "customer": f"customer-{random.randrange(10_000)}",
        "total": random.randrange(100_000) / 100,
        "paid": number % 3 > 0,
        "at": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(1_700_000_000 + number)),
        "note": random.randbytes(24).hex(),
        "tags": random.sample(["gift", "express", "fragile", "bulk"], number % 4),
        "address": {"city": f"city-{number % 500}", "zip": random.randrange(100_000)},
    }


def with_pyarrow(data):
    """Returns the seconds and the table."""
    schema = pa.schema([(name, arrow) for name, _, arrow in COLUMNS])
    started = time.perf_counter()
    table = pa.json.read_json(
        pa.BufferReader(data),
        pa.json.ReadOptions(use_threads=False),
        pa.json.ParseOptions(explicit_schema=schema),
    )
    pq.write_table(table, pa.BufferOutputStream(), compression="snappy")
    return time.perf_counter() - started, table


def main(program, count="250000"):
    random.seed(1)
    pa.set_cpu_count(1)
    data = "".join(json.dumps(order(n)) + "\n" for n in range(int(count))).encode()
    ours, theirs = [], []
    with tempfile.TemporaryDirectory() as directory:
        source, target = (pathlib.Path(directory, name) for name in ["json", "parquet"])
        source.write_bytes(data)
        command = [program, source, target, json.dumps([column[:2] for column in COLUMNS])]
        for _ in range(5):
            ours.append(float(subprocess.check_output(command)))
            seconds, table = with_pyarrow(data)
            theirs.append(seconds)
        assert pq.read_table(target).equals(table), "the tables differ"
    ours, theirs = (len(data) / 1e6 / min(runs) for runs in [ours, theirs])
    print(f"Millrace {ours:.0f} MB/s, pyarrow {theirs:.0f} MB/s, ratio {ours / theirs:.2f}")
    sys.exit(ours < theirs / 2)


if __name__ == "__main__":
    main(*sys.argv[1:])
