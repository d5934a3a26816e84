"""Apps on devices that Google's push service reaches."""

import json
import re

from sns.checks.apple_push import is_enabled
from support.cluster import check, equal, one, receive_exactly, rejected
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat
from sns.clients import pages, texts, wrong
from support.wait import until

_KEY = rsa.generate_private_key(65537, 2048).private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())


@check
def an_app_gets_what_is_published_to_it(cluster):
    """with an access token that the service account has asked for; the payload is that of the platform"""
    app, sns = application(cluster), cluster.sns(0)
    device = sns.create_platform_endpoint(PlatformApplicationArn=app, Token="token-1", CustomUserData="me")
    message = json.dumps({"default": "d", "GCM": json.dumps({"notification": {"title": "t"}})})
    sns.publish(TargetArn=device["EndpointArn"], Message=message, MessageStructure="json")
    sent = push(cluster, "token-1")
    equal(sent.headers["authorization"], "Bearer access", "authorization")
    equal(json.loads(sent.body)["message"]["notification"], {"title": "t"}, "notification")


@check
def a_token_may_claim_any_lifetime(cluster):
    """the application's owner chooses the server that says it"""
    app, sns = application(cluster, expires_in=2**64 - 1), cluster.sns(0)
    device = sns.create_platform_endpoint(PlatformApplicationArn=app, Token="for-ever")
    sns.publish(TargetArn=device["EndpointArn"], Message="m")
    equal(push(cluster, "for-ever").headers["authorization"], "Bearer access", "authorization")


@check
def a_device_has_one_endpoint(cluster):
    """the same call finds it; one with other data is rejected, and names it"""
    app, sns = application(cluster), cluster.sns(1)
    first = sns.create_platform_endpoint(PlatformApplicationArn=app, Token="same")["EndpointArn"]
    again = cluster.sns(2).create_platform_endpoint(PlatformApplicationArn=app, Token="same")["EndpointArn"]
    equal(again, first, "endpoint")
    other = {"PlatformApplicationArn": app, "Token": "same", "CustomUserData": "other"}
    text = rejected("InvalidParameter", sns.create_platform_endpoint, **other)
    equal(re.search(r"Endpoint (arn:aws:sns\S+) already exists with the same", text)[1], first, "endpoint")
    sns.set_endpoint_attributes(EndpointArn=first, Attributes={"Token": "new", "CustomUserData": "x"})
    attributes = cluster.sns(0).get_endpoint_attributes(EndpointArn=first)["Attributes"]
    equal(attributes, {"Token": "new", "CustomUserData": "x", "Enabled": "true"}, "attributes")
    sns.delete_endpoint(EndpointArn=first)
    rejected("NotFound", sns.get_endpoint_attributes, status=404, EndpointArn=first)


@check
def a_topic_reaches_all_devices(cluster):
    """and one whose token is no longer valid is switched off"""
    app, topic, sns = application(cluster), cluster.topic("broadcast"), cluster.sns(0)
    devices = []
    for n in range(120):
        token = {"PlatformApplicationArn": app, "Token": f"device-{n}"}
        devices.append(cluster.sns(n).create_platform_endpoint(**token)["EndpointArn"])
    listed = pages(sns.list_endpoints_by_platform_application, "Endpoints", PlatformApplicationArn=app)
    equal([len(page) for page in listed], [100, 20], "pages")
    equal({endpoint["EndpointArn"] for page in listed for endpoint in page}, set(devices), "endpoints")
    for n, device in enumerate(devices[:5]):
        cluster.sns(n).subscribe(TopicArn=topic, Protocol="application", Endpoint=device)
    _errors["device-3"] = "UNREGISTERED"
    sns.publish(TopicArn=topic, Message="to all")
    for n in range(5):
        equal(json.loads(push(cluster, f"device-{n}").body)["message"]["data"], {"default": "to all"}, "data")
    until("the endpoint is switched off", lambda: not is_enabled(sns, devices[3]))
    text = rejected("EndpointDisabled", sns.publish, TargetArn=devices[3], Message="m")
    equal(text, "Endpoint is disabled", "message")


@check
def failures_become_events(cluster):
    """with AWS's types; a dead token also disables its endpoint, and a dead letter has only valid characters"""
    app, events, topic, sns = application(cluster), cluster.topic("events"), cluster.topic("apps"), cluster.sns(0)
    queue, dead = cluster.subscriber(events), cluster.queue("dead")
    attributes = {"EventDeliveryFailure": events, "EventEndpointUpdated": events}
    sns.set_platform_application_attributes(PlatformApplicationArn=app, Attributes=attributes)
    expected = {}
    for code, failure in {
        "UNREGISTERED": "InvalidPlatformToken",
        "THIRD_PARTY_AUTH_ERROR": "InvalidCredentials",
        "INVALID_ARGUMENT": "InvalidNotification",
    }.items():
        _errors[code] = code
        # Each node sees the new attributes once it has created an endpoint.
        device = cluster.sns(len(expected)).create_platform_endpoint(PlatformApplicationArn=app, Token=code)["EndpointArn"]
        expected[device] = failure
    gone, unauthorized, invalid = expected
    redrive = {"RedrivePolicy": json.dumps({"deadLetterTargetArn": cluster.arn(dead)})}
    sns.subscribe(TopicArn=topic, Protocol="application", Endpoint=invalid, Attributes=redrive)
    targets = {gone: gone, unauthorized: unauthorized, invalid: topic}
    ids = {device: sns.publish(TargetArn=to, Message="lost \x1b")["MessageId"] for device, to in targets.items()}
    bodies = map(json.loads, texts(receive_exactly(cluster.node(0), queue, 4)))
    found = {(it["EventType"], it["EndpointArn"], it.get("FailureType"), it.get("MessageId")) for it in bodies}
    failures = {("DeliveryFailure", device, failure, ids[device]) for device, failure in expected.items()}
    equal(found, failures | {("EndpointUpdated", gone, None, None)}, "events")
    equal(one(cluster.node(2), dead)["Body"], "lost \ufffd", "dead letter")


@check
def google_takes_four_kilobytes(cluster):
    """of keys and values, however often a payload repeats them"""
    app, sns = application(cluster), cluster.sns(0)
    device = sns.create_platform_endpoint(PlatformApplicationArn=app, Token="large")["EndpointArn"]
    text = "Message Reason: Invalid notification for protocol GCM: Notification data is larger than allowed limit"

    def messages(size):
        data = {"data": {"k": "x" * (size - 1)}}
        yield {"Message": "x" * (size - len("default"))}
        for payload in data, {"fcmV1Message": {"message": data | {"android": data}}}:
            yield {"Message": json.dumps({"default": "d", "GCM": json.dumps(payload)}), "MessageStructure": "json"}

    for fitting, larger in zip(messages(4096), messages(4097)):
        sns.publish(TargetArn=device, **fitting)
        wrong(sns.publish, text, TargetArn=device, **larger)


@check
def an_application_can_be_changed_and_deleted(cluster):
    """its credentials are shown to nobody"""
    app, sns = application(cluster), cluster.sns(2)
    device = sns.create_platform_endpoint(PlatformApplicationArn=app, Token="t")["EndpointArn"]
    sns.set_platform_application_attributes(PlatformApplicationArn=app, Attributes={"Enabled": "false"})
    attributes = cluster.sns(0).get_platform_application_attributes(PlatformApplicationArn=app)["Attributes"]
    equal(attributes, {"Enabled": "false", "AuthenticationMethod": "Token"}, "attributes")
    rejected("PlatformApplicationDisabled", sns.publish, TargetArn=device, Message="m")
    listed = pages(sns.list_platform_applications, "PlatformApplications")
    assert app in [one["PlatformApplicationArn"] for page in listed for one in page]
    sns.delete_platform_application(PlatformApplicationArn=app)
    arguments = {"PlatformApplicationArn": app}
    rejected("NotFound", cluster.sns(1).get_platform_application_attributes, status=404, **arguments)


# Google's error codes, by token.
_errors = {}


def application(cluster, expires_in=3600):
    """A new platform application; its name is its project's."""
    name = cluster.name("app")
    cluster.http.answers[f"/token/{name}"] = lambda _: (200, {"access_token": "access", "expires_in": expires_in})
    cluster.http.answers[f"/v1/projects/{name}/messages:send"] = answer
    account = {
        "type": "service_account",
        "project_id": name,
        "private_key": _KEY.decode(),
        "client_email": "push@example.com",
        "token_uri": f"{cluster.http_url}/token/{name}",
    }
    attributes = {"PlatformCredential": json.dumps(account)}
    create = cluster.sns(0).create_platform_application
    return create(Name=name, Platform="GCM", Attributes=attributes)["PlatformApplicationArn"]


def answer(request):
    if not (code := _errors.get(json.loads(request.body)["message"]["token"])):
        return 200, {"name": "projects/p/messages/1"}
    kind = "type.googleapis.com/google.firebase.fcm.v1.FcmError"
    details = [{"@type": kind, "errorCode": code}]
    return 404, {"error": {"code": 404, "status": "NOT_FOUND", "details": details}}


def push(cluster, token):
    """The next notification for a device."""

    def is_wanted(request):
        return request.path.startswith("/v1/") and json.loads(request.body)["message"]["token"] == token

    return cluster.http.notes.take(is_wanted, f"a notification for {token}")
