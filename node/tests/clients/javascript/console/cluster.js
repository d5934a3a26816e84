"use strict";
/** The root's clients, which prepare each drill and check its effects. */

process.env.AWS_SDK_JS_SUPPRESS_MAINTENANCE_MODE_MESSAGE = "1";
const assert = require("node:assert/strict");
const { execFileSync } = require("node:child_process");
const http = require("node:http");
const AWS = require("aws-sdk");

const endpoint = new URL(process.argv[2]).origin;
const region = "us-east-1";
const root = {
  AccessKeyId: process.env.MILLRACE_ROOT_ACCESS_KEY_ID,
  SecretAccessKey: process.env.MILLRACE_ROOT_SECRET_ACCESS_KEY,
};
const credentials = new AWS.Credentials(root.AccessKeyId, root.SecretAccessKey);
const httpOptions = { agent: new http.Agent({ keepAlive: true, maxSockets: 16 }) };
const options = { endpoint, region, credentials, httpOptions };

function caller(Service) {
  const client = new Service(options);
  return (operation, input) => client[operation](input).promise();
}

const [sqs, sns, kinesis, iam] = [AWS.SQS, AWS.SNS, AWS.Kinesis, AWS.IAM].map(caller);
const s3 = new AWS.S3({ ...options, s3ForcePathStyle: true, signatureVersion: "v4" });

/** The options of `fetch` for an admin call. */
function signed(operation, input) {
  const request = new AWS.HttpRequest(endpoint, region);
  request.body = JSON.stringify(input);
  request.headers = { Host: new URL(endpoint).host, "X-Amz-Target": `Millrace.${operation}` };
  new AWS.Signers.V4(request, "millrace").addAuthorization(credentials, new Date());
  return { method: "POST", headers: request.headers, body: request.body };
}

async function createQueue(QueueName, Attributes) {
  const { QueueUrl } = await sqs("createQueue", { QueueName, Attributes });
  const arn = `arn:aws:sqs:${region}:000000000000:${QueueName}`;
  const call = (operation, input) => sqs(operation, { QueueUrl, ...input });
  const receive = async (input) => (await call("receiveMessage", input)).Messages ?? [];
  async function depth() {
    const { Attributes } = await call("getQueueAttributes", { AttributeNames: ["All"] });
    return Number(Attributes.ApproximateNumberOfMessages);
  }
  /** All messages, in the order of their ids. */
  async function peek() {
    const messages = [];
    for (let page = {}; !page.AtEnd; messages.push(...page.Messages)) {
      const input = { Arn: arn, Limit: 1000, NextToken: page.NextToken };
      await until("a leader", async () => {
        const response = await fetch(endpoint, signed("PeekMessages", input));
        page = await response.json();
        return response.status !== 503;
      });
      assert.ok(page.Messages, page.message);
    }
    return messages.sort((a, b) => a.Id.localeCompare(b.Id));
  }
  return { arn, call, receive, depth, peek };
}

/** Creates a video stream, and records three seconds of a test picture. */
async function recordVideo(StreamName) {
  await caller(AWS.KinesisVideo)("createStream", { StreamName, DataRetentionInHours: 24 });
  const flags = `-v error -f lavfi -i testsrc2=size=160x120:rate=10 -t 3 -c:v libx264
    -preset ultrafast -g 10 -f matroska -cluster_size_limit 20M -cluster_time_limit 10000 -`;
  const body = execFileSync("ffmpeg", flags.split(/\s+/));
  const url = `${endpoint}/putMedia`;
  await until("a persisted fragment", async () => {
    const request = new AWS.HttpRequest(url, region);
    request.headers = {
      Host: new URL(endpoint).host,
      "X-Amz-Content-Sha256": "UNSIGNED-PAYLOAD",
      "x-amzn-stream-name": StreamName,
      "x-amzn-fragment-timecode-type": "RELATIVE",
    };
    new AWS.Signers.V4(request, "kinesisvideo").addAuthorization(credentials, new Date());
    const response = await fetch(url, { method: "POST", headers: request.headers, body });
    const reply = await response.text();
    assert.notEqual(response.status, 403, reply);
    return reply.includes("PERSISTED");
  });
}

/** Repeats a step until it returns true. */
async function until(what, step) {
  const deadline = Date.now() + 180_000;
  while (!(await step())) assert.ok(Date.now() < deadline, `timed out waiting for ${what}`);
}

module.exports = { endpoint, root, sns, kinesis, iam, s3, createQueue, recordVideo, until };
