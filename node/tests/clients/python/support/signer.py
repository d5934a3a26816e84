"""Calls with botocore's models, serializers and signer. Unlike a boto3 client, it can sign wrongly."""

import datetime
import functools
import itertools
import json
import time
import uuid
from dataclasses import dataclass, replace
from unittest import mock

import botocore.loaders
import urllib3
from botocore.auth import SigV4Auth
from botocore.awsrequest import create_request_object, prepare_request_dict
from botocore.credentials import Credentials
from botocore.model import ServiceModel
from botocore.parsers import create_parser
from botocore.serialize import create_serializer

from support.identities import REGION
from support.replies import API_SOURCES, DIRECTORIES

_connections = urllib3.PoolManager(retries=False, timeout=60)
_turns = itertools.count()


@functools.cache
def model(name):
    """A service's model, with the operations that only Millrace has."""
    name = "kinesisanalyticsv2" if name == "kinesisanalytics" else name
    description = botocore.loaders.Loader().load_service_model(name, "service-2")
    for other in ("kinesis-video-media", "kinesis-video-archived-media") if name == "kinesisvideo" else ():
        added = botocore.loaders.Loader().load_service_model(other, "service-2")
        description.update({part: added[part] | description[part] for part in ("operations", "shapes")})
    extension = API_SOURCES / DIRECTORIES.get(name, name) / "extension.json"
    if extension.exists():
        added = json.loads(extension.read_text())
        description["shapes"].update(added["shapes"])
        for own, operation in added["operations"].items():
            operation.get("output", {})["resultWrapper"] = f"{own}Result"
            description["operations"][own] = {"name": own, "http": {"method": "POST", "requestUri": "/"}, **operation}
    return ServiceModel(description, name)


@dataclass
class Reply:
    status: int
    code: str | None
    message: str
    document: dict


@dataclass
class Signer:
    """A caller. Without a key it does not sign. Calls go to all nodes in turn."""

    endpoints: list
    key: str | None
    secret: str
    token: str | None = None
    account: str | None = None
    seconds_behind: int = 0

    def call(self, service, operation, arguments):
        """Retries only while a node is not available, as on a busy machine."""
        invocation, deadline = str(uuid.uuid4()), time.monotonic() + 60
        while True:
            reply = self._send(model(service).operation_model(operation), arguments, invocation)
            if reply.status != 503 or time.monotonic() > deadline:
                return reply
            time.sleep(0.1)

    def must(self, service, operation, **arguments):
        reply = self.call(service, operation, arguments)
        assert reply.code is None, f"{service}:{operation}: {reply}"
        return reply.document

    def at_each_node(self):
        return [replace(self, endpoints=[endpoint]) for endpoint in self.endpoints]

    def new_account(self):
        made = self.must("iam", "CreateAccount")
        return Signer(self.endpoints, made["AccessKeyId"], made["SecretAccessKey"], account=made["AccountId"])

    def new_user(self, name):
        self.must("iam", "CreateUser", UserName=name)
        made = self.must("iam", "CreateAccessKey", UserName=name)["AccessKey"]
        return Signer(self.endpoints, made["AccessKeyId"], made["SecretAccessKey"], account=self.account)

    def _send(self, operation, arguments, invocation):
        protocol, service = operation.service_model.resolved_protocol, operation.service_model.signing_name
        parts = create_serializer(protocol).serialize_to_request(arguments, operation)
        # The messages of Flink runners have no model.
        is_raw = arguments and operation.input_shape is None
        if is_raw:
            parts["body"] = json.dumps(arguments).encode()
        parts.pop("host_prefix", None)
        parts["headers"]["amz-sdk-invocation-id"] = invocation
        prepare_request_dict(parts, self.endpoints[next(_turns) % len(self.endpoints)])
        request = create_request_object(parts)
        if self.key:
            now = datetime.datetime.fromtimestamp(time.time() - self.seconds_behind, datetime.timezone.utc)
            with mock.patch("botocore.auth.get_current_datetime", lambda: now):
                SigV4Auth(Credentials(self.key, self.secret, self.token), service, REGION).add_auth(request)
        sent = request.prepare()
        got = _connections.urlopen(sent.method, sent.url, body=sent.body, headers=dict(sent.headers), preload_content=False)
        if got.status == 200 and (operation.has_event_stream_output or operation.name == "GetMedia"):
            got.close()
            return Reply(200, None, "", {})
        response = {"status_code": got.status, "headers": got.headers, "body": got.read()}
        if got.status == 200 and operation.has_streaming_output and service == "kinesisvideo":
            return Reply(200, None, "", {"Payload": response["body"]})
        if is_raw and got.status == 200:
            return Reply(200, None, "", json.loads(response["body"]))
        document = create_parser(protocol).parse(response, operation.output_shape)
        document.pop("ResponseMetadata", None)
        error = document.get("Error", {})
        return Reply(got.status, error.get("Code"), error.get("Message", ""), {} if error else document)
