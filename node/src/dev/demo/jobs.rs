//! The shop's customers and staff. Each job repeats one step on a connection of its own.

use std::time::Duration;

use base64::prelude::{BASE64_STANDARD, Engine};
use bytes::Bytes;
use http::Request;
use node_client::api::{AUTOSCALING, KINESIS, SNS, SQS, ServiceApi, VIDEO};
use node_client::{elements, text};
use serde_json::{Value, json};
use tokio::time::sleep;

use super::ledger::TICKET;
use super::{
    CAMERA, CLIP_SECONDS, Client, DemoShop, ORDERS, PACKERS, PACKERS_MAX, PACKING, PAYMENTS,
    SHIPPING, arn, audit,
};

const SECOND: Duration = Duration::from_secs(1);
/// One packer keeps up with the usual order a second, but not with a rush.
const PACKING_TIME: Duration = Duration::from_millis(700);
const STUCK_CUSTOMER: &str = "customer-7";
/// A diagnosis names a group at once if its message is hidden for over two hours.
const HANG_SECONDS: u64 = 3 * 3_600;
/// The bucket of `dev` has no lifecycle rules, so the shop deletes older objects itself.
const OBJECTS_KEPT: usize = 30;

pub(super) enum DemoJob {
    Sell {
        round: u64,
        last_order: u64,
    },
    Browse,
    /// Works while the scaling group has more instances than this number.
    Pack(usize),
    Supervise,
    Charge,
    Ship,
    Audit,
    Tidy,
    Film(Bytes),
}

impl DemoJob {
    pub(super) fn all(clip: Option<Bytes>) -> impl Iterator<Item = DemoJob> {
        let sell = DemoJob::Sell { round: 0, last_order: 0 };
        [
            sell,
            DemoJob::Browse,
            DemoJob::Supervise,
            DemoJob::Charge,
            DemoJob::Ship,
            DemoJob::Audit,
            DemoJob::Tidy,
        ]
        .into_iter()
        .chain((0..PACKERS_MAX).map(DemoJob::Pack))
        .chain(clip.map(DemoJob::Film))
    }

    /// Returns the pause before the next step.
    pub(super) async fn step(
        &mut self,
        shop: &DemoShop,
        client: &mut Client,
    ) -> anyhow::Result<Duration> {
        match self {
            DemoJob::Sell { .. } if shop.ledger.lock().is_full() => Ok(SECOND),
            DemoJob::Sell { round, last_order } => sell(shop, client, round, last_order).await,
            DemoJob::Browse => browse(shop, client).await,
            DemoJob::Pack(place) if *place >= shop.packers.lock().len() => Ok(SECOND),
            DemoJob::Pack(_) => pack(shop, client).await.map(|()| Duration::ZERO),
            DemoJob::Supervise => supervise(shop, client).await,
            DemoJob::Charge => charge(shop, client).await.map(|()| Duration::ZERO),
            DemoJob::Ship => ship(shop, client).await.map(|()| Duration::ZERO),
            DemoJob::Audit => audit::run(shop, client).await,
            DemoJob::Tidy => delete_old_objects(client).await,
            DemoJob::Film(clip) => send_clip(shop, client, clip.clone()).await,
        }
    }
}

/// One customer places an order and pays. Every three minutes, a few customers place ten each.
async fn sell(
    shop: &DemoShop,
    client: &mut Client,
    round: &mut u64,
    last_order: &mut u64,
) -> anyhow::Result<Duration> {
    let is_stuck = *round < 3 || round.is_multiple_of(60);
    let customer = format!("customer-{}", if is_stuck { 7 } else { 1 + *round % 6 });
    let orders = if *round % 180 < 5 { 10 } else { 1 };
    *round += 1;
    for _ in 0..orders {
        *last_order += 1;
        let number = *last_order;
        // The function knows no VAT for Switzerland.
        let (country, total) = match number % 40 {
            3 => ("CH", 180),
            _ => (["DE", "FR", "NL"][(number % 3) as usize], 15 + number * 37 % 110),
        };
        let postcode = if lacks_postcode(number) { "" } else { "10115" };
        let (by, queues) = if number.is_multiple_of(2) {
            ("post", [PACKING, SHIPPING].as_slice())
        } else {
            ("pickup", [PACKING].as_slice())
        };
        let order = json!({
            "order": number, "customer": customer, "total": total,
            "country": country, "postcode": postcode,
        });
        let attributes = json!({
            "by": { "DataType": "String", "StringValue": by },
            "total": { "DataType": "Number", "StringValue": total.to_string() },
        });
        let input = json!({
            "TopicArn": arn("sns", ORDERS), "Message": order.to_string(),
            "MessageAttributes": attributes,
        });
        send(shop, client, (SNS, "Publish", input), number, queues).await?;
    }
    let input = json!({
        "QueueUrl": shop.queue_url(PAYMENTS),
        "MessageBody": json!({ "order": last_order, "customer": customer }).to_string(),
        "MessageGroupId": customer,
        "MessageDeduplicationId": shop.ledger.lock().ticket(*last_order),
    });
    send(shop, client, (SQS, "SendMessage", input), *last_order, &[PAYMENTS]).await?;
    Ok(SECOND)
}

fn lacks_postcode(order: u64) -> bool {
    matches!(order % 600, 2 | 4 | 6)
}

/// Sends a message with a ticket, and records which queues must deliver it.
async fn send(
    shop: &DemoShop,
    client: &mut Client,
    (api, operation, mut input): (ServiceApi, &str, Value),
    order: u64,
    queues: &[&'static str],
) -> anyhow::Result<()> {
    let ticket = shop.ledger.lock().ticket(order);
    input["MessageAttributes"][TICKET] = json!({ "DataType": "String", "StringValue": ticket });
    shop.ledger.lock().record_send_start(queues, order, shop.env.clock.now().0);
    let outcome = client.call(api, operation, input).await;
    shop.ledger.lock().sent(queues, order, outcome.is_ok());
    outcome.map(drop)
}

async fn pack(shop: &DemoShop, client: &mut Client) -> anyhow::Result<()> {
    let Some(message) = receive(shop, client, PACKING).await? else { return Ok(()) };
    sleep(PACKING_TIME).await;
    finish(shop, client, PACKING, &message).await
}

/// One customer's payment hangs, and holds their group until someone releases it.
async fn charge(shop: &DemoShop, client: &mut Client) -> anyhow::Result<()> {
    let Some(message) = receive(shop, client, PAYMENTS).await? else { return Ok(()) };
    if message["Attributes"]["MessageGroupId"] == STUCK_CUSTOMER {
        if message["Attributes"]["ApproximateReceiveCount"] != "1" {
            shop.ledger.lock().is_released = true;
        } else if !shop.ledger.lock().is_released {
            return hide(shop, client, PAYMENTS, &message, HANG_SECONDS).await;
        }
    }
    finish(shop, client, PAYMENTS, &message).await
}

/// An order without a postcode fails each time, until someone edits its dead letter.
async fn ship(shop: &DemoShop, client: &mut Client) -> anyhow::Result<()> {
    let Some(message) = receive(shop, client, SHIPPING).await? else { return Ok(()) };
    let order: Value = serde_json::from_str(text(&message["Body"])).unwrap_or_default();
    if text(&order["postcode"]).is_empty() && !order["postcode"].is_number() {
        return hide(shop, client, SHIPPING, &message, 1).await;
    }
    shop.ledger.lock().is_corrected |= order["order"].as_u64().is_some_and(lacks_postcode);
    finish(shop, client, SHIPPING, &message).await
}

async fn receive(
    shop: &DemoShop,
    client: &mut Client,
    queue: &str,
) -> anyhow::Result<Option<Value>> {
    let input = json!({
        "QueueUrl": shop.queue_url(queue), "WaitTimeSeconds": 10,
        "MessageAttributeNames": [TICKET], "MessageSystemAttributeNames": ["All"],
    });
    Ok(client.call(SQS, "ReceiveMessage", input).await?["Messages"].get(0).cloned())
}

async fn hide(
    shop: &DemoShop,
    client: &mut Client,
    queue: &str,
    message: &Value,
    seconds: u64,
) -> anyhow::Result<()> {
    let input = json!({
        "QueueUrl": shop.queue_url(queue), "ReceiptHandle": message["ReceiptHandle"],
        "VisibilityTimeout": seconds,
    });
    client.call(SQS, "ChangeMessageVisibility", input).await.map(drop)
}

/// Records the delivery, and deletes the message.
async fn finish(
    shop: &DemoShop,
    client: &mut Client,
    queue: &'static str,
    message: &Value,
) -> anyhow::Result<()> {
    let order = shop.ledger.lock().order_of(&message["MessageAttributes"]);
    if let Some(order) = order {
        shop.ledger.lock().delivered((queue, order), text(&message["MessageId"]));
    }
    let (url, receipt) = (shop.queue_url(queue), &message["ReceiptHandle"]);
    client.call(SQS, "DeleteMessage", json!({ "QueueUrl": url, "ReceiptHandle": receipt })).await?;
    if let Some(order) = order {
        shop.ledger.lock().deleted((queue, order));
    }
    Ok(())
}

/// The heartbeat of `millrace workers`. With a fixed id, a restart keeps the group's instances.
async fn supervise(shop: &DemoShop, client: &mut Client) -> anyhow::Result<Duration> {
    let ready = |id| json!({ "InstanceId": id, "Ready": true });
    let workers = Vec::from_iter(shop.packers.lock().iter().cloned().map(ready));
    let input = json!({
        "AutoScalingGroupName": PACKERS, "SupervisorId": "000000001",
        "Capacity": PACKERS_MAX, "Workers": workers,
    });
    let output = client.call(AUTOSCALING, "RecordWorkerHeartbeat", input).await?;
    *shop.packers.lock() = output["InstanceIds"].as_array().cloned().unwrap_or_default();
    Ok(2 * SECOND)
}

async fn browse(shop: &DemoShop, client: &mut Client) -> anyhow::Result<Duration> {
    let records = [(); 4].map(|()| {
        let random = shop.env.random.next_u64();
        let page = ["/", "/tea", "/cake", "/cart", "/checkout"][(random % 5) as usize];
        let customer = format!("customer-{}", 1 + random % 7);
        let click = format!("{}\n", json!({ "customer": customer, "page": page }));
        json!({ "PartitionKey": customer, "Data": BASE64_STANDARD.encode(click) })
    });
    let input = json!({ "StreamName": "shop-clicks", "Records": records });
    client.call(KINESIS, "PutRecords", input).await.map(|_| 2 * SECOND)
}

/// Keys start with their time, so the oldest are listed first.
async fn delete_old_objects(client: &mut Client) -> anyhow::Result<Duration> {
    let list = Request::get("/shop-lake?list-type=2&prefix=clicks%2F");
    let keys = Vec::from_iter(elements(&client.send("s3", list, Bytes::new()).await?, "Key"));
    for key in &keys[..keys.len().saturating_sub(OBJECTS_KEPT)] {
        client.send("s3", Request::delete(format!("/shop-lake/{key}")), Bytes::new()).await?;
    }
    Ok(60 * SECOND)
}

/// Sends the clip as the video of the last few seconds. The clips join without gaps.
async fn send_clip(shop: &DemoShop, client: &mut Client, clip: Bytes) -> anyhow::Result<Duration> {
    let (now_ms, clip_ms) = (shop.env.clock.now().0, CLIP_SECONDS * 1_000);
    sleep(Duration::from_millis(clip_ms - now_ms % clip_ms)).await;
    let request = Request::post("/putMedia")
        .header("x-amz-content-sha256", "UNSIGNED-PAYLOAD")
        .header("x-amzn-stream-name", CAMERA)
        .header("x-amzn-fragment-timecode-type", "RELATIVE")
        .header("x-amzn-producer-start-timestamp", now_ms / clip_ms * CLIP_SECONDS);
    client.send(VIDEO.service(), request, clip).await.map(|_| Duration::ZERO)
}
