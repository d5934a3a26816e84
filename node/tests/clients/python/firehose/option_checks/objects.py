"""Compression, keys and buffers."""

import datetime
import gzip
import io
import random
import re
import zipfile

import snappy

from support.cluster import check, equal

from .streams import NEWLINE, processing, processor


def unzip(body):
    archive = zipfile.ZipFile(io.BytesIO(body))
    [name] = archive.namelist()
    return archive.read(name)


def snappy_java(body):
    stream, data = io.BytesIO(body), b""
    equal(stream.read(16), b"\x82SNAPPY\0\0\0\0\1\0\0\0\1")
    while length := stream.read(4):
        data += snappy.decompress(stream.read(int.from_bytes(length, "big")))
    return data


def hadoop_snappy(body):
    return snappy.HadoopStreamDecompressor().decompress(body)


@check
def compression(cluster):
    """Each format has its extension and its Content-Encoding, and keeps every byte."""
    data = random.randbytes(1_000) * 150
    for name, extension, encoding, decompress in [
        ("UNCOMPRESSED", "", None, bytes),
        ("GZIP", "gz", "gzip", gzip.decompress),
        ("ZIP", "zip", "zip", unzip),
        ("Snappy", "snappy", "snappy-java", snappy_java),
        ("HADOOP_SNAPPY", "snappy", "hadoop-snappy", hadoop_snappy),
    ]:
        [found] = cluster.stream(CompressionFormat=name).put(data).read(1)
        equal((found.key.partition(".")[2], found.encoding), (extension, encoding), name)
        assert decompress(found.body) == data, name
        equal(len(found.body) < len(data) / 2, bool(encoding), f"whether {name} is smaller")


@check
def large_objects(cluster):
    """An object that is encoded in several steps has each record once."""
    stream = cluster.stream(BufferingHints={"SizeInMBs": 6, "IntervalInSeconds": 3})
    lines = [b"%d" % n * 1_000_000 for n in range(7)]
    for line in lines:
        stream.put(line + b"\n")
    assert stream.lines(7) == lines


@check
def delimiters(cluster):
    """Records are joined without a separator, unless a processor appends one."""
    disabled = {"ProcessingConfiguration": {"Enabled": False, "Processors": [NEWLINE]}}
    for options, expected in [
        (disabled, b"aa"),
        (processing(NEWLINE), b"a\na\n"),
        (processing(processor("AppendDelimiterToRecord", Delimiter="||")), b"a||a||"),
    ]:
        stream = cluster.stream(**options).put(b"a", b"a")
        equal(bytes(stream.read(len(expected), lambda found: found.body)), expected)


@check
def default_keys(cluster):
    """A plain prefix gets the hour. The name has the version, which an update raises."""
    stream = cluster.stream()
    [found] = stream.put(b"a").read(1)
    name = stream.name + r"-1-\1-\2-\3-\4-\d\d-\d\d-[-0-9a-f]{36}"
    assert re.fullmatch(r"data/(\d{4})/(\d\d)/(\d\d)/(\d\d)/" + name, found.key), found.key
    cluster.firehose.update_destination(
        DeliveryStreamName=stream.name,
        CurrentDeliveryStreamVersionId="1",
        DestinationId="destinationId-000000000001",
        ExtendedS3DestinationUpdate={"Prefix": "new/", "CompressionFormat": "GZIP"},
    )
    stream.settle()
    [found] = stream.put(b"b").read(1, prefix="new/")
    assert f"{stream.name}-2-" in found.key and gzip.decompress(found.body) == b"b", found


@check
def custom_keys(cluster):
    """Prefix expressions use the time zone, and FileExtension replaces the format's extension."""
    stream = cluster.stream(
        Prefix="data/!{timestamp:yyyy-MM-dd'T'HH:mm}/!{firehose:random-string}/",
        CustomTimeZone="Asia/Tokyo",
        CompressionFormat="GZIP",
        FileExtension=".log",
    )
    [found] = stream.put(b"a").read(1)
    _, local, string, name = found.key.split("/")
    utc = datetime.datetime.now(datetime.timezone.utc).replace(tzinfo=None)
    equal(round((datetime.datetime.fromisoformat(local) - utc).total_seconds() / 3_600), 9)
    equal((len(string), name.partition(".")[2]), (11, "log"))


@check
def buffers(cluster):
    """A buffer waits for its interval or its size, whichever comes first. A backup has its own."""
    slow, soon = ({"SizeInMBs": 1, "IntervalInSeconds": seconds} for seconds in [900, 2])
    backup = cluster.bucket(BufferingHints=soon)
    by_size = cluster.stream(
        BufferingHints=slow, S3BackupMode="Enabled", S3BackupConfiguration=backup
    )
    by_size.put(b"a" * 600_000).read(1, bucket=backup)
    equal(list(by_size.objects()), [])
    [found] = by_size.put(b"b" * 600_000).read(1)
    assert found.body.startswith(b"a" * 600_000)
