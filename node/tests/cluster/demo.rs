//! The shop of `millrace dev --demo` counts losses truthfully. `console/tour.js` takes its tour.

use std::net::SocketAddr;

use harness::calls::LIMIT;
use harness::{Dev, PortBlock, TestLoad, poll, raw};
use serde_json::{Value, json};

/// S3 is recognised by the signature's scope. The signature is not checked.
const S3: [(&str, &str); 1] = [(
    "authorization",
    "AWS4-HMAC-SHA256 Credential=test/20260101/us-east-1/s3/aws4_request, SignedHeaders=host, \
     Signature=0",
)];

struct Shop(SocketAddr);

impl Shop {
    fn post(&self, path: &str) {
        assert_eq!(raw(self.0, "POST", path, &[], b"").unwrap().status, 200, "{path}");
    }

    /// Calls an operation until it succeeds.
    fn call(&self, target: &str, input: &Value) -> Value {
        let headers = [("content-type", "application/x-amz-json-1.0"), ("x-amz-target", target)];
        let call = || raw(self.0, "POST", "/", &headers, input.to_string().as_bytes()).ok();
        let answer = poll::until(LIMIT, target, || call().filter(|answer| answer.status == 200));
        serde_json::from_str(&answer.unwrap().body).unwrap_or_default()
    }

    /// Waits for counts that satisfy `is_so`. No count on the way may exceed `lost_max`.
    fn until(&self, description: &str, lost_max: u64, is_so: impl Fn(&Value) -> bool) -> Value {
        let counts = poll::until(LIMIT, description, || {
            let answer = raw(self.0, "GET", "/_millrace/dev", &[], b"").ok()?;
            let counts = serde_json::from_str::<Value>(&answer.body).ok()?["Demo"].take();
            assert!(counts["Lost"].as_u64() <= Some(lost_max), "{counts}");
            is_so(&counts).then_some(counts)
        });
        counts.unwrap()
    }

    /// Waits for further deliveries, and expects no loss and no duplicate.
    fn works(&self, deliveries: u64) -> Value {
        let delivered = |counts: &Value| counts["Delivered"].as_u64();
        let before = delivered(&self.until("counts", 0, Value::is_object)).unwrap();
        let has_worked = |it: &Value| delivered(it) >= Some(before + deliveries) && it["Lost"] == 0;
        let counts = self.until("deliveries", 0, has_worked);
        assert_eq!(counts["Duplicates"], 0, "{counts}");
        counts
    }

    fn objects(&self) -> usize {
        let list = raw(self.0, "GET", "/shop-lake?list-type=2&prefix=clicks/0", &S3, b"");
        list.unwrap().body.matches("<Key>").count()
    }
}

#[test]
fn outages_and_restarts_lose_nothing_but_a_thief_is_noticed() {
    TestLoad::Busy.reserve();
    let (ports, directory) = (PortBlock::reserve().unwrap(), tempfile::tempdir().unwrap());
    let shop = Shop(ports.address(0));
    let start = || Dev::start(directory.path(), shop.0.port(), &["--demo", "--no-runner"]);
    let (dev, banner) = start();
    assert!(banner.contains("It has no function: this dev runs no functions."), "{banner}");
    shop.works(10);

    shop.post("/_millrace/dev/nodes/1/stop");
    shop.post("/_millrace/dev/nodes/2/stop");
    shop.until("an unknown count", 0, |counts| counts.is_object() && counts["Lost"].is_null());
    shop.post("/_millrace/dev/nodes/1/start");
    let first = shop.works(25);
    let events = shop.call("Millrace.ListEvents", &json!({ "Limit": 1_000 })).to_string();
    assert!(events.contains("CreateQueue") && !events.contains("PeekMessages"), "{events}");

    for number in 0..32 {
        let put = || raw(shop.0, "PUT", &format!("/shop-lake/clicks/0{number}"), &S3, b"old").ok();
        poll::until(LIMIT, "an object", || put().filter(|answer| answer.status == 200)).unwrap();
    }
    dev.stop();
    let (dev, _) = start();
    let second = shop.works(10);
    assert_ne!(second["Run"], first["Run"]);
    poll::until(LIMIT, "old objects to go", || (1..=30).contains(&shop.objects()).then_some(()))
        .unwrap();

    shop.post("/_millrace/reset");
    assert_ne!(shop.works(10)["Run"], second["Run"]);
    steal_and_copy(&shop);
    dev.stop();
    let log = std::fs::read_to_string(directory.path().join("log")).unwrap();
    assert!(!log.contains("a call of the shop"), "{log}");
}

/// Deletes one dead letter, and sends a copy of the eighth order.
fn steal_and_copy(shop: &Shop) {
    let url = |queue: &str| format!("http://{}/000000000000/{queue}", shop.0);
    let receive = json!({ "QueueUrl": url("shop-shipping-dlq"), "WaitTimeSeconds": 10 });
    let steal = || shop.call("AmazonSQS.ReceiveMessage", &receive)["Messages"].get(0).cloned();
    let stolen = poll::until(LIMIT, "a dead letter", steal).unwrap();
    let delete =
        json!({ "QueueUrl": receive["QueueUrl"], "ReceiptHandle": stolen["ReceiptHandle"] });
    shop.call("AmazonSQS.DeleteMessage", &delete);
    shop.until("the loss", 1, |counts| counts["Lost"] == 1);

    let counts = shop.until("counts", 1, Value::is_object);
    let ticket = format!("{}-8", counts["Run"].as_str().unwrap());
    let copy = json!({
        "QueueUrl": url("shop-shipping"), "MessageBody": r#"{"postcode": "10115"}"#,
        "MessageAttributes": { "ticket": { "DataType": "String", "StringValue": ticket } },
    });
    shop.call("AmazonSQS.SendMessage", &copy);
    shop.until("the duplicate", 1, |counts| counts["Duplicates"] == 1);
}
