"""Protects this machine from the hostile and careless functions of a test."""

import os
import pathlib
import subprocess
import sys

TEMPORARY = ["/tmp", "/var/tmp"]


def confine():
    """Runs this script again as process 1 of a namespace, with empty temporary directories."""
    if os.getpid() != 1:
        unshare = ["unshare", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"]
        unshare += ["--map-root-user"] * (os.geteuid() != 0)
        os.execvp("unshare", [*unshare, sys.executable, "-B", *sys.argv])
    repository = pathlib.Path(__file__).resolve().parents[5]
    needed = {sys.prefix, sys.base_prefix, str(repository), os.path.dirname(os.environ["MILLRACE_BINARY"])}
    hidden = [path for path in sorted(needed) if any(pathlib.Path(path).is_relative_to(top) for top in TEMPORARY)]
    kept = {path: os.open(path, os.O_PATH) for path in hidden}
    for top in TEMPORARY:
        subprocess.run(["mount", "-t", "tmpfs", "own", top], check=True)
    for path, descriptor in kept.items():
        os.makedirs(path, exist_ok=True)
        subprocess.run(["mount", "--no-canonicalize", "--bind", f"/proc/1/fd/{descriptor}", path], check=True)
        subprocess.run(["mount", "-o", "remount,bind,ro", path], check=True)
        os.close(descriptor)
    os.environ["TMPDIR"] = "/var/tmp"
    os.chdir("/")
