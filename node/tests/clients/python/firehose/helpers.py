"""Helpers for the tests of Firehose."""

import json


def policy(**statement):
    """A policy with one statement that allows something."""
    return json.dumps({"Version": "2012-10-17", "Statement": [{"Effect": "Allow", **statement}]})
