//! A standard queue with several partitions acts as one queue.

use std::collections::BTreeSet;

use harness::{TestCluster, client, raw};

/// A receive that waits already is told of what comes to the new partition, too.
#[tokio::test(flavor = "multi_thread")]
async fn receives_wait_at_all_partitions() {
    let cluster = TestCluster::start_with(3, &["--partitions", "3"]);
    let nodes = [0, 1, 2].map(|node| client(&cluster.endpoint(node)));
    let url = nodes[0].create_queue().queue_name("wide").send().await.unwrap();
    let url = url.queue_url.unwrap();
    for number in 0..12 {
        let receive = nodes[number % 3].receive_message().queue_url(&url);
        let waiting = tokio::spawn(receive.wait_time_seconds(20).send());
        // At each of the partitions.
        tokio::task::block_in_place(|| cluster.await_waiting(3));
        let body = number.to_string();
        let send = nodes[(number + 1) % 3].send_message().queue_url(&url);
        send.message_body(&body).send().await.unwrap();
        let messages = waiting.await.unwrap().unwrap().messages.unwrap();
        assert_eq!(messages[0].body(), Some(body.as_str()));
        let delete = nodes[(number + 2) % 3].delete_message().queue_url(&url);
        let handle = messages[0].receipt_handle().unwrap();
        delete.receipt_handle(handle).send().await.unwrap();
    }
}

/// Most of these receives wait behind the first two, and ask no partition until messages come.
#[tokio::test(flavor = "multi_thread")]
async fn receives_that_share_their_waits_all_get_messages() {
    let cluster = TestCluster::start_with(3, &["--partitions", "3"]);
    let nodes = [0, 1].map(|node| client(&cluster.endpoint(node)));
    let url = nodes[0].create_queue().queue_name("shared").send().await.unwrap();
    let url = url.queue_url.unwrap();
    let receive = |seconds| {
        let receive = nodes[0].receive_message().queue_url(&url).visibility_timeout(600);
        tokio::spawn(receive.wait_time_seconds(seconds).send())
    };
    let mut waiting = vec![receive(20), receive(20)];
    tokio::task::block_in_place(|| cluster.await_waiting(6));
    waiting.extend((0..10).map(|_| receive(20)));
    assert!(receive(1).await.unwrap().unwrap().messages().is_empty());
    // The ten have arrived meanwhile, and wait at no partition.
    tokio::task::block_in_place(|| cluster.await_waiting(6));
    for number in 0..waiting.len() {
        let send = nodes[1].send_message().queue_url(&url);
        send.message_body(number.to_string()).send().await.unwrap();
    }
    for receive in waiting {
        assert_eq!(receive.await.unwrap().unwrap().messages().len(), 1);
    }
}

/// What is spread over partitions comes in one receive, as far as it may have so many.
#[tokio::test(flavor = "multi_thread")]
async fn a_receive_gives_what_partitions_have_together() {
    let cluster = TestCluster::start_with(3, &["--partitions", "3"]);
    let nodes = [0, 1, 2].map(|node| client(&cluster.endpoint(node)));
    let url = nodes[0].create_queue().queue_name("spread").send().await.unwrap();
    let url = url.queue_url.unwrap();
    for (count, expected) in [(10, &[10][..]), (25, &[10, 10, 5])] {
        for number in 0..count {
            let send = nodes[number % 3].send_message().queue_url(&url);
            send.message_body(number.to_string()).send().await.unwrap();
        }
        let mut bodies = BTreeSet::new();
        for (turn, expected) in expected.iter().enumerate() {
            let receive = nodes[turn].receive_message().queue_url(&url);
            let reply = receive.max_number_of_messages(10).send().await.unwrap();
            let messages = reply.messages.unwrap_or_default();
            assert_eq!(messages.len(), *expected, "receive {turn} of {count} messages");
            for message in messages {
                assert!(bodies.insert(message.body.unwrap()), "a message came twice");
                let delete = nodes[turn].delete_message().queue_url(&url);
                let handle = message.receipt_handle.unwrap();
                delete.receipt_handle(handle).send().await.unwrap();
            }
        }
        assert_eq!(bodies.len(), count);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_topic_fills_every_partition_of_a_standard_queue() {
    let cluster = TestCluster::start_with(1, &["--partitions", "3"]);
    let sqs = client(&cluster.endpoint(0));
    let url = sqs.create_queue().queue_name("filled").send().await.unwrap();
    let url = url.queue_url.unwrap();
    let sns = |form: &str| {
        let headers = [("content-type", "application/x-www-form-urlencoded")];
        let form = format!("Version=2010-03-31&{form}");
        let answer = raw(cluster.addresses()[0], "POST", "/", &headers, form.as_bytes());
        assert_eq!(answer.unwrap().status, 200, "{form}");
    };
    let topic = "TopicArn=arn:aws:sns:us-east-1:000000000000:news";
    let queue = "Protocol=sqs&Endpoint=arn:aws:sqs:us-east-1:000000000000:filled";
    let is_raw = "Attributes.entry.1.key=RawMessageDelivery&Attributes.entry.1.value=true";
    sns("Action=CreateTopic&Name=news");
    sns(&format!("Action=Subscribe&{topic}&{queue}&{is_raw}"));
    let mut published = Vec::new();
    // Many messages may be published before the topic has recorded the partitions.
    while filled_partitions(&cluster, "/filled") < 3 {
        assert!(published.len() < 2_000, "a partition stays empty");
        let body = format!("{:04}", published.len());
        sns(&format!("Action=Publish&{topic}&Message={body}"));
        published.push(body);
    }
    let mut received = Vec::new();
    while received.len() < published.len() {
        let poll = sqs.receive_message().queue_url(&url).visibility_timeout(3_600);
        let polled = poll.max_number_of_messages(10).wait_time_seconds(20).send().await;
        let messages = polled.unwrap().messages.unwrap_or_default();
        assert!(!messages.is_empty(), "a message is missing");
        received.extend(messages.into_iter().filter_map(|message| message.body));
    }
    received.sort();
    assert_eq!(received, published);
}

/// How many partitions of a queue have messages on the first node.
fn filled_partitions(cluster: &TestCluster, suffix: &str) -> usize {
    let (_, text) = cluster.admin_get(0, "/status");
    let status: serde_json::Value = serde_json::from_str(&text).unwrap();
    let replicas = status["replicas"].as_array().unwrap().iter();
    let filled = replicas.filter(|replica| replica["bytes"].as_u64() > Some(0));
    let queues = filled.filter_map(|replica| replica["queue"].as_str());
    queues.filter(|queue| queue.ends_with(suffix)).count()
}
