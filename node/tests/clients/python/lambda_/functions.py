"""Functions and runners for the tests of Lambda. `admin` is an `identities.Caller`.

    with Runner(admin):
        function = Function(admin, "def handler(event, context): return event + 1")
        assert function.call(1) == 2

A runner serves all functions of its cluster. They can import every package of this interpreter.
"""

import io
import json
import os
import subprocess
import sys
import tempfile
import textwrap
import zipfile

from botocore.exceptions import ClientError

from support.identities import REGION, allow, policy, unique

TIMEOUT_SECONDS = 120
# A handler that evaluates its event as a Python expression.
EVALUATE = "import os, subprocess, time\ndef handler(event, context): return eval(event)"


def is_running(pid):
    try:
        with open(f"/proc/{pid}/stat") as stat:
            return ") Z " not in stat.read()
    except (FileNotFoundError, ProcessLookupError):
        return False


def archive(files):
    """A zip file of executable files by name. A string alone is the source of `app.py`."""
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as zipped:
        for name, content in ({"app.py": files} if isinstance(files, str) else files).items():
            entry = zipfile.ZipInfo(name)
            entry.external_attr = 0o100755 << 16
            content = textwrap.dedent(content).lstrip() if isinstance(content, str) else content
            zipped.writestr(entry, content, zipfile.ZIP_DEFLATED)
    return buffer.getvalue()


def role(admin, *statements):
    """The ARN of a new role for functions. Without statements, it may do everything."""
    iam, name = admin.client("iam"), unique("role")
    trust = {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "lambda.amazonaws.com"}}
    arn = iam.create_role(RoleName=name, AssumeRolePolicyDocument=policy(trust))["Role"]["Arn"]
    iam.put_role_policy(RoleName=name, PolicyName="rights", PolicyDocument=policy(*statements or [allow("*")]))
    return arn


class Function:
    """A new function. `code` is a zip file, or as for `archive`. `settings` go to CreateFunction."""

    def __init__(self, admin, code, **settings):
        self.api = admin.client("lambda")
        defaults = {"Runtime": "python3.12", "Handler": "app.handler", "Timeout": 30, "MemorySize": 512}
        settings = {"FunctionName": unique("function"), **defaults, **settings}
        self.name, self.role = settings["FunctionName"], settings.pop("Role", None) or role(admin)
        code = {"ZipFile": code if isinstance(code, bytes) else archive(code)}
        self.arn = self.api.create_function(Code=code, Role=self.role, **settings)["FunctionArn"]

    def invoke(self, event=None, **arguments):
        """The reply of Invoke, with its payload parsed."""
        reply = self.api.invoke(FunctionName=self.name, Payload=json.dumps(event), **arguments)
        return reply | {"Payload": json.loads(reply["Payload"].read() or "null")}

    def call(self, event=None, **arguments):
        """The result of an invocation that must succeed."""
        reply = self.invoke(event, **arguments)
        assert "FunctionError" not in reply, reply
        return reply["Payload"]

    def attempt(self, event=None):
        """The result, or the message of Invoke's error."""
        try:
            return self.call(event)
        except ClientError as error:
            return str(error)


class Runner:
    """`millrace functions run` for all of the caller's endpoints. It needs MILLRACE_BINARY."""

    def __init__(self, admin, *flags, user=None, before=(), **variables):
        self.user = user
        self.directory = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
        self.command = [*before, os.environ["MILLRACE_BINARY"], "functions", "run", *flags]
        self.variables = {
            "AWS_ACCESS_KEY_ID": admin.key,
            "AWS_SECRET_ACCESS_KEY": admin.secret,
            "AWS_REGION": REGION,
            "AWS_ENDPOINT_URL": admin.endpoints[0],
            "MILLRACE_FALLBACK_ENDPOINTS": ",".join(admin.endpoints),
            # The interpreter may be in a home directory, which other users cannot read.
            "MILLRACE_FUNCTION_UID": str(os.getuid()),
            # Many handlers report through files or process ids of this machine.
            "MILLRACE_SANDBOX": "off",
            # No test depends on the machine's memory.
            "MILLRACE_MAX_MEMORY_MB": "65536",
            "PATH": f"{os.path.dirname(sys.executable)}:/usr/bin:/bin",
            "MILLRACE_RUNTIMES_HOME": "/absent",
            "TMPDIR": self.directory.name,
            **variables,
        }
        self.start()

    def start(self):
        variables = {name: value for name, value in self.variables.items() if value is not None}
        if self.user is None:
            self.process = subprocess.Popen(self.command, env=variables)
            return
        # The other user may have no access to the binary's directory.
        with open(self.command[0], "rb") as binary:
            self.process = subprocess.Popen(self.command, env=variables, user=self.user, stdin=binary, executable="/dev/stdin")

    def kill(self):
        self.process.kill()
        self.process.wait()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.kill()
        self.directory.cleanup()
