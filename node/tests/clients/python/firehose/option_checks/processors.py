"""De-aggregation, functions, dynamic partitioning and source backup."""

import gzip

from aws_kinesis_agg.aggregator import AggRecord

from support.cluster import check, equal, rejected

from .streams import NEWLINE, ROLE, UPPERCASE, each, jq, ok
from .streams import partitioning, processing, processor, raw

BY_ID = "data/!{partitionKeyFromQuery:id}/"


def recording(events, answer=UPPERCASE):
    return lambda event: events.append(event) or answer(event)


@check
def function_results(cluster):
    """Each record has its own result. The backup has all records as they arrived."""
    failing = {
        b"failed": ([{"result": "ProcessingFailed"}], "ProcessingFailedStatus"),
        b"missing": ([], "MissingRecordId"),
        b"twice": ([ok(b"x")] * 2, "DuplicatedRecordId"),
        b"garbled": ([{"result": "Ok", "data": "?"}], "JsonProcessingException"),
    }
    results = {data: entries for data, (entries, _) in failing.items()}
    results.update({b"dropped": [{"result": "Dropped"}], b"good": [ok(b"changed")]})
    function = cluster.function(each(lambda data: results[data.strip()]))
    backup = cluster.bucket(CompressionFormat="GZIP")
    options = {"S3BackupMode": "Enabled", "S3BackupConfiguration": backup}
    stream = cluster.stream(**options, **processing(function, NEWLINE))
    equal(stream.put(*(data + b" " for data in results)).lines(1), [b"changed"])
    for data, line in stream.errors("processing-failed", len(failing)).items():
        equal((line["errorCode"], line["attemptsMade"]), (f"Lambda.{failing[data.strip()][1]}", 1))
        equal(line["lambdaArn"], function["Parameters"][0]["ParameterValue"])
    kept = stream.read(6, lambda found: gzip.decompress(found.body).split(), bucket=backup)
    equal(sorted(kept), sorted(results))


@check
def function_retries(cluster):
    """A failed call is repeated NumberOfRetries times. A malformed result is final."""
    for answer, code, attempts in [
        ((200, {"errorType": "KeyError"}), "FunctionError", 2),
        ((404, {}), "ResourceNotFound", 2),
        ((200, "nonsense"), "JsonProcessingException", 1),
        ((200, {"records": [], "padding": "x" * 7_000_000}), "JsonProcessingException", 1),
    ]:
        events = []
        function = cluster.function(recording(events, lambda _: answer), NumberOfRetries="1")
        line = cluster.stream(**processing(function)).put(b"a").errors("processing-failed", 1)[b"a"]
        equal((line["errorCode"], line["attemptsMade"]), (f"Lambda.{code}", attempts))
        assert len(events) >= attempts, events
    failures = [(500, {})] * 2
    function = cluster.function(lambda event: failures.pop() if failures else UPPERCASE(event))
    equal(cluster.stream(**processing(function)).put(b"a").lines(1), [b"A"])


@check
def function_buffers(cluster):
    """A function is called when its buffer is full or its interval has passed."""
    events = []
    function = cluster.function(recording(events), BufferSizeInMBs="0.2")
    cluster.stream(**processing(function, NEWLINE)).put(*[b"a" * 100_000] * 6).lines(6)
    assert max(len(event["records"]) for event in events) <= 2

    def waiting(seconds):
        function = cluster.function(
            UPPERCASE, BufferSizeInMBs="0.2", BufferIntervalInSeconds=seconds
        )
        return cluster.stream(**processing(function, NEWLINE)).put(b"a")

    slow = waiting("900")
    waiting("2").lines(1)
    equal(list(slow.objects()), [])
    slow.put(b"b" * 300_000).lines(2)


@check
def function_role(cluster):
    """Records wait until the processor's own role may invoke the function."""
    role, events = cluster.name("role"), []
    function = cluster.function(recording(events), RoleArn=cluster.role(role))
    backup = cluster.bucket(BufferingHints={"SizeInMBs": 1, "IntervalInSeconds": 1})
    options = {"S3BackupMode": "Enabled", "S3BackupConfiguration": backup}
    stream = cluster.stream(**options, **processing(function)).put(b"a")
    stream.read(1, bucket=backup)
    equal(events, [])
    cluster.allow(role, "lambda:InvokeFunction")
    equal(stream.lines(1), [b"A"])


@check
def a_record_may_grow(cluster):
    """A function's result may be larger than any record that can be put."""
    function = cluster.function(each(lambda data: [ok(data * 4_000_000)]))
    [found] = cluster.stream(**processing(function)).put(b"a").read(1)
    assert found.body == b"a" * 4_000_000


@check
def kpl_aggregates(cluster):
    """Aggregates from Kinesis are always split. A function sees where each part comes from."""
    name, events = cluster.name("source"), []
    cluster.kinesis.create_stream(StreamName=name, ShardCount=1)
    cluster.kinesis.get_waiter("stream_exists").wait(StreamName=name, WaiterConfig={"Delay": 1})
    arn = f"arn:aws:kinesis:us-east-1:000000000000:stream/{name}"
    source = {
        "DeliveryStreamType": "KinesisStreamAsSource",
        "KinesisStreamSourceConfiguration": {"KinesisStreamARN": arn, "RoleARN": ROLE},
    }
    plain = cluster.stream(source)
    transformed = cluster.stream(source, **processing(cluster.function(recording(events))))
    aggregate = AggRecord()
    for key in "ab":
        aggregate.add_user_record(key, f"{key}\n")
    key, _, data = aggregate.get_contents()
    put = cluster.kinesis.put_record(StreamName=name, PartitionKey=key, Data=data)
    equal((plain.lines(2), transformed.lines(2)), ([b"a", b"b"], [b"A", b"B"]))
    names = ["deliveryStreamArn", "sourceKinesisStreamArn", "region"]
    equal([events[-1][name] for name in names], [transformed.arn, arn, "us-east-1"])
    origin = events[-1]["records"][-1]["kinesisRecordMetadata"]
    names = ["shardId", "sequenceNumber", "subsequenceNumber", "partitionKey"]
    equal([origin[name] for name in names], [put["ShardId"], put["SequenceNumber"], 1, "b"])


@check
def multi_record_deaggregation(cluster):
    """Each part finds its own partition. More than 500 parts are an error."""
    for separator, rule in [
        (b" ", {"SubRecordType": "JSON"}),
        (b"####", {"SubRecordType": "DELIMITED", "Delimiter": "IyMjIw=="}),
    ]:
        split = processor("RecordDeAggregation", **rule)
        stream = cluster.stream(**partitioning(BY_ID, split, jq("{id}"), NEWLINE))
        one, two = raw({"id": 1}), raw({"id": 2})
        too_many = separator.join([one] * 501)
        stream.put(too_many, separator.join([one, two, one]))
        equal(stream.lines(2, prefix="data/1/"), [one, one])
        equal(stream.lines(1, prefix="data/2/"), [two])
        equal(list(stream.errors("processing-failed", 1)), [too_many])


@check
def very_many_parts(cluster):
    """A batch with too many parts is processed in smaller ones."""
    split = processor("RecordDeAggregation", SubRecordType="JSON")
    stream = cluster.stream(**partitioning(BY_ID, split, jq("{id: 1}"), NEWLINE))
    stream.put(*[b"{}" * 500] * 132).lines(66_000)


@check
def keys_from_function_and_jq(cluster):
    """JQ reads the function's output, and both supply keys."""
    keys = {"partitionKeys": {"kind": "order"}}
    function = cluster.function(each(lambda data: [ok(b'{"at": %s}' % data, metadata=keys)]))
    prefix = "data/!{partitionKeyFromLambda:kind}/day=!{partitionKeyFromQuery:day}/"
    options = partitioning(prefix, function, jq('{day: .at | strftime("%Y-%m-%d")}'))
    [found] = cluster.stream(**options).put(1_580_702_706).read(1)
    equal(found.key.rpartition("/")[0], "data/order/day=2020-02-03")


@check
def keys_of_jq_1_6(cluster):
    """Later versions of jq give other partitions for these. `tests/firehose_jq.rs` compares many more."""
    keys = {
        "second": ("(.ms / 1000 % 60)", "10"),
        "day": ('(.time[0:10] // "unknown")', "unknown"),
        "hour": ('.at | strptime("%Y-%m-%dT%H:%M:%S%Z") | strftime("%H")', "08"),
        "date": ("(.ms / 1000 | todate)", "2026-03-07T08:09:10Z"),
    }
    prefix = "".join(f"!{{partitionKeyFromQuery:{name}}}/" for name in keys)
    query = ", ".join(f"{name}: {expression}" for name, (expression, _) in keys.items())
    stream = cluster.stream(**partitioning(f"data/{prefix}", jq(f"{{{query}}}")))
    [found] = stream.put({"ms": 1_772_870_950_123, "at": "2026-03-07T08:09:10Z"}).read(1, prefix="")
    equal(found.key.split("/")[1:-1], [key for _, key in keys.values()])


@check
def records_without_keys(cluster):
    """A record without a usable key goes to the error prefix."""
    errors = "errors/!{firehose:error-output-type}/!{timestamp:yyyy}/"
    stream = cluster.stream(ErrorOutputPrefix=errors, **partitioning(BY_ID, jq("{id: .id}")))
    bad = [b"text", b"[" * 1_000_000]
    bad += [raw({"id": key}) for key in [None, "", [], "..", "\0", "x" * 2_000]]
    equal(stream.put(*bad, {"id": "é &+"}).read(1)[0].key.split("/")[1], "é &+")
    lines = stream.errors("metadata-extraction-failed", len(bad))
    codes = {lines[data]["errorCode"] for data in bad}
    equal(codes, {"DynamicPartitioning.MetadataExtractionFailed"})


@check
def keys_that_the_store_would_change(cluster):
    """SeaweedFS does not keep `//`. Such a prefix is rejected, and such a partition goes to the error prefix."""
    for options in ({"Prefix": "/data/"}, {"ErrorOutputPrefix": "errors//"}):
        assert "leading slash" in rejected("InvalidArgumentException", cluster.stream, **options)
    stream = cluster.stream(**partitioning(BY_ID, jq("{id: .id}")))
    update = {"DeliveryStreamName": stream.name, "CurrentDeliveryStreamVersionId": "1"}
    update |= {"DestinationId": "destinationId-000000000001", "ExtendedS3DestinationUpdate": {"Prefix": "/" + BY_ID}}
    assert "leading slash" in rejected("InvalidArgumentException", cluster.firehose.update_destination, **update)
    [line] = stream.put({"id": "/aws/lambda/f"}).errors("processing-failed", 1).values()
    equal(line["errorCode"], "S3.KeyRejected")


@check
def unsupported_processors(cluster):
    """They are rejected when the stream is created."""
    for word, options in [
        ("env/0", partitioning(BY_ID, jq("{id: env.HOME}"))),
        ("parentheses", partitioning(BY_ID, jq("{id: .id // 0}"))),
        ("syntax", partitioning(BY_ID, jq("{id: "))),
        ("Decompression", processing(processor("Decompression"))),
    ]:
        message = rejected("InvalidArgumentException", cluster.stream, **options)
        assert word in message, message
