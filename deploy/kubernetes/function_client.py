#!/usr/bin/env python3
"""The parts of the scenario `functions` that run in pods: function_client.py HOST COMMAND.

Without arguments, this file is the function's `bootstrap`. A failed check ends it with an error.
"""

import base64
import concurrent.futures
import glob
import io
import json
import os
import pathlib
import ssl
import sys
import time
import urllib.error
import urllib.parse
import urllib.request
import zipfile

from client import signed

FUNCTIONS, QUEUE_ARN = "/2015-03-31/functions", "arn:aws:sqs:us-east-1:000000000000:function-"
CUSTOMERS, JOBS, JOB_SECONDS = 20, 6, 60
TIMEOUT_SECONDS = 240
URL = f"http://{sys.argv[1]}" if sys.argv[1:] else os.environ["AWS_ENDPOINT_URL"]
TRUST = ssl.create_default_context(cafile=os.environ.get("AWS_CA_BUNDLE"))


def post(service, path, body, headers):
    """Retries as an SDK does, because nodes restart meanwhile."""
    headers = headers | {"host": urllib.parse.urlsplit(URL).netloc, "amz-sdk-invocation-id": os.urandom(16).hex()}
    if token := os.environ.get("AWS_SESSION_TOKEN"):
        headers["x-amz-security-token"] = token
    for attempt in range(1, 31):
        numbered = headers | {"amz-sdk-request": f"attempt={attempt}"}
        request = urllib.request.Request(URL + path, body.encode(), signed(numbered, body, service, path))
        try:
            with urllib.request.urlopen(request, timeout=TIMEOUT_SECONDS if service == "lambda" else 15, context=TRUST) as reply:
                return reply.read()
        except urllib.error.HTTPError as error:
            failure = error.read().decode()
            assert error.code >= 500 or error.code == 429, failure
        except OSError as error:
            failure = error
        time.sleep(1)
    raise AssertionError(failure)


def call_lambda(path, members):
    return json.loads(post("lambda", path, json.dumps(members), {"content-type": "application/json"}))


def sqs(operation, queue=None, **members):
    members |= {"QueueUrl": f"{URL}/000000000000/function-{queue}"} if queue else {}
    headers = {"content-type": "application/x-amz-json-1.0", "x-amz-target": f"AmazonSQS.{operation}"}
    return json.loads(post("sqs", "/", json.dumps(members), headers) or "{}")


def length(queue):
    counts = ["ApproximateNumberOfMessages", "ApproximateNumberOfMessagesNotVisible"]
    return sum(map(int, sqs("GetQueueAttributes", queue, AttributeNames=counts)["Attributes"].values()))


def until(what, condition):
    end = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        assert time.monotonic() < end, f"timed out waiting for {what}"
        time.sleep(1)


def create():
    def iam(action, document, statement, **members):
        members[document] = json.dumps({"Version": "2012-10-17", "Statement": [{"Effect": "Allow"} | statement]})
        body = urllib.parse.urlencode(members | {"Action": action, "Version": "2010-05-08", "RoleName": "function"})
        post("iam", "/", body, {"content-type": "application/x-www-form-urlencoded"})

    iam("CreateRole", "AssumeRolePolicyDocument", {"Action": "sts:AssumeRole", "Principal": {"Service": "lambda.amazonaws.com"}})
    iam("PutRolePolicy", "PolicyDocument", {"Action": ["sqs:*", "logs:*"], "Resource": "*"}, PolicyName="queues")
    for queue in ("written", "started", "done", "dead"):
        sqs("CreateQueue", QueueName=f"function-{queue}")
    redrive = json.dumps({"deadLetterTargetArn": f"{QUEUE_ARN}dead", "maxReceiveCount": 1})
    sqs("CreateQueue", QueueName="function-jobs", Attributes={"VisibilityTimeout": "200", "RedrivePolicy": redrive})
    buffer, own = io.BytesIO(), pathlib.Path(__file__)
    with zipfile.ZipFile(buffer, "w") as zipped:
        for name, source in ("bootstrap", own), ("client.py", own.with_name("client.py")):
            entry = zipfile.ZipInfo(name)
            entry.external_attr = 0o100755 << 16
            zipped.writestr(entry, source.read_text())
    settings = {"FunctionName": "work", "Runtime": "provided.al2023", "Handler": "none", "Timeout": 180}
    code = {"ZipFile": base64.b64encode(buffer.getvalue()).decode()}
    call_lambda(FUNCTIONS, settings | {"Code": code, "Role": "arn:aws:iam::000000000000:role/function"})


def isolation():
    with concurrent.futures.ThreadPoolExecutor(CUSTOMERS) as threads:
        found = list(threads.map(lambda number: call_lambda(f"{FUNCTIONS}/work/invocations", str(number)), range(CUSTOMERS)))
    wanted = [{"customer": str(number), "runner": [], "code": "/var/task", "writable": False} for number in range(CUSTOMERS)]
    assert found == wanted, found


def start_jobs():
    call_lambda("/2015-03-31/event-source-mappings", {"FunctionName": "work", "EventSourceArn": f"{QUEUE_ARN}jobs", "BatchSize": 1})
    for job in range(JOBS):
        sqs("SendMessage", "jobs", MessageBody=str(job))
    until("all jobs to start", lambda: length("started") >= JOBS)


def await_jobs():
    until("an empty queue", lambda: length("jobs") == 0)
    found = {queue: length(queue) for queue in ("started", "done", "dead")}
    assert found == {"started": JOBS, "done": JOBS, "dead": 0}, found


def handle(event):
    if "Records" in event:
        sqs("SendMessage", "started", MessageBody="job")
        time.sleep(JOB_SECONDS)
        return sqs("SendMessage", "done", MessageBody="job")
    file = pathlib.Path("/tmp/customer")
    file.write_text(event)
    sqs("SendMessage", "written", MessageBody=event)
    until("all invocations to write", lambda: length("written") >= CUSTOMERS)
    runner = [path for path in glob.glob("/proc/*/cmdline") if b"--endpoint" in pathlib.Path(path).read_bytes()]
    runner += [path for path in ("/millrace", "/var/tmp") if os.path.exists(path)]
    return {"customer": file.read_text(), "runner": runner, "code": os.getcwd(), "writable": os.access(".", os.W_OK)}


def serve():
    invocations = f"http://{os.environ['AWS_LAMBDA_RUNTIME_API']}/2018-06-01/runtime/invocation"
    while True:
        with urllib.request.urlopen(f"{invocations}/next") as reply:
            request, event = reply.headers["Lambda-Runtime-Aws-Request-Id"], json.load(reply)
        try:
            ending, result = "response", handle(event)
        except Exception as error:
            ending, result = "error", {"errorType": type(error).__name__, "errorMessage": str(error)}
        urllib.request.urlopen(f"{invocations}/{request}/{ending}", json.dumps(result).encode()).close()


commands = {command.__name__: command for command in (create, isolation, start_jobs, await_jobs)}
commands[sys.argv[2]]() if sys.argv[1:] else serve()
