//! Queues that nobody uses are parked, with their messages: they cost no memory and no time, lose
//! nothing, and are there again with the next call.

use std::time::Duration;

use aws_sdk_sqs::Client;
use aws_sdk_sqs::types::QueueAttributeName;
use futures::{StreamExt, stream};
use harness::{FAILOVER, TestCluster, TestLoad, client, poll};
use serde_json::Value;

const FLAGS: [&str; 3] = ["--park-after-seconds=1", FAILOVER[0], FAILOVER[1]];
/// How long groups may take to be parked.
const PARK_TIMEOUT: Duration = Duration::from_secs(60);

async fn create(client: &Client, name: &str, attributes: &[(&str, &str)]) -> String {
    let mut request = client.create_queue().queue_name(name);
    for (name, value) in attributes {
        request = request.attributes((*name).into(), *value);
    }
    request.send().await.unwrap().queue_url.unwrap()
}

/// Takes all messages, and deletes them.
async fn drain(client: &Client, url: &str) -> Vec<String> {
    let mut bodies = Vec::new();
    loop {
        let receive = client.receive_message().queue_url(url).max_number_of_messages(10);
        let received = receive.wait_time_seconds(1).send().await.unwrap().messages;
        let messages = received.unwrap_or_default();
        if messages.is_empty() {
            return bodies;
        }
        for message in messages {
            let delete = client.delete_message().queue_url(url);
            let deleted = delete.receipt_handle(message.receipt_handle.unwrap()).send();
            deleted.await.unwrap();
            bodies.push(message.body.unwrap());
        }
    }
}

/// How many bytes each group has that is parked on a node.
fn parked_on(cluster: &TestCluster, node: usize) -> Vec<u64> {
    let (_, text) = cluster.admin_get(node, "/status");
    let status: Value = serde_json::from_str(&text).unwrap_or_default();
    let replicas = status["replicas"].as_array().into_iter().flatten();
    let parked = replicas.filter(|replica| replica["parked"] == true);
    parked.map(|replica| replica["bytes"].as_u64().unwrap()).collect()
}

/// How many groups are parked on each node.
fn parked(cluster: &TestCluster) -> Vec<usize> {
    (0..3).map(|node| parked_on(cluster, node).len()).collect()
}

/// What a client is told of the number of messages.
async fn count(client: &Client, url: &str) -> String {
    let name = QueueAttributeName::ApproximateNumberOfMessages;
    let request = client.get_queue_attributes().queue_url(url);
    let reported = request.attribute_names(name.clone()).send().await.unwrap();
    reported.attributes.unwrap()[&name].clone()
}

fn await_parked(cluster: &TestCluster, groups: usize) {
    let description = format!("{groups} groups to be parked on each node");
    let all = || (parked(cluster) == [groups; 3]).then_some(());
    poll::until(PARK_TIMEOUT, &description, all).unwrap_or_else(|reason| panic!("{reason}"));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_queue_that_nobody_uses_is_parked_and_there_with_the_next_call() {
    TestLoad::Idle.reserve();
    let mut cluster = TestCluster::start_with(3, &FLAGS);
    let clients: Vec<Client> = cluster.endpoints().iter().map(|url| client(url)).collect();
    let plain = create(&clients[0], "plain", &[]).await;
    let new = create(&clients[0], "never-used", &[]).await;
    let fifo = create(&clients[0], "order.fifo", &[("FifoQueue", "true")]).await;
    await_parked(&cluster, 3);

    let send = |client: &Client, url: &str, body: &str| {
        let fifo = url.ends_with(".fifo");
        let message = client.send_message().queue_url(url).message_body(body);
        let message = if fifo {
            message.message_group_id("g").message_deduplication_id(body)
        } else {
            message
        };
        async move { message.send().await.unwrap().message_id.unwrap() }
    };
    for round in 0..3 {
        // A message that was sent and deleted before the pause is known after it.
        let body = format!("round-{round}");
        let first = send(&clients[round], &fifo, "once").await;
        send(&clients[round], &plain, &body).await;
        assert_eq!(drain(&clients[(round + 1) % 3], &plain).await, [body]);
        let ordered = drain(&clients[(round + 2) % 3], &fifo).await;
        assert_eq!(ordered.len(), usize::from(round == 0), "{first} came again");
        await_parked(&cluster, 3);
    }

    // Messages stay where they are.
    send(&clients[0], &plain, "kept").await;
    await_parked(&cluster, 3);
    assert_eq!(count(&clients[1], &new).await, "0");
    assert_eq!(count(&clients[2], &plain).await, "1");
    assert_eq!(parked(&cluster), [3; 3], "to ask for a number wakes nobody");

    // What was parked is parked after a restart, and its last node of three may be away.
    (0..3).for_each(|i| cluster.kill(i));
    cluster.restart(&[0, 1, 2]);
    await_parked(&cluster, 3);
    assert_eq!(count(&clients[0], &plain).await, "1");
    cluster.kill(0);
    assert_eq!(drain(&clients[1], &plain).await, ["kept"]);
    send(&clients[2], &fifo, "last").await;
    assert_eq!(drain(&clients[1], &fifo).await, ["last"]);
    clients[1].delete_queue().queue_url(&new).send().await.unwrap();
    cluster.restart(&[0]);
    await_parked(&cluster, 2);
}

/// How many messages are visible, in flight and delayed.
async fn places(client: &Client, url: &str) -> [String; 3] {
    let request = client.get_queue_attributes().queue_url(url);
    let reported = request.attribute_names(QueueAttributeName::All).send().await;
    let reported = reported.unwrap().attributes.unwrap();
    let number =
        |place| reported[&format!("ApproximateNumberOfMessages{place}")[..].into()].clone();
    ["", "NotVisible", "Delayed"].map(number)
}

#[tokio::test(flavor = "multi_thread")]
async fn a_queue_is_parked_with_messages_that_are_delayed_or_in_flight() {
    TestLoad::Idle.reserve();
    let mut cluster = TestCluster::start_with(3, &FLAGS);
    let client = client(&cluster.endpoints()[1]);
    let url = create(&client, "slow-jobs", &[("VisibilityTimeout", "3600")]).await;
    let send = |body| client.send_message().queue_url(&url).message_body(body);
    send("taken").send().await.unwrap();
    let receive = client.receive_message().queue_url(&url).wait_time_seconds(20);
    let taken = receive.send().await.unwrap().messages.unwrap().remove(0);
    send("much later").delay_seconds(900).send().await.unwrap();
    await_parked(&cluster, 1);
    (0..3).for_each(|i| cluster.kill(i));
    cluster.restart(&[0, 1, 2]);
    await_parked(&cluster, 1);
    assert_eq!(places(&client, &url).await, ["0", "1", "1"]);
    assert_eq!(parked(&cluster), [1; 3], "GetQueueAttributes has opened the queue");

    // The handle is still good. Its message comes back although no client calls.
    let change = client.change_message_visibility().queue_url(&url);
    let change = change.receipt_handle(taken.receipt_handle.unwrap());
    change.visibility_timeout(15).send().await.unwrap();
    await_parked(&cluster, 1);
    let is_visible = |node| {
        let (_, page) = cluster.admin_get(node, "/metrics");
        let mut lines = page.lines();
        lines.any(|l| l.starts_with("millrace_queue_messages_visible{") && l.ends_with("} 1"))
    };
    let shown = || (0..3).any(is_visible).then_some(());
    poll::until(PARK_TIMEOUT, "the message to be visible in the metrics", shown).unwrap();
    assert_eq!(places(&client, &url).await, ["1", "0", "1"]);
    assert_eq!(drain(&client, &url).await, ["taken"]);
}

/// The groups of the first node's replicas.
fn replicas_by_page(cluster: &TestCluster) -> Vec<u64> {
    let (mut from, mut groups) = (Some(0), Vec::new());
    while let Some(group) = from {
        let (_, text) = cluster.admin_get(0, &format!("/status?from={group}&limit=700"));
        let page: Value = serde_json::from_str(&text).unwrap();
        let replicas = page["replicas"].as_array().unwrap();
        assert!(replicas.len() <= 700);
        groups.extend(replicas.iter().map(|replica| replica["group"].as_u64().unwrap()));
        from = page["next"].as_u64();
    }
    groups
}

#[tokio::test(flavor = "multi_thread")]
async fn thousands_of_queues_are_found_after_a_restart_and_listed_by_page() {
    TestLoad::Busy.reserve();
    let mut cluster = TestCluster::start(1);
    let client = client(&cluster.endpoint(0));
    // More than `cluster status` asks for at a time.
    let creates = (0..2_100).map(|number| {
        let client = client.clone();
        async move { create(&client, &format!("queue-{number}"), &[]).await }
    });
    let urls: Vec<String> = stream::iter(creates).buffered(32).collect().await;
    let open = client.send_message().queue_url(&urls[3]).message_body("open");
    open.send().await.unwrap();
    // Only the sweep over the catalog tells a restarted node of queues that were never used.
    cluster.kill(0);
    cluster.restart(&[0]);
    let has_all = || Some(replicas_by_page(&cluster)).filter(|groups| groups.len() >= 2_101);
    let groups = poll::until(PARK_TIMEOUT, "all replicas in the status", has_all).unwrap();
    assert_eq!(groups.len(), 2_101);
    assert_eq!(cluster.status(0)["groups"].as_array().unwrap().len(), 2_101);
    assert!(groups.is_sorted_by(|one, next| one < next));
    assert_eq!(cluster.admin_get(0, "/status?limit=all").0, 400);
}

#[tokio::test(flavor = "multi_thread")]
async fn messages_of_a_parked_queue_become_too_old() {
    TestLoad::Idle.reserve();
    let cluster = TestCluster::start_with(3, &FLAGS);
    let client = client(&cluster.endpoints()[0]);
    let url = create(&client, "forgotten", &[("MessageRetentionPeriod", "60")]).await;
    let send = client.send_message().queue_url(&url).message_body("nobody comes");
    send.send().await.unwrap();
    await_parked(&cluster, 1);
    assert_eq!(count(&client, &url).await, "1");
    let has = |messages: u64| {
        let (_, page) = cluster.admin_get(0, "/metrics");
        let (_, others) = cluster.admin_get(1, "/metrics");
        let (_, third) = cluster.admin_get(2, "/metrics");
        let pages = [page, others, third].concat();
        let line = format!("queue=\"forgotten\"}} {messages}\n");
        let mut lines = pages.lines().filter(|l| l.starts_with("millrace_queue_messages_visible{"));
        lines.any(|l| format!("{l}\n").ends_with(&line)).then_some(())
    };
    poll::until(PARK_TIMEOUT, "the parked message in the metrics", || has(1)).unwrap();
    poll::until(2 * PARK_TIMEOUT, "the queue to be opened and emptied", || has(0)).unwrap();
    await_parked(&cluster, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_consumer_that_waits_keeps_no_queue_awake_and_gets_the_next_message() {
    TestLoad::Idle.reserve();
    const QUEUES: usize = 4;
    let mut cluster = TestCluster::start_with(3, &FLAGS);
    let clients: Vec<Client> = cluster.endpoints().iter().map(|url| client(url)).collect();
    let mut waiting = Vec::new();
    for i in 0..QUEUES {
        let url = create(&clients[0], &format!("waited-for-{i}"), &[]).await;
        // Half of them are open at first.
        if i % 2 == 0 {
            let send = clients[0].send_message().queue_url(&url).message_body("first");
            send.send().await.unwrap();
            assert_eq!(drain(&clients[1], &url).await, ["first"]);
        }
        let consumer = clients[i % 3].clone();
        waiting.push((
            url.clone(),
            tokio::spawn(async move {
                loop {
                    let receive = consumer.receive_message().queue_url(&url);
                    let received = receive.wait_time_seconds(4).send().await.unwrap().messages;
                    if let Some(message) = received.unwrap_or_default().pop() {
                        return message.body.unwrap();
                    }
                }
            }),
        ));
    }
    await_parked(&cluster, QUEUES);
    // For longer than each receive waits.
    let started = std::time::Instant::now();
    while started.elapsed() < Duration::from_secs(6) {
        assert_eq!(parked(&cluster), [QUEUES; 3], "a receive has opened a queue");
        tokio::time::sleep(Duration::from_millis(200)).await;
    }

    // One of three nodes may be away, and the message come over any other one.
    cluster.kill(2);
    for (i, (url, consumer)) in waiting.into_iter().enumerate() {
        if i % 3 == 2 {
            // Its node has ended.
            consumer.abort();
            continue;
        }
        let send = clients[(i + 1) % 2].send_message().queue_url(&url).message_body("next");
        send.send().await.unwrap();
        let got = tokio::time::timeout(PARK_TIMEOUT, consumer).await;
        assert_eq!(got.expect("the message does not come").unwrap(), "next");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn queues_are_parked_while_a_node_is_away_and_it_catches_up_without_a_call() {
    let mut cluster = TestCluster::start_with(3, &FLAGS);
    let client = client(&cluster.endpoints()[1]);
    let send = |url: &str| client.send_message().queue_url(url).message_body("kept").send();
    let used = create(&client, "used", &[]).await;
    let unused = create(&client, "unused", &[]).await;
    send(&used).await.unwrap();
    await_parked(&cluster, 2);
    cluster.kill(0);
    let new = create(&client, "new", &[]).await;
    let await_equal = |cluster: &TestCluster, nodes: &[usize]| {
        let equal = || {
            let bytes = parked_on(cluster, 1);
            let has_all = bytes.len() == 3 && !bytes.contains(&0);
            (has_all && nodes.iter().all(|node| parked_on(cluster, *node) == bytes)).then_some(())
        };
        poll::until(2 * PARK_TIMEOUT, "equal parked replicas", equal).unwrap();
    };
    // The second time, the leaders start from purged logs.
    for _ in 0..2 {
        for url in [&used, &unused, &new] {
            send(url).await.unwrap();
        }
        await_equal(&cluster, &[1, 2]);
    }
    // No node remembers that the first one has missed anything.
    (1..3).for_each(|node| cluster.kill(node));
    cluster.restart(&[0, 1, 2]);
    await_equal(&cluster, &[0, 1, 2]);
    assert_eq!(drain(&client, &used).await, ["kept"; 3]);
}

#[tokio::test(flavor = "multi_thread")]
async fn parked_queues_answer_while_any_one_node_is_frozen() {
    let cluster = TestCluster::start_with(3, &FLAGS);
    let clients: Vec<Client> = cluster.endpoints().iter().map(|url| client(url)).collect();
    let url = create(&clients[0], "asleep", &[]).await;
    // One of them led the queue last, and is asked first.
    for frozen in 0..3 {
        await_parked(&cluster, 1);
        cluster.freeze(frozen);
        let client = &clients[(frozen + 1) % 3];
        let send = client.send_message().queue_url(&url).message_body("awake");
        send.send().await.unwrap();
        assert_eq!(count(client, &url).await, (frozen + 1).to_string());
        cluster.thaw(frozen);
    }
}
