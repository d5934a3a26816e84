"""Clients that were given one endpoint and use the queue URLs that they get: queue_urls.py ENDPOINT."""

import sys
import urllib.parse
import urllib.request

from support.cluster import client

endpoint = sys.argv[1]
sqs = client(endpoint)
url = sqs.create_queue(QueueName="urls-python")["QueueUrl"]
assert url == f"{endpoint}/000000000000/urls-python", url
sqs.send_message(QueueUrl=url, MessageBody="boto3")

# As boto 2 and other clients of the query protocol do: the queue's URL is where the request goes.
form = urllib.parse.urlencode({"Action": "SendMessage", "MessageBody": "a form"})
with urllib.request.urlopen(url, data=form.encode()) as answer:
    assert b"<MessageId>" in answer.read()

bodies = set()
while len(bodies) < 2:
    messages = sqs.receive_message(QueueUrl=url, MaxNumberOfMessages=10, WaitTimeSeconds=5).get("Messages", [])
    assert messages, f"only {bodies} came"
    bodies.update(message["Body"] for message in messages)
assert bodies == {"boto3", "a form"}, bodies
