#!/usr/bin/env python3
"""Clips, HLS and DASH on three nodes in `enforce` mode. ffmpeg decodes what they return.

    video/play.py URL URL URL
"""

import base64
import json
import re
import statistics
import subprocess
import time
import urllib.error
import urllib.request
from functools import partial
from urllib.parse import urljoin
from xml.etree import ElementTree

from support.cluster import check, equal, main, rejected
from support.identities import root
from video.helpers import PutMedia, Video, clip, element, persisted, split

START = 1_700_000_000
B_FRAMES = ("-bf", "3")
LARGER = ("-s", "320x240", "-coder", "cabac")
invalid = partial(rejected, "InvalidArgumentException")
missing = partial(rejected, "ResourceNotFoundException", status=404)


class Stream:
    """A new stream. Times are seconds of the producer's clock, from `START`."""

    def __init__(self, video, data=None, name=None, **arguments):
        self.video, self.name = video, name or video.create(**arguments)
        self.numbers = self.put(data) if data else []

    def put(self, data, at=0):
        return persisted(self.video.put(self.name, data, start=START + at))

    def clip(self, **selector):
        reply = self.video.archive.get_clip(StreamName=self.name, ClipFragmentSelector=select(**selector))
        equal(reply["ContentType"], "video/mp4")
        return reply["Payload"].read()

    def url(self, kind="HLS", mode="ON_DEMAND", selector=None, **options):
        if selector or mode != "LIVE":
            options[f"{kind}FragmentSelector"] = selector or select()
        call = getattr(self.video.archive, f"get_{kind.lower()}_streaming_session_url")
        return call(StreamName=self.name, PlaybackMode=mode, **options)[f"{kind}StreamingSessionURL"]

    def playlist(self, **options):
        """The URL of the video's playlist."""
        return links(self.url(**options))[0]


def select(start=0, end=1000, clock="PRODUCER_TIMESTAMP"):
    times = {"StartTimestamp": START + start} | ({} if end is None else {"EndTimestamp": START + end})
    return {"FragmentSelectorType": clock, "TimestampRange": times}


def get(url, status=200):
    try:
        reply = urllib.request.urlopen(url, timeout=60)
    except urllib.error.HTTPError as error:
        reply = error
    body = reply.read()
    equal((reply.status, reply.headers["Access-Control-Allow-Origin"]), (status, "*"), body[:200])
    return body


def links(url):
    return [urljoin(url, line) for line in get(url).decode().splitlines() if not line.startswith("#")]


def found(pattern, url):
    return re.findall(pattern, get(url).decode())


numbers = partial(found, r'(?:FragmentNumber=|kvs:fn=")(\d+)')


def probe(source, *options):
    """Decodes a URL or a file. Returns each picture's time and width, and the hashes of each track's packets."""
    command = "ffprobe -v error -of json -show_data_hash crc32 -show_entries".split()
    command.append("packet=codec_type,data_hash:frame=width,pts_time")
    url, data = (source, b"") if isinstance(source, str) else ("-", source)
    done = subprocess.run([*command, *options, url], input=data, capture_output=True, timeout=120)
    equal((done.returncode, done.stderr), (0, b""), url)
    items = json.loads(done.stdout)["packets_and_frames"]
    shown = [(float(item["pts_time"]), item["width"]) for item in items if "width" in item]
    packets = ([item["data_hash"] for item in items if item.get("codec_type") == kind] for kind in ("video", "audio"))
    return [(round(at - shown[0][0], 3), width) for at, width in shown], *packets


def cut_between_b_frames(seconds=3):
    """As ffmpeg cuts into a pipe: most fragments start without a key frame, and they overlap in time."""
    cuts = "-cluster_time_limit 9000 -cluster_size_limit 5000".split()
    data = clip(seconds, audio=True, options=(*B_FRAMES, *cuts))
    assert len(split(data)[1]) > seconds
    return data


@check
def frames_come_back_as_they_were_sent(cluster):
    """In a clip, in HLS and in DASH."""
    h265 = clip(codec="libx265", options=("-x265-params", "log-level=none:pools=none"))
    for data in clip(audio=True, options=B_FRAMES), h265, cut_between_b_frames():
        stream, sent = Stream(cluster.video), probe(data)
        # No fragment can be placed before a stream's first one, as the second of the cut ones is.
        stream.put(clip(), at=-60)
        stream.put(data)
        equal(len(sent[0]), 30)
        equal(probe(stream.clip()), sent)
        # ffmpeg stops reading DASH at the end of any track.
        dash = partial(probe, stream.url("DASH"), "-select_streams")
        for pictures, *packets in probe(stream.url()), (*dash("v")[:2], sent[2] and dash("a")[2]):
            equal((len(pictures), *packets), (30, *sent[1:]))
            # ffmpeg shifts its times when a later segment reorders frames further than the first.
            if data != cut_between_b_frames():
                equal(pictures, sent[0])


def decoded(source, track="v"):
    """The checksums of the pictures, or the samples of the sound. The decoder must not complain."""
    url, data = (source, b"") if isinstance(source, str) else ("-", source)
    output = "-fps_mode passthrough -f framecrc" if track == "v" else "-f s16le"
    command = ["ffmpeg", "-v", "error", "-i", url, *f"-map 0:{track} {output} -".split()]
    done = subprocess.run(command, input=data, capture_output=True, timeout=120)
    equal((done.returncode, done.stderr), (0, b""), url)
    return re.findall(rb"(?m)^0,.*(0x\w+)", done.stdout) if track == "v" else done.stdout


def from_earliest_frame(cluster):
    """Moves the timecode of one of ffmpeg's clusters back to its earliest frame, where mkvmerge puts it."""
    children, at = [], 4 + 9 - cluster[4].bit_length()
    while at < len(cluster):
        width = 9 - cluster[at + 1].bit_length()
        start = at + 1 + width
        end = start + (int.from_bytes(cluster[at + 1 : start], "big") ^ (1 << 7 * width))
        children.append((cluster[at], cluster[start:end]))
        at = end
    blocks = [(int.from_bytes(body[1:3], "big", signed=True), body) for name, body in children if name == 0xA3]
    shift = min(offset for offset, _ in blocks)
    timecode = int.from_bytes(dict(children)[0xE7], "big") + shift
    moved = (element("a3", body[:1], (offset - shift).to_bytes(2, "big"), body[3:]) for offset, body in blocks)
    return element("1f43b675", element("e7", timecode.to_bytes(4, "big")), *moved)


@check
def open_gops_play_from_any_key_frame(cluster):
    """At five frames a second, a key frame is sent 800 ms before it is shown."""
    for codec, options in [
        ("libx265", "-x265-params log-level=none:pools=none:keyint=5:bframes=4:b-adapt=0:scenecut=0"),
        ("libx264", "-x264-params open-gop=1:keyint=5:bframes=4:b-adapt=0:scenecut=0"),
    ]:
        data = clip(5, codec, options=(*options.split(), *"-r 5 -cluster_size_limit 10M".split()))
        header, fragments = split(data)
        stream, sent = Stream(cluster.video, data), decoded(data)
        equal((len(fragments), len(sent)), (5, 25))
        for source in stream.clip(), stream.url(), stream.url("DASH"):
            equal(decoded(source), sent, codec)
        equal([at for at, _ in probe(stream.clip())[0]], [index / 5 for index in range(25)])
        by_server = select(time.time() - START - 3600, time.time() - START + 3600, "SERVER_TIMESTAMP")
        equal(found("DISCONTINUITY\n|INDEPENDENT", stream.playlist(selector=by_server)), [])
        # A recording that begins in the middle lacks what its first frames refer to.
        late = Stream(cluster.video, header + b"".join(fragments[2:]))
        for source in stream.clip(start=2), late.clip():
            equal(decoded(source), sent[10:], codec)
        moved = list(map(from_earliest_frame, fragments))
        other = Stream(cluster.video, header + b"".join(moved))
        equal(decoded(other.clip()), sent, "with earlier timecodes")
        for own, parts in ((stream, fragments), (other, moved)) if codec == "libx265" else ():
            own.put(header + b"".join(parts[2:]), at=60)
            equal(decoded(own.clip()), sent + sent[10:], "after a break")


@check
def g711_is_in_clips_and_dash(cluster):
    """HLS has only the picture, as have all formats for audio that AWS does not serve."""
    for codec in "pcm_alaw", "pcm_mulaw -ac 2", "pcm_s16le":
        data = clip(audio=True, options=("-ar", "8000", "-c:a", *codec.split()))
        stream, sent = Stream(cluster.video, data), decoded(data)
        mp4, dash = stream.clip(), stream.url("DASH")
        for source in mp4, dash, stream.url():
            equal(decoded(source), sent, codec)
        equal(found("AUDIO|law", stream.url()), [])
        if codec == "pcm_s16le":
            equal((probe(mp4)[2], found("audio", dash)), ([], []))
            continue
        equal(found('codecs="(.law)"', dash), ["alaw" if "alaw" in codec else "ulaw"])
        for source in mp4, dash:
            assert decoded(source, "a") == decoded(data, "a"), codec


@check
def a_range_must_not_end_before_the_retention(cluster):
    """Fragments expire by server time, so the other checks can select old producer times."""
    stream, archive = Stream(cluster.video, clip()), cluster.video.archive
    old, text = select(0, 10, "SERVER_TIMESTAMP"), "End timestamp {}000 is outside of the stream retention period."
    images = {"ImageSelectorType": "SERVER_TIMESTAMP", "Format": "PNG", **old["TimestampRange"]}
    for call in [
        partial(archive.list_fragments, StreamName=stream.name, FragmentSelector=old),
        partial(archive.get_images, StreamName=stream.name, **images),
        partial(stream.clip, end=10, clock="SERVER_TIMESTAMP"),
        *(partial(stream.url, kind, selector=old) for kind in ("HLS", "DASH")),
    ]:
        equal(invalid(call), text.format(START + 10))
    end = int(time.time()) - 60
    recent = {"FragmentSelector": select(0, end - START, "SERVER_TIMESTAMP")}
    archive.list_fragments(StreamName=stream.name, **recent)
    equal(invalid(archive.list_fragments, StreamName=cluster.video.create(hours=0), **recent), text.format(end))


@check
def gaps_close_and_codec_data_may_change(cluster):
    """The camera returns later, with timecodes from 0 and another size."""
    stream = Stream(cluster.video, clip())
    stream.put(clip(options=LARGER), at=60)
    for source in stream.clip(), stream.url(), stream.url("DASH"):
        equal(probe(source)[0], [(index / 10, 160 if index < 30 else 320) for index in range(60)])
    for mode, marks in (None, "MEEEEEE"), ("ON_DISCONTINUITY", "MEEEDMEEE"), ("ALWAYS", "MEDEDEDMEDEDE"):
        url = stream.playlist(**{"DiscontinuityMode": mode} if mode else {})
        equal("".join(tag[0] for tag in found("MAP:|EXTINF:|DISCONTINUITY\n", url)), marks)
    maps = [get(urljoin(url, path)) for path in found('URI="(.*)"', url)]
    equal([int.from_bytes(data.split(b"avc1")[1][24:26], "big") for data in maps], [160, 320])


@check
def selections_and_their_options(cluster):
    """A range includes both ends, and a recording that was sent twice counts once."""
    stream = Stream(cluster.video, clip())
    # The same bytes would count as a resend.
    again = stream.put(clip(options=("-vf", "hflip")))
    equal(numbers(stream.playlist()), stream.numbers)
    equal(stream.clip(start=0.001), stream.clip(start=1, end=2))
    equal(len(probe(stream.clip(start=1, end=2))[0]), 20)
    by_server = select(time.time() - START - 3600, time.time() - START + 3600, "SERVER_TIMESTAMP")
    url = stream.playlist(selector=by_server)
    equal((numbers(url), found("DISCONTINUITY\n|DATE-TIME", url)), (stream.numbers + again, ["DISCONTINUITY\n"] * 5))
    url = stream.playlist(selector=select(1), DisplayFragmentTimestamp="ALWAYS", MaxMediaPlaylistFragmentResults=1)
    query = url.split("?")[1]
    equal(
        get(url).decode(),
        "#EXTM3U\n#EXT-X-VERSION:7\n#EXT-X-TARGETDURATION:1\n#EXT-X-MEDIA-SEQUENCE:1\n"
        "#EXT-X-DISCONTINUITY-SEQUENCE:0\n#EXT-X-PLAYLIST-TYPE:VOD\n#EXT-X-INDEPENDENT-SEGMENTS\n"
        f'#EXT-X-MAP:URI="getMP4InitFragment.mp4?{query}&Run=0"\n'
        "#EXT-X-PROGRAM-DATE-TIME:2023-11-14T22:13:21.000Z\n#EXTINF:1.000,\n"
        f"getMP4MediaFragment.mp4?FragmentNumber={stream.numbers[1]}&{query}\n#EXT-X-ENDLIST\n",
    )
    shown = {"DisplayFragmentNumber": "ALWAYS", "DisplayFragmentTimestamp": "ALWAYS"}
    for options, more in ({}, []), (shown, ["2023-11-14T22:13:20.000Z", stream.numbers[0]]):
        manifest = ElementTree.fromstring(get(stream.url("DASH", MaxManifestFragmentResults=1, **options)))
        equal([list(one.attrib.values()) for one in manifest.findall(".//{*}S")], [["0", "90000", *more]])


@check
def a_persisted_fragment_is_in_the_live_playlist(cluster):
    """On every node, at the first request."""
    stream, delays = Stream(cluster.video, clip()), []
    url = stream.playlist(mode="LIVE", DiscontinuityMode="ON_DISCONTINUITY", MaxMediaPlaylistFragmentResults=2)
    manifest = stream.url("DASH", "LIVE", DisplayFragmentNumber="ALWAYS")
    header, fragments = split(clip(15))
    camera = PutMedia(cluster.video.caller, stream.name)
    camera.send(header)
    for index, fragment in enumerate(fragments):
        began = time.monotonic()
        camera.send(fragment)
        stream.numbers.append(camera.wait()["FragmentNumber"])
        equal(numbers(url.replace(cluster.endpoints[0], cluster.endpoints[index % 3])), stream.numbers[-2:])
        delays.append(time.monotonic() - began)
    camera.finish()
    equal(found(r"\w+-SEQUENCE:\d+|ENDLIST", url), ["MEDIA-SEQUENCE:16", "DISCONTINUITY-SEQUENCE:1"])
    equal((numbers(manifest), found(r'startNumber="(\d+)', manifest)), (stream.numbers[-5:], ["14"]))
    get(links(url)[-1].replace(stream.numbers[-1], stream.numbers[0]), 404)
    print(f"from a fragment's last byte to the playlist: {statistics.median(delays) * 1000:.0f} ms at the median")


@check
def a_replay_advances_and_ends(cluster):
    """It offers no fragment before its time."""
    stream, began = Stream(cluster.video, clip(15)), time.monotonic()
    endless = stream.playlist(mode="LIVE_REPLAY", selector=select(1, None))
    assert stream.numbers.index(numbers(endless)[-1]) <= 4 + time.monotonic() - began
    url = stream.playlist(mode="LIVE_REPLAY", selector=select(1, 4), MaxMediaPlaylistFragmentResults=2)
    while not found("#EXT-X-ENDLIST", url):
        assert time.monotonic() < began + 120, get(url)
        time.sleep(0.2)
    equal(numbers(url), stream.numbers[3:5])
    get(links(url)[-1].replace(stream.numbers[4], stream.numbers[5]), 404)


@check
def a_token_opens_only_its_selection(cluster):
    """It ends with its stream, and a disabled key stops it."""
    video = cluster.video
    key = cluster.kms.create_key()["KeyMetadata"]["KeyId"]
    stream = Stream(video, clip(), KmsKeyId=key)
    [url] = links(stream.playlist(selector=select(1, 1.5)))
    equal(len({get(url.replace(cluster.endpoints[0], other)) for other in cluster.endpoints}), 1)
    for other in stream.numbers[::2]:
        get(url.replace(stream.numbers[1], other), 404)
    token = re.search("SessionToken=([^&]+)", url)[1]
    longer = base64.urlsafe_b64encode(base64.urlsafe_b64decode(token + "==") + b"\x30\x09").decode().rstrip("=")
    for wrong in *(url.replace(token, other) for other in (longer, token[1:], "")), url.replace("/hls/", "/dash/"):
        equal(get(wrong, 403), b'{"Message":"The session token is invalid."}')
    for track, status in ("0", 400), ("x", 400), ("2", 404):
        get(url.replace("TrackNumber=1", f"TrackNumber={track}"), status)
    cluster.kms.disable_key(KeyId=key)
    # This lets the node catch up with the catalog.
    video.describe(stream.name)
    get(url, 401)
    for call in stream.clip, stream.url:
        rejected("NotAuthorizedException", call, status=401)
    video.control.delete_stream(StreamARN=video.describe(stream.name)["StreamARN"])
    video.control.create_stream(StreamName=stream.name, DataRetentionInHours=1)
    get(url.replace(stream.numbers[1], stream.put(clip())[1]), 404)


@check
def errors(cluster):
    """Of requests, and of media that cannot be played."""
    stream = Stream(cluster.video)
    for call in stream.clip, stream.url, partial(stream.url, "DASH", "LIVE"):
        missing(call)
    for end in 0, 24 * 3600 + 1:
        invalid(stream.clip, end=end)
    invalid(stream.url, ContainerFormat="MPEG_TS")
    invalid(stream.url, mode="LIVE", selector=select())
    invalid(stream.url, kind="DASH", selector=select(end=None))
    invalid(stream.url, mode="LIVE_REPLAY", selector={"FragmentSelectorType": "SERVER_TIMESTAMP"})
    for name, bad in {
        "NoDataRetention": Stream(cluster.video, hours=0),
        "UnsupportedStreamMediaType": Stream(cluster.video, clip().replace(b"ISO/AVC", b"ISO/ASP")),
        "MissingCodecPrivateData": Stream(cluster.video, clip().replace(b"\x63\xa2", b"\x63\xa3")),
        "InvalidCodecPrivateData": Stream(cluster.video, clip().replace(b"\xff\xe1\0", b"\xff\xe1\x7f")),
    }.items():
        for call in bad.clip, bad.url, partial(bad.url, "DASH"):
            rejected(f"{name}Exception", call)
    stream.put(split(clip())[0] + element("1f43b675", element("e7", b"\0"), element("a3", b"\x81\0\0\x80junk")))
    rejected("InvalidMediaFrameException", stream.clip)


def crafted(blocks, codec_bytes=2000):
    """A file of one cluster, whose H.264 has large parameter sets."""
    sets = b"\0\0\1" + b"\x67" * 1900 + b"\0\0\1\x68"
    fields = {"d7": b"\1", "83": b"\1", "86": b"V_MPEG4/ISO/AVC", "63a2": sets.ljust(codec_bytes, b"\0")}
    tracks = element("1654ae6b", element("ae", *map(element, fields, fields.values())))
    return element("1a45dfa3") + element("18538067", tracks, element("1f43b675", element("e7", b"\0"), blocks))


@check
def small_fragments_cost_little(cluster):
    """Tiny key frames after a break, empty frames, padding and large codec data."""
    keys, empty = (element("a3", b"\x81\0\0\x84\xff", frame * 256) for frame in (b"\0\0\0\1\x65", b""))
    stream = Stream(cluster.video, crafted(keys))
    stream.put(crafted(keys * 19), at=60)
    size = len(get(links(stream.playlist())[1]))
    assert size < 200_000, size
    for filler in empty * 20, b"\xec\x80" * 100_000:
        rejected("InvalidMediaFrameException", Stream(cluster.video, crafted(keys + filler)).clip)
    rejected("InvalidCodecPrivateDataException", Stream(cluster.video, crafted(keys, 9000)).clip)


class Cluster:
    def __init__(self, endpoints):
        self.endpoints, self.video = endpoints, Video(root(endpoints))
        self.kms = self.video.caller.client("kms", 0)

    def for_one_check(self):
        return self

    def clean(self):
        """The nodes end with the test."""


if __name__ == "__main__":
    main(Cluster)
