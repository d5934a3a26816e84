#!/usr/bin/env python3
"""Chromium plays recordings, and live video while the stream's leader is killed.

    video/players.py NODE PLAYERS_JS URL URL URL

The lines `leader` and `kill INDEX` go to the test, which answers each with a node's index.
"""

import json
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from support.cluster import equal
from support.identities import root
from video.helpers import PutMedia, Video, clip, persisted, split
from video.play import B_FRAMES, LARGER, Stream, cut_between_b_frames, select


def ask(line):
    print(line, flush=True)
    return int(input())


def play(browser, urls, **goal):
    print(json.dumps([{"url": url, **goal} for url in urls]), file=browser.stdin, flush=True)
    states = json.loads(browser.stdout.readline())
    print(*states, sep="\n", flush=True)
    assert all(not state["fault"] and state["frames"] and state["hasAudio"] for state in states)
    return states


def recordings(browser, video):
    """They start without a key frame, and have a gap after which the picture is larger."""
    stream = Stream(video, cut_between_b_frames())
    stream.put(clip(2, audio=True, options=LARGER), at=60)
    modes = ("NEVER", "ON_DISCONTINUITY")
    urls = [stream.url(selector=select(0.1), DiscontinuityMode=mode) for mode in modes]
    urls += [stream.url(selector=select(60), DiscontinuityMode="ALWAYS"), stream.url("DASH")]
    for state in play(browser, urls):
        equal((state["width"], len(state["buffered"])), (320, 1))


def failover(browser, caller):
    """Returns false if the leader moved to the node of the camera and the players, which must stay."""
    stream = Stream(Video(caller), name="camera")
    header, fragments = split(clip(120, audio=True, options=(*B_FRAMES, "-cluster_time_limit", "9000")))
    equal(len(fragments), 120)
    stream.put(header + fragments[0])
    node = (ask("leader") + 1) % 3
    stream.video = Video(caller, node)
    camera, stop, sent = PutMedia(caller, stream.name, node), threading.Event(), 4
    camera.send(header + b"".join(fragments[:sent]))
    for _ in range(sent):
        camera.wait()

    def record():
        nonlocal sent
        zero = time.monotonic() - sent
        while not stop.wait(zero + sent + 1 - time.monotonic()):
            camera.send(fragments[sent])
            sent += 1
        equal(len(persisted(camera.finish())), sent - 4)

    urls = [stream.url(mode="LIVE", DiscontinuityMode="ON_DISCONTINUITY"), stream.url("DASH", "LIVE")]
    recording = ThreadPoolExecutor().submit(record)
    try:
        before = play(browser, urls, seconds=2)
        if (leader := ask("leader")) == node:
            return False
        ask(f"kill {leader}")
        # The video at this time is sent after the kill.
        after = play(browser, urls, seconds=sent + 1.5)
        assert all(late["frames"] > early["frames"] for early, late in zip(before, after))
        return True
    finally:
        stop.set()
        recording.result()


if __name__ == "__main__":
    owner = root(sys.argv[3:])
    with subprocess.Popen(sys.argv[1:3], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as players:
        recordings(players, Video(owner))
        Video(owner).control.create_stream(StreamName="camera", DataRetentionInHours=1)
        assert any(failover(players, owner) for _ in range(3))
