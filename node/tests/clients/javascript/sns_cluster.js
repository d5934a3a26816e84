"use strict";
/** SNS at the nodes of the cluster under test, and topics that exist for one run. */

const { SNS } = require("@aws-sdk/client-sns");
const cluster = require("./cluster");

const clients = cluster.endpoints.map((endpoint) => cluster.client(endpoint, {}, SNS));
const topics = [];

/** The client of a node; any number will do, also if there are fewer nodes. */
const sns = (n) => clients[n % clients.length];

/** A new topic's ARN. */
async function topic(stem, Attributes = {}) {
  const Name = cluster.name(stem, Attributes.FifoTopic === "true");
  const { TopicArn } = await sns(0).createTopic({ Name, Attributes });
  topics.push(TopicArn);
  return TopicArn;
}

/** Subscribes a new queue to a topic; its URL and the subscription's ARN. */
async function subscriber(TopicArn, Attributes = {}) {
  const url = await cluster.queue("subscriber");
  const { Attributes: found } = await cluster
    .node(0)
    .getQueueAttributes({ QueueUrl: url, AttributeNames: ["QueueArn"] });
  const subscription = { TopicArn, Protocol: "sqs", Endpoint: found.QueueArn, Attributes };
  const { SubscriptionArn } = await sns(1).subscribe(subscription);
  return { url, SubscriptionArn };
}

/** Deletes the topics and queues of this run. */
async function clean() {
  for (const TopicArn of topics) await sns(0).deleteTopic({ TopicArn });
  for (const one of clients) one.destroy();
  await cluster.clean();
}

module.exports = { clean, sns, subscriber, topic };
