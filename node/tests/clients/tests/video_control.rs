//! The operations that manage video streams, their permissions and keys, and notifications.

use harness::{TestCluster, TestLoad, root};

use crate::tools::{pass_with_kills, venv};

const TWO_HOURS_MS: i64 = 7_200_000;

#[test]
fn streams_are_managed_and_notify_once() {
    TestLoad::Busy.reserve();
    let mut cluster = TestCluster::describe_only(3);
    for i in 0..3 {
        cluster.set_flag(i, "--auth", Some("enforce"));
        cluster.set_flag(i, "--quota-video-streams", Some("3"));
        cluster.shift_clock(i, 0);
    }
    cluster.restart(&[0, 1, 2]);
    for (step, offset_ms) in [("now", 0), ("later", TWO_HOURS_MS)] {
        (0..3).for_each(|i| cluster.shift_clock(i, offset_ms));
        let mut script = venv::script("video/control.py");
        root::sign_in(script.arg(step).args(cluster.endpoints()));
        pass_with_kills(script, &mut cluster);
    }
}
