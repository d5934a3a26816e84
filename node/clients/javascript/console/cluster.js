"use strict";
/** The root's clients, which prepare each drill and check its effects. */

process.env.AWS_SDK_JS_SUPPRESS_MAINTENANCE_MODE_MESSAGE = "1";
const assert = require("node:assert/strict");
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

/** Repeats a step until it returns true. */
async function until(what, step) {
  const deadline = Date.now() + 180_000;
  while (!(await step())) assert.ok(Date.now() < deadline, `timed out waiting for ${what}`);
}

module.exports = { endpoint, root, sns, kinesis, iam, s3, signed, createQueue, until };
