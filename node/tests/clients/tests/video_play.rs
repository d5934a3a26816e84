//! Clips, HLS and DASH with ffmpeg, and with Chromium while the stream's leader is killed.

use harness::{TestCluster, TestLoad};

use crate::tools::{npm, venv};
use crate::video_capture::serve;

#[test]
fn ffmpeg_and_chromium_play_through_a_failover() {
    let [checks, mut players] = ["video/play.py", "video/players.py"].map(venv::script);
    let browser = npm::script("players.js");
    players.arg(browser.get_program()).args(browser.get_args());
    players.envs(browser.get_envs().filter_map(|(name, value)| Some((name, value?))));
    TestLoad::Busy.reserve();
    let mut cluster = TestCluster::start_enforcing(3, &["--ffmpeg=ffmpeg"]);
    serve(checks, &mut cluster);
    serve(players, &mut cluster);
}
