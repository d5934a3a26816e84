"""Apps on devices that Apple's push service reaches."""

import base64
import json

from support.cluster import check, equal
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.asymmetric.utils import encode_dss_signature
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat
from sns.clients import wrong
from support.wait import until

_KEY = ec.generate_private_key(ec.SECP256R1())
_DEVICE = "0a1b2c3d" * 8


@check
def an_app_of_apple_gets_a_signed_request(cluster):
    """by HTTP/2, with a token that the team's key has signed"""
    sns = cluster.sns(0)
    pem = _KEY.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()).decode()
    attributes = {
        "PlatformCredential": pem,
        "PlatformPrincipal": "KEYID12345",
        "ApplePlatformTeamID": "TEAMID1234",
        "ApplePlatformBundleID": "com.example.shop",
    }
    app = sns.create_platform_application(Name=cluster.name("app"), Platform="APNS", Attributes=attributes)
    app = app["PlatformApplicationArn"]
    device = sns.create_platform_endpoint(PlatformApplicationArn=app, Token=_DEVICE)["EndpointArn"]
    cluster.sns(1).publish(TargetArn=device, Message="hello")
    request = cluster.apns.notes.take(lambda request: request.path == f"/3/device/{_DEVICE}")
    equal(json.loads(request.body), {"aps": {"alert": "hello"}}, "payload")
    equal(request.headers["apns-topic"], "com.example.shop", "topic")
    header, claims = checked(request.headers["authorization"].removeprefix("Bearer "))
    equal((header["alg"], header["kid"], claims["iss"]), ("ES256", "KEYID12345", "TEAMID1234"), "token")

    fitting = "x" * (4096 - len('{"aps":{"alert":""}}'))
    text = "Message Reason: Invalid notification for protocol APNS: Notification is too long"
    wrong(sns.publish, text, TargetArn=device, Message=f"{fitting}x")
    sns.publish(TargetArn=device, Message=fitting)
    cluster.apns.notes.take(lambda request: len(request.body) == 4096)

    cluster.apns.answer = lambda _: (410, b'{"reason":"Unregistered"}')
    sns.publish(TargetArn=device, Message="to nobody")
    until("the endpoint is switched off", lambda: not is_enabled(sns, device))


def is_enabled(sns, device):
    return sns.get_endpoint_attributes(EndpointArn=device)["Attributes"]["Enabled"] == "true"


def checked(token):
    """The header and the claims of a token, whose signature must be right."""
    header, claims, signature = token.split(".")
    raw = decoded(signature)
    signature = encode_dss_signature(int.from_bytes(raw[:32]), int.from_bytes(raw[32:]))
    _KEY.public_key().verify(signature, f"{header}.{claims}".encode(), ec.ECDSA(SHA256()))
    return json.loads(decoded(header)), json.loads(decoded(claims))


def decoded(text):
    return base64.urlsafe_b64decode(text + "=" * (-len(text) % 4))
