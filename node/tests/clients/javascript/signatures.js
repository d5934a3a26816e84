"use strict";
/**
 * Receivers in JavaScript check what topics send them with sns-validator, which AWS has made.
 *
 *     node signatures.js URL [URL ...]
 *
 * The validator has its defaults. It fetches certificates by HTTPS from
 * `sns.<region>.amazonaws.com` alone. So the nodes must have been started with
 * `--public-url https://sns.us-east-1.amazonaws.com`, and here Node's agent for HTTPS connects to a
 * node, whatever the host.
 *
 * UnsubscribeConfirmation is left to `Signatures.java`. Version 0.3.5 of the validator forgets that
 * its token is signed, and so rejects those of AWS, too.
 */

const assert = require("node:assert/strict");
const { EventEmitter, once } = require("node:events");
const http = require("node:http");
const https = require("node:https");
const net = require("node:net");
const { after, before, describe, test } = require("node:test");
const { promisify } = require("node:util");
const Validator = require("sns-validator");
const { endpoints } = require("./cluster");
const { clean, sns, topic } = require("./sns_cluster");

const LIMIT_MS = 60_000;
const SIGNED = [
  "Message",
  "MessageId",
  "Subject",
  "SubscribeURL",
  "Timestamp",
  "Token",
  "TopicArn",
];

const validator = new Validator();
const validate = promisify(validator.validate.bind(validator));

/** An endpoint that emits what comes, by the path and the type of the message. */
const posts = new EventEmitter();
const server = http.createServer(async (request, response) => {
  const parts = await request.toArray();
  response.end();
  const type = request.headers["x-amz-sns-message-type"];
  posts.emit(`${request.url} ${type}`, Buffer.concat(parts).toString());
});

/** Demands that the validator takes a message as it came, and in no other form. */
async function isAuthentic(text, version) {
  const message = await validate(text);
  assert.equal(message.SignatureVersion, version);
  const signed = SIGNED.filter((member) => member in message);
  assert.ok(signed.length >= 4);
  for (const member of signed) {
    const changed = { ...message, [member]: `${message[member]}0` };
    await assert.rejects(validate(changed), /signature is invalid/, member);
  }
  return message;
}

describe("sns-validator", { timeout: LIMIT_MS }, () => {
  before(async () => {
    const node = new URL(endpoints.at(-1));
    https.globalAgent.createConnection = () => net.connect(node.port, node.hostname);
    server.listen(0, "127.0.0.1");
    await once(server, "listening");
  });

  for (const version of ["1", "2"]) {
    test(`messages with signatures of version ${version} are authentic`, async () => {
      const TopicArn = await topic("signed", { SignatureVersion: version });
      const path = `/version-${version}`;
      const next = async (type) => (await once(posts, `${path} ${type}`))[0];

      const asked = next("SubscriptionConfirmation");
      const Endpoint = `http://127.0.0.1:${server.address().port}${path}`;
      await sns(0).subscribe({ TopicArn, Protocol: "http", Endpoint });
      const { Token } = await isAuthentic(await asked, version);
      await sns(1).confirmSubscription({ TopicArn, Token });

      const attribute = { DataType: "String", StringValue: "not signed" };
      for (const more of [{}, { Subject: "Grüße", MessageAttributes: { attribute } }]) {
        const sent = next("Notification");
        await sns(2).publish({ TopicArn, Message: '"two"\r\n<lines> 🚚', ...more });
        await isAuthentic(await sent, version);
      }
    });
  }

  after(async () => {
    await clean();
    server.close();
    server.closeAllConnections();
  });
});
