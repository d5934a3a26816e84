"""PutMedia as raw bytes, in `enforce` mode: dialects, acknowledgements and error ids."""

import json
import random
import re
import socket
import ssl
import struct
import subprocess
import sys
import tempfile
import urllib.parse

import h2.connection
import h2.events
from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

from support.cluster import check, equal, main
from support.identities import REGION, Caller, allow, root, unique
from video.helpers import CLUSTER, SEGMENT, element, tags

END = tags(AWS_KINESISVIDEO_END_OF_FRAGMENT="")
UNKNOWN_SIZE = b"\xff"
STORED = ["BUFFERING", "RECEIVED", "PERSISTED"]


def size(count):
    return (1 << 56 | count).to_bytes(8, "big")


def header(tracks=1):
    entries = [element("ae", element("d7", bytes([n + 1]))) for n in range(tracks)]
    return element("1a45dfa3") + SEGMENT + UNKNOWN_SIZE + element("1654ae6b", *entries)


def block(offset=0, track=1, length=100):
    return element("a3", struct.pack(">BhB", 0x80 | track, offset, 0x80), random.randbytes(length))


def fragment(timecode, *blocks, sized=False):
    body = element("e7", timecode.to_bytes(8, "big")) + b"".join(blocks or [block(), block(40)])
    return CLUSTER + (size(len(body)) if sized else UNKNOWN_SIZE) + body


class Stream:
    def __init__(self, owner, hours=1, **settings):
        self.owner, self.name = owner, unique("capture")
        made = owner.control.create_stream(
            StreamName=self.name, DataRetentionInHours=hours, **settings)
        self.arn = made["StreamARN"]

    def fragments(self):
        found = self.owner.archive.list_fragments(StreamName=self.name)["Fragments"]
        return sorted(found, key=lambda one: one["FragmentNumber"])

    def contents(self):
        """Each stored fragment, without the header and the tags that the service adds."""
        return [self.read(one) for one in self.fragments()]

    def read(self, one):
        reply = self.owner.archive.get_media_for_fragment_list(
            StreamName=self.name, Fragments=[one["FragmentNumber"]])
        document = reply["Payload"].read()
        return document[document.index(CLUSTER) :]


class Owner:
    def __init__(self, endpoints):
        self.root = root(endpoints)
        self.url = urllib.parse.urlsplit(endpoints[0])
        self.control = self.root.client("kinesisvideo")
        self.archive = self.root.client("kinesis-video-archived-media", 1)

    def for_one_check(self):
        return self

    def clean(self):
        pass


class Signer(SigV4Auth):
    def headers_to_sign(self, request):
        """Producers also sign `transfer-encoding`."""
        return AWSRequest(headers={k.lower(): v for k, v in request.headers.items()}).headers


def signed(stream, headers, caller=None, body=b""):
    """kvssink's headers: the host has no port, and the signed hash is that of an empty body."""
    caller, host = caller or stream.owner.root, stream.owner.url.hostname
    headers = {
        "host": host,
        "content-type": "application/json",
        "transfer-encoding": "chunked",
        "x-amzn-stream-name": stream.name,
        "x-amzn-fragment-timecode-type": "ABSOLUTE",
        "x-amzn-producer-start-timestamp": "1798293305.30",
    } | headers
    request = AWSRequest("POST", f"http://{host}/putMedia", {k: v for k, v in headers.items() if v})
    request.data = body
    Signer(Credentials(caller.key, caller.secret), "kinesisvideo", REGION).add_auth(request)
    return request.headers.items()


class Producer:
    """Like kvssink, it sends nothing before `100 Continue`."""

    def __init__(self, stream, headers={}, tls=False, **signing):
        self.socket = socket.create_connection((stream.owner.url.hostname, stream.owner.url.port), 60)
        if tls:
            self.socket = ssl._create_unverified_context().wrap_socket(self.socket)
        self.reply = self.socket.makefile("rb")
        lines = "".join(f"{k}: {v}\r\n" for k, v in signed(stream, headers, **signing))
        self.socket.sendall(f"POST /putMedia HTTP/1.1\r\nExpect: 100-continue\r\n{lines}\r\n".encode())
        status, found = self.head()
        self.error = None if status == 100 else (status, found["x-amzn-errortype"])
        if not self.error:
            status, found = self.head()
            equal((status, found["transfer-encoding"]), (200, "chunked"))

    def head(self):
        status = int(self.reply.readline().split()[1])
        lines = iter(lambda: self.reply.readline().decode().strip(), "")
        return status, dict(line.split(": ", 1) for line in lines)

    def send(self, *chunks):
        """An empty chunk ends the body."""
        equal(self.error, None)
        self.socket.sendall(b"".join(b"%x\r\n%b\r\n" % (len(chunk), chunk) for chunk in chunks))
        return self

    def chunk(self):
        return self.reply.read(int(self.reply.readline(), 16) + 2)[:-2]

    def acks(self, until=None):
        """The acknowledgements except IDLE, up to one of a type or to the last chunk."""
        line = (rb'\{"EventType":"[A-Z]+"(,"FragmentTimecode":\d+)?(,"FragmentNumber":"\d{47}")?'
                rb'(,"ErrorCode":"[A-Z_]+","ErrorId":\d{4})?\}\n')
        acks = []
        while until not in kinds(acks[-1:]) and (chunk := self.chunk()):
            assert re.fullmatch(line, chunk), chunk
            acks.append(json.loads(chunk))
        return [ack for ack in acks if ack["EventType"] != "IDLE"]

    def failure(self):
        last = self.acks()[-1]
        return last.get("ErrorId"), last.get("ErrorCode")


def kinds(acks):
    return [ack["EventType"] for ack in acks]


@check
def kvssink(owner):
    """A fragment ends at the next cluster or at its tag, while the body stays open."""
    for tls in (False, True):
        stream, time = Stream(owner), 1_700_000_000_000
        sent = [fragment(time, block(length=1_200_000), block(40)) + tags(DOOR="open") * 10]
        sent.append(fragment(time + 80) + END)
        producer = Producer(stream, tls=tls).send(header(), sent[0])
        acks = producer.acks("BUFFERING")
        equal(stream.fragments(), [])
        acks += producer.send(sent[1]).acks("PERSISTED") + producer.acks("PERSISTED")
        stored = stream.fragments()
        expected = [(kind, round(one["ProducerTimestamp"].timestamp() * 1000), one["FragmentNumber"])
                    for one in stored for kind in STORED]
        equal([tuple(ack.values()) for ack in acks], expected)
        equal([ack["FragmentTimecode"] for ack in acks[::3]], [time, time + 80])
        equal([one["FragmentLengthInMilliseconds"] for one in stored], [80, 80])
        assert stream.contents() == sent
        equal(producer.send(b"").acks(), [])


@check
def silence(owner):
    """A cluster with a size does not wait for the next one. IDLE follows."""
    stream = Stream(owner)
    producer = Producer(stream, {"x-amzn-fragment-timecode-type": "RELATIVE"})
    equal(kinds(producer.send(header(), fragment(200, sized=True)).acks("PERSISTED")), STORED)
    equal(stream.fragments()[0]["ProducerTimestamp"].timestamp(), 1798293305.5)
    equal(producer.chunk(), b'{"EventType":"IDLE"}\n')


@check
def no_retention(owner):
    """Such a stream sends no PERSISTED."""
    acks = Producer(Stream(owner, hours=0)).send(header(), fragment(0), b"").acks()
    equal(kinds(acks), STORED[:2])


@check
def error_ids(owner):
    """Bad Matroska gets its error id. Only the fragments before it are stored."""
    stream, good = Stream(owner), []
    for id, code, timecode, bad in [
        (4000, "STREAM_READ_ERROR", 9, fragment(9, sized=True)[:-1]),
        (4001, "MAX_FRAGMENT_SIZE_REACHED", 9, fragment(9) + b"\xa3" + size(50_000_000)),
        (4002, "MAX_FRAGMENT_DURATION_REACHED", 9, fragment(9, block(), block(20_001))),
        (4004, "FRAGMENT_TIMECODE_LESSER_THAN_PREVIOUS", 4, fragment(4)),
        (4006, "INVALID_MKV_DATA", 9, fragment(9, block(length=600_000)) + bytes(2 << 20)),
        (4006, "INVALID_MKV_DATA", None, header()),
        (4007, "INVALID_PRODUCER_TIMESTAMP", 1 << 62, fragment(1 << 62)),
        (4009, "FRAGMENT_METADATA_LIMIT_REACHED", 9, fragment(9) + tags(DOOR="open") * 11),
        (4010, "TRACK_NUMBER_MISMATCH", 9, fragment(9, block(track=3))),
        (4011, "FRAMES_MISSING_FOR_TRACK", 9, fragment(9, block(), block(2000))),
    ]:
        good.append(fragment(5, block(), block(track=2)))
        acks = Producer(stream).send(header(2), good[-1], bad, b"").acks()
        equal(kinds(acks[:3]), STORED, code)
        equal([*map(acks[-1].get, ["ErrorId", "ErrorCode", "FragmentTimecode"])], [id, code, timecode])
    equal(Producer(stream).send(header(4)).failure(), (4012, "MORE_THAN_ALLOWED_TRACKS_FOUND"))
    equal(Producer(stream).send(b"\0\0\0 ftypisom").failure(), (4006, "INVALID_MKV_DATA"))
    equal(stream.contents(), good)
    producer = Producer(stream)
    owner.control.delete_stream(StreamARN=stream.arn)
    equal(producer.send(header(), fragment(0), b"").failure(), (4008, "STREAM_NOT_ACTIVE"))


@check
def disabled_key(owner):
    """It ends an open request, and prevents new ones."""
    kms = owner.root.client("kms")
    key = kms.create_key()["KeyMetadata"]["KeyId"]
    stream = Stream(owner, KmsKeyId=key)
    producer = Producer(stream)
    kms.disable_key(KeyId=key)
    equal(producer.send(header(), fragment(0), b"").failure(), (4501, "KMS_KEY_DISABLED"))
    equal(Producer(stream).error, (401, "NotAuthorizedException"))


@check
def change_of_connection(owner):
    """The old request ends inside a frame, and the new one repeats its fragments."""
    stream, sent = Stream(owner), [fragment(0), fragment(80)]
    old, new = Producer(stream), Producer(stream)
    first = old.send(header(), sent[0], sent[1][:-9], b"").acks()
    equal(kinds(first), [*STORED, "BUFFERING"])
    equal(new.send(header(), *sent, b"").acks()[2], first[2])
    equal(stream.contents(), sent)
    # After a clean end, the same bytes are new fragments only at another time.
    Producer(stream).send(header(), sent[1], b"").acks()
    equal(stream.contents(), sent)
    Producer(stream, {"x-amzn-fragment-timecode-type": "RELATIVE"}).send(header(), sent[1], b"").acks()
    equal(stream.contents(), [*sent, sent[1]])


@check
def rejected_requests(owner):
    """Headers, signatures, permissions and the number of connections are checked first."""
    stream, invalid = Stream(owner), (400, "InvalidArgumentException")
    denied, forged = (403, "AccessDeniedException"), (403, "InvalidSignatureException")
    by_arn = {"x-amzn-stream-name": None, "x-amzn-stream-arn": stream.arn}
    relative = {"x-amzn-fragment-timecode-type": "RELATIVE"}
    camera = owner.root.user(allow("kinesisvideo:PutMedia", stream.arn))
    for expected, headers, signing in [
        ((404, "ResourceNotFoundException"), {"x-amzn-stream-name": "missing"}, {}),
        (invalid, {"x-amzn-stream-name": None}, {}),
        (invalid, {"x-amzn-fragment-timecode-type": None}, {}),
        (invalid, relative | {"x-amzn-producer-start-timestamp": "NaN"}, {}),
        (forged, {}, {"caller": Caller([], camera.key, "wrong")}),
        (forged, {}, {"body": b"a hash that would not be checked"}),
        (denied, {"x-amzn-stream-name": Stream(owner).name}, {"caller": camera}),
        (denied, by_arn, {"caller": owner.root.account()}),
    ]:
        equal(Producer(stream, headers, **signing).error, expected, (headers, signing))
    producers = [Producer(stream, by_arn, caller=camera) for _ in range(9)]
    equal([one.error for one in producers], [None] * 8 + [(400, "ConnectionLimitExceededException")])
    producers[0].send(b"").acks()
    equal(Producer(stream).error, None)


@check
def http2(owner):
    """Acknowledgements come while the request is open."""
    headers = signed(Stream(owner), {"transfer-encoding": None})
    pseudo = [(":method", "POST"), (":scheme", "http"), (":path", "/putMedia")]
    connection, received = h2.connection.H2Connection(), b""
    connection.initiate_connection()
    connection.send_headers(1, [*pseudo, (":authority", owner.url.hostname), *headers])
    connection.send_data(1, header() + fragment(0) + END)
    with socket.create_connection((owner.url.hostname, owner.url.port), 60) as wire:
        while b"PERSISTED" not in received:
            wire.sendall(connection.data_to_send())
            assert (data := wire.recv(65536)), received
            for event in connection.receive_data(data):
                assert not isinstance(event, h2.events.StreamEnded), received
                received += getattr(event, "data", b"")


@check
def ffmpeg(owner):
    """Its files and pipes are stored whole, also if it cuts clusters between B-frames."""
    command = ("ffmpeg -v error -y -f lavfi -i testsrc2=s=160x120:d=2 -f lavfi -i sine=d=2"
               " -c:v libx264 -preset ultrafast -bf 2 -g 25 -c:a aac -f matroska").split()
    with tempfile.NamedTemporaryFile() as file:
        subprocess.run([*command, "-nostdin", file.name], check=True)
        piped = subprocess.check_output([*command, "-nostdin", "-cluster_size_limit", "1500", "-"])
        for media in (file.read(), piped):
            stream = Stream(owner)
            acks = Producer(stream).send(media, b"").acks()
            equal(kinds(acks), STORED * media.count(CLUSTER), acks[-1])
            assert b"".join(stream.contents()) == media[media.index(CLUSTER) :]
    timecodes = [ack["FragmentTimecode"] for ack in acks]
    assert timecodes != sorted(timecodes), "no cluster starts with a B-frame"


def stop_a_node(owner):
    """A node that stops asks its producers to send the open fragment again."""
    stream = Stream(owner)
    producer = Producer(stream).send(header(), fragment(0))
    producer.acks("BUFFERING")
    input("terminate 0\n")
    equal(producer.failure(), (5000, "INTERNAL_ERROR"))
    equal(stream.fragments(), [])
    input("restart 0\n")


if __name__ == "__main__":
    stop_a_node(Owner(sys.argv[1:]))
    main(Owner)
