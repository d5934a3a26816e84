//! The operations that create and configure Flink applications. They need no Java.

use harness::TestLoad;

use crate::tools::seaweed::Seaweed;
use crate::tools::{pass_enforcing, venv};

#[test]
fn boto3_manages_applications() {
    TestLoad::Busy.reserve();
    let store = Seaweed::start();
    let quotas = ["--quota-applications=2", "--quota-function-code-bytes=4000000"];
    let flags = [&store.flags()[..], &quotas].concat();
    pass_enforcing(&flags, [venv::script("analytics/control.py")]);
}
