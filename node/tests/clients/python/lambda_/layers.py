#!/usr/bin/env python3
"""Layers, and downloads of code. `tests/lambda_control.rs` has the flags that the nodes need.

    lambda_/layers.py URL [URL ...]
"""

import base64
import concurrent.futures
import contextlib
import functools
import hashlib
import io
import json
import os
import socket
import struct
import subprocess
import sys
import tempfile
import urllib.parse
import uuid
import zipfile

import urllib3

from lambda_.accounts import Account, F, check, content, denied, invalid, missing, returning
from lambda_.functions import Runner, archive
from support import cluster
from support.cluster import equal
from support.identities import REGION, allow, deny, root

MIB = 1 << 20
POWERTOOLS = f"arn:aws:lambda:{REGION}:017000801446:layer:AWSLambdaPowertoolsPythonV3-python312-x86_64:7"
# Returns each file and link below the layers' directory `python`.
TREE = """
    import os, shared
    def handler(event, context):
        top = os.path.dirname(shared.__file__)
        paths = [os.path.join(at, name) for at, directories, files in os.walk(top) for name in directories + files]
        show = lambda path: "-> " + os.readlink(path) if os.path.islink(path) else open(path).read()
        return {os.path.relpath(path, top): show(path) for path in paths if os.path.islink(path) or os.path.isfile(path)}
"""


def tree(files):
    """A zip file with these files below `python`. The content `-> TARGET` makes a link."""
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as zipped:
        for name, text in files.items():
            entry = zipfile.ZipInfo(f"python/{name}")
            entry.external_attr = (0o120777 if text.startswith("-> ") else 0o100644) << 16
            zipped.writestr(entry, text.removeprefix("-> "))
    return buffer.getvalue()


def declaring(size):
    """A small zip file whose directory says that it holds `size` bytes."""
    code = bytearray(returning(1))
    struct.pack_into("<I", code, code.rindex(b"PK\1\2") + 24, size)
    return bytes(code)


def publish(a, name, code=returning(0), **settings):
    return a.api.publish_layer_version(LayerName=name, Content={"ZipFile": code}, **settings)["LayerVersionArn"]


def download(url):
    reply = urllib3.request("GET", url, timeout=60)
    equal(reply.status, 200)
    return reply.data


@check
def publish_list_and_delete(a):
    arn, code = a.arn.replace("function:f", "layer:f"), returning(0)
    settings = {"CompatibleRuntimes": ["python3.12"], "CompatibleArchitectures": ["arm64"], "LicenseInfo": "MIT"}
    made = a.api.publish_layer_version(LayerName="f", Content={"ZipFile": code}, **settings)
    equal(made["ResponseMetadata"]["HTTPStatusCode"], 201)
    expected = settings | {"LayerArn": arn, "LayerVersionArn": f"{arn}:1", "Version": 1, "Description": ""}
    for reply in made, a.reader.get_layer_version(LayerName="f", VersionNumber=1), a.api.get_layer_version(LayerName=arn, VersionNumber=1):
        equal({key: reply[key] for key in expected}, expected)
        equal(download(reply["Content"].pop("Location")), code)
        equal(reply["Content"], {"CodeSha256": base64.b64encode(hashlib.sha256(code).digest()).decode(), "CodeSize": len(code)})
    equal([publish(a, arn), publish(a, "a")], [f"{arn}:2", arn[:-1] + "a:1"])
    a.create()
    equal(a.pages("list_functions", "Functions[].FunctionName"), ["f"])
    layers = functools.partial(a.pages, "list_layers", "Layers[].[LayerName, LatestMatchingVersion.Version]")
    versions = functools.partial(a.pages, "list_layer_versions", "LayerVersions[].Version", LayerName="f")
    equal((layers(), versions()), ([["a", 1], ["f", 2]], [2, 1]))
    for only in {"CompatibleRuntime": "python3.12"}, {"CompatibleArchitecture": "arm64"}:
        equal((layers(**only), versions(**only)), ([["f", 1]], [1]))
    for number in 2, 2, 1:
        equal(a.api.delete_layer_version(LayerName="f", VersionNumber=number)["ResponseMetadata"]["HTTPStatusCode"], 204)
    equal((layers(), versions(), versions(LayerName="never")), ([["a", 1]], [], []))
    missing(a.reader.get_layer_version, LayerName="f", VersionNumber=1)
    assert "less than 1" in invalid(a.api.get_layer_version, LayerName="f", VersionNumber=0)
    assert "unzip" in invalid(publish, a=a, name="f", code=b"text")
    equal(publish(a, "f"), f"{arn}:3", "no number is used twice")


@check
def get_by_arn(a):
    arn = publish(a, "shared")
    equal(download(a.reader.get_layer_version_by_arn(Arn=arn)["Content"]["Location"]), returning(0))
    missing(a.reader.get_layer_version_by_arn, Arn=arn + "0")


@check
def retries_and_concurrent_publishers(a):
    api, attempt = a.admin.client("lambda", node=2), {"amz-sdk-invocation-id": str(uuid.uuid4()), "amz-sdk-request": "attempt=2"}
    api.meta.events.register("before-send", lambda request, **_: request.headers.update(attempt))
    for _ in range(2):
        equal(api.publish_layer_version(LayerName="once", Content={"ZipFile": returning(0)})["Version"], 1)
    make = lambda n: (a.api, a.reader)[n % 2].publish_layer_version(LayerName="new", Content={"ZipFile": returning(n)})
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        made = list(pool.map(make, range(4)))
    equal(sorted(one["Version"] for one in made), [1, 2, 3, 4])
    equal([download(one["Content"]["Location"]) for one in made], [returning(n) for n in range(4)])


@check
def rules_for_using_layers(a):
    first, second, large, larger = publish(a, "a"), publish(a, "a"), publish(a, "b", declaring(125 * MIB)), publish(a, "c", declaring(126 * MIB))
    before = content(a.create(declaring(125 * MIB), Layers=[large]))
    equal(before["Layers"], [{"Arn": large, "CodeSize": len(declaring(0))}])
    for layers, words in (
        ([first] * 6, "more than 5 layers"),
        ([first, second], "versions of the same layer"),
        ([first + "0"], "does not exist"),
        ([first.replace(REGION, "eu-west-1")], "not in the same region"),
        ([POWERTOOLS], "Publish its zip file in the function's account"),
        ([large, larger], "Layers consume more"),
        ([larger], "combined with layers"),
    ):
        assert words in invalid(a.create, code=declaring(125 * MIB), FunctionName="g", Layers=layers), words
        assert words in invalid(a.api.update_function_configuration, **F, Layers=layers), words
    assert "combined with layers" in invalid(a.api.update_function_code, **F, ZipFile=declaring(126 * MIB))
    equal(content(a.reader.get_function_configuration(**F)), before)

    user = a.admin.user(allow(["lambda:*", "iam:PassRole"]), deny("lambda:GetLayerVersion", first)).client("lambda")
    for arn in first, first.replace(":a:1", ":a:01"):
        assert "lambda:GetLayerVersion" in denied(a.create, api=user, FunctionName="g", Layers=[arn])
        denied(user.update_function_configuration, **F, Layers=[arn])
    user.update_function_configuration(**F, Layers=[second])
    other = Account(root(a.admin.endpoints).account())
    assert "another account" in invalid(other.create, Layers=[first])


@check
def later_layers_win_and_outlive_their_deletion(a):
    lower = {"shared.py": "", "kept/a": "1", "file": "1", "to-directory": "1", "to-file/a": "1", "link": "-> kept", "deep/up": "-> ../.."}
    # Through the lower layer's links, these would change `kept`, and lead outside.
    upper = {"kept/b": "2", "file": "2", "to-directory/a": "2", "to-file": "2", "link/a": "2", "deep/up/out": "-> ../../.."}
    arns = [publish(a, "lower", tree(lower)), publish(a, "upper", tree(upper))]
    a.create(archive(TREE), Layers=arns, Publish=True, Timeout=60)
    a.api.update_function_configuration(**F, Layers=arns[::-1])
    for name in "lower", "upper":
        a.api.delete_layer_version(LayerName=name, VersionNumber=1)
    assert "does not exist" in invalid(a.create, FunctionName="g", Layers=arns)
    equal([layer["Arn"] for layer in a.api.update_function_configuration(**F, Description="new")["Layers"]], arns[::-1])
    equal(a.call(), lower | {"kept/b": "2"})
    assert "Layers" not in a.api.update_function_configuration(**F, Layers=[])
    equal(a.call()["errorType"], "Runtime.ImportModuleError")
    equal(a.call(Qualifier="1"), upper | {"shared.py": "", "kept/a": "1"})


@check
def a_deleted_function_leaves_its_layers(a):
    arn = publish(a, "f", tree({"shared.py": ""}))
    for name in "f", "g":
        a.create(archive(TREE), FunctionName=name, Layers=[arn], Timeout=60)
    a.api.delete_layer_version(LayerName="f", VersionNumber=1)
    a.api.delete_function(FunctionName="g")
    equal(a.call(), {"shared.py": ""})


@check
def a_link_cannot_leave_its_layer(a):
    a.create(Layers=[publish(a, "good"), publish(a, "bad", tree({"out": "-> ../.."}))], Timeout=60)
    equal(a.call()["errorType"], "Runtime.InvalidZipFile")


@check
def a_layer_supplies_the_bootstrap(a):
    bootstrap = """
        #!/usr/bin/env python3
        import os, urllib.request
        base = f"http://{os.environ['AWS_LAMBDA_RUNTIME_API']}/2018-06-01/runtime/invocation"
        while True:
            with urllib.request.urlopen(f"{base}/next") as event:
                urllib.request.urlopen(f"{base}/{event.headers['Lambda-Runtime-Aws-Request-Id']}/response", b"RESULT").close()
    """
    saying = lambda result: archive({"bootstrap": bootstrap.replace("RESULT", result)})
    a.create(Runtime="provided.al2023", Layers=[publish(a, "runtime", saying("1"))], Timeout=60)
    equal(a.call(), 1)
    a.api.update_function_code(**F, ZipFile=saying("2"))
    equal(a.call(), 2, "the function's own comes first")


@check
def apply_and_export_keep_the_order(a):
    arns = [publish(a, "a"), publish(a, "b")]
    a.create(Layers=arns)
    keys = {"AWS_ACCESS_KEY_ID": a.admin.key, "AWS_SECRET_ACCESS_KEY": a.admin.secret, "AWS_ENDPOINT_URL": a.admin.endpoints[0]}
    with tempfile.NamedTemporaryFile("w", suffix=".toml") as file:
        print(f"[functions.f]\nLayers = {json.dumps(arns[::-1])}", file=file, flush=True)
        subprocess.run([os.environ["MILLRACE_BINARY"], "apply", file.name], env=keys, check=True, timeout=120)
    equal([layer["Arn"] for layer in a.reader.get_function_configuration(**F)["Layers"]], arns[::-1])
    saved = subprocess.run([os.environ["MILLRACE_BINARY"], "export"], env=keys, check=True, timeout=120, capture_output=True, text=True).stdout
    assert 0 < saved.find(":layer:b:1") < saved.find(":layer:a:1"), saved


@check
def slow_readers_leave_room_for_other_accounts(a):
    other, code = Account(root(a.admin.endpoints).account()), archive({"data": os.urandom(2 * MIB)})
    # More than the buffers of a socket hold.
    a.create(archive({"data": os.urandom(8 * MIB)})), other.create(code)
    slow, wanted = (one.reader.get_function(**F)["Code"]["Location"] for one in (a, other))
    url = urllib.parse.urlsplit(slow)
    with contextlib.ExitStack() as readers:

        def status_of_a_stalled_download():
            reader = readers.enter_context(socket.socket())
            reader.settimeout(60), reader.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
            reader.connect((url.hostname, url.port))
            reader.sendall(f"GET {url.path} HTTP/1.1\r\nHost: {url.netloc}\r\n\r\n".encode())
            return int(reader.recv(12, socket.MSG_WAITALL)[9:])

        equal(next((status for _ in range(100) if (status := status_of_a_stalled_download()) != 200), None), 503)
        assert download(wanted) == code


if __name__ == "__main__":
    admin = root([word for word in sys.argv if word.startswith("http")])
    with Runner(admin, MILLRACE_SANDBOX="required"), Runner(admin, MILLRACE_SANDBOX="required"):
        cluster.main(covers=[("lambda", "rest-json", lambda name: "Layer" in name)])
