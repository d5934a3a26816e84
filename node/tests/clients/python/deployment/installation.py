"""Installs three nodes and HAProxy from deploy/docs, takes a backup, loses all disks, and restores it.

Arguments: the binary, and the first of three free ports. Each host is a loopback address.
This script takes systemd's place: it starts and stops the unit's command.
"""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile

from deployment.documents import DOCS, ON_SERVERS, Reader

BINARY, PORT = os.path.abspath(sys.argv[1]), int(sys.argv[2])
INSTALLING, BACKUPS, SECURITY = ((DOCS / name).read_text() for name in ON_SERVERS)
RESOURCES = """
queues.dead = {}
queues.unused = {}
queues.orders.RedrivePolicy = { deadLetterTargetArn = "queues.dead", maxReceiveCount = 1 }
streams.clicks.ShardCount = 1
"""


class Operator(Reader):
    def __init__(self, directory):
        local = {f"host{n}": f"127.0.0.1{n}" for n in (1, 2, 3)} | {str(4566 + n): str(PORT + n) for n in range(3)}
        local |= {"queues.example.com": "127.0.0.1", "0.0.0.0": "127.0.0.1", "/usr/local/bin/millrace": BINARY}
        local |= {"/var/lib/millrace": f"{directory}/data1", "chown -R millrace": f"chown -R {os.getuid()}"}
        local |= {"/etc/millrace": f"{directory}/etc1"}
        super().__init__(BINARY, directory, local, AWS_DEFAULT_REGION="us-east-1")
        self.processes = {}

    def sample(self, name, target, more=()):
        text = self.localize((DOCS / "samples" / name).read_text(), more)
        (self.directory / target / name).write_text(text)
        return text

    def start_node(self, n, node_id, flags=""):
        host, etc = f"127.0.0.1{n}", self.directory / f"etc{n}"
        self.run(f"rm -rf {etc}; mkdir {etc}; cp master.key root {etc}")
        self.run(f"cp -r millrace-certs/{host} {etc}/peer; cp -r millrace-certs/api-127.0.0.1 {etc}/api")
        own = {'"host1"': f'"{host}"', "0.0.0.0": host, "node_id = 1": f"node_id = {node_id}", "zone1": f"zone{n}"}
        own |= {"/etc/millrace": str(etc), "/var/lib/millrace": f"{self.directory}/data{n}"}
        self.sample("millrace.toml", etc, own)
        self.start(n, re.search("ExecStart=(.*)", self.sample("millrace.service", etc, own))[1] + flags)

    def start(self, name, command):
        # The backup should have parked queues, and be small.
        variables = {**self.variables, "MILLRACE_PARK_AFTER_SECONDS": "1", "MILLRACE_SEGMENT_BYTES": str(4 << 20)}
        self.processes[name] = subprocess.Popen(command.split(), cwd=self.directory, env=variables)

    def kill_all(self):
        for process in self.processes.values():
            process.kill()
            process.wait()

    def start_balancer(self, *nodes):
        for n in nodes:
            self.until(f"curl -fs http://127.0.0.1{n}:{PORT + 2}/health/ready")
        self.sample("haproxy.cfg", ".")
        self.start("balancer", "haproxy -db -f haproxy.cfg")
        self.until(f"curl -ks https://127.0.0.1:{PORT}")


def install(operator):
    secrets, check = INSTALLING.split("## Start the nodes")
    operator.follow(secrets)
    for n in 1, 2, 3:
        operator.start_node(n, n)
    # An unknown setting is only a warning.
    assert "millrace" not in operator.run("systemd-analyze verify etc1/millrace.service")
    operator.start_balancer(1, 2, 3)
    operator.follow(check)
    (operator.directory / "all.toml").write_text(RESOURCES)
    operator.until("millrace queue list")
    operator.run("millrace apply all.toml")


def redrive_as_the_user_on_call(operator):
    operator.follow(SECURITY)
    key = json.loads((operator.directory / "ada.json").read_text())["AccessKey"]
    ada = f"AWS_ACCESS_KEY_ID={key['AccessKeyId']} AWS_SECRET_ACCESS_KEY={key['SecretAccessKey']} millrace"
    operator.run("millrace queue send orders kept-0")
    operator.until(f"millrace queue receive orders --visibility-timeout 0 --wait 0; {ada} queue peek dead | grep kept-0")
    assert "orders" in operator.run(f"{ada} queue list")
    operator.run(f"{ada} queue why unused; {ada} queue peek dead --summary; {ada} queue redrive dead --all")
    operator.run(f"{ada} queue purge orders # exits with 6")
    operator.run(f"{ada} export # exits with 6")
    return ada


def back_up_and_restore(operator, ada):
    operator.run("for n in $(seq 9); do millrace queue send orders kept-$n; done")
    operator.run("millrace stream put clicks key kept-record")
    operator.until("millrace queue why orders --output json > why.json; grep '\"Parked\": *true' why.json")
    before = operator.run("millrace export")
    take, restore = BACKUPS.split("## Restore it")
    operator.follow(take)
    # The balancer must avoid a stopped node. The backup lacks these messages.
    operator.processes[1].terminate()
    assert operator.processes[1].wait(120) == 0
    operator.run("for n in 1 2 3; do millrace queue send orders late; done")
    operator.kill_all()
    for n in 1, 2, 3:
        shutil.rmtree(operator.directory / f"data{n}")
        operator.start_node(n, n + 3, " --await-restore")
    operator.follow(restore)
    operator.start_balancer(1, 2, 3)
    bodies = re.findall(r"kept-\d|late", operator.run(f"{ada} queue peek orders"))
    assert sorted(bodies) == [f"kept-{n}" for n in range(10)], bodies
    assert "kept-record" in operator.run("millrace stream peek clicks")
    assert operator.run("millrace export") == before
    operator.run("millrace queue send unused first")


with tempfile.TemporaryDirectory() as temporary:
    person = Operator(temporary)
    try:
        install(person)
        back_up_and_restore(person, redrive_as_the_user_on_call(person))
    finally:
        person.kill_all()
