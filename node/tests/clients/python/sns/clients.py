"""A cluster's nodes as clients of SNS see them, with topics that exist for one check only."""

import base64
import json
import urllib.request

from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding

from support.cluster import Cluster, client, equal, rejected


class Topics(Cluster):
    """Topics, and queues that subscribe to them."""

    def __init__(self, endpoints):
        super().__init__(endpoints)
        self._sns = [client(endpoint, service="sns") for endpoint in endpoints]
        self._topics = []

    def for_one_check(self):
        own = super().for_one_check()
        own._topics = []
        return own

    def sns(self, n):
        """SNS at a node; any number will do, as with `node`."""
        return self._sns[n % len(self._sns)]

    def topic(self, stem, fifo=False, **attributes):
        """A new topic's ARN."""
        if fifo:
            attributes["FifoTopic"] = "true"
        arn = self.sns(0).create_topic(Name=self.name(stem, fifo), Attributes=attributes)["TopicArn"]
        return self.remember_topic(arn)

    def remember_topic(self, arn):
        """Deletes this topic at the end; returns its ARN."""
        with self._lock:
            self._topics.append(arn)
        return arn

    def subscriber(self, topic, stem="subscriber", fifo=False, queue=None, **attributes):
        """The URL of a new queue that is subscribed to a topic. `queue` are the queue's own attributes."""
        url = self.queue(stem, fifo, **(queue or {}))
        self.subscribe(topic, url, **attributes)
        return url

    def subscribe(self, topic, url, **attributes):
        """Subscribes a queue; returns the subscription's ARN."""
        reply = self.sns(1).subscribe(
            TopicArn=topic, Protocol="sqs", Endpoint=self.arn(url), Attributes=attributes
        )
        return reply["SubscriptionArn"]

    def arn(self, url):
        """A queue's ARN."""
        reply = self.node(0).get_queue_attributes(QueueUrl=url, AttributeNames=["QueueArn"])
        return reply["Attributes"]["QueueArn"]

    def clean(self):
        for arn in self._topics:
            self.sns(0).delete_topic(TopicArn=arn)
        super().clean()


def wrong(call, text, **arguments):
    """Demands the commonest rejection of SNS, with this text."""
    equal(rejected("InvalidParameter", call, **arguments), f"Invalid parameter: {text}", "message")


def pages(call, member, **arguments):
    """All pages of a list."""
    found, token = [], {}
    while True:
        reply = call(**arguments, **token)
        found.append(reply[member])
        if "NextToken" not in reply:
            return found
        token = {"NextToken": reply["NextToken"]}


def texts(messages):
    """What was published, of messages with envelopes."""
    return [json.loads(message["Body"])["Message"] for message in messages]


def needs_gateway(operation):
    """Whether an operation succeeds only with a stand-in for another service."""
    return any(word in operation for word in ("Platform", "Endpoint", "SMS", "Number", "Confirm"))


def verify(envelope):
    """Checks a notification's signature as AWS documents it."""
    names = ["Message", "MessageId", "Subject", "Timestamp", "TopicArn", "Type"]
    signed = "".join(f"{name}\n{envelope[name]}\n" for name in names if name in envelope)
    with urllib.request.urlopen(envelope["SigningCertURL"], timeout=30) as reply:
        key = x509.load_pem_x509_certificate(reply.read()).public_key()
    digest = {"1": hashes.SHA1, "2": hashes.SHA256}[envelope["SignatureVersion"]]
    key.verify(base64.b64decode(envelope["Signature"]), signed.encode(), padding.PKCS1v15(), digest())
