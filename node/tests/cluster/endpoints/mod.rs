//! HTTP endpoints that subscribe to topics: the handshake, signed notifications, retries, dead
//! letters and the end.

use std::io;
use std::net::SocketAddr;
use std::time::Duration;

use harness::{RawResponse, TestCluster, client, poll, raw};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

mod hostile;
mod https;
mod receiver;
mod signature;
mod takeover;

use receiver::{ReceivedPost, TestEndpoint};

const LIMIT: Duration = Duration::from_secs(120);
const QUICK_RETRIES: &str =
    r#"{"healthyRetryPolicy":{"numRetries":30,"minDelayTarget":1,"maxDelayTarget":1}}"#;

/// Calls an operation of SNS once.
fn call(
    cluster: &TestCluster,
    node: usize,
    action: &str,
    parameters: &[(&str, &str)],
) -> io::Result<RawResponse> {
    let mut form = format!("Action={action}&Version=2010-03-31");
    for (name, value) in parameters {
        form += &format!("&{name}={}", utf8_percent_encode(value, NON_ALPHANUMERIC));
    }
    let headers = [
        ("content-type", "application/x-www-form-urlencoded"),
        ("authorization", "AWS4-HMAC-SHA256 Credential=test/20260101/us-east-1/sns/aws4_request"),
    ];
    raw(cluster.addresses()[node], "POST", "/", &headers, form.as_bytes())
}

/// Calls an operation of SNS, and gives its answer if it succeeded.
fn sns(cluster: &TestCluster, node: usize, action: &str, parameters: &[(&str, &str)]) -> String {
    // A cluster that was born a moment ago has no topics yet. SDKs repeat such calls, too.
    let answer = poll::until(LIMIT, action, || {
        let answer = call(cluster, node, action, parameters).ok()?;
        (answer.status < 500).then_some(answer)
    });
    let answer = answer.unwrap();
    assert_eq!(answer.status, 200, "{action}: {}", answer.body);
    answer.body
}

/// The text of an element.
fn element<'a>(xml: &'a str, name: &str) -> &'a str {
    let (_, rest) = xml.split_once(&format!("<{name}>")).unwrap();
    rest.split_once("</").unwrap().0
}

/// Visits a URL of a message, as anybody can.
fn visit(url: &str) -> RawResponse {
    let (host, path) = url.strip_prefix("http://").unwrap().split_once('/').unwrap();
    let to: SocketAddr = host.parse().unwrap();
    raw(to, "GET", &format!("/{path}"), &[], b"").unwrap()
}

/// Subscribes an endpoint, and has it confirm that.
fn subscribe(
    cluster: &TestCluster,
    topic: &str,
    receiver: &TestEndpoint,
    path: &str,
    more: &[(&str, &str)],
) {
    let url = receiver.url(path);
    let mut parameters = vec![("TopicArn", topic), ("Protocol", "http"), ("Endpoint", &url)];
    parameters.extend(more);
    let answer = sns(cluster, 0, "Subscribe", &parameters);
    assert_eq!(element(&answer, "SubscriptionArn"), "pending confirmation");
    let post = receiver.next(path, "SubscriptionConfirmation");
    assert_eq!(post.header("x-amz-sns-topic-arn"), Some(topic));
    assert_eq!(post.header("content-type"), Some("text/plain; charset=UTF-8"));
    signature::check(&post.json(), &["Message", "MessageId", "SubscribeURL", "Timestamp", "Token"]);
    let confirmed = visit(post.json()["SubscribeURL"].as_str().unwrap());
    assert_eq!(confirmed.status, 200, "{}", confirmed.body);
    assert!(element(&confirmed.body, "SubscriptionArn").starts_with(topic));
}

fn publish(cluster: &TestCluster, topic: &str, message: &str) {
    let parameters = [("TopicArn", topic), ("Message", message), ("Subject", "news")];
    sns(cluster, 1, "Publish", &parameters);
}

#[tokio::test(flavor = "multi_thread")]
async fn http_endpoints_subscribe_to_topics() {
    let cluster = TestCluster::start_with(3, &["--private-endpoints"]);
    let receiver = TestEndpoint::start();
    let topic = sns(&cluster, 2, "CreateTopic", &[("Name", "hooks")]);
    let topic = element(&topic, "TopicArn");
    let quick =
        [("Attributes.entry.1.key", "DeliveryPolicy"), ("Attributes.entry.1.value", QUICK_RETRIES)];
    subscribe(&cluster, topic, &receiver, "/hook", &quick);

    publish(&cluster, topic, "hello");
    let post = receiver.next("/hook", "Notification");
    arrives_signed(&post);
    all_arrive_after_an_outage(&cluster, topic, &receiver);
    what_is_rejected_becomes_a_dead_letter(&cluster, &receiver).await;
    hostile::challenges_are_answered(&cluster, &receiver);
    ends_by_its_url(&cluster, topic, &receiver, &post);
    its_name_is_free_at_once(&cluster, topic, &receiver);
}

fn arrives_signed(post: &ReceivedPost) {
    let message = post.json();
    assert_eq!((&message["Message"], &message["Subject"]), (&"hello".into(), &"news".into()));
    signature::check(&message, &["Message", "MessageId", "Subject", "Timestamp"]);
    let arn = post.header("x-amz-sns-subscription-arn").unwrap();
    assert!(message["UnsubscribeURL"].as_str().unwrap().ends_with(arn));
}

fn all_arrive_after_an_outage(cluster: &TestCluster, topic: &str, receiver: &TestEndpoint) {
    receiver.answer("/hook", 503);
    let wanted: Vec<String> = (0..20).map(|n| format!("during the outage {n}")).collect();
    wanted.iter().for_each(|message| publish(cluster, topic, message));
    receiver.next("/hook", "Notification");
    receiver.answer("/hook", 200);
    let all = poll::until(LIMIT, "all messages to arrive", || {
        let taken = receiver.accepted_messages("/hook");
        wanted.iter().all(|message| taken.contains(message)).then_some(())
    });
    all.unwrap_or_else(|reason| panic!("{reason}: {:?}", receiver.accepted_messages("/hook")));
}

async fn what_is_rejected_becomes_a_dead_letter(cluster: &TestCluster, receiver: &TestEndpoint) {
    let sqs = client(&cluster.endpoint(0));
    let dead_letter_queue = sqs.create_queue().queue_name("letters").send().await.unwrap();
    let topic = sns(cluster, 0, "CreateTopic", &[("Name", "rejected")]);
    let topic = element(&topic, "TopicArn");
    let redrive = r#"{"deadLetterTargetArn":"arn:aws:sqs:us-east-1:000000000000:letters"}"#;
    let redrive =
        [("Attributes.entry.1.key", "RedrivePolicy"), ("Attributes.entry.1.value", redrive)];
    subscribe(cluster, topic, receiver, "/rejects", &redrive);
    receiver.answer("/rejects", 403);
    publish(cluster, topic, "unwanted");
    let receive = sqs.receive_message().wait_time_seconds(20);
    let received = receive.queue_url(dead_letter_queue.queue_url().unwrap()).send().await.unwrap();
    let [letter] = received.messages() else { panic!("one dead letter, not {received:?}") };
    let letter: serde_json::Value = serde_json::from_str(letter.body().unwrap()).unwrap();
    assert_eq!(letter["Message"], "unwanted");
    signature::check(&letter, &["Message", "MessageId", "Subject", "Timestamp"]);
}

fn ends_by_its_url(
    cluster: &TestCluster,
    topic: &str,
    receiver: &TestEndpoint,
    post: &ReceivedPost,
) {
    let ended = visit(post.json()["UnsubscribeURL"].as_str().unwrap());
    assert_eq!(ended.status, 200, "{}", ended.body);
    let notice = receiver.next("/hook", "UnsubscribeConfirmation");
    let count = || {
        let attributes = sns(cluster, 0, "GetTopicAttributes", &[("TopicArn", topic)]);
        let (_, rest) = attributes.split_once("<key>SubscriptionsConfirmed</key>").unwrap();
        element(rest, "value").to_owned()
    };
    assert_eq!(count(), "0");
    let restored = visit(notice.json()["SubscribeURL"].as_str().unwrap());
    assert_eq!(restored.status, 200, "{}", restored.body);
    assert_eq!(count(), "1");
}

fn its_name_is_free_at_once(cluster: &TestCluster, topic: &str, receiver: &TestEndpoint) {
    for node in 0..3 {
        sns(cluster, node, "DeleteTopic", &[("TopicArn", topic)]);
        // The first attempt waits for the name, and so does that for the topic's deliveries.
        let again = call(cluster, (node + 1) % 3, "CreateTopic", &[("Name", "hooks")]).unwrap();
        assert_eq!(again.status, 200, "{}", again.body);
        subscribe(cluster, topic, receiver, "/again", &[]);
    }
}
