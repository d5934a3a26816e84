//! The example with Flink, which uses `millrace analytics`.

use std::process::Command;

use harness::TestLoad;

#[test]
fn clicks_are_counted_into_parquet_through_a_crash_and_an_update() {
    TestLoad::Heavy.reserve();
    let mut example = Command::new("../deploy/examples/click_windows/run");
    example.arg("--binary").arg(harness::millrace_command().get_program());
    assert!(example.status().unwrap().success());
}
