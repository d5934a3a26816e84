//! The buffers of delivery streams under failures, with boto3 and a real store.

use std::io::{BufRead, BufReader, Write};
use std::process::Stdio;

use harness::{Balancer, FAILOVER, TestCluster, TestLoad, root};

use crate::tools::seaweed::Seaweed;
use crate::tools::{run_script, venv};

/// The two parts share the store, because it is slow to start.
#[test]
fn buffers_lose_and_repeat_no_record() {
    TestLoad::Busy.reserve();
    let mut store = Seaweed::start();
    records_wait_for_their_bucket_role_and_key_until_they_expire(&store);
    each_record_is_in_one_object_while_servers_are_killed(&mut store);
}

/// `FIREHOSE_RECORDS=1000000 FIREHOSE_KILLS=10` makes it the full run.
fn each_record_is_in_one_object_while_servers_are_killed(store: &mut Seaweed) {
    let mut script = venv::script("firehose/failover.py");
    // A parked buffer would have no leader to kill.
    let flags = [
        "--park-after-seconds",
        "3600",
        "--firehose-interval-max-seconds",
        "1",
        "--unlimited-shards",
    ];
    let mut cluster = TestCluster::start_with(3, &[&store.flags()[..], &flags, &FAILOVER].concat());
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let balancer = runtime.block_on(Balancer::start(cluster.spare_address(), cluster.addresses()));
    script.arg(balancer.endpoint()).stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut child = script.spawn().unwrap();
    let mut answers = child.stdin.take().unwrap();
    for victim in BufReader::new(child.stdout.take().unwrap()).lines() {
        match victim.unwrap().as_str() {
            "store" => store.restart(),
            stream => {
                let leader = cluster.leader_of(stream);
                cluster.kill(leader);
                cluster.restart(&[leader]);
            }
        }
        writeln!(answers).unwrap();
    }
    assert!(child.wait().unwrap().success());
}

fn records_wait_for_their_bucket_role_and_key_until_they_expire(store: &Seaweed) {
    let growth = ["--private-endpoints", "--grow-after-seconds", "1", "--grow-at-percent", "1"];
    let retention = ["--firehose-retention-seconds", "1"];
    for (part, flags) in [("waiting", &growth[..]), ("expiry", &retention)] {
        let cluster = TestCluster::start_enforcing(1, &[&store.flags()[..], flags].concat());
        let mut script = venv::script("firehose/buffers.py");
        root::sign_in(&mut script);
        script.arg(part).arg(cluster.admin(0).to_string()).arg(cluster.directory());
        run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
    }
}
