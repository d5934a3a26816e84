//! Nothing acknowledged is lost, doubled, reordered or shown twice when all nodes die or restart.

use harness::traffic::{
    self, ATTEMPT_LIMIT, CALL_LIMIT, Queue, Recorder, Traffic, VISIBILITY, progress, violations,
};
use harness::{Balancer, Cluster, Load, client, client_within};

/// The whole cluster loses power: what was acknowledged is on disk.
#[tokio::test(flavor = "multi_thread")]
async fn all_nodes_die_at_once() {
    let mut cluster = Cluster::start(3);
    let sender = client(&cluster.endpoint(0));
    let queue = Queue::create(&sender, "blackout.fifo", VISIBILITY).await;
    let recorder = Recorder::new(VISIBILITY);
    for number in 0..100 {
        traffic::send(
            &sender,
            &queue,
            &recorder,
            format!("m-{number}"),
            format!("g-{}", number % 3),
        )
        .await;
    }
    assert_eq!(recorder.acknowledged(), 100, "a healthy cluster takes every message");

    (0..3).for_each(|i| cluster.kill(i));
    cluster.restart(&[0, 1, 2]);
    let history = traffic::receive_all(&client(&cluster.endpoint(1)), &queue, recorder).await;
    assert_eq!(violations(&history), Vec::<String>::new());
}

/// Nodes stop politely one by one, as in an upgrade; the queue serves all the while.
#[tokio::test(flavor = "multi_thread")]
async fn nodes_are_restarted_one_by_one() {
    Load::Busy.reserve();
    let mut cluster = Cluster::start(3);
    let balancer = Balancer::start(cluster.spare_address(), cluster.addresses()).await;
    let client = client_within(balancer.endpoint(), ATTEMPT_LIMIT, CALL_LIMIT);
    let queue = Queue::create(&client, "upgraded", VISIBILITY).await;
    let traffic = [Traffic::start(&client, &queue)];
    for i in 0..3 {
        progress(&traffic).await;
        cluster.terminate(i);
        progress(&traffic).await;
        cluster.restart(&[i]);
    }
    let [traffic] = traffic;
    assert_eq!(violations(&traffic.drain().await), Vec::<String>::new());
}
