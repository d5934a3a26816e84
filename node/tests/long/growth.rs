//! A standard queue that has too much to do gets more partitions, and loses nothing on the way.

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};

use aws_sdk_sqs::Client;
use aws_sdk_sqs::types::SendMessageBatchRequestEntry;
use futures::StreamExt;
use harness::{Balancer, TestCluster, TestLoad, client};

/// Calls at a time: together far more bytes than the log takes at once.
const AT_ONCE: usize = 48;
/// Calls at a time once the queue has grown. More would starve the new partition on a slow machine.
const AT_ONCE_LATER: usize = 4;
/// Messages of a call, and the bytes of each.
const BATCH: usize = 10;
const BYTES: usize = 20_000;
/// Calls of each worker at most.
const CALLS_MAX: usize = 200;
/// So many entries a partition has only if messages went there.
const ENTRIES: u64 = 10;
/// Every so manieth reply is lost, so that calls are made again.
const LOSE_EVERY: usize = 40;

#[tokio::test(flavor = "multi_thread")]
async fn a_saturated_queue_grows() {
    TestLoad::Heavy.reserve();
    let at_once = ["--grow-after-seconds", "1", "--grow-at-percent", "5"];
    let flags = [&at_once[..], &["--partitions-max", "2"]].concat();
    let cluster = TestCluster::start_with(3, &flags);
    let listen: SocketAddr = cluster.spare_address();
    let nodes = cluster.addresses();
    let balancer = Balancer::start_lossy(listen, nodes, LOSE_EVERY).await;
    let sqs = client(balancer.endpoint());
    let url = sqs.create_queue().queue_name("growing").send().await.unwrap();
    let url = url.queue_url.unwrap();

    let load = saturate(&cluster, &sqs, &url, "growing", 2).await;
    assert!(balancer.lost() > 0, "no reply was lost");
    let grown = (0..3).map(|node| cluster.metric(node, "millrace_queues_grown_total"));
    assert_eq!(grown.sum::<u64>(), 1);

    let taken = |all: &Mutex<BTreeSet<String>>| std::mem::take(&mut *all.lock().unwrap());
    let (sent, unknown) = (taken(&load.sent), taken(&load.unknown));
    let received = drain(&client(&cluster.endpoint(0)), &url, sent.len()).await;
    let once: BTreeSet<String> = received.iter().cloned().collect();
    assert_eq!(received.len(), once.len(), "messages, each once");
    assert_eq!(sent.difference(&once).next(), None, "lost");
    let stray = once.iter().find(|name| !sent.contains(*name) && !unknown.contains(*name));
    assert_eq!(stray, None, "never sent");
}

/// Sends as much as it can until the queue has so many partitions and messages are in each; gives
/// what was sent.
pub(crate) async fn saturate(
    cluster: &TestCluster,
    sqs: &Client,
    url: &str,
    name: &str,
    partitions: usize,
) -> Arc<Sends> {
    let load = Arc::<Sends>::default();
    let workers =
        (0..AT_ONCE).map(|n| tokio::spawn(work(n, sqs.clone(), url.to_owned(), load.clone())));
    let workers: Vec<_> = workers.collect();
    tokio::task::block_in_place(|| cluster.await_partitions(name, partitions, 0));
    load.stopped.store(AT_ONCE - AT_ONCE_LATER, Ordering::Relaxed);
    tokio::task::block_in_place(|| cluster.await_partitions(name, partitions, ENTRIES));
    load.stopped.store(AT_ONCE, Ordering::Relaxed);
    for worker in workers {
        worker.await.unwrap();
    }
    load
}

/// What workers share.
#[derive(Default)]
pub(crate) struct Sends {
    next: AtomicUsize,
    /// Workers with a lower number stop.
    stopped: AtomicUsize,
    /// What was acknowledged.
    sent: Mutex<BTreeSet<String>>,
    /// What the SDK gave up on, so that nobody knows.
    unknown: Mutex<BTreeSet<String>>,
}

/// Sends until it is stopped.
async fn work(number: usize, sqs: Client, url: String, load: Arc<Sends>) {
    for _ in 0..CALLS_MAX {
        if number < load.stopped.load(Ordering::Relaxed) {
            return;
        }
        let (names, is_done) = send_batch(&sqs, &url, &load.next).await;
        let all = if is_done { &load.sent } else { &load.unknown };
        all.lock().unwrap().extend(names);
    }
}

/// Sends a batch of messages that differ from all others; how they begin, and whether they were
/// acknowledged.
async fn send_batch(sqs: &Client, url: &str, next: &AtomicUsize) -> (Vec<String>, bool) {
    let first = next.fetch_add(BATCH, Ordering::Relaxed);
    let names: Vec<String> = (first..first + BATCH).map(|number| format!("{number}:")).collect();
    let entries = names.iter().enumerate().map(|(id, name)| {
        let body = format!("{name}{}", "x".repeat(BYTES));
        let entry = SendMessageBatchRequestEntry::builder().id(id.to_string());
        entry.message_body(body).build().unwrap()
    });
    let batch = sqs.send_message_batch().queue_url(url);
    let sent = batch.set_entries(Some(entries.collect())).send().await;
    let is_done = sent.is_ok_and(|sent| sent.successful().len() == BATCH);
    (names, is_done)
}

/// Receives and deletes until so many have come and nothing is left; how the messages begin.
async fn drain(sqs: &Client, url: &str, expected: usize) -> Vec<String> {
    let count = AtomicUsize::new(0);
    let consumers = futures::stream::iter(0..8).map(async |_| {
        let mut all = Vec::new();
        loop {
            let is_last = count.load(Ordering::Relaxed) >= expected;
            let receive = sqs.receive_message().queue_url(url).max_number_of_messages(10);
            let wait = if is_last { 0 } else { 1 };
            let reply = receive.wait_time_seconds(wait).send().await.unwrap();
            let messages = reply.messages.unwrap_or_default();
            if messages.is_empty() && is_last {
                return all;
            }
            count.fetch_add(messages.len(), Ordering::Relaxed);
            for message in messages {
                let delete = sqs.delete_message().queue_url(url);
                let delete = delete.receipt_handle(message.receipt_handle().unwrap());
                delete.send().await.unwrap();
                let (name, _) = message.body().unwrap().split_once(':').unwrap();
                all.push(format!("{name}:"));
            }
        }
    });
    consumers.buffer_unordered(8).collect::<Vec<_>>().await.concat()
}
