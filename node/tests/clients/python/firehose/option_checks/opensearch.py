"""OpenSearch as a destination, with a stand-in. `.ci/opensearch` uses the real one."""

import base64
import datetime
import json

from support.cluster import check, equal

from .streams import AT_ONCE, ROLE, Stream, each, ok, processing

BULK = "/_bulk?filter_path=items.*.status,items.*.error"
FAILED = "AmazonOpenSearchService-failed"
NO_RETRIES = {"RetryOptions": {"DurationInSeconds": 0}}


def documents(request):
    """The actions of a request, by their document's line."""
    assert request.body.endswith("\n"), request.body
    lines = request.body.split("\n")[:-1]
    return {source: json.loads(action)["index"] for action, source in zip(lines[::2], lines[1::2], strict=True)}


def items(status_of):
    """An answer with an item for each document."""

    def item(source):
        status = status_of(source)
        return {"index": {"status": status, **({"error": {"type": f"error_{status}"}} if status > 299 else {})}}

    return lambda request: (200, {"items": [item(source) for source in documents(request)]})


def to_search(cluster, answer=items(lambda _: 201), **options):
    """Returns a stream, and a function that waits for its next request."""
    path, bucket = "/" + cluster.name("search"), cluster.bucket()
    cluster.http.answers[path + BULK] = answer
    destination = {
        "ClusterEndpoint": f"http://writer:se%2Fcret@127.0.0.1:{cluster.port}{path}/",
        "IndexName": "orders",
        "BufferingHints": AT_ONCE,
        "RoleARN": ROLE,
        "S3Configuration": bucket,
        **options,
    }
    stream = Stream(cluster, bucket, AmazonopensearchserviceDestinationConfiguration=destination)
    return stream, lambda: cluster.http.notes.take(lambda request: request.path == path + BULK)


@check
def opensearch_requests(cluster):
    """A request has the credentials, and each processed record on one line. AllDocuments keeps the originals."""
    function = cluster.function(each(lambda data: [ok(b'{\n"n": %s}\n' % data)]))
    no_ids = {"DefaultDocumentIdFormat": "NO_DOCUMENT_ID"}
    options = {"S3BackupMode": "AllDocuments", "IndexRotationPeriod": "NoRotation", "DocumentIdOptions": no_ids}
    stream, next_request = to_search(cluster, **options, **processing(function))
    stream.put(b"1")
    request = next_request()
    equal(documents(request), {'{ "n": 1}': {"_index": "orders"}})
    equal(request.headers["authorization"], "Basic " + base64.b64encode(b"writer:se/cret").decode())
    equal((request.headers["host"], request.headers["content-type"]), (f"127.0.0.1:{cluster.port}", "application/x-ndjson"))
    equal(stream.lines(1), [b"1"])


@check
def opensearch_rotation(cluster):
    """An index is named by its record's arrival, in UTC. A week belongs to the year of its Saturday."""
    def week(time):
        saturday = time + datetime.timedelta(days=(5 - time.weekday()) % 7)
        return f"{saturday.year}-w{(saturday.timetuple().tm_yday + 6) // 7:02}"

    periods = {"OneHour": "{:%Y-%m-%d-%H}".format, None: "{:%Y-%m-%d}".format, "OneWeek": week, "OneMonth": "{:%Y-%m}".format}
    rotation = lambda period: {"IndexRotationPeriod": period} if period else {}
    streams = [to_search(cluster, items(lambda _: 400), **rotation(period))[0].put({}) for period in periods]
    for stream, suffix in zip(streams, periods.values()):
        line = stream.errors(FAILED, 1)[b"{}"]
        arrival = datetime.datetime.fromtimestamp(line["arrivalTimestamp"] // 1_000, datetime.UTC)
        equal(line["osIndexName"], f"orders-{suffix(arrival)}")


@check
def opensearch_items(cluster):
    """Only throttled documents keep a request going. Others that fail go to the bucket, and none adds an action."""
    statuses = {'"good"': [201], '"busy"': [429, 503, 200], '"bad"': [400]}
    answer = items(lambda source: statuses[source].pop(0) if statuses[source][1:] else statuses[source][0])
    stream, next_request = to_search(cluster, answer)
    unsent = {b" \n": "EmptyRecordException", b"\xff": "InvalidEncodingException", b'{}\n{"delete": {}}': "OS.MalformedData"}
    lines = stream.put("good", *unsent, "busy", "bad").errors(FAILED, 4)
    first, second, third = (documents(next_request()) for _ in range(3))
    equal((list(first), len({action["_id"] for action in first.values()})), (list(statuses), 3))
    assert second == third and second['"busy"'] == first['"busy"'] and '"good"' not in second, (first, second, third)
    for data, code in unsent.items():
        equal((lines[data]["errorCode"], lines[data]["attemptsMade"], "osIndexName" in lines[data]), (code, 0, False))
    line, action = lines[b'"bad"'], first['"bad"']
    equal([line[f"os{name}"] for name in ("DocumentId", "IndexName", "TypeName")], [action["_id"], action["_index"], None])
    equal((line["errorCode"], json.loads(line["errorMessage"])), ("OS.ServiceException", {"type": "error_400"}))


@check
def opensearch_updates(cluster):
    """A request that has begun keeps its index and ids. A description that is sent back keeps the password."""
    status = [503]
    stream, next_request = to_search(cluster, items(lambda _: status[0]), IndexRotationPeriod="NoRotation")
    stream.put(1)
    first = next_request()
    described = cluster.firehose.describe_delivery_stream(DeliveryStreamName=stream.name)["DeliveryStreamDescription"]
    (destination,) = described["Destinations"]
    url = destination["AmazonopensearchserviceDestinationDescription"]["ClusterEndpoint"]
    cluster.firehose.update_destination(
        DeliveryStreamName=stream.name,
        CurrentDeliveryStreamVersionId="1",
        DestinationId=destination["DestinationId"],
        AmazonopensearchserviceDestinationUpdate={"ClusterEndpoint": url, "IndexName": "new"},
    )
    stream.settle()
    status[0] = 201
    stream.put(2)
    while "2" not in documents(request := next_request()):
        equal(documents(request), documents(first))
    equal((documents(request)["2"]["_index"], request.headers["authorization"]), ("new", first.headers["authorization"]))


@check
def opensearch_failures(cluster):
    """No other answer than a success for each document counts as one. No error quotes the credentials."""
    created, mismatch = {"index": {"status": 201}}, "OS.ResponseEntryCountMismatch"
    rows = [
        ("403", items(lambda _: 403)),
        ("OS.AccessDenied", lambda request: (401, {"error": request.headers["authorization"]})),
        ("OS.ServiceException", lambda _: (413, {"items": [created]})),
        (mismatch, lambda _: (200, {"errors": False})),
        (mismatch, lambda _: (200, {"items": [created] * 2})),
        (mismatch, lambda _: (200, {"items": [{"index": {"status": 1 << 70}}]})),
        (mismatch, lambda _: (200, {"items": [created], "padding": " " * (2 << 20)})),
    ]
    streams = [(code, to_search(cluster, answer, **NO_RETRIES)[0].put({})) for code, answer in rows]
    closed = to_search(cluster, ClusterEndpoint="http://writer:secret@127.0.0.1:1", RetryOptions={"DurationInSeconds": 1})
    for code, stream in [*streams, ("OS.ConnectionReset", closed[0].put({}))]:
        line = stream.errors(FAILED, 1)[b"{}"]
        equal(line["errorCode"], code)
        assert "Basic" not in line["errorMessage"] and "cret" not in line["errorMessage"], line
