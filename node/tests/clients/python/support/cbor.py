"""The CBOR of Kinesis's Java clients: blobs are byte strings, and times are tagged milliseconds."""

import base64
import io
import struct

CONTENT_TYPE = "application/x-amz-cbor-1.1"
_BREAK = object()
_SIMPLE = {20: False, 21: True, 22: None, 31: _BREAK}
_FLOATS = {25: ">e", 26: ">f", 27: ">d"}


class Millis(int):
    """A time with tag 1."""


def loads(data):
    stream = io.BytesIO(data)
    value = _read(stream)
    assert not stream.read(), "bytes after the CBOR value"
    return value


def _read(stream):
    [first] = stream.read(1)
    major, info = first >> 5, first & 31
    argument = stream.read(1 << (info - 24)) if 24 <= info <= 27 else b""
    number = int.from_bytes(argument, "big") if argument else info
    if major == 7:
        return struct.unpack(_FLOATS[info], argument)[0] if argument else _SIMPLE[info]
    if major == 6:
        value = _read(stream)
        assert (number, type(value)) == (1, int), f"tag {number} on {value!r}"
        return Millis(value)
    if major in (0, 1):
        return -1 - number if major else number
    if major in (2, 3):
        return stream.read(number).decode() if major == 3 else stream.read(number)
    if info == 31:
        items = list(iter(lambda: _read(stream), _BREAK))
    else:
        items = [_read(stream) for _ in range(number * (major - 3))]
    return items if major == 4 else dict(zip(items[::2], items[1::2]))


def from_json(value, shape):
    """The CBOR of a value that AWS JSON has in this shape of a botocore model."""
    kind = shape.type_name
    if kind in ("structure", "map"):
        shapes = shape.members if kind == "structure" else dict.fromkeys(value, shape.value)
        members = (_string(3, key.encode()) + from_json(item, shapes[key]) for key, item in value.items())
        return _head(5, len(value)) + b"".join(members)
    if kind == "list":
        return _head(4, len(value)) + b"".join(from_json(item, shape.member) for item in value)
    if kind == "blob":
        return _string(2, base64.b64decode(value))
    if kind == "string":
        return _string(3, value.encode())
    if kind == "timestamp":
        return b"\xc1" + _head(0, round(value * 1000))
    if kind == "boolean":
        return b"\xf5" if value else b"\xf4"
    return _head(0, value) if value >= 0 else _head(1, -1 - value)


def to_json(value):
    """A value from `loads` as AWS JSON has it."""
    if isinstance(value, dict):
        return {key: to_json(item) for key, item in value.items()}
    if isinstance(value, list):
        return [to_json(item) for item in value]
    if isinstance(value, bytes):
        return base64.b64encode(value).decode()
    return value / 1000 if isinstance(value, Millis) else value


def _head(major, number):
    return bytes([major << 5 | 27]) + number.to_bytes(8, "big")


def _string(major, data):
    return _head(major, len(data)) + data
