"use strict";
/**
 * What applications on the AWS SDK for JavaScript rely on in SNS: topics that fan out to queues.
 *
 *     node sns_conformance.js URL [URL ...]
 *
 * As `conformance.js`, which does the same for SQS.
 */

const { after, describe } = require("node:test");
const { clean } = require("./sns_cluster");

const AT_ONCE = 4;
const LIMIT_MS = 120_000;

describe("SNS", { concurrency: AT_ONCE, timeout: LIMIT_MS }, () => {
  require("./checks/sns/publishing");
  require("./checks/sns/topics");
  require("./checks/sns/errors");
  after(clean);
});
