"use strict";
/** Kinesis at the nodes of the cluster under test, and streams that exist for one run. */

const { Kinesis, waitUntilStreamExists } = require("@aws-sdk/client-kinesis");
const cluster = require("./cluster");

/** A stream is active long before. */
const CREATED_SECONDS = 30;

const clients = cluster.endpoints.map((endpoint) => cluster.client(endpoint, {}, Kinesis));
const streams = [];

/** The client of a node; any number will do, also if there are fewer nodes. */
const kinesis = (n) => clients[n % clients.length];

/** A new stream's name. */
async function stream(stem, ShardCount = 1) {
  const StreamName = cluster.name(stem);
  await kinesis(0).createStream({ StreamName, ShardCount });
  streams.push(StreamName);
  const waiter = { client: kinesis(1), maxWaitTime: CREATED_SECONDS, minDelay: 1 };
  await waitUntilStreamExists(waiter, { StreamName });
  return StreamName;
}

/** Deletes the streams of this run. */
async function clean() {
  for (const StreamName of streams) {
    await kinesis(0).deleteStream({ StreamName, EnforceConsumerDeletion: true });
  }
  for (const one of clients) one.destroy();
  await cluster.clean();
}

module.exports = { clean, kinesis, stream };
