"""Publishes orders, kills the whole cluster halfway, and compares the files with what was published."""

import json
import random
from decimal import Decimal

import lake
import mistakes
import report
from harness import access
from harness.dev import Dev
from harness.queues import client
from harness.trouble import until
from harness.verdict import Verdict

ORDERS, COUNTRIES = 2_000, ["BR", "DE", "JP", "US"]
DELIVERY_SECONDS = 120
BAD = [
    ("format-conversion-failed", '{"id": "seven", "country": "DE"}'),
    ("metadata-extraction-failed", "not JSON"),
]


def play(stage):
    if stage.breakage:
        mistakes.MISTAKES[stage.breakage]()
    cluster, copy = Dev(stage), stage.own_directory("copy")
    nodes = cluster.start("cluster")
    topic = lake.create(lambda service: client(cluster, service))
    shop = cluster.client_of_user("shop", "sns", access.allow("sns", lake.NAME, "Publish"))
    reading = {"Effect": "Allow", "Action": ["s3:ListBucket", "s3:GetObject"], "Resource": f"arn:aws:s3:::{lake.BUCKET}*"}
    analyst = cluster.client_of_user("analyst", "s3", reading)

    orders = [order(number) for number in range(ORDERS)]
    messages = [text for _, text in BAD] + [json.dumps(each) for each in orders]
    for number, message in enumerate(messages, 1):
        shop.publish(TopicArn=topic, Message=message)
        if number == ORDERS // 2:
            print(f"{number} messages are published: all nodes are killed and started again", flush=True)
            nodes.kill()
            cluster.start("restarted")

    def is_delivered():
        report.download(analyst, copy)
        return len(report.query(copy, "FROM read_parquet(?)")) + len(report.failures(copy)) >= len(messages)

    until("all messages are in the bucket", is_delivered, DELIVERY_SECONDS, pause=1)
    return judge(orders, copy)


def order(number):
    return {
        "id": number,
        "country": random.choice(COUNTRIES),
        "total": random.randrange(100, 20_000) / 100,
        "items": random.sample(["tea", "pot", "cup"], 2),
        "placed": f"2026-03-01T12:{number % 60:02}:00Z",
    }


def judge(orders, copy):
    print(f"\n{'country':7} {'orders':>7} {'revenue':>10}")
    for country, count, revenue in report.query(copy, report.REVENUE):
        print(f"{country:7} {count:7} {revenue:10}")
    print()
    columns = "id, country, total, items, strftime(placed, '%Y-%m-%dT%H:%M:%SZ')"
    rows = report.query(copy, f"SELECT {columns} FROM read_parquet(?) ORDER BY id")
    expected = [tuple((each | {"total": Decimal(str(each["total"]))}).values()) for each in orders]
    verdict = Verdict()
    verdict.equal("each order is one row, with its values, in its country's directory", rows, expected)
    verdict.equal("only the two bad messages are under the error prefix", report.failures(copy), BAD)
    return verdict.speak(f"{len(orders)} orders went from a topic into Parquet, once each, although all nodes were killed.")
