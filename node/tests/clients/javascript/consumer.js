"use strict";
/**
 * sqs-consumer, on which many workers in JavaScript are built. It polls, keeps messages invisible
 * while their handler works, and deletes them.
 *
 *     node consumer.js URL [URL ...]
 */

const assert = require("node:assert/strict");
const { once } = require("node:events");
const { after, describe, test } = require("node:test");
const { setTimeout: sleep } = require("node:timers/promises");
const { Consumer } = require("sqs-consumer");
const { bodies, clean, node, none, one, queue } = require("./cluster");

const LIMIT_MS = 60_000;
/** Twice the timeout. It ends between two heartbeats: one after the deletion would be rejected. */
const SLOW_MS = 4_500;
const HEARTBEATS = { visibilityTimeout: 2, heartbeatInterval: 1 };

/** Starts a consumer at a node, whose polls are short so that it stops soon. */
function start(n, queueUrl, options) {
  const settings = { waitTimeSeconds: 1, pollingCompleteWaitTimeMs: LIMIT_MS, ...options };
  const consumer = Consumer.create({ queueUrl, sqs: node(n), ...settings });
  const errors = [];
  consumer.on("error", (error) => errors.push(error));
  consumer.start();
  return { consumer, errors };
}

/** Lets it finish what it does. None of its calls may have failed. */
async function stop({ consumer, errors }) {
  const stopped = once(consumer, "stopped");
  consumer.stop();
  await stopped;
  assert.deepEqual(errors, []);
}

const send = (url, ...texts) =>
  node(0).sendMessageBatch({
    QueueUrl: url,
    Entries: texts.map((MessageBody, i) => ({ Id: `m${i}`, MessageBody })),
  });

describe("sqs-consumer", { concurrency: true, timeout: LIMIT_MS }, () => {
  test("heartbeats keep a message from others for longer than its timeout", async () => {
    const url = await queue("heartbeat");
    const runs = [];
    const handleMessage = async (message) => {
      runs.push(message.Body);
      await sleep(SLOW_MS);
      return message;
    };
    const worker = start(1, url, { handleMessage, ...HEARTBEATS });
    const received = once(worker.consumer, "message_received");
    const processed = once(worker.consumer, "message_processed");
    await send(url, "slow");
    await received;
    await none(node(2), url, 3);
    await processed;
    await none(node(2), url, 3);
    assert.deepEqual(runs, ["slow"]);
    await stop(worker);
  });

  test("heartbeats hold a whole batch, and only what the handler returns is deleted", async () => {
    const url = await queue("batch");
    const texts = Array.from({ length: 10 }, (_, i) => `m${i}`);
    await send(url, ...texts);
    const seen = [];
    const handleMessageBatch = async (messages) => {
      seen.push(...bodies(messages));
      await sleep(SLOW_MS);
      return messages.filter((message) => message.Body !== "m3");
    };
    const worker = start(1, url, { handleMessageBatch, batchSize: 10, ...HEARTBEATS });
    // A batch may bring fewer than ten.
    let processed = 0;
    await new Promise((resolve) =>
      worker.consumer.on("message_processed", () => ++processed === 9 && resolve()),
    );
    await stop(worker);
    assert.deepEqual([...new Set(seen)].sort(), texts);
    assert.equal((await one(node(2), url, { WaitTimeSeconds: 10 })).Body, "m3");
  });

  test("a message whose handler fails is given back at once", async () => {
    const url = await queue("fails", { VisibilityTimeout: "600" });
    const counts = [];
    const handleMessage = async (message) => {
      counts.push(message.Attributes.ApproximateReceiveCount);
      if (counts.length < 3) throw new Error("as expected");
      return message;
    };
    const options = {
      messageSystemAttributeNames: ["ApproximateReceiveCount"],
      terminateVisibilityTimeout: true,
    };
    const worker = start(1, url, { handleMessage, ...options });
    const failures = [];
    worker.consumer.on("processing_error", (error) => failures.push(error.message));
    const processed = once(worker.consumer, "message_processed");
    await send(url, "retried");
    await processed;
    await stop(worker);
    assert.deepEqual(counts, ["1", "2", "3"]);
    assert.deepEqual(failures, Array(2).fill("Unexpected message handler failure: as expected"));
  });

  test("an aborted poll takes no message with it", async () => {
    const url = await queue("abort", { VisibilityTimeout: "600" });
    const handleMessage = async () => assert.fail("nothing was sent yet");
    const { consumer, errors } = start(1, url, { handleMessage, waitTimeSeconds: 20 });
    await sleep(1_000);
    const failed = once(consumer, "error");
    consumer.stop({ abort: true });
    await failed;
    assert.match(errors[0].message, /aborted/);
    await send(url, "later");
    assert.equal((await one(node(2), url)).Body, "later");
  });

  after(clean);
});
