#!/usr/bin/env python3
"""Reads fragments and images from three nodes that have ffmpeg.

    video/reading.py URL URL URL

After the line `kill`, it gets a line when the next node was killed and restarted.
"""

import base64
import itertools
import os
import select
import struct
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timezone
from functools import partial

from support.cluster import equal, rejected
from support.identities import root
from video.helpers import CLUSTER, SEGMENT, PutMedia, Video, clip, element, persisted, split, tags

START = 1_700_000_000
invalid = partial(rejected, "InvalidArgumentException")


def at(seconds):
    return datetime.fromtimestamp(START + seconds, timezone.utc)


def millis(moment):
    return round(moment.timestamp() * 1000)


def short(name, body):
    """An element whose size is as short as possible."""
    width = 1 if len(body) < 127 else 2
    return bytes.fromhex(name) + (1 << 7 * width | len(body)).to_bytes(width, "big") + body


def aws_tags(**pairs):
    texts = (short("45a3", f"AWS_KINESISVIDEO_{k}".encode()) + short("4487", str(v).encode()) for k, v in pairs.items())
    return short("1254c367", short("7373", b"".join(short("67c8", text) for text in texts)))


EMPTY = short("1a45dfa3", short("4282", b"matroska")) + SEGMENT + b"\xff"
TRACK = element("ae", element("d7", b"\1"), element("83", b"\1"), element("86", b"V_OPAQUE"))
HEADER = EMPTY + element("1549a966", element("2ad7b1", b"\x0f\x42\x40")) + element("1654ae6b", TRACK)


def fragment(second, size=50, ms=1000):
    """Two frames of random bytes, and the producer's tags."""
    blocks = (element("a3", struct.pack(">BhB", 0x81, offset, 0x80), os.urandom(size)) for offset in (0, ms // 2))
    body = element("e7", struct.pack(">I", second * 1000)) + b"".join(blocks)
    return CLUSTER + b"\xff" + body + tags(AWS_KINESISVIDEO_END_OF_FRAGMENT="")


def document(row, data, newest=None, header=HEADER):
    """The expected bytes of a listed fragment. With `newest`, they have GetMedia's closing tags."""
    number, times = row["FragmentNumber"], ("Server", "Producer")
    times = {f"{t.upper()}_TIMESTAMP": f"{row[t + 'Timestamp'].timestamp():.3f}" for t in times}
    behind = newest and millis(newest["ServerTimestamp"]) - millis(row["ServerTimestamp"])
    closing = aws_tags(MILLIS_BEHIND_NOW=behind, CONTINUATION_TOKEN=number) if newest else b""
    return header + aws_tags(FRAGMENT_NUMBER=number, **times) + data + closing


def failure(code, number, **more):
    return EMPTY + aws_tags(ERROR_CODE=code, ERROR_ID=number, **more)


def get_media(video, name, kind, **selector):
    reply = video.media.get_media(StreamName=name, StartSelector={"StartSelectorType": kind, **selector})
    equal(reply["ContentType"], "video/webm")
    return reply["Payload"]


def rows_of(video, name):
    return video.archive.list_fragments(StreamName=name)["Fragments"]


def selectors(video):
    # The second has three parts. The last has another header, and goes back in time.
    name, seconds, other = video.create(), (10, 11, 12, 20, 0), HEADER + tags(CAMERA="other")
    sent = [fragment(second, 600_000 if second == 11 else 50) for second in seconds]
    headers = [HEADER] * 4 + [other]
    numbers = [persisted(video.put(name, h + data, start=START))[0] for h, data in zip(headers, sent)]
    rows = rows_of(video, name)
    members = ("FragmentNumber", "FragmentSizeInBytes", "ProducerTimestamp", "FragmentLengthInMilliseconds")
    equal([tuple(map(row.get, members)) for row in rows], list(zip(numbers, map(len, sent), map(at, seconds), [1000] * 5)))
    get, server = partial(get_media, video, name), [row["ServerTimestamp"] for row in rows]
    starts = [
        (0, get("EARLIEST")),
        (4, get("NOW")),
        (2, get("FRAGMENT_NUMBER", AfterFragmentNumber=numbers[1])),
        (3, get("CONTINUATION_TOKEN", ContinuationToken=numbers[2])),
        (5, get("CONTINUATION_TOKEN", ContinuationToken=numbers[4])),
        (server.index(server[2]), get("SERVER_TIMESTAMP", StartTimestamp=server[2])),
        (0, get("SERVER_TIMESTAMP", StartTimestamp=0)),
    ]
    for first, second in ((1, 11), (1, 11.999), (3, 15), (4, 0.5), (5, 21)):
        starts.append((first, get("PRODUCER_TIMESTAMP", StartTimestamp=at(second))))
    documents = list(map(document, rows, sent, [rows[-1]] * 5, headers))
    with ThreadPoolExecutor(len(starts)) as pool:
        for case, data in enumerate(pool.map(lambda start: start[1].read(), starts)):
            assert data == b"".join(documents[starts[case][0] :]), (case, len(data), data[:600])
    for kind in ("FRAGMENT_NUMBER", "CONTINUATION_TOKEN", "SERVER_TIMESTAMP"):
        invalid(get, kind=kind)
    invalid(get, kind="CONTINUATION_TOKEN", ContinuationToken="nonsense")

    def listed(numbers):
        return video.archive.get_media_for_fragment_list(StreamName=name, Fragments=numbers)["Payload"].read()

    unknown = str(int(numbers[-1]) + 1000)
    expected = document(rows[4], sent[4], header=other) + document(rows[1], sent[1])
    assert listed([numbers[4], numbers[1]]) == expected
    assert listed([numbers[4], numbers[1], unknown]) == expected + failure("FRAGMENT_NOT_FOUND", 3000, FRAGMENT_NUMBER=unknown)
    invalid(listed, numbers=["1"])

    def page(kind, start, end, **more):
        selector = {"FragmentSelectorType": kind, "TimestampRange": {"StartTimestamp": start, "EndTimestamp": end}}
        return video.archive.list_fragments(StreamName=name, FragmentSelector=selector, **more)

    first = page("PRODUCER_TIMESTAMP", at(10.001), at(20), MaxResults=2)
    second = video.archive.list_fragments(StreamName=name, NextToken=first["NextToken"])
    equal((first["Fragments"], second["Fragments"], second.get("NextToken")), (rows[1:3], rows[3:4], None))
    equal(page("SERVER_TIMESTAMP", server[2], server[4])["Fragments"], rows[server.index(server[2]) :])
    invalid(page, kind="SERVER_TIMESTAMP", start=2, end=1)
    invalid(video.archive.list_fragments, StreamName=video.create(), NextToken=first["NextToken"])


def errors_in_tags(video):
    kms = video.caller.client("kms")
    key = kms.create_key()["KeyMetadata"]["Arn"]
    name, data = video.create(KmsKeyId=key), fragment(0, ms=19_000)
    persisted(video.put(name, HEADER + data))
    (row,) = rows_of(video, name)
    payload, expected = get_media(video, name, "NOW"), document(row, data, row)
    equal(payload.read(len(expected)), expected)
    kms.disable_key(KeyId=key)
    equal(get_media(video, name, "NOW").read(), failure("KMS_KEY_DISABLED", 4501))
    video.control.delete_stream(StreamARN=video.describe(name)["StreamARN"])
    equal(payload.read(), failure("FRAGMENT_NOT_FOUND", 3000))
    rejected("ResourceNotFoundException", get_media, video=video, name=name, kind="NOW", status=404)


def images(video, name, start, end, **options):
    defaults = {"ImageSelectorType": "PRODUCER_TIMESTAMP", "Format": "PNG", "StartTimestamp": at(start), "EndTimestamp": at(end)}
    pages = list(video.archive.get_paginator("get_images").paginate(StreamName=name, **defaults | options))
    assert all(len(page["Images"]) <= min(25, options.get("MaxResults", 25)) for page in pages)
    found = [image for page in pages for image in page["Images"]]
    times = range(millis(at(start)), millis(at(end)) + 1, options.get("SamplingInterval", 3000))
    equal([millis(image["TimeStamp"]) for image in found], list(times))
    return [image.get("Error") or base64.b64decode(image["ImageContent"]) for image in found]


def pixels(data):
    command = "ffmpeg -v error -i - -an -fps_mode passthrough -pix_fmt rgb24 -f rawvideo -".split()
    raw, size = subprocess.run(command, input=data, stdout=subprocess.PIPE, check=True, timeout=120).stdout, 160 * 120 * 3
    return [raw[start : start + size] for start in range(0, len(raw), size)]


def recorded(video, data):
    name = video.create()
    persisted(video.put(name, data, start=START))
    return name


def exact_frames(video):
    """With B-frames, with H.265's open GOPs, and with one key frame for all fragments."""
    hevc = clip(codec="libx265", options=("-x265-params", "log-level=none"))
    for data in (clip(options=("-bf", "2")), hevc, clip(options=("-g", "100"))):
        found = images(video, recorded(video, data), 0.15, 2.95, SamplingInterval=400, MaxResults=5)
        equal(list(map(pixels(data).index, pixels(b"".join(found)))), list(range(1, 30, 4)))


def image_options(video):
    name = recorded(video, clip())
    get = partial(images, video, name, start=0, end=0)
    before, first, after = get(start=-3, end=3)
    equal((before, after), ("NO_MEDIA", "NO_MEDIA"))
    equal(get(start=10, end=16, SamplingInterval=200, MaxResults=100), ["NO_MEDIA"] * 31)
    arrival = rows_of(video, name)[2]["ServerTimestamp"].timestamp() - START
    assert get(start=arrival, end=arrival, ImageSelectorType="SERVER_TIMESTAMP") == get(start=2, end=2) != [first]
    sized = [first, *get(HeightPixels=60), *get(WidthPixels=33, HeightPixels=77)]
    equal([struct.unpack(">II", image[16:24]) for image in sized], [(160, 120), (80, 60), (33, 77)])
    low, high = (get(Format="JPEG", FormatConfig={"JPEGQuality": quality})[0] for quality in ("1", "100"))
    assert low[:2] == b"\xff\xd8" and len(low) < len(get(Format="JPEG")[0]) < len(high)
    for wrong in ({"end": 301}, {"end": -1}, {"SamplingInterval": 199}, {"WidthPixels": 9}, {"FormatConfig": {"JPEGQuality": "0"}}):
        invalid(get, **wrong)
    rejected("NoDataRetentionException", images, video=video, name=video.create(hours=0), start=0, end=0)
    # An unknown codec, random frames, and no key frame.
    header, fragments = split(clip(options=("-g", "100")))
    for data in (HEADER + fragment(1), header + fragment(1), header + fragments[1]):
        equal(images(video, recorded(video, data), 1, 1.5, SamplingInterval=500), ["MEDIA_ERROR"] * 2)


def readers_are_bounded(video):
    name, readers = video.create(), []
    for _ in range(4):
        # Each fragment keeps the earlier readers waiting.
        persisted(video.put(name, HEADER + fragment(0, ms=19_000)))
        readers += [get_media(video, name, "NOW") for _ in range(64)]
    rejected("ConnectionLimitExceededException", get_media, video=video, name=name, kind="NOW")
    video.control.delete_stream(StreamARN=video.describe(name)["StreamARN"])
    for reader in readers:
        reader.read()
    get_media(video, video.create(), "NOW").close()


def failovers(owner):
    """Each node is killed once, while a reader follows on another."""
    name, seconds = Video(owner).create(), itertools.count(step=10)
    for node in (1, 2, 0):
        video, producer, payload, has_restarted = Video(owner, node), PutMedia(owner, name, node), None, False
        producer.send(HEADER)
        while not has_restarted:
            has_restarted = select.select([sys.stdin], [], [], 0.05)[0]
            producer.send(data := fragment(next(seconds), ms=10_000))
            producer.wait()
            if not payload:
                payload = get_media(video, name, "NOW")
                print("kill", flush=True)
            row = rows_of(video, name)[-1]
            expected = document(row, data, row)
            equal(payload.read(len(expected)), expected)
        input()
        persisted(producer.finish())
        payload.close()


def run(check, argument):
    began = time.monotonic()
    check(argument)
    print(f"ok {check.__name__} ({time.monotonic() - began:.1f} s)", flush=True)


if __name__ == "__main__":
    owner = root(sys.argv[1:]).account()
    checks = ((selectors, 1), (errors_in_tags, 0), (exact_frames, 0), (image_options, 1), (readers_are_bounded, 2))
    with ThreadPoolExecutor(len(checks)) as pool:
        for future in [pool.submit(run, *pair) for pair in [(check, Video(owner, node)) for check, node in checks]]:
            future.result()
    run(failovers, owner)
