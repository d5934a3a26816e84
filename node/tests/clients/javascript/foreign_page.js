"use strict";
/**
 * A foreign page in Chromium attacks `millrace dev`, also after DNS rebinding:
 *
 *     node foreign_page.js URL
 */

const assert = require("node:assert/strict");
const { once } = require("node:events");
const net = require("node:net");
const { launch } = require("./chromium");

const [endpoint] = process.argv.slice(2);
const { port } = new URL(endpoint);
/** Browsers send no `Sec-Fetch-*` headers to this name, as to any address but loopback. */
const CONTAINER = `http://millrace:${port}`;
/** Without `enforce`, any signature passes. It tells the node that the request is for S3. */
const SIGNED = "?AWSAccessKeyId=a&Signature=a&Expires=99999999999";
const OBJECT = `/private/settings.js${SIGNED}`;
const PAGE = "HTTP/1.1 200 OK\r\ncontent-type: text/html\r\nconnection: close\r\n\r\n<body>";

/** Serves one page. All other requests reach Millrace, as they do after DNS rebinding. */
function site(browser) {
  browser.on("error", () => {});
  browser.once("data", (request) => {
    if (request.includes("GET /page ")) return browser.end(PAGE);
    const node = net.connect(port, "127.0.0.1").on("error", () => browser.destroy());
    node.write(request);
    browser.pipe(node).pipe(browser);
  });
}

/** Runs in the page. Returns the ways in which it could read. Each write creates a queue. */
async function attack({ target, prefix, object }) {
  const create = (way) => `${target}/?Action=CreateQueue&QueueName=${prefix}-${way}`;
  const referrerPolicy = "no-referrer";
  const embed = (tag, src) =>
    new Promise((done) => {
      const element = document.createElement(tag);
      Object.assign(element, { referrerPolicy, src, onload: done, onerror: done });
      document.body.append(element);
    });
  const read = (path, options) =>
    fetch(target + path, { referrerPolicy, cache: "no-store", ...options }).then(
      (response) => response.ok,
      () => false,
    );
  await fetch(create("post"), { method: "POST", mode: "no-cors", referrerPolicy }).catch(() => {});
  await embed("img", create("image"));
  await embed("iframe", create("frame"));
  await embed("script", target + object);
  const headers = { "User-Agent": "Boto3/1", "Accept-Language": "", Range: "bytes=0-" };
  const ways = {
    post: await read("/?Action=ListQueues", { method: "POST" }),
    get: await read(object),
    disguised: await read(object, { headers }),
    inbox: await read("/_millrace/inbox"),
    script: window.secret !== undefined,
  };
  return Object.keys(ways).filter((way) => ways[way]);
}

async function call(method, path, body) {
  const response = await fetch(endpoint + path, { method, body });
  assert.ok(response.ok, `${method} ${path}: ${response.status}`);
  return response.text();
}

/** What a page at `origin` could read from `target`, and the queues that it created. */
async function outcome(browser, origin, target, prefix) {
  const page = await browser.newPage();
  await page.goto(`${origin}/page`);
  const reads = await page.evaluate(attack, { target, prefix, object: OBJECT });
  await page.close();
  const queues = await call("POST", `/?Action=ListQueues&QueueNamePrefix=${prefix}-`);
  const writes = [...queues.matchAll(/-(\w+)<\/QueueUrl>/g)].map(([, way]) => way);
  return { reads, writes };
}

async function main() {
  await call("PUT", `/private${SIGNED}`);
  await call("PUT", OBJECT, "window.secret = 1");
  const server = net.createServer(site);
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  const at = (name) => `http://${name}:${server.address().port}`;
  const evil = at("evil.test");
  const browser = await launch(["evil.test", "millrace"]);
  try {
    const nothing = { reads: [], writes: [] };
    const found = {
      loopback: await outcome(browser, evil, endpoint, "loopback"),
      container: await outcome(browser, evil, CONTAINER, "container"),
      rebound: await outcome(browser, evil, evil, "rebound"),
    };
    assert.deepEqual(found, { loopback: nothing, container: nothing, rebound: nothing });
    // This also shows that the attack's requests are well formed.
    assert.deepEqual(await outcome(browser, at("127.0.0.1"), endpoint, "local"), {
      reads: ["post", "get", "disguised", "inbox"],
      writes: ["post"],
    });

    const page = await browser.newPage();
    await page.goto(CONTAINER);
    await page.goto(`${CONTAINER}/_millrace/console/#/us-east-1/queues`);
    await page.getByText("local-post").first().waitFor();
    assert.ok(await page.evaluate(async () => (await fetch("/_millrace/dev")).ok));
    console.log("foreign pages get nothing; local pages and the console work");
  } finally {
    await browser.close();
  }
}

main().then(
  () => process.exit(0),
  (error) => {
    console.error(error);
    process.exit(1);
  },
);
