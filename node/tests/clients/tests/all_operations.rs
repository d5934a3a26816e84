//! Every operation of every service, by callers who must be refused and by one who is allowed.

use harness::{TestCluster, TestLoad, root};

use crate::tools::{run_script, venv};

const HOUR_MS: i64 = 3_600_000;

#[test]
fn each_operation_refuses_callers_without_its_permissions() {
    TestLoad::Busy.reserve();
    let mut cluster = TestCluster::describe_only(3);
    // The first run gets a session, which expires when the clocks are set right.
    for i in 0..3 {
        cluster.set_flag(i, "--auth", Some("enforce"));
        // The SMS sandbox needs a gateway. Nothing listens there.
        cluster.set_flag(i, "--sms-gateway", Some("http://127.0.0.1:1"));
        cluster.set_flag(i, "--scaling-template", Some("workers=processes"));
        cluster.shift_clock(i, -HOUR_MS);
    }
    cluster.restart(&[0, 1, 2]);
    let run = |flags: &[&str]| {
        let mut script = venv::script("all_services/all_operations.py");
        root::sign_in(&mut script);
        script.arg("--session").arg(cluster.directory().join("session.json")).args(flags);
        run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
    };
    run(&["--issue"]);
    (0..3).for_each(|i| cluster.shift_clock(i, 0));
    run(&[]);
}
