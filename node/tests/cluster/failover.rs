//! Nothing acknowledged is lost, doubled, reordered or shown twice when all nodes die or restart.

use std::time::Duration;

use harness::traffic::{
    self, ATTEMPT_LIMIT, CALL_LIMIT, QueueTraffic, TrafficQueue, TrafficRecorder, VISIBILITY,
    progress, violations,
};
use harness::{Balancer, TestCluster, TestLoad, client, client_with_timeout, poll};

/// The whole cluster loses power: what was acknowledged is on disk.
#[tokio::test(flavor = "multi_thread")]
async fn all_nodes_die_at_once() {
    let mut cluster = TestCluster::start(3);
    let sender = client(&cluster.endpoint(0));
    let queue = TrafficQueue::create(&sender, "blackout.fifo", VISIBILITY).await;
    let recorder = TrafficRecorder::new(VISIBILITY);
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
    TestLoad::Busy.reserve();
    let mut cluster = TestCluster::start(3);
    let balancer = Balancer::start(cluster.spare_address(), cluster.addresses()).await;
    let client = client_with_timeout(balancer.endpoint(), ATTEMPT_LIMIT, CALL_LIMIT);
    let queue = TrafficQueue::create(&client, "upgraded", VISIBILITY).await;
    let traffic = [QueueTraffic::start(&client, &queue)];
    for i in 0..3 {
        progress(&traffic).await;
        cluster.terminate(i);
        progress(&traffic).await;
        cluster.restart(&[i]);
    }
    let [traffic] = traffic;
    assert_eq!(violations(&traffic.drain().await), Vec::<String>::new());
}

/// A group that returned to its preferred leader would lose that leader a moment later.
#[tokio::test(flavor = "multi_thread")]
async fn a_stopping_node_gets_no_leadership_back_until_it_has_restarted() {
    let mut cluster = TestCluster::start(3);
    let client = client(&cluster.endpoint(1));
    let use_queues = async |prefix: &str| {
        for number in 0..6 {
            let created = client.create_queue().queue_name(format!("{prefix}-{number}"));
            let url = created.send().await.unwrap().queue_url.unwrap();
            client.send_message().queue_url(url).message_body("m").send().await.unwrap();
        }
    };
    use_queues("first").await;
    cluster.terminate(0);
    cluster.restart(&[0]);
    poll::until(Duration::from_secs(60), "a leadership to return", || transfer_back_line(&cluster))
        .unwrap();

    // The groups that have just returned would not move again so soon.
    use_queues("second").await;
    cluster.terminate(0);
    assert_eq!(transfer_back_line(&cluster), None);
}

/// The log line of a transfer to the first node, after it last gave up its leaderships.
fn transfer_back_line(cluster: &TestCluster) -> Option<String> {
    let (own, others) = (cluster.log(0), cluster.log(1) + &cluster.log(2));
    let gave_up = own.lines().rfind(|line| line.contains("transferred this node's")).unwrap();
    // Each line starts with its time.
    let mut later = others.lines().filter(|line| *line > gave_up);
    later.find(|line| line.contains("preferred leader") && line.ends_with("to=1")).map(Into::into)
}
