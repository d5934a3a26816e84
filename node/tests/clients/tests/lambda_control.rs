//! The operations that manage functions and layers, their code, and `millrace function`.

use harness::{TestCluster, TestLoad, root};

use crate::lambda::script;
use crate::tools::seaweed::Seaweed;
use crate::tools::{pass_enforcing, run_script};

#[test]
fn boto3_and_the_command() {
    TestLoad::Busy.reserve();
    let store = Seaweed::start();
    let quotas = ["--quota-functions=3", "--quota-function-code-bytes=4000000"];
    pass_enforcing(&[&store.flags()[..], &quotas].concat(), [script("lambda_/control.py")]);
}

#[test]
fn layers_and_downloads() {
    // With so little memory, two dozen slow readers reach their account's limit.
    pass_enforcing(&["--memory-limit-bytes=268435456"], [script("lambda_/layers.py")]);
}

#[test]
fn code_survives_kills_without_an_object_store() {
    store_and_restart_before("read");
}

pub(crate) fn store_and_restart_before(last_step: &str) {
    TestLoad::Busy.reserve();
    let run = |step: &str, cluster: &TestCluster| {
        let mut script = script("lambda_/stored_code.py");
        root::sign_in(script.arg(step));
        run_script(script, cluster).unwrap_or_else(|failure| panic!("{failure}"));
    };
    let mut cluster = TestCluster::start_enforcing(3, &[]);
    run("store", &cluster);
    (0..3).for_each(|node| cluster.kill(node));
    cluster.restart(&[0, 1, 2]);
    run(last_step, &cluster);
}
