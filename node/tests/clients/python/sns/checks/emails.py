"""Subscribers with an email address."""

import json
import re
import urllib.request
from email import message_from_string, policy

from sns.clients import wrong
from support.cluster import check, client, equal


@check
def an_address_has_to_confirm(cluster):
    """by the link in an email; then it gets messages as plain text, or as JSON"""
    topic = cluster.topic("letters")
    for protocol, address in [("email", "plain@example.com"), ("email-json", "json@example.com")]:
        reply = cluster.sns(0).subscribe(TopicArn=topic, Protocol=protocol, Endpoint=address)
        equal(reply["SubscriptionArn"], "pending confirmation", "subscription")
        _, text = letter(cluster, address)
        url = json.loads(text)["SubscribeURL"] if protocol == "email-json" else link(text)
        with urllib.request.urlopen(url) as confirmed:
            equal(confirmed.status, 200, "status")
    # Confirming again does no harm.
    confirmed = cluster.sns(2).confirm_subscription(TopicArn=topic, Token=json.loads(text)["Token"])
    assert confirmed["SubscriptionArn"].startswith(topic), confirmed
    cluster.sns(1).publish(TopicArn=topic, Subject="news", Message="hällo")
    subject, text = letter(cluster, "plain@example.com")
    equal((subject, text.splitlines()[0]), ("news", "hällo"), "email")
    assert "Action=Unsubscribe" in link(text), text
    subject, text = letter(cluster, "json@example.com")
    equal((subject, json.loads(text)["Message"]), ("news", "hällo"), "email as JSON")


@check
def the_token_decides_what_is_confirmed(cluster):
    """the ARN may be that of another topic in the region"""
    topic, other, address = cluster.topic("meant"), cluster.topic("other"), "token@example.com"
    reply = cluster.sns(0).subscribe(
        TopicArn=topic, Protocol="email-json", Endpoint=address, ReturnSubscriptionArn=True
    )
    token = json.loads(letter(cluster, address)[1])["Token"]
    forged = token[:-1] + ("1" if token.endswith("0") else "0")
    wrong(cluster.sns(1).confirm_subscription, "Token", TopicArn=other, Token=forged)
    abroad = client(cluster.endpoints[0], service="sns", region="eu-west-1")
    for sns in cluster.sns(1), abroad:
        wrong(sns.confirm_subscription, "Topic", TopicArn=topic.replace("us-east-1", "eu-west-1"), Token=token)
    arn = cluster.sns(2).confirm_subscription(TopicArn=other, Token=token)["SubscriptionArn"]
    equal(arn, reply["SubscriptionArn"], "subscription")
    shown = cluster.sns(0).get_subscription_attributes(SubscriptionArn=arn)["Attributes"]
    equal(shown["PendingConfirmation"], "false", "pending")


# The emails that checks have taken.
seen = set()


def letter(cluster, to):
    """The subject and the text of the next email to an address. Skips repeats: delivery is at least once."""

    def key(mail):
        return to, message_from_string(mail.text, policy=policy.default).get_content()

    note = cluster.mail.notes.take(lambda mail: mail.to == [to] and key(mail) not in seen, f"an email to {to}")
    seen.add(key(note))
    equal(note.sender, "topics@example.com", "sender")
    message = message_from_string(note.text, policy=policy.default)
    return message["subject"], message.get_content().replace("\r\n", "\n")


def link(text):
    return re.search(r"http\S+", text).group()
