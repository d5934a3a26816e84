//! Queue mappings and asynchronous invocations, and all mappings under failures.

use harness::{Balancer, FAILOVER, TestCluster, TestLoad, root};

use crate::lambda::script;
use crate::tools::{pass_with_kills, run_script};

#[test]
fn queues_and_events_reach_their_functions() {
    pass_checks(&["--function-retry-seconds=1", "--service-metrics=true"], "--but");
}

#[test]
fn pollers_let_queues_park_and_keep_limits_of_size_and_age() {
    pass_checks(&["--park-after-seconds", "1"], "--only");
}

/// One node, because the checks count invocations, and a change of leader may repeat some.
fn pass_checks(flags: &[&str], choice: &str) {
    TestLoad::Busy.reserve();
    let mut checks = script("lambda_/queues.py");
    root::sign_in(&mut checks);
    let cluster = TestCluster::start_enforcing(1, flags);
    checks.args([choice, "apart"]).env("ADMIN", cluster.admin(0).to_string());
    run_script(checks, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}

/// `LAMBDA_COUNT=100000 LAMBDA_KILLS=8` makes it the full run.
#[test]
fn mappings_lose_nothing_and_keep_order_under_kills() {
    TestLoad::Heavy.reserve();
    let mut script = script("lambda_/failover.py");
    root::sign_in(&mut script);
    let mut cluster =
        TestCluster::start_enforcing(3, &[&FAILOVER[..], &["--unlimited-shards"]].concat());
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let balancer = runtime.block_on(Balancer::start(cluster.spare_address(), cluster.addresses()));
    script.arg(balancer.endpoint());
    for (name, default) in [("LAMBDA_COUNT", "1000"), ("LAMBDA_KILLS", "2")] {
        script.arg(std::env::var(name).as_deref().unwrap_or(default));
    }
    pass_with_kills(script, &mut cluster);
}
