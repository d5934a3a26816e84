//! Endpoints that hang, are down, fail or ask for credentials, and a message that makes its worker
//! panic.

use std::collections::BTreeSet;

use harness::{TestCluster, poll};

use super::receiver::TestEndpoint;
use super::{LIMIT, element, sns, subscribe};

const FAILED: &str = r#"millrace_endpoint_requests_total{outcome="failed"}"#;
const NOT_SENT: &str = r#"millrace_endpoint_requests_total{outcome="not_sent"}"#;
const DEAD_LETTERS: &str = r#"millrace_endpoint_messages_undeliverable_total{to="dead_letters"}"#;
const PANICS: &str = r#"millrace_worker_panics_total{worker="endpoints"}"#;
const REDRIVE: [(&str, &str); 2] = [
    ("Attributes.entry.1.key", "RedrivePolicy"),
    (
        "Attributes.entry.1.value",
        r#"{"deadLetterTargetArn":"arn:aws:sqs:us-east-1:000000000000:letters"}"#,
    ),
];

#[test]
fn hung_endpoints_do_not_delay_a_healthy_one() {
    let (cluster, receiver) = start();
    let topic = create_topic(&cluster, "hung");
    let hung: Vec<String> = (0..9).map(|n| format!("/hung-{n}")).collect();
    for path in &hung {
        subscribe(&cluster, &topic, &receiver, path, &[]);
        receiver.keep_waiting(path);
    }
    subscribe(&cluster, &topic, &receiver, "/healthy", &[]);
    publish_many(&cluster, &topic, 40);
    until("hung endpoints to hold many calls", || {
        hung.iter().map(|path| receiver.posts(path).len()).sum::<usize>() >= 240
    });
    publish_many(&cluster, &topic, 40);
    // The confirmation is one more.
    until("the healthy one to get all", || receiver.accepted_messages("/healthy").len() > 80);
    assert_eq!(metric(&cluster, FAILED), 0, "it had to wait until calls timed out");
}

#[test]
fn the_backlog_of_a_dead_function_is_left_alone_until_it_is_back() {
    const BACKLOG: usize = 400;
    let (cluster, receiver) = start();
    let topic = create_topic(&cluster, "dead");
    let path = subscribe_function(&cluster, &topic, "dead");
    receiver.answer(&path, 503);
    publish_many(&cluster, &topic, BACKLOG);
    until("the function to count as down", || metric(&cluster, NOT_SENT) > 0);
    for _ in 0..2 {
        let failed = metric(&cluster, FAILED);
        until("a probe", || metric(&cluster, FAILED) > failed);
    }
    let touched = metric(&cluster, NOT_SENT);
    assert!(touched < BACKLOG / 2, "{touched} messages were taken and put back");

    receiver.answer(&path, 200);
    until("all messages to arrive", || {
        let taken = receiver.posts(&path).into_iter().filter(|post| post.status == 200);
        let texts = taken.map(|post| post.json()["Records"][0]["Sns"]["Message"].to_string());
        texts.collect::<BTreeSet<_>>().len() == BACKLOG
    });

    let topic = create_topic(&cluster, "raises");
    let path = subscribe_function(&cluster, &topic, "raises");
    receiver.answer_with(&path, r#"{"errorMessage":"no","errorType":"KeyError"}"#);
    let failed = metric(&cluster, FAILED);
    publish(&cluster, &topic, "fails with the status 200");
    until("the error to count as a failure", || metric(&cluster, FAILED) > failed);
}

/// AWS's Runtime Interface Emulator crashes at a second call.
#[test]
fn a_function_can_be_limited_to_one_call_at_a_time() {
    let (cluster, receiver) = start();
    let mut calls = 0;
    for name in ["first", "second"] {
        let topic = create_topic(&cluster, name);
        let [single, free] = ["single", "free"].map(|f| subscribe_function(&cluster, &topic, f));
        receiver.keep_waiting(&single);
        publish_many(&cluster, &topic, 20);
        calls += 20;
        until("calls of both functions", || {
            receiver.posts(&free).len() >= calls && receiver.has_received(&single)
        });
        assert_eq!(receiver.posts(&single).len(), 1);
        // The call still counts when its topic is no longer led here.
        sns(&cluster, 0, "DeleteTopic", &[("TopicArn", &topic)]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn messages_of_a_dead_endpoint_and_a_poison_message_become_dead_letters() {
    const POISON: &str = "poison: the worker panics on this message";
    let (mut cluster, receiver) = start();
    cluster.set_environment(&[("MILLRACE_POISON_PANICS", "1")]);
    cluster.kill(0);
    cluster.restart(&[0]);
    let sqs = harness::client(&cluster.endpoint(0));
    let dead_letter_queue = sqs.create_queue().queue_name("letters").send().await.unwrap();
    let topic = create_topic(&cluster, "poisoned");
    subscribe(&cluster, &topic, &receiver, "/poisoned", &REDRIVE);
    publish(&cluster, &topic, POISON);
    publish(&cluster, &topic, "harmless");
    until("the poison to be given up", || metric(&cluster, DEAD_LETTERS) == 1);
    assert_eq!(metric(&cluster, PANICS), 3);
    assert!(cluster.is_running(0));
    assert!(receiver.accepted_messages("/poisoned").contains(&"harmless".to_owned()));
    let receive = sqs.receive_message().queue_url(dead_letter_queue.queue_url().unwrap());
    let received = receive.wait_time_seconds(20).send().await.unwrap();
    assert_eq!(received.messages()[0].body(), Some(POISON));

    let topic = create_topic(&cluster, "down");
    let policy = r#"{"healthyRetryPolicy":{"numRetries":2,"minDelayTarget":1,"maxDelayTarget":1}}"#;
    let policy =
        [("Attributes.entry.2.key", "DeliveryPolicy"), ("Attributes.entry.2.value", policy)];
    subscribe(&cluster, &topic, &receiver, "/down", &[REDRIVE, policy].concat());
    receiver.answer("/down", 503);
    publish_many(&cluster, &topic, 200);
    until("the backlog to be given up", || metric(&cluster, DEAD_LETTERS) > 200);
    let calls = receiver.posts("/down").len();
    assert!(calls < 200, "an endpoint that is down got {calls} calls");
}

/// Credentials are sent only in answer to a challenge.
pub(super) fn challenges_are_answered(cluster: &TestCluster, receiver: &TestEndpoint) {
    let topic = create_topic(cluster, "guarded");
    for (path, user, challenge, proof) in [
        ("/basic", "user", r#"Basic realm="r""#, "Basic dXNlcjo="),
        (
            "/digest",
            "user:secret",
            r#"Digest realm="r", nonce="abc", qop="auth""#,
            r#"Digest username="user", realm="r", nonce="abc", uri="/digest", response=""#,
        ),
    ] {
        receiver.challenge(path, challenge);
        let url = format!("http://{user}@{}{path}", receiver.address());
        let parameters = [("TopicArn", &*topic), ("Protocol", "http"), ("Endpoint", &url)];
        sns(cluster, 0, "Subscribe", &parameters);
        let first = receiver.next(path, "SubscriptionConfirmation");
        assert_eq!(first.header("authorization"), None);
        assert_eq!(first.header("accept-encoding"), Some("gzip,deflate"));
        assert_eq!(first.header("connection"), Some("Keep-Alive"));
        let second = receiver.next(path, "SubscriptionConfirmation");
        assert!(second.header("authorization").unwrap().starts_with(proof), "{second:?}");
        assert_eq!(second.json(), first.json());
    }
}

/// Starts a single node, so that no change of leader resets lanes or repeats calls.
fn start() -> (TestCluster, TestEndpoint) {
    let receiver = TestEndpoint::start();
    let functions = format!("--lambda-endpoint={}", receiver.url(""));
    let flags = ["--private-endpoints", &functions, "--lambda-concurrency=single=1"];
    (TestCluster::start_with(1, &flags), receiver)
}

fn until(description: &str, mut is_so: impl FnMut() -> bool) {
    poll::until(LIMIT, description, || is_so().then_some(())).unwrap();
}

fn metric(cluster: &TestCluster, series: &str) -> usize {
    let (_, page) = cluster.admin_get(0, "/metrics");
    let value = page.lines().find_map(|line| line.strip_prefix(series));
    value.unwrap().trim().parse().unwrap()
}

fn publish(cluster: &TestCluster, topic: &str, message: &str) {
    sns(cluster, 0, "Publish", &[("TopicArn", topic), ("Message", message)]);
}

fn create_topic(cluster: &TestCluster, name: &str) -> String {
    element(&sns(cluster, 0, "CreateTopic", &[("Name", name)]), "TopicArn").to_owned()
}

/// Returns the path at which the function is invoked.
fn subscribe_function(cluster: &TestCluster, topic: &str, name: &str) -> String {
    let arn = format!("arn:aws:lambda:us-east-1:000000000000:function:{name}");
    let parameters = [("TopicArn", topic), ("Protocol", "lambda"), ("Endpoint", &arn)];
    sns(cluster, 0, "Subscribe", &parameters);
    format!("/2015-03-31/functions/{name}/invocations")
}

/// Publishes the numbers below `count`, which is a multiple of ten.
fn publish_many(cluster: &TestCluster, topic: &str, count: usize) {
    for first in (0..count).step_by(10) {
        let entries = (0..10).flat_map(|n| {
            let name = |member| format!("PublishBatchRequestEntries.member.{}.{member}", n + 1);
            ["Id", "Message"].map(|member| (name(member), (first + n).to_string()))
        });
        let entries: Vec<(String, String)> = entries.collect();
        let mut parameters = vec![("TopicArn", topic)];
        parameters.extend(entries.iter().map(|(name, value)| (&**name, &**value)));
        sns(cluster, 0, "PublishBatch", &parameters);
    }
}
