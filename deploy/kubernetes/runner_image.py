"""A runner's image with this machine's bubblewrap and Python, for clusters that cannot pull one."""

import pathlib
import shutil
import subprocess
import sys
import sysconfig
import tempfile

from flink_image import ROOTFS
from python_image import LEFT_OUT, libraries, write_archive

TOOLS = ["bwrap", "sh", "env", "sleep", "rm", "chmod"]


def make(out, tag, binary):
    """Writes the archive `out`. It has no runtime client, so it runs only custom runtimes."""
    with tempfile.TemporaryDirectory() as directory:
        fill(pathlib.Path(directory), binary)
        write_archive(out, tag, pathlib.Path(directory), {"Env": ["PATH=/usr/bin"], "Entrypoint": ["/millrace"]})


def fill(root, binary):
    """Python moves to /usr, because a sandbox shows nothing of a home directory."""
    subprocess.run([ROOTFS, binary, root], check=True)
    library = pathlib.Path(sysconfig.get_paths()["stdlib"])
    shutil.copytree(library, root / "usr/lib" / library.name, ignore=LEFT_OUT)
    programs = {f"usr/bin/{tool}": shutil.which(tool) for tool in TOOLS}
    programs |= {"bin/sh": shutil.which("sh"), "usr/bin/python3": sys.executable}
    needed = libraries([*programs.values(), *(root / "usr/lib" / library.name).rglob("*.so")])
    shared = {f"usr/lib/{pathlib.Path(path).name}": path for path in needed}
    for target, source in (programs | shared).items():
        (root / target).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(source, root / target)
