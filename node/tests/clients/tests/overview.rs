//! The map of an account: `GetOverview`.

use harness::{FAILOVER, TestCluster, TestLoad, root};

use crate::tools::seaweed::Seaweed;
use crate::tools::{run_script, venv};

#[test]
fn the_map_shows_all_kinds_and_wakes_nothing() {
    TestLoad::Busy.reserve();
    let (whole, store) = (venv::script("admin/overview.py"), Seaweed::start());
    let flags = [
        "--service-metrics=true",
        "--private-endpoints",
        "--park-after-seconds=1",
        FAILOVER[0],
        FAILOVER[1],
        "--partitions=2",
        // Nothing listens there.
        "--scaling-template=hook=webhook:http://127.0.0.1:1/SECRET",
    ];
    let mut cluster = TestCluster::start_enforcing(3, &[&store.flags()[..], &flags].concat());
    let run = |mut script: std::process::Command, cluster: &TestCluster, part| {
        script.arg(part).arg(cluster.admin(0).to_string());
        script.env("MILLRACE_BINARY", env!("CARGO_BIN_EXE_millrace"));
        root::sign_in(&mut script);
        run_script(script, cluster).unwrap_or_else(|failure| panic!("{failure}"));
    };
    run(whole, &cluster, "whole");
    cluster.kill(1);
    cluster.kill(2);
    run(venv::script("admin/overview.py"), &cluster, "alone");
}
