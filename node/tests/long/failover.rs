//! Nothing acknowledged is lost, doubled, reordered or shown twice while leaders die. The clients
//! go through a load balancer that also loses replies.

use harness::traffic::{
    ATTEMPT_LIMIT, CALL_LIMIT, QueueTraffic, TrafficQueue, VISIBILITY, failed_sends, progress,
    violations,
};
use harness::{Balancer, FAILOVER, TestCluster, TestLoad, client_with_timeout};

/// Leaders that die, one after the other.
const KILLS: usize = 4;
/// One in so many replies never reaches the client.
const LOSE_EVERY: usize = 40;
/// Violations to print.
const SHOWN: usize = 20;

#[tokio::test(flavor = "multi_thread")]
async fn leaders_die_under_load() {
    TestLoad::Heavy.reserve();
    let mut cluster = TestCluster::start_with(3, &FAILOVER);
    let balancer =
        Balancer::start_lossy(cluster.spare_address(), cluster.addresses(), LOSE_EVERY).await;
    let client = client_with_timeout(balancer.endpoint(), ATTEMPT_LIMIT, CALL_LIMIT);
    let queues = [
        TrafficQueue::create(&client, "survivor", VISIBILITY).await,
        TrafficQueue::create(&client, "survivor.fifo", VISIBILITY).await,
    ];
    let traffic = queues.each_ref().map(|queue| QueueTraffic::start(&client, queue));

    for round in 0..KILLS {
        progress(&traffic).await;
        let victim = cluster.leader_of(queues[round % queues.len()].name);
        eprintln!("round {round}: node {} dies", victim + 1);
        cluster.kill(victim);
        progress(&traffic).await;
        cluster.restart(&[victim]);
    }
    progress(&traffic).await;

    let mut found = Vec::new();
    for (traffic, queue) in traffic.into_iter().zip(&queues) {
        let history = traffic.drain().await;
        let unknown = failed_sends(&history);
        eprintln!(
            "{}: {} sends, of these {unknown} of unknown fate, {} deliveries, {} deletes",
            queue.name,
            history.sends.len(),
            history.deliveries.len(),
            history.deletes.len(),
        );
        found.extend(violations(&history).into_iter().map(|v| format!("{}: {v}", queue.name)));
    }
    let some = found.iter().take(SHOWN).cloned().collect::<Vec<_>>().join("\n");
    assert!(found.is_empty(), "{} violations, such as\n{some}", found.len());
    // Without a lost reply no retry was put to the test.
    assert!(balancer.lost() > 0, "the balancer lost no reply");
}
