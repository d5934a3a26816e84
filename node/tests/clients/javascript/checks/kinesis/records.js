"use strict";
/** Records: put, listed by shard, and read in their order. */

const assert = require("node:assert/strict");
const { test } = require("node:test");
const { kinesis, stream } = require("../../kinesis_cluster");

const text = (records) => records.map((record) => Buffer.from(record.Data).toString());

/** All records of a shard from the oldest one on. */
async function read(StreamName, ShardId, Limit = 10_000) {
  const position = { StreamName, ShardId, ShardIteratorType: "TRIM_HORIZON" };
  let { ShardIterator } = await kinesis(0).getShardIterator(position);
  const records = [];
  for (let n = 0; ; n++) {
    const reply = await kinesis(n).getRecords({ ShardIterator, Limit });
    records.push(...reply.Records);
    if (reply.Records.length === 0 && reply.MillisBehindLatest === 0) return records;
    ShardIterator = reply.NextShardIterator;
  }
}

test("a key's records are read as they were put", async () => {
  const StreamName = await stream("order");
  const puts = [];
  for (let n = 0; n < 10; n++) {
    const Data = Buffer.from(`record ${n}`);
    puts.push(await kinesis(n).putRecord({ StreamName, PartitionKey: "Zürich", Data }));
  }
  const records = await read(StreamName, puts[0].ShardId, 3);
  assert.deepEqual(
    text(records),
    puts.map((_, n) => `record ${n}`),
  );
  const numbers = (list) => list.map((one) => one.SequenceNumber);
  assert.deepEqual(numbers(records), numbers(puts));
  assert.ok(records.every((record) => record.PartitionKey === "Zürich"));
  assert.ok(records.every((record) => record.ApproximateArrivalTimestamp instanceof Date));
});

test("a batch is spread over the shards, and each shard has its part", async () => {
  const StreamName = await stream("batch", 3);
  const sent = Array.from({ length: 100 }, (_, n) => `${n}`);
  const reply = await kinesis(1).putRecords({
    StreamName,
    Records: sent.map((n) => ({ PartitionKey: `key-${n}`, Data: Buffer.from(n) })),
  });
  assert.equal(reply.FailedRecordCount, 0);
  const parts = Object.groupBy(sent, (_, n) => reply.Records[n].ShardId);
  const first = await kinesis(2).listShards({ StreamName, MaxResults: 2 });
  const rest = await kinesis(0).listShards({ NextToken: first.NextToken });
  const shards = [...first.Shards, ...rest.Shards].map((shard) => shard.ShardId);
  assert.deepEqual(Object.keys(parts).sort(), shards);
  for (const shard of shards) assert.deepEqual(text(await read(StreamName, shard)), parts[shard]);
});

test("streams are listed and described", async () => {
  const StreamName = await stream("listed", 2);
  const { StreamNames, StreamSummaries } = await kinesis(1).listStreams({});
  assert.ok(StreamNames.includes(StreamName));
  const summary = StreamSummaries.find((one) => one.StreamName === StreamName);
  const described = await kinesis(2).describeStreamSummary({ StreamName });
  const { StreamARN, StreamStatus, OpenShardCount } = described.StreamDescriptionSummary;
  assert.deepEqual([StreamARN, StreamStatus, OpenShardCount], [summary.StreamARN, "ACTIVE", 2]);
});
