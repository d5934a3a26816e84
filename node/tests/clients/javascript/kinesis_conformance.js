"use strict";
/**
 * What applications on the AWS SDK for JavaScript rely on in Kinesis Data Streams. The SDK speaks
 * HTTP/2 with this service.
 *
 *     node kinesis_conformance.js URL [URL ...]
 *
 * As `conformance.js`, which does the same for SQS.
 */

const { after, describe } = require("node:test");
const { clean } = require("./kinesis_cluster");

const AT_ONCE = 4;
const LIMIT_MS = 120_000;

describe("Kinesis", { concurrency: AT_ONCE, timeout: LIMIT_MS }, () => {
  require("./checks/kinesis/records");
  require("./checks/kinesis/subscriptions");
  require("./checks/kinesis/errors");
  after(clean);
});
