#!/usr/bin/env python3
"""Manages video streams on three nodes in `enforce` mode, which allow an account three streams.

    video/control.py now|later URL URL URL

`later` runs when the nodes' clocks are two hours ahead.
After the line `kill`, it waits for a line that says that the next node was killed and restarted.
"""

import json
import sys
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from botocore.handlers import add_retry_headers

from support import replies
from support.cluster import code, equal, receive_exactly, rejected
from support.identities import REGION, allow, deny, policy, root
from support.signer import Signer
from support.wait import until
from video.helpers import PutMedia, Video, clip, persisted, split, tags

invalid = partial(rejected, "InvalidArgumentException")
missing = partial(rejected, "ResourceNotFoundException", status=404)
denied = partial(rejected, "AccessDeniedException", status=403)
stale = partial(rejected, "VersionMismatchException")
no_key = partial(rejected, "NotAuthorizedException", status=401)


def nodes(caller):
    return [caller.client("kinesisvideo", node) for node in range(3)]


def with_headers(client, headers):
    def change(request, **_):
        for name, value in headers.items():
            del request.headers[name]
            request.headers[name] = value

    client.meta.events.register("before-sign", change)
    return client


def retention_change(hours):
    return {"Operation": ("INCREASE" if hours > 0 else "DECREASE") + "_DATA_RETENTION", "DataRetentionChangeInHours": abs(hours)}


def versions_and_retention(owner):
    (a, b, c), door = nodes(owner), {"StreamName": "door"}
    missing(a.describe_stream, **door)
    invalid(a.create_stream, DataRetentionInHours=87_601, **door)
    rejected("ValidationException", a.create_stream, StreamName="a/b")
    arn = a.create_stream(DeviceName="first", MediaType="video/h264", **door)["StreamARN"]
    rejected("ResourceInUseException", b.create_stream, DeviceName="first", MediaType="video/h264", **door)

    def now(member):
        return c.describe_stream(StreamARN=arn)["StreamInfo"][member]

    created = round(now("CreationTime").timestamp() * 1000)
    equal(arn, f"arn:aws:kinesisvideo:{REGION}:{owner.account_id}:stream/door/{created}")
    equal((now("Status"), now("DataRetentionInHours")), ("ACTIVE", 0))
    invalid(a.describe_stream)
    invalid(a.describe_stream, StreamARN=arn, **door)
    missing(owner.client("kinesisvideo", region="eu-west-1").describe_stream, StreamARN=arn)

    # One of three concurrent updates wins.
    old = now("Version")
    with ThreadPoolExecutor() as pool:
        calls = [pool.submit(n.update_stream, CurrentVersion=old, DeviceName=str(i), **door) for i, n in enumerate((a, b, c))]
    outcomes = [call.exception() and code(call.exception()) for call in calls]
    equal(outcomes.count("VersionMismatchException"), 2)
    equal((now("DeviceName"), now("MediaType")), (str(outcomes.index(None)), "video/h264"))

    def retain(hours, version=None):
        b.update_data_retention(CurrentVersion=version or now("Version"), **retention_change(hours), **door)
        return now("DataRetentionInHours")

    # Only a stream with retention acknowledges fragments as persisted.
    video = Video(owner, 1)
    equal(persisted(video.put("door", clip())), [])
    equal((retain(87_600), retain(-87_598)), (87_600, 2))
    equal(len(persisted(video.put("door", clip()))), 3)
    invalid(retain, hours=-3)
    invalid(retain, hours=87_599)
    stale(retain, hours=1, version=old)
    stale(a.delete_stream, StreamARN=arn, CurrentVersion=old)
    a.delete_stream(StreamARN=arn, CurrentVersion=now("Version"))
    missing(b.describe_stream, **door)

    # The old ARN does not reach a new stream of the name, which is empty.
    new = c.create_stream(DataRetentionInHours=1, **door)["StreamARN"]
    missing(a.delete_stream, StreamARN=arn)
    missing(b.update_stream, StreamARN=arn, CurrentVersion=video.describe("door")["Version"])
    equal(video.archive.list_fragments(StreamARN=new)["Fragments"], [])


def retries_take_effect_once(owner):
    call = {"amz-sdk-invocation-id": str(uuid.uuid4()), "amz-sdk-request": "attempt=2"}
    clients = [with_headers(node, call) for node in nodes(owner)]
    for client in clients:
        # botocore would write its own values after signing.
        client.meta.events.unregister("request-created", add_retry_headers)
    (arn,) = {node.create_stream(StreamName="door")["StreamARN"] for node in clients}
    version = clients[0].describe_stream(StreamARN=arn)["StreamInfo"]["Version"]
    for node in clients:
        node.update_data_retention(StreamARN=arn, CurrentVersion=version, **retention_change(5))
        equal(node.describe_stream(StreamARN=arn)["StreamInfo"]["DataRetentionInHours"], 5)
    for node in clients:
        node.delete_stream(StreamARN=arn)


def lists_tags_and_endpoints(owner):
    (a, b, c), gate = nodes(owner), {"StreamName": "gate"}
    for name in ("gate", "door-2", "door-1"):
        a.create_stream(StreamName=name, Tags={"site": "Zürich"})
    rejected("AccountStreamLimitExceededException", b.create_stream, StreamName="fourth")

    def pages(**arguments):
        found = b.get_paginator("list_streams").paginate(MaxResults=2, **arguments)
        return [[stream["StreamName"] for stream in page["StreamInfoList"]] for page in found]

    equal(pages(), [["door-1", "door-2"], ["gate"]])
    equal(pages(StreamNameCondition={"ComparisonOperator": "BEGINS_WITH", "ComparisonValue": "do"}), [["door-1", "door-2"]])
    invalid(b.list_streams, NextToken="abcd")

    before, many = a.describe_stream(**gate)["StreamInfo"], {str(n): "" for n in range(49)}
    a.tag_stream(Tags=many, **gate)
    rejected("TagsPerResourceExceededLimitException", b.tag_stream, Tags={"more": ""}, **gate)
    b.untag_stream(TagKeyList=list(many)[1:], StreamARN=before["StreamARN"])
    invalid(b.tag_stream, Tags={"aws:own": ""}, **gate)
    rejected("ValidationException", b.tag_stream, Tags={"a": "!"}, **gate)
    equal(c.list_tags_for_stream(**gate)["Tags"], {"0": "", "site": "Zürich"})
    equal(c.describe_stream(**gate)["StreamInfo"], before)

    missing(b.get_data_endpoint, APIName="PUT_MEDIA", StreamName="fourth")
    equal(b.get_data_endpoint(APIName="GET_CLIP", **gate)["DataEndpoint"], owner.endpoints[1])
    # AWS's C producer leaves out the port.
    url = with_headers(c, {"Host": "video.test"}).get_data_endpoint(APIName="PUT_MEDIA", **gate)["DataEndpoint"]
    equal(url, "http://video.test:" + owner.endpoints[2].rsplit(":")[-1])


def policies(owner):
    def north(key):
        return {"StringEquals": {f"aws:{key}/site": "north"}}

    doors = f"arn:aws:kinesisvideo:{REGION}:{owner.account_id}:stream/door/*"
    rights = [
        allow("kinesisvideo:DescribeStream", doors),
        allow("kinesisvideo:CreateStream", Condition=north("RequestTag")),
        allow("kinesisvideo:TagStream", doors),
        allow("kinesisvideo:PutMedia", Condition=north("ResourceTag")),
    ]
    user, door = Video(owner.user(*rights), 1), {"StreamName": "door"}
    # A producer needs this 404 to create its stream.
    missing(user.describe, name="door")
    denied(user.describe, name="gate")
    denied(user.control.create_stream, Tags={"site": "south"}, **door)
    assert "TagStream" in denied(user.control.create_stream, StreamName="gate", Tags={"site": "north"})
    arn = user.control.create_stream(Tags={"site": "north"}, DataRetentionInHours=1, **door)["StreamARN"]
    equal(len(persisted(user.put("door", clip()))), 3)
    user.control.tag_stream(Tags={"site": "south"}, **door)
    for stream in ("door", arn):
        denied(PutMedia, caller=user.caller, stream=stream, node=1)
    denied(PutMedia, caller=root(owner.endpoints), stream=arn)

    denied(user.archive.list_fragments, **door)
    managed = "arn:aws:iam::aws:policy/AmazonKinesisVideoStreamsReadOnlyAccess"
    owner.client("iam").attach_user_policy(UserName=user.caller.name, PolicyArn=managed)
    equal(len(user.archive.list_fragments(**door)["Fragments"]), 3)
    denied(user.control.delete_stream, StreamARN=arn)


def keys(owner):
    video, kms = Video(owner), owner.client("kms")
    invalid(video.create, KmsKeyId="alias/none")
    key = kms.create_key()["KeyMetadata"]["Arn"]
    name = video.create(KmsKeyId=key)
    equal(video.describe(name)["KmsKeyId"], key)
    context = {"StringEquals": {"kms:EncryptionContext:aws:kinesisvideo:arn": video.describe(name)["StreamARN"]}}
    producer, reader = (
        Video(owner.user(allow("kinesisvideo:*"), allow(action, key, Condition=context)))
        for action in ("kms:GenerateDataKey", "kms:Decrypt")
    )

    def read(caller, name, numbers, error=b""):
        data = caller.archive.get_media_for_fragment_list(StreamName=name, Fragments=numbers)["Payload"].read()
        equal([fragment in data for fragment in split(clip())[1]], [not error] * 3)
        assert error in data, data

    no_key(PutMedia, caller=reader.caller, stream=name)
    stored = {"name": name, "numbers": persisted(producer.put(name, clip()))}
    read(reader, **stored)
    read(producer, error=b"KMS_KEY_ACCESS_DENIED", **stored)
    kms.disable_key(KeyId=key)
    video.describe(name)
    read(reader, error=b"KMS_KEY_DISABLED", **stored)
    no_key(PutMedia, caller=owner, stream=name)
    # The managed key needs no permission.
    name = video.create(KmsKeyId="alias/aws/kinesisvideo")
    read(producer, name, persisted(reader.put(name, clip())))


def notifications(owner):
    video, (sns, sqs, kms) = Video(owner), map(owner.client, ("sns", "sqs", "kms"))
    service = {"Principal": {"Service": "kinesisvideo.amazonaws.com"}}
    admits = policy(allow("kms:*", Principal={"AWS": owner.arn}), allow("kms:*", **service))
    key = kms.create_key(Policy=admits)["KeyMetadata"]["Arn"]
    topic = sns.create_topic(Name="motion", Attributes={"KmsMasterKeyId": key})["TopicArn"]
    admits = policy(allow("sqs:SendMessage", Principal={"Service": "sns.amazonaws.com"}))
    queue = sqs.create_queue(QueueName="motion", Attributes={"Policy": admits, "VisibilityTimeout": "3600"})["QueueUrl"]
    sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=topic.replace(":sns:", ":sqs:"))
    name = video.create(KmsKeyId="alias/aws/kinesisvideo")

    def configure(uri=topic, status="ENABLED", stream=name, client=video.control):
        wanted = {"Status": status, "DestinationConfig": {"Uri": uri}}
        client.update_notification_configuration(StreamName=stream, NotificationConfiguration=wanted)
        equal(client.describe_notification_configuration(StreamName=stream)["NotificationConfiguration"], wanted)

    fifo = sns.create_topic(Name="a.fifo", Attributes={"FifoTopic": "true"})["TopicArn"]
    closed = sns.create_topic(Name="closed", Attributes={"Policy": policy(deny("sns:Publish", **service))})["TopicArn"]
    for uri in (topic + "-none", fifo, closed, topic.replace(":sns:", ":sqs:"), "https://example.com"):
        invalid(configure, uri=uri)
    rejected("NoDataRetentionException", configure, stream=video.create(hours=0))
    denied(configure, uri=root(owner.endpoints).client("sns").create_topic(Name="foreign")["TopicArn"])
    assert "sns:Publish" in denied(configure, client=owner.user(allow("kinesisvideo:*")).client("kinesisvideo"))

    def recording(zone):
        """Only its second fragment asks for a notification."""
        header, (first, second, third) = split(clip())
        return header + first + tags(ZONE="none") + second + tags(AWS_KINESISVIDEO_NOTIFICATION="", ZONE=zone) + third

    def expect(zone, acks):
        number, listed = persisted(acks)[1], video.archive.list_fragments(StreamName=name)["Fragments"]
        (fragment,) = (fragment for fragment in listed if fragment["FragmentNumber"] == number)
        expected = {
            "StreamArn": video.describe(name)["StreamARN"],
            "FragmentNumber": number,
            **{f"FragmentStart{t}": round(fragment[t].timestamp() * 1000) for t in ("ProducerTimestamp", "ServerTimestamp")},
            "NotificationType": "PERSISTED",
            "NotificationPayload": {"ZONE": zone},
        }
        body = json.loads(receive_exactly(sqs, queue, 1)[0]["Body"])
        equal((body["Subject"], json.loads(body["Message"])), ("Kinesis Video Streams Notification", expected))

    # Notifications come in order, so each one shows that no other came before it.
    configure(status="DISABLED")
    persisted(video.put(name, recording("disabled")))
    configure()
    broken = PutMedia(owner, name)
    broken.send(recording("resent"))
    expect("resent", [broken.wait(), broken.wait()])
    broken.close()
    persisted(video.put(name, recording("resent")))
    # This one waits for the topic's key while each node is killed.
    kms.disable_key(KeyId=key)
    acks = video.put(name, recording("waited"))
    for _ in owner.endpoints:
        input("kill\n")
    kms.enable_key(KeyId=key)
    expect("waited", acks)
    expect("last", video.put(name, recording("last")))
    video.control.update_notification_configuration(StreamName=name)
    assert "NotificationConfiguration" not in video.control.describe_notification_configuration(StreamName=name)


def change_retention(signer, name, hours):
    version = signer.must("kinesisvideo", "DescribeStream", StreamName=name)["StreamInfo"]["Version"]
    signer.must("kinesisvideo", "UpdateDataRetention", StreamName=name, CurrentVersion=version, **retention_change(hours))


def first_run(admin):
    video = Video(admin)
    for name, hours in {"increased": 1, "decreased": 5, "expired": 1}.items():
        video.control.create_stream(StreamName=name, DataRetentionInHours=hours)
        equal(len(persisted(video.put(name, clip()))), 3)
    change_retention(Signer(admin.endpoints, admin.key, admin.secret), "increased", 4)
    for check in (versions_and_retention, retries_take_effect_once, lists_tags_and_endpoints, policies, keys, notifications):
        began = time.monotonic()
        check(admin.account())
        print(f"ok {check.__name__} ({time.monotonic() - began:.1f} s)", flush=True)
    own = video.control.meta.service_model.operation_names
    equal(replies.unseen("kinesisvideo", "rest-json", own.__contains__), [], "operations without a checked reply")


def two_hours_later(admin):
    """A new retention applies to stored fragments, but brings back none that have expired."""
    signer = Signer(admin.endpoints, admin.key, admin.secret, seconds_behind=-7200)
    for node in signer.at_each_node():
        until("the node's clock", lambda: not node.call("kinesisvideo", "ListStreams", {}).code, seconds=30)

    def count(name):
        return len(signer.must("kinesisvideo", "ListFragments", StreamName=name)["Fragments"])

    equal((count("increased"), count("decreased")), (3, 3))
    for name, hours in {"decreased": -4, "expired": 4}.items():
        change_retention(signer, name, hours)
        equal(count(name), 0, name)


if __name__ == "__main__":
    {"now": first_run, "later": two_hours_later}[sys.argv[1]](root(sys.argv[2:]))
