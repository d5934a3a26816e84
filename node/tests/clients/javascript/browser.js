"use strict";
/**
 * A page in Chromium uses the SDK for JavaScript from another origin than the nodes':
 *
 *     node browser.js URL [URL ...]
 */

const assert = require("node:assert/strict");
const { spawn } = require("node:child_process");
const fs = require("node:fs");
const http = require("node:http");
const os = require("node:os");
const path = require("node:path");

const LIMIT_MS = 60_000;
const endpoints = process.argv.slice(2);

/** Runs in the page: sends at one node, receives at the last one, and reads an error. */
async function visit(endpoints) {
  const [first, last] = [endpoints[0], endpoints.at(-1)].map(
    (endpoint) =>
      new AWS.SQS({
        endpoint,
        region: "us-east-1",
        credentials: new AWS.Credentials("test", "test"),
      }),
  );
  const { QueueUrl } = await first.createQueue({ QueueName: `page-${Date.now()}` }).promise();
  const sent = await first.sendMessage({ QueueUrl, MessageBody: "from a page" }).promise();
  const there = new URL(new URL(QueueUrl).pathname, endpoints.at(-1)).href;
  const poll = { QueueUrl: there, WaitTimeSeconds: 20 };
  const [message] = (await last.receiveMessage(poll).promise()).Messages;
  const missing = last.getQueueUrl({ QueueName: "missing" }).promise();
  const error = await missing.catch((error) => error);
  return { sent: sent.MessageId, received: message.MessageId, body: message.Body, code: error.code };
}

const page = `<!doctype html><script src="/sdk.js"></script><script>
  (${visit})(${JSON.stringify(endpoints)})
    .catch((error) => ({ error: String(error) }))
    .then((result) => fetch("/result", { method: "POST", body: JSON.stringify(result) }));
</script>`;

/** What the page tells its own origin. */
function told(server) {
  return new Promise((resolve) => {
    server.on("request", async (request, response) => {
      if (request.url === "/result") {
        const parts = await request.toArray();
        response.end();
        resolve(JSON.parse(Buffer.concat(parts).toString()));
      } else if (request.url === "/sdk.js") {
        fs.createReadStream(require.resolve("aws-sdk/dist/aws-sdk.min.js")).pipe(response);
      } else {
        response.setHeader("content-type", "text/html").end(page);
      }
    });
  });
}

async function main() {
  const server = http.createServer();
  const result = told(server);
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  const profile = fs.mkdtempSync(path.join(os.tmpdir(), "browser-"));
  const flags = ["--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage"];
  const url = `http://127.0.0.1:${server.address().port}/`;
  const browser = spawn("chromium", [...flags, `--user-data-dir=${profile}`, url], {
    stdio: "ignore",
  });
  const ended = new Promise((resolve, reject) => {
    browser.on("error", reject);
    browser.on("exit", resolve);
  });
  const late = new Promise((_, reject) => {
    setTimeout(() => reject(new Error("the page said nothing")), LIMIT_MS).unref();
  });
  try {
    const { sent, ...rest } = await Promise.race([result, late, ended.then(() => ({}))]);
    // The older code is in a header that neither AWS nor we expose to pages.
    const code = "QueueDoesNotExist";
    assert.deepEqual(rest, { received: sent, body: "from a page", code });
    console.log("a page of another origin is served");
  } finally {
    browser.kill();
    await ended.catch(() => {});
    server.close();
    server.closeAllConnections();
    fs.rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  }
}

main().catch((error) => {
  console.error(error);
  process.exitCode = 1;
});
