//! The metrics that services publish to CloudWatch, with boto3.

use harness::{FAILOVER, TestCluster, TestLoad};

use crate::tools::seaweed::Seaweed;
use crate::tools::{run_script, venv};

/// It uses one node, because a change of leader could repeat a delivery and its count.
#[test]
fn services_publish_the_metrics_of_aws() {
    TestLoad::Busy.reserve();
    let (script, store) = (venv::script("cloudwatch/service_metrics.py"), Seaweed::start());
    let flags = ["--service-metrics=true", "--private-endpoints", "--park-after-seconds=3600"];
    let cluster = TestCluster::start_with(1, &[&store.flags()[..], &flags].concat());
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}

#[test]
fn parked_queues_report_their_backlog_after_their_reporter_is_killed() {
    let flags = [
        "--service-metrics",
        "true",
        "--partitions",
        "3",
        "--park-after-seconds",
        "1",
        FAILOVER[0],
        FAILOVER[1],
    ];
    let mut cluster = TestCluster::start_with(3, &flags);
    let run = |cluster: &TestCluster, part, node| {
        let mut script = venv::script("cloudwatch/parked_gauges.py");
        script.arg(part).arg(cluster.admin(node).to_string()).arg(cluster.endpoint(node));
        run_script(script, cluster).unwrap_or_else(|failure| panic!("{failure}"));
    };
    run(&cluster, "fill", 0);
    let placed = &cluster.replica(0, "second").unwrap()["placed"];
    let reporter = placed[0].as_u64().unwrap() as usize - 1;
    cluster.kill(reporter);
    run(&cluster, "drain", (reporter + 1) % 3);
}
