//! `GetMedia`, `ListFragments`, `GetMediaForFragmentList` and `GetImages`.

use harness::{TestCluster, TestLoad, root};

use crate::tools::{pass_with_kills, venv};

#[test]
fn fragments_and_images_are_read_through_failovers() {
    TestLoad::Busy.reserve();
    let mut cluster = TestCluster::start_enforcing(3, &["--ffmpeg=ffmpeg"]);
    let mut script = venv::script("video/reading.py");
    root::sign_in(script.args(cluster.endpoints()));
    pass_with_kills(script, &mut cluster);
}
