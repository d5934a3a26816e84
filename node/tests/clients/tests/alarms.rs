//! CloudWatch's alarms, and `millrace alarm`.

use harness::{TestCluster, TestLoad, root};

use crate::tools::{run_script, venv};

#[test]
fn boto3_and_the_command() {
    TestLoad::Busy.reserve();
    let mut script = venv::script("cloudwatch/alarms.py");
    script.env("MILLRACE_BINARY", env!("CARGO_BIN_EXE_millrace"));
    root::sign_in(&mut script);
    let cluster = TestCluster::start_enforcing(1, &[]);
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}
