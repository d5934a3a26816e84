//! The long forms of the tests of SQL applications.

use harness::{PortBlock, TestLoad, run};

use crate::flink_sql::pass_on_nodes;
use crate::lambda::script;
use crate::tools::flink;

#[test]
fn the_walkthrough_gets_past_bad_records_and_repeats_no_window() {
    flink::install("FLINK-2_3");
    let mut script = script("analytics/flink_bad_records.py");
    TestLoad::Heavy.reserve();
    let ports = PortBlock::reserve().unwrap();
    run(script.arg(ports.address(0).port().to_string())).unwrap();
}

#[test]
fn the_source_follows_its_options() {
    pass_on_nodes(1, "analytics/flink_source.py", &[]);
}

#[test]
fn errors_name_their_place_in_the_script() {
    pass_on_nodes(1, "analytics/flink_source.py", &["--long"]);
}

#[test]
fn windows_equal_a_batch_after_an_outage_and_rescaling() {
    pass_on_nodes(3, "analytics/flink_windows.py", &["--long"]);
}
