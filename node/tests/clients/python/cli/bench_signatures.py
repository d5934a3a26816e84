"""Checks the signatures of `millrace bench` as AWS would. Takes the path of the binary."""

import os
import re
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

CREDENTIALS = Credentials("AKIDEXAMPLE", "a secret", "a token")
REGION = "eu-west-1"
AUTHORIZATION = re.compile(r"Credential=(\S+), SignedHeaders=(\S+), Signature=(\w+)")
requests = []


class Rejecting(BaseHTTPRequestHandler):
    def do_POST(self):
        requests.append((self.headers, self.rfile.read(int(self.headers["content-length"]))))
        self.send_error(400)


def check(service, headers, body):
    scope, names, signature = AUTHORIZATION.search(headers["authorization"]).groups()
    day = headers["x-amz-date"][:8]
    assert scope == f"AKIDEXAMPLE/{day}/{REGION}/{service}/aws4_request", scope
    signed = {name: headers[name] for name in names.split(";")}
    assert {"host", "x-amz-date", "x-amz-target"} <= set(signed), names
    assert signed["x-amz-security-token"] == CREDENTIALS.token
    request = AWSRequest("POST", f"http://{headers['host']}/", signed, body)
    request.context["timestamp"] = headers["x-amz-date"]
    auth = SigV4Auth(CREDENTIALS, service, REGION)
    text = auth.string_to_sign(request, auth.canonical_request(request))
    assert signature == auth.signature(text, request), text


server = HTTPServer(("127.0.0.1", 0), Rejecting)
threading.Thread(target=server.serve_forever, daemon=True).start()
environment = os.environ | {
    "AWS_ACCESS_KEY_ID": CREDENTIALS.access_key,
    "AWS_SECRET_ACCESS_KEY": CREDENTIALS.secret_key,
    "AWS_SESSION_TOKEN": CREDENTIALS.token,
    "AWS_DEFAULT_REGION": REGION,
    "AWS_ENDPOINT_URL": f"http://127.0.0.1:{server.server_port}",
}
for work, service in [("send", "sqs"), ("kinesis-put", "kinesis")]:
    requests.clear()
    subprocess.run([sys.argv[1], "bench", work], env=environment, timeout=60, check=False)
    check(service, *requests[0])
