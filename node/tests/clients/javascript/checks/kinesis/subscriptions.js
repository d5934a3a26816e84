"use strict";
/** SubscribeToShard: records are pushed in an event stream. */

const assert = require("node:assert/strict");
const { test } = require("node:test");
const { kinesis, stream } = require("../../kinesis_cluster");

const FIRST = "shardId-000000000000";

/** What a new consumer of a stream gets from a position on. */
async function subscribe(n, StreamName, StartingPosition) {
  const { StreamDescriptionSummary } = await kinesis(n).describeStreamSummary({ StreamName });
  const { StreamARN } = StreamDescriptionSummary;
  const reader = { StreamARN, ConsumerName: "reader" };
  const { ConsumerARN } = (await kinesis(n + 1).registerStreamConsumer(reader)).Consumer;
  const start = { ConsumerARN, ShardId: FIRST, StartingPosition };
  return (await kinesis(n + 2).subscribeToShard(start)).EventStream;
}

const text = (record) => Buffer.from(record.Data).toString();

test("records are pushed as they come, until the shard is split", async () => {
  const StreamName = await stream("pushed");
  const put = (n, data) =>
    kinesis(n).putRecord({ StreamName, PartitionKey: "key", Data: Buffer.from(data) });
  const half = { ShardToSplit: FIRST, NewStartingHashKey: `${2n ** 127n}` };
  await put(0, "old");
  const events = await subscribe(1, StreamName, { Type: "TRIM_HORIZON" });

  const found = [];
  const children = [];
  for await (const { SubscribeToShardEvent: event } of events) {
    for (const record of event.Records) {
      found.push(text(record));
      // Each record causes the next one, which can only come by the open subscription.
      if (found.length < 4) await put(found.length, `new ${found.length}`);
      else await kinesis(1).splitShard({ StreamName, ...half });
    }
    children.push(...(event.ChildShards ?? []).map((child) => child.ShardId));
  }
  assert.deepEqual(found, ["old", "new 1", "new 2", "new 3"]);
  assert.deepEqual(children.sort(), ["shardId-000000000001", "shardId-000000000002"]);
});

test("a subscription goes on after the sequence number where another one ended", async () => {
  const StreamName = await stream("goes-on");
  const puts = [];
  for (const data of ["a", "b", "c"]) {
    const record = { PartitionKey: "key", Data: Buffer.from(data) };
    puts.push(await kinesis(0).putRecord({ StreamName, ...record }));
  }
  const SequenceNumber = puts[0].SequenceNumber;
  const position = { Type: "AFTER_SEQUENCE_NUMBER", SequenceNumber };
  const events = await subscribe(0, StreamName, position);
  const found = [];
  for await (const { SubscribeToShardEvent: event } of events) {
    found.push(...event.Records.map(text));
    if (found.length >= 2) break;
  }
  assert.deepEqual(found, ["b", "c"]);
});
