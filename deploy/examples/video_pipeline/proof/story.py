"""Uploads videos, kills the nodes and the runner halfway, and compares each thumbnail with its video."""

import json

import clips
import mistakes
import pipeline
import video
from harness import queues
from harness.dev import Dev
from harness.trouble import until
from harness.verdict import Verdict

VIDEOS, TIMEOUT_SECONDS = 40, 180


def play(stage):
    if stage.breakage:
        mistakes.MISTAKES[stage.breakage]()
    cluster = Dev(stage)
    nodes = cluster.start("cluster")
    jobs, dead = pipeline.create(lambda service: queues.client(cluster, service))
    uploading = {"Effect": "Allow", "Action": "s3:PutObject", "Resource": f"arn:aws:s3:::{pipeline.UPLOADS}/*"}
    user = cluster.client_of_user("uploader", "s3", uploading)
    s3, sqs, logs = (queues.client(cluster, service) for service in ["s3", "sqs", "logs"])

    videos = {f"holiday {number}.y4m": clips.Clip(number, frames=25) for number in range(VIDEOS)}
    for number, (key, clip) in enumerate(videos.items(), 1):
        user.put_object(Bucket=pipeline.UPLOADS, Key=key, Body=clip.video)
        if number == VIDEOS // 2:
            print(f"{number} videos are uploaded: all nodes and the runner are killed and started again", flush=True)
            nodes.kill()
            cluster.start("restarted")
            user.put_object(Bucket=pipeline.UPLOADS, Key="broken.y4m", Body=b"no video")

    def is_done():
        return s3.list_objects_v2(Bucket=pipeline.RESULTS)["KeyCount"] >= VIDEOS and not queues.depth(sqs, jobs)

    def is_right(key):
        expected = video.png(videos[key].expected()[1], clips.WIDTH // 2, clips.HEIGHT // 2)
        return s3.get_object(Bucket=pipeline.RESULTS, Key=f"{key}.png")["Body"].read() == expected

    until("all videos are processed", is_done, TIMEOUT_SECONDS, pause=1)
    letters = [json.loads(body)["Records"][0]["s3"]["object"]["key"] for body in queues.take_all(sqs, dead)]
    said = logs.filter_log_events(logGroupName=f"/aws/lambda/{pipeline.FUNCTION}", filterPattern="YUV4MPEG2")["events"]
    verdict = Verdict()
    verdict.none("each video has its thumbnail, with the right pixels", (key for key in videos if not is_right(key)))
    verdict.equal("only the broken video is a dead letter", letters, ["broken.y4m"])
    verdict.claim("the function's log says why", bool(said), "it does not")
    return verdict.speak(f"{VIDEOS} uploads became thumbnails, although all nodes and the runner were killed.")
