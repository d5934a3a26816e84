"""Stored fragments read back byte for byte, across pages, overlapping connections and kills."""

import random
import sys

from support.cluster import equal
from support.identities import root
from video.helpers import CLUSTER, SEGMENT, PutMedia, Video, element, persisted


def header():
    """Each has other codec data."""
    track = element("ae", element("d7", b"\1"), element("63a2", random.randbytes(30)))
    return element("1a45dfa3") + SEGMENT + b"\xff" + element("1654ae6b", track)


def fragment(second, size=100):
    frame = element("a3", b"\x81\0\0\x80", random.randbytes(size))
    return element(CLUSTER.hex(), element("e7", (second * 1000).to_bytes(4, "big")), frame)


def verify(video, name, stored):
    """`stored` has the number, the header and the bytes of each fragment, in order."""
    pages = video.archive.get_paginator("list_fragments").paginate(StreamName=name)
    numbers = [row["FragmentNumber"] for page in pages for row in page["Fragments"]]
    equal(numbers, [number for number, _, _ in stored])
    equal(numbers, sorted(set(numbers)))
    reply = video.archive.get_media_for_fragment_list(StreamName=name, Fragments=numbers)
    documents = reply["Payload"].read().split(element("1a45dfa3"))[1:]
    for document, (number, head, data) in zip(documents, stored, strict=True):
        assert head[-30:] in document and document.endswith(data), number


def overlap(caller, name):
    """The first connection is overtaken in the middle of a fragment of three parts."""
    heads, data = (header(), header()), (fragment(0, 1_200_000), fragment(1, 1_200_000))
    slow = PutMedia(caller, name, node=0)
    slow.send(heads[0] + data[0][:700_000])
    slow.wait("BUFFERING")
    [first] = persisted(Video(caller, 1).put(name, heads[1] + data[1]))
    [second] = persisted(slow.finish(data[0][700_000:]))
    return [(first, heads[1], data[1]), (second, heads[0], data[0])]


def pages(caller, name):
    """One connection fills more than a page of the index."""
    head, data = header(), [fragment(second) for second in range(270)]
    numbers = persisted(Video(caller, 2).put(name, head + b"".join(data)))
    return [(number, head, one) for number, one in zip(numbers, data, strict=True)]


def resends(caller, name):
    """Each node in turn dies under the connection. Only after a clean end is the fragment new."""
    head, data, numbers = header(), fragment(0, 600_000), set()
    for node in range(3):
        request = PutMedia(caller, name, node)
        request.send(head + data)
        numbers.add(request.wait()["FragmentNumber"])
        input("kill\n")
        request.close()
    [old] = numbers
    equal(persisted(Video(caller).put(name, head + data)), [old])
    [new] = persisted(Video(caller).put(name, head + data))
    return [(old, head, data), (new, head, data)]


def main(caller):
    key = caller.client("kms").create_key()["KeyMetadata"]["Arn"]
    name, stored = Video(caller).create(KmsKeyId=key), []
    for node, step in enumerate([overlap, pages, resends]):
        stored += step(caller, name)
        verify(Video(caller, node), name, stored)


if __name__ == "__main__":
    main(root(sys.argv[1:]))
