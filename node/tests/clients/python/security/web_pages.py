#!/usr/bin/env python3
"""The requests of browsers and other clients, as raw HTTP: web_pages.py URL.

The URL is that of `millrace dev --cors-origins https://app.example`.
"""

import contextlib
import http.client
import urllib.parse

from support.cluster import check, client, equal, main

BROWSER = {"User-Agent": "Mozilla/5.0", "Accept-Language": "en"}
VISIT = BROWSER | {"Upgrade-Insecure-Requests": "1"}
REBOUND = {"Host": "evil.example:4566"}
ADMIN_PORT = 2
FORM = {"Content-Type": "application/x-www-form-urlencoded"}
READS = [
    "/?Action=ListQueues",
    "/2015-03-31/functions",
    "/bucket/key?AWSAccessKeyId=a&Signature=a&Expires=99999999999",
    "/hls/v1/getHLSMasterPlaylist.m3u8",
    "/_function-code/a",
    "/_millrace/console/",
    "/_millrace/dev",
    "/_millrace/inbox",
    "/health",
]
WRITES = [
    ("POST", "/?Action=CreateTopic&Name=page", {}),
    ("POST", "/", {"X-Amz-Target": "DynamoDB_20120810.ListTables"}),
    ("POST", "/2015-03-31/functions", {}),
    ("POST", "/getImages", {}),
    ("POST", "/putMedia", {}),
    ("PUT", "/bucket?AWSAccessKeyId=a&Signature=a&Expires=99999999999", {}),
    ("DELETE", "/_millrace/inbox", {}),
    ("POST", "/_millrace/dev/nodes/1/start", {}),
    ("OPTIONS", "/", {"Access-Control-Request-Method": "POST"}),
]


def send(cluster, method, path, headers, body=None, port_offset=0):
    url = urllib.parse.urlsplit(cluster.endpoints[0])
    with contextlib.closing(http.client.HTTPConnection(url.hostname, url.port + port_offset, timeout=60)) as connection:
        connection.request(method, path, body, headers)
        response = connection.getresponse()
        return response.status, response.getheader("Access-Control-Allow-Origin"), response.read().decode()


def is_rejected(cluster, *request, **options):
    """The message tells this rejection from a service's own."""
    status, shared_with, text = send(cluster, *request, **options)
    assert (status, shared_with) == (403, None) and " --" in text, f"{request}: {status} {text[:200]}"


def is_served(cluster, *request, **options):
    status, shared_with, text = send(cluster, *request, **options)
    assert status == 200, f"{request}: {status} {text[:200]}"
    return shared_with


@check
def foreign_origins(cluster):
    """No route serves a foreign origin, with or without DNS rebinding."""
    origins = ["https://evil.example", "null", "http://localhost.evil.example", "http://10.0.0.7", "http://app.example"]
    for page in [{"Origin": origin} for origin in origins] + [REBOUND | {"Origin": "http://evil.example:4566"}]:
        for method, path, headers in WRITES + [("GET", path, {}) for path in READS]:
            is_rejected(cluster, method, path, page | headers)


@check
def rebound_reads(cluster):
    """A same-origin GET has no Origin, and some browsers let the page forge an SDK's headers."""
    forged = {"User-Agent": "Boto3/1", "Accept-Language": "", "Authorization": "AWS4-HMAC-SHA256 Credential=a"}
    for headers in BROWSER, VISIT, forged, BROWSER | {"Referer": "http://evil.example:4566/"}:
        for path in READS:
            is_rejected(cluster, "GET", path, REBOUND | headers)


@check
def embedded_urls(cluster):
    """Images, scripts and frames send no Origin, and no Sec-Fetch-Site except to loopback."""
    frame = VISIT | {"Sec-Fetch-Site": "cross-site", "Sec-Fetch-Dest": "iframe"}
    for headers in BROWSER | {"Host": "10.0.0.7:4566"}, BROWSER | {"Referer": "https://evil.example/"}, frame:
        for path in READS:
            is_rejected(cluster, "GET", path, headers)


@check
def links(cluster):
    """A link or a redirect calls no action, but a subscription's own link works."""
    name = cluster.name("link")
    for headers in VISIT, VISIT | {"Sec-Fetch-Site": "none"}, VISIT | {"Referer": "http://localhost:3000/"}:
        is_rejected(cluster, "GET", f"/?Action=CreateQueue&QueueName={name}", headers)
    is_rejected(cluster, "POST", "/", VISIT | FORM, f"Action=CreateQueue&QueueName={name}")
    assert "QueueUrls" not in cluster.node(0).list_queues(QueueNamePrefix=name)
    sns = client(cluster.endpoints[0], service="sns")
    queue = cluster.node(0).get_queue_attributes(QueueUrl=cluster.queue("link"), AttributeNames=["QueueArn"])
    topic = sns.create_topic(Name=name)["TopicArn"]
    arn = sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=queue["Attributes"]["QueueArn"])["SubscriptionArn"]
    is_served(cluster, "GET", f"/?Action=Unsubscribe&SubscriptionArn={arn}", VISIT)


@check
def the_admin_port(cluster):
    """A rebound page cannot read the status, but a person and Prometheus can."""
    for path in "/status", "/metrics":
        is_rejected(cluster, "GET", path, REBOUND | BROWSER, port_offset=ADMIN_PORT)
        is_served(cluster, "GET", path, VISIT, port_offset=ADMIN_PORT)
        is_served(cluster, "GET", path, REBOUND, port_offset=ADMIN_PORT)


@check
def trusted_pages(cluster):
    """Pages on localhost and listed pages may call under any host name. The console may call its own node."""
    for origin in "http://localhost:3000", "http://127.0.0.1:8080", "http://[::1]", "http://a.localhost", "https://app.example":
        page = BROWSER | {"Host": "queues.example"}
        equal(is_served(cluster, "POST", "/", page | FORM | {"Origin": origin}, "Action=ListQueues"), origin)
        is_served(cluster, "GET", "/_millrace/inbox", page | {"Referer": f"{origin}/page"})
    for host in "10.0.0.7:4566", "[fd00::7]:4566", "millrace:4566", "app.example:4566":
        is_served(cluster, "GET", "/_millrace/console/", VISIT | {"Host": host})
        is_served(cluster, "GET", "/_millrace/dev", BROWSER | {"Host": host, "Referer": f"http://{host}/_millrace/console/"})
        is_served(cluster, "POST", "/?Action=ListQueues", BROWSER | {"Host": host, "Origin": f"http://{host}"})


@check
def other_clients(cluster):
    """Programs may use any host name, also those that send some of a browser's headers."""
    node_js = {"User-Agent": "node", "Accept-Language": "*", "Sec-Fetch-Mode": "cors"}
    powershell = {"User-Agent": "Mozilla/5.0 (Windows NT 10.0) PowerShell/7.4"}
    for headers in {}, {"User-Agent": "curl/8"}, node_js, powershell:
        for method in "GET", "POST":
            is_served(cluster, method, "/?Action=ListQueues", headers | {"Host": "queues.example"})
    apple = {"User-Agent": "app CFNetwork", "Accept-Language": "en"}
    is_served(cluster, "POST", "/?Action=ListQueues", apple | {"Host": "queues.example"})
    is_served(cluster, "GET", "/2015-03-31/functions", apple)


if __name__ == "__main__":
    main()
