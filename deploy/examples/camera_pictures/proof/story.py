"""Records a camera, kills the consumer and each node, and reads the clock in every picture."""

import pathlib
import shutil
import subprocess
import sys

import mistakes
from harness import access, debian
from harness.queues import client
from harness.trouble import until
from harness.verdict import Verdict

APP = pathlib.Path(__file__).resolve().parent.parent / "app"
STREAM, SECONDS, WAIT_SECONDS = "door", 20, 120


def play(stage):
    if not shutil.which("ffmpeg"):
        debian.install("the camera needs ffmpeg", "ffmpeg")
    cluster, album = stage.cluster(), stage.own_directory("pictures")
    client(cluster, "kinesisvideo").create_stream(StreamName=STREAM, DataRetentionInHours=1)
    archive = client(cluster, "kinesis-video-archived-media")

    def user(name, *actions):
        allowed = access.allow("kinesisvideo", f"stream/{STREAM}/*", *actions)
        return access.user(cluster, name, allowed) | {"MILLRACE": str(stage.millrace)}

    def stored():
        fragments = archive.list_fragments(StreamName=STREAM)["Fragments"]
        return sorted(fragment["FragmentNumber"] for fragment in fragments)

    def await_more():
        goal = min(len(stored()) + 3, SECONDS)
        until(f"{goal} fragments are stored", lambda: len(stored()) >= goal, WAIT_SECONDS)

    code = (APP / "photographer.py").read_text()
    if stage.breakage:
        code = code.replace(*mistakes.MISTAKES[stage.breakage])
    consumer = [sys.executable, "-c", code, STREAM, album]
    reading = user("photographer", "GetDataEndpoint", "GetMedia")
    photographer = stage.process("photographer", consumer, reading)
    writing = user("camera", "DescribeStream", "PutMedia")
    camera = stage.process("camera", [APP / "camera.sh", STREAM, SECONDS], writing)

    until("the first picture", (album / "checkpoint").exists, WAIT_SECONDS)
    print("the consumer is killed, and misses three fragments", flush=True)
    photographer.kill()
    await_more()
    stage.process("photographer", consumer, reading)
    for node in cluster.nodes:
        print(f"node {node.number} is killed and started again", flush=True)
        cluster.kill(node)
        await_more()
        cluster.start(node)
        cluster.await_ready(node)
    status, numbers = camera.wait(WAIT_SECONDS), stored()
    until("the last picture", (album / f"{numbers[-1]}.jpg").exists, WAIT_SECONDS)

    print()
    verdict, pictures = Verdict(), sorted(album.glob("*.jpg"))
    verdict.equal("the camera saw every fragment persisted", status, 0)
    verdict.equal("each fragment has its picture", [path.stem for path in pictures], numbers)
    seconds = [second_in(path) for path in pictures]
    verdict.equal("the pictures show each second once, in order", seconds, list(range(SECONDS)))
    return verdict.speak(f"{SECONDS} seconds became {len(pictures)} pictures, through four kills.")


def second_in(picture):
    """Reads the brightness of the square in the corner."""
    command = ["ffmpeg", "-v", "error", "-i", picture, "-vf", "crop=2:2:304:8"]
    pixels = subprocess.check_output([*command, "-pix_fmt", "yuv420p", "-f", "rawvideo", "-"])
    return round((pixels[0] - 30) / 10)
