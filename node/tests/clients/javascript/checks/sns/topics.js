"use strict";
/** Topics and subscriptions: create, list in pages, attributes, tags. */

const assert = require("node:assert/strict");
const { test } = require("node:test");
const { paginateListSubscriptionsByTopic, paginateListTopics } = require("@aws-sdk/client-sns");
const { sns, subscriber, topic } = require("../../sns_cluster");

/** SNS has 100 items on a page, and takes no other number. */
const PAGE_LENGTH = 100;

/** What a paginator finds, page by page. */
async function pages(paginator, member) {
  const found = [];
  for await (const page of paginator) found.push(page[member] ?? []);
  return found;
}

test("attributes that one node sets, the next one shows", async () => {
  const TopicArn = await topic("attributes", { DisplayName: "before" });
  const { SubscriptionArn } = await subscriber(TopicArn);
  await sns(0).setTopicAttributes({
    TopicArn,
    AttributeName: "DisplayName",
    AttributeValue: "after",
  });
  const ofTopic = (await sns(1).getTopicAttributes({ TopicArn })).Attributes;
  assert.deepEqual(
    [ofTopic.TopicArn, ofTopic.DisplayName, ofTopic.Owner],
    [TopicArn, "after", "0".repeat(12)],
  );
  assert.equal(ofTopic.SubscriptionsConfirmed, "1");

  const raw = { AttributeName: "RawMessageDelivery", AttributeValue: "true" };
  await sns(2).setSubscriptionAttributes({ SubscriptionArn, ...raw });
  const { Attributes } = await sns(0).getSubscriptionAttributes({ SubscriptionArn });
  assert.deepEqual(
    [Attributes.RawMessageDelivery, Attributes.Protocol, Attributes.PendingConfirmation],
    ["true", "sqs", "false"],
  );
});

test("the paginators list all topics, and all subscriptions of one, each once", async () => {
  const numbers = Array.from({ length: PAGE_LENGTH + 1 }, (_, i) => i);
  const made = await Promise.all(numbers.map((n) => topic(`page-${n}`)));
  const topics = await pages(paginateListTopics({ client: sns(1) }, {}), "Topics");
  assert.ok(topics.length > 1 && topics.slice(0, -1).every((page) => page.length === PAGE_LENGTH));
  const arns = topics.flat().map((one) => one.TopicArn);
  assert.equal(new Set(arns).size, arns.length);
  assert.deepEqual(
    made.filter((arn) => !arns.includes(arn)),
    [],
  );

  const [TopicArn] = made;
  const subscribed = [await subscriber(TopicArn), await subscriber(TopicArn)];
  const paginator = paginateListSubscriptionsByTopic({ client: sns(2) }, { TopicArn });
  const listed = (await pages(paginator, "Subscriptions")).flat();
  const expected = subscribed.map((one) => one.SubscriptionArn).sort();
  assert.deepEqual(listed.map((one) => one.SubscriptionArn).sort(), expected);
});

test("tags are added, replaced, listed and removed", async () => {
  const ResourceArn = await topic("tags");
  const tag = (n, Key, Value) => sns(n).tagResource({ ResourceArn, Tags: [{ Key, Value }] });
  await tag(0, "team", "shop");
  await tag(1, "cost centre", "Zürich");
  await tag(2, "team", "yard");
  await sns(0).untagResource({ ResourceArn, TagKeys: ["team", "never"] });
  const { Tags } = await sns(1).listTagsForResource({ ResourceArn });
  assert.deepEqual(Tags, [{ Key: "cost centre", Value: "Zürich" }]);
});

test("a subscription ends", async () => {
  const TopicArn = await topic("ends");
  const { SubscriptionArn } = await subscriber(TopicArn);
  await sns(2).unsubscribe({ SubscriptionArn });
  const { Subscriptions } = await sns(0).listSubscriptionsByTopic({ TopicArn });
  assert.deepEqual(Subscriptions ?? [], []);
});
