"""Push platforms whose services Millrace cannot reach."""

from sns.clients import wrong
from support.cluster import check, equal, rejected


@check
def applications_of_other_platforms(cluster):
    """any credentials will do, endpoints work, and no message is accepted for them"""
    topic = cluster.topic("apps")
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
        reason = f"Reason: Millrace cannot deliver to the Platform {platform}"
        wrong(cluster.sns(2).publish, f"TargetArn {reason}", TargetArn=endpoint, Message="alone")
        wrong(cluster.sns(0).subscribe, f"Endpoint {reason}", TopicArn=topic, Protocol="application", Endpoint=endpoint)
        cluster.sns(0).delete_platform_application(**app)
    change = cluster.sns(0).set_platform_application_attributes
    rejected("NotFound", change, status=404, **app, Attributes={"Colour": "blue"})
