"""Text messages to phones."""

import json
import random

from support.cluster import check, client, equal, rejected
from support.wait import until


@check
def a_phone_gets_what_is_published_to_it(cluster):
    """and what is published to a topic; attributes say who sends, and what for"""
    phone, topic = number(), cluster.topic("texts")
    kind = {"DataType": "String", "StringValue": "Transactional"}
    sender = {"DataType": "String", "StringValue": "Shop"}
    attributes = {"AWS.SNS.SMS.SMSType": kind, "AWS.SNS.SMS.SenderID": sender}
    attributes["AWS.SNS.SMS.MaxPrice"] = {"DataType": "Number", "StringValue": "0.5"}
    sent = cluster.sns(0).publish(PhoneNumber=phone, Message="alone", MessageAttributes=attributes)
    text = next_text(cluster, phone)
    assert sent["MessageId"]
    equal((text["Message"], text["SMSType"], text["SenderID"]), ("alone", "Transactional", "Shop"), "text")
    equal(text["MaxPrice"], "0.5", "the limit for the gateway")
    cluster.sns(1).subscribe(TopicArn=topic, Protocol="sms", Endpoint=phone)
    message = json.dumps({"default": "long", "sms": "short"})
    cluster.sns(2).publish(TopicArn=topic, Message=message, MessageStructure="json")
    equal(next_text(cluster, phone)["Message"], "short", "text")


@check
def who_opts_out_gets_nothing(cluster):
    """until the account takes the number back"""
    phone, sns = number(), cluster.sns(0)
    gone.add(phone)
    cluster.http.answers["/sms"] = answer
    sns.publish(PhoneNumber=phone, Message="unwanted")
    next_text(cluster, phone)
    until("the number is opted out", lambda: is_opted_out(sns, phone))
    assert phone in sns.list_phone_numbers_opted_out()["phoneNumbers"]
    gone.remove(phone)
    sns.publish(PhoneNumber=phone, Message="still unwanted")
    # The sandbox does not take such a number either.
    rejected("OptedOut", sns.create_sms_sandbox_phone_number, PhoneNumber=phone)
    sns.opt_in_phone_number(phoneNumber=phone)
    equal(is_opted_out(sns, phone), False, "opted out")
    sns.publish(PhoneNumber=phone, Message="wanted")
    assert next_text(cluster, phone)["Message"] in ("wanted", "still unwanted")


@check
def a_number_is_verified_by_a_password(cluster):
    """which it gets as a text message"""
    phone, sns = number(), cluster.sns(1)
    sns.create_sms_sandbox_phone_number(PhoneNumber=phone, LanguageCode="de-DE")
    listed = {"PhoneNumber": phone, "Status": "Pending"}
    assert listed in sns.list_sms_sandbox_phone_numbers()["PhoneNumbers"]
    password = next_text(cluster, phone)["Message"].split()[-1]
    wrong = "0" * 5
    rejected("VerificationException", sns.verify_sms_sandbox_phone_number, PhoneNumber=phone, OneTimePassword=wrong)
    cluster.sns(2).verify_sms_sandbox_phone_number(PhoneNumber=phone, OneTimePassword=password)
    listed["Status"] = "Verified"
    assert listed in sns.list_sms_sandbox_phone_numbers()["PhoneNumbers"]
    sns.delete_sms_sandbox_phone_number(PhoneNumber=phone)
    assert listed not in sns.list_sms_sandbox_phone_numbers()["PhoneNumbers"]


@check
def an_account_has_settings_for_its_texts(cluster):
    """those that are asked for, on every node"""
    account = "".join(random.choices("123456789", k=12))
    nodes = [client(endpoint, account, service="sns") for endpoint in cluster.endpoints]
    limit = {"MonthlySpendLimit": "1"}
    equal(nodes[0].get_sms_attributes()["attributes"], limit, "attributes")
    nodes[0].set_sms_attributes(attributes={"DefaultSMSType": "Transactional", "DefaultSenderID": "Me"})
    nodes[1].set_sms_attributes(attributes={"DefaultSenderID": ""})
    for node in nodes:
        equal(node.get_sms_attributes()["attributes"], {"DefaultSMSType": "Transactional"} | limit, "attributes")
    equal(nodes[2].get_sms_attributes(attributes=["DefaultSenderID"])["attributes"], {}, "attributes")
    equal(nodes[2].get_sms_sandbox_account_status()["IsInSandbox"], False, "sandbox")
    equal(nodes[2].list_origination_numbers()["PhoneNumbers"], [], "numbers")


# Numbers whose owners want no messages.
gone = set()
# The requests that checks have taken.
seen = set()


def is_opted_out(sns, phone):
    return sns.check_if_phone_number_is_opted_out(phoneNumber=phone)["isOptedOut"]


def answer(request):
    return (410, {}) if json.loads(request.body)["PhoneNumber"] in gone else (200, {"priceInUSD": 0.01})


def number():
    return "+1555" + "".join(random.choices("0123456789", k=7))


def next_text(cluster, phone):
    """Skips repeats: delivery is at least once, and a new leader sends again what was under way."""

    def is_wanted(request):
        return request.path == "/sms" and json.loads(request.body)["PhoneNumber"] == phone and request.body not in seen

    body = cluster.http.notes.take(is_wanted, "a text message").body
    seen.add(body)
    return json.loads(body)
