"""HTTP endpoints as destinations."""

import base64
import json

from support.cluster import check, equal

from .streams import AT_ONCE, ROLE, UPPERCASE, Stream, processing


def acknowledge(body):
    return 200, {"requestId": body["requestId"], "timestamp": body["timestamp"]}


def to_endpoint(cluster, answer=acknowledge, **options):
    """Returns a stream, and a function that waits for its next request."""
    path, bucket = "/" + cluster.name("endpoint"), cluster.bucket()
    cluster.http.answers[path] = lambda request: answer(json.loads(request.body))
    endpoint = {"Url": f"http://127.0.0.1:{cluster.port}{path}", "AccessKey": "secret"}
    destination = {
        "EndpointConfiguration": endpoint,
        "BufferingHints": AT_ONCE,
        "RoleARN": ROLE,
        "S3Configuration": bucket,
        **options,
    }
    stream = Stream(cluster, bucket, HttpEndpointDestinationConfiguration=destination)
    return stream, lambda: cluster.http.notes.take(lambda request: request.path == path)


def records(request):
    return [base64.b64decode(record["data"]) for record in json.loads(request.body)["records"]]


def moves_on(stream, next_request):
    """Demands that a new record is sent. A new leader may first repeat the previous request."""
    stream.put(b"next")
    assert any(records(next_request()) == [b"next"] for _ in range(4)), "the stream is stuck"


@check
def endpoint_requests(cluster):
    """A request has AWS's headers and the processed records. AllData keeps the originals."""
    attributes = [{"AttributeName": "city", "AttributeValue": "Zürich"}]
    stream, next_request = to_endpoint(
        cluster,
        RequestConfiguration={"ContentEncoding": "GZIP", "CommonAttributes": attributes},
        S3BackupMode="AllData",
        **processing(cluster.function(UPPERCASE)),
    )
    stream.put(b"a\xff")
    request = next_request()
    equal(records(request), [b"A\xff"])
    for name, value in {
        "content-type": "application/json",
        "content-encoding": "gzip",
        "x-amz-firehose-protocol-version": "1.0",
        "x-amz-firehose-request-id": json.loads(request.body)["requestId"],
        "x-amz-firehose-source-arn": stream.arn,
        "x-amz-firehose-access-key": "secret",
        "x-amz-firehose-common-attributes": r'{"commonAttributes":{"city":"Z\u00fcrich"}}',
    }.items():
        equal(request.headers.get(name), value, name)
    equal(stream.lines(1), [b"a\xff"])


@check
def endpoint_retries(cluster):
    """A request keeps its id until it is acknowledged. Then nothing goes to the bucket."""
    failures = [(503, {}), (200, {"requestId": "other", "timestamp": 1})]
    stream, next_request = to_endpoint(
        cluster, lambda body: failures.pop() if failures else acknowledge(body)
    )
    stream.put(b"a")
    requests = [next_request() for _ in range(3)]
    equal([records(request) for request in requests], [[b"a"]] * 3)
    equal(len({request.headers["x-amz-firehose-request-id"] for request in requests}), 1)
    moves_on(stream, next_request)
    equal(list(stream.objects(prefix="")), [])


@check
def endpoint_failures(cluster):
    """After the retry duration, records go to the error prefix with the endpoint's message."""
    answer = 401, {"errorMessage": "wrong key: secret"}
    stream, _ = to_endpoint(cluster, lambda _: answer, RetryOptions={"DurationInSeconds": 1})
    line = stream.put(b"a").errors("http-endpoint-failed", 1)[b"a"]
    equal((line["errorCode"], line["subsequenceNumber"]), ("HttpEndpoint.DestinationException", 0))
    assert line["errorMessage"].endswith("wrong key: ***") and line["dataId"], line


@check
def endpoint_too_large(cluster):
    """The status 413 is not retried."""
    stream, next_request = to_endpoint(cluster, lambda _: (413, {}))
    stream.put(b"a")
    equal(records(next_request()), [b"a"])
    moves_on(stream, next_request)
