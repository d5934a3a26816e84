"""JSON to Parquet, Avro and CSV, read back with pyarrow and fastavro."""

import datetime
import io
from decimal import Decimal

import fastavro
import pyarrow as pa
import pyarrow.csv
import pyarrow.parquet as pq

from support.cluster import check, equal, rejected

from .streams import ROLE, jq, partitioning, raw

TIME = datetime.datetime(2020, 2, 3, 4, 5, 6, 123_000, datetime.timezone.utc)
PAIR = pa.struct({"x": pa.int32(), "y": pa.list_(pa.string())})
# Hive's type, Arrow's type, the value in JSON, and the value that readers return.
FLAT = [
    ("boolean", pa.bool_(), True, True),
    ("tinyint", pa.int8(), -128, -128),
    ("smallint", pa.int16(), 32_767, 32_767),
    ("int", pa.int32(), "7", 7),
    ("bigint", pa.int64(), 2**63 - 1, 2**63 - 1),
    ("float", pa.float32(), 0.5, 0.5),
    ("double", pa.float64(), 0.1, 0.1),
    ("decimal(9,2)", pa.decimal128(9, 2), -12.345, Decimal("-12.35")),
    ("decimal(38,0)", pa.decimal128(38, 0), 10**38 - 1, Decimal(10**38 - 1)),
    ("string", pa.string(), 'é, "\n', 'é, "\n'),
    ("string", pa.string(), "", ""),
    ("varchar(2)", pa.string(), "abc", "ab"),
    ("date", pa.date32(), "2020-02-03", TIME.date()),
    ("timestamp", pa.timestamp("us", "UTC"), 1_580_702_706_123, TIME),
    ("timestamp", pa.timestamp("us", "UTC"), "2020-2-3 04:05:06.123", TIME),
    ("timestamp", pa.timestamp("us", "UTC"), "2020-02-03T04:05:06.123000009Z", TIME),
    ("string", pa.string(), {"Outer": [{"In": "A b"}]}, '{"outer":[{"in":"A b"}]}'),
]
ALL = FLAT + [
    ("binary", pa.binary(), "AP8=", b"\0\xff"),
    ("array<int>", pa.list_(pa.int32()), [1, None], [1, None]),
    ("map<string,int>", pa.map_(pa.string(), pa.int32()), {"k": 1, "K": 2}, {"k": 2}),
    ("struct<x:int,y:array<string>>", PAIR, {"Y": "a", "z": 1}, {"x": None, "y": ["a"]}),
    ("struct<x:int,y:array<string>>", PAIR, [4, "a", 0], {"x": 4, "y": ["a"]}),
    ("struct<x:int,y:array<string>>", PAIR, [4], {"x": 4, "y": None}),
    *[("array<struct<x:int,y:array<string>>>", pa.list_(PAIR), [{}], [{"x": None, "y": None}])] * 2,
]


def by_column(types, part):
    return {f"c{n}": row[part] for n, row in enumerate(types)}


def table_input(columns):
    columns = [{"Name": name, "Type": kind} for name, kind in columns.items()]
    return {"Name": "rows", "StorageDescriptor": {"Columns": columns}}


def converting(cluster, columns, to=None, reader=None, writer=None, version="LATEST", **options):
    """A stream with a new table."""
    database = cluster.name("database")
    cluster.glue.create_database(DatabaseInput={"Name": database})
    cluster.glue.create_table(DatabaseName=database, TableInput=table_input(columns))
    schema = {"RoleARN": ROLE, "DatabaseName": database, "TableName": "rows", "VersionId": version}
    conversion = {
        "SchemaConfiguration": schema,
        "InputFormatConfiguration": {"Deserializer": reader or {"OpenXJsonSerDe": {}}},
        "OutputFormatConfiguration": {"Serializer": writer or {"ParquetSerDe": {}}},
    }
    request = to and {"Tags": [{"Key": "millrace:format", "Value": to}]}
    stream = cluster.stream(request, DataFormatConversionConfiguration=conversion, **options)
    stream.database = database
    return stream


def parquet(found):
    return pq.ParquetFile(pa.BufferReader(found.body))


def rows(found):
    return parquet(found).read().to_pylist(maps_as_pydicts="strict")


def every_type(cluster, types, to, **options):
    """Converts one record with a full and an empty object. Returns the file and the due rows."""
    stream = converting(cluster, by_column(types, 0), to, **options)
    [found] = stream.put(raw(by_column(types, 2)) + b"\n{}").read(1)
    assert found.key.endswith(f".{to}"), found.key
    return found, [by_column(types, 3), dict.fromkeys(by_column(types, 3))]


@check
def parquet_types(cluster):
    """Every Hive type keeps its type and value. Missing members are null."""
    found, expected = every_type(cluster, ALL, "parquet")
    equal(parquet(found).schema_arrow, pa.schema(by_column(ALL, 1)))
    equal(rows(found), expected)


@check
def avro_types(cluster):
    """A tag chooses Avro, with the compression of ParquetSerDe."""
    for name, codec in [("SNAPPY", "snappy"), ("GZIP", "deflate"), ("UNCOMPRESSED", "null")]:
        writer = {"ParquetSerDe": {"Compression": name}}
        found, expected = every_type(cluster, ALL, "avro", writer=writer)
        reader = fastavro.reader(io.BytesIO(found.body))
        equal((reader.codec, list(reader)), (codec, expected))


@check
def csv_types(cluster):
    """A tag chooses CSV, in which null and the empty string differ."""
    found, expected = every_type(cluster, FLAT, "csv")
    options = pa.csv.ConvertOptions(
        column_types=by_column(FLAT, 1), strings_can_be_null=True, quoted_strings_can_be_null=False
    )
    table = pa.csv.read_csv(pa.BufferReader(found.body), convert_options=options)
    equal(table.to_pylist(), expected)


@check
def parquet_options(cluster):
    """Compression, dictionaries, the writer's version and the page size change the file."""
    expected = [{"a": f"{n:060}"} for n in range(4_000)]

    def column(**options):
        stream = converting(cluster, {"a": "string"}, writer={"ParquetSerDe": options})
        [found] = stream.put(b"".join(map(raw, expected))).read(1)
        assert rows(found) == expected, options
        return parquet(found).metadata.row_group(0).column(0)

    usual = column()
    equal((usual.compression, usual.has_dictionary_page), ("SNAPPY", False))
    other = column(Compression="GZIP", EnableDictionaryCompression=True)
    equal((other.compression, other.has_dictionary_page), ("GZIP", True))
    other = column(Compression="UNCOMPRESSED", WriterVersion="V2")
    equal(other.compression, "UNCOMPRESSED")
    equal(set(other.encodings) - set(usual.encodings), {"DELTA_BYTE_ARRAY"})
    # Each page has a header.
    assert column(PageSizeBytes=65_536).total_uncompressed_size > usual.total_uncompressed_size


@check
def openx_options(cluster):
    """Case, dots and mappings decide which key a column reads."""
    for options, expected in [
        ({}, [1, None, None]),
        ({"CaseInsensitive": False}, [None, None, None]),
        ({"ConvertDotsInJsonKeysToUnderscores": True}, [1, 2, None]),
        ({"ColumnToJsonKeyMappings": {"ts": "timestamp"}}, [1, None, 3]),
    ]:
        columns = dict.fromkeys(["id", "a_b", "ts"], "int")
        stream = converting(cluster, columns, reader={"OpenXJsonSerDe": options})
        [row] = stream.put({"ID": 1, "a.b": 2, "timestamp": 3}).read(1, rows)
        equal(list(row.values()), expected, options)


@check
def hive_reader_and_errors(cluster):
    """Hive's reader has timestamp formats and is strict. A bad record does not stop the others."""
    reader = {"HiveJsonSerDe": {"TimestampFormats": ["dd.MM.yyyy HH:mm:ss.SSS"]}}
    stream = converting(cluster, {"at": "timestamp", "ids": "array<int>"}, reader=reader)
    bad = {
        b'{"ids": ["7"]}': "MalformedData",
        b'{} {"ids": 7}': "MalformedData",
        b'{"ids": ': "ParseError",
        b"\xff": "ParseError",
    }
    stream.put(*bad, {"at": "03.02.2020 04:05:06.123", "ids": [7]})
    for data, line in stream.errors("format-conversion-failed", len(bad)).items():
        equal(line["lastErrorCode"], f"DataFormatConversion.{bad[data]}")
        equal(line["dataCatalogTable"]["databaseName"], stream.database)
    equal(stream.read(1, rows), [{"at": TIME, "ids": [7]}])


@check
def no_empty_files(cluster):
    """A flush in which every record fails writes only the error object."""
    stream = converting(cluster, {"a": "int"})
    stream.put(b"bad").errors("format-conversion-failed", 1)
    stream.put({"a": 1}).read(1, rows)
    equal(len(list(stream.objects())), 1)


@check
def table_versions(cluster):
    """A stream follows its table, unless it names a version."""
    for version, expected in [("LATEST", {"b": 2}), ("0", {"a": 1})]:
        stream = converting(cluster, {"a": "int"}, version=version)
        changed = table_input({"b": "int"})
        cluster.glue.update_table(DatabaseName=stream.database, TableInput=changed)
        stream.settle()
        equal(stream.put({"a": 1, "b": 2}).read(1, rows), [expected], version)


@check
def partitioned_parquet(cluster):
    """Each partition has its own files."""
    options = partitioning("data/!{partitionKeyFromQuery:odd}/", jq("{odd: (.n % 2)}"))
    stream = converting(cluster, {"n": "int"}, **options).put(*({"n": n} for n in range(6)))
    for odd, expected in enumerate([[0, 2, 4], [1, 3, 5]]):
        equal(sorted(row["n"] for row in stream.read(3, rows, prefix=f"data/{odd}/")), expected)


@check
def unsupported_conversions(cluster):
    """What cannot be written is rejected when the stream is created."""
    for word, kind, options in [
        ("OrcSerDe", "int", {"writer": {"OrcSerDe": {}}}),
        ("uniontype", "uniontype<int,string>", {}),
        ("CSV", "array<int>", {"to": "csv"}),
        ("period", "int", {"reader": {"HiveJsonSerDe": {}}, "columns": {"a.b": "int"}}),
        ("yyyy ww", "int", {"reader": {"HiveJsonSerDe": {"TimestampFormats": ["yyyy ww"]}}}),
    ]:
        options = {"cluster": cluster, "columns": {"a": kind}, **options}
        message = rejected("InvalidArgumentException", converting, **options)
        assert word in message, message
