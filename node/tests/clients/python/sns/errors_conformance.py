#!/usr/bin/env python3
"""Every error of SNS that a request can cause, as boto3 shows it.

    HTTP_PORT=... sns/errors_conformance.py URL [URL ...]

The nodes must know that port as their gateway for text messages: this script listens there. The model
that boto3 comes with says which operation has which errors, and how they are spelt: none is forgotten. SNS speaks the query protocol only, so that boto3 sees all there is.
"""

import os
import sys

from sns import error_rows
from sns import platform_error_rows
from sns import sms_error_rows
from botocore import xform_name
from botocore.exceptions import ClientError
from sns.clients import Topics
from sns.error_fixture import Fixture
from support.cluster import client, equal
from support.stand_ins import Http

# Errors of the model that no request can cause, for the reasons that api/services/sns/README.md gives.
# `quotas.py` provokes those for too many topics and subscriptions, and `sealing_conformance.py` those of keys.
NO_CAUSE = {
    "ConcurrentAccessException",
    "FilterPolicyLimitExceededException",
    "InternalErrorException",
    "InvalidSecurityException",
    "KMSAccessDeniedException",
    "KMSDisabledException",
    "KMSInvalidStateException",
    "KMSNotFoundException",
    "KMSOptInRequired",
    "KMSThrottlingException",
    "ReplayLimitExceededException",
    "StaleTagException",
    "SubscriptionLimitExceededException",
    "TagPolicyException",
    "ThrottledException",
    "TopicLimitExceededException",
}
# Errors that only some operations can cause, though the model has them for more. Nobody's rights are checked
# but those to pass a role. A batch is for a topic, not for an app. Who takes tags away does not have too many,
# nor does who takes a phone number from the sandbox.
SHOWN_ONCE = {
    "AuthorizationErrorException",
    "EndpointDisabledException",
    "PlatformApplicationDisabledException",
    "TagLimitExceededException",
    "UserErrorException",
}
# Unknown names of attributes are passed over, and a sandbox without numbers is an empty list.
NEVER = {
    ("GetSMSAttributes", "InvalidParameterException"),
    ("ListSMSSandboxPhoneNumbers", "ResourceNotFoundException"),
}
# AWS answers another code than its model has.
CODES = {"ValidationException": "ValidationError"}


def ask(sns, row):
    """Makes the call of a row, and compares the error."""
    shape = sns.meta.service_model.shape_for(row.error)
    try:
        getattr(sns, xform_name(row.operation))(**row.arguments)
    except ClientError as rejected:
        status, error = rejected.response["ResponseMetadata"]["HTTPStatusCode"], rejected.response["Error"]
        found = (status, error["Type"], error["Code"], error["Message"])
        code = CODES.get(row.error, shape.error_code)
        # The model does not say it of all.
        due = shape.metadata.get("error", {}).get("httpStatusCode", 400)
        expected = (due, "Sender", code, row.message)
        return equal(found, expected, "error")
    raise AssertionError("accepted")


def model_is_covered(model, table):
    """Every error of every operation has a row, or a reason why nothing causes it."""
    have = {(row.operation, row.error) for row in table}
    shown = {error for _, error in have}
    for operation in model.operation_names:
        for shape in model.operation_model(operation).error_shapes:
            elsewhere = shape.name in SHOWN_ONCE and shape.name in shown
            missed = shape.name == "NotFoundException" and operation in error_rows.NEVER_MISSED
            known = shape.name in NO_CAUSE or elsewhere or missed or (operation, shape.name) in NEVER
            assert known or (operation, shape.name) in have, f"no row for {shape.name} of {operation}"


def main(endpoints):
    cluster = Topics([endpoint.rstrip("/") for endpoint in endpoints])
    at = Fixture(cluster, Http(int(os.environ["HTTP_PORT"])))
    tables = [error_rows, platform_error_rows, sms_error_rows]
    table = [row for part in tables for row in part.rows(at)]
    nodes = [client(endpoint, service="sns", parameter_validation=False) for endpoint in cluster.endpoints]
    model_is_covered(nodes[0].meta.service_model, table)
    found = []
    for number, row in enumerate(table):
        try:
            ask(nodes[number % len(nodes)], row)
        except AssertionError as failure:
            found.append(f"{row.operation} {row.error} {str(row.arguments)[:200]}\n    {failure}")
    at.clean()
    print(*found, f"{len(table)} ways to {len({row.error for row in table})} errors, {len(found)} failures", sep="\n")
    sys.exit(1 if found else 0)


if __name__ == "__main__":
    main(sys.argv[1:])
