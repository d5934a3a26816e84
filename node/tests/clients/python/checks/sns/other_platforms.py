"""Push platforms whose services Millrace cannot reach."""

import json

from cluster import check, equal, one, rejected


@check
def applications_of_other_platforms(cluster):
    """any credentials will do, endpoints work, and a delivery ends as a dead letter"""
    topic, dead = cluster.topic("apps"), cluster.queue("dead")
    credentials = {"PlatformPrincipal": "principal", "PlatformCredential": "credential"}
    for platform in ["ADM", "WNS", "MPNS", "BAIDU"]:
        new = {"Name": cluster.name("app"), "Platform": platform, "Attributes": credentials}
        app = {"PlatformApplicationArn": cluster.sns(0).create_platform_application(**new)["PlatformApplicationArn"]}
        equal(cluster.sns(1).get_platform_application_attributes(**app)["Attributes"], {"Enabled": "true"}, platform)
        own = {"ChannelId": "t", "UserId": "u"} if platform == "BAIDU" else {}
        endpoint = cluster.sns(2).create_platform_endpoint(**app, Token="t", Attributes=own)["EndpointArn"]
        cluster.sns(0).set_endpoint_attributes(EndpointArn=endpoint, Attributes={"CustomUserData": "d"})
        shown = cluster.sns(1).get_endpoint_attributes(EndpointArn=endpoint)["Attributes"]
        equal(shown, {"Token": "t", "Enabled": "true", "CustomUserData": "d"} | own, platform)
        assert cluster.sns(2).publish(TargetArn=endpoint, Message="alone")["MessageId"]
        if platform == "ADM":
            redrive = {"RedrivePolicy": json.dumps({"deadLetterTargetArn": cluster.arn(dead)})}
            cluster.sns(0).subscribe(TopicArn=topic, Protocol="application", Endpoint=endpoint, Attributes=redrive)
            cluster.sns(1).publish(TopicArn=topic, Message="undeliverable \x1b")
            equal(one(cluster.node(2), dead, wait=20)["Body"], "undeliverable \ufffd", "dead letter")
        cluster.sns(0).delete_platform_application(**app)
    change = cluster.sns(0).set_platform_application_attributes
    rejected("NotFound", change, status=404, **app, Attributes={"Colour": "blue"})
