//! `millrace video`, with files and pipes from ffmpeg, and MediaMTX as an RTSP camera.

use harness::{FAILOVER, TestCluster, TestLoad, millrace_command, root};

use crate::tools::{conda_program, pass_with_kills, venv};

#[test]
fn files_pipes_and_cameras_are_recorded_through_failures() {
    TestLoad::Busy.reserve();
    let mut script = venv::script("video/commands.py");
    script.env("MEDIAMTX", conda_program("mediamtx", "1.17.1", "mediamtx"));
    let mut cluster =
        TestCluster::start_enforcing(3, &[&FAILOVER[..], &["--park-after-seconds=1"]].concat());
    root::sign_in(&mut script)
        .env("MILLRACE_BINARY", millrace_command().get_program())
        .env("CAMERA_ADDRESS", cluster.spare_address().to_string())
        .args(cluster.endpoints());
    pass_with_kills(script, &mut cluster);
}
