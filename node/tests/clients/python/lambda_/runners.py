#!/usr/bin/env python3
"""Runners that start, stop, die and lack things. Each check has its own runner."""

import base64
import concurrent.futures
import os
import pathlib
import sys
import tempfile

from lambda_.functions import EVALUATE, Function, Runner, is_running
from support import cluster as checks
from support.cluster import check, equal
from support.identities import root
from support.wait import until

# It reports its user, and the environments of itself, its watchdog and the runner.
SPY = """
    #!/bin/sh
    echo "user $(id -u)" > /dev/stdout
    for pid in $$ $(cut -d ' ' -f 5 /proc/$$/stat) $PPID; do
        echo "keys $(grep -c "$(cat key)" /proc/$pid/environ 2> /dev/null)."
    done
"""


@check
def a_missing_client_can_be_installed_later(cluster):
    admin = root(cluster.endpoints)
    function = Function(admin, EVALUATE)
    function.api = admin.client("lambda", retries={"total_max_attempts": 1})
    with tempfile.TemporaryDirectory() as directory:
        python = pathlib.Path(directory, "python3")
        # With -S, the interpreter has no packages.
        python.write_text(f'#!/bin/sh\nexec {sys.executable} -S "$@"')
        python.chmod(0o755)
        with Runner(admin, PATH=f"{directory}:/usr/bin:/bin") as runner:
            until("advice", lambda: "millrace functions install python" in function.attempt("1"))
            python.write_text(f'#!/bin/sh\nexec {sys.executable} "$@"')
            until("a result", lambda: function.attempt("1") == 1)
            stop(runner)


def stop(runner):
    runner.process.terminate()
    equal(runner.process.wait(100), 0)


@check
def functions_cannot_read_the_key_of_their_runner(cluster):
    admin = root(cluster.endpoints)
    function = Function(admin, {"bootstrap": SPY, "key": admin.secret}, Runtime="provided.al2023")

    def spy(expected, **arguments):
        with Runner(admin, MILLRACE_FUNCTION_UID=None, TMPDIR="/tmp", **arguments) as runner:
            tail = base64.b64decode(function.invoke(LogType="Tail")["LogResult"]).decode()
            stop(runner)
        assert tail.startswith(expected), tail

    if os.getuid() != 0:
        return spy(f"user {os.getuid()}\nkeys 0.\nkeys 0.\nkeys .\n")
    spy("user 65534\nkeys 0.\nkeys .\nkeys .\n")
    spy("user 65532\nkeys 0.\nkeys 0.\nkeys .\n", user=65532)


@check
def a_runner_fails_over_evicts_and_drains(cluster):
    admin = root(cluster.endpoints)
    function = Function(admin, EVALUATE, Timeout=100)
    runner = Runner(admin, "--idle-seconds=1", AWS_ENDPOINT_URL="http://127.0.0.1:1")
    with concurrent.futures.ThreadPoolExecutor() as threads, runner:
        pid, endpoint = function.call("os.getpid(), os.environ['AWS_ENDPOINT_URL']")
        equal(endpoint, admin.endpoints[0])
        until("the idle process to end", lambda: not is_running(pid))
        started = pathlib.Path(runner.directory.name, "started")
        call = threads.submit(function.call, f"os.system('touch {started}; sleep 3')")
        until("the invocation", started.exists)
        stop(runner)
        equal(call.result(), 0)
        equal(os.listdir(runner.directory.name), ["started"])


@check
def a_second_signal_ends_running_invocations(cluster):
    admin = root(cluster.endpoints)
    function = Function(admin, EVALUATE, Timeout=900)
    function.api = admin.client("lambda", retries={"total_max_attempts": 1}, read_timeout=900)
    with concurrent.futures.ThreadPoolExecutor() as threads, Runner(admin) as runner:
        pid = until("a process", lambda: isinstance(found := function.attempt("os.getpid()"), int) and found)
        started = pathlib.Path(runner.directory.name, "started")
        call = threads.submit(function.attempt, f"os.system('touch {started}; sleep 900')")
        until("the invocation", started.exists)
        until("the runner to end", lambda: runner.process.terminate() or runner.process.poll() is not None)
        equal(runner.process.returncode, 0)
        until("the process to end", lambda: not is_running(pid))
        equal(os.listdir(runner.directory.name), ["started"])
        assert "its runner stopped" in call.result(), call.result()


@check
def a_killed_runner_leaves_nothing_behind(cluster):
    admin = root(cluster.endpoints)
    first, second = Function(admin, EVALUATE), Function(admin, EVALUATE)
    with Runner(admin, "--max-processes=1") as runner:
        evicted = first.call("os.getpid()")
        stubborn = "subprocess.Popen('trap \"\" TERM; sleep 600', shell=True).pid"
        code, *pids = second.call(f"os.getcwd(), os.getpid(), os.getpgrp(), {stubborn}")
        until("room for the second process", lambda: not is_running(evicted))
        assert all(map(is_running, pids))
        runner.kill()
        until("the processes to end", lambda: not any(map(is_running, pids)))
        runner.start()
        until("the old code to be removed", lambda: not os.path.exists(code))


if __name__ == "__main__":
    checks.AT_ONCE = 1
    checks.main()
