"""The images of a test on a local Kubernetes, made on this machine: nothing is pulled."""

import pathlib
import subprocess
import tempfile

import flink_image
import python_image
import runner_image

ASSEMBLE = pathlib.Path(__file__).resolve().parent.parent / "image/assemble.py"


def load(cluster, options):
    """Makes and loads the two images of Millrace, and the client's. The second one differs by a label: what an
    upgrade does to the pods is the same."""
    options.client_image = "docker.io/library/millrace-test-python:1"
    # The scripts' own image with busybox.
    options.hand_image = "docker.io/local/busybox:1"
    with tempfile.TemporaryDirectory() as directory:
        archive = pathlib.Path(directory) / "image.tar"
        for image, generation in [(options.image, 1), (options.next_image, 2)]:
            label = f"millrace.test/generation={generation}"
            subprocess.run([ASSEMBLE, options.binary, archive, "--tag", image, "--label", label], check=True)
            cluster.load(archive)
        if options.flink:
            flink_image.make(archive, f"{options.image}-flink", options.binary)
            cluster.load(archive)
        elif not options.only or "functions" in options.only:
            runner_image.make(archive, f"{options.image}-runner", options.binary)
            cluster.load(archive)
        python_image.make(archive, options.client_image)
        cluster.load(archive)
