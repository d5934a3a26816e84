"""Floods by callers that have no secret. Each attack uses one connection until it is closed."""

import asyncio
import gzip
import secrets
import ssl
import struct

from .wire import Link, for_seconds, head, request

PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
# Ends an attack whose connection the node leaves open.
HOLD_SECONDS = 30
LARGE = bytes(3 << 20)
BOMB = gzip.compress(bytes(2 << 20))


def frame(kind, flags, stream, payload=b""):
    return struct.pack(">I", len(payload))[1:] + struct.pack(">BBI", kind, flags, stream) + payload


def streams(count, fields, cancels=False):
    """POST / on each stream, without its body. One byte of HPACK repeats a header field."""
    data = PREFACE + frame(4, 0, 0)
    for stream in range(1, 2 * count, 2):
        data += frame(1, 4, stream, b"\x83\x86\x84\x01\x01a" + b"\x40\x01a\x01b" + b"\xbe" * fields)
        data += frame(3, 0, stream, struct.pack(">I", 8)) if cancels else b""
    return data


def forged(key):
    """The headers of a call that names a key, and has a wrong signature."""
    lines = request((key, "wrong"), "monitoring", "PutMetricData", {}).split(b"\r\n\r\n")[0].decode().split("\r\n")
    return dict(line.split(": ", 1) for line in lines[2:])


def unfinished(data):
    async def attack(link):
        await link.send(data)
        await link.until_closed()

    return attack


def unread(data):
    async def attack(link):
        await link.send(data)
        await asyncio.sleep(HOLD_SECONDS)

    return attack


def repeated(make):
    async def attack(link):
        while (await link.call(make()))[0]:
            pass

    return attack


def kinds(real_key):
    """Each kind with its port's offset, its number of connections, and its attack."""
    anyone, named = {"host": "localhost"}, forged(real_key)
    send = {"QueueUrl": "http://localhost/000000000000/steady", "MessageBody": "m"}
    token = {"TopicArn": "arn:aws:sns:us-east-1:000000000000:steady", "Token": "0" * 64}
    # A handshake message of 65,000 bytes in four records, without its end.
    hello = b"\x01\x00\xfd\xe8" + bytes(63_996)
    hello = b"".join(b"\x16\x03\x01\x3e\x80" + hello[at : at + 16_000] for at in range(0, 64_000, 16_000))
    made_up = lambda: ("AKIA" + secrets.token_hex(8).upper(), "wrong")
    return {
        "silent connections": (0, 600, unfinished(b"")),
        "short heads": (0, 600, unfinished(b"POST / HTTP/1.1\r\nhost: localhost\r\ncontent-length: 9\r\n\r\n")),
        "long heads": (0, 600, unfinished(b"POST / HTTP/1.1\r\nlong: " + b"x" * 400_000)),
        "streams": (0, 260, unfinished(streams(256, 400))),
        "cancelled streams": (0, 100, unfinished(streams(256, 0, cancels=True))),
        "large bodies": (0, 40, unfinished(head(anyone, len(LARGE) + 1) + LARGE)),
        "large bodies with a real key id": (0, 40, unfinished(head(named, len(LARGE) + 1) + LARGE)),
        "small bodies with a real key id": (0, 600, unfinished(head(named, 60_001) + LARGE[:60_000])),
        "compressed bodies": (0, 100, repeated(lambda: head(named | {"content-encoding": "gzip"}, len(BOMB)) + BOMB)),
        "unsigned calls": (0, 100, repeated(lambda: request(None, "sqs", "SendMessage", send))),
        "made-up keys": (0, 100, repeated(lambda: request(made_up(), "sqs", "SendMessage", send))),
        "made-up tokens": (0, 100, repeated(lambda: request(None, "sns", "ConfirmSubscription", token))),
        "unread pages": (0, 300, unread(head(anyone, 0, "/_millrace/console/", "GET") * 200)),
        "unfinished handshakes": (0, 600, unfinished(hello)),
        "idle TLS connections": (0, 300, unfinished(b"")),
        "handshakes on the peer port": (1, 600, unfinished(hello)),
        "heads on the admin port": (2, 200, unfinished(b"GET / HTTP/1.1\r\nlong: " + b"x" * 400_000)),
        "streams on the admin port": (2, 200, unfinished(streams(256, 400))),
        "unread metrics": (2, 100, unread(head(anyone, 0, "/metrics", "GET") * 20)),
    }


async def flood(addresses, real_key, seconds, name=None):
    """Floods with one kind, or with a part of each. Half comes from the signed client's address."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE

    async def repeat(link, attack):
        while True:
            try:
                await asyncio.wait_for(attack(link), HOLD_SECONDS)
            except (OSError, asyncio.TimeoutError):
                pass
            finally:
                link.close()
            await asyncio.sleep(0.05)

    loads = []
    for kind, (offset, count, attack) in kinds(real_key).items():
        for n in range(count if kind == name else 0 if name else count // 4):
            host, port = addresses[0] if name else addresses[n % len(addresses)]
            options = {"ssl": tls} if "TLS" in kind else {}
            loads.append(repeat(Link((host, port + offset), f"127.0.0.{1 + n % 2}", **options), attack))
    await for_seconds(seconds, loads)
