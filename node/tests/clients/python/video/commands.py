#!/usr/bin/env python3
"""`millrace video`: video/commands.py URL URL URL. video_commands.rs sets the variables."""

import contextlib
import json
import os
import pathlib
import re
import shlex
import signal
import socket
import socketserver
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timezone
from urllib.parse import urlsplit

from cli.shell import NOT_FOUND, PARTIAL, ROOT, UNREACHABLE, URL, USAGE, Shell, says
from support.cluster import equal
from support.wait import until

CAMERA, PASSWORD = os.environ["CAMERA_ADDRESS"], "hunter@2#"
CLUSTER = bytes.fromhex("1f43b675")
SCENE = "-f lavfi -i testsrc2=size=160x120:rate=10"
H264 = "-c:v libx264 -preset ultrafast -g 5 -bf 2"
H265 = "-c:v libx265 -preset ultrafast -x265-params keyint=5:open-gop=0:log-level=0"


def ffmpeg(run, line):
    words = ["ffmpeg", "-v", "error", "-nostdin", *shlex.split(line)]
    return subprocess.check_output(words, cwd=run.directory.name, timeout=120)


def frames(run, source, track="v"):
    """The checksum of each decoded frame."""
    lines = ffmpeg(run, f"-i '{source}' -map 0:{track} -fps_mode passthrough -f framecrc -")
    return [line.split()[5].strip(b",") for line in lines.splitlines() if line.startswith(b"0")]


def recording(run):
    """Writes a file with twelve clusters, and returns its bytes."""
    ffmpeg(run, f"{SCENE} -t 6 {H264} in.mkv")
    return pathlib.Path(run.directory.name, "in.mkv").read_bytes()


def lister(run, stream):
    archive = run.caller.client("kinesis-video-archived-media")
    return lambda: archive.list_fragments(StreamName=stream)["Fragments"]


def clip(run, stream, times="--since 1d"):
    run(f"video clip {stream} out.mp4 {times}")
    return frames(run, "out.mp4")


def a_file_comes_back_as_a_clip_and_plays(run):
    size, sent = len(recording(run)), frames(run, "in.mkv")
    run("video put door in.mkv", NOT_FOUND)
    says(run.errors, "--create")
    first = "video put door in.mkv --create --retention-hours 2 --start 2026-01-31T12:00:00Z"
    says(run(first), "12 fragments persisted")
    says(run("video list"), "door", "2 h")
    equal(clip(run, "door"), sent)
    second = "--producer-time --since 2026-01-31T12:00:01Z --until 2026-01-31T12:00:01.9Z"
    equal(clip(run, "door", second), sent[10:20])
    equal(frames(run, run(f"video url door {second}").strip()), sent[10:20])
    says(run("video url door --since 1h --dash"), ".mpd?")

    topic = run.caller.client("sns").create_topic(Name="motion")["TopicArn"]
    run.caller.client("kinesisvideo").update_notification_configuration(
        StreamName="door",
        NotificationConfiguration={"Status": "ENABLED", "DestinationConfig": {"Uri": topic}},
    )
    # On a slow machine, the camera already counts as silent.
    arn, shown = run.json("video show door")["StreamARN"], run.json("map", None)
    equal(shown["Links"], [{"From": arn, "To": topic, "Kind": "notification"}])
    [stream] = [it for it in shown["Resources"] if it["Kind"] == "video-stream"]
    assert stream["Arn"] == arn and size * 0.9 < stream["StoredBytes"] < size * 2, stream
    assert stream["LastFragmentTime"] <= shown["Time"], stream

    # A finished upload is no retry, so the same file is stored again.
    run("video put door in.mkv --create")
    equal(len(lister(run, "door")()), 24)
    says(run("video url door"), ".m3u8?")
    run("video delete door")
    run("video clip door out.mp4 --since 1h", NOT_FOUND)


def bad_input_is_explained(run):
    whole = recording(run)
    run.write("cut.mkv", whole[: whole.rindex(CLUSTER) + 100])
    equal(run.json("video put cut cut.mkv --create", PARTIAL)["Fragments"], 11)
    says(run("video put live in.mkv --create --retention-hours 0"), "12 fragments received")
    run("video clip cut out.mp4", USAGE)
    for codecs, warning in ("-c:v mjpeg -an", "will not work"), ("-c:v copy -c:a flac", "will have no sound"):
        ffmpeg(run, f"-i in.mkv -f lavfi -i sine -t 1 {codecs} -y other.mkv")
        run("video put other other.mkv --create")
        says(run.errors, warning)
    ffmpeg(run, "-i in.mkv -c copy in.mp4")
    run("video put door in.mp4 --create", 1)
    convert, put = re.search(r"ffmpeg (.*) \| millrace (.*)", run.errors).groups()
    run.write("converted", ffmpeg(run, convert))
    with open(f"{run.directory.name}/converted") as converted:
        says(run(put, stdin=converted), "12 fragments")


@contextlib.contextmanager
def failing(error_id, after):
    """A proxy that lets `after` PERSISTED pass, and then answers with an error instead."""

    class Handler(socketserver.BaseRequestHandler):
        def handle(self):
            left = after
            with socket.create_connection((urlsplit(URL).hostname, urlsplit(URL).port)) as node:
                threading.Thread(target=self.forward, args=[node], daemon=True).start()
                with contextlib.suppress(OSError):
                    while data := node.recv(65536):
                        for line in re.findall(rb"\{[^{]*PERSISTED.*\}", data):
                            if (left := left - 1) < 0:
                                error = b'{"EventType":"ERROR","ErrorId":%d}' % error_id
                                data = data.replace(line, error.ljust(len(line)))
                        self.request.sendall(data)

        def forward(self, node):
            with contextlib.suppress(OSError):
                while data := self.request.recv(65536):
                    node.sendall(data)
            with contextlib.suppress(OSError):
                node.shutdown(socket.SHUT_RDWR)

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=[0.02], daemon=True).start()
        yield f"--endpoint http://127.0.0.1:{server.server_address[1]}"
        server.shutdown()


def unacknowledged_fragments_are_sent_again_and_stored_once(run):
    recording(run)
    with failing(4003, after=2) as endpoint:
        run(f"video put door in.mkv --create {endpoint}")
    says(run.errors, "4003")
    equal(clip(run, "door"), frames(run, "in.mkv"))
    with failing(4006, after=2) as endpoint:
        says(run(f"video put door in.mkv {endpoint}", PARTIAL), "2 fragments")
    with failing(5000, after=0) as endpoint:
        run(f"video put door in.mkv {endpoint} --retry-seconds 1", UNREACHABLE)
        run(f"video put door in.mkv {endpoint} --fallback {URL}")
    run(f"video put door in.mkv --endpoint http://127.0.0.1:1 --fallback {URL}")


@contextlib.contextmanager
def running(run, line):
    with subprocess.Popen(shlex.split(line), cwd=run.directory.name, stdin=subprocess.DEVNULL) as it:
        try:
            yield
        finally:
            it.kill()


@contextlib.contextmanager
def rtsp_server(run):
    """Yields a function that reads the server's log."""
    settings = dict.fromkeys(["rtmp", "hls", "webrtc", "srt"], False)
    settings |= {"rtspAddress": CAMERA, "rtspTransports": ["tcp"], "paths": {"all_others": {}}}
    settings |= {"logDestinations": ["file"], "logFile": "log"}
    settings["authInternalUsers"] = [
        {"user": "any", "permissions": [{"action": "publish"}]},
        {"user": "ada", "pass": PASSWORD, "permissions": [{"action": "read"}]},
    ]
    run.write("mediamtx.yml", json.dumps(settings).encode())
    run.write("log", b"")
    log = pathlib.Path(run.directory.name, "log").read_text
    with running(run, os.environ["MEDIAMTX"]):
        until("MediaMTX", lambda: "listener opened" in log())
        yield log


@contextlib.contextmanager
def camera(run, file, path="door", options="-re"):
    output = f"-c copy -copyinkf -f rtsp -rtsp_transport tcp rtsp://{CAMERA}/{path}"
    before = LOG().count(f"is publishing to path '{path}'")
    with running(run, f"ffmpeg -v fatal {options} -stream_loop -1 -i {file} {output}"):
        until("the camera", lambda: LOG().count(f"is publishing to path '{path}'") > before)
        yield f"rtsp://ada:{PASSWORD}@{CAMERA}/{path}"


def open_gops_and_g711_are_recorded(run):
    """Each file is cut after its first key frame, which is its only IDR picture."""
    for name, video, audio in [
        ("h265", "libx265 -x265-params log-level=0:pools=none:", "pcm_alaw"),
        ("h264", "libx264 -x264-params open-gop=1:repeat-headers=1:", "pcm_mulaw"),
    ]:
        video += "keyint=5:bframes=4:b-adapt=0:scenecut=0 -preset ultrafast"
        ffmpeg(run, f"{SCENE} -f lavfi -i sine=r=8000 -t 150 -s 64x48 -c:v {video} -c:a {audio} whole-{name}.mov")
        ffmpeg(run, f"-i whole-{name}.mov -ss 1 -c copy {name}.mov")
        run(f"video create {name}")
        with camera(run, f"{name}.mov", name) as url, run.start(f"video put {name} {url}") as put:
            until("four fragments", lambda listed=lister(run, name): len(listed()) >= 4)
            put.send_signal(signal.SIGINT)
            errors = put.communicate(timeout=120)[1]
        equal(put.returncode, 0, errors)
        found = clip(run, name)[:15]
        assert len(found) == 15 and b"".join(found) in b"".join(frames(run, f"whole-{name}.mov")), found
        sound = ffmpeg(run, "-i out.mp4 -f s16le -")[2000:18_000]
        assert len(sound) == 16_000 and sound in ffmpeg(run, f"-i {name}.mov -f s16le -"), name


def a_camera_without_key_frames_is_an_error(run):
    """MediaMTX forwards nothing before it has seen parameter sets, so only the IDR picture is removed."""
    keyless = "-x264-params repeat-headers=1 -bsf:v filter_units=remove_types=5"
    ffmpeg(run, f"{SCENE} -t 20 -s 64x48 -r 1 -c:v libx264 -preset ultrafast {keyless} keyless.mp4")
    with camera(run, "keyless.mp4", "fast", "-readrate 100") as url:
        run(f"video put door {url} --create", 1)
        says(run.errors, "no key frame for 120 seconds")
    with camera(run, "keyless.mp4", "slow", "-readrate 1") as url, run.start(f"video put door {url}") as put:
        until("the reader", lambda: "is reading from path 'slow'" in LOG())
        put.send_signal(signal.SIGINT)
        says(put.communicate(timeout=120)[1], "nothing was recorded", "no key frame")
        equal(put.returncode, 1)


def a_camera_is_recorded_and_returns_with_another_codec(run):
    ffmpeg(run, f"{SCENE} -f lavfi -i sine -t 2 {H264} -c:a aac h264.mp4")
    ffmpeg(run, f"{SCENE} -t 2 {H265} h265.mp4")
    run("video create door")
    listed, url = lister(run, "door"), f"rtsp://ada:{PASSWORD}@{CAMERA}/door"

    def is_loop_of(file, found):
        assert len(found) >= 10 and b"".join(found) in b"".join(frames(run, file) * 200), found

    with contextlib.ExitStack() as stack:
        with camera(run, "h264.mp4"):
            put = stack.enter_context(run.start(f"video put door {url} --output json"))
            for words, status, reason in [
                (f"door {url.replace('2#', '3')}", 1, "password is wrong"),
                (f"door {url}bell?password=hunter", 1, "404"),
                (f"{url} door", USAGE, "first"),
            ]:
                run(f"video put {words}", status)
                assert reason in run.errors and "hunter" not in run.errors, run.errors
            until("three fragments", lambda: len(listed()) >= 3)
            is_loop_of("h264.mp4", clip(run, "door"))
            assert len(frames(run, "out.mp4", "a")) > 20
        says(put.stderr.readline(), "reconnecting")
        ended = datetime.now(timezone.utc)

        def later():
            times = (it["ProducerTimestamp"] for it in listed())
            return sorted(time for time in times if time > ended)

        with camera(run, "h265.mp4"):
            # On a busy machine, the first of these can still be from the old session.
            until("more fragments", lambda: len(later()) >= 5)
            since = later()[-3].isoformat()
            is_loop_of("h265.mp4", clip(run, "door", f"--producer-time --since {since}"))
            put.send_signal(signal.SIGINT)
            out, errors = put.communicate(timeout=120)
    assert put.returncode == 0 and "hunter" not in errors, errors
    equal(json.loads(out)["Fragments"], len(listed()))


def a_pipe_outlasts_its_node_and_ends_at_ctrl_c(run):
    whole = recording(run)
    middle, last = [found.start() for found in re.finditer(CLUSTER, whole)][5::6]
    run("video create door")
    listed = lister(run, "door")
    with run.start(f"video put door - --fallback {sys.argv[2]}", stdin=subprocess.PIPE) as put:

        def send(part):
            put.stdin.buffer.write(part)
            put.stdin.flush()

        send(whole[:middle])
        until("the first fragments", lambda: len(listed()) == 5)
        print("kill", flush=True)
        send(whole[middle:last])
        input()
        put.send_signal(signal.SIGINT)
        # As ffmpeg does at Ctrl-C.
        send(whole[last:])
        out, errors = put.communicate(timeout=120)
    equal(put.returncode, 0, errors)
    says(out, "12 fragments")
    equal(clip(run, "door"), frames(run, "in.mkv"))


def passes(check):
    check(Shell(ROOT.account()))
    print("ok", check.__name__, flush=True)


with rtsp_server(Shell(ROOT)) as LOG, ThreadPoolExecutor() as pool:
    side_by_side = [
        a_camera_is_recorded_and_returns_with_another_codec,
        open_gops_and_g711_are_recorded,
        a_camera_without_key_frames_is_an_error,
        a_file_comes_back_as_a_clip_and_plays,
        bad_input_is_explained,
        unacknowledged_fragments_are_sent_again_and_stored_once,
    ]
    list(pool.map(passes, side_by_side))
passes(a_pipe_outlasts_its_node_and_ends_at_ctrl_c)
