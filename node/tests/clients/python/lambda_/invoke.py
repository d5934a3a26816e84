"""Invoke on three nodes that enforce access. The script plays the runner, so it decides when and
how each invocation ends. It also serves the URL of the functions `bare` and `hosted`.

Arguments: that URL's address, then the nodes. It prints `kill N`, `restart N` or `reboot 0` and
waits for a line.
"""

import base64
import collections
import concurrent.futures
import datetime
import http.client
import http.server
import itertools
import json
import queue
import sys
import threading
import time

from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

from lambda_.functions import TIMEOUT_SECONDS, Function
from support import identities
from support import replies
from support.cluster import code, equal, rejected
from support.identities import REGION, Caller, allow, unique
from support.wait import until

admin = identities.root(sys.argv[2:])
nodes = [admin.client("lambda", n, retries={"total_max_attempts": 1}, max_pool_connections=30) for n in range(3)]
pool = concurrent.futures.ThreadPoolExecutor(40)
EVENT_BYTES = 6 << 20
ROOM = {"total": {"processes": 50, "memory_mb": 1 << 20}}


def post(caller, path, message, node=0):
    """The status and the body of a runner's call."""
    endpoint, path, body = caller.endpoints[node], f"/2026-12-01/runner/{path}", json.dumps(message).encode()
    request = AWSRequest("POST", endpoint + path, {}, body)
    SigV4Auth(Credentials(caller.key, caller.secret), "lambda", REGION).add_auth(request)
    connection = http.client.HTTPConnection(endpoint.removeprefix("http://"), timeout=60)
    connection.request("POST", path, body, dict(request.headers))
    reply = connection.getresponse()
    return reply.status, reply.read()


class ScriptedRunner:
    # Shared, because the last poll of a dead runner can still take the call of a repeated check.
    arrived = collections.defaultdict(queue.SimpleQueue)

    def __init__(self, family):
        self.id, self.family, self.is_alive = unique("runner"), family, True
        self.running, self.cancelled, self.known_to = {}, set(), set()
        for coordinator in range(4):
            threading.Thread(target=self.poll, args=[coordinator], daemon=True).start()

    def poll(self, coordinator):
        for sequence in itertools.takewhile(lambda _: self.is_alive, itertools.count()):
            running = [id for id, of in self.running.copy().items() if of == coordinator]
            poll = {"runner": self.id, "coordinator": coordinator, "sequence": sequence, "running": running}
            poll |= {"runtimes": [self.family], "missing": {"nodejs": "install Node.js"}, "room": ROOM}
            work = self.send("poll", poll, sequence % 3) or {}
            if work:
                self.known_to.add(coordinator)
            for id in work.get("cancel", []):
                self.cancelled.add(id)
                self.running.pop(id, None)
            for invocation in work.get("invocations", []):
                self.running[invocation["id"]] = invocation["coordinator"] = coordinator
                self.arrived[invocation["environment"]["name"]].put(invocation)

    def send(self, path, message, node):
        try:
            status, body = post(admin, path, message, node)
            return json.loads(body) if status == 200 else time.sleep(0.1)
        except (OSError, http.client.HTTPException):
            return time.sleep(0.1)

    def next(self, function):
        return self.arrived[function.name].get(timeout=60)

    def end(self, invocation, ending="Succeeded", tail=""):
        """Reports the event as the result."""
        report = {name: invocation[name] for name in ("id", "coordinator", "payload")}
        report |= {"ending": ending, "duration_us": 7000, "log_tail": tail}
        until("a report", lambda: any(self.send("report", report, node) is not None for node in range(3)))
        self.running.pop(invocation["id"], None)
        return invocation


class Url(http.server.BaseHTTPRequestHandler):
    """Answers with the bytes of the event's string."""

    def do_POST(self):
        answer = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.rfile.read() if answer == "hang" else self.wfile.write(answer.encode())


def start(function, node=0, **arguments):
    return pool.submit(nodes[node].invoke, FunctionName=function.name, **arguments)


def error(future):
    return code(future.exception(TIMEOUT_SECONDS))


def every_node_forwards_a_large_event_and_result():
    function, event = Function(admin, ""), b'"' + b"x" * (EVENT_BYTES - 2) + b'"'
    context = {"custom": {"city": "Zürich 🌍"}}
    encoded = base64.b64encode(json.dumps(context, indent=1, ensure_ascii=False).encode()).decode()
    for node in range(3):
        nodes[node - 1].update_function_configuration(FunctionName=function.name, Timeout=100 + node)
        call = start(function, node, Payload=event, LogType="Tail", ClientContext=encoded)
        seen, reply = runner.end(runner.next(function), tail="x" * 5000 + "end"), call.result()
        assert reply["Payload"].read() == event and "FunctionError" not in reply
        equal(base64.b64decode(reply["LogResult"]), b"x" * 4093 + b"end")
        equal((reply["ExecutedVersion"], reply["ResponseMetadata"]["RequestId"]), ("$LATEST", seen["request_id"]))
        equal(seen["client_context"], json.dumps(context, separators=(",", ":")))
        equal(seen["environment"]["timeout_seconds"], 100 + node)


def bad_requests_and_dry_runs_start_nothing():
    function = Function(admin, "")
    for arguments in ({"Payload": b"{"}, {"Payload": b'"\xff"'}, {"ClientContext": "W10="}):
        equal(error(start(function, **arguments)), "InvalidRequestContentException")
    equal(error(start(function, Qualifier="7")), "ResourceNotFoundException")
    equal(start(function, InvocationType="DryRun", Payload="1").result()["StatusCode"], 204)
    equal(start(function, InvocationType="Event").result()["StatusCode"], 202)
    equal(base64.b64decode(runner.end(runner.next(function))["payload"]), b"{}")


def reserved_concurrency_holds_over_all_nodes_and_shows_in_metrics():
    function = Function(admin, "")
    function.api.put_function_concurrency(FunctionName=function.name, ReservedConcurrentExecutions=2)
    calls, running = [start(function, node) for node in (0, 1)], [runner.next(function) for _ in range(2)]
    for node in range(3):
        equal(start(function, node).exception().response["Reason"], "ReservedFunctionConcurrentInvocationLimitExceeded")
    runner.end(running[0], "Failed")
    runner.end(running[1], "Busy")
    runner.end(runner.next(function))
    equal({call.result().get("FunctionError") for call in calls}, {None, "Unhandled"})
    cloudwatch, now, hour = admin.client("cloudwatch"), datetime.datetime.now(datetime.UTC), datetime.timedelta(hours=1)

    def metric(name):
        statistic, fold = ("Maximum", max) if name == "ConcurrentExecutions" else ("Sum", sum)
        points = cloudwatch.get_metric_statistics(
            Namespace="AWS/Lambda", MetricName=name, Dimensions=[{"Name": "FunctionName", "Value": function.name}],
            StartTime=now - hour, EndTime=now + hour, Period=60, Statistics=[statistic],
        )
        return fold([0] + [point[statistic] for point in points["Datapoints"]])

    for name, value in {"Invocations": 2, "Errors": 1, "Throttles": 3, "Duration": 14, "ConcurrentExecutions": 2}.items():
        until(name, lambda: metric(name) == value)


def only_the_operator_has_runners_and_functions_get_their_roles():
    other = admin.account()
    actions = {"poll": "PollInvocations", "report": "ReportInvocation", "logs": "PutFunctionLogs", "code": "ReadFunctionCode"}
    invoker = admin.user(allow("lambda:InvokeFunction"))
    for path, action in actions.items():
        callers = (other, invoker, admin.user(allow(f"millrace:{action}")))
        equal([post(caller, path, {})[0] for caller in callers], [403, 403, 400], action)
    function = Function(other, "")
    rejected("AccessDeniedException", nodes[0].invoke, status=403, FunctionName=function.arn)
    call = pool.submit(function.call, 5)
    issued = runner.end(runner.next(function))["environment"]["credentials"]
    equal(call.result(), 5)
    role = function.role.rpartition("/")[2]
    session = Caller(admin.endpoints, issued["access_key_id"], issued["secret"], issued["token"])
    equal(session.arn, f"arn:aws:sts::{other.account_id}:assumed-role/{role}/{function.name}")
    other.client("iam").delete_role_policy(RoleName=role, PolicyName="rights")
    other.client("iam").delete_role(RoleName=role)
    assert function.role in rejected("ResourceConflictException", function.invoke, status=409)


def a_missing_runtime_says_what_to_install():
    function = Function(admin, "", Runtime="nodejs22.x")
    assert "install Node.js" in rejected("ResourceConflictException", function.invoke, status=409)


def the_exact_version_of_a_runtime_is_preferred():
    runners = {runtime: ScriptedRunner(runtime) for runtime in ("java17", "java21")}
    until("both runners", lambda: all(len(one.known_to) == 4 for one in runners.values()))
    function = Function(admin, "", Runtime="java11")
    for runtime in ("java11", "java17", "java21"):
        function.api.update_function_configuration(FunctionName=function.name, Runtime=runtime)
        call, invocation = start(function), runner.next(function)
        [chosen] = [one for one in runners.values() if invocation["id"] in one.running]
        assert runtime in ("java11", chosen.family), (runtime, chosen.family)
        chosen.end(invocation)
        call.result()
    for one in runners.values():
        one.is_alive = False


def a_dead_runner_is_noticed_long_before_the_timeout():
    function, mortal = Function(admin, "", Runtime="provided.al2023", Timeout=900), ScriptedRunner("provided")
    first = start(function)
    try:
        mortal.next(function)
    finally:
        mortal.is_alive = False
    equal(error(first), "ServiceException")
    assert "millrace functions run" in str(start(function).exception())


def a_url_is_not_trusted_and_belongs_to_the_operator():
    def answer(body, status=200, header=""):
        return f"HTTP/1.1 {status} X\r\n{header}Connection: close\r\nContent-Length: {len(body)}\r\n\r\n{body}"

    def invoke(name, raw):
        reply = nodes[1].invoke(FunctionName=name, Payload=json.dumps(raw))
        result = json.load(reply["Payload"])
        return ("failed", result.get("errorType")) if "FunctionError" in reply else result

    for name in ("bare", "hosted"):
        equal(invoke(name, answer("[1]")), [1])
        for raw, kind in [
            (answer("{}", header="X-Amz-Function-Error: Unhandled\r\n"), None),
            (answer('{"errorType": "KeyError"}'), "KeyError"),
            (answer("Task timed out after 1.00 seconds"), "Sandbox.Timedout"),
            (answer("<html>", 500), "Runtime.InvalidResponse"),
            (answer('{"batchItemFailures": []}')[:-3], "Runtime.InvalidResponse"),
        ]:
            equal(invoke(name, raw), ("failed", kind))
        rejected("TooManyRequestsException", invoke, status=429, name=name, raw=answer("", 429))
        rejected("ServiceException", invoke, status=500, name=name, raw="nonsense\r\n\r\n")
    equal(invoke("hosted", "hang"), ("failed", "Sandbox.Timedout"))
    namesake = Function(admin.account(), "", FunctionName="hosted")
    rejected("ResourceNotFoundException", namesake.api.invoke, status=404, FunctionName="bare")
    operators = f"arn:aws:lambda:{REGION}:{admin.account_id}:function:bare"
    rejected("AccessDeniedException", namesake.api.invoke, status=403, FunctionName=operators)
    call = pool.submit(namesake.call, 5)
    runner.end(runner.next(namesake))
    equal(call.result(), 5)


def tell(command, node=0):
    print(command, node, flush=True)
    input()


def a_new_coordinator_cancels_calls_without_tickets_and_resumes_mappings():
    function, sqs = Function(admin, "", Timeout=900), admin.client("sqs")
    url = sqs.create_queue(QueueName=unique("queue"), Attributes={"VisibilityTimeout": "900"})["QueueUrl"]
    arn = sqs.get_queue_attributes(QueueUrl=url, AttributeNames=["QueueArn"])["Attributes"]["QueueArn"]
    function.api.create_event_source_mapping(FunctionName=function.name, EventSourceArn=arn)
    # One of the nodes is the coordinator, and the call goes through another.
    for node in itertools.islice(itertools.cycle(range(3)), 9):
        call, old = start(function, node - 1), runner.next(function)
        tell("kill", node)
        retried = pool.submit(admin.client("lambda", node - 1).invoke, FunctionName=function.name, Payload="2")
        runner.end(runner.next(function))
        equal(retried.result()["Payload"].read(), b"2")
        has_moved = old["id"] in runner.cancelled
        runner.end(old)
        if has_moved:
            break
        call.result()
        tell("restart", node)
    equal(error(call), "ServiceException")
    tell("restart", node)
    tell("reboot")
    sqs.send_message(QueueUrl=url, MessageBody="resumed")
    assert b"resumed" in base64.b64decode(runner.next(function)["payload"])


host, port = sys.argv[1].split(":")
threading.Thread(target=http.server.ThreadingHTTPServer((host, int(port)), Url).serve_forever, daemon=True).start()
Function(admin, "", FunctionName="hosted", Timeout=1)
runner = ScriptedRunner("python")
checks = [
    a_dead_runner_is_noticed_long_before_the_timeout,
    reserved_concurrency_holds_over_all_nodes_and_shows_in_metrics,
    bad_requests_and_dry_runs_start_nothing,
    only_the_operator_has_runners_and_functions_get_their_roles,
    a_missing_runtime_says_what_to_install,
    the_exact_version_of_a_runtime_is_preferred,
    a_url_is_not_trusted_and_belongs_to_the_operator,
]
list(pool.map(lambda check: check(), checks))
every_node_forwards_a_large_event_and_result()
a_new_coordinator_cancels_calls_without_tickets_and_resumes_mappings()
assert not replies.FAULTS, replies.FAULTS
