//! The example with a camera, which uses `millrace video put` and GetMedia.

use std::process::Command;

use harness::TestLoad;

#[test]
fn each_fragment_gets_its_picture_while_nodes_are_killed() {
    TestLoad::Heavy.reserve();
    let mut example = Command::new("../deploy/examples/camera_pictures/run");
    example.arg("--binary").arg(harness::millrace_command().get_program());
    assert!(example.status().unwrap().success());
}
