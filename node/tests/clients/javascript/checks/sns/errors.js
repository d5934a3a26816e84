"use strict";
/** Errors as the SDK shows them: a class for each that the model has. */

const assert = require("node:assert/strict");
const { test } = require("node:test");
const sdk = require("@aws-sdk/client-sns");
const { name } = require("../../cluster");
const { sns, topic } = require("../../sns_cluster");

/** Demands an error of this class, with this code and text. */
async function fails(call, error, Code, message, status = 400) {
  await assert.rejects(call, (found) => {
    assert.ok(found instanceof sdk[error], `${found.name} is no ${error}`);
    assert.deepEqual(
      [found.Error.Code, found.Error.Type, found.$fault],
      [Code, "Sender", "client"],
    );
    assert.deepEqual([found.message, found.$metadata.httpStatusCode], [message, status]);
    assert.ok(found.$metadata.requestId);
    return true;
  });
}

test("a topic that does not exist", async () => {
  const TopicArn = `${await topic("here")}-not`;
  const missing = (call) =>
    fails(call, "NotFoundException", "NotFound", "Topic does not exist", 404);
  await missing(sns(0).publish({ TopicArn, Message: "m" }));
  await missing(sns(1).getTopicAttributes({ TopicArn }));
  const tags = sns(2).listTagsForResource({ ResourceArn: TopicArn });
  const message = "Resource does not exist";
  await fails(tags, "ResourceNotFoundException", "ResourceNotFound", message, 404);
});

test("parameters that are wrong", async () => {
  const TopicArn = await topic("parameters");
  const invalid = (call, text) =>
    fails(call, "InvalidParameterException", "InvalidParameter", `Invalid parameter: ${text}`);
  await invalid(sns(0).createTopic({ Name: "white space" }), "Topic Name");
  await invalid(sns(1).publish({ TopicArn, Message: "" }), "Empty message");
  const change = { AttributeName: "Colour", AttributeValue: "blue" };
  await invalid(sns(2).setTopicAttributes({ TopicArn, ...change }), "AttributeName");
});

test("batches that are none", async () => {
  const TopicArn = await topic("batches");
  const entry = (Id, Message = "m") => ({ Id, Message });
  const long = "x".repeat(131_073);
  const batches = {
    EmptyBatchRequest: [[], "The batch request doesn't contain any entries."],
    TooManyEntriesInBatchRequest: [
      Array.from({ length: 11 }, (_, i) => entry(`${i}`)),
      "The batch request contains more entries than permissible.",
    ],
    BatchEntryIdsNotDistinct: [
      [entry("a"), entry("a")],
      "Two or more batch entries in the request have the same Id.",
    ],
    BatchRequestTooLong: [
      [entry("a", long), entry("b", long)],
      "The length of all the messages put together is more than the limit.",
    ],
  };
  for (const [code, [PublishBatchRequestEntries, message]] of Object.entries(batches)) {
    const call = sns(0).publishBatch({ TopicArn, PublishBatchRequestEntries });
    await fails(call, `${code}Exception`, code, message);
  }
});

test("more tags than a topic may have", async () => {
  const Tags = Array.from({ length: 51 }, (_, i) => ({ Key: `k${i}`, Value: "" }));
  const message = "Could not complete request: tag quota of per resource exceeded";
  const create = sns(1).createTopic({ Name: name("never"), Tags });
  await fails(create, "TagLimitExceededException", "TagLimitExceeded", message);
});
