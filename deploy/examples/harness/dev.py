"""`millrace dev`, which has an object store and a runner of its own."""

import os
import secrets
import sys

import boto3
from botocore.config import Config

from harness import access
from harness.cluster import READY_SECONDS, Cluster
from harness.ports import Ports
from harness.trouble import until


class Dev:
    environment = Cluster.environment

    def __init__(self, stage):
        self.stage, self.ports = stage, Ports()
        self.port = self.ports.take()
        self.listen = f"127.0.0.1:{self.port}"
        self.root = {"AccessKeyId": "MILLRACEEXAMPLESROOT", "SecretAccessKey": secrets.token_hex(20)}
        self.root_file = stage.directory / "root-credentials"
        self.root_file.write_text("{AccessKeyId}:{SecretAccessKey}\n".format(**self.root))

    def start(self, name):
        command = [self.stage.millrace, "dev", "--port", self.port, "--data-dir", self.stage.directory / "data"]
        # Functions use this interpreter's packages, and their files go with the run.
        own = {"PATH": f"{os.path.dirname(sys.executable)}:{os.environ['PATH']}", "TMPDIR": str(self.stage.directory)}
        process = self.stage.process(name, [*command, "--auth", "enforce", "--root-credentials-file", self.root_file], os.environ | own)
        until("the cluster is ready", lambda: "is ready" in process.out.read_text(), READY_SECONDS)
        return process

    def client_of_user(self, name, service, statement):
        own = access.user(self, name, statement)
        session = boto3.Session(own["AWS_ACCESS_KEY_ID"], own["AWS_SECRET_ACCESS_KEY"], region_name="us-east-1")
        return session.client(service, endpoint_url=own["AWS_ENDPOINT_URL"], config=Config(proxies={}))
