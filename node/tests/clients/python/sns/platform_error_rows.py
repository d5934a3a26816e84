"""Every way to an error of platform applications and their endpoints; see `sns/error_rows.py`."""

from sns.error_fixture import credential
from sns.error_rows import arns, invalid, not_null
from sqs.error_rows import Row

# What operations need besides the application, or the endpoint, that they are for.
OF_APPLICATIONS = {
    "CreatePlatformEndpoint": {"Token": "t"},
    "DeletePlatformApplication": {},
    "GetPlatformApplicationAttributes": {},
    "ListEndpointsByPlatformApplication": {},
    "SetPlatformApplicationAttributes": {"Attributes": {"Enabled": "true"}},
}
OF_ENDPOINTS = {
    "DeleteEndpoint": {},
    "GetEndpointAttributes": {},
    "SetEndpointAttributes": {"Attributes": {"Enabled": "true"}},
}
ROLE = {"SuccessFeedbackRoleArn": "arn:aws:iam::111122223333:role/logs"}


def rows(at):
    """The table, for a `error_fixture.Fixture`."""
    parts = [_arns, _missing, _applications, _endpoints, _disabled]
    return [row for part in parts for row in part(at)]


def _arns(at):
    yield from arns("PlatformApplicationArn", OF_APPLICATIONS, at.application)
    yield from arns("EndpointArn", OF_ENDPOINTS, at.device)
    kinds = [("PlatformApplicationArn", OF_APPLICATIONS), ("EndpointArn", OF_ENDPOINTS)]
    for member, operations in kinds:
        text = f"{member} Reason: Wrong number of slashes in relative portion of the ARN."
        for operation, needed in operations.items():
            yield invalid(operation, text, **{member: at.topic}, **needed)
    reason = "ARN specifies an invalid endpointId: UUID must be encoded in exactly 36 characters."
    for operation, needed in OF_ENDPOINTS.items():
        yield invalid(
            operation, f"EndpointArn Reason: {reason}", EndpointArn=at.device[:-1], **needed
        )


def _missing(at):
    def missing(operations, member, arn, message):
        for operation, needed in operations.items():
            if not operation.startswith("Delete"):
                yield Row(operation, "NotFoundException", message, {member: arn, **needed})

    message = "PlatformApplication does not exist"
    yield from missing(
        OF_APPLICATIONS, "PlatformApplicationArn", at.application + "-never", message
    )
    endpoint = at.device[:-12] + "0" * 12
    yield from missing(OF_ENDPOINTS, "EndpointArn", endpoint, "Endpoint does not exist")


def _applications(at):
    attributes = {"PlatformCredential": credential("project")}
    new = {"Name": at.name, "Platform": "GCM", "Attributes": attributes}
    for member in new:
        others = {name: value for name, value in new.items() if name != member}
        yield not_null("CreatePlatformApplication", member[0].lower() + member[1:], **others)
    reason = "must contain only characters 'a'-'z', 'A'-'Z', '0'-'9', '_', '-', and '.'"
    yield invalid("CreatePlatformApplication", f"a b Reason: {reason}", **new | {"Name": "a b"})
    text = "Platform Reason: PIGEON is not supported"
    yield invalid("CreatePlatformApplication", text, **new | {"Platform": "PIGEON"})
    reason = "An application with the same name but different properties already exists"
    name = at.application.rsplit("/", 1)[1]
    other = new | {"Name": name, "Attributes": {"PlatformCredential": credential("other")}}
    yield invalid("CreatePlatformApplication", f"Name Reason: {reason}", **other)

    application = {"PlatformApplicationArn": at.application}
    message = "Cross-account pass role is not allowed."
    with_role = new | {"Attributes": attributes | ROLE}
    yield Row("CreatePlatformApplication", "AuthorizationErrorException", message, with_role)
    change = {**application, "Attributes": ROLE}
    yield Row("SetPlatformApplicationAttributes", "AuthorizationErrorException", message, change)
    yield not_null("SetPlatformApplicationAttributes", "attributes", **application)
    text = "Attributes Reason: Invalid attribute name: Colour"
    colour = {"Attributes": {"Colour": "blue"}}
    yield invalid("CreatePlatformApplication", text, **new | colour)
    yield invalid("SetPlatformApplicationAttributes", text, **application | colour)
    yield invalid("ListPlatformApplications", "NextToken", NextToken="made up")
    yield invalid(
        "ListEndpointsByPlatformApplication", "NextToken", NextToken="made up", **application
    )


def _endpoints(at):
    application, endpoint = {"PlatformApplicationArn": at.application}, {"EndpointArn": at.device}
    yield not_null("CreatePlatformEndpoint", "token", **application)
    yield invalid(
        "CreatePlatformEndpoint", "Token Reason: cannot be empty", Token="", **application
    )
    reason = "must be at most 2048 bytes long in UTF-8 encoding"
    long = {"Token": "t", "CustomUserData": "x" * 2049}
    yield invalid(
        "CreatePlatformEndpoint", f"CustomUserData Reason: {reason}", **long, **application
    )
    # Clients read the ARN out of this text.
    reason = f"Endpoint {at.device} already exists with the same Token, but different attributes."
    other = {"Token": at.token, "CustomUserData": "other"}
    yield invalid("CreatePlatformEndpoint", f"Token Reason: {reason}", **other, **application)
    yield not_null("SetEndpointAttributes", "attributes", **endpoint)
    reason = "Invalid value for attribute: Enabled"
    attributes = {"Attributes": {"Enabled": "maybe"}}
    yield invalid("SetEndpointAttributes", f"Attributes Reason: {reason}", **attributes, **endpoint)


def _disabled(at):
    message = {"Message": "m", "TargetArn": at.disabled_device}
    yield Row("Publish", "EndpointDisabledException", "Endpoint is disabled", message)
    message = {"Message": "m", "TargetArn": at.device_of_disabled}
    text = "Platform application is disabled"
    yield Row("Publish", "PlatformApplicationDisabledException", text, message)
