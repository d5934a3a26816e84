#!/usr/bin/env python3
"""Delivers to a real OpenSearch while it and the nodes are killed. `.ci/opensearch` runs this.

    opensearch_failover.py MILLRACE CONDA_PREFIX FIRST_PORT

A relay stands between the nodes and OpenSearch. It kills a victim in the midst of a bulk request,
so each kill forces a repetition.
"""

import base64
import collections
import contextlib
import http.client
import json
import os
import pathlib
import queue
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from storage.damage.nodes import ENVIRONMENT, Failed, Node, Nodes

BINARY, PREFIX, PORT = sys.argv[1], pathlib.Path(sys.argv[2]).resolve(), int(sys.argv[3])
# The nodes and `dev` use the ports before these.
SEARCH_PORT, TRANSPORT_PORT, RELAY_PORT = PORT + 30, PORT + 31, PORT + 32
RECORDS, CHUNK, TIMEOUT = 20_000, 250, 600
VICTIMS = ["leader", "OpenSearch", "leader", "all nodes", "busy OpenSearch"]
ROLE = "arn:aws:iam::000000000000:role/delivery"
cleanup = contextlib.ExitStack()


def exchange(port, method, path, body=None, headers=None, meanwhile=lambda: None):
    """The status and the body of a response."""
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=TIMEOUT)) as server:
        try:
            server.request(method, path, body, {"Content-Type": "application/json", **(headers or {})})
            meanwhile()
            reply = server.getresponse()
            return reply.status, reply.read()
        except (OSError, http.client.HTTPException) as error:
            raise Failed(f"{path}: {error!r}") from None


class OpenSearch:
    def __init__(self, directory):
        self.directory, self.process = directory, None
        config = directory / "config"
        shutil.copytree(PREFIX / "libexec/opensearch/config", config)
        # The JVM's own logs would go into the installation.
        options = config / "jvm.options"
        options.write_text(re.sub(r"(?m)^.*(logs/|HeapDump).*$", "", options.read_text()))
        settings = {
            "network.host": "127.0.0.1",
            "http.port": SEARCH_PORT,
            "transport.port": TRANSPORT_PORT,
            "discovery.type": "single-node",
            "path.data": directory / "data",
            "path.logs": directory / "logs",
            "cluster.routing.allocation.disk.threshold_enabled": "false",
        }
        (config / "opensearch.yml").write_text("".join(f"{name}: {value}\n" for name, value in settings.items()))

    def start(self):
        environment = {
            "PATH": os.environ["PATH"],
            "OPENSEARCH_JAVA_HOME": PREFIX / "lib/jvm",
            "OPENSEARCH_PATH_CONF": self.directory / "config",
            "OPENSEARCH_TMPDIR": self.directory,
            "OPENSEARCH_JAVA_OPTS": "-Xms384m -Xmx384m -XX:TieredStopAtLevel=1",
        }
        # OpenSearch refuses to run as root.
        unprivileged = ["unshare", "--map-user=1000", "--map-group=1000"] if os.geteuid() == 0 else []
        command = [*unprivileged, PREFIX / "libexec/opensearch/bin/opensearch"]
        with (self.directory / "opensearch.log").open("a") as log:
            self.process = subprocess.Popen(command, env=environment, stdout=log, stderr=log, start_new_session=True)

    def kill(self):
        """Its script starts other JVMs before the server, so this ends the whole group."""
        if self.process and self.process.returncode is None:
            os.killpg(self.process.pid, signal.SIGKILL)
            self.process.wait()

    def call(self, method, path, body=None):
        assert self.process.poll() is None, "OpenSearch has ended"
        status, reply = exchange(SEARCH_PORT, method, path, body and json.dumps(body))
        if status != 200:
            raise Failed(f"{path}: {status} {reply[:300]}")
        return json.loads(reply)

    def documents(self, indexes):
        self.call("POST", f"/{indexes}/_refresh")
        page = self.call("POST", f"/{indexes}/_search?scroll=5m", {"size": 5_000, "version": True, "sort": "_doc"})
        found = []
        while page["hits"]["hits"]:
            found += page["hits"]["hits"]
            page = self.call("POST", "/_search/scroll", {"scroll": "5m", "scroll_id": page["_scroll_id"]})
        return found


def relay(traps):
    """Passes requests on. If `traps` has one, the sender gets no answer."""

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            body = self.rfile.read(int(self.headers["content-length"]))
            headers = {"Content-Type": self.headers["content-type"]}
            send = lambda **more: exchange(SEARCH_PORT, "POST", self.path, body, headers, **more)
            with contextlib.suppress(Failed, OSError):
                try:
                    return traps.get_nowait()(send)
                except queue.Empty:
                    status, reply = send()
                self.send_response(status)
                self.send_header("content-length", str(len(reply)))
                self.end_headers()
                self.wfile.write(reply)

        def log_message(self, *_):
            pass

    server = ThreadingHTTPServer(("127.0.0.1", RELAY_PORT), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()


class Stream:
    def __init__(self, nodes, name, port, **options):
        self.nodes, self.name, self.calls = nodes, name, 0
        at_once = {"BufferingHints": {"SizeInMBs": 1, "IntervalInSeconds": 0}}
        bucket = {"RoleARN": ROLE, "BucketARN": "arn:aws:s3:::failed", **at_once}
        destination = {"ClusterEndpoint": f"http://127.0.0.1:{port}", "IndexName": name, "RoleARN": ROLE}
        destination |= {"S3Configuration": bucket, "RetryOptions": {"DurationInSeconds": 7_200}, **at_once, **options}
        self.call("CreateDeliveryStream", AmazonopensearchserviceDestinationConfiguration=destination)

    def call(self, operation, **members):
        """Retries on each node in turn under one invocation id, as an SDK behind a balancer does."""
        body, invocation = {"DeliveryStreamName": self.name, **members}, str(uuid.uuid4())

        def attempt():
            self.calls += 1
            return self.nodes[self.calls % len(self.nodes)].call("firehose", operation, body, 60, invocation)

        return self.nodes.until(operation, attempt)

    def put(self, records):
        reply = self.call("PutRecordBatch", Records=[{"Data": base64.b64encode(data).decode()} for data in records])
        assert reply["FailedPutCount"] == 0, reply

    def await_delivery(self):
        is_empty = lambda: self.call("GetDeliveryStatus")["BacklogRecords"] == 0 or time.sleep(0.5)
        self.nodes.until("an empty buffer", is_empty)


def kill_during_a_request(victim, nodes, search, killed):
    """A trap for the relay. It puts the nodes that it has killed into `killed`."""

    def trap(send):
        dead = []
        if victim == "busy OpenSearch":
            with contextlib.suppress(Failed):
                send(meanwhile=search.kill)
        else:
            send()
            if victim == "OpenSearch":
                search.kill()
            else:
                # Only a buffer's leader reports its backlog.
                leaders = lambda: [node for node in nodes if node.metric("firehose_backlog_bytes")]
                dead = list(nodes) if victim == "all nodes" else nodes.until("a leader", leaders)
        commands = [(node, node.process.args) for node in dead]
        for node in dead:
            process, node.process = node.process, None
            process.kill()
            process.wait()
        killed.put(commands)

    return trap


def each_record_is_indexed_once(nodes, search):
    traps, killed, chunks = queue.Queue(), queue.Queue(), RECORDS // CHUNK
    relay(traps)
    stream = Stream(nodes, "numbers", RELAY_PORT, IndexRotationPeriod="OneHour")
    put = lambda chunk: stream.put(b'{"n": %d}' % n for n in range(chunk * CHUNK, (chunk + 1) * CHUNK))
    for turn, victim in enumerate(VICTIMS):
        first, *rest = range(chunks * turn // len(VICTIMS), chunks * (turn + 1) // len(VICTIMS))
        traps.put(kill_during_a_request(victim, nodes, search, killed))
        put(first)
        dead = killed.get(timeout=TIMEOUT)
        print(f"killed {victim}", flush=True)
        # A majority goes on without the victim.
        while rest and len(dead) < 2:
            put(rest.pop(0))
        for node, command in dead:
            with node.log_file.open("a") as log:
                node.process = subprocess.Popen(command, env=ENVIRONMENT, stdout=log, stderr=log)
        if victim.endswith("OpenSearch"):
            search.start()
        for chunk in rest:
            put(chunk)
        nodes.await_ready()
        stream.await_delivery()
    found = search.documents("numbers-*")
    counts = collections.Counter(document["_source"]["n"] for document in found)
    wrong = {n: counts[n] for n in counts.keys() | range(RECORDS) if counts[n] != (0 <= n < RECORDS)}
    assert not wrong, f"{len(wrong)} records have a wrong count, such as {list(wrong.items())[:10]}"
    assert all(re.fullmatch(r"numbers-\d{4}(-\d\d){3}", document["_index"]) for document in found)
    repeated = sum(document["_version"] > 1 for document in found)
    assert repeated >= CHUNK * (len(VICTIMS) - 1), f"the kills repeated only {repeated} documents"
    print(f"{RECORDS} records once each after {len(VICTIMS)} kills; {repeated} of them were sent again")


def rejected_documents_go_to_s3(directory, nodes, search):
    """It uses `dev`, which has an object store."""
    dev = Node(1, directory, [f"127.0.0.1:{PORT}", None, None])
    with (directory / "dev.log").open("w") as log:
        command = [BINARY, "dev", f"--port={PORT}", f"--data-dir={directory / 'dev'}"]
        dev.process = subprocess.Popen(command, env=ENVIRONMENT, stdout=log, stderr=log)
    # From now on, a wait fails if `dev` ends.
    nodes[:] = [dev]
    scope = "Credential=test/20260101/us-east-1/s3/aws4_request, SignedHeaders=host, Signature=0"
    s3 = lambda method, path: exchange(PORT, method, path, headers={"Authorization": f"AWS4-HMAC-SHA256 {scope}"})
    nodes.until("a bucket", lambda: s3("PUT", "/failed")[0] == 200)
    search.call("PUT", "/typed", {"mappings": {"properties": {"n": {"type": "long"}}}})
    stream = Stream(nodes, "typed", SEARCH_PORT, IndexRotationPeriod="NoRotation")
    bad = {
        b'{"n": "text"}': "mapper_parsing_exception",
        b"not JSON": "mapper_parsing_exception",
        b"[1]": "mapper_parsing_exception",
        b'{"n": 8}{"n": 9}': "mapper_parsing_exception",
        b'{"n": 6}\n{"index": {"_index": "typed"}}\n{"n": 7}': "single JSON object",
    }
    stream.put([b'{"n": 1}\n', *bad, b'{\r\n  "n": 2\r\n}'])
    stream.await_delivery()
    assert sorted(document["_source"]["n"] for document in search.documents("typed")) == [1, 2]
    keys = re.findall(r"<Key>(AmazonOpenSearchService-failed/.*?)</Key>", s3("GET", "/failed?list-type=2")[1].decode())
    lines = [json.loads(line) for key in keys for line in s3("GET", f"/failed/{key}")[1].splitlines()]
    assert sorted(base64.b64decode(line["rawData"]) for line in lines) == sorted(bad), lines
    for line in lines:
        assert bad[base64.b64decode(line["rawData"])] in line["errorMessage"], line
    print(f"{len(lines)} rejected documents are in S3")


def main():
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    directory = pathlib.Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
    search = OpenSearch(directory)
    nodes = Nodes(BINARY, directory, [f"127.0.0.1:{PORT + n}" for n in range(9)], TIMEOUT)
    cleanup.callback(search.kill)
    cleanup.callback(nodes.kill)
    try:
        search.start()
        nodes.until("OpenSearch", lambda: time.sleep(0.5) or search.call("GET", "/_cluster/health"))
        nodes.restart(private_endpoints="true", scrub_pause_seconds=3_600)
        each_record_is_indexed_once(nodes, search)
        nodes.kill()
        rejected_documents_go_to_s3(directory, nodes, search)
    except BaseException:
        for log in sorted(directory.glob("*.log")):
            print(f"== {log.name}", *log.read_text(errors="replace").splitlines()[-15:], sep="\n")
        raise


with cleanup:
    main()
