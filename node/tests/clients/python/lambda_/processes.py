#!/usr/bin/env python3
"""Functions in one runner: runtimes, warm processes, failures and hostile code."""

import base64
import io
import json
import os
import pathlib
import re
import struct
import sys
import tempfile
import zipfile

from lambda_.functions import EVALUATE, Function, Runner, archive, is_running, role
from support.cluster import check, equal, main, rejected
from support.identities import allow, root
from support.wait import until

BOOTSTRAP = """
    #!/usr/bin/env python3
    import http.client, json, os
    api = http.client.HTTPConnection(os.environ["AWS_LAMBDA_RUNTIME_API"])
    def call(method, path, body=None, **headers):
        api.request(method, "/2018-06-01/runtime/invocation/" + path, body, headers)
        reply = api.getresponse()
        return reply.status, dict(reply.headers), reply.read()
    _, headers, event = call("GET", "next")
    wrong = [call("POST", "other/response"), call("GET", "next", Host="evil.example")]
    result = [json.loads(event), os.environ["_HANDLER"], os.getpid(), [each[0] for each in wrong]]
    call("POST", headers["Lambda-Runtime-Aws-Request-Id"] + "/response", json.dumps(result))
"""


def make(cluster, code=EVALUATE, **settings):
    return Function(root(cluster.endpoints), code, **settings)


def fails(function, event, kind, words):
    reply = function.invoke(event, LogType="Tail")
    equal((reply["StatusCode"], reply.get("FunctionError")), (200, "Unhandled"))
    assert reply["Payload"]["errorType"] == kind and words in reply["Payload"]["errorMessage"], reply
    return base64.b64decode(reply.get("LogResult", "")).decode()


@check
def a_process_is_reused_until_its_function_changes(cluster):
    function = make(cluster)
    first = function.call("os.getpid()")
    fails(function, "1 / 0", "ZeroDivisionError", "division by zero")
    equal(function.call("os.getpid()"), first)
    function.api.update_function_configuration(FunctionName=function.name, Environment={"Variables": {"MODE": "new"}})
    equal(function.call("os.environ['MODE']"), "new")
    until("the old process to end", lambda: not is_running(first))
    function.api.update_function_code(FunctionName=function.name, ZipFile=archive("handler = lambda *_: 7"))
    equal(function.call(), 7)


@check
def a_handler_has_its_context_and_its_role(cluster):
    function = make(cluster, Role=role(root(cluster.endpoints), allow("sqs:ListQueues")), Timeout=100)
    given = base64.b64encode(json.dumps({"custom": {"a": "b"}}, indent=1).encode()).decode()
    fields = "context.invoked_function_arn, context.memory_limit_in_mb, context.client_context.custom"
    equal(function.call(fields, ClientContext=given), [function.arn, "512", {"a": "b"}])
    assert 0 < function.call("context.get_remaining_time_in_millis()") <= 100_000
    caller = function.call("__import__('boto3').client('sts').get_caller_identity()['Arn']")
    assert caller.endswith(f"assumed-role/{function.role.split('/')[-1]}/{function.name}"), caller
    fails(function, "__import__('boto3').client('iam').list_users()", "ClientError", "AccessDenied")


@check
def a_bootstrap_may_exit_after_each_result(cluster):
    function = make(cluster, {"bootstrap": BOOTSTRAP}, Runtime="provided.al2023")
    first, second = function.call(1), function.call(2)
    assert first.pop(2) != second.pop(2)
    equal([first, second], [[event, "app.handler", [400, 404]] for event in (1, 2)])
    fails(make(cluster, Runtime="provided.al2023"), None, "Runtime.InvalidEntrypoint", "bootstrap")


@check
def output_reaches_the_stream_of_its_process(cluster):
    function = make(cluster)
    event = "print('one'), os.write(2, b'two \\xff'), context.log_stream_name, context.aws_request_id"
    reply = function.invoke(event, LogType="Tail")
    (stream, request), tail = reply["Payload"][2:], base64.b64decode(reply["LogResult"]).decode()
    assert re.fullmatch(r"\d{4}/\d\d/\d\d/\[\$LATEST\][0-9a-f]{32}", stream), stream
    expected = (
        rf"START RequestId: {request} Version: \$LATEST\none\ntwo \ufffdEND RequestId: {request}\n"
        rf"REPORT RequestId: {request}\tDuration: [\d.]+ ms\tBilled Duration: \d+ ms\tMemory Size: 512 MB\t"
        r"Max Memory Used: [1-9]\d* MB\tInit Duration: [\d.]+ ms\t\n"
    )
    assert re.fullmatch(expected, tail), tail
    logs = root(cluster.endpoints).client("logs")

    def stored():
        try:
            events = logs.get_log_events(logGroupName=f"/aws/lambda/{function.name}", logStreamName=stream)["events"]
        except logs.exceptions.ResourceNotFoundException:
            return None
        return "".join(event["message"] for event in events)

    until("the output in the log", lambda: stored() == tail)


@check
def json_logs_have_their_levels(cluster):
    function = make(cluster, LoggingConfig={"LogFormat": "JSON"})

    def lines(event="[getattr(__import__('logging'), level)(level) for level in ('debug', 'info', 'error')]"):
        reply = function.invoke(event, LogType="Tail")
        found = [json.loads(line) for line in base64.b64decode(reply["LogResult"]).splitlines()]
        equal({line.get("record", line)["requestId"] for line in found}, {reply["ResponseMetadata"]["RequestId"]})
        return {line.get("type") or line["message"]: line.get("record") for line in found}

    def set_levels(application, system):
        levels = {"LogFormat": "JSON", "ApplicationLogLevel": application, "SystemLogLevel": system}
        function.api.update_function_configuration(FunctionName=function.name, LoggingConfig=levels)

    first = lines()
    equal(list(first), ["platform.start", "info", "error", "platform.report"])
    report = first["platform.report"]
    equal((report["status"], report["metrics"].pop("memorySizeMB")), ("success", 512))
    equal(set(report["metrics"]), {"durationMs", "billedDurationMs", "maxMemoryUsedMB", "initDurationMs"})
    set_levels("DEBUG", "DEBUG")
    equal(list(lines()), ["platform.start", "debug", "info", "error", "platform.runtimeDone", "platform.report"])
    set_levels("ERROR", "WARN")
    equal(list(lines()), ["error"])
    failed = {kind: (record["status"], record["errorType"]) for kind, record in lines("os._exit(1)").items()}
    equal(failed, dict.fromkeys(("platform.runtimeDone", "platform.report"), ("error", "Runtime.ExitError")))


@check
def a_timeout_kills_the_process_and_its_children(cluster):
    function = make(cluster, Timeout=3)
    *pids, directory = function.call("os.getpid(), subprocess.Popen(['sleep', '600']).pid, os.environ['TMPDIR']")
    assert "Status: timeout" in fails(function, "time.sleep(600)", "Sandbox.Timedout", "timed out after 3.00 seconds")
    until("the processes to end", lambda: not any(map(is_running, pids)) and not os.path.exists(directory))
    equal(function.call("1"), 1)


@check
def a_start_may_fail(cluster):
    fails(make(cluster, "import absent"), None, "Runtime.ImportModuleError", "absent")
    fails(make(cluster, "other = 1"), None, "Runtime.HandlerNotFound", "handler")
    fails(make(cluster, "import time; time.sleep(600)", Timeout=1), None, "Sandbox.Timedout", "10.00 seconds")


@check
def a_function_works_again_after_a_fatal_error(cluster):
    function = make(cluster, MemorySize=128, Timeout=50)
    hog = "b'x' * (140 << 20), __import__('time').sleep(600)"
    for event, kind, words in [
        ("os._exit(3)", "Runtime.ExitError", "Runtime exited with error: exit status 3"),
        ("os._exit(0)", "Runtime.ExitError", "Runtime exited without providing a reason"),
        (hog, "Runtime.OutOfMemory", "signal: killed"),
        (f"subprocess.call(['python3', '-c', {hog!r}])", "Runtime.OutOfMemory", "signal: killed"),
        ("'x' * (7 << 20)", "Function.ResponseSizeTooLarge", "exceeded maximum allowed payload size"),
        ("os.system('yes')", "Runtime.OutputLimitExceeded", "bytes of output"),
        ("os.system('tr -c x x < /dev/zero')", "Runtime.OutputLimitExceeded", "bytes of output"),
    ]:
        assert f"Error Type: {kind}" in fails(function, event, kind, words)
        equal(function.call("1"), 1)


def with_links(links, files=None):
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as zipped:
        for name, content in {**links, **(files or {}), "app.py": EVALUATE}.items():
            entry = zipfile.ZipInfo(name)
            entry.external_attr = (0o120777 if name in links else 0o100644) << 16
            zipped.writestr(entry, content)
    return buffer.getvalue()


@check
def nothing_is_unpacked_outside_the_archive(cluster):
    inside = make(cluster, with_links({"bin/tool": "../lib/tool"}, {"lib/tool": "found"}))
    equal(inside.call("open('bin/tool').read()"), "found")
    with tempfile.TemporaryDirectory() as outside:
        for name in (f"{outside}/file", f"{'../' * 20}{outside}/file"):
            assert "escapes" in rejected("InvalidParameterValueException", make, cluster=cluster, code={name: ""})
        for links in ({"out": outside}, {"out": "../" * 20 + outside}, {"a/up": "..", "out": "a/up/.."}):
            fails(make(cluster, with_links(links, {"out/file": ""})), "1", "Runtime.InvalidZipFile", "outside the archive")
        fails(make(cluster, with_links({"a": ".", "a/b": ".."})), "1", "Runtime.InvalidZipFile", "link")
        equal(list(pathlib.Path(outside).iterdir()), [])


@check
def a_zip_bomb_is_rejected_even_if_its_headers_lie(cluster):
    size = 251 << 20
    bomb = archive({"app.py": EVALUATE, "zeros": bytes(size)})
    assert "Unzipped size" in rejected("InvalidParameterValueException", make, cluster=cluster, code=bomb)
    lying = bomb.replace(struct.pack("<I", size), struct.pack("<I", 1000))
    fails(make(cluster, lying), "1", "Runtime.InvalidZipFile", "cannot unzip zeros")


if __name__ == "__main__":
    actions = ["PollInvocations", "ReportInvocation", "ReadFunctionCode", "PutFunctionLogs"]
    with Runner(root(sys.argv[1:2]).user(allow([f"millrace:{action}" for action in actions]))):
        main()
