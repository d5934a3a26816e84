"""Jars written for AWS. Usage: flink_jars.py [--long APACHE_CONNECTOR_JAR] ENDPOINT"""

import io
import itertools
import json
import os
import socket
import subprocess
import sys
import tempfile
import urllib.error
import urllib.request
import zipfile
from pathlib import Path

from analytics.flink_support import Application, Runner, failure, new_role, records, succeeded, until
from support.identities import REGION, Caller, allow, root, unique

BINARY = os.environ["MILLRACE_BINARY"]
HOME = Path(os.environ.get("MILLRACE_FLINK_HOME", Path.home() / ".cache/millrace/flink"))
AWS_LIBRARY = "aws-kinesisanalytics-runtime-1.2.0.jar"


def build(main, version, *libraries):
    """A jar with a class of java/flink and the contents of the libraries."""
    source = Path(__file__).parents[2] / f"java/flink/{main}.java"
    path = ":".join(map(str, [HOME / version / "lib/*", HOME / version / AWS_LIBRARY, *libraries]))
    javac = ["javac", "-J-XX:TieredStopAtLevel=1", "-proc:none", "-cp", path, "-d", scratch]
    subprocess.run([*javac, source, source.with_stem("ClientBootstrap")], check=True)
    files, content = {}, io.BytesIO()
    for library in map(zipfile.ZipFile, libraries):
        files |= {name: library.read(name) for name in library.namelist()}
    for file in [scratch / f"{main}.class", *scratch.glob("shaded/**/*.class")]:
        files[str(file.relative_to(scratch))] = file.read_bytes()
    files["META-INF/MANIFEST.MF"] = f"Main-Class: {main}\n"
    with zipfile.ZipFile(content, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as jar:
        for name, data in files.items():
            jar.writestr(name, data)
    return content.getvalue()


def get(url, **headers):
    """The JSON of a response, or the status of an error."""
    try:
        return json.load(urllib.request.urlopen(urllib.request.Request(url, headers=headers)))
    except urllib.error.HTTPError as error:
        return error.code


def session(variables):
    token = variables["AWS_CONTAINER_AUTHORIZATION_TOKEN"]
    return get(variables["AWS_CONTAINER_CREDENTIALS_FULL_URI"], Authorization=token)


def a_failed_installation_says_why_and_leaves_nothing():
    def install(**variables):
        variables = os.environ | {"MILLRACE_FLINK_HOME": scratch / "home"} | variables
        command = [BINARY, "flink", "install", "--from", scratch]
        ended = subprocess.run(command, env=variables, capture_output=True, text=True)
        assert ended.returncode != 0
        return ended.stderr

    assert "java was not found: install a JDK 17" in install(JAVA_HOME="", PATH=scratch)
    (scratch / AWS_LIBRARY).write_text("forged")
    assert f"{AWS_LIBRARY} has the SHA-256" in install()
    assert not any(path.is_file() for path in (scratch / "home").rglob("*"))


def a_pod_serves_renewed_credentials():
    """A script that prints its environment replaces Java."""
    java = scratch / "bin/java"
    java.parent.mkdir()
    java.write_text("#!/bin/sh\nenv; echo end; exec sleep 600\n")
    java.chmod(0o755)
    run = dict.fromkeys("number version parallelism slots checkpoint_pause_ms".split(), 1)
    run |= {"runtime": "FLINK-2_3", "properties": {}, "log_level": "INFO", "started_ms": 0}
    run["allow_non_restored_state"] = False
    run["code"] = {"id": "", "is_sql": True, "sha256": "", "bytes": 0}
    launch = {"run": run, "role": "TaskManager", "memory_mib": 768, "configuration": {}}
    launch["application"] = {"id": "", "account": "", "region": REGION, "name": "pod"}
    (scratch / "launch").write_text(json.dumps(launch | {"endpoints": admin.endpoints}))
    (scratch / "keys").write_text("null")
    command = [BINARY, *"flink exec --launch launch --credentials keys --directory pod".split()]
    outer = os.environ | {"JAVA_HOME": scratch}
    pod = subprocess.Popen(command, cwd=scratch, env=outer, stdout=subprocess.PIPE, text=True)
    try:
        variables = dict(line.strip().split("=", 1) for line in iter(pod.stdout.readline, "end\n"))
        assert session(variables) == 503
        renewed = {"access_key_id": "id", "secret": "s", "token": "t", "expires_ms": 1000}
        (scratch / "keys").write_text(json.dumps(renewed))
        until("new credentials", lambda: session(variables) != 503)
        expected = {"AccessKeyId": "id", "SecretAccessKey": "s", "Token": "t"}
        assert session(variables) == expected | {"Expiration": "1970-01-01T00:00:01Z"}
    finally:
        pod.terminate()
    assert pod.wait() == 0


def a_jar_sees_its_properties_its_role_and_no_aws():
    application = Application(admin, build("Probe", "2.3.0"), properties={"G": {"city": "Łódź"}})
    succeeded(application.start())
    until("the job's output", lambda: "job> 0" in application.logs())
    group = f"/aws/kinesis-analytics/{application.name}"
    page = admin.client("logs").filter_log_events(logGroupName=group)
    events = [event["message"] for event in page["events"]]
    process = Path("/proc", str(*runner.jvms()))
    directory = (process / "cwd").resolve()
    for expected in [
        "local: false",
        "properties: {G={city=Łódź}}",
        f"home: {directory}",
        "metadata: java.lang.SecurityException: applications may not call AWS's metadata service",
        "other: 443",
        # The node rejects the unsigned calls.
        "https: 403",
        "http: 403",
    ]:
        assert expected in events, (expected, [it for it in events if not it.startswith("INFO")])
    assert any(it.startswith("native: java.lang.SecurityException: the SDK's CRT") for it in events)
    printed, logged = [it for it in events if "\nCaused by: java.lang.Exception: inner" in it]
    assert printed.startswith("java.lang.Exception: outer\n\tat Probe.main"), printed
    assert logged.startswith("WARN Probe first\n second\n"), logged

    for file in [process / "environ", process / "cmdline", *directory.glob("*.*")]:
        assert admin.secret.encode() not in file.read_bytes(), file
    variables = dict(it.split("=", 1) for it in (process / "environ").read_text().split("\0")[:-1])
    assert session(variables | {"AWS_CONTAINER_AUTHORIZATION_TOKEN": "wrong"}) == 401
    keys = [session(variables)[name] for name in ("AccessKeyId", "SecretAccessKey", "Token")]
    # Every second connection tries the dead endpoint first.
    for _ in range(4):
        caller = Caller([variables["AWS_ENDPOINT_URL"]], *keys)
        identity = caller.client("sts", retries={"max_attempts": 0}).get_caller_identity()
        assert f":assumed-role/{application.role.split('/')[-1]}/" in identity["Arn"], identity

    port = json.loads((directory / "config.yaml").read_text())["rest.port"]
    assert get(f"http://127.0.0.1:{port}/jars") == 404
    jobs = urllib.request.urlopen(f"http://127.0.0.1:{port}/jobs")
    assert jobs.headers["Access-Control-Allow-Origin"] != "*"
    sockets = {link.resolve().name for link in (process / "fd").iterdir()}
    rows = [it.split() for table in process.glob("net/tcp*") for it in table.open()]
    listeners = [row[1] for row in rows if row[3] == "0A" and f"socket:[{row[9]}]" in sockets]
    assert listeners and all("0100007F:" in address for address in listeners), listeners


def a_flood_of_output_keeps_the_cause_of_a_failure():
    application = Application(admin, build("Probe", "1.20.5"), "FLINK-1_20", {"Flood": {"a": "b"}})
    error = failure(application.start())
    assert error.endswith("IllegalStateException: flooded"), error
    assert "log events were dropped" in application.logs()


def apaches_connector_resumes_from_a_snapshot(connector):
    kinesis, s3 = admin.client("kinesis"), admin.client("s3")
    source, sink, bucket = unique("numbers"), unique("sums"), unique("code")
    for stream in source, sink:
        kinesis.create_stream(StreamName=stream, ShardCount=1)
        kinesis.get_waiter("stream_exists").wait(StreamName=stream, WaiterConfig={"Delay": 1})
    s3.create_bucket(Bucket=bucket)
    jar = build("RunningSum", "1.20.5", connector, HOME / "1.20.5" / AWS_LIBRARY)
    s3.upload_fileobj(io.BytesIO(jar), bucket, "sum.jar")
    polling = {"aws.region": REGION, "input": source, "output": sink}
    polling["flink.stream.initpos"] = "TRIM_HORIZON"
    fan_out = {"flink.stream.recordpublisher": "EFO", "flink.stream.efo.consumername": "sum"}
    groups = {"polling": polling, "fan-out": polling | fan_out}
    code = {"BucketARN": f"arn:aws:s3:::{bucket}", "FileKey": "sum.jar"}
    role = new_role(admin, allow(["kinesis:*", "s3:GetObject"]))
    application = Application(admin, code, "FLINK-1_20", groups, role=role)
    for end in 20, 40:
        for number in range(end - 20, end):
            kinesis.put_record(StreamName=source, PartitionKey="key", Data=str(number))
        succeeded(application.start())
        sums = itertools.accumulate(range(end))
        expected = sorted(f"{group} {total}".encode() for total in sums for group in groups)
        until("the sums", lambda: len(records(admin, sink)) >= len(expected))
        succeeded(application.stop())
        assert sorted(records(admin, sink)) == expected, records(admin, sink)


admin = root(sys.argv[-1:])
with tempfile.TemporaryDirectory() as name, socket.socket() as dead:
    scratch = Path(name)
    dead.bind(("127.0.0.1", 0))
    nodes = [admin.endpoints[0].replace("http:", "https:"), "https://%s:%d" % dead.getsockname()]
    with Runner(root(nodes), AWS_CA_BUNDLE=os.environ["AWS_CA_BUNDLE"]) as runner:
        if sys.argv[1] == "--long":
            a_flood_of_output_keeps_the_cause_of_a_failure()
            apaches_connector_resumes_from_a_snapshot(sys.argv[2])
        else:
            a_failed_installation_says_why_and_leaves_nothing()
            a_pod_serves_renewed_credentials()
            a_jar_sees_its_properties_its_role_and_no_aws()
