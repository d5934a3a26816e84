//! The operations of Auto Scaling and of launch templates, and `millrace scaling show`.

use harness::{TestCluster, TestLoad, root};

use crate::tools::{run_script, venv};

#[test]
fn boto3_and_the_command() {
    TestLoad::Busy.reserve();
    let flags = [
        "--scaling-template=workers=processes",
        // Nothing listens there.
        "--scaling-template=hook=webhook:http://127.0.0.1:1",
    ];
    let cluster = TestCluster::start_enforcing(1, &flags);
    for name in ["autoscaling/conformance.py", "autoscaling/launch_templates.py"] {
        let mut script = venv::script(name);
        script.env("MILLRACE_BINARY", env!("CARGO_BIN_EXE_millrace"));
        root::sign_in(&mut script);
        run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
    }
}
