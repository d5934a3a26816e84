"""Saves the first frame of each fragment as a JPEG: photographer.py STREAM DIRECTORY."""

import pathlib
import subprocess
import sys
import time

import boto3
from botocore.exceptions import BotoCoreError, ClientError

# Matroska's element ids.
SEGMENT, CLUSTER, TAGS, TAG, SIMPLE_TAG = 0x18538067, 0x1F43B675, 0x1254C367, 0x7373, 0x67C8
TAG_NAME, TAG_STRING = 0x45A3, 0x4487
NUMBER, TOKEN = b"AWS_KINESISVIDEO_FRAGMENT_NUMBER", b"AWS_KINESISVIDEO_CONTINUATION_TOKEN"


def main(stream, directory):
    directory = pathlib.Path(directory)
    control, checkpoint = boto3.client("kinesisvideo"), directory / "checkpoint"
    while True:
        try:
            url = control.get_data_endpoint(StreamName=stream, APIName="GET_MEDIA")["DataEndpoint"]
            media = boto3.client("kinesis-video-media", endpoint_url=url)
            reply = media.get_media(StreamName=stream, StartSelector=start(checkpoint))
            for tags, fragment in fragments(reply["Payload"]):
                save(directory / f"{tags[NUMBER].decode()}.jpg", picture(fragment))
                save(checkpoint, tags[TOKEN])
        except EOFError:
            # GetMedia ends when the camera pauses.
            time.sleep(0.2)
        except (BotoCoreError, ClientError) as error:
            print(f"retrying: {error}", file=sys.stderr)
            time.sleep(1)


def start(checkpoint):
    if not checkpoint.exists():
        return {"StartSelectorType": "EARLIEST"}
    return {"StartSelectorType": "CONTINUATION_TOKEN", "ContinuationToken": checkpoint.read_text()}


def fragments(body):
    """Yields each fragment's tags and its Matroska document. The token is its last element."""
    tags, document = {}, bytearray()

    def take(count):
        begin = len(document)
        while missing := begin + count - len(document):
            if not (part := body.read(missing)):
                raise EOFError
            document.extend(part)
        return bytes(document[begin:])

    def number():
        """The leading zeros of its first byte tell how many bytes follow."""
        first = take(1)
        return int.from_bytes(first + take(8 - first[0].bit_length()), "big")

    while True:
        element, size = number(), number()
        if element in (SEGMENT, CLUSTER, TAGS, TAG, SIMPLE_TAG):
            continue
        # The highest bit of a size only marks its length.
        content = take(size - (1 << size.bit_length() - 1))
        if element == TAG_NAME:
            name = content
        elif element == TAG_STRING:
            tags[name] = content
            if name == TOKEN:
                yield tags, document
                tags, document = {}, bytearray()


def picture(fragment):
    command = "ffmpeg -v error -f matroska -i - -frames:v 1 -f mjpeg -".split()
    return subprocess.run(command, input=fragment, stdout=subprocess.PIPE, check=True).stdout


def save(path, content):
    """A killed process must not leave half a file."""
    path.with_suffix(".part").write_bytes(content)
    path.with_suffix(".part").replace(path)


if __name__ == "__main__":
    main(*sys.argv[1:])
