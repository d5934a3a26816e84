//! The long forms of the tests of SQL applications.

use crate::flink_sql::pass_on_nodes;

#[test]
fn the_source_follows_its_options() {
    pass_on_nodes(1, "flink_source.py", &[]);
}

#[test]
fn errors_name_their_place_in_the_script() {
    pass_on_nodes(1, "flink_source.py", &["--long"]);
}

#[test]
fn windows_equal_a_batch_after_an_outage_and_rescaling() {
    pass_on_nodes(3, "flink_windows.py", &["--long"]);
}
