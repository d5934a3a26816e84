#!/usr/bin/env python3
"""Managing event source mappings, with the replies and errors that were recorded on AWS. No function runs.

    lambda_/mappings.py URL [URL ...]

The nodes need `--quota-event-source-mappings 4`.
"""

import concurrent.futures
import json

from botocore.exceptions import ClientError

from lambda_.functions import Function, role
from support.cluster import check, code, equal, main, rejected
from support.identities import REGION, allow, deny, root, unique
from support.wait import until

HANDLER = "def handler(event, context): pass"


class Account:
    def __init__(self, cluster):
        self.root = root(cluster.endpoints).account()
        self.function = Function(self.root, HANDLER)
        # Reads go to another node than writes.
        self.api, self.reader = self.function.api, self.root.client("lambda", 1)

    def arn(self, service, resource):
        return f"arn:aws:{service}:{REGION}:{self.root.account_id}:{resource}"

    def queue(self, **attributes):
        name = unique("queue") + ".fifo" * ("FifoQueue" in attributes)
        self.root.client("sqs").create_queue(QueueName=name, Attributes=attributes)
        return {"EventSourceArn": self.arn("sqs", name)}

    def stream(self):
        kinesis = self.root.client("kinesis")
        kinesis.create_stream(StreamName="stream", ShardCount=1)
        until("the stream", lambda: kinesis.describe_stream(StreamName="stream")["StreamDescription"]["StreamStatus"] == "ACTIVE")
        return {"EventSourceArn": self.arn("kinesis", "stream/stream"), "StartingPosition": "LATEST"}

    def create(self, by=None, **request):
        return (by or self.api).create_event_source_mapping(**{"FunctionName": self.function.name, **request})

    def common(self, uuid):
        own = {"UUID": uuid, "EventSourceMappingArn": self.arn("lambda", f"event-source-mapping:{uuid}")}
        return own | {"FunctionArn": self.function.arn, "FunctionResponseTypes": [], "MaximumBatchingWindowInSeconds": 0}


def shows(reply, status, state, members):
    equal(reply.pop("ResponseMetadata")["HTTPStatusCode"], status)
    assert reply.pop("LastModified").year >= 2025
    equal(reply, members | {"State": state})


def fails(name, status, words, call, **arguments):
    message = rejected(f"{name}Exception", call, status=status, **arguments)
    assert words in message, f"{message!r} lacks {words!r}"


def filters(*patterns):
    return {"FilterCriteria": {"Filters": [{"Pattern": json.dumps(pattern)} for pattern in patterns]}}


def on_failure(arn):
    return {"DestinationConfig": {"OnFailure": {"Destination": arn}}}


@check
def life_of_a_queue_mapping(cluster):
    """Updates keep what they do not name, and a mapping outlives its function."""
    own = Account(cluster)
    queue, get, update = own.queue(), own.reader.get_event_source_mapping, own.api.update_event_source_mapping
    created = own.create(**queue, Tags={"a": "1"})
    uuid, arn = created["UUID"], created["EventSourceMappingArn"]
    plain = own.common(uuid) | queue | {"BatchSize": 10, "StateTransitionReason": "USER_INITIATED"}
    shows(created, 202, "Creating", plain)
    shows(get(UUID=uuid), 200, "Enabled", plain)
    more = filters({"body": {"a": [1]}}) | {"ScalingConfig": {"MaximumConcurrency": 2}}
    more |= {"FunctionResponseTypes": ["ReportBatchItemFailures"], "MetricsConfig": {"Metrics": ["EventCount"]}}
    more["ProvisionedPollerConfig"] = {"MinimumPollers": 2, "MaximumPollers": 5}
    shows(update(UUID=uuid, **more), 202, "Updating", plain | more)
    shows(update(UUID=uuid, Enabled=False), 202, "Disabling", plain | more)
    shows(get(UUID=uuid), 200, "Disabled", plain | more)
    off = dict.fromkeys(("FilterCriteria", "ScalingConfig", "MetricsConfig", "ProvisionedPollerConfig"), {})
    shows(update(UUID=uuid, Enabled=True, FunctionResponseTypes=[], **off), 202, "Enabling", plain)
    off = dict(MaximumRetryAttempts=-1, MaximumRecordAgeInSeconds=-1, ParallelizationFactor=1, TumblingWindowInSeconds=0)
    off |= {"BisectBatchOnFunctionError": False, "DestinationConfig": {"OnSuccess": {}, "OnFailure": {}}}
    shows(update(UUID=uuid, **off), 202, "Updating", plain)
    own.api.tag_resource(Resource=arn, Tags={"b": "2", "c": "3", "d e": "4"})
    own.api.untag_resource(Resource=arn, TagKeys=["c", "d e"])
    equal(own.reader.list_tags(Resource=arn)["Tags"], {"a": "1", "b": "2"})
    own.api.delete_function(FunctionName=own.function.name)
    fails("InvalidParameterValue", 400, "Function does not exist", update, UUID=uuid, BatchSize=5)
    shows(update(UUID=uuid, Enabled=False), 202, "Disabling", plain)
    shows(own.api.delete_event_source_mapping(UUID=uuid), 202, "Deleting", plain)
    for call in (get, update, own.api.delete_event_source_mapping):
        fails("ResourceNotFound", 404, "The resource you requested does not exist.", call, UUID=uuid)


@check
def settings_of_a_stream_mapping(cluster):
    """It shows all defaults, and returns to them."""
    own = Account(cluster)
    stream, update = own.stream(), own.api.update_event_source_mapping
    created = own.create(**stream, Enabled=False)
    uuid = created["UUID"]
    defaults = {"BatchSize": 100, "ParallelizationFactor": 1, "BisectBatchOnFunctionError": False, "TumblingWindowInSeconds": 0}
    defaults |= {"MaximumRecordAgeInSeconds": -1, "MaximumRetryAttempts": -1, "DestinationConfig": {"OnFailure": {}}}
    plain = own.common(uuid) | stream | defaults
    plain |= {"LastProcessingResult": "No records processed", "StateTransitionReason": "User action"}
    shows(created, 202, "Creating", plain)
    more = {"BatchSize": 500, "ParallelizationFactor": 3, "BisectBatchOnFunctionError": True, "MaximumRetryAttempts": 0}
    more |= {"MaximumRecordAgeInSeconds": 60} | on_failure(own.queue()["EventSourceArn"])
    shows(update(UUID=uuid, **more), 202, "Updating", plain | more)
    shows(update(UUID=uuid, **defaults), 202, "Updating", plain)
    fails("ResourceConflict", 409, "provided mapping already exists. Please update", own.create, **stream)


@check
def invalid_mappings(cluster):
    """Each gets its own message, and none is stored."""
    own = Account(cluster)
    queue, fifo, stream = own.queue(), own.queue(FifoQueue="true"), own.stream()

    def without(action):
        return {"FunctionName": Function(own.root, HANDLER, Role=role(own.root, allow("*"), deny(action))).name}

    for words, request in [
        ("Unrecognized event source.", {}),
        ("Unrecognized event source.", {"EventSourceArn": own.arn("sns", "topic")}),
        ("region must match", {"EventSourceArn": queue["EventSourceArn"].replace(REGION, "eu-west-1")}),
        ("Function does not exist", queue | {"FunctionName": f"{own.function.name}:missing"}),
        ("caller's account and region", queue | {"FunctionName": f"{'1' * 12}:function:other"}),
        ("AWS.SimpleQueueService.NonExistentQueue", {"EventSourceArn": own.arn("sqs", "missing")}),
        ("29 seconds is less than Function timeout: 30 seconds", own.queue(VisibilityTimeout="29")),
        ("must be greater than 0 if maximum batch size is greater than 10", queue | {"BatchSize": 11}),
        ("Batching window is not supported for FIFO queues", fifo | {"MaximumBatchingWindowInSeconds": 1}),
        ("for FIFO queues is 10", fifo | {"BatchSize": 11}),
        ("Unsupported DestinationConfig parameter", queue | on_failure(queue["EventSourceArn"])),
        ("Unsupported BisectBatchOnFunctionError parameter", queue | {"BisectBatchOnFunctionError": True}),
        ("Unsupported StartingPosition parameter", stream | queue),
        ("Unsupported ProvisionedPollerConfig parameter", stream | {"ProvisionedPollerConfig": {"MinimumPollers": 2}}),
        ("Unsupported DestinationConfig.OnSuccess", stream | {"DestinationConfig": {"OnSuccess": {"Destination": queue["EventSourceArn"]}}}),
        ("Unsupported ScalingConfig parameter", stream | {"ScalingConfig": {"MaximumConcurrency": 2}}),
        *(("Invalid filter pattern definition.", queue | filters(bad)) for bad in ([], {"a": "b"}, {"a": []}, {"body": {}})),
        ("at most 10 filters", queue | filters(*[{"a": [1]}] * 11)),
        ("Stream not found: ", stream | {"EventSourceArn": own.arn("kinesis", "stream/missing")}),
        ("Value null at 'startingPosition'", {"EventSourceArn": stream["EventSourceArn"]}),
        ("required with AT_TIMESTAMP", stream | {"StartingPosition": "AT_TIMESTAMP"}),
        ("in the future", stream | {"StartingPosition": "AT_TIMESTAMP", "StartingPositionTimestamp": "2200-01-01"}),
        ("from 60 to 604800", stream | {"MaximumRecordAgeInSeconds": 59}),
        ("Tumbling windows need", stream | {"TumblingWindowInSeconds": 1, "ParallelizationFactor": 2}),
        ("permissions to call DeleteMessage on SQS", queue | without("sqs:DeleteMessage")),
        ("permissions to call ReceiveMessage on SQS", Account(cluster).queue()),
        ("GetRecords", stream | without("kinesis:GetRecords")),
        ("SendMessage", stream | on_failure(queue["EventSourceArn"]) | without("sqs:SendMessage")),
    ]:
        fails("InvalidParameterValue", 400, words, own.create, **request)
    equal(own.reader.list_event_source_mappings()["EventSourceMappings"], [])


@check
def a_source_and_a_function_have_one_mapping(cluster):
    """One of concurrent creations wins. A retry gets the first reply, and an update cannot make a duplicate."""
    own = Account(cluster)
    queue, clients = own.queue(), [own.root.client("lambda", node) for node in range(6)]
    for number, client in enumerate(clients):
        def same_call(request, number=number, **_):
            request.headers["amz-sdk-invocation-id"] = f"{number:032}"

        client.meta.events.register("before-send", same_call)

    def attempt(client):
        try:
            return own.create(client, **queue)["UUID"]
        except ClientError as error:
            equal(code(error), "ResourceConflictException")

    with concurrent.futures.ThreadPoolExecutor(len(clients)) as pool:
        results = list(pool.map(attempt, clients))
    (uuid,) = filter(None, results)
    equal([attempt(client) for client in clients], results)
    second = own.create(**queue, FunctionName=Function(own.root, HANDLER).name)["UUID"]
    message = f'An event source mapping with SQS arn (" {queue["EventSourceArn"]} ") and function (" {own.function.name} ") '
    message += f"already exists. Please update or delete the existing mapping with UUID {uuid}"
    move = {"UUID": second, "FunctionName": own.function.name}
    fails("ResourceConflict", 409, message, own.api.update_event_source_mapping, **move)
    own.api.delete_event_source_mapping(UUID=uuid)
    equal(own.api.update_event_source_mapping(**move)["FunctionArn"], own.function.arn)


@check
def lists_and_the_quota(cluster):
    """Lists have pages, and select by source and by function."""
    own = Account(cluster)
    queues, names = [own.queue(), own.queue()], [own.function.name, Function(own.root, HANDLER).arn]
    uuids = [own.create(**queue, FunctionName=name)["UUID"] for queue in queues for name in names]

    def listed(**selection):
        pages = own.reader.get_paginator("list_event_source_mappings").paginate(**selection, PaginationConfig={"PageSize": 1})
        return [only["UUID"] for (only,) in (page["EventSourceMappings"] for page in pages)]

    equal(listed(), sorted(uuids))
    equal(listed(**queues[0]), sorted(uuids[:2]))
    equal(listed(FunctionName=names[0]), sorted(uuids[::2]))
    equal(listed(FunctionName=names[1], **queues[1]), uuids[3:])
    fails("InvalidParameterValue", 400, "Invalid marker", own.api.list_event_source_mappings, Marker="made-up")
    fails("InvalidParameterValue", 400, "limit of 4 event source mappings", own.create, **own.queue())


@check
def policies_can_name_the_function(cluster):
    """`lambda:FunctionArn` holds for the function that a mapping has, and for the one that it would get."""
    own = Account(cluster)
    queue, other = own.queue(), Function(own.root, HANDLER).name
    condition = {"ArnEquals": {"lambda:FunctionArn": own.function.arn}}
    user = own.root.user(allow("lambda:*EventSourceMapping", Condition=condition)).client("lambda")
    fails("AccessDenied", 403, "lambda:TagResource", own.create, by=user, **queue, Tags={"a": "1"})
    fails("AccessDenied", 403, "not authorized", own.create, by=user, **queue, FunctionName=other)
    allowed, foreign = own.create(user, **queue)["UUID"], own.create(**queue, FunctionName=other)["UUID"]
    for uuid, name in [(allowed, other), (foreign, own.function.name)]:
        fails("AccessDenied", 403, "not authorized", user.update_event_source_mapping, UUID=uuid, FunctionName=name)
    user.delete_event_source_mapping(UUID=allowed)


if __name__ == "__main__":
    main(covers=[("lambda", "rest-json", lambda name: name.endswith(("Mapping", "Mappings")))])
