//! The example with a function, and the removal of replaced code, which takes two minutes.

use std::process::Command;

use harness::TestLoad;

#[test]
fn uploads_become_thumbnails_through_a_restart() {
    TestLoad::Busy.reserve();
    let mut example = Command::new("../deploy/examples/video_pipeline/run");
    example.arg("--binary").arg(harness::millrace_command().get_program());
    assert!(example.status().unwrap().success());
}

#[test]
fn replaced_code_is_deleted_and_the_largest_is_kept() {
    crate::lambda_control::store_and_restart_before("sweep");
}
