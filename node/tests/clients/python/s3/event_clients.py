"""Buckets, queues and topics for checks of S3 events, on a cluster in `enforce` mode."""

import json

from support.cluster import Cluster, receive_exactly
from support.identities import allow, policy, root, unique

S3 = {"Service": "s3.amazonaws.com"}


def rule(arn, events="ObjectCreated:*", name=None, **filters):
    """A rule for a queue or a topic. `events` are separated by spaces."""
    made = {"QueueArn" if ":sqs:" in arn else "TopicArn": arn, "Events": [f"s3:{event}" for event in events.split()]}
    if filters:
        made["Filter"] = {"Key": {"FilterRules": [{"Name": key, "Value": value} for key, value in filters.items()]}}
    return made | ({"Id": name} if name else {})


def admits(action, bucket):
    """A policy that admits the events of one bucket."""
    source = {"ArnLike": {"aws:SourceArn": f"arn:aws:s3:::{bucket}"}, "StringEquals": {"aws:SourceAccount": "0" * 12}}
    return policy(allow(action, Principal=S3, Condition=source))


class Events(Cluster):
    """The root user's clients. Rules are set at one node, and objects are written at another."""

    def __init__(self, endpoints):
        super().__init__(endpoints)
        self.root = root(endpoints)
        self.s3, self.control, self.sqs = self.root.client("s3", 1), self.root.client("s3", 2), self.node(0)
        self.sns, self.kms, self.iam = map(self.root.client, ["sns", "kms", "iam"])

    def bucket(self):
        name = unique("events")
        self.control.create_bucket(Bucket=name)
        return name

    def target(self, bucket=None, **attributes):
        """The URL and the ARN of a new queue. It admits `bucket`, or else any topic."""
        topics = policy(allow("sqs:SendMessage", Principal={"Service": "sns.amazonaws.com"}))
        attributes.setdefault("Policy", admits("sqs:SendMessage", bucket) if bucket else topics)
        url = self.queue("events", VisibilityTimeout="3600", **attributes)
        return url, self.sqs.get_queue_attributes(QueueUrl=url, AttributeNames=["QueueArn"])["Attributes"]["QueueArn"]

    def topic(self, bucket, queue_arn, **attributes):
        """A new topic that admits the bucket, with a subscribed queue."""
        attributes["Policy"] = admits("sns:Publish", bucket)
        arn = self.sns.create_topic(Name=unique("events"), Attributes=attributes)["TopicArn"]
        self.sns.subscribe(TopicArn=arn, Protocol="sqs", Endpoint=queue_arn)
        return arn

    def configure(self, bucket, *rules, skip=True):
        kinds = {f"{kind}Configurations": [one for one in rules if f"{kind}Arn" in one] for kind in ["Queue", "Topic"]}
        self.control.put_bucket_notification_configuration(
            Bucket=bucket, NotificationConfiguration=kinds, SkipDestinationValidation=skip
        )

    def bodies(self, url, count):
        return [json.loads(message["Body"]) for message in receive_exactly(self.sqs, url, count)]

    def records(self, url, count):
        return [record_in(body) for body in self.bodies(url, count)]

    def keys(self, url, count):
        return [record["s3"]["object"]["key"] for record in self.records(url, count)]


def record_in(body):
    """The one record in a message from a bucket, or in a topic's envelope around it."""
    [record] = (json.loads(body["Message"]) if "Message" in body else body)["Records"]
    return record
