#!/usr/bin/env python3
"""The commands for resources: commands.py URL, with MILLRACE_BINARY."""

import json
import os

from cli.shell import DENIED, NOT_FOUND, PARTIAL, ROOT, TROUBLE, UNREACHABLE, USAGE, Shell, proxy, says
from lambda_.functions import archive
from support.cluster import check, equal, main
from support.identities import policy
from support.wait import until


@check
def one_command_names_the_message_that_holds_a_group(run):
    run("queue create pay.fifo --attribute ContentBasedDeduplication=true")
    run("queue why pay.fifo")
    first, *_ = [run(f"queue send pay.fifo m{n} --group cust-7").strip() for n in range(4)]
    says(run("queue receive pay.fifo --visibility-timeout 43200 --wait 20"), first)
    why = run("queue why pay.fifo", TROUBLE)
    says(why.splitlines()[0], "GroupHeld", "cust-7", first)
    equal(run.bodies("queue peek pay.fifo --state in-flight"), ["m0"])
    mend = why.split("$ millrace ")[1].splitlines()[0]
    says(run(mend), first, "released")
    says(run("queue receive pay.fifo --wait 20"), first)
    equal([it["Id"] for it in run.json("queue release pay.fifo --group cust-7")], [first])
    equal(run.bodies("queue receive pay.fifo --count 2 --delete"), ["m0", "m1"])
    equal(run.bodies("queue peek pay.fifo"), ["m2", "m3"])


@check
def three_of_5000_dead_letters_are_redriven(run):
    run.dead_letters(5000)
    everything = lambda: {it["Id"]: it for it in run.json("queue peek dead --limit 6000")}
    before, three = everything(), """--filter '{"n": [17, 2500, 4999]}'"""
    equal(len(before), 5000)
    equal({(it["ReceiveCount"], it["DeadLetter"]["ReceiveCount"]) for it in before.values()}, {(1, 1)})
    equal(sum(group["Count"] for group in run.json("queue peek dead --summary")), 5000)
    equal(len(run("queue peek dead").splitlines()), 51)
    says(run.errors, "--limit")
    found = run.bodies(f"queue peek dead {three}")
    equal([json.loads(body)["n"] for body in found], [17, 2500, 4999])
    equal(run(f"queue redrive dead {three} --dry-run").count("would be moved"), 3)
    # On a busy machine they may still be in transit, which has its own exit code.
    for receipt in run.json(f"queue redrive dead {three}", None):
        del before[receipt["Id"]]
    says(run.errors, "3 of 3 messages moved")
    until("the arrival", lambda: run.bodies("queue peek orders") == found)
    until("the others, unchanged", lambda: everything() == before)


@check
def a_redrive_outlasts_a_lost_response_and_ends_though_messages_die_again(run):
    run.dead_letters(10)
    sizes = []

    def after(call):
        run.kill(10)
        sizes.append(len(call["Messages"]))
        return len(sizes) == 1

    with proxy("RedriveMessages", after) as endpoint:
        receipts = run.json(f"queue redrive dead --all --rate 40 {endpoint}")
    equal(([it["Outcome"] for it in receipts], sizes), (["moved"] * 10, [4, 4, 4, 2]))
    with proxy("SendMessage", lambda _, losses=[False, True]: losses.pop()) as endpoint:
        run(f"queue send orders once {endpoint}")
    equal(run.bodies("queue peek orders"), ["once"])


@check
def selections_and_edits(run):
    run.dead_letters(10)
    ids = [it["Id"] for it in run.json("queue peek dead")]
    own = run("queue send dead own --attribute total:Number=12 --delay 600").strip()
    for flags, count in {
        "--source orders --cause 'too many receives' --dead-since 1h --since 2020-01-01T00:00:00+01:00": 10,
        "--source other": 0,
        "--cause other": 0,
        "--until 1h": 0,
        "--since 2999-01-01T00:00:00Z": 0,
        "--dead-until 1h": 0,
        "--dead-since 2999-01-01T00:00:00Z": 0,
        "--contains 7": 1,
        "--state delayed": 1,
        """--attribute-filter '{"total": [12]}'""": 1,
    }.items():
        equal(len(run.json(f"queue peek dead {flags}")), count, flags)
    for line in "redrive dead --limit 1", "release dead", "delete-messages dead --contains ''", "redrive dead --all --body x":
        run(f"queue {line}", USAGE)
    run("queue peek dead --summary --contains x", USAGE)
    run("queue redrive dead --contains absent", NOT_FOUND)
    run("queue create other")
    run.write("body", b"from a file")
    run(f"queue redrive dead --id {ids[0]} --to other --body edited")
    run(f"queue redrive dead --id {ids[1]} --to other --body-file body")
    until("the edits", lambda: run.bodies("queue peek other") == ["edited", "from a file"])
    says(run(f"queue redrive dead --id {ids[2]} --id {own}", PARTIAL), "moved", "rejected")
    run(f"queue delete-messages dead --id {ids[0]} --id {own}", PARTIAL)
    run("queue delete-messages dead --all --limit 2")
    until("the list", lambda: run("queue list").splitlines()[1].split()[:2] == ["dead", "5"])
    says(run("map", TROUBLE), "queue orders", "-> queue dead", "$ millrace queue")
    run("queue purge dead")
    equal(run.json("queue peek dead"), [])


@check
def a_newcomers_mistakes(run):
    url = run("queue create work --dead-letter-queue work-dlq").strip()
    says(run(f"queue why {url}"), "millrace queue peek work-dlq")
    run("queue create work --dead-letter-queue other", 1)
    run("queue show other", NOT_FOUND)
    run("queue redrive work --all")
    says(run.errors, "millrace queue list")


@check
def errors_pipes_and_terminals(run):
    run("queue create jobs --region eu-west-1")
    run("queue peek jobs", NOT_FOUND)
    says(run.errors, "millrace queue list", "us-east-1")
    arn = run.json("queue show jobs --region eu-west-1")["QueueArn"]
    run(f"queue send {arn} first")
    guest = Shell(run.caller.user())
    equal(guest(f"queue peek {arn}", DENIED), "")
    says(guest.errors, "sqs:PeekMessages", "policy explain")
    run("queue list --endpoint-url http://127.0.0.1:1", UNREACHABLE)
    with run.start(f"queue peek {arn} --follow --limit 2 --output json") as follow:
        equal(json.loads(follow.stdout.readline())["Body"], "first")
        run(f"queue send {arn} second")
        equal(json.loads(follow.communicate(timeout=60)[0])["Body"], "second")
    reader, writer = os.pipe()
    os.close(reader)
    run("completions bash", 141, stdout=writer)
    equal(run.errors, "")
    says(run("completions zsh"), "redrive", "--dead-since")
    keyboard, terminal = os.openpty()
    for answer, status in (b"\n", 1), (b"y\n", 0):
        os.write(keyboard, answer)
        run(f"queue delete {arn}", status, stdin=terminal)


@check
def streams_and_hostile_bodies(run):
    run("stream create clicks --shards 2")
    until("the stream", lambda: run.json("stream show clicks")["StreamStatus"] == "ACTIVE")
    equal([it["RecordsIn"] for it in run.json("stream stats clicks --seconds 1")], [0, 0])
    hostile = "\x1b[2J\x9b\u202e\nforged"
    shard = run.json(f"stream put clicks '{hostile}' '{hostile}'")["ShardId"]
    equal(sum(it["Traffic"]["RecordsIn"] for it in run.json("stream show clicks")["Shards"]), 1)
    for line in "peek clicks", "peek clicks --output json", "tail clicks --from-beginning --count 1":
        shown = run(f"stream {line}")
        assert "\\nforged" in shown and shown.replace("\n", "").isprintable(), shown
    for each in run.json("stream show clicks")["Shards"]:
        equal(len(run.json(f"stream peek clicks --shard {each['Id']}")), int(each["Id"] == shard))


@check
def topics(run):
    run.write("input", json.dumps({"Attributes": {"ArchivePolicy": '{"MessageRetentionPeriod": 1}'}}).encode())
    run("topic create news.fifo --input @input")
    run("""topic subscribe news.fifo typo --filter '{"state": ["placed"]}'""")
    says(run("topic show news.fifo"), "SubscriptionsConfirmed: 1", "does not exist")
    for state in "placed", "paid":
        [result] = run.json(f"topic test-filters news.fifo x --attribute state={state}")
        equal(result["Matches"], state == "placed")
        run(f"topic publish news.fifo {state} --group g --deduplication-id {state} --attribute state={state}")
    equal(run.bodies("""topic peek news.fifo --attribute-filter '{"state": ["paid"]}'"""), ["paid"])


@check
def a_later_tail_removes_what_a_killed_one_left(run):
    run("topic create news")
    queues = lambda: run.sqs.list_queues().get("QueueUrls", [])
    for count in 1, 2:
        with run.start("topic tail news"):
            until("the tags", lambda: sum("Tags" in run.sqs.list_queue_tags(QueueUrl=it) for it in queues()) == count)
    expired, fresh = queues()
    run.sqs.tag_queue(QueueUrl=expired, Tags={"millrace:tail-expiry": "1"})
    with run.start("topic tail news --count 1") as tail:
        until("a message", lambda: run("topic publish news hello") and tail.poll() is not None)
        equal((tail.stdout.read(), tail.returncode), ("hello\n", 0))
    equal(queues(), [fresh])
    equal(len(run.caller.client("sns").list_subscriptions()["Subscriptions"]), 1)


@check
def the_examples_create_every_kind(_):
    run = Shell(ROOT)
    run.write("code.zip", archive({"app.py": "def handler(event, context): pass"}))
    trust = {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": ["lambda.amazonaws.com", "firehose.amazonaws.com"]}}
    ROOT.client("iam").create_role(RoleName="worker", AssumeRolePolicyDocument=policy(trust))
    for kind, setting in {
        "queue": '"maxReceiveCount":3',
        "topic": "TopicArn",
        "stream": "OpenShardCount: 2",
        "bucket": "us-east-1",
        "function": "app.handler",
        "firehose": "s3://uploads",
        "alarm": "Threshold: 1000",
        "scaling": "from 0 to 10",
        "table": "leaseKey",
        "key": "KeyState: Enabled",
    }.items():
        example = run(f"{kind} create --help").split("\n  millrace ")[1].replace("\\\n", "")
        name = example.split()[2]
        run(f"{kind} delete {name}", NOT_FOUND)
        assert f"millrace {kind} list" in run.errors and not set("{<") & set(run.errors), run.errors
        run.json(example)
        until("the list", lambda: name in str(run.json(f"{kind} list")))
        says(run(f"{kind} show {name}"), setting)
        run.json(f"{kind} delete {name}")
        until("the deletion", lambda: setting not in run(f"{kind} show {name}", None))
    run("bucket create irish --region eu-west-1")
    equal(run.json("bucket show irish")["Region"], "eu-west-1")


if __name__ == "__main__":
    main(lambda _: Shell(ROOT))
