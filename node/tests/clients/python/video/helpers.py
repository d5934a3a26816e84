"""Clients of video streams, PutMedia (which boto3 lacks), and small Matroska files.

    video = Video(root(endpoints))
    name = video.create()
    numbers = persisted(video.put(name, clip(seconds=3)))
    video.archive.list_fragments(StreamName=name)
"""

import functools
import http.client
import json
import socket
import subprocess
import time
import urllib.parse

from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials
from botocore.exceptions import ClientError

from support.identities import REGION, unique

SEGMENT, CLUSTER = bytes.fromhex("18538067"), bytes.fromhex("1f43b675")


class Video:
    """One caller's clients of one node. The caller is an `identities.Caller`."""

    def __init__(self, caller, node=0):
        self.caller, self.node = caller, node
        self.control = caller.client("kinesisvideo", node)
        self.media = caller.client("kinesis-video-media", node)
        self.archive = caller.client("kinesis-video-archived-media", node)

    def create(self, stem="camera", hours=24, **arguments):
        """A new stream's name."""
        name = unique(stem)
        self.control.create_stream(StreamName=name, DataRetentionInHours=hours, **arguments)
        return name

    def describe(self, name):
        return self.control.describe_stream(StreamName=name)["StreamInfo"]

    def put(self, stream, data, **options):
        """Sends a small file, and returns all acknowledgements."""
        return PutMedia(self.caller, stream, self.node, **options).finish(data)


class PutMedia:
    """An open request. `stream` is a name or an ARN. Timecodes count from `start`, in seconds; by default from now.

    A rejected request raises `ClientError`.
    """

    def __init__(self, caller, stream, node=0, start=None, timecodes="RELATIVE"):
        url = urllib.parse.urlsplit(caller.endpoints[node % len(caller.endpoints)] + "/putMedia")
        headers = {
            "host": url.netloc,
            "transfer-encoding": "chunked",
            "x-amz-content-sha256": "UNSIGNED-PAYLOAD",
            "x-amzn-stream-arn" if stream.startswith("arn:") else "x-amzn-stream-name": stream,
            "x-amzn-fragment-timecode-type": timecodes,
            "x-amzn-producer-start-timestamp": f"{time.time() if start is None else start:.3f}",
        }
        request = AWSRequest("POST", url.geturl(), headers)
        if caller.key:
            SigV4Auth(Credentials(caller.key, caller.secret, caller.token), "kinesisvideo", REGION).add_auth(request)
        lines = "".join(f"{name}: {value}\r\n" for name, value in request.headers.items())
        self.socket = socket.create_connection((url.hostname, url.port), timeout=60)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.socket.sendall(f"POST {url.path} HTTP/1.1\r\n{lines}\r\n".encode())
        self.response = http.client.HTTPResponse(self.socket)
        self.response.begin()
        if self.response.status != 200:
            error = {"Code": self.response.headers["x-amzn-ErrorType"], "Message": self.response.read().decode()}
            self.close()
            raise ClientError({"Error": error, "ResponseMetadata": {"HTTPStatusCode": self.response.status}}, "PutMedia")

    def send(self, data):
        if data:
            self.socket.sendall(b"%x\r\n%b\r\n" % (len(data), data))

    def acks(self):
        """The acknowledgements as they come, until the response ends."""
        return map(json.loads, iter(self.response.readline, b""))

    def wait(self, event="PERSISTED"):
        """The next acknowledgement of this type."""
        ack = next((ack for ack in self.acks() if ack["EventType"] in (event, "ERROR")), None)
        assert ack and ack["EventType"] == event, f"{ack}, not {event}"
        return ack

    def finish(self, data=b""):
        """Ends the body after `data`, and returns the remaining acknowledgements."""
        try:
            self.send(data)
            self.socket.sendall(b"0\r\n\r\n")
            return list(self.acks())
        finally:
            self.close()

    def close(self):
        """Breaks the connection."""
        self.response.close()
        self.socket.close()


def persisted(acks):
    """The numbers of the persisted fragments. There must be no error."""
    assert all(ack["EventType"] != "ERROR" for ack in acks), acks
    return [ack["FragmentNumber"] for ack in acks if ack["EventType"] == "PERSISTED"]


@functools.cache
def clip(seconds=3, codec="libx264", audio=False, options=()):
    """Matroska from ffmpeg: 160x120, 10 frames a second, and a key frame and a cluster each second."""
    command = "ffmpeg -v error -nostdin -f lavfi -i testsrc=size=160x120:rate=10"
    command += " -f lavfi -i sine=sample_rate=16000 -c:a aac" * audio
    command += f" -t {seconds} -c:v {codec} -preset ultrafast -pix_fmt yuv420p -g 10 -threads 1"
    command += " -cluster_time_limit 999 -cluster_size_limit 10M -f matroska"
    return subprocess.run([*command.split(), *options, "-"], check=True, stdout=subprocess.PIPE, timeout=120).stdout


def split(data):
    """The header and the fragments of a file whose clusters have sizes."""
    starts, at = [], 0
    while at < len(data):
        size_at = at + 9 - data[at].bit_length()
        width, name = 9 - data[size_at].bit_length(), data[at:size_at]
        size = int.from_bytes(data[size_at : size_at + width], "big") ^ (1 << 7 * width)
        starts += [at] * (name == CLUSTER)
        at = size_at + width + (0 if name == SEGMENT else size)
    return data[: starts[0]], [data[start:end] for start, end in zip(starts, [*starts[1:], len(data)])]


def element(name, *children):
    """An element whose id is `name` in hexadecimal."""
    body = b"".join(children)
    return bytes.fromhex(name) + (1 << 56 | len(body)).to_bytes(8, "big") + body


def tags(**pairs):
    """A producer's tags, which follow their cluster."""
    simple = (element("67c8", element("45a3", k.encode()), element("4487", v.encode())) for k, v in pairs.items())
    return element("1254c367", element("7373", *simple))
