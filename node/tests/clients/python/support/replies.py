"""Compares the raw bytes of every reply with the operation's model, which comes with botocore.

boto3 hides `null` members, unknown members and some wrong types. Other clients fail on them. The clients
of `cluster.py`, `query.py` and `aws_json.py` pass each reply through here, in whatever check they run.
"""

import base64
import functools
import json
import os
import re
import struct
import xml.etree.ElementTree as ElementTree
import zlib
from pathlib import Path

import botocore.session
from botocore.eventstream import EventStreamBuffer

from support import cbor

# Makes boto3 speak the protocol of the Java clients to Kinesis.
KINESIS_PROTOCOL = "cbor" if os.environ.get("KINESIS_IN_CBOR") else "json"
API_SOURCES = Path(__file__).parents[5] / "api/services"
# The services whose directory has another name.
DIRECTORIES = {"kinesisanalytics": "analytics", "kinesisanalyticsv2": "analytics", "kinesisvideo": "video"}

# Where AWS itself departs from its model: (shape, member, fault). Each needs a source.
EXCEPTIONS = {
    # SQS leaves out an empty list although its model requires it: see api/testdata/conformance/receipts.txt.
    *(
        (f"{operation}BatchResult", member, "missing")
        for operation in ("SendMessage", "DeleteMessage", "ChangeMessageVisibility")
        for member in ("Successful", "Failed")
    ),
    # A shard's last event has no continuation. The Kinesis Client Library recognises the end by that.
    ("SubscribeToShardEvent", "ContinuationSequenceNumber", "missing"),
    # Lambda has no ARN to return if a function has no such configuration, as recorded on AWS.
    ("GetFunctionCodeSigningConfigResponse", "CodeSigningConfigArn", "missing"),
    # IAM names the type of a boundary so, as recorded on AWS.
    ("PermissionsBoundaryAttachmentType", "Policy", "unlisted"),
    # S3 capitalises these values, as recorded on AWS.
    *(("FilterRuleName", value, "unlisted") for value in ("Prefix", "Suffix")),
}

# SQS's model no longer describes its XML. These are the elements of its flattened lists and maps; the
# items of other lists have the name of their shape.
_SQS_ELEMENTS = {
    "QueueUrls": "QueueUrl",
    "queueUrls": "QueueUrl",
    "Attributes": "Attribute",
    "MessageAttributes": "MessageAttribute",
    "Tags": "Tag",
}
_TYPES = {
    "structure": (dict,),
    "map": (dict,),
    "list": (list,),
    "string": (str,),
    "boolean": (bool,),
    "integer": (int,),
    "long": (int,),
    "double": (int, float),
    "float": (int, float),
}
_TYPES_IN_CBOR = {**_TYPES, "blob": (bytes,), "timestamp": (cbor.Millis,)}
_TYPES_IN_JSON = {**_TYPES, "blob": (str,), "timestamp": (int, float)}
# (service, protocol, operation) of each success that was checked.
_seen = set()
# Each departure from a model. A check that reads on another thread may swallow the exception.
FAULTS = []


def watch(client):
    """Checks all replies that a boto3 client gets."""
    client.meta.events.register("before-parse", _before_parse)
    if KINESIS_PROTOCOL == "cbor":
        client.meta.events.register("before-call.kinesis", _request_in_cbor)
    return client


def check_sqs(operation, protocol, body):
    """Checks a successful reply of SQS that did not go through boto3."""
    _check_success(_sqs().operation_model(operation), protocol, body)


def served(service):
    """The names in a service's table of operations."""
    sources = API_SOURCES / DIRECTORIES.get(service, service) / "src"
    table = sources / ("generated.rs" if (sources / "generated.rs").exists() else "lib.rs")
    names = re.findall(r"^    (\w+)(?: \{\s+on_resource:|\(\w+\) -> )", table.read_text(), re.MULTILINE)
    assert names, f"no operations in {sources}"
    return names


def unseen(service, protocol, is_wanted=lambda operation: True):
    """The served operations of which no success was checked.

    `is_wanted` selects operations by name.
    """
    wanted = filter(is_wanted, served(service))
    return [operation for operation in wanted if (service, protocol, operation) not in _seen]


@functools.cache
def _sqs():
    return botocore.session.get_session().get_service_model("sqs")


def _request_in_cbor(model, params, **_):
    document = json.loads(params["body"])
    params["body"] = cbor.from_json(document, model.input_shape) if model.input_shape else b"\xa0"
    params["headers"]["Content-Type"] = cbor.CONTENT_TYPE


def _before_parse(operation_model, response_dict, **_):
    service, body = operation_model.service_model, response_dict["body"]
    is_kinesis = service.service_name == "kinesis"
    protocol = KINESIS_PROTOCOL if is_kinesis else service.resolved_protocol
    if response_dict["status_code"] < 300 and operation_model.has_event_stream_output:
        response_dict["body"] = _Events(operation_model, protocol, body)
        return
    if response_dict["status_code"] < 300:
        _check_success(operation_model, protocol, body)
    elif protocol in ("json", "cbor") and "amz-" in response_dict["headers"].get("Content-Type", ""):
        _check_error(service, protocol, body)
    elif protocol == "rest-json":
        _check_rest_error(service, response_dict["headers"]["x-amzn-ErrorType"], json.loads(body))
    if protocol == "cbor" and body:
        response_dict["body"] = _in_json(body)


def _in_json(body):
    return json.dumps(cbor.to_json(cbor.loads(body))).encode()


def _parse(protocol, body):
    return json.loads(body) if protocol == "json" else cbor.loads(body)


def _check_success(operation, protocol, body):
    service, shape = operation.service_model.service_name, operation.output_shape
    if protocol == "rest-xml":
        # S3 Control's operations are in S3's table.
        service, document = "s3", _rest_result(operation, body)
    elif protocol == "rest-json":
        members = shape.members.items() if shape else ()
        in_body = {name for name, member in members if "location" not in member.serialization}
        is_empty_structure = shape is not None and not members and body == b"{}"
        assert in_body or not body or is_empty_structure, f"{operation.name} answered {body!r}"
        document = json.loads(body) if in_body and not operation.has_streaming_output else {}
        assert set(document) <= in_body, f"{operation.name} answered {body!r}"
    elif protocol == "query":
        document = _result(operation, body)
    elif protocol == "ec2":
        document = _ec2_result(operation, body)
    elif shape is None:
        # Recordings of Kinesis show no body at all.
        assert body in ((b"",) if service == "kinesis" else (b"", b"{}")), f"{operation.name} answered {body!r}"
    else:
        document = _parse(protocol, body)
    if shape is not None:
        _conforms(document, shape, protocol, operation.name)
    _seen.add((service, protocol, operation.name))


def _check_error(service, protocol, body):
    document = _parse(protocol, body)
    name, message = document.pop("__type").rpartition("#")[2], document.pop("message")
    assert isinstance(message, str), f"{name} has the message {message!r}"
    if document:
        _conforms(document, service.shape_for(name), protocol, name)


def _check_rest_error(service, name, document):
    assert document.get("message") or document.get("Message"), f"{name} has no message"
    if name in service.shape_names:
        _conforms(document, service.shape_for(name), "rest-json", name)


def _conforms(document, shape, protocol, name):
    types = _TYPES_IN_CBOR if protocol.endswith("cbor") else _TYPES_IN_JSON
    faults = list(_faults(document, shape, types, name))
    FAULTS.extend(faults)
    assert not faults, f"the reply in {protocol} departs from its model: {faults}"


def _faults(value, shape, types, path):
    kind = shape.type_name
    if type(value) not in types[kind]:
        yield f"{path} is {value!r:.60}, not of type {kind}"
    elif kind == "structure":
        for name in sorted({*value, *shape.required_members}):
            fault = "missing" if name not in value else "null" if value[name] is None else None
            fault = fault if name in shape.members else "unknown"
            if fault is None:
                yield from _faults(value[name], shape.members[name], types, f"{path}.{name}")
            elif (shape.name, name, fault) not in EXCEPTIONS:
                yield f"{path}.{name} of {shape.name} is {fault}"
    elif kind == "map":
        for key, item in value.items():
            yield from _faults(key, shape.key, types, f"a key of {path}")
            yield from _faults(item, shape.value, types, f"{path}.{key}")
    elif kind == "list":
        for item in value:
            yield from _faults(item, shape.member, types, f"{path}[]")
    elif kind == "string" and shape.enum and value not in shape.enum:
        if (shape.name, value, "unlisted") not in EXCEPTIONS:
            yield f"{path} is {value!r}, which {shape.name} does not list"
    elif kind == "string" and not value and (shape.metadata.get("min") or path.endswith("extToken")):
        yield f"{path} is empty"
    elif kind == "blob" and isinstance(value, str):
        base64.b64decode(value, validate=True)


def _result(operation, body):
    """The result in an XML reply, as AWS JSON would have it."""
    root, name = ElementTree.fromstring(body), operation.name
    for element in root.iter():
        element.tag = element.tag.rpartition("}")[2]
    expected = [f"{name}Result"] * (operation.output_shape is not None) + ["ResponseMetadata"]
    found = [child.tag for child in root]
    assert (root.tag, found) == (f"{name}Response", expected), f"{root.tag} has {found}, not {expected}"
    is_flat = operation.service_model.service_name == "sqs"
    return operation.output_shape and _from_xml(root[0], operation.output_shape, is_flat)


def _ec2_result(operation, body):
    """The members of a reply of EC2, which follow the request's id."""
    root = ElementTree.fromstring(body)
    for element in root.iter():
        element.tag = element.tag.rpartition("}")[2]
    assert (root.tag, root[0].tag) == (f"{operation.name}Response", "requestId"), body
    del root[0]
    return operation.output_shape and _structure(root, operation.output_shape, False)


def _rest_result(operation, body):
    """The members in the body of a REST reply, as AWS JSON would have them."""
    shape = operation.output_shape
    if operation.has_streaming_output or not body:
        return {}
    assert shape is not None, f"{operation.name} answered {body!r}"
    if operation.name == "GetBucketPolicy":
        return {"Policy": body.decode()}
    root = ElementTree.fromstring(body)
    for element in list(root.iter()):
        element.tag = element.tag.rpartition("}")[2]
        # A grantee's type is the only member that is an attribute.
        if kind := element.get("{http://www.w3.org/2001/XMLSchema-instance}type"):
            ElementTree.SubElement(element, "xsi:type").text = kind
    # SeaweedFS sends this element empty in a list of uploads, and the gateway passes lists on unchanged.
    if operation.name == "ListMultipartUploads" and root.findtext("EncodingType") == "":
        root.remove(root.find("EncodingType"))
    # The root is itself a member in the replies to copies, and in a bucket's location.
    if root.tag in shape.members:
        return {root.tag: _from_xml(root, shape.members[root.tag], False)} if len(root) or root.text else {}
    return _structure(root, shape, False)


def _from_xml(element, shape, is_flat):
    kind, text = shape.type_name, element.text or ""
    if kind in ("list", "map"):
        item = shape.member.serialization.get("name", "member") if kind == "list" else "entry"
        assert {child.tag for child in element} <= {item}, element.tag
        return _collection(element, shape, is_flat, ("key", "value"))
    if kind == "structure":
        return _structure(element, shape, is_flat)
    assert not len(element), f"{element.tag} has children"
    if kind == "timestamp":
        assert re.fullmatch(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z", text), f"{element.tag} is {text!r}"
        return 0
    return text if kind in ("string", "blob") else json.loads(text)


def _structure(element, shape, is_flat):
    members, rest = {}, list(element)
    for name, member in shape.members.items():
        if is_flat and member.type_name in ("list", "map"):
            tag = _SQS_ELEMENTS.get(name) or member.member.name
            found = element.findall(tag)
            members[name] = _collection(found, member, is_flat, ("Key" if tag == "Tag" else "Name", "Value"))
        elif member.serialization.get("flattened"):
            found = element.findall(member.serialization.get("name", name))
            members[name] = _collection(found, member, is_flat, ())
        else:
            found = element.findall(member.serialization.get("name", name))
            assert len(found) <= 1, f"{name} occurs {len(found)} times"
            members.update({name: _from_xml(child, member, is_flat) for child in found})
        rest = [child for child in rest if child not in found]
    return {**members, **{child.tag: child.text for child in rest}}


def _collection(items, shape, is_flat, names):
    if shape.type_name == "list":
        return [_from_xml(item, shape.member, is_flat) for item in items]
    assert all(tuple(part.tag for part in item) == names for item in items), f"an entry is not {names}"
    return {key.text: _from_xml(value, shape.value, is_flat) for key, value in items}


class _Events:
    """The body of an event stream. It checks each event, and hands it to boto3 in JSON."""

    def __init__(self, operation, protocol, raw):
        self._operation, self._protocol, self._raw = operation, protocol, raw
        self.close = raw.close

    def stream(self):
        buffer = EventStreamBuffer()
        for chunk in self._raw.stream():
            buffer.add_data(chunk)
            for event in buffer:
                self._check(event.headers, event.payload)
                payload = _in_json(event.payload) if self._protocol == "cbor" else event.payload
                yield _frame(event.headers, payload)

    def _check(self, headers, payload):
        operation, protocol, name = self._operation, self._protocol, headers.get(":event-type")
        if name is None:
            _check_error(operation.service_model, protocol, payload)
        elif name == "initial-response":
            assert _parse(protocol, payload) == {}, payload
        else:
            _conforms(_parse(protocol, payload), operation.get_event_stream_output().members[name], protocol, name)
            _seen.add((operation.service_model.service_name, protocol, operation.name))


def _frame(headers, payload):
    pairs = [(name.encode(), value.encode()) for name, value in headers.items()]
    head = b"".join(bytes([len(name)]) + name + struct.pack(">BH", 7, len(value)) + value for name, value in pairs)
    frame = struct.pack(">II", 16 + len(head) + len(payload), len(head))
    frame += struct.pack(">I", zlib.crc32(frame)) + head + payload
    return frame + struct.pack(">I", zlib.crc32(frame))
