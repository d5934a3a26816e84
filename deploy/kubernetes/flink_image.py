"""The Dockerfile's target `flink`, made with this machine's JDK, for clusters that cannot pull."""

import os
import pathlib
import shutil
import subprocess
import tempfile

from python_image import libraries, write_archive

ROOTFS = pathlib.Path(__file__).resolve().parent.parent / "image/rootfs"


def make(out, tag, binary):
    """Writes the archive `out`, with Flink 2.3 alone."""
    subprocess.run([binary, "flink", "install"], check=True)
    home = os.environ.get("MILLRACE_FLINK_HOME", pathlib.Path.home() / ".cache/millrace/flink")
    jdk = pathlib.Path(shutil.which("java")).resolve().parent.parent
    with tempfile.TemporaryDirectory() as directory:
        root = pathlib.Path(directory)
        subprocess.run([ROOTFS, binary, root], check=True)
        shutil.copytree(home, root / "opt/flink", ignore=shutil.ignore_patterns("1.*"))
        unused = shutil.ignore_patterns("src.zip", "ct.sym", "libatk*")
        for part in ("bin", "conf", "lib"):
            shutil.copytree(jdk / part, root / "opt/java" / part, ignore=unused)
        for shared in libraries([jdk / "bin/java", jdk / "lib/server/libjvm.so"]):
            if not shared.startswith(str(jdk)):
                target = root / shared.lstrip("/")
                target.parent.mkdir(parents=True, exist_ok=True)
                shutil.copy(shared, target)
        variables = ["PATH=/opt/java/bin", "MILLRACE_FLINK_HOME=/opt/flink"]
        write_archive(out, tag, root, {"Env": variables, "Entrypoint": ["/millrace"]})
