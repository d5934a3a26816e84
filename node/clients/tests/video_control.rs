//! The operations that manage video streams, their permissions and keys, and notifications.

use harness::{Cluster, Load, root};

use crate::tools::{pass_with_kills, venv};

#[test]
fn streams_are_managed_and_notify_once() {
    Load::Busy.reserve();
    let mut cluster = Cluster::start_enforcing(3, &["--quota-video-streams=3"]);
    let mut script = venv::script("video_control.py");
    root::sign_in(script.args(cluster.endpoints()));
    pass_with_kills(script, &mut cluster);
}
