//! Auto Scaling groups with real processes and webhooks.

use harness::{PortBlock, TestCluster, root};

use crate::tools::{run_script, venv};

#[test]
fn back_ends_follow_their_groups() {
    let (mut script, ports) =
        (venv::script("autoscaling/backends.py"), PortBlock::reserve().unwrap());
    let address = ports.address(0);
    let hook = |name| format!("{name}=webhook:http://user:secret@{address}/{name}");
    let processes =
        ["shared", "killed", "crashing", "broken"].map(|name| format!("{name}=processes"));
    let templates = [&["good", "faulty", "hung"].map(hook)[..], &processes].concat().join(",");
    let flags = ["--scaling-template", &templates, "--service-metrics", "true"];
    let cluster = TestCluster::start_enforcing(1, &flags);
    root::sign_in(&mut script)
        .env("HTTP_PORT", address.port().to_string())
        .env("MILLRACE_BINARY", env!("CARGO_BIN_EXE_millrace"));
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}
