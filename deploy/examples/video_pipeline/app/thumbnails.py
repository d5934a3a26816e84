"""The function. It saves the first picture of each uploaded video as a PNG of half the size."""

import io
import json
import os
import urllib.parse

import boto3
import video

s3 = boto3.client("s3")


def handler(event, context):
    failed = []
    for message in event["Records"]:
        try:
            # S3's test event has no records.
            for upload in json.loads(message["body"]).get("Records", []):
                process(upload["s3"]["bucket"]["name"], urllib.parse.unquote_plus(upload["s3"]["object"]["key"]))
        except video.Broken as reason:
            print(f"a video is broken: {reason}")
            failed.append({"itemIdentifier": message["messageId"]})
    return {"batchItemFailures": failed}


def process(bucket, key):
    """The result's key follows from the upload's, so a second delivery does no harm."""
    file = io.BytesIO(s3.get_object(Bucket=bucket, Key=key)["Body"].read())
    size = video.read_format(file)
    brightness = next(video.read_pictures(file, size))[0]
    thumbnail = video.png(video.halve(brightness, size.width, size.height), size.width // 2, size.height // 2)
    s3.put_object(Bucket=os.environ["RESULTS"], Key=f"{key}.png", Body=thumbnail, ContentType="image/png")
