"use strict";
/**
 * The AWS SDKs for JavaScript, versions 2 and 3, which send to the queue URLs that they get:
 *
 *     node queue_urls.js ENDPOINT
 */

const assert = require("node:assert/strict");
// Version 2 says at every start that its time has passed.
process.env.AWS_SDK_JS_SUPPRESS_MAINTENANCE_MODE_MESSAGE = "1";
const SDK2 = require("aws-sdk");
const { SQS: SDK3 } = require("@aws-sdk/client-sqs");

const endpoint = process.argv[2];
const credentials = { accessKeyId: "test", secretAccessKey: "test" };
const settings = { endpoint, region: "us-east-1", credentials };

/** Sends and receives by the queue's URL. */
async function roundTrip(name, call) {
  const { QueueUrl } = await call("createQueue", { QueueName: name });
  assert.equal(QueueUrl, `${endpoint}/000000000000/${name}`);
  await call("sendMessage", { QueueUrl, MessageBody: name });
  const { Messages } = await call("receiveMessage", { QueueUrl, WaitTimeSeconds: 5 });
  assert.deepEqual(Messages.map((message) => message.Body), [name]);
}

async function main() {
  const [old, current] = [new SDK2.SQS(settings), new SDK3(settings)];
  await roundTrip("urls-javascript-2", (operation, input) => old[operation](input).promise());
  await roundTrip("urls-javascript-3", (operation, input) => current[operation](input));
}

main().catch((error) => {
  console.error(error);
  process.exitCode = 1;
});
