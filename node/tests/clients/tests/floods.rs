//! Floods by strangers and by tenants, and the limits of accounts. `.ci/release` runs the same
//! floods for five minutes each.

use harness::{PortBlock, TestLoad, millrace_command, run};

use crate::tools::venv;

fn passes(scenario: &str, load: TestLoad) {
    load.reserve();
    let ports = PortBlock::reserve().unwrap();
    let mut script = venv::script("security/floods.py");
    script.arg(millrace_command().get_program()).arg(ports.address(0).port().to_string());
    run(script.arg(scenario)).unwrap_or_else(|failure| panic!("{failure}"));
}

#[test]
fn strangers_take_little_memory_and_lock_nobody_out() {
    passes("strangers", TestLoad::Heavy);
}

#[test]
fn no_account_outgrows_the_memory_by_creating_resources() {
    passes("creators", TestLoad::Heavy);
}

#[test]
fn accounts_that_flood_sends_and_fill_disks_are_throttled_alone() {
    passes("neighbours", TestLoad::Heavy);
}

#[test]
fn an_operator_sets_the_limits_of_an_account() {
    passes("limits", TestLoad::Light);
}

#[test]
fn an_account_without_room_can_delete_each_kind_of_resource() {
    passes("deletes", TestLoad::Light);
}
