"""Disks that another program fills: one of three, or all. Arguments: see `disks.nodes_of`."""

import sys
import time

from support.admin import Admin
from support.disks import Queue, leader, nodes_of, until, until_room

SIZE = 200_000


def until_caught_up(nodes, name):
    def are_equal():
        replicas = [node.replica(name) or {} for node in nodes]
        return all(replicas) and len({(replica["applied"], replica["bytes"]) for replica in replicas}) == 1

    until(f"all replicas of {name} to be equal", are_equal)


def send_all(queue, count):
    """Sends so many messages. Returns the longest time in seconds until one was taken."""
    longest = 0
    for _ in range(count):
        began = time.monotonic()
        # A send is throttled while one of the two nodes with room is slow to answer.
        until("a send to be taken by the majority with room", lambda: queue.send(SIZE))
        longest = max(longest, time.monotonic() - began)
    return longest


def one_disk_is_suddenly_full(nodes):
    """It is that of the queue's leader, then that of the catalog's. Requests enter at that node."""
    for name, led in (("led-there", "led-there"), ("beside-the-catalog", None)):
        queue = Queue(nodes[0], name)
        send_all(queue, 1)
        full = leader(nodes, led)
        queue.sqs = full.sqs
        # More than its log has in reserve. The other program also takes what the node frees.
        longest = max(full.fill_to(100) or send_all(queue, 1) for _ in range(130))
        print(f"the disk of the leader of {led or 'the catalog'} is full: the longest send took {longest:.2f} s")
        assert full.replica(name)["applied"] < leader(nodes, name).replica(name)["applied"]
        new = Queue(full, f"new-{name}")
        send_all(new, 1)
        new.drain()
        full.empty()
        until_caught_up(nodes, name)
        until_room(nodes)
        queue.drain()


def one_disk_fills_with_messages(nodes):
    """Its replica stops short of the last byte. Deletes reach it, and give it room again."""
    queue, small = Queue(nodes[0], "growing"), nodes[2]
    small.leave(80 << 20)
    send_all(queue, 300)
    assert small.is_full() and small.replica("growing")["bytes"] < 300 * SIZE
    print(f"one disk filled with messages until {small.free_bytes() >> 20} MiB were free")
    queue.drain()
    until_caught_up(nodes, "growing")
    until_room(nodes)
    small.empty()


def all_disks_fill(nodes):
    """The largest queue is throttled first, then all. Deletes work to the last byte."""
    large, small = Queue(nodes[0], "large"), Queue(nodes[0], "small")
    send_all(large, 20)

    def at(percent, is_so):
        for node in nodes:
            node.fill_to(percent)
        return is_so()

    def only_small_is_taken():
        return not large.send(10) and small.send(10) and not large.send(10)

    until("only the large queue to be throttled", lambda: at(91, only_small_is_taken))
    until("the small queue to be throttled", lambda: at(100, lambda: not small.send(10)))

    def is_diagnosed():
        worst = Admin(nodes[1].sqs).call("DiagnoseQueue", Arn="arn:aws:sqs:us-east-1:000000000000:small")["Verdicts"][0]
        return (worst["Code"], worst["Severity"]) == ("NodeFull", "critical")

    until("the diagnosis to say so", lambda: at(100, is_diagnosed))
    small.drain()
    large.drain()
    nodes[1].sqs.delete_queue(QueueUrl=large.url)
    for node in nodes:
        node.empty()
    until("sends to be taken again", lambda: small.send(10))


def a_node_whose_log_takes_nothing_is_not_ready(nodes):
    """Only the catalog can use up the log's reserve."""
    queue, full = Queue(nodes[0], "tagged"), nodes[2]
    tags = {str(number).ljust(128, "k"): "水" * 256 for number in range(50)}

    def is_not_ready():
        for _ in range(50):
            full.fill_to(100)
            nodes[0].sqs.tag_queue(QueueUrl=queue.url, Tags=tags)
        return "the log cannot accept entries" in full.get("/health/ready")

    until("the node to be not ready", is_not_ready)
    send_all(queue, 1)
    full.empty()
    until("the node to be ready", lambda: full.get("/health/ready") == "ready\n")
    until_caught_up(nodes, "tagged")


def main(nodes):
    for check in (
        one_disk_fills_with_messages,
        one_disk_is_suddenly_full,
        all_disks_fill,
        a_node_whose_log_takes_nothing_is_not_ready,
    ):
        began = time.monotonic()
        check(nodes)
        print(f"{check.__name__}: {time.monotonic() - began:.1f} s")


main(nodes_of(sys.argv[1:]))
