//! Looks in the queues for the messages that no consumer has got yet.
//!
//! A peek misses a message that is between a topic and a queue, or between two queues. So absence
//! counts only while nothing is in such a place.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::Context;
use node_client::api::{ADMIN, SQS};
use serde_json::json;

use super::ledger::{AuditFindings, OrderKey};
use super::{Client, DemoShop, ORDERS, PACKING, PAYMENTS, SHIPPING, SHIPPING_DEAD, arn};

const PAUSE: Duration = Duration::from_secs(2);
/// The shop's own messages fit on one page, but anyone may send more.
const PAGES_MAX: usize = 5;

/// Returns the pause before the next audit.
pub(super) async fn run(shop: &DemoShop, client: &mut Client) -> anyhow::Result<Duration> {
    let findings = search(shop, client).await;
    let mut ledger = shop.ledger.lock();
    ledger.audit_error = findings.as_ref().err().map(|error| format!("{error:#}"));
    ledger.audited(&findings?, shop.env.clock.now().0);
    Ok(PAUSE)
}

async fn search(shop: &DemoShop, client: &mut Client) -> anyhow::Result<AuditFindings> {
    let mut findings =
        AuditFindings { audit_keys: shop.ledger.lock().audit_keys(), ..AuditFindings::default() };
    let topic = client.call(ADMIN, "InspectTopic", json!({ "Arn": arn("sns", ORDERS) })).await?;
    for subscription in serde_json::from_value::<api_admin::Topic>(topic)?.subscriptions {
        let is_its = |queue: &&str| subscription.endpoint == arn("sqs", queue);
        if subscription.pending != Some(0) {
            findings.in_transit.extend([PACKING, SHIPPING].into_iter().find(is_its));
        }
    }
    // A message that moves to or from a dead-letter queue counts as in flight.
    let hidden = "ApproximateNumberOfMessagesNotVisible";
    for queue in [SHIPPING, SHIPPING_DEAD] {
        let input = json!({ "QueueUrl": shop.queue_url(queue), "AttributeNames": [hidden] });
        if client.call(SQS, "GetQueueAttributes", input).await?["Attributes"][hidden] != "0" {
            findings.in_transit.insert(SHIPPING);
        }
    }
    for queue in [PACKING, PAYMENTS, SHIPPING, SHIPPING_DEAD] {
        let found = peek(shop, client, queue).await;
        findings.found.extend(found.with_context(|| format!("cannot look into {queue}"))?);
    }
    Ok(findings)
}

async fn peek(
    shop: &DemoShop,
    client: &mut Client,
    queue: &'static str,
) -> anyhow::Result<BTreeSet<OrderKey>> {
    let source = if queue == SHIPPING_DEAD { SHIPPING } else { queue };
    let mut input = json!({ "Arn": arn("sqs", queue), "Limit": 1_000 });
    let mut found = BTreeSet::new();
    for _ in 0..PAGES_MAX {
        let page = client.call(ADMIN, "PeekMessages", input.clone()).await?;
        for message in page["Messages"].as_array().context("the page has no messages")? {
            let order = shop.ledger.lock().order_of(&message["Attributes"]);
            found.extend(order.map(|order| (source, order)));
        }
        if page["AtEnd"] == true {
            return Ok(found);
        }
        input["NextToken"] = page["NextToken"].clone();
    }
    anyhow::bail!("it has too many messages")
}
