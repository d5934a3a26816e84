#!/usr/bin/env python3
"""What `millrace dev --unsigned-queue-notifications` does for topics without any other set-up.

    sns/dev.py URL [URL ...]
"""

import json
import re
import urllib.request

from sns.clients import Topics, verify
from support.cluster import check, equal, main, one
from support.wait import until


@check
def emails_and_text_messages_are_in_the_inbox(cluster):
    """an address confirms by the link there; the inbox is listed by recipient, and can be emptied"""
    topic, address, phone = cluster.topic("inbox"), "jane@example.com", "+15551234567"
    url = f"{cluster.endpoints[0]}/_millrace/inbox"

    def inbox(query=""):
        with urllib.request.urlopen(url + query, timeout=30) as reply:
            return json.load(reply)["Messages"]

    cluster.sns(0).subscribe(TopicArn=topic, Protocol="email", Endpoint=address)
    cluster.sns(1).subscribe(TopicArn=topic, Protocol="sms", Endpoint=phone)
    until("the email that asks for a confirmation", inbox)
    urllib.request.urlopen(re.search(r"http\S+", inbox()[0]["Message"]).group(), timeout=30).close()
    cluster.sns(2).publish(TopicArn=topic, Subject="news", Message="hällo")
    until("the text message", lambda: inbox(f"?to={phone}"))
    equal(inbox(f"?to={phone}")[0], {"To": phone, "Message": "hällo"}, "text message")
    until("the email", lambda: inbox("?to=jane%40example.com")[-1]["Subject"] == "news")
    equal(inbox(f"?to={address}")[-1]["Message"].splitlines()[0], "hällo", "email")
    urllib.request.urlopen(urllib.request.Request(url, method="DELETE"), timeout=30).close()
    equal(inbox(), [], "messages")


@check
def envelopes_are_unsigned_unless_the_topic_asks(cluster):
    """by its attribute SignatureVersion"""
    plain, signed = cluster.topic("plain"), cluster.topic("signed", SignatureVersion="2")
    bodies = []
    for topic in (plain, signed):
        url = cluster.subscriber(topic)
        cluster.sns(0).publish(TopicArn=topic, Message="m")
        bodies.append(json.loads(one(cluster.node(1), url, wait=20)["Body"]))
    assert not {"Signature", "SignatureVersion", "SigningCertURL"} & bodies[0].keys(), bodies[0]
    verify(bodies[1])


if __name__ == "__main__":
    main(Topics)
