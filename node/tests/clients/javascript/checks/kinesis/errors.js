"use strict";
/** Errors as the SDK shows them: a class for each that the model has. */

const assert = require("node:assert/strict");
const { test } = require("node:test");
const sdk = require("@aws-sdk/client-kinesis");
const { name } = require("../../cluster");
const { kinesis, stream } = require("../../kinesis_cluster");

/** Demands an error of this class. */
const fails = (call, error) =>
  assert.rejects(call, (found) => {
    assert.ok(found instanceof sdk[error], `${found.name} is no ${error}`);
    assert.deepEqual([found.$fault, found.$metadata.httpStatusCode], ["client", 400]);
    assert.ok(found.message && found.$metadata.requestId);
    return true;
  });

test("streams, shards and iterators that do not exist", async () => {
  const record = { PartitionKey: "key", Data: Buffer.from("x") };
  const put = kinesis(0).putRecord({ StreamName: name("never"), ...record });
  await fails(put, "ResourceNotFoundException");
  const StreamName = await stream("errors");
  const missing = { ShardId: "shardId-000000000009", ShardIteratorType: "LATEST" };
  await fails(kinesis(1).getShardIterator({ StreamName, ...missing }), "ResourceNotFoundException");
  await fails(kinesis(2).getRecords({ ShardIterator: "AAAA" }), "InvalidArgumentException");
  await fails(kinesis(0).createStream({ StreamName, ShardCount: 1 }), "ResourceInUseException");
});
