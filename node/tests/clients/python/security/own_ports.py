#!/usr/bin/env python3
"""No destination can be a port of the cluster: own_ports.py URL [URL ...].

The nodes must allow private endpoints. Each destination is a forwarded port, which no list of addresses would name.
"""

import contextlib
import queue
import select
import socket
import threading
import urllib.parse

from support.cluster import check, client, equal, main, none
from support.identities import allow, policy

TIMEOUT_SECONDS = 60
PEER_PORT, ADMIN_PORT = 1, 2


@contextlib.contextmanager
def forwarded(endpoint, port_offset=0):
    """Yields a URL for the port, and a function that waits for the start of the port's first answer."""
    target, answers = urllib.parse.urlsplit(endpoint), queue.Queue()

    def forward():
        caller, _ = listener.accept()
        with caller, socket.create_connection((target.hostname, target.port + port_offset)) as node:
            with contextlib.suppress(ConnectionError):
                while node not in select.select([caller, node], [], [])[0]:
                    node.sendall(caller.recv(65536))
                return answers.put(node.recv(len("HTTP/1.1 200")))
            answers.put(b"")

    with socket.create_server(("127.0.0.1", 0)) as listener:
        threading.Thread(target=forward, daemon=True).start()
        yield f"http://127.0.0.1:{listener.getsockname()[1]}", lambda: answers.get(timeout=TIMEOUT_SECONDS)


def open_queue(cluster):
    """A queue that anyone may send to, and the path and query that do so."""
    url = cluster.queue("open", SqsManagedSseEnabled="false", Policy=policy(allow("sqs:SendMessage", Principal="*")))
    return url, f"{urllib.parse.urlsplit(url).path}?Action=SendMessage&MessageBody=forged"


def answer_to_subscription(cluster, path, port_offset=0):
    sns = client(cluster.endpoints[0], service="sns")
    topic = sns.create_topic(Name=cluster.name("own"))["TopicArn"]
    with forwarded(cluster.endpoints[-1], port_offset) as (url, answer):
        sns.subscribe(TopicArn=topic, Protocol="http", Endpoint=url + path)
        found = answer()
    sns.delete_topic(TopicArn=topic)
    return found


@check
def the_api_port(cluster):
    """A subscription cannot call an operation."""
    url, path = open_queue(cluster)
    equal(answer_to_subscription(cluster, path), b"HTTP/1.1 403")
    none(cluster.node(0), url)


@check
def the_admin_port(cluster):
    """The rejection comes before the route, which would answer a POST with 405."""
    equal(answer_to_subscription(cluster, "/health/live", ADMIN_PORT), b"HTTP/1.1 403")


@check
def the_peer_port(cluster):
    """It has no check, and so it must never speak HTTP/1.1."""
    answer = answer_to_subscription(cluster, "/grpc.health.v1.Health/Check", PEER_PORT)
    assert not answer.startswith(b"HTTP"), answer


@check
def firehose(cluster):
    """A delivery stream cannot call an operation."""
    api, name = client(cluster.endpoints[0], service="firehose"), cluster.name("own")
    client(cluster.endpoints[0], service="s3").create_bucket(Bucket=name)
    backup = {"BucketARN": f"arn:aws:s3:::{name}", "RoleARN": "arn:aws:iam::000000000000:role/any"}
    queue_url, path = open_queue(cluster)
    with forwarded(cluster.endpoints[-1]) as (url, answer):
        destination = {
            "EndpointConfiguration": {"Url": url + path},
            "BufferingHints": {"IntervalInSeconds": 0, "SizeInMBs": 1},
            "S3Configuration": backup,
        }
        api.create_delivery_stream(DeliveryStreamName=name, HttpEndpointDestinationConfiguration=destination)
        api.put_record(DeliveryStreamName=name, Record={"Data": b"record"})
        equal(answer(), b"HTTP/1.1 403")
    api.delete_delivery_stream(DeliveryStreamName=name)
    none(cluster.node(0), queue_url)


if __name__ == "__main__":
    main()
