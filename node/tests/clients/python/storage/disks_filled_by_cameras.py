"""Video's share of the disk, which is 4 MiB here. Arguments: see `disks.nodes_of`."""

import re
import sys

from support.disks import Queue, leader, nodes_of, until
from support.identities import Caller
from video.capture import block, fragment, header
from video.helpers import Video, persisted

nodes = nodes_of(sys.argv[1:])
video = Video(Caller(sys.argv[1::3], "test", "test"))
queue = Queue(nodes[0], "beside")


def gauges(name):
    pattern = re.compile(rf"^millrace_{name} (\S+)$", re.MULTILINE)
    return [float(pattern.search(node.get("/metrics"))[1]) for node in nodes]


def put(stream, size=100):
    return video.put(stream, header() + fragment(0, block(length=size)))


def is_throttled(stream):
    return any(ack.get("ErrorId") == 5001 for ack in put(stream))


def parked_streams_count():
    """Returns a stream that was throttled, and has room again."""
    assert gauges("video_disk_limit_bytes") == [4 << 20] * 3
    old = video.create()
    numbers = persisted(put(old, 4_000_000))
    until("the stream to be counted", lambda: min(gauges("video_disk_bytes")) >= 4_000_000)
    until("the queue and the stream to be parked", lambda: min(gauges("raft_groups_parked")) >= 2)
    assert gauges("video_disk_full") == [0] * 3
    new = video.create()
    assert persisted(put(new, 400_000))
    until("the share to be used", lambda: gauges("video_disk_full") == [1] * 3)
    until("the camera to be throttled", lambda: is_throttled(new))
    # The queue becomes the largest resource.
    assert all(queue.send(1_000_000) for _ in range(5))
    assert not any(node.is_full() for node in nodes)
    stored = video.archive.get_media_for_fragment_list(StreamName=old, Fragments=numbers)
    assert len(stored["Payload"].read()) > 4_000_000
    video.control.delete_stream(StreamARN=video.describe(old)["StreamARN"])
    until("the camera to have room", lambda: not is_throttled(new))
    return new


def one_follower_stops_cameras_before_its_disk_is_full(stream):
    leads = leader(nodes, stream)
    follower = next(node for node in nodes if node is not leads)
    # The watermarks are 70 % and 90 % here. The pressure causes checkpoints, which must fit below the second.
    until("the camera to be throttled", lambda: follower.fill_to(78) or is_throttled(stream))
    assert not follower.is_full() and queue.send(100)
    follower.empty()
    until("the camera to have room", lambda: not is_throttled(stream))


one_follower_stops_cameras_before_its_disk_is_full(parked_streams_count())
queue.drain()
