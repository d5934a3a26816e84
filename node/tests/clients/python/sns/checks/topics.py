"""Topics: create, list, change, delete."""

import json

from sns.clients import pages, wrong
from support.cluster import check, client, equal, rejected

# Who has a topic there can list no others: the pages are this check's own.
LONELY = "301030103010"


@check
def a_topic_is_created_once(cluster):
    """the same name with the same or fewer attributes and tags is the same topic, on every node"""
    name, tags = cluster.name("again"), [{"Key": "team", "Value": "shop"}, {"Key": "stage", "Value": "test"}]
    full = {"Name": name, "Attributes": {"DisplayName": "Again"}, "Tags": tags}
    arn = cluster.remember_topic(cluster.sns(0).create_topic(**full)["TopicArn"])
    equal(arn, f"arn:aws:sns:us-east-1:000000000000:{name}", "ARN")
    equal(cluster.sns(1).create_topic(**full)["TopicArn"], arn, "ARN of the same")
    equal(cluster.sns(2).create_topic(Name=name)["TopicArn"], arn, "ARN with less")
    equal(cluster.sns(0).create_topic(Name=name, Tags=tags[:1])["TopicArn"], arn, "ARN with some of the tags")
    equal(len(cluster.sns(1).list_tags_for_resource(ResourceArn=arn)["Tags"]), 2, "tags")


@check
def a_topic_with_other_settings_is_rejected(cluster):
    """an existing topic is not created with other attributes or tags, and stays as it is"""
    name = cluster.name("other")
    create = {"Name": name, "Attributes": {"DisplayName": "a"}, "Tags": [{"Key": "k", "Value": "a"}]}
    arn = cluster.remember_topic(cluster.sns(0).create_topic(**create)["TopicArn"])
    attributes = create | {"Attributes": {"DisplayName": "b"}}
    rejection = "Attributes Reason: Topic already exists with different attributes"
    wrong(cluster.sns(1).create_topic, rejection, **attributes)
    rejection = "Tags Reason: Topic already exists with different tags"
    for other in [{"Key": "k", "Value": "b"}, {"Key": "l", "Value": "a"}]:
        wrong(cluster.sns(2).create_topic, rejection, **create | {"Tags": [other]})
    equal(attributes_of(cluster.sns(1), arn)["DisplayName"], "a", "name to display")


@check
def names_of_topics_are_checked(cluster):
    """at most 256 of letters, digits, - and _; .fifo with FifoTopic only, and the other way round"""
    create = cluster.sns(0).create_topic
    for name in ["", "a" * 257, "white space", "dot.ted", "ümlaut"]:
        wrong(create, "Topic Name", Name=name)
    for name, attributes in [("plain.fifo", {}), ("no-suffix", {"FifoTopic": "true"})]:
        rejected("InvalidParameter", create, Name=name, Attributes=attributes)
    longest = cluster.name("x").ljust(256, "y")
    cluster.remember_topic(create(Name=longest)["TopicArn"])


@check
def a_deleted_topic_makes_room(cluster):
    """deleting succeeds again, and for a topic that never was; the name is free at once"""
    arn = cluster.topic("gone")
    name = arn.rsplit(":", 1)[1]
    url = cluster.subscriber(arn)
    for node in range(3):
        cluster.sns(node).delete_topic(TopicArn=arn)
    cluster.sns(0).delete_topic(TopicArn=arn + "-never")
    message = rejected("NotFound", cluster.sns(1).get_topic_attributes, status=404, TopicArn=arn)
    equal(message, "Topic does not exist", "message")
    again = cluster.sns(2).create_topic(Name=name, Attributes={"DisplayName": "new"})["TopicArn"]
    equal(again, arn, "ARN")
    shown = attributes_of(cluster.sns(0), arn)
    equal(shown["SubscriptionsConfirmed"], "0", "subscriptions of the new topic")
    cluster.subscribe(arn, url)


@check
def attributes_of_topics(cluster):
    """what one node sets, the next one shows; an empty value takes a setting away"""
    arn = cluster.topic("attributes")
    shown = attributes_of(cluster.sns(1), arn)
    equal(shown["TopicArn"], arn, "ARN")
    equal(shown["Owner"], "000000000000", "owner")
    equal(shown["DisplayName"], "", "name to display")
    counts = ["SubscriptionsConfirmed", "SubscriptionsPending", "SubscriptionsDeleted"]
    equal([shown[name] for name in counts], ["0"] * 3, "subscriptions")
    retries = json.loads(shown["EffectiveDeliveryPolicy"])["http"]["defaultHealthyRetryPolicy"]
    equal(retries["numRetries"], 3, "retries")
    assert "KmsMasterKeyId" not in shown and "FifoTopic" not in shown, shown

    changes = {
        "DisplayName": "Bücher", "SignatureVersion": "2", "KmsMasterKeyId": "alias/aws/sns",
        "TracingConfig": "Active", "MaximumMessageSize": "2048",
    }
    for node, (name, value) in enumerate(changes.items()):
        cluster.sns(node).set_topic_attributes(TopicArn=arn, AttributeName=name, AttributeValue=value)
    shown = attributes_of(cluster.sns(2), arn)
    equal({name: shown[name] for name in changes}, changes, "attributes")
    cluster.sns(0).set_topic_attributes(TopicArn=arn, AttributeName="KmsMasterKeyId", AttributeValue="")
    assert "KmsMasterKeyId" not in attributes_of(cluster.sns(1), arn)


@check
def policies_of_topics(cluster):
    """a topic has a policy from the start; permissions are statements of it, and go again"""
    arn = cluster.topic("policy")
    default = json.loads(attributes_of(cluster.sns(1), arn)["Policy"])
    equal([one["Sid"] for one in default["Statement"]], ["__default_statement_ID"], "labels")
    permission = {
        "TopicArn": arn, "Label": "partner", "AWSAccountId": ["111122223333"], "ActionName": ["Publish"],
    }
    cluster.sns(0).add_permission(**permission)
    wrong(cluster.sns(1).add_permission, "Statement already exists", **permission)
    statement = json.loads(attributes_of(cluster.sns(2), arn)["Policy"])["Statement"][1]
    expected = {
        "Sid": "partner", "Effect": "Allow", "Principal": {"AWS": "arn:aws:iam::111122223333:root"},
        "Action": "SNS:Publish", "Resource": arn,
    }
    equal(statement, expected, "statement")
    cluster.sns(1).remove_permission(TopicArn=arn, Label="partner")
    equal(json.loads(attributes_of(cluster.sns(2), arn)["Policy"]), default, "policy")


@check
def tags_of_topics(cluster):
    """what one node adds, the next one shows and replaces; unknown keys go silently"""
    arn = cluster.topic("tags")

    def tags(node):
        listed = cluster.sns(node).list_tags_for_resource(ResourceArn=arn)["Tags"]
        return {tag["Key"]: tag["Value"] for tag in listed}

    equal(tags(1), {}, "tags of a new topic")
    several = [{"Key": "team", "Value": "shop"}, {"Key": "Team", "Value": ""}]
    cluster.sns(0).tag_resource(ResourceArn=arn, Tags=several)
    cluster.sns(1).tag_resource(ResourceArn=arn, Tags=[{"Key": "team", "Value": "yard"}])
    equal(tags(2), {"team": "yard", "Team": ""}, "tags")
    cluster.sns(2).untag_resource(ResourceArn=arn, TagKeys=["team", "never"])
    equal(tags(0), {"Team": ""}, "tags")


@check
def topics_are_listed_in_pages(cluster):
    """100 a page, each topic once; a token is good for its own list only"""
    sns = [client(endpoint, LONELY, service="sns") for endpoint in cluster.endpoints]
    stem = cluster.name("page")
    names = [f"{stem}-{number:03}" for number in range(101)]
    try:
        arns = [sns[n % len(sns)].create_topic(Name=name)["TopicArn"] for n, name in enumerate(names)]
        found = pages(sns[-1].list_topics, "Topics")
        equal([len(page) for page in found], [100, 1], "topics on the pages")
        equal([topic["TopicArn"] for page in found for topic in page], arns, "topics")
        token = sns[0].list_topics()["NextToken"]
        wrong(sns[0].list_subscriptions, "NextToken", NextToken=token)
        wrong(sns[0].list_topics, "NextToken", NextToken="made up")
    finally:
        for page in pages(sns[0].list_topics, "Topics"):
            for topic in page:
                sns[0].delete_topic(TopicArn=topic["TopicArn"])


def attributes_of(sns, arn):
    return sns.get_topic_attributes(TopicArn=arn)["Attributes"]


@check
def topics_have_no_data_protection_policy(cluster):
    """an empty policy is accepted, because Terraform sends it to remove one"""
    sns = cluster.sns(0)
    created = sns.create_topic(Name=cluster.name("unprotected"), DataProtectionPolicy="")
    topic = cluster.remember_topic(created["TopicArn"])
    sns.put_data_protection_policy(ResourceArn=topic, DataProtectionPolicy="")
    equal(sns.get_data_protection_policy(ResourceArn=topic).get("DataProtectionPolicy"), None, "policy")
