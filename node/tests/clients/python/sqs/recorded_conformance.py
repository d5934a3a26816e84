#!/usr/bin/env python3
"""Replays the table of what AWS answers (see recorded.py) in both protocols.

    recorded_conformance.py URL [URL ...] [--only TEXT]

The model that boto3 comes with says what there is to ask: no member of a request and no attribute is left out.
"""

import argparse
import concurrent.futures
import json
import re
import sys
import uuid
from urllib.parse import urlsplit

from sqs import query
from sqs.aws_json import AwsJson
from sqs.aws_json import Rejected as RejectedInJson
from sqs.error_table import ERRORS
from sqs.recorded import cases, members
from support.cluster import client

AT_ONCE = 4
PREFIX = "table-"
_QUEUES = {"queue", "other", "dead", "fifo", "fifo_dead"}
_VARIABLE = re.compile(r"\$([a-z_]+)(?:\.(name|arn))?")
_NO_QUEUE_IN_QUERY = "The specified queue does not exist for this wsdl version."


class Player:
    """Plays one case in one protocol."""

    def __init__(self, endpoints, protocol):
        self.endpoints, self.protocol = endpoints, protocol
        self.values = {"new": self._name()}
        self.queues = []
        self.calls = 0

    def _name(self):
        return PREFIX + uuid.uuid4().hex

    def _call(self, operation, arguments):
        """The reply, or the error as its shape and text. Each call goes to the next node."""
        self.calls += 1
        endpoint = self.endpoints[self.calls % len(self.endpoints)]
        try:
            if self.protocol == "json":
                return AwsJson(endpoint)(operation, **arguments), None
            result = query.Query(endpoint)(operation, **query.form(operation, arguments))
            return query.document(operation, result), None
        except RejectedInJson as rejected:
            return None, (rejected.shape.split("#")[1], rejected.message)
        except query.Rejected as rejected:
            shapes = [shape for shape, error in ERRORS.items() if error.code == rejected.code]
            text = "The specified queue does not exist." if rejected.message == _NO_QUEUE_IN_QUERY else rejected.message
            return None, ((shapes or [rejected.code])[0], text)

    def _value(self, name, part):
        if name in _QUEUES and name not in self.values:
            fifo = name.startswith("fifo")
            attributes = {"FifoQueue": "true"} if fifo else {}
            arguments = {"QueueName": self._name() + ".fifo" * fifo, "Attributes": attributes}
            self.values[name] = AwsJson(self.endpoints[0])("CreateQueue", **arguments)["QueueUrl"]
            self.queues.append(self.values[name])
        value = self.values[name]
        queue = value.rsplit("/", 1)[-1]
        return {None: value, "name": queue, "arn": f"arn:aws:sqs:us-east-1:000000000000:{queue}"}[part]

    def _filled(self, text, quoted=True):
        """A text with the values of its variables, as JSON spells them or as they are."""
        def value(match):
            found = self._value(*match.groups())
            return json.dumps(found)[1:-1] if quoted else found

        return _VARIABLE.sub(value, text)

    def play(self, case):
        for step in case.steps:
            if step.protocol not in (None, self.protocol):
                continue
            reply, error = self._call(step.operation, json.loads(self._filled(step.arguments)))
            expected = step.error and (step.error[0], self._filled(step.error[1], quoted=False))
            if expected and error and expected[1] == "*":
                expected = (expected[0], error[1])
            assert error == expected, f"{step.operation}: {error or reply}, not {expected or step.reply}"
            if error is None:
                self._compare(reply, json.loads(self._filled(step.reply)), step.operation)

    def tidy(self):
        """Removes what the case had, so that there are few queues at a time."""
        for url in self.queues:
            AwsJson(self.endpoints[0])("DeleteQueue", QueueUrl=url)

    def _compare(self, found, expected, where):
        if isinstance(expected, str) and expected.startswith("=> "):
            assert isinstance(found, str), f"{where} is {found!r}"
            self.values[expected.removeprefix("=> ")] = found
        elif isinstance(expected, dict):
            assert isinstance(found, dict), f"{where} is {found!r}"
            for name, value in expected.items():
                self._compare(found.get(name), value, f"{where}.{name}")
        elif isinstance(expected, list):
            assert isinstance(found, list) and len(found) == len(expected), f"{where} is {found!r}, not {expected!r}"
            for i, pair in enumerate(zip(found, expected)):
                self._compare(*pair, f"{where}[{i}]")
        elif expected == "*":
            assert found is not None, f"{where} is missing"
        else:
            assert _plain(found) == _plain(expected), f"{where} is {found!r}, not {expected!r}"


def _plain(value):
    """A plain value as XML has it, which knows only texts.

    Documents are read. URLs lose their host, as each node gives its own.
    """
    if value is None:
        return None
    if not isinstance(value, str):
        return json.dumps(value)
    if value.startswith("http://"):
        return urlsplit(value).path
    return json.loads(value) if value.startswith("{") else value


def forgotten(table):
    """What the model has and no case sends."""
    have = {pair for case in table for pair in members(case)}
    model = client("http://localhost").meta.service_model
    for operation in model.operation_names:
        shape = model.operation_model(operation).input_shape
        yield from (f"{operation}.{name}" for name in shape.members if (operation, name) not in have)
    for shape in ("QueueAttributeName", "MessageSystemAttributeName"):
        yield from (f"{shape} {name}" for name in model.shape_for(shape).enum if ("attribute", name) not in have)


def failure(endpoints, protocol, case):
    player = Player(endpoints, protocol)
    try:
        player.play(case)
    except Exception as wrong:
        return f"{case.place} in {protocol}: {case.title}\n    {type(wrong).__name__}: {wrong}"
    finally:
        player.tidy()
    return None


def main():
    arguments = argparse.ArgumentParser()
    arguments.add_argument("endpoints", nargs="+", help="URLs of the nodes")
    arguments.add_argument("--only", default="", help="cases whose title contains this")
    options = arguments.parse_args()
    endpoints = [endpoint.rstrip("/") for endpoint in options.endpoints]
    table = cases()
    found = [f"no case sends {what}" for what in forgotten(table)]
    chosen = [case for case in table if options.only in case.title]
    plays = [(endpoints, protocol, case) for case in chosen for protocol in ("json", "query")]
    with concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
        found += filter(None, pool.map(lambda play: failure(*play), plays))
    sqs = client(endpoints[0])
    for url in sqs.list_queues(QueueNamePrefix=PREFIX).get("QueueUrls", []):
        sqs.delete_queue(QueueUrl=url)
    print(*found, f"{len(chosen)} cases in 2 protocols, {len(found)} failures", sep="\n")
    sys.exit(1 if found or not chosen else 0)


if __name__ == "__main__":
    main()
