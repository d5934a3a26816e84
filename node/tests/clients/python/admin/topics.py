"""The admin calls on topics and streams. The nodes park idle groups after a second.

    ADMIN_ADDRESSES="HOST:PORT ..." admin/topics.py URL...
"""

import base64
import functools
import http.server
import json
import os
import threading
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor

from aws_kinesis_agg.aggregator import AggRecord

from lambda_.functions import Function
from support.admin import Admin
from support.cluster import check, equal, main, rejected
from support.identities import REGION, allow, policy, root, unique
from support.wait import until


@functools.cache
def client(endpoints, service, node=0):
    return root(endpoints).client(service, node)


def clients(cluster, *services):
    return [client(tuple(cluster.endpoints), service) for service in services]


def pages_of_nodes(path):
    return [urllib.request.urlopen(f"http://{node}/{path}").read() for node in os.environ["ADMIN_ADDRESSES"].split()]


def is_parked(*names):
    replicas = [replica for page in pages_of_nodes("status") for replica in json.loads(page)["replicas"]]
    own = [replica for replica in replicas if any(name in (replica["queue"] or "") for name in names)]
    return own and all(replica.get("parked") for replica in own)


def bodies(messages):
    return [message["Body"] for message in messages]


def state(value):
    return {"state": {"DataType": "String", "StringValue": value}}


class Resource:
    def __init__(self, cluster, arn):
        self.arn, self.root = arn, root(cluster.endpoints)
        self.admin = Admin(client(tuple(cluster.endpoints), "sts", 1))

    def call(self, operation, by=None, **members):
        admin = Admin(by.client("sts")) if by else self.admin
        return admin.call(operation, Arn=self.arn, **members)

    def peek(self, **members):
        """The messages of all pages. `token` then leads to later ones."""
        messages = []
        for _ in range(100):
            page = self.call("PeekMessages", **members)
            assert len(page["Messages"]) <= members.get("Limit", 50)
            messages += page["Messages"]
            self.token = members["NextToken"] = page["NextToken"]
            if page["AtEnd"]:
                return messages
        raise AssertionError("the pages do not end")

    def rejects(self, **options):
        queues_only = {"State": "visible", "SourceArn": self.arn, "Cause": "x", "DeadStartTime": 1, "DeadEndTime": 1}
        for name, value in {"NextToken": "1-1-1", "BodyFilter": "{", **queues_only, **options}.items():
            assert name in rejected("ValidationException", self.peek, **{name: value})

    def needs_decrypt(self, action, body):
        rejected("AccessDeniedException", self.peek, by=self.root.user(allow("kms:Decrypt")))
        blind = self.root.user(allow(action))
        hidden = self.peek(by=blind)[-1]
        assert hidden["Error"] and hidden["Body"] == "", hidden
        equal(self.peek(by=blind, Contains=body), [])
        equal(bodies(self.peek(by=self.root.user(allow([action, "kms:Decrypt"])), Contains=body)), [body])


class Topic(Resource):
    def __init__(self, cluster, **attributes):
        self.sns, self.sqs = clients(cluster, "sns", "sqs")
        self.name = unique("topic") + ".fifo" * ("FifoTopic" in attributes)
        super().__init__(cluster, self.sns.create_topic(Name=self.name, Attributes=attributes)["TopicArn"])

    def subscribe(self, endpoint, protocol="sqs", **attributes):
        attributes = {name: value if isinstance(value, str) else json.dumps(value) for name, value in attributes.items()}
        request = {"Protocol": protocol, "Endpoint": endpoint, "Attributes": attributes, "ReturnSubscriptionArn": True}
        return self.sns.subscribe(TopicArn=self.arn, **request)["SubscriptionArn"]

    def queue(self, exists=True, sender="sns"):
        name, rule = unique("queue"), allow("sqs:SendMessage", Principal={"Service": f"{sender}.amazonaws.com"})
        if exists:
            self.sqs.create_queue(QueueName=name, Attributes={"Policy": policy(rule)})
        return f"arn:aws:sqs:{REGION}:000000000000:{name}"

    def publish(self, body, **members):
        return self.sns.publish(TopicArn=self.arn, Message=body, **members)["MessageId"]

    def subscriptions(self):
        return {one["Arn"]: one for one in self.call("InspectTopic")["Subscriptions"]}


class Stream(Resource):
    def __init__(self, cluster, shards):
        (self.kinesis,), self.name = clients(cluster, "kinesis"), unique("stream")
        super().__init__(cluster, f"arn:aws:kinesis:{REGION}:000000000000:stream/{self.name}")
        self.change("create_stream", ShardCount=shards)

    def change(self, operation, **members):
        getattr(self.kinesis, operation)(StreamName=self.name, **members)
        summary = functools.partial(self.kinesis.describe_stream_summary, StreamARN=self.arn)
        until("the stream", lambda: summary()["StreamDescriptionSummary"]["StreamStatus"] == "ACTIVE")

    def put(self, data, key="key"):
        return self.kinesis.put_record(StreamARN=self.arn, Data=data, PartitionKey=key)

    def lags(self, **members):
        return {one["Name"]: one.get("LagMillis") for one in self.call("InspectStream", **members)["Consumers"]}


def times_select(resource, messages):
    middle = messages[len(messages) // 2]["Time"]
    equal(resource.peek(StartTime=middle), [message for message in messages if message["Time"] >= middle])
    equal(resource.peek(EndTime=middle), [message for message in messages if message["Time"] < middle])


def goes_backwards(resource, **members):
    """`NewestFirst` gives the same messages, in the order of their times."""
    forwards, backwards = resource.peek(**members), resource.peek(NewestFirst=True, **members)
    assert forwards, members
    equal([one["Time"] for one in backwards], sorted((one["Time"] for one in forwards), reverse=True), members)
    equal(*(sorted(found, key=lambda one: one["Id"]) for found in (backwards, forwards)), members)
    return backwards


@check
def subscriptions_have_counts_also_while_parked(cluster):
    topic = Topic(cluster, DisplayName="News")
    picky = topic.subscribe(topic.queue(), FilterPolicy={"state": ["placed"]})
    missing, closed = topic.subscribe(topic.queue(exists=False)), topic.subscribe(topic.queue(sender="s3"))
    for value in ["placed", "paid", "paid"]:
        topic.publish("body", MessageAttributes=state(value))
    until("a polled topic to park", lambda: topic.subscriptions() and is_parked(topic.name))
    found = topic.subscriptions()
    counts = {arn: [one[name] for name in ("Delivered", "Filtered", "Failed", "Pending")] for arn, one in found.items()}
    equal(counts, {picky: [1, 2, 0, 0], missing: [0, 0, 3, 0], closed: [0, 0, 3, 0]})
    troubles = [found[arn].get("Trouble") for arn in (picky, missing, closed)]
    equal(troubles, [None, "The queue does not exist.", "The queue's policy denies this topic."])
    raw = topic.admin.raw("InspectTopic", {"Arn": topic.arn})[2]
    assert raw.startswith(b'{"HasArchive":false,') and b'"DisplayName":"News"' in raw and b"null" not in raw, raw
    assert is_parked(topic.name)
    topic.sns.unsubscribe(SubscriptionArn=closed)
    until("the topic to park again", lambda: is_parked(topic.name))
    equal(set(topic.subscriptions()), {picky, missing})
    assert "no archive" in rejected("ValidationException", topic.peek)


@check
def a_failing_endpoint_shows_its_error_but_no_secret(cluster):
    topic, tokens, status = Topic(cluster), [], 200

    class Hook(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            tokens.append(json.loads(self.rfile.read(int(self.headers["Content-Length"]))).get("Token"))
            self.wfile.write(b"HTTP/1.0 %d Status\r\n\r\n" % (200 if tokens[-1] else status))

    server = http.server.HTTPServer(("127.0.0.1", 0), Hook)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    origin = f"http://127.0.0.1:{server.server_port}"
    retries = {"healthyRetryPolicy": {"numRetries": 100, "minDelayTarget": 1, "maxDelayTarget": 1}}
    arn = topic.subscribe(f"{origin}/secret?secret", "http", DeliveryPolicy=retries)

    def shows(**members):
        until(members, lambda: all(topic.subscriptions()[arn].get(name) == members[name] for name in members))

    shows(Endpoint=f"{origin}/****", Trouble="The subscription is not confirmed yet.")
    topic.sns.confirm_subscription(TopicArn=topic.arn, Token=until("the token", lambda: tokens)[0])
    status, error = 503, "responded with 503 Service Unavailable"
    topic.publish("body")
    shows(Pending=1, Delivered=0, Failed=0, Trouble=f"The last delivery failed: {error}.")
    status = 200
    shows(Pending=0, Delivered=1, Failed=0, Trouble=None, LastError=error)


@check
def filters_name_the_key_that_failed(cluster):
    topic = Topic(cluster)
    rule = {"kind": ["order"], "$or": [{"price": {"net": [{"numeric": [">", 9]}]}}, {"a": [1], "b": [2]}]}
    by_body = topic.subscribe(topic.queue(), FilterPolicy=rule, FilterPolicyScope="MessageBody")
    by_state = topic.subscribe(topic.queue(), FilterPolicy={"state": ["placed"]})

    def test(arn, body="text", **members):
        results = topic.call("TestFilters", Body=body, **members)["Results"]
        return next(one["Matches"] or one["Reason"] for one in results if one["SubscriptionArn"] == arn)

    equal(test(by_body, '{"kind":"order","price":{"net":10}}'), True)
    equal(test(by_body, '{"kind":"order","price":{"net":9}}'), 'The body does not match at "price.net".')
    equal(test(by_body), "The body is not a JSON object.")
    equal(test(by_state, Attributes=state("placed")), True)
    equal(test(by_state, Attributes=state("paid")), 'The attributes do not match at "state".')
    equal(test(by_state), 'The message has no attributes. The policy tests "state".')
    rejected("ValidationException", test, arn=by_state, Attributes={"n": {"DataType": "Number", "StringValue": "x"}})
    with ThreadPoolExecutor(8) as pool:
        arns = [by_body, by_state, *pool.map(topic.subscribe, [topic.queue(exists=False) for _ in range(99)])]
    first = topic.call("InspectTopic")
    last = topic.call("InspectTopic", NextToken=first["NextToken"])
    equal([one["Arn"] for one in first["Subscriptions"] + last["Subscriptions"]], sorted(arns))
    rest = topic.call("TestFilters", Body="x", NextToken=topic.call("TestFilters", Body="x")["NextToken"])
    equal(([one["SubscriptionArn"] for one in rest["Results"]], rest.get("NextToken")), ([max(arns)], None))


@check
def an_archive_is_peeked(cluster):
    key = clients(cluster, "kms")[0].create_key()["KeyMetadata"]["KeyId"]
    archive = {"ArchivePolicy": '{"MessageRetentionPeriod":1}', "KmsMasterKeyId": key}
    topic = Topic(cluster, FifoTopic="true", ContentBasedDeduplication="true", **archive)
    equal(topic.peek(), [])
    texts = [json.dumps({"n": n}) for n in range(6)]
    ids = [topic.publish(texts[n], MessageGroupId="ab"[n % 2], MessageAttributes=state(f"s{n}")) for n in range(6)]
    until("the topic to park", lambda: is_parked(topic.name))
    found = topic.peek(Limit=4)
    equal((bodies(found), [one["Id"] for one in found], found[0]["Attributes"]), (texts, ids, state("s0")))
    times_select(topic, found)
    equal(topic.peek(Group="b"), found[1::2])
    equal(topic.peek(MessageIds=ids[2:4]), found[2:4])
    equal(topic.peek(BodyFilter='{"n":[1,2]}', AttributeFilter='{"state":["s2","s3"]}'), [found[2]])
    topic.publish("later", MessageGroupId="a")
    equal(bodies(topic.peek(NextToken=topic.token)), ["later"])
    for members in {"Limit": 2}, {"Group": "b"}, {"StartTime": found[2]["Time"], "EndTime": found[4]["Time"] + 1}:
        goes_backwards(topic, **members)
    topic.rejects(ShardId="0")
    topic.rejects(NextToken=topic.token)
    topic.needs_decrypt("sns:PeekMessages", "later")


@check
def envelopes_in_a_queue_are_unwrapped(cluster):
    topic = Topic(cluster)
    queue = Resource(cluster, topic.queue())
    topic.subscribe(queue.arn)
    topic.publish('{"a":1}', MessageAttributes=state("placed"))
    topic.publish('{"b":1}')
    until("both messages", lambda: len(queue.peek()) == 2)
    options = {"Contains": '"a":1', "BodyFilter": '{"b":[{"exists":false}]}', "AttributeFilter": '{"state":["placed"]}'}
    for name, value in options.items():
        equal([one["Unwrapped"] for one in queue.peek(**{name: value})], [{"Format": "sns", "Bodies": ['{"a":1}']}], name)


@check
def a_stream_is_peeked_across_a_split(cluster):
    stream = Stream(cluster, 16)
    puts = [stream.put(json.dumps({"n": n}), f"k{n % 5}") for n in range(10)]
    parent = next(one for one in stream.call("InspectStream")["Shards"] if one["Id"] == puts[0]["ShardId"])
    assert parent["StoredBytes"] > 0 and parent["Open"], parent
    stream.change("split_shard", ShardToSplit=parent["Id"], NewStartingHashKey=str(int(parent["StartingHashKey"]) + 9))
    puts += [stream.put(json.dumps({"n": n}), f"k{n % 5}") for n in range(10, 20)]
    shards = until("both children", lambda: stream.call("InspectStream")["Shards"][16:])
    equal([one["Parents"] for one in shards], [[parent["Id"]]] * 2)
    found, ids = stream.peek(Limit=7), [put["SequenceNumber"] for put in puts]
    equal(sorted(one["Id"] for one in found), sorted(ids))
    times_select(stream, found)
    equal([one["Id"] for one in stream.peek(Group="k0")], ids[::5])
    equal(stream.peek(ShardId=parent["Id"]), [one for one in found if one["ShardId"] == parent["Id"]])
    equal(bodies(stream.peek(MessageIds=[ids[5], ids[15]])), ['{"n": 5}', '{"n": 15}'])
    equal(bodies(stream.peek(BodyFilter='{"n":[7]}')), ['{"n": 7}'])
    # Each of these exceeds one shard's share of a read.
    large = [stream.put("x" * 300_000)["SequenceNumber"] for _ in range(2)]
    equal([one["Id"] for one in stream.peek(NextToken=stream.token)], large)
    # The stream has more shards than one call reads.
    times = sorted(one["Time"] for one in found)
    for members in {"Limit": 3}, {"ShardId": parent["Id"]}, {"StartTime": times[5], "EndTime": times[15] + 1}:
        goes_backwards(stream, **members)
    equal([one["Id"] for one in goes_backwards(stream, Group="key")], large[::-1])
    stream.rejects(NextToken=stream.token)
    stream.rejects(AttributeFilter='{"a":[1]}', MessageIds=["x"])
    rejected("ValidationException", stream.peek, ShardId="shardId-000000000099")
    lines = b"".join(pages_of_nodes("metrics")).decode().splitlines()
    equal({line.split()[-1] for line in lines if "records_out_total" in line and stream.name in line}, {"0"})


@check
def records_are_unwrapped_and_decrypted(cluster):
    stream, aggregate = Stream(cluster, 1), AggRecord()
    parts = ['{"n":1}', '{"n":2}']
    for part in parts:
        aggregate.add_user_record("key", part)
    data = aggregate.get_contents()[2]
    stream.put(data)
    (found,) = stream.peek(BodyFilter='{"n":[2]}')
    equal((base64.b64decode(found["Body"]), found["IsBase64"]), (data, True))
    equal(found["Unwrapped"], {"Format": "kpl", "Bodies": parts})
    # Consumers may read five times a second.
    for _ in range(20):
        equal(stream.peek(BodyFilter='{"n":[2]}', Contains="1"), [])
    key = clients(cluster, "kms")[0].create_key()["KeyMetadata"]["KeyId"]
    stream.change("start_stream_encryption", EncryptionType="KMS", KeyId=key)
    stream.put("sealed")
    stream.needs_decrypt("kinesis:PeekMessages", "sealed")
    until("a rate", lambda: stream.put("x") and stream.call("InspectStream")["Shards"][0]["RecordRate"] > 0)


@check
def lease_tables_give_the_lag_of_applications(cluster):
    stream, (tables,), name = Stream(cluster, 1), clients(cluster, "dynamodb"), unique("application")
    created = time.time()
    puts, key = [stream.put("first"), stream.put("second")], {"AttributeName": "leaseKey"}
    schema = {"KeySchema": [key | {"KeyType": "HASH"}], "AttributeDefinitions": [key | {"AttributeType": "S"}]}
    tables.create_table(TableName=name, BillingMode="PAY_PER_REQUEST", **schema)
    for put, is_behind in zip(puts, [True, False]):
        lease = {"leaseKey": put["ShardId"], "checkpoint": put["SequenceNumber"], "leaseOwner": "worker"}
        tables.put_item(TableName=name, Item={member: {"S": value} for member, value in lease.items()})
        stream.peek()
        # A table is left out for the moment in which it parks or changes its leader.
        equal(until("the table", stream.lags)[name] > 0, is_behind)
        until("polled groups to park", lambda: stream.lags() and is_parked(name, stream.name))
        equal(until("the parked table", stream.lags)[name] > 0, is_behind)
        assert is_parked(name, stream.name)
    equal(stream.lags(by=stream.root.user(allow("kinesis:InspectStream"))), {})
    equal(stream.lags(by=stream.root.user(allow(["kinesis:InspectStream", "dynamodb:Scan"]))), {name: 0})
    until("another second", lambda: time.time() > created + 1)
    equal(Stream(cluster, 1).lags(), {})


@check
def consumers_fall_behind_and_catch_up(cluster):
    stream, (iam, s3, firehose) = Stream(cluster, 1), clients(cluster, "iam", "s3", "firehose")
    name, principal = unique("files"), {"Service": "firehose.amazonaws.com"}
    trust = policy({"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": principal})
    role = iam.create_role(RoleName=name, AssumeRolePolicyDocument=trust)["Role"]["Arn"]
    iam.put_role_policy(RoleName=name, PolicyName="rights", PolicyDocument=policy(allow("*")))
    s3.create_bucket(Bucket=name)
    firehose.create_delivery_stream(
        DeliveryStreamName=name,
        DeliveryStreamType="KinesisStreamAsSource",
        KinesisStreamSourceConfiguration={"KinesisStreamARN": stream.arn, "RoleARN": role},
        ExtendedS3DestinationConfiguration={"BucketARN": f"arn:aws:s3:::{name}", "RoleARN": role},
    )
    # No runner serves the function, so it gets past only the records that its filter drops.
    function = Function(stream.root, "def handler(event, context): pass")
    only = {"Filters": [{"Pattern": '{"partitionKey":["stuck"]}'}]}
    source = {"EventSourceArn": stream.arn, "StartingPosition": "TRIM_HORIZON", "FilterCriteria": only}
    function.api.create_event_source_mapping(FunctionName=function.name, **source)
    consumer = stream.kinesis.register_stream_consumer(StreamARN=stream.arn, ConsumerName="push")["Consumer"]["ConsumerARN"]
    shard = stream.put("{}")["ShardId"]
    until("no lag", lambda: stream.lags().items() >= {name: 0, function.name: 0, "push": None}.items())
    events = stream.kinesis.subscribe_to_shard(ConsumerARN=consumer, ShardId=shard, StartingPosition={"Type": "TRIM_HORIZON"})
    until("a push", lambda: stream.lags()["push"] == 0)
    events["EventStream"].close()
    iam.delete_role_policy(RoleName=name, PolicyName="rights")
    for one in (name, function.name, "push"):
        until(f"{one} to lag", lambda: stream.put("{}", "stuck") and (stream.lags()[one] or 0) > 1500)


main()
