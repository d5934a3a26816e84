//! KMS keys outlive the node that created them, and are rotated and deleted on their dates.

use std::time::Duration;

use harness::{TestCluster, poll, raw};
use serde_json::{Value, json};

const DAY_MS: i64 = 86_400_000;
const LIMIT: Duration = Duration::from_secs(60);

/// Calls node `i`, and retries while it is unavailable.
fn call(cluster: &TestCluster, i: usize, operation: &str, input: &Value) -> Value {
    let (target, body) = (format!("TrentService.{operation}"), input.to_string());
    let headers =
        [("x-amz-target", target.as_str()), ("content-type", "application/x-amz-json-1.1")];
    let attempt = || raw(cluster.addresses()[i], "POST", "/", &headers, body.as_bytes()).ok();
    let answer = poll::until(LIMIT, operation, || attempt().filter(|answer| answer.status < 500));
    serde_json::from_str(&answer.unwrap().body).unwrap_or_default()
}

/// Calls SNS or SQS on the first node. Returns the reply's XML, which may be an error.
fn query(cluster: &TestCluster, form: &str) -> String {
    let attempt = || raw(cluster.addresses()[0], "GET", &format!("/?Action={form}"), &[], b"").ok();
    poll::until(LIMIT, form, || attempt().filter(|answer| answer.status < 500)).unwrap().body
}

#[test]
fn a_message_under_a_deleted_key_does_not_block_its_topic() {
    let mut cluster = TestCluster::describe_only(1);
    cluster.shift_clock(0, 0);
    cluster.restart(&[0]);
    let kms = |operation, input: Value| call(&cluster, 0, operation, &input);
    let [of_topic, of_queue] = [(); 2]
        .map(|()| kms("CreateKey", json!({}))["KeyMetadata"]["KeyId"].as_str().unwrap().to_owned());
    // The queue's disabled key keeps the first message in the topic.
    kms("DisableKey", json!({"KeyId": of_queue}));
    let topic = "TopicArn=arn:aws:sns:us-east-1:000000000000:t";
    let set_key =
        format!("SetTopicAttributes&{topic}&AttributeName=KmsMasterKeyId&AttributeValue=");
    let raw_delivery = "Attributes.entry.1.key=RawMessageDelivery&Attributes.entry.1.value=true";
    let (queue, key) = ("arn:aws:sqs:us-east-1:000000000000:q", "Attribute.1.Name=KmsMasterKeyId");
    for form in [
        format!("CreateQueue&QueueName=q&{key}&Attribute.1.Value={of_queue}"),
        "CreateTopic&Name=t".to_owned(),
        format!("Subscribe&{topic}&Protocol=sqs&Endpoint={queue}&{raw_delivery}"),
        format!("{set_key}{of_topic}"),
        format!("Publish&{topic}&Message=unreadable"),
        format!("{set_key}alias/aws/sns"),
        format!("Publish&{topic}&Message=later"),
    ] {
        let reply = query(&cluster, &form);
        assert!(!reply.contains("<Error>"), "{form}: {reply}");
    }
    kms("ScheduleKeyDeletion", json!({"KeyId": of_topic, "PendingWindowInDays": 7}));
    // After a restart, no decrypted copy is in memory.
    cluster.kill(0);
    cluster.shift_clock(0, 8 * DAY_MS);
    cluster.restart(&[0]);
    call(&cluster, 0, "EnableKey", &json!({"KeyId": of_queue}));
    let receive = "ReceiveMessage&QueueUrl=/000000000000/q&WaitTimeSeconds=1&MaxNumberOfMessages=9";
    let reply = poll::until(2 * LIMIT, "the later message", || {
        Some(query(&cluster, receive)).filter(|reply| reply.contains("<Body>"))
    })
    .unwrap();
    assert!(reply.contains("<Body>later<") && reply.matches("<Body>").count() == 1, "{reply}");
}

#[test]
fn keys_survive_a_lost_node_and_keep_their_dates() {
    let mut cluster = TestCluster::describe_only(3);
    (0..3).for_each(|i| cluster.shift_clock(i, 0));
    cluster.restart(&[0, 1, 2]);
    let first = |operation: &str, input: &Value| call(&cluster, 0, operation, input);
    let change =
        |operation: &str, input: &Value| assert_eq!(first(operation, input).get("__type"), None);
    // Each is the reply of `Encrypt`. It has the `KeyId` and the ciphertext, so it is an input too.
    let [rotated, deleted, spared] = ["alias/a", "alias/b", "alias/c"].map(|alias| {
        let id = first("CreateKey", &json!({}))["KeyMetadata"]["KeyId"].clone();
        change("CreateAlias", &json!({"AliasName": alias, "TargetKeyId": id}));
        first("Encrypt", &json!({"KeyId": alias, "Plaintext": "dGV4dA=="}))
    });
    change("EnableKeyRotation", &json!({"KeyId": rotated["KeyId"], "RotationPeriodInDays": 90}));
    change("ScheduleKeyDeletion", &deleted);
    for operation in ["EnableKeyRotation", "ScheduleKeyDeletion", "CancelKeyDeletion", "EnableKey"]
    {
        change(operation, &spared);
    }
    cluster.kill(0);
    let second = |operation: &str, input: &Value| call(&cluster, 1, operation, input);
    assert_eq!(second("Decrypt", &rotated)["Plaintext"], "dGV4dA==");
    assert_eq!(second("Decrypt", &deleted)["__type"], "KMSInvalidStateException");

    (0..3).for_each(|i| cluster.shift_clock(i, 91 * DAY_MS));
    poll::until(LIMIT, "the rotation and the deletion", || {
        let rotation = &second("ListKeyRotations", &rotated)["Rotations"][0];
        let aliases = second("ListAliases", &json!({})).to_string();
        (rotation["RotationType"] == "AUTOMATIC" && !aliases.contains("alias/b")).then_some(())
    })
    .unwrap();

    cluster.restart(&[0]);
    let first = |operation: &str, input: &Value| call(&cluster, 0, operation, input);
    assert_eq!(first("Decrypt", &deleted)["__type"], "NotFoundException");
    for (key, rotations) in [(&rotated, 1), (&spared, 0)] {
        assert_eq!(first("Decrypt", key)["Plaintext"], "dGV4dA==");
        let listed = first("ListKeyRotations", key);
        assert_eq!(listed["Rotations"].as_array().map(Vec::len), Some(rotations));
    }
}
