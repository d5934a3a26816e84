//! Too few nodes for a majority, and a leader that is there but does nothing.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use aws_sdk_sqs::Client;
use aws_sdk_sqs::config::retry::RetryConfig;
use harness::{Balancer, RawResponse, TestCluster, TestLoad, client, client_with_timeout, raw};

use super::{create, delete, receive, receive_exactly, send, send_each};

/// A node waits at least this long for a group that has no leader.
const WAIT_MIN: Duration = Duration::from_secs(5);

#[tokio::test(flavor = "multi_thread")]
async fn without_a_quorum_sends_are_rejected_and_repeated() {
    TestLoad::Idle.reserve();
    let mut cluster = TestCluster::start(3);
    let url = create(&client(&cluster.endpoint(0)), "quorum", 30).await;
    let alone = cluster.leader_of("quorum");
    let here = client_with_timeout(
        &cluster.endpoint(alone),
        Duration::from_secs(30),
        Duration::from_secs(90),
    );
    let mut sent = send_each(&here, &url, std::iter::once("before".to_owned())).await;
    let others: Vec<usize> = (0..3).filter(|i| *i != alone).collect();
    others.iter().for_each(|i| cluster.kill(*i));

    // This client repeats what is rejected until there is a quorum again.
    let often = RetryConfig::standard().with_max_attempts(20);
    let stubborn = Client::from_conf(here.config().to_builder().retry_config(often).build());
    let sdk = tokio::spawn({
        let url = url.clone();
        async move { send(&stubborn, &url, "repeated").await }
    });
    are_rejected(cluster.addresses()[alone], &url).await;
    assert!(cluster.is_running(alone));

    cluster.restart(&others);
    sent.insert("repeated".to_owned(), sdk.await.unwrap());
    // What was rejected may have been stored all the same, each at most once: no two sends that
    // are not attempts of one call have the same body.
    let mut came = BTreeMap::new();
    while sent.keys().any(|body| !came.contains_key(body)) {
        let messages = receive(&here, &url, 10, 5).await;
        assert!(!messages.is_empty(), "only {came:?} came");
        for message in messages {
            delete(&here, &url, &message).await;
            let twice = came.insert(message.body.unwrap(), message.message_id.unwrap());
            assert_eq!(twice, None, "a message came twice");
        }
    }
    for (body, id) in &sent {
        assert_eq!(&came[body], id);
    }
}

/// Sends are rejected in both protocols after a while, and further ones sooner.
async fn are_rejected(api: SocketAddr, url: &str) {
    let rejections = [send_json, send_query].map(|send| {
        let url = url.to_owned();
        tokio::task::spawn_blocking(move || {
            let began = Instant::now();
            (send(api, &url, "rejected after a while"), began.elapsed())
        })
    });
    let [json, query] = rejections;
    let mut first = Duration::MAX;
    for (rejected, shape) in
        [(json, "#ServiceUnavailable\""), (query, "<Code>ServiceUnavailable</Code>")]
    {
        let (answer, after) = rejected.await.unwrap();
        assert_eq!(answer.status, 503, "{answer:?}");
        assert!(answer.body.contains(shape), "{answer:?}");
        assert!(after >= WAIT_MIN, "rejected after {after:?}");
        first = first.min(after);
    }
    // What the first ones waited for in vain, the next one need not wait for again.
    let later = tokio::task::spawn_blocking({
        let url = url.to_owned();
        move || {
            let began = Instant::now();
            (send_json(api, &url, "rejected sooner"), began.elapsed())
        }
    });
    let (answer, after) = later.await.unwrap();
    assert_eq!(answer.status, 503, "{answer:?}");
    assert!(after < first / 2, "rejected after {after:?}, the first after {first:?}");
}

/// Requests that wait for a leader take half of what a node works on; the rest is for others.
#[tokio::test(flavor = "multi_thread")]
async fn a_queue_without_a_leader_leaves_room_for_others() {
    TestLoad::Idle.reserve();
    let mut cluster = TestCluster::start_with(3, &["--max-requests", "2"]);
    let url = create(&client(&cluster.endpoint(0)), "leaderless", 30).await;
    let leader = cluster.leader_of("leaderless");
    let alone = (leader + 1) % 3;
    (0..3).filter(|i| *i != alone).for_each(|i| cluster.kill(i));
    let api = cluster.addresses()[alone];
    let waiting = [(); 2].map(|()| {
        let url = url.clone();
        std::thread::spawn(move || send_until_accepted(api, &url))
    });
    // The first attempts of the two may still be under way.
    let has_waited = loop {
        let both_went_on = waiting.iter().all(|send| !send.is_finished());
        let answer = send_json(api, &url, "asked between");
        let is_one_left = waiting.iter().any(|send| !send.is_finished());
        if answer.status == 503 {
            // This one may have been the first to come: then it waited, and the two were answered.
            break is_one_left || both_went_on;
        }
        assert!(is_one_left, "two requests to one queue kept all others out");
    };
    assert!(has_waited, "none has waited");
    for send in waiting {
        assert_eq!(send.join().unwrap().status, 503);
    }
}

/// Three requests at once are one too many for the node: it rejects any of them with 400 then.
fn send_until_accepted(api: SocketAddr, url: &str) -> RawResponse {
    loop {
        let answer = send_json(api, url, "until taken");
        if answer.status != 400 {
            return answer;
        }
    }
}

fn send_json(api: SocketAddr, url: &str, text: &str) -> RawResponse {
    let headers =
        [("x-amz-target", "AmazonSQS.SendMessage"), ("content-type", "application/x-amz-json-1.0")];
    let body =
        serde_json::json!({"QueueUrl": url, "MessageBody": format!("json: {text}")}).to_string();
    raw(api, "POST", "/", &headers, body.as_bytes()).unwrap()
}

fn send_query(api: SocketAddr, url: &str, text: &str) -> RawResponse {
    let headers = [("content-type", "application/x-www-form-urlencoded")];
    let version = "Action=SendMessage&Version=2012-11-05";
    let body = format!("{version}&QueueUrl={url}&MessageBody=query: {text}").replace(' ', "+");
    raw(api, "POST", "/", &headers, body.as_bytes()).unwrap()
}

/// A frozen leader keeps its connections and, for its own clock, its lease: another one is elected,
/// and when the old one goes on it must not answer from what it remembers.
#[tokio::test(flavor = "multi_thread")]
async fn a_frozen_leader_is_replaced() {
    let mut cluster = TestCluster::start(3);
    let url = create(&client(&cluster.endpoint(0)), "frozen.fifo", 30).await;
    let leader = cluster.leader_of("frozen.fifo");
    let balancer = Balancer::start(cluster.spare_address(), cluster.addresses()).await;
    let clients =
        client_with_timeout(balancer.endpoint(), Duration::from_secs(3), Duration::from_secs(30));
    let awake = client(&cluster.endpoint((leader + 1) % 3));
    let mut sent = send_each(&clients, &url, (0..20).map(|n| format!("{n:05}"))).await;

    cluster.freeze(leader);
    // These succeed only once another node leads.
    sent.extend(send_each(&awake, &url, (20..50).map(|n| format!("{n:05}"))).await);
    cluster.thaw(leader);
    sent.extend(send_each(&clients, &url, (50..70).map(|n| format!("{n:05}"))).await);
    receive_exactly(&client(&cluster.endpoint(leader)), &url, &sent).await;
    cluster.await_caught_up();
}
