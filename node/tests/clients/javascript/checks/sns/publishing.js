"use strict";
/** What is published, and what queues get of it. */

const assert = require("node:assert/strict");
const { test } = require("node:test");
const { bodies, node, none, one, receiveExactly } = require("../../cluster");
const { sns, subscriber, topic } = require("../../sns_cluster");

const MessageAttributes = {
  city: { DataType: "String", StringValue: "Zürich" },
  seal: { DataType: "Binary", BinaryValue: new Uint8Array([0, 255]) },
};

test("a queue gets a message in an envelope, or as it is", async () => {
  const TopicArn = await topic("publish");
  const enveloped = await subscriber(TopicArn);
  const raw = await subscriber(TopicArn, { RawMessageDelivery: "true" });
  const Message = 'a "b"\r\n\t<ü> 🚚';
  const sent = await sns(2).publish({ TopicArn, Message, Subject: "Greetings", MessageAttributes });
  assert.equal(sent.SequenceNumber, undefined);

  const envelope = JSON.parse((await one(node(0), enveloped.url)).Body);
  const { MessageId } = sent;
  const expected = { Type: "Notification", MessageId, TopicArn, Message, Subject: "Greetings" };
  const found = Object.keys(expected).map((name) => [name, envelope[name]]);
  assert.deepEqual(Object.fromEntries(found), expected);
  assert.deepEqual(envelope.MessageAttributes, {
    city: { Type: "String", Value: "Zürich" },
    seal: { Type: "Binary", Value: "AP8=" },
  });

  const message = await one(node(1), raw.url, { MessageAttributeNames: ["All"] });
  assert.equal(message.Body, Message);
  assert.deepEqual(message.MessageAttributes, MessageAttributes);
});

test("a batch is published but for the entry that is wrong", async () => {
  const TopicArn = await topic("batch");
  const { url } = await subscriber(TopicArn, { RawMessageDelivery: "true" });
  const good = ["a", "b", "c"].map((text) => ({ Id: text, Message: text }));
  const bad = { Id: "bad", Message: "m", Subject: "two\nlines" };
  const reply = await sns(0).publishBatch({ TopicArn, PublishBatchRequestEntries: [...good, bad] });
  assert.deepEqual(
    reply.Successful.map((entry) => entry.Id),
    ["a", "b", "c"],
  );
  assert.equal(new Set(reply.Successful.map((entry) => entry.MessageId)).size, 3);
  const failed = {
    Id: "bad",
    Code: "InvalidParameter",
    Message: "Invalid parameter: Subject",
    SenderFault: true,
  };
  assert.deepEqual(reply.Failed, [failed]);
  assert.deepEqual(bodies(await receiveExactly(node(1), url, 3)).sort(), ["a", "b", "c"]);
  await none(node(2), url);
});

test("a FIFO topic numbers its messages, and takes each once", async () => {
  const TopicArn = await topic("fifo", { FifoTopic: "true", ContentBasedDeduplication: "true" });
  const publish = (n, Message) => sns(n).publish({ TopicArn, Message, MessageGroupId: "g" });
  const [first, again, second] = [
    await publish(0, "1"),
    await publish(1, "1"),
    await publish(2, "2"),
  ];
  assert.equal(again.MessageId, first.MessageId);
  assert.equal(again.SequenceNumber, first.SequenceNumber);
  assert.ok(BigInt(first.SequenceNumber) < BigInt(second.SequenceNumber));
});

test("a filter policy chooses what a queue gets", async () => {
  const TopicArn = await topic("filter");
  const FilterPolicy = JSON.stringify({ city: ["Bern"] });
  const { url, SubscriptionArn } = await subscriber(TopicArn, {
    FilterPolicy,
    RawMessageDelivery: "true",
  });
  const publish = (n, Message) => sns(n).publish({ TopicArn, Message, MessageAttributes });
  await publish(0, "elsewhere");
  const change = {
    AttributeName: "FilterPolicy",
    AttributeValue: JSON.stringify({ city: [{ prefix: "Z" }] }),
  };
  await sns(1).setSubscriptionAttributes({ SubscriptionArn, ...change });
  await publish(2, "here");
  assert.equal((await one(node(0), url)).Body, "here");
});
